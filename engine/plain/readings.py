"""Defines the attributes of a node that a class may replace: its position, the state of its radio, and `withhold`.

Theory of operation. A user's class may use these names for its own purposes. So each attribute is a descriptor
without a setter, which a class's own definition or assignment overrides by Python's rules. It also yields to a base class
that comes after `Protocol`, and to `__getattr__`. One exception remains: a class that assigns such a name may test whether
it has done so, and therefore does not see Ringcast's attribute at all.
"""

import inspect
import reprlib
from collections.abc import Set
from contextlib import suppress
from functools import partial
from numbers import Integral
from typing import Any, NamedTuple, NoReturn
from weakref import WeakKeyDictionary

from engine.core.author_code.numbers import python_number
from engine.core.errors import ProtocolBug
from engine.plain.values import NodeId, Publication

HOOK = "send_failed"
_ABSENT = object()


class Readings:
    """The base of `Protocol`, with the attributes that a class may replace."""

    __slots__ = ()
    _ringcast_id: int
    _ringcast_net: Any

    @property
    def position(self) -> tuple[float, float]:
        """The node's current `(x, y)`. Store a copy under another name, because `self.position = …` would replace it."""
        found: tuple[float, float] = self._ringcast_net.position(self._ringcast_id)
        return found

    def snr_db(self, sender: NodeId | None) -> float | None:
        """The signal-to-noise ratio of the frame from `sender` that is being handled, or None.

        It includes fading, but not interference.
        """
        found: float | None = self._ringcast_net.snr_db(self._ringcast_id, sender)
        return found

    def channel_busy(self) -> bool:
        """Whether the node is sending or senses a carrier now."""
        found: bool = self._ringcast_net.channel_busy(self._ringcast_id)
        return found

    def air_time_s(self, frame_bytes: int | None = None) -> float:
        """The air time of a frame of this size. By default, the frame has a publication and one further field.

        Without a shared medium, and on a real node, it assumes 250 kbit/s.
        """
        size = python_number(frame_bytes)
        if size is not None and not (type(size) is int and size >= 0):
            remedy = "Pass a number of bytes, as in self.air_time_s(56), or nothing for a publication's frame"
            raise ProtocolBug(
                f"self.air_time_s() got {reprlib.repr(frame_bytes)}, which is not a size", remedy=remedy
            )
        found: float = self._ringcast_net.air_time_s(size)
        return found

    def radio_slot_s(self) -> float:
        """The time in which a node notices that a neighbour has begun to send, as a unit for waiting.

        It is the firmware's slot on LoRa, and the air time of 10 bytes on other shared media, where sleeping radios
        multiply it by their time scale. Without a shared medium it is the link's delay, and on a real node 10 ms.
        """
        found: float = self._ringcast_net.radio_slot_s()
        return found

    def channel_name(self, channel: int) -> str:
        """The name that the scenario gives to a channel, or its number as text if the channel has no name."""
        given: object = channel
        if isinstance(given, bool) or not isinstance(given, Integral):
            remedy = "Pass the number of a channel, as in self.channel_name(p.channel)"
            raise ProtocolBug(
                f"self.channel_name() got {reprlib.repr(given)}, which is not a channel", remedy=remedy
            )
        names, number = self._ringcast_net.channel_names(), int(given)
        return str(names[number] if 0 <= number < len(names) else number)

    def withhold(self, p: Publication, reason: str) -> None:
        """Tell *Why?* the reason why this node does not pass `p` on. The call has no effect on the run.

        *Why?* quotes up to 120 characters, and replaces `{node}` and `{sender}` with names. A reason with `{node}` follows
        "because" without quotation marks. No replay can confirm a publisher's own reason, so that follows a colon.
        """
        given: tuple[object, object] = p, reason
        if not isinstance(given[0], Publication):
            _refuse_withholding(p, "a publication")
        if not isinstance(given[1], str):
            _refuse_withholding(reason, "a string")
        self._ringcast_net.note_withheld(self._ringcast_id, python_number(p.id), reason)

    def send_failed(self, node: NodeId, name: str, arguments: tuple[Any, ...]) -> None:
        """Called when the radio has given up `self.to(node).name(*arguments)`. Keep the names of the last two arguments.

        A simulated radio does not call it if only acknowledgements were lost.
        """


def _refuse_withholding(given: object, expected: str) -> NoReturn:
    remedy = 'Pass the publication and a short reason, as in self.withhold(p, "too old")'
    raise ProtocolBug(f"self.withhold() got {reprlib.repr(given)}, which is not {expected}", remedy=remedy)


REPLACEABLE = tuple(name for name in vars(Readings) if not name.startswith("_"))
READINGS = tuple(name for name in REPLACEABLE if name != HOOK)


class Usage(NamedTuple):
    """The names that a class must not see, and the methods that it looks up by their names, as with `getattr`."""

    hidden: Set[str] = frozenset()
    probed: Set[str] = frozenset()


USAGES: WeakKeyDictionary[type, Usage] = WeakKeyDictionary()
"""The usage of each class that has been loaded."""
_ORDINARY = Usage()


class DeviceMethod(partial[object]):
    """A method that is bound to a node. An ordinary bound method would be true in `if self.channel_busy:`."""

    @property
    def __name__(self) -> str:
        return self.func.__name__

    def __bool__(self) -> NoReturn:
        call = f"self.{self.__name__}({', '.join(inspect.signature(self).parameters)})"
        raise ProtocolBug(f"self.{self.__name__} is tested without being called", remedy=f"Write {call}")


class _Replaceable:
    """Wraps a property or a method of `Readings`, so that it yields to any other attribute of its name."""

    def __init__(self, name: str, member: Any) -> None:
        self._name, self._member = name, member

    def __get__(self, node: Any, cls: Any) -> Any:
        name, member, usage = self._name, self._member, USAGES.get(cls, _ORDINARY)
        if cls.__mro__[-2] is not Readings:  # otherwise only `object` comes later
            later = getattr(super(Readings, cls if node is None else node), name, _ABSENT)
            if later is not _ABSENT:
                return later
        if name in usage.hidden:
            raise AttributeError(f"{cls.__name__!r} object has no attribute {name!r}", name=name, obj=node)
        if node is None:
            return member
        if hasattr(node, "__getattr__"):  # a failing look-up is much slower on the class
            with suppress(AttributeError):
                return cls.__getattr__(node, name)
        if type(member) is property or name in usage.probed:
            return member.__get__(node, cls)
        return DeviceMethod(member, node)


for _name in REPLACEABLE:
    setattr(Readings, _name, _Replaceable(_name, vars(Readings)[_name]))


def later_member(cls: type, name: str) -> Any:
    """Return what a base class that comes after `Protocol` defines under one of these names, or None."""
    bases = cls.__mro__[cls.__mro__.index(Readings) + 1 :] if issubclass(cls, Readings) else ()
    return next((vars(base)[name] for base in bases if name in REPLACEABLE and name in vars(base)), None)


def prefer_later_bases(cls: type) -> None:
    """Copy into `cls` each replacement of a reading from a base class after `Protocol`, so that its setter works too."""
    for name in REPLACEABLE:
        is_ringcasts = isinstance(inspect.getattr_static(cls, name), _Replaceable)
        if is_ringcasts and hasattr(member := later_member(cls, name), "__get__"):
            setattr(cls, name, member)
