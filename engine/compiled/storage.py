"""Stores the state of a protocol in flat arrays, from the same declarations as the lists of `engine.core.storage`.

Integers take as many bits as their domain needs; times are doubles. Corruption draws the same numbers in the same order as
`engine.core.storage`, many at a time.
"""

from collections.abc import Mapping, Sequence
from functools import lru_cache
from itertools import accumulate, chain
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from engine.compiled.memory import Flat, Ragged, Ragged3
from engine.compiled.pool import Pool, Pooled, runs
from engine.compiled.sparse import END
from engine.core.bulk_draw import draw
from engine.core.declare import (
    CROWDED,
    NONE,
    SLOTS_AND_TRAILER,
    TRAILER,
    Env,
    Field,
    Input,
    Kind,
    ProtocolSpec,
    Seconds,
    Slot,
    fields,
    written_by_fault,
)
from engine.core.errors import ProtocolBug
from engine.core.rng import Stream
from engine.core.search import where_not

Ints = NDArray[np.int64]
Offsets = NDArray[np.int32]
LARGE = 16_000  # nodes; in larger networks ring positions take more than 16 bits
MOST = 2**31 - 1  # entries of a field
LINE = 64  # bytes of a cache line


class Links(NamedTuple):
    """All links in flat arrays. The slots of node v have the indices offset[v] … offset[v + 1] - 1."""

    offset: Offsets
    near: NDArray[np.int32]  # per slot: the neighbour
    back: Ints  # per slot: the index of the reverse slot

    @classmethod
    def of(cls, peers: Sequence[Sequence[int]]) -> Links:
        """Build the arrays from each node's neighbours, which must be mutual. A slot for the node itself is its reverse."""
        degree = np.array([len(row) for row in peers], np.int64)
        offset = ends(degree)
        near = np.fromiter(chain.from_iterable(peers), np.int32, int(offset[-1]))
        # Slots sorted by (neighbour, node) are the reverse slots in order of (node, neighbour).
        node, back = np.repeat(np.arange(len(degree)), degree), np.empty(len(near), np.int64)
        order = np.argsort(near.astype(np.int64) * len(degree) + node, kind="stable")
        back[order] = np.argsort(node * len(degree) + near, kind="stable")
        return cls(offset, near, back)

    @property
    def degree(self) -> Ints:
        """The number of neighbours of each node."""
        return (self.offset[1:] - self.offset[:-1]).astype(np.int64)


def ends(sizes: Ints) -> Offsets:
    """Return the offsets at which rows of these sizes begin, and the end of the last row. They have 32 bits, for speed."""
    last = sizes.cumsum(dtype=np.int64)
    if last.size and last[-1] > MOST:
        raise ProtocolBug(f"{last[-1]:,} entries of one field: more than {MOST:,}")
    offsets = np.zeros(len(last) + 1, np.int32)
    offsets[1:] = last
    return offsets


def _width(axis: str, links: Links, env: Env, par: Any) -> Ints:
    """Return each node's number of entries along a table axis.

    The axis names one entry per neighbour slot, ring position, channel or node, or it is a number or a parameter's name.
    """
    if axis in ("slot", "pos"):
        return links.degree if axis == "slot" else np.maximum(1, links.degree)
    if axis == SLOTS_AND_TRAILER:
        return links.degree + TRAILER
    if axis.isdigit():
        return np.full(env.n, int(axis), np.int64)
    sizes = {"channel": env.channels, "node": env.n}
    return np.full(env.n, sizes[axis] if axis in sizes else int(getattr(par, axis)), np.int64)


def shape(axes: tuple[str, ...], needs: str, links: Links, env: Env, par: Any) -> tuple[Offsets, ...]:
    """Return the row offsets of a table with these axes, as one array for each axis, the outer axis first.

    `needs` names the condition under which the protocol uses the table. If it does not hold, all rows are empty.
    """
    if not axes:
        return ()
    if needs and not Kind(needs=needs).is_needed(env, par):
        return (np.zeros(env.n + 1, np.int32), np.zeros(1, np.int32))[: len(axes)]
    outer = _width(axes[0], links, env, par)
    if len(axes) == 1:
        return (ends(outer),)
    # With the axis "near", the row of a slot has an entry for each link of that neighbour, and at least one.
    if axes[1] == "near":
        inner = np.maximum(1, links.degree)[links.near]
    else:
        inner = np.repeat(_width(axes[1], links, env, par), outer)
    return (ends(outer), ends(inner))


