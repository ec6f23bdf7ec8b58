"""Bodies of the HTTP API: what is asked and what is answered."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import Base64Bytes, BaseModel, ConfigDict, Field, model_validator

from engine.documents.limits import MAX_NODES
from engine.scenario.share_link import Question

MAX_FRAGMENT = 4_000_000

Fragment = Annotated[
    str, Field(max_length=MAX_FRAGMENT, description="a share link's part after `#`, with or without the `#`")
]
Document = Annotated[
    dict[str, Any], Field(description="a scenario document; GET /api/schemas/scenario describes it")
]


class Asked(BaseModel):
    """A body sent to the server."""

    model_config = ConfigDict(extra="forbid")


class NewSession(Asked):
    """Where a new session starts from: exactly one of `scenario`, `link`, `example`."""

    scenario: Document | None = None
    link: Fragment | None = None
    example: Annotated[str, Field(max_length=100, description="a name from GET /api/examples")] | None = None
    play: bool | None = Field(
        None, description="start playing when the first viewer comes; default: true, false for a link"
    )
    from_s: float | None = Field(
        None,
        ge=0,
        allow_inf_nan=False,
        description="first play a scenario or an example to this virtual time, as fast as it goes; "
        "default: 0, for an example shortly before its point",
    )
    digest: str | None = Field(
        None,
        max_length=64,
        description="what the digest of a scenario or an example must be at its duration_s: `run.verified` tells",
    )

    @model_validator(mode="after")
    def _one_of(self) -> NewSession:
        given = [name for name in ("scenario", "link", "example") if getattr(self, name) is not None]
        if len(given) != 1:
            raise ValueError("exactly one of scenario, link and example is needed")
        for name in ("from_s", "digest"):
            if self.link is not None and getattr(self, name) is not None:
                raise ValueError(f"no {name} beside a link, which brings its own")
        return self


class FragmentBody(Asked):
    """A share link's fragment."""

    fragment: Fragment


class MomentAsked(FragmentBody):
    """A link to a run, whose end is to be shared as a moment."""

    question: Question = Field("", description="one line about the moment, for whoever opens the link")


class Created(BaseModel):
    """A new session. Whoever holds the token controls it."""

    id: str
    token: str
    ws: str = Field(description="path of the WebSocket")
    note: str | None = Field(None, description="what a viewer should know first")


class SessionInfo(BaseModel):
    """What anybody may know about a session."""

    id: str
    name: str = Field(description="the document's name")
    protocol: str
    nodes: int
    t: float
    digest: str
    viewers: int
    playing: bool
    parked: bool = Field(description="on disk; a visit brings it back")


class SharedLink(BaseModel):
    """The run so far as a share link."""

    fragment: str
    length: int
    url_path: str = Field(description="path and fragment to append to the server's address")
    digest: str
    end_s: float
    engine: str
    short: bool = Field(description="so long that a short link (POST /api/links) should be offered")


class Unlinked(BaseModel):
    """What a share link holds."""

    scenario: dict[str, Any]
    engine: str
    digest: str | None
    end_s: float | None
    note: str | None = Field(description="set when the link was made by another engine version")


class ShortLink(BaseModel):
    """A short link, content-addressed and immutable."""

    hash: str
    path: str
    kept_until: str = Field(description="date, moved on each time the link is opened")


class StoredLink(BaseModel):
    """The fragment behind a short link."""

    fragment: str
    kept_until: str


class Checked(BaseModel):
    """A scenario that can be run."""

    ok: Literal[True] = True
    nodes: int
    links: int
    events: int


class ProtocolAsked(Asked):
    """A protocol's parameters, as far as they are given."""

    params: dict[str, Any] = Field({}, max_length=100)


class MovementFile(Asked):
    """A movement file: exactly one of `base64` and `text`."""

    base64: Base64Bytes | None = Field(None, description="the bytes of the file, in any encoding, also gzip")
    text: str | None = Field(None, description="what is in the file, decoded")
    filename: str = Field(
        "", max_length=255, description="for messages; its extension is evidence of the format"
    )
    format: str = Field("", max_length=100, description="a name from GET /api/formats; default: recognised")
    columns: list[str] = Field([], max_length=1_000, description="what the columns of a table are, in order")
    nodes: list[str] | None = Field(
        None,
        max_length=MAX_NODES,
        description="ids of the network that moves: number k of the file is the k-th; without them the file "
        "makes a network of its own",
    )

    @model_validator(mode="after")
    def _one_of(self) -> MovementFile:
        if (self.text is None) == (self.base64 is None):
            raise ValueError("exactly one of base64 and text is needed")
        return self

    @property
    def data(self) -> bytes:
        """The bytes of the file."""
        return self.base64 or (self.text or "").encode("utf-8", "replace")


class RadioAsked(Asked):
    """A radio as a scenario document has it."""

    radio: dict[str, Any] = Field(max_length=100)


class RadioSummary(BaseModel):
    """What the settings of a radio amount to."""

    summary: str = Field(description="a sentence, or empty")
    range_m: float | None = Field(None, description="where half of the frames arrive; null: no such distance")


class Caution(BaseModel):
    """Parameters that will not do what one might expect."""

    text: str
    params: list[str] = Field(description="names of those it speaks of, in that order")


class Health(BaseModel):
    """The server is up."""

    ok: Literal[True] = True
    version: str = Field(description="of the engine")
    sessions: int = Field(description="in memory")
    viewers: int
    uptime_s: float
    lan_url: str | None = Field(
        description="where other machines on the network open the page; null: nowhere"
    )
    page_file: bool = Field(
        description="whether /ringcast.html is there: the page as a file without a server"
    )
    docs: bool = Field(description="whether /docs/ is there: the documentation")
