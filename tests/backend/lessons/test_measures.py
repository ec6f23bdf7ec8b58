"""Checks every measure against values that follow from small models, and what a measure without a value may do."""

import pytest

from backend.lessons.conditions import condition
from backend.lessons.document import LessonFile
from backend.lessons.measures import Moment, Names, measure, vocabulary
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from engine.run.run import Run
from tests.engine.support import document_of, play, publish, subscribe, subscriber_away


def cut(t, a, b):
    return {"t": t, "do": "fail-link", "link": [a, b]}


def line(protocol, n, events, **more):
    return document_of(protocol, {"kind": "line", "n": n}, events, 60, **({"warmup_s": 0} | more))


def first_correct_s(run):
    """Return the time of the judges' first sample after the last wrong sample."""
    return run.samples[max(k for k, (_, wrong) in enumerate(run.samples) if any(wrong)) + 1][0]


def about(value, share=0.05):
    return pytest.approx(value, rel=share)


# On 0–1–2–3–4, a hop takes 10 ms, and each node that has a publication sends it once. The second publication loses 4
# on its way, and the third begins without 4. After the cut, 3 and 4 list each other until a timeout.
FLOOD = line(
    "flooding",
    5,
    [
        *(subscribe(node, t=1) for node in "134"),
        *(publish("0", t) for t in (11, 13, 14)),
        cut(13.001, "3", "4"),
        {"t": 30, "do": "fail-node", "node": "4"},
        subscribe("2", t=31),
        publish("0", 32),
    ],
)
# The depth-first walk 0 1 2 1 gives the ring positions.
RING = line("psvr", 3, [subscribe("2", t=1), cut(30, "1", "2"), publish("0", 30.1)], params={"root": "0"})
# One message is delayed twice, and the second publication overtakes it.
HOLD = {"do": "delay-message", "from": "0", "to": "1", "message": "PUB", "by_s": 5}
HELD = line(
    "flooding",
    2,
    [subscribe("1", t=1), publish("0", 11), HOLD | {"t": 11.001}, HOLD | {"t": 11.002}, publish("0", 12)],
)
# In a triangle, the copy over node 2 is delayed until node 1 has forgotten the publication.
TWICE = document_of(
    "flooding",
    {"kind": "ring", "n": 3},
    [subscribe("1", t=1), publish("0", 11), HOLD | {"t": 11.011, "from": "2"}],
    60,
    params={"remember_s": 1},
)
# Both radios listen for 0.84 ms in 125 ms. Node 0 also sends 10 broadcasts of 125 ms in 20 s, which nobody hears.
SLEEP = line(
    "flooding",
    2,
    [subscribe("1", t=1), cut(2, "0", "1"), *(publish("0", t) for t in range(11, 21))],
    radio={"kind": "unit-disk", "mac": "low-power-listening", "battery_mah": 2400},
    params={"hello_s": 60, "hello_timeout_s": 300},
    warmup_s=10,
)
IDLE, ON_MA = 0.00084 / 0.125, 18
BUSY = IDLE + 10 * 0.125 / 20 * 1.568 / (
    1.568 + 0.4
)  # the radio is off for 0.4 ms after each copy of 1.568 ms
OF_LATEST = "expected early receivers missing routes_taken sends messages duplicates deliveries quiet delay"
OF_BUDGET = "upkeep mean_radio_on most_radio_on battery_days first_empty"

