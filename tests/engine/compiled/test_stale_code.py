"""Tests that compiled code follows every change of a value that it reads, within a process and between processes.

The expected results are those of Python and of the interpreted engine.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.engine.compiled.changes import CHANGES


def process(folder, mode, *numbers):
    """Run `changes` in a new process whose compile cache is in this folder, and return its results."""
    command = [sys.executable, "-B", "-m", "tests.engine.compiled.changes", folder, mode, *numbers]
    env = os.environ | {"RINGCAST_CACHE": str(folder / "cache")}
    return json.loads(
        subprocess.check_output(list(map(str, command)), env=env, cwd=Path(__file__).parents[3])
    )


@pytest.fixture(scope="module")
def helpers(tmp_path_factory):
    """Return the results of a process with the values 1 and 2, and of a later process with the values 3 and 2."""
    folder = tmp_path_factory.mktemp("helpers")
    return process(folder, "helpers", 1, 2) + process(folder, "helpers", 3, 2)


@pytest.mark.slow
@pytest.mark.parametrize("kind", CHANGES)
def test_a_helper_follows_a_change_within_a_process_and_between_processes(helpers, kind):
    expected, results, was_compiled = zip(*(step[kind] for step in helpers), strict=True)
    assert len(set(expected)) == 3
    assert results == expected
    assert was_compiled == (True, True, True, False)


@pytest.mark.slow
def test_each_single_change_gives_a_registered_protocol_another_cache_key(tmp_path):
    keys = process(tmp_path, "keys", 1, 2)
    unchanged, changed = keys[: len(CHANGES)], keys[len(CHANGES) :]
    assert len(set(unchanged)) == 1  # new objects with equal values need no new code
    assert len({unchanged[0], *changed}) == 1 + len(CHANGES)


def assert_engines_agree(steps):
    """Assert that each step has another result, which all new and all continued runs share."""
    expected = [step["interpreted"][0] for step in steps]
    assert len(set(map(str, expected))) == len(steps)
    for engine in ("compiled", "auto"):
        assert [step[engine][:3] for step in steps] == [[x, x, "compiled"] for x in expected]


@pytest.mark.long
def test_the_engines_agree_after_all_values_have_changed_and_the_cache_holds_the_right_code(tmp_path):
    first, second = process(tmp_path, "runs", 1, 2)
    assert_engines_agree([first, second])
    later = process(tmp_path, "runs", 2, 1)
    assert_engines_agree(later)
    assert [step["compiled"][3] for step in (first, second, *later)] == [True, True, False, False]


@pytest.mark.long
def test_the_engines_agree_after_each_single_change_and_the_cache_holds_the_right_code(tmp_path):
    for must_compile in (True, False):
        steps = process(tmp_path, "single_runs", 2)
        assert_engines_agree(steps)
        assert {step["compiled"][3] for step in steps} == {must_compile}
