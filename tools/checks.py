"""Defines the checks and suites of `./test`, and runs a single check and counts its tests."""

import xml.etree.ElementTree as ElementTree
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from tools.console import run_logged
from tools.reports import Counts
from tools.steps import COMPILED, environment

LIMIT_S = 4500.0
"""No check should come near this limit. It turns a hang outside of any test into a failure with a log."""

_SETTINGS = {
    "RINGCAST_CACHE": str(COMPILED),
    "OPENBLAS_NUM_THREADS": "1",  # its threads spin in every process that imports numpy
    "NUMBA_DISABLE_ERROR_MESSAGE_HIGHLIGHTING": "1",  # numba colours even the errors that it catches itself
}
# These variables would make the program under test behave differently, or change the text that it prints.
_NOT_INHERITED = ("RINGCAST_", "FORCE_COLOR", "PY_COLORS", "COLUMNS", "LINES")


@dataclass(frozen=True)
class Check:
    """One command. A command that writes a report is counted by its tests; any other counts as one test."""

    name: str
    command: Sequence[str | Path]
    report: Path | None = None
    reader: Callable[[Path], Counts] | None = None
    env: dict[str, str] = field(default_factory=dict)
    limit_s: float = LIMIT_S
    ignores: Sequence[str] | None = None
    """Patterns of the files that cannot affect the result. With None, the check is always repeated."""

    @property
    def log_name(self) -> str:
        """The name of the file that holds the command's output."""
        return f"{self.name.replace(' ', '-')}.log"


@dataclass(frozen=True)
class Split:
    """The tests of a suite in three groups, which together are `./test all`."""

    fast: Sequence[Check]
    ci: Sequence[Check]
    """The slow tests that `./test ci` adds."""
    rest: Sequence[Check] = ()


@dataclass(frozen=True)
class Suite:
    """A name for the command line, and the checks that belong to it."""

    name: str
    checks: Sequence[Check]
    about: str = ""
    needs_page: bool = False
    needs_all_parts: bool = False  # besides the web UI, the standalone HTML file and the manual
    needs_spark: bool = False
    alone: bool = False
    background: bool = False  # none of its tests waits for anything with a short timeout
    split: Split | None = None
    """With None, all checks are fast."""


def environment_of(check: Check) -> dict[str, str]:
    """Return the environment variables of a check's command."""
    inherited = {name: value for name, value in environment().items() if not name.startswith(_NOT_INHERITED)}
    return inherited | _SETTINGS | check.env


def run_check(check: Check, extra: Sequence[str], log: Path | None, *, background: bool) -> Counts:
    """Run a check with further arguments. Without a log, its output goes to the terminal."""
    if check.report:
        check.report.parent.mkdir(parents=True, exist_ok=True)
        check.report.unlink(missing_ok=True)
    command, env = [*check.command, *extra], environment_of(check)
    code = run_logged(check.name, command, log, env, limit_s=check.limit_s, background=background)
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
    return counts
