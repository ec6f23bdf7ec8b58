"""Tests the warning about the slow start-up of sleeping radios, which needs neither a warm-up nor a judge."""

import pytest

import ringcast
from engine.registry import protocols
from engine.run.batch import results
from engine.run.measure.start_up import has_start_up
from ringcast import Protocol
from tests.engine.run.test_sleeping_radios import ASLEEP, slowed
from tests.engine.support import document_of, play, publish, subscribe

LINE = {"kind": "line", "n": 4}


def row_of(name, first_s, warmup_s=0, faults=(), **options):
    events = [subscribe("3"), *faults, publish("0", first_s)]
    more = {"radio": ASLEEP, "params": slowed(name, 50), "warmup_s": warmup_s}
    row = results(play(document_of(name, LINE, events, first_s + 9, **more), **options))
    return row["missed"], "warm-up.start-up" in (row["warnings_by_kind"] or "")


@pytest.mark.parametrize("judged", [True, False])
@pytest.mark.parametrize(("first_s", "warmup_s", "warns"), [(30, 0, True), (60, 60, True), (900, 0, False)])
def test_a_run_warns_if_it_misses_deliveries_during_its_start_up(first_s, warmup_s, warns, judged):
    assert row_of("single-tree", first_s, warmup_s, judged=judged) == (warns, warns)


@pytest.mark.parametrize(
    ("name", "first_s", "warmup_s"),
    [("managed-flooding", 30, 0), ("single-tree", 400, 380), ("single-tree", 900, 900)],
)
def test_other_losses_are_not_blamed_on_the_start_up(name, first_s, warmup_s):
    loss = {"t": first_s - 1 if warmup_s else 0, "do": "set-loss", "loss": 1}
    assert row_of(name, first_s, warmup_s, [loss]) == (1, False)


@pytest.mark.parametrize(("first_s", "warns"), [(30, True), (170, False)])
def test_flooding_warns_if_it_publishes_before_it_knows_its_neighbours(first_s, warns):
    assert row_of("flooding", first_s) == (warns, warns)


class Beacons(Protocol):
    def start(self):
        self.every(50, self.beacon)

    def beacon(self):
        pass

    def publish(self, p):
        pass


@pytest.mark.slow
def test_only_protocols_that_find_neighbours_or_routes_periodically_have_a_start_up():
    names = list(protocols())
    ringcast.register(Beacons)
    runs = {name: play(document_of(name, LINE, [], 1, radio=ASLEEP), 0) for name in [*names, "beacons"]}
    at_once = {name for name, run in runs.items() if not has_start_up(run)}
    assert at_once == {"managed-flooding", "mpl", "aodv"}
