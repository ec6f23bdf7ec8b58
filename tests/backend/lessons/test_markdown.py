"""Tests that a lesson means what its CommonMark preview shows, and that reading it is bounded."""

import subprocess
import sys

import pytest

from backend.lessons.document import LessonFile
from backend.lessons.exercise_file import read_lesson
from engine.core.errors import ScenarioError
from tests.backend.lessons.test_exercise_files import TEXT as EXERCISE

HEAD = '# Title\n```json\n{"example": "psvr-fig5"}\n```\n## Step\nUntil: time > 1\n\n'
FIRST_LINE = 9


def read(text, format=8):
    return LessonFile("x.md", f"Format: {format}\n{HEAD}{text}")


def texts(found):
    return [text.text for text in found]


@pytest.mark.parametrize(
    ("text", "options", "before", "after"),
    [
        ("- a\n- b\n\nAnswer: sends\n\n- 3\n- 4", ["3", "4"], ["• a", "• b"], []),
        ("Answer: sends\n\n- 3\n  - 4 is more\n- 4", ["3: 4 is more", "4"], [], []),
        ("Answer: sends\n\n- 3\n- 4\n\n---\n\n1. a\n   - b", ["3", "4"], [], ["1. a", "\N{EM SPACE}◦ b"]),
        (
            "Answer: sends\n\n* 3, one\n  each\n* 4, two\neach\n* 9",
            ["3, one each", "4, two each", "9"],
            [],
            [],
        ),
        ("Answer: sends\n\n- 1\n<!--\n- 17\n-->\n- 4 <!-- right -->", ["1", "4"], [], []),
        ("Answer: sends\n\n- 3.\n- 4. One each\n- > 4", ["3.", "4. One each", "> 4"], [], []),
        ("Answer: sends\n\n- 3\n- 4\n\n  ---\n\n  Done.", ["3", "4"], [], ["Done."]),
        ("Answer: sends\n\n- 3\n- 4\n\n<img src=a>\n---\nDone.", ["3", "4"], ["<img src=a>"], ["Done."]),
        ("- 3\n- 4\n\n  Answer: sends", ["3", "4"], [], []),
        ("- 3\n- 4\nAnswer: sends", ["3", "4"], [], []),
        ("Answer: sends\n\n• 3\n• 4\n---\n    Done.", ["3", "4"], [], ["Done."]),
    ],
)
def test_the_options_are_the_items_of_the_list_at_the_answer(text, options, before, after):
    (step,) = read(f"### How many?\n\n{text}", 6).steps
    assert (texts(step.question.options), texts(step.before), texts(step.after)) == (options, before, after)


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("<!--\nDo: halt\n\n## Hidden\n-->", []),
        ("a <!-- x\nDo: halt\n--> b", ["a b"]),
        ("<!-- x --> a", ["a"]),
        ("[//]: # (a comment)", []),
        ("`<!--` a `-->`", ["`<!--` a `-->`"]),
        ("<script>alert(1)</script>", ["<script>alert(1)</script>"]),
        ("__a__ *b* ***c*** 2 \\* 3 &lt; {lease_s}", ["**a** **b** **c** 2 * 3 < {lease_s}"]),
        ("[a](https://a.example) <https://b.example>", ["a (https://a.example) https://b.example"]),
        ("> Do\\: halt", ["Do: halt"]),
        ("- 3. a\n- > 4\n- # of nodes", ["• 3. a", "• > 4", "• # of nodes"]),
        # `frontend/src/ui/prose.test.ts` checks how the web UI reads the following texts.
        ("**a `b` c**", ["**a** `b` **c**"]),
        (r"\*\*x\*\* 2 * 3", [r"\*\*x\*\* 2 * 3"]),
        ("**2 * 3**", [r"**2 \* 3**"]),
        (r"\`a\` ``b`c``", [r"\`a\` `b`\``c`"]),
        (r"a\\\\b c\\**d**", [r"a\\b c\\**d**"]),
        ("#3 is text", ["#3 is text"]),
    ],
)
def test_a_text_is_what_its_preview_shows_and_executes_nothing(text, shown):
    (step,) = read(text).steps
    assert (texts(step.before), step.do) == (shown, [])


