"""Reads the stored verdicts of the three ready winner maps, and measures the two maps without faults.

`ringcast study winner-maps --out DIR` runs these two with `ringcast sweep`, on their ideal radio and on IEEE 802.15.4,
and writes the engine's verdicts. It keeps the runs in DIR, so a second call continues them. `unstable_links` measures
the third map.

On IEEE 802.15.4 there is no shadowing, and the traffic starts 48 s later, so that lost subscriptions have been repaired.
In the dense networks of the second map, the fastest timers make the ring overload that radio.
"""

import csv
import json
import subprocess
import sys
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import groupby, product
from pathlib import Path
from typing import Any

from backend import examples
from backend.jobs.decisions import decision
from backend.settings import ROOT
from backend.system.extras import MissingExtra
from backend.system.platforms import spark_problem
from engine import ENGINE_VERSION
from engine.registry import PROTOCOLS
from engine.sweeps.decision.answer import Decision
from ringcast.research.system_sweeps import STANDARD

SHORTCUTS, BYTES, UNSTABLE = MAPS = ("map-shortcuts", "map-bytes", "map-unstable-links")
IDEAL, IEEE = RADIOS = ("ideal", "ieee802.15.4")
SWEPT = tuple(product((SHORTCUTS, BYTES), RADIOS))
"""The maps and radios whose verdicts come from one sweep each."""
LATER_S = 48
"""On IEEE 802.15.4 the traffic begins three of the longest leases later, so that lost SUBs have been repaired."""
DATA = ROOT / "docs" / "figures" / "winner-maps.csv"
TUNED_DATA = DATA.with_name(f"{UNSTABLE}.csv")

Row = dict[str, str]
"""The results of one protocol in one cell, with the timers that the verdict ranks first."""


def document(name: str, radio: str) -> dict[str, Any]:
    """Return the sweep document of a map for a radio."""
    found = examples.document(name)
    if radio == IDEAL:
        return found
    base, workload = found["base"], found["base"]["workload"]
    times = {path: base[path] + LATER_S for path in ("warmup_s", "duration_s")}
    traffic = {path: workload[path] + LATER_S for path in ("start_s", "end_s")}
    return found | {"base": base | times | {"radio": STANDARD, "workload": workload | traffic}}


def values(name: str) -> tuple[list[str], list[str]]:
    """Return the values of `x` and of `y`, as DATA has them. The first axis of a `zip` names its values."""
    axes = (axis.get("zip", [axis])[0] for axis in examples.document(name)["axes"])
    x, y, _ = ([f"{value}" for value in axis["values"]] for axis in axes)
    return x, y


def degrees() -> dict[str, int]:
    """Return the mean degree in each row of the map of unstable links, by the row's number of subscribers."""
    subscribers, degree = (axis["values"] for axis in examples.document(UNSTABLE)["axes"][1]["zip"])
    return dict(zip(map(str, subscribers), degree, strict=True))


def rows(name: str, radio: str, answer: Decision) -> Iterator[Row]:
    """Return the rows of DATA for a map. `x` and `y` are the values of its first two axes."""
    for cell in answer.cells:
        x, y = (axis.names[j] for axis, j in zip(answer.axes, cell.at, strict=True))
        for result in cell.results:
            if result.is_variant:
                continue
            choice, (delivered,) = answer.choices[result.choice], result.bounds
            numbers = {
                "margin": cell.margin,
                "mean": result.mean.value,
                "ci95_low": result.mean.low,
                "ci95_high": result.mean.high,
                "delivered": delivered.value,
                "delivered_low": delivered.low,
                "delivered_high": delivered.high,
            }
            yield {
                "sweep": name,
                "radio": radio,
                "x": x,
                "y": y,
                "protocol": choice.protocol or "",
                "choice": choice.label,
                "bound": result.state,
                "contends": "yes" if result.choice in cell.contenders else "no",
                "verdict": cell.verdict,
                **{key: "" if value is None else f"{value:.6g}" for key, value in numbers.items()},
                "engine": ENGINE_VERSION,
            }


@cache
def stored(name: str, radio: str) -> dict[tuple[str, str], list[Row]]:
    """Return the stored rows of each cell by its `x` and `y`. The contenders come first, and then the best."""
    table = csv.DictReader((TUNED_DATA if name == UNSTABLE else DATA).read_text("utf-8").splitlines())
    own = (row for row in table if (row["sweep"], row["radio"]) == (name, radio))
    return {at: list(cell) for at, cell in groupby(own, lambda row: (row["x"], row["y"]))}


def contenders(cell: Sequence[Row]) -> list[str]:
    """Return the protocol that wins a cell, the protocols that tie, or the protocols that may still win."""
    return [row["protocol"] for row in cell if row["contends"] == "yes"]


def wins(name: str, radio: str, protocol: str) -> dict[tuple[str, str], Row]:
    """Return the protocol's row in each cell that it wins."""
    firsts = {at: cell[0] for at, cell in stored(name, radio).items()}
    return {
        at: row for at, row in firsts.items() if (row["verdict"], row["protocol"]) == ("winner", protocol)
    }


def words(cell: Sequence[Row]) -> list[str]:
    """Return the verdict of a cell in the words of the web UI's map, with an entry for each line."""
    names, first = [PROTOCOLS[name].title for name in contenders(cell)], cell[0]
    match first["verdict"]:
        case "winner":
            return [*names, f"−{lead(first):.0f}\xa0%" if first["margin"] else "alone"]
        case "tie":
            return [names[0], *(f"=\xa0{name}" for name in names[1:])]
        case "open":
            return [f"{name}?" for name in names]
    return ["Nobody"]


def lead(winner: Row) -> float:
    """Return by how many per cent a winner is cheaper than the runner-up."""
    return -100 * float(winner["margin"])


def _measured(name: str, radio: str, folder: Path, master: str | None) -> Iterator[Row]:
    out = folder / f"{name}-{radio}"
    command = [sys.executable, "-P", "-m", "spark_batch", "sweep", "-", "--out", str(out)]
    command += ["--resume"] * out.exists() + ([] if master is None else ["--master", master])
    done = subprocess.run(command, input=json.dumps(document(name, radio)).encode(), check=False)
    if done.returncode:
        raise SystemExit(done.returncode)  # the sweep has printed its error
    return rows(name, radio, decision(folder, out.name, None))


def write(folder: Path, master: str | None) -> Path:
    """Run the sweeps that `folder` lacks, write their verdicts into it, and return that file."""
    if problem := spark_problem():
        raise MissingExtra(f"study winner-maps {problem}")
    table = [row for name, radio in SWEPT for row in _measured(name, radio, folder, master)]
    return write_rows(folder / DATA.name, table)


def write_rows(path: Path, table: Sequence[Row]) -> Path:
    """Write rows as a CSV file, and return its path."""
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, list(table[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows(table)
    return path
