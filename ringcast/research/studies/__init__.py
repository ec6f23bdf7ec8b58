"""Tests claims about protocols on many random cases, for `ringcast study NAME`."""

from collections.abc import Callable, Iterator

from ringcast.research.studies import convergence, exactly_once, joining, upkeep
from ringcast.research.studies.common import Outcome

STUDIES: dict[str, Callable[..., Iterator[Outcome]]] = {
    "convergence": convergence.study,
    "exactly-once": exactly_once.study,
    "joining": joining.study,
    "upkeep": upkeep.study,
}
"""Each takes the number of cases, seed, threads, names of protocols (none: all that make the claim) and
`on_progress(share)`, and yields the outcome of one protocol after the other.
"""

CASES = {"convergence": 1_000, "exactly-once": 10_000, "joining": 200, "upkeep": 5}
"""The default number of cases for each protocol."""
