"""Reads the reports of pytest, vitest and Playwright: how many tests passed, and how long each took."""

import json
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any


@dataclass
class Counts:
    """Numbers of tests."""

    passed: int = 0
    failed: int = 0
    skipped: int = 0
    times: list[tuple[float, str]] = field(default_factory=list, compare=False)  # seconds and name of each
    only_failed: list[str] = field(default_factory=list, compare=False)
    """The arguments that make the tool repeat only the failed tests; empty if the whole check must be repeated."""

    def __str__(self) -> str:
        skipped = f", {self.skipped} skipped" if self.skipped else ""
        return f"{self.passed} passed, {self.failed} failed{skipped}"

    def add(self, other: Counts) -> None:
        """Add the numbers of another check."""
        self.passed += other.passed
        self.failed += other.failed
        self.skipped += other.skipped
        self.times += other.times


def read_junit(report: Path) -> Counts:
    """Count pytest's tests."""
    total = Counts()
    for suite in ElementTree.parse(report).iter("testsuite"):  # noqa: S314 (written by pytest, just now)
        tests, skipped = int(suite.get("tests", 0)), int(suite.get("skipped", 0))
        failed = int(suite.get("failures", 0)) + int(suite.get("errors", 0))
        cases = suite.iter("testcase")
        times = [
            (float(case.get("time", 0)), f"{case.get('classname')}: {case.get('name')}") for case in cases
        ]
        total.add(Counts(max(0, tests - failed - skipped), failed, skipped, times))
    total.only_failed = ["--last-failed"] if total.failed else []
    return total


def read_vitest(report: Path) -> Counts:
    """Count vitest's tests; a file that does not load counts as one that failed."""
    results = json.loads(report.read_text())
    files = results["testResults"]
    broken = sum(1 for file in files if file["status"] == "failed" and not file["assertionResults"])
    skipped = results["numPendingTests"] + results.get("numTodoTests", 0)
    tests = (test for file in files for test in file["assertionResults"])
    times = [(test["duration"] / 1000, test["fullName"]) for test in tests if test.get("duration")]
    failed_files = [file["name"] for file in files if file["status"] == "failed"]
    return Counts(results["numPassedTests"], results["numFailedTests"] + broken, skipped, times, failed_files)


def read_playwright(report: Path) -> Counts:
    """Count Playwright's tests; one that passes only when tried again has failed."""
    results = json.loads(report.read_text())
    stats = results["stats"]
    failed = stats["unexpected"] + stats["flaky"] + len(results["errors"])
    only_failed = ["--last-failed"] if failed and not results["errors"] else []
    return Counts(stats["expected"], failed, stats["skipped"], list(_playwright_times(results)), only_failed)


def _playwright_times(suite: dict[str, Any]) -> Iterator[tuple[float, str]]:
    for spec in suite.get("specs", []):
        for test in spec["tests"]:
            seconds = sum(result["duration"] for result in test["results"]) / 1000
            yield seconds, f"{spec['file']}: {spec['title']}"
    for inner in suite.get("suites", []):
        yield from _playwright_times(inner)
