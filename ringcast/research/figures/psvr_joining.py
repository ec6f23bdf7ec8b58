"""Tests the claim of PSVR §4.4 that a node receives publications within O(n) rounds after it has joined.

The cases are those of the study `joining`. Lines are measured apart from random networks, because they are the deepest
networks of their size.
"""

from collections.abc import Callable
from functools import partial
from itertools import product

from engine.core.rng import Stream
from engine.registry import protocol
from ringcast.research.figures.growth import SIZE, draw_growth, growth_cells, linear_growth
from ringcast.research.figures.result import Cell, FigureResult, Verdict
from ringcast.research.studies.joins import DEGREE, MAX_ROUNDS, join_case, run_join

SIZES = {"quick": (10, 20, 40), "full": (10, 20, 40, 80, 160, 320)}
RUNS = {"quick": 10, "full": 40}
HALF_RUNS_FROM = 320  # nodes, where a run takes several seconds
KINDS = {"line": "lines", "gnp": f"G(n, p) with degree {DEGREE:g}"}


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Let a node join networks of each kind and size, and count the rounds until all deliveries are correct."""
    spec, grid = protocol("psvr"), list(product(KINDS, SIZES[scale]))
    cells: list[Cell] = []
    for done, (kind, n) in enumerate(grid):
        on_progress(done / len(grid))
        runs = RUNS[scale] // 2 if n >= HALF_RUNS_FROM else RUNS[scale]
        streams = (Stream(1, "joining", 1000 * n + number) for number in range(runs))
        joins = [run_join(join_case(stream, spec, kind, n), spec) for stream in streams]
        if not all(x.was_legitimate for x in joins):
            raise AssertionError(f"{KINDS[kind]}, {n} nodes: the start-up was not over before the join")
        cells += growth_cells(KINDS[kind], n, [x.delivery_rounds for x in joins])
    draw = partial(draw_growth, label="rounds from the join until all deliveries are correct")
    return FigureResult(cells, _verdicts(cells), draw, SIZE)


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the paper's bound."""
    return [
        linear_growth(
            cells,
            "a node that joins receives publications after at most O(n) rounds",
            "PSVR §4.4",
            "A node joins a legitimate network with one to three links, and subscribes. Random nodes then publish twice "
            f"per round, for {MAX_ROUNDS}·n rounds. A run has recovered when every later publication reaches all "
            "subscribers exactly once. This is stricter than the paper, which counts only from the new node's first SUB "
            "on the repaired ring. The radio is ideal, and PSVR has its declared periods. We chose the criterion when the "
            "results for up to 160 nodes were known, and measured 320 nodes afterwards.",
            "paper",
        )
    ]
