"""Recognises calls with the arguments of version 1.0.0, which `declarations` converts.

Every declaration is tested, so this module is loaded at each start. The converters are loaded only for an old call.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from engine.core.declare import Message, Param

KINDS = ("int", "float", "choice", "node")


def _is_old_param(args: Sequence[Any], given: Mapping[str, Any]) -> bool:
    """Return whether these arguments of `Param` have the form of version 1.0.0, which included the kind."""
    # The old order is (name, kind, default, title, help), so it has five leading arguments instead of four.
    # The second argument alone does not decide: a choice may have the default "node", and a number then follows the help.
    has_extra_argument = (
        isinstance(args[4], str)
        if len(args) > 4
        else len(args) + len(given.keys() & {"default", "title", "help"}) == 5
    )
    return "kind" in given or (has_extra_argument and args[1] in KINDS)


def _is_old_layer(args: Sequence[Any], given: Mapping[str, Any]) -> bool:
    """Return whether these arguments of `Layer` have the form of version 1.0.0.

    In that version, the judge was a function, and the 8th and 9th positional arguments were the parameters and the gate.
    """
    has_params = len(args) > 7 and any(isinstance(x, Param) for x in args[7])
    has_gate = len(args) > 8 and isinstance(args[8], str)
    return callable(given.get("judge")) or has_params or has_gate


def _is_old_spec(args: Sequence[Any], given: Mapping[str, Any]) -> bool:
    """Return whether these arguments of `ProtocolSpec` have the form of version 1.0.0, whose 5th argument was `state`."""
    return "state" in given or (len(args) > 4 and isinstance(args[4], type))


IS_OLD: dict[str, Callable[[Sequence[Any], Mapping[str, Any]], bool]] = {
    "Param": _is_old_param,
    "Layer": _is_old_layer,
    "ProtocolSpec": _is_old_spec,
    "on_the_ring": lambda args, given: any(isinstance(x, Message) for x in args),
}
