"""Tests what the accounts of a session's run keep, and what they say without evidence."""

import gc
import weakref

from engine.run.measure.books import books_of
from engine.run.measure.live_accounts import compared_accounts
from engine.run.run import Run
from tests.engine.support import document_of, play, publish, subscribe

# The copy is still on its way at the end, and then meets the failed link.
EVENTS = [subscribe("8"), publish("0", 4.999), {"t": 5, "do": "fail-link", "link": ["7", "8"]}]
DOCUMENT = document_of("flooding", {"kind": "line", "n": 9}, EVENTS, 5)


def test_the_final_accounting_keeps_the_causes_but_not_the_continued_run(monkeypatch):
    run, copies, copy = play(DOCUMENT, causes=True), weakref.WeakSet(), Run.copy
    monkeypatch.setattr(Run, "copy", lambda run: (copies.add(x := copy(run)), x)[1])
    assert books_of(run).causes == {(1, 8): "dead-link"}
    gc.collect()
    assert not copies


def test_a_run_without_evidence_has_no_accounts():
    recorded, plain = compared_accounts([play(DOCUMENT, 6, causes=True), play(DOCUMENT, 6)])
    assert [(row["name"], row["missed"]) for row in recorded["causes"]] == [("dead-link", 1)]
    assert plain is None
