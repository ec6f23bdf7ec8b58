"""Tests networks whose links have signals, or whose nodes have their own power, gain, height or role.

The nodes in the folder `mesh` are invented. Meshtasticator (commit a304b7d, CC BY 4.0) computed `masts-powers.csv`.
"""

import csv
import json
from math import log10
from pathlib import Path
from unittest.mock import Mock

import pytest

from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.interpreted.frames_in_flight import FramesInFlight
from engine.radios import own_mesh
from engine.radios import sites as sites_module
from engine.registry import PROTOCOLS
from engine.run.interactive.move_preview import effect_of_move
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.simulation.energy import radio_use
from engine.run.simulation.powers import link_signals
from engine.run.why.answer import why
from engine.scenario.read_file import open_file
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import Shared, decode, encode
from engine.sweeps.document import load_sweep
from tests.engine import odd
from tests.engine.cases import differences, seen
from tests.engine.support import document_of, play, publish, subscribe

FOLDER = Path(__file__).with_name("mesh")
LINKS, MASTS = (
    open_file((FOLDER / name).read_bytes(), name).network.topology.model_dump(mode="json", exclude_none=True)
    for name in ("links.csv", "masts.csv")
)
MOBILE = {"mobility": {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 900, "height_m": 900}}
SUMMIT = {"t": 1, "do": "add-node", "id": "summit", "x": 9000, "y": 0}
ON_SUMMIT = [{"match": "summit", "tx_dbm": 30, "antenna_height_m": 20, "role": "Router"}]


def mesh(topology, events=(), params=None, **radio):
    has_signals = "snr" in topology or "rssi" in topology
    radio = {"kind": "lora", **({} if has_signals else {"shadowing_db": 0}), **radio}
    return document_of("managed-flooding", topology, list(events), 200, radio=radio, params=params or {})


def pair(a=None, b=None, **signals):
    nodes = [{"id": "a", **(a or {})}, {"id": "b", **(b or {})}]
    return {"kind": "explicit", "nodes": nodes, "links": [["a", "b"]], **signals}


def powers(run):
    """Return the dBm in the engine's table, by sender and receiver."""
    ids, air = run.network.ids, run.simulation.sim.radio
    ways = ((v, k) for v in range(len(ids)) for k in range(*air.signals_at[v : v + 2]))
    return {(ids[v], ids[air.signal_to[k]]): 10 * log10(air.signal_mw[k]) for v, k in ways}


def working(run):
    ids, sim = run.network.ids, run.simulation.sim
    return {(ids[v], ids[w]) for v, row in enumerate(sim.peers) for j, w in enumerate(row) if sim.works[v][j]}


# --- signals


@pytest.mark.parametrize(
    ("radio", "more_db"),
    [({"shadowing_db": 8}, 0), ({"preset": "long-slow", "measured_bandwidth_hz": 250000}, 3.01)],
)
def test_a_protocol_reads_the_snr_of_the_file(radio, more_db, monkeypatch):
    run, read, snr_db = (
        play(mesh(LINKS, [publish("mast", 1), publish("shed", 100)], **radio), 0),
        {},
        FramesInFlight.snr_db,
    )
    ids = run.network.ids
    monkeypatch.setattr(
        FramesInFlight, "snr_db", lambda air, v, w: read.setdefault(f"{ids[w]} {ids[v]}", snr_db(air, v, w))
    )
    run.advance(200)
    listed = {
        "mast mill": 4.75,
        "mill mast": 1.5,
        "mill farm": -12.5,
        "farm mill": -14,
        "farm shed": 0,
        "shed farm": 0,
    }
    assert read == pytest.approx({way: db + more_db for way, db in listed.items()}, abs=0.001)
    assert len(powers(run)) == 6
    assert [x.subject for x in run.warnings()] == ["path-loss"] * ("shadowing_db" in radio)


