"""Defines the lessons as the web UI receives them. Every number in a lesson comes from a run."""

from typing import Any, Literal

from pydantic import BaseModel, Field

ScreenPart = Literal[
    "map", "ring", "unfolding", "tree", "positions", "control", "count",
    "story", "legend", "switch", "time", "layers", "messages", "battery",
]  # fmt: skip


class LessonTitle(BaseModel):
    """An entry in the list of lessons."""

    name: str
    title: str
    summary: str
    rules: str = Field(
        description="changes with the rules of its challenge, so that results under other rules do not count"
    )


class SourceLine(BaseModel):
    """A line of the protocol."""

    text: str
    ran: bool = Field(description="in this step")


class LessonCode(BaseModel):
    """The function that a step shows, in a file of GET /api/protocols/{name}/source."""

    file: str
    function: str
    first: int = Field(description="its first line; that of the file is 1")
    last: int
    ran: list[int] = Field(description="its lines that ran in this step, at any node")


class Prediction(BaseModel):
    """A question about what the run will show."""

    question: str
    options: list[str]
    right: int | None = Field(description="the option that the run showed; null: the question has no grade")


class LessonLabel(BaseModel):
    """A few words beside a node or a link of the map."""

    at: list[str] = Field(description="the id of a node, or the ids of both ends of a link")
    text: str


class LessonStep(BaseModel):
    """A part of a run, and what to say about it."""

    title: str
    run: int = Field(description="index in the lesson's scenarios")
    start: float
    end: float = Field(description="the same as `start`: nothing runs in this step")
    point: list[str] = Field(description="ids of the nodes that it is about")
    before: list[str] = Field(description="paragraphs; **bold** and `code` as in Markdown")
    after: list[str] = Field(description="paragraphs to show once it has run")
    prediction: Prediction | None
    code: list[SourceLine]
    source: LessonCode | None = Field(
        None, description="the location of `code`; null: the step shows no code"
    )
    show: list[ScreenPart] = Field(default_factory=list, description="the parts of the screen that it needs")
    labels: list[LessonLabel] = Field(default_factory=list)


class Challenge(BaseModel):
    """What the student has to reach from the start of the last step on."""

    less_is_better: bool
    best: Result = Field(description="the result of the lesson's own solution")
    solution: dict[str, Any] = Field(description="the scenario with the commands of that solution")
    reorders: bool = Field(
        False, description="the solution reorders the messages of a protocol that assumes FIFO links"
    )
    hides_closing_text: bool = Field(
        False, description="the text `after` of the last step appears only once the challenge is solved"
    )
    allows_preview: bool = Field(
        False, description="the student may use the preview, because the task contains **preview** in bold"
    )


class Reordering(BaseModel):
    """What the checker finds if messages may overtake each other."""

    states: int = Field(description="the distinct states that its search has visited")
    sentence: str = Field(description="the counterexample in words; empty: the search has found none")
    scenario: dict[str, Any] | None = Field(description="the counterexample")


class Lesson(LessonTitle):
    """A lesson, with the results of simulating it once."""

    scenarios: list[dict[str, Any]] = Field(description="documents with every command of the steps")
    steps: list[LessonStep]
    challenge: Challenge | None = Field(description="the last step, if it is one")


class Result(BaseModel):
    """The verdict and the score of an attempt at a lesson's challenge."""

    state: Literal["open", "solved", "refused", "other run"] = Field(
        description="refused: it has ended and not reached the goal; other run: not one of the challenge"
    )
    value: float | None = Field(description="the value of the measure that counts; null: it has none")
    text: str = Field(description="the value with its unit")
    reason: str = Field(
        description="why it was refused, or is another run; **bold** and `code` as in Markdown"
    )
    is_solution: bool = Field(
        default=False,
        description="the attempt has the commands of the lesson's solution, perhaps at other times",
    )
