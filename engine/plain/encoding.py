"""Encodes the arguments of a message as whole numbers, and decodes them again, according to their type annotations.

The engine's messages consist of whole numbers, which it can hash, save and send to a real node. Each value is written as a
tag, which chooses among the types that its annotation allows, and then its content. Reading therefore never creates a type
that is not declared. The size on the air is counted separately, in fields: tags and the width of a word cost nothing.

Writing also returns the value as it arrives: what reading the words would give, with no mutable part in common with the
original. A simulated receiver gets that value, and only a real node, a restored snapshot or a tool has to read the words.
"""

from collections import Counter, OrderedDict, abc, defaultdict, deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import fields, is_dataclass
from datetime import timedelta
from enum import Enum, Flag
from functools import partial
from inspect import formatannotation, get_annotations
from itertools import islice
from operator import attrgetter
from types import NoneType, UnionType
from typing import (
    Annotated,
    Any,
    Literal,
    NamedTuple,
    NoReturn,
    TypeVar,
    Union,
    get_args,
    get_origin,
    get_type_hints,
)

from engine.core.author_code.annotations import filled_in, type_variables
from engine.core.author_code.numbers import python_type, python_value
from engine.core.errors import ProtocolBug
from engine.core.newer_types import FrozenDict
from engine.core.trace import UNTRACED
from engine.plain.copies import new_dataclass
from engine.plain.set_views import SetView
from engine.plain.sets import GivenSet, SortedFrozenSet, SortedSet, in_order
from engine.plain.unrolled import (
    DOUBLE,
    FIELD_BITS,
    HALVES,
    IN_LINE,
    entries_writer,
    fields_writer,
    items_writer,
)
from engine.plain.values import NodeId, Publication, copy_after, node_id

_LONG = -(1 << 62)  # marks an integer that does not fit into a word
_MICROSECOND = timedelta(microseconds=1)
_ANYTHING = (NoneType, int, float, str, bytes, list, tuple, set, frozenset, deque, dict)
_ABSTRACT: dict[Any, tuple[type, ...]] = {
    abc.Sequence: (list, tuple, deque),
    abc.Set: (set, frozenset),
    abc.Collection: (list, tuple, deque, set, frozenset),
    abc.Iterable: (list, tuple, deque, set, frozenset),
}
_COLLECTIONS: dict[Any, tuple[tuple[type, ...], Callable[..., Any]]] = {
    list: ((list,), list),
    tuple: ((tuple,), tuple),
    deque: ((deque,), deque),
    set: ((set, SortedSet, GivenSet, SetView), SortedSet),
    frozenset: ((frozenset, SortedFrozenSet), SortedFrozenSet),
}
"""By annotation: the types that may be sent, and the type that arrives."""
_UNSORTED = {set, frozenset}
_DICTIONARIES = (dict, defaultdict, OrderedDict, Counter, FrozenDict)
_FACTORIES = (None, int, float, bool, str, list, tuple, dict, SortedSet, Counter, deque)
"""The factories that a sent `defaultdict` may have. Like a deque's `maxlen`, they cost nothing on the air."""


class CannotSend(Exception):
    """Raised if an annotation names a type that no message can carry. `hint` is that type."""

    def __init__(self, *text: str, hint: Any = None) -> None:
        super().__init__(*text)
        self.hint = hint


class Unfit(Exception):
    """Raised if a value does not match the annotation `declared`."""

    def __init__(self, value: object, declared: str) -> None:
        super().__init__()
        self.value, self.declared = value, declared


class Writer:
    """Collects encoded values: the integers `words`, their size on the air in `fields`, and the receiver's `publications`.

    `has_containers` says whether each receiver needs its own copy of the values. `name_of` gives the name of a node.
    """

    __slots__ = ("fields", "has_containers", "name_of", "publications", "words")

    def __init__(self, name_of: Callable[[int], str] = str) -> None:
        self.words: list[int] = []
        self.publications: list[Publication] = []
        self.fields, self.has_containers, self.name_of = 0, False, name_of


class Reader:
    """The input for decoding: iterators over a message's words and its publications' hop counts, and the nodes' names."""

    __slots__ = ("hops", "name_of", "words")

    def __init__(self, words: Iterable[int], hops: Iterable[int], name_of: Callable[[int], str]) -> None:
        self.words, self.hops, self.name_of = iter(words), iter(hops), name_of


