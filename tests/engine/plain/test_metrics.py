"""Tests the metrics of protocols in ordinary Python. By default a frame has 17 bytes, a field 2 and a payload 20."""

import json
from dataclasses import dataclass

import pytest
from pydantic import TypeAdapter

from engine.core.errors import ScenarioError
from engine.plain.held import count_values
from engine.registry import register
from engine.run.batch import play_one
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.report_types import Report
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.simulation.copies import find_copies
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.metrics import MOST_METRICS, metrics_of
from ringcast import Protocol, Publication, message
from ringcast.declare import Count
from spark_batch.executor.play import Player
from tests.engine.plain.classes_for_runs import Batcher, MyFlood, on_a_line

pytestmark = pytest.mark.usefixtures("own_registry")
BATCH_BYTES = 17 + 2 * (1 + 3 * 3) + 3 * 20
"""The size of a frame with a length field and three publications of three fields each."""


def document(cls, params=None, **fields):
    return on_a_line(protocol={"name": register(cls)[0].name, "params": params or {}}, **fields)


def row_of(cls, params=None, **fields):
    """Simulate a protocol's class on a line, and return the row of metrics that a sweep would record."""
    row = play_one(document(cls, params, **fields), {}, metrics=["memory"])
    assert row["error"] is None
    return row


def finished(given):
    """Simulate a scenario to its end, and return the run."""
    run = Run(load_scenario(given), trace="none")
    run.advance(given["duration_s"])
    return run


def test_reports_and_comparisons_list_counters_only_for_protocols_that_have_them():
    run = finished(document(MyFlood))
    report = run_report(run)
    # On a line of three, each of three publications is received four times, and is new twice.
    assert report["counters"] == {"redundant": 3 * 2}
    assert live_metrics(run)["own_metrics"] == {"count.redundant": {"title": "", "unit": "", "value": 6}}
    assert TypeAdapter(Report).validate_json(json.dumps(report))["counters"] == {"redundant": 6}
    other = finished(on_a_line(protocol={"name": "flooding"}))
    assert {"counters", "means", "own_metrics"}.isdisjoint(run_report(other) | live_metrics(other))


@pytest.mark.parametrize("radio", [{"kind": "ideal"}, {"kind": "unit-disk"}], ids=str)
def test_a_message_with_several_publications_counts_as_one_frame_but_as_one_hop_per_publication(radio):
    row = row_of(Batcher, radio=radio)
    assert (row["all_transmissions"], row["count.batches"], row["transmissions"]) == (3, 3, 9)
    assert (row["delivered"], row["hops"], row["most_hops"]) == (3, 6, 2)
    assert (row["bytes"], row["bytes_for.publications"]) == (3 * BATCH_BYTES, 3 * BATCH_BYTES)
    assert row["air_time_s"] == pytest.approx(3 * BATCH_BYTES * 8 / 250_000)
    assert row["upkeep.subscriptions"] == row["upkeep.structure"] == 0


class Direct(Protocol):
    def publish(self, p):
        self.to(1).copies([p, p], "abc")
        self.all.note(70_000)

    @message
    def copies(self, sender, publications: list[Publication], text: str):
        self.deliver(publications[0])

    @message
    def note(self, sender, number: int):
        pass


def test_each_retry_of_a_unicast_adds_to_the_bytes_sent():
    given = document(Direct, n=2, publications=1, radio={"kind": "measured", "retries": 3})
    given["events"] = [{"t": 0.5, "do": "set-loss", "loss": 1}, *given["events"]]
    row = play_one(given, {})
    assert row["error"] is None
    assert row["bytes_for.publications"] == 4 * (17 + 2 * (1 + 2 * 3 + 1 + 2) + 2 * 20)
    assert row["bytes_for.upkeep"] == 17 + 2 * 2
    assert (row["transmissions"], row["missed"]) == (4, 1)


def test_the_subscription_overhead_metric_is_none_for_a_class_with_control_messages():
    row = row_of(Direct, n=2, publications=1)
    assert (row["upkeep.subscriptions"], row["upkeep.structure"]) == (None, 1 / (2 * 5))
    shown = live_metrics(finished(document(Direct, n=2, publications=1)))
    assert (shown["upkeep_per_s"], shown["subscription_upkeep_per_s"]) == (1 / 5, None)
    assert shown["messages_per_subscription"] is None


