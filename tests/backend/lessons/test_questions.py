"""Tests that the run checks a marked answer, and that an earlier format grades only plain options."""

import pytest

from backend.lessons.document import LessonFile
from backend.lessons.earlier import LESSON_FORMATS
from backend.lessons.measures import Names
from backend.lessons.options import Ungraded, right_option
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from ringcast.cli import main

# Each of the four nodes sends once, and the subscriber is three hops of 10 ms away.
LESSON = """{head}
# A line

```json
{{"version": 1, "topology": {{"kind": "line", "n": 4}}, "protocol": {{"name": "flooding"}},
 "events": [{{"t": 1, "do": "subscribe", "node": "3", "channel": "news"}}]}}
```

Until: time >= 5

## News

Do: publish node=0 channel=news
Until: publications = 1

### What do you expect?

Answer: {answer}

{options}
"""
ANSWER_LINE = 18


def text(answer, options="- [ ] 4 for each node\n- [x] four", head="Format: 8"):
    return LESSON.format(head=head, answer=answer, options=options)


def play(*parts, **more):
    return Player(LessonFile("x.md", text(*parts, **more)))


@pytest.mark.parametrize(
    "answer",
    [
        "sends = 4",
        "sends = {nodes}",
        "delay > 0.025 and\ndelay < 0.035",
        "receivers = 3 and missing = nobody",
        "battery_days = none",
    ],
)
def test_the_marked_option_is_right_whatever_it_says_and_its_mark_is_not_in_the_text(answer):
    player = play(answer)
    asked = player.steps[0].prediction
    assert (asked.options, asked.right, player.warnings) == (["4 for each node", "four"], 1, [])


@pytest.mark.parametrize(
    ("written", "below", "words"),
    [
        (text("sends = 1"), 0, "the answer is false, because the run has sends = 4"),
        (text("delay = none"), 0, "the run has delay = 0.03"),
        (text("sends = 4 or sneds = 4"), 0, "no such measure"),
        (text("sends = {sends}"), 0, "compared with itself"),
        (text("nodes = 4 and messages >= {1: sends}"), 0, "compared with itself"),
        (text("sends = 4", "- [x] 4\n- 3\n\nIt took 4."), 5, "before they answer"),
        (text("sends"), 0, "not a condition"),
        (text("sends = 4\nAnswer: sends = 4"), 1, "a second line `Answer:`"),
        (text("sends = 4", "- 3\n- 4"), -2, "no option is marked"),
        (text("sends = 4", "- [x] 3\n- [X] 4"), 3, "a second marked option"),
        (text("sends = 4", "- [x] 4\n- 3\n  - [x] or 4"), 4, "a mark inside an option"),
        (text("sends = 4", "- [x] 4\n- 3\n\nHint:\n\n- [x] 4"), 7, "a mark outside the options"),
        (text("sends = 4", "- [x] 4\n  - [ ] 3\n- 2"), 3, "a mark inside an option"),
        (text("sends = 4", "- [x] 4\n- 3\n\nor\n\n- [ ] 2"), 7, "a mark outside the options"),
        (text("sends = 4", "- \\[x] 4\n- 3"), -2, "no option is marked"),
        (text("sends = 4", "- [x] 4\n- {sends}"), 3, "two options are equal"),
        (text("sends", head=""), 2, "a file without `Format:` has no marks"),
        (text("sends = 4", head="Format: 6"), 2, "format 6 has no marks"),
        (text("sends = 4", "- 3\n- 4", head="Format: 6"), 0, "an answer is only a measure"),
        (text("sends", "- 3\n- 5", head="Format: 6"), 0, "no option is right"),
    ],
    ids=lambda value: value if isinstance(value, str) and "\n" not in value else "",
)
def test_a_false_or_unclear_answer_is_refused_at_its_line(written, below, words):
    with pytest.raises(ScenarioError) as caught:
        Player(LessonFile("x.md", written))
    assert caught.value.path == f"x.md:{ANSWER_LINE + below}"
    assert words in caught.value.problem


def nodes(*names):
    return Names(names, names)


def graded(name, answer, options):
    return right_option(name, answer, options.split("|"), LESSON_FORMATS["6"], ["a", "b", "c", "b1", "b12"])


@pytest.mark.parametrize(
    ("name", "answer", "options", "right"),
    [
        ("healing", 8.4, "about 1 second|about 10 seconds|about 60 seconds: never, without help", 1),
        ("healing", 55, "about 1 second|about 10 seconds|About 1 minute", 2),
        ("delay", 0.0003, "about 1e-4|about 3e-4|about 5e-4", 1),
        ("delay", 0.3, "about .1|about .3|about .9", 1),
        ("delay", 0.3, "about 0,100|about 0,300|about 0,900", 1),
        ("delay", 0.03, "about 10 ms|about 30ms|about 1 s", 1),
        ("delay", 0.03, "0 ms|30 ms|3 s", 1),
        ("delay", 0.03, "0 s|about 0.03 s", 1),
        ("battery_days", 657, "about 2 weeks|about 200 days|about 2 years", 2),
        ("delay", 1, "1 ms|1000 ms", 1),
        ("hello_s", 1, "0.5|1.0 s", 1),
        ("offset", -1, "1|-2|-1", 2),
        ("time", 5.04, "5, as before|5.5", 0),
        ("sends", 3, "30|3.5|3,000|**3**, as before", 3),
        ("sends", 4, "about 5|4, one for each node|about 100", 1),
        ("sends", 1500, "1.5|1,500", 1),
        ("rule", "as-printed", "corrected|as-printed, as in the paper", 1),
        ("parent c", nodes("b1"), "b12|b1", 1),
        ("positions b", nodes("7"), "3: the position of a|7: the position of b", 1),
        ("receivers", nodes("a"), "a and b|a, b and c|a, since it is nearer", 2),
        ("receivers", nodes("a", "b"), "a and b and c|b, a", 1),
        ("receivers", nodes(), "3|nobody", 1),
    ],
)
def test_among_plain_options_the_exact_value_or_the_nearest_estimate_is_right(name, answer, options, right):
    assert graded(name, answer, options) == right


