"""Tests how a verdict on a claim combines several settings, and which verdicts publish their cause."""

import json

import pytest

from backend.research.figures import result
from backend.research.figures.result import OPEN, FigureResult, Verdict, agreement_over


@pytest.mark.parametrize(
    ("settings", "word"),
    [([True, True], "agrees"), ([False, False], "differs"), ([True, False, True], "undetermined")],
)
def test_a_papers_claim_is_undetermined_if_it_holds_for_only_some_simulation_settings(settings, word):
    assert agreement_over(iter(settings)) == word


def test_the_verdict_file_gives_a_cause_only_for_claims_that_are_not_reproduced_or_undetermined(
    tmp_path, monkeypatch
):
    monkeypatch.setattr(result, "save", lambda *picture: None)
    words = ("agrees", "differs", "undetermined", "not-tested")
    verdicts = [Verdict("claim", "source", "measured", word, cause=OPEN) for word in words]
    *_, file = FigureResult([], verdicts, lambda figure, cells: None).write(tmp_path, "figure")
    causes = [entry.get("cause") for entry in json.loads(file.read_text("utf-8"))]
    assert causes == [None, "The cause is open.", "The cause is open.", None]
