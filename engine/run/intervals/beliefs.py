"""Reads what the nodes believe about the ring: who has each position, and which jumps the sender of a copy could make."""

from collections.abc import Collection
from contextlib import suppress
from typing import Any

from engine.core.declare import NONE
from engine.layers.neighbourhood import slots, up
from engine.layers.on_ring import closest
from engine.layers.shortcuts import ON_PATH, may_jump
from engine.run.intervals.description import Arc
from engine.run.intervals.types import Jump, RingCopy
from engine.run.simulation.simulation import Simulation

MOST_JUMPS = 8


def owners_of_ring(simulation: Simulation, v: int) -> list[int]:
    """Return the node at each position of the ring that v believes to be on, or NONE unless exactly one node claims it."""
    lengths, sizes, positions = (simulation.overlay("ring", x) for x in ("length", "size", "positions"))
    if lengths is None or sizes is None or positions is None:
        return []
    roots, alive = simulation.overlay("tree", "root"), simulation.sim.alive
    claims: dict[int, int] = {}
    for w, row in enumerate(positions):
        if alive[w] and (roots is None or roots[w] == roots[v]):
            for p in row[: sizes[w]]:
                claims[p] = w if claims.get(p, w) == w else NONE
    return [claims.get(p, NONE) for p in range(lengths[v])]


def add_beliefs(simulation: Simulation, copy: RingCopy, channel: int, failed: Collection[int]) -> None:
    """Fill in what the sender of a copy believes now. `failed` has the receivers of the earlier attempts."""
    st, v, start = simulation.sim.st, copy["sender"], copy["start"]
    # An edited protocol may have another ring or a faulty table. Its copies then have no explanation, but the run goes on.
    with suppress(Exception):
        copy["length"] = length = st.ring.length[v]
        copy["next"] = _entry(simulation, v, start, channel)
        if copy["next"] != NONE and length > 0:
            copy["is_farthest"] = closest(st, v, start, copy["next"], length)[1] == copy["goal"]
            _add_jumps(st, copy, failed)


def _entry(simulation: Simulation, v: int, position: int, channel: int) -> int:
    """Return the position that v's routing table has in the row of its own position, or NONE."""
    for layer in simulation.spec.layers:
        if layer.table is not None:
            table = layer.table(simulation.sim.st, v, channel, simulation.sim.now)
            column = [kind for _, kind in table["columns"]].index("position")
            return next((int(cells[column]) for _, place, cells in table["rows"] if place == position), NONE)
    return NONE


def _add_jumps(st: Any, copy: RingCopy, failed: Collection[int]) -> None:
    """List the other positions of the sender's neighbours within the copy's interval, and why each was not the goal."""
    v, start, length = copy["sender"], copy["start"], copy["length"]
    arc = Arc.between(start, copy["end"], length)
    goal, limit = arc.steps_to(copy["goal"]), arc.steps_to(copy["next"])
    known = [
        (arc.steps_to(p), st.hood.peer[v][j], p, j)
        for j in slots(st, v)
        if up(st, v, j)
        for p in st.ring.near[v][j][: st.ring.near_size[v][j]]
        if p != copy["goal"] and arc.holds(p)
    ]
    copy["more_jumps"] = max(0, len(known) - MOST_JUMPS)
    for steps, w, p, j in sorted(sorted(known, key=lambda jump: abs(jump[0] - goal))[:MOST_JUMPS]):
        jump: Jump = {"node": w, "position": p, "why": "farther"}
        if steps > limit:
            jump["why"] = "beyond"
        elif steps < goal:
            jump["why"] = "shorter"
        elif w in failed:
            jump["why"] = "failed"
        elif steps > 1 and not may_jump(st, v, j, copy["next"]):
            jump["why"] = "off-path" if st.par.shortcuts == ON_PATH else "barred"
        copy["jumps"].append(jump)
