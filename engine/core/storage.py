"""Creates, enlarges, resets, corrupts and saves a protocol's state as nested lists, following its declarations."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache
from math import prod
from operator import attrgetter
from types import FunctionType
from typing import Any

from engine.core.declare import (
    CROWDED,
    NONE,
    SLOTS_AND_TRAILER,
    TRAILER,
    Content,
    Derived,
    Env,
    Field,
    Input,
    Kind,
    ProtocolSpec,
    Role,
    Slot,
    fields,
    written_by_fault,
)
from engine.core.long_row import LONG, LongRow, LongRows
from engine.core.rng import NUMPY, Stream

Peers = list[list[int]]
Wrap = Callable[[list[Any]], list[Any]]
FEW, TOGETHER = 64, 1 << 16
"""Corruption draws fewer than FEW values one by one, and otherwise draws batches of about TOGETHER values."""


def widths(field: Field, v: int, peers: Peers, env: Env, par: Any) -> list[Any]:
    """Return the length of each axis of a state field at node v. A field that this run does not need has the lengths 0.

    The axis "near" has a row for each neighbour, as long as that neighbour's degree, so it gives a list of lengths.
    """
    if field.kind.needs and not field.kind.is_needed(env, par):
        return [0 for _ in field.axes]
    return [
        [max(1, len(peers[w])) for w in peers[v]] if axis == "near" else _width(axis, len(peers[v]), env, par)
        for axis in field.axes
    ]


def _width(axis: str, degree: int, env: Env, par: Any) -> int:
    """Return the length of an axis at a node with `degree` neighbours."""
    if axis.isdigit():
        return int(axis)
    if axis == SLOTS_AND_TRAILER:
        return degree + TRAILER
    size = {"slot": degree, "pos": max(1, degree), "channel": env.channels, "node": env.n}
    return size[axis] if axis in size else int(getattr(par, axis))


def entries(
    spec: ProtocolSpec,
    degrees: Sequence[int],
    env: Env,
    par: Any,
    known: int | None = None,
    *,
    derived: bool = True,
) -> int:
    """Count the entries of the state in a network whose nodes have these degrees, without allocating it.

    With `known`, a sparse row over all nodes counts as `known` entries plus one for each neighbour. `derived` says
    whether `Derived` fields count.
    """
    # Nodes of equal degree d have equally many entries, so each degree is computed once.
    nodes = Counter(degrees)
    total, fields_by_axes = 0, Counter[tuple[str, ...]]()
    for _, field in columns(spec):
        if field.kind.is_dormant(env) or (field.axes and not field.kind.is_needed(env, par)):
            continue
        if isinstance(field.kind, Derived) and not derived:
            continue
        if known is not None and field.is_sparse and field.axes == ("node",):
            total += sum(count * min(env.n, known + d) for d, count in nodes.items())
            continue
        fields_by_axes[field.axes] += 1
    for declared_axes, copies in fields_by_axes.items():
        # A node's positions are kept by each of its neighbours: "near" sums up to its own degree, seen from there.
        axes = ["pos" if axis == "near" else axis for axis in declared_axes]
        total += copies * sum(
            count * prod(_width(axis, d, env, par) for axis in axes) for d, count in nodes.items()
        )
    return total


def make(field: Field, v: int, peers: Peers, env: Env, par: Any) -> Any:
    """Return the initial value of a state field at node v: a number, a list, or a table, depending on the field's axes.

    A large table with a row per neighbour is stored sparsely, as `LongRows`.
    """
    start = field.kind.initial(env, v)
    sizes = widths(field, v, peers, env, par)
    if not sizes:
        return start
    if len(sizes) == 1:
        return [start] * sizes[0]
    # `LongRows` can reproduce only the default random draw, so a kind with its own `draw` keeps plain lists.
    dense = field.axes[1] == "near" and sizes[0] >= LONG and max(sizes[1]) >= LONG
    if dense and type(field.kind).draw is Kind.draw:
        return LongRows(sizes[1], start)
    # The second axis has either one length per row, or the same length for all rows.
    inner = sizes[1] if isinstance(sizes[1], list) else [sizes[1]] * sizes[0]
    return [[start] * k for k in inner]


def columns(spec: ProtocolSpec) -> Iterator[tuple[str, Field]]:
    """(layer key, field) of every declared field, bottom up."""
    for layer in spec.layers:
        for field in fields(layer.state):
            yield layer.key, field


def crowded(spec: ProtocolSpec, par: Any, degree: int) -> int:
    """Return 1 if the largest `degree` exceeds the protocol's neighbour limit and the protocol has fields for that case.

    Otherwise return 0. The result is stored in `Env.crowded`, and decides whether these fields are allocated.
    """
    is_over = degree > getattr(par, spec.name_of(Role.MOST_NEIGHBOURS), degree)
    return int(is_over and any(field.kind.needs == CROWDED for _, field in columns(spec)))


def make_crowded(spec: ProtocolSpec, st: Any, peers: Peers) -> None:
    """Allocate, at all nodes, the state fields that are needed only once a node exceeds the protocol's neighbour limit."""
    st.env.crowded = 1
    for key, field in columns(spec):
        if field.kind.needs == CROWDED:
            column = getattr(getattr(st, key), field.name)
            for v in range(len(peers)):
                column[v] = make(field, v, peers, st.env, st.par)


