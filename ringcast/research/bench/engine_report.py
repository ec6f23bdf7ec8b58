"""Formats the results of `ringcast bench engine` as Markdown tables and as a plot, for docs/performance.md."""

from dataclasses import dataclass
from pathlib import Path

lazy from matplotlib.axes import Axes
lazy from matplotlib.figure import Figure

from ringcast.research.bench.race import Result
from ringcast.research.bench.report import PAGE, replace_section, table, three_digits
from ringcast.research.plots import GREY, save, style_axes

MARK = "ringcast bench engine --write docs"
LONG_NODES = 1000
"""Nodes of the long run and of the runs on threads."""
TITLES = {
    "C++": "C++ by hand",
    "beacons compiled": "**ringcast, compiled**",
    "beacons interpreted": "ringcast, interpreted",
    "beacons plain": "ringcast, ordinary Python",
    "simpy lean": "SimPy, lean",
    "simpy idiomatic": "SimPy, idiomatic",
    "psvr compiled": "**ringcast, compiled**",
    "psvr compiled digest": "**ringcast, compiled**, digest",
    "psvr interpreted": "ringcast, interpreted",
    "psvr interpreted digest": "ringcast, interpreted, digest",
}
"""The contenders in the order of the tables."""
STYLES = {  # colours of Okabe and Ito, which colour-blind people can tell apart
    "C++": ("C++ by hand", "#000000", "-"),
    "beacons compiled": ("compiled", "#0072B2", "-"),
    "beacons interpreted": ("interpreted", "#D55E00", "-"),
    "beacons plain": ("ordinary Python", "#E69F00", "-"),
    "simpy lean": ("SimPy, lean", "#009E73", "-"),
    "simpy idiomatic": ("SimPy, idiomatic", "#CC79A7", "-"),
    "psvr compiled": ("compiled", "#0072B2", "-"),
    "psvr compiled digest": ("with digest", "#0072B2", "--"),
    "psvr interpreted": ("interpreted", "#D55E00", "-"),
    "psvr interpreted digest": ("with digest", "#D55E00", "--"),
}
LABEL_DISTANCE = 1.35  # least ratio between the positions of two labels


@dataclass
class Start:
    """The cost of a new process, from its start to the end of the first virtual second on 100 nodes."""

    name: str
    seconds: float
    cpu_s: float
    peak_mb: float


@dataclass
class Measured:
    """All results of the engine benchmark.

    `growth`: (events so far, ns per event) of a long run. `threads`: the seconds of a batch on one thread and on two.
    """

    machine: str
    results: list[Result]
    cpp: bool
    growth: list[tuple[int, float]]
    starts: list[Start]
    threads: tuple[float, float]

    @property
    def sizes(self) -> list[int]:
        """The network sizes that were measured, in ascending order."""
        return sorted({r.n for r in self.results})

    def find(self, name: str, n: int) -> Result | None:
        """Return the result of the benchmarked simulator `name` on n nodes, or None if it was not measured."""
        return next((r for r in self.results if (r.name, r.n) == (name, n)), None)

    def rate(self, name: str, n: int) -> float | None:
        """Return a contender's millions of events per CPU second on n nodes, or None if it was not measured."""
        result = self.find(name, n)
        return None if result is None else result.rate


def markdown(measured: Measured) -> str:
    """Return all results as Markdown tables."""
    on_one, on_two = measured.threads
    parts = [
        f"Machine: {measured.machine}.",
        "**Beacons** (only the tree layer)",
        table(
            ("nodes", "contender", "M events/s", "median", "ns/event", "× lean SimPy", "× C++", "peak MB"),
            [_beacon_row(measured, r) for r in _ordered(measured, psvr=False)],
        ),
        "**PSVR** (all layers)",
        table(
            ("nodes", "contender", "M events/s", "median", "ns/event", "compiled : interpreted", "peak MB"),
            [_psvr_row(measured, r) for r in _ordered(measured, psvr=True)],
        ),
        f"**A long run** (PSVR, compiled, {LONG_NODES:,} nodes)",
        table(("events so far", "ns/event"), [(f"{e:,}", f"{ns:.0f}") for e, ns in measured.growth]),
        "**Start-up** (from the start of the process to the end of the first simulated second, 100 nodes)",
        table(
            ("engine", "seconds", "CPU seconds", "peak MB"),
            [(s.name, f"{s.seconds:.1f}", f"{s.cpu_s:.1f}", f"{s.peak_mb:,.0f}") for s in measured.starts],
        ),
        f"**Threads** (PSVR, {LONG_NODES:,} nodes, one run per seed, wall-clock time): "
        f"{on_one:.2f} s with one thread, {on_two:.2f} s with two, × {on_one / on_two:.2f}.",
    ]
    if not measured.cpp:
        parts.insert(1, "Without C++, because there is no working g++.")
    return "\n\n".join(parts) + "\n"


