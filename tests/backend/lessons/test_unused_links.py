"""Tests that a lesson ends although it waits for correct layers while good links stay unused."""

import json

import pytest

from backend.lessons import read_lesson
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from tests.engine.support import document_of

LESSON = """Format: 5

# Waiting

Nodes look for their neighbours.

```json
{scenario}
```

## Start

Until: {until}

The nodes start.
"""


def played(hello_s, until="wrong = 0 and time >= 1"):
    params = {"hello_s": hello_s, "hello_timeout_s": 300, "quality_in": 0.9, "quality_out": 0.5}
    scenario = document_of("flooding", {"kind": "line", "n": 2}, [], 600, params=params)
    return Player(read_lesson("x.md", LESSON.format(scenario=json.dumps(scenario), until=until).encode()))


def test_a_step_waits_until_the_good_links_are_in_use():
    player = played(0.2)
    assert player.runs[0].simulation.overlay("neighbourhood", "up") == [[1], [1]]
    assert not player.warnings


@pytest.mark.slow
def test_a_step_that_would_wait_in_vain_ends_as_in_2_5_0_with_a_warning():
    """The threshold needs 18 hellos, which take far longer than a step may."""
    player = played(60)
    assert player.runs[0].now == 1
    assert "ignore good links that are still unused" in player.warnings[0]
    with pytest.raises(ScenarioError, match="did not happen"):
        played(60, "publications = 1")
