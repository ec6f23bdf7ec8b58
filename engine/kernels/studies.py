"""Counts the messages of many publications in legitimate networks in one call, as needed for PSVR Fig. 7, 9 and 10.

    rows = gains(n=100, mean_degree=8, subscribers=10, publications=10, seeds=range(1000))
    costs = messages(network.n, network.links, root, subscribers=[3, 14], publishers=range(network.n))

The networks of `gains` are those that a scenario with `{"kind": "gnp", …}` and the same seed builds, the root is its
default root, and the workload is drawn from the seed (`workload`), so any row can be opened as a run.
"""

from collections.abc import Sequence
from functools import cache
from typing import Any

import numpy as np

from engine.compiled.cache import compiled, let_compile
from engine.compiled.kernel import mix, not_inlined
from engine.compiled.memory import reference
from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.core.rng import GOLD, Stream, stream_base, stream_key
from engine.kernels import draw, routing, structure
from engine.kernels.bits import NO_BITS, put
from engine.kernels.draw import Draw
from engine.kernels.structure import Graph
from engine.layers.next_subscribers import find_next
from engine.layers.on_ring import SHORTCUTS
from engine.layers.shortcuts import ALL_LINKS as _UNRESTRICTED
from engine.layers.shortcuts import choice_number

let_compile([find_next])
by_reference: Any = reference  # in compiled code it takes one argument
PURPOSE = "workload"
WAYS = ("psvr_all_links", "psvr_non_tree", "ringps", "tree_of_publisher", "tree_of_root")
COLUMNS = (*WAYS, "hops_all_links", "hops_non_tree", "duplicates", "missed")
ATTEMPTS = 100

Columns = dict[str, list[int]]


def workload(n: int, subscribers: int, publications: int, seed: int) -> tuple[list[int], list[int]]:
    """Return random subscribers (sorted and distinct) and publishers, which are non-subscribers if there are any."""
    stream = Stream(seed, PURPOSE)
    order = list(range(n))
    for i in range(subscribers):
        j = i + stream.below(n - i)
        order[i], order[j] = order[j], order[i]
    others = n - subscribers
    publishers = [
        order[subscribers + stream.below(others)] if others else stream.below(n) for _ in range(publications)
    ]
    return sorted(order[:subscribers]), publishers


def gains(
    n: int,
    mean_degree: float,
    subscribers: int,
    publications: int,
    seeds: Sequence[int],
    ways: Sequence[str] = WAYS,
) -> Columns:
    """Return the message counts of each delivery method on a random network G(n, p) for each seed, with one row per seed.

    The counts are summed over the publications. The columns are the methods in `ways` (from `WAYS`); `hops_…` for each PSVR
    method, summed over first deliveries; PSVR's `duplicates` and `missed`, which should be zero; and the network's `links`.
    A method's gain over PSVR is 100·PSVR/method - 100 (PSVR §5). Memory and time grow with n²/64.
    Raises ScenarioError if no connected network is drawn.
    """
    if n < 2 or not 1 <= subscribers <= n or publications < 1:
        raise ScenarioError("subscribers", subscribers, f"1 to n = {n}, n at least 2", "no such study")
    counts = np.zeros((len(seeds), len(COLUMNS)), np.int64)
    links = np.zeros(len(seeds), np.int64)
    network_keys = np.array([stream_base(seed, "gnp") for seed in seeds], np.uint64)
    workload_keys = np.array([stream_key(seed, PURPOSE) for seed in seeds], np.uint64)
    p = min(1.0, mean_degree / (n - 1))
    graph = structure.blank(n, subscribers, publications)
    failed_row = kernel(_gains)(p, network_keys, workload_keys, _mask(ways), graph, links, counts)
    if failed_row >= 0:
        problem = f"no connected network in {ATTEMPTS} draws"
        raise ScenarioError(
            "mean_degree", mean_degree, f"a larger one, or another seed than {seeds[failed_row]}", problem
        )
    return {"links": links.tolist(), **_columns(ways, counts)}


def messages(
    n: int,
    links: Sequence[tuple[int, int]],
    root: int,
    subscribers: Sequence[int],
    publishers: Sequence[int],
    ways: Sequence[str] = WAYS,
    *,
    shortcuts: str = "all-links",
) -> Columns:
    """Return the message counts on a given network with a given root and workload, with one row per publication.

    The columns are those of `gains`, without `links`. With one subscriber, a method's message count is the length of its
    route. `shortcuts` is a value of the protocols' parameter, and restricts the jumps of `psvr_all_links` and `ringps`.
    Raises ScenarioError if the network is not connected.
    """
    rules = [name for name, _ in SHORTCUTS.choices]
    if shortcuts not in rules:
        raise ScenarioError("shortcuts", shortcuts, ", ".join(rules), "no such rule for shortcuts")
    if n < 2 or not subscribers:
        raise ScenarioError(
            "subscribers", len(subscribers), "at least one, of two nodes or more", "no such study"
        )
    graph = structure.blank(n, len(subscribers), len(publishers))
    graph.subscribers[:] = subscribers
    graph.subscribed[list(subscribers)] = 1
    graph.publishers[:] = publishers
    counts = np.zeros((len(publishers), len(COLUMNS)), np.int64)
    link_ends = np.array(links, np.int64).reshape(-1, 2)
    if not kernel(_messages)(
        link_ends, root, _mask(ways), choice_number(SHORTCUTS, shortcuts), graph, counts
    ):
        raise ScenarioError("links", len(links), "a connected network", "some nodes cannot be reached")
    return _columns(ways, counts)


