"""Lets tools read the contents of messages and nodes, both in declared protocols and in protocols in ordinary Python.

A declared message is a named tuple of whole numbers. A message of a protocol in ordinary Python is such a tuple too, so the
engine can hash, save and send it, but its numbers encode other values. Tools that use the functions here need not know
which kind they have.
"""

from collections.abc import Callable, Mapping, Sequence, Set
from enum import Enum, auto
from types import FunctionType
from typing import Any, NamedTuple, Protocol

from engine.core.value_text import text_of


class Packed:
    """The base class of messages of a protocol in ordinary Python, which encode their arguments as the integers `words`.

    The size of its frame is that of `fields` numbers and `payloads` payloads. The first words are the numbers of its
    publications, and the last words are their hop counts. If its type can carry publications, the field `publication` has
    the first publication's number, or NONE. `signature.names` are the names of its arguments.
    """

    __slots__ = ()

    def arguments(self, name_of: Callable[[int], str]) -> dict[str, Any]:
        """Return the decoded arguments by name. `name_of` gives the name of a node."""
        raise NotImplementedError

    def is_well_formed(self) -> bool:
        """Whether a correct node could have sent these numbers."""
        raise NotImplementedError

    def check_received(self, channels: int, ids: int) -> None:
        """Raise ValueError if it is malformed or too deeply nested, or if a channel or a node exceeds its limit."""
        raise NotImplementedError

    def corrupted(self, stream: Any, env: Any) -> Any:
        """Return a well-formed message of the same type with random values."""
        raise NotImplementedError


def argument_names(kind: Any) -> Sequence[str]:
    """Return the names of the arguments or fields of this message type, which are the keys of `arguments_of`."""
    names: Sequence[str] = kind.signature.names if issubclass(kind, Packed) else kind._fields
    return names


def publications_in(m: Any) -> Sequence[int]:
    """Return the numbers of the publications that a message refers to, without duplicates."""
    if isinstance(m, Packed):
        packed: Any = m
        return tuple(dict.fromkeys(packed.words[: packed.payloads]))
    return (m.publication,) if "publication" in m._fields else ()


def hops_in(m: Any) -> dict[int, int]:
    """Return the hop count on arrival of each publication in a `Packed` message. Other messages carry no hop counts."""
    if not isinstance(m, Packed):
        return {}
    packed: Any = m
    # The first `payloads` words are the publication numbers, and the last `payloads` words are their hop counts.
    hops = packed.words[len(packed.words) - packed.payloads :]
    return dict(zip(packed.words, hops, strict=False))


def without_hops(m: Any) -> tuple[Any, ...]:
    """Return the integers of an encoded (`Packed`) message without its trailing hop counts.

    The protocol cannot see the hop counts, so copies that differ only in them count as the same message.
    """
    return *m[:-1], *m.words[: len(m.words) - m.payloads]


def arguments_of(m: Any, name_of: Callable[[int], str] = str) -> dict[str, Any]:
    """The values in a message by name, as the protocol's code sees them."""
    if isinstance(m, Packed):
        return m.arguments(name_of)
    return dict(zip(m._fields, m, strict=True))


class Given(Enum):
    """A type of value that Ringcast gives to a protocol's class. Such a type has the attribute `_ringcast_given`."""

    NODE = auto()
    PUBLICATION = auto()
    TIMER = auto()


def given_as(value: Any) -> Given | None:
    """Return whether a value is a node, a publication or a timer from Ringcast, or None if it is anything else.

    An object of a subclass also gives None, because its methods may be the protocol's own code.
    """
    given: Given | None = vars(type(value)).get("_ringcast_given")
    return given


def is_node_object(value: Any) -> bool:
    """Return whether the value is an instance of a protocol's class, which is the object that represents one node."""
    # `_ringcast_id` is defined by the base class of all such classes.
    return any("_ringcast_id" in vars(base) for base in type(value).__mro__)


class Call(NamedTuple):
    """The call that a node's timer is going to make, such as `self.retry(p)`. `period_s` is None if it fires only once."""

    number: int
    name: str
    arguments: dict[str, Any]
    period_s: float | None

    def __str__(self) -> str:
        return f"{self.name}({', '.join(text_of(value, 40) for value in self.arguments.values())})"


class NodeObjects(Protocol):
    """The interface to a protocol in ordinary Python, whose state is one object per node in the layer's field `node`.

    `cls` is the author's class. `functions` and `classes` are all code of the author that the layer's rules can run.
    `metrics` has the name and the `Count` or `Mean` of each metric that this code defines.
    `at_start` is the message that a node gets when it is switched on, and `at_corruption` is the message for a memory
    fault, or None if the layer cannot be corrupted. `timer_type` is the type of the message for an expired timer.
    """

    @property
    def cls(self) -> type: ...
    @property
    def functions(self) -> Sequence[FunctionType]: ...
    @property
    def classes(self) -> Sequence[type]: ...
    @property
    def metrics(self) -> Sequence[tuple[str, Any]]: ...
    @property
    def at_start(self) -> Any: ...
    @property
    def at_corruption(self) -> Any: ...
    @property
    def timer_type(self) -> type: ...

    def variables(self, st: Any, v: int, *, copied: bool = False) -> Mapping[str, Any]:
        """Return node v's attributes by name. With `copied`, return copies of the values, provided they can be saved."""

    def neighbours(self, st: Any, v: int, name_of: Callable[[int], str]) -> Set[int] | None:
        """Return the value of `self.neighbours` at node v, or None if the class does not use it."""

    def why_not_delivered(self, st: Any, node: Any, p: Any) -> str | None:
        """Return why `node.deliver(p)` does nothing; None if it delivers, or if the class has replaced that method."""

    def timers(self, st: Any, v: int) -> Mapping[Any, Call]:
        """Return the pending timers of node v, keyed by the message that the node gets when the timer expires."""

    def is_cancelled(self, st: Any, v: int, m: Any) -> bool:
        """Whether this pending message of node v belongs to a cancelled timer, so that it will have no effect."""

    def publications(self, st: Any, v: int) -> Sequence[int]:
        """The numbers of the publications in the attributes and pending timers of node v, each once."""

    def count_values(self, st: Any, v: int) -> int:
        """Count the scalar values in the attributes of node v. A publication counts as three."""

    def entries(self, st: Any, v: int, most: int) -> dict[str, int]:
        """Return node v's memory use per attribute, in entries of a declared table. Counting stops above `most`."""

    def saved(self, node: Any) -> str:
        """Serialise a node's object, an entry of the field `node`, as text. Raises ProtocolBug."""

    def restored(self, saved: str, st: Any, net: Any) -> Any:
        """Rebuild a node's object from the result of `saved`, for a run with this state and `net`."""
