"""Draws a sweep's means or stacked bars into the panels of a figure.

Series differ in their markers and dashes, and the parts of a bar in their hatching, so that a figure works in grey.
"""

from collections.abc import Sequence
from contextlib import suppress
from itertools import cycle, islice
from math import ceil, floor, inf, isfinite, isnan, log10, nan
from textwrap import fill
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.container import ErrorbarContainer
from matplotlib.ticker import MaxNLocator
from matplotlib.transforms import offset_copy

from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.costs import LAYERS
from engine.sweeps.families import STACKED
from engine.sweeps.metrics import declaration
from ringcast._plot_layout import Digits, Layout

PLAIN: dict[str, Any] = {"parse_math": False, "usetex": False}
"""Labels contain users' text, in which $ is a dollar sign."""
COLOURS = ("#0072b2", "#d55e00", "#009e73", "#000000", "#cc79a7", "#e69f00", "#56b4e9")
"""Okabe and Ito's colours for colour-blind readers, without yellow."""
MARKERS, DASHES = "os^DvP<X>h", ("-", "--", "-.", ":")
HATCHES = ("", "////", "....", "\\\\\\\\", "xxxx", "||||", "oo", "----", "++", "**")
MOST_TICKS = 10
BYTES = {"MB": 1e-6, "kB": 1e-3, "B": 1.0}


class Mean(NamedTuple):
    """The statistics of a metric at a point. The default stands for a point without rows."""

    mean: float = nan
    ci95_low: float = nan
    ci95_high: float = nan
    n: int = 0
    unhealed: int = 0


class Drawing:
    """What means and stacks share: the statistics, the unit, and the marks on points that would mislead."""

    height = 2.7
    """The height of a panel, in inches."""

    def __init__(self, layout: Layout, metric: str, summary: pd.DataFrame, starred: set[int]) -> None:
        self.layout, self.metric, self.starred = layout, metric, starred
        self.handles: dict[str, Artist | Any] = {}
        self.notes: dict[str, None] = {}
        known = summary.fillna({"unhealed": 0})[["point", "metric", *Mean._fields]]
        self.means = {(point, name): Mean(*rest) for point, name, *rest in known.itertuples(index=False)}
        self.total = STACKED[metric].total if metric in STACKED else metric
        largest = summary["mean"].abs().replace(inf, nan).max()
        self.unit, self.factor = _unit(declaration(self.total).unit, largest)

    def draw(self, panel: Axes, digits: Digits) -> None:
        raise NotImplementedError

    def finish(self, panel: Axes) -> None:
        """Adjust a panel after all panels, which may share their scales, have been drawn."""

    def legend(self, given: Axes | None) -> list[tuple[str, Any]]:
        """Return the labels and handles of the legend, which is in the caller's panel if that is `given`."""
        return list(self.handles.items())

    def at(self, digits: Digits, metric: str | None = None) -> Mean:
        return self.means.get((self.layout.point(digits), metric or self.total), Mean())

    def mark(self, digits: Digits) -> str:
        """Return the text beside a point whose mean covers only some runs or is favoured, and note what it means."""
        found, runs, text = self.at(digits), self.layout.sweep.repetitions, ""
        if found.n and not isfinite(found.mean):
            text = "−∞ " if found.mean < 0 else "∞ "
            self.notes["∞ At least one run has an infinite value."] = None
        if found.n < runs:
            text += f"{found.n}/{runs}"
            self.notes[f"n/{runs}: only n of the {runs} runs have a value."] = None
        if found.unhealed:
            text += "†"
            self.notes["† Some runs never healed, and the mean leaves them out."] = None
        if found.n and self.layout.point(digits) in self.starred:
            text += "*"
            self.notes["* Falls short of a rival's reach, so it cannot win by this metric."] = None
        return text.rstrip()

    def name_rows(self, panel: Axes, title: str) -> None:
        """Label a panel that has a row for each value of x, with the first value at the top."""
        labels = [fill(self.layout.label(x), 30) for x in self.layout.along(self.layout.x)]
        panel.set_yticks(range(len(labels)), labels, **PLAIN)
        panel.set_ylim(len(labels) - 0.5, -0.5)
        panel.grid(visible=False, axis="y")
        panel.grid(axis="x", color="#dddddd", linewidth=0.8)
        panel.set_xlabel(title, **PLAIN)


