"""Declares the JSON data for a protocol's source, the trace of a step, the messages in flight and verdicts."""

from typing import Annotated, Literal, TypedDict

from pydantic import Field

How = Literal["broadcast", "unicast", "send", "forward", "after", "timer", "deliver"]
Cause = Literal["message", "timer", "command", "own-message", "returned", "start"]


class SourceFile(TypedDict):
    """A file of a protocol or of one of its layers."""

    file: Annotated[
        str, Field(description="such as `engine/protocols/psvr.py`; for a plug-in, only the file's name")
    ]
    text: str
    layers: Annotated[list[str], Field(description="titles of the layers whose rules begin here")]


class CodePlace(TypedDict):
    """A line in a file of the protocol's source; the first is 1."""

    file: str
    function: str
    line: int


class ProtocolSource(TypedDict):
    """The code that a protocol runs."""

    files: Annotated[
        list[SourceFile], Field(description="the protocol's own first, then its layers from the top down")
    ]
    note: Annotated[
        str, Field(description="why the protocol's own file is missing; empty if the file is present")
    ]
    start: Annotated[
        CodePlace | None, Field(description="the rule that handles a publication; null: none is shown")
    ]


class FileLines(TypedDict):
    """The lines of a file that ran. A statement counts with all its lines."""

    file: str
    lines: Annotated[list[int], Field(description="ascending")]


class FieldValue(TypedDict):
    """A field of a message."""

    name: str
    value: Annotated[
        str, Field(description="the value as the code sees it, followed by its meaning, such as `2 (c)`")
    ]


class MessageValue(TypedDict):
    """A message with its fields."""

    name: str
    fields: list[FieldValue]


class RuleOutput(TypedDict):
    """A call of `net` by a rule."""

    how: Annotated[How, Field(description="`timer`: from `self.after` or `self.every`")]
    to: Annotated[str | None, Field(description="a node's id; null: all neighbours, or the node itself")]
    message: Annotated[
        MessageValue,
        Field(
            description="for `deliver`: the channel and the publication; for `timer`: the function and its arguments"
        ),
    ]
    place: Annotated[CodePlace | None, Field(description="null: not in a file that is shown")]


class VariableChange(TypedDict):
    """An entry of the node's state that a rule has changed. Values have the same notation as message fields."""

    name: Annotated[str, Field(description="as in the code, such as `st.flood.seen[v][0]` or `self.seen`")]
    label: Annotated[str, Field(description="in words, with the neighbour or channel that the entry is for")]
    old: str
    new: str


class RepeatedValue(TypedDict):
    """A value that a line has produced once or several times in a row."""

    value: str
    times: int


class LineValue(TypedDict):
    """The values that one line has given to one name, each as it was directly after the line."""

    file: str
    line: Annotated[
        int, Field(description="the first line of the statement; for an argument, the line of `def`")
    ]
    name: Annotated[
        str,
        Field(
            description="a variable or an entry as in the code, `returned`, `raised` or `not delivered`; empty: a condition"
        ),
    ]
    values: Annotated[list[RepeatedValue], Field(description="in order of time")]
    omitted: Annotated[int, Field(description="how many values are left out before the last value")]


class StateCell(TypedDict):
    """An entry of a variable."""

    value: str
    old: Annotated[str | None, Field(description="the value before the rule ran; null: it has not changed")]


class StateRow(TypedDict):
    """The entries that have the same indices."""

    label: Annotated[
        str, Field(description="the indices, with the neighbour, node or channel that each stands for")
    ]
    cells: list[StateCell]


class StateColumn(TypedDict):
    """A variable."""

    name: Annotated[str, Field(description="as in the code")]
    label: Annotated[str, Field(description="in words")]


