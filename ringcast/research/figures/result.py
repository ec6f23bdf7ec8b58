"""Defines the data points and verdicts of a figure, and writes NAME.csv (long form), NAME.svg and NAME.verdict.json."""

import csv
import json
import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal

lazy from matplotlib.figure import Figure

from engine import ENGINE_VERSION
from engine.run.measure.percentiles import percentile
from engine.run.measure.reach import Reach, Standing, standings
from engine.sweeps.statistics import interval
from engine.sweeps.student_t import half_width
from ringcast.research.plots import save

QUANTILES = (0.05, 0.25, 0.5, 0.75, 0.95)
UNDETERMINED = "undetermined"
"""The verdict on a claim whose truth depends on a setting that the paper leaves open, or that the runs do not decide."""
OPEN = "The cause is open."
"""The cause of a difference that no run or calculation explains."""


@dataclass(frozen=True)
class Cell:
    """One data point: its series, its coordinates, and the mean, SD and 95 % confidence interval of a sample."""

    series: str
    axes: dict[str, Any]
    """By name: a number, or what is printed for it."""
    metric: str
    n: int
    mean: float
    sd: float
    quantiles: tuple[float, ...] = ()
    """The sample's quantiles at `QUANTILES`, for a box plot."""

    @property
    def half(self) -> float:
        """Half the width of the confidence interval of the mean."""
        return half_width(self.n, self.sd)


def cell(
    series: str, axes: dict[str, Any], metric: str, sample: Sequence[float], *, box: bool = False
) -> Cell:
    """Summarise a sample as a data point. With `box`, include the quantiles for a box plot."""
    found = interval(sample)
    quantiles = tuple(percentile(sorted(sample), 100 * q) for q in QUANTILES) if box else ()
    sd = math.nan if found["sd"] is None else found["sd"]
    return Cell(series, axes, metric, found["n"], found["mean"], sd, quantiles)


def standings_by_delivery[Rival](delivered: Mapping[Rival, float]) -> dict[Rival, Standing]:
    """Return the standing of each rival from its reach in per cent, or its mean delivery ratio if no reach is stored.

    A figure's rivals run on the same networks, so the ratio differs from the reach by about the same small amount for
    all, but a rival close to the threshold can fall on its other side.
    """
    return dict(zip(delivered, standings([Reach(x / 100) for x in delivered.values()]), strict=True))


def agreement(agrees: bool) -> str:
    """Return the verdict "agrees" if the measurement supports a claim, or else "differs"."""
    return "agrees" if agrees else "differs"


def agreement_over(settings: Iterable[bool]) -> str:
    """Return the verdict on a claim, given whether it holds for each value of a setting that the paper leaves open.

    A setting holds only if all its data points hold. The values of a quantity that the paper varies are data points.
    The verdict is "agrees" if the claim always holds, "differs" if it never holds, and otherwise "undetermined".
    """
    outcomes = set(settings)
    return UNDETERMINED if len(outcomes) > 1 else agreement(outcomes.pop())


def finding(holds: bool) -> str:
    """Return "finding" or "differs" for a statement that was fitted to the data, and so cannot be said to agree."""
    return "finding" if holds else "differs"


@dataclass(frozen=True)
class Verdict:
    """A claim, what was measured, and the verdict: agrees, differs, undetermined, not-tested or finding."""

    claim: str
    source: str
    measured: str
    verdict: str
    why: str = ""
    whose: Literal["paper", "own"] = "paper"
    """`paper`: a paper says so, and `source` tells where. `own`: all else. The two are counted apart."""
    cause: str = ""
    """Why the claim differs (or `OPEN`), or why it is undetermined. Other verdicts do not show it."""

    def _entry(self) -> dict[str, str]:
        """Return this verdict for the JSON file, with the engine version. Only an unconfirmed claim keeps its cause."""
        entry = vars(self) | {"engine": ENGINE_VERSION}
        if not (self.cause and self.verdict in ("differs", UNDETERMINED)):
            del entry["cause"]
        return entry


type Draw = Callable[[Figure, list[Cell]], None]
"""A dataclass evaluates its annotations, which would import Matplotlib. It does not evaluate this alias."""


@dataclass
class FigureResult:
    """The cells of a figure, its verdicts, and the function that draws it."""

    cells: list[Cell]
    verdicts: list[Verdict]
    draw: Draw
    size: tuple[float, float] = field(default=(9.0, 4.4))

    def write(self, folder: Path, name: str) -> list[Path]:
        """Write NAME.csv, NAME.svg and NAME.verdict.json, and return their paths. Equal results give identical files."""
        folder.mkdir(parents=True, exist_ok=True)
        files = [folder / f"{name}.{kind}" for kind in ("csv", "svg", "verdict.json")]
        write_cells(files[0], self.cells)
        save(files[1], self.size, lambda figure: self.draw(figure, self.cells), f"engine {ENGINE_VERSION}")
        verdicts = [v._entry() for v in self.verdicts]
        files[2].write_text(json.dumps(verdicts, indent=2, ensure_ascii=False) + "\n", encoding="utf-8")
        return files


def write_cells(path: Path, cells: Sequence[Cell]) -> None:
    """Write a CSV file with a header and one row for each data point, with its coordinates and statistics."""
    with path.open("w", newline="", encoding="utf-8") as file:
        out = csv.writer(file, lineterminator="\n")
        axes = list(dict.fromkeys(axis for c in cells for axis in c.axes))
        quantiles = [f"p{100 * q:g}" for q in QUANTILES] if any(c.quantiles for c in cells) else []
        statistics = ["n", "mean", "sd", "ci95_low", "ci95_high", *quantiles]
        out.writerow(["series", *axes, "metric", *statistics, "engine"])
        for c in cells:
            coordinates = [
                x if isinstance(x, str) else f"{x:g}" for x in (c.axes.get(axis, "") for axis in axes)
            ]
            numbers = [f"{x:.6g}" for x in (c.mean, c.sd, c.mean - c.half, c.mean + c.half, *c.quantiles)]
            # A data point without quantiles leaves their columns empty.
            numbers += [""] * (len(quantiles) - len(c.quantiles))
            out.writerow([c.series, *coordinates, c.metric, c.n, *numbers, ENGINE_VERSION])
