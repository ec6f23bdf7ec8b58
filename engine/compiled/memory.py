"""Defines numba types that compiled rules index like nested lists: rows, tables of rows, and tables of tables.

    dist[v]             Row      data + stride·v
    heard[v][j]         Table    data + stride·(offset[v] + j)
    near[v][j][i]       Cube     data + stride·(inner[outer[v] + j] + i)

They are indexed like nested lists and have a length. A row consists of an address and a length; its stride is part of its
type, so an access costs one multiplication by a constant. Nothing is allocated, and no references are counted. Integers
are read as 64 bits however they are stored, so a function is compiled once; storing one that does not fit raises
OverflowError. Negative indices do not wrap: in plug-ins, and with RINGCAST_BOUNDS=1, every index is checked.
"""

import operator
from collections.abc import Callable
from functools import cached_property
from itertools import pairwise
from typing import Any

import numpy as np
from llvmlite import ir
from numba.core import cgutils, types
from numba.core.typing.templates import (
    AbstractTemplate,
    AttributeTemplate,
    infer_getattr,
    infer_global,
    signature,
)
from numba.extending import (
    NativeValue,
    intrinsic,
    lower_builtin,
    lower_getattr_generic,
    models,
    register_model,
    unbox,
)
from numba.np.numpy_support import from_dtype
from numpy.typing import NDArray

from engine.compiled.cache import checks_indices

BYTE = ir.IntType(8).as_pointer()
WORD, OFFSET = ir.IntType(64), ir.IntType(32)
ENTRY = OFFSET.width // 8  # bytes of an offset


class Memory(types.Type):
    """The base of the numba types below. `entry` is the type of a stored entry, and `stride` the bytes between entries."""

    parts: tuple[tuple[str, Any], ...] = ()

    def __init__(self, entry: Any, stride: int = 0) -> None:
        self.entry, self.stride = entry, stride
        super().__init__(name=f"{type(self).__name__}({entry}, {stride})")

    @property
    def value(self) -> Any:
        """The type of an entry after reading."""
        return (
            types.int64 if isinstance(self.entry, types.Integer) and self.entry.bitwidth < 64 else self.entry
        )


class Row(Memory):
    """The numba type of a one-dimensional array, which is an address and a length."""

    parts = (("data", types.voidptr), ("size", types.intp))


class Grid(Memory):
    """Consecutive rows of the same length."""

    parts = (("data", types.voidptr), ("size", types.intp), ("width", types.intp))


class Table(Memory):
    """The numba type of rows of different lengths, whose beginnings are in `offset`."""

    parts = (("data", types.voidptr), ("size", types.intp), ("offset", types.voidptr))


class Cube(Memory):
    """The numba type of a table of rows for each node, with two levels of offsets."""

    parts = (
        ("data", types.voidptr),
        ("size", types.intp),
        ("outer", types.voidptr),
        ("inner", types.voidptr),
    )


class SparseRow(Memory):
    """The row of node v in a `SparseTable`."""

    parts = (("data", types.voidptr), ("size", types.intp), ("index", types.voidptr), ("v", types.intp))


class SparseTable(Memory):
    """Rows that store only what rules have written: see engine.compiled.sparse."""

    parts = (("data", types.voidptr), ("size", types.intp), ("index", types.voidptr), ("width", types.intp))


def _model(kind: type[Memory]) -> None:
    """Tell numba to represent this type as a struct of its `parts`."""

    @register_model(kind)
    class Model(models.StructModel):
        def __init__(self, manager: Any, kind: Any) -> None:
            super().__init__(manager, kind, list(kind.parts))


for _kind in (Row, Grid, Table, Cube, SparseRow, SparseTable):
    _model(_kind)


class _Struct:
    """Gives access to the fields of the LLVM struct `whole`. numba's own proxy generates several times as much code."""

    def __init__(self, builder: Any, model: Any, value: Any) -> None:
        vars(self).update(builder=builder, model=model, whole=value)

    def __getattr__(self, name: str) -> Any:
        return self.builder.extract_value(self.whole, self.model.get_field_position(name))

    def __setattr__(self, name: str, part: Any) -> None:
        vars(self)["whole"] = self.builder.insert_value(self.whole, part, self.model.get_field_position(name))


def new(context: Any, builder: Any, kind: Memory, value: Any = None) -> Any:
    """Return a `_Struct` of this numba type for use in generated code, either undefined or with this value."""
    return _Struct(
        builder,
        context.data_model_manager[kind],
        context.get_constant_undef(kind) if value is None else value,
    )


