"""Keeps the times of a file together with their lines and spellings, so that errors quote what the file shows."""

from collections.abc import Iterable, Sequence
from statistics import median_low
from typing import NamedTuple

from engine.core.errors import ScenarioError


class Moments(NamedTuple):
    """The line, the text and the seconds of each time in the file `name`."""

    name: str
    lines: Sequence[int]
    cells: Sequence[str]
    seconds: Sequence[float]

    def error(self, k: int, allowed: str, problem: str) -> ScenarioError:
        """Return an error that points at the time with this index."""
        return ScenarioError(f"{self.name}, line {self.lines[k]}", self.cells[k][:60], allowed, problem)

    def described(self, k: int) -> str:
        """Return the time with this index and its line, for an error about another time."""
        return f"{self.cells[k][:60]} in line {self.lines[k]}"

    def check_range(self, most_s: float, used: Iterable[int] | None = None) -> None:
        """Raise ScenarioError unless the times, or those with the indices `used`, lie between 0 and `most_s`.

        Times may count from the earliest, so one row from a clock that was not yet set makes all others too late. The
        error therefore names the end of the period that is further from most times.
        """
        times = self.seconds
        for k in range(len(times)) if used is None else used:
            if 0 <= times[k] <= most_s:
                continue
            first, last = times.index(min(times)), times.index(max(times))
            if not (times[k] >= 0 and most_s < times[last] - times[first] < float("inf")):
                raise self.error(k, f"seconds from 0 to {most_s:,.0f}", "not a time")
            middle = median_low(times)
            odd, other = (first, last) if middle - times[first] > times[last] - middle else (last, first)
            allowed = (
                f"times that span at most {most_s:,.0f} s; correct or delete this row, or shorten the period"
            )
            raise self.error(
                odd, allowed, f"the period between this time and {self.described(other)} is too long"
            )
