"""Computes the routes of PSVR Fig. 9 and 10: one subscriber, every other node publishes, on random geometric networks
without faults.

Network k is the one that a scenario with `{"kind": "geometric", "n": 100, "mean_degree": …}` and seed k builds. Its
breadth-first tree has a random root. With one subscriber, the messages of a publication are its hops. Shen's approach
routes on that tree.
"""

from collections.abc import Callable, Sequence

from engine.kernels.routes import geometric_routes, routes
from ringcast.research.figures.parallel import map_calls

NODES = 100
WAYS = {"PSVR, all links": "psvr_all_links", "PSVR, non-tree": "psvr_non_tree", "tree": "tree_of_root"}
COLOURS = {"PSVR, all links": "#0072B2", "PSVR, non-tree": "#56B4E9", "tree": "#D55E00"}

Hops = dict[str, list[int]]
"""By name in `WAYS`: hops from every publisher."""


def hops_by_degree(
    mean_degree: float,
    seeds: Sequence[int],
    subscribers: int = 1,
    on_progress: Callable[[int], None] = lambda done: None,
) -> list[Hops]:
    """Return, for each seed's random network, the hops from every publisher to the subscriber, by routing scheme.

    With several subscribers, the values are messages per publication. `on_progress` gets the number of networks done.
    """
    common = {"n": NODES, "mean_degree": mean_degree, "subscribers": subscribers, "ways": list(WAYS.values())}
    return _with_names(map_calls(geometric_routes, [{**common, "seed": seed} for seed in seeds], on_progress))


def hops_on(networks: Sequence[tuple[int, Sequence[tuple[int, int]]]], subscribers: int = 1) -> list[Hops]:
    """Hops on connected networks of `NODES` nodes, each given by a seed and its links."""
    common = {"n": NODES, "subscribers": subscribers, "ways": list(WAYS.values())}
    return _with_names(
        map_calls(routes, [{**common, "seed": seed, "links": links} for seed, links in networks])
    )


def _with_names(results: Sequence[Hops]) -> list[Hops]:
    """Replace the kernel's keys for the routing schemes with the names that the figures show."""
    return [{name: row[way] for name, way in WAYS.items()} for row in results]


def share(hops: Sequence[int], least: int, most: int) -> float:
    """The share of routes with `least` to `most` hops."""
    return sum(least <= h <= most for h in hops) / len(hops)
