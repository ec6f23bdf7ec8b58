"""Draws the comparison of all protocols: four tables of bars, then each protocol's bytes by publication rate."""

from collections.abc import Sequence
from itertools import product
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from engine.registry import PROTOCOLS
from ringcast.research.figures.result import Cell
from ringcast.research.figures.systems_runs import (
    COLUMNS,
    REACTIVE,
    VARIANTS,
    Point,
    has_access_links,
    standings_in,
)
from ringcast.research.plots import GREY, style_axes
from ringcast.research.system_sweeps import (
    ALL_WALK,
    CLIENTS_WALK,
    DEFAULT,
    DENSE,
    FILTERED,
    FIRST,
    LARGE,
    LATTICE,
    LOSSY,
    RADIO,
    RATES,
    RATES_PER_S,
    ROOT,
    SETTINGS,
    WEAK,
)
from ringcast.research.tuning import SCENARIO

GIVEN = {
    "Routing is assumed to have converged": "ROUTES",
    "Publishers know all subscribers": "SUBSCRIBERS",
    "knows how the area is divided": "zones",
    "knows the position of its router": "positions",
    "know how many nodes there are": "network size",
    "is told that it is the root": "root",
    "told when the tree is first complete": "start signal",
    "told whether it is a broker": "roles",
    "to let it join": "a contact",
    "was not acknowledged": "ACKs",
    "copies for several subscribers do not share a link": "(multicast only on a lattice)",
}
"""Words of `Profile.assumes`, and their mark. Capitals: it saves messages that other systems have to send."""
ELSEWHERE = (
    (ROOT, "delivered"),
    (ROOT, "healed_s"),
    (LATTICE, "delivered"),
    (LATTICE, "upkeep"),
    (LATTICE, "publication"),
    (CLIENTS_WALK, "delivered"),
    (ALL_WALK, "delivered"),
    (RADIO, "delivered"),
)
SIZES = tuple(product((LARGE, DENSE), ("delivered", "upkeep", "publication", "healed_s")))
WEAK_LINKS = (
    *product((FILTERED,), ("delivered", "upkeep", "publication", "delay_ms")),
    (WEAK, "delivered"),
    *product((LOSSY,), ("delivered", "total", "delay_ms")),
)
COLOURS = dict(zip(VARIANTS, ("#E69F00", "#0072B2"), strict=True))
ACROSS = 9  # panels of rates
TOP = 400  # B/s, of their scale


def given(system: str) -> str:
    """Return short labels for what a protocol assumes instead of paying for it in messages, such as known routes."""
    profile = PROTOCOLS[system].profile
    assumes = " ".join(profile.assumes if profile else ())
    return ", ".join(mark for words, mark in GIVEN.items() if words in assumes).replace(", (", "\n(")


class _Cells:
    """The data points of the figure, indexed by protocol, metric, sweep, variant and rate."""

    def __init__(self, cells: Sequence[Cell]) -> None:
        self._by_key = {(c.series, c.metric, *c.axes.values()): c for c in cells}
        self.systems = list(dict.fromkeys(c.series for c in cells))
        self.files = {c.axes["sweep"] for c in cells}
        self.played = {
            (c.series, c.axes["sweep"], c.axes["parameters"]) for c in cells if c.metric in COLUMNS
        }
        self.seeds = max(c.n for c in cells)
        self._means = {
            (Point(c.axes["sweep"], c.series, c.axes["parameters"]), c.metric): c.mean for c in cells
        }

    def star(self, system: str, file: str, variant: str) -> str:
        """Return a star if the protocol delivers too little to win in the sweep `file`."""
        return " *" if standings_in(file, self._means)[Point(file, system, variant)]["is_starred"] else ""

    def get(self, system: str, metric: str, file: str, variant: str, rate: float | str = "") -> Cell | None:
        """Return the data point of the protocol `system` for a metric, or None if it was not measured.

        `file` names the sweep, and `variant` is "default" or "tuned". `rate` is the publication rate per publisher in the
        sweep that varies it, and "" in all other sweeps.
        """
        return self._by_key.get((system, metric, file, variant, rate))

    def mean(
        self, system: str, metric: str, file: str, variant: str = DEFAULT, rate: float | str = ""
    ) -> float:
        """Return the mean of `metric` for the protocol `system` in the sweep `file`. Raises KeyError if it is missing.

        `variant` is "default" or "tuned"; `rate` is the publication rate, or "" if the sweep does not vary it.
        """
        return self._by_key[system, metric, file, variant, rate].mean


