"""Runs test suites on two cores and prints their results.

Checks whose tests have short timeouts run two at a time, the longest first. The browser tests have two workers, so
they come last and run without another such check. Servers and browsers often wait. Checks that only compute fill
those gaps: they run from the start, at a low priority.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

from tools import docs, results, static_page
from tools.checks import Check, Suite, run_check
from tools.console import ROOT, Stop, cpu_s, say, show, stopping
from tools.install import build, prepare_spark
from tools.reports import Counts
from tools.steps import LOGS

SLOWEST, SLOW_S = 10, 1.0
"""So many checks and tests are named at the end, if they took at least so long."""

# The linters take a second, and their findings should not wait for the other checks.
_ORDER = ["ruff", "oxlint", "compiled", "pytest", "research", "check", "server", "spark", "released", "quick"]


class _Summary:
    """Prints each result as it arrives, and the totals at the end."""

    def __init__(self) -> None:
        self.total = Counts()
        self.failed: list[str] = []
        self.times: list[tuple[float, str]] = []
        self._lock = threading.Lock()

    def add(self, name: str, counts: Counts, seconds: float | None, log: Path | None = None) -> None:
        """`seconds` is None for a remembered result."""
        with self._lock:
            self.total.add(counts)
            if counts.failed:
                self.failed.append(name)
                if log:
                    show(_excerpt(log))
            if seconds is not None:
                self.times.append(
                    (seconds, name + (f"  ({cpu_s[name]:.0f} s of CPU)" if name in cpu_s else ""))
                )
            duration = "unchanged" if seconds is None else f"{seconds:.1f} s"
            say(f"{'FAIL' if counts.failed else 'ok':4} {name:15} {duration:>9}   {counts}")


def run(
    suites: Sequence[Suite], extra: Sequence[str] = (), *, again: bool = False, only_failed: bool = False
) -> int:
    """Run suites, print the failures and one closing line, and return 0 if everything passed.

    `extra` goes to the command of a single check. `again` also repeats checks whose inputs have not changed.
    `only_failed` repeats only the tests that failed in the last run of their check.
    """
    if only_failed:
        suites = _keep(suites, [c for suite in suites for c in suite.checks if results.last(c).failed])
        if not suites:
            say("No check failed in its last run")
    aloud = sum(len(suite.checks) for suite in suites) == 1
    if extra and not aloud:
        raise Stop("arguments after -- need exactly one suite, which runs a single command")

    summary = _Summary()
    checks = [check for suite in suites for check in suite.checks]
    # A run of selected tests says nothing about the whole check.
    inputs = {check.name: "" if extra or only_failed else results.inputs(check) for check in checks}
    due = []
    for check in checks:
        last = results.last(check)
        if not again and last.inputs and last.inputs == inputs[check.name]:
            summary.add(check.name, Counts(last.passed, 0, last.skipped), None)
        else:
            due.append(check)
    if len(due) < len(checks):
        say("Checks marked as unchanged have passed with the same inputs; --again repeats them")

    def run_and_report(check: Check, background: bool) -> None:
        log = None if aloud else LOGS / f"{check.name.replace(' ', '-')}.log"
        arguments = [*extra, *(results.last(check).only_failed if only_failed else ())]
        started = time.monotonic()
        counts = run_check(check, arguments, log, background=background and not aloud)
        if not stopping.is_set():
            summary.add(check.name, counts, time.monotonic() - started, log)
            if not extra:
                results.store(check, counts, inputs[check.name])

    def start(*, background: bool = False, alone: bool = False) -> list[Future[None]]:
        chosen = [s for s in suites if (s.background, s.alone) == (background, alone)]
        ordered = sorted((check for suite in chosen for check in suite.checks), key=_rank)
        pool = low if background else single if alone else normal
        return [pool.submit(run_and_report, check, background) for check in ordered]

    suites, workers = _keep(suites, due), min(2, os.cpu_count() or 1)
    with (
        ThreadPoolExecutor(workers) as normal,
        ThreadPoolExecutor(workers) as low,
        ThreadPoolExecutor(1) as single,
    ):
        try:
            computing = start(background=True)
            if any(suite.needs_page for suite in suites) and not _page_builds(summary):
                for suite in (suite for suite in suites if suite.needs_page):
                    for check in suite.checks:
                        inputs[check.name] = ""  # a pass would be a pass of an earlier build
                        if suite.alone:
                            results.store(check, Counts(failed=1), "")  # so that --failed runs it
                suites = [suite for suite in suites if not suite.alone]  # browser tests need the page
            if any(suite.needs_spark for suite in suites):
                prepare_spark()
            _wait(start())
            _wait(start(alone=True))
            _wait(computing)
        except BaseException:
            stopping.set()
            for pool in (normal, low, single):
                pool.shutdown(wait=False, cancel_futures=True)
            raise

    if not aloud:
        _show_slowest("checks", summary.times)
    _show_slowest("tests", summary.total.times)
    if summary.failed:
        logs = "" if aloud else f"; see above, or {LOGS.relative_to(ROOT)}"
        say(f"Failed: {', '.join(summary.failed)}{logs}")
        if not extra and summary.failed != ["build"]:
            say("./test --failed repeats only the failures")
    show(str(summary.total))
    return 1 if summary.total.failed else 0


def _keep(suites: Sequence[Suite], checks: Sequence[Check]) -> list[Suite]:
    """The suites, reduced to these checks."""
    reduced = (replace(suite, checks=[c for c in suite.checks if c in checks]) for suite in suites)
    return [suite for suite in reduced if suite.checks]


def _show_slowest(what: str, times: Sequence[tuple[float, str]]) -> None:
    if slowest := sorted((entry for entry in times if entry[0] >= SLOW_S), reverse=True)[:SLOWEST]:
        show(
            "\n".join([f"Slowest {what}:", *(f"{seconds:8.1f} s  {name[:110]}" for seconds, name in slowest)])
        )


def _rank(check: Check) -> int:
    tool = check.name.split(" ")[0]
    return [*_ORDER, tool].index(tool)


def _wait(running: Sequence[Future[None]]) -> None:
    for future in running:
        future.result()


def _excerpt(log: Path) -> str:
    """A log, without its middle if it is long."""
    lines = log.read_text(errors="replace").rstrip().splitlines()
    if len(lines) > 240:
        left_out = f"  … {len(lines) - 240} lines more in {log.relative_to(ROOT)} …"
        lines = [*lines[:80], left_out, *lines[-160:]]
    return "\n".join(lines)


def _page_builds(summary: _Summary) -> bool:
    """Build both pages and the documentation as a check: a broken build must not keep the other suites from running."""
    started, counts = time.monotonic(), Counts(passed=1)
    try:
        build()
        static_page.build()
        docs.build()
    except Stop as stop:
        show(str(stop))
        counts = Counts(failed=1)
    summary.add("build", counts, time.monotonic() - started)
    return not counts.failed
