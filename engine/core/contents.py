"""What a message holds, and what a node's object holds, in either style of protocol.

A declared message is a named tuple of whole numbers. A message of a protocol in ordinary Python is such a tuple too, so the
engine can hash, save and send it, but its numbers encode other values. Tools ask the functions here, and need not know
which kind they have.
"""

from collections.abc import Callable, Mapping, Sequence, Set
from enum import Enum, auto
from types import FunctionType
from typing import Any, NamedTuple, Protocol

from engine.core.value_text import text_of


class Packed:
    """The base of a message that encodes its arguments in the list `words`.

    On the air it has `fields` numbers and `payloads` payloads. The first words are the numbers of its publications,
    and the last words are their hops. If its
    type can carry publications, the field `publication` has the first number, or NONE. `signature.names` are its arguments.
    """

    __slots__ = ()

    def arguments(self, name_of: Callable[[int], str]) -> dict[str, Any]:
        """The values by name. `name_of` gives the name of a node."""
        raise NotImplementedError

    def is_well_formed(self) -> bool:
        """Whether a correct node could have sent these numbers."""
        raise NotImplementedError

    def check_received(self, channels: int, ids: int) -> None:
        """Raise ValueError if it is malformed or too deeply nested, or if a channel or a node exceeds its limit."""
        raise NotImplementedError

    def corrupted(self, stream: Any, env: Any) -> Any:
        """A well-formed message with random values."""
        raise NotImplementedError


def argument_names(kind: Any) -> Sequence[str]:
    """The keys of `arguments_of` for this type of message."""
    names: Sequence[str] = kind.signature.names if issubclass(kind, Packed) else kind._fields
    return names


def publications_in(m: Any) -> Sequence[int]:
    """The numbers of the publications that a message names, each once."""
    if isinstance(m, Packed):
        packed: Any = m
        return tuple(dict.fromkeys(packed.words[: packed.payloads]))
    return (m.publication,) if "publication" in m._fields else ()


def hops_in(m: Any) -> dict[int, int]:
    """By publication: the hops that its copy will have made on arrival, as far as the message itself tells."""
    if not isinstance(m, Packed):
        return {}
    packed: Any = m
    hops = packed.words[len(packed.words) - packed.payloads :]
    return dict(zip(packed.words, hops, strict=False))


def without_hops(m: Any) -> tuple[Any, ...]:
    """The numbers of a `Packed` message that its protocol can see."""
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
    """None for any other value, also of a subclass, whose methods may be the protocol's own code."""
    given: Given | None = vars(type(value)).get("_ringcast_given")
    return given


def is_node_object(value: Any) -> bool:
    """Whether this is the `self` of a protocol's class."""
    return any("_ringcast_id" in vars(base) for base in type(value).__mro__)


class Call(NamedTuple):
    """What a node's timer is going to call, such as `self.retry`. `period_s`: None if it fires only once."""

    number: int
    name: str
    arguments: dict[str, Any]
    period_s: float | None

    def __str__(self) -> str:
        return f"{self.name}({', '.join(text_of(value, 40) for value in self.arguments.values())})"


class NodeObjects(Protocol):
    """A layer's state that is one ordinary object per node, in the layer's field `node`.

    `cls` is the author's class. `functions` and `classes` are all code of the author that the layer's rules can run.
    `counters`: the names that it passes to `net.add_to_counter`.
    `at_start` and `at_corruption`: the messages that a node gets when it is switched on, and from a memory fault. Without
    the latter, the layer cannot be corrupted. `timer_type`: the type of the message that it gets when a timer expires.
    """

    @property
    def cls(self) -> type: ...
    @property
    def functions(self) -> Sequence[FunctionType]: ...
    @property
    def classes(self) -> Sequence[type]: ...
    @property
    def counters(self) -> tuple[str, ...]: ...
    @property
    def at_start(self) -> Any: ...
    @property
    def at_corruption(self) -> Any: ...
    @property
    def timer_type(self) -> type: ...

    def variables(self, st: Any, v: int, *, copied: bool = False) -> Mapping[str, Any]:
        """What node v has stored, by name. `copied`: later changes do not affect the values, if they can be saved."""

    def neighbours(self, st: Any, v: int, name_of: Callable[[int], str]) -> Set[int] | None:
        """What `self.neighbours` is at node v; None if the class does not use it."""

    def why_not_delivered(self, st: Any, node: Any, p: Any) -> str | None:
        """Why `node.deliver(p)` does nothing. None if it delivers, or if it is not the method that Ringcast provides."""

    def timers(self, st: Any, v: int) -> Mapping[Any, Call]:
        """The pending timers of node v, by the message that it will get."""

    def is_cancelled(self, st: Any, v: int, m: Any) -> bool:
        """Whether this pending message of node v belongs to a cancelled timer, so that it will have no effect."""

    def publications(self, st: Any, v: int) -> Sequence[int]:
        """The numbers of the publications in the attributes and pending timers of node v, each once."""

    def count_values(self, st: Any, v: int) -> int:
        """How many single values the attributes of node v hold. A publication has three."""

    def entries(self, st: Any, v: int, most: int) -> dict[str, int]:
        """The memory of node v in entries of a declared table, by where they are. Counting stops above `most`."""

    def saved(self, node: Any) -> str:
        """An entry of the field `node` as text. Raises ProtocolBug."""

    def restored(self, saved: str, st: Any, net: Any) -> Any:
        """The reverse of `saved`, for a run with this state and `net`."""
