"""Defines the response bodies for a protocol's source, the trace of a step, the messages in flight and verdicts."""

from typing import Literal

from pydantic import BaseModel, Field


class SourceFile(BaseModel):
    """A file of a protocol or of one of its layers."""

    file: str = Field(description="such as `engine/protocols/psvr.py`; for a plug-in, only the file's name")
    text: str
    layers: list[str] = Field(description="titles of the layers whose rules begin here")


class CodePlace(BaseModel):
    """A line in a file of the protocol's source; the first is 1."""

    file: str
    function: str
    line: int


class ProtocolSource(BaseModel):
    """The code that a protocol runs."""

    files: list[SourceFile] = Field(description="the protocol's own first, then its layers from the top down")
    note: str = Field(description="why the protocol's own file is missing; empty if the file is present")
    start: CodePlace | None = Field(description="the rule that handles a publication; null: none is shown")


class FileLines(BaseModel):
    """The lines of a file that ran. A statement counts with all its lines."""

    file: str
    lines: list[int] = Field(description="ascending")


class FieldValue(BaseModel):
    """A field of a message."""

    name: str
    value: str = Field(description="the value as the code sees it, followed by its meaning, such as `2 (c)`")


class MessageValue(BaseModel):
    """A message with its fields."""

    name: str
    fields: list[FieldValue]


class RuleOutput(BaseModel):
    """A call of `net` by a rule."""

    how: Literal["broadcast", "unicast", "send", "forward", "after", "timer", "deliver"] = Field(
        description="`timer`: from `self.after` or `self.every`"
    )
    to: str | None = Field(description="a node's id; null: all neighbours, or the node itself")
    message: MessageValue = Field(
        description="for `deliver`: the channel and the publication; for `timer`: the function and its arguments"
    )
    place: CodePlace | None = Field(description="null: not in a file that is shown")


class VariableChange(BaseModel):
    """An entry of the node's state that a rule has changed. Values have the same notation as message fields."""

    name: str = Field(description="as in the code, such as `st.flood.seen[v][0]` or `self.seen`")
    label: str = Field(description="in words, with the neighbour or channel that the entry is for")
    old: str
    new: str


class RepeatedValue(BaseModel):
    """A value that a line has produced once or several times in a row."""

    value: str
    times: int


class LineValue(BaseModel):
    """The values that one line has given to one name, each as it was directly after the line."""

    file: str
    line: int = Field(description="the first line of the statement; for an argument, the line of `def`")
    name: str = Field(
        description="a variable or an entry as in the code, `returned`, `raised` or `not delivered`; empty: a condition"
    )
    values: list[RepeatedValue] = Field(description="in order of time")
    omitted: int = Field(description="how many values are left out before the last value")


class StateCell(BaseModel):
    """An entry of a variable."""

    value: str
    old: str | None = Field(description="the value before the rule ran; null: it has not changed")


class StateRow(BaseModel):
    """The entries that have the same indices."""

    label: str = Field(description="the indices, with the neighbour, node or channel that each stands for")
    cells: list[StateCell]


class StateColumn(BaseModel):
    """A variable."""

    name: str = Field(description="as in the code")
    label: str = Field(description="in words")


class StateTable(BaseModel):
    """The variables of one layer that have the same axes."""

    title: str = Field(description="of the layer")
    files: list[str] = Field(description="the files that declare the layer's state or one of its rules")
    index: str = Field(description="what the rows stand for, such as `slot`; empty: there is only one row")
    columns: list[StateColumn]
    rows: list[StateRow]
    has_more: bool = Field(description="whether rows are left out for lack of space")
    has_unused: bool = Field(description="whether rows are left out that still have their initial values")


class RuleCall(BaseModel):
    """One node has handled one event."""

    node: str
    cause: Literal["message", "timer", "command", "own-message", "returned", "start"] = Field(
        description="`own-message`: from `net.after`; `returned`: nobody acknowledged it; `start`: a node's object is made"
    )
    sender: str | None = Field(description="the neighbour that the message came from, or was meant for")
    message: MessageValue | None = Field(
        description="of a timer: the function and its arguments, or null in the declared style"
    )
    rule: CodePlace | None = Field(
        description="where it begins; null: not in a file that is shown, or the node only forwarded"
    )
    lines: list[FileLines] = Field(description="in the order in which the files were entered")
    values: list[LineValue]
    lines_without_values: int = Field(
        description="how many lines ran after the limit for `values` was reached"
    )
    outputs: list[RuleOutput]
    more_outputs: int = Field(description="how many are left out")
    changes: list[VariableChange]
    more_changes: int
    slot: int | None = Field(description="the rule's argument `j`, if it is a neighbour's slot")
    neighbours: list[str] = Field(description="the ids of the node's neighbours, by slot; empty for a method")
    tables: list[StateTable] = Field(
        description="the node's variables after the rule; changed tables come first"
    )


class StepTrace(BaseModel):
    """The rules that ran in the latest step or command; otherwise, those of all events at exactly the time shown."""

    t: float
    events: int = Field(description="as in the socket's `run` message: the moment that this is about")
    commands: list[str] = Field(description="`do` of the commands that took effect")
    calls: list[RuleCall] = Field(description="in order; empty: no rule ran, as when a message is lost")
    more_calls: int = Field(description="how many are left out")


class MessageInFlight(BaseModel):
    """One receiver's copy of a message on one hop."""

    seq: int = Field(description="the message's sequence number, which the copies of a broadcast share")
    sender: str
    receiver: str
    message: MessageValue
    due: float = Field(description="the virtual time at which it arrives")
    held: bool = Field(description="a command has delayed it")
    nth: int | None = Field(
        description="selects it in a command; null: it arrives in this instant, or one of its nodes was removed"
    )


class InFlight(BaseModel):
    """A page of the messages in flight. The list is empty while the simulation is running."""

    t: float
    shared_medium: bool = Field(description="the radio decides when frames arrive, so none are listed")
    counts: dict[str, int] = Field(description="copies by message name, whatever `message` and `held` select")
    held: int = Field(description="how many of these a command has delayed")
    matching: int = Field(description="how many copies match the whole query")
    offset: int = Field(description="how many of these come before this page")
    messages: list[MessageInFlight] = Field(description="in order of arrival")


class Verdict(BaseModel):
    """Whether the protocol does what the scenario expects."""

    fails: bool
    t: float = Field(description="the moment that shows the outcome; for an error, the moment just before it")
    node: str | None = Field(description="the id of the node concerned")
    should: str = Field(description="what should happen, as a sentence")
    happened: str = Field(description="what happens, as a sentence")


class VerdictAnswer(BaseModel):
    """The result of testing a counterexample."""

    verdict: Verdict | None = Field(description="null: the scenario expects nothing, or is too large to test")