@pytest.mark.parametrize(
    ("topology", "radio", "expected"),
    [
        (pair({"tx_dbm": 30, "gain_dbi": 6}, rssi=[[-100, None]]), {}, (-100, -108)),
        (pair({"tx_dbm": 30}, rssi=[[-100, -90]]), {"tx_dbm": 27, "measured_tx_dbm": 20}, (-100, -83)),
        (
            pair({"gain_dbi": 2}, rssi=[[None, -90]]),
            {"nodes": [{"match": "a", "gain_dbi": 5, "tx_dbm": 23}]},
            (-86, -87),
        ),
        (pair(snr=[[20, 0]]), {"kind": "log-distance", "noise_dbm": -98}, (-80, -100)),
    ],
)
def test_a_signal_changes_with_the_powers_and_gains_since_its_measurement(topology, radio, expected):
    assert tuple(powers(play(mesh(topology, **radio), 0)).values()) == pytest.approx(expected)


def test_a_deaf_direction_disturbs_but_takes_no_receiving_time():
    run = play(
        mesh(pair(snr=[[-17.5, -19]]), [subscribe("a"), subscribe("b"), publish("a", 1), publish("b", 100)])
    )
    assert (working(run), len(powers(run))) == ({("a", "b")}, 2)
    assert [len(p.arrivals()) for p in run.publications] == [1, 0]
    assert radio_use(run.simulation).receiving_s[0] == 0
    direction, partitions = texts(run.warnings())[:2]
    assert ("b to a at −19 dB" in direction, "2 partitions" in partitions) == (True, True)
    assert "exponent" not in texts(run.warnings())[0]


def test_why_does_not_take_a_deaf_direction_for_a_failed_link():
    given = mesh(pair(snr=[[0, -19]]), [subscribe("a"), publish("b", 1)])
    answer = why(lambda t: play(given, t), play(given).publications[0], 200, subscriber=0)
    assert answer.case.border(0) == []
    assert ([hop.outcome for hop in answer.story.hops], answer.air["losses"]) == (["fading"], [])


def test_with_signals_a_move_changes_only_the_drawing():
    move = {"t": 1.2, "do": "move-node", "node": "mill", "x": 1e6, "y": 0}
    still, moved = (play(mesh(LINKS, [subscribe("shed"), publish("mast", 1), *x])) for x in ([], [move]))
    assert (powers(moved), working(moved)) == (powers(still), working(still))
    assert moved.publications[0].arrivals() == still.publications[0].arrivals() != []


# --- values of nodes


def test_masts_have_the_powers_of_meshtasticator():
    rows = csv.DictReader((FOLDER / "masts-powers.csv").read_text("utf-8").splitlines())
    run, expected = play(mesh(MASTS), 0), {(row["source"], row["target"]): float(row["dbm"]) for row in rows}
    told = {
        way: link_signals(run.scenario, run.network, *map(run.network.index, way))[0].dbm for way in expected
    }
    assert told == pytest.approx(expected, abs=0.1)
    assert powers(run) == pytest.approx({way: dbm for way, dbm in expected.items() if dbm > -137.52}, abs=0.1)
    assert (len(working(run)), sum((b, a) not in working(run) for a, b in working(run))) == (19, 3)


def test_a_value_that_equals_the_default_keeps_the_shadowing_and_the_links():
    town = {"kind": "geometric", "n": 20, "mean_degree": 6}
    plain, own = (play(mesh(town, shadowing_db=6, nodes=x), 0) for x in ([], [{"match": "*", "gain_dbi": 0}]))
    assert (powers(own), working(own)) == (pytest.approx(powers(plain)), working(plain))


@pytest.mark.parametrize("x", [500, 4000, 14000, 90000])
def test_moved_and_added_nodes_are_linked_as_if_the_file_had_them_there(x):
    radio = {"nodes": ON_SUMMIT, "shadowing_db": 4}
    run = play(mesh(MASTS, [SUMMIT], **radio), 2)
    preview = effect_of_move(run, run.network.index("pocket"), x, 0)
    run.command({"do": "move-node", "node": "pocket", "x": x, "y": 0})
    nodes = [node | {"x": x, "y": 0} if node["id"] == "pocket" else node for node in MASTS["nodes"]]
    fresh = play(mesh(MASTS | {"nodes": [*nodes, {"id": "summit", "x": 9000, "y": 0}]}, **radio), 0)
    for same in (run, Run.resume(json.loads(json.dumps(run.snapshot())))):
        assert (powers(same), working(same)) == (powers(fresh), working(fresh))
        assert same.schedule.registry.closed_directions() == fresh.schedule.registry.silent
    from_pocket = {b: powers(fresh)[a, b] for a, b in working(fresh) if a == "pocket"}
    assert {run.network.ids[w]: signal.dbm for w, signal in preview.after.items()} == pytest.approx(
        from_pocket
    )


