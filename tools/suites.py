"""The test suites: what they run, how their results are counted, and in which order.

A suite is one or more checks. A check is a command: one that writes a report is counted by its tests, any
other counts as one. Checks whose tests have short timeouts run two at a time, the longest first. The browser tests
have two workers, so they come last, without another of these. Servers and browsers often wait. Checks that only
compute use those gaps: they run beside all this from the start, at a low priority. They also run the longest first,
so the short ones keep both cores busy at the end.
"""

from __future__ import annotations

import os
import threading
import time
import xml.etree.ElementTree as ElementTree
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from tools import docs, parts, static_page
from tools.console import CACHE, ROOT, Stop, cpu_s, run_logged, say, show, stopping
from tools.install import build, prepare_spark
from tools.reports import Counts, read_junit, read_playwright, read_vitest
from tools.steps import COMPILED, LOGS, MODULES, VENV, environment

REPORTS = CACHE / "report"

# No suite should come near this; it is there so that a hang ends as a failure with a log.
LIMIT_S = 3000.0

SLOWEST, SLOW_S = 10, 1.0
"""So many checks and tests are named at the end, if they took at least so long."""

_SETTINGS = {
    "RINGCAST_CACHE": str(COMPILED),
    "OPENBLAS_NUM_THREADS": "1",  # its threads spin in every process that imports numpy
    "NUMBA_DISABLE_ERROR_MESSAGE_HIGHLIGHTING": "1",  # numba colours even the errors that it catches itself
}


@dataclass(frozen=True)
class Check:
    """One command; `report` and `reader` where it tells about single tests."""

    name: str
    command: Sequence[str | Path]
    report: Path | None = None
    reader: Callable[[Path], Counts] | None = None
    env: dict[str, str] = field(default_factory=dict)
    limit_s: float | None = None  # instead of LIMIT_S


@dataclass(frozen=True)
class Suite:
    """A name for the command line and what belongs to it."""

    about: str
    checks: Sequence[Check]
    needs_page: bool = False
    needs_spark: bool = False
    alone: bool = False
    background: bool = False  # none of its tests waits for anything with a short timeout


def _node(name: str) -> Path:
    return MODULES / ".bin" / name


def _python(name: str) -> Path:
    return VENV / "bin" / name


_SVELTE_CHECK = ("--tsconfig", "frontend/tsconfig.json", "--fail-on-warnings")
# What has not changed since it was found good is not looked at again; by contents, for a clone's files are all new.
_PRETTIER_CACHE = ("--cache", "--cache-strategy", "content", "--cache-location", CACHE / "prettier")
_TWO_REPORTS = ("--reporter=default", "--reporter=json")
_VITEST, _PLAYWRIGHT = REPORTS / "unit.json", REPORTS / "e2e.json"
_SERVER, _SPARK, _CHECK, _LONG = "tests/backend", "tests/spark_batch", "tests/engine/check", "tests/long"
_RELEASED = "tests/released"
_COMPILED = [
    "tests/engine/compiled",
    "tests/engine/commands/test_add_link.py",
    "tests/engine/run/test_batch.py",
    "tests/engine/kernels/test_kernels.py",
    "tests/engine/mobility/test_moving.py",
    "tests/engine/mobility/test_moving_clients.py",
    "tests/engine/protocols/test_spine.py",
    "tests/engine/run/test_worst_start.py",
    "tests/backend/cli/test_compile.py",
]
_RESEARCH = ["tests/backend/research"]
_LONGEST_FIRST = ["compiled", "pytest", "research", "check", "server", "spark", "released", "quick"]

_QUICK = [
    "tests/engine/core/test_event_queue.py",
    "tests/engine/protocols/test_locality.py",
    "tests/engine/run/test_minimal.py",
    "tests/engine/layers/test_neighbourhood.py",
    "tests/engine/test_registry.py",
    "tests/engine/core/test_rng.py",
    "tests/engine/protocols/test_worked_examples.py",
    "tests/engine/scenario/test_scenario.py",
    "tests/engine/scenario/test_share.py",
    "tests/backend/http/test_addresses.py",
    "tests/backend/http/test_http.py",
    "tests/backend/test_protocols.py",
    "tests/backend/test_settings.py",
    "tests/backend/test_store.py",
]
"""Files that take seconds: engine rules, the papers' worked examples, documents and HTTP."""


def _pytest(name: str, *tests: str, without: Sequence[str] = ()) -> Check:
    report = REPORTS / f"{name}.xml"
    options = [f"--junit-xml={report}", *tests, *(f"--ignore={path}" for path in without)]
    return Check(name, [_python("pytest"), "-q", *options], report, read_junit)