@pytest.mark.parametrize(
    ("name", "answer", "options", "cause"),
    [
        ("upkeep", 4, "about 4 per minute|about 240 per minute", 0),
        ("lease_s", 90, "about 70 seconds|about 1 minute and 30 seconds", 1),
        ("lease_s", 90, "about 70 seconds|about 1:30", 1),
        ("sends", 4, "4 for each node|4 in all", 0),
        ("delivered", 1, "1 000|1", 0),
        ("delivered", 1, "1/2|1", 0),
        ("sends", 4, "about 4 thousand|about 5", 0),
        ("sends", 4, "about 1 to 4|about 5 to 9", 0),
        ("sends", 4, "about 2|3 or more", 1),
        ("sends", 4, "about 2|3, or more", 1),
        ("sends", 4, "about 2|3, 4 or 5", 1),
        ("sends", 4, "four|about 3", 0),
        ("sends", 2, "1|2 hours", 1),
        ("sends", 4, "4, one for each node|4, two for each end", 1),
        ("battery_days", 657, "about 600 days|about 2 yrs", 1),
        ("battery_days", 657, "about 600 days|more than 1 year", 1),
        ("delay", 0.02, "about 0.01|about 0.03", 1),
        ("healing", 18.3, "about 5 s|about 2 min", 0),
        ("healing", 1.9, "2 s|about 5 s", 0),
        ("delay", 0.03, "about 80 ms|25 ms", 1),
        ("upkeep", 4, "about 4, per minute|about 240, per minute", 0),
        ("sends", 4, "about 1, maybe up to 5|about 6, maybe up to 9", 0),
        ("receivers", nodes("a", "b"), "a, b, but also c|a, as well as b", 0),
        ("delay", None, "0 s|never", None),
        ("receivers", nodes("3"), "3, 2, 1|3", 0),
        ("receivers", nodes("a"), "a|a or b", 1),
        ("receivers", nodes("a"), "b|a and everybody else", 1),
    ],
)
def test_a_question_with_an_option_that_could_be_misread_has_no_grade(name, answer, options, cause):
    with pytest.raises(Ungraded) as caught:
        graded(name, answer, options)
    assert caught.value.option == cause


@pytest.mark.parametrize(
    ("options", "below"),
    [
        ("- {sends} for each node\n- In all, 4", 2),
        ("- about 50\n- about 100", 2),
        ("- about 2\n- about 9\n\nor\n\n- four", 7),
        ("- about 2\n- about 9\n  - about 4", 4),
        ("- 3\n- 5\n  - 4 in all", 4),
        ("- 3\n  - 4", 3),
    ],
)
@pytest.mark.parametrize("head", ["Format: 5", "Format: 6"])
def test_an_earlier_format_opens_a_doubtful_question_without_a_grade(head, options, below):
    player = play("sends", options, head=head)
    assert player.steps[0].prediction.right is None
    assert [warning.split(": ")[0] for warning in player.warnings] == [f"x.md:{ANSWER_LINE + below}"]


def test_empty_brackets_are_a_box_and_a_set_is_no_placeholder():
    assert play("sends = 4", "- [] {2, 4}\n- [x] {sends}").steps[0].prediction.options == ["{2, 4}", "4"]


def test_the_author_is_warned_if_there_is_no_delay_only_because_nobody_subscribes():
    written = text("delay = none").replace("channel=news", "channel=News")
    (warning,) = Player(LessonFile("x.md", written)).warnings
    assert warning.startswith(f"x.md:{ANSWER_LINE}: `delay` has no value only because nobody subscribes")


@pytest.mark.parametrize(
    ("old", "new", "remedy"),
    [
        ("publications = 1", "publications = 1\nWatch.", "line 15 continues this instruction"),
        ("Do: ", "Do: fail-link link=2-3\nDo: ", "link=a,b"),
    ],
)
def test_the_error_of_an_instruction_gives_the_remedy_in_the_words_of_a_lesson(old, new, remedy):
    with pytest.raises(ScenarioError) as caught:
        Player(LessonFile("x.md", text("sends = 4").replace(old, new)))
    assert remedy in caught.value.allowed


def test_the_lesson_command_warns_of_the_name_of_a_built_in_lesson(tmp_path, capsys):
    (tmp_path / "03-shortcuts.md").write_text(text("sends = 4"), "utf-8")
    assert main(["lesson", str(tmp_path / "03-shortcuts.md")]) == 0
    assert "rename this file for `ringcast serve`, because this name is taken" in capsys.readouterr().err


def test_a_nested_explanation_costs_no_grade():
    assert play("sends", "- 3\n  - 4 would be more\n- 4", head="Format: 6").steps[0].prediction.right == 1


def test_the_lesson_command_names_the_line_that_costs_a_question_its_grade(tmp_path, capsys):
    (tmp_path / "x.md").write_text(text("sends", "- 3\n- 4 in all", head="Format: 6"), "utf-8")
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    out, errors = capsys.readouterr()
    assert "  - 3\n  - 4 in all\n  This question has no grade." in out
    assert f"x.md:{ANSWER_LINE + 3}: the question is shown without a grade" in errors
