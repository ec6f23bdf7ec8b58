"""A step declares the parts of the screen that it shows, and the labels on its map."""

import json

import pytest

from backend.lessons.document import LessonFile
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from ringcast.cli import main

IDS = ["a", "b", "r1-4", "r2-4", "Town hall", "x=1", "a-b", "b-a", "O'Neil"]
LINKS = [["a", "b"], ["r1-4", "r2-4"], ["Town hall", "x=1"], ["a-b", "a"], ["a", "b-a"], ["b", "O'Neil"]]
SCENARIO = {
    "version": 1,
    "topology": {"kind": "explicit", "nodes": [{"id": name} for name in IDS], "links": LINKS},
    "protocol": {"name": "flooding"},
    "duration_s": 60,
}
HEAD = f"Format: 5\n# Title\n```json\n{json.dumps(SCENARIO)}\n```\n"
"""Five lines."""
WHOLE = ["map", "ring", "tree", "positions", "control", "story", "legend", "switch", "time"]


def steps(text, head=HEAD):
    return Player(LessonFile("x.md", head + text)).lesson.steps


def test_a_lesson_step_inherits_the_previous_steps_screen_parts_but_not_its_map_labels():
    found = steps("## A\n## B\nshow: Story, map map\nLabel: a = x\n## C\n## D\nShow: layers ring")
    assert [step.show for step in found] == [
        WHOLE,
        ["map", "story"],
        ["map", "story"],
        ["ring", "time", "layers"],
    ]
    assert [len(step.labels) for step in found] == [0, 1, 0, 0]
    assert steps("Show: map\n## A")[0].show == ["map"]


@pytest.mark.parametrize("first", ["", "Format: 1\n", "Format: 2\n"])
def test_old_lesson_formats_treat_show_and_label_lines_as_plain_text_and_display_the_whole_ui(first):
    (step,) = steps("## A\nShow: map\n\nLabel: a = x", HEAD.replace("Format: 5\n", first))
    assert (step.before, step.show, step.labels) == (["Show: map", "Label: a = x"], WHOLE, [])


def test_an_old_lesson_whose_solution_acts_on_a_message_shows_the_message_list():
    text = """## A
## Challenge
Until: changes = 1
Best: fewest changes
Do: publish node=r1-4 channel=news
Do: drop-message from=r1-4 to=r2-4 message=PUB
"""
    found = steps(text, HEAD.replace("Format: 5\n", "Format: 1\n") + "Until: time >= 5\n")
    assert [step.show for step in found] == [[*WHOLE, "messages"]] * 2


@pytest.mark.parametrize(
    ("typed", "at"),
    [
        ("a", ["a"]),
        ("r1-4", ["r1-4"]),
        ("a-b", ["a-b"]),
        ("Town hall", ["Town hall"]),
        ('"x=1"', ["x=1"]),
        ("“O'Neil”", ["O'Neil"]),
        *((f"a{between}b", ["a", "b"]) for between in ("–", " - ", "—", ",", ", ", " ")),
        ("r2-4-r1-4", ["r2-4", "r1-4"]),
        ("Town hall–'x=1'", ["Town hall", "x=1"]),
        ('"a-b"-"a"', ["a-b", "a"]),
    ],
)
def test_a_label_can_name_any_node_or_link(typed, at):
    (label,) = steps(f"## A\nLabel: {typed} = it's n = {{nodes}}")[0].labels
    assert (label.at, label.text) == (at, "it's n = 9")


@pytest.mark.parametrize(
    ("text", "line", "message"),
    [
        ("## A\nShow: map rign", 7, "no such part.*did you mean 'ring'"),
        ("## A\nShwo: map", 7, "unknown word.*Show: the parts"),
        ("## A\nShow: story", 7, "no picture"),
        ("## A\nShow: map unfolding", 7, "unfolding without map and ring"),
        ("## A\nShow: unfolding", 7, "flooding in the step “A” builds no ring"),
        ("Show: ring positions\n## A", 6, "without positions"),
        ("## A\nShow: map\nShow: ring", 8, "such as that in line 7"),
        ("## A\nShow: " + "map " * 300, 7, "at most 1,000"),
        ("Label: a = x\n## A", 6, "outside a step"),
        ("## A\nShow: ring\n## B\nLabel: a = x", 9, "without the map"),
        ("## A\nLabel: a", 7, "not a label"),
        ("## A\nLabel: a =", 7, "not a label"),
        ("## A\nLabel: Town hal = x", 7, "no such node.*did you mean 'Town hall'"),
        ("## A\nLabel: r1-4–r2-5 = x", 7, "no such node.*did you mean 'r2-4'"),
        ("## A\nLabel: r1-4–a = x", 7, "no such link.*r1-4–r2-4"),
        ("## A\nLabel: a-b-a = x", 7, 'more than one link.*"a"–"b-a" or "a-b"–"a"'),
        ("## A\nLabel: a–b = x\nLabel: b–a = y", 8, "a second label"),
        ("## A\nLabel: a = {nods}", 7, "no such measure"),
        ("## A\nLabel: a = " + "x" * 41, 7, "at most 40"),
        ("## A\nLabel: " + "a-" * 600 + " = x", 7, "at most 1,000"),
        ("## A\n" + "Label: a = x\n" * 13, 19, "at most 12"),
    ],
    ids=lambda value: str(value)[:24],
)
def test_an_invalid_show_or_label_line_is_reported_with_its_line_and_remedy(text, line, message):
    with pytest.raises(ScenarioError, match=message) as caught:
        steps(text)
    assert caught.value.path == f"x.md:{line}"


def test_the_lesson_command_prints_the_screen_parts_and_map_labels_of_a_step(tmp_path, capsys):
    (tmp_path / "x.md").write_text(HEAD + "## A\nShow: count map\nLabel: a b = a link", "utf-8")
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    assert capsys.readouterr().out.endswith("## A\n\n  Shows: map count\n  Label at a–b: a link\n")
