"""Encodes the arguments of a message as whole numbers, and decodes them again, according to their type annotations.

The engine's messages consist of whole numbers, which it can hash, save and send to a real node. Each value is written as a
tag, which chooses among the types that its annotation allows, and then its content. Reading therefore never creates a type
that is not declared. The size on the air is counted separately, in fields: tags and the width of a word cost nothing.
"""

import struct
from collections import Counter, OrderedDict, abc, defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import fields, is_dataclass
from enum import Enum, Flag
from inspect import formatannotation
from itertools import islice
from types import NoneType, UnionType
from typing import Any, Literal, NamedTuple, Union, get_args, get_origin, get_type_hints

from engine.core.errors import ProtocolBug
from engine.core.trace import UNTRACED
from engine.plain.sets import GivenSet, SortedFrozenSet, SortedSet, in_order
from engine.plain.values import NodeId, Publication, copy_after, node_id

FIELD_BITS = 16
SMALL = 1 << FIELD_BITS
_LONG = -(1 << 62)  # marks an integer that does not fit into a word
_DOUBLE, _HALVES = struct.Struct("<d"), struct.Struct("<II")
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
    set: ((set, SortedSet, GivenSet), SortedSet),
    frozenset: ((frozenset, SortedFrozenSet), SortedFrozenSet),
}
"""By annotation: the types that may be sent, and the type that arrives."""
_DICTIONARIES = (dict, defaultdict, OrderedDict, Counter)
_FACTORIES = (None, int, float, bool, str, list, tuple, dict, SortedSet, Counter, deque)
"""The factories that a sent `defaultdict` may have. Like a deque's `maxlen`, they cost nothing on the air."""


class CannotSend(Exception):
    """Raised if an annotation names a type that no message can carry."""


class Unfit(Exception):
    """Raised if a value does not match the annotation `declared`."""

    def __init__(self, value: object, declared: str) -> None:
        super().__init__()
        self.value, self.declared = value, declared


class Writer:
    """Collects encoded values: the integers `words`, their size on the air in `fields`, and the receiver's `publications`.

    `has_containers` says whether each receiver needs its own copy of the values.
    """

    __slots__ = ("fields", "has_containers", "publications", "words")

    def __init__(self) -> None:
        self.words: list[int] = []
        self.publications: list[Publication] = []
        self.fields, self.has_containers = 0, False


class Reader:
    """The input for decoding: iterators over a message's words and its publications' hop counts, and the nodes' names."""

    __slots__ = ("hops", "name_of", "words")

    def __init__(self, words: Iterable[int], hops: Iterable[int], name_of: Callable[[int], str]) -> None:
        self.words, self.hops, self.name_of = iter(words), iter(hops), name_of


class Form(NamedTuple):
    """The encoder `write` and the decoder `read` for values of exactly these types."""

    types: tuple[type, ...]
    write: Callable[[Any, Writer], None]
    read: Callable[[Reader], Any]