# The step begins at 10 s. A string of a set lists its ids.
TABLE = {
    "nothing published": (FLOOD, 10.5, dict.fromkeys(OF_LATEST.split()) | {
        "delivered": 0, "publications": 0, "published 0": 0, "time": 0.5, "idle": 0.5, "nodes": 5, "links": 4,
        "subscribers": 3, "wrong": 0, "broken": 0, "upkeep": about(5, 0.1), "battery_days": None, "first_empty": None,
    }),
    "on its way": (FLOOD, 11.015, {"receivers": {"1"}, "missing": {"3", "4"}, "missed": 0, "delay": None}),
    "all delivered": (FLOOD, 12, {
        "expected": 3, "delivered": 3, "receivers": {"1", "3", "4"}, "missing": set(), "delay": 0.04, "quiet": 0.96,
        "sends": 5, "messages": 5, "deliveries": 3, "duplicates": 0, "early": 0, "published 0": 1, "published 1": 0,
        "routes_taken": "1 in 1 hop, 3 in 3 hops and 4 in 4 hops", "changes": 0, "late": 0, "reordered": 0,
    }),
    "one is missed": (FLOOD, 13.501, {
        "expected": 3, "delivered": 2, "receivers": {"1", "3"}, "missing": {"4"}, "missed": 1, "delay": None,
        "sends": 4, "sent PUB": 9, "deliveries": 2, "lacks 4": 1, "lacks 3": 0, "waiting": 0, "publications": 2,
        "routes_taken": "1 in 1 hop and 3 in 3 hops", "early": 0, "late": 1, "faults": 1, "did fail-link": 1,
        "wrong": 2, "wrong neighbourhood": 2, "healing": None, "broken": 0.5, "idle": 0.5,
        "links": 4, "neighbours 3": 2, "reaches 3": 1,
    }),
    "one is cut off": (FLOOD, 25, {
        "expected": 2, "delivered": 2, "missing": set(), "missed": 1, "waiting": 1, "lacks 4": 2, "delay": None,
        "early": 2, "wrong": 0, "broken": 0, "healing": lambda run: first_correct_s(run) - 13.001,
    }),
    "one is off": (FLOOD, 33, {
        "nodes": 4, "up 4": 0, "up 3": 1, "receivers": {"1", "2", "3"}, "delay": None, "waiting": 2,
        "faults": 2, "edits": 1, "changes": 3, "targets": 3, "late": 3, "idle": 2,
    }),
    "a ring": (RING, 29, {"ring": 4, "positions 1": {"1", "3"}, "parent 2": {"1"}, "parent 0": set()}),
    "nobody has it": (RING, 31, {"receivers": set(), "routes_taken": "nobody", "missed": 0, "delay": None}),
    "held back": (HELD, 13, {"held": 1, "changes": 2, "targets": 1, "reordered": 1, "missed": 0, "delay": 0.01}),
    "twice": (TWICE, 16.025, {"held": 0, "delivered": 1, "duplicates": 1, "deliveries": 2, "delay": 0.01}),
    "in the warm-up": (SLEEP, 9.9, dict.fromkeys(OF_BUDGET.split())),
    "asleep": (SLEEP, 30, {
        "mean_radio_on": about(100 * (IDLE + BUSY) / 2), "most_radio_on": about(100 * BUSY), "first_empty": {"0"},
        "battery_days": about(2400 / 24 / (BUSY * ON_MA)), "upkeep": 0, "waiting": 10,
    }),
    # s leaves b1 just after 20 s, and p publishes at every whole second.
    "stored": (subscriber_away(40), 35.5, {"waiting": 15, "lacks s": 15, "kept b1": 15, "delay": None}),
}  # fmt: skip


@pytest.mark.parametrize("case", TABLE)
def test_each_measure_has_the_value_of_the_model(case):
    document, t, expected = TABLE[case]
    run = play(document, min(t, 10))
    now = Moment(run, run.now, 0, run.counts)
    run.advance(t)
    found = {name: measure(name, now) for name in expected}
    assert {name: set(x.ids) if isinstance(x, Names) else x for name, x in found.items()} == {
        name: pytest.approx(x(run)) if callable(x) else x for name, x in expected.items()
    }


def test_the_table_covers_every_measure():
    def kind(name):
        return name.split()[0], " " in name

    covered = {kind(name) for _, _, row in TABLE.values() for name, x in row.items() if x is not None}
    assert covered == set(map(kind, vocabulary()))