class Form(NamedTuple):
    """The encoder `write` and the decoder `read` for values of exactly these types."""

    types: tuple[type, ...]
    write: Callable[[Any, Writer], Any]
    read: Callable[[Reader], Any]


class _Writers(dict[type, tuple[int, Callable[[Any, Writer], Any]]]):
    """The tag and the encoder for each type that the annotation `text` allows."""

    def __init__(self, text: str) -> None:
        self._text = text

    def __missing__(self, kind: type) -> tuple[int, Callable[[Any, Writer], Any]]:
        """Encode a scalar of NumPy as Python's equivalent. The encoder for any other type raises Unfit."""
        if (equivalent := python_type(kind)) is None:
            return 0, self._refuse
        if (
            equivalent is int and int not in self and NodeId in self
        ):  # an array has turned a node into an integer
            equivalent = NodeId
        tag, write = self[equivalent]
        return tag, lambda value, out: write(equivalent(value), out)

    def _refuse(self, value: Any, out: Writer) -> NoReturn:
        raise Unfit(value, self._text)


class Declared:
    """The codec for one annotation. It has a tag and a `Form` for each type that the annotation allows."""

    def __init__(self, hint: Any) -> None:
        self.text = _as_written(hint)
        self.writers = _Writers(self.text)
        self.readers: dict[int, Callable[[Reader], Any]] = {}

    def allow(self, form: Form) -> None:
        """Register `form`, the encoder and decoder for one type that this annotation allows, under a numeric tag.

        Raises CannotSend if a different encoder is already registered for that type, as in `list[int] | list[str]`.
        """
        # A type that is already registered keeps its tag. Any other type gets the next free tag.
        tag, write = self.writers.get(form.types[0], (len(self.readers), form.write))
        if write is not form.write:
            raise CannotSend(f"{self.text}, which has two kinds of {form.types[0].__name__}")
        self.writers |= dict.fromkeys(form.types, (tag, write))
        self.readers[tag] = form.read

    def small_tags(self) -> dict[type, int]:
        """Return the tags of the allowed types whose common values are encoded without a call (see `unrolled`)."""
        return {kind: tag for kind, (tag, _) in self.writers.items() if kind in IN_LINE}

    def write(self, value: Any, out: Writer) -> Any:
        """Encode a value, and return it as it arrives. Raises Unfit if the annotation does not allow its type."""
        tag, write = self.writers[type(value)]
        out.words.append(tag)
        return write(value, out)

    def read(self, source: Reader) -> Any:
        """Decode the next value. Words that do not come from `write` may raise any Exception."""
        return self.readers[next(source.words)](source)


