"""Explains Python's commonest errors in a student's words, with a remedy that fits the case."""

import ast
import builtins
import linecache
import re
import sys
from itertools import islice
from types import FrameType, TracebackType
from typing import Any, NamedTuple

from engine.core.author_code.annotations import signature_of
from engine.core.declare import NoState, ProtocolSpec
from engine.core.errors import ProtocolBug
from engine.documents.wording import listed, nearest
from engine.interpreted.port import Port
from engine.plugins.containers import container_named, container_with, instead_of
from engine.plugins.misuse import TAKES_A_SLOT
from engine.plugins.parts import is_built_in, layer_of


class Words(NamedTuple):
    """A plain explanation of an error, and its remedy. If either is empty, the caller uses its default text."""

    problem: str = ""
    remedy: str = ""


NODE = "Add an index. st.KEY.FIELD[v] is the value at node v, and st.KEY.FIELD[v][k] is an entry of its table"
OVER_A_RANGE = "Loop over it, as in `for k in slots(st, v)`, and skip a value with `if`"
PLAIN_NUMBERS = (
    "Nodes, slots and the fields of messages are plain numbers. A node's state is st.KEY.FIELD[v], and it sends with "
    "net.unicast(v, j, m)"
)
CHANGED_COPY = "To change a message, send a copy: m._replace(FIELD=value). To change the state, assign to st.KEY.FIELD[v]"
NUMBER = "'(int|float)'"
TYPES = (
    (r"can only concatenate str|'int' and 'str'", "this mixes a text and a number",
     'To print both, separate them with a comma: print("node", v)'),
    (r"'(function|method)'", "this uses a function without calling it", "Add its arguments in parentheses"),
    (r"_tuplegetter", "this uses the field of a class, which has no value",
     "Write st.KEY.FIELD[v] for the state, and m.FIELD for a message"),
    (r"'range' and|and 'range'|'range' object", "this uses a range as a number or as a list",
     OVER_A_RANGE),
    (r"cannot unpack non-iterable", "this assigns a single value to several names", "Assign it to a single name"),
    (r"tuple indices must be integers or slices, not str", "this looks up a name in square brackets", "Write m.FIELD"),
    (rf"'list' and {NUMBER}|{NUMBER} and 'list'|can only concatenate list", "this uses a list as a number", NODE),
    (rf"{NUMBER} (object )?(is not (subscriptable|iterable|a container)|does not support item|has no len)",
     "this uses a number as a list", "Leave out an index, or count with range(n)"),
    (r"indices must be integers|object cannot be interpreted as an integer", "this needs a whole number",
     "Divide with //, and take a number from a message as m.FIELD"),
    (r"'NoneType'", "this uses None as a value", "Let the function return a value in every case. For no node, write NONE"),
    (r"object is not callable", "this calls something that is not a function", "Write an index in square brackets: x[k]"),
    (r"object is not subscriptable", "this has an index where none belongs",
     "Only a list or a row takes an index. In the state, the index follows a field: st.KEY.FIELD[v]"),
)  # fmt: skip
"""Each row has a pattern for the message of a TypeError, the problem and the remedy."""
SYNTAX = (
    (r"expected ':'", "a colon is missing", "End the line of an if, else, for, while, def or class with a colon"),
    (r"Maybe you meant '=='", "this assigns where Python expects a value", "Compare with ==; a single = assigns"),
    (r"was never closed", "a bracket in this line is never closed", "Close it"),
    (r"unmatched|does not match opening", "this closing bracket has no partner", "Count the brackets up to here"),
    (r"unterminated .*string", "a text in quotes does not end", "Close it with the same quotes"),
    (r"forgot a comma", "a comma is missing here, or an operator", "Put one between the two values"),
    (r"invalid (non-printable )?character", "this line has a character that Python does not know", "Type the line again"),
    (r"expected an indented block", "the block that begins above is empty", "Indent this line, or write `pass`"),
    (r"unexpected indent", "this line is indented more than the one before", "Align the two"),
    (r"unindent does not match", "this line is aligned with no block above", "Indent by four spaces for each block"),
    (r"inconsistent use of tabs", "this line mixes tabs and spaces", "Indent by four spaces for each block"),
    (r"Missing parentheses in call to 'print'", "print needs parentheses", "Write print(…)"),
    (r"^invalid syntax", "Python cannot read this line", ""),
)  # fmt: skip
OTHER_LANGUAGES = {"&&": "and", "||": "or", "++": "+= 1", "else if": "elif", "!": "not"}
WRONG_CALL = re.compile(
    r"([\w.]+?)(?:\.__new__|\.__init__)?\(\) (missing|takes|got an unexpected|got multiple)"
)
NET_CLASS = "(?:Port|CheckedPort|ConvertingNet|Guard)"
TO_A_NEIGHBOUR = "To send to the neighbour in slot j, write net.unicast(v, j, m)"
SENDER = "The node that has sent the message is net.sender(v, j), and j is its slot"
NEIGHBOURS = "Loop over the neighbours with `for k in slots(st, v)`. The node in slot k is net.sender(v, k)"
EXPECTED_NAMES = dict.fromkeys(("sender", "src"), SENDER) | dict.fromkeys(
    ("neighbours", "neighbors"), NEIGHBOURS
)
"""Names that other simulators have, and what to write here."""
LAYERS = {"subscriptions": "SUBSCRIPTIONS", "hood": "NEIGHBOURHOOD", "tree": "SPANNING_TREE"}
"""The layers of ringcast.declare, by their keys in the state."""
READS_ONLY = (ast.Name, ast.Attribute, ast.Subscript, ast.Constant, ast.BinOp, ast.UnaryOp)