def size(cells: Sequence[Cell]) -> tuple[float, float]:
    """Return the width and height of the figure in inches."""
    return 12.5, 29.8 if RATES in _Cells(cells).files else 6.5


def draw(figure: Figure, all_cells: list[Cell]) -> None:
    """Draw the figure. If the sweep of rates is missing, draw only the first table."""
    cells = _Cells(all_cells)
    complete = RATES in cells.files
    # The subfigures hold four tables of bars, and then the panels of bytes by publication rate.
    subfigures: Any = figure.subfigures(5, height_ratios=(6.4, 6.4, 6.4, 6.4, 4.2)) if complete else [figure]
    first_columns = [(FIRST, metric) for metric in SETTINGS[FIRST].columns]
    legend = "Orange: default parameters. Blue: tuned, where tuning changes them."
    legend += "\n*: delivers clearly less than the best protocol, so the value can lose, but cannot win."
    _heading(
        subfigures[0],
        f"36 nodes; a random node fails for 10 s. Means of {cells.seeds} seeds with 95 % intervals. {legend}",
    )
    # The first table has a further column that lists what each protocol assumes.
    *panels, assumptions_panel = subfigures[0].subplots(
        1, len(first_columns) + 1, sharey=True, width_ratios=[1] * len(first_columns) + [1.5]
    )
    _table(panels, cells, first_columns)
    _bare(assumptions_panel, "given for free")
    for y, system in enumerate(cells.systems):
        assumptions_panel.text(0, y, given(system), va="center", fontsize=8)
    if complete:
        _heading(subfigures[1], "The same comparison on a larger network and on a denser network.")
        _table(subfigures[1].subplots(1, len(SIZES), sharey=True), cells, SIZES)
        _heading(
            subfigures[2],
            "Other settings. Protocols that support only channels cannot use the lattice's filters. †: the links "
            "to clients cost nothing.",
        )
        _table(subfigures[2].subplots(1, len(ELSEWHERE), sharey=True), cells, ELSEWHERE)
        _heading(
            subfigures[3],
            "Weak, asymmetric links with and without automatic link selection, and 30 % loss on every link.",
        )
        _table(subfigures[3].subplots(1, len(WEAK_LINKS), sharey=True), cells, WEAK_LINKS)
        _rates(subfigures[4], cells)


def _heading(part: Any, text: str) -> None:
    """Put a bold, left-aligned heading above the subfigure `part`."""
    part.suptitle(text, x=0.005, ha="left", fontsize=10, fontweight="bold")


def _bare(axes: Axes, title: str) -> None:
    """Give a panel a title, and remove its ticks and borders."""
    axes.set_title(title, loc="left", fontsize=8.5)
    axes.set_xticks([])
    axes.tick_params(length=0)
    axes.spines[:].set_visible(False)


def _table(panels: Sequence[Axes], cells: _Cells, shown: Sequence[tuple[str, str]]) -> None:
    """Draw one panel for each sweep and metric, with bars for every protocol."""
    for axes, (file, metric) in zip(panels, shown, strict=True):
        _bare(axes, ("" if file == FIRST else f"{SETTINGS[file].heading}\n") + COLUMNS[metric].title)
        for y, system in enumerate(cells.systems):
            # Shade every second row.
            if y % 2 == 0:
                axes.axhspan(y - 0.5, y + 0.5, color="#f4f4f4", linewidth=0, zorder=0)
            variants = [variant for variant in VARIANTS if (system, file, variant) in cells.played]
            for k, variant in enumerate(variants):
                # The bars of the default and the tuned variant share the protocol's row, and are centred in it.
                bar_y = y + 0.42 * (k - (len(variants) - 1) / 2)
                # A dagger marks a protocol that reaches its clients over lossless links instead of the radio.
                mark = " †" if has_access_links(file, system) else ""
                found = cells.get(system, metric, file, variant)
                mark += cells.star(system, file, variant) if found and metric != "delivered" else ""
                _bar(axes, bar_y, found, cells.seeds, COLOURS[variant], mark)
        axes.set_xlim(0, None)
    panels[0].set_yticks(range(len(cells.systems)), [PROTOCOLS[name].title for name in cells.systems], size=9)
    panels[0].set_ylim(len(cells.systems) - 0.5, -0.5)