def test_later_settings_win_field_by_field():
    nodes = [{"match": "role:ROUTER", "tx_dbm": 14, "gain_dbi": 1}, {"match": "h*", "tx_dbm": 0}]
    scenario = load_scenario(mesh(MASTS, nodes=nodes))
    assert [scenario.sites().of(x) for x in ("hill", "tower")] == [
        (0, 1, 30, "router"),
        (14, 1, 45, "router"),
    ]


def test_ids_and_patterns_apply_in_their_order_and_an_id_is_tested_against_one_node(monkeypatch):
    monkeypatch.setattr(sites_module, "matches", matches := Mock(wraps=sites_module.matches))
    nodes = [{"match": str(v), "tx_dbm": 1} for v in range(100)]
    nodes.insert(50, {"match": "*", "tx_dbm": 2})
    sites = load_scenario(mesh({"kind": "line", "n": 100}, nodes=nodes)).sites()
    assert [sites.of(str(v)).tx_dbm for v in range(100)] == [2] * 50 + [1] * 50
    assert matches.call_count == 200


def test_the_set_up_computes_no_signals_for_later_moves(monkeypatch):
    monkeypatch.setattr(own_mesh.OwnMesh, "qualities", qualities := Mock(return_value=(1.0, 1.0)))
    Run(load_scenario(mesh(MASTS, [{"t": 1, "do": "move-node", "node": "desk", "x": 0, "y": 0}])))
    qualities.assert_not_called()


def test_energy_and_battery_life_follow_each_nodes_power():
    def budget(**radio):
        events = [publish("a", 1), publish("b", 100)]
        run = play(mesh(pair(rssi=[[-60, -60]]), events, battery_mah=1000, measured_tx_dbm=22, **radio))
        days = run_report(run)["radio_budget"]["nodes"]["battery_days"]
        return list(zip(radio_use(run.simulation).energy_j, days, strict=True))

    low, high = budget(tx_dbm=14), budget()
    assert budget(nodes=[{"match": "a", "tx_dbm": 14}]) == [low[0], high[1]] != high


def test_a_role_selects_nodes_wherever_a_pattern_does():
    events = [SUMMIT, {"t": 2, "do": "fail-node", "nodes": ["desk", "role:router"]}]
    given = mesh(MASTS, events, {"routers": "role:Router", "mute": "desk,role:client_mute"}, nodes=ON_SUMMIT)
    run = play(
        given
        | {"workload": {"subscribers": "role:client", "start_s": 30}, "clients": {"at": "role:client_mute"}},
        3,
    )
    ids, registry = run.network.ids, run.schedule.registry
    chosen = {
        name: {x for v, x in enumerate(ids) if v in nodes} for name, nodes in run.network.chosen.items()
    }
    assert (chosen["routers"], chosen["mute"]) == ({"hill", "tower", "summit"}, {"desk", "pocket"})
    assert registry.failed == {"hill", "tower", "summit", "desk"}
    assert [set(nodes) for nodes in registry.subscribers.values()] == [{"roof-a", "roof-b", "desk"}]
    assert registry.home("c0") == "pocket"


# --- refusals and warnings