class Types:
    """Builds the codecs for the annotations of one message. `records` lists its dataclasses, named tuples and enums."""

    def __init__(self) -> None:
        self.has_publications = False
        self.records: list[type] = []
        self._known: dict[Any, Declared] = {}

    def declared(self, hint: Any) -> Declared:
        """Return the codec for an annotation. Raises CannotSend."""
        if hint not in self._known:
            codec = self._known[hint] = Declared(hint)  # first, because a type may contain itself
            frozen: list[Form] = []
            for form in self._forms(hint):
                (frozen.append if FrozenDict in form.types else codec.allow)(form)
            # These get the last tags, because digests depend on the tags of all other types.
            for form in frozen:
                codec.allow(form)
        return self._known[hint]

    def _forms(self, hint: Any) -> Iterator[Form]:
        """Yield an encoder and decoder (`Form`) for each type that the annotation allows, descending into unions."""
        origin, type_arguments = get_origin(hint) or hint, get_args(hint)
        self.has_publications |= hint is Publication
        if hint in (Any, object) or origin in (Union, UnionType, Literal):
            # A Literal allows the types of its values, a union its members, and Any or object all the built-in types.
            choices = (
                dict.fromkeys(map(type, type_arguments)) if origin is Literal else type_arguments or _ANYTHING
            )
            yield from (form for choice in choices for form in self._forms(choice))
        elif (meaning := _meaning(hint)) is not hint:
            yield from self._forms(meaning)
        elif hint in _SIMPLE:
            yield from _SIMPLE[hint]
        elif origin is tuple and type_arguments and type_arguments[-1] is not ...:
            # A tuple of fixed length, such as tuple[int, str], has a codec for each position.
            yield _record(tuple, [self.declared(part) for part in type_arguments], iter, tuple)
        elif origin in _COLLECTIONS or origin in _ABSTRACT:
            item = self.declared(type_arguments[0] if type_arguments else Any)
            # An abstract type, such as Sequence, allows several concrete collections.
            yield from (_collection(*_COLLECTIONS[kind], item) for kind in _ABSTRACT.get(origin, (origin,)))
        elif origin in _DICTIONARIES or origin is abc.Mapping:
            # Key and value types that the annotation leaves out are Any.
            key, value = map(self.declared, (*type_arguments, Any, Any)[:2])
            yield from (_dictionary(kind, key, value) for kind in _DICTIONARIES)
        else:
            yield self._own_form(hint)

    def _own_form(self, hint: Any) -> Form:
        """Return the encoder and decoder for a named tuple, dataclass or enum. Raises CannotSend for any other type."""
        kind = get_origin(hint) or hint
        is_tuple = isinstance(kind, type) and issubclass(kind, tuple) and hasattr(kind, "_fields")
        if not (isinstance(kind, type) and (is_tuple or is_dataclass(kind) or issubclass(kind, Enum))):
            raise CannotSend(_as_written(hint), hint=kind)
        self.records.append(kind)
        if issubclass(kind, Enum):
            return _enumeration(kind)
        record_class: Any = kind
        names = record_class._fields if is_tuple else [field.name for field in fields(record_class)]
        hints = _field_types(hint)
        field_codecs = [self.declared(hints.get(name, Any)) for name in names]
        expected = {*names, "__orig_class__"}  # a call such as `Box[int](1)` adds this attribute
        values_of: Any = (
            attrgetter(*names) if len(names) > 1 else lambda x: [getattr(x, name) for name in names]
        )

        def split(record: Any) -> Any:
            """Return the values of a record's fields. Raises ProtocolBug if it has an attribute that is not a field."""
            for name in getattr(record, "__dict__", ()):
                if name not in expected and not hasattr(kind, name):  # the class has a cached property
                    remedy = f"Declare {name} as a field of {kind.__name__}"
                    raise ProtocolBug(
                        f"the attribute {name} of this {kind.__name__} would not be sent", remedy=remedy
                    )
            return values_of(record)

        if is_tuple and "_fields" in vars(
            kind
        ):  # only a subclass of a named tuple can have further attributes
            return _record(kind, field_codecs, iter, partial(tuple.__new__, record_class))
        build = record_class._make if is_tuple else partial(new_dataclass, kind, names)
        return _record(kind, field_codecs, split, build)


def _meaning(hint: Any) -> Any:
    """Return the annotation for which an alias, a type variable or a scalar type of NumPy stands, or else `hint`."""
    if hint is None or get_origin(hint) is Annotated:  # `get_type_hints` does not look into an alias
        return NoneType if hint is None else get_args(hint)[0]
    if hasattr(hint, "__supertype__"):  # a NewType
        return hint.__supertype__
    if hasattr(hint, "__value__"):  # from a `type` statement
        return filled_in(hint.__value__, hint)
    if isinstance(hint, TypeVar):  # no annotation has given it a type
        return Union[hint.__constraints__ or hint.__bound__ or Any]  # noqa: UP007
    origin = get_origin(hint) or hint
    return (isinstance(origin, type) and python_type(origin)) or hint


def _as_written(hint: Any) -> str:
    """Format an annotation as its author would write it, without the names of modules."""
    text = formatannotation(hint)
    for kind in _classes_in(hint):
        text = text.replace(f"{kind.__module__}.{kind.__qualname__}", kind.__name__)
    return text


def _classes_in(hint: Any) -> list[type]:
    """Return all classes that an annotation mentions."""
    return (
        [hint] if isinstance(hint, type) else [kind for part in get_args(hint) for kind in _classes_in(part)]
    )


# --- containers


def _collection(types: tuple[type, ...], arrives: Callable[..., Any], item: Declared) -> Form:
    """Return the form for lists, tuples, deques or sets of `item`. Values of `types` are decoded as `arrives`."""
    write_items = items_writer(item)

    def write(values: Any, out: Writer) -> Any:
        """Encode a collection as its length and then its items. A deque's `maxlen` comes first, and sets are sorted."""
        out.has_containers = True
        if arrives is deque:
            out.words.append(-1 if values.maxlen is None else values.maxlen)
        out.words.append(len(values))
        out.fields += 1
        items = write_items(in_order(values) if type(values) in _UNSORTED else values, out) if values else []
        return (
            items if arrives is list else deque(items, values.maxlen) if arrives is deque else arrives(items)
        )

    def read(source: Reader) -> Any:
        """Decode a collection: a deque's `maxlen` (-1 for none), then the length, then the items."""
        limit = [maxlen] if arrives is deque and (maxlen := next(source.words)) >= 0 else []
        return arrives([item.read(source) for _ in range(next(source.words))], *limit)

    return Form(types, write, read)


