"""Lets tools read the contents of messages and nodes, both in declared protocols and in protocols in ordinary Python.

A declared message is a named tuple of whole numbers. A message of a protocol in ordinary Python is such a tuple too, so the
engine can hash, save and send it, but its numbers encode other values. Tools that use the functions here need not know
which kind they have.
"""

from collections.abc import Callable, Sequence
from enum import Enum, auto
from typing import Any

from engine.core.author_code.nodes import DeclaredNodes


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
    words, count = packed.words, packed.payloads
    # The first `payloads` words are the publication numbers, and the last `payloads` words are their hop counts.
    if count == 1:  # the usual case is several times as fast without `zip`
        return {words[0]: words[-1]}
    return dict(zip(words, words[len(words) - count :], strict=False))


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


class NodeObjects(DeclaredNodes):
    """The nodes of a protocol in ordinary Python, each of which is an object of the author's class `cls`."""

    cls: type = object
