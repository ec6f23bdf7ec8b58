"""Tests that every combination in the set-up panel starts, or is refused beforehand with a remedy that starts."""

from contextlib import nullcontext
from itertools import permutations

import networkx as nx
import pytest

from backend.choices.proposal import propose
from backend.choices.remedies import changed
from backend.choices.unavailable import unavailable
from backend.live.tracks import size_limits
from engine.core.errors import ScenarioError
from engine.registry import BUILT_IN
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.scenario import load_scenario
from tests.backend.choices.pickers import EXAMPLES, NETWORKS, PLAIN, RADIOS, SETTINGS, pickers, start
from tests.engine.support import long_unless

STANDARD = RADIOS["IEEE 802.15.4"]
SMALL = {"kind": "geometric", "n": 12, "mean_degree": 5}
WAYPOINT = {"kind": "waypoint", "speed_m_per_s": 2, "width_m": 100, "height_m": 100}
TRAFFIC = {"publishers": 1, "subscribers": {"share": 0.2}, "rate_per_s": 0.2, "start_s": 15, "end_s": 60}

SAMPLE = ("mesh-17", "drawn", "file with positions", "file with qualities", "file without positions")
"""A built-in network, and every kind of network that a user brings."""
SAMPLE_FOR_COMBINATIONS = ("bremen", "Line", "file with positions", "file with qualities")
"""A built-in network, a generated network, and files with positions and with link qualities."""
SAMPLE_OF_EXAMPLES = ("psvr-walk", "out-of-reach")
"""An example with mobility, and one with another protocol and faults."""
SAMPLE_OF_RADIOS = ("Ideal", "As measured", "Sleeping radios", "IEEE 802.15.4", "LoRa Long Fast")
"""One preset of each kind of radio."""


@pytest.fixture(scope="module")
def user():
    with pickers() as found:
        yield found


def graph(network, least=0.0):
    """Return the network as a NetworkX graph, with only the links of at least this quality."""
    found = nx.empty_graph(network.n)
    found.add_edges_from(
        link for k, link in enumerate(network.links) if not least or network.quality[k][0] >= least
    )
    return found


def delivered(document, at_s, within_s=14, scale=1):
    """The share of the expected deliveries that take place, for publications from `at_s` on, stretched by `scale`."""
    workload = {"publishers": 2, "subscribers": 3, "subscribe_s": at_s - 15, "publications": "periodic"}
    workload |= {"start_s": at_s, "end_s": at_s + 4 * scale, "rate_per_s": 0.5 / scale}
    run = Run(load_scenario({**document, "workload": workload}), judged=False, drawn=False, trace="none")
    run.advance(at_s + within_s * scale)
    got = sum(len(p.delivered) for p in run.publications)
    return got / sum(len(p.expected) + len(p.out_of_reach) for p in run.publications)


def assert_marked(obstacle, proposal):
    """Assert that a choice is marked as unavailable exactly if its proposal is refused, with the same texts."""
    shown = obstacle and (obstacle.reason, obstacle.way_out)
    assert shown == (proposal.problem and (proposal.reason, proposal.way_out.label))


@pytest.mark.slow
def test_the_802_15_4_radio_on_a_mesh_without_positions_is_refused_with_a_working_alternative(user):
    proposal, document = user.choose(EXAMPLES["first-visit"], "radio", STANDARD)
    assert proposal.reason == "The radio needs distances, and this network has no positions in metres."
    assert load_scenario(document).radio.mac == "ieee802.15.4"
    assert nx.is_connected(graph(load_scenario(document).network(), 0.9))
    assert delivered(document, 100) > 0.7


@pytest.mark.slow
def test_ieee_802_15_4_keeps_a_random_network_with_a_written_side_connected_or_warns_of_partitions(user):
    before = {**PLAIN, "topology": NETWORKS["Random geometric"] | {"side_m": 1000}}
    proposal, document = user.choose(before, "radio", STANDARD)
    assert nx.is_connected(graph(load_scenario(document).network(), 0.95))
    assert "9 dBm instead of 0 dBm" in proposal.notes[0]
    assert not proposal.warnings

    own = user.changed(before, "radio", STANDARD)
    warned = propose(own, "radio", SETTINGS)
    # Link selection lowers its threshold here, so only the links that lose most frames are unusable.
    sizes = [len(part) for part in nx.connected_components(graph(load_scenario(own).network(), 0.5))]
    assert f"{len(sizes)} partitions; the largest has {max(sizes)} of 100 nodes" in warned.warnings[0]
    assert own | warned.way_out.change == document


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"topology": {"kind": "star", "n": 6}, "params": {"max_neighbours": 2}}, "4 partitions; the largest has 3 of 6"),
        ({"radio": {"loss": 0.6}, "params": {"quality_in": 0.95}}, "6 partitions; the largest has 1 of 6"),
        ({"topology": {**NETWORKS["iotlab-lille"], "range_m": 0.01}}, "A range of 0.01 m is too short"),
    ],
)  # fmt: skip
def test_settings_that_partition_the_network_give_a_warning(change, words):
    parts = {key: value for key, value in change.items() if key != "params"}
    document = PLAIN | parts | {"protocol": {"name": "psvr2", "params": change.get("params", {})}}
    (warning,) = propose(document, "network", SETTINGS).warnings
    assert words in warning


