"""Every protocol passes the exhaustive search within its assumptions, and needs each of them."""

import pytest

from engine.check.task import Task
from engine.core.promises import Assumption
from engine.registry import PROTOCOLS
from tests.engine.check.exhaustive import forget_assumptions, search

NEED_FIFO = [name for name, spec in PROTOCOLS.items() if Assumption.FIFO in spec.promised.assumptions]


@pytest.mark.timeout(1800)
@pytest.mark.parametrize("name", [name for name, spec in PROTOCOLS.items() if spec.promised.made])
def test_the_exhaustive_check_of_each_protocol_completes_without_a_counterexample(name):
    """Another seed than that of the recorded bounds gives other timer phases and other corruptions."""
    last, coverage = search(name, task=Task(seed=2), nodes=4)
    assert last.found is None, last.found.sentence()
    assert {"orders", "networks"} <= coverage.keys()
    assert {family: entry.state for family, entry in coverage.items()} == dict.fromkeys(coverage, "complete")


@pytest.mark.parametrize("name", NEED_FIFO)
def test_a_protocol_that_assumes_fifo_links_fails_the_check_when_messages_are_reordered(name):
    forget_assumptions(name)
    last, _ = search(name, "orders", "late")
    assert last.found is not None
    assert last.needs_reordering
