"""Finds variables of an exercise's answer that would escape corruption or exceed their declarations.

Corruption writes only the values that a variable declares (its domain), so the check is valid only if these are complete.
"""

from collections.abc import Iterator
from numbers import Integral, Real
from typing import Any

from engine.core.declare import (
    NONE,
    Count,
    Field,
    Input,
    Kind,
    Mean,
    ProtocolSpec,
    Seconds,
    Slot,
    Stopwatch,
    fields,
)
from engine.core.long_row import LongRow, LongRows
from engine.core.source import names
from engine.core.storage import widths
from engine.interpreted.simulator import Simulator
from engine.plugins.bookkeeping import STATISTICS
from engine.plugins.containers import container_named, instead_of
from engine.plugins.parts import own_functions

PLAIN = (Kind, Slot, Seconds, Stopwatch)
"""The kinds of variables for which the engine decides what a fault writes."""


def spared(spec: ProtocolSpec) -> str:
    """Return an error message about the first declaration that hides a variable from corruption, or "" if none does."""
    if not spec.nodes.declares_state:
        return (
            "This exercise corrupts every variable, but a class decides itself what a fault writes. "
            "Declare the state in a Layer, as the starting code does."
        )
    # `wants` names the variable with the application's subscriptions, which is allowed to be an Input.
    wants = spec.overlays.get("subscriptions", {}).get("wants")
    # Built-in helpers keep statistics in these fields. They hide nothing unless the protocol's own rules use them.
    statistics = {name for counts in STATISTICS.values() for name in counts}
    statistics -= {name for f in own_functions(spec) for name in names(f.__code__)}
    for key, f in own_fields(spec):
        name = f"{key}.{f.name}"
        if isinstance(f.kind, Count | Mean):
            return f"st.{name} is a metric, which no fault corrupts. Remove it for this exercise."
        if isinstance(f.kind, Input):
            if (name != wants and f.name not in statistics) or f.axes:
                return f"st.{name} is an Input, which no fault corrupts. Declare it as ordinary state."
        elif type(f.kind) not in PLAIN:
            return (
                f"st.{name} has a kind of its own, which decides what a fault writes. Declare it as an Int."
            )
        elif isinstance(f.kind, Seconds) and f.kind.latest != Seconds.latest:
            return f"st.{name} sets `latest`, which decides what a fault writes. Leave it out."
    return ""


def stray_value(sim: Simulator) -> str:
    """Return an error message about the first variable whose value is outside its declared domain, or "" if none is."""
    for key, f in own_fields(sim.spec):
        if isinstance(f.kind, Input):
            continue
        number_type = Real if isinstance(f.kind, Seconds) else Integral
        for v, node_value in enumerate(getattr(getattr(sim.st, key), f.name)):
            low, high = _bounds(f.kind, sim, v)
            for value in _entries(node_value, len(f.axes)):
                if not (isinstance(value, number_type) and low <= value <= high):  # type: ignore[operator]
                    domain = (
                        f"{'a time' if number_type is Real else 'a whole number'} from {low:,} to {high:,}"
                    )
                    return (
                        f"st.{key}.{f.name} holds {value!r:.40}, but is declared as {domain}. A fault writes only "
                        "declared values, so declare every value that the rules write, or write no others."
                    )
    return ""


def grown_row(sim: Simulator) -> str:
    """Return an error message about a variable that has outgrown its declared size or changed its type, or else ""."""
    for key, f in own_fields(sim.spec):
        for v, node_value in enumerate(getattr(getattr(sim.st, key), f.name)):
            # A variable without axes is a single value, and has no declared length.
            declared_size = widths(f, v, sim.peers, sim.st.env, sim.st.par)[0] if f.axes else None
            if isinstance(node_value, set | frozenset | dict) or (
                declared_size is None and isinstance(node_value, list)
            ):
                problem = f"has become a {type(node_value).__name__}"
            elif (
                isinstance(node_value, list | tuple)
                and declared_size is not None
                and len(node_value) > declared_size
            ):
                problem = f"is declared with {declared_size:,} entries, but has grown to {len(node_value):,}"
            else:
                continue
            remedy = instead_of(container_named(type(node_value).__name__), key, f.name, has_state=True)
            return f"st.{key}.{f.name}[v] {problem}. {remedy}."
    return ""


def own_fields(spec: ProtocolSpec) -> list[tuple[str, Field]]:
    """Return the variables that a plug-in declares outside the built-in layers, each with the key of its layer."""
    own = (layer for layer in spec.layers if not layer.state.__module__.startswith("engine."))
    return [(layer.key, f) for layer in own for f in fields(layer.state)]


def _bounds(kind: Kind, sim: Simulator, v: int) -> tuple[int, int]:
    """Return the smallest and the largest value that corruption writes into a variable of this kind at node v."""
    if isinstance(kind, Seconds):
        return 0, int(kind.latest)
    if isinstance(kind, Slot):
        return NONE, len(sim.peers[v]) - 1
    return kind.lo, kind.top(sim.st.env)


def _entries(part: Any, axes: int) -> Iterator[Any]:
    """Yield the single values in `part`, which is one node's variable with `axes` dimensions."""
    if axes and isinstance(part, list | LongRow | LongRows):
        for k in range(len(part)):
            yield from _entries(part[k], axes - 1)
    else:
        yield part
