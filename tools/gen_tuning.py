"""Writes the runs of the figure `tuning` as sweep documents: `python -m tools.gen_tuning`.

The curves follow from docs/figures/tuning.csv, so make that first.
"""

import csv
import json
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from engine.registry import PROTOCOLS
from ringcast.research import tuning

ROOT = Path(__file__).parents[1]
RESULTS = ROOT / "docs" / "figures" / "tuning.csv"
FOLDER = ROOT / "examples" / "sweeps" / "tuning"
METRICS = ["upkeep.structure", "upkeep.subscriptions", "bytes_for.upkeep", "healed_s", "delivery_ratio"]


def documents() -> dict[str, dict[str, Any]]:
    """By file name: all candidates on the tuning seeds, and the points of the curves on the reported seeds."""
    candidates = [(system, label) for system in tuning.SYSTEMS for label in tuning.candidates(system)]
    with RESULTS.open(encoding="utf-8") as file:
        points = [
            (row["series"], row["candidate"]) for row in csv.DictReader(file) if row["seeds"] == "reported"
        ]
    return {
        "candidates.json": _sweep("Tuning: all candidates", candidates, tuning.TUNING_SEEDS),
        "curves.json": _sweep("Tuning: upkeep against healing", dict.fromkeys(points), tuning.REPORTED_SEEDS),
    }


def _sweep(name: str, candidates: Iterable[tuple[str, str]], seeds: range) -> dict[str, Any]:
    protocols = {
        f"{PROTOCOLS[system].title}: {label}": {"name": system, "params": tuning.params_of(system, label)}
        for system, label in candidates
    }
    # An axis takes each value once, and two labels can stand for the same parameters.
    labels = {json.dumps(protocol): label for label, protocol in reversed(protocols.items())}
    protocols = {label: protocol for label, protocol in protocols.items() if label in labels.values()}
    return {
        "version": 1,
        "name": name,
        "base": tuning.SCENARIO | {"protocol": {"name": "psvr"}},
        "axes": [{"path": "protocol", "values": list(protocols.values()), "labels": list(protocols)}],
        "first_seed": seeds.start,
        "repetitions": len(seeds),
        "metrics": METRICS,
    }


def _text(document: dict[str, Any]) -> str:
    """JSON with one line for each field, and for each value and label of the axis."""
    (axis,) = document["axes"]
    lists = {
        key: ",\n    ".join(json.dumps(x, ensure_ascii=False) for x in axis[key])
        for key in ("values", "labels")
    }
    fields = "".join(f'  "{key}": {json.dumps(value)},\n' for key, value in document.items() if key != "axes")
    inner = "".join(f', "{key}": [\n    {lines}\n  ]' for key, lines in lists.items())
    return f'{{\n{fields}  "axes": [{{"path": "{axis["path"]}"{inner}}}]\n}}\n'


if __name__ == "__main__":
    FOLDER.mkdir(exist_ok=True)
    for file_name, sweep in documents().items():
        (FOLDER / file_name).write_text(_text(sweep), encoding="utf-8")
