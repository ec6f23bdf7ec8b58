"""Tests that the delivery ratio covers every expected publication-subscriber pair, whatever its outcome and its age."""

from math import sqrt

import pytest

import ringcast
from engine.run.batch import play_one
from engine.run.measure import books as _books
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.rows import Rows
from ringcast.declare import (
    NONE,
    SUBSCRIPTIONS,
    Column,
    Layer,
    NamedTuple,
    Promises,
    ProtocolSpec,
    Publish,
    is_subscribed,
)
from tests.engine.support import long_unless

ENGINES = ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)]
NO_PAIRS = {"pairs": 0, "delivered": 0, "kept": 0, "on_its_way": 0, "missed": 0}


def line(protocol, subscribers, events, duration_s, delay_s=0.2):
    """Return a scenario on a line of 12 nodes, in which `subscribers` subscribe to channel x at 10 s."""
    subscribe = [{"t": 10, "do": "subscribe", "node": str(v), "channel": "x"} for v in subscribers]
    return {
        "version": 1,
        "topology": {"kind": "line", "n": 12},
        "radio": {"kind": "ideal", "delay_s": delay_s},
        "protocol": {"name": protocol},
        "events": [*subscribe, *events],
        "duration_s": duration_s,
    }


def publish(*times):
    """Return events in which node 0 publishes on channel x at these times."""
    return [{"t": t, "do": "publish", "node": "0", "channel": "x"} for t in times]


def row_of(document, engine="interpreted"):
    """Simulate the scenario as a sweep with one run, and return its result row."""
    metrics = ["delivery_ratio", "delivery_of_published", "hops_per_delivery", "transmissions_per_delivery"]
    metrics += ["publications", "expected", "delivered", "delay_s"]
    sweep = load_sweep({"version": 1, "base": document, "repetitions": 1, "metrics": metrics})
    return Rows(sweep).of(0, play_one(sweep.base, sweep.run(0), engine, judged=False))


class Flood(NamedTuple):
    newest: Column[int]


class Pub(NamedTuple):
    channel: int
    publication: int


def on_publish(st, net, v, j, m):
    """Start the test protocol's flood at the publisher."""
    on_pub(st, net, v, NONE, Pub(m.channel, m.publication))


def on_pub(st, net, v, j, m):
    """Deliver and rebroadcast a publication that is newer than all that the node has seen."""
    if m.publication > st.flood.newest[v]:
        st.flood.newest[v] = m.publication
        if j != NONE and is_subscribed(st, v, m.channel):
            net.deliver(v, m.channel, m.publication)
        net.broadcast(v, m)


FLOOD = Layer("flood", state=Flood, on={Publish: on_publish, Pub: on_pub})


@pytest.mark.slow
@pytest.mark.parametrize("duration_s", [3, 12, long_unless(False, 40)])
def test_independent_loss_on_a_line_gives_the_analytic_delivery_ratio_for_any_run_duration(duration_s):
    """A publication crosses four links that each lose a fifth, and needs a second for that."""
    found = []
    for deliver_s in (2.0, 30.0, 60.0):
        run = ringcast.run(
            topology={"kind": "line", "n": 5},
            protocol=ProtocolSpec(
                "flood", layers=(SUBSCRIPTIONS, FLOOD), promises=Promises(deliver_s=deliver_s)
            ),
            radio={"kind": "ideal", "loss": 0.2, "delay_s": 0.25},
            workload={
                "publishers": ["0"],
                "subscribers": ["4"],
                "rate_per_s": 50,
                "subscribe_s": 0,
                "start_s": 1,
            },
            duration_s=duration_s,
            engine="interpreted",
        )
        counts = run.report["delivery"]
        assert counts["expected"] == counts["publications"] == counts["delivered"] + counts["missed"]
        assert counts["delivered"] == len(run.deliveries)
        assert counts["after_end"] == sum(run.deliveries["delivered_s"] > duration_s) > 0
        found.append((counts["delivered"], counts["expected"]))
    assert len(set(found)) == 1
    delivered, expected = found[0]
    assert delivered / expected == pytest.approx(0.8**4, abs=3 * sqrt(0.8**4 * (1 - 0.8**4) / expected))


