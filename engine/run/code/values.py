"""Records the values that each line of a rule computes.

Python reports a line before it runs. So a statement is described when its function reaches another statement or returns,
and each call of a function has its own open statement. The values become text at once, because later lines may change
them. A statement that raises an exception shows only that. Lambdas and comprehensions count as part of their statement.
"""

import ast
import dis
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from types import FrameType
from typing import Any

from engine.core.contents import Packed, is_node_object
from engine.interpreted.numpy_rules import ConvertingNet
from engine.run.code import words
from engine.run.code.files import Files
from engine.run.code.meanings import Meaning, Meanings, declared_meanings
from engine.run.code.outputs import WatchedNet
from engine.run.code.peek import MISSING, describe, look_up
from engine.run.code.statements import Function, Statement, function_at
from engine.run.code.types import LineValue, RepeatedValue
from engine.run.simulation.simulation import Simulation

MOST_STATEMENTS = 2_000
"""The largest number of executed statements whose values are recorded in one call of a rule."""
MOST_VALUES = 4
"""The largest number of values that are kept for one name on one line: the first values and the last."""
_ITERATING = ("FOR_ITER", "END_FOR", "SEND", "END_SEND")  # here, StopIteration only ends a loop


@dataclass
class _Series:
    """The values that a name had on one line. Consecutive equal values are stored once, with a count."""

    values: list[RepeatedValue] = field(default_factory=list)
    omitted: int = 0

    def add(self, text: str) -> None:
        """Append a value, or count a repetition of the last value. If the list is full, replace its last value."""
        if self.values and self.values[-1]["value"] == text:
            self.values[-1]["times"] += 1
            return
        if len(self.values) == MOST_VALUES:
            self.omitted += self.values.pop()["times"]
        self.values.append({"value": text, "times": 1})


@dataclass
class _Call:
    """One call of a function. `before` has each watched expression's indices and text from before the current statement."""

    file: str
    function: Function
    meanings: Meanings
    site: tuple[_Call, ast.Call] | None
    statement: Statement | None = None
    before: dict[str, tuple[list[Any], str | None]] = field(default_factory=dict)
    has_raised: bool = False