class Declared:
    """The codec for one annotation. It has a tag and a `Form` for each type that the annotation allows."""

    def __init__(self, hint: Any) -> None:
        self.text = _as_written(hint)
        self.writers: dict[type, tuple[int, Callable[[Any, Writer], None]]] = {}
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
        """Return the type tag for each of None, bool, int and NodeId that this annotation allows.

        A value of these types below `SMALL` takes one word, so `Signature.pack` encodes it on a fast path. None is 0.
        """
        return {kind: self.writers[kind][0] for kind in (NoneType, bool, int, NodeId) if kind in self.writers}

    def write(self, value: Any, out: Writer) -> None:
        """Encode a value as its tag and its content. Raises Unfit if the annotation does not allow its type."""
        if (tag_and_writer := self.writers.get(type(value))) is None:
            raise Unfit(value, self.text)
        out.words.append(tag_and_writer[0])
        tag_and_writer[1](value, out)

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
            for form in self._forms(hint):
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
        elif hasattr(hint, "__supertype__"):  # a NewType
            yield from self._forms(hint.__supertype__)
        elif hasattr(hint, "__value__"):  # from a `type` statement
            yield from self._forms(hint.__value__)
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

    def _own_form(self, kind: Any) -> Form:
        """Return the encoder and decoder for a named tuple, dataclass or enum. Raises CannotSend for any other type."""
        is_tuple = isinstance(kind, type) and issubclass(kind, tuple) and hasattr(kind, "_fields")
        if not (isinstance(kind, type) and (is_tuple or is_dataclass(kind) or issubclass(kind, Enum))):
            raise CannotSend(_as_written(kind))
        self.records.append(kind)
        if issubclass(kind, Enum):
            return _enumeration(kind)
        record_class: Any = kind
        names = record_class._fields if is_tuple else [field.name for field in fields(record_class)]
        hints = get_type_hints(kind, localns={kind.__name__: kind})
        field_codecs = [self.declared(hints.get(name, Any)) for name in names]

        def build(values: Sequence[Any]) -> Any:
            """Create an object of the dataclass from the values of its fields."""
            made = object.__new__(kind)  # a copy does not run __post_init__ again
            for name, value in zip(names, values, strict=True):
                object.__setattr__(made, name, value)
            return made

        def split(record: Any) -> list[Any]:
            """Return the values of a record's fields. Raises ProtocolBug if it has an attribute that is not a field."""
            for name in getattr(record, "__dict__", ()):
                if name not in names and not hasattr(kind, name):  # the class has a cached property
                    remedy = f"Declare {name} as a field of {kind.__name__}"
                    raise ProtocolBug(
                        f"the attribute {name} of this {kind.__name__} would not be sent", remedy=remedy
                    )
            return [getattr(record, name) for name in names]

        return _record(kind, field_codecs, split, record_class._make if is_tuple else build)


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

    def write(values: Any, out: Writer) -> None:
        """Encode a collection as its length and then its items. A deque's `maxlen` comes first, and sets are sorted."""
        out.has_containers = True
        if arrives is deque:
            out.words.append(-1 if values.maxlen is None else values.maxlen)
        _write_word(len(values), out)
        for value in in_order(values) if type(values) in (set, frozenset) else values:
            item.write(value, out)

    def read(source: Reader) -> Any:
        """Decode a collection: a deque's `maxlen` (-1 for none), then the length, then the items."""
        limit = [maxlen] if arrives is deque and (maxlen := next(source.words)) >= 0 else []
        return arrives([item.read(source) for _ in range(next(source.words))], *limit)

    return Form(types, write, read)


def _dictionary(kind: type, keys: Declared, values: Declared) -> Form:
    """Return the form for dictionaries of the class `kind` with these codecs for keys and values."""

    def write(entries: Any, out: Writer) -> None:
        """Encode a dictionary as its length and its keys and values. The index of a defaultdict's factory comes first."""
        out.has_containers = True
        if kind is defaultdict:
            factory = SortedSet if entries.default_factory is set else entries.default_factory
            if factory not in _FACTORIES:
                remedy = "Send dict(…) of it, or use a built-in type such as int or list as its factory"
                raise ProtocolBug(
                    "a message cannot carry the function that fills this defaultdict", remedy=remedy
                )
            out.words.append(_FACTORIES.index(factory))
        _write_word(len(entries), out)
        for key, value in entries.items():
            keys.write(key, out)
            values.write(value, out)

    def read(source: Reader) -> Any:
        """Decode a dictionary: the index of a defaultdict's factory, then the length, then the keys and values."""
        factory = [_FACTORIES[next(source.words)]] if kind is defaultdict else []
        return kind(*factory, {keys.read(source): values.read(source) for _ in range(next(source.words))})

    return Form((kind,), write, read)


def _record(
    kind: type, parts: list[Declared], split: Callable[[Any], Iterable[Any]], build: Callable[..., Any]
) -> Form:
    """Return the form for a value with fixed fields. `split` gives its fields' values, and `build` is the reverse."""

    def write(record: Any, out: Writer) -> None:
        """Encode the fields of a record in order. Raises Unfit if a tuple has another length than its annotation."""
        out.has_containers = True
        if kind is tuple and len(record) != len(parts):
            raise Unfit(record, f"tuple[{', '.join(part.text for part in parts)}]")
        for part, value in zip(parts, split(record), strict=True):
            part.write(value, out)

    def read(source: Reader) -> Any:
        """Decode the fields of a record in order, and build the record from them."""
        return build([part.read(source) for part in parts])

    return Form((kind,), write, read)