def explain_error(error: BaseException, at: TracebackType | None, spec: ProtocolSpec | None = None) -> Words:
    """Return a plain explanation and a remedy for an error in a plug-in. `at` is the innermost call in the plug-in."""
    if isinstance(error, SyntaxError):
        return _syntax(error)
    if at is None:
        return Words()
    try:
        words = _at_run_time(error, at)
        return (_container(error, at, spec, words) if spec else None) or words
    except Exception:  # a plug-in's objects may raise when they are looked at
        return Words()


def _syntax(error: SyntaxError) -> Words:
    """Explain a SyntaxError, including the use of another language's operators such as `&&`."""
    words = words_for(SYNTAX, error.msg) or Words(f"Python cannot read this line: {error.msg}")
    # Ignore a comment, and the valid operator `!=`, which would be mistaken for `!`.
    code = (error.text or "").partition("#")[0].replace("!=", "")
    if error.msg.startswith(("invalid syntax", "expected ':'")):
        for foreign_operator, python_operator in OTHER_LANGUAGES.items():
            if foreign_operator in code:
                return Words(f"Python has no {foreign_operator}", f"Write `{python_operator}`")
    return words


def words_for(table: tuple[tuple[str, str, str], ...], text: str) -> Words | None:
    """The problem and the remedy in the first row whose pattern occurs in the text."""
    return next((Words(*words) for pattern, *words in table if re.search(pattern, text)), None)


def _at_run_time(error: BaseException, at: TracebackType) -> Words:
    """Explain an exception that running code has raised, by its type. `at` is the innermost call in the plug-in."""
    frame, text = at.tb_frame, str(error)
    match error:
        case NameError() | ImportError():
            return _unknown_name(error, frame)
        case AttributeError() | TypeError() if words := _wrong_argument(error, at):
            return words
        case AttributeError():
            return _attribute(error, at)
        case IndexError():
            return _index(failed_expression(at), at)
        case KeyError() if at.tb_next is None:
            return Words(f"there is no entry {text}", "Test for the key first: `if key in …`")
        case ProtocolBug() if "is sent to slot" in text:
            return _wrong_slot(at)
        case ZeroDivisionError():
            return Words("this divides by 0")
        case RecursionError():
            return Words(f"{frame.f_code.co_name} is called again and again, and never returns")
        case TypeError():
            call = WRONG_CALL.match(text)
            return _arguments(call[1], call[2], frame) if call else words_for(TYPES, text) or Words()
    return Words()