def _ordered(measured: Measured, *, psvr: bool) -> list[Result]:
    """Return the results of the PSVR workload or the beacon workload, in the order of the table's rows."""
    rows = [
        measured.find(name, n) for n in measured.sizes for name in TITLES if name.startswith("psvr") == psvr
    ]
    return [r for r in rows if r is not None]


def _beacon_row(measured: Measured, r: Result) -> tuple[str, ...]:
    """Return a row of the beacon table, with the speed relative to lean SimPy and to C++."""
    lean, cpp = measured.rate("simpy lean", r.n), measured.rate("C++", r.n)
    return (*_common_columns(r), _ratio(r.rate, lean), _ratio(r.rate, cpp), f"{r.peak_mb:,.0f}")


def _psvr_row(measured: Measured, r: Result) -> tuple[str, ...]:
    """Return a row of the PSVR table, with the compiled engine's speed relative to the interpreted engine."""
    other = measured.rate(r.name.replace("compiled", "interpreted"), r.n) if "compiled" in r.name else None
    return (*_common_columns(r), _ratio(r.rate, other), f"{r.peak_mb:,.0f}")


def _common_columns(r: Result) -> tuple[str, ...]:
    """Return the cells that both tables have: nodes, contender, best rate, median rate and ns per event."""
    rates = (r.rate, r.median_rate, 1e3 / r.rate)
    return f"{r.n:,}", TITLES[r.name], *map(three_digits, rates)


def _ratio(a: float, b: float | None) -> str:
    """Format a / b, or return "" if b was not measured."""
    return "" if b is None else three_digits(a / b)


def rates(measured: Measured) -> str:
    """Return the manual's table: the best rate of each contender on each size of network."""
    rows = [
        ("PSVR" if name.startswith("psvr") else "beacons", title, *map(three_digits, found))
        for name, title in TITLES.items()
        if (found := [r.rate for n in measured.sizes if (r := measured.find(name, n))])
    ]
    head = ("case", "contender", *(f"{n:,} nodes" for n in measured.sizes))
    return f"Machine: {measured.machine}.\n\n{table(head, rows)}\n"


def write(measured: Measured, folder: Path) -> list[Path]:
    """Write the table of rates into performance.md and the plot beside it. Returns the files."""
    page, picture = folder / PAGE, folder / "images" / "performance.svg"
    replace_section(page, MARK, rates(measured))
    plot(measured, picture)
    return [page, picture]


def plot(measured: Measured, path: Path) -> None:
    """Plot rates over network sizes: a panel for each workload, a labelled line for each contender."""

    def draw(figure: Figure) -> None:
        """Draw the beacon workload in the left panel and PSVR in the right panel."""
        left, right = figure.subplots(1, 2, sharey=True)
        _panel(left, measured, "Beacons", psvr=False)
        _panel(right, measured, "PSVR, all layers", psvr=True)
        left.set_ylabel("million events per CPU second", color=GREY)

    save(path, (9, 4.4), draw)


def _panel(axes: Axes, measured: Measured, title: str, *, psvr: bool) -> None:
    """Plot the event rates of one workload over the network size, with a label at the end of each line."""
    sizes = measured.sizes
    # Each label is (the rate at the right end of its line, text, colour).
    labels: list[tuple[float, str, str]] = []
    for name, (label, colour, dashes) in STYLES.items():
        rows = [r for n in sizes if (r := measured.find(name, n)) is not None]
        if name.startswith("psvr") != psvr or not rows:
            continue
        rates = [r.rate for r in rows]
        axes.plot([r.n for r in rows], rates, dashes, color=colour, marker="o", markersize=4, linewidth=1.8)
        labels.append((rates[-1], label, colour))
    all_rates = [r.rate for r in measured.results]
    axes.set(xscale="log", yscale="log", xlabel="nodes")
    # The x axis extends beyond the largest size to leave room for the labels.
    axes.set(xlim=(sizes[0] / 1.3, sizes[-1] * 16), ylim=(min(all_rates) / 1.6, max(all_rates) * 1.6))
    axes.set_title(title, loc="left", fontsize=11)
    axes.set_xticks(sizes, [f"{n:,}" for n in sizes])
    axes.yaxis.set_major_formatter(lambda rate, _: f"{rate:g}")
    style_axes(axes)
    # Place the labels from the bottom up, and raise a label if it would overlap the label below it.
    label_y = 0.0
    for rate, label, colour in sorted(labels):
        label_y = max(rate, label_y * LABEL_DISTANCE)
        axes.annotate(label, (sizes[-1] * 1.2, label_y), color=colour, va="center", fontsize=9)
