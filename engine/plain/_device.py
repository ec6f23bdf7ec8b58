"""Gives the nodes of a protocol's class the `READINGS`, such as `position` and `snr_db`, and the hook `send_failed`.

Theory of operation. Classes written for 2.3.0 may use these names for their own purposes, and may test whether they exist.
So `Protocol` does not have them. Instead, the code of each class is read once. If it uses any of these names without giving
it a meaning of its own, its nodes are objects of a generated subclass that has just those names. All other classes run
exactly as they are written. `hasattr` and `getattr` find only a class's own attributes.
"""

import dis
import inspect
import reprlib
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from itertools import pairwise
from numbers import Integral
from pathlib import PurePath
from types import CodeType, FunctionType
from typing import Any, NoReturn

from engine.core._numbers import python_number
from engine.core.errors import ProtocolBug
from engine.core.source import global_names
from engine.plain.own_code import OwnCode, _loaded_name
from engine.plain.protocol import Protocol

HOOK = "send_failed"
_LOADS = ("LOAD_ATTR", "LOAD_METHOD", "LOAD_SUPER_ATTR")
_PROBES = frozenset(("hasattr", "getattr"))


def position(self: Protocol) -> tuple[float, float]:
    """The node's current x and y."""
    found: tuple[float, float] = self._ringcast_net.position(self._ringcast_id)
    return found


def snr_db(self: Protocol, sender: int | None) -> float | None:
    """The signal-to-noise ratio of the frame from `sender` that is being handled, or None if there is no such value."""
    found: float | None = self._ringcast_net.snr_db(self._ringcast_id, sender)
    return found


def channel_busy(self: Protocol) -> bool:
    """Whether the radio senses a carrier now."""
    found: bool = self._ringcast_net.channel_busy(self._ringcast_id)
    return found


def air_time_s(self: Protocol, frame_bytes: object = None) -> float:
    """The air time of a frame of this size. By default, the frame has a publication and one further field."""
    size = python_number(frame_bytes)
    if size is not None and not (type(size) is int and size >= 0):
        remedy = "Pass a number of bytes, as in self.air_time_s(56), or nothing for a publication's frame"
        raise ProtocolBug(
            f"self.air_time_s() got {reprlib.repr(frame_bytes)}, which is not a size", remedy=remedy
        )
    found: float = self._ringcast_net.air_time_s(size)
    return found


def radio_slot_s(self: Protocol) -> float:
    """The time in which a node notices that a neighbour has begun to send."""
    found: float = self._ringcast_net.radio_slot_s()
    return found


def channel_name(self: Protocol, channel: object) -> str:
    """The name of a channel, or its number as text if the channel has no name."""
    if isinstance(channel, bool) or not isinstance(channel, Integral):
        remedy = "Pass the number of a channel, as in self.channel_name(p.channel)"
        raise ProtocolBug(
            f"self.channel_name() got {reprlib.repr(channel)}, which is not a channel", remedy=remedy
        )
    names, number = self._ringcast_net.channel_names(), int(channel)
    return str(names[number] if 0 <= number < len(names) else number)


def _ignore_failure(self: Protocol, node: int, name: str, arguments: tuple[Any, ...]) -> None:
    """Do nothing. This is what `super().send_failed(…)` calls."""


class DeviceMethod(partial[object]):
    """One of these functions, bound to a node. An ordinary bound method would be true in `if self.channel_busy:`."""

    @property
    def __name__(self) -> str:
        return self.func.__name__

    def __bool__(self) -> NoReturn:
        call = f"self.{self.__name__}({', '.join(inspect.signature(self).parameters)})"
        raise ProtocolBug(f"self.{self.__name__} is tested without being called", remedy=f"Write {call}")


READINGS: dict[str, Any] = {
    "position": position,
    **{
        f.__name__: partial(DeviceMethod, f)
        for f in (snr_db, channel_busy, air_time_s, radio_slot_s, channel_name)
    },
}
"""For each name, a function that gives the value of that attribute of a node."""


class _Provided:
    """An attribute that yields to any attribute of the same name that the node has itself."""

    def __init__(self, name: str, read: Callable[[Protocol], Any]) -> None:
        self._name, self._read = name, read

    def __get__(self, node: Any, cls: Any) -> Any:
        # Code that asks `hasattr` or `getattr` is looking for its own attribute.
        caller = sys._getframe(1)
        is_load = dis.opname[caller.f_code.co_code[caller.f_lasti]] in _LOADS
        if node is None or not (is_load or _PROBES.isdisjoint(caller.f_code.co_names)):
            raise AttributeError(
                f"{cls.__name__!r} object has no attribute {self._name!r}", name=self._name, obj=node
            )
        if hasattr(cls, "__getattr__"):
            with suppress(AttributeError):
                return cls.__getattr__(node, self._name)
        return self._read(node)


class _NoSubclassHook:
    """The first base of a generated class, which keeps the author's `__init_subclass__` from being called for it."""

    __slots__ = ()

    def __init_subclass__(cls) -> None:
        """Do nothing."""


