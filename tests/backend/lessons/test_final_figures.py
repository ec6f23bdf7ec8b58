"""Tests that a lesson quotes the final counts of a publication, and that a subscriber that left is not counted as
missed.
"""

from dataclasses import replace

import pytest

from backend import lessons
from backend.lessons.document import LessonFile
from backend.lessons.measures import measure
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.cli import main

# Flooding on a line of five: every node sends once. Node 1 has the news after one send, node 4 after four.
HEAD = """\
Format: 2

# Five in a row

```json
{"version": 1, "duration_s": 60, "topology": {"kind": "line", "n": 5}, "protocol": {"name": "flooding"},
 "radio": {"kind": "ideal", "delay_s": 0.5},
 "events": [{"t": 1, "do": "subscribe", "node": "1", "channel": "news"},
            {"t": 1, "do": "subscribe", "node": "4", "channel": "news"}]}
```

Until: time >= 5

## From the end

Do: publish node=0 channel=news
Until: delivered = 1

"""
QUESTION = "### How many?\n\nAnswer: sends\n\n- 2\n- 5\n"


def play(text):
    return Player(LessonFile("x.md", text))


def test_a_quiz_answer_uses_the_transmission_count_after_the_publication_has_finished():
    assert play(HEAD + QUESTION).steps[0].prediction.right == 1


@pytest.mark.parametrize(
    "rest",
    [
        "---\n\n{sends}",
        "---\n\n{sent PUB}",
        "## Next\n\n{sends}",
        "## Next\n\nUntil: time > 9\n\n## Last\n\n{1: sends}",
    ],
)
def test_a_lesson_placeholder_shows_the_transmission_count_after_the_publication_has_finished(rest):
    last = play(HEAD + rest).steps[-1]
    assert last.before + last.after == ["5"]


def test_a_lesson_step_that_quotes_no_message_count_does_not_wait_for_messages_in_transit():
    assert play(HEAD + "---\n\n{nodes}").seen[0]["delivered"] == 1


def test_lesson_format_1_warns_if_it_quotes_a_count_while_the_publication_is_in_transit(tmp_path, capsys):
    (tmp_path / "x.md").write_text(HEAD.removeprefix("Format: 2\n\n") + QUESTION, "utf-8")
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    out, errors = capsys.readouterr()
    assert "* 2" in out
    assert "x.md:15: `sends` is not final" in errors


def test_a_challenge_attempt_ends_even_if_its_end_condition_held_only_briefly():
    rules = "Goal: delay < 2\nBest: least delay\nFails: publish node=0 channel=news\n"
    assert play(HEAD.replace("node=0", "node=2") + rules).challenge.best.text == "1.0 s"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commands", "missed", "lacks"),
    [
        (["fail-node t=0.1 node=3"], 1, 1),
        (["unsubscribe t=0.1 node=4 channel=news"], 0, 0),
        (["unsubscribe node=4 channel=news", "subscribe t=4 node=4 channel=news"], 0, 0),
        (["fail-node t=0.1 node=4"], 0, 1),
        (["remove-node t=0.1 node=4"], 0, None),
        (["fail-node t=0.1 node=3", "unsubscribe t=0.1 node=4 channel=other"], 1, 1),
        (["fail-node t=0.1 node=3", "unsubscribe t=20 node=4 channel=news"], 1, 1),
    ],
)
def test_a_subscriber_that_leaves_while_a_publication_is_in_transit_is_not_counted_as_missed(
    commands, missed, lacks
):
    lines = "".join(f"Do: {command}\n" for command in commands)
    player = play(HEAD.replace("Until: delivered = 1", f"{lines}Until: time >= 25"))
    now = replace(player.challenged, run=player.runs[-1])
    assert measure("missed", now) == missed
    assert lacks is None or measure("lacks 4", now) == lacks


def news(do, node):
    return {"do": do, "node": node, "channel": "news"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "commands", "reason"),
    [
        ("why-a-ring", [news("publish", "A")], "from **G**"),
        ("why-a-ring", [news("subscribe", "D"), news("publish", "G")], "before all was correct"),
        ("shortcuts", [{"do": "corrupt", "node": "G", "layer": "*"}, news("publish", "A")], "Cut one link"),
        ("healing", [news("subscribe", "B"), {"do": "fail-node", "node": "K"}], "only faults"),
        ("density", [news("unsubscribe", "1"), news("subscribe", "0"), news("publish", "14")], "Only break"),
        ("walking-away", [{"do": "fail-node", "node": "b5"}, news("publish", "p")], "nothing else"),
    ],
)
def test_a_challenge_attempt_that_ignores_the_lessons_instructions_is_rejected_with_a_reason(
    name, commands, reason
):
    player = lessons.played(name)
    run = Run(load_scenario(player.lesson.scenarios[-1]))
    for k, command in enumerate(commands, 1):
        run.advance(player.steps[-1].start + 0.8 * k)
        run.command(command)
    result = player.judge(run.scenario, run.now + 60)
    assert result.state == "refused"
    assert reason in result.reason


@pytest.mark.parametrize(
    ("left_out", "start"),
    [
        ('"version": 1, ', "x.md:5: version: missing"),
        ('"topology": {"kind": "line", "n": 5}, ', "x.md:5: topology: missing"),
        (" node=0", "x.md:16: node: missing"),
    ],
)
def test_a_missing_scenario_or_command_field_in_a_lesson_is_named(left_out, start):
    with pytest.raises(ScenarioError) as caught:
        play(HEAD.replace(left_out, ""))
    assert str(caught.value).startswith(start)
