"""Defines the server's error responses: where the error is, the value, what is allowed, and a message."""

from typing import Any, Literal, TypeAlias

from pydantic import BaseModel, Field

from engine.core.errors import ScenarioError, shown
from engine.documents.field_types import if_set

ProblemKind: TypeAlias = Literal["plug-in", "no-such-publication"]


class Searched(BaseModel):
    """The period in which a search has found no event."""

    from_s: float
    to_s: float
    cut_short: bool = Field(description="the search ended at its time limit")


class Problem(BaseModel):
    """What is wrong with a request, and what is allowed instead."""

    path: str = Field(description="where the error is, such as `events[2].link`")
    value: str = Field(description="what was found there, shortened, as JSON")
    allowed: str = Field(description="what is allowed instead")
    message: str = Field(description="what is wrong, in a sentence")
    kind: ProblemKind | None = if_set("only for errors on which clients act")
    searched: Searched | None = if_set("only if `find` has found nothing")


class DetailedError(ScenarioError):
    """An error on which clients act. `details` are further fields of its `Problem`."""

    def __init__(self, path: str, value: object, allowed: str, problem: str, **details: object) -> None:
        super().__init__(path, value, allowed, problem)
        self.details = details

    def as_dict(self) -> dict[str, Any]:
        return super().as_dict() | self.details


class FileCandidate(BaseModel):
    """One way to read an ambiguous file. The first four fields are the options that select it."""

    format: str
    columns: list[str]
    sheet: str
    header: int | None
    size: str = Field(description="the size of the resulting network, such as `4 nodes and 3 links`")
    read_as: str = Field(description="for a table, which sheet, header and columns are read")
    sample: str = Field(description="the first links, or the first nodes")


class FilePreview(BaseModel):
    """The beginning of a file, and the formats that fit it."""

    first_lines: list[str] = Field(
        description="the first lines of the file, shortened; empty if the file is not text"
    )
    first_rows: list[list[str]] = Field(
        description="the same lines as the cells of a table; empty if the file is not a table"
    )
    columns: list[str] = Field(
        description="the meaning of each column according to the parameter `columns` and the header, or `-`"
    )
    candidates: list[str] = Field(
        description="format names from GET /api/formats; for a file that was read, its format"
    )
    channels: list[int] = Field(
        default=[], description="the radio channels of a K7 trace, in ascending order"
    )
    readings: list[FileCandidate] = Field(description="the ways to read an ambiguous file; otherwise empty")
    sheets: list[str] = Field(description="the titles of a workbook's visible sheets that have content")
    allowed: str = Field(
        default="",
        description="beside an error: its `allowed`, with the choices of a form instead of command-line options",
    )


class ErrorBody(BaseModel):
    """Body of every error response."""

    error: Problem
    preview: FilePreview | None = Field(
        default=None,
        exclude_if=lambda preview: preview is None,
        description="only for a file that cannot be read",
    )


class Refusal(Exception):
    """An error with an HTTP status, such as for an unknown name, too many requests or a full server.

    Invalid content in a request raises ScenarioError instead.
    """

    def __init__(
        self, status: int, path: str, value: object, allowed: str, message: str, retry_s: int | None = None
    ) -> None:
        self.status = status
        self.retry_s = retry_s
        self.error = Problem(path=path, value=shown(value), allowed=allowed, message=message)
        super().__init__(message)

    @classmethod
    def of(cls, status: int, error: Problem, retry_s: int | None = None) -> Refusal:
        """Return the refusal that has this body."""
        refusal = cls(status, error.path, "", error.allowed, error.message, retry_s)
        refusal.error = error
        return refusal

    def __reduce__(self) -> tuple[Any, ...]:
        """For pickle, by which a worker process returns an error."""
        return Refusal.of, (self.status, self.error, self.retry_s)
