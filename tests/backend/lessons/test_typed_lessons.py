"""Tests that lessons are accepted in the spellings and encodings that people and their editors produce."""

import pytest

from backend.lessons.document import LessonFile
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from ringcast.cli import main

LESSON = """# Grüße

```json
{"example": "psvr-fig5", "events": [{"t": 1, "do": "subscribe", "node": "a", "channel": "rain"}]}
```

Until: wrong = 0 and time >= 20

## Sending

Do: publish node=d channel=rain
Until: delivered = 1

### How many?

Answer: messages

- 1
- 2

---

That needed {messages} messages.
"""


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_a_lesson_in_a_windows_encoding_runs(encoding, tmp_path, capsys):
    (tmp_path / "x.md").write_text(LESSON, encoding, newline="\r\n")
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    out, errors = capsys.readouterr()
    assert out.startswith("# Grüße\n")
    assert "That needed 2 messages." in out
    assert ("read as Windows-1252" in errors) == (encoding == "cp1252")


@pytest.mark.parametrize(
    ("usual", "typed"),
    [
        *(("---", rule) for rule in ("----", "***", "___", "- - -", "* * *", "—")),
        *(("Do: ", word) for word in ("do: ", "DO: ", "Do:", "Do\xa0: ", "**Do:** ", "**Do**: ")),
        *(("\n- ", f"\n{mark} ") for mark in ("*", "+", "1.")),
        ("```json", "``` JSON"),
        ("```", "~~~"),
        ("## Sending", "##\tSending ##"),
    ],
)
def test_alternative_markdown_spellings_give_the_same_lesson(usual, typed):
    one, other = LessonFile("x.md", LESSON), LessonFile("x.md", LESSON.replace(usual, typed))
    assert (other.intro, other.steps) == (one.intro, one.steps)


def test_the_lesson_keyword_best_is_also_recognised_in_lower_case():
    assert LessonFile("x.md", LESSON + "best: fewest faults").steps[0].best.text == "fewest faults"


@pytest.mark.parametrize("line", ["Hint: look at d", "Note: a", "Test: b", "Node: c", "https://example.org"])
def test_a_lesson_line_that_begins_with_a_non_keyword_and_a_colon_is_ordinary_text(line):
    assert LessonFile("x.md", f"{LESSON}\n{line}").steps[0].after[-1].text == line


@pytest.mark.parametrize(("line", "meant"), [("untill: time = 3", "Until"), ("Piont: a", "Point")])
def test_a_misspelt_lesson_key_is_refused_with_a_suggestion(line, meant):
    with pytest.raises(ScenarioError, match=f"allowed: {meant}"):
        LessonFile("x.md", LESSON + line)


@pytest.mark.slow
@pytest.mark.parametrize("name", ['"heavy rain"', "'heavy rain'", "“heavy rain”"])
def test_a_command_value_with_spaces_can_be_quoted(name, tmp_path, capsys):
    text = LESSON.replace('"rain"', '"heavy rain"').replace("channel=rain", f"channel={name}")
    (tmp_path / "x.md").write_text(text, "utf-8")
    assert main(["lesson", str(tmp_path / "x.md")]) == 0
    assert "That needed 2 messages." in capsys.readouterr().out


@pytest.mark.parametrize(("number", "selected"), [(2, {}), (5, {"hello_timeout_s": 6.4})])
def test_automatic_link_selection_applies_only_to_lessons_of_format_5(number, selected):
    scenario = '{"example": "psvr-fig5", "radio": {"loss": 0.2}, "events": []}'
    text = f"Format: {number}\n\n# Loss\n\n```json\n{scenario}\n```\n\n## Wait\n\nUntil: time >= 1\n"
    assert Player(LessonFile("x.md", text)).runs[0].selected == selected
