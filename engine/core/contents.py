"""What a message holds, and what a node's object holds, in either style of protocol.

A declared message is a named tuple of whole numbers. A message of a protocol in ordinary Python is such a tuple too, so the
engine can hash, save and send it, but its numbers encode other values. Tools ask the functions here, and need not know
which kind they have.
"""

from collections.abc import Callable, Mapping, Sequence
from types import FunctionType
from typing import Any, Protocol


class Packed:
    """The base of a message that encodes its arguments in the list `words`.

    On the air it has `fields` numbers and `payloads` payloads. The first words are the numbers of its publications. If its
    type can carry publications, the field `publication` has the first number, or NONE.
    """

    __slots__ = ()

    def arguments(self, name_of: Callable[[int], str]) -> dict[str, Any]:
        """The values by name. `name_of` gives the name of a node."""
        raise NotImplementedError

    def is_well_formed(self) -> bool:
        """Whether a correct node could have sent these numbers."""
        raise NotImplementedError

    def corrupted(self, stream: Any, env: Any) -> Any:
        """A well-formed message with random values."""
        raise NotImplementedError


def publications_in(m: Any) -> Sequence[int]:
    """The numbers of the publications that a message names, each once."""
    if isinstance(m, Packed):
        packed: Any = m
        return tuple(dict.fromkeys(packed.words[: packed.payloads]))
    return (m.publication,) if "publication" in m._fields else ()


def arguments_of(m: Any, name_of: Callable[[int], str] = str) -> dict[str, Any]:
    """The values in a message by name, as the protocol's code sees them."""
    if isinstance(m, Packed):
        return m.arguments(name_of)
    return dict(zip(m._fields, m, strict=True))


class NodeObjects(Protocol):
    """A layer's state that is one ordinary object per node, in the layer's field `node`.

    `cls` is the author's class. `functions` and `classes` are all code of the author that the layer's rules can run.
    `counters`: the names that it passes to `net.add_to_counter`.
    `at_start` and `at_corruption`: the messages that a node gets when it is switched on, and from a memory fault. Without
    the latter, the layer cannot be corrupted.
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

    def variables(self, st: Any, v: int) -> Mapping[str, Any]:
        """What node v has stored, by name. The values are not copies."""

    def saved(self, node: Any) -> str:
        """An entry of the field `node` as text. Raises ProtocolBug."""

    def restored(self, saved: str, st: Any, net: Any) -> Any:
        """The reverse of `saved`, for a run with this state and `net`."""
