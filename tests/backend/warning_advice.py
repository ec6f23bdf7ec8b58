"""Has a scenario for each kind of warning, and for each form that a kind can advise.

As a program, this module prints the warnings of these scenarios for the tests of the web UI.
"""

import json
import sys

from backend.catalogue.run_problems import details
from engine.core.warning_kinds import WarningKind as Kind
from engine.run.measure.books import books_of
from engine.run.measure.warning_list import all_warnings
from engine.run.measure.window import after_warmup
from engine.scenario.field_titles import titles_in_warnings
from tests.backend.choices.pickers import served
from tests.backend.test_warning_list import (
    CASES,
    LOAD,
    LORA,
    explicit,
    line,
    measured,
    with_plugin,
)
from tests.engine.support import play, publish

GRID = {
    "kind": "explicit",
    "nodes": [{"id": str(v), "x": v % 5 * 25, "y": v // 5 * 25} for v in range(15)],
    "range_m": 26,
}
UNLINKED = explicit(90_000, unit="m", links=[])
HIGH = [node | {"antenna_height_m": 5} for node in UNLINKED["nodes"]]
WEAK_LEAF = {
    "kind": "explicit",
    "nodes": [{"id": str(v)} for v in range(10)],
    "links": [[str(v), str(v + 1)] for v in range(9)],
    "quality": [[1, 1]] * 8 + [[0.3, 0.3]],
}
WEAK_SIGNAL = {
    "kind": "explicit",
    "nodes": [{"id": name} for name in ("mill", "farm", "forest")],
    "links": [["mill", "farm"], ["farm", "forest"]],
    "snr": [[-14, -12.5], [-19, None]],
}
FAR_APART = {
    "kind": "explicit",
    "unit": "m",
    "nodes": [{"id": "mill", "x": 0, "y": 0, "gain_dbi": 3}, {"id": "farm", "x": 90_000, "y": 0}],
    "links": [],
}
SLEEPING = {"kind": "unit-disk", "mac": "low-power-listening"}
OTHER_CASES = {
    (Kind.WILDCARDS, "published"): line(events=[publish("0", 0.5, "farm/#")]),
    (Kind.IGNORED_DATA, "heights"): line(
        "silent", topology=UNLINKED | {"nodes": HIGH}, radio={"kind": "log-distance"}
    ),
    (Kind.IGNORED_DATA, "weak link"): line("silent", topology=WEAK_SIGNAL, radio=LORA),
    (Kind.RADIO_RANGE, "signals"): line("silent", topology=WEAK_SIGNAL, radio=LORA),
    (Kind.RADIO_RANGE, "powers"): line("silent", topology=FAR_APART, radio=LORA),
    (Kind.UNREACHABLE_NODES, "threshold"): line("psvr", topology=WEAK_LEAF, radio={"kind": "measured"}),
    (Kind.EARLY_PUBLICATIONS, "workload"): measured(
        1, workload=LOAD | {"start_s": 0.5}, params={"quality_in": 0.9}
    ),
    (Kind.EARLY_PUBLICATIONS, "selected"): line(
        "psvr", [publish("0", 0.5)], topology=GRID, radio={"kind": "log-distance", "mac": "simple"}
    ),
    (Kind.RADIO_RANGE, "generated"): line(
        "silent", topology={"kind": "geometric", "n": 12, "mean_degree": 6, "side_m": 20_000}, radio=LORA
    ),
    (Kind.RADIO_RANGE, "own values"): line("silent", topology=UNLINKED | {"nodes": HIGH}, radio=LORA),
    (Kind.RADIO_RANGE, "clique"): line(
        "silent", topology={"kind": "geometric", "n": 12, "mean_degree": 6, "side_m": 500}, radio=LORA
    ),
    (Kind.DEVICE_SETTINGS, "power"): line(
        "silent",
        topology=explicit(300, unit="m", links=[], device={"radio": {"tx_dbm": 19}}),
        radio=LORA | {"tx_dbm": 22},
    ),
    (Kind.DEVICE_SETTINGS, "hop limit"): line(
        "managed-flooding",
        topology=explicit(300, unit="m", links=[], device={"hop_limit": 5}),
        radio=LORA,
        params={"hop_limit": 3},
    ),
    (Kind.OVERLOAD, "too slow"): line(
        topology={"kind": "grid", "rows": 5, "cols": 5},
        radio=LORA | {"preset": "long-slow"},
        duration_s=30,
        params={"hello_s": 1},
    ),
    (Kind.TRAFFIC_GAP, "start"): line(
        "silent", radio=SLEEPING, workload=LOAD | {"start_s": 5}, duration_s=10
    ),
}
ALL_CASES = {(kind, ""): document for kind, document in CASES.items() if kind} | OTHER_CASES


def warned(kind, case):
    """Return the run of a case, its warning of this kind, and what the server sends for that warning."""
    run = play(with_plugin(ALL_CASES[kind, case]) | {"seed": 1})
    warning = next(x for x in all_warnings(run, books_of(run), after_warmup(run)) if x.kind is kind)
    return run, warning, details([warning], run.protocol)[0]


if __name__ == "__main__":
    cases = [
        {"case": case, "scenario": document, "warning": warned(kind, case)[2].model_dump()}
        for (kind, case), document in ALL_CASES.items()
    ]
    json.dump({"cases": cases, "served": served(), "words": titles_in_warnings()}, sys.stdout)
