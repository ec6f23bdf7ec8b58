"""Tests what the set-up panel and the cards learn about a mesh with its own signals or powers."""

import pytest

from backend.choices.proposal import propose
from backend.choices.unavailable import unavailable
from backend.live.streaming.radio_meter import RadioMeter
from backend.live.streaming.world_message import world_message
from backend.live.tracks.compared_scenario import AdaptedDocument
from backend.settings import Settings
from engine.scenario.scenario import load_scenario, load_variants
from tests.engine.support import document_of, play, publish

LINKS = {
    "kind": "explicit",
    "nodes": [{"id": "mast", "role": "router"}, {"id": "mill"}, {"id": "farm"}],
    "links": [["mill", "mast"], ["mill", "farm"]],
    "snr": [[1.5, 4.75], [-14, None]],
}
MASTS = {
    "kind": "explicit",
    "nodes": [
        {"id": "a", "x": 0, "y": 0, "tx_dbm": 27, "antenna_height_m": 30},
        {"id": "b", "x": 3000, "y": 0},
    ],
    "range_m": 3600,
}


def mesh(topology, kind="lora", events=(), **settings):
    return document_of("managed-flooding", topology, list(events), 10, radio={"kind": kind, **settings})


@pytest.mark.parametrize("kind", ["lora", "log-distance"])
@pytest.mark.parametrize("topology", [LINKS, MASTS])
def test_a_proposal_changes_neither_powers_nor_positions(topology, kind):
    proposal = propose(mesh(topology, kind), "network", Settings(), fit_power=True)
    assert (proposal.problem, proposal.change, proposal.way_out) == (None, {}, None)


def test_a_proposal_states_the_measurement_and_no_range():
    proposal = propose(mesh(LINKS, preset="short-turbo", measured_bandwidth_hz=250e3), "radio", Settings())
    assert "measured with 22 dBm in a band of 250 kHz" in proposal.notes[-1]
    (warning,) = proposal.warnings
    assert "partitions" in warning
    assert "reaches" not in warning


def test_signals_without_positions_allow_the_radios_with_powers():
    assert not unavailable(mesh(LINKS, "ideal"), Settings()).radios.keys() & {"lora", "log-distance"}


def test_the_world_has_each_direction_in_the_order_of_its_links():
    described = world_message(play(mesh(LINKS)), 1)
    assert (described.links, described.own.snr_db) == ([0, 1, 1, 2], [4.75, 1.5, -14, -14])
    assert (described.range_m, described.z, described.own.has_signals) == (None, None, True)
    ideal = world_message(play(mesh(LINKS, "ideal")), 1).own
    assert (ideal.roles, ideal.snr_db, ideal.tx_dbm) == (["router", None, None], [], [])


def test_a_node_has_its_own_values_and_its_utilisation():
    run = play(mesh(MASTS, events=[publish("a", 1)], shadowing_db=0))
    described = world_message(run, 1)
    own = described.own
    assert (described.range_m, own.tx_dbm, own.antenna_height_m) == (None, [27, 22], [30, 1])
    assert [snr + own.noise_dbm for snr in own.snr_db] == pytest.approx([27 - 144.24, 22 - 144.24], abs=0.02)
    assert RadioMeter(run).budget_of(0).channel_utilisation == pytest.approx(2 * 0.681984 / 10)


def test_a_list_of_equal_nodes_with_roles_has_signals_and_keeps_its_range():
    nodes = [{"id": "a", "x": 0, "y": 0, "role": "client"}, {"id": "b", "x": 1000, "y": 0}]
    described = world_message(play(mesh(MASTS | {"nodes": nodes}, shadowing_db=0)), 1)
    assert described.own.snr_db == pytest.approx([22 - 13.15 - 3 * 44.9 + 114.02] * 2, abs=0.02)
    assert described.range_m == pytest.approx(1340, abs=10)


PLACED = LINKS | {"unit": "m", "nodes": [x | {"x": 500 * v, "y": 0} for v, x in enumerate(LINKS["nodes"])]}
JOIN = {"do": "add-node", "id": "new", "x": 0, "y": 100}


def test_a_proposal_names_the_powers_of_a_file_that_has_them_all():
    nodes = [node | {"tx_dbm": 20} for node in LINKS["nodes"]]
    proposal = propose(mesh(LINKS | {"nodes": nodes}, tx_dbm=2), "radio", Settings())
    assert "measured with each node’s power in the file in a band" in proposal.notes[-1]


@pytest.mark.slow
def test_the_server_refuses_clients_and_a_live_node_beside_signals(server):
    assert propose(mesh(PLACED) | {"clients": {"count": 1}}, "radio", Settings()).problem.path == "clients"
    with server.viewer(server.create({"scenario": mesh(PLACED), "play": False})) as viewer:
        reply = viewer.command(1, **JOIN)
    assert reply["type"] == "error"
    assert "new node or link would have no signal" in str(reply)


def test_a_compared_run_with_signals_leaves_out_new_nodes():
    scenario = load_scenario(mesh(PLACED, "ideal", [JOIN | {"t": 1}]))
    (variant,) = load_variants([{"radio": {"kind": "lora", "preset": "medium-fast"}}], scenario.topology)
    assert AdaptedDocument(scenario, variant).of(scenario).events[0].do == "note"
