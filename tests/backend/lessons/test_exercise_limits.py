"""The grader holds an answer to the limits in the text of its exercise, and to no others."""

import pytest

from tests.backend.lessons.test_exercises import AT, COUNT_DOWN, FLOOD, LEASES, NOTE, ONCE, code, judged

pytestmark = pytest.mark.usefixtures("own_registry")
SLOW = pytest.mark.slow
POSITIVE = "if st.routes.behind[v][c][j] > 0:"


def hop_limit(hops):
    return (
        FLOOD, "# its number", "\n    hops: int = 1", "k != j", f"k != j and m.hops < {hops}",
        "unicast(v, k, m)", "unicast(v, k, m._replace(hops=m.hops + 1))",
    )  # fmt: skip


def forgets_after(seconds):
    return (
        ONCE, "    notes: ", '    at: Annotated[Table[float], "256"]\n    notes: ',
        f"{NOTE} == m.publication", f"{NOTE} == m.publication and net.now() - {AT} < {seconds}",
        f"{NOTE} = m.publication", f"{NOTE}, {AT} = m.publication, net.now()",
    )  # fmt: skip


def stuck_at(value, highest):
    return (
        LEASES, '", 0, 3)', f'", 0, {highest})', POSITIVE, f"if 0 < st.routes.behind[v][c][j] != {value}:",
        "[j] -= 1", "[j] = min(2, st.routes.behind[v][c][j] - 1)",
    )  # fmt: skip


GROWS_IN_HELPER = (
    ONCE, f"{NOTE} == m.publication", "m.publication in st.flood.notes[v]",
    f"{NOTE} = m.publication", "note(st.flood.notes[v], m.publication)",
    "FLOOD = ", "def note(row, number):\n    row.append(number)\nFLOOD = ",
)  # fmt: skip
PASSES = "passes 1 of 1 cases"


@pytest.mark.parametrize(
    ("answer", "words"),
    [
        pytest.param(hop_limit(22), "does not get", marks=SLOW),
        pytest.param(hop_limit(23), PASSES, marks=SLOW),
        pytest.param(forgets_after(3.9), "where a hop takes 2 s", marks=SLOW),
        pytest.param(forgets_after(4.1), PASSES, marks=SLOW),
        pytest.param((ONCE, "256", "47"), "48 publications start", marks=SLOW),
        pytest.param((ONCE, "256", "48"), PASSES, marks=SLOW),
        ((ONCE, "256", "4097"), "4,097 entries, but this exercise allows at most 4,096"),
        (GROWS_IN_HELPER, "is declared with 256 entries, but has grown to"),
        (stuck_at(4, 4), "A fault wrote 4 into every entry of st.routes.behind"),
        pytest.param(stuck_at(7, 15), "A fault wrote 7 into every entry", marks=SLOW),
        pytest.param((LEASES, '", 0, 3)', '", 0, 15)'), PASSES, marks=SLOW),
        pytest.param((LEASES, POSITIVE, POSITIVE[:-1] + " and c != 2:"), "of one channel", marks=SLOW),
        pytest.param((LEASES, COUNT_DOWN, ""), "still follow stale routes", marks=SLOW),
    ],
)
def test_the_verdict_changes_at_the_limit(answer, words):
    name, *edits = answer
    assert words in judged(name, code(name, "solution", *edits), cases=1).sentence
