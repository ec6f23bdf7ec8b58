"""Checks that CI keeps the tests that it must run, and that their recorded CPU times fit the budget. It reads no clock.

To get within the budget, leave out a test whose mechanism another test in CI covers, and name that test in the commit.
"""

import subprocess
import sys
from collections.abc import Iterator, Set

from tools import selection
from tools.console import ROOT
from tools.steps import MODULES, environment

BUDGET_S = 5000
RESERVED_S = 1000
"""The share of the installation, the builds, `./test`, and the checks of formatting and types."""
MOST_UNMEASURED = 20
"""How many slow test functions may run in CI without a recorded time."""

_LISTS = (
    [sys.executable, "-m", "pytest", "--collect-only", "-q", "-m", "slow and not long"],
    [
        str(MODULES / ".bin" / "playwright"),
        "test",
        "-c",
        "e2e/playwright.config.ts",
        "--list",
        "--grep=@slow",
    ],
)


def slow_tests() -> selection.Marks:
    """Return the names of all slow tests of pytest and Playwright, with the guarantees that they cover."""
    lines = []
    for command in _LISTS:
        done = subprocess.run(
            command, cwd=ROOT, env=environment(), capture_output=True, encoding="utf-8", check=False
        )
        if done.returncode:
            sys.exit(f"{done.stdout[-4000:]}{done.stderr[-4000:]}\nThe slow tests could not be listed.")
        lines += done.stdout.splitlines()
    return selection.listed_tests(lines)


def cost(tests: Set[str], times: selection.Times) -> tuple[float, set[str]]:
    """Return the CPU seconds of `.ci/run` with these slow tests, and the test functions that have no recorded time."""
    seconds = {entry: entry_s for suite in times.values() for entry, entry_s in suite.items()}
    entries = {test if test in seconds else selection.function_of(test) for test in tests}
    entries |= {entry for entry in seconds if entry.endswith(" ci")}  # a check's time outside its tests
    return RESERVED_S + sum(seconds.get(entry, 0.0) for entry in entries), entries - seconds.keys()


def problems(tests: Set[str], left_out: Set[str], times: selection.Times) -> Iterator[str]:
    """Yield a message for each rule that the selection breaks. `tests` are all slow tests."""
    list_file, times_file = (path.relative_to(ROOT) for path in (selection.LEFT_OUT, selection.TIMES))
    for name in sorted(left_out - tests):
        if cases := sorted(test for test in tests if selection.function_of(test) == name):
            yield f"{list_file} must name each case of a function, such as {cases[0]}, instead of: {name}"
        else:
            yield f"{list_file} names a slow test that does not exist. Correct or remove the line: {name}"
    total_s, unmeasured = cost(tests - left_out, times)
    if total_s > BUDGET_S:
        yield (
            f"CI needs {total_s:,.0f} s of CPU time, and its budget is {BUDGET_S:,} s. "
            f"Make a test cheaper, or copy names from {times_file} to {list_file}."
        )
    if len(unmeasured) > MOST_UNMEASURED:
        yield (
            f"{len(unmeasured)} slow test functions have no recorded time, and at most {MOST_UNMEASURED} may lack it. "
            "Run `python -m tools.measure_tests --new`:\n  " + "\n  ".join(sorted(unmeasured))
        )


def lost_coverage(marks: selection.Marks, left_out: Set[str], guarantees: Set[str]) -> Iterator[str]:
    """Yield a message for each test that CI must run but does not, and for each guarantee without a marked test."""
    list_file, guarantees_file = (
        path.relative_to(ROOT) for path in (selection.LEFT_OUT, selection.GUARANTEES)
    )
    for name in sorted(left_out):
        if name.startswith("tests/released/") or " › released-" in name:
            yield f"CI runs all tests of released versions. Remove this line from {list_file}: {name}"
        elif covered := ", ".join(sorted(marks.get(name, ()))):
            yield f"CI runs all tests that cover the guarantee {covered}. Remove this line from {list_file}: {name}"
    marked = {guarantee for names in marks.values() for guarantee in names}
    for guarantee in sorted(guarantees - marked):
        yield f"No slow test covers the guarantee {guarantee} of {guarantees_file}. Restore the test or its mark."
    for guarantee in sorted(marked - guarantees):
        tests = "".join(f"\n  {name}" for name in sorted(marks) if guarantee in marks[name])
        yield f"{guarantees_file} lacks the guarantee {guarantee}. Add it, or correct the mark of:{tests}"


def main() -> int:
    """Print the cost of the selection and its problems, and return the exit code."""
    marks, left_out, times = slow_tests(), selection.left_out(), selection.read_times()
    tests = set(marks)
    total_s, unmeasured = cost(tests - left_out, times)
    print(f"CI runs {len(tests - left_out):,} of {len(tests):,} slow tests.")
    print(f"It needs {total_s:,.0f} s of CPU time, and its budget is {BUDGET_S:,} s.")
    print(f"Slow test functions without a recorded time: {len(unmeasured)}")
    found = [*problems(tests, left_out, times), *lost_coverage(marks, left_out, selection.guarantees())]
    for problem in found:
        print(f"error: {problem}")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
