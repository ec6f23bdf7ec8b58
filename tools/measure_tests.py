"""Measures the CPU time of the slow tests: `python -m tools.measure_tests [--new] [SUITE ...]`.

Each tool runs one test at a time, and prints a line when the test has ended. The test is charged with the CPU time that
all processes of the tool have used since the previous line, including servers, browsers and Java.

A shared set-up is charged to the first test that needs it. CI has to pay for that set-up whichever tests it leaves out,
so CI's selection is measured first, and without any compiled code. After leaving such a test out, measure its suite again.

`--new` measures only functions without a recorded time, not new cases of a known function. The tool needs Linux.
The budget refers to an AMD EPYC, and nothing corrects for another processor. On a slower one, use only `--new`.
"""

import ctypes
import os
import re
import sys
import tempfile
import threading
from collections import defaultdict
from collections.abc import Mapping, Sequence, Set
from concurrent.futures import ProcessPoolExecutor, as_completed
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from subprocess import DEVNULL, PIPE, STDOUT, Popen

import psutil

from engine.argument_parser import Parser
from tools import docs, install, selection, static_page
from tools.checks import Check, environment_of
from tools.ci_budget import cost, slow_tests
from tools.console import ROOT, Stop, say
from tools.reports import read_vitest
from tools.steps import LOGS
from tools.suites import SUITES

OWN_ENTRY_S = 1.0
"""Cheaper cases of a test function share one entry, which keeps the file short."""

_PR_SET_CHILD_SUBREAPER = 36
_NO_TESTS = 5  # an exit code of pytest
_LINE_PER_TEST = {
    "pytest": ["-vv", "-rN", "-o", "console_output_style=classic"],
    "playwright": ["--workers=1"],
}
_END_OF_START_UP = ("collecting ... collected ", "collected ", "Running ")


def measure(check: Check, log: Path, compiled: str) -> tuple[dict[str, float], int]:
    """Run a check, and return the CPU seconds of its tests and its exit code. Linux only.

    The time outside the tests, such as collecting them, has the check's name. This takes over all child processes, so
    call it in a process of its own.
    """
    # A process whose parent ends becomes a child of this process, so its CPU time still counts.
    ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    command = [*check.command, *_LINE_PER_TEST.get(Path(check.command[0]).name, [])]
    env = environment_of(check) | {"RINGCAST_CACHE": compiled}
    seconds, charged_s, codes = defaultdict[str, float](float), _cpu_s(), dict[int, int]()

    def charge(entry: str) -> None:
        nonlocal charged_s
        used_s = max(charged_s, _cpu_s())  # a process that ends during the sum is counted by the next sum
        seconds[entry] += used_s - charged_s
        charged_s = used_s

    def collect_exit_codes() -> None:
        with suppress(ChildProcessError):
            while True:
                pid, status = os.wait()
                codes[pid] = os.waitstatus_to_exitcode(status)

    with log.open("w", encoding="utf-8", buffering=1) as out:
        tool = Popen(
            command,
            cwd=ROOT,
            env=env,
            stdin=DEVNULL,
            stdout=PIPE,
            stderr=STDOUT,
            encoding="utf-8",
            errors="replace",
        )
        collector = threading.Thread(target=collect_exit_codes)
        collector.start()
        for line in tool.stdout or ():
            out.write(line)
            if test := selection.named_test(line):
                charge(test)
            elif line.startswith(_END_OF_START_UP):
                charge(check.name)
    collector.join()
    charge(check.name)
    tool.returncode = codes[tool.pid]
    return dict(seconds), tool.returncode


def _cpu_s() -> float:
    """Return the CPU seconds of all descendants of this process, including those that have ended."""
    own = psutil.Process()
    total = sum(own.cpu_times()[2:4])
    for process in own.children(recursive=True):
        with suppress(psutil.NoSuchProcess):
            total += sum(process.cpu_times()[:4])
    return total