@pytest.mark.slow
def test_a_short_aodv_run_reports_the_same_deliveries_as_a_much_longer_run():
    """AODV needs many seconds to give up on a publication, and a fraction of a second to deliver it."""
    unfinished = 0
    for seed in range(6):
        document = line("aodv", (4,), publish(*range(30, 60)), 60, delay_s=0.01)
        document |= {
            "seed": seed,
            "topology": {"kind": "line", "n": 5},
            "radio": {"kind": "ideal", "loss": 0.12},
        }
        longer = Run(load_scenario(document))
        longer.advance(200)
        row = play_one(document, {}, "interpreted", judged=False)
        assert (row["delivered"], row["expected"]) == (sum(4 in p.delivered for p in longer.publications), 30)
        unfinished += row["unfinished"]
    assert unfinished > 0


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("delay_s", "unfinished"), [(0.01, 0), (0.1, 1), (0.2, 2), (0.4, 4)])
def test_lossless_flooding_delivers_everything_however_slow_the_links_are(delay_s, unfinished, engine):
    """The last subscriber is 11 hops away, and the last publications are 0.5, 1.5, 2.5 … s old."""
    row = row_of(line("flooding", (1, 11), publish(*range(20, 30)), 29.5, delay_s), engine)
    assert (row["delivery_ratio"], row["delivery_of_published"], row["worst_why"]) == (1, 1, None)
    assert (row["publications"], row["unfinished"], row["expected"], row["end_s"]) == (
        10,
        unfinished,
        20,
        29.5,
    )
    assert (row["hops_per_delivery"], row["transmissions_per_delivery"]) == ((1 + 11) / 2, 12 / 2)
    assert row["delay_s"] == pytest.approx((1 + 11) / 2 * delay_s)


def test_a_publication_lost_just_before_the_end_of_the_run_lowers_the_delivery_ratio():
    cut = {"t": 20.1, "do": "fail-link", "link": ["2", "3"]}
    row = row_of(line("flooding", (1, 11), [*publish(20), cut], 21))
    assert (row["delivery_ratio"], row["unfinished"], row["worst_why"]) == (0.5, 0, "missed delivery")


def test_a_publication_lost_just_after_the_end_of_the_run_lowers_the_delivery_ratio():
    cut = {"t": 20.1, "do": "fail-link", "link": ["9", "10"]}
    row = row_of(line("flooding", (1, 11), [*publish(20), cut], 21))
    assert (row["delivery_ratio"], row["delay_s"], row["unfinished"]) == (0.5, pytest.approx(0.2), 1)


def test_a_stored_publication_counts_as_expected_but_not_delivered():
    cut = {"t": 40.001, "do": "fail-link", "link": ["10", "11"]}
    document = line("mft", (1, 11), [*publish(40), cut], 50, delay_s=0.01)
    row = row_of(document)
    assert (row["delivery_ratio"], row["expected"], row["kept"], row["unfinished"]) == (0.5, 2, 1, 0)
    assert row["delivery_of_published"] == 0.5
    with pytest.warns(
        UserWarning, match="count 1 pair of a stored publication and a subscriber as not delivered"
    ):
        run = ringcast.run(document)
    assert run.report["publications"][0]["kept"] == ["11"]
    assert "Deliveries: 1 of 2 (1 kept)." in repr(run)


def test_the_delivery_counts_of_a_fault_include_publications_still_in_transit_at_the_end():
    fault = {"t": 60, "do": "fail-link", "link": ["10", "11"]}
    report = ringcast.run(line("shen", (1, 9), [fault, *publish(60.1)], 60.5)).report
    last = report["stabilisation"]["faults"][-1]
    assert [last[name] for name in ("publications", "unfinished", "expected", "delivered")] == [1, 1, 2, 2]


def test_the_report_and_the_python_api_count_deliveries_after_the_end_of_the_run():
    run = ringcast.run(line("flooding", (1, 11), publish(20, 29), 30))
    states = {"delivered": 4, "kept": 0, "on_its_way": 0, "missed": 0}
    counts = {"publications": 2, "unfinished": 1, "expected": 4, **states, "after_end": 1}
    assert run.report["delivery"] == counts | {"out_of_reach": NO_PAIRS}
    assert [p["on_its_way"] for p in run.report["publications"]] == [[], ["11"]]
    assert "Publications: 2. Deliveries: 4 of 4 (1 arrived after the end)." in repr(run)


@pytest.mark.parametrize("engine", ENGINES)
def test_building_a_report_does_not_change_the_run(engine):
    scenario = load_scenario(line("flooding", (1, 11), publish(20, 22), 30))
    reported, untouched = Run(scenario, engine=engine), Run(scenario, engine=engine)
    reported.advance(21)
    counts = run_report(reported)["delivery"]
    assert (counts["publications"], counts["delivered"], reported.now) == (1, 2, 21)
    assert list(reported.publications[0].delivered) == [1]
    for run in (reported, untouched):
        run.advance(30)
    assert run_report(reported) == run_report(untouched)


def test_a_run_warns_if_simulating_beyond_its_end_reaches_the_event_limit(monkeypatch):
    monkeypatch.setattr(_books, "MOST_EVENTS", 1)
    monkeypatch.setattr(_books, "MOST_EVENTS_PER_NODE", 0)
    with pytest.warns(UserWarning, match="reached the limit after .* up to that point.* on their way: 1"):
        run = ringcast.run(line("flooding", (1, 11), publish(20), 20.5))
    assert "Deliveries: 1 of 2 (1 still on the way)." in repr(run)


