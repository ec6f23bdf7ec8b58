"""Reads and writes the files that decide which slow tests CI runs, and what they cost.

The files name a test as its tool lists it: by pytest's node ID, or by Playwright's project, file and titles.
"""

import re
import tomllib
from collections.abc import Iterable, Mapping

from tools.console import ROOT

LEFT_OUT = ROOT / "tests" / "ci" / "left-out.txt"
"""The slow tests that CI does not run. People edit this file, and Playwright reads it as a test list."""
TIMES = ROOT / "tests" / "ci" / "cpu-seconds.tsv"
"""The measured CPU time of the slow tests. `tools.measure_tests` writes this file."""
GUARANTEES = ROOT / "tests" / "ci" / "guarantees.toml"
"""The guarantees that CI must test."""
COVERS = " @covers:"
"""Precedes the name of a guarantee, in the title of a browser test and in a line that tests/conftest.py prints."""

Marks = dict[str, set[str]]
"""The names of the guarantees that each test covers."""
Times = dict[str, dict[str, float]]
"""CPU seconds by suite, and then by entry. An entry is a test, the cheap cases of a test function, or a check."""

_HEADER = "# CPU seconds of the slow tests. Do not edit; run `python -m tools.measure_tests`.\n"
_PYTEST = re.compile(r"(tests/\S+\.py::[\w:]+(?:\[.*?\])?)(?: [A-Z]+(?: \(.*\))?)?")  # may end in an outcome
_PLAYWRIGHT = re.compile(
    r" +(?:[✓✘-] +\d+ )?"  # the outcome and a number
    r"(\[.+?\] › )(?:e2e/)?(\S+\.ts):\d+:\d+( › .+?)"  # the project, the file and the titles
    r"(?: \([\d.]+m?[sm]\))?"  # the duration
)


def left_out() -> set[str]:
    """Return the names of the slow tests that CI does not run."""
    lines = (line.strip() for line in LEFT_OUT.read_text("utf-8").splitlines())
    return {line for line in lines if line and not line.startswith("#")}


def named_test(line: str) -> str | None:
    """Return the test that a line of pytest or Playwright lists or reports, or None for any other line."""
    text = line.rstrip()
    found = _PYTEST.fullmatch(text) or _PLAYWRIGHT.fullmatch(text)
    return "".join(found.groups()) if found else None


def guarantees() -> set[str]:
    """Return the names of the guarantees that a slow test must cover."""
    return set(tomllib.loads(GUARANTEES.read_text("utf-8")))


def listed_tests(lines: Iterable[str]) -> Marks:
    """Return all tests in a listing of pytest or Playwright, with their marks."""
    tests: Marks = {}
    for line in lines:
        if test := named_test(line) or named_test(line.partition(COVERS)[0]):
            tests.setdefault(test, set()).update(re.findall(rf"{COVERS}(\S+)", line))
    return tests


def function_of(test: str) -> str:
    """Return the name of a test without the parameters of its case."""
    return test if test.startswith("[") else test.partition("[")[0]


def read_times() -> Times:
    """Return the recorded times."""
    times: Times = {}
    for line in TIMES.read_text("utf-8").splitlines():
        if not line.startswith("#"):
            suite, seconds, entry = line.split("\t")
            times.setdefault(suite, {})[entry] = float(seconds)
    return times


def write_times(times: Mapping[str, Mapping[str, float]]) -> None:
    """Replace the recorded times."""
    rows = (
        f"{suite}\t{seconds:.1f}\t{entry}\n"
        for suite in sorted(times)
        for entry, seconds in sorted(times[suite].items())
    )
    TIMES.write_text(_HEADER + "".join(rows), "utf-8")
