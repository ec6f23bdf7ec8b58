"""Tunes four protocols in each cell of the map of unstable links, and judges the tuned protocols on other seeds.

`ringcast study map-unstable-links --out DIR` prints every candidate, and writes the engine's verdicts.

A protocol first chooses its hellos while it renews in every second, so that no hellos fail for want of renewals. It then
chooses the renewal period. Each step takes the fewest bytes among the candidates that deliver ENOUGH, or else the most
deliveries. Flooding has nothing to tune, because its hellos only cost bytes.

The prepared sweep lists the settings that were chosen in any cell, so it contains all runs of the verdicts.
"""

from collections.abc import Iterator
from functools import cache
from itertools import product
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

from backend import examples
from backend.system.terminal import clear_progress
from engine.commands.fail_link import RestoreLink
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep, load_sweep
from engine.sweeps.decision.decide import decide
from ringcast.research import winner_maps as maps
from ringcast.research.progress import OnProgress, tracked
from ringcast.research.system_sweeps import Document
from spark_batch.executor.play import Player

TUNED = ("psvr", "shen", "ringps")
HELLOS_S = {0.5: 0.25, 2: 0.5, 8: 1}
"""The candidates for the hello period, each with the period of the tree and the ring, as in the other maps."""
RENEWALS_S = (0.5, 1, 2, 4, 8, 16)
TUNING: Document = {"first_seed": 1001, "repetitions": 8, "metrics": ["bytes", "delivery_ratio"]}
ENOUGH = 0.96
"""One point above the goal's bound, because a verdict needs the whole confidence interval above that bound."""


class Setting(NamedTuple):
    """A protocol with its hello period and its renewal period, which is a lease or Shen's exchange period."""

    protocol: str
    hello_s: float
    renewal_s: float | None = None

    @property
    def label(self) -> str:
        renewal = f", renewal {self.renewal_s:g} s" if self.renewal_s else ""
        return f"{PROTOCOLS[self.protocol].title}, hello {self.hello_s:g} s{renewal}"

    @property
    def value(self) -> Document:
        """The setting as a value of the axis `protocol`."""
        params: Document = {"hello_s": self.hello_s, "hello_timeout_s": 3.2 * self.hello_s}
        if self.renewal_s:
            period_s = HELLOS_S[self.hello_s]
            params |= {"parent": "sticky", "beacon_s": period_s, "repeat": round(16 / period_s)}
            leased = {"number_s": period_s, "lease_s": self.renewal_s, "forget_s": 2.5 * self.renewal_s}
            params |= {"exchange_s": self.renewal_s} if self.protocol == "shen" else leased
        return {"name": self.protocol, "params": params}


FLOODING = Setting("flooding", 16)
"""A node accepts frames only from known neighbours, and slower hellos would not find them before the traffic starts."""
type At = tuple[int, int]
"""A cell, by the index of its value on each of the map's first two axes."""


def sweep(at: At, settings: list[Setting], **changes: Any) -> Sweep:
    """Return the sweep that compares these settings in one cell."""

    def only(axis: Document, k: int) -> Document:
        if "zip" in axis:
            return {"zip": [only(part, k) for part in axis["zip"]]}
        return axis | {"values": [axis["values"][k]]}

    document = examples.document(maps.UNSTABLE)
    choices = {
        "path": "protocol",
        "values": [x.value for x in settings],
        "labels": [x.label for x in settings],
    }
    axes = [*map(only, document["axes"][:2], at, strict=True), choices]
    plain = {key: x for key, x in document.items() if key != "goal" or len(settings) > 1}
    return load_sweep(plain | {"axes": axes, "method": "compiled"} | changes)


def _runs(grid: Sweep) -> list[dict[str, Any]]:
    runs = list(map(Player(grid).row, range(grid.runs)))
    if errors := [run["error"] for run in runs if run["error"]]:
        raise RuntimeError(errors[0])
    return runs


@cache
def _merit(at: At, setting: Setting) -> tuple[float, float]:
    """Return a key that prefers enough deliveries on the tuning seeds, and then few bytes."""
    runs = _runs(sweep(at, [setting], **TUNING))
    delivered, sent = (fmean(run[name] for run in runs) for name in ("delivery_ratio", "bytes"))
    clear_progress()
    print(*at, setting.label, f"{delivered:.1%}", f"{sent:.0f} bytes", sep="\t", flush=True)  # noqa: T201
    return min(delivered, ENOUGH), -sent


def tuned(at: At, protocol: str) -> Setting:
    """Choose the hellos of a protocol in a cell, and then its renewal period."""
    best = max((Setting(protocol, x, 1) for x in HELLOS_S), key=lambda x: _merit(at, x))
    return max((best._replace(renewal_s=x) for x in RENEWALS_S), key=lambda x: _merit(at, x))


@cache
def noticed(column: int, hello_s: float) -> float:
    """Return the share of the flaps during which an end of the link drops it from its neighbour table.

    All protocols share this layer, and it depends on neither traffic nor density. So Shen's runs on the tuning seeds
    of the last row stand for the whole column of the map.
    """
    grid, dropped = sweep((column, -1), [Setting("shen", hello_s, RENEWALS_S[-1])], **TUNING), []
    for document in map(grid.document, range(grid.runs)):
        run = Run(load_scenario(document), trace="none", engine="compiled", drawn=False, judged=False)
        run.advance(
            document["workload"]["start_s"]
        )  # the fault storm plans its flaps when the traffic starts
        repairs = [x for x in run.schedule.planned if isinstance(x, RestoreLink)]
        for repair in repairs:
            run.advance(repair.t)
            hood, (v, w) = run.simulation.state().hood, map(run.network.index, repair.link)
            dropped.append(not all(hood.up[a][list(hood.peer[a]).index(b)] for a, b in ((v, w), (w, v))))
    return fmean(dropped)


def judged(at: At) -> Iterator[maps.Row]:
    """Tune the protocols in a cell, and return their rows for the map's own seeds, with bytes and misses per run."""
    settings = [*(tuned(at, protocol) for protocol in TUNED), FLOODING]
    runs = _runs(grid := sweep(at, settings))
    assert grid.goal is not None
    answer = decide(grid, grid.goal, lambda names: [{key: [run.get(key) for run in runs] for key in names}])
    parts = [key for key in runs[0] if key.startswith(("bytes_for.", "missed_by."))]
    for row in maps.rows(maps.UNSTABLE, maps.IDEAL, answer):
        point = [x.protocol for x in settings].index(row["protocol"])
        own, setting = [run for run in runs if run["point"] == point], settings[point]
        timers = {"hello_s": f"{setting.hello_s:g}", "renewal_s": f"{setting.renewal_s or ''}"}
        timers["noticed"] = f"{noticed(at[0], setting.hello_s):.3g}" if setting.renewal_s else ""
        yield row | timers | {key: f"{fmean(run[key] for run in own):.6g}" for key in parts}


def write(folder: Path, on_progress: OnProgress) -> Path:
    """Tune and judge every cell, write the rows into `folder`, and return that file."""
    xs, ys = maps.values(maps.UNSTABLE)
    cells = product(range(len(xs)), range(len(ys)))
    table = [row for at in tracked(cells, on_progress) for row in judged(at)]
    return maps.write_rows(folder / maps.TUNED_DATA.name, table)
