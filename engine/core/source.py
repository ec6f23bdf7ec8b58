"""Reads bytecode for the loader of plug-ins: the names, attributes and modules that a function uses.

Instructions change with each version of Python, so the rest of the loader sees only the records of this module.
"""

import dis
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import pairwise, takewhile
from types import CodeType, FunctionType, ModuleType
from typing import Any, NamedTuple

from engine.core.newer_types import LazyImport

_GLOBAL_READS = ("LOAD_GLOBAL", "LOAD_NAME")
_ATTRIBUTE_READS = ("LOAD_ATTR", "LOAD_SUPER_ATTR")
_NO_RESULT = ("POP_", "JUMP", "NOP", "NOT_TAKEN", "STORE_", "END_", "TO_BOOL")
_COMPUTING = ("BINARY_OP", "COMPARE", "CONTAINS", "FORMAT", "BUILD_STRING")
_Stack = tuple[tuple[str, ...], ...]
"""For each value on Python's stack, the string literals that it may be."""


class Access(NamedTuple):
    """An expression `owner.name`. `owner` is the variable or attribute before the dot, or "" for anything else."""

    code: CodeType
    line: int
    owner: str
    is_assigned: bool
    is_called: bool


class _GlobalRead(NamedTuple):
    """A global variable and the attributes that follow it, as in `parts.costs.LIMIT`."""

    name: str
    attributes: tuple[str, ...]


class Import(NamedTuple):
    """An import statement, with the names after `from … import`, and the number of dots before the module."""

    module: str
    names: Sequence[str] | None
    level: int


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
    return {x.name for x in references(code) if isinstance(x, _GlobalRead)}


def resolve_imports(f: FunctionType) -> None:
    """Execute the lazy imports whose names a function reads. Until then, a namespace has a proxy in place of the value."""
    namespace = f.__globals__
    if not any(isinstance(namespace.get(name), LazyImport | ModuleType) for name in names(f.__code__)):
        return  # most functions need no disassembly
    for read in references(f.__code__):
        if isinstance(read, _GlobalRead):
            value = _resolved(namespace, read.name)
            for name in read.attributes:
                value = attribute_of(value, name) if isinstance(value, ModuleType) else None


def attribute_of(module: ModuleType, name: str) -> Any:
    """Return a variable of a module, or None. A lazy import of it is executed, as in `lazy import package.name`."""
    if name not in vars(module) and f"{module.__name__}.{name}" in getattr(sys, "lazy_modules", ()):
        with suppress(ImportError):
            getattr(module, name, None)
    return _resolved(vars(module), name)


def _resolved(namespace: dict[str, Any], name: str) -> Any:
    """Return a variable or None, after replacing the proxy of a lazy import by its value."""
    if isinstance(value := namespace.get(name), LazyImport):
        with suppress(ImportError):  # the code may expect this, and otherwise fails when it runs
            value = namespace[name] = value.resolve()
    return value


def columns(code: CodeType) -> set[tuple[int | None, int]]:
    """Return the column ranges of a code object's instructions, which tell lambdas in the same line apart."""
    return {(begin, end) for _, _, begin, end in code.co_positions() if end}


def reachable(functions: Iterable[Callable[..., Any]]) -> list[FunctionType]:
    """Return these functions and all functions that they reach through global names, without duplicates."""
    found: dict[int, FunctionType] = {}
    ahead = list(functions)
    while ahead:
        f = ahead.pop()
        if isinstance(f, FunctionType) and id(f) not in found:
            found[id(f)] = f
            resolve_imports(f)
            ahead += [f.__globals__[name] for name in sorted(names(f.__code__)) if name in f.__globals__]
    return list(found.values())


def names_read(function: Callable[..., Any]) -> set[str]:
    """All names that this function reads, or one that it calls."""
    return set[str]().union(*(names(f.__code__) for f in reachable([function])))


def _steps(code: CodeType) -> list[dis.Instruction]:
    """Return the instructions of this code alone, without those that only extend the next instruction's argument."""
    return [step for step in dis.get_instructions(code) if step.opname != "EXTENDED_ARG"]


@lru_cache(maxsize=1024)
def references(code: CodeType) -> Sequence[_GlobalRead | Import]:
    """Return the reads of global variables and the imports in this code and its nested code, in their order."""
    found: list[_GlobalRead | Import] = []
    for steps in map(_steps, nested_codes(code)):
        for k, step in enumerate(steps):
            if step.opname in _GLOBAL_READS:
                following = takewhile(lambda x: x.opname in _ATTRIBUTE_READS, steps[k + 1 :])
                found.append(_GlobalRead(step.argval, tuple(x.argval for x in following)))
            elif step.opname == "IMPORT_NAME":
                # The two instructions before it load the number of dots and the names.
                found.append(Import(step.argval, steps[k - 1].argval, steps[k - 2].argval))
    return found