class LineValues:
    """Records the values in one call of `rule` at node v. `trace` must get all trace events in the protocol's files."""

    def __init__(self, simulation: Simulation, files: Files, v: int, rule: object) -> None:
        self._simulation, self._files, self._v = simulation, files, v
        self._rule = getattr(rule, "__code__", None)
        spec, st = simulation.spec, simulation.sim.st
        self._declared, self._messages = declared_meanings(spec, st), set(spec.message_types)
        self._hidden: tuple[type, ...] = (
            WatchedNet,
            ConvertingNet,
            type(st),
            *(type(getattr(st, x.key)) for x in spec.layers),
        )
        self._calls: dict[FrameType, _Call] = {}
        self._found: dict[tuple[str, int, str], _Series] = {}
        self._left, self._skipped = MOST_STATEMENTS, 0

    def as_plain(self) -> tuple[list[LineValue], int]:
        """Return the recorded values by file, line and name as JSON data, and the number of lines beyond the limit."""
        values: list[LineValue] = [
            {"file": file, "line": line, "name": name, "values": series.values, "omitted": series.omitted}
            for (file, line, name), series in self._found.items()
        ]
        return values, self._skipped

    def trace(self, frame: FrameType, event: str, arg: Any) -> None:
        """Handle one trace event, with the arguments of a trace function of `sys.settrace`."""
        # Once MOST_STATEMENTS have been recorded, further lines are only counted.
        if self._left < 0:
            self._skipped += event == "line"
            return
        try:
            if (call := self._calls.get(frame)) is not None:
                self._follow(call, frame, event, arg)
            elif event == "call":
                self._enter(frame)
        except RecursionError:
            # The rule itself is close to the limit, and must not fail because it is traced.
            self._left = -1

    def _enter(self, frame: FrameType) -> None:
        """Start to follow a function call, and record the values of its parameters."""
        code, file = frame.f_code, self._files.of_frame(frame)
        # Lambdas and comprehensions, whose names begin with "<", count as part of their statement.
        if file is None or code.co_name.startswith("<"):
            return
        if (function := function_at(self._files.texts[file], code.co_firstlineno)) is None:
            return
        if frame.f_lineno > function.line:  # a generator from an earlier rule continues
            return
        call = _Call(file, function, Meanings(self._declared), self._site_of(frame))
        # Infer which parameters are nodes or slots: from a rule's signature (st, net, v, j), or from the caller.
        parameter_meanings: list[Meaning] = (
            ["", "", "node", "slot"] if code is self._rule and not self._calls else []
        )
        if call.site and frame.f_back and isinstance(call.site[1].func, ast.Name):
            caller, arguments, caller_variables = call.site[0], call.site[1].args, frame.f_back.f_locals
            if not any(isinstance(x, ast.Starred) for x in arguments):
                parameter_meanings = [caller.meanings.of(x, caller_variables) for x in arguments]
        call.meanings.of_names.update(
            zip(function.parameters[: code.co_argcount], parameter_meanings, strict=False)
        )
        self._calls[frame], variables = call, frame.f_locals
        for name in function.parameters:
            paths: dict[str, ast.expr] = {name: ast.Name(name, ast.Load())}
            # A declared message is shown field by field, as in `m.channel`.
            if type(m := variables.get(name)) in self._messages and not isinstance(m, Packed):
                paths = {
                    f"{name}.{x}": ast.Attribute(paths[name], x, ast.Load()) for x in self._declared[type(m)]
                }
            for label, path in paths.items():
                self._note(call, function.line, label, self._read(call, path, variables)[1])

    def _site_of(self, frame: FrameType) -> tuple[_Call, ast.Call] | None:
        """Return the calling function and its call expression for this stack frame, or None if that is ambiguous."""
        caller = self._calls.get(frame.f_back) if frame.f_back else None
        if caller is None or caller.statement is None:
            return None
        name = frame.f_code.co_name
        calls = [
            x for x in caller.statement.calls if getattr(x.func, "id", getattr(x.func, "attr", "")) == name
        ]
        return (caller, calls[0]) if len(calls) == 1 else None

    def _follow(self, call: _Call, frame: FrameType, event: str, arg: Any) -> None:
        """Handle a `line`, `exception` or `return` event of `sys.settrace` in a function call that is being followed.

        A line of another statement completes the current statement. An exception or a returned value is recorded at the
        line of the current statement. `arg` is the exception's (type, value, traceback), or the returned value.
        """
        statement = call.statement
        if event == "line":
            following = call.function.statements.get(frame.f_lineno)
            if following is not statement:
                self._finish(call, frame.f_locals, frame.f_lineno)
                self._begin(call, following, frame.f_locals)
        elif event == "exception" and statement is not None:
            # A StopIteration that merely ends a loop is not shown.
            if not (issubclass(arg[0], StopIteration) and _instruction(frame) in _ITERATING):
                call.has_raised = True
                self._note(
                    call, statement.line, "raised", None if arg[0] is GeneratorExit else arg[0].__name__
                )
        elif event == "return" and statement is not None:
            # Python also reports "return" when a generator yields or an exception leaves the function.
            has_returned = _instruction(frame).startswith("RETURN")
            if statement.yields and not has_returned:
                return
            self._finish(call, frame.f_locals, None)
            result = statement.node.value if isinstance(statement.node, ast.Return) else None
            meaning = call.meanings.of(result, frame.f_locals)
            if has_returned and result is not None and not isinstance(result, ast.Constant):
                self._note(call, statement.line, "returned", self._text(arg, meaning))
            # Tell the caller what the result stands for, such as a node.
            if call.site:
                call.site[0].meanings.of_results[call.site[1]] = meaning
            del self._calls[frame]

    def _begin(self, call: _Call, statement: Statement | None, variables: Mapping[str, Any]) -> None:
        """Make `statement` the current statement, and remember the values that it may change."""
        # `_left` is the number of statements that may still be recorded.
        self._left -= 1
        self._skipped += self._left < 0
        call.statement, call.has_raised, call.before = statement, False, {}
        if statement is not None:
            paths = statement.assigned if statement.yields else statement.watched | statement.assigned
            call.before = {label: self._read(call, path, variables) for label, path in paths.items()}

    def _finish(self, call: _Call, variables: Mapping[str, Any], next_line: int | None) -> None:
        """Record the outcome of the current statement: its condition, its assignments and the values that it changed.

        `next_line` is the line that runs next, or None at a return. It tells whether the body of an `if` or a loop is
        entered.
        """
        if (statement := call.statement) is None or call.has_raised:
            return
        node, line, enters = statement.node, statement.line, statement.enters(next_line)
        if (
            enters is not None
            and isinstance(node, ast.If | ast.While)
            and not isinstance(node.test, ast.Constant)
        ):
            self._note(call, line, "", str(enters))
        # A loop whose body is not entered has not assigned its variable.
        assigned = {} if enters is False else statement.assigned
        # Update what each variable stands for, such as a node. After an uncertain assignment, that is unknown.
        assigned_meanings = call.meanings.given_by(node, variables) if assigned else {}
        for label in [*assigned, *statement.rebound]:
            call.meanings.of_names[label] = (
                "" if label in statement.rebound else assigned_meanings.get(label, "")
            )
        shown_labels = [
            label for label, path in assigned.items() if self._show(call, line, label, path, variables)
        ]
        # Show the other values that have changed, except a container whose assigned entry is already shown.
        for label, path in statement.watched.items():
            is_covered = label in assigned or any(x.startswith(f"{label}[") for x in shown_labels)
            if label in call.before and not is_covered:
                self._show(call, line, label, path, variables, unless=call.before[label][1])
        self._note(call, line, "not delivered", self._refusal(node, variables))

    def _show(
        self,
        call: _Call,
        line: int,
        label: str,
        path: ast.expr,
        variables: Mapping[str, Any],
        unless: Any = None,
    ) -> bool:
        """Record an expression's value after its statement, and return whether it was recorded.

        It is skipped if its text equals `unless`, or if the statement changed an index, so that it names another entry.
        """
        keys, text = self._read(call, path, variables)
        is_shown = text not in (None, unless) and keys == call.before[label][0]
        self._note(call, line, label, text if is_shown else None)
        return is_shown

    def _refusal(self, node: Any, variables: Mapping[str, Any]) -> str | None:
        """Return the reason why a statement `self.deliver(p)` delivered nothing, or None for any other statement."""
        match node:
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(name), "deliver"), [argument])):
                st, nodes = self._simulation.sim.st, self._simulation.spec.nodes
                if nodes.object_fields:
                    return nodes.why_not_delivered(st, variables.get(name), look_up(argument, variables, []))
        return None

    def _read(
        self, call: _Call, path: ast.expr, variables: Mapping[str, Any]
    ) -> tuple[list[Any], str | None]:
        """Evaluate an expression without side effects, and return its indices and its value as text."""
        keys: list[Any] = []
        value = look_up(path, variables, keys)
        return keys, self._text(value, call.meanings.of(path, variables))

    def _text(self, value: Any, meaning: Meaning) -> str | None:
        """Format a value, or return None for a missing value and for engine objects such as `st` and `net`.

        `meaning` says what the value's integers stand for, such as "node". For a tuple, it may have one meaning per entry.
        """
        if value is MISSING or issubclass(type(value), self._hidden) or is_node_object(value):
            return None
        if isinstance(meaning, tuple) and type(value) is tuple and len(value) == len(meaning) > 1:
            return f"({', '.join(self._text(*pair) or '…' for pair in zip(value, meaning, strict=True))})"
        return describe(value, self._numbers(meaning if isinstance(meaning, str) else ""))

    def _numbers(self, meaning: str) -> Callable[[int], str]:
        """Return a function that formats an integer with the name of the node or channel that it stands for."""
        return (lambda number: words.number(self._simulation, self._v, meaning, number)) if meaning else str

    def _note(self, call: _Call, line: int, name: str, text: str | None) -> None:
        """Record a value's text for a name on a line, unless the text is None."""
        if text is not None:
            self._found.setdefault((call.file, line, name), _Series()).add(text)


def _instruction(frame: FrameType) -> str:
    """Return the name of the bytecode instruction that a stack frame is executing."""
    return dis.opname[frame.f_code.co_code[frame.f_lasti]]
