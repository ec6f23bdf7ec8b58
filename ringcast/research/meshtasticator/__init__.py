"""Compares managed flooding on LoRa with Meshtasticator, by replaying its publications. See docs/trust.md.

In Meshtasticator a withdrawn frame blocks the queue until its wait ends, and a reception does not restart the wait.
Ringcast follows the firmware in both respects.
"""

import csv
from pathlib import Path
from statistics import fmean

from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.report import table
from ringcast.research.progress import OnProgress, tracked

FOLDER = Path(__file__).parent
CASES = [("valley-10", 900), ("town-20", 900), ("valley-10", 100), ("town-20", 100)]
"""The layouts, with the mean period of each publisher in seconds."""


def rows(name: str, **wanted: object) -> list[dict[str, str]]:
    """Return the rows of a stored file that have these values."""
    with (FOLDER / f"{name}.csv").open(encoding="utf-8") as file:
        return [row for row in csv.DictReader(file) if all(row[k] == str(x) for k, x in wanted.items())]


def replayed(result: dict[str, str]) -> tuple[float, float, float]:
    """Return the reach, the transmissions per publication and the delay of the run that replays a row of results.csv."""
    nodes = [{"id": x["id"], "x": float(x["x"]), "y": float(x["y"])} for x in rows(result["layout"])]
    publications = rows("publications", **{key: result[key] for key in ("layout", "period_s", "seed")})
    events = [{"t": 0.0, "do": "subscribe", "node": node["id"], "channel": "c"} for node in nodes]
    events += [{"t": float(x["t"]), "do": "publish", "node": x["node"], "channel": "c"} for x in publications]
    document = {
        "version": 1,
        "seed": int(result["seed"]),
        "topology": {"kind": "explicit", "nodes": nodes, "unit": "m"},
        "radio": {"kind": "lora", "tx_dbm": 30, "shadowing_db": 0},
        "protocol": {"name": "managed-flooding"},
        "events": events,
        "duration_s": int(result["duration_s"]) + 300,
    }
    run = Run(load_scenario(document))
    run.advance(run.scenario.duration_s)
    published = len(run.publications)
    assert published == int(result["publications"])
    assert not any(p.duplicates for p in run.publications)
    delays = [t - p.t for p in run.publications for t, _ in p.arrivals()]
    return len(delays) / published / (len(nodes) - 1), run.counts["DATA"] / published, fmean(delays)


def compared(layout: str, period_s: int) -> list[tuple[float, float]]:
    """Return (Ringcast's mean, Meshtasticator's mean) over ten seeds, for the reach, the transmissions and the delay."""
    results = rows("results", layout=layout, period_s=period_s)
    assert len(results) == 10
    theirs = [fmean(float(x[key]) for x in results) for key in ("reach", "tx_per_publication", "delay_s")]
    return list(zip(map(fmean, zip(*map(replayed, results), strict=True)), theirs, strict=True))


def comparison(on_progress: OnProgress) -> str:
    """Return the Markdown table of all cases, with Meshtasticator's results in brackets."""
    lines = []
    for layout, period_s in tracked(CASES, on_progress):
        (own, theirs), *others = compared(layout, period_s)
        reach = f"{100 * own:.1f} ({100 * theirs:.1f})"
        lines.append([layout, str(period_s), reach, *(f"{a:.2f} ({b:.2f})" for a, b in others)])
    return table(
        ["layout", "period, s", "nodes reached, %", "transmissions per publication", "delay, s"], lines
    )
