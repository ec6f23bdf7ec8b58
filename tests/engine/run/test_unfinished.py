"""Publications that are still travelling or stored when a run ends are counted separately, not as losses."""

import pytest

import ringcast
from engine.run.batch import play_one
from engine.sweeps import load_sweep
from engine.sweeps.rows import Rows


def line(protocol, subscribers, events, duration_s, delay_s=0.2):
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
    return [{"t": t, "do": "publish", "node": "0", "channel": "x"} for t in times]


def row_of(document, engine="interpreted"):
    metrics = ["delivery_ratio", "delivery_of_published", "hops_per_delivery", "transmissions_per_delivery"]
    metrics += ["publications", "expected", "delivered", "delay_s"]
    sweep = load_sweep({"version": 1, "base": document, "repetitions": 1, "metrics": metrics})
    return Rows(sweep).of(0, play_one(sweep.base, sweep.run(0), engine, judged=False))


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
@pytest.mark.parametrize(("delay_s", "unfinished"), [(0.01, 0), (0.1, 1), (0.2, 2), (0.4, 4)])
def test_lossless_flooding_delivers_everything_however_slow_the_links_are(delay_s, unfinished, engine):
    """The last subscriber is 11 hops away, and the last publications are 0.5, 1.5, 2.5 … s old."""
    row = row_of(line("flooding", (1, 11), publish(*range(20, 30)), 29.5, delay_s), engine)
    assert (row["delivery_ratio"], row["delivery_of_published"], row["worst_why"]) == (1, 1, None)
    assert (row["publications"], row["unfinished"], row["expected"]) == (
        10,
        unfinished,
        2 * (10 - unfinished),
    )
    assert (row["hops_per_delivery"], row["transmissions_per_delivery"]) == ((1 + 11) / 2, 12 / 2)
    assert row["delay_s"] == pytest.approx((1 + 11) / 2 * delay_s)


def test_a_loss_just_before_the_end_is_still_a_loss():
    cut = {"t": 20.1, "do": "fail-link", "link": ["2", "3"]}
    row = row_of(line("flooding", (1, 11), [*publish(20), cut], 21))
    assert (row["delivery_ratio"], row["unfinished"], row["worst_why"]) == (0.5, 0, "missed delivery")


def test_there_is_no_ratio_if_every_publication_is_unfinished():
    row = row_of(line("flooding", (1, 11), publish(20), 21))
    assert (row["delivery_ratio"], row["delay_s"], row["unfinished"]) == (None, None, 1)


def test_a_kept_delivery_is_neither_delivered_nor_missed():
    cut = {"t": 40.001, "do": "fail-link", "link": ["10", "11"]}
    document = line("mft", (1, 11), [*publish(40), cut], 50, delay_s=0.01)
    row = row_of(document)
    assert (row["delivery_ratio"], row["expected"], row["kept"], row["unfinished"]) == (1, 1, 1, 0)
    assert row["delivery_of_published"] == 0.5
    run = ringcast.run(document)
    assert run.report["publications"][0]["kept"] == ["11"]
    assert "Deliveries: 1 of 1, and 1 kept." in repr(run)


def test_the_counts_after_a_fault_leave_out_unfinished_publications():
    fault = {"t": 60, "do": "fail-link", "link": ["10", "11"]}
    last = ringcast.run(line("shen", (1, 9), [fault, *publish(60.1)], 60.5)).report["stabilisation"][
        "faults"
    ][-1]
    assert (last["publications"], last["unfinished"], last["expected"]) == (1, 1, 0)


def test_the_report_and_python_count_like_a_sweep():
    run = ringcast.run(line("flooding", (1, 11), publish(20, 29), 30))
    counts = {"publications": 2, "unfinished": 1, "expected": 2, "delivered": 2, "kept": 0}
    assert run.report["delivery"] == counts
    assert [p["on_its_way"] for p in run.report["publications"]] == [[], ["11"]]
    assert "Publications: 2 (1 unfinished). Deliveries: 2 of 2." in repr(run)
