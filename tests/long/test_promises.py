"""Every protocol keeps its promises."""

import pytest

from backend.demos import passed_searches
from docs_site.promise_records import passed_check
from engine.registry import PROTOCOLS
from tests.engine.check.promises import check_choices, check_defaults


@pytest.mark.parametrize("name", PROTOCOLS)
def test_a_protocol_keeps_its_promises_in_1000_cases_with_default_parameters(name):
    check_defaults(name, range(1000))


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