def _mypy_for(platform: str) -> Check:
    """What users install, and what builds it, as on another operating system."""
    options = [f"--platform={platform}", f"--cache-dir={CACHE / f'mypy-{platform}'}"]
    return Check(f"mypy {platform}", [_python("mypy"), *options, *parts.PACKAGES, "tools/build_backend.py"])


SUITES = {
    "format": Suite(
        "ruff format and prettier, without changing files",
        [
            Check("ruff format", [_python("ruff"), "format", "--check", "--output-format=concise", "."]),
            Check("prettier", [_node("prettier"), "--check", "--log-level", "warn", *_PRETTIER_CACHE, "."]),
        ],
        background=True,
    ),
    "lint": Suite(
        "ruff and oxlint",
        [
            Check("ruff", [_python("ruff"), "check", "--output-format=concise", "."]),
            Check("oxlint", [_node("oxlint"), "--deny-warnings", "--format=unix", "frontend", "e2e"]),
        ],
    ),
    "types": Suite(
        "mypy (also for Windows and macOS), svelte-check and tsc, in strict mode",
        [
            Check("mypy", [_python("mypy")]),
            _mypy_for("win32"),
            _mypy_for("darwin"),
            Check("svelte-check", [_node("svelte-check"), *_SVELTE_CHECK]),
            Check("tsc", [_node("tsc"), "--noEmit", "-p", "e2e/tsconfig.json"]),
        ],
        background=True,
    ),
    "layers": Suite(
        "import-linter: which packages may import which",
        [Check("import-linter", [_python("lint-imports"), "--no-logo"])],
    ),
    "unit": Suite(
        "vitest: the page without a browser",
        [
            Check(
                "vitest",
                [_node("vitest"), "run", "--root", "frontend", *_TWO_REPORTS, f"--outputFile.json={_VITEST}"],
                _VITEST,
                read_vitest,
            )
        ],
    ),
    "python": Suite(
        "pytest: the engine, the networks and the tools",
        [_pytest("pytest", without=[_SERVER, _SPARK, _CHECK, _LONG, _RELEASED, *_COMPILED])],
        background=True,
    ),
    "server": Suite(
        "pytest: the server and the command line",
        [_pytest("server", _SERVER, without=[*_COMPILED, *_RESEARCH])],
        needs_page=True,
    ),
    "released": Suite(
        "pytest: names, flags, routes and data of earlier releases",
        [_pytest("released", _RELEASED)],
        needs_page=True,
    ),
    "check": Suite(
        "pytest: the checker, and a sample of its cases for every protocol",
        [_pytest("check", _CHECK)],
        background=True,
    ),
    "compiled": Suite(
        "pytest: the compiled engine",
        [_pytest("compiled", *_COMPILED)],
        background=True,
    ),
    "research": Suite(
        "pytest: figures, studies and benchmarks",
        [_pytest("research", *_RESEARCH)],
        background=True,
    ),
    "spark": Suite(
        "pytest: sweeps on Spark, also on a small cluster",
        [_pytest("spark", _SPARK)],
        needs_spark=True,
    ),
    "e2e": Suite(
        "Playwright: a real browser with the real server",
        [
            Check(
                "playwright",
                [_node("playwright"), "test", "--config", "e2e/playwright.config.ts", "--reporter=list,json"],
                _PLAYWRIGHT,
                read_playwright,
                {"PLAYWRIGHT_JSON_OUTPUT_FILE": str(_PLAYWRIGHT)},
            )
        ],
        needs_page=True,
        needs_spark=True,
        alone=True,
    ),
}

QUICK = ("format", "lint", "types", "layers", "unit")
"""The suites that `quick` contains, besides the pytest files of _QUICK."""
SUITES["quick"] = Suite(
    "format, lint, types, layers, unit and some of pytest, in a minute",
    [*(check for name in QUICK for check in SUITES[name].checks), _pytest("quick", *_QUICK)],
)
SUITES["long"] = Suite(
    "pytest: checks that take long or need system packages",
    [replace(_pytest("long", _LONG), limit_s=6 * LIMIT_S)],
    needs_page=True,
)
ALL = [name for name in SUITES if name not in ("quick", "long")]