@pytest.mark.parametrize("text", ["2*3*4 __init__ p**{sends}**s", "> # a", "<img src=a>"])
def test_an_earlier_format_keeps_the_text_that_it_never_read_as_markdown(text):
    (step,) = read(f"{text}\n## Next", 6).steps[:1]
    assert texts(step.before) == [text]


def test_in_an_earlier_format_indentation_below_an_item_hides_no_instruction_heading_or_scenario():
    first, second = read("1. a\n\n   Do: halt\n\n   ## Next\n1. b\n   ```json\n   {}\n   ```", 6).steps
    assert (texts(first.do), texts(first.before), second.scenario) == (["halt"], ["1. a"], {})


def test_a_title_has_neither_bold_nor_escapes():
    assert read(r"## **a** \*\*b").steps[1].title.text == "a **b"


def test_an_instruction_is_read_as_written_and_may_be_wrapped():
    (step,) = read("Do: corrupt node=*a* <!-- all -->\nlayer=*\nPoint: a").steps
    assert [(line.line, line.text) for line in (*step.do, step.point)] == [
        (FIRST_LINE, "corrupt node=*a* layer=*"),
        (FIRST_LINE + 2, "a"),
    ]


def test_dashes_below_a_text_make_a_heading_except_in_an_earlier_format():
    now, earlier = (read("Watch.\n---\nDone.", format) for format in (8, 6))
    assert [step.title.text for step in now.steps] == ["Step", "Watch."]
    assert [(texts(step.before), texts(step.after)) for step in earlier.steps] == [(["Watch."], ["Done."])]
    assert f"line {FIRST_LINE} as a heading" in earlier.note
    assert f"line {FIRST_LINE} begins a step" in now.note


def test_an_exercise_may_have_comments_underlined_headings_and_long_fences():
    text = EXERCISE.replace("Format: 4", "<!-- Mine -->\nFormat: 9").replace("## Task", "Task\n---")
    text = text.replace("```", "````").replace("````python\n", "````python\n```\n")
    file, plain = read_lesson("x.md", text.encode()), read_lesson("x.md", EXERCISE.encode())
    assert (file.exercise.text, file.exercise.start) == (plain.exercise.text, "```\n" + plain.exercise.start)


@pytest.mark.parametrize(
    ("text", "below", "problem"),
    [
        ("Until: time > 5", 0, "a second line `Until:`"),
        ("a\nPoint: a\n---", 1, "makes this instruction a heading"),
        ("a\n\n<!-- b\n\n## Next", 2, "this comment never ends"),
        ("    Do: halt", 0, "a code block may contain only a scenario"),
        ("- a\n\n  ## Next", 2, "no meaning in a list"),
        ("- a\n\n  ---\n\n  It took 4.", 2, "no meaning in a list"),
        ("> Answer: sends = 4", 0, "an instruction in a list or a quote"),
        ("| a | b |\n|---|---|\n| 1 | 2 |", 1, "cannot show a table"),
        ("- Do: halt", 0, "an instruction in a list or a quote"),
        ("- a\n  Do: halt", 1, "an instruction in a list or a quote"),
        ("**How many?**\n\n- 3\n- [x] 4", 3, "a mark outside the options"),
        ("[a]: " + "x" * 9_000 + "\n\n[a] [a]", 2, "too many characters in a paragraph"),
        ("[a]: " + "x" * 9_000 + "\n\n[a]" * 40, 68, "too many characters in the addresses"),
        (">" * 5_000, 0, "too many lists or quotes"),
        ("- a\n" * 6_000, 5_000 - 5, "too many lines of text"),
        ("\n" * 300_000, 200_001 - FIRST_LINE, "too many lines"),
        (("a" * 9_000 + "\n\n") * 40, 66, "too many characters of text"),
    ],
    ids=lambda value: str(value)[:24],
)
def test_unclear_or_oversized_markdown_is_refused_at_its_line(text, below, problem):
    with pytest.raises(ScenarioError) as caught:
        read(text)
    assert caught.value.path == f"x.md:{FIRST_LINE + below}"
    assert problem in caught.value.problem


@pytest.mark.slow
def test_the_server_in_the_browser_imports_the_parser_only_to_read_a_lesson():
    code = "import sys, backend.http.in_page, backend.lessons; sys.exit('markdown_it' in sys.modules)"
    subprocess.run([sys.executable, "-c", code], check=True)
