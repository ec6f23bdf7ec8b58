"""Tests that the workload goes on while the last deliveries are counted. A late `end_s` gives the expected values."""

import pytest

from engine.run.measure.books import books_of
from engine.run.report import run_report
from engine.scenario import schedule, workload
from tests.engine.support import document_of, play, slow_unless

LINE = {"kind": "line", "n": 4}
BUSY = {"publishers": 3, "subscribers": 3, "start_s": 9, "rate_per_s": 20}
SLOW = {"kind": "unit-disk", "bitrate_bps": 20_000}


def ending(document, end_s):
    return document | {"workload": document["workload"] | {"end_s": end_s}}


def outcome(run):
    return run.digest, [(p.t, p.delivered, p.messages) for p in books_of(run).publications]


def busy_line():
    return document_of("flooding", LINE, [], 10, radio=SLOW, workload=BUSY)


@pytest.mark.parametrize("engine", ["interpreted", slow_unless(False, "compiled")])
def test_the_last_publications_meet_the_same_load_as_with_a_late_end(engine):
    found, late, quiet = (
        outcome(play(x, engine=engine))
        for x in (busy_line(), ending(busy_line(), 30), ending(busy_line(), 10))
    )
    assert found == late != quiet
    assert found[0] == quiet[0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "radio", "more"),
    [
        pytest.param("flooding", {"delay_s": 0.3}, {"subscribers": 2, "churn_per_s": 10}, id="churn"),
        pytest.param(
            "sb", SLOW, {"content": {"room": 40}, "subscriptions": 30, "rate_per_s": 30}, id="contents"
        ),
    ],
)
def test_churn_and_contents_go_on_too(protocol, radio, more):
    document = document_of(protocol, LINE, [], 10, radio=radio, workload=BUSY | {"subscribe_s": 6} | more)
    found, late, quiet = (outcome(play(x)) for x in (document, ending(document, 20), ending(document, 10)))
    assert found == late != quiet


def test_a_run_beyond_its_duration_has_no_more_load():
    run = play(busy_line())
    books_of(run)
    run.advance(10.01)
    assert outcome(run) == outcome(play(ending(busy_line(), 10), 10.01))


def test_the_further_load_does_not_count_towards_the_limit_on_commands(monkeypatch):
    run = play(busy_line())
    expected = outcome(play(ending(busy_line(), 30)))
    monkeypatch.setattr(schedule, "MAX_EVENTS", len(run.applied))
    monkeypatch.setattr(workload, "MAX_EVENTS", 1_000)
    assert outcome(run) == expected


@pytest.mark.slow
def test_automatic_tables_have_room_for_the_further_load():
    """The buffer of MPL holds only the run's own publications. With it, 162 would arrive, and 230 without the load."""
    load = {"publishers": 3, "subscribers": 5, "start_s": 30, "rate_per_s": 0.1}
    grid = {"kind": "grid", "rows": 3, "cols": 3}
    document = document_of(
        "mpl", grid, [], 200, radio={"kind": "lora"}, workload=load, protocol_defaults="declared"
    )
    report = run_report(play(document, judged=False))
    assert (report["delivery"]["delivered"], report["delivery"]["expected"]) == (203, 230)
    assert not any("too small" in warning for warning in report["warnings"])
