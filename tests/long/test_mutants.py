"""The default check catches at least 98 % of the one-line mutants that are really wrong.

`surviving_mutants.toml` lists the other mutants with model-written reasons. They are not run here, because each survivor
costs a whole check; `python -m tests.long.mutants` runs them too.
"""

import tomllib
from pathlib import Path

import pytest

from engine.check.report import check, finished
from engine.check.task import Task
from tests.long.mutants import GROUPS, first_failure, sample

SURVIVORS = tomllib.loads(Path(__file__).with_name("surviving_mutants.toml").read_text("utf-8"))["survivor"]
LISTED = {survivor["mutant"] for survivor in SURVIVORS}


@pytest.fixture(scope="module")
def mutants():
    """The sample by name. Drawing it takes seconds, which would delay every collection of the tests."""
    return {mutant.name: mutant for mutant in sample()}


@pytest.mark.parametrize("name", sorted({name for _, names in GROUPS.values() for name in names}))
def test_the_unmutated_protocol_passes_the_check(name):
    assert finished(check(name, Task())).outcome == "passed"


@pytest.mark.parametrize("group", GROUPS)
def test_the_checker_catches_every_mutant_that_is_not_listed_as_a_known_survivor(mutants, group):
    unlisted = [m for m in mutants.values() if m.group == group and m.name not in LISTED]
    assert unlisted
    assert [mutant.name for mutant in unlisted if first_failure(mutant) is None] == []


def test_the_listed_surviving_mutants_belong_to_the_sample_and_have_reasons(mutants):
    assert len(mutants) >= 200
    assert len(LISTED) == len(SURVIVORS)
    assert LISTED - mutants.keys() == set()
    assert {survivor["verdict"] for survivor in SURVIVORS} <= {"equivalent", "more costly", "missed"}
    assert all(survivor["reason"].strip() for survivor in SURVIVORS)


def test_the_checker_misses_at_most_2_percent_of_the_faulty_protocol_mutants(mutants):
    missed = sum(survivor["verdict"] == "missed" for survivor in SURVIVORS)
    caught = len(mutants) - len(SURVIVORS)
    assert caught >= 0.98 * (caught + missed)