def entry(kind: Kind, *, is_large: bool) -> Any:
    """Return the smallest numpy type that holds the declared domain of a variable.

    Domains that grow with the network have only two sizes, so all networks of up to LARGE nodes share one machine code.
    """
    if isinstance(kind, Seconds) or isinstance(kind.start, float):
        return np.float64
    # The upper bound `hi` is either a number or the name of a size, such as the number of nodes or of pairs of nodes.
    if kind.hi in ("n", "node", "ring", "channel"):
        return np.int32 if is_large else np.int16
    if kind.hi == "pairs":
        return np.int64 if is_large else np.int32
    if isinstance(kind.hi, str) or (isinstance(kind, Input) and kind.hi == 1):
        return np.int64
    if isinstance(kind, Slot):
        return np.int32 if is_large else np.int16
    # Each limit is a quarter of the type's positive range, which leaves room for values beyond the declared domain.
    magnitude = max(-kind.lo, kind.hi)
    return next(
        (
            t
            for t, limit in ((np.int8, 1 << 5), (np.int16, 1 << 13), (np.int32, 1 << 29))
            if magnitude < limit
        ),
        np.int64,
    )


def owners(offsets: tuple[Offsets, ...]) -> Ints:
    """The node of each entry of a field with these offsets."""
    outer = offsets[0]
    bounds = outer if len(offsets) == 1 else offsets[1][outer]
    return np.repeat(np.arange(len(outer) - 1), np.diff(bounds))


class Column:
    """A declared field in flat form; `layer` is the key of its layer."""

    def __init__(self, layer: str, field: Field, table: Flat) -> None:
        self.layer, self.field, self.offsets, self._table = layer, field, table.offsets, table

    @property
    def path(self) -> str:
        """`layer.field`."""
        return f"{self.layer}.{self.field.name}"

    @property
    def data(self) -> NDArray[Any]:
        """The field's entries for all nodes, in one flat array."""
        return self._table.data

    def table(self) -> Flat:
        """The field as handlers index it."""
        return self._table

    def entries(self, nodes: Ints) -> tuple[Ints, Ints]:
        """Return the indices in `data` of the entries of these nodes, and how many entries each node has."""
        if not self.offsets:
            return nodes, np.ones(len(nodes), np.int64)
        first, last = self.offsets[0][nodes], self.offsets[0][nodes + 1]
        # With two axes, the outer offsets give a node's rows, and the inner offsets give the entries of these rows.
        if len(self.offsets) == 2:
            first, last = self.offsets[1][first], self.offsets[1][last]
        sizes = (last - first).astype(np.int64)
        return runs(first.astype(np.int64), sizes), sizes

    def stored(self, nodes: Ints) -> tuple[Ints, Ints]:
        """Return indices and counts like `entries`, but a sparse column omits entries that were never written."""
        return self.entries(nodes)

    def fill(self, rows: Mapping[int, Any], old: Column | None = None) -> None:
        """Fill a new field from `rows`, which has nested lists by node, and copy all other nodes from the `old` field."""
        changed = np.array(list(rows), np.int64)
        if old is not None:
            same = np.setdiff1d(np.arange(len(old.table())), changed)
            self.data[self.entries(same)[0]] = old.data[old.entries(same)[0]]
        self.data[self.entries(changed)[0]] = list(_flat(rows.values(), len(self.offsets)))

    def saved(self) -> Any:
        """Return the field's content as plain data for `restore`."""
        return self.data.tobytes()

    def restore(self, saved: Any) -> None:
        """Restore the content that the same field of the same network has saved."""
        self.data[:] = np.frombuffer(saved, self.data.dtype)


class SparseColumn(Column):
    """A sparse field. `data` has an entry for each record of its pool, and is replaced when the pool grows."""

    _table: Pooled

    @property
    def pool(self) -> Pool:
        """The pool that it shares with the other sparse fields over its axis."""
        return self._table.pool

    def entries(self, nodes: Ints) -> tuple[Ints, Ints]:
        """Return the record numbers of all entries of these nodes, and each node's count. Missing records are created."""
        sizes, _, records = self.pool.stored(nodes)
        if (sizes < (width := self.pool.width)).any():
            records = self.pool.records_for(np.repeat(nodes, width), np.tile(np.arange(width), len(nodes)))
        return records, np.full(len(nodes), width)

    def stored(self, nodes: Ints) -> tuple[Ints, Ints]:
        """Return the numbers of the records that these nodes already have, and how many each node has."""
        sizes, _, records = self.pool.stored(nodes)
        return records, sizes

    def fill(self, rows: Mapping[int, Any], old: Column | None = None) -> None:
        """Fill a new field from `rows` and `old` like `Column.fill`, but do not store initial values."""
        if isinstance(old, SparseColumn):
            self._table.write(*old._table.written(np.setdiff1d(np.arange(old.pool.n), list(rows))))
        initial = self.data[0].item()
        written = [(v, i, row[i]) for v, row in rows.items() for i in where_not(row, initial)]
        if written:
            nodes, places, values = zip(*written, strict=True)
            self._table.write(np.array(nodes), np.array(places), values)

    def saved(self) -> Any:
        """Return the bytes of the pool's index and of this field's values. Only the pool's first field saves the index."""
        index = self.pool.index[: self.pool.index[END]]
        return index.tobytes() if self._table.name == "f0" else None, self.data[: self.pool.used].tobytes()

    def restore(self, saved: Any) -> None:
        """Restore the result of `saved`. Restore the fields of a pool in order, because the first has the index."""
        index, data = saved
        if index is not None:  # the first field of the pool
            self.pool.restore(index)
        self.data[: self.pool.used] = np.frombuffer(data, self.data.dtype)