@lru_cache(maxsize=256)
def slotted(shape: type) -> type:
    """Return a class with `__slots__` that mirrors a named tuple. Python reads its fields several times as fast."""
    methods = {k: f for k, f in vars(shape).items() if isinstance(f, FunctionType) and not k.startswith("_")}
    names = shape._fields  # type: ignore[attr-defined]
    return type(shape.__name__, (), {"__slots__": names, "_fields": names, **methods})


def _record(values: Any) -> Any:
    """An object with the fields of this named tuple, which handlers read faster."""
    record = slotted(values.__class__)()
    for name, value in zip(values._fields, values, strict=True):
        setattr(record, name, value)
    return record


def create(
    spec: ProtocolSpec,
    env: Env,
    par: Any,
    peers: Peers,
    wrap: Wrap = list,
    content: Content | None = None,
    given: dict[str, Any] | None = None,
) -> Any:
    """Create the protocol's state with every node at power-on.

    `wrap` makes the outermost list of each field; tests pass a write guard. `given` has existing fields to use instead,
    named as in `plain`.
    """
    declared = list(columns(spec))
    lists: list[list[Any]] = [[] for _ in declared]
    for v in range(0 if given else env.n):  # node by node: what a handler touches lies together in memory
        for column, (_, field) in zip(lists, declared, strict=True):
            column.append(make(field, v, peers, env, par))
    # Group the columns by layer. `_record` then turns each named tuple into an object whose fields are faster to read.
    parts: dict[str, dict[str, list[Any]]] = {layer.key: {} for layer in spec.layers}
    for column, (key, field) in zip(lists, declared, strict=True):
        parts[key][field.name] = given[f"{key}.{field.name}"] if given else wrap(column)
    layers = {layer.key: _record(layer.state(**parts[layer.key])) for layer in spec.layers}
    more = {"content": _record(content or Content([], [], [], []))} if spec.by_content else {}
    return _record(spec.state(env=_record(env), par=_record(par), **more, **layers))


def declared(shape: type, env: Env, par: Any, peers: Peers) -> Any:
    """Create a named tuple of declared fields outside the state, such as a ground truth, with their initial values."""
    return shape(*([make(field, v, peers, env, par) for v in range(env.n)] for field in fields(shape)))


def reset_node(spec: ProtocolSpec, st: Any, v: int, peers: Peers) -> None:
    """Reset node v to its state at power-on, except for its inputs."""
    for key, field in columns(spec):
        if field.is_reset_by_faults or not isinstance(field.kind, Input):
            getattr(getattr(st, key), field.name)[v] = make(field, v, peers, st.env, st.par)


def reset_slot(spec: ProtocolSpec, st: Any, v: int, j: int) -> None:
    """Reset what node v has stored about slot j, and its pointers to that slot, for a new neighbour. Inputs are kept."""
    for key, field in columns(spec):
        if isinstance(field.kind, Input):
            continue
        column, start = getattr(getattr(st, key), field.name), field.kind.initial(st.env, v)
        if isinstance(field.kind, Slot):
            column[v] = _without(column[v], j, start)
        # The field has an entry or a row per neighbour, unless this run does not need it and it is empty.
        if field.axes[:1] == ("slot",) and column[v]:
            if isinstance(column[v], LongRows):
                column[v].reset(j, start)
            else:
                column[v][j] = start if len(field.axes) == 1 else [start] * len(column[v][j])


def _without(pointers: Any, j: int, start: Any) -> Any:
    """Return the (nested) slot pointers, with each pointer to slot j replaced by `start`."""
    if isinstance(pointers, list):
        return [_without(x, j, start) for x in pointers]
    return start if pointers == j else pointers


def append_node(spec: ProtocolSpec, st: Any, peers: Peers) -> None:
    """Append the state of a new node, which is the last in `peers`. `insert_slot` adds its slots."""
    v = len(peers) - 1
    for key, field in columns(spec):
        column = getattr(getattr(st, key), field.name)
        if "node" in field.axes:  # the others need room to note something about it
            for w in range(v):
                _widen(column[w], field, w, peers, st, NONE)
        column.append(make(field, v, peers, st.env, st.par))