def attribute_accesses(code: CodeType, name: str) -> Iterator[Access]:
    """Yield each read and each assignment of an attribute with this name, in this code alone."""
    for load, step in pairwise(_steps(code) if name in code.co_names else ()):
        if step.argval == name and step.opname in (*_ATTRIBUTE_READS, "STORE_ATTR"):
            line = (step.positions and step.positions.lineno) or code.co_firstlineno
            is_called = "NULL|self" in step.argrepr  # `dis` shows the load of a method in this way
            yield Access(code, line, _owner(load), step.opname == "STORE_ATTR", is_called)


def _owner(load: dis.Instruction) -> str:
    """Return the variable or attribute that an instruction loads. If it loads two variables, return the last."""
    loaded = load.argval[-1] if isinstance(load.argval, tuple) and load.argval else load.argval
    return loaded if isinstance(loaded, str) else ""


def string_literals(code: CodeType) -> set[str]:
    """Return the string literals of this code alone, also those in tuples, such as the attributes of a `case`."""
    groups = (x if isinstance(x, tuple | frozenset) else [x] for x in code.co_consts)
    return {x for group in groups for x in group if isinstance(x, str)}


def first_arguments(code: CodeType, owners: Sequence[str], method: str, keyword: str) -> set[str]:
    """Return the string literals that this code alone passes to `owner.method` for its first parameter, `keyword`."""
    steps = _steps(code) if method in code.co_names else []
    return {
        text
        for k, step in enumerate(steps)
        if step.opname in _ATTRIBUTE_READS and step.argval == method and _owner(steps[k - 1]) in owners
        for arguments, keywords in _calls(steps, k + 1)
        if len(arguments) >= len(keywords)  # in `f(n=self.count)`, the attribute itself has a keyword
        for text in arguments[keywords.index(keyword) - len(keywords) if keyword in keywords else 0]
    }


def _calls(steps: list[dis.Instruction], start: int) -> Iterator[tuple[_Stack, Sequence[str]]]:
    """Yield the arguments and keywords of the call whose arguments begin at `start`, for each path through them.

    This follows the stack, because the columns of the source may be missing, as under `-X no_debug_ranges`.
    """
    # A call with `*` puts a placeholder between the method and its arguments.
    paths: list[tuple[int, _Stack]] = [(start + (steps[start].opname == "PUSH_NULL"), ())]
    for k, stack in paths:  # the list grows while the loop runs
        step = steps[k]
        if len(stack) + _effect(step, jump=False) <= 0 and "CALL" in step.opname:
            if stack:
                # The last value of a call with keywords is the tuple of these keywords.
                yield (stack[:-1], steps[k - 1].argval) if step.opname == "CALL_KW" else (stack, ())
            continue
        for following, jump in _successors(steps, k):
            depth = len(stack) + _effect(step, jump=jump)
            if depth >= 0 and (path := (following, _after(step, stack, depth))) not in paths:
                paths.append(path)


def _effect(step: dis.Instruction, *, jump: bool) -> int:
    return dis.stack_effect(step.opcode, step.arg, jump=jump)


def _successors(steps: list[dis.Instruction], k: int) -> Iterator[tuple[int, bool]]:
    """Yield the index of each instruction that can follow instruction k, and whether a jump leads there."""
    step = steps[k]
    if step.opcode in dis.hasjrel:
        yield next(i for i, target in enumerate(steps) if target.offset >= step.argval), True
    is_final = step.opname.startswith(("JUMP_FORWARD", "JUMP_BACKWARD", "RETURN", "RAISE", "RERAISE"))
    if not is_final:
        yield k + 1, False


def _after(step: dis.Instruction, stack: _Stack, depth: int) -> _Stack:
    """Return the stack after an instruction that leaves `depth` values on it."""
    if depth > len(stack):
        literal = (step.argval,) if step.opname == "LOAD_CONST" and isinstance(step.argval, str) else ()
        return (*stack, *[literal] * (depth - len(stack)))
    if depth == 0 or step.opname.startswith(_NO_RESULT):
        return stack[:depth]
    if step.argrepr == "[]":  # the key is not the result
        return stack[:depth]
    # A call or a container may pass on any of its values, as `NAMES.get(kind, "other")` does.
    passed_on = () if step.opname.startswith(_COMPUTING) else sorted(set().union(*stack[depth - 1 :]))
    return (*stack[: depth - 1], tuple(passed_on))


def is_same(a: CodeType, b: CodeType) -> bool:
    """Whether two code objects have the same names, constants and operators. In a notebook, other details may differ."""

    def content(code: CodeType) -> list[Any]:
        constants = [x for x in code.co_consts if not isinstance(x, CodeType)]
        # Small numbers, and constants such as True and None, are arguments of instructions too.
        operators = [step.arg for step in _steps(code) if step.opname.endswith(("_OP", "_INT", "_CONSTANT"))]
        return [code.co_names, code.co_varnames, constants, operators]

    return list(map(content, nested_codes(a))) == list(map(content, nested_codes(b)))
