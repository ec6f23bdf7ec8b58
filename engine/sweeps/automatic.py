"""Sums up the automatic values of a sweep's runs, which the rows hold as JSON in the column `automatic`."""

import json
from collections import defaultdict
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any, TypeAlias

from engine.sweeps.grid import Sweep
from engine.sweeps.shared_times import TIMES

AUTOMATIC_COLUMNS = ("point", "seed", "automatic")
MOST_LISTED = 5
"""Of the values of a setting that are not numbers, this many are listed."""
COMPARED_POINTS, COMPARED_SEEDS = 2_000, 20
"""The times are kept for the first points of a sweep, and for their first seeds."""

AutomaticTimes: TypeAlias = Mapping[int, Mapping[int, Mapping[str, float]]]
"""The automatic `TIMES` by point and seed."""

_parsed = lru_cache(maxsize=256)(json.loads)


class AutomaticValues:
    """Collects the automatic values of runs, in any order."""

    def __init__(self, sweep: Sweep) -> None:
        self._end_seed = sweep.first_seed + COMPARED_SEEDS
        self._values = defaultdict[str, list[Any]](list)
        self._times = defaultdict[int, dict[int, dict[str, float]]](dict)

    @property
    def varying_times(self) -> AutomaticTimes | None:
        """The automatic times, or None if all runs have the same."""
        return self._times if any(len(self._values.get(path, ())) > 1 for path in TIMES) else None

    def add(self, columns: Mapping[str, Sequence[Any]]) -> None:
        """Add the `AUTOMATIC_COLUMNS` of some rows. Failed runs and the rows of earlier formats have no values."""
        if not any(texts := columns.get("automatic", ())):
            return
        for text in filter(None, dict.fromkeys(texts)):
            self.add_values(_parsed(text))
        for point, seed, text in zip(columns["point"], columns["seed"], texts, strict=True):
            if text is not None and point < COMPARED_POINTS and seed < self._end_seed:
                self._times[point][seed] = {path: x for path, x in _parsed(text).items() if path in TIMES}

    def add_values(self, automatic: Mapping[str, Any]) -> None:
        """Add the automatic values of one run."""
        for path, value in automatic.items():
            known = self._values[path]
            if value not in known:
                known.append(value)
                known[:] = sorted({min(known), max(known)}) if _are_numbers(known) else known[:MOST_LISTED]

    def as_summary(self) -> dict[str, list[Any]]:
        """Return, by path, the only value of a setting, the ends of its range of numbers, or some of its other values."""
        return {
            path: x if _are_numbers(x) else sorted(x, key=str) for path, x in sorted(self._values.items())
        }


def automatic_text(summary: Mapping[str, Sequence[Any]]) -> str:
    """Word the result of `as_summary`, as in "duration_s 340 to 350, radio.kind ideal or measured"."""

    def words(values: Sequence[Any]) -> str:
        if _are_numbers(values):
            return " to ".join(f"{x:.10g}" for x in values)
        return " or ".join(x if isinstance(x, str) else json.dumps(x) for x in values)

    return ", ".join(f"{path.removeprefix('protocol.params.')} {words(x)}" for path, x in summary.items())


def _are_numbers(values: Sequence[Any]) -> bool:
    return all(type(x) in (int, float) for x in values)
