"""Resolves the names in a function to the values that outlive a call: globals, closures and default arguments."""

import ast
import inspect
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, MutableSet
from contextlib import suppress
from types import FunctionType, MethodType, ModuleType
from typing import Any, TypeAlias

from engine.core.author_code.annotations import signature_of
from engine.core.source import resolve_imports
from engine.plugins.parts import is_foreign

Shared: TypeAlias = dict[str, Any]
"""Values that all nodes share, by name."""


def is_container(value: Any) -> bool:
    """Whether the value is a mutable container."""
    return isinstance(value, MutableSet) or hasattr(type(value), "__setitem__")


class Scope:
    """Resolves the expressions in `tree`, the source of function f, to values that all nodes share.

    `given` has the shared values that the caller passes. `owner` is the class if f is a method. `assigned` names the
    attributes that an object may have for itself.
    """

    def __init__(
        self,
        f: FunctionType,
        tree: ast.AST,
        given: Shared,
        owner: type | None = None,
        assigned: Collection[str] = (),
    ) -> None:
        """Collect the names in f that refer to shared values: globals, closures, defaults, `given`, and their aliases."""
        self._owner, self._assigned = owner, assigned
        self._nodes = nodes = list(ast.walk(tree))
        # Count how often each name is bound in the function. An operator such as `+=` keeps the object, and does not count.
        in_place = {node.target for node in nodes if isinstance(node, ast.AugAssign)}
        written = (x for x in nodes if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store))
        bindings = Counter(x.id for x in written if x not in in_place)
        bindings.update(x.arg for x in nodes if isinstance(x, ast.arg))
        bindings.update(x.name for x in nodes if isinstance(x, ast.MatchAs) and x.name)
        resolve_imports(f)
        # Globals and closure variables are shared, unless a local variable hides them.
        self._values = {name: value for name, value in f.__globals__.items() if name not in bindings}
        for name, cell in zip(f.__code__.co_freevars, f.__closure__ or (), strict=True):
            with suppress(ValueError):  # an empty cell
                self._values[name] = None if name in bindings else cell.cell_contents
        # So are default arguments, the values in `given`, and the class that a class method receives.
        parameters = signature_of(f, follow_wrapped=False).parameters.values()
        passed = {p.name: p.default for p in parameters if p.default is not p.empty} | given
        if owner is not None and isinstance(inspect.getattr_static(owner, f.__name__, None), classmethod):
            passed |= {} if f.__name__.startswith("__") else dict.fromkeys(f.__code__.co_varnames[:1], owner)
        # A name that is bound twice may hold a copy.
        self._values |= {name: value for name, value in passed.items() if bindings[name] == 1}
        # A variable that is assigned only once is an alias of its value.
        for node in nodes:
            match node:
                case ast.Assign(targets=[ast.Name(id=name)], value=value) if bindings[name] == 1:
                    self._values[name] = self.value_of(value)

    def value_of(self, node: ast.AST) -> Any:
        """Return the shared value that an expression refers to, or None if there is none or the source does not tell."""
        match node:
            case ast.Name(id=name):
                return self._values.get(name)
            case ast.Call(ast.Name("type"), [ast.Name("self")]) | ast.Attribute(
                ast.Name("self"), "__class__"
            ) if self._owner:
                return self._owner
            case ast.Attribute(ast.Name("self"), name) if self._owner and self._values.get("self") is None:
                # `self.name` is shared only if it is a class attribute that no method assigns.
                value = None if name in self._assigned else inspect.getattr_static(self._owner, name, None)
                if isinstance(value, FunctionType):
                    return MethodType(value, object())  # the object itself is not shared
                # The value of a property or another descriptor cannot be known without running it.
                return None if hasattr(value, "__get__") else value
            case ast.Attribute(value=inner, attr=name) if (owner := self.value_of(inner)) is not None:
                if isinstance(owner, ModuleType | type | FunctionType):
                    return getattr(owner, name, None)
                value = inspect.getattr_static(owner, name, None)  # runs no property
                if inspect.ismemberdescriptor(value) or isinstance(owner, tuple):
                    return getattr(owner, name, None)
                return MethodType(value, owner) if isinstance(value, FunctionType) else value
            case ast.Subscript(value=inner, slice=index) if not isinstance(index, ast.Slice):
                # The index is not known, so one entry represents all entries.
                return _entry_of(self.value_of(inner))
        return None

    def calls(self) -> Iterator[tuple[FunctionType, Shared]]:
        """Yield each function or method that this function calls, with the shared values that the call passes."""
        for node in self._nodes:
            if isinstance(node, ast.Call):
                callee, positional_values = self.value_of(node.func), list(map(self.value_of, node.args))
                # A bound method receives its object as the first argument.
                if isinstance(callee, MethodType):
                    positional_values, callee = [callee.__self__, *positional_values], callee.__func__
                if isinstance(callee, FunctionType):
                    arguments_by_name = dict(
                        zip(
                            callee.__code__.co_varnames[: callee.__code__.co_argcount],
                            positional_values,
                            strict=False,
                        )
                    )
                    arguments_by_name |= {x.arg: self.value_of(x.value) for x in node.keywords if x.arg}
                    yield callee, {name: x for name, x in arguments_by_name.items() if _can_change(x)}


def _can_change(value: Any) -> bool:
    """Whether the value is a mutable container, or an object, class or function of the plug-in."""
    kind = value if isinstance(value, type | FunctionType) else type(value)
    return is_container(value) or is_foreign(kind)


def _entry_of(table: Any) -> Any:
    """Return the first mutable entry of a container, which represents all its entries; None if there is none."""
    entries = (
        table.values() if isinstance(table, Mapping) else table if isinstance(table, list | tuple) else ()
    )
    return next(filter(_can_change, entries), None)
