"""Finds the string literals that may name the metric in a call of `count` or `observe`.

It reads bytecode, because a class's source may be unavailable. It follows each path from the loading of the method to the
call, and notes which literals have gone into each slot of the stack. At the call, slot k holds argument k.
"""

import dis
from collections.abc import Iterator
from types import CodeType
from typing import NamedTuple

_ONLY_POP = ("JUMP", "POP", "STORE", "NOP", "NOT_TAKEN", "EXTENDED_ARG", "KW_NAMES")
"""Instructions that discard what they remove from the stack, such as a condition."""
_NO_NAME = ("COMPARE", "CONTAINS", "IS_OP", "FORMAT", "BUILD_STRING")
"""Instructions whose result is none of their operands."""


class _Literal(NamedTuple):
    """A string in a slot of the stack. It `is_nested` if the slot's value was computed from it, as in `f("text")`."""

    slot: int
    text: str
    is_nested: bool = False


def names_in_call(code: CodeType, following: list[dis.Instruction]) -> Iterator[str]:
    """Yield the literals in the argument `name`. `following` are the instructions after the loading of the method.

    A literal that is a whole argument counts in any place, because a helper may take the name there.
    """
    index = {step.offset: k for k, step in enumerate(following)}
    paths: list[tuple[int, int, frozenset[_Literal]]] = [(0, 0, frozenset())]
    # Each entry has an instruction, and the depth and literals of the stack before it. The list grows during the loop.
    for k, depth, literals in paths:
        step = following[k]
        if (
            step.opname.startswith(("PRECALL", "CALL"))
            and depth + dis.stack_effect(step.opcode, step.arg) <= 0
        ):
            keywords = _constant(code, following[k - 1])
            slot = 0
            if isinstance(keywords, tuple) and "name" in keywords:
                slot = depth - (step.opname == "CALL_KW") - len(keywords) + keywords.index("name")
            yield from (
                x.text for x in literals if x.slot == slot or not x.is_nested or step.opname.endswith("_EX")
            )
            continue
        ways = [] if step.opname.startswith(("JUMP_FORWARD", "JUMP_BACKWARD")) else [(k + 1, False)]
        ways += [(index[step.argval], True)] if step.opcode in dis.hasjrel and step.argval in index else []
        for then, jumps in ways:
            after = depth + dis.stack_effect(step.opcode, step.arg, jump=jumps)
            path = then, after, frozenset(_after(step, literals, depth, after))
            if after >= 0 and then < len(following) and path not in paths:
                paths.append(path)


def _after(step: dis.Instruction, literals: frozenset[_Literal], before: int, after: int) -> list[_Literal]:
    """Return the literals on the stack after an instruction that changes its depth from `before` to `after`."""
    top = after - 1
    if step.opname == "LOAD_CONST" and isinstance(step.argval, str):
        return [*literals, _Literal(top, step.argval)]
    if after > before or step.opname.startswith(_ONLY_POP):
        return [x for x in literals if x.slot <= top]
    # The result may come from any operand, except the second operand of a binary operation, as in `names["key"]`.
    end = top if step.opname.startswith(_NO_NAME) else after if step.opname.startswith("BINARY") else before
    return [x if x.slot < top else _Literal(top, x.text, is_nested=True) for x in literals if x.slot < end]


def _constant(code: CodeType, step: dis.Instruction) -> object:
    """Return the constant that an instruction refers to, or None. Python 3.11 omits it from the `argval` of KW_NAMES."""
    return code.co_consts[step.arg or 0] if step.opcode in dis.hasconst else None
