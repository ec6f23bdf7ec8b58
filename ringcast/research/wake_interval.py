"""Measures the results on the card of the prepared sweep `wake-interval`, for `ringcast study wake-interval`."""

from engine.run.batch import play_one
from ringcast.research.figures.result import Cell, cell
from ringcast.research.figures.systems_runs import sweep
from ringcast.research.progress import OnProgress, tracked

FILE = "wake-interval"


def measured(point: int) -> list[Cell]:
    """Simulate all seeds of a point. `warned` is the share of its runs with a warning, such as that of overload."""
    grid = sweep(FILE)
    values = grid.point(point)
    rows = [
        play_one(grid.base, values | {"seed": grid.seed(k)}, "interpreted", judged=False)
        for k in range(grid.repetitions)
    ]
    samples = {
        **{metric: [row[metric] for row in rows] for metric in grid.metrics if metric != "delivery_ratio"},
        "delivered": [100 * row["delivered"] / row["expected"] for row in rows],
        "warned": [float(row["warnings"] is not None) for row in rows],
    }
    axes = {"wake_interval_s": str(values["radio.wake_interval_s"])}
    return [cell(values["protocol"]["name"], axes, metric, sample) for metric, sample in samples.items()]


def measure(on_progress: OnProgress) -> list[Cell]:
    """Simulate all points of the sweep."""
    return [c for point in tracked(range(sweep(FILE).points), on_progress) for c in measured(point)]
