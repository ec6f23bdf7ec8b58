"""Compares all protocols on the same networks, with the same traffic and faults. No paper has this comparison.

The runs are those of the shipped sweeps `protocols*.json`. `measure` runs them.
`ringcast study systems RESULTS --out DIR` makes the same files from the folders of `ringcast sweep`, which are in RESULTS
and named like the documents.
"""

from collections.abc import Callable, Iterator
from pathlib import Path

from engine.run.batch import play_one
from engine.sweeps import Folder
from engine.sweeps.metrics import need_judges
from engine.sweeps.rows import Rows
from ringcast.research.figures import systems_claims, systems_plot
from ringcast.research.figures.parallel import map_calls
from ringcast.research.figures.result import Cell, FigureResult, cell
from ringcast.research.figures.systems_runs import REACH, REACTIVE, Point, Runs, points, sweep
from ringcast.research.system_sweeps import DEFAULT, DENSE, FILTERED, FIRST, LARGE, RATES, SETTINGS, WEAK
from ringcast.research.tuning import SYSTEMS

QUICK_SEEDS = 2


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Run all sweeps. The quick scale runs two seeds of the first sweep, with default parameters and no compiling."""
    runs, quick = Runs(), scale == "quick"
    # A sweep point is a combination of protocol, parameter variant and rate, and has a number within its sweep.
    sweep_points = [
        (p, number) for file in SETTINGS for p, number in points(file).items() if p.system in SYSTEMS
    ]
    if quick:
        sweep_points = [(p, number) for p, number in sweep_points if (p.file, p.variant) == (FIRST, DEFAULT)]
    for done, (point, number) in enumerate(sweep_points):
        on_progress(done / len(sweep_points))
        grid = sweep(point.file)
        # The runs of a point are numbered consecutively, with one run for each seed.
        run_numbers = [
            number * grid.repetitions + k for k in range(QUICK_SEEDS if quick else grid.repetitions)
        ]
        options = {
            "base": grid.base,
            "engine": "interpreted" if quick else "compiled",
            "judged": need_judges(grid.metrics),
            "metrics": grid.metrics,
        }
        results = map_calls(play_one, [{"parameters": grid.run(run), **options} for run in run_numbers])
        runs.add(point.file, map(Rows(grid).of, run_numbers, results))
    return result(runs)


def result(runs: Runs) -> FigureResult:
    """Build the protocol comparison's data points, verdicts and drawing from the collected runs."""
    cells = [*_cells(runs), *_break_even(runs)]
    return FigureResult(cells, systems_claims.verdicts(runs), systems_plot.draw, systems_plot.size(cells))


def _cell(point: Point, metric: str, sample: list[float]) -> Cell:
    """Summarise a sample as a data point, labelled with the sweep point's protocol, sweep, variant and rate."""
    rate = "" if point.rate_per_s is None else point.rate_per_s
    axes = {"sweep": point.file, "parameters": point.variant, "rate_per_s": rate}
    return cell(point.system, axes, metric, sample)


def _cells(runs: Runs) -> Iterator[Cell]:
    """Yield a data point for each sweep point and metric. Runs that did not recover or deliver may add no value to it."""
    for point in runs.rows:
        for metric in SETTINGS[point.file].columns:
            if sample := runs.values(point, metric):
                yield _cell(point, metric, sample)
                if metric == "delivered":
                    yield _cell(point, REACH, runs.reach(point))
        if point.file in (FIRST, RATES) and (point.system, point.variant) == ("flooding", DEFAULT):
            yield _cell(point, "publications_per_s", runs.publications_per_s(point))


def _break_even(runs: Runs) -> Iterator[Cell]:
    """Yield the publication rates from which each protocol is cheaper than flooding with the same tuning."""
    files = FIRST, LARGE, DENSE, WEAK, FILTERED
    for point in (p for p in runs.rows if p.file in files and p.system not in ("flooding", *REACTIVE)):
        # "break_even_bare" compares with a flooding whose own control messages are not counted.
        for metric, hellos in (("break_even", True), ("break_even_bare", False)):
            if sample := runs.break_even(point, hellos=hellos):
                yield _cell(point, metric, sample)


def from_sweeps(results: Path, out: Path) -> list[Path]:
    """Write the figure from the sweeps' folders in `results`, and return its files. Raises: ScenarioError"""
    runs = Runs()
    for file in SETTINGS:
        runs.read(file, Folder(results / file))
    return result(runs).write(out, "systems")
