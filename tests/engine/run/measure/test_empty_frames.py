"""Tests that a frame without a publication is control overhead, even if its message type can carry publications.

The expected values come from a count by hand, and from a twin run in which the control frames have a type of their own, but
the same sizes and times.
"""

from pathlib import Path

import pytest

import ringcast
from engine.registry import protocols, register
from engine.run.batch import play_one
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.metrics import Results
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast import Protocol, Publication, message
from tests.engine.run.measure.test_recount import NODES, RADIOS, explicit
from tests.engine.support import document_of, long_unless, play, publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")
METRICS = ["bytes_for.publications", "bytes_for.upkeep", "upkeep.structure"]


class Envelope(Protocol):
    """Answers each broadcast with a unicast of the same contents. With `shared`, a beacon is an empty batch."""

    shared: bool = True

    def start(self):
        self.after(0.5, self.tick)

    def tick(self):
        self.all.batch([]) if self.shared else self.all.beacon(0)
        self.after(1, self.tick)

    def publish(self, p: Publication):
        self.all.batch([p])

    @message
    def batch(self, sender, publications: list[Publication]):
        for p in publications:
            self.deliver(p)
        self.to(sender).answer(publications)

    @message
    def answer(self, sender, publications: list[Publication]):
        pass

    @message
    def beacon(self, sender, number: int):
        self.to(sender).beacon_answer(number)

    @message
    def beacon_answer(self, sender, number: int):
        pass


class OneType(Protocol):
    def start(self):
        self.after(0.5, self.all.batch, [])

    def publish(self, p: Publication):
        self.all.batch([p])

    @message
    def batch(self, sender, publications: list[Publication]):
        pass


@pytest.fixture
def declared(tmp_path):
    path = tmp_path / "envelope.py"
    path.write_text(Path(__file__).with_name("envelope.txt").read_text())
    return register(path)[0].name


def twins(name, radio, values, **more):
    """Return two scenarios with losses and a warm-up, which differ only in the parameter `shared`."""
    links = {"links": [["a", "b"], ["b", "c"], ["c", "d"]], "quality": [[0.8, 0.8]] * 3}
    topology = {"kind": "explicit", "nodes": NODES[:4], **(links if radio == "measured" else {"range_m": 25})}
    events = [subscribe("b"), subscribe("d"), {"t": 1, "do": "set-loss", "loss": 0.2}]
    events += [publish("a", t + 0.2) for t in range(5)]
    more |= {"radio": RADIOS[radio], "warmup_s": 2, "link_selection": "off"}
    return [document_of(name, topology, events, 6, params={"shared": x}, **more) for x in values]


def costs(document, engine="interpreted"):
    """Return the costs by purpose in the report, the comparison and a sweep's row. The run is resumed on the way."""
    first = Run(load_scenario(document), engine=engine, judged=False)
    first.advance(3.5005)
    runs, found = (first, first.copy(), Run.resume(first.snapshot())), []
    for run in runs:
        run.advance(6)
        found.append(
            (run_report(run)["radio_use"], Results(run).transmissions, live_metrics(run)["upkeep_per_s"])
        )
    assert found[0] == found[1] == found[2]
    row = play_one(document, {}, engine)
    assert all(row[name] > 0 for name in METRICS)
    return *found[0], [row[name] for name in METRICS]


def test_empty_batches_count_as_control_overhead_in_a_count_by_hand():
    document = document_of(register(Envelope)[0].name, explicit(["ab"]), [publish("a", 1)], 3)
    row = play_one(document, {})
    # In each of three seconds, both nodes broadcast and answer. An empty list is one field, and a publication three more.
    assert [row[name] for name in METRICS] == [2 * (17 + 2 * 4 + 20), 12 * (17 + 2), 12 / (2 * 3)]
    assert live_metrics(play(document))["upkeep_per_s"] == 12 / 3


def test_the_overhead_for_subscriptions_is_unknown_if_a_class_sends_empty_frames():
    row = play_one(document_of(register(OneType)[0].name, explicit(["ab"]), [], 1), {})
    assert (row["upkeep.subscriptions"], row["upkeep.structure"]) == (None, 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio", [long_unless(x in ("ideal", "measured", "ieee802.15.4"), x) for x in RADIOS]
)
def test_the_empty_frames_of_a_class_cost_the_same_as_control_messages(radio):
    shared, separate = twins(register(Envelope)[0].name, radio, (True, False))
    assert costs(shared) == costs(separate)


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio", [long_unless(x in ("ideal", "measured", "ieee802.15.4"), x) for x in RADIOS]
)
def test_the_empty_frames_of_a_declared_protocol_cost_the_same_as_control_messages(declared, radio):
    shared, separate = twins(declared, radio, (1, 0))
    assert costs(shared) == costs(separate)


@pytest.mark.slow
@pytest.mark.parametrize("radio", [long_unless(x == "measured", x) for x in RADIOS])
def test_the_compiled_engine_counts_empty_frames_as_control_messages(declared, radio):
    shared, separate = twins(declared, radio, (1, 0))
    assert costs(shared, "compiled") == costs(separate)
    # Corruption changes the contents of frames between their retries.
    shared["events"] += [{"t": t + 0.2005, "do": "corrupt-messages", "share": 1} for t in (2, 4)]
    assert costs(shared, "compiled") == costs(shared)


@pytest.mark.slow
def test_a_time_series_counts_empty_frames_as_control_messages(declared):
    shared, separate = (ringcast.run(x).over_time(1.5, METRICS) for x in twins(declared, "measured", (1, 0)))
    assert shared.equals(separate)
    assert (shared[METRICS].sum() > 0).all()


@pytest.mark.slow
@pytest.mark.parametrize("name", protocols())
def test_a_run_without_publications_has_no_traffic_for_publications(name):
    results = Results(play(document_of(name, {"kind": "grid", "rows": 2, "cols": 2}, [], 30)))
    assert results.transmissions["publication"] == sum(results.radio_use.publication_bytes) == 0
