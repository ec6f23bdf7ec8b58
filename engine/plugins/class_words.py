"""Explains Python's commonest errors in a student's words, for protocols in ordinary Python."""

import ast
import builtins
import re
from collections.abc import Iterator
from json import JSONDecodeError
from traceback import walk_tb
from types import FunctionType, MethodType, TracebackType
from typing import Any

from engine.core.author_code.annotations import signature_of
from engine.core.contents import NodeObjects
from engine.core.errors import ProtocolBug
from engine.documents.wording import listed, nearest
from engine.plain.layer import Objects
from engine.plain.protocol import GIVEN, Protocol, Recipients, Timer
from engine.plain.readings import READINGS, DeviceMethod
from engine.plain.values import NodeId, Publication
from engine.plugins.class_source import assigned_attributes
from engine.plugins.error_explanations import (
    WRONG_CALL,
    Words,
    explain_error,
    failed_expression,
    public,
    value_again,
    words_for,
)

_SEND = "Send to one neighbour with self.to(node).NAME(…), and to all with self.all.NAME(…). NAME is a method with @message"
_EXPECTED = {
    name: remedy
    for names, remedy in {
        "neighbors neighbours peers": "Write self.neighbours",
        "time clock now": "Write self.now, the simulated time in seconds",
        "random rng rand": "Write self.random, as in self.random.uniform(0, 1)",
        "node_id node address name me": "This node is self.id",
        "send send_to unicast broadcast net": _SEND,
        "set_timer schedule sleep wait call_later": "Write self.after(seconds, function, *arguments)",
        "is_subscribed subscribed": "Write `p.channel in self.subscriptions`. self.deliver(p) tests this itself",
        "sender": "Only a method with @message has a sender, as its second argument",
        "nodes network": "A node knows only self.neighbours, and what messages tell it",
    }.items()
    for name in names.split()
}
"""Names that other simulators have, and what to write here."""
_OF_PUBLICATION = dict.fromkeys(("source", "src", "origin", "sender"), "publisher") | {"topic": "channel"}
_MORE_DATA = "Send other data as a further argument of the message"
_SHOWS = "print(…) before this line shows the values"
_TYPES = (
    (r"can only concatenate str|'int' and 'str'|'NodeId' and 'str'", "this mixes a string and a number or a node",
     'Use an f-string, as in f"node {self.id}"'),
    (r"'Recipients' object", "this uses self.all or self.to(…) without a message",
     f"{_SEND}. The set of neighbours is self.neighbours"),
    (r"unhashable type", "this value cannot be in a set or be the key of a dictionary",
     "Use a number such as p.id, a tuple, a frozenset, or a class with @dataclass(frozen=True)"),
    (r"'set' object is not subscriptable", "a set has no index", "Loop over it, or write sorted(…)[0]"),
    (r"'set' and '(list|tuple|NodeId|int|NoneType)'", "this combines a set with something else",
     "Put the other value in braces, as in self.neighbours - {sender}"),
    (r"'Publication' object", "this uses a publication as a container", "Write p.id, p.channel or p.publisher"),
    (r"'NoneType'", "this uses None as a value", "Test for None first"),
    (r"'(function|method|DeviceMethod)'", "this uses a function without calling it",
     f"Add its arguments in parentheses. A variable needs a name other than {', '.join(GIVEN)} and your methods"),
)  # fmt: skip
_REMEDIES: tuple[tuple[type[BaseException] | tuple[type[BaseException], ...], str], ...] = (
    ((SyntaxError, ModuleNotFoundError, NameError), ""),
    (ImportError, "Import only names that the module has, as in `from ringcast import Protocol, Publication, message`"),
    (SystemExit, "A method ends with `return`. Put other code below `if __name__ == '__main__':`"),
    (EOFError, "Take input from a parameter, which is a class attribute such as `limit: int = 3`"),
    (ProtocolBug, "Change this line; docs/your-own-protocol.md says what methods may do"),
    (JSONDecodeError, "Correct the JSON file or text that this line reads"),
    (FileNotFoundError, 'Check the path. A file beside the plug-in is Path(__file__).with_name("NAME")'),
    ((KeyError, IndexError, ValueError, StopIteration),
     "Test first whether the entry exists. A container may be empty, as self.neighbours is during the first seconds"),
    (ZeroDivisionError, "Test for 0 first, or divide by max(1, x)"),
    ((TypeError, AttributeError), f"Check the types of the values; {_SHOWS}"),
    (BaseException, f"Handle this case, because an exception stops the whole run; {_SHOWS}"),
)  # fmt: skip


