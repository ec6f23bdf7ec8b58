"""The editor and the grader give the same report for every answer to an exercise."""

import json

import pytest

from backend import lessons
from backend.cli import main
from tests.backend.lessons.test_exercises import (
    LONG_TO_SHRINK,
    NAMES,
    OTHER_SOLUTIONS,
    WRONG,
    code,
    graded,
    usual_form,
)
from tests.engine.support import long_unless

ANSWERS = {
    **{f"{part} of {name}": (name, part) for name in NAMES for part in ("start", "solution")},
    **OTHER_SOLUTIONS,
    **{title: answer[1:] for title, answer in WRONG.items()},
}
USUAL = ANSWERS.keys() - {*OTHER_SOLUTIONS, LONG_TO_SHRINK} | {"a draft before the answer"}
"""Right answers take the longest to grade, so most of the other solutions belong to `./test long`."""


def in_editor(sandbox, exercise, text):
    assert sandbox.load(text, "answer.py")["mistake"] is None
    return sandbox.check(exercise=exercise.exercise.task.model_dump(mode="json"))[-1]["report"]


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title in USUAL, title) for title in ANSWERS])
def test_the_reports_are_equal(sandbox, title):
    name, text = ANSWERS[title][0], code(*ANSWERS[title])
    assert in_editor(sandbox, usual_form(name), text) == graded(name, text).model_dump(mode="json")


@pytest.mark.slow
@pytest.mark.parametrize(
    "title", ["sends for the other nodes", "forgets a publication too soon", "never clears a flag"]
)
def test_the_command_and_the_editor_reject_a_plausible_answer(sandbox, tmp_path, title):
    name, text = ANSWERS[title][0], code(*ANSWERS[title])
    answer, report = tmp_path / "answer.py", tmp_path / "report.json"
    answer.write_text(text, "utf-8")
    words = ["check", "--exercise", name, "--plugin", answer, "--report", report, "--out", tmp_path]
    assert main(list(map(str, words))) == 1
    assert in_editor(sandbox, lessons.exercise(name), text) == json.loads(report.read_text("utf-8"))