def _unknown_name(error: NameError | ImportError, frame: FrameType) -> Words:
    """Explain a variable, a module or an imported name that does not exist."""
    # Python's message quotes the name that it is about.
    quoted = next(iter(re.findall(r"'([\w.]+)'", str(error))), "")
    match error:
        case UnboundLocalError():
            return Words(f"{quoted} has no value yet")
        case NameError():
            names = [*frame.f_code.co_varnames, *frame.f_globals, *vars(builtins)]
            guess = nearest(quoted, public(names), cutoff=0.75)
            remedy = f"Write {guess}, if you mean that" if guess else EXPECTED_NAMES.get(quoted, "")
            return Words(f"the name {quoted} is not known here", remedy)
        case ImportError(name="ringcast.declare") if quoted in (
            "Protocol",
            "Publication",
            "Timer",
            "message",
        ):
            return Words(f"ringcast.declare has no {quoted}", f"Write `from ringcast import {quoted}`")
        case ModuleNotFoundError():
            return Words(f"there is no module {quoted}")
        case ImportError(name=str(module)):
            guess = nearest(quoted, public(dir(sys.modules[module])))
            return Words(f"{module} has no {quoted}", f"Write {guess}, if you mean that" if guess else "")
    return Words()


def _wrong_slot(at: TracebackType) -> Words:
    """Explain a message that is sent to a slot that the node does not have."""
    if _is_for_another_node(at):
        remedy = "Write net.unicast(v, k, m): first the node v that runs the rule, then the receiver's slot"
        return Words("the first argument of net.unicast is not v", remedy)
    return Words(remedy=f"{TAKES_A_SLOT}; docs/declared-protocols.md says what rules may do")


def _container(error: BaseException, at: TracebackType, spec: ProtocolSpec, words: Words) -> Words | None:
    """Explain an error from using a layer's state as a set, dictionary or list, or from misdeclaring it; else None.

    Each `st.KEY.FIELD` in the failing line is compared with the declared fields, to guess which container was meant.
    `words` is the general explanation, whose problem is kept if there is no better description.
    """
    line = linecache.getline(at.tb_frame.f_code.co_filename, at.tb_lineno)
    layers, text = {layer.key: layer for layer in spec.layers}, str(error)
    missing_attributes = (
        re.findall(r"has no attribute '(\w+)'", text) if isinstance(error, AttributeError) else []
    )
    without_layer = 0  # as in `st.seen`
    # An unknown attribute of `st` that resembles no layer's key is taken for a field of the failing rule's layer.
    if missing_attributes and not nearest(missing_attributes[0], [*layers, "env", "par"]):
        rule_layer = layer_of(at.tb_frame.f_code, spec)
        line, without_layer = re.subn(rf"\bst\.(?={missing_attributes[0]}\b)", f"st.{rule_layer.key}.", line)
    for key, name, rest_of_line in re.findall(r"\bst\.(\w+)\.(\w+)(?=(.*))", line):
        if key not in layers:
            continue
        state, problem = layers[key].state, words.problem
        method = next(iter(re.findall(r"^(?:\[\w+\])?\.(\w+)\(", rest_of_line)), "")
        declared_fields = getattr(state, "_fields", ())
        if name in declared_fields and without_layer:
            return Words(f"st has no {name}", f"Name the layer too: st.{key}.{name}[v]")
        if name in declared_fields:
            # The field is declared, so the method that was called on it, or a test with `in`, shows the intended container.
            is_searched = " in " in line and re.search("not iterable|not a container", text)
            container = (
                container_with(method) if [method] == missing_attributes else "list" if is_searched else ""
            )
        # Skip a field that the error is not about, or that is merely a misspelling of a declared field.
        elif [name] != missing_attributes or (
            not hasattr(state, name) and nearest(name, list(declared_fields))
        ):
            continue
        elif hasattr(state, name):
            problem = f"{name} is assigned in class {state.__name__}, but state must be declared with a type"
            if not (container := container_named(type(getattr(state, name)).__name__)):
                return Words(
                    problem, f"For one number at each node, import Column and write `{name}: Column[int]`"
                )
        else:
            problem = f"st has no {name}" if without_layer else f"st.{key} has no {name}"
            # The field does not exist, so the method called on it, or the value assigned to it, shows the container.
            value_text = next(iter(re.findall(r"^(?:\[\w+\])? *= *(\{|\[|\w+\()", rest_of_line)), "")
            container = container_with(method) or {"{": "dict", "[": "list"}.get(
                value_text, container_named(value_text)
            )
            container = container or ("" if declared_fields or without_layer else "set")
        if container:
            return Words(problem, instead_of(container, key, name, has_state=state is not NoState))
    return None


