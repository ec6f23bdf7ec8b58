"""Finds out which of a device's readings, hooks and settings a protocol's class uses with Ringcast's meaning."""

import inspect
from pathlib import PurePath
from types import FunctionType

from engine.core.author_code.annotations import signature_of
from engine.core.source import string_literals
from engine.plain.own_code import OwnCode
from engine.plain.protocol import Protocol
from engine.plain.readings import HOOK, READINGS, USAGES, Usage


class Device:
    """Reads a class's code once, and records its `Usage`.

    `hook` is the class's `send_failed`, or None if the class has no such hook. `warnings` are about a method that looks
    like the hook, but would not be called.
    """

    def __init__(self, cls: type[Protocol], own: OwnCode) -> None:
        self._cls, self._own = cls, own
        self._strings = {text for code in own.codes for text in string_literals(code)}
        self._mentioned = self._strings.union(*(code.co_names for code in own.codes))
        self.hook, self.warnings = self._find_hook()
        hidden = {name for name in READINGS if self.assignment_of(name)}
        USAGES[cls] = Usage(hidden if self.hook else hidden | {HOOK}, self._strings.intersection(READINGS))

    def has_setting(self, name: str) -> bool:
        """Whether the class sets `name = True` for Ringcast. Code that mentions the name gives it a meaning of its own."""
        return inspect.getattr_static(self._cls, name, None) is True and name not in self._mentioned

    def uses(self, name: str) -> bool:
        """Whether the code mentions a reading that it neither assigns, nor defines without building on `super()`."""
        is_defined = any(name in vars(base) for base in self._cls.__mro__ if base not in Protocol.__mro__)
        is_extended = any(
            x.code.co_name == name and "super" in x.code.co_names for x in self._own.accesses(name)
        )
        return name in self._mentioned and not self.assignment_of(name) and (is_extended or not is_defined)

    def assignment_of(self, name: str) -> str:
        """Return the first place, as in "flood.py:7", that assigns this attribute of a node; "" if there is none."""
        # A function that catches AttributeError may create the attribute of a node at its first use.
        places = [
            (PurePath(x.code.co_filename).name, x.line)
            for x in self._own.accesses(name)
            if x.is_assigned and (x.owner == "self" or "AttributeError" in x.code.co_names)
        ]
        return "{}:{}".format(*min(places)) if places else ""

    def _find_hook(self) -> tuple[FunctionType | None, list[str]]:
        """Return the hook or None, and warnings. The hook has the documented arguments, and the class never calls it."""
        method = inspect.getattr_static(self._cls, HOOK)
        if not isinstance(method, FunctionType) or hasattr(method, "is_message"):
            return None, []
        fits, is_called = _has_arguments_of_hook(method), self._calls_hook()
        if is_called and not fits:  # an ordinary method that happens to have this name
            return None, []
        if not fits:
            reason = f"it has other arguments. Write def {HOOK}(self, node, name, arguments)"
        elif is_called:
            reason = "the class calls it itself. Move the shared code into a method with another name"
        elif inspect.isgeneratorfunction(method):
            reason = "it has `yield`. End the method, and continue with self.after(seconds, …)"
        else:
            return method, []
        where = f"{self._cls.__name__}.{HOOK} (line {inspect.unwrap(method).__code__.co_firstlineno})"
        return None, [f"Ringcast does not report failed unicasts to {where}, because {reason}"]

    def _calls_hook(self) -> bool:
        """Whether code outside `send_failed` uses that method, directly or with `getattr`. The method may call `super`."""
        users = [x.code for x in self._own.reads_of_node(HOOK, ("self", "node"))]
        users += [code for code in self._own.codes if "getattr" in code.co_names and HOOK in code.co_consts]
        return any(code.co_name != HOOK for code in users)


def _has_arguments_of_hook(method: FunctionType) -> bool:
    """Whether the method's arguments after `self` and the node have the documented names."""
    names = [name.strip("_") for name in signature_of(method).parameters]
    return names[2:] in (["name", "arguments"], ["name", "args"])