def usual_remedy(error: BaseException) -> str:
    """The remedy for any error of this type; empty if it is the same as for a declared protocol."""
    return next(text for kind, text in _REMEDIES if isinstance(error, kind))


def timer_in(error: BaseException) -> Timer | None:
    """The timer that was expiring when the error arose."""
    return next((x for x in _variables(error) if isinstance(x, Timer)), None)


def _variables(error: BaseException) -> Iterator[Any]:
    """Yield the local variables of the traceback's frames that belong to `engine.plain`."""
    for frame, _ in walk_tb(error.__traceback__):
        if str(frame.f_globals.get("__name__")).startswith("engine.plain."):
            yield from frame.f_locals.values()


def in_class_words(error: BaseException, at: TracebackType | None, objects: NodeObjects | None) -> Words:
    """Return a plain explanation and a remedy for an error in a protocol's class; both are empty if none is known.

    `at` is the innermost call in the author's code. `objects` is None while the file loads.
    """
    try:
        if isinstance(error, SyntaxError | ImportError | ZeroDivisionError):
            return explain_error(error, at)
        if isinstance(error, ProtocolBug):
            return _without_sender(error, objects)
        return _of_timer(error) if at is None else _at_run_time(error, at, objects)
    except Exception:  # the author's objects may raise when they are looked at
        return Words()


def _without_sender(error: ProtocolBug, objects: NodeObjects | None) -> Words:
    """Explain a send with too many arguments if the method seems to lack `sender`, as in `def flood(self, p)`."""
    if objects is not None and (
        send_error := re.match(r"the message (\w+) cannot be sent: too many", str(error))
    ):
        _, *parameters = signature_of(getattr(objects.cls, send_error[1])).parameters
        # The parameter after `self` may well be the sender if its name suggests that.
        if not re.search("send|^_|^src|^source|^from|^peer|^neighbo", parameters[0]):
            corrected_header = f"def {send_error[1]}(self, sender, {', '.join(parameters)})"
            return Words(
                remedy=f"The second argument of a message's method is always the sender. Write {corrected_header}"
            )
    return Words()


def _of_timer(error: BaseException) -> Words:
    """Explain the TypeError of a timer whose arguments do not fit its function."""
    timer = timer_in(error)
    if (
        timer is None
        or not isinstance(error, TypeError)
        or not WRONG_CALL.match(str(error).replace("<", "").replace(">", ""))
    ):
        return Words()
    function, count = timer._function, len(timer._arguments)
    if missing_self := _lacks_self(function):
        return missing_self
    name, names = function.__name__, list(signature_of(function).parameters)
    function_text = (
        f"self.{name}" if isinstance(function, MethodType) else name.replace("<lambda>", "function")
    )
    example = f"self.{'after' if timer._period_s is None else 'every'}({', '.join(['seconds', function_text, *names])})"
    problem = f"the timer calls {name}({', '.join(names)}) with {count} argument{'s' * (count != 1)}"
    return Words(problem, f"Pass the function and then each of its arguments: {example}")


def _lacks_self(function: Any) -> Words | None:
    """Return the explanation for a method of the protocol whose first argument is not `self`; else None."""
    if isinstance(function, MethodType) and isinstance(function.__self__, Protocol):
        name, names = function.__name__, list(signature_of(function.__func__).parameters)
        if names[:1] != ["self"]:
            return Words(
                f"{name} lacks the argument self", f"Write def {name}({', '.join(['self', *names])})"
            )
    return None


