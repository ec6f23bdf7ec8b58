"""Provides sweep results with every metric, for which the worst run and the runs that never recovered are known."""

from engine.run.measure.metrics import METRICS
from engine.sweeps import load_sweep
from engine.sweeps.rows import row_columns

MORE_IS_BETTER = {
    "delivery_ratio",
    "delivery_of_published",
    "delivery_of_routed",
    "delivered",
    "received",
    "least_battery_days",
}
RING_TIMES = {"stabilised_s.ring", "stabilised_rounds.ring", "legitimate_s.ring"}
NAMES = [f"{m.name}.ring" if m.family else m.name for m in METRICS]
FAILED, MIDDLE, LOWEST, HIGHEST, NULL = range(5)
VALUES = {MIDDLE: 2, LOWEST: 1, HIGHEST: 6}
DOCUMENT = {
    "version": 1,
    "base": {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "protocol": {"name": "psvr"},
        "duration_s": 1,
    },
    "axes": [{"path": "protocol.name", "values": ["psvr", "shen"]}, {"path": "topology.n", "values": [3, 4]}],
    "repetitions": 5,
    "metrics": NAMES,
}
SWEEP = load_sweep(DOCUMENT, checked=True)
ROWS = [
    dict.fromkeys(row_columns(SWEEP))
    | dict.fromkeys(NAMES, VALUES.get(run % 5))
    | {"run": run, "point": run // 5, "seed": run % 5, "error": "oh" if run % 5 == FAILED else None}
    for run in range(SWEEP.runs)
]


def expected(point, metric):
    """Return the worst run and the number of runs that never recovered. Points 2 and 3 use Shen, which has no ring."""
    if metric == "healed_s" or (metric in RING_TIMES and point < 2):
        return 5 * point + NULL, 1
    return 5 * point + (LOWEST if metric in MORE_IS_BETTER else HIGHEST), 0