def _listed_name(reported: str, listed: Set[str]) -> str:
    """Return the name under which a test is listed. Playwright's reports append the tags that a title lacks."""
    while reported not in listed and " @" in reported:
        reported = reported.rpartition(" @")[0]
    return reported


def entries(seconds: Mapping[str, float], listed: Set[str], left_out: Set[str]) -> dict[str, float]:
    """Add up the cheap cases of each test function. A case that CI leaves out keeps its own entry.

    `listed` has the names of all slow tests.
    """
    sums = defaultdict[str, float](float)
    for reported, test_s in seconds.items():
        test = _listed_name(reported, listed)
        sums[test if test_s >= OWN_ENTRY_S or test in left_out else selection.function_of(test)] += test_s
    return sums


def _only(check: Check, functions: Set[str]) -> Check | None:
    """Restrict a check to these test functions. It may also run tests with similar names.

    The result is None for vitest, whose tests have only one time together.
    """
    if check.reader is read_vitest:
        return None
    if Path(check.command[0]).name == "pytest":
        names = sorted(x.rpartition("::")[2] for x in functions if x.startswith("tests/"))
        return replace(check, command=[*check.command, "-k", " or ".join(names) or "no_test"])
    titles = sorted(re.escape(x.rpartition(" › ")[2]) for x in functions if x.startswith("["))
    return replace(
        check, command=[*check.command, "--pass-with-no-tests", "--grep", "|".join(titles) or "^$"]
    )


def main(argv: Sequence[str]) -> int:
    """Measure the named suites, or all suites, and replace their recorded times."""
    checks = {s.name: s.split for s in SUITES.values() if s.split and s.split.ci[0].report}
    parser = Parser(prog="python -m tools.measure_tests", description=main.__doc__)
    parser.add_argument("suite", nargs="*", help=", ".join(checks))
    parser.add_argument("--new", action="store_true", help="add only the tests that have no recorded time")
    args = parser.parse_args(argv)
    names = args.suite or list(reversed(checks))  # the browser tests take longest
    if unknown := set(names) - set(checks):
        parser.error(f"{', '.join(sorted(unknown))}: the suites with slow tests are {', '.join(checks)}")
    install.install(tools=True)
    for build in (install.build, static_page.build, docs.build):
        build()
    listed, left_out, failed = set(slow_tests()), selection.left_out(), set()
    recorded = selection.read_times()
    unmeasured = cost(listed - left_out, recorded)[1]
    jobs = [(name, check) for name in names for check in checks[name].ci]
    if args.new:
        jobs = [(name, only) for name, check in jobs if (only := _only(check, unmeasured))]
    else:
        jobs += [(name, check) for name in names for check in checks[name].rest]
    seconds: selection.Times = {name: {} for name in names}
    with tempfile.TemporaryDirectory() as compiled, ProcessPoolExecutor(2, max_tasks_per_child=1) as pool:
        running = {
            pool.submit(measure, check, LOGS / check.log_name, compiled): (name, check)
            for name, check in jobs
        }
        for future in as_completed(running):
            (name, check), (measured, code) = running[future], future.result()
            if args.new:
                measured = {
                    x: s
                    for x, s in measured.items()
                    if selection.function_of(_listed_name(x, listed)) in unmeasured
                }
                code = 0 if code == _NO_TESTS else code
            say(f"{'FAIL' if code else 'ok':4} {check.name:15} {sum(measured.values()):7.1f} s of CPU")
            seconds[name] |= measured
            if code:
                failed.add(name)
    # A test that fails ends early, so its time would be too low.
    passed = {name: entries(seconds[name], listed, left_out) for name in names if name not in failed}
    if args.new:
        passed = {name: found | recorded.get(name, {}) for name, found in passed.items()}
    selection.write_times(recorded | passed)
    if failed:
        raise Stop(
            f"these suites failed, and keep their earlier times: {', '.join(sorted(failed))}; see {LOGS}"
        )
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Stop as stop:
        sys.exit(f"error: {stop}")
