"""Tests the compiled engine with every protocol on every kind of radio."""

import pytest

from engine.registry import protocol
from engine.scenario.scenario import load_scenario
from tests.engine import bounds, cases
from tests.engine.random_scenarios import NAMES, has_medium, lora_cases, name_of, sleeping_cases
from tests.engine.run.simulation.test_full_tables import CASES, WAYS, at_once, start, stop
from tests.pinned.runs import RADIOS, document, outcome, pins, radios

# Rules are the same on every radio. These protocols reach the medium's code for lists, far nodes and returned messages.
BOUNDS_WITH_MEDIUM = ("psvr", "spine", "aodv")


def numbers(name):
    """Return the numbers of the random scenarios that use this protocol."""
    return [
        number
        for number in (*range(-110, 2000), *lora_cases(18), *sleeping_cases(18))
        if name_of(number) == name
    ]


@pytest.mark.parametrize("name", [*NAMES, "mpl"])
def test_the_compiled_and_interpreted_engines_agree_on_random_scenarios(name):
    counts = cases.play_all(numbers(name), cases.compare)
    assert not counts["failed"]
    assert counts["played"] > 3 * counts["refused"]
    assert all(counts[f"events on {radio}"] > 1000 for radio in RADIOS)
    assert counts["deliveries"] or not protocol(name).services


@pytest.mark.parametrize("name", [*NAMES, "mpl"])
def test_the_compiled_engine_has_the_pinned_digests(name):
    found = {radio: outcome(load_scenario(document(name, radio)), "compiled") for radio in radios(name)}
    assert found == pins(name)


@pytest.mark.parametrize("case", CASES)
def test_a_table_overflow_stops_a_spine_run_identically_in_both_engines(case):
    found = {stop(start(case, engine="compiled", judged=True), way) for way in WAYS}
    assert found == {stop(start(case), at_once)}


@pytest.mark.parametrize("name", [*NAMES, "mpl"])
def test_the_compiled_engine_never_indexes_an_array_out_of_bounds_in_random_scenarios(name):
    bounds.check([k for k in numbers(name) if name in BOUNDS_WITH_MEDIUM or not has_medium(k)])