def insert_slot(spec: ProtocolSpec, st: Any, v: int, j: int, peers: Peers) -> None:
    """Insert slot j into node v's rows, and renumber its slot pointers. The new neighbour is already in `peers`."""
    for key, field in columns(spec):
        column = getattr(getattr(st, key), field.name)
        if isinstance(field.kind, Slot):
            column[v] = _shifted(column[v], j)
        if field.axes and field.axes != ("slot", "near"):
            _widen(column[v], field, v, peers, st, j)
        elif field.axes:
            # This table has a row per neighbour, with an entry for each slot of that neighbour.
            start, size = field.kind.initial(st.env, v), max(1, len(peers[peers[v][j]]))
            if isinstance(column[v], LongRows):
                column[v].add(j, size, start)
            else:
                column[v].insert(j, [start] * size)


def remove_slot(spec: ProtocolSpec, st: Any, v: int, j: int, peers: Peers) -> None:
    """Remove slot j from node v's rows, and renumber its slot pointers. The neighbour is already gone from `peers`."""
    reset_slot(spec, st, v, j)
    for key, field in columns(spec):
        column = getattr(getattr(st, key), field.name)
        if isinstance(field.kind, Slot):
            column[v] = _shifted(column[v], j + 1, -1)
        # Shrink each axis whose length depends on the degree. The first axis is the node's list, the second its rows.
        for depth, axis in enumerate(field.axes):
            for row in column[v] if depth else [column[v]]:
                if axis == "slot":
                    del row[j : j + 1]  # a field that is not needed has no entries
                elif axis == "pos":
                    del row[max(1, len(peers[v])) :]


def make_room_for_positions(
    spec: ProtocolSpec, st: Any, nodes: Iterable[int], peers: Peers, reverse_slots: Peers
) -> None:
    """Lengthen the rows in which neighbours store the ring positions of these nodes, which have gained neighbours."""
    for key, field in columns(spec):
        if field.axes == ("slot", "near"):
            column = getattr(getattr(st, key), field.name)
            for v in nodes:
                size = max(1, len(peers[v]))
                for w, slot in zip(peers[v], reverse_slots[v], strict=True):
                    row = column[w][slot]
                    if isinstance(row, LongRow):
                        row.lengthen(size, field.kind.initial(st.env, w))
                    elif len(row) < size:
                        row += [field.kind.initial(st.env, w)] * (size - len(row))


def _widen(row: list[Any], field: Field, v: int, peers: Peers, st: Any, j: int) -> None:
    """Enlarge `row`, node v's list or table of a state field, to the size that the network now requires.

    New entries get the initial value. They are inserted at index j on the axis of neighbour slots, and else appended.
    """
    # `size` is the required length of the first axis. `inner` has the length of the second axis, or is empty.
    start, (size, *inner) = field.kind.initial(st.env, v), widths(field, v, peers, st.env, st.par)
    fresh = [[start] * inner[0] if inner else start for _ in range(size - len(row))]
    _insert(row, fresh, field.axes[0], j)
    if inner:
        for cell in row:
            _insert(cell, [start] * (inner[0] - len(cell)), field.axes[1], j)


def _insert(row: list[Any], fresh: list[Any], axis: str, j: int) -> None:
    """Insert the `fresh` entries into a row: at index j on the axis "slot", and at the end on any other axis."""
    place = j if axis == "slot" else len(row)
    row[place:place] = fresh


def _shifted(pointers: Any, j: int, by: int = 1) -> Any:
    """Return the (nested) slot pointers, with `by` added to each pointer to slot j or higher."""
    if isinstance(pointers, list):
        return [_shifted(x, j, by) for x in pointers]
    return pointers + by if pointers >= j else pointers


def corrupt(
    spec: ProtocolSpec,
    st: Any,
    stream: Stream,
    nodes: list[int],
    peers: Peers,
    *,
    layer: str | None = None,
    field_name: str | None = None,
    value: float | None = None,
    now: float = 0.0,
) -> None:
    """Overwrite the variables of these nodes with random values or with `value`: all of them, or one layer's or one field.

    The fields for crowded networks come last, so they do not change what is drawn for the others.
    """
    names, given = {part.key: part.name for part in spec.layers}, value
    for key, field in sorted(columns(spec), key=lambda column: column[1].kind.needs == CROWDED):
        for v in nodes if field.is_reset_by_faults else ():
            getattr(getattr(st, key), field.name)[v] = field.kind.initial(st.env, v)
        # Inputs are set from outside the protocol, so faults never change them.
        if isinstance(field.kind, Input) or (layer is not None and names[key] != layer):
            continue
        if field.kind.is_dormant(st.env) or (field_name is not None and field.name != field_name):
            continue
        column, value = getattr(getattr(st, key), field.name), written_by_fault(field.kind, given, now)
        if field.axes:
            _corrupt_table(field, ((column[v], len(peers[v])) for v in nodes), stream, st.env, value)
            continue
        drawn = _values(field.kind, stream, st.env, [len(peers[v]) for v in nodes], [1] * len(nodes), value)
        for v, x in zip(nodes, drawn, strict=True):
            column[v] = x