def _dictionary(kind: type, keys: Declared, values: Declared) -> Form:
    """Return the form for dictionaries of the class `kind` with these codecs for keys and values."""
    write_entries = entries_writer(keys, values)

    def write(entries: Any, out: Writer) -> Any:
        """Encode a dictionary as its length and its keys and values. The index of a defaultdict's factory comes first."""
        out.has_containers = True
        factory = []
        if kind is defaultdict:
            factory.append(SortedSet if entries.default_factory is set else entries.default_factory)
            if factory[0] not in _FACTORIES:
                remedy = "Send dict(…) of it, or use a built-in type such as int or list as its factory"
                raise ProtocolBug(
                    "a message cannot carry the function that fills this defaultdict", remedy=remedy
                )
            out.words.append(_FACTORIES.index(factory[0]))
        _write_word(len(entries), out)
        arriving = write_entries(entries, out)
        return arriving if kind is dict else kind(*factory, arriving)

    def read(source: Reader) -> Any:
        """Decode a dictionary: the index of a defaultdict's factory, then the length, then the keys and values."""
        factory = [_FACTORIES[next(source.words)]] if kind is defaultdict else []
        return kind(*factory, {keys.read(source): values.read(source) for _ in range(next(source.words))})

    return Form((kind,), write, read)


def _record(
    kind: type, parts: list[Declared], split: Callable[[Any], Iterable[Any]], build: Callable[..., Any]
) -> Form:
    """Return the form for a value with fixed fields. `split` gives its fields' values, and `build` is the reverse."""
    write_fields = fields_writer(parts)

    def write(record: Any, out: Writer) -> Any:
        """Encode the fields of a record in order. Raises Unfit if a tuple has another length than its annotation."""
        out.has_containers = True
        if kind is tuple and len(record) != len(parts):
            raise Unfit(record, f"tuple[{', '.join(part.text for part in parts)}]")
        return build(write_fields(split(record), out))

    def read(source: Reader) -> Any:
        """Decode the fields of a record in order, and build the record from them."""
        return build([part.read(source) for part in parts])

    return Form((kind,), write, read)


def _enumeration(kind: type[Enum]) -> Form:
    """Return the form for an enumeration, whose members are encoded by their index, or for a `Flag` by their value."""
    if issubclass(kind, Flag):  # its members can be combined
        return Form(
            (kind,), lambda x, out: kind(_write_int(x.value, out)), lambda source: kind(_read_int(source))
        )
    members = list(kind)
    return Form(
        (kind,),
        lambda x, out: members[_write_word(members.index(x), out)],
        lambda source: members[next(source.words)],
    )


# --- single values


def _write_word(value: int | None, out: Writer) -> Any:
    """Encode a small integer, a bool or None (as 0) in one word, which counts as one field on the air."""
    out.words.append(+value if value else 0)  # the unary plus turns a bool into an int
    out.fields += 1
    return value