# --- reading and writing


class _Item(AbstractTemplate):
    """Tells numba the result type of `memory[i]`."""

    def generic(self, args: Any, kws: Any) -> Any:
        """Return the signature of `memory[i]`, whose result has one dimension less, or None for other types."""
        memory, i = args
        if not isinstance(i, types.Integer):
            return None
        if isinstance(memory, (Row, SparseRow)):
            return signature(memory.value, memory, types.intp)
        if isinstance(memory, SparseTable):
            return signature(SparseRow(memory.entry, memory.stride), memory, types.intp)
        if isinstance(memory, (Grid, Table)):
            return signature(Row(memory.entry, memory.stride), memory, types.intp)
        if isinstance(memory, Cube):
            return signature(Table(memory.entry, memory.stride), memory, types.intp)
        return None


class _Store(AbstractTemplate):
    """Tells numba which assignments `row[i] = value` are allowed. A float cannot be stored in a row of integers."""

    def generic(self, args: Any, kws: Any) -> Any:
        """Return the signature of `row[i] = value` for these argument types, or None if the assignment is not allowed."""
        row, i, value = args
        if isinstance(value, types.Float) and isinstance(getattr(row, "entry", None), types.Integer):
            return None  # Python would keep the fraction
        if (
            isinstance(row, (Row, SparseRow))
            and isinstance(i, types.Integer)
            and isinstance(value, (types.Number, types.Boolean))
        ):
            return signature(types.none, row, types.intp, row.value)
        return None


infer_global(operator.getitem)(_Item)
infer_global(operator.setitem)(_Store)


def _advance(builder: Any, data: Any, count: Any, stride: int) -> Any:
    """Generate the address of the entry that lies `count` entries after `data`."""
    return builder.gep(data, [builder.mul(count, WORD(stride))])


def _check(context: Any, builder: Any, wrong: Any, error: type, text: str, *, always: bool = False) -> None:
    """Generate code that raises `error` if the condition `wrong` holds, provided that indices are checked or `always`."""
    if always or checks_indices.get():
        with builder.if_then(wrong, likely=False):
            context.call_conv.return_user_exc(builder, error, (text,))


def check_index(context: Any, builder: Any, i: Any, size: Any) -> None:
    """Raise IndexError unless 0 ≤ i < size, in code that checks its indices."""
    _check(context, builder, builder.icmp_unsigned(">=", i, size), IndexError, "index out of range")


def _only(access: Any, what: Any) -> Any:
    """Mark a load or store as touching only memory of the type `what`, and return it.

    This is metadata for LLVM's type-based alias analysis (TBAA), which then need not reload other memory after a store.
    """
    module = access.module
    # LLVM expects a type node (name, root, offset) and an access tag (base type, access type, offset).
    kind = module.add_metadata([str(what), module.add_metadata(["ringcast"]), WORD(0)])
    access.set_metadata("tbaa", module.add_metadata([kind, kind, WORD(0)]))
    return access


def _pointer(context: Any, builder: Any, kind: Memory, row: Any, i: Any) -> Any:
    """Generate a typed pointer to entry i of a row."""
    check_index(context, builder, i, row.size)
    stored = context.get_data_type(kind.entry)
    return builder.bitcast(_advance(builder, row.data, i, kind.stride), stored.as_pointer())