def _corrupt_table(
    field: Field, tables: Iterable[tuple[Any, int]], stream: Stream, env: Env, value: float | None
) -> None:
    """Overwrite a field that has axes. `tables` has each node's table, with the number of that node's slots.

    The rows are collected and filled in batches, which is faster than drawing row by row.
    """
    rows: list[list[Any]] = []
    slots: list[int] = []
    waiting = 0  # entries of these rows
    low, count = field.kind.lo, field.kind.top(env) - field.kind.lo + 1

    def settle() -> None:
        """Fill the rows that have been collected so far with one batch of values, and empty the collection."""
        sizes, end = list(map(len, rows)), 0
        drawn = _values(field.kind, stream, env, slots, sizes, value)
        for row, size in zip(rows, sizes, strict=True):
            begin, end = end, end + size
            row[:] = drawn[begin:end]
        rows.clear()
        slots.clear()

    for table, slot_count in tables:
        # A sparsely stored table computes its random values itself, when they are read.
        if isinstance(table, LongRows):
            if rows:
                settle()  # numbers are drawn in order
            if value is None:
                table.corrupt(stream, low, count)
            else:
                table.fill(value)
            continue
        for row in table if len(field.axes) == 2 else (table,):
            rows.append(row)
            slots.append(slot_count)
            waiting += len(row)
        if waiting >= TOGETHER:
            settle()
            waiting = 0
    settle()


def _values(
    kind: Kind, stream: Stream, env: Env, slots: list[int], sizes: list[int], value: float | None
) -> list[Any]:
    """Return a flat list of values for rows of these `sizes`: `value`, or random values if it is None.

    `slots` has the number of slots of each row's node.
    """
    if value is not None:
        return [value] * sum(sizes)
    if sum(sizes) < FEW or not NUMPY:
        return [
            kind.draw(stream, env, width) for width, k in zip(slots, sizes, strict=True) for _ in range(k)
        ]
    import numpy as np

    from engine.core.bulk_draw import draw

    drawn = draw(kind, stream, env, np.repeat(slots, sizes))
    if drawn.dtype == np.int64:
        low, high = int(drawn.min()), int(drawn.max())
        if high - low < len(drawn):  # equal numbers share one object, which takes less time and memory
            drawn = np.arange(low, high + 1).astype(object)[drawn - low]
    values: list[Any] = drawn.tolist()
    return values


def plain(st: Any) -> dict[str, list[Any]]:
    """Return the state's nested lists by "layer.field". They are shared with the state, so copy them to keep them."""
    keys = [k for k in st._fields if k not in ("env", "par", "content")]
    return {f"{k}.{f}": getattr(getattr(st, k), f) for k in keys for f in getattr(st, k)._fields}


def save(spec: ProtocolSpec, st: Any) -> dict[str, list[Any]]:
    """Return the state by "layer.field" as JSON-compatible data, with long rows and node objects serialised."""
    saved = plain(st)
    for path in _with_long_rows(spec):
        saved[path] = [rows.as_plain() if isinstance(rows, LongRows) else rows for rows in saved[path]]
    for path in spec.nodes.object_fields:
        saved[path] = list(map(spec.nodes.saved, saved[path]))
    return saved


def refill(spec: ProtocolSpec, st: Any, saved: dict[str, list[Any]], net: Any = None) -> None:
    """Restore the result of `save` into a state of the same protocol. Node objects are connected to `net`."""
    for path, column in saved.items():
        key, name = path.split(".")
        getattr(getattr(st, key), name)[:] = column
    for path in saved.keys() & _with_long_rows(spec):
        key, name = path.split(".")
        column = getattr(getattr(st, key), name)
        # Saved `LongRows` begin with None, which distinguishes them from an ordinary list of rows.
        column[:] = [LongRows.from_plain(rows) if rows[:1] == [None] else rows for rows in column]
    for path in spec.nodes.object_fields:
        column = attrgetter(path)(st)
        column[:] = [spec.nodes.restored(node, st, net) for node in column]


def _with_long_rows(spec: ProtocolSpec) -> list[str]:
    """Return the "layer.field" names of the fields that may be stored as `LongRows`."""
    return [f"{key}.{field.name}" for key, field in columns(spec) if field.axes[1:] == ("near",)]


def listed(m: Any) -> list[Any]:
    """Return a message as plain data: a list of its fields, in which a tuple becomes a list."""
    return [list(x) if isinstance(x, tuple) else x for x in m]
