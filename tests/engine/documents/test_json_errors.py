"""Tests that errors in typed JSON name their cause."""

import pytest

from engine.core.errors import ScenarioError
from engine.scenario.scenario import load_scenario

GRID = '{"version":1,"topology":{"kind":"grid","rows":1,"cols":2},"protocol":{"name":"flooding"}}'


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        (GRID[:-1] + ",\n}", "remove the comma before }"),
        (GRID[:-1] + ',"events":[{},]}', "remove the comma before ]"),
        ("// note\n" + GRID, "JSON has no comments"),
        (GRID.replace('"cols"', '/* wide */ "cols"'), "JSON has no comments"),
        (GRID.replace('"grid"', "“grid”"), "straight double quotes"),
        (GRID.replace('"rows"', "rows"), "the name of a field needs double quotes"),
        (GRID.replace("},", "} "), "a comma is missing"),
        (GRID[:-1], "a closing bracket is missing"),
        (GRID.replace('"version":1', '"version":"1"'), "version: not a number, but text"),
        (GRID.replace('"rows":1', '"rows":"1"'), "rows: not a whole number, but text"),
    ],
)
def test_the_error_names_what_was_mistyped(text, cause):
    with pytest.raises(ScenarioError, match=cause):
        load_scenario(text)
