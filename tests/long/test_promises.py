"""Every protocol keeps its promises."""

import pytest

from backend.demos import passed_searches
from docs_site.promise_records import passed_check
from engine.check.failure import Kind
from engine.check.search import Checker
from engine.protocols import managed_flooding
from engine.registry import PROTOCOLS
from tests.engine.check.promises import check_choices, check_defaults


@pytest.mark.parametrize("name", PROTOCOLS)
def test_a_protocol_keeps_its_promises_in_1000_cases_with_default_parameters(name, monkeypatch):
    if name == "managed-flooding":  # the next test shows what its true history causes
        monkeypatch.setattr(managed_flooding, "HISTORY", 100_000)
    check_defaults(name, range(1000))


def test_in_1000_cases_managed_flooding_delivers_twice_once_a_burst_exceeds_its_history():
    checker = Checker("managed-flooding")
    smallest = checker.shrink(checker.search(range(1000)))
    assert smallest.failure.kind is Kind.TWICE
    assert sum(event["do"] == "publish" for event in smallest.case.events) > managed_flooding.HISTORY


@pytest.mark.parametrize("name", PROTOCOLS)
def test_each_protocol_keeps_its_promises_in_90_cases_with_non_default_parameters(name):
    check_choices(name, range(90))


@pytest.mark.timeout(3600)
@pytest.mark.parametrize("name", [name for name, spec in PROTOCOLS.items() if spec.promised.made])
def test_a_protocol_passes_the_exhaustive_check_within_the_recorded_bounds(name, monkeypatch):
    monkeypatch.delenv("RINGCAST_CHECK_PROCESSES")
    recorded = passed_searches.stored(name)
    assert recorded, f"run `python -m docs_site.promises {name}`"
    assert recorded.searches
    assert passed_check(name, recorded.nodes) == recorded
