"""Builds the engine's message type for a method with `@message`, and packs and unpacks its arguments."""

import inspect
import reprlib
from collections import namedtuple
from collections.abc import Callable, Iterator, Mapping, MappingView, Sequence
from dataclasses import fields, is_dataclass
from types import FunctionType
from typing import Any, get_type_hints

from engine.core.contents import Packed, without_hops
from engine.core.declare import NONE, Env, Ints, Message
from engine.core.errors import ProtocolBug
from engine.core.rng import Stream
from engine.core.trace import UNTRACED
from engine.plain.encoding import SMALL, Declared, Reader, Types, Unfit, Writer
from engine.plain.held import values_in
from engine.plain.values import NodeId, Publication, node_id

SENDABLE = (
    "numbers, strings, nodes, publications, dataclasses, and lists, tuples, sets and dictionaries of these"
)
DEEPEST = 16
"""The deepest nesting of containers that is accepted in a message from a real network."""
_new_tuple: Any = tuple.__new__  # faster than calling the class of a named tuple


class Signature:
    """The message type and the codecs for the arguments of a `@message` method after `self` and `sender`.

    Raises CannotSend if an annotation names a type that no message can carry.
    """

    def __init__(self, method: FunctionType) -> None:
        self.method, self.types = method, Types()
        # The first two parameters are `self` and `sender`, which are not sent.
        parameters = list(inspect.signature(method).parameters.values())[2:]
        self._signature = inspect.Signature([p.replace(annotation=p.empty) for p in parameters])
        hints = _hints(method, [p.name for p in parameters])
        self.names = tuple(p.name for p in parameters)
        # Each argument gets a codec. The default None also allows None, and an argument without an annotation is Any.
        self.declared: list[Declared] = [
            self.types.declared(
                hints[p.name] | None if p.default is None and p.name in hints else hints.get(p.name, Any)
            )
            for p in parameters
        ]
        self.carries = self.types.has_publications
        # These are the type tags for the fast path of `pack`, which a message that can carry publications does not take.
        self._small_tags = [{} if self.carries else declared.small_tags() for declared in self.declared]
        self.type = self._message_type()
        summary = " ".join((inspect.getdoc(method) or "").partition("\n\n")[0].split())
        shape = "publication" if self.carries else "structure"
        self.message = Message(self.type, method.__name__.upper(), shape, summary)

    def _message_type(self) -> type:
        """Create the named tuple class that the engine uses for this message (see `Packed`)."""
        # The fields are: the first publication's id (only if the message can carry any), the number of publications, the
        # size on the air, the number of words, and the words, which are the encoded arguments.
        numbers = ["publication"] * self.carries + ["payloads", "fields", "size"]
        hints = {**dict.fromkeys(numbers, int), "words": Ints}
        name, make = self.method.__name__, namedtuple
        body = {"__annotations__": hints, "__module__": __name__, "shared_values": None, "signature": self}
        return type(name, (_Arguments, make("Words", list(hints))), body)

    def bound(self, values: Sequence[Any], named: Mapping[str, Any]) -> Sequence[Any]:
        """Return the arguments of a call in positional order, with defaults filled in. Raises ProtocolBug."""
        try:
            call = self._signature.bind(*values, **named)
        except TypeError as error:
            name = self.method.__name__
            remedy = f"Send it as .{name}({', '.join(self.names)}). Ringcast fills in `sender` itself"
            raise ProtocolBug(f"the message {name} cannot be sent: {error}", remedy=remedy) from None
        call.apply_defaults()
        return call.args

    def pack(self, values: Sequence[Any]) -> Any:
        """Encode all arguments as a message. Raises ProtocolBug if a value does not match its annotation.

        If all arguments are immutable, the message's `shared_values` has them, so receivers need not decode the words.
        """
        words: tuple[int, ...] = ()
        for k, value in enumerate(values):  # most control messages have only small numbers and nodes
            tag = self._small_tags[k].get(type(value))
            # The fast path writes a type tag and one word per value. The unary plus turns a bool or a node into an int.
            if tag is None or not 0 <= (word := 0 if value is None else +value) < SMALL:
                return self._pack_any(values)
            words += (tag, word)
        # The fields are the number of publications, the size on the air, the number of words, and the words.
        m = _new_tuple(self.type, (0, len(values), len(words), words))
        m.shared_values = values
        return m

    def _pack_any(self, values: Sequence[Any]) -> Any:
        """Encode arguments of any type. This is the general, slower path of `pack`."""
        out = Writer()
        for k, value in enumerate(values):
            try:
                self.declared[k].write(value, out)
            except Unfit as error:
                raise self._wrong_argument(k, error) from None
        publication_ids = [p.id for p in out.publications]
        # The words are the publications' ids, then the encoded arguments, and then the publications' hop counts.
        words = (*publication_ids, *out.words, *[p._hops for p in out.publications])
        publication_field = (publication_ids[0] if publication_ids else NONE,) if self.carries else ()
        m = _new_tuple(self.type, (*publication_field, len(publication_ids), out.fields, len(words), words))
        # Without containers, all receivers share the values. Each publication is replaced by its copy with one more hop.
        copies = iter(out.publications)
        m.shared_values = (
            None if out.has_containers else [next(copies) if type(x) is Publication else x for x in values]
        )
        return m

    def unpack(self, m: Any, name_of: Callable[[int], str]) -> list[Any]:
        """Decode a message into new copies of its arguments."""
        # The first and the last `payloads` words are the publications' ids and hop counts. The arguments lie between them.
        end = len(m.words) - m.payloads
        source = Reader(m.words[m.payloads : end], m.words[end:], name_of)
        return [declared.read(source) for declared in self.declared]

    def _wrong_argument(self, k: int, error: Unfit) -> ProtocolBug:
        """Return the error, with a remedy, for a value of argument k that cannot be sent."""
        name, value, kind = self.names[k], error.value, type(error.value).__name__
        value_text = f"{reprlib.repr(value)} ({kind})" if value is not None else "None"
        problem = f"the argument {name} of {self.method.__name__} has the value {value_text}"
        if isinstance(value, MappingView | Iterator | range):
            return ProtocolBug(
                f"{problem}, which cannot be sent", remedy="Turn it into a container with list(…) or set(…)"
            )
        if error.declared != "Any":
            change = f"{error.declared} | None" if value is None else f"an annotation with {kind}"
            remedy = f"Send a value of that type, or declare {change} in the method {self.method.__name__}"
            return ProtocolBug(f"{problem}, but {error.declared} is declared", remedy=remedy)
        # A dataclass, a named tuple (`_fields`) or an enum member (`_value_`) can be sent only if the annotation names it.
        if is_dataclass(value) or hasattr(value, "_fields") or hasattr(value, "_value_"):
            remedy = f"Name the type in the method, as in `{name}: {kind}` or `{name}: list[{kind}]`"
            return ProtocolBug(f"{problem}, but its annotation does not name {kind}", remedy=remedy)
        return ProtocolBug(f"{problem}, which cannot be sent", remedy=f"A message can carry {SENDABLE}")


