"""Defines `Protocol`, `@message` and `Timer`, with which authors write protocols. See docs/your-own-protocol.md."""

import reprlib
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from math import inf
from operator import attrgetter
from typing import Any, NamedTuple, NoReturn

from engine.core.author_code.numbers import in_seconds, python_number
from engine.core.contents import Given
from engine.core.declare import NONE
from engine.core.errors import ProtocolBug
from engine.plain.node_random import NodeRandom
from engine.plain.readings import Readings
from engine.plain.sets import GivenSet
from engine.plain.values import NodeId, Publication, node_id

HOOKS = ("start", "publish", "subscribe", "unsubscribe", "neighbour_up", "neighbour_down", "corrupt")
SHORTEST_PERIOD_S = 1e-4
_new_tuple: Any = tuple.__new__  # faster than calling the class of a named tuple


def message[Method: Callable[..., Any]](method: Method) -> Method:
    """Declare a method as the handler of a message. Its arguments are `self`, the `sender`, and the values sent.

    Arguments may be keyword-only, and dataclasses may be generic. NumPy's scalars arrive as Python's, and its integers as
    nodes where `NodeId` is declared. Send an array as `array.tolist()`.
    """
    if not callable(method):
        raise ProtocolBug("@message takes no arguments", remedy="Write @message on the line above the method")
    vars(method)["is_message"] = True
    return method


class Fire(NamedTuple):
    """A timer of the node expires. `publication` is the first publication among its arguments, or NONE."""

    timer: int
    publication: int


class WithKeywords(partial[object]):
    """A timer's function with its keyword arguments. Other timers thus need no field for them, and stay as fast."""

    @property
    def __name__(self) -> str:
        return getattr(self.func, "__name__", "a function")


@dataclass(eq=False, slots=True)
class Timer:
    """A scheduled call, as returned by `self.after` and `self.every`."""

    _fire: Fire
    _node: Protocol = field(compare=False)  # a set sorts timers by their numbers alone
    _function: Callable[..., object] = field(compare=False)
    _arguments: tuple[Any, ...] = field(compare=False)
    _period_s: float | None
    _ringcast_given = Given.TIMER

    def cancel(self) -> None:
        """Prevent all further calls. Nothing happens if the timer has expired or was cancelled."""
        self._node._ringcast_timers.pop(self._fire.timer, None)

    @property
    def is_pending(self) -> bool:
        """Whether the function is still going to be called."""
        return self._fire.timer in self._node._ringcast_timers

    def __repr__(self) -> str:
        name = getattr(self._function, "__name__", "a function")
        return f"<{'' if self.is_pending else 'ended '}timer for {name}>"


class Recipients:
    """The value of `self.all` or `self.to(node)`. Each protocol gets a subclass with a sending method for each message."""

    __slots__ = ("_node", "_to")

    def __init__(self, node: Protocol, to: int | None) -> None:
        self._node, self._to = node, to

    def __getattr__(self, name: str) -> Any:
        """Raise ProtocolBug for an attempt to send something that is not a message."""
        # Python and libraries such as pickle probe for private names, and expect AttributeError.
        if name.startswith("_"):
            raise AttributeError(name)
        # If a base class declares this name as a message, a subclass has overridden it without `@message`.
        if any(hasattr(vars(base).get(name), "is_message") for base in type(self._node).__mro__):
            where = f"{type(self._node).__name__}.{name} replaces an inherited message"
            raise ProtocolBug(
                f"{where}, but is not a message itself", remedy="Write @message above the new method too"
            )
        known = ", ".join(key for key in vars(type(self)) if not key.startswith("_")) or "none"
        remedy = f"Write @message above `def {name}(self, sender, …)`. The messages so far are: {known}"
        raise ProtocolBug(f"{name} is not a message of {type(self._node).__name__}", remedy=remedy)

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self._node, self._to)


