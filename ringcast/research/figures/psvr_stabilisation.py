"""Measures how PSVR's time to stabilise from a corrupt state grows with the network. The paper states no bound for it.

The corruption is that of the study `convergence`. Lines are the deepest networks of their size, and geometric networks are
typical of radios.
"""

from collections.abc import Callable
from functools import partial
from itertools import product

from ringcast.research.figures.growth import SIZE, draw_growth, growth_cells, linear_growth
from ringcast.research.figures.parallel import play_runs
from ringcast.research.figures.radio_runs import THREADS
from ringcast.research.figures.result import Cell, FigureResult, Verdict
from ringcast.research.studies.corruption import corruption_events, healing_times

SIZES = {"quick": (10, 20, 40), "full": (10, 20, 40, 80, 160, 320)}
RUNS = {"quick": 10, "full": 20}
KINDS = {"line": "lines", "geometric": "geometric networks"}
SUBSCRIBERS, DEGREE = 5, 10
BASE_S, PER_NODE_S = 150.0, {"line": 2.0, "geometric": 0.25}
"""The duration of a run, which leaves time for errors that show only after the apparent recovery."""


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Corrupt all variables in networks of each kind and size, and count the rounds until all layers are legitimate."""
    grid = list(product(KINDS, SIZES[scale]))
    cells: list[Cell] = []
    for done, (kind, n) in enumerate(grid):
        on_progress(done / len(grid))
        scenario = {
            "version": 1,
            "radio": {"kind": "ideal"},
            "protocol": {"name": "psvr"},
            "protocol_defaults": "declared",
            "topology": {"kind": kind, "n": n}
            | ({} if kind == "line" else {"mean_degree": min(DEGREE, n // 2)}),
            "events": corruption_events(map(str, range(0, n, n // SUBSCRIBERS))),
            "duration_s": BASE_S + PER_NODE_S[kind] * n,
        }
        times = healing_times(play_runs(scenario, [{"seed": seed} for seed in range(RUNS[scale])], THREADS))
        cells += growth_cells(KINDS[kind], n, [None if x is None else x.rounds for x in times])
    draw = partial(draw_growth, label="rounds from the corruption until all layers are correct")
    return FigureResult(cells, _verdicts(cells), draw, SIZE)


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge our own claim about the time to stabilise."""
    return [
        linear_growth(
            cells,
            "from a random corrupt state, PSVR stabilises in rounds that grow at most linearly with the number of nodes",
            "the paper states no such bound",
            f"{SUBSCRIBERS} nodes subscribe, and all variables of all nodes get random values. The geometric networks "
            f"have a mean degree of {DEGREE}, or n/2 if that is less. The radio is ideal, and PSVR has its declared "
            "periods, with which a round lasts 1.1 s and an entry expires after T_wb = 25 s. We chose the criterion "
            "when the results were known.",
            "own",
        )
    ]
