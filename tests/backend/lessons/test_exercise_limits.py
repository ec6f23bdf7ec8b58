"""The grader holds an answer to the limits in the text of its exercise, and to no others."""

import pytest

from backend import lessons
from engine.check.search import Checker
from engine.check.stated_limits import channel_names
from tests.backend.lessons.test_exercises import (
    AT,
    FLOOD,
    LEASES,
    NOTE,
    ONCE,
    RULE,
    code,
    judged,
    registered,
)
from tests.engine.support import long_unless

pytestmark = pytest.mark.usefixtures("own_registry")
POSITIVE = "if st.routes.behind[v][c][j] > 0:"


def hop_limit(hops):
    """Return the edits with which the flooding solution stops forwarding after this many hops."""
    return (
        FLOOD, "# its number", "\n    hops: int = 1", "k != j", f"k != j and m.hops < {hops}",
        "unicast(v, k, m)", "unicast(v, k, m._replace(hops=m.hops + 1))",
    )  # fmt: skip


def forgets_after(seconds):
    """Return the edits with which the solution forgets a publication's id after this many seconds."""
    return (
        ONCE, "    notes: ", '    at: Annotated[Table[float], "256"]\n    notes: ',
        f"{NOTE} == m.publication", f"{NOTE} == m.publication and net.now() - {AT} < {seconds}",
        f"{NOTE} = m.publication", f"{NOTE}, {AT} = m.publication, net.now()",
    )  # fmt: skip


def stuck_at(value, highest):
    """Return the edits with which a lease counter of up to `highest` never counts down from `value`."""
    return (
        LEASES, '", 0, 3)', f'", 0, {highest})', POSITIVE, f"if 0 < st.routes.behind[v][c][j] != {value}:",
        "[j] -= 1", "[j] = min(2, st.routes.behind[v][c][j] - 1)",
    )  # fmt: skip


GROWS_IN_HELPER = (
    ONCE, f"{NOTE} == m.publication", "m.publication in st.flood.notes[v]",
    f"{NOTE} = m.publication", "note(st.flood.notes[v], m.publication)",
    "FLOOD = ", "def note(row, number):\n    row.append(number)\nFLOOD = ",
)  # fmt: skip


def gives_up_after(seconds):
    """Return the edits with which the solution stops forwarding a publication that is this many seconds old."""
    return (
        ONCE, "# its number, from 1 on", "\n    at: int", "Pub(m.channel, m.publication)",
        "Pub(m.channel, m.publication, int(net.now()))", "    net.broadcast(v, m)",
        f"    if net.now() - m.at < {seconds}:\n        net.broadcast(v, m)",
    )  # fmt: skip


def in_generations(size):
    """Two halves of the row hold the latest numbers. A half is cleared when the other half is full."""
    return (
        ONCE, f"{NOTE} == m.publication", "m.publication in st.flood.notes[v][1:]",
        f"{NOTE} = m.publication", "note(st.flood.notes[v], m.publication)",
        "FLOOD = ",
        f"def note(row, number):\n    k = row[0]\n    if k % {size} == 0:\n        for i in range({size}):\n"
        f"            row[1 + k + i] = 0\n    row[1 + k], row[0] = number, (k + 1) % {2 * size}\nFLOOD = ",
    )  # fmt: skip


