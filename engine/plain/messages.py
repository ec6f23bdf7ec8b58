"""Builds the engine's message type for a method with `@message`, and packs and unpacks its arguments."""

import inspect
from collections import defaultdict, namedtuple
from collections.abc import Callable, Mapping, Sequence
from dataclasses import fields, is_dataclass
from datetime import timedelta
from operator import attrgetter
from types import FunctionType
from typing import Any

from engine.core.author_code.annotations import annotations_of, hints_from, signature_of
from engine.core.contents import Packed, without_hops
from engine.core.declare import NONE, Env, Ints, Message
from engine.core.errors import ProtocolBug
from engine.core.newer_types import DICTIONARIES
from engine.core.rng import Stream
from engine.core.trace import UNTRACED
from engine.plain.encoding import Declared, Reader, Types, Unfit, Writer
from engine.plain.held import values_in
from engine.plain.refusals import wrong_argument
from engine.plain.unrolled import fields_writer
from engine.plain.values import NodeId, Publication, node_id

DEEPEST = 16
"""The deepest nesting of containers that is accepted in a message from a real network."""
_ID, _HOPS = attrgetter("id"), attrgetter("_hops")
_new_tuple: Any = tuple.__new__  # faster than calling the class of a named tuple


class Signature:
    """The message type and the codecs for the arguments of a `@message` method after `self` and `sender`.

    Raises CannotSend if an annotation names a type that no message can carry.
    """

    def __init__(self, method: FunctionType) -> None:
        self.method, self.types = method, Types()
        # The first two parameters are `self` and `sender`, which are not sent.
        parameters = list(signature_of(method).parameters.values())[2:]
        self._signature = inspect.Signature([p.replace(annotation=p.empty) for p in parameters])
        hints = _hints(method, [p.name for p in parameters])
        self.names = tuple(p.name for p in parameters)
        self.keywords = tuple(p.name for p in parameters if p.kind is p.KEYWORD_ONLY)
        # Each argument gets a codec. The default None also allows None, and an argument without an annotation is Any.
        self.declared: list[Declared] = [
            self.types.declared(
                hints[p.name] | None if p.default is None and p.name in hints else hints.get(p.name, Any)
            )
            for p in parameters
        ]
        self.carries = self.types.has_publications
        self._write = fields_writer(self.declared)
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
        body = {"__annotations__": hints, "__module__": __name__, "arriving": None, "signature": self}
        return type(name, (_Arguments, make("Words", list(hints))), body)

    def bound(self, values: Sequence[Any], named: Mapping[str, Any]) -> Sequence[Any]:
        """Return the arguments of a call in positional order, with defaults filled in. Raises ProtocolBug."""
        try:
            call = self._signature.bind(*values, **named)
        except TypeError as error:
            name = self.method.__name__
            arguments = ", ".join(f"{x}=…" if x in self.keywords else x for x in self.names)
            remedy = f"Send it as .{name}({arguments}). Ringcast fills in `sender` itself"
            raise ProtocolBug(f"the message {name} cannot be sent: {error}", remedy=remedy) from None
        call.apply_defaults()
        return tuple(call.arguments.values())

    def pack(self, values: Sequence[Any], name_of: Callable[[int], str] = str) -> Any:
        """Encode all arguments as a message. Raises ProtocolBug if a value does not match its annotation.

        The message's `arriving` has the arguments as `unpack` would return them. It is a tuple if all receivers may share
        them, and a list if they have containers, which only one receiver may get.
        """
        out = Writer(name_of)
        try:
            arriving = self._write(values, out)
        except Unfit:
            self._refuse(values)
            raise
        words, publications = out.words, out.publications
        # The words are the publications' ids, then the encoded arguments, and then the publications' hop counts.
        if len(publications) == 1:  # the usual case is faster without `map`
            words = [publications[0].id, *words, publications[0]._hops]
        elif publications:
            words = [*map(_ID, publications), *words, *map(_HOPS, publications)]
        numbers = len(publications), out.fields, len(words), tuple(words)
        m = _new_tuple(self.type, (words[0] if publications else NONE, *numbers) if self.carries else numbers)
        m.arriving = arriving if out.has_containers else tuple(arriving)
        return m

    def _refuse(self, values: Sequence[Any]) -> None:
        """Raise ProtocolBug for the first argument whose value does not match its annotation."""
        for name, declared, value in zip(self.names, self.declared, values, strict=True):
            try:
                declared.write(value, Writer())
            except Unfit as error:
                raise wrong_argument(self.method.__name__, name, error) from None

    def unpack(self, m: Any, name_of: Callable[[int], str]) -> list[Any]:
        """Decode a message into new copies of its arguments."""
        # The first and the last `payloads` words are the publications' ids and hop counts. The arguments lie between them.
        end = len(m.words) - m.payloads
        source = Reader(m.words[m.payloads : end], m.words[end:], name_of)
        return [declared.read(source) for declared in self.declared]


def _hints(method: FunctionType, names: Sequence[str]) -> dict[str, Any]:
    """The annotations of these arguments. Names in quotes may refer to variables of an enclosing function."""
    annotations = {name: x for name, x in annotations_of(method).items() if name in names}
    method = inspect.unwrap(method)  # a decorator may come from another module
    return hints_from(annotations, method.__globals__, dict(inspect.getclosurevars(method).nonlocals))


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
        m.arriving = None  # the nodes among them lack their names
        return m


def _scrambled(value: Any, stream: Stream, env: Env) -> Any:
    """Return a value of the same shape with random numbers and nodes. A publication becomes one that was never made."""
    kind = type(value)
    if kind is NodeId:
        return node_id(stream.below(env.n), "")
    if kind in (bool, int):
        # An integer stays of a plausible size: from 0 to twice its magnitude or twice the number of nodes, if that is more.
        return kind(stream.below(2 if kind is bool else 2 * max(abs(value), env.n) + 1))
    if kind in (float, timedelta):  # twice a duration could overflow
        return (2 * value if kind is float else value) * stream.uniform()
    if kind is Publication:
        return Publication(0, stream.below(env.channels), _scrambled(value.publisher, stream, env))
    if isinstance(value, DICTIONARIES):
        entries = {key: _scrambled(x, stream, env) for key, x in value.items()}
        return kind(value.default_factory, entries) if isinstance(value, defaultdict) else kind(entries)
    if is_dataclass(value) and not isinstance(value, type):
        for field in fields(value):  # this is the receiver's own copy
            object.__setattr__(value, field.name, _scrambled(getattr(value, field.name), stream, env))
    elif isinstance(value, list | tuple | set | frozenset):
        # A named tuple is built with `_make`, and any other collection with its class.
        return getattr(kind, "_make", kind)([_scrambled(x, stream, env) for x in value])
    return value
