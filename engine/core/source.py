"""Inspects bytecode to find the names that a function reads and the functions that it calls."""

import dis
from collections.abc import Callable, Iterable
from types import CodeType, FunctionType
from typing import Any


def names(code: CodeType) -> set[str]:
    """All global names and attributes that this code reads."""
    inner = [c for c in code.co_consts if isinstance(c, CodeType)]
    return set(code.co_names).union(*map(names, inner))


def global_names(code: CodeType) -> set[str]:
    """Return the global names that this code reads. Attribute names are left out: a notebook may have such variables."""
    inner = [c for c in code.co_consts if isinstance(c, CodeType)]
    own = {step.argval for step in dis.get_instructions(code) if step.opname in ("LOAD_GLOBAL", "LOAD_NAME")}
    return own.union(*map(global_names, inner))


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