def run(names: Sequence[str], extra: Sequence[str]) -> int:
    """Run suites, print what failed and one closing line; return 0 if all is well.

    `extra` goes to the command of a suite that has only one, whose output is then shown as it comes.
    """
    total, bad, noting = Counts(), [], threading.Lock()
    check_times: list[tuple[float, str]] = []
    aloud = sum(len(SUITES[name].checks) for name in names) == 1
    if extra and not aloud:
        raise Stop("arguments after -- need exactly one suite, which runs a single command")

    def note(check: Check, counts: Counts, seconds: float, log: Path | None) -> None:
        verdict = "FAIL" if counts.failed else "ok"
        with noting:
            total.add(counts)
            cpu = f"  ({cpu_s[check.name]:.0f} s of CPU)" if check.name in cpu_s else ""
            check_times.append((seconds, check.name + cpu))
            if counts.failed:
                bad.append(check.name)
            if log and counts.failed:
                show(_excerpt(log))
            say(f"{verdict:4} {check.name:13} {seconds:6.1f} s   {counts}")

    def run_and_note(check: Check, background: bool) -> None:
        result = _run_check(check, extra, aloud, background and not aloud)
        if not stopping.is_set():
            note(check, *result)

    def start(*, background: bool = False, alone: bool = False) -> list[Future[None]]:
        chosen = [s for s in suites if (s.background, s.alone) == (background, alone)]
        checks = sorted((check for suite in chosen for check in suite.checks), key=_rank)
        return [(low if background else normal).submit(run_and_note, check, background) for check in checks]

    suites, workers = [SUITES[name] for name in names], min(2, os.cpu_count() or 1)
    with ThreadPoolExecutor(workers) as normal, ThreadPoolExecutor(workers) as low:
        try:
            computing = start(background=True)
            if any(suite.needs_page for suite in suites) and not _page_builds(note):
                suites = [SUITES[name] for name in names if name != "e2e"]
            if any(suite.needs_spark for suite in suites):
                prepare_spark()
            _wait(start())
            _wait(start(alone=True))
            _wait(computing)
        except BaseException:
            stopping.set()
            for pool in (normal, low):
                pool.shutdown(wait=False, cancel_futures=True)
            raise

    if not aloud:
        _show_slowest("checks", check_times)
    _show_slowest("tests", total.times)
    if bad:
        logs = "" if aloud else f"; see above, or {LOGS.relative_to(ROOT)}"
        say(f"Failed: {', '.join(bad)}{logs}")
    show(str(total))
    return 1 if total.failed else 0


def _show_slowest(what: str, times: Sequence[tuple[float, str]]) -> None:
    if slowest := sorted((entry for entry in times if entry[0] >= SLOW_S), reverse=True)[:SLOWEST]:
        show(
            "\n".join([f"Slowest {what}:", *(f"{seconds:8.1f} s  {name[:110]}" for seconds, name in slowest)])
        )


def _rank(check: Check) -> int:
    return [*_LONGEST_FIRST, check.name].index(check.name)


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


def _page_builds(note: Callable[[Check, Counts, float, Path | None], None]) -> bool:
    """Build both pages and the documentation as a check: a broken build must not keep the other suites from running."""
    started = time.monotonic()
    check = Check("build", [])
    try:
        build()
        static_page.build()
        docs.build()
    except Stop as stop:
        show(str(stop))
        note(check, Counts(failed=1), time.monotonic() - started, None)
        return False
    note(check, Counts(passed=1), time.monotonic() - started, None)
    return True


def _run_check(
    check: Check, extra: Sequence[str], aloud: bool, background: bool
) -> tuple[Counts, float, Path | None]:
    """Run one check; the log is None where it was shown already."""
    log = LOGS / f"{check.name.replace(' ', '-')}.log"
    if check.report:
        check.report.parent.mkdir(parents=True, exist_ok=True)
        check.report.unlink(missing_ok=True)
    # A setting of the user's own server would make it another program than the one under test.
    kept = {name: value for name, value in environment().items() if not name.startswith("RINGCAST_")}
    env = kept | _SETTINGS
    started = time.monotonic()
    command = [*check.command, *extra]
    code = run_logged(
        check.name,
        command,
        None if aloud else log,
        env | check.env,
        limit_s=check.limit_s or LIMIT_S,
        background=background,
    )
    seconds = time.monotonic() - started
    counts = Counts()
    if check.reader and check.report:
        # A crash may leave no report, or half of one.
        with suppress(OSError, ValueError, LookupError, ElementTree.ParseError):
            counts = check.reader(check.report)
    elif code == 0:
        counts = Counts(passed=1)
    # Whatever the report says: a command that failed has failed, and a suite that tested nothing as well.
    if not counts.failed and (code or not counts.passed):
        counts.failed = 1
    return counts, seconds, None if aloud else log