@pytest.mark.parametrize(
    ("document", "words"),
    [
        (mesh(LINKS, tx_dbm=27), "radio.measured_tx_dbm"),
        (mesh(LINKS, preset="meshcore"), "radio.measured_bandwidth_hz"),
        (mesh(LINKS, [SUMMIT]), "To try another site"),
        (mesh(LINKS, [{"t": 1, "do": "add-link", "link": ["mast", "shed"]}]), "To try another site"),
        (mesh(LINKS, [{"t": 1, "do": "storm", "duration_s": 9, "joins_per_s": 1}]), "joins_per_s"),
        (mesh(LINKS) | {"clients": {"count": 1}}, "client would have no signal"),
        (
            mesh(LINKS) | MOBILE,
            "mobility.kind: the links have measured",
        ),
        (
            mesh(MASTS, nodes=[{"match": "hill", "gain_dbi": 1}]) | MOBILE,
            "mobility.kind: mobility needs equal",
        ),
        (mesh(MASTS, nodes=ON_SUMMIT), r"radio.nodes\[0\].match: no node matches"),
        (mesh(MASTS, nodes=[{"match": "*"}] * 51), "radio.nodes: 51 prefixes and roles"),
        (mesh(MASTS, params={"routers": "role:relay"}), "role:client, role:client_mute, role:router"),
        (mesh(LINKS | {"unusable": {"snr": "high"}}), "needs snr"),
    ],
)
def test_what_cannot_be_simulated_is_refused(document, words):
    with pytest.raises(ScenarioError, match=words):
        play(document, 0)


def test_a_sweep_over_presets_asks_for_the_measured_bandwidth_and_counts_all_subscribers():
    axes = [{"path": "radio.preset", "values": ["long-fast", "short-turbo"]}]
    with pytest.raises(ScenarioError, match="measured_bandwidth_hz"):
        load_sweep({"version": 1, "base": mesh(LINKS), "axes": axes})
    sweep = load_sweep({"version": 1, "base": mesh(LINKS, measured_bandwidth_hz=250000), "axes": axes})
    assert sweep.metrics[0] == "delivery_of_published"


PLACED = pair({"x": 0, "y": 0, "z": 40}, {"x": 500, "y": 0}, unit="m")


@pytest.mark.parametrize(
    ("document", "subjects"),
    [
        (mesh(MASTS), []),
        (mesh(PLACED), ["links", "z"]),
        (mesh(PLACED | {"nodes": [node | {"z": 6_371_009} for node in PLACED["nodes"]]}), ["links"]),
        (mesh(LINKS | {"snr": [[1, 1], [None, None], [1, 1]]}), ["links"]),
        (mesh(LINKS, nodes=[{"match": "mast", "antenna_height_m": 9}]), ["heights"]),
        (mesh(MASTS | {"unusable": {"antenna_height_m": "tall"}}, kind="log-distance"), ["heights"]),
        (mesh(MASTS) | {"radio": {"kind": "ideal"}}, ["heights", "powers"]),
        (mesh(LINKS) | {"radio": {"kind": "unit-disk"}}, ["powers"]),
    ],
)
def test_a_run_names_what_its_radio_ignores(document, subjects):
    assert [x.subject for x in play(document, 0).warnings() if x.kind == "ignored-data"] == subjects


# --- documents and engines


def test_a_share_link_keeps_the_new_fields():
    for topology in (LINKS, MASTS):
        scenario = load_scenario(
            mesh(topology, nodes=ON_SUMMIT, measured_tx_dbm=0, measured_bandwidth_hz=125e3)
        )
        assert decode(encode(Shared(scenario, "1"))).scenario == scenario


@pytest.mark.slow
def test_both_engines_agree_also_after_a_snapshot(monkeypatch):
    monkeypatch.setitem(PROTOCOLS, "asking", odd.ASKING)
    move = {"t": 6, "do": "move-node", "node": "pocket", "x": 3000, "y": 0}
    one_way = LINKS | {"snr": [[4, 1], [-7, -13], [0, None]]}
    for topology, events, nodes in ((one_way, [], []), (MASTS, [SUMMIT, move], ON_SUMMIT)):
        given = mesh(topology, events, preset="short-fast", fading_db=2, nodes=nodes)
        given["protocol"] = {"name": "asking", "params": {"route_table_s": 8.0}}
        runs = [play(given, 10, engine=name) for name in ("interpreted", "compiled")]
        runs += [Run.resume(json.loads(json.dumps(run.snapshot()))) for run in runs]
        for run in runs:
            run.advance(20)
        assert not differences(seen(runs[0]), seen(runs[1]))
        assert len({run.digest for run in runs}) == 1
        assert sum(runs[0].simulation.sim.st.odd.heard) > 0
