"""Compares managed flooding on LoRa with Meshtasticator, by replaying its publications.

`python -m tests.engine.protocols.test_meshtasticator` prints the table of docs/trust.md.

In Meshtasticator a withdrawn frame blocks the queue until its wait ends, and a reception does not restart the wait.
Ringcast follows the firmware in both respects.
"""

import csv
import sys
from pathlib import Path
from statistics import fmean

import pytest

from tests.engine.support import document_of, play, publish, subscribe

FOLDER = Path(__file__).with_name("meshtasticator")
CASES = [("valley-10", 900), ("town-20", 900), ("valley-10", 100), ("town-20", 100)]


def rows(name, **wanted):
    with (FOLDER / f"{name}.csv").open(encoding="utf-8") as file:
        return [row for row in csv.DictReader(file) if all(row[k] == str(x) for k, x in wanted.items())]


def replayed(peer):
    """Return the reach, the transmissions per publication and the delay of the run that replays a row of the peer."""
    nodes = [{"id": x["id"], "x": float(x["x"]), "y": float(x["y"])} for x in rows(peer["layout"])]
    events = [subscribe(node["id"]) for node in nodes]
    same_run = {key: peer[key] for key in ("layout", "period_s", "seed")}
    events += [publish(x["node"], float(x["t"])) for x in rows("publications", **same_run)]
    topology = {"kind": "explicit", "nodes": nodes, "unit": "m"}
    settings = {"radio": {"kind": "lora", "tx_dbm": 30, "shadowing_db": 0}, "seed": int(peer["seed"])}
    run = play(document_of("managed-flooding", topology, events, int(peer["duration_s"]) + 300, **settings))
    published = len(run.publications)
    assert published == int(peer["publications"])
    assert not any(p.duplicates for p in run.publications)
    delays = [t - p.t for p in run.publications for t, _ in p.arrivals()]
    return len(delays) / published / (len(nodes) - 1), run.counts["DATA"] / published, fmean(delays)


def compared(layout, period_s):
    """Return (Ringcast's mean, the peer's mean) over ten seeds, for the reach, the transmissions and the delay."""
    peers = rows("results", layout=layout, period_s=period_s)
    assert len(peers) == 10
    theirs = [fmean(float(x[key]) for x in peers) for key in ("reach", "tx_per_publication", "delay_s")]
    return list(zip(map(fmean, zip(*map(replayed, peers), strict=True)), theirs, strict=True))


@pytest.mark.slow
@pytest.mark.parametrize(("layout", "period_s"), CASES)
def test_managed_flooding_on_lora_agrees_with_meshtasticator(layout, period_s):
    reach, transmissions, delay = compared(layout, period_s)
    is_loaded = period_s == 100
    assert reach[0] == pytest.approx(reach[1], abs=0.09 if is_loaded else 0.05)
    assert transmissions[0] == pytest.approx(transmissions[1], rel=0.10 if is_loaded else 0.07)
    assert is_loaded or delay[0] == pytest.approx(delay[1], rel=0.10)


if __name__ == "__main__":
    for layout, period_s in CASES:
        reach, *others = compared(layout, period_s)
        cells = [f"{100 * reach[0]:.1f} ({100 * reach[1]:.1f})", *(f"{a:.2f} ({b:.2f})" for a, b in others)]
        sys.stdout.write(f"| {layout} | {period_s} | {' | '.join(cells)} |\n")
