"""The grader rejects every one-line mutant of an exercise's solution, except right answers."""

import pytest

from backend import lessons
from tests.long.exercise_mutants import mutants, verdict

RING = "on_publish: if st.ring.length[v] > 0 and len(own(st, v)) > 0: => if "
HOPS = "on_pub: if 0 <= m.hops < st.ring.length[v]: => if "
PASSED = "forward: passed = max(1, (goal - cur) % length) => passed = "
TREE_HOPS = "on_pub: if 0 < m.hops < st.env.n: => if "
RIGHT = {
    "write-flooding": {},
    "stop-duplicates": {
        "The publisher takes its returning publication for new, and broadcasts it once more within the budget. The other "
        "nodes ignore that copy, and a publisher may deliver its own publication once.": [
            "on_publish: st.flood.notes[v][m.publication % 256] = m.publication => pass",
        ],
    },
    "mend-the-rule": {
        "Without faults, a node that knows a subscriber has a position on a ring of at least two positions.": [
            RING + "True:",
            RING + "st.ring.length[v] > 0 or len(own(st, v)) > 0:",
            RING + "len(own(st, v)) > 0:",
            RING + "st.ring.length[v] > 0:",
            RING + "st.ring.length[v] >= 0 and len(own(st, v)) > 0:",
            RING + "st.ring.length[v] > 0 and len(own(st, v)) >= 0:",
            RING + "st.ring.length[v] > 1 and len(own(st, v)) > 0:",
        ],
        "The hop limit only ends the copies of a wrong rule. A right copy arrives with 1 to length - 1 hops, and has "
        "nothing left to serve at length - 1.": [
            "on_publish: forward(st, net, v, start, start, m.channel, m.publication, 0) => "
            "forward(st, net, v, start, start, m.channel, m.publication, 1)",
            HOPS + "True:",
            HOPS + "0 < m.hops < st.ring.length[v]:",
            HOPS + "0 <= m.hops <= st.ring.length[v]:",
            HOPS + "1 <= m.hops < st.ring.length[v]:",
            PASSED + "min(1, (goal - cur) % length)",
            PASSED + "max(0, (goal - cur) % length)",
        ],
        "NONE counts as the last position, so a publication without subscribers may travel there. Parts stay disjoint, "
        "and only subscribers deliver.": [
            "forward: if ns != NONE and in_open(ns, p, new_ep, length): => if in_open(ns, p, new_ep, length):",
        ],
        "On a correct ring, the next position always belongs to a neighbour.": [
            "forward: if j != NONE: => if True:"
        ],
        "If p == ep, then in_open is false only for after == ep, where both values are equal.": [
            "forward: new_ep = after if p == ep or in_open(after, p, ep, length) else ep => "
            "new_ep = after if in_open(after, p, ep, length) else ep",
        ],
    },
    "add-leases": {
        "Routes over other links than those of the tree are never used, and the additional renewals fit the budget.": [
            "announce: if is_tree(st, v, j) and is_wanted(st, v, c, j): => if is_wanted(st, v, c, j):",
        ],
        "Only links of the tree are renewed, so a route over another link ends within three periods.": [
            "is_wanted: if k != j and st.routes.behind[v][c][k] > 0 and is_tree(st, v, k): => "
            "if k != j and st.routes.behind[v][c][k] > 0:",
            "forward: if j != back and is_tree(st, v, j) and (st.routes.behind[v][m.channel][j] > 0): => "
            "if j != back and st.routes.behind[v][m.channel][j] > 0:",
        ],
        "Without a hop limit, copies circulate only until the tree has healed, which the exercise allows.": [
            TREE_HOPS + "True:",
            "on_pub: forward(st, net, v, j, Pub(m.channel, m.publication, m.hops + 1)) => "
            "forward(st, net, v, j, Pub(m.channel, m.publication, m.hops + 0))",
        ],
        "A copy that must be passed on has made 1 to n - 2 hops, and the limit stays.": [
            "on_publish: forward(st, net, v, NONE, Pub(m.channel, m.publication, 1)) => "
            "forward(st, net, v, NONE, Pub(m.channel, m.publication, 2))",
            TREE_HOPS + "0 <= m.hops < st.env.n:",
            TREE_HOPS + "0 < m.hops <= st.env.n:",
        ],
    },
}
"""For each exercise: why mutants are right, and their names."""


@pytest.mark.parametrize("exercise", [title.name for title in lessons.exercise_titles()])
def test_only_the_mutants_listed_as_correct_pass_the_grader(exercise, own_registry):
    passing = {name for name, text in mutants(exercise).items() if verdict(exercise, text) == "passed"}
    assert passing == {name for names in RIGHT[exercise].values() for name in names}