def test_a_run_warns_if_most_subscribers_were_unreachable():
    cut = {"t": 19, "do": "fail-link", "link": ["2", "3"]}
    document = line("flooding", (1, 10, 11), [cut, *publish(20)], 30)
    with pytest.warns(UserWarning, match="covers only 1 of 3 pairs.* delivered 0 of their 2 pairs"):
        run = ringcast.run(document)
    assert run.report["delivery"]["out_of_reach"] == NO_PAIRS | {"pairs": 2, "missed": 2}
    assert run.report["reach"] == 1 / 3
    assert "Deliveries: 1 of 1, and 0 of 2 to subscribers out of reach." in repr(run)
    assert "covers only 1 of 3 pairs" in play_one(document, {})["warnings"]


def test_per_delivery_metrics_include_subscribers_that_were_unreachable_at_first():
    """The link returns before the flood gets there."""
    link = [{"t": t, "do": do, "link": ["9", "10"]} for t, do in ((19, "fail-link"), (20.1, "restore-link"))]
    document = line("flooding", (1, 11), [*link, *publish(20)], 30)
    document["protocol"]["params"] = {"hello_timeout_s": 10}
    row = row_of(document)
    assert (row["expected"], row["hops_per_delivery"], row["transmissions_per_delivery"]) == (1, 6, 6)


def test_publish_and_subscribe_requests_to_a_failed_node_are_counted_as_ignored():
    failed = {"t": 5, "do": "fail-node", "node": "0"}
    with pytest.warns(UserWarning, match="Failed nodes ignored all requests to publish"):
        report = ringcast.run(line("flooding", (0, 1), [failed, *publish(11, 12)], 14)).report
    assert (report["ignored_requests"], report["delivery"]["publications"]) == (3, 0)
    assert "reach" not in report


def test_a_run_warns_if_its_publisher_was_down_for_most_publications():
    failed = {"t": 12, "do": "fail-node", "node": "0"}
    with pytest.warns(UserWarning, match="ignored 2 requests .* only the 1 publication "):
        ringcast.run(line("flooding", (1,), [failed, *publish(11, 13, 14)], 15))


@pytest.mark.slow
@pytest.mark.parametrize("duration_s", [36, 37.3, 39])
def test_stored_publications_that_are_being_resent_at_the_end_all_count_as_delivered(duration_s):
    """A link loses everything for six seconds, and MFT-PubSub delivers all stored events afterwards."""
    burst = {"t": 29, "do": "loss-burst", "loss": 1, "duration_s": 6, "link": ["2", "3"]}
    document = line("mft", (3,), [burst, *publish(*(30 + k / 50 for k in range(200)))], duration_s, 0.01)
    row = row_of(document | {"topology": {"kind": "line", "n": 4}})
    assert (row["delivered"], row["expected"], row["warnings"]) == (200, 200, None)


def test_an_event_limit_bounds_how_far_a_report_simulates_beyond_the_current_time():
    run = Run(load_scenario(line("flooding", (11,), publish(20), 30, delay_s=2)))
    run.advance(21)
    limited, full = run_report(run, most_events=100), run_report(run)
    assert (limited["delivery"]["on_its_way"], full["delivery"]["delivered"]) == (1, 1)
    assert "reached the limit" in limited["warnings"][-1]


def test_a_result_row_warns_of_publications_still_stored_for_an_unreachable_subscriber():
    cut = {"t": 39, "do": "fail-link", "link": ["10", "11"]}
    row = play_one(
        line("mft", (1, 11), [cut, *publish(40)], 50, delay_s=0.01), {}, "interpreted", judged=False
    )
    assert (row["kept"], row["out_of_reach"]) == (0, 1)
    assert "count 1 pair of a stored publication" in row["warnings"]


def test_the_warning_about_a_stored_publication_counts_each_of_its_subscribers():
    cut = {"t": 39, "do": "fail-link", "link": ["9", "10"]}
    row = play_one(line("mft", (1, 10, 11), [cut, *publish(40)], 50, delay_s=0.01), {}, "interpreted")
    assert "count 2 pairs of a stored publication" in row["warnings"]


@pytest.mark.slow
def test_both_engines_give_the_same_row_for_a_mobile_run_with_unfinished_deliveries():
    document = line("flooding", (1, 5, 11), publish(20, 20.4), 20.5) | {
        "topology": {"kind": "geometric", "n": 12, "mean_degree": 5, "side_m": 1000},
        "mobility": {"kind": "waypoint", "speed_m_per_s": 5, "width_m": 100, "height_m": 100},
    }
    interpreted, compiled = (
        play_one(document, {}, engine, judged=False) for engine in ("interpreted", "compiled")
    )
    assert (interpreted["error"], interpreted["unfinished"] > 0) == (None, True)
    assert interpreted | {"method": "compiled"} == compiled