def _flat(column: Any, depth: int) -> Any:
    """Return the entries of lists that are nested `depth` deep, in order."""
    return column if depth == 0 else (x for row in column for x in _flat(row, depth - 1))


class _Group(NamedTuple):
    """Fields of the same shape, each with the key of its layer. Field i is the member `fi` of a `record`."""

    members: list[tuple[str, Field]]
    record: np.dtype[Any]
    is_sparse: bool


@lru_cache(maxsize=256)
def _groups(shapes: tuple[tuple[str, type], ...], *, sparse: bool, is_large: bool) -> list[_Group]:
    """Group the fields of these (layer key, named tuple class) by their shape."""
    found: dict[tuple[Any, ...], list[tuple[str, Field]]] = {}
    for key, declared in shapes:
        for field in fields(declared):
            own_group = (key, field.name) if len(field.axes) == 2 else None  # read field by field
            group = sparse and field.is_sparse, field.axes, field.kind.needs, own_group
            found.setdefault(group, []).append((key, field))
    return [
        _Group(members, _record([entry(field.kind, is_large=is_large) for _, field in members]), is_sparse)
        for (is_sparse, *_), members in found.items()
    ]


def make(
    shapes: Mapping[str, type], env: Env, links: Links, par: Any, *, sparse: bool = True
) -> list[Column]:
    """Create a column with initial values for each field of the named tuple classes in `shapes`, which are by layer key.

    Fields of the same shape are interleaved in one array of records, so that a rule finds them in the same cache line.
    Without `sparse`, all entries are stored.
    """
    created: dict[tuple[str, str], Column] = {}
    # Equal offsets are stored once, because rules read them often.
    shared_offsets = {links.offset.tobytes(): links.offset}
    for members, record, is_sparse in _groups(tuple(shapes.items()), sparse=sparse, is_large=env.n > LARGE):
        axes, needs = members[0][1].axes, members[0][1].kind.needs
        # The sparse fields of a group share a pool, whose first record holds their initial values.
        if is_sparse:
            blank = _records(record, 1)
            for i, (_, field) in enumerate(members):
                blank[f"f{i}"] = field.kind.initial(env, 0)
            pool = Pool(env.n, int(_width(axes[0], links, env, par).max(initial=0)), blank)
            for i, (key, field) in enumerate(members):
                created[key, field.name] = SparseColumn(key, field, Pooled(pool, f"f{i}"))
            continue
        offsets = tuple(
            shared_offsets.setdefault(x.tobytes(), x) for x in shape(axes, needs, links, env, par)
        )
        records = _records(record, int(offsets[-1][-1]) if offsets else env.n)
        # The number of axes, from zero to two, selects the class of the table.
        table = (Flat, Ragged, Ragged3)[len(offsets)]
        for i, (key, field) in enumerate(members):
            data = records[f"f{i}"]
            # Such a field starts with the number of its own node.
            if field.kind.start == "self":
                data[:] = owners(offsets) if offsets else np.arange(env.n)
            else:
                data[:] = field.kind.initial(env, 0)
            created[key, field.name] = Column(key, field, table(data, *offsets))
    return [created[key, field.name] for key, declared in shapes.items() for field in fields(declared)]


def longest_rows(held: list[Column]) -> tuple[int, int]:
    """Return the number of entries in the longest row of all these fields, and of the fields that are not sparse."""
    distinct_offsets = {id(c.offsets[-1]): c.offsets[-1] for c in held if c.offsets}
    dense = max((int((x[1:] - x[:-1]).max(initial=0)) for x in distinct_offsets.values()), default=0)
    return max([dense, *(c.pool.width for c in held if isinstance(c, SparseColumn))]), dense


def make_room(held: list[Column]) -> None:
    """Enlarge the pools of sparse fields that are nearly full."""
    for pool in {c.pool for c in held if isinstance(c, SparseColumn)}:
        pool.make_room()