@cache
def kernel(function: Any) -> Any:
    """Return the compiled version of a function, which is compiled only once."""
    return compiled(function, _nrt=False)


def _mask(ways: Sequence[str]) -> int:
    """Return a bit mask of these delivery methods, by their index in `WAYS`. Raises ScenarioError for an unknown name."""
    for way in ways:
        if way not in WAYS:
            raise ScenarioError("ways", way, ", ".join(WAYS), "no such delivery method")
    return sum(1 << WAYS.index(way) for way in set(ways))


def _columns(ways: Sequence[str], found: Any) -> Columns:
    """Convert the result array into lists by column name, keeping only the columns of the requested methods."""
    # A PSVR method also has a column of hops: "psvr_non_tree" has "hops_non_tree".
    asked = {*ways, *(f"hops_{way.removeprefix('psvr_')}" for way in ways), "duplicates", "missed"}
    return {name: column.tolist() for name, column in zip(COLUMNS, found.T, strict=True) if name in asked}


# --- compiled

(ALL_LINKS, NON_TREE, RINGPS, OF_PUBLISHER, OF_ROOT, HOPS, _, DUPLICATES, MISSED) = range(9)  # as COLUMNS


def _gains(p: float, bases: Any, works: Any, mask: int, graph: Graph, links: Any, found: Any) -> int:
    """Draw a random network G(n, p) and a workload for each seed, and count its links and messages in `links` and `found`.

    `bases` and `works` have each seed's random keys for the network and the workload, and `mask` selects the delivery
    methods. Returns the first row for which no connected network was drawn, or NONE.
    """
    g: Any = by_reference(graph)
    for row in range(len(bases)):
        connected = False
        # Each attempt draws from a random stream of its own, whose counter `g.drawn` starts at zero.
        for k in range(ATTEMPTS):
            g.drawn[0] = NO_BITS
            links[row] = draw.gnp(g, p, Draw(mix(bases[row] + np.uint64(k) * np.uint64(GOLD)), g.drawn))
            connected = links[row] >= len(g.near) - 1 and structure.search(g, 0, g.level) != NONE
            if connected:
                break
        if not connected:
            return row
        g.drawn[0] = NO_BITS
        draw.workload(g, Draw(works[row], g.drawn))
        _publications(g, draw.centre(g), mask, _UNRESTRICTED, found[row : row + 1])
    return NONE


def _messages(ends: Any, root: int, mask: int, rule: int, graph: Graph, found: Any) -> bool:
    """Count the messages of each publication in a row of `found`, and return whether the network is connected.

    `ends` has the two nodes of each link, `mask` selects the delivery methods, and `rule` is a value of `st.par.shortcuts`.
    """
    g: Any = by_reference(graph)
    for i in range(len(ends)):
        put(g.near[ends[i][0]], ends[i][1])
        put(g.near[ends[i][1]], ends[i][0])
    if structure.search(g, root, g.level) == NONE:
        return False
    _publications(g, root, mask, rule, found)
    return True


@not_inlined
def _publications(g: Any, root: int, mask: int, rule: int, found: Any) -> None:
    """Build the tree and the ring, and add the counts of publication i to row i of `found`, or to its only row."""
    depth = structure.search(g, root, g.level)
    length = structure.ring(g, root, depth)
    find_next(g.owner, 0, length, g.subscribed, 0, g.next)
    # `mask` has a bit for each requested delivery method. Only the shortcuts that these methods use are computed.
    if mask & (1 << ALL_LINKS | 1 << RINGPS):
        structure.shortcuts(g, length, g.jumps, False)
    if mask & 1 << NON_TREE:
        structure.shortcuts(g, length, g.leaps, True)
    for i in range(len(g.publishers)):
        v, row = g.publishers[i], found[i % len(found)]
        if mask & 1 << ALL_LINKS:
            _publish(g, length, v, g.jumps, rule, row, ALL_LINKS)
        if mask & 1 << NON_TREE:
            _publish(g, length, v, g.leaps, _UNRESTRICTED, row, NON_TREE)
        if mask & 1 << RINGPS:
            row[RINGPS] += routing.ring_walk(g, length, v, rule)
        if mask & 1 << OF_ROOT:
            row[OF_ROOT] += routing.pruned(g, g.level, depth, v)
        if mask & 1 << OF_PUBLISHER:
            row[OF_PUBLISHER] += routing.pruned(g, g.from_a, structure.search(g, v, g.from_a), v)


@not_inlined
def _publish(g: Any, length: int, publisher: int, rows: Any, rule: int, row: Any, way: int) -> None:
    """Route one publication with PSVR, and add its messages, hops, duplicates and misses to the result `row`.

    `length` is the length of the ring, `rows` has the ring positions to which each node can send, `rule` restricts them
    further, and `way` is the column of this variant of PSVR.
    """
    sent, duplicates = routing.psvr(g, length, publisher, rows, rule)
    row[way] += sent
    row[DUPLICATES] += duplicates
    for i in range(len(g.subscribers)):
        v = g.subscribers[i]
        if g.hops[v] != NONE:
            row[HOPS + way] += g.hops[v]
        elif v != publisher:
            row[MISSED] += 1