class _Given:
    """A property setter that raises ProtocolBug, for attributes that Ringcast provides and a protocol cannot assign."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __call__(self, node: Protocol, value: object) -> NoReturn:
        remedy = f"Give your variable another name, such as self.my_{self._name}"
        raise ProtocolBug(f"self.{self._name} comes from Ringcast, and cannot be assigned", remedy=remedy)


# Stored sweeps hold pickles that refer to this class by its module and name, so both must stay.
class Protocol(Readings):
    """A node of a publish/subscribe protocol. Subclass it, and keep the node's state in any attributes.

    Annotated class attributes with a default are parameters. `MyFlood` gives the protocol `my-flood`.
    """

    # `engine.plain.layer` sets these. They are slots, so that `vars(node)` has only what the protocol has stored.
    __slots__ = (
        "__dict__",
        "_ringcast_all", "_ringcast_id", "_ringcast_known", "_ringcast_last_timer", "_ringcast_net", "_ringcast_node",
        "_ringcast_st", "_ringcast_timers",
    )  # fmt: skip
    _ringcast_all: Recipients
    _ringcast_id: int
    _ringcast_known: tuple[int, ...]  # the neighbours that have been reported to the hooks
    _ringcast_last_timer: int
    _ringcast_net: Any
    _ringcast_node: NodeId
    _ringcast_st: Any
    _ringcast_timers: dict[int, Timer]

    # --- hooks

    def start(self) -> None:
        """Called at power-on and after each reboot, which erases the node's attributes and timers."""

    def publish(self, p: Publication) -> None:
        """Called when the node's application publishes."""

    def subscribe(self, channel: int) -> None:
        """Called when the application subscribes, and after a reboot for each channel that it still subscribes to."""

    def unsubscribe(self, channel: int) -> None:
        """Called when the application unsubscribes."""

    def neighbour_up(self, node: NodeId) -> None:
        """Called when a node has joined `self.neighbours`."""

    def neighbour_down(self, node: NodeId) -> None:
        """Called when a node has left `self.neighbours`."""

    # --- what a node knows. `attrgetter` is faster than a method.

    id: NodeId = property(attrgetter("_ringcast_node"), doc="This node.")  # type: ignore[assignment]

    @property
    def now(self) -> float:
        """The simulated time in seconds."""
        now: float = self._ringcast_net.now()
        return now

    @property
    def random(self) -> NodeRandom:
        """A `random.Random` whose numbers follow from the scenario's seed."""
        return NodeRandom(self)

    @property
    def neighbours(self) -> set[NodeId]:
        """The nodes with which hellos get through in both directions. The set fills during the first seconds."""
        v, name = self._ringcast_id, self._ringcast_net.node_name
        if (hood := getattr(self._ringcast_st, "hood", None)) is None:
            remedy = (
                "Write self.neighbours in a method of the class, so that Ringcast sees that it needs hellos"
            )
            raise ProtocolBug("this protocol runs without the neighbourhood layer", remedy=remedy)
        return GivenSet(
            [node_id(w, name(w)) for w, up in zip(hood.peer[v], hood.up[v], strict=True) if up and w != v]
        )

    @property
    def subscriptions(self) -> set[int]:
        """The channels that the node's application subscribes to."""
        wants = self._ringcast_st.own.wants[self._ringcast_id]
        return GivenSet([channel for channel in range(wants.bit_length()) if wants >> channel & 1])

    # --- what a node does

    all: Any = property(attrgetter("_ringcast_all"), doc="`self.all.name(…)` broadcasts the message `name`.")

    def to(self, node: NodeId) -> Any:
        """`self.to(node).name(…)` sends the message `name` to a neighbour."""
        given: object = node
        if not isinstance(given, int) or isinstance(given, bool):
            # NumPy turns nodes into its own integers, as in `np.array(nodes)[k]`.
            if type(number := python_number(given)) is not int:
                remedy = "Pass a single node, such as `sender`" + (
                    ", and test for None first" if given is None else ""
                )
                raise ProtocolBug(f"self.to() got {reprlib.repr(given)}, which is not a node", remedy=remedy)
            node = node_id(number, self._ringcast_net.node_name(number))
        return type(self._ringcast_all)(self, node)

    def deliver(self, p: Publication) -> None:
        """Give `p` to the application, except at the publisher or without a subscription. Repeating it is a duplicate."""
        given: object = p
        if not isinstance(given, Publication):
            remedy = "Pass the publication itself, as in self.deliver(p)"
            raise ProtocolBug(
                f"self.deliver() got {reprlib.repr(given)}, which is not a publication", remedy=remedy
            )
        v, channel = self._ringcast_id, p.channel
        if type(channel) is not int:  # the class may have built the publication itself
            channel = python_number(channel)
        if p.publisher != v and self._ringcast_st.own.wants[v] >> channel & 1:
            number = python_number(p.id)
            self._ringcast_net.note_hops(v, number, p._hops)
            self._ringcast_net.deliver(v, channel, number)

    def after(
        self, seconds: float | timedelta, function: Callable[..., object], *arguments: Any, **keywords: Any
    ) -> Timer:
        """Call the function once with the further arguments. Return a timer with `cancel()` and `is_pending`."""
        delay_s = _check_timer("after", seconds, 0.0, function)
        return _start_timer(self, delay_s, function, arguments, keywords, None)

    def every(
        self, seconds: float | timedelta, function: Callable[..., object], *arguments: Any, **keywords: Any
    ) -> Timer:
        """Call the function periodically, first at a random moment within the period. Return a timer."""
        period_s = _check_timer("every", seconds, SHORTEST_PERIOD_S, function)
        first_s = period_s * self._ringcast_net.uniform(self._ringcast_id)  # or all nodes would send at once
        return _start_timer(self, first_s, function, arguments, keywords, period_s)

    def count(self, name: str, amount: float = 1) -> None:
        """Add to the metric `count.NAME`, which sums over all nodes.

        Metrics are differences of running totals. So a metric has no value after an infinite amount, or an amount so large
        that adding to it changes nothing, even during the warm-up.
        """
        self._ringcast_net.add_to_counter("count", name, amount, self._ringcast_id)

    def observe(self, name: str, value: float) -> None:
        """Add a value to the metric `mean.NAME`, which is the mean of the values of all nodes.

        For an average over time, call it in a periodic timer. A new timer changes the run, so prefer an existing timer.
        """
        self._ringcast_net.add_to_counter("sum", name, value)
        self._ringcast_net.add_to_counter("observations", name, 1)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} at node {self.id}>"