def test_conditions_compare_numbers_sets_and_the_lack_of_a_value():
    now = Moment(play(FLOOD, 13.5), 10, 0, {})
    true = [
        "delay = none",
        "receivers = 3 1",
        'receivers = 1, "3"',
        "missing = 4",
        "sends > 3 and sends < 1,000",
    ]
    false = ["delay < 1", "delay >= 0", "delay = 0", "sends = none", "receivers = 1", "missing = nobody"]
    assert [text for text in true + false if condition(text).holds(now)] == true
    assert condition("delay < 1 or receivers = 1").found(now) == "delay = none, receivers = 1 3"
    for text in ("receivers = 9", "receivers < 2", "sends = four", "delay < 30 ms", "delay > none", "sends"):
        with pytest.raises(ScenarioError):
            condition(text).holds(now)


LESSON = """\
Format: 6

# A line

```json
{"version": 1, "topology": {"kind": "line", "n": 4}, "protocol": {"name": "flooding"},
 "events": [{"t": 1, "do": "subscribe", "node": "1", "channel": "c"},
            {"t": 1, "do": "subscribe", "node": "3", "channel": "c"}]}
```

Until: time >= 10

## First

Do: publish node=0 channel=c
Until: time >= 1

## Challenge

"""


def played(challenge, lesson=LESSON):
    return Player(LessonFile("x.md", lesson + challenge))


def attempt(player, *commands):
    start = player.challenged
    run = Run(start.run.scenario, saved=player.saved)
    for after_s, command in commands:
        run.advance(start.begin + after_s)
        run.command(command)
    return player.judge(run.scenario, run.now + 30)


@pytest.mark.parametrize("goal", ["delay < 0.025, else: Too slow.", "missed = 0"])
def test_a_publication_that_one_subscriber_lacks_meets_no_goal_and_has_no_score(goal):
    player = played(
        f"Until: publications = 1\nGoal: {goal}\nBest: least delay\nDo: publish node=2 channel=c\n"
        "Fails: fail-link link=2,3; publish node=2 channel=c\n"
    )
    ((_, result),) = player.refused
    assert (player.challenge.best.value, result.value) == (0.01, None)
    assert result.reason == "`delay` has no value, because no delivery to all subscribers has happened."


def test_a_network_that_is_still_wrong_ends_no_step_and_a_text_says_so():
    early = played("Do: fail-node node=0\nUntil: time >= 1\n\n---\n\n{healing}\n").steps[-1]
    assert early.after == ["none (the network has not healed)"]
    late = played("Do: fail-node node=0\nUntil: healing >= 0\n\n---\n\n{wrong}\n").steps[-1]
    assert late.after == ["0"]


def test_the_commands_of_the_solution_are_recognised_at_any_time():
    player = played(
        "Until: wrong = 0 and faults >= 1\nGoal: nodes = 4\nBest: most healing\nDo: fail-link link=1,2\n"
        "Fails: fail-node node=0\n"
    )
    same = [attempt(player, (t, {"do": "fail-link", "link": ["2", "1"]})) for t in (0, 0.5)]
    assert same[0].value != same[1].value
    assert [(result.state, result.is_solution) for result in same] == [("solved", True)] * 2
    assert not attempt(player, (0, {"do": "fail-link", "link": ["0", "1"]})).is_solution


def test_results_are_outdated_by_an_edit_of_the_step_from_which_the_goal_takes_its_number():
    def rules(number, old="", new=""):
        challenge = f"Until: time >= 1\nGoal: sends < {number}\nBest: fewest sends\nFails: publish node=0\n"
        return LessonFile("x.md", (LESSON + challenge).replace(old, new)).rules

    edit = "Do: publish", "Do: fail-link link=2,3\nDo: publish"
    assert rules("{1: sends}", *edit) != rules("{1: sends}") == rules("{1: sends}", "First", "Renamed")
    assert rules("{1: sends}").partition("_")[0] == "81f42be4", "the key of version 3.0.0"
    assert rules("4", *edit) == rules("4")
    assert rules("1,000") != rules("1,500")
