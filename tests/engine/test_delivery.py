"""What every protocol with publications promises: in legitimate states everybody gets everything once.

Those that stabilise become legitimate from any other state. `python -m tests.engine.cases` plays more of these cases.
"""

from collections import Counter

import pytest

from engine.registry import protocols
from tests.engine import cases

CASES = 30
SERVING = [spec for spec in protocols().values() if spec.services]


@pytest.mark.parametrize("protocol", [spec.name for spec in SERVING])
def test_in_legitimate_states_everybody_gets_everything_once(protocol: str) -> None:
    check(protocol, faults=False)


@pytest.mark.parametrize("protocol", [spec.name for spec in SERVING if spec.stabilises])
def test_from_any_state_it_becomes_legitimate(protocol: str) -> None:
    check(protocol, faults=True)


def check(protocol: str, *, faults: bool) -> None:
    counts: Counter[str] = Counter()
    failed = {
        number: found for number in range(CASES) if (found := cases.deliver(protocol, number, counts, faults))
    }
    assert not failed
    assert counts["deliveries"] > CASES