@pytest.mark.slow
def test_a_disconnected_random_network_is_refused_with_the_offer_of_a_higher_mean_degree(user):
    proposal, document = user.choose(PLAIN, "network", {"kind": "gnp", "n": 60, "mean_degree": 1})
    assert proposal.way_out.label == "Start with 10 links per node"
    assert nx.is_connected(graph(load_scenario(document).network(drawn=False)))


@pytest.mark.slow
def test_the_setup_panel_routes_name_an_invalid_field_and_list_the_unavailable_radios(server):
    def post(route, **body):
        return server.http.post(f"/api/scenarios/{route}", json=body)

    assert post("propose", scenario=PLAIN).json()["problem"] is None
    assert post("propose", scenario={**PLAIN, "seed": -1}).json()["problem"]["path"] == "seed"
    assert (
        post("propose", scenario={**PLAIN, "protocol": {"name": "x"}}).json()["problem"]["path"]
        == "protocol.name"
    )
    assert post("propose", scenario=PLAIN, chosen="weather").status_code == 422
    assert post("unavailable", scenario=PLAIN).json()["radios"].keys() == {"measured", "log-distance", "lora"}
    assert post("unavailable", scenario={}).status_code == 422


@pytest.mark.slow
@pytest.mark.parametrize("network", [long_unless(name in SAMPLE_FOR_COMBINATIONS, name) for name in NETWORKS])
def test_every_combination_of_network_radio_and_protocol_is_valid_or_comes_with_a_suggested_fix(
    user, network
):
    """Each triple passes the checks of a session. The next test shows that these agree with a real start."""
    _, on_network = user.choose(PLAIN, "network", NETWORKS[network])
    own = graph(load_scenario(on_network).network(drawn=False))
    marks, seen = unavailable(on_network, SETTINGS), []
    for radio in RADIOS.values():
        proposal, on_radio = user.choose(on_network, "radio", radio)
        # A kind of radio is marked for what its network lacks. Periods and the queue depend on the protocol too.
        if "preset" in radio:
            assert (radio["kind"] in marks.radios) == (getattr(proposal.problem, "path", "") == "radio.kind")
        elif not proposal.problem or proposal.problem.path not in ("protocol.name", "radio.queue"):
            assert_marked(marks.radios.get(radio["kind"]), proposal)
        if proposal.warnings and proposal.way_out:
            on_radio = changed(on_radio, proposal.way_out.change)
        scenario = load_scenario(on_radio)
        if scenario.radio.needs_metres:
            # A fitted power has a margin. Where the engine places the nodes, the links need only be usable.
            is_placed = on_radio["topology"]["kind"] not in ("builtin", "explicit")
            good = graph(scenario.network(drawn=False), 0.5 if is_placed else 0.95)
            assert nx.number_connected_components(good) <= (
                1 if proposal.problem else nx.number_connected_components(own)
            )
            if radio["kind"] == "lora" and network.startswith("iotlab-"):
                # LoRa keeps its realistic power at real positions, and these testbeds are inside a building.
                assert any(
                    "every node hears every" in note for note in propose(on_radio, "other", SETTINGS).notes
                )
            else:
                assert 2 * good.number_of_edges() / len(good) < 40
        # A way out leads to a network with a case of its own, and presets of one model differ only in numbers.
        if proposal.problem or radio["kind"] in seen:
            size_limits.check(scenario, SETTINGS)
            continue
        seen.append(radio["kind"])
        protocols = unavailable(on_radio, SETTINGS).protocols
        for name in BUILT_IN:
            proposal, document = user.choose(on_radio, "protocol", name)
            assert_marked(protocols.get(name), proposal)
            assert document["protocol"]["name"] == name
            if proposal.way_out:
                size_limits.check(load_scenario(document), SETTINGS)


@pytest.mark.slow
@pytest.mark.parametrize("example", [long_unless(name in SAMPLE_OF_EXAMPLES, name) for name in EXAMPLES])
def test_every_example_still_starts_after_the_user_changes_one_part_of_its_setup(user, example):
    """A protocol in a comparison gets the same document, without the actions that it does not support."""
    before = EXAMPLES[example]
    choices = [("radio", radio) for radio in RADIOS.values()] + [("protocol", name) for name in BUILT_IN]
    choices += [("mobility", WAYPOINT), ("mobility", {"kind": "static"}), ("workload", TRAFFIC), ("seed", 77)]
    for part, value in choices:
        asked = user.changed(before, part, value)
        if part in ("protocol", "radio") and propose(asked, part, SETTINGS, fit_power=True).problem:
            with (
                pytest.raises(ScenarioError)
                if not load_scenario(asked).radio.needs_quality
                else nullcontext()
            ):
                start(asked)
        start(user.choose(before, part, value)[1])


