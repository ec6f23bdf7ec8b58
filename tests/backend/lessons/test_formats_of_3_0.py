"""Tests that the formats 6 and 7 keep the runs and the keys of version 3.0.0, which has computed the expected values."""

import json
from pathlib import Path

import pytest

from backend.lessons.document import LessonFile
from backend.lessons.exercise_file import ExerciseFile
from backend.lessons.play import Player

EXERCISE = Path(__file__).parents[2] / "released/3.0.0/lessons/02-tell-the-orchard.md"
LINE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "workload": {}}
LESSON = """\
Format: {format}

# A line

```json
{scenario}
```

## Wait

Show: map
Do: {command}
Until: time >= 45
"""


def play(format, scenario=LINE, command="subscribe node=1 channel=news"):
    text = LESSON.format(format=format, scenario=json.dumps(scenario), command=command)
    return Player(LessonFile("x.md", text))


@pytest.mark.parametrize(
    ("scenario", "digest"),
    [
        (LINE, "c4114772a453c23b"),
        (LINE | {"radio": {"kind": "log-distance"}}, "b484f98c3f95f4e6"),
        ({"example": "same-fault-psvr", "topology": {"n": 20}, "events": None}, "4f64e6edc8a04b98"),
    ],
)
def test_a_lesson_of_format_6_keeps_its_run_and_format_8_gets_the_present_lease(scenario, digest):
    earlier, present = (play(format, scenario).runs[0] for format in (6, 8))
    assert earlier.digest == digest
    assert (earlier.params["lease_s"], present.params["lease_s"]) == (10, 2)


@pytest.mark.parametrize(
    ("written", "command", "warmup_s"),
    [
        ({}, "subscribe node=1 channel=news", 40),
        ({}, "fail-node node=2", 0),
        ({"warmup_s": 40}, "fail-node node=2", 40),
    ],
)
def test_an_early_fault_still_removes_the_automatic_warm_up_of_format_6(written, command, warmup_s):
    assert play(6, LINE | written, command).runs[0].scenario.warmup_s == warmup_s


@pytest.mark.parametrize(
    ("changes", "rules"),
    [
        ({"protocol": {"name": "psvr", "params": {"lease_s": 20}}}, "3fce4732"),
        ({"radio": {"kind": "ideal", "loss": 0.3}, "protocol_defaults": "auto"}, "55a8dea8"),
        ({"compare": [{"protocol": {"name": "rb"}}], "link_selection": "off"}, "81a1c4f0"),
    ],
)
def test_an_exercise_of_format_7_keeps_the_key_of_its_results(changes, rules):
    before, _, rest = EXERCISE.read_text("utf-8").partition("```json")
    scenario, _, after = rest.partition("```")
    text = f"{before}```json\n{json.dumps(json.loads(scenario) | changes)}\n```{after}"
    assert ExerciseFile("x.md", text).exercise.rules == rules
