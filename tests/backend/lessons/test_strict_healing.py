"""Tests that a lesson ends although it relies on the healing time of 2.6.0, which counted relapses and every move."""

import json

import pytest

from backend.lessons import read_lesson
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from tests.engine.support import document_of

LESSON = """Format: 5

# Healing

A node fails.

```json
{scenario}
```

## Start

Until: time >= 10

The nodes start.

## Fault

Do: fail-node node=2{more}
Until: {until}

The node fails.
"""
MOVE = "\nDo: move-node t=10 node=0 x=1 y=0"


def played(until, loss=0.0, more=""):
    scenario = document_of("flooding", {"kind": "line", "n": 3}, [], 600, radio={"loss": loss}, seed=3)
    text = LESSON.format(scenario=json.dumps(scenario), until=until, more=more)
    return Player(read_lesson("x.md", text.encode()))


@pytest.mark.slow
@pytest.mark.parametrize(("loss", "more"), [(0.1, ""), (0, MOVE)], ids=["relapse", "move"])
def test_a_lesson_quotes_the_healing_time_of_the_report(loss, more):
    player = played("time >= 170", loss, more)
    assert bool(player.runs[0].recoveries.relapses.all) == bool(loss)
    assert player.seen[-1]["healing"] == pytest.approx(3, abs=0.5)
    assert not player.warnings


@pytest.mark.slow
@pytest.mark.parametrize(
    ("until", "loss", "more", "end_s"),
    [("healing > 20", 0.1, "", 164.75), ("healing = 0 and time >= 12", 0, MOVE, 22)],
    ids=["relapse", "move"],
)
def test_a_step_that_would_wait_in_vain_ends_with_the_measure_of_2_6_0_and_a_warning(
    until, loss, more, end_s
):
    """Ringcast 2.6.0 also ended the second step at 22 s, but the first at 162.15 s, while the relapse still lasted."""
    player = played(until, loss, more)
    assert (player.runs[0].now, player.seen[-1]["wrong"]) == (end_s, 0)
    assert "`healing` counts relapses" in player.warnings[0]


@pytest.mark.slow
def test_a_lesson_that_fails_with_both_healing_times_is_refused():
    with pytest.raises(ScenarioError, match="did not happen"):
        played("publications = 1", more=MOVE)