@pytest.mark.slow
@pytest.mark.parametrize("radio", ["Ideal", "As measured", "IEEE 802.15.4"])
@pytest.mark.parametrize("name", [long_unless(name == "hash", name) for name in ("psvr2", "hash", "aodv")])
def test_every_network_is_still_selectable_after_a_radio_and_a_protocol_were_selected(user, radio, name):
    before = {**PLAIN, "topology": NETWORKS["file with qualities"] if radio == "As measured" else SMALL}
    before = user.choose(user.choose(before, "radio", RADIOS[radio])[1], "protocol", name)[1]
    marks = unavailable(before, SETTINGS).networks
    for network, topology in NETWORKS.items():
        proposal, document = user.choose(before, "network", topology)
        assert document["topology"] == topology
        if topology["kind"] == "builtin":
            assert_marked(marks.get(network), proposal)
        size_limits.check(load_scenario(document), SETTINGS)


@pytest.mark.slow
@pytest.mark.parametrize("radio", [long_unless(title in SAMPLE_OF_RADIOS, title) for title in RADIOS])
def test_network_radio_and_protocol_give_the_same_scenario_in_any_order_of_selection(user, radio):
    topology = NETWORKS["file with qualities"] if radio == "As measured" else SMALL
    for name in BUILT_IN:
        choices = [("network", topology), ("radio", RADIOS[radio]), ("protocol", name)]
        at_once = user.request(PLAIN, *choices)["scenario"]
        for steps in permutations(choices):
            assert user.request(PLAIN, *steps)["scenario"] == at_once
            document, kind = PLAIN, None
            for part, value in steps:  # with a new run after each choice
                document = user.request(document, (part, value), chosen_kind=kind)["scenario"]
                kind = value["kind"] if part == "radio" else kind
            # The sample traffic of a network stays, even if a protocol without publications is chosen later.
            assert changed(document, {"workload": at_once.get("workload")}) == at_once
        proposal = propose(at_once, "network", SETTINGS, fit_power=True)
        start(changed(at_once, (proposal.way_out if proposal.problem else proposal).change))


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio",
    [
        "Ideal",
        "IEEE 802.15.4",
        *(long_unless(False, x) for x in ("Unfair scheduler", "As measured", "Unit disk")),
    ],
)
def test_every_protocol_delivers_on_every_radio_once_the_fix_for_any_warning_is_applied(user, radio):
    topology = NETWORKS["file with qualities" if radio == "As measured" else "file with positions"]
    _, before = user.choose({**PLAIN, "topology": topology}, "radio", RADIOS[radio])
    for name in (name for name, spec in BUILT_IN.items() if spec.services):
        proposal, document = user.choose(before, "protocol", name)
        if proposal.warnings:
            document = changed(document, proposal.way_out.change)
        if name == "managed-flooding":
            # The network is wider than the default hop limit, and routers wait less.
            document["protocol"] = {"name": name, "params": {"hop_limit": 7, "routers": "*"}}
        # A hop of MPL or managed flooding takes about ten link delays, which is 10 s under this unfair scheduler.
        assert delivered(document, 90, 60 if name in ("mpl", "managed-flooding") else 14) > 0.5, name


@pytest.mark.slow
@pytest.mark.parametrize(
    "network", [long_unless(name in SAMPLE, name) for name in NETWORKS if name != "munich"]
)
def test_a_publication_is_delivered_on_every_network_and_radio(user, network):
    """With flooding, which needs nothing but accepted links. Munich is left out because it is not connected.

    If its hellos would overload a slow radio, the panel warns, and the protocol that it offers instead must deliver.
    """
    before, seen = {**PLAIN, "protocol": {"name": "flooding"}, "topology": NETWORKS[network]}, []
    for title, radio in RADIOS.items():
        proposal, document = user.choose(before, "radio", radio)
        if not proposal.problem and document not in seen:
            seen.append(document)
            if proposal.way_out:
                document = changed(document, proposal.way_out.change)
            scale = load_scenario(document).radio.time_scale
            at_s = settled(load_scenario(document | {"workload": {}, "duration_s": None}))[0].workload.start_s
            share = delivered(document | {"duration_s": None}, at_s, scale=scale)
            assert share > (0.0 if proposal.warnings else 0.5), title


@pytest.mark.slow
def test_the_partition_warning_for_a_measured_radio_names_lossy_links_as_the_cause():
    document = {
        "version": 1,
        "topology": {"kind": "builtin", "name": "leipzig"},
        "radio": {"kind": "measured"},
        "protocol": {"name": "psvr", "params": {"quality_in": 0.7}},
        "duration_s": 60,
    }
    (warning,) = propose(document, "radio", SETTINGS).warnings
    assert "of 413 links lose so many messages that PSVR does not use them" in warning
    assert "partitions" in warning
