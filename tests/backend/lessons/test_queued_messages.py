"""Tests that a stored lesson which relies on the count of messages before 3.0 still opens, with a warning."""

import json

import pytest

from backend.lessons import read_lesson
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from tests.engine.support import document_of

LESSON = """Format: 5

# Fragments

A long publication.

```json
{scenario}
```

Until: time >= 5

## Publish

Do: publish node=0 channel=news
Until: publications = 1

Node 0 floods.

### How many transmissions?

Answer: sends

- {option}
- 99

---

It takes {{sends}}.
"""


def played(option):
    """Both nodes send the publication once, and its 150 bytes need two frames of at most 127 bytes."""
    radio = {"kind": "log-distance", "mac": "ieee802.15.4", "payload_bytes": 150}
    events = [{"t": 1, "do": "subscribe", "node": "1", "channel": "news"}]
    scenario = document_of("flooding", {"kind": "line", "n": 2, "link_m": 5}, events, 60) | {
        "radio": radio,
        "link_selection": "off",
    }
    return Player(read_lesson("x.md", LESSON.format(scenario=json.dumps(scenario), option=option).encode()))


def test_a_lesson_counts_the_frames_on_the_air():
    player = played(4)
    assert (player.steps[0].after, player.warnings) == (["It takes 4."], [])


def test_a_lesson_that_needs_the_count_of_messages_gets_it_with_a_warning():
    player = played(2)
    assert player.steps[0].after == ["It takes 2."]
    assert "counts the messages that nodes hand to their radios" in player.warnings[0]


def test_a_lesson_that_fails_with_both_counts_reports_the_error_of_the_present_count():
    with pytest.raises(ScenarioError, match=r"x.md:\d\d: .*\b4\b"):
        played(3)
