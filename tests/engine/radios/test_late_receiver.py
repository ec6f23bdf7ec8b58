"""Tests that a receiver on a shared channel must be on from the start of a frame."""

import pytest

from engine.core.medium.low_power_listening import phase
from engine.core.trace import AIRBORNE
from engine.radios.macs import MACS
from engine.run.run import Run
from tests.engine.support import document_of, play, publish, subscribe

SHARED = [{"kind": "lora"}]
SHARED += [{"kind": kind, "mac": mac.name} for mac in MACS for kind in mac.presets if kind != "lora"]
SLEEPING = {"kind": "unit-disk", "mac": "low-power-listening"}
PAIR = {
    "kind": "explicit",
    "unit": "m",
    "nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 10, "y": 0}],
    "links": [["a", "b"]],
    "quality": [[1, 1]],
}


def each(radios):
    return pytest.mark.parametrize("radio", radios, ids=lambda radio: " ".join(radio.values()))


def document(radio, *more, **switches):
    """Node a publishes at 1 s. `switches` gives the times at which its subscriber b is to `fail` and to `restore`."""
    events = [subscribe("b"), publish("a", 1), *more]
    events += [{"t": t, "do": f"{do}-node", "node": "b"} for do, t in switches.items()]
    return document_of("managed-flooding", PAIR, sorted(events, key=lambda e: e["t"]), 3, radio=radio)


def arrival(doc, node=1):
    """Return when the node delivers the publication, or None."""
    return play(doc).publications[0].delivered.get(node, (None,))[0]


def on_air(radio):
    """Return the start and the end of the publication's first transmission."""
    return next((r[1], r[3]) for r in play(document(radio)).drain() if r[0] == AIRBORNE)


@each(SHARED)
def test_a_receiver_must_be_on_from_the_start_of_a_frame_to_its_end(radio):
    start, end = on_air(radio)
    assert arrival(document(radio, fail=0.5, restore=start - 1e-6)) == end
    assert arrival(document(radio, fail=0.5, restore=end - 1e-4)) is None
    assert arrival(document(radio, fail=end - 2e-4, restore=end - 1e-4)) is None
    assert arrival(document(radio, fail=end - 1e-4, restore=2.5)) is None


@each(SHARED)
def test_a_lossy_link_does_not_change_that(radio):
    _, end = on_air(lossy := radio | {"loss": 1e-9})
    assert arrival(document(lossy, fail=0.5, restore=end - 1e-4)) is None


@each([radio for radio in SHARED if radio["kind"] != "unit-disk"] + [{"kind": "unit-disk"}])
def test_a_node_that_joins_during_a_frame_misses_it(radio):
    def joining(t):
        join = {"t": t, "do": "add-node", "id": "c", "x": -10, "y": 0}
        join |= {"links": ["a"]} if radio["kind"] == "unit-disk" else {}
        # Node b fails, so that it cannot repeat the publication.
        return arrival(document(radio, join, subscribe("c", t=t), fail=0.5), node=2)

    _, end = on_air(radio)
    assert joining(0.9) == end
    assert joining(end - 1e-4) is None


@each([{"kind": "ideal"}, {"kind": "measured"}, {"kind": "ideal", "order": "random"}])
def test_without_air_time_a_receiver_must_be_on_only_when_the_message_arrives(radio):
    end = arrival(document(radio))
    assert arrival(document(radio, fail=0.5, restore=end - 1e-4)) == end > 1
    assert arrival(document(radio, fail=end - 1e-4, restore=2.5)) is None


def test_a_sleeping_radio_receives_a_train_if_it_is_switched_on_before_its_wake_up():
    start, end = on_air(SLEEPING)
    run = play(document(SLEEPING))
    interval_s = run.scenario.radio.wake_interval_s
    wake_up = start + (phase(run.simulation.sim.radio._phase_seed, 1) * interval_s - start) % interval_s
    assert start + 0.001 < wake_up < end - 0.01
    assert arrival(document(SLEEPING, fail=0.5, restore=wake_up - 1e-4)) == end
    assert arrival(document(SLEEPING, fail=0.5, restore=wake_up + 1e-4)) is None


def test_a_snapshot_keeps_the_time_at_which_a_node_was_switched_on():
    _, end = on_air({"kind": "lora"})
    doc = document({"kind": "lora"}, fail=0.5, restore=end - 0.2)
    resumed = Run.resume(play(doc, end - 0.1).snapshot())
    resumed.advance(3)
    assert not resumed.publications[0].delivered


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio", [{"kind": "lora"}, pytest.param(SLEEPING, marks=pytest.mark.long)], ids=["lora", "sleeping"]
)
def test_both_engines_agree_on_nodes_that_are_restored_or_join_during_frames(radio):
    start, end = on_air(radio)
    join = {"t": end - 1e-4, "do": "add-node", "id": "c", "x": -10, "y": 0}
    join |= {"links": ["a"]} if radio is SLEEPING else {}
    for t in (start + 1e-4, end - 2e-4):
        doc = document(radio, join, fail=0.5, restore=t)
        doc["protocol"] = {"name": "psvr", "params": {"hello_s": 0.5}}
        doc["events"] += [
            {"t": 3 + k / 7 + delay, "do": do, "node": "b"}
            for k in range(40)
            for delay, do in ((0, "fail-node"), (0.01, "restore-node"))
        ]
        doc["duration_s"] = 10
        assert play(doc, engine="compiled").digest == play(doc).digest
