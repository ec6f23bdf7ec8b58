"""Checks the values that Ringcast chooses for omitted settings, and that documents keep only what their authors wrote."""

import pytest

from engine.core.errors import ScenarioError
from engine.registry import BUILT_IN
from engine.run import sharing
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import Variant, as_document, load_scenario

PAIR = {"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": [["a", "b"]]}
LINE = {"kind": "line", "n": 4}
GRID = {"kind": "grid", "rows": 3, "cols": 3}
RANDOM = {"kind": "geometric", "n": 30, "mean_degree": 6}
TRAFFIC = {"publishers": 2, "subscribers": 3}


def document(topology=LINE, protocol="flooding", params=None, **fields):
    choice = {"name": protocol, **({"params": params} if params else {})}
    return {"version": 1, "topology": topology, "protocol": choice, **fields}


def started(given):
    return Run(load_scenario(given), trace="none", drawn=False, judged=False)


def finished(given):
    run = started(given)
    run.advance(run.scenario.duration_s)
    return run_report(run)


def test_a_link_that_delivers_a_fifth_delivers_about_a_fifth():
    traffic = {"publishers": ["a"], "subscribers": ["b"], "rate_per_s": 1, "publications": "periodic"}
    report = finished(document(PAIR | {"quality": [[0.2, 0.2]]}, "managed-flooding", workload=traffic))
    # Three standard deviations of 300 trials are 21 deliveries.
    assert report["delivery"]["expected"] == 300
    assert report["delivery"]["delivered"] == pytest.approx(60, abs=21)


@pytest.mark.parametrize(
    ("topology", "kind"),
    [
        (PAIR, "ideal"),
        (PAIR | {"quality": [[1, 1]]}, "ideal"),
        (PAIR | {"quality": [[1, 0.9]]}, "measured"),
        (PAIR | {"trace": {"ratios": [[[0, 1, 1], [5, 0, 0]]]}}, "ideal"),
        (PAIR | {"trace": {"ratios": [[[0, 1, 1], [5, 0.5, 1]]]}}, "measured"),
        (PAIR | {"snr": [[3, 3]]}, "lora"),
        (RANDOM | {"weak_links": 0.45}, "measured"),
        ({"kind": "builtin", "name": "leipzig"}, "measured"),
        ({"kind": "builtin", "name": "psvr-fig4"}, "ideal"),
    ],
)
def test_the_radio_follows_the_data_of_the_network_unless_it_is_written(topology, kind):
    assert load_scenario(document(topology)).radio.kind == kind
    assert load_scenario(document(topology, radio={"kind": "ideal"})).radio.kind == "ideal"


@pytest.mark.parametrize(
    "radio",
    [
        {"kind": "log-distance"},
        {"kind": "log-distance", "mac": "simple"},
        {"kind": "log-distance", "tx_dbm": -20},
        {"kind": "lora"},
        {"kind": "lora", "preset": "short-fast"},
    ],
    ids=str,
)
def test_a_random_network_is_connected_and_has_about_its_mean_degree(radio):
    network = load_scenario(document(RANDOM, radio=radio)).network()
    usable = sum(min(pair) >= 0.5 for pair in network.quality)
    assert len(network.components()) == 1
    assert 6 <= 2 * usable / network.n <= 9


def test_other_settings_of_a_radio_are_compared_on_the_same_area():
    scenario = load_scenario(document(RANDOM, radio={"kind": "log-distance"}))
    weaker = scenario.of(Variant(radio={"kind": "log-distance", "tx_dbm": -10}))
    assert weaker.network().positions == scenario.network().positions
    assert len(weaker.network().links) < len(scenario.network().links)
    assert len(scenario.of(Variant(radio={"kind": "lora"})).network().components()) == 1


def test_flooding_works_on_lora():
    report = finished(document(GRID, radio={"kind": "lora"}, workload=TRAFFIC))
    assert report["reach"] > 0.9
    assert report["warnings"] == []


def test_a_protocol_that_cannot_fit_the_radio_is_refused_unless_its_period_is_written():
    radio = {"kind": "lora", "preset": "long-slow"}
    with pytest.raises(ScenarioError, match=r"protocol\.params\.hello_s") as refusal:
        started(document(GRID, "psvr", radio=radio))
    assert refusal.value.path == "protocol.name"
    assert started(document(GRID, "psvr", {"hello_s": 60}, radio=radio)).params["hello_s"] == 60


def test_an_omitted_time_stays_consistent_with_a_written_time():
    assert started(document(params={"hello_s": 5})).params["hello_timeout_s"] == 16
    assert started(document(params={"hello_s": 0.5})).params["hello_timeout_s"] == 3.2
    on_lora = started(document(params={"hello_timeout_s": 96}, radio={"kind": "lora"}))
    assert on_lora.params["hello_s"] == 30


