"""A lesson beyond a limit is refused in one line that names its file and line."""

import pytest

from backend import lessons
from backend.lessons import play
from engine.core.errors import ScenarioError
from ringcast.cli import main
from tests.backend.lessons.test_exercise_files import TEXT as EXERCISE

LESSON = """Format: 2
# Title

```json
{"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "flooding"}, "duration_s": 9,
 "events": [{"t": 0, "do": "subscribe", "node": "2", "channel": "c"}]}
```

Until: time >= 20

## Step

Do: publish node=0 channel=c
Until: delivered = 1

---

It took {sends} sends.

## Challenge

Until: publications >= 1
Goal: delivered = 0
Best: fewest faults
Do: fail-node node=1
Do: publish t=1 node=0 channel=c
Fails: publish t=1 node=0 channel=c
"""
DIGITS, DEEP = "9" * 5_000, "[" * 5_000
TIMES = ("900000", "300.1", "-5", "1e999", "NaN", "9" * 400, DIGITS, DEEP)
IN_LESSON = [
    *(("publish node=0", f"publish t={t} node=0", 13) for t in TIMES),
    ("Do: publish t=1", "Do: publish t=900000", 26),
    ("Fails: publish t=1", "Fails: publish t=900000", 27),
    ("Fails: publish", "Fails: ; ; publish", 27),
    ("publish node=0", f"publish x={'[' * 400}{']' * 400} node=0", 13),
    ('"events": ', f'"events": {DEEP * 20}', 4),
    ('"events": ', '"x": ' + '{"x": ' * 600 + "0" + "}" * 600 + ', "events": ', 4),
    ('"n": 3', f'"n": {DIGITS}', 4),
    ('"n": 3', '"n": 3000000', 4),
    ('"n": 3', '"n": NaN', 4),
    ('"c"}]', '"\\ud800"}]', 4),
    ("{sends}", f"{{{DIGITS}: sends}}", 18),
    ("{sends}", "x" * 20_000, 18),
    ("It took", ("x" * 99 + "\n") * 200, 118),
    ("It took", "x\n\n" * 6_000, 18 + 2 * (5_000 - 8)),
    ("## Challenge", "## Step\n" * 300, 20 + 199),
    ("delivered = 1", "time < 0 or " * 100 + "delivered = 1", 14),
    ("delivered = 1", "time > 900000", 14),
    ("delivered = 0", f"delivered = {DIGITS}", 23),
]


def refusal(folder, capsys, text):
    """Run `ringcast lesson` on this text, and return its single line of error output."""
    (folder / "mine.md").write_text(text, "utf-8")
    assert main(["lesson", str(folder / "mine.md")]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert len(line) < 1_000
    return line


@pytest.mark.slow
def test_a_lesson_within_the_size_and_time_limits_is_accepted(tmp_path):
    (tmp_path / "mine.md").write_text(LESSON.replace("publish node=0", "publish t=290 node=0"), "utf-8")
    assert main(["lesson", str(tmp_path / "mine.md")]) == 0


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new", "line"), IN_LESSON, ids=lambda value: str(value)[:24])
def test_a_lesson_that_exceeds_a_size_or_time_limit_is_refused_with_the_line_number(
    tmp_path, capsys, old, new, line
):
    assert refusal(tmp_path, capsys, LESSON.replace(old, new)).startswith(f"ringcast: mine.md:{line}: ")


@pytest.mark.parametrize(
    ("old", "new", "place"),
    [
        ("Budget: 40", f"Budget: {DEEP}", "Budget:"),
        ("Budget: 40", f"Budget: {DIGITS}", "Budget:"),
        ("Cases: 48", 'Params: {"x": ' + "[" * 400 + "]" * 400 + "}", "Cases:"),
        ('"t": 10,', '"t": 900000,', "```json"),
    ],
    ids=["deep", "digits", "parameters", "late"],
)
def test_an_exercise_that_exceeds_a_size_or_time_limit_is_refused_with_the_line_number(
    tmp_path, capsys, old, new, place
):
    assert old in EXERCISE
    line = EXERCISE[: EXERCISE.index(place)].count("\n") + 1
    assert refusal(tmp_path, capsys, EXERCISE.replace(old, new)).startswith(f"ringcast: mine.md:{line}: ")


def test_a_lesson_whose_steps_together_simulate_too_many_events_is_refused(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(play, "MOST_EVENTS", 500)
    text = LESSON.replace("flooding", "psvr").replace("time >= 20", "time >= 250")
    assert "mine.md:9: the lesson has simulated more than 500 events" in refusal(tmp_path, capsys, text)


def test_an_unreadable_file_in_a_lecturers_folder_is_named(tmp_path):
    (tmp_path / "folder.md").mkdir()
    with pytest.raises(ScenarioError, match=r"folder\.md"):
        lessons.files(tmp_path)


@pytest.mark.slow
def test_check_finds_exercises_in_the_folder_named_by_ringcast_lessons(tmp_path, capsys, monkeypatch):
    (tmp_path / "my-own.md").write_text(EXERCISE, "utf-8")
    words = ["check", "flooding", "--exercise", "my-own", "--cases", "4", "--out", str(tmp_path)]
    assert main(words) == 2
    assert "no such exercise" in capsys.readouterr().err
    monkeypatch.setenv("RINGCAST_LESSONS", str(tmp_path))
    assert main(words) in (0, 1)
    assert capsys.readouterr().out.strip()
