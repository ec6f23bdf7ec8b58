"""Implements sparse tables and the loops of `engine.core.search` in compiled code. `pool` creates the arrays.

Theory of operation. The `Sparse` fields over the same axis share a pool of records. A node gets a record for a position of
its row when a rule first writes anything but the initial value there. Record 0 and all unused records hold the initial
values, so a position without a record reads record 0, and a new record needs no initialisation.

The index is one array of 64-bit numbers: the counters named below, a head for each node (where its cells begin, and how
many it has), and the cells. A cell holds a position and its record. The cells of a node are sorted, and have room up to the
next power of two; beyond that they move to the end of the index. Records never move and are never freed.
"""

import operator
from functools import cache
from types import FunctionType
from typing import Any

from numba.core import cgutils, types
from numba.core.imputils import RefType, iternext_impl
from numba.extending import intrinsic, lower_builtin, models, register_model, type_callable

from engine.compiled.cache import checks_indices, let_compile
from engine.compiled.memory import WORD, Row, SparseRow, SparseTable, check_index, new
from engine.core.search import where, where_not

(LENGTH, END, RECORDS, RECORD_ROOM, WIDTH, NEARLY_FULL, HEADS) = range(7)
"""Counters: the length of the index and its part in use, the same for the records, the length of a row."""
PLACE_SHIFT = 32
RECORD_MASK = (1 << PLACE_SHIFT) - 1
LEAST_CELLS = 4
SPARE_ROWS, SPARE_CELLS = 2, 8
"""Records and cells for each position of a row that two rules may use up; see `engine.compiled.kernel`."""
INDEX = Row(types.int64, 8)


def first_cell(index: Any, v: int, i: int) -> int:
    """Return where in `index` node v's first cell with a row position of at least i is, or the end of its cells.

    A cell packs a row position (upper 32 bits) and the number of its record. A node's cells are sorted, so this is a
    binary search, unless the row is full.
    """
    # The index has two numbers for each node: where its cells begin, and how many there are.
    low, size = index[HEADS + 2 * v], index[HEADS + 2 * v + 1]
    if size == index[WIDTH]:
        return low + i
    least = i << PLACE_SHIFT
    while size > 0:  # without branches, which the processor could not predict
        half = (size + 1) >> 1
        low += half * (index[low + half - 1] < least)
        size >>= 1
    return low


def record_of(index: Any, v: int, i: int) -> int:
    """Return the number of node v's record for row position i, or 0 if it has none."""
    cell = first_cell(index, v, i)
    # There is no record if the search ends behind v's last cell, or at a cell for a later position (its upper bits).
    if cell == index[HEADS + 2 * v] + index[HEADS + 2 * v + 1] or index[cell] >> PLACE_SHIFT != i:
        return 0
    return index[cell] & RECORD_MASK


def add_record(index: Any, v: int, i: int) -> int:
    """Add a record for row position i of node v, which has none there yet, and return its number.

    Its cell is inserted into the node's sorted cells, which first move to the end of `index` if they have no room left.
    The flag NEARLY_FULL is set if the event loop must return to Python to enlarge the arrays.
    """
    begin, size, record = index[HEADS + 2 * v], index[HEADS + 2 * v + 1], index[RECORDS]
    if not 0 <= i < index[WIDTH]:
        raise IndexError("index out of range")
    # The spare room suffices for whatever rules write to their own node's rows.
    if record == index[RECORD_ROOM] or index[END] + 2 * size + LEAST_CELLS > index[LENGTH]:
        raise IndexError("a rule writes to the sparse rows of other nodes")
    cells_before = first_cell(index, v, i) - begin
    # The capacity is a power of two, and at least LEAST_CELLS. So the cells are full if their number is such a power.
    if size == 0 or (size >= LEAST_CELLS and size & (size - 1) == 0):
        for k in range(size):
            index[index[END] + k] = index[begin + k]
        begin = index[HEADS + 2 * v] = index[END]
        index[END] += max(LEAST_CELLS, 2 * size)
    for cell in range(begin + size, begin + cells_before, -1):
        index[cell] = index[cell - 1]
    index[begin + cells_before] = i << PLACE_SHIFT | record
    index[HEADS + 2 * v + 1], index[RECORDS] = size + 1, record + 1
    has_records = index[RECORDS] + SPARE_ROWS * index[WIDTH] <= index[RECORD_ROOM]
    has_cells = index[END] + SPARE_CELLS * (index[WIDTH] + LEAST_CELLS) <= index[LENGTH]
    index[NEARLY_FULL] = 0 if has_records and has_cells else 1
    return record


