"""Compares low-power listening with ContikiMAC. `python -m tests.engine.radios.test_contikimac` prints the table's rows.

The files in `firmware` have the results of Contiki 32b5b17f6 on emulated Tmote Sky nodes (Cooja and MSPSim, a lossless disk
of 50 m) for three seeds. For the star, the firmware was changed to back off after a missing ACK.
"""

import json
import sys
from itertools import combinations
from math import dist
from pathlib import Path
from statistics import fmean

import networkx as nx
import pytest

import ringcast
from ringcast import Protocol, Publication, message

CASES = {
    path.stem: json.loads(path.read_text("utf-8"))
    for path in sorted(Path(__file__).parent.glob("firmware/*.json"))
}


class PlainFlood(Protocol):
    """Every node broadcasts each publication once, without a delay of its own."""

    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)


class ToTheHub(Protocol):
    """Every node sends its publications to node 0."""

    def publish(self, p: Publication):
        self.to(type(self.id)(0)).report(p)

    @message
    def report(self, sender, p: Publication):
        self.deliver(p)


def figures(case, seed):
    """Simulate a case, and return the figures that the firmware's runs give. Deliveries after the end do not count."""
    places, end_s = case["positions"], case["duration_s"]
    graph = nx.empty_graph(len(places))
    graph.add_edges_from((v, w) for v, w in combinations(graph, 2) if dist(places[v], places[w]) <= 50)
    events = [{"t": 0, "do": "subscribe", "node": v, "channel": "a"} for v in case["subscribers"]]
    events += [{"t": t, "do": "publish", "node": v, "channel": "a"} for t, v in case["publications"]]
    protocol = PlainFlood if case["protocol"] == "flood" else ToTheHub
    run = ringcast.run(
        topology=graph, seed=seed, protocol=protocol, radio=case["radio"], events=events, duration_s=end_s
    )
    timely, budget = run.deliveries[run.deliveries["delivered_s"] <= end_s], run.report["radio_budget"]
    return {
        "delivered_percent": 100 * len(timely) / len(case["subscribers"]) / len(case["publications"]),
        "delay_s": timely["delay_s"].mean(),
        "mean_on_percent": 100 * budget["mean_radio_on_share"],
        "most_on_percent": 100 * budget["most_awake"]["radio_on_share"],
    }


def means(case):
    rows = [figures(case, seed) for seed in range(1, 21)]
    return {name: fmean(row[name] for row in rows) for name in case["firmware"]}


def table_row(name, found):
    """Return a row of the table in docs/trust.md, with the firmware's range in brackets."""
    columns = zip(found.values(), CASES[name]["firmware"].values(), (1, 2, 2, 2), strict=True)
    return (
        f"| {name} | "
        + " | ".join(f"{x:.{d}f} ({min(r):.{d}f}–{max(r):.{d}f})" for x, r, d in columns)
        + " |"
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["grid-flood", "hidden-star"])
def test_the_mean_of_20_seeds_is_within_the_widened_range_of_the_firmware(name):
    case = CASES[name]
    found, firmware = means(case), case["firmware"]
    delivered = firmware["delivered_percent"]
    points = 5 if fmean(delivered) < 98 else 2
    assert min(delivered) - points <= found["delivered_percent"] <= max(delivered) + points
    # The handlers of a broadcast run at the train's end, on average half an interval after the receiver has woken.
    later_s = case["radio"]["wake_interval_s"] / 2 * (case["protocol"] == "flood")
    for figure, margin, more in [
        ("delay_s", 0.3, later_s),
        ("mean_on_percent", 0.15, 0),
        ("most_on_percent", 0.2, 0),
    ]:
        assert (
            (1 - margin) * min(firmware[figure])
            <= found[figure]
            <= (1 + margin) * max(firmware[figure]) + more
        )
    assert table_row(name, found) in (Path(__file__).parents[3] / "docs" / "trust.md").read_text("utf-8")


if __name__ == "__main__":
    sys.stdout.writelines(table_row(name, means(case)) + "\n" for name, case in CASES.items())
