"""Formats messages and variables for display, adding the name of the node or channel that a number stands for."""

from collections.abc import Sequence
from functools import partial
from numbers import Integral
from typing import Any

from engine.core.author_code.nodes import Call
from engine.core.contents import Packed
from engine.core.declare import NONE, Field, Kind, fields
from engine.core.value_text import text_of
from engine.run import views
from engine.run.code.types import MessageValue, VariableChange
from engine.run.code.variables import Change
from engine.run.simulation.simulation import Simulation

MOST_ENTRIES, MOST_LETTERS = 32, 200
"""The most entries shown for a list, and the most characters for a value, because a plug-in may store anything."""
BRIEF_LETTERS = 40
_TOPICS = ("channel", "filter", "event")


def message(simulation: Simulation, v: int, m: Any) -> MessageValue:
    """Return the name and formatted fields of a message at node v, a `Delivery`, or the `Call` of a timer."""
    name = next((x.name for x in simulation.spec.messages if x.type is type(m)), type(m).__name__)
    if isinstance(m, Call):
        name, texts = m.name, {key: text_of(value) for key, value in m.arguments.items()}
    elif isinstance(m, Packed):
        texts = _arguments(simulation, m, MOST_LETTERS)
    else:
        values = m._asdict()
        # A message may end with a list, of which only the first `size` entries are in use.
        if "size" in values and isinstance(m[-1], list | tuple):
            values[m._fields[-1]] = m[-1][: m.size]
        texts = {f.name: _value(simulation, v, f.name, f.kind, values[f.name]) for f in fields(m.__class__)}
    return {"name": name, "fields": [{"name": key, "value": text} for key, text in texts.items()]}


def _arguments(simulation: Simulation, m: Packed, room: int) -> dict[str, str]:
    """Format the arguments of a message of a protocol class by name, each in about `room` characters."""
    values = m.arguments(partial(views.node_name, simulation)) if m.is_well_formed() else {}
    return {name: text_of(value, room) for name, value in values.items()}


def brief(simulation: Simulation, v: int, m: Any, shown: Sequence[str]) -> dict[str, Any]:
    """Return the fields `shown` of a message that node v sends, with names instead of node, slot and topic numbers."""
    if isinstance(m, Packed):
        return _arguments(simulation, m, BRIEF_LETTERS)
    kinds, values = {f.name: f.kind for f in fields(m.__class__)}, {}
    for name in shown:
        value = values[name] = getattr(m, name)
        if isinstance(value, Integral) and name in kinds:
            values[name] = _meaning(simulation, v, stands_for(name, kinds[name]), int(value)) or value
    return values


def change(simulation: Simulation, v: int, found: Change) -> VariableChange:
    """Return the name, label, old value and new value of a changed entry at node v, as text."""
    field = found.field
    index_names = (
        _meaning(simulation, v, axis, k) for axis, k in zip(field.axes, found.indices, strict=False)
    )
    return {
        "name": f"st.{found.key}.{field.name}[v]" + "".join(f"[{k}]" for k in found.indices),
        "label": ", ".join(filter(None, (field.kind.label, *index_names))),
        "old": _value(simulation, v, "", field.kind, found.old),
        "new": _value(simulation, v, "", field.kind, found.new),
    }


def entry(simulation: Simulation, v: int, field: Field, value: Any) -> str:
    """Format an entry of a variable of node v for a table. Times are rounded to milliseconds."""
    return _value(simulation, v, "", field.kind, round(value, 3) if isinstance(value, float) else value)


def index(simulation: Simulation, v: int, axis: str, k: int) -> str:
    """Format an index into a variable of node v, with the neighbour, node or channel that it stands for."""
    meaning = _meaning(simulation, v, axis, k)
    return str(k) if meaning in ("", str(k)) and axis != "slot" else f"{k} ({meaning})"


def _value(simulation: Simulation, v: int, name: str, kind: Kind, value: Any) -> str:
    """Format the value of a field of this name and kind. Long lists and values are shortened."""
    if isinstance(value, list | tuple):
        shown = [_value(simulation, v, name, kind, x) for x in value[:MOST_ENTRIES]]
        return f"[{', '.join(shown + ['…'] * (len(value) > MOST_ENTRIES))}]"
    if isinstance(value, float):
        return repr(round(float(value), 9))
    if not isinstance(value, Integral):
        return ascii(value)[:MOST_LETTERS]
    if (bits := int(value).bit_length()) > MOST_LETTERS:
        return f"a number of {bits} bits"
    return number(simulation, v, stands_for(name, kind), value)


def number(simulation: Simulation, v: int, kind: str, value: Any) -> str:
    """Format an integer with the name of what it stands for at node v, as in `2 (c)`. `kind` comes from `stands_for`."""
    meaning = _meaning(simulation, v, kind, int(value))
    return f"{value} ({meaning})" if meaning not in ("", str(value)) else str(value)


def stands_for(name: str, kind: Kind) -> str:
    """Return what a field's values mean, such as "channel". A unitless number that ranges over the nodes is a "node"."""
    if name in _TOPICS:
        return name
    return "node" if (kind.lo, kind.hi, kind.unit) == (0, "node", "") else kind.name


def _meaning(simulation: Simulation, v: int, kind: str, number: int) -> str:
    """Return the name of the node, neighbour or topic that a number of this kind stands for at node v, or ""."""
    names = simulation.network.names
    if kind in ("node", "slot") and number == NONE:
        return "none"
    if kind == "filter" and (tables := simulation.topics.tables) is not None:
        return simulation.topics.filter_name(number) if 0 <= number < len(tables.filter_keys) else ""
    if kind == "slot":
        names_by_number = [names[w] for w in simulation.sim.peers[v]]
    # In a protocol that routes by content, a publication's topic is called an event instead of a channel.
    elif kind == ("event" if simulation.spec.by_content else "channel"):
        names_by_number = simulation.topics.names
    else:
        names_by_number = names if kind == "node" else []
    return names_by_number[number] if 0 <= number < len(names_by_number) else ""