def _write_int(value: int, out: Writer) -> int:
    """Encode an integer of any size. It counts as one field for every 16 bits."""
    bits = value.bit_length()
    out.fields += (bits + FIELD_BITS - 1) // FIELD_BITS or 1
    if bits < 62:
        out.words.append(value)
    else:
        # A large integer is written as the marker `_LONG`, the number of its bytes, and one word per byte.
        data = value.to_bytes(bits // 8 + 1, "little", signed=True)
        out.words += (_LONG, len(data), *data)
    return value


def _read_int(source: Reader) -> int:
    """Decode an integer: either a single word, or the marker `_LONG` followed by the bytes of a large integer."""
    word = next(source.words)
    return word if word != _LONG else int.from_bytes(_read_bytes(source), "little", signed=True)


def _write_float(value: float, out: Writer) -> Any:
    """Encode a float exactly, as the two 32-bit halves of its IEEE 754 form, and add its size on the air."""
    out.words += HALVES.unpack(DOUBLE.pack(value))
    out.fields += 64 // FIELD_BITS
    # NaN arrives as a new object, because a container finds it by identity, which the words do not preserve.
    return value if value == value else DOUBLE.unpack(DOUBLE.pack(value))[0]


def _read_float(source: Reader) -> Any:
    """Decode a float from two words, which are the 32-bit halves of its IEEE 754 form."""
    return DOUBLE.unpack(HALVES.pack(next(source.words), next(source.words)))[0]


def _write_bytes(data: bytes, out: Writer) -> bytes:
    """Encode bytes as their length and one word per byte. On the air, the length takes a field and two bytes share one."""
    out.words += (len(data), *data)
    out.fields += 1 + (8 * len(data) + FIELD_BITS - 1) // FIELD_BITS
    return data


def _read_bytes(source: Reader) -> bytes:
    """Decode bytes, which are stored as their length followed by one word per byte."""
    return bytes(islice(source.words, next(source.words)))


def _read_none(source: Reader) -> None:
    """Decode None by skipping its placeholder word."""
    next(source.words)


def _write_node(node: NodeId, out: Writer) -> NodeId:
    """Encode a node as its number. It arrives with its name even if the protocol has created it, as in NodeId(0)."""
    out.words.append(number := +node)
    out.fields += 1
    return node_id(number, out.name_of(number))


def _read_node(source: Reader) -> NodeId:
    """Decode a node from its number, and look up its name."""
    number = next(source.words)
    return node_id(number, source.name_of(number))


def _write_publication(p: Publication, out: Writer) -> Publication:
    """Encode a publication's id, channel and publisher, and list the receiver's copy, which has one more hop, in `out`.

    Raises Unfit if one of the three is not a non-negative 63-bit integer.
    """
    publisher: int
    number, channel, publisher = p.id, p.channel, p.publisher
    if not (type(number) is type(channel) is int and type(publisher) is NodeId):  # the protocol has made it
        number, channel, publisher = (
            int(x) if isinstance(x, int) else -1 for x in map(python_value, (number, channel, publisher))
        )
    if not 0 <= number | channel | publisher < 1 << 63:
        raise Unfit(p, "a publication that `publish` or a message has given")
    out.words += (number, channel, publisher := +publisher)
    out.fields += 3
    copy = copy_after(min(p._hops + 1, UNTRACED), number, channel, node_id(publisher, out.name_of(publisher)))
    out.publications.append(copy)
    return copy


def _read_publication(source: Reader) -> Publication:
    """Decode a publication from its id, channel and publisher, and give it the next of the message's hop counts."""
    return copy_after(next(source.hops), next(source.words), next(source.words), _read_node(source))


_BOOL = Form((bool,), _write_word, lambda source: bool(next(source.words)))
_NODE = Form((NodeId,), _write_node, _read_node)
_INT = Form((int,), _write_int, _read_int)
_TEXT = Form(
    (str,), lambda x, out: _write_bytes(x.encode(), out).decode(), lambda source: _read_bytes(source).decode()
)
_DURATION = Form(
    (timedelta,),
    lambda x, out: _write_int(x // _MICROSECOND, out) * _MICROSECOND,
    lambda source: _read_int(source) * _MICROSECOND,
)
_SIMPLE: dict[Any, tuple[Form, ...]] = {
    NoneType: (Form((NoneType,), _write_word, _read_none),),
    bool: (_BOOL,),
    NodeId: (_NODE,),
    int: (_INT, _NODE, _BOOL),
    float: (Form((float,), _write_float, _read_float), _INT, _NODE, _BOOL),
    str: (_TEXT,),
    bytes: (Form((bytes,), _write_bytes, _read_bytes),),
    timedelta: (_DURATION,),
    Publication: (Form((Publication,), _write_publication, _read_publication),),
}


def _field_types(hint: Any) -> dict[str, Any]:
    """Return the annotations of a dataclass or named tuple by field, with the type arguments of `hint` filled in."""
    kind = get_origin(hint) or hint
    types = get_type_hints(kind, localns={kind.__name__: kind})
    # An inherited field gets its type arguments from the list of bases, as in `class Counted(Box[int])`.
    if inherited := [
        name for name, x in types.items() if type_variables(x) and name not in get_annotations(kind)
    ]:
        for base in reversed(vars(kind).get("__orig_bases__", kind.__bases__)):
            if is_dataclass(get_origin(base) or base):
                types |= {name: x for name, x in _field_types(base).items() if name in inherited}
    return {name: filled_in(x, hint) for name, x in types.items()}
