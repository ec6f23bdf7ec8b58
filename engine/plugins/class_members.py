"""Finds errors in the methods and attributes of a protocol's class."""

import ast
import inspect
import re
from collections.abc import Iterator, MutableMapping, MutableSequence, MutableSet
from difflib import get_close_matches
from types import FunctionType
from typing import Any

from engine.core.author_code.annotations import signature_of
from engine.core.declare import Count, Mean
from engine.core.newer_types import DICTIONARIES
from engine.core.profile import Profile
from engine.core.promises import Promises
from engine.core.source import global_names
from engine.plain.own_code import OwnCode
from engine.plain.parameters import SETTINGS, is_set_of_nodes
from engine.plain.protocol import GIVEN, HOOKS, Protocol
from engine.plugins.class_source import assigned_attributes, statements_of

_ARGUMENTS = {
    "__init__": "self",
    "start": "self",
    "corrupt": "self",
    "publish": "self, p",
    "subscribe": "self, channel",
    "unsubscribe": "self, channel",
    "neighbour_up": "self, node",
    "neighbour_down": "self, node",
}
_SETTINGS: dict[str, tuple[Any, str]] = {
    "name": (str, '"my-flood"'),
    "title": (str, '"My flood"'),
    "stabilises": (bool, "True"),
    "promises": (Promises | None, 'Promises({Promise.BURST: "the reason"})'),
    "profile": (Profile | None, 'Profile(full_name="My flood")'),
    "metrics": (dict, '{"retries": Count("retries"), "queue": Mean("queue length", unit="packets")}'),
}
"""The type and an example of each setting."""
_HOOK_MEANT = {"init": "start", "setup": "start", "initialize": "start", "initialise": "start"}
Mistake = tuple[str, str, str]
"""The name of a class attribute, the problem and the remedy."""


def is_message(member: object) -> bool:
    """Whether it is a method with `@message`."""
    return isinstance(member, FunctionType) and vars(member).get("is_message", False)


def mistakes_in(cls: type, own: dict[str, Any]) -> Iterator[Mistake]:
    """Yield (attribute, problem, remedy) for each error in `own`, the members that are not inherited from `Protocol`."""
    for name, member in own.items():
        if name in GIVEN or (name in HOOKS and is_message(member)):
            yield name, f"Ringcast already uses the name {name}", f"Choose another name, such as my_{name}"
        if isinstance(member, FunctionType):
            yield from _of_method(cls, name, member)
        elif name in HOOKS:
            yield name, f"{name} is not a plain method", f"Write def {name}({_ARGUMENTS[name]})"
        if name in _SETTINGS and not _is_setting(name, member):
            remedy = f"Write {name} = {_SETTINGS[name][1]}, or choose another name"
            yield name, f"Ringcast reads {name} as a setting of the protocol, but it has another type", remedy
        # An empty container is there to be filled. `engine.plugins.determinism` finds the changes of other containers.
        is_empty = isinstance(member, MutableSet | MutableMapping | MutableSequence) and not member
        is_data = not (name.isupper() or name in SETTINGS or name.startswith("__"))
        is_shared = is_empty and is_data and not is_set_of_nodes(cls, name)
        if is_shared and name not in assigned_attributes(OwnCode(cls).functions):
            remedy = f"Create it in `start` as self.{name}, which gives each node its own"
            yield name, f"{name} is shared by all nodes and all runs", remedy
    if "publish" not in own:
        yield (
            "",
            f"{cls.__name__} has no method publish",
            "Add def publish(self, p), and send p to other nodes there",
        )


def _is_setting(name: str, value: Any) -> bool:
    """Whether the value has the type that the setting `name` requires."""
    if name == "metrics" and isinstance(value, DICTIONARIES):
        return all(isinstance(key, str) and isinstance(x, Count | Mean) for key, x in value.items())
    return isinstance(value, _SETTINGS[name][0])


def _of_method(cls: type[Any], name: str, method: FunctionType) -> Iterator[Mistake]:
    """Yield the errors in one method, such as wrong arguments, `yield` or `await`, or the misspelt name of a hook."""
    parameters = list(signature_of(method).parameters.values())
    waits = inspect.isgeneratorfunction(method) or inspect.iscoroutinefunction(method)
    if waits and (name in HOOKS or is_message(method) or inspect.iscoroutinefunction(method)):
        yield (
            name,
            f"{name} cannot wait with yield or await",
            "End the method, and continue with self.after(seconds, …)",
        )
    # A method that reads `self` as a global variable has no such parameter.
    if "self" in global_names(method.__code__):
        parameter_list = ", ".join(["self", *(p.name for p in parameters)])
        yield (
            name,
            f"{name} lacks the argument self",
            f"Write def {name}({_ARGUMENTS.get(name, parameter_list)})",
        )
    if is_message(method):
        # The parameter after `self` must be the sender, so it cannot be a publication.
        second = parameters[1] if len(parameters) > 1 else None
        if second is None or second.kind is second.KEYWORD_ONLY or "Publication" in str(second.annotation):
            parameter_list = "".join(f", {p.name}" for p in parameters[1:])
            yield (
                name,
                f"the message {name} has no argument for its sender",
                f"Write def {name}(self, sender{parameter_list})",
            )
        if any(p.kind in (p.VAR_POSITIONAL, p.VAR_KEYWORD) for p in parameters):
            yield (
                name,
                f"the message {name} has a * among its arguments",
                "Name each argument, or send a list",
            )
    elif name in _ARGUMENTS:
        if not _fits(method, name):
            yield name, f"{name} has the wrong arguments", f"Write def {name}({_ARGUMENTS[name]})"
    elif not name.startswith("_"):
        # A method such as `on_start` is a misspelt hook if it fits an undefined hook, and nothing calls it.
        bare_name = re.sub(r"^(on|handle)_?", "", name.lower())
        similar_hooks = get_close_matches(_HOOK_MEANT.get(bare_name, bare_name), HOOKS, 1, 0.85)
        if (
            similar_hooks
            and _fits(method, similar_hooks[0])
            and not any(isinstance(x, ast.Return) and x.value for x in ast.walk(statements_of(method)))
            and getattr(cls, similar_hooks[0], None) is getattr(Protocol, similar_hooks[0], None)
            and not OwnCode(cls).reads(name)
        ):
            yield name, f"{name} is never called", f"The name of that hook is {similar_hooks[0]}"


def _fits(method: FunctionType, hook: str) -> bool:
    """Whether the method accepts the arguments with which this hook is called."""
    try:
        signature_of(method).bind(*_ARGUMENTS[hook].split(", "))
    except TypeError:
        return False
    return True