def _enumeration(kind: type[Enum]) -> Form:
    """Return the form for an enumeration, whose members are encoded by their index, or for a `Flag` by their value."""
    if issubclass(kind, Flag):  # its members can be combined
        return Form((kind,), lambda x, out: _write_int(x.value, out), lambda source: kind(_read_int(source)))
    members = list(kind)
    return Form(
        (kind,), lambda x, out: _write_word(members.index(x), out), lambda source: members[next(source.words)]
    )


# --- single values


def _write_word(value: int, out: Writer) -> None:
    """Encode a small integer as one word, which counts as one field on the air."""
    out.words.append(int(value))
    out.fields += 1


def _write_int(value: int, out: Writer) -> None:
    """Encode an integer of any size. It counts as one field for every 16 bits."""
    bits = value.bit_length()
    out.fields += (bits + FIELD_BITS - 1) // FIELD_BITS or 1
    if bits < 62:
        out.words.append(value)
    else:
        # A large integer is written as the marker `_LONG`, the number of its bytes, and one word per byte.
        data = value.to_bytes(bits // 8 + 1, "little", signed=True)
        out.words += (_LONG, len(data), *data)


def _read_int(source: Reader) -> int:
    """Decode an integer: either a single word, or the marker `_LONG` followed by the bytes of a large integer."""
    word = next(source.words)
    return word if word != _LONG else int.from_bytes(_read_bytes(source), "little", signed=True)


def _write_float(value: float, out: Writer) -> None:
    """Encode a float exactly, as the two 32-bit halves of its IEEE 754 form, and add its size on the air."""
    out.words += _HALVES.unpack(_DOUBLE.pack(value))
    out.fields += 64 // FIELD_BITS


def _read_float(source: Reader) -> Any:
    """Decode a float from two words, which are the 32-bit halves of its IEEE 754 form."""
    return _DOUBLE.unpack(_HALVES.pack(next(source.words), next(source.words)))[0]


def _write_bytes(data: bytes, out: Writer) -> None:
    """Encode bytes as their length and one word per byte. On the air, the length takes a field and two bytes share one."""
    out.words += (len(data), *data)
    out.fields += 1 + (8 * len(data) + FIELD_BITS - 1) // FIELD_BITS


def _read_bytes(source: Reader) -> bytes:
    """Decode bytes, which are stored as their length followed by one word per byte."""
    return bytes(islice(source.words, next(source.words)))


def _read_none(source: Reader) -> None:
    """Decode None by skipping its placeholder word."""
    next(source.words)


def _read_node(source: Reader) -> NodeId:
    """Decode a node from its number, and look up its name."""
    number = next(source.words)
    return node_id(number, source.name_of(number))


def _write_publication(p: Publication, out: Writer) -> None:
    """Encode a publication's id, channel and publisher, and list the receiver's copy, which has one more hop, in `out`.

    Raises Unfit if one of the three is not a non-negative 63-bit integer.
    """
    parts: tuple[object, ...] = p.id, p.channel, p.publisher
    if not all(isinstance(x, int) and 0 <= x < 1 << 63 for x in parts):
        raise Unfit(p, "a publication that `publish` or a message has given")
    out.words += (int(p.id), int(p.channel), int(p.publisher))
    out.publications.append(copy_after(min(p._hops + 1, UNTRACED), int(p.id), p.channel, p.publisher))
    out.fields += 3


def _read_publication(source: Reader) -> Publication:
    """Decode a publication from its id, channel and publisher, and give it the next of the message's hop counts."""
    return copy_after(next(source.hops), next(source.words), next(source.words), _read_node(source))


_BOOL = Form((bool,), _write_word, lambda source: bool(next(source.words)))
_NODE = Form((NodeId,), _write_word, _read_node)
_INT = Form((int,), _write_int, _read_int)
_TEXT = Form(
    (str,), lambda x, out: _write_bytes(x.encode(), out), lambda source: _read_bytes(source).decode()
)
_SIMPLE: dict[Any, tuple[Form, ...]] = {
    NoneType: (Form((NoneType,), lambda _, out: _write_word(0, out), _read_none),),
    bool: (_BOOL,),
    NodeId: (_NODE,),
    int: (_INT, _NODE, _BOOL),
    float: (Form((float,), _write_float, _read_float), _INT, _NODE, _BOOL),
    str: (_TEXT,),
    bytes: (Form((bytes,), _write_bytes, _read_bytes),),
    Publication: (Form((Publication,), _write_publication, _read_publication),),
}
