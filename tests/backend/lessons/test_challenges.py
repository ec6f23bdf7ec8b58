"""A challenge has a goal apart from its score, and refuses an attempt that ends without reaching it."""

from dataclasses import replace

import pytest

from backend import lessons
from backend.lessons.document import LessonFile
from backend.lessons.earlier import LESSON_FORMATS
from backend.lessons.format_rules import FormatRules
from backend.lessons.measures import as_shown, figure, measure
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.engine.support import long_unless

NAMES = [lesson.name for lesson in lessons.titles()]

LESSON = """\
Format: 2

# A line

```json
{"version": 1, "topology": {"kind": "line", "n": 4}, "protocol": {"name": "flooding"}, "duration_s": 60,
 "radio": {"kind": "ideal", "delay_s": 0.5},
 "events": [{"t": 1, "do": "subscribe", "node": "3", "channel": "news"}]}
```

Until: wrong = 0 and time >= 5

## Challenge

Until: publications >= 1
Goal: delivered = 1 and delay < 1
Best: fewest sends
Do: publish node=2 channel=news
Fails: publish node=0 channel=news

Be there in less than {goal delay} s.
"""


def play(text=LESSON):
    return Player(LessonFile("x.md", text))


def published_at(player, node, seconds=20.0):
    """The run of a student who publishes once, and its verdict so many seconds later."""
    run = Run(load_scenario(player.lesson.scenarios[-1]))
    run.advance(player.steps[-1].start + 0.2)
    run.command({"do": "publish", "node": node, "channel": "news"})
    run.advance(run.now + seconds)
    return run, player.judge(run.scenario, run.now)


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_every_lesson_challenge_rejects_the_wrong_attempts_that_its_file_lists(name):
    player = lessons.played(name)
    assert player.refused
    for attempt, _ in player.refused:
        result = player.judge(attempt, player.steps[-1].start + 200)
        assert result.state == "refused"
        assert result.reason.endswith(".")
        assert "{" not in result.reason


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "solves"),
    [
        ("publish-subscribe", lambda p: len(p.delivered) == 3 and p.messages < 8),
        long_unless(False, "the-printed-rule", lambda p: len(p.delivered) == 3 and p.duplicates == 0),
    ],
)
def test_publishing_from_a_node_solves_a_challenge_exactly_if_the_result_meets_the_goal(name, solves):
    player = lessons.played(name)
    for node in player.runs[-1].network.ids:
        run, result = published_at(player, node, 8.0)
        assert result.state == ("solved" if solves(run.publications[-1]) else "refused"), node


@pytest.mark.slow
def test_a_challenge_attempt_with_duplicate_deliveries_stays_open_until_their_count_is_final():
    player = lessons.played("the-printed-rule")
    run, result = published_at(player, "n10", 2.1)
    assert (len(run.publications[-1].delivered), result.state) == (3, "open")
    assert (
        published_at(player, "n10")[1].reason == "The subscribers got the publication 22 times instead of 3."
    )


@pytest.mark.slow
def test_the_lesson_on_shortcuts_quotes_the_simulated_number_of_transmissions():
    player = lessons.played("shortcuts")
    sends = published_at(player, "A")[0].publications[-1].messages
    assert f"takes {sends} transmissions" in player.steps[-1].before[0]


def test_a_publication_in_transit_on_a_slow_radio_does_not_count_as_missed():
    player = play(LESSON.replace('"delay_s": 0.5', '"delay_s": 4').replace("delay < 1", "delay < 5"))
    run, result = published_at(player, "0", 10.0)  # three hops take 12 s
    assert (measure("missed", replace(player.challenged, run=run)), result.state) == (0, "open")


def test_a_goal_placeholder_in_a_lesson_text_is_replaced_by_the_goals_threshold():
    assert play(LESSON.replace("delay < 1", "delay < 1.2")).steps[0].before == [
        "Be there in less than 1.2 s."
    ]


def test_a_challenge_goal_can_set_its_own_failure_message():
    player = play(LESSON.replace("delay < 1", "delay < 1, else: It took {delay} s, **too long**."))
    assert published_at(player, "0")[1].reason == "It took 1.5 s, **too long**."


@pytest.mark.parametrize(
    ("usual", "typed", "line", "problem"),
    [
        (
            "Do: publish node=2",
            "Do: publish node=1",
            13,
            "the solution is refused: 1.0 s, but the goal is less",
        ),
        ("Fails: publish node=0", "Fails: publish node=2", 19, "this attempt solves the challenge"),
        ("Fails: publish node=0 channel=news", "", 13, "a challenge without Fails"),
        ("Goal: delivered = 1 and delay < 1", "", 13, "a challenge without Goal"),
        ("Best: fewest sends", "", 16, "Goal outside a challenge"),
        ("delivered = 1 and delay < 1", "Be quick.", 16, "not a condition"),
        ("delay < 1", "delay < 1 and sents < 9", 16, "there is no such measure"),
        ("delay < 1", "delay < 1\nGoal: nodes = 4, else: {nods}.", 17, "there is no such measure"),
        ("{goal delay}", "{goal sends}", 21, "this is not a goal"),
        ("Format: 2", "Format: 3", 1, "unknown format"),
    ],
)
def test_an_error_in_a_challenge_names_its_line(usual, typed, line, problem):
    with pytest.raises(ScenarioError, match=problem) as caught:
        play(LESSON.replace(usual, typed))
    assert caught.value.path == f"x.md:{line}"


