"""Describes what a timer is going to call, in the words of the protocol's code."""

from collections.abc import Mapping, Sequence

from engine.core.author_code.nodes import Call
from engine.plain.protocol import Protocol, Recipients, Timer, WithKeywords


def call_of(timer: Timer, arguments_of_message: Mapping[str, Sequence[str]]) -> Call:
    """Return the function and the named arguments that a timer is going to call, for display.

    `arguments_of_message` maps the name of each `@message` method to the names of its arguments.
    """
    function, node = timer._function, timer._node
    values, keywords = timer._arguments, {}
    if isinstance(function, WithKeywords):
        values, keywords = (*function.args, *values), function.keywords
        function = function.func
    name, owner = getattr(function, "__name__", type(function).__name__), getattr(function, "__self__", None)
    code = getattr(function, "__code__", None)
    # Read the parameter names from the function's code. A bound method has an `owner`, and its `self` is skipped.
    names: Sequence[str] = () if code is None else code.co_varnames[owner is not None : code.co_argcount]
    if isinstance(owner, Recipients):
        names = arguments_of_message.get(name, ())
        name = f"self.all.{name}" if owner._to is None else f"self.to({owner._to}).{name}"
    elif isinstance(owner, Protocol):
        name = f"self.{name}"
    elif owner is not None:
        # The method belongs to another object, as in `self.seen.clear`. Find the node's attribute that holds the object.
        attribute = next((key for key, value in vars(node).items() if value is owner), None)
        name = name if attribute is None else f"self.{attribute}.{name}"
    arguments = {names[k] if k < len(names) else f"argument {k + 1}": x for k, x in enumerate(values)}
    return Call(timer._fire.timer, name.strip("<>"), arguments | keywords, timer._period_s, tuple(keywords))