def _hints(method: FunctionType, names: Sequence[str]) -> dict[str, Any]:
    """The annotations of these arguments. Names in quotes may refer to variables of an enclosing function."""
    # A temporary class has only these annotations, so that those of `sender` and the result are not evaluated.
    holder = type(
        "Holder", (), {"__annotations__": {k: x for k, x in method.__annotations__.items() if k in names}}
    )
    method = inspect.unwrap(method)  # a decorator may come from another module
    return get_type_hints(holder, method.__globals__, dict(inspect.getclosurevars(method).nonlocals))


class _Arguments(Packed):
    """Implements the methods of `Packed` for all message types that `Signature` creates."""

    __slots__ = ()

    def arguments(self: Any, name_of: Callable[[int], str]) -> dict[str, Any]:
        return dict(zip(self.signature.names, self.signature.unpack(self, name_of), strict=True))

    def is_well_formed(self: Any) -> bool:
        """Return whether decoding and encoding this message gives the same words, and its hop counts are in range."""
        try:
            again = self.signature.pack(self.signature.unpack(self, str))
            hops = self.words[len(self.words) - self.payloads :]
            return without_hops(again) == without_hops(self) and all(0 < x <= UNTRACED for x in hops)
        except Exception:  # the words may be anything
            return False

    def check_received(self, channels: int, ids: int) -> None:
        """Validate a message from a real network. Raises ValueError if it is malformed or nested too deeply.

        Its channels must be below `channels`, and its node ids below `ids`.
        """
        try:
            arguments = self.arguments(str)
        except Exception as error:  # the words may be anything
            raise ValueError("its words do not have the declared types") from error
        for value, depth in values_in(arguments.values()):
            if depth > DEEPEST:
                raise ValueError(f"its containers are nested more than {DEEPEST} deep")
            is_publication = isinstance(value, Publication)
            if is_publication and not 0 <= value.channel < channels:
                raise ValueError("a publication has an unknown channel")
            node = value.publisher if is_publication else value
            if isinstance(node, NodeId) and not NONE < node < ids:
                raise ValueError("no node can have this id")
        if not self.is_well_formed():  # last, because it sorts sets, whose cost grows with their depth
            raise ValueError("its words are not those of its values")

    def corrupted(self: Any, stream: Stream, env: Env) -> Any:
        """Return a well-formed message of the same type whose arguments have random values, to simulate corruption."""
        values = self.signature.unpack(self, str)
        m = self.signature.pack([_scrambled(value, stream, env) for value in values])
        m.shared_values = None  # the nodes among them lack their names
        return m


def _scrambled(value: Any, stream: Stream, env: Env) -> Any:
    """Return a value of the same shape with random numbers and nodes. A publication becomes one that was never made."""
    kind = type(value)
    if kind is NodeId:
        return node_id(stream.below(env.n), "")
    if kind in (bool, int):
        # An integer stays of a plausible size: from 0 to twice its magnitude or twice the number of nodes, if that is more.
        return kind(stream.below(2 if kind is bool else 2 * max(abs(value), env.n) + 1))
    if kind is float:
        return 2 * value * stream.uniform()
    if kind is Publication:
        return Publication(0, stream.below(env.channels), _scrambled(value.publisher, stream, env))
    if isinstance(value, dict):
        for key, x in value.items():  # like a dataclass, this is the receiver's own copy
            value[key] = _scrambled(x, stream, env)
    if is_dataclass(value) and not isinstance(value, type):
        for field in fields(value):  # this is the receiver's own copy
            object.__setattr__(value, field.name, _scrambled(getattr(value, field.name), stream, env))
    elif isinstance(value, list | tuple | set | frozenset):
        # A named tuple is built with `_make`, and any other collection with its class.
        return getattr(kind, "_make", kind)([_scrambled(x, stream, env) for x in value])
    return value