def test_declared_defaults_turn_the_automatic_parameters_off():
    given = document(protocol="rb", radio={"kind": "unit-disk"})
    automatic, declared = started(given).params, started(given | {"protocol_defaults": "declared"}).params
    assert (automatic["route_metric"], automatic["stabilise_s"]) == ("etx", 2)
    assert (declared["route_metric"], declared["stabilise_s"]) == ("hops", 1)


@pytest.mark.parametrize(
    ("role", "params", "delivered"),
    [
        ("CLIENT", None, 1),
        ("CLIENT_MUTE", None, 0),
        ("CLIENT_MUTE", {"mute": []}, 1),
        ("CLIENT_MUTE", {"routers": ["b"]}, 1),
    ],
)
def test_a_mute_relay_does_not_repeat_unless_the_parameters_say_so(role, params, delivered):
    nodes = [{"id": "a"}, {"id": "b", "role": role}, {"id": "c"}]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["a", "b"], ["b", "c"]]}
    events = [
        {"t": 0, "do": "subscribe", "node": "c", "channel": "x"},
        {"t": 1, "do": "publish", "node": "a", "channel": "x"},
    ]
    report = finished(document(topology, "managed-flooding", params, events=events, duration_s=10))
    assert report["delivery"]["delivered"] == delivered


@pytest.mark.slow
def test_the_traffic_on_a_long_line_does_not_measure_the_start_up():
    traffic = {"publishers": 2, "subscribers": 5, "rate_per_s": 1}
    counts = finished(document({"kind": "line", "n": 50}, "psvr", workload=traffic, duration_s=100))[
        "delivery"
    ]
    assert counts["delivered"] == counts["expected"] > 100


def test_a_compact_network_has_traffic_within_a_minute():
    for seed in range(1, 11):
        topology = {"kind": "geometric", "n": 50, "mean_degree": 8}
        run = started(document(topology, workload=TRAFFIC, duration_s=60, seed=seed))
        assert run.scenario.workload.start_s <= 50


@pytest.mark.parametrize("radio", ["ideal", "log-distance"])
def test_all_protocols_get_the_same_traffic(radio):
    runs = [
        started(document(GRID, name, radio={"kind": radio}, workload=TRAFFIC))
        for name in ("flooding", "psvr", "rb", "managed-flooding")
    ]
    assert (
        len({(tuple(run.schedule.planned), run.scenario.warmup_s, run.scenario.duration_s) for run in runs})
        == 1
    )


@pytest.mark.parametrize("protocol", [name for name, x in BUILT_IN.items() if "publish" in x.services])
def test_a_link_holds_the_automatic_values_of_every_protocol(protocol):
    roles = {"a": "ROUTER", "b": "CLIENT_MUTE", "c": "CLIENT"}
    mesh = {"kind": "explicit", "nodes": [{"id": v, "role": role} for v, role in roles.items()]}
    mesh |= {"links": [["a", "b"], ["a", "c"]], "quality": [[0.9, 0.8]] * 2}
    for topology in (mesh, RANDOM):
        run = started(
            document(topology, protocol, workload={}, compare=[{"protocol": {"name": "managed-flooding"}}])
        )
        shared = sharing.shared(run.scenario, run.automatic)
        assert share_link.decode(share_link.encode(shared)).automatic == shared.automatic


def test_the_automatic_duration_includes_a_late_command():
    assert started(document(workload=TRAFFIC | {"start_s": 10})).scenario.duration_s == 310
    late = {"t": 1000, "do": "fail-node", "node": "0"}
    assert started(document(workload=TRAFFIC, events=[late])).scenario.duration_s == 1100
    assert started(document(workload=TRAFFIC, events=[late | {"t": 339}])).scenario.duration_s == 439
    for lasting in ({"do": "loss-burst", "loss": 0.9}, {"do": "storm", "link_flaps_per_s": 0.1}):
        events = [{"t": 100, "duration_s": 300, **lasting}]
        assert started(document(workload=TRAFFIC, events=events)).scenario.duration_s == 500