def _at_run_time(error: BaseException, at: TracebackType, objects: NodeObjects | None) -> Words:
    """Explain an exception that a method has raised, by its type. `at` is the innermost call in the author's code."""
    text, expression = str(error), failed_expression(at)
    # An assignment to a field of a publication fails in its `__setattr__`, one frame below the author's line.
    setattr_frame = at.tb_next and at.tb_next.tb_frame.f_code.co_name == "__setattr__" and at.tb_next.tb_frame
    if setattr_frame and isinstance(setattr_frame.f_locals.get("self"), Publication):
        return Words("a publication cannot be changed", _MORE_DATA)
    match error:
        case NameError():
            return _name(error, at, objects)
        case AttributeError(name=str(name), obj=Protocol()) if (
            name in READINGS
            and isinstance(objects, Objects)
            and (place := objects.device.assignment_of(name))
        ):
            return _hidden(name, place)
        case AttributeError() if error.name:
            owner = ast.unparse(expression.value) if isinstance(expression, ast.Attribute) else "this value"
            return _attribute(owner, error.obj, error.name, objects)
        case KeyError():
            return Words(
                f"there is no entry {text}", "Test first with `if key in …`, or use get(key) or discard(key)"
            )
        case IndexError() if isinstance(expression, ast.Subscript):
            return explain_error(error, at)
        case RuntimeError() if "during iteration" in text:
            return Words(
                "this loop changes what it iterates over", "Iterate over a copy: `for key in list(…)`"
            )
        case RecursionError():
            remedy = "Add a condition that ends the calls. To send a message, write self.all.NAME(…). To repeat a method "
            remedy += "later, pass it without parentheses: self.after(1.0, self.tick)"
            return Words("this call repeats itself, and never returns", remedy)
        case TypeError():
            return (isinstance(expression, ast.Call) and _call(text, expression, at)) or _type(text)
    return Words()


def _type(text: str) -> Words:
    """Return the plain explanation and remedy for a TypeError with the message `text`; empty if none is known."""
    if text.startswith("message() missing"):
        return Words("@message takes no parentheses", "Write @message on the line above the method")
    return words_for(_TYPES, text) or Words()


def _name(error: NameError, at: TracebackType, objects: NodeObjects | None) -> Words:
    """Explain a NameError, and suggest the import, the `self.` or the spelling that was probably meant."""
    name, frame = re.findall(r"'(\w+)'", str(error))[0], at.tb_frame
    known = [*frame.f_code.co_varnames, *frame.f_globals, *vars(builtins)]
    if isinstance(error, UnboundLocalError):
        remedy = f"Assign it before this line. To keep it between calls, create self.{name} in `start` and use that"
        return Words(f"{name} has no value yet", remedy)
    if name in ("Protocol", "Publication", "NodeId", "Timer", "message"):
        remedy = f"Write `from ringcast import {name}`"
    elif name == "self":
        remedy = "Only a method has self, as its first argument. Create a node's state in `def start(self):`"
    elif hasattr(frame.f_locals.get("self"), name):
        remedy = f"Write self.{name}"
    elif objects is not None and name in objects.cls.start.__code__.co_varnames:  # type: ignore[attr-defined]
        remedy = f"A variable of `start` ends with that method. Write self.{name} there and here"
    elif guess := name not in _EXPECTED and nearest(name, public(known), cutoff=0.75):
        remedy = f"Write {guess}, if you mean that"
    else:
        remedy = _EXPECTED.get(name, "")
    return Words(f"the name {name} is not known here", remedy)


