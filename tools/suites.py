"""Defines the test suites: their commands, and which tests belong to `./test`, `ci`, `all` and `long`."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from tools import parts
from tools.checks import LIMIT_S, Check, Split, Suite
from tools.console import CACHE, Stop
from tools.reports import read_junit, read_playwright, read_vitest
from tools.selection import LEFT_OUT, left_out
from tools.steps import MODULES, VENV

REPORTS = CACHE / "report"

# The files that a check does not read. Changing them does not repeat the check.
_PROSE = ("docs/*", "README.md", "CHANGELOG.md", "CONTRIBUTING.md")
_BROWSER = ("frontend/*", "e2e/*")
_PYTHON = ("*.py",)

_SVELTE_CHECK = ("--tsconfig", "frontend/tsconfig.json", "--fail-on-warnings")
# What has not changed since it was found good is not looked at again; by contents, for a clone's files are all new.
_PRETTIER_CACHE = ("--cache", "--cache-strategy", "content", "--cache-location", CACHE / "prettier")
_TWO_REPORTS = ("--reporter=default", "--reporter=json")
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
    "tests/ringcast/cli/test_compile.py",
]
_RESEARCH = ["tests/ringcast/research"]

_QUICK = [
    "tests/engine/interpreted/test_event_queue.py",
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
    "tests/backend/storage/test_store.py",
]
"""Files that take seconds: engine rules, the papers' worked examples, documents and HTTP."""


def _node(tool: str, *arguments: str | Path, ignores: Sequence[str] = ()) -> Check:
    """Return a check that runs a tool from node_modules."""
    return Check(tool, [MODULES / ".bin" / tool, *arguments], ignores=ignores)


def _python(name: str, tool: str, *arguments: str, ignores: Sequence[str] = (*_PROSE, *_BROWSER)) -> Check:
    """Return a check that runs a tool from the virtual environment."""
    return Check(name, [VENV / "bin" / tool, *arguments], ignores=ignores)


def _mypy_for(platform: str) -> Check:
    """What users install, and what builds it, as on another operating system."""
    options = [f"--platform={platform}", f"--cache-dir={CACHE / f'mypy-{platform}'}"]
    return _python(f"mypy {platform}", "mypy", *options, *parts.PACKAGES, "tools/build_backend.py")


def _pytest(name: str, *arguments: str, without: Sequence[str] = (), ignores: Sequence[str] | None) -> Check:
    file_name = name.replace(" ", "-")
    report = REPORTS / f"{file_name}.xml"
    # Each check has its own cache, because pytest keeps the list of failed tests there.
    options = [f"--junit-xml={report}", f"--override-ini=cache_dir={CACHE / 'pytest' / file_name}"]
    command = ["-q", *options, *arguments, *(f"--ignore={path}" for path in without)]
    return Check(name, [VENV / "bin" / "pytest", *command], report, read_junit, ignores=ignores)


def _vitest(name: str, *arguments: str) -> Check:
    report = REPORTS / f"{name.replace(' ', '-')}.json"
    options = ["--root", "frontend", *_TWO_REPORTS, f"--outputFile.json={report}"]
    command = _node("vitest", "run", *options, *arguments).command
    return Check(name, command, report, read_vitest, ignores=(*_PROSE, "e2e/*"))


def _playwright(name: str, *arguments: str) -> Check:
    file_name = name.replace(" ", "-")
    report = REPORTS / f"{file_name}.json"
    options = [
        "--config=e2e/playwright.config.ts",
        "--reporter=list,json",
        f"--output=test-results/{file_name}",
    ]
    command = _node("playwright", "test", *options, *arguments).command
    env = {"PLAYWRIGHT_JSON_OUTPUT_FILE": str(report)}
    return Check(name, command, report, read_playwright, env, ignores=("tests/*/test_*.py",))


def _pytest_suite(
    name: str, about: str, *tests: str, without: Sequence[str] = (), ignores: Sequence[str], **flags: bool
) -> Suite:
    """A suite that is split by the marks `slow` and `left_out`. The mark `long` takes a test out of the suite."""

    def check(suffix: str, marks: str) -> list[Check]:
        return [_pytest(name + suffix, *tests, "-m", marks, without=without, ignores=ignores)]

    # A check without tests would fail, so the last check exists only if CI leaves out a test of this suite.
    has_rest = any(x.startswith(tests or "tests/") and not x.startswith(tuple(without)) for x in left_out())
    split = Split(
        check(" fast", "not long and not slow"),
        check(" ci", "not long and slow and not left_out"),
        check(" rest", "not long and slow and left_out") if has_rest else [],
    )
    return Suite(name, check("", "not long"), f"pytest: {about}", split=split, **flags)


_RUFF_FORMAT = _python("ruff format", "ruff", "format", "--check", "--output-format=concise", ".", ignores=())
_PRETTIER = _node("prettier", "--check", "--log-level", "warn", *_PRETTIER_CACHE, ".")
_MYPY, _OTHER_PLATFORMS = _python("mypy", "mypy"), [_mypy_for("win32"), _mypy_for("darwin")]
_TYPESCRIPT = [
    _node("svelte-check", *_SVELTE_CHECK, ignores=(*_PROSE, *_PYTHON)),
    _node("tsc", "--noEmit", "-p", "e2e/tsconfig.json", ignores=(*_PROSE, *_PYTHON)),
]