def _record(types: list[Any]) -> np.dtype[Any]:
    """Return the type of a record with fields f0, f1, … of these types. A small record never spans two cache lines.

    So a handler reads as few cache lines as possible for a slot. In large networks that determines its speed.
    """
    # With the widest fields first, every field is aligned without padding.
    order = sorted(range(len(types)), key=lambda i: -np.dtype(types[i]).itemsize)
    sizes = [np.dtype(types[i]).itemsize for i in order]
    total = sum(sizes)
    # Round the record's size up to a power of two if it fits into a cache line, and else to a multiple of 8 bytes.
    size = 1 << (total - 1).bit_length() if total <= LINE else -(-total // 8) * 8
    return np.dtype(
        {
            "names": [f"f{i}" for i in order],
            "formats": [types[i] for i in order],
            "offsets": [0, *accumulate(sizes[:-1])],
            "itemsize": size,
        }
    )


def _records(record: np.dtype[Any], count: int) -> NDArray[Any]:
    """Allocate `count` zeroed records of this type."""
    # Allocate one cache line more than needed, so that the records can begin at a line's boundary.
    size = count * record.itemsize
    raw = np.zeros(size + LINE, np.uint8)
    begin = -raw.ctypes.data % LINE
    return raw[begin : begin + size].view(record)


def tables(shapes: Mapping[str, type], held: list[Column]) -> dict[str, Any]:
    """Return the state of each layer as its rules see it: a named tuple of its class in `shapes`, by the layer's key."""
    return {
        key: shape(**{c.field.name: c.table() for c in held if c.layer == key})
        for key, shape in shapes.items()
    }


def reset_node(held: list[Column], env: Env, v: int) -> None:
    """Reset node v to its state at power-on, except for its inputs."""
    for column in held:
        if column.field.is_reset_by_faults or not isinstance(column.field.kind, Input):
            column.data[column.stored(np.array([v]))[0]] = column.field.kind.initial(env, v)


def reset_slots(held: list[Column], env: Env, nodes: Ints, slots: Ints) -> None:
    """Forget the neighbour in slot `slots[i]` of node `nodes[i]` for each i, like `engine.core.storage.reset_slot`.

    The entries kept for that slot get their initial values, and variables that point to the slot become NONE.
    """
    for column in held:
        kind, offsets = column.field.kind, column.offsets
        # Inputs are not reset, and a table without entries has nothing to reset.
        if isinstance(kind, Input) or (offsets and not offsets[0][-1]):
            continue
        initial = nodes if kind.start == "self" else np.full(len(nodes), kind.initial(env, 0))
        # The values of this field are slot numbers.
        if isinstance(kind, Slot):
            places, sizes = column.stored(nodes)
            column.data[places[column.data[places] == np.repeat(slots, sizes)]] = NONE
        # This table is indexed by slot. It has one entry for each slot, or a whole row if it has two axes.
        if column.field.axes[:1] == ("slot",):
            rows = offsets[0][nodes] + slots
            begins, sizes = rows, np.ones(len(rows), np.int64)
            if len(offsets) == 2:
                begins, sizes = offsets[1][rows], offsets[1][rows + 1] - offsets[1][rows]
            column.data[runs(begins, sizes)] = np.repeat(initial, sizes)


def corrupt(
    spec: ProtocolSpec,
    held: list[Column],
    env: Env,
    links: Links,
    stream: Stream,
    nodes: list[int],
    *,
    layer: str | None = None,
    field_name: str | None = None,
    value: float | None = None,
    now: float = 0.0,
) -> None:
    """Write random values or `value` into the state of these nodes, exactly as `engine.core.storage.corrupt` does."""
    layer_names = {part.key: part.name for part in spec.layers}
    # The order of the fields determines their random numbers. Fields that are needed only if a node has more neighbours
    # than its table holds (CROWDED) come last.
    for column in sorted(held, key=lambda column: column.field.kind.needs == CROWDED):
        field = column.field
        if field.is_reset_by_faults:
            column.data[nodes] = [field.kind.initial(env, v) for v in nodes]
        if isinstance(field.kind, Input) or (layer is not None and layer_names[column.layer] != layer):
            continue
        if field.kind.is_dormant(env) or (field_name is not None and field.name != field_name):
            continue
        indices, sizes = column.entries(np.array(nodes, np.int64))
        if (fixed_value := written_by_fault(field.kind, value, now)) is not None:
            column.data[indices] = fixed_value
            continue
        node_of_entry = np.repeat(np.array(nodes, np.int64), sizes)
        column.data[indices] = draw(field.kind, stream, env, links.degree[node_of_entry])
