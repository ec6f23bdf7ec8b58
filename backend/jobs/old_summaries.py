"""Reads summaries of folder format 1 as those of format 2. The files stay as they are.

Format 1 does not count unhealed runs, and names the wrong worst run for some metrics. Both follow from the rows.
"""

from collections import Counter
from functools import lru_cache
from importlib.util import find_spec
from math import inf
from pathlib import Path
from typing import Any

from engine.sweeps import Folder
from engine.sweeps.metrics import declaration, null_is_unhealed

WRONG_WORST = ("delivery_of_published", "delivery_of_routed", "received", "healed_s")
UNJUDGED = ("aodv",)
"""Protocols that had no judge then: their runs have no time to heal."""


class Corrections:
    """The worst run and the number of unhealed runs, by point and metric."""

    def __init__(self, folder: Folder) -> None:
        self._sweep = folder.sweep()
        self._worst: dict[tuple[int, str], tuple[float, int]] = {}
        self._unhealed = Counter[tuple[int, str]]()
        self._readable = find_spec("pyarrow") is not None
        metrics = [m for m in self._sweep.metrics if m in WRONG_WORST or declaration(m).null_is_worst]
        if metrics and self._readable:
            for number in sorted(folder.chunks()):
                self._add(folder, number, metrics)

    def _add(self, folder: Folder, number: int, metrics: list[str]) -> None:
        from backend.jobs import parquet

        columns = parquet.read(parquet.chunk(folder, None, number), ["run", "point", "error", *metrics])
        stride, specs = self._sweep.protocol_axis
        for metric in metrics:
            sign = -1 if declaration(metric).better == "more" else 1
            judged = [spec.name not in UNJUDGED and null_is_unhealed(metric, spec) for spec in specs]
            rows = zip(columns["run"], columns["point"], columns["error"], columns[metric], strict=True)
            for run, point, error, value in rows:
                if value is not None:
                    self._rank((point, metric), sign * value, run)
                elif error is None and judged[point // stride % len(specs)]:
                    self._rank((point, metric), inf, run)
                    self._unhealed[point, metric] += 1

    def _rank(self, key: tuple[int, str], badness: float, run: int) -> None:
        if key not in self._worst or badness > self._worst[key][0]:
            self._worst[key] = badness, run

    def of(self, point: int, metric: str) -> dict[str, Any]:
        """The statistics to replace. They are null if the rows cannot be read without the extra `spark`."""
        key = point, metric
        changes = {"unhealed": self._unhealed[key] if self._readable else None}
        if metric in WRONG_WORST:
            changes["worst_run"] = self._worst[key][1] if key in self._worst else None
        return changes


@lru_cache(maxsize=16)
def corrections(path: Path) -> Corrections:
    """The corrections for a folder of format 1, whose rows never change."""
    return Corrections(Folder(path))


def current_summary(folder: Folder) -> dict[str, Any] | None:
    """The latest summary in the current format. None if there is none yet."""
    summary = folder.read_summary()
    if summary is not None and folder.versions().format == 1:
        summary["engine"] = folder.engine
        for point in summary["points"]:
            for metric, statistics in point["metrics"].items():
                statistics.update(corrections(folder.path).of(point["point"], metric))
    return summary