def _next_in_row(row: Any, value: Any, equal: bool, i: int, end: int) -> int:
    """Return the first index from i on whose entry equals the value (or differs, if not `equal`), or at least `end`."""
    while i < end and (row[i] == value) != equal:
        i += 1
    return i


def _next_in_records(index: Any, records: Any, v: int, value: Any, equal: bool, i: int, end: int) -> int:
    """Return the first matching index from i on like `_next_in_row`, but in the sparse row of node v."""
    if (records[0] == value) == equal:  # positions without a record count too
        while i < end and (records[record_of(index, v, i)] == value) != equal:
            i += 1
        return i
    # The initial value in record 0 does not match, so only the positions that have a record need to be searched.
    for cell in range(first_cell(index, v, i), index[HEADS + 2 * v] + index[HEADS + 2 * v + 1]):
        if (records[index[cell] & RECORD_MASK] == value) == equal:
            return index[cell] >> PLACE_SHIFT
    return end


@cache
def _version(function: Any, checked: bool) -> Any:
    """Return a copy of a function above for code with or without index checks, which calls only such copies.

    numba keeps one compiled version for each function, and `compile_internal` keeps one for all equal code objects.
    """
    callees = [f for f in (first_cell, record_of) if f.__name__ in function.__code__.co_names]
    code = function.__code__.replace(co_name=function.__name__ + "_checked" * checked)
    copy = FunctionType(code, globals() | {f.__name__: _version(f, checked) for f in callees})
    let_compile([copy])
    return copy


# --- reading and writing


class _Parts:
    """Generates code that accesses the index and the records of a sparse row or table as ordinary rows."""

    def __init__(self, context: Any, builder: Any, kind: Any, value: Any) -> None:
        """Generate the code that unpacks `value`, a sparse row or table of the numba type `kind`."""
        self.context, self.builder = context, builder
        self.struct, self.kind = new(context, builder, kind, value), Row(kind.entry, kind.stride)
        self.index = self._row(INDEX, self.struct.index, self.counter(LENGTH))
        self.records = self._row(self.kind, self.struct.data, self.counter(RECORD_ROOM))

    def _row(self, kind: Row, data: Any, size: Any) -> Any:
        """Generate a `Row` value with this address and size."""
        row = new(self.context, self.builder, kind)
        row.data, row.size = data, size
        return row.whole

    def counter(self, which: int) -> Any:
        """Generate code that loads one of the counters at the beginning of the index."""
        counters = self.builder.bitcast(self.struct.index, WORD.as_pointer())
        return self.builder.load(self.builder.gep(counters, [WORD(which)]))

    def call(self, function: Any, i: Any) -> Any:
        """Generate the call `function(index, v, i)`. Check v and i first, because it checks only the whole index."""
        function = _version(function, checks_indices.get())
        signature = types.intp(INDEX, types.intp, types.intp)
        return self.context.compile_internal(
            self.builder, function, signature, (self.index, self.struct.v, i)
        )

    def read(self, record: Any) -> Any:
        """Generate code that reads the field's value in this record."""
        read = self.context.get_function(operator.getitem, self.kind.value(self.kind, types.intp))
        return read(self.builder, (self.records, record))

    def write(self, record: Any, value: Any) -> None:
        """Generate code that writes the field's value in this record."""
        write = self.context.get_function(
            operator.setitem, types.none(self.kind, types.intp, self.kind.value)
        )
        write(self.builder, (self.records, record, value))


