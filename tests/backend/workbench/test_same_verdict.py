"""The editor and the grader give the same report for every answer to an exercise."""

import json

import pytest

from backend import lessons
from ringcast.cli import main
from tests.backend.lessons.test_exercises import (
    LONG_TO_SHRINK,
    NAMES,
    OTHER_SOLUTIONS,
    STALE,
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
LONG = {
    *(OTHER_SOLUTIONS.keys() - {"a draft before the answer"}),
    *(title for title, answer in WRONG.items() if answer[0] in (STALE, "not leases")),
    *(LONG_TO_SHRINK, "never clears a flag", "remembers channels", "corrects only the beginning of a part"),
    *("solution of mend-the-rule", "solution of write-flooding", "forgets a publication too soon"),
    *("sends into every branch", "calls its publications something else, and sends them into every branch"),
    *(
        "remembers sixteen numbers",
        "sends only one copy",
        "forgets that the ring wraps round",
        "a lower hop limit",
    ),
} - {"renews, but never forgets", "repeats its whole table"}
"""These answers take long to grade, and another answer gets the same kind of report."""


def in_editor(sandbox, exercise, text):
    assert sandbox.load(text, "answer.py")["mistake"] is None
    return sandbox.check(exercise=exercise.exercise.task.model_dump(mode="json"))[-1]["report"]


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title not in LONG, title) for title in ANSWERS])
def test_the_editor_and_the_cli_grader_give_the_same_report_on_a_declarative_answer(sandbox, title):
    name, text = ANSWERS[title][0], code(*ANSWERS[title])
    assert in_editor(sandbox, usual_form(name), text) == graded(name, text).model_dump(mode="json")


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES[:2])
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