CLEARS_WHEN_FULL = (
    ONCE, f"    {NOTE} = m.publication", f"    wipe(st.flood.notes[v], m.publication)\n    {NOTE} = m.publication",
    "FLOOD = ", "def wipe(row, number):\n    if number % 256 == 0:\n        row[:] = [0] * 256\nFLOOD = ",
)  # fmt: skip
PASSES = "passes 1 of 1 cases"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "words"),
    [
        (hop_limit(22), "does not get"),
        (hop_limit(23), PASSES),
        long_unless(False, forgets_after(3.9), "where a hop takes 2 s"),
        long_unless(False, forgets_after(4.1), PASSES),
        ((ONCE, "256", "47"), "48 publications start"),
        ((ONCE, "256", "48"), PASSES),
        ((ONCE, "256", "4097"), "4,097 entries, but this exercise allows at most 4,096"),
        (GROWS_IN_HELPER, "is declared with 256 entries, but has grown to"),
        (stuck_at(4, 4), "A fault wrote 4 into every entry of st.routes.behind"),
        pytest.param(stuck_at(7, 15), "A fault wrote 7 into every entry", marks=pytest.mark.long),
        pytest.param((LEASES, '", 0, 3)', '", 0, 15)'), PASSES, marks=pytest.mark.long),
        long_unless(False, (LEASES, POSITIVE, POSITIVE[:-1] + " and c != 2:"), "unsubscribes from z"),
    ],
)
def test_an_answer_passes_if_it_just_meets_a_limit_of_the_exercise_and_fails_if_it_just_misses_it(
    answer, words
):
    name, *edits = answer
    assert words in judged(name, code(name, "solution", *edits), cases=1).sentence


BEYOND_REACH = {
    "22 neighbours": (FLOOD, "k != j", "k != j and k < 22"),
    "no message from the last slot": (FLOOD, "k != j", "k != j and j < 22"),
    "23 nodes": (FLOOD, "k != j", "k != j and v < 23"),
    "seven channels": (FLOOD, "k != j", "k != j and m.channel < 7"),
    "no subscriber in the middle of a large network": (FLOOD, "    if is_sub", "    if v != 20 and is_sub"),
    "a low degree": (ONCE, "    net.broadcast(v, m)", "    if st.hood.degree[v] < 23:\n        net.broadcast(v, m)"),
    "routes of 40 s": gives_up_after(40),
    "a table that is cleared when it is full": CLEARS_WHEN_FULL,
    "generations of 46 numbers": in_generations(46),
    "22 positions": (RULE, "range(count)", "range(min(count, 22))"),
    "a ring of 40 positions": (RULE, "m.hops < st.ring.length[v]", "m.hops < 40"),
    "the ring on four channels": (RULE, "ns[v][c][k]", "ns[v][c % 4][k]"),
    "routes of 20 hops": (LEASES, "m.hops < st.env.n", "m.hops < 20"),
    "renewals for seven channels": (LEASES, "range(st.env.channels)", "range(7)"),
    "renewals to 22 neighbours": (LEASES, "if is_tree(st, v, j) and is_w", "if j < 22 and is_tree(st, v, j) and is_w"),
}  # fmt: skip
SAMPLE = (
    "22 neighbours",
    "23 nodes",
    "seven channels",
    "routes of 40 s",
    "a table that is cleared when it is full",
)
"""One answer for each limit."""


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title in SAMPLE, title) for title in BEYOND_REACH])
def test_the_checker_fails_an_answer_that_works_only_below_the_network_size_that_the_exercise_sets(title):
    name, *edits = BEYOND_REACH[title]
    task = lessons.exercise(name).task
    checker = Checker(registered(code(name, "solution", *edits)), task.promises, task.params, task.times)
    channels = channel_names(checker.spec, task.params)
    cases = task.limits.cases(checker.spec, task.promises, task.seed, channels, trees=task.trees)
    failure = next(filter(None, (checker.examine(case)[0] for case in cases)))
    assert failure.kind in ("missed", "twice", "storm of messages")


@pytest.mark.long
def test_an_answer_that_floods_only_eight_neighbours_gets_a_ten_node_counterexample():
    report = judged(FLOOD, code(FLOOD, "solution", "k != j", "k != j and k < 8"), cases=1)
    assert (report.failure.kind, len(report.failure.scenario["topology"]["nodes"])) == ("missed", 10)


@pytest.mark.long
@pytest.mark.parametrize(
    "answer", [gives_up_after(46), in_generations(47)], ids=["routes of 46 s", "generations of 47"]
)
def test_an_answer_passes_if_its_message_lifetime_or_duplicate_cache_is_just_large_enough(answer):
    name, *edits = answer
    assert judged(name, code(name, "solution", *edits), cases=1).outcome == "passed"