@lower_builtin(operator.getitem, SparseTable, types.Integer)
def _table_row(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `table[v]`, which gives a sparse row."""
    table, row = new(context, builder, sig.args[0], args[0]), new(context, builder, sig.return_type)
    check_index(context, builder, args[1], table.size)
    row.data, row.size, row.index, row.v = table.data, table.width, table.index, args[1]
    return row.whole


@lower_builtin(operator.getitem, SparseRow, types.Integer)
def _read(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for reading `row[i]` from a sparse row."""
    row = _Parts(context, builder, sig.args[0], args[0])
    check_index(context, builder, args[1], row.struct.size)
    return row.read(row.call(record_of, args[1]))


@lower_builtin(operator.setitem, SparseRow, types.Integer, types.Number)
def _write(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `row[i] = value` in a sparse row. A record is added only for a value other than the initial one."""
    row = _Parts(context, builder, sig.args[0], args[0])
    check_index(context, builder, args[1], row.struct.size)
    record = row.call(record_of, args[1])
    with builder.if_else(builder.icmp_signed("!=", record, WORD(0))) as (has_record, has_none):
        with has_record:
            row.write(record, args[2])
        with has_none:
            differ = context.get_function(operator.ne, types.boolean(row.kind.value, row.kind.value))
            with builder.if_then(differ(builder, (row.read(WORD(0)), args[2]))):
                row.write(row.call(add_record, args[1]), args[2])
    return context.get_dummy_value()


@intrinsic
def is_nearly_full(typing: Any, table: Any) -> Any:
    """Whether two more rules might fill the pool of this table."""

    def build(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate the LLVM code that tests the flag NEARLY_FULL in the table's index."""
        flag = _Parts(context, builder, sig.args[0], args[0]).counter(NEARLY_FULL)
        return builder.icmp_signed("!=", flag, WORD(0))

    return types.boolean(table), build


# --- `where` and `where_not`


class Search(types.SimpleIteratorType):
    """The numba type of an iterator over the indices of a row that hold a value (`equal`), or any other value."""

    def __init__(self, row: Any, value: Any, equal: bool) -> None:
        self.row, self.value, self.equal = row, value, equal
        super().__init__(f"Search({row}, {value}, {equal})", types.intp)


@register_model(Search)
class _SearchModel(models.StructModel):
    def __init__(self, manager: Any, kind: Search) -> None:
        parts = [("row", kind.row), ("value", kind.value)]
        parts += [("begin", types.EphemeralPointer(types.intp)), ("end", types.intp)]
        super().__init__(manager, kind, parts)


def _provide(loop: type[where], equal: bool) -> None:
    """Make the iterator `where` or `where_not` available in compiled code."""

    @type_callable(loop)
    def _type(context: Any) -> Any:
        """Tell numba the result type of a call of the iterator."""

        def typer(row: Any, value: Any, begin: Any = None, end: Any = None) -> Search | None:
            """Return the iterator's numba type for these argument types, or None if they are not a row and a number."""
            if isinstance(row, Row | SparseRow) and isinstance(value, types.Integer | types.Float):
                return Search(row, types.int64 if isinstance(value, types.Integer) else types.float64, equal)
            return None

        return typer

    @lower_builtin(loop, types.Any, types.Number)
    @lower_builtin(loop, types.Any, types.Number, types.Integer)
    @lower_builtin(loop, types.Any, types.Number, types.Integer, types.Integer)
    def _begin(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate code that creates the iterator, with its range clipped to the row."""
        search = new(context, builder, sig.return_type)
        size = new(context, builder, sig.args[0], args[0]).size
        bounds = [
            context.cast(builder, x, kind, types.intp) for x, kind in zip(args[2:], sig.args[2:], strict=True)
        ]
        # Bounds that the caller has omitted default to 0 and the size of the row.
        begin, end = *bounds, *(WORD(0), size)[len(bounds) :]
        begin = builder.select(builder.icmp_signed("<", begin, WORD(0)), WORD(0), begin)
        begin = builder.select(builder.icmp_signed("<", begin, size), begin, size)
        search.row, search.begin = args[0], cgutils.alloca_once_value(builder, begin)
        search.end = builder.select(builder.icmp_signed("<", end, size), end, size)
        search.value = context.cast(builder, args[1], sig.args[1], sig.return_type.value)
        return search.whole


_provide(where, True)
_provide(where_not, False)


@lower_builtin("iternext", Search)
@iternext_impl(RefType.UNTRACKED)
def _next(context: Any, builder: Any, sig: Any, args: Any, result: Any) -> None:
    """Generate code that advances a `Search` iterator to the next matching index."""
    kind, search = sig.args[0], new(context, builder, sig.args[0], args[0])
    # Choose the search function for a dense or a sparse row, and collect its arguments as (numba type, LLVM value).
    typed_arguments: list[tuple[Any, Any]] = [(kind.row, search.row)]
    find_next: Any = _next_in_row
    if isinstance(kind.row, SparseRow):
        row, find_next = _Parts(context, builder, kind.row, search.row), _next_in_records
        typed_arguments = [(INDEX, row.index), (row.kind, row.records), (types.intp, row.struct.v)]
    typed_arguments += [
        (kind.value, search.value),
        (types.boolean, context.get_constant(types.boolean, kind.equal)),
        (types.intp, builder.load(search.begin)),
        (types.intp, search.end),
    ]
    argument_types, arguments = zip(*typed_arguments, strict=True)
    find_next = _version(find_next, checks_indices.get())
    i = context.compile_internal(builder, find_next, types.intp(*argument_types), arguments)
    # The next search begins after the match. The iteration ends when the index reaches the end of the range.
    builder.store(builder.add(i, WORD(1)), search.begin)
    result.set_valid(builder.icmp_signed("<", i, search.end))
    result.yield_(i)