class Means(Drawing):
    """Means with their intervals: lines over a numeric axis, and rows of points for categories."""

    def __init__(
        self, layout: Layout, metric: str, summary: pd.DataFrame, starred: set[int], label: str
    ) -> None:
        super().__init__(layout, metric, summary, starred)
        self.label = label
        self.xs, self.series = layout.along(layout.x), layout.along(layout.series)
        self.numbers = layout.names.axes[layout.x] if layout.x is not None else None
        if not (self.numbers and self.numbers.is_ordered):
            self.numbers, self.height = None, 0.9 + len(self.xs) * (0.15 + 0.12 * len(self.series))
        self.height = max(self.height, 0.19 * len(self.series))  # for the legend
        self.has_intervals = layout.sweep.repetitions > 1
        if not self.has_intervals:
            self.notes["Each point has only one run, so there are no intervals."] = None

    def draw(self, panel: Axes, digits: Digits) -> None:
        # A panel may have the series of earlier plots. Their unit stays, and the new series go between them.
        earlier, axis = len(_series_in(panel)), panel.yaxis if self.numbers else panel.xaxis
        unit = axis.get_label_text().rpartition("(")[2].removesuffix(")")
        if earlier and {unit, self.unit} <= BYTES.keys():
            self.unit, self.factor = unit, BYTES[unit]
        nudge = (earlier / len(self.series) ** 2 + 4) % 9 - 4
        styles = islice(zip(cycle(COLOURS), cycle(MARKERS), cycle(DASHES)), earlier, None)
        limits = (0, 100) if self._is_share() else (-inf, inf)
        for k, (own, (colour, marker, dashes)) in enumerate(zip(self.series, styles, strict=False)):
            points = [digits | own | x for x in self.xs]
            values = self.factor * np.array([self.at(point)[:3] for point in points], dtype=float).T
            mean, low, high = np.where(np.isfinite(values), values, nan)
            low, high = np.clip((low, high), *limits)
            label = ", ".join(filter(None, (self.layout.label(own), self.label)))
            if label and not any(self.at(other | own | x).n for other in self.layout.panels for x in self.xs):
                label += " (no values)"
            errors = (mean - low, high - mean) if self.has_intervals else None
            style: dict[str, Any] = {"color": colour, "marker": marker, "markersize": 4.5, "capsize": 2}
            style |= {"linewidth": 1.2, "elinewidth": 0.8}
            if self.numbers:
                places = [self.numbers.number(j) for x in self.xs for j in x.values()]
                # The series are a few points apart, so that their intervals do not hide each other.
                shift = min(2.5, 12 / len(self.series)) * (k + nudge - (len(self.series) - 1) / 2)
                moved = offset_copy(panel.transData, panel.get_figure(root=True), shift, units="points")
                style |= {"linestyle": dashes, "transform": moved}
                drawn = panel.errorbar(places, mean, errors, **style)
                panel.update_datalim(np.column_stack([places * 3, [*mean, *low, *high]]))
                panel.update_datalim([(place, 1) for place in places], updatey=False)
            else:
                shift = 0.8 * ((k + 0.5) / len(self.series) - 0.5) + 0.1 * nudge
                places = [row + shift for row in range(len(points))]
                drawn = panel.errorbar(mean, places, xerr=errors, linestyle="", **style)
            drawn.set_label(label)
            if label:
                self.handles[label] = drawn
            for point, place, value in zip(points, places, mean, strict=True):
                self._annotate(panel, point, place, value, k, (colour, marker))
        title = _titled(self.layout.names.metric(self.metric), self.unit)
        if self.numbers:
            panel.set_ylabel(title, **PLAIN)
            self._scale_x(
                panel, sorted({float(x) for line, *_ in _series_in(panel) if line for x in line.get_xdata()})
            )
        else:
            self.name_rows(panel, title)

    def legend(self, given: Axes | None) -> list[tuple[str, Any]]:
        if given is None:
            return super().legend(given)
        labelled = ((str(x.get_label() or ""), x) for x in _series_in(given))
        # Matplotlib makes up a label for a series that the caller has drawn without one.
        return [x for x in labelled if x[0] and not x[0].startswith(("_container", "_nolegend_"))]

    def _is_share(self) -> bool:
        return self.unit == "%" and all(0 <= x.mean <= 1 for x in self.means.values() if isfinite(x.mean))

    def finish(self, panel: Axes) -> None:
        """Cut off the part of the scale that only intervals reach, and that is below 0 or above 100 %."""
        # With an offset, the ticks of 99.997 to 100 % would read 0.007 to 0.010.
        with suppress(AttributeError):  # the caller's Axes have their own formatter
            panel.ticklabel_format(axis="y" if self.numbers else "x", useOffset=False, style="plain")
        panel.autoscale_view()
        means = self.factor * np.array([x.mean for x in self.means.values() if isfinite(x.mean)])
        low, high = panel.get_ylim() if self.numbers else panel.get_xlim()
        least = 0 if (means >= 0).all() else low
        most = 100 if self._is_share() else high
        margin = 0.03 * (min(high, most) - max(low, least))
        (panel.set_ylim if self.numbers else panel.set_xlim)(
            max(low, least - margin), min(high, most + margin), auto=None
        )

    def _annotate(
        self, panel: Axes, point: Digits, place: float, value: float, k: int, style: tuple[str, str]
    ) -> None:
        """Write a mark beside a point. An infinite mean gets a hollow marker at the edge, and a missing mean none."""
        if not (text := self.mark(point)):
            return
        xy, coordinates = (place, value), panel.transData
        is_infinite = isnan(value) and (self.at(point).n or self.at(point).unhealed)
        if isnan(value):
            if is_infinite:
                xy = (place, 0.97 - 0.06 * k if self.numbers else 0.8)
            else:
                xy = (place, 0.06 * k if self.numbers else 0)
            coordinates = panel.get_xaxis_transform() if self.numbers else panel.get_yaxis_transform()
        if not self.numbers:
            xy = (xy[1], xy[0])
        if is_infinite:
            panel.plot(*xy, style[1], color=style[0], fillstyle="none", markersize=4.5, transform=coordinates)
            self.notes["A hollow marker lies outside the scale, because it has no finite value."] = None
        panel.annotate(text, xy, (4, 2), coordinates, "offset points", color=style[0], fontsize="x-small")

    def _scale_x(self, panel: Axes, places: Sequence[float]) -> None:
        """Label a numeric x axis. It is logarithmic if its values span a factor of 30 in uneven steps."""
        assert self.numbers
        names, path = self.layout.names, self.numbers.path
        if places[0] > 0 and places[-1] >= 30 * places[0] and places[len(places) // 2] < places[-1] / 3:
            panel.set_xscale("log")
            panel.set_xticks(places[:: ceil(len(places) / 7)])
            panel.minorticks_off()
        elif len(places) <= MOST_TICKS:
            # Each swept value has a tick, and a label unless that would touch the previous label.
            labelled = [places[0]]
            for place in places[1:]:
                labelled += [place] * (place - labelled[-1] >= (places[-1] - places[0]) / MOST_TICKS)
            panel.set_xticks(labelled)
            panel.set_xticks(places, minor=True)
        else:
            is_whole = all(x.is_integer() for x in places)
            panel.xaxis.set_major_locator(MaxNLocator(5, steps=[1, 2, 2.5, 5, 10], integer=is_whole))
        panel.xaxis.set_major_formatter(lambda x, _: names.value(path, float(f"{x:.6g}")))
        panel.set_xlabel(_titled(self.numbers.title, self.numbers.unit), **PLAIN)


class Stacks(Drawing):
    """Stacked bars of a family's means. Misses are shown as shares of the expected deliveries, as in the web UI."""

    def __init__(self, layout: Layout, metric: str, summary: pd.DataFrame, starred: set[int]) -> None:
        super().__init__(layout, metric, summary, starred)
        self.xs, self.is_share = layout.along(layout.x), STACKED[metric].whole is not None
        occurring = set(summary.loc[summary["mean"] > 0, "metric"])
        # A part keeps its style in all figures, and a layer has the style of the cause with its name.
        styles = dict(zip(CAUSES, zip(cycle(COLOURS), cycle(HATCHES)), strict=False))
        spare = cycle([style for name, style in styles.items() if name not in LAYERS])
        styles |= {name: next(spare) for name in LAYERS if name not in CAUSES}
        self.parts = {
            f"{metric}.{name}": (title, *styles[name])
            for name, (title, _) in STACKED[metric].parts.items()
            if f"{metric}.{name}" in occurring
        }
        self.height = max(0.9 + 0.3 * len(self.xs), 0.22 * len(self.parts))
        # All totals have the decimals that give the largest total three digits.
        points = (panel | x for panel in layout.panels for x in self.xs)
        largest = max(filter(isfinite, (self._factor(x) * self.at(x).mean for x in points)), default=0)
        self.decimals = max(0, 2 - floor(log10(largest))) if largest > 0 else 0

    def draw(self, panel: Axes, digits: Digits) -> None:
        points, ends = [digits | x for x in self.xs], np.zeros(len(self.xs))
        factors = np.array([self._factor(point) for point in points])
        for name, (title, colour, hatch) in self.parts.items():
            widths = np.nan_to_num(factors * [self.at(point, name).mean for point in points])
            style: dict[str, Any] = {"color": (colour, 0.45), "edgecolor": "#333333", "linewidth": 0.5}
            bars = panel.barh(range(len(points)), widths, 0.7, ends, hatch=hatch, label=title, **style)
            self.handles[title], ends = bars, ends + widths
        for row, (point, end) in enumerate(zip(points, ends, strict=True)):
            total = factors[row] * self.at(point).mean
            text = "no value" if isnan(total) else f"{total:,.{self.decimals}f}"
            if total > 0 and not round(total, self.decimals):
                text = f"< {10**-self.decimals:.{self.decimals}f}"
            place: dict[str, Any] = {"textcoords": "offset points", "va": "center", "fontsize": "small"}
            panel.annotate(f"{text} {self.mark(point)}", (end, row), (3, 0), **place)
        panel.update_datalim([(0, 0), (1.2 * ends.max() or 1, 0)])  # room for the totals
        panel.use_sticky_edges = False
        panel.margins(x=0)
        title = self.layout.names.metric(self.total)
        self.name_rows(panel, _titled(title, "%" if self.is_share else self.unit))

    def _factor(self, point: Digits) -> float:
        return 100 / (self.at(point, "expected").mean or nan) if self.is_share else self.factor


def _series_in(panel: Axes) -> list[Any]:
    return [x for x in panel.containers if isinstance(x, ErrorbarContainer)]


def _unit(unit: str, largest: float) -> tuple[str, float]:
    """Return the unit in which to show values up to `largest`, and the factor that converts them."""
    prefixes = BYTES if unit == "B" else {}
    fitting = ((name, factor) for name, factor in prefixes.items() if largest * factor >= 10)
    return next(fitting, (unit, 100 if unit == "%" else 1))


def _titled(title: str, unit: str) -> str:
    return fill(
        title[:1].upper() + title[1:] + f" ({unit.replace('/', '1/', unit == '/s')})" * bool(unit), 32
    )