class Device:
    """Finds out which of the names a class uses with Ringcast's meaning.

    `readings` are the attributes that Ringcast provides. `hook` is the class's `send_failed`, or None if the class has no
    such hook. `node_class` is the class of the nodes' objects. `warnings` are about a hook that would not be called.
    """

    def __init__(self, cls: type[Protocol], own: OwnCode) -> None:
        self._cls, self._codes = cls, own.codes
        self._helpers = [x for x in own.classes if x not in cls.__mro__]
        self._asks_for_class = any(
            "__class__" in code.co_names or ("type" in code.co_names and "type" in global_names(code))
            for code in self._codes
        )
        self.readings = [name for name in READINGS if self._is_read(name) and not self._is_own(name)]
        self.hook, self.warnings = self._find_hook()
        members: dict[str, Any] = {name: _Provided(name, READINGS[name]) for name in self.readings}
        if self.hook is not None:
            members[HOOK] = _ignore_failure
        self.node_class = cls
        if members:
            names = {"__module__": cls.__module__, "__qualname__": cls.__qualname__, "__doc__": cls.__doc__}
            # The new base comes last, so that `super().send_failed` reaches it. `type` uses the metaclass of `cls`.
            base = type("Device", (), {"__slots__": (), **members})
            self.node_class = type(cls.__name__, (_NoSubclassHook, cls, base), {"__slots__": (), **names})

    def has_setting(self, name: str) -> bool:
        """Whether the class sets `name = True` for Ringcast. Code that mentions the name gives it a meaning of its own."""
        is_mentioned = any(name in code.co_names or name in code.co_consts for code in self._codes)
        return inspect.getattr_static(self._cls, name, None) is True and not is_mentioned

    def _accesses(self, name: str) -> Iterator[tuple[CodeType, int, str]]:
        """Yield for each `x.name` in the author's code: that code, the line if it assigns or else 0, and what x is.

        The last item is "self" in a method of the protocol, "node" for `node` or `self.node`, and otherwise "".
        """
        scopes = tuple(f"{base.__qualname__}." for base in self._cls.__mro__)
        helper_scopes = tuple(f"{x.__qualname__}." for x in self._helpers)
        for code in (code for code in self._codes if name in code.co_names):
            is_method = code.co_qualname.startswith(scopes) and not code.co_qualname.startswith(helper_scopes)
            steps = (step for step in dis.get_instructions(code) if step.opname != "EXTENDED_ARG")
            for load, step in pairwise(steps):
                if step.argval == name and step.opname in (*_LOADS, "STORE_ATTR"):
                    owner = str(_loaded_name(load))
                    is_node = owner == "node" or (owner == "self" and is_method)
                    line = (step.positions and step.positions.lineno) or code.co_firstlineno
                    yield code, line if step.opname == "STORE_ATTR" else 0, owner if is_node else ""

    def _sure_reads(self, name: str) -> list[CodeType]:
        """Return the code that surely reads this attribute of a node.

        Any `x.name` counts, unless other objects have that attribute too, such as the entries of a table of neighbours.
        Then x must be a method's `self`, or be named `node`.
        """
        accesses = list(self._accesses(name))
        is_taken = any(assigns for _, assigns, _ in accesses) or any(
            hasattr(x, name) or name in getattr(x, "__dataclass_fields__", ()) for x in self._helpers
        )
        return [code for code, assigns, owner in accesses if not assigns and (owner or not is_taken)]

    def _is_read(self, name: str) -> bool:
        """Whether the code may read this attribute of a node.

        Any mention of the name counts, because a wrong guess only costs the time to lay out the network. The exception is
        code that asks for the class of an object, and could thus notice the generated subclass.
        """
        if self._asks_for_class:
            return bool(self._sure_reads(name))
        return any(name in code.co_names or name in code.co_consts for code in self._codes)

    def _is_own(self, name: str) -> bool:
        """Whether the class assigns an attribute of this name, or defines it without building on `super()`."""
        accesses = list(self._accesses(name))
        is_defined = any(name in vars(base) for base in self._cls.__mro__)
        is_extended = any(code.co_name == name and "super" in code.co_names for code, *_ in accesses)
        return bool(self.assignment_of(name)) or (is_defined and not is_extended)

    def assignment_of(self, name: str) -> str:
        """Return the first place, as in "flood.py:7", that assigns this attribute of a node; "" if there is none."""
        # A function that catches AttributeError may create the attribute of a node at its first use.
        places = [
            (PurePath(code.co_filename).name, line)
            for code, line, owner in self._accesses(name)
            if line and (owner == "self" or "AttributeError" in code.co_names)
        ]
        return "{}:{}".format(*min(places)) if places else ""

    def _find_hook(self) -> tuple[FunctionType | None, list[str]]:
        """Return the hook or None, and warnings. The hook has the documented arguments, and the class never calls it."""
        method = inspect.getattr_static(self._cls, HOOK, None)
        if not isinstance(method, FunctionType) or hasattr(method, "is_message"):
            return None, []
        parameters = list(inspect.signature(method).parameters)
        fits = [name.strip("_") for name in parameters[2:]] in (["name", "arguments"], ["name", "args"])
        # The method itself may call that of a base class.
        is_called = any(code.co_name != HOOK for code in self._sure_reads(HOOK)) or any(
            HOOK in code.co_consts and "getattr" in code.co_names and code.co_name != HOOK
            for code in self._codes
        )
        if not fits:
            reason = (
                "" if is_called else f"it has other arguments. Write def {HOOK}(self, node, name, arguments)"
            )
        elif is_called:
            reason = "the class calls it itself. Move the shared code into a method with another name"
        elif inspect.isgeneratorfunction(method):
            reason = "it has `yield`. End the method, and continue with self.after(seconds, …)"
        else:
            return method, []
        where = f"{self._cls.__name__}.{HOOK} (line {inspect.unwrap(method).__code__.co_firstlineno})"
        return None, [
            f"Ringcast does not report failed unicasts to {where}, because {reason}"
        ] if reason else []
