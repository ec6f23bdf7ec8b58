"""Prints the output of `./test`: each result as it arrives, and then the slowest parts, the duration and the totals."""

import threading
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

from tools.console import ROOT, cpu_s, elapsed_s, say, show
from tools.reports import Counts

SLOWEST, SLOW_S = 10, 1.0
"""At most this many tests and suites are named at the end, if they took at least this long."""


class Summary:
    """The results of one run. Create it when the installation has ended and the checks begin."""

    def __init__(self) -> None:
        self.total = Counts()
        self.failed: list[str] = []
        self._installing_s = elapsed_s()
        self._seconds: dict[str, dict[str, float]] = defaultdict(dict)  # by suite, and then by check
        self._lock = threading.Lock()

    def add(
        self, suite: str, check: str, counts: Counts, seconds: float | None, log: Path | None = None
    ) -> None:
        """Print the result of a check. `seconds` is None for a remembered result."""
        with self._lock:
            self.total.add(counts)
            if counts.failed:
                self.failed.append(check)
                if log:
                    show(_excerpt(log))
            if seconds is not None:
                self._seconds[suite][check] = seconds
            duration = "unchanged" if seconds is None else f"{seconds:.1f} s"
            say(f"{'FAIL' if counts.failed else 'ok':4} {check:15} {duration:>9}   {counts}")

    def show_times(self) -> None:
        """Print the slowest tests, the slowest suites and the duration."""
        _show_slowest("Slowest tests:", self.total.times)
        suites = []
        for suite, checks in self._seconds.items():
            cpu = [cpu_s[check] for check in checks if check in cpu_s]
            # The CPU time lacks processes that outlive their parent, such as Java and parts of the browser.
            label = f"{suite}  (at least {sum(cpu):.0f} s of CPU)" if cpu else suite
            suites.append((sum(checks.values()), label))
        _show_slowest("Slowest suites, which ran side by side:", suites)
        testing_s = elapsed_s() - self._installing_s
        show(f"Duration: {_minutes(testing_s)}, after {_minutes(self._installing_s)} of installation")


def _minutes(seconds: float) -> str:
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes} min {rest} s" if minutes else f"{rest} s"


def _show_slowest(heading: str, times: Iterable[tuple[float, str]]) -> None:
    if slowest := sorted((entry for entry in times if entry[0] >= SLOW_S), reverse=True)[:SLOWEST]:
        show("\n".join([heading, *(f"{seconds:8.1f} s  {name[:110]}" for seconds, name in slowest)]))


def _excerpt(log: Path) -> str:
    """A log, without its middle if it is long."""
    lines = log.read_text(errors="replace").rstrip().splitlines()
    if len(lines) > 240:
        left_out = f"  … {len(lines) - 240} lines more in {log.relative_to(ROOT)} …"
        lines = [*lines[:80], left_out, *lines[-160:]]
    return "\n".join(lines)