def public(names: list[str]) -> list[str]:
    """Return the names that are identifiers without a leading underscore."""
    return [name for name in names if name.isidentifier() and not name.startswith("_")]


def failed_expression(at: TracebackType) -> ast.expr | None:
    """Return the expression that raised the exception, or None if it spans several lines or cannot be parsed."""
    code = at.tb_frame.f_code
    # `tb_lasti` is a byte offset, and there is one source position for every two bytes of bytecode.
    first_line, last_line, begin_column, end_column = next(
        islice(code.co_positions(), at.tb_lasti // 2, None)
    )
    if first_line is None or first_line != last_line:
        return None
    try:
        return ast.parse(
            linecache.getline(code.co_filename, first_line).encode()[begin_column:end_column], mode="eval"
        ).body
    except SyntaxError:
        return None


def _wrong_argument(error: Exception, at: TracebackType) -> Words | None:
    """Explain an error inside a function of ringcast.declare that the plug-in has called; None for other errors."""
    if at.tb_next is None:
        return None
    code = at.tb_next.tb_frame.f_code
    if not is_built_in(at.tb_frame.f_globals.get(code.co_name)):
        return None
    # The function has read the state of a layer that the protocol does not include.
    if type(getattr(error, "obj", None)).__name__ == "State" and (
        layer := LAYERS.get(getattr(error, "name", ""))
    ):
        remedy = f"Import {layer} from ringcast.declare, and add it to layers=(…) before your own layer"
        return Words(f"{code.co_name} needs the layer {layer}", remedy)
    call = f"{code.co_name}({', '.join(code.co_varnames[: code.co_argcount])})"
    return Words(f"{code.co_name} is given a wrong argument", f"Compare your arguments with {call}")


def _attribute(error: AttributeError, at: TracebackType) -> Words:
    """Explain an AttributeError, and suggest the names that the object has."""
    expression = failed_expression(at)
    while isinstance(expression, ast.Attribute) and error.name not in (None, expression.attr):
        expression = expression.value  # a fused rule reads st.KEY.FIELD in one step
    owner = ast.unparse(expression.value) if isinstance(expression, ast.Attribute) else "this"
    if re.search("can't set attribute|has no setter|read-only", str(error)):
        return Words(f"the fields of {owner} cannot be changed", "" if owner == "net" else CHANGED_COPY)
    if not error.name:
        return Words()
    # For `net`, list only the names of the class Port, which is its interface.
    is_net = isinstance(error.obj, Port) or re.fullmatch(NET_CLASS, type(error.obj).__name__)
    inspected = Port if is_net else error.obj
    known_names = list(getattr(inspected, "_fields", ())) or public(dir(inspected))
    problem = f"{owner} has no {error.name}"
    if error.name in EXPECTED_NAMES:
        field_list = (
            f"It has: {listed(known_names, 12)}. " if hasattr(inspected, "_fields") and owner != "st" else ""
        )
        return Words(problem, field_list + EXPECTED_NAMES[error.name])
    if isinstance(error.obj, int | float):
        return Words(f"{owner} is a number, which has no {error.name}", PLAIN_NUMBERS)
    if isinstance(error.obj, range):
        return Words(f"{owner} is a range, which has no {error.name}", OVER_A_RANGE)
    if isinstance(error.obj, list):
        problem = f"{owner} is a list, which has no {error.name}"
        if owner.startswith("st."):
            return Words(problem, "State is numbers in rows: read and assign them")
    if guess := nearest(error.name, known_names):
        return Words(problem, f"Write {guess}, if you mean that. It has: {listed(known_names, 12)}")
    return Words(problem, f"Use one of the declared names: {listed(known_names, 12)}")


def _index(failed: ast.expr | None, at: TracebackType) -> Words:
    """Explain an IndexError in the expression `failed`, with the index and the valid range if they are known."""
    if at.tb_next is not None:
        called = ast.unparse(failed.func) if isinstance(failed, ast.Call) else "this call"
        return Words(f"{called} is given a node or an index that does not exist")
    if isinstance(failed, ast.Subscript):
        row, index = (value_again(part, at.tb_frame) for part in (failed.value, failed.slice))
        if isinstance(row, list | tuple) and isinstance(index, int):
            entries = f"its entries are 0 to {len(row) - 1}" if row else "it is empty"
            return Words(f"{ast.unparse(failed.value)} has no entry {index}: {entries}")
    return Words("an index lies beyond the end of its list")


def value_again(expression: ast.expr, frame: FrameType) -> Any:
    """Evaluate an expression again in its stack frame. Return None if that would call something, or if it fails."""
    if not all(isinstance(x, READS_ONLY) for x in ast.walk(expression) if isinstance(x, ast.expr)):
        return None
    try:
        return eval(ast.unparse(expression), frame.f_globals, dict(frame.f_locals))  # noqa: S307  it has just run
    except Exception:
        return None


def _is_for_another_node(at: TracebackType) -> bool:
    """Whether a rule has passed a value other than its own `v` to a method of `net`."""
    acting_node, called = at.tb_frame.f_locals.get("v"), at.tb_next
    return (
        acting_node is not None
        and called is not None
        and called.tb_frame.f_locals.get("v", acting_node) != acting_node
    )


def _arguments(qualified: str, how: str, frame: FrameType) -> Words:
    """Explain a call of the function `qualified` with wrong arguments. `how` is Python's word, such as "missing"."""
    owner, _, name = qualified.rpartition(".")
    is_net = bool(owner) and hasattr(Port, name)
    parameters = signature_of(getattr(Port, name) if is_net else frame.f_globals[name]).parameters
    name, arguments = f"net.{name}" if is_net else name, ", ".join(p for p in parameters if p != "self")
    problem = {"missing": "too few arguments", "takes": "too many arguments"}.get(
        how, "an argument with a wrong name"
    )
    remedy = f"Write {name}({arguments})"
    if name in ("net.send", "net.forward"):
        remedy = f"{TO_A_NEIGHBOUR}. {name}({arguments}) is only for a message whose field `to` names a distant node"
    elif name == "net.unicast":
        remedy = "Write net.unicast(v, k, m), where v is this node and k is the slot of the receiver"
    elif name == "net.broadcast" and how != "missing":
        remedy = f"{remedy} to reach all neighbours. {TO_A_NEIGHBOUR}"
    return Words(f"{name} is given {problem}", remedy)


def about_net(problem: str) -> str:
    """Rewrite Python's error message so that it says `net` instead of `Port`, and does not count `self`."""
    problem, replacements = re.subn(rf"\b{NET_CLASS}\.(?=\w+\(\) )", "net.", problem)
    if replacements:
        # Python counts `self` in "takes 4 positional arguments but 5 were given", so both numbers are reduced by 1.
        return re.sub(r"(?<=takes )\d+|\d+(?= were given)", lambda count: str(int(count[0]) - 1), problem)
    return re.sub(rf"'{NET_CLASS}' object", "net", problem)
