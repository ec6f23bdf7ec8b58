"""Applies the engine's statistics to Arrow data, in Spark's tasks and in the driver."""

from collections.abc import Callable, Iterator, Mapping
from itertools import pairwise
from typing import Any

import numpy as np
import pyarrow as pa

from engine.sweeps.statistics import Pairing, Pairs, described

VALUES = pa.schema({"run": pa.int64(), "value": pa.float64(), "failed": pa.bool_()})
"""The rows of one metric."""
STATISTICS = pa.schema(
    {"n": pa.int64()}
    | dict.fromkeys(("mean", "sd", "ci95_low", "ci95_high", "min", "max"), pa.float64())
    | {"q": pa.list_(pa.float64())}
    | dict.fromkeys(("median_run", "worst_run", "unhealed"), pa.int64())
)
RESULTS = pa.schema([("point_a", pa.int64()), ("point_b", pa.int64()), ("metric", pa.string()), *STATISTICS])
"""The statistics of `point_a` if `point_b` is null, and otherwise those of the paired differences."""
type Judged = Mapping[int, bool | None]
"""The answers of `unhealed_rule` for one metric, by point. False is left out."""


def results(
    values: pa.Table,
    metric: str,
    pairing: Pairing,
    judged: Judged,
    is_wanted: Callable[[int, int], bool] = lambda a, b: True,
    poll: Callable[[], None] = lambda: None,
) -> pa.RecordBatch:
    """Return the RESULTS for the VALUES of some points, which are in the order of their runs.

    `is_wanted` selects pairs of points, and a single point as the pair with itself. `poll` may raise to stop.
    """
    runs, column, failed = (values[name].to_numpy() for name in VALUES.names)
    points, starts = np.unique(runs // pairing.repetitions, return_index=True)
    pairs = Pairs(pairing, [metric])

    def records() -> Iterator[dict[str, Any]]:
        for point, (start, end) in zip(points.tolist(), pairwise([*starts, len(runs)]), strict=True):
            # A view of the runs spares a Python object for each of them.
            own_runs, own = runs[start:end].data, column[start:end].tolist()
            pairs.add(point, {"run": own_runs, metric: own})
            if is_wanted(point, point):
                found = described(metric, own_runs, own, failed[start:end].data, judged.get(point, False))
                yield {"point_a": point, "metric": metric, **found}
        yield from pairs.differences(is_wanted)

    found = []
    for record in records():
        poll()
        found.append(record)
    return pa.RecordBatch.from_pylist(found, RESULTS)


def results_of_blocks(
    blocks: pa.Table,
    repetitions: int,
    compared: tuple[int, int] | None,
    judged: Mapping[str, Judged],
    group_points: int,
) -> pa.RecordBatch:
    """Return the RESULTS for one `metric` and the groups of points `a` and `b`, from their serialised VALUES in `data`."""
    metric, a, b = (blocks[name][0].as_py() for name in ("metric", "a", "b"))
    ordered = blocks.sort_by("first_run")["data"]
    values = pa.Table.from_batches(pa.ipc.read_record_batch(data.as_buffer(), VALUES) for data in ordered)

    def is_wanted(point_a: int, point_b: int) -> bool:
        return (point_a // group_points, point_b // group_points) == (a, b)

    return results(values, metric, Pairing(repetitions, compared), judged[metric], is_wanted)
