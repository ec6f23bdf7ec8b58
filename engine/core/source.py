"""Inspects bytecode to find the names that a function reads and the functions that it calls."""

import dis
from collections.abc import Callable, Iterable, Iterator
from types import CodeType, FunctionType
from typing import Any


def nested_codes(code: CodeType) -> Iterator[CodeType]:
    """This code, and all code that is defined in it."""
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from nested_codes(constant)


def names(code: CodeType) -> set[str]:
    """All global names and attributes that this code reads."""
    return {name for nested in nested_codes(code) for name in nested.co_names}


def global_names(code: CodeType) -> set[str]:
    """Return the global names that this code reads. Attribute names are left out: a notebook may have such variables."""
    steps = (step for nested in nested_codes(code) for step in dis.get_instructions(nested))
    return {step.argval for step in steps if step.opname in ("LOAD_GLOBAL", "LOAD_NAME")}


def reachable(functions: Iterable[Callable[..., Any]]) -> list[FunctionType]:
    """Return these functions and all functions that they reach through global names, without duplicates."""
    found: dict[int, FunctionType] = {}
    ahead = list(functions)
    while ahead:
        f = ahead.pop()
        if isinstance(f, FunctionType) and id(f) not in found:
            found[id(f)] = f
            ahead += [f.__globals__[name] for name in sorted(names(f.__code__)) if name in f.__globals__]
    return list(found.values())


def names_read(function: Callable[..., Any]) -> set[str]:
    """All names that this function reads, or one that it calls."""
    return set[str]().union(*(names(f.__code__) for f in reachable([function])))
