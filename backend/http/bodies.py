"""Defines the request and response bodies of the HTTP API."""

from typing import Annotated, Any, Literal

from pydantic import Base64Bytes, BaseModel, ConfigDict, Field, model_validator

from backend.catalogue.run_problems import WarningDetail
from backend.choices.answers import Chosen
from engine.documents.limits import MAX_NODES, MAX_TIME_S
from engine.networks.geo_origin import AnyOrigin
from engine.scenario.share_link import MAX_FRAGMENT, Question

Fragment = Annotated[
    str, Field(max_length=MAX_FRAGMENT, description="a share link's part after `#`, with or without the `#`")
]
Document = Annotated[
    dict[str, Any], Field(description="a scenario document; GET /api/schemas/scenario describes it")
]


class Asked(BaseModel):
    """The base of request bodies, which refuse unknown fields."""

    model_config = ConfigDict(extra="forbid")


class NewSession(Asked):
    """Where a new session starts from: exactly one of `scenario`, `link`, `example`."""

    scenario: Document | None = None
    link: Fragment | None = None
    example: Annotated[str, Field(max_length=100, description="a name from GET /api/examples")] | None = None
    play: bool | None = Field(
        None, description="start the run when the first viewer connects; default: true, but false for a link"
    )
    hurry: bool = Field(
        False,
        description="simulate the start-up at a higher speed, and return to the usual speed shortly before "
        "the first publication or command",
    )
    from_s: float | None = Field(
        None,
        ge=0,
        allow_inf_nan=False,
        description="first simulate a scenario or an example up to this virtual time at full "
        "speed; default: 0, or for an example shortly before its main event",
    )
    digest: str | None = Field(
        None,
        max_length=64,
        description="the expected digest of a scenario or an example at its duration_s; "
        "`run.verified` reports whether it matched",
    )

    @model_validator(mode="after")
    def _one_of(self) -> NewSession:
        """Check that exactly one source is given, and that a link comes without `from_s` and `digest`."""
        given = [name for name in ("scenario", "link", "example") if getattr(self, name) is not None]
        if len(given) != 1:
            raise ValueError("exactly one of scenario, link and example is needed")
        for name in ("from_s", "digest"):
            if self.link is not None and getattr(self, name) is not None:
                raise ValueError(f"no {name} together with a link, because the link contains its own")
        return self


class RestartAsked(NewSession):
    """Another run for an existing session."""

    token: str = Field(max_length=100, description="the session's token")


class FragmentBody(Asked):
    """A share link's fragment."""

    fragment: Fragment


class MomentAsked(FragmentBody):
    """A link to a run, whose end is to be shared as a moment."""

    question: Question = Field("", description="one line about the moment, shown to people who open the link")


class Created(BaseModel):
    """A new session. The token gives control of the session."""

    id: str
    token: str
    ws: str = Field(description="path of the WebSocket")
    note: str | None = Field(None, description="notices to show to a viewer first")


class SessionInfo(BaseModel):
    """The public information about a session."""

    id: str
    name: str = Field(description="the document's name")
    protocol: str
    nodes: int
    t: float
    digest: str
    viewers: int
    playing: bool
    parked: bool = Field(description="whether the session is stored on disk; a visit loads it again")


class SharedLink(BaseModel):
    """The run so far as a share link."""

    fragment: str
    length: int
    url_path: str = Field(description="path and fragment to append to the server's address")
    digest: str
    end_s: float
    engine: str
    short: bool = Field(
        description="whether the link is so long that a short link (POST /api/links) should be offered"
    )


class Unlinked(BaseModel):
    """What a share link holds."""

    scenario: dict[str, Any]
    engine: str
    digest: str | None
    end_s: float | None
    lead_s: float | None = Field(
        description="the run starts this many seconds before `end_s`; if null, the run opens paused at `end_s`"
    )
    note: str | None = Field(description="set when the link was made by another engine version")


class ShortLink(BaseModel):
    """A short link, content-addressed and immutable."""

    hash: str
    path: str
    kept_until: str = Field(description="the expiry date, which is postponed each time the link is opened")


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


class ScenarioAsked(Asked):
    """A scenario whose parts the user may replace."""

    scenario: Document


class ChoiceAsked(Asked):
    """A scenario that the user is about to start."""

    scenario: Document
    chosen: Chosen = Field("other", description="the part that the user has chosen, which a way out keeps")
    fit_power: bool = Field(False, description="adapt the transmit power to the distances in the network")
    traffic_s: float = Field(
        0,
        ge=0,
        le=MAX_TIME_S,
        description="propose a duration with at least this much traffic, if none is written",
    )


class ProtocolAsked(Asked):
    """A protocol's parameters, as far as they are given."""

    params: dict[str, Any] = Field({}, max_length=100)


class MovementFile(Asked):
    """A movement file: exactly one of `base64` and `text`."""

    base64: Base64Bytes | None = Field(None, description="the bytes of the file, in any encoding, also gzip")
    text: str | None = Field(None, description="the content of the file as text")
    filename: str = Field(
        "",
        max_length=255,
        description="the file name, used in messages; its extension helps to detect the format",
    )
    format: str = Field(
        "", max_length=100, description="a name from GET /api/formats; default: detected from the content"
    )
    columns: list[str] = Field(
        [], max_length=1_000, description="the meaning of each column of a table, in order"
    )
    sheet: str = Field("", max_length=100, description="the sheet of a workbook to read")
    header: int | None = Field(None, ge=0, description="the line of a table's header; 0 if it has no header")
    nodes: list[str] | None = Field(
        None,
        max_length=MAX_NODES,
        description="the node ids of the network; node k of the file is the k-th id; without ids "
        "the file defines its own network",
    )
    origin: AnyOrigin = Field(
        None, description="the `origin` of the network's topology, from which positions are counted"
    )

    @model_validator(mode="after")
    def _one_of(self) -> MovementFile:
        """Check that exactly one of `base64` and `text` is given."""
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
    """What the settings of a radio mean in practice."""

    summary: str = Field(description="a sentence, or empty")
    range_m: float | None = Field(
        None, description="the distance at which half of the frames arrive; null: no such distance"
    )


class Caution(BaseModel):
    """Parameters that will not do what one might expect."""

    text: str
    params: list[str] = Field(
        description="the names of the parameters that the warning mentions, in that order"
    )
    detail: WarningDetail | None = Field(default=None, description="the warning with its kind")


class Health(BaseModel):
    """The server is up."""

    ok: Literal[True] = True
    version: str = Field(description="the version of the engine")
    sessions: int = Field(description="the number of sessions in memory")
    viewers: int
    uptime_s: float
    lan_url: str | None = Field(
        description="the URL at which other machines on the network can open the web UI; null: they cannot"
    )
    page_file: bool = Field(description="whether the standalone HTML file is available at /ringcast.html")
    docs: bool = Field(description="whether the documentation is available at /docs/")