_SUITES = [
    Suite(
        "format",
        [_RUFF_FORMAT, _PRETTIER],
        "ruff format and prettier, without changing files",
        background=True,
        split=Split([_RUFF_FORMAT], [_PRETTIER]),
    ),
    Suite(
        "lint",
        [
            _python("ruff", "ruff", "check", "--output-format=concise", ".", ignores=()),
            _node("oxlint", "--deny-warnings", "--format=unix", "frontend", "e2e"),
        ],
        "ruff and oxlint",
    ),
    Suite(
        "types",
        [_MYPY, *_OTHER_PLATFORMS, *_TYPESCRIPT],
        "mypy (also for Windows and macOS), svelte-check and tsc, in strict mode",
        background=True,
        split=Split([_MYPY, *_TYPESCRIPT], _OTHER_PLATFORMS),
    ),
    Suite(
        "layers",
        [_python("import-linter", "lint-imports", "--no-logo")],
        "import-linter: which packages may import which",
    ),
    Suite(
        "browsers",
        [Check("browsers", ["node", "frontend/baseline/check.ts"], ignores=(*_PROSE, *_PYTHON))],
        "whether the oldest supported browsers have every feature that the web UI uses",
        needs_page=True,
    ),
    Suite(
        "budget",
        [_python("ci budget", "python", "-m", "tools.ci_budget", ignores=())],
        "whether the recorded times of CI's slow tests fit the budget",
        background=True,
    ),
    Suite(
        "unit",
        [_vitest("vitest")],
        "vitest: the web UI without a browser",
        split=Split(
            [_vitest("vitest fast", "--exclude=**/*.slow.test.ts")],
            [_vitest("vitest ci", ".slow.test.ts")],
        ),
    ),
    _pytest_suite(
        "python",
        "the engine, the networks and the tools",
        without=[_SERVER, _SPARK, _CHECK, _LONG, _RELEASED, *_COMPILED],
        ignores=(),
        background=True,
    ),
    _pytest_suite(
        "server",
        "the server and the command line",
        _SERVER,
        without=[*_COMPILED, *_RESEARCH],
        ignores=("e2e/*",),
        needs_page=True,
        needs_all_parts=True,
    ),
    _pytest_suite(
        "released",
        "documented names and programs, and the data of earlier releases",
        _RELEASED,
        ignores=("e2e/*",),
        needs_page=True,
        needs_all_parts=True,
    ),
    _pytest_suite(
        "check",
        "the checker, and a sample of its cases for every protocol",
        _CHECK,
        ignores=(*_PROSE, *_BROWSER),
        background=True,
    ),
    _pytest_suite(
        "compiled", "the compiled engine", *_COMPILED, ignores=(*_PROSE, *_BROWSER), background=True
    ),
    _pytest_suite(
        "research", "figures, studies and benchmarks", *_RESEARCH, ignores=("e2e/*",), background=True
    ),
    _pytest_suite(
        "spark", "sweeps on Spark, also on a small cluster", _SPARK, ignores=_BROWSER, needs_spark=True
    ),
    Suite(
        "e2e",
        [_playwright("playwright")],
        "Playwright: a real browser with the real server",
        needs_page=True,
        needs_all_parts=True,
        needs_spark=True,
        alone=True,
        split=Split(
            [_playwright("playwright fast", "--grep-invert=@slow")],
            [_playwright("playwright ci", "--grep=@slow", f"--test-list-invert={LEFT_OUT}")],
            [_playwright("playwright rest", "--grep=@slow", f"--test-list={LEFT_OUT}")],
        ),
    ),
]
SUITES = {suite.name: suite for suite in _SUITES}


def _fast(suite: Suite) -> Suite:
    """Reduce a suite to its fast tests. They need only the web UI, and start Spark too seldom to repay preparing it."""
    checks = suite.split.fast if suite.split else suite.checks
    return replace(suite, checks=checks, needs_all_parts=False, needs_spark=False)


_FAST = [_fast(suite) for suite in SUITES.values()]
_CI = [*_FAST, *(replace(suite, checks=suite.split.ci) for suite in SUITES.values() if suite.split)]
_ALL = [*_CI, *(replace(suite, checks=suite.split.rest) for suite in SUITES.values() if suite.split)]

SUITES["quick"] = Suite(
    "quick",
    [
        *(check for name in ("format", "lint", "types", "layers", "unit") for check in SUITES[name].checks),
        _pytest("quick", *_QUICK, ignores=()),
    ],
    "format, lint, types, layers, unit and some of pytest",
)
# These tests depend on package registries and on chance, so their result is never reused.
SUITES["long"] = Suite(
    "long",
    [replace(_pytest("long", "-m", "long", ignores=None), limit_s=10 * LIMIT_S)],
    "pytest: tests that take hours, need system packages, or repeat other tests with more data",
    needs_page=True,
    needs_all_parts=True,
)


def select(names: Sequence[str]) -> list[Suite]:
    """The suites for the names on the command line, with each check once. Raises Stop."""
    groups = {name: [suite] for name, suite in SUITES.items()} | {"ci": _CI, "all": _ALL}
    for name in names:
        if name not in groups:
            raise Stop(f"there is no suite {name!r}; allowed are {', '.join(groups)}")
    selected: list[Suite] = []
    for suite in [suite for name in names for suite in groups[name]] or _FAST:
        known = [check for earlier in selected for check in earlier.checks]
        if checks := [check for check in suite.checks if check not in known]:
            selected.append(replace(suite, checks=checks))
    return selected
