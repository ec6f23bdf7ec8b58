"""Chooses the automatic limit on the depth of a spanning tree: twice the depth of the network's tree, plus 8.

Nodes forget a failed root by counting up to the limit, so a low limit heals sooner. But faults, joins and moves can make
the tree deeper than any limit below the number of nodes. So the limit follows from the first network, and is worked out
again when it keeps a node from a root that it can reach. It never falls. It depends on the run's past alone, so a live
command replays exactly from the document.
"""

from math import ceil, inf, sqrt

from engine.core.declare import NONE
from engine.layers.truth import structure
from engine.mobility.mobility import Ways
from engine.networks.network import Network, depths
from engine.run.simulation.simulation import Simulation


def first_limit(network: Network, root: int, most: int, ways: Ways) -> int:
    """Return the depth limit at the start of a run. `most` is the largest number of links that a node may use.

    If a node has more links than that, a greedy choice of links stands in for the choice that the nodes will make.
    With mobile nodes, the tree is assumed to be at least as deep as the number of hops across their area.
    """
    (left, top), (right, bottom) = ways.corners
    hops_across = ceil(sqrt((right - left) ** 2 + (bottom - top) ** 2) / (network.range_m or inf))
    adjacency = network.adjacency
    if (
        max(map(len, adjacency)) <= most
    ):  # all links are used, so a plain search finds the same, and far sooner
        dist = depths(adjacency, [] if root == NONE else [root])
    else:
        dist = structure(
            adjacency, [[1] * len(row) for row in adjacency], [1] * network.n, root=root, most=most
        ).dist
    return _limit_for(max(hops_across, *dist))


def links_vary(simulation: Simulation) -> bool:
    """Return whether the links that nodes use can change without a command.

    They can with a lossy or variable radio, link measurement, a limit on a node's links, mobility or a link trace.
    """
    radio = simulation.radio
    is_reliable = radio.constant_delay_s is not None and not radio.loss and not simulation.losses.measured
    return (
        not is_reliable
        or simulation.by_use
        or simulation.is_crowded
        or simulation.movement is not None
        or bool(simulation.network.ratios)
    )


def next_limit(simulation: Simulation, limit: int) -> int:
    """Return a higher depth limit if the tree has reached `limit` and nodes lie beyond it, and `limit` otherwise."""
    sim, path = simulation.sim, simulation.spec.overlays.get("tree", {}).get("depth")
    # The protocol has no tree, or the limit already allows the deepest possible tree.
    if path is None or limit >= sim.n - 1:
        return limit
    key, field = path.split(".")
    node_depths = getattr(getattr(sim.st, key), field)
    if limit not in node_depths:  # nearly always, and far cheaper than the search
        return limit
    at_limit = [v for v in range(sim.n) if sim.alive[v] and node_depths[v] == limit]
    if not at_limit:
        return limit
    # Nodes also reach the limit while they count up after a root has failed, so compare with the true depths.
    neighbours, root = _links_in_use(simulation), sim.st.env.root
    true_depths = depths(neighbours, [] if root == NONE else [root])
    return (
        _limit_for(max(true_depths))
        if any(true_depths[w] > limit for v in at_limit for w in neighbours[v])
        else limit
    )


def _limit_for(depth: int) -> int:
    """Return the depth limit for a tree of this depth."""
    return 2 * depth + 8


def _links_in_use(simulation: Simulation) -> list[list[int]]:
    """Return each node's neighbours over working links that both ends use. Loss and degree limits exclude some links."""
    sim = simulation.sim
    works = sim.works
    up = simulation.overlay("neighbourhood", "up") or works
    used = [
        {w for w, is_open, is_up in zip(*rows, strict=True) if is_open and is_up and sim.alive[w]}
        for rows in zip(sim.peers, works, up, strict=True)
    ]
    return [[w for w in row if v in used[w]] for v, row in enumerate(used)]