class StateTable(TypedDict):
    """The variables of one layer that have the same axes."""

    title: Annotated[str, Field(description="of the layer")]
    files: Annotated[
        list[str], Field(description="the files that declare the layer's state or one of its rules")
    ]
    index: Annotated[
        str, Field(description="what the rows stand for, such as `slot`; empty: there is only one row")
    ]
    columns: list[StateColumn]
    rows: list[StateRow]
    has_more: Annotated[bool, Field(description="whether rows are left out for lack of space")]
    has_unused: Annotated[
        bool, Field(description="whether rows are left out that still have their initial values")
    ]


class RuleCall(TypedDict):
    """One node has handled one event."""

    node: str
    cause: Annotated[
        Cause,
        Field(
            description="`own-message`: from `net.after`; `returned`: nobody acknowledged it; "
            "`start`: a node's object is made"
        ),
    ]
    sender: Annotated[
        str | None, Field(description="the neighbour that the message came from, or was meant for")
    ]
    message: Annotated[
        MessageValue | None,
        Field(description="of a timer: the function and its arguments, or null in the declared style"),
    ]
    rule: Annotated[
        CodePlace | None,
        Field(description="where it begins; null: not in a file that is shown, or the node only forwarded"),
    ]
    lines: Annotated[list[FileLines], Field(description="in the order in which the files were entered")]
    values: list[LineValue]
    lines_without_values: Annotated[
        int, Field(description="how many lines ran after the limit for `values` was reached")
    ]
    outputs: list[RuleOutput]
    more_outputs: Annotated[int, Field(description="how many are left out")]
    changes: list[VariableChange]
    more_changes: int
    slot: Annotated[int | None, Field(description="the rule's argument `j`, if it is a neighbour's slot")]
    neighbours: Annotated[
        list[str], Field(description="the ids of the node's neighbours, by slot; empty for a method")
    ]
    tables: Annotated[
        list[StateTable], Field(description="the node's variables after the rule; changed tables come first")
    ]


class StepTrace(TypedDict):
    """The rules that ran in the latest step or command; otherwise, those of all events at exactly the time shown."""

    t: float
    events: Annotated[
        int, Field(description="as in the socket's `run` message: the moment that this is about")
    ]
    commands: Annotated[list[str], Field(description="`do` of the commands that took effect")]
    calls: Annotated[
        list[RuleCall], Field(description="in order; empty: no rule ran, as when a message is lost")
    ]
    more_calls: Annotated[int, Field(description="how many are left out")]


class MessageInFlight(TypedDict):
    """One receiver's copy of a message on one hop."""

    seq: Annotated[
        int, Field(description="the message's sequence number, which the copies of a broadcast share")
    ]
    sender: str
    receiver: str
    message: MessageValue
    due: Annotated[float, Field(description="the virtual time at which it arrives")]
    held: Annotated[bool, Field(description="a command has delayed it")]
    nth: Annotated[
        int | None,
        Field(
            description="selects it in a command; null: it arrives in this instant, or one of its nodes was removed"
        ),
    ]


class InFlight(TypedDict):
    """A page of the messages in flight. The list is empty while the simulation is running."""

    t: float
    shared_medium: Annotated[
        bool, Field(description="the radio decides when frames arrive, so none are listed")
    ]
    counts: Annotated[
        dict[str, int], Field(description="copies by message name, whatever `message` and `held` select")
    ]
    held: Annotated[int, Field(description="how many of these a command has delayed")]
    matching: Annotated[int, Field(description="how many copies match the whole query")]
    offset: Annotated[int, Field(description="how many of these come before this page")]
    messages: Annotated[list[MessageInFlight], Field(description="in order of arrival")]


class Verdict(TypedDict):
    """Whether the protocol does what the scenario expects."""

    fails: bool
    t: Annotated[
        float, Field(description="the moment that shows the outcome; for an error, the moment just before it")
    ]
    node: Annotated[str | None, Field(description="the id of the node concerned")]
    should: Annotated[str, Field(description="what should happen, as a sentence")]
    happened: Annotated[str, Field(description="what happens, as a sentence")]


class VerdictAnswer(TypedDict):
    """The result of testing a counterexample."""

    verdict: Annotated[
        Verdict | None, Field(description="null: the scenario expects nothing, or is too large to test")
    ]
