"""Reads the next subscriber that each ring position stores, on either engine.

The entries are read from the table that the protocol declares for the inspector: its first column of the kind `position`
is the next subscriber, and its second is the candidate. They are what the nodes believe, so they stay true after a fault.
"""

from contextlib import suppress
from math import isfinite

from engine.core.declare import NONE, Layer, ProtocolSpec
from engine.run import views
from engine.run.routes.leases import row_leases
from engine.run.routes.types import RingEntry
from engine.run.simulation.simulation import Simulation


def table_layer(spec: ProtocolSpec) -> Layer | None:
    """Return the layer with the routing table if the protocol declares a ring and subscriptions, or else None."""
    if "ring" not in spec.overlays or "wants" not in spec.overlays.get("subscriptions", {}):
        return None
    return next((layer for layer in spec.layers if layer.table is not None), None)


def entries_at(simulation: Simulation, layer: Layer, v: int, channel: int) -> list[RingEntry]:
    """Return node v's entries with their leases, without judging them."""
    assert layer.table is not None
    st, now = simulation.state(), simulation.sim.now
    found: list[RingEntry] = []
    # The table or the leases of an edited protocol may be faulty. They then have no picture, but the run goes on.
    with suppress(Exception):
        table = layer.table(st, v, channel, now)
        columns = [k for k, (_, kind) in enumerate(table["columns"]) if kind == "position"]
        for key, position, cells in table["rows"] if columns else ():
            values = [NONE if cells[k] is None else int(cells[k]) for k in columns] + [NONE]
            found.append(
                {
                    "node": v,
                    "key": key,
                    "position": position,
                    "next": values[0],
                    "candidate": values[1],
                    "is_wrong": False,
                }
            )
        leases = row_leases(layer, st, v, channel, [one["key"] for one in found], now)
        for one, lease in zip(found, leases, strict=False):
            # A corrupt time of renewal may lie in the future, and then gives no age.
            if one["next"] != NONE and isfinite(lease["renewed_t"]) and lease["renewed_t"] <= now:
                one["lease"] = lease
    return found


def working(simulation: Simulation) -> list[int]:
    """Return the nodes that are switched on."""
    return [v for v, is_alive in enumerate(simulation.sim.alive) if is_alive]


def roots_of(simulation: Simulation) -> list[int]:
    """Return the root that each node believes in. Each partition numbers its own ring, so a root names a ring."""
    roots = simulation.overlay("tree", "root")
    return [NONE] * simulation.sim.n if roots is None else roots


class Owners:
    """The node at each ring position, as the nodes believe."""

    def __init__(self, simulation: Simulation) -> None:
        self.positions, self._roots = views.positions(simulation), roots_of(simulation)
        self._owners: dict[tuple[int, int], int] = {}
        for v, own in enumerate(self.positions):
            for p in own:
                self._owners[self._roots[v], p] = NONE if (self._roots[v], p) in self._owners else v

    def at(self, v: int, position: int) -> int:
        """Return the node at this position of node v's ring, or NONE if no node or several nodes claim it."""
        return self._owners.get((self._roots[v], position), NONE)


def judged_entries(simulation: Simulation, layer: Layer, channel: int, owners: Owners) -> list[RingEntry]:
    """Return the entries of all working nodes, with the judge's verdict and the subscribers that they name."""
    simulation.truth()
    subscribers, entries = simulation.topics.matching(channel), []
    for v in working(simulation):
        own = entries_at(simulation, layer, v, channel)
        wrong = simulation.wrong_entries(layer, v, channel, [one["key"] for one in own])
        for one, is_wrong in zip(own, wrong, strict=True):
            one["is_wrong"] = is_wrong
            if (w := owners.at(v, one["next"])) in subscribers:
                one["next_node"] = w
            if (w := owners.at(v, one["candidate"])) in subscribers:
                one["candidate_node"] = w
        entries += own
    return entries
