"""Implements ./test: it sets up the clone, and calls the linters, the type checkers and the test runners."""

import shlex
from collections.abc import Callable
from threading import Thread

from engine.argument_parser import Parser
from tools import docs, install, parts, static_page
from tools.console import run_logged, say
from tools.steps import COMPILED, LOGS, environment

DESCRIPTION = """Install and build what is missing, and run a group of checks. A failure does not stop the others.
To select tests, call pytest, Vitest or Playwright directly; CONTRIBUTING.md has examples."""

INSTALLED = " ".join([*parts.PACKAGES, "tools/build_backend.py"])
"""What users install, and what builds it. It must also work on Windows and macOS."""

# Each test runner fails if it finds no test.
TESTS = {
    "fast": {
        "pytest": "pytest -q -n 2 --dist loadfile -m 'not slow and not long'",
        "Playwright": "playwright test -c e2e --grep-invert '@slow|@long'",
    },
    "slow": {
        # A third worker would starve the processes that the server starts with the lowest priority.
        "pytest": "pytest -q -n 2 --dist loadfile -m 'slow and not long' --durations 10",
        "Playwright": "playwright test -c e2e --grep @slow --grep-invert @long",
    },
    "long": {
        "pytest": "pytest -q -ra -m long",  # in one process: some tests need both cores, or install system packages
        "Playwright": "playwright test -c e2e --grep @long",
    },
}
# Most of these use only one core, so they run beside the tests above instead of before them.
BESIDE = {
    "fast": {
        "ruff format": "ruff format --check .",
        "ruff": "ruff check .",
        "oxlint": "oxlint --deny-warnings frontend e2e",
        "import contracts": "lint-imports --no-logo",
        "mypy": "mypy",
        "svelte-check": "svelte-check --tsconfig frontend/tsconfig.json --fail-on-warnings",
        "tsc": "tsc --noEmit -p e2e",
        "browser baseline": "node frontend/baseline/check.ts",
        "Vitest": "vitest run --root frontend --exclude '**/*.slow.test.ts'",
    },
    "slow": {
        "prettier": "prettier --check --log-level warn --cache .",
        "mypy for Windows": f"mypy --platform win32 --cache-dir .cache/mypy-win32 {INSTALLED}",
        "mypy for macOS": f"mypy --platform darwin --cache-dir .cache/mypy-darwin {INSTALLED}",
        "Vitest": "vitest run --root frontend .slow.test.ts",
    },
    "long": {},
}

SETTINGS = {
    "RINGCAST_CACHE": str(COMPILED),
    "OPENBLAS_NUM_THREADS": "1",  # its threads spin in every process that imports numpy
    "NUMBA_DISABLE_ERROR_MESSAGE_HIGHLIGHTING": "1",  # numba colours even the errors that it catches itself
}
NOT_INHERITED = ("RINGCAST_", "FORCE_COLOR", "PY_COLORS", "COLUMNS", "LINES")
"""These variables would make the program under test behave differently, or change the text that it prints."""


def main(*argv: str) -> int:
    """Run the checks of one group, and return the exit code."""
    parser = Parser(prog="./test", description=DESCRIPTION)
    parser.add_argument("group", nargs="?", choices=TESTS, default="fast", help="the default is fast")
    group = parser.parse_args(argv).group
    set_up(all_parts=False)
    return run(TESTS[group], BESIDE[group], None if group == "fast" else _build_other_parts)


def set_up(*, all_parts: bool = True) -> None:
    """Install the tools and build the web UI. The slow and long tests need `all_parts`."""
    install.install(tools=True)
    install.build()
    if all_parts:
        _build_other_parts()


def _build_other_parts() -> None:
    static_page.build()
    docs.build()
    install.prepare_spark()


def run(tests: dict[str, str], beside: dict[str, str], prepare: Callable[[], None] | None = None) -> int:
    """Run two sequences of commands at the same time, name those that failed, and return 0 if all of them passed.

    `prepare` builds what only `tests` need. It uses one core, so `beside` does not wait for it.
    """
    env = {name: value for name, value in environment().items() if not name.startswith(NOT_INHERITED)}
    codes: dict[str, int] = {}

    def run_beside() -> None:
        for name, command in beside.items():
            log = LOGS / f"{name.replace(' ', '-')}.log"
            codes[name] = run_logged(shlex.split(command), log, env | SETTINGS)
            if codes[name]:
                say(f"{command}\n{log.read_text(errors='replace')}")

    thread = Thread(target=run_beside, daemon=True)  # its command ends with this process
    thread.start()
    if prepare:
        prepare()
    for name, command in tests.items():
        say(command)
        codes[name] = run_logged(shlex.split(command), None, env | SETTINGS)
    thread.join()
    failed = [name for name in beside | tests if codes.get(name) != 0]
    say(f"Failed: {', '.join(failed)}" if failed else f"Passed: {', '.join(beside | tests)}")
    return 1 if failed else 0
