"""The editor and the grader give the same report for every answer to an exercise."""

import json

import pytest

from backend import lessons
from ringcast.cli import main
from tests.backend.lessons.test_exercises import (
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
SAMPLE = {
    *("start of write-flooding", "start of add-leases", "a draft before the answer", "never ends a loop"),
    *("asks the neighbour", "shares its memory", "puts a wrong protocol last", "takes for ever to settle"),
    *("declares its routes as inputs", "takes no subscriptions"),
}
"""Answers that pass, fail or are refused, and the answers that depend on how the code is loaded."""


def in_editor(sandbox, exercise, text):
    assert sandbox.load(text, "answer.py")["mistake"] is None
    return sandbox.check(exercise=exercise.exercise.task.model_dump(mode="json"))[-1]["report"]


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title in SAMPLE, title) for title in ANSWERS])
def test_the_editor_and_the_cli_grader_give_the_same_report_on_a_declarative_answer(sandbox, title):
    name, text = ANSWERS[title][0], code(*ANSWERS[title])
    assert in_editor(sandbox, usual_form(name), text) == graded(name, text).model_dump(mode="json")


@pytest.mark.slow
@pytest.mark.parametrize("name", [NAMES[0], long_unless(False, NAMES[1])])
def test_the_editor_and_the_grader_give_the_same_report_on_a_protocol_class(sandbox, name):
    text = lessons.exercise(name).code["start"].text
    assert in_editor(sandbox, usual_form(name), text) == graded(name, text).model_dump(mode="json")


@pytest.mark.slow
@pytest.mark.parametrize(
    "title",
    [
        "sends for the other nodes",
        pytest.param("forgets a publication too soon", marks=pytest.mark.long),
        pytest.param("never clears a flag", marks=pytest.mark.long),
    ],
)
def test_the_check_command_and_the_editor_reject_a_subtly_wrong_answer_with_the_same_report(
    sandbox, tmp_path, title
):
    name, text = ANSWERS[title][0], code(*ANSWERS[title])
    answer, report = tmp_path / "answer.py", tmp_path / "report.json"
    answer.write_text(text, "utf-8")
    words = ["check", "--exercise", name, "--plugin", answer, "--report", report, "--out", tmp_path]
    assert main(list(map(str, words))) == 1
    assert in_editor(sandbox, lessons.exercise(name), text) == json.loads(report.read_text("utf-8"))