def test_the_memory_metric_is_the_number_of_values_in_the_attributes_of_nodes():
    assert row_of(MyFlood)["memory.subscriptions"] == 3
    # Only node 0 has the three numbers, and the three publications with three numbers each.
    assert row_of(Batcher, {"wait_s": 10})["memory.subscriptions"] == (3 + 9) / 3


def test_counting_the_values_in_memory_includes_dataclass_fields_and_handles_cycles():
    @dataclass(slots=True)
    class Entry:
        cost: float
        following: object = None

    entry, pair = Entry(1.0), (1, "a")
    entry.following = entry
    assert count_values([entry, entry, {pair: [pair, None]}, len, Entry]) == 1 + 2 + 2 + 1


@pytest.mark.parametrize("wait_s", [10, 70])
def test_a_run_is_extended_until_a_buffered_publication_is_delivered(wait_s):
    row = row_of(Batcher, {"wait_s": wait_s})
    assert (row["delivered"], row["missed"], row["unfinished"], row["warnings"]) == (3, 0, 3, None)
    assert row["delay_s"] == pytest.approx(2 * wait_s, abs=0.1)


def test_a_publication_still_buffered_after_the_extended_run_gives_a_warning():
    row = row_of(Batcher, {"wait_s": 1000})
    assert row["missed"] == 3
    assert row["warnings"].startswith("Nodes still held 3 undelivered publications and had pending timers")


def test_a_publication_that_is_never_sent_counts_as_missed_without_a_warning():
    class Hoarder(Protocol):
        def start(self):
            self.kept = []
            self.every(50.0, lambda: None)
            self.after(1000.0, print).cancel()

        def publish(self, p):
            self.kept.append(p)

    row = row_of(Hoarder)
    assert (row["missed"], row["warnings"]) == (3, None)


def sweep_of(*classes, **fields):
    """Return a sweep that compares these protocol classes with flooding."""
    names = [register(cls)[0].name for cls in classes]
    axes = [{"path": "protocol.name", "values": [*names, "flooding"]}]
    base = on_a_line(protocol={"name": "flooding"})
    return load_sweep({"version": 1, "base": base, "axes": axes, "method": "interpreted"} | fields)


def test_a_sweep_records_the_counters_of_each_protocol():
    sweep = sweep_of(MyFlood, Batcher)
    assert sweep.metrics[-2:] == ("count.redundant", "count.batches")
    assert {*sweep.metrics} <= {*metrics_of(sweep.protocols)}
    rows = [Player(sweep).row(run) for run in range(3)]
    assert [(row["count.redundant"], row["count.batches"]) for row in rows] == [
        (6, None),
        (None, 3),
        (None, None),
    ]


@pytest.mark.parametrize(
    "names", [("a`b",), ("Lost", "lost"), ("x" * 100,), tuple(map(str, range(MOST_METRICS)))]
)
def test_a_sweep_refuses_counter_names_that_cannot_be_column_names(names):
    class Counting(MyFlood):
        metrics = dict.fromkeys(names, Count())

    with pytest.raises(ScenarioError, match=r"cannot be a column|too many metrics"):
        sweep_of(Counting)
    assert sweep_of(Counting, metrics=["all_transmissions"]).metrics == ("all_transmissions",)


def test_a_sweep_of_a_protocol_class_on_the_compiled_engine_is_refused():
    with pytest.raises(ScenarioError, match="MyFlood is written in ordinary Python"):
        sweep_of(MyFlood, method="compiled")


@pytest.mark.parametrize(("cancels", "travelling"), [(False, [1]), (True, [])])
def test_a_publication_in_a_cancelled_timer_does_not_count_as_in_transit(cancels, travelling):
    class Hesitant(Protocol):
        cancels: bool = False

        def publish(self, p):
            timer = self.after(1000, self.deliver, p)
            if self.cancels:
                timer.cancel()

    publish = {"t": 1, "do": "publish", "node": "0", "channel": "a"}
    run = Run(load_scenario(document(Hesitant, {"cancels": cancels}) | {"events": [publish]}))
    run.advance(2)
    assert list(find_copies(run.simulation)) == travelling
