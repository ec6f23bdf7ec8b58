"""Builds the `world` message, which describes a run's network."""

from backend.live.streaming.node_values import own_values
from backend.live.wire.world import World
from engine.networks.network import components
from engine.run.run import Run


def world_message(run: Run, epoch: int) -> World:
    """Return the `world` message, which describes the run's current nodes, links and channels.

    `epoch` is the version number by which state frames refer to this description. Pairs are sent as flat lists.
    """
    network, movement = run.network, run.simulation.movement
    # Heights are sent only if the links depend on the positions of the nodes.
    links_depend_on_position = network.range_m is not None or network.link_quality is not None
    range_m = network.range_m if network.link_quality is None else run.scenario.radio.range_m()
    return World(
        epoch=epoch,
        ids=list(network.ids),
        names=list(network.names),
        x=[_short(x) for x in network.x],
        y=[_short(y) for y in network.y],
        z=[_short(z) for z in network.z or [0.0] * len(network.ids)] if links_depend_on_position else None,
        range_m=None if network.own else range_m,
        mobile=sorted(map(network.index, run.schedule.registry.moving)),
        links=[end for link in network.links for end in link],
        removed=sorted(network.removed_nodes),
        root=run.root,
        channels=list(run.channels),
        components=[len(component) for component in components(len(network.ids), network.neighbours())],
        corners=[] if movement is None else [x for corner in movement.corners for x in corner],
        quality=[round(q, 3) for pair in run.link_quality() for q in pair],
        unit_m=network.scale_m,
        own=own_values(run),
        direct_links=run.direct_links(),
    )


def _short(x: float) -> float:
    """Round a coordinate to seven significant digits."""
    return float(f"{x:.7g}")