def _bar(axes: Axes, y: float, c: Cell | None, seeds: int, colour: str, mark: str) -> None:
    """Draw a mean as a labelled bar. If some runs have no value, a mean would flatter, so show the count of runs
    instead.
    """
    text = "–" if c is None else f"only {c.n} of {seeds} runs"
    if c is not None and c.n == seeds:
        text = f"{c.mean:,.{COLUMNS[c.metric].decimals}f} ±{c.half:,.{COLUMNS[c.metric].decimals}f}"
        axes.barh(y, c.mean, 0.4, color=colour, alpha=0.35, linewidth=0)
    axes.annotate(text + mark, (0, y), (2, -0.5), textcoords="offset points", va="center", fontsize=7.5)


def _rates(part: Any, cells: _Cells) -> None:
    """Draw into the subfigure `part` a panel for each protocol with its total bytes by publication rate, beside flooding.

    Lines are predicted from the first sweep, and dots are simulated.
    """
    _heading(
        part,
        "Total bytes by rate. Lines: predicted from the first table. Dots: simulated. Grey: flooding (dashed: no "
        "hellos). Titles: break-even rate.",
    )
    systems = [system for system in cells.systems if system != "flooding"]
    # The number of rows is rounded up.
    panels = part.subplots(-(-len(systems) // ACROSS), ACROSS, sharex=True, sharey=True, squeeze=False)
    rates = [cells.mean("flooding", "publications_per_s", RATES, rate=rate) for rate in RATES_PER_S]
    x_limits, nodes = (0, 1.6 * rates[-1]), SCENARIO["topology"]["n"]

    def line(axes: Axes, system: str, variant: str, *, upkeep: bool = True, **style: Any) -> None:
        """Draw a protocol's predicted bytes by publication rate; `upkeep` includes its control overhead."""
        overhead, publication_bytes = (
            cells.mean(system, metric, FIRST, variant) for metric in ("upkeep", "publication")
        )
        axes.plot(
            x_limits,
            [upkeep * overhead + x * publication_bytes / nodes for x in x_limits],
            linewidth=1.2,
            **style,
        )

    for axes, system in zip(panels.flat, systems, strict=False):
        line(axes, "flooding", DEFAULT, color="#999999")
        line(axes, "flooding", DEFAULT, upkeep=False, color="#999999", linestyle="--")
        for variant in (v for v in VARIANTS if (system, FIRST, v) in cells.played):
            line(axes, system, variant, color=COLOURS[variant])
        totals = [cells.mean(system, "total", RATES, rate=rate) for rate in RATES_PER_S]
        axes.plot(rates, totals, "o", color=COLOURS[DEFAULT], markersize=3.5)
        style_axes(axes)
        axes.tick_params(labelsize=8)
        name = PROTOCOLS[system].title.partition(" (")[0]
        axes.set_title(f"{name}\n{_break_even(cells, system)}", loc="left", fontsize=7.5)
        if cells.mean(system, "upkeep", FIRST) > TOP:
            axes.text(0.04, 0.9, "above the scale", transform=axes.transAxes, color=COLOURS[DEFAULT], size=8)
    for unused in panels.flat[len(systems) :]:
        unused.set_visible(False)
    panels[0, 0].set(xlim=x_limits, ylim=(0, TOP))
    part.supxlabel("publications per second in the whole network", color=GREY, fontsize=9)
    part.supylabel("B/s per node", color=GREY, fontsize=9)


def _break_even(cells: _Cells, system: str) -> str:
    """Return a caption with the publication rates above which the protocol sends fewer bytes than flooding."""
    if system in REACTIVE:
        return "no fixed overhead"

    def rate(variant: str) -> str:
        c = cells.get(system, "break_even", FIRST, variant)
        return "never" if c is None else f"{c.mean:.1f}{cells.star(system, FIRST, variant).strip()}"

    return ", ".join(
        f"{variant} {rate(variant)}" for variant in VARIANTS if (system, FIRST, variant) in cells.played
    )