def _attribute(owner: str, value: Any, name: str, objects: NodeObjects | None) -> Words:
    """Explain that `value`, which the source calls `owner`, has no attribute `name`. The remedy depends on its type."""
    problem, attributes = f"{owner} has no {name}", public(dir(value))
    guess = nearest(name, attributes, cutoff=0.75)
    match value:
        case Protocol() if objects is not None:
            create_advice = f"Create it in `start`, as self.{name} = …"
            if name in assigned_attributes(objects.functions):
                return Words(
                    f"{owner}.{name} has no value yet", f"{create_advice}, before any line that uses it"
                )
            return Words(
                problem,
                _EXPECTED.get(
                    name,
                    f"Write self.{guess}, if you mean that. Otherwise c{create_advice[1:]}"
                    if guess
                    else create_advice,
                ),
            )
        case Publication():
            guess = _OF_PUBLICATION.get(name, guess)
            remedy = f"Write {owner}.{guess}" if guess else _MORE_DATA
            return Words(problem, f"{remedy}. A publication has only id, channel and publisher")
        case NodeId():
            remedy = f"Use {owner} itself to identify the node. A node learns of other nodes only by messages"
            if objects is not None and hasattr(getattr(objects.cls, name, None), "is_message"):
                remedy = f"Write self.to({owner}).{name}(…)"
            return Words(f"{owner} only names a node, and has no {name}", remedy)
        case None:
            return Words(
                f"{owner} is None, which has no {name}", f"Test first with `if {owner} is not None:`"
            )
        case MethodType() | FunctionType():
            remedy = "A method has this name. Give the variable another name, and create it in `start`"
            return Words(problem, _SEND if value.__name__ == "to" else remedy)
        case dict() if name in ("add", "discard"):
            return Words(problem, "{} is an empty dictionary. Create an empty set with set()")
        case set() | list():
            guess = {"append": "add", "add": "append", "push": "append"}.get(name, guess)
    hint = f"Write {guess}, if you mean that. " if guess in attributes else ""
    return Words(problem, f"{hint}It has the type {type(value).__name__}, with {listed(attributes, 12)}")


def _hidden(name: str, assignment: str) -> Words:
    """Explain that the class's own `assignment`, which is a place in its source, hides one of Ringcast's readings."""
    remedy = f"The class's own assignment in {assignment} hides Ringcast's {name}. "
    return Words(
        f"self.{name} is not available here",
        f"{remedy}Give your variable another name, such as self.my_{name}",
    )


def _call(text: str, call: ast.Call, at: TracebackType) -> Words | None:
    """Explain a TypeError from calling a non-function, or a method with wrong arguments; None for other errors.

    `text` is the error's message, `call` is the failing call, and `at` is its traceback entry.
    """
    written, called = ast.unparse(call.func), value_again(call.func, at.tb_frame)
    if text.endswith("is not callable") and called is not None and not isinstance(called, Recipients):
        name = written.removeprefix("self.")
        if callable(getattr(type(at.tb_frame.f_locals.get("self")), name, None)):
            return Words(
                f"a variable hides the method {name}",
                f"Give the variable another name, such as self.my_{name}",
            )
        return Words(
            f"{written} is not a function",
            _EXPECTED["random"] if name == "random" else "Leave out the parentheses",
        )
    argument_error = WRONG_CALL.match(text)
    # The error must be about the method that this line calls, and not about a call within that method.
    if (
        not argument_error
        or not isinstance(called, MethodType | DeviceMethod)
        or not argument_error[1].endswith(called.__name__)
    ):
        return None
    if missing_self := _lacks_self(called):
        return missing_self
    parameters = [
        str(p.replace(annotation=p.empty, default=p.empty)) for p in signature_of(called).parameters.values()
    ]
    remedy = f"Write {written}({', '.join(parameters)})"
    if hasattr(called, "is_message"):
        # A message's method takes the sender first, which the author does not pass when sending.
        sent = ", ".join(parameters[1:])
        remedy = f"To send it, write self.all.{called.__name__}({sent}) or self.to(node).{called.__name__}({sent}). "
        remedy += (
            f"To handle it at this node, pass a sender too: {written}({', '.join(['None', *parameters[1:]])})"
        )
    return Words(f"{written} is given the wrong arguments", _SEND if written == "self.to" else remedy)
