"""Loads the results of ns-3 that are recorded in ns3.csv."""

import csv
from collections import defaultdict
from pathlib import Path

from ringcast.research.bench.ns3 import traffic
from ringcast.research.bench.ns3.agreement import Comparison
from ringcast.research.bench.ns3.cases import SEEDS, Case, Outcome


def _read():
    """Return the recorded outcomes of each case, one for each seed."""
    lines = (Path(__file__).parent / "ns3.csv").read_text("utf-8").splitlines()
    found = defaultdict(list)
    for pattern, layout, *texts in csv.reader(lines[3:]):
        numbers = [float(x) if "." in x else int(x) for x in texts]
        found[Case(pattern, layout, *numbers[:6])].append(Outcome(*numbers[7:]))
    return dict(found)


RECORDS = _read()
(TOO_LONG,) = (case for case in RECORDS if case.payload_bytes > 116)


def beside_the_records(case, engine):
    """Simulate a case on this engine, and return its comparison with the recorded runs of ns-3."""
    return Comparison(case, RECORDS[case], [traffic.play(case, seed, engine) for seed in SEEDS])
