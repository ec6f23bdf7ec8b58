"""Computes the ground truth of `engine.layers.truth` on the arrays of the compiled engine."""

from typing import Any

import numba
import numpy as np

from engine.compiled.cache import let_compile
from engine.compiled.entry_point import EntryPoint
from engine.compiled.memory import Argument, Ragged, reference
from engine.compiled.storage import Links, ends
from engine.core.source import reachable
from engine.layers.truth import Truth, work_out


def blank(links: Links) -> Truth:
    """Allocate a zeroed `Truth`, in which `work_out` stores the correct tree and ring of a network with these links."""
    n, link_count = len(links.offset) - 1, len(links.near)
    # A node has at most one ring position for each link, and room for at least one.
    position_offsets = ends(np.maximum(1, links.degree))
    per_node = {name: np.zeros(n, np.int64) for name in Truth._fields}
    other_shapes: dict[str, Any] = {
        "peer": Ragged(links.near, links.offset),
        "back": Ragged(links.back - links.offset[links.near], links.offset),
        "works": Ragged(np.zeros(link_count, np.int8), links.offset),
        "alive": np.zeros(n, np.int8),
        "up": Ragged(np.zeros(link_count, np.int8), links.offset),
        "good_links": Ragged(np.zeros(link_count, np.int8), links.offset),
        "pos": Ragged(np.zeros(int(position_offsets[-1]), np.int64), position_offsets),
        **{name: np.zeros(2 * n + 1, np.int64) for name in ("owner", "visit", "spare")},
    }
    return Truth(**{**per_node, **other_shapes})


def kernel() -> Any:
    """Return the compiled version of `engine.layers.truth.work_out`."""
    return _KERNEL.current()


def _types() -> tuple[Any, ...]:
    """Return the numba types of the arguments of `_work_out`. A network of two nodes serves as the example."""
    return Argument(numba.typeof(blank(Links.of([[1], [0]])))), numba.int64, numba.int64


def _work_out(truth: Any, root: int, most: int) -> None:
    """Compute the ground truth. This is the function that `kernel` compiles."""
    work_out(reference(truth), root, most)


let_compile(reachable([work_out]))
_KERNEL = EntryPoint(_work_out, _types, vectorise=False)