GIVEN = tuple(name for name in vars(Protocol) if not name.startswith("_") and name not in HOOKS)
"""The attributes that Ringcast provides."""
for _name in GIVEN:
    if isinstance(_attribute := vars(Protocol)[_name], property):
        setattr(Protocol, _name, _attribute.setter(_Given(_name)))


def _check_timer(name: str, seconds: Any, least_s: float, function: object) -> float:
    """Return the time that the timer method `name` got, as Python's own number of seconds.

    Raises ProtocolBug unless the time is finite and at least `least_s`, and the function is callable.
    """
    time_s = seconds if type(seconds) is float else in_seconds(seconds)
    if not (isinstance(time_s, (float, int)) and least_s <= time_s < inf):
        remedy = f"Give a number of seconds from {least_s:g} on, as in self.{name}(1.0, self.tick)"
        raise ProtocolBug(f"self.{name}() got {reprlib.repr(seconds)} as its time", remedy=remedy)
    if not callable(function):
        remedy = (
            f"Pass the function without calling it, and then its arguments: self.{name}(1.0, self.retry, p)"
        )
        raise ProtocolBug(
            f"self.{name}() got {reprlib.repr(function)}, which is not a function", remedy=remedy
        )
    return time_s


def _start_timer(
    node: Protocol,
    first_s: float,
    function: Callable[..., object],
    arguments: tuple[Any, ...],
    keywords: dict[str, Any],
    period_s: float | None,
) -> Timer:
    """Create a timer that calls the function in `first_s` seconds, and then every `period_s` unless that is None.

    The expiry message of a one-shot timer names the first publication among the arguments, which is thus in transit.
    """
    node._ringcast_last_timer = number = node._ringcast_last_timer + 1
    values, publication_id = arguments, NONE
    if keywords:
        function, values = WithKeywords(function, **keywords), (*arguments, *keywords.values())
    for value in values if period_s is None else ():
        if type(value) is Publication:
            publication_id = python_number(value.id)
            break
    timer = Timer(_new_tuple(Fire, (number, publication_id)), node, function, arguments, period_s)
    node._ringcast_timers[number] = timer
    node._ringcast_net.after(node._ringcast_id, first_s, timer._fire)
    return timer