@pytest.mark.slow
def test_the_automatic_duration_includes_a_late_movement():
    placed = {"kind": "explicit", "nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 10, "y": 0}]}
    mobility = {"kind": "trace", "paths": {"b": [[0, 10, 0], [500, 10, 0], [600, 210, 0]]}}
    traffic = {"publishers": ["a"], "subscribers": ["b"], "publications": "periodic"}
    given = document(placed | {"range_m": 30}, workload=traffic, mobility=mobility)
    report = finished(given)
    # The traffic lasts from 40 s to 800 s, and b leaves the range at 510 s.
    assert report["scenario"]["duration_s"] == 800
    assert report["delivery"]["delivered"] == pytest.approx(47, abs=1)
    (warning,) = finished(given | {"duration_s": 100})["warnings"]
    assert "the first node moves at 500 s, after the end" in warning


@pytest.mark.parametrize(("speed", "duration_s"), [(1, 9000), (2, 4550), (0, 340)])
def test_the_automatic_duration_includes_the_last_change_of_a_link(speed, duration_s):
    trace = {"ratios": [[[0, 1, 1], [500, 0, 0], [9000, 1, 1]]], "start_s": 100, "speed": speed}
    given = document(PAIR | {"trace": trace}, workload={"start_s": 40})
    assert started(given).scenario.duration_s == duration_s


@pytest.mark.slow
def test_the_automatic_duration_has_room_for_hourly_publications():
    report = finished(document(workload={"rate_per_s": 1 / 3600, "publications": "periodic"}))
    assert report["delivery"]["delivered"] == 5


def test_a_live_command_writes_no_automatic_value_that_it_does_not_change():
    given = document(workload=TRAFFIC)
    run = started(given)
    run.advance(50)
    command = {"do": "publish", "node": "0", "channel": "c1"}
    run.command(command)
    assert as_document(run.scenario) == given | {"events": [command | {"t": 50}]}


@pytest.mark.parametrize("t", [0, 5, 100, 300, 400])
@pytest.mark.parametrize(
    "events", [[], [{"t": 345, "do": "fail-node", "node": "3"}]], ids=["plain", "late fault"]
)
def test_a_live_command_at_any_time_replays_from_the_document(t, events):
    run = started(document(workload=TRAFFIC, events=events))
    run.advance(t)
    run.command({"do": "publish", "node": "0", "channel": "c1"})
    run.advance(520)
    replay = started(as_document(run.scenario))
    replay.advance(520)
    assert run_report(replay)["delivery"] == run_report(run)["delivery"]
    assert (replay.digest, replay.scenario.warmup_s) == (run.digest, run.scenario.warmup_s)
    assert run.scenario.warmup_s <= t


@pytest.mark.parametrize(
    "fields",
    [
        {"radio": {"kind": "log-distance"}, "workload": {}},
        {"radio": {"kind": "log-distance", "mac": "ieee802.15.4", "backoffs": 4, "acks": True}},
        {"radio": {"kind": "ideal", "loss": 0}, "seed": 1, "warmup_s": 0, "link_selection": "auto"},
        {"topology": RANDOM | {"side_m": 1000}, "workload": {"start_s": 40, "rate_per_s": 0.1}},
    ],
    ids=str,
)
def test_a_document_keeps_exactly_its_written_values(fields):
    given = document(RANDOM) | fields
    assert as_document(started(given).scenario) == given


def test_automatic_values_follow_an_edit_of_a_settled_scenario():
    scenario = started(document(workload=TRAFFIC)).scenario
    longer = load_scenario(document({"kind": "line", "n": 50})).topology
    edited = Run(scenario.model_copy(update={"topology": longer})).scenario
    assert edited.workload.start_s > 64 > scenario.workload.start_s


def test_the_scenario_of_a_report_repeats_its_run_without_choosing_anything():
    report = finished(document(RANDOM | {"n": 8, "mean_degree": 4}, radio={"kind": "lora"}, workload=TRAFFIC))
    assert {"topology.side_m", "protocol.params.hello_s", "workload.start_s"} <= report["automatic"].keys()
    again = finished(report["scenario"])
    assert (again["digest"], again["delivery"], again["automatic"]) == (
        report["digest"],
        report["delivery"],
        {},
    )


def test_the_default_subscriber_is_never_the_only_publisher():
    for seed in range(1, 21):
        run = started(document(workload={}, seed=seed))
        nodes = {
            do: {command.node for command in run.schedule.planned if command.do == do}
            for do in ("publish", "subscribe")
        }
        assert len(nodes["publish"]) == len(nodes["subscribe"] - nodes["publish"]) == 1


def test_flooding_delivers_what_its_lossy_links_allow():
    nodes, links = [{"id": x} for x in "abc"], [["a", "b"], ["b", "c"]]
    topology = {"kind": "explicit", "nodes": nodes, "links": links, "quality": [[0.8, 0.8], [0.5, 0.5]]}
    traffic = {"publishers": ["a"], "subscribers": ["c"], "rate_per_s": 4, "publications": "periodic"}
    # Three standard deviations of 1,200 trials are 0.042.
    assert finished(document(topology, workload=traffic))["reach"] == pytest.approx(0.8 * 0.5, abs=0.042)


def test_a_fault_on_a_slow_radio_has_time_to_heal():
    radio = {"kind": "unit-disk", "mac": "low-power-listening"}
    events = [{"t": 4000, "do": "fail-node", "node": "3"}]
    report = finished(document(protocol="single-tree", radio=radio, events=events))
    assert not any("not final" in text for text in report["warnings"])
