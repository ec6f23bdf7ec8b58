"""Runs test suites on two cores and prints their results.

Checks whose tests have short timeouts run two at a time, the longest first. The browser tests have two workers, so
they come last and run without another such check. Servers and browsers often wait. Checks that only compute fill
those gaps: they run from the start, at a low priority.
"""

import os
import time
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import replace

from tools import docs, results, static_page
from tools.checks import Check, Suite, run_check
from tools.console import ROOT, Stop, say, show, stopping
from tools.install import build, prepare_spark
from tools.reports import Counts
from tools.steps import LOGS
from tools.summary import Summary

# The linters take a second, and their findings should not wait for the other checks.
_ORDER = ["ruff", "oxlint", "compiled", "python", "research", "check", "server", "spark", "released", "quick"]


def run(  # noqa: C901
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

    summary = Summary()
    suite_of = {check.name: suite.name for suite in suites for check in suite.checks}
    checks = [check for suite in suites for check in suite.checks]
    # A run of selected tests says nothing about the whole check.
    inputs = {check.name: "" if extra or only_failed else results.inputs(check) for check in checks}
    due = []
    for check in checks:
        last = results.last(check)
        if not again and last.inputs and last.inputs == inputs[check.name]:
            summary.add(suite_of[check.name], check.name, Counts(last.passed, 0, last.skipped), None)
        else:
            due.append(check)
    if len(due) < len(checks):
        say("Checks marked as unchanged have passed with the same inputs; --again repeats them")

    def run_and_report(check: Check, background: bool) -> None:
        log = None if aloud else LOGS / check.log_name
        arguments = [*extra, *(results.last(check).only_failed if only_failed else ())]
        started = time.monotonic()
        counts = run_check(check, arguments, log, background=background and not aloud)
        if not stopping.is_set():
            summary.add(suite_of[check.name], check.name, counts, time.monotonic() - started, log)
            if not extra:
                results.store(check, counts, inputs[check.name])

    def start(*, background: bool = False, alone: bool = False) -> list[Future[None]]:
        """Submit the checks of the suites with these flags to their thread pool."""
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
            if any(suite.needs_page for suite in suites) and not _page_builds(suites, summary):
                for suite in (suite for suite in suites if suite.needs_page):
                    for check in suite.checks:
                        inputs[check.name] = ""  # a pass would be a pass of an earlier build
                        if suite.alone:
                            results.store(check, Counts(failed=1), "")  # so that --failed runs it
                suites = [suite for suite in suites if not suite.alone]  # browser tests need the web UI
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

    summary.show_times()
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


def _rank(check: Check) -> int:
    """Return the position of a check in the starting order; unlisted tools come last."""
    tool = check.name.split(" ")[0]
    return [*_ORDER, tool].index(tool)


def _wait(running: Sequence[Future[None]]) -> None:
    for future in running:
        future.result()


def _page_builds(suites: Sequence[Suite], summary: Summary) -> bool:
    """Build what the suites need, and return whether that worked. A failure counts as a check, so other suites run."""
    started, counts = time.monotonic(), Counts(passed=1)
    try:
        build()
        if any(suite.needs_all_parts for suite in suites):
            static_page.build()
            docs.build()
    except Stop as stop:
        show(str(stop))
        counts = Counts(failed=1)
    summary.add("build", "build", counts, time.monotonic() - started)
    return not counts.failed
