"""Answers frontend/src/sweep/relativeFixture.ts: each line of stdin has values by run, and gets their relative values."""

import json
import sys

import numpy as np

from engine.sweeps.relative import relative_to

if __name__ == "__main__":
    for query in map(json.loads, sys.stdin):
        values, seeds = np.full(query["shape"], np.nan), query["shape"][-1]
        values.flat[: len(query["values"])] = np.array(query["values"], float)
        points, shares = relative_to(values, query["axis"], query["at"], "", query["mostDots"])
        dots = {
            "run": list(shares),
            "point": [run // seeds for run in shares],
            "seed": [run % seeds for run in shares],
            "value": list(shares.values()),
            "of": len(query["values"]),
        }
        sys.stdout.write(json.dumps({"points": points, "dots": dots}) + "\n")
        sys.stdout.flush()
