"""Warns if the limit on the number of a node's links partitions the network.

Deciding that in general is NP-hard, so some cases depend on the links that the nodes choose in the run.
"""

from collections.abc import Sequence

from engine.core.declare import NONE, Role
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import parameter
from engine.layers.groups import is_settled
from engine.layers.truth import Truth, completed, parts, structure
from engine.networks.cuts import must_cut
from engine.run.simulation.simulation import Simulation

Rows = Sequence[Sequence[int]]


def likely_parts(near: Rows, most: int) -> list[list[int]]:
    """Return the partitions under one plausible choice of at most `most` links per node. A run may choose differently."""
    alive, works = [1] * len(near), [[1] * len(row) for row in near]
    chosen = completed(near, works, alive, [[0] * len(row) for row in near], most)
    return parts(structure(near, chosen, alive, root=NONE, most=most))


def of_link_limit(simulation: Simulation) -> list[RunWarning]:
    """Return warnings if the limit on a node's links partitions the current network, or excludes links that routes use."""
    sim, name = simulation.sim, simulation.spec.name_of(Role.MOST_NEIGHBOURS)
    most = getattr(simulation.par, name, sim.n)
    # No node has more working links than the limit allows.
    if not any(sum(row) > most for row in sim.works):
        return []
    cut_warnings = WarningKind.NEIGHBOUR_LIMIT.of(*_of_cut(simulation, name, most))
    if (
        simulation.is_crowded
        and simulation.spec.has_far_messages
        and max(map(sum, _unlimited(simulation).up)) > most
    ):
        cut_warnings += WarningKind.NEIGHBOUR_LIMIT.of(
            f"{parameter(name)} = {most} leaves out links that the routes to distant nodes still use, so messages on "
            "these routes are dropped",
            case="routes",
        )
    return cut_warnings


def _unlimited(simulation: Simulation) -> Truth:
    """Return the ground truth without the limit on a node's links."""
    sim = simulation.sim
    return structure(sim.peers, sim.works, sim.alive, root=NONE, most=sim.n)


def _of_cut(simulation: Simulation, name: str, most: int) -> list[str]:
    """Return a warning if the limit of `most` links per node partitions the network, and no warning otherwise.

    `name` is the limit's parameter. There is also no warning while the nodes may still find links that connect the network.
    """
    sim = simulation.sim
    chosen: Rows = sim.works
    if simulation.is_crowded:
        # Some nodes must choose among their links. Start from the links in use, and add further links within the limit.
        used = simulation.overlay("neighbourhood", "up") or sim.works
        chosen = completed(sim.peers, sim.works, sim.alive, used, most)
    parts_after = len(parts(structure(sim.peers, chosen, sim.alive, root=NONE, most=most)))
    if parts_after <= 1:
        return []
    whole = _unlimited(simulation)
    if parts_after == (parts_before := len(parts(whole))):
        return []
    adjacency = [
        [w for w, up in zip(*rows, strict=True) if up] for rows in zip(sim.peers, whole.up, strict=True)
    ]
    if simulation.is_crowded and not must_cut(adjacency, most) and not _has_settled(simulation, most):
        return []
    return [
        f"{parameter(name)} = {most} cuts the network into {parts_after} partitions; "
        f"without this limit there would be {parts_before}"
    ]


def _has_settled(simulation: Simulation, most: int) -> bool:
    """Return whether the nodes have finished choosing their at most `most` links each.

    Nodes choose links by merging into connected groups. They have finished when no node is about to change its group.
    """
    hood, sim = simulation.state().hood, simulation.sim
    alive = [v for v in range(sim.n) if sim.alive[v]]
    return any(hood.waited[v] for v in alive) and all(is_settled(hood, v, sim.n, most) for v in alive)
