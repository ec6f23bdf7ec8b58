"""Estimates the memory that a run needs before allocating it, and counts the values that the nodes store."""

from bisect import bisect_right
from collections.abc import Sequence
from operator import countOf
from typing import Any, NamedTuple

from engine.commands.command import Command
from engine.commands.publish import Publish
from engine.commands.request import Request
from engine.core.declare import CROWDED, NONE, Env, Field, Input, Layer, ProtocolSpec, fields
from engine.core.errors import ScenarioError
from engine.core.storage import crowded, entries
from engine.documents import limits

ENTRY = 8
"""Bytes of an entry in a list; in the compiled engine it takes that or less."""
PROGRAM = 300_000_000
"""Bytes of Python, the packages and the compiler."""


class Bytes(NamedTuple):
    """The peak bytes that one component of a run needs per node, slot, state entry and route; measured and rounded up."""

    node: int
    slot: int = 0
    entry: int = 0  # of the state
    route: int = 0  # from one node to another, where messages go to far nodes
    known: int | None = None  # the nodes in a sparse row, besides neighbours; None: all


COMPILED = Bytes(node=1_800, slot=250, entry=8, route=3)
INTERPRETED = Bytes(node=16_000, slot=600, entry=24, route=8)
MEDIUM = Bytes(node=500, slot=250)
PUBLICATION = 9
"""Bytes for each node and publication in the compiled engine, while its log is being enlarged."""


def parts_of(commands: Sequence[Command], *, compiled: bool, medium: bool) -> list[Bytes]:
    """Return the memory costs of the components (medium, engines, publication log) of a run with these commands."""
    parts = [MEDIUM] if medium else []
    if compiled:
        # A node has entries about those who subscribe or publish, and after a memory fault about all nodes.
        known = len({c.node for c in commands if isinstance(c, Request)})
        parts.append(COMPILED._replace(known=None if any(c.corrupts for c in commands) else known))
        parts.append(Bytes(node=PUBLICATION * sum(isinstance(c, Publish) for c in commands)))
    # A compiled run also needs the interpreted engine for commands that restructure the simulation.
    if not compiled or any(c.reshapes or c.new_nodes for c in commands):
        parts.append(INTERPRETED)
    return parts


def check_memory(
    spec: ProtocolSpec,
    degrees: Sequence[int],
    channels: int,
    par: Any,
    path: str,
    parts: Sequence[Bytes] = (INTERPRETED,),
) -> None:
    """Raise ScenarioError if a network with these node degrees would need more memory than the limit.

    Within `limits.by_memory`, all components in `parts` count. Otherwise only the state of the nodes counts.
    """
    limit, program = limits.memory(), PROGRAM
    derived = limit is not None
    if limit is None:
        # Without a memory limit, a fixed limit applies to the entries of the nodes' state alone. It leaves out
        # derived fields, so that a new index cannot make a stored scenario too large.
        limit, program, parts = limits.MAX_STATE, 0, [Bytes(node=0, entry=ENTRY)]

    def needed(rows: Sequence[int]) -> int:
        """Estimate the bytes for a network with these node degrees."""
        n, slots = len(rows), sum(rows)
        env = Env(n, NONE, channels, crowded(spec, par, max(rows, default=0)))
        routes = n * n if spec.has_far_messages else 0
        state = sum(
            x.entry * entries(spec, rows, env, par, x.known, derived=derived) for x in parts if x.entry
        )
        return program + state + sum(x.node * n + x.slot * slots + x.route * routes for x in parts)

    def smaller(n: int) -> int:
        """Estimate the bytes for a similar network of n nodes, whose degrees are sampled evenly from the real ones."""
        return needed([min(n - 1, ranked[k * len(ranked) // n]) for k in range(n)])

    if (size := needed(degrees)) <= limit:
        return
    # The network is too large. A binary search finds the number of nodes that would fit, for the error message.
    ranked = sorted(degrees, reverse=True)
    nodes_that_fit = bisect_right(range(1, len(ranked)), limit, key=smaller)
    raise ScenarioError(
        path,
        f"{len(degrees):,} nodes",
        f"about {nodes_that_fit:,} nodes in a network of this kind, or another protocol",
        f"{spec.title} needs {size / 1e9:,.1f} GB for this network, the limit is {limit / 1e9:.3g} GB",
    )


def values_in_use(layer: Layer, st: Any, nodes: Sequence[int] | None = None) -> int:
    """Return how many numbers `nodes`, by default all nodes, store in a layer, without the inputs that the engine fills.

    The fields of a layer over the same axes are a table, and the first of them is its key: where that has its value of
    power-on, the row is free. The fields for crowded networks count only at the nodes that have set the first of them.
    Of objects, the values in their attributes count.
    """
    nodes = range(st.env.n) if nodes is None else nodes
    if not layer.nodes.declares_state:
        return sum(layer.nodes.count_values(st, v) for v in nodes)
    state = getattr(st, layer.key)
    stored_fields = [field for field in fields(layer.state) if not isinstance(field.kind, Input)]
    total = _values_in_tables([f for f in stored_fields if f.kind.needs != CROWDED], state, st.env, nodes)
    # A network is crowded if some node has more radio neighbours than it may use.
    if st.env.crowded and (crowded_fields := [f for f in stored_fields if f.kind.needs == CROWDED]):
        key = getattr(state, crowded_fields[0].name)
        active = [v for v in nodes if key[v] != crowded_fields[0].kind.initial(st.env, v)]
        total += _values_in_tables(crowded_fields, state, st.env, active)
    return total


def _values_in_tables(declared: Sequence[Field], state: Any, env: Env, nodes: Sequence[int]) -> int:
    """Count the values that these nodes store in the `declared` fields of a layer's state.

    Fields with the same axes form a table. A row is in use if its first field differs from its power-on value. A field
    without axes always counts as one value.
    """
    tables: dict[tuple[str, ...], list[Field]] = {}
    for field in declared:
        tables.setdefault(field.axes, []).append(field)
    total = 0
    for axes, table in tables.items():
        key_column = getattr(state, table[0].name)
        for v in nodes:
            power_on_value = table[0].kind.initial(env, v)
            total += len(table) * (_count_others(key_column[v], power_on_value, len(axes)) if axes else 1)
    return total


def _count_others(row: Any, value: float, depth: int) -> int:
    """Count the numbers that differ from `value` in a row that is nested `depth` deep."""
    if depth > 1:
        return sum(_count_others(inner, value, depth - 1) for inner in row)
    return len(row) - countOf(row, value)
