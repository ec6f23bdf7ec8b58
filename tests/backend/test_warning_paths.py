"""Tests that no kind of warning depends on how a run is judged, traced, watched or measured."""

import pytest

from engine.core.warning_kinds import WarningKind as Kind
from engine.registry import protocol
from engine.run.batch import play_one
from engine.run.measure.books import books_of
from engine.run.measure.metrics import METRICS
from engine.run.measure.warning_list import all_warnings, as_columns
from engine.run.measure.window import after_warmup
from tests.backend.test_warning_list import line, with_plugin
from tests.backend.warning_advice import ALL_CASES, SLEEPING
from tests.engine.run.test_sleeping_radios import slowed
from tests.engine.support import play, publish, subscribe

START_UP = line(
    "single-tree", [subscribe("2"), publish("0", 30)], 40, radio=SLEEPING, params=slowed("single-tree", 50)
)
CASES = ALL_CASES | {(Kind.WARMUP, "start-up"): START_UP}
OF_JUDGED_METRICS = {Kind.HEALING_NOT_FINAL, Kind.HEALING_OVERLAPS}
"""These warnings concern a recovery time, which a run without judges does not report."""


def warnings_of(run):
    return all_warnings(run, books_of(run), after_warmup(run))


def watched(document):
    """Simulate the scenario as a session does: in steps, with all messages traced, and with live warnings."""
    run = play(document, 0, trace="all")
    run.watch("all", [0])
    for share in (0.6, 1):
        run.warnings(is_live=True)
        run.advance(share * document["duration_s"])
        run.drain()
    return run


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "case"), CASES)
def test_a_run_has_the_same_warnings_whatever_is_measured(kind, case):
    document = with_plugin(CASES[kind, case]) | {"seed": 1}
    found = warnings_of(watched(document))
    assert kind in [x.kind for x in found]

    row = play_one(document, {}, "interpreted", judged=False, metrics=[metric.name for metric in METRICS])
    unjudged = [x for x in found if x.kind not in OF_JUDGED_METRICS]
    assert (
        row["warnings_by_kind"]
        == as_columns(unjudged, protocol(document["protocol"]["name"]))["warnings_by_kind"]
    )

    if "warmup_s" not in document:
        warmed_up = play(document | {"warmup_s": 1e-9}, trace="none")
        assert [x.name for x in warnings_of(warmed_up)] == [x.name for x in found]


def test_every_kind_has_a_case():
    assert {kind for kind, _ in CASES} == set(Kind)
