"""Lets tools ask a protocol's nodes what they can do and what they hold, without knowing the protocol's style."""

from collections.abc import Callable, Mapping, Sequence, Set
from contextlib import AbstractContextManager, nullcontext
from operator import attrgetter
from types import FunctionType
from typing import Any, NamedTuple

from engine.core.author_code.simulating import NO_SCOPE, RunScope
from engine.core.author_code.wording import DECLARED, Wording
from engine.core.value_text import text_of


class Call(NamedTuple):
    """The call that a node's timer is going to make, such as `self.retry(p)`. `period_s` is None if it fires only once.

    `keywords` names the `arguments` that are passed by keyword.
    """

    number: int
    name: str
    arguments: dict[str, Any]
    period_s: float | None
    keywords: tuple[str, ...] = ()

    def __str__(self) -> str:
        shown = (f"{key}=" * (key in self.keywords) + text_of(x, 40) for key, x in self.arguments.items())
        return f"{self.name}({', '.join(shown)})"


class _NoMessage:
    """A type that no message has."""


class DeclaredNodes:
    """The nodes of a declared protocol, which hold nothing beyond the fields of their layers.

    A protocol's class has a subclass, `engine.plain.layer.Objects`, whose nodes also hold an object each.
    """

    # --- what the nodes can do

    wording: Wording = DECLARED
    can_compile = True
    can_corrupt = True
    declares_state = True
    """Whether every variable has a known range and size, so that a tool can list it, bound it and choose its values."""
    knows_purposes = True
    """Whether each message declares if it is about subscriptions."""
    declares_timers = True
    """Whether the protocol's periodic timers are those of `Layer.every`, which a command can fire."""
    may_postpone = True
    """Whether a rule may schedule a later event at its own node."""
    packs_messages = False
    """Whether Ringcast builds the top layer's messages. They are then well formed, and name all their publications."""
    sees_slots = True
    """Whether the protocol's code knows its neighbours by their slots."""
    reads_positions = False
    """Whether the nodes ask `net` for their positions, besides any inputs that their layers declare."""
    senses_carrier = False
    """Whether the nodes use `self.channel_busy()`."""
    handles_failures = False
    """Whether the nodes have the hook `send_failed`."""
    takes_booleans = False
    """Whether a parameter from 0 to 1 may be given as true or false."""

    # --- what a node holds beyond its declared fields

    object_fields: Sequence[str] = ()
    """The "layer.field" names of the fields that hold objects, which must be copied with `saved` and `restored`."""
    functions: Sequence[FunctionType] = ()
    """The author's functions that the objects can run."""
    scope: RunScope = NO_SCOPE
    """Each call of these functions for a run must go through `scope.call`."""
    classes: Sequence[type] = ()
    """The author's classes that the objects can use."""
    metrics: Sequence[tuple[str, Any]] = ()
    """The name and the `Count` or `Mean` of each metric whose totals are kept outside the state."""
    at_start: Any = None
    """The message that a node gets when it is switched on, or None."""
    at_corruption: Any = None
    """The message that a node gets at a memory fault, or None."""
    timer_type: type = _NoMessage
    """The type of the message with which one of `timers` expires."""

    def object_of(self, st: Any, v: int) -> Any:
        """Return the object of node v, or None if the node has not started or the protocol has no objects."""
        entries = (attrgetter(name)(st)[v] for name in self.object_fields)
        return next(filter(self.is_object, entries), None)

    def variables(self, st: Any, v: int, *, copied: bool = False) -> Mapping[str, Any]:
        """Return node v's attributes by name. With `copied`, return copies of the values, provided they can be saved."""
        return {}

    def neighbours(self, st: Any, v: int, name_of: Callable[[int], str]) -> Set[int] | None:
        """Return the value of `self.neighbours` at node v, or None if the protocol does not use it."""
        return None

    def why_not_delivered(self, st: Any, node: Any, p: Any) -> str | None:
        """Return why `node.deliver(p)` does nothing; None if it delivers, or if that method is not Ringcast's."""
        return None

    def timers(self, st: Any, v: int) -> Mapping[Any, Call]:
        """Return the pending timers of node v's object, keyed by the message with which each timer expires."""
        return {}

    def is_cancelled(self, st: Any, v: int, m: Any) -> bool:
        """Whether this pending message of node v belongs to a cancelled timer, so that it will have no effect."""
        return False

    def publications(self, st: Any, v: int) -> Sequence[int]:
        """The numbers of the publications in the attributes and pending timers of node v, each once."""
        return ()

    def count_values(self, st: Any, v: int) -> int:
        """Count the scalar values in the attributes of node v. A publication counts as three."""
        return 0

    def entries(self, st: Any, v: int, most: int) -> dict[str, int]:
        """Return node v's memory use per attribute, in entries of a declared table. Counting stops above `most`."""
        return {}

    def new_watch(self, names: Sequence[str]) -> AbstractContextManager[None]:
        """Return the context in which a run with these node names simulates, to warn of nodes that are used as numbers."""
        return nullcontext()

    def is_object(self, row: Any) -> bool:
        """Whether this entry of a field is the object of a node that has started."""
        return False

    def saved(self, node: Any) -> str:
        """Serialise an entry of one of the `object_fields` as text. Raises PluginError."""
        return ""

    def restored(self, saved: str, st: Any, net: Any) -> Any:
        """Rebuild an entry from the result of `saved`, for a run with this state and `net`."""
        return 0


DECLARED_NODES = DeclaredNodes()