def test_in_lesson_format_1_a_goal_line_is_plain_text_and_any_finished_attempt_solves_the_challenge():
    player = play(LESSON.removeprefix("Format: 2\n").replace("{goal delay}", "1"))
    assert player.steps[0].before[0].startswith("Goal: delivered = 1 and delay < 1 Fails: publish node=0")
    assert published_at(player, "0")[1].state == "solved"
    assert player.lesson.rules == ""


@pytest.mark.parametrize(("header", "hides"), [("", False), ("Format: 2\n", False), ("Format: 5\n", True)])
def test_only_lesson_format_5_hides_the_closing_text_until_the_challenge_is_solved(header, hides):
    text = LESSON.replace("Format: 2\n", header).replace("{goal delay}", "1")
    assert play(text).challenge.hides_closing_text == hides


def test_the_hash_of_a_challenges_rules_changes_with_its_goal_but_not_with_its_prose():
    rules = LessonFile("x.md", LESSON).rules
    assert rules
    assert LessonFile("x.md", LESSON.replace("delay < 1", "delay < 2")).rules != rules
    assert LessonFile("x.md", LESSON.replace("Be there", "Arrive")).rules == rules


@pytest.mark.parametrize(("best", "is_kept"), [("fewest sends", True), ("least delay", False)])
def test_results_count_in_format_6_unless_their_score_was_rounded_to_tenths(best, is_kept):
    text = LESSON.replace("fewest sends", best)
    before, after = (LessonFile("x.md", text.replace("Format: 2", f"Format: {k}")).rules for k in (5, 6))
    assert (before == after) == is_kept


@pytest.mark.parametrize("begin_s", [5, 20, 40])
def test_three_hops_take_exactly_three_hop_delays_whenever_they_begin(begin_s):
    text = LESSON.replace("Format: 2", "Format: 6").replace("time >= 5", f"time >= {begin_s}")
    text = text.replace('"delay_s": 0.5', '"delay_s": 0.01').replace("delay < 1", "delay < 0.02")
    step = "## Three hops\n\nShow: map\nDo: publish node=0 channel=news\nUntil: delay = 0.03\n\n"
    step += "---\n\nIt took {delay} s.\n\n"
    player = play(text.replace("## Challenge\n", step + "## Challenge\n\nShow: map"))
    assert "It took 0.03 s." in player.lesson.model_dump_json()


def test_a_question_on_batteries_has_no_grade_during_the_warm_up():
    text = LESSON.replace("Format: 2", "Format: 6").replace('"duration_s"', '"warmup_s": 30, "duration_s"')
    step = "## Wait\n\nShow: map\nUntil: time >= 1\n\n### How long?\n\nAnswer: battery_days\n\n- about 1\n- about 9\n\n"
    player = play(text.replace("## Challenge\n", step + "## Challenge\n\nShow: map"))
    assert player.steps[-2].prediction.right is None
    assert "`battery_days` has no value here" in player.warnings[0]


def test_the_lesson_command_prints_why_each_wrong_challenge_attempt_is_rejected(tmp_path, capsys):
    (tmp_path / "x.md").write_text(LESSON, "utf-8")
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    assert capsys.readouterr().out.endswith("Refused: 1.5 s, but the goal is less than 1.\n")


@pytest.mark.parametrize(("seconds", "shown"), [(7.25, "7.3"), (13.0, "13.0"), (22.44, "22.4")])
def test_seconds_are_rounded_to_tenths_as_in_the_web_ui(seconds, shown):
    assert figure("healing", seconds, FormatRules()) == shown  # JavaScript's toFixed(1)


def test_a_goal_tells_delays_below_a_tenth_of_a_second_apart(tmp_path, capsys):
    # Three hops of 10 ms take 0.03 s, and one hop takes 0.01 s.
    lesson = LESSON.replace("Format: 2", "Format: 6").replace("0.5}", "0.01}").replace("< 1", "< 0.02")
    (tmp_path / "x.md").write_text(
        lesson.replace("Until: publications", "Show: map\nUntil: publications"), "utf-8"
    )
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    assert capsys.readouterr().out.endswith("Refused: 0.03 s, but the goal is less than 0.02.\n")


@pytest.mark.parametrize(("version", "delay", "period"), [("5", "0.3", "0.2"), ("6", "0.346", "0.25")])
def test_only_an_earlier_format_rounds_delays_and_parameters_to_tenths(version, delay, period):
    assert figure("delay", 0.3456, LESSON_FORMATS[version]) == delay
    assert figure("hello_s", 0.25, LESSON_FORMATS[version]) == period
    assert figure("hello_s", 2.0, LESSON_FORMATS[version]) == "2"


@pytest.mark.parametrize(
    ("name", "value", "shown"),
    [
        ("delay", 0.00042, "0.00042"),
        ("most_radio_on", 1.0256, "1.03"),
        ("upkeep", 3.9999, "4"),
        ("battery_days", 1234.56, "1,235"),
        ("sends", 12_345, "12,345"),
        ("hello_s", 0.00004, "0.00004"),
        ("healing", 4.04, "4.0"),
        ("time", 0.35, "0.4"),
    ],
)
def test_a_goal_compares_the_number_that_the_text_shows(name, value, shown):
    assert figure(name, value, FormatRules()) == shown
    assert as_shown(name, value, FormatRules()) == float(shown.replace(",", ""))