@lower_builtin(operator.getitem, Row, types.Integer)
def _read(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `row[i]`."""
    kind = sig.args[0]
    value = builder.load(_pointer(context, builder, kind, new(context, builder, kind, args[0]), args[1]))
    return context.cast(builder, _only(value, kind.entry), kind.entry, kind.value)


@lower_builtin(operator.setitem, Row, types.Integer, types.Number)
def _write(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `row[i] = value`, which raises OverflowError if the value does not fit the stored type."""
    kind = sig.args[0]
    pointer = _pointer(context, builder, kind, new(context, builder, kind, args[0]), args[1])
    stored = context.cast(builder, args[2], kind.value, kind.entry)
    # The stored type is narrower than 64 bits. The value fits if widening it again gives the same number.
    if kind.entry != kind.value:
        widened = context.cast(builder, stored, kind.entry, kind.value)
        overflows = builder.icmp_signed("!=", widened, args[2])
        _check(context, builder, overflows, OverflowError, "beyond its declared domain", always=True)
    _only(builder.store(stored, pointer), kind.entry)
    return context.get_dummy_value()


@lower_builtin(operator.getitem, Grid, types.Integer)
def _grid_row(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `grid[i]`, which gives a row."""
    kind, grid = sig.args[0], new(context, builder, sig.args[0], args[0])
    check_index(context, builder, args[1], grid.size)
    result = new(context, builder, sig.return_type)
    result.data = _advance(builder, grid.data, builder.mul(args[1], grid.width), kind.stride)
    result.size = grid.width
    return result.whole


def _offset(builder: Any, offsets: Any, v: Any) -> Any:
    """Generate code that loads offsets[v]."""
    place = builder.gep(builder.bitcast(offsets, OFFSET.as_pointer()), [v])
    return builder.sext(_only(builder.load(place), "offset"), WORD)


def _bounds(builder: Any, offsets: Any, v: Any) -> tuple[Any, Any]:
    """Generate code that loads offsets[v] and offsets[v + 1], the beginning and the end of row v."""
    return _offset(builder, offsets, v), _offset(builder, offsets, builder.add(v, WORD(1)))


@lower_builtin(operator.getitem, Table, types.Integer)
def _table_row(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `table[v]`, which gives a row."""
    kind, table = sig.args[0], new(context, builder, sig.args[0], args[0])
    check_index(context, builder, args[1], table.size)
    begin, end = _bounds(builder, table.offset, args[1])
    result = new(context, builder, sig.return_type)
    result.data, result.size = _advance(builder, table.data, begin, kind.stride), builder.sub(end, begin)
    return result.whole


@lower_builtin(operator.getitem, Cube, types.Integer)
def _cube_table(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `cube[v]`, which gives a table."""
    cube = new(context, builder, sig.args[0], args[0])
    check_index(context, builder, args[1], cube.size)
    begin, end = _bounds(builder, cube.outer, args[1])
    result = new(context, builder, sig.return_type)
    result.data, result.size = cube.data, builder.sub(end, begin)
    result.offset = _advance(builder, cube.inner, begin, ENTRY)
    return result.whole


@infer_global(len)
class _Length(AbstractTemplate):
    """Tells numba the result type of `len(memory)`."""

    def generic(self, args: Any, kws: Any) -> Any:
        """Return the signature of `len(memory)`, or None for other types."""
        return signature(types.intp, *args) if isinstance(args[0], Memory) else None


@lower_builtin(len, Memory)
def _length(context: Any, builder: Any, sig: Any, args: Any) -> Any:
    """Generate code for `len(memory)`."""
    return new(context, builder, sig.args[0], args[0]).size


@intrinsic
def view(typing: Any, row: Any, begin: Any, end: Any) -> Any:
    """Return row[begin:end] without copying, in compiled code."""

    def build(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate the LLVM code for a row that begins at entry `args[1]` of `args[0]` and ends before entry `args[2]`."""
        kind, source = sig.args[0], new(context, builder, sig.args[0], args[0])
        _check(
            context,
            builder,
            builder.icmp_signed(">", args[2], source.size),
            IndexError,
            "view beyond its row",
        )
        result = new(context, builder, kind)
        result.data = _advance(builder, source.data, args[1], kind.stride)
        result.size = builder.sub(args[2], args[1])
        return result.whole

    # An intrinsic returns its signature, written as result type(argument types), and its code generator.
    return row(row, types.intp, types.intp), build


@intrinsic
def at(typing: Any, memory: Any, i: Any) -> Any:
    """Return entry i of a table's flat storage, regardless of the row that it belongs to."""

    def build(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate the LLVM code that loads entry `args[1]` from the data of `args[0]`, without a bounds check."""
        kind, struct = sig.args[0], new(context, builder, sig.args[0], args[0])
        place = _advance(builder, struct.data, args[1], kind.stride)
        stored = builder.load(builder.bitcast(place, context.get_data_type(kind.entry).as_pointer()))
        return context.cast(builder, stored, kind.entry, kind.value)

    # An intrinsic returns its signature, written as result type(argument types), and its code generator.
    return memory.value(memory, types.intp), build


def _prefetch(builder: Any, address: Any) -> None:
    """Generate an instruction that prefetches the cache line at this address for writing."""
    flag = ir.IntType(32)
    function_type = ir.FunctionType(ir.VoidType(), [BYTE, flag, flag, flag])
    prefetch_line = cgutils.get_or_insert_function(builder.module, function_type, "llvm.prefetch.p0")
    # The flags mean: for writing (1), keep in all cache levels (3), and data instead of instructions (1).
    builder.call(prefetch_line, [address, flag(1), flag(3), flag(1)])


def _prefetching(memory: Any, emit: Callable[[Any, Any, Any, Any], None]) -> Any:
    """Return the signature and code generator of an intrinsic (memory, i) whose prefetch code `emit` generates."""

    def build(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate the LLVM code of the prefetch intrinsic, which has no result."""
        kind = sig.args[0]
        emit(builder, kind, new(context, builder, kind, args[0]), args[1])
        return context.get_dummy_value()

    return types.none(memory, types.intp), build


@intrinsic
def prefetch(typing: Any, memory: Any, i: Any) -> Any:
    """Prefetch the cache line of entry i of the flat storage, for writing."""
    return _prefetching(
        memory,
        lambda builder, kind, struct, i: _prefetch(builder, _advance(builder, struct.data, i, kind.stride)),
    )


@intrinsic
def prefetch_row(typing: Any, grid: Any, i: Any) -> Any:
    """Prefetch the beginning of row i of a grid."""

    def emit(builder: Any, kind: Any, struct: Any, i: Any) -> None:
        """Generate a prefetch of the address at which row i of the grid `struct` begins."""
        _prefetch(builder, _advance(builder, struct.data, builder.mul(i, struct.width), kind.stride))

    return _prefetching(grid, emit)


@intrinsic
def prefetch_inner(typing: Any, cube: Any, i: Any) -> Any:
    """Prefetch the offset of inner row i of a cube."""
    return _prefetching(
        cube, lambda builder, kind, struct, i: _prefetch(builder, _advance(builder, struct.inner, i, ENTRY))
    )


@intrinsic
def prefetch_offsets(typing: Any, cube: Any, v: Any) -> Any:
    """Prefetch the offsets of the inner rows of table v of a cube. This reads the offset of the table."""

    def emit(builder: Any, kind: Any, struct: Any, v: Any) -> None:
        """Generate a prefetch of `inner[outer[v]]`, the offset of node v's first row."""
        _prefetch(builder, _advance(builder, struct.inner, _offset(builder, struct.outer, v), ENTRY))

    return _prefetching(cube, emit)


@intrinsic
def prefetch_inside(typing: Any, cube: Any, i: Any) -> Any:
    """Prefetch the first entries of inner row i of a cube. This reads the offset of the row."""

    def emit(builder: Any, kind: Any, struct: Any, i: Any) -> None:
        """Generate a prefetch of `data[inner[i]]`, the first entry of row i."""
        _prefetch(builder, _advance(builder, struct.data, _offset(builder, struct.inner, i), kind.stride))

    return _prefetching(cube, emit)


@intrinsic
def prefetch_table(typing: Any, cube: Any, v: Any) -> Any:
    """Prefetch the first entries of every inner row of table v of a cube. This reads the offsets of the rows."""

    def emit(builder: Any, kind: Any, struct: Any, v: Any) -> None:
        """Generate a loop that prefetches the first entry of each row of node v."""
        first, last = _bounds(builder, struct.outer, v)
        with cgutils.for_range(builder, builder.sub(last, first)) as loop:
            begin = _offset(builder, struct.inner, builder.add(first, loop.index))
            _prefetch(builder, _advance(builder, struct.data, begin, kind.stride))

    return _prefetching(cube, emit)


# --- from Python


class Flat:
    """A state field with one entry per node, as Python holds it. Compiled code receives it as a `Row`."""

    kind: type[Memory] = Row
    arrays: tuple[str, ...] = ("data",)

    def __init__(self, data: NDArray[Any], *offsets: NDArray[np.int32]) -> None:
        """Wrap the array `data`. The subclasses for tables also get the `offsets` of their rows, the outer axis first."""
        self.data, self.offsets = data, offsets
        # The values of the compiled type, in the order of its `parts`; arrays do not move in memory.
        self.addresses = (data.ctypes.data, len(self), *(x.ctypes.data for x in offsets))

    @cached_property
    def _numba_type_(self) -> Any:
        """The type in compiled code, which numba asks for only before it loads or compiles code."""
        # An empty array has no stride, and would need code of its own.
        return self.kind(from_dtype(self.data.dtype), self.data.strides[0] or self.data.itemsize)

    def __len__(self) -> int:
        return len(self.offsets[0]) - 1 if self.offsets else len(self.data)

    def __getitem__(self, v: int) -> Any:
        return self.data[v]

    def __contains__(self, value: Any) -> bool:
        return value in self.data

    def __setitem__(self, v: int, value: Any) -> None:
        self.data[v] = value

    def lists(self) -> list[Any]:
        """The entries as nested lists."""
        entries: list[Any] = self.data.tolist()
        return entries


class Ragged(Flat):
    """Rows of different lengths: row v is data[offset[v] : offset[v + 1]]."""

    kind = Table

    def __getitem__(self, v: int) -> NDArray[Any]:
        row: NDArray[Any] = self.data[self.offsets[0][v] : self.offsets[0][v + 1]]
        return row

    def lists(self) -> list[Any]:
        offset = self.offsets[0]
        flat = self.data[offset[0] : offset[-1]].tolist()
        return [flat[a:b] for a, b in pairwise((offset - offset[0]).tolist())]


class Ragged3(Flat):
    """A table of rows for each node: row j of node v is data[inner[outer[v] + j] : inner[outer[v] + j + 1]]."""

    kind = Cube

    def __getitem__(self, v: int) -> Ragged:
        outer, inner = self.offsets
        return Ragged(self.data, inner[outer[v] : outer[v + 1] + 1])

    def lists(self) -> list[Any]:
        rows = Ragged(self.data, self.offsets[1]).lists()
        return [rows[a:b] for a, b in pairwise(self.offsets[0].tolist())]


def _unboxing(kind: type[Memory]) -> None:
    """Tell numba how to convert a Python `Flat` into a value of this type, from its `addresses`."""

    @unbox(kind)
    def open_box(kind: Any, box: Any, c: Any) -> Any:
        """Generate the LLVM code that fills the struct of this numba type from the tuple `box.addresses`."""
        result = new(c.context, c.builder, kind)
        numbers = c.pyapi.object_getattr_string(box, "addresses")
        for i, (name, part) in enumerate(kind.parts):
            number = c.pyapi.long_as_longlong(c.pyapi.tuple_getitem(numbers, i))
            setattr(result, name, c.builder.inttoptr(number, BYTE) if part is types.voidptr else number)
        c.pyapi.decref(numbers)
        return NativeValue(result.whole, is_error=cgutils.is_not_null(c.builder, c.pyapi.err_occurred()))


for _kind in (Row, Table, Cube, SparseTable):
    _unboxing(_kind)


# --- a named tuple by reference


class Reference(types.Type):
    """The address of a named tuple: what handlers get as `st` and `net`.

    numba passes tuples by value. The state of a protocol has some fifty arrays; passing all of them to every call made
    compiling ten times slower. The event loop stores the tuple once, and `st.tree.heard` is one load. Arrays become rows.
    """

    def __init__(self, inner: Any) -> None:
        self.inner = inner
        # Short, because it is part of the name of every compiled function; `key` tells types apart.
        super().__init__(name=f"Reference({inner.instance_class.__module__}.{inner.instance_class.__name__})")

    @property
    def key(self) -> Any:
        """Tuples of two protocols may have the same name and fields, but not the same class."""
        return self.inner

    @property
    def instance_class(self) -> type:
        """The class of the tuple."""
        cls: type = self.inner.instance_class
        return cls


class Argument(types.Type):
    """A named tuple of type `given` that Python passes by address, for `reference`.

    By value, it would become hundreds of arguments, which are slow to compile.
    """

    def __init__(self, given: Any) -> None:
        self.given, self.inner = given, _inside(given)
        super().__init__(name=f"Argument({given})")

    @property
    def key(self) -> Any:
        """See `Reference.key`."""
        return self.given


@unbox(Argument)
def _unbox_argument(kind: Argument, box: Any, c: Any) -> Any:
    """Generate code that copies a Python named tuple onto the stack, and yields its address."""

    def store(member: Any, item: Any, place: Any) -> None:
        """Generate code that stores a Python object, or each member of a named tuple, at the address `place`."""
        if isinstance(member, types.NamedTuple):
            for i, part in enumerate(member):
                store(part, c.pyapi.tuple_getitem(item, i), cgutils.gep_inbounds(c.builder, place, 0, i))
        else:
            c.builder.call(_storing(c, member, place.type), [item, place])

    with c.builder.goto_entry_block():
        address = c.builder.alloca(c.context.get_value_type(kind.inner))
    store(kind.given, box, address)
    return NativeValue(address, is_error=c.pyapi.c_api_error())


def _storing(c: Any, kind: Any, pointer: Any) -> Any:
    """Return the LLVM function that stores a Python object of this type at an address. All entry types share it."""
    name = f"store {type(kind).__name__ if isinstance(kind, Memory) else kind}"
    function_type = ir.FunctionType(ir.VoidType(), [c.pyapi.pyobj, pointer])
    function = cgutils.get_or_insert_function(c.builder.module, function_type, name)
    # The function has no body yet at the first request in this module, so generate it.
    if function.is_declaration:
        function.linkage = "internal"
        function.attributes.add("noinline")
        builder = ir.IRBuilder(function.append_basic_block())
        value = c.context.get_python_api(builder).to_native_value(kind, function.args[0]).value
        builder.store(_converted(c.context, builder, kind, value), function.args[1])
        builder.ret_void()
    return function


@register_model(Argument)
@register_model(Reference)
class _ReferenceModel(models.PrimitiveModel):
    def __init__(self, manager: Any, kind: Any) -> None:
        super().__init__(manager, kind, manager.lookup(kind.inner).get_value_type().as_pointer())


def _inside(kind: Any) -> Any:
    """Return the numba type that a value has inside a referenced tuple, where arrays become rows and grids."""
    if isinstance(kind, types.NamedTuple):
        return types.NamedTuple([_inside(part) for part in kind], kind.instance_class)
    if isinstance(kind, types.Array) and kind.layout == "C" and kind.ndim <= 2:
        return (Row if kind.ndim == 1 else Grid)(kind.dtype, kind.dtype.bitwidth // 8)
    return kind


def _converted(context: Any, builder: Any, kind: Any, value: Any) -> Any:
    """Generate code that converts a value to the type that `_inside` gives."""
    inside = _inside(kind)
    if isinstance(kind, types.NamedTuple):
        parts = [
            _converted(context, builder, part, builder.extract_value(value, i)) for i, part in enumerate(kind)
        ]
        return (
            cgutils.pack_struct(builder, parts) if not parts else context.make_tuple(builder, inside, parts)
        )
    if inside is kind:
        return value
    # What remains is a numpy array, of which only the address and the shape are kept.
    array, result = context.make_array(kind)(context, builder, value), new(context, builder, inside)
    result.data = builder.bitcast(array.data, BYTE)
    sizes = cgutils.unpack_tuple(builder, array.shape, kind.ndim)
    result.size = sizes[0]
    if kind.ndim == 2:
        result.width = sizes[1]
    return result.whole


@intrinsic
def reference(typing: Any, value: Any) -> Any:
    """The address of a copy of this named tuple; valid until the function returns.

    Only for functions compiled with `_nrt=False`: otherwise numba would release the tuple's arrays.
    """
    # An `Argument` is already an address, so only its type changes.
    if isinstance(value, Argument):
        return Reference(value.inner)(value), lambda context, builder, sig, args: args[0]

    def build(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate the LLVM code that stores the converted tuple on the stack, and gives its address."""
        return cgutils.alloca_once_value(builder, _converted(context, builder, sig.args[0], args[0]))

    return Reference(_inside(value))(value), build


def _member(kind: Reference, name: str) -> tuple[int, Any] | None:
    """Return the index and the type of the named field of a referenced tuple, or None if it has no such field."""
    fields = kind.inner.fields
    if name not in fields:
        return None
    place = fields.index(name)
    return place, kind.inner[place]


@infer_getattr
class _Attribute(AttributeTemplate):
    """Tells numba the type of `reference.name`. A nested named tuple is again a reference."""

    key = Reference

    def generic_resolve(self, kind: Any, name: str) -> Any:
        """Return the numba type of the field `name` of the referenced tuple, or None if it has no such field."""
        member = _member(kind, name)
        if member is None:
            return None
        return Reference(member[1]) if isinstance(member[1], types.NamedTuple) else member[1]


@lower_getattr_generic(Reference)
def _load(context: Any, builder: Any, kind: Any, address: Any, name: str) -> Any:
    """Generate code for `reference.name`."""
    member = _member(kind, name)
    assert member is not None
    place = cgutils.gep_inbounds(builder, address, 0, member[0])
    return place if isinstance(member[1], types.NamedTuple) else _only(builder.load(place), "member")
