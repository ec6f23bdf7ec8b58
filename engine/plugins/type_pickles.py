"""Pickles the objects of Python's type system by value: aliases, type variables, forward references and sentinels.

Python pickles most of them by a name that another process lacks, and a forward reference with all global variables of its
module. Stored sweeps refer to the last three functions of this module by name.
"""

import typing
from annotationlib import Format, ForwardRef, call_evaluate_function
from collections.abc import Callable
from functools import partial
from types import FunctionType
from typing import Any, NewType, NoDefault, ParamSpec, TypeAliasType, TypeVar, TypeVarTuple

from engine.core.newer_types import Sentinel

_STARS = {TypeVar: "", TypeVarTuple: "*", ParamSpec: "**"}
_OPTIONS = ("bound", "covariant", "contravariant", "infer_variance", "default")


class TypePickles:
    """Reduces such objects for one pickler. `is_own` says whether the author has defined an object."""

    def __init__(self, is_own: Callable[[object], bool]) -> None:
        self._is_own = is_own
        self._aliases: dict[object, TypeAliasType] = {}  # by their type parameters

    def reduce(self, value: Any) -> Any:
        """Tell pickle how to rebuild a value, in the format of `__reduce__`. Return None if it is of another kind."""
        kind: Any = type(value)
        if kind is ForwardRef:
            return partial(ForwardRef, module=value.__forward_module__), (
                value.evaluate(format=Format.STRING),
            )
        # The T of `class Box[T]` claims to be from the module `typing`.
        if kind in _STARS and value.__module__ == "typing" and vars(typing).get(value.__name__) is not value:
            return self._type_parameter(value)
        if kind not in (*_STARS, TypeAliasType, NewType, Sentinel) or not self._is_own(value):
            return None
        name, state = value.__name__, (None, {"__module__": value.__module__})
        if kind is NewType:
            return NewType, (name, value.__supertype__), vars(value)
        if kind is Sentinel:
            return partial(kind, repr=repr(value)), (name,), state
        if kind is TypeAliasType:
            return self._alias(value) or (
                partial(kind, type_params=value.__type_params__),
                (name, value.__value__),
                state,
            )
        options = {x: found for x in _OPTIONS if (found := getattr(value, f"__{x}__", None))}
        options |= {"default": value.__default__}
        return partial(kind, **options), (name, *getattr(value, "__constraints__", ())), state

    def _alias(self, alias: TypeAliasType) -> Any:
        """Reduce the result of a `type` statement. Return None for an alias that a call has created."""
        if not isinstance(alias.evaluate_value, FunctionType):
            return None
        self._aliases |= dict.fromkeys(alias.__type_params__, alias)
        statement = _Statement()
        parameters = ", ".join(map(statement.parameter, alias.__type_params__))
        value = statement.place(_evaluated(alias.evaluate_value))
        name = alias.__name__
        return statement.reduced(
            f"type {name}{parameters and f'[{parameters}]'} = {value}", name, str(alias.__module__)
        )

    def _type_parameter(self, parameter: Any) -> Any:
        """Reduce a type variable that is declared in square brackets."""
        if alias := self._aliases.get(parameter):
            return _parameter, (alias, alias.__type_params__.index(parameter))
        statement = _Statement()
        return statement.reduced(
            f"type _[{statement.parameter(parameter)}] = None", "_.__type_params__[0]", "typing"
        )


class _Statement:
    """Builds a `type` statement whose types are items of a list. Python reads them lazily, so they may form cycles."""

    def __init__(self) -> None:
        self._types: list[Any] = []

    def place(self, hint: Any) -> str:
        """Add a type to the list, and return the expression that stands for it."""
        self._types.append(hint)
        return f"_types[{len(self._types) - 1}]"

    def parameter(self, parameter: Any) -> str:
        """Return the declaration of a type parameter, with its bound or constraints and its default."""
        text: str = _STARS[type(parameter)] + parameter.__name__
        if bound := getattr(parameter, "evaluate_bound", None):
            text += f": {self.place(_evaluated(bound))}"
        elif constraints := getattr(parameter, "evaluate_constraints", None):
            found = _evaluated(constraints)  # a single forward reference, unless all of them can be evaluated
            text += f": ({', '.join(map(self.place, found))},)" if type(found) is tuple else ""
        if parameter.has_default() and (default := _evaluated(parameter.evaluate_default)) is not NoDefault:
            text += f" = {self.place(default)}"
        return text

    def reduced(self, source: str, result: str, module: str) -> Any:
        """Tell pickle to execute the statement with an empty list, and to fill that list afterwards."""
        types: list[Any] = []
        return _declared, (source, result, module, types), (types, self._types), None, None, _fill


def _evaluated(evaluate: Any) -> Any:
    """Return a lazily evaluated type, with a `ForwardRef` for a name that only a type checker imports."""
    return call_evaluate_function(evaluate, Format.FORWARDREF)


def _declared(source: str, result: str, module: str, types: list[Any]) -> Any:
    """Execute a `type` statement, and return the value of the expression `result`, when it is unpickled."""
    namespace = {"__name__": module, "_types": types}
    exec(source, namespace)
    return eval(result, namespace)  # noqa: S307 (a pickle can run any code)


def _fill(_: object, lists: tuple[list[Any], list[Any]]) -> None:
    """Give a `type` statement its types, when they are unpickled."""
    lists[0][:] = lists[1]


def _parameter(alias: TypeAliasType, index: int) -> Any:
    return alias.__type_params__[index]
