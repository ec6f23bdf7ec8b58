"""Defines the JSON messages of the WebSocket protocol, version 1, which docs/wire.md explains.

`tools/gen_wire.py` turns them into `frontend/src/wire/messages.gen.ts`. `backend.live.binary_frames` has the state frames.
Times are virtual seconds. A node is an index into the latest world where the field says so, its id elsewhere.
"""

from typing import Annotated, Any, Literal, TypeAlias, get_args

from pydantic import BaseModel, ConfigDict, Field, TypeAdapter

from backend._catalogue.protocols import Protocol
from backend._catalogue.run_problems import Stop, WarningDetail
from backend.errors import Searched, _Kind
from engine.documents._response_fields import if_set
from engine.run._air.types import Air
from engine.run._intervals.types import Intervals
from engine.run._measure import outlook as outlooks
from engine.run._measure.delivery_states import SubscriberGroup
from engine.run._measure.layer_timers import LayerStep
from engine.run._measure.link_losses import LinkLosses
from engine.run._measure.recovery_reading import RecoveryReading
from engine.run._measure.repair_steps import RepairSteps
from engine.run._routes.types import NextHops, RingEntries
from engine.run._warnings.direct_links import DirectLinks

VERSION = 1
MIN_SPEED, MAX_SPEED = 0.1, 100.0
MAX_HISTORY = 2_000
MAX_SENDS = 4_000
MAX_LINES = 60
MAX_LOG = 400
MAX_COMPARED = 3
KEPT_AIRS = 4

Short = Annotated[str, Field(max_length=200)]
Ref = Annotated[int, Field(ge=0, le=2**53 - 1, description="chosen by the browser, repeated in the answer")]
Tint = Literal["bytes", "air_time_s", "energy_j", "radio_on_share"]
Pane = Annotated[
    Literal["network", "both", "overlay"] | None,
    Field(description="whether the owner sees the map, the protocol's structure or both; null: the default"),
]


class Strict(BaseModel):
    """A model that refuses unknown fields, and does not convert values of the wrong type."""

    model_config = ConfigDict(extra="forbid", strict=True)


# --- From the browser


class Hello(Strict):
    """The first message of a connection. With the owner's token the viewer is an owner, and without it a watcher."""

    type: Literal["hello"]
    v: int = Field(description="the version of this protocol, 1")
    token: Short | None = None
    pieces: bool = Field(default=False, description="send long messages and frames as `pieces`")
    air: bool = Field(default=False, description="describe the latest publications in `air` and `intervals`")
    client: Short | None = Field(
        default=None,
        description="a random secret that stays the same when the client reconnects; the server then closes the "
        "client's earlier connection",
    )


class Play(Strict):
    """Let virtual time pass."""

    type: Literal["play"]


class Pause(Strict):
    """Stop virtual time."""

    type: Literal["pause"]


class Seek(Strict):
    """Show another moment of the run to everybody; the run itself stays as it is."""

    type: Literal["seek"]
    t: Annotated[float, Field(ge=0)] | None = Field(
        description="the time to show; null, or a time in the future, returns to the present"
    )


class Until(Strict):
    """Run until this next happens, then pause."""

    type: Literal["until"]
    what: Literal["layer", "receive", "miss", "time"] = Field(
        description="a layer becomes incorrect, a node gets a publication, a publication misses "
        "a subscriber, or time t is reached"
    )
    name: Short = Field(default="", description="the name of the layer, or the id of the node")
    t: Annotated[float, Field(ge=0)] = Field(default=0, description="virtual time")


class Speed(Strict):
    """Set how fast virtual time passes."""

    type: Literal["speed"]
    value: Annotated[float, Field(ge=MIN_SPEED, le=MAX_SPEED, description="virtual seconds a second")]


class Step(Strict):
    """Pause, then advance by one engine event, one round (every live node's timers fire) or one second."""

    type: Literal["step"]
    what: Literal["event", "round", "second"]
    back: bool = Field(default=False, description="towards the past")


Lines = dict[Annotated[str, Field(max_length=300)], Annotated[list[int], Field(max_length=2000)]]


class Breakpoints(Strict):
    """From now on, pause the run after each event in which a rule executes one of these lines."""

    type: Literal["breakpoints"]
    lines: Lines = Field(max_length=50, description="as in `find`; without a file, there are no breakpoints")
    node: Short | None = Field(default=None, description="as in `find`")
    run: Annotated[int, Field(ge=0)] = Field(default=0, description="as in `find`")


class Find(Strict):
    """Pause, and go to the next or previous event in which a rule executes one of these lines or sends this message."""

    type: Literal["find"]
    ref: Ref
    lines: Lines = Field(
        default={}, max_length=50, description="line numbers by file; an empty list means any line"
    )
    sends: Short | Annotated[list[Short], Field(max_length=256)] | None = Field(
        default=None, description="the name of a message, or several names"
    )
    node: Short | None = Field(
        default=None, description="the id of the node that runs the rule; null: any node"
    )
    back: bool = Field(default=False, description="towards the past")
    from_s: Annotated[float, Field(ge=0)] | None = Field(
        default=None, description="the virtual time at which the search begins; null: the moment shown"
    )
    from_events: Annotated[int, Field(ge=0)] | None = Field(
        default=None,
        description="with `from_s`: the number of events up to the end of the step at which it begins",
    )
    run: Annotated[int, Field(ge=0)] = Field(
        default=0, description="0: the session's run; 1 and up: a compared run"
    )


class Command(Strict):
    """A scenario event without `t`: takes effect now and is appended to the document."""

    type: Literal["command"]
    ref: Ref
    event: dict[str, Any]
    seq: Annotated[int, Field(ge=0)] | None = Field(
        default=None,
        description="for a command on a message in flight: its `seq` in the list, from which the server sets `nth`",
    )


class Fork(Strict):
    """Continue from the moment shown, without the commands given after it. The run so far is kept as a branch."""

    type: Literal["fork"]
    ref: Ref


class Undo(Strict):
    """Remove the latest command from the scenario and return to the moment before it, or take back a fork."""

    type: Literal["undo"]
    ref: Ref


class Redo(Strict):
    """Return to the branch and time at which the latest undo was requested."""

    type: Literal["redo"]
    ref: Ref


class Switch(Strict):
    """Change to another branch. The run so far is kept as a branch."""

    type: Literal["switch"]
    ref: Ref
    branch: int = Field(description="its id")


class Rename(Strict):
    """Name a branch, which may be the current branch."""

    type: Literal["rename"]
    branch: int
    name: Annotated[str, Field(max_length=60)]


class Delete(Strict):
    """Delete a branch permanently."""

    type: Literal["delete"]
    branch: int


class Compare(Strict):
    """Simulate exactly these runs alongside the session's own run."""

    type: Literal["compare"]
    ref: Ref
    runs: Annotated[
        list[dict[str, Any]],
        Field(max_length=MAX_COMPARED, description="`compare` of a scenario: protocol, radio"),
    ]


class Select(Strict):
    """Ask for `inspect` messages about this node, until another one is selected."""

    type: Literal["select"]
    node: Short | None = Field(description="id")
    channel: Short | None = Field(None, description="whose routing table to send")


class Show(Strict):
    """Choose what to stream besides the publications and subscriptions in flight and their losses."""

    type: Literal["show"]
    messages: Annotated[list[Short], Field(max_length=64, description="names: these in flight, and lost")]
    losses: bool = Field(False, description="also show every message that the radio loses")
    totals: bool = Field(False, description="send `radio-use` messages")
    tint: Tint | None = Field(None, description="also send the value of this metric for each node")
    towards: Short | None = Field(None, description="the id of the subscriber for `next_hops` in `routes`")
    entries: Short | None = Field(None, description="the channel for `ring` in `routes`")


class PreviewMove(Strict):
    """A move to try in a preview, with the fields of `move-node`."""

    node: Short
    x: float
    y: float


class Preview(Strict):
    """Ask what a publication would do at the moment shown. Without `node`, `fail` and `move`, cancel the last request."""

    type: Literal["preview"]
    ref: Ref
    node: Short | None = Field(
        default=None,
        description="the id of the publisher; null: try up to three of the scenario's publishers",
    )
    channel: Short | None = Field(
        default=None, description="as in `publish`; without this and `content`, the server chooses"
    )
    content: dict[str, Any] | None = Field(default=None, description="as in `publish`")
    fail: list[Short] = Field(
        default=[], max_length=2, description="what fails first: the id of a node, or the ends of a link"
    )
    move: PreviewMove | None = Field(
        default=None, description="a node that moves before anything else happens"
    )
    publishes: bool = Field(default=True, description="false: answer only with the links after `move`")
    holds: bool = Field(
        default=False,
        description="if the run has fallen behind its speed, it waits until this connection's next `preview`; "
        "only for the owner",
    )


class Point(Strict):
    """Where the owner points while presenting: in the network's coordinates; both null: nowhere."""

    type: Literal["point"]
    x: float | None
    y: float | None
    node: Short | None = Field(default=None, description="the id of the node at that point, if any")


Box = Annotated[list[float], Field(min_length=4, max_length=4, description="left, top, right, bottom")]


Selected = Annotated[
    list[Short], Field(max_length=2, description="the id of the selected node, or the ends of the link")
]


class ShownStep(Strict):
    """The step of a lesson that the owner shows. Watchers get its text from GET /api/lessons/{name}."""

    name: Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,100}$", description="of the lesson")]
    step: Annotated[int, Field(ge=1, le=1_000, description="1 is the first")]
    has_run: bool = Field(description="whether the step has run, so that its result is shown")


class Look(Strict):
    """What the owner sees. `box` is the part of the network on the map, in its coordinates; null: all of it."""

    type: Literal["look"]
    box: Box | None
    pane: Pane = None
    selected: Selected = []
    lesson: ShownStep | None = None


class Follow(Strict):
    """Whether a watcher's map follows the owner's map. It follows until the watcher moves it."""

    type: Literal["follow"]
    value: bool


class Lead(Strict):
    """The owner goes on in another session, and watchers should come along."""

    type: Literal["lead"]
    session: Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,64}$")]
    ref: Ref | None = Field(
        default=None,
        description="if it is given, the server replies with `done`, and leads nobody on if the owner has since "
        "connected again",
    )


class Ask(Strict):
    """Ask all watchers a question, which replaces any earlier question."""

    type: Literal["ask"]
    question: Annotated[Short, Field(min_length=1)]
    about: Literal["link", "node", "option"] = Field(description="what an answer is")
    options: Annotated[list[Short], Field(max_length=8)] = []


class ReopenPoll(Strict):
    """Open a poll again that a restart of the server has lost. Ignored if the session has had a poll since then."""

    type: Literal["reopen-poll"]
    poll: Short = Field(description="its id")
    asked: Ask


class Vote(Strict):
    """Answer the question. This replaces an earlier answer of the same voter."""

    type: Literal["vote"]
    poll: Short = Field(description="its id")
    voter: Short = Field(description="random, and new for each poll; it outlasts a lost connection")
    answer: Annotated[
        list[Short], Field(max_length=2, description="an option, a node id, or the ends of a link")
    ]
    serial: Annotated[int, Field(ge=0, le=2**53 - 1)] = Field(
        default=0,
        description="grows with each change of the answer, so that a delayed vote replaces no later vote",
    )
    ref: Ref | None = Field(default=None, description="if it is given, the server replies with `voted`")


class ClosePoll(Strict):
    """Take no more answers, and show them to everybody."""

    type: Literal["close-poll"]
    forget: bool = Field(default=False, description="remove question and answers instead")


class Link(Strict):
    """Ask for a share link to the moment shown. Answered by `linked`."""

    type: Literal["link"]


class More(Strict):
    """Ask for the next description that `deferred` has announced."""

    type: Literal["more"]


class Ping(Strict):
    """Check that the connection is alive. The server answers with `pong`."""

    type: Literal["ping"]
    ref: Ref


ClientMessage: TypeAlias = Annotated[
    Hello
    | Play
    | Pause
    | Seek
    | Until
    | Speed
    | Step
    | Find
    | Breakpoints
    | Command
    | Fork
    | Undo
    | Redo
    | Switch
    | Rename
    | Delete
    | Compare
    | Select
    | Show
    | Preview
    | Point
    | Look
    | Follow
    | Lead
    | Ask
    | ReopenPoll
    | Vote
    | ClosePoll
    | Link
    | More
    | Ping,
    Field(discriminator="type"),
]
CLIENT: tuple[type[Strict], ...] = get_args(get_args(ClientMessage)[0])
WATCHERS_MAY = (Hello, Select, Show, Preview, Follow, Vote, More, Ping)

parse_client: TypeAdapter[ClientMessage] = TypeAdapter(ClientMessage)


# --- From the server


class Outgoing(BaseModel):
    """A message from the server."""

    model_config = ConfigDict(extra="forbid")


class OwnValues(Outgoing):
    """The values of single nodes by node index, and the signals of links. A list that does not apply is empty."""

    roles: list[str | None] = []
    tx_dbm: list[float] = []
    gain_dbi: list[float] = []
    antenna_height_m: list[float] = []
    uses_heights: bool = False
    has_signals: bool = Field(default=False, description="whether the file's signals decide the links")
    snr_db: list[float | None] = Field(default=[], description="for each link, forwards and backwards")
    noise_dbm: float | None = None


class World(Outgoing):
    """The network, sent again with a new epoch when nodes or links are added or moved."""

    type: Literal["world"] = "world"
    epoch: int = Field(
        description="a number that identifies this `world` message. Each frame names the epoch that it belongs to"
    )
    ids: list[str]
    names: list[str]
    x: list[float] = Field(description="drawing coordinates")
    y: list[float] = Field(description="the y coordinate, which increases downwards as on a screen")
    z: list[float] | None = Field(
        description="the heights in metres if links depend on a radio range, in which case a new node needs no "
        "`links`; otherwise null"
    )
    range_m: float | None = Field(
        default=None,
        description="the nominal range: the distance at which half of the frames arrive without shadowing, or else the "
        "network's `range_m`; null if distances alone do not decide the links, or if no distance is short enough",
    )
    mobile: list[int] = Field(
        default=[], description="the indices of the mobile nodes, which `move-node` cannot move"
    )
    links: list[int] = Field(description="the node indices of the links, as a flat list: a0, b0, a1, b1 …")
    direct_links: DirectLinks | None = if_set(
        "how many measured links the run had at its start; only if the file has such links"
    )
    removed: list[int] = Field(
        description="the indices of removed nodes. These nodes keep their indices, but are not drawn"
    )
    root: int = Field(description="index of the dedicated root, -1 for none")
    channels: list[str] = Field(
        description="the channel names, by channel number. For content-based protocols, each entry describes the "
        "content of publications in words"
    )
    components: list[int] = Field(
        description="sizes of the connected components of the document's network, largest first"
    )
    corners: list[float] = Field(
        description="x, y, x, y: two corners of the area that nodes move in; empty: the nodes are static"
    )
    quality: list[float] = Field(
        description="the share of radio messages that get through, with two numbers for each link: forwards and "
        "backwards. 0 means unknown. The list is empty if no link has a known quality"
    )
    unit_m: float | None = Field(
        default=None, description="the metres in one unit of x and y; null: the positions are only a drawing"
    )
    own: OwnValues | None = Field(
        default=None,
        exclude_if=lambda own: own is None,
        json_schema_extra={"x-optional": True},
        description="only if nodes or links have their own values",
    )


class Recovery(Outgoing):
    """How long each judged layer took to recover in the latest episode of the report; null: not legitimate now."""

    t: float = Field(description="the virtual time of power-on, the fault or the change of subscriptions")
    caused_by: dict[str, int] = Field(
        description="the commands of that time by what they do; empty: power-on"
    )
    seconds: list[float | None] = Field(
        description="from the fault until the layer was legitimate, to stay so"
    )
    rounds: list[int | None] = Field(description="the same durations in asynchronous rounds")
    relapsed_s: float | None = Field(default=None, description="as in the report: when errors last returned")
    unsettled_s: float | None = Field(
        default=None,
        description="`t`, or the beginning of the unfinished episodes directly before this episode; null: power-on",
    )
    cause: int | dict[str, Any] | None = Field(
        default=None,
        description="the first fault since `unsettled_s`, or else the first change of subscriptions: its index in "
        "the scenario's events, or the generated command",
    )
    more: int = Field(default=0, description="the number of commands that have followed `cause`")
    reading: RecoveryReading | None = Field(
        default=None, description="what the story line and the timeline show; the server always sends it"
    )
    steps: RepairSteps | None = if_set(
        "the steps since the latest fault; missing while `reading.phase` is `unjudged` or a fault is hidden"
    )


class Outlook(Outgoing):
    """Whether the protocol promises to recover from all that has happened since it was last correct."""

    state: outlooks.State = Field(
        description="lossy: only on a radio that loses nothing; overdue: it does, but its time to settle is over"
    )
    reason: str = Field(description="why it may not heal; empty: it will, or the fault is hidden")
    damage: list[outlooks.Damage] = Field(description="what was hit; empty while the fault is hidden")


class Flooded(Outgoing):
    """The protocol has fallen back on flooding for the latest publication."""

    publication: int = Field(description="its number")
    reason: str = Field(description="when the protocol does that")


class SpecialNode(Outgoing):
    """A node at which subscriptions and publications meet, or to which a parameter gives a role."""

    node: str = Field(description="its id")
    role: str = Field(description='what the protocol calls it, such as "broker"')
    of: str = Field(
        description="the channel or filter in words, or the number of filters if there are several; empty for the "
        "role from a parameter"
    )


class Travel(Outgoing):
    """The cost of messages between distant nodes, counted in three categories."""

    overlay: int = Field(description="sent by a rule of the protocol")
    underlay: int = Field(description="hops between routers")
    access: int = Field(description="hops between clients and their routers")


class Hunt(Outgoing):
    """The hunt for the latest hidden fault. While it is open, frames show neither the fault nor which nodes are wrong."""

    t: float = Field(description="when it was hidden")
    state: Literal["open", "found", "given up"]
    guesses: int
    latest: list[str] = Field(description="the latest guess: a node id, or the ends of a link")
    close: bool = Field(description="that guess has a node in common with the fault")


Previewers = Literal["all", "owner", "nobody"]


class RunState(Outgoing):
    """The current status of the run."""

    type: Literal["run"] = "run"
    t: float = Field(description="the moment shown")
    present: float | None = Field(
        None,
        description="the latest simulated time while a past time is shown, or null while the present is shown",
    )
    jumps: int = Field(
        0,
        description="a counter of jumps in time. When it changes, the viewer should clear its picture, and a full"
        " frame follows",
    )
    playing: bool = Field(
        description="whether virtual time is advancing, or will advance after the current replay"
    )
    speed: float = Field(description="the requested speed")
    hurrying: float | None = Field(
        None, description="the speed that applies instead while the run hurries through its start-up"
    )
    achieved: float = Field(
        description="the measured speed, in virtual seconds per real second; 0 while paused"
    )
    held: bool = Field(False, description="the run has fallen behind, and waits for a `preview` with `holds`")
    digest: str = Field(
        description="16 hexadecimal digits: a hash over every send, receipt, drop and delivery so far"
    )
    events: int = Field(description="engine events so far")
    viewers: int = Field(description="the number of viewers, counted on the track with the most connections")
    followers: int = Field(0, description="watchers whose map follows the owner's")
    counts: dict[str, int] = Field(description="messages sent, by name")
    travel: dict[str, Travel] = Field(
        {}, description="the same messages in three categories; empty: all messages go to neighbours"
    )
    dropped: dict[str, int] = Field(description="messages lost, by reason")
    ended: bool = Field(description="whether the session has reached its limit of virtual time")
    until: Until | None = Field(
        None,
        description="the `until` request in effect, or null. If `playing` is false, its condition has been met",
    )
    at_breakpoint: bool = Field(default=False, description="the run has paused at a line of `breakpoints`")
    replaying: float | None = Field(
        None, description="the time at which the current replay will end, or null"
    )
    verified: bool | None = Field(
        None,
        description="whether the run reached the expected digest. It is null if no digest is expected, or if the "
        "digests have not been compared yet",
    )
    changed: bool = Field(default=False, description="the scenario has commands that the owner gave")
    undoable: int = Field(0, description="how often `undo` is possible, at least")
    redoable: int = Field(0, description="how often `redo` is possible")
    saved: bool = Field(
        True,
        description="false if the server cannot write to its disk, in which case a restart would lose the run",
    )
    recovery: Recovery
    outlook: Outlook | None = Field(
        None, description="whether the protocol promises to recover; null if no layer has a judge"
    )
    flooded: Flooded | None = Field(
        None,
        description="if the protocol fell back on flooding for the latest publication, the number of that "
        "`publication` and the `reason`; otherwise null",
    )
    special: list[SpecialNode] = Field(
        [],
        description="the nodes at which subscriptions meet their publications, such as Hash's brokers; empty "
        "during the hunt for a hidden fault. They follow the nodes that a parameter lists, such as `routers`",
    )
    waiting: list[str] = Field(
        default=[],
        description="on a radio with a time scale above 1, the nodes that wait with a publication for a timer",
    )
    previews_for: Previewers = Field(
        default="all", description="who may preview a run of this kind and size now; see also `NoPreview`"
    )
    measuring: bool = Field(
        False, description="nodes are still finding out which links are good enough to use"
    )
    by_quality: bool = Field(
        default=False, description="links are chosen by their measured quality, and not by a handshake alone"
    )
    measured_at: float = Field(0, description="when the first measurement of links ends; 0: there is none")
    stopped: str = Field(
        "",
        description="why the run cannot continue from this moment, such as a message storm in a plug-in; "
        "otherwise empty",
    )
    stop: Stop | None = Field(default=None, description="`stopped` with its kind; null: the run can continue")
    hunt: Hunt | None = None
    losses: LinkLosses | None = if_set(
        "the current losses; missing if neither the radio nor a command sets any"
    )
    warnings: list[str] = Field(
        [], description="warnings about unexpected effects of the parameters, the radio and the commands"
    )
    warning_details: list[WarningDetail] = Field(default=[], description="`warnings` with their kinds")


class Reached(Outgoing):
    """What became of the latest publications, at most 2,000, in the order of their numbers."""

    first: int = Field(description="the number of the first publication in these lists")
    t: list[float]
    expected: list[int] = Field(description="the number of expected subscribers")
    reached: list[int] = Field(description="how many of these subscribers have received it")
    on_its_way: list[int] = Field(description="for how many of these subscribers a copy is in flight")
    kept: list[int] = Field(
        description="for how many of these subscribers a copy is stored; the others missed it"
    )


class Document(Outgoing):
    """The run's scenario has changed: it keeps its first `common` events, and `events` follow them."""

    type: Literal["document"] = "document"
    common: int = Field(description="how many events stay")
    events: list[dict[str, Any]]


class Difference(Outgoing):
    """The first few commands that only one of two branches has, and the number of further commands."""

    events: list[dict[str, Any]]
    more: int


class Branch(Outgoing):
    """Another branch of the run, compared with the current branch."""

    id: int
    name: str = Field(description="empty: it has none")
    leaves: float = Field(description="when the two branches diverge")
    t: float = Field(description="how far it was simulated")
    only_there: Difference
    only_here: Difference
    expected: int = Field(
        description="the number of expected subscribers of the branch's latest finished publication"
    )
    reached: int = Field(description="how many of these subscribers received it")


class Branches(Outgoing):
    """The `id` and `name` of the current branch, and all other branches."""

    type: Literal["branches"] = "branches"
    id: int
    name: str
    others: list[Branch]


By = Literal["owner", "scenario", "event", "workload"]


class EventMessage(Outgoing):
    """A command took effect: an event of the document, or a command generated by the workload or by an event."""

    type: Literal["event"] = "event"
    index: int | None = Field(
        description="the command's index in the scenario's events, or null for a command of the workload"
    )
    event: dict[str, Any] = Field(description="the command, including `t`")
    by: By = Field(
        description="where the command came from: `owner` (given in this session), `scenario` (listed in the "
        "scenario), `event` (generated by the fault storm or loss burst at `index`) or `workload` "
        "(generated by the workload, or by the trace of the network). Generated commands are not "
        "stored in the scenario"
    )
    named: dict[str, Any] | None = Field(
        default=None,
        description="the command with the ids of its nodes, if it has chosen up to eight nodes; "
        "or the note that replaces it, if the radio leaves out its link",
    )


class Delivered(Outgoing):
    """The time and hop count of one delivery."""

    t: float
    hops: int | None = Field(description="null: the route is unknown")


class Publication(Outgoing):
    """A publication; sent when published and whenever it changed."""

    type: Literal["publication"] = "publication"
    id: str
    number: int = Field(description="what sends and deliveries in state frames call it")
    t: float
    node: str = Field(description="id of the publisher")
    channel: str
    data: Any = None
    subscribers: list[SubscriberGroup] = Field(
        default=[], description="each subscriber but the publisher in exactly one group, by its state"
    )
    delivered: dict[str, Delivered] = Field(description="the deliveries so far, by subscriber id")
    duplicates: int = Field(description="the number of duplicate deliveries")
    messages: int = Field(
        description="the number of messages sent, which is incomplete if the route of a delivery is unknown"
    )
    done: bool = Field(description="whether all expected receivers got it")
    final: bool = Field(
        description="whether no copy is left. If so, `delivered`, `duplicates` and `messages` will not change "
        "again"
    )
    is_broadcast: bool = Field(
        default=False, description="whether a node has broadcast it", json_schema_extra={"x-optional": True}
    )
    is_by_subscriber: bool = Field(
        default=False,
        description="whether the publisher itself subscribed to it at that time. `subscribers` never includes "
        "the publisher",
        json_schema_extra={"x-optional": True},
    )


class AirNews(Outgoing):
    """What is new about a publication's frames. It precedes the state frame with their sends, unless it is deferred."""

    type: Literal["air"] = "air"
    is_whole: bool = Field(description="false: append the lists to the lists that were sent before")
    air: Air


class IntervalNews(Outgoing):
    """What is new about a publication's copies on the ring. It is sent like `air`."""

    type: Literal["intervals"] = "intervals"
    is_whole: bool = Field(
        description="false: append the lists to the lists that were sent before; `owners` is then empty"
    )
    intervals: Intervals


class Routes(Outgoing):
    """The routing entries that the pictures draw. It replaces the previous message of its type."""

    type: Literal["routes"] = "routes"
    next_hops: NextHops | None = Field(description="towards the subscriber in `show`, or the only subscriber")
    ring: RingEntries | None = Field(description="for the channel in `show`, or that of a new subscription")


class Deferred(Outgoing):
    """Descriptions of earlier publications are waiting. Send `more` to get the next description."""

    type: Literal["deferred"] = "deferred"
    left: int = Field(description="how many are waiting; 0: the viewer has all of them")


class LineOfNode(Outgoing):
    """A line of the event log."""

    t: float
    node: int = Field(description="index of the node it happened at, or -1")


class SendLine(LineOfNode):
    """The node sent a message."""

    kind: Literal["send"] = "send"
    message: str = Field(description="its name")
    to: int = Field(
        description="index of the receiver, or -1: all neighbours, or those of the overlay `over`"
    )
    over: str
    fields: dict[str, Any] = Field(description="the message's fields, by name")


class ReceiveLine(LineOfNode):
    """The node received a message."""

    kind: Literal["receive"] = "receive"
    message: str
    sender: int


class LossLine(LineOfNode):
    """A message did not reach the node."""

    kind: Literal["loss"] = "loss"
    message: str
    sender: int
    reason: int = Field(description="the number of the drop reason, as in state frames")


class DeliveryLine(LineOfNode):
    """The node's application got a publication."""

    kind: Literal["delivery"] = "delivery"
    publication: str = Field(description="id")


class LayerLine(LineOfNode):
    """A layer became legitimate, or stopped being so."""

    kind: Literal["layer"] = "layer"
    layer: str = Field(description="name")
    wrong: int = Field(description="wrong variables")
    seconds: float | None = Field(description="how long it had been wrong; null: since before this session")


class PublicationLine(LineOfNode):
    """The node published."""

    kind: Literal["publication"] = "publication"
    publication: str
    channel: str
    expected: int = Field(description="how many should get it")


class CompletionLine(LineOfNode):
    """All expected nodes got a publication of this node."""

    kind: Literal["completion"] = "completion"
    publication: str
    expected: int
    seconds: float = Field(description="from the publication to the last delivery")
    messages: int | None = Field(description="null: the route of a delivery is unknown")
    duplicates: int
    final: bool = Field(default=False, description="there will be no more messages and duplicates")


Line: TypeAlias = Annotated[
    SendLine | ReceiveLine | LossLine | DeliveryLine | LayerLine | PublicationLine | CompletionLine,
    Field(discriminator="kind"),
]


class Attached(Outgoing):
    """The times at which nodes attached to brokers, in order. It is empty if no node needs a broker."""

    t: list[float]
    node: list[int]
    broker: list[int] = Field(description="the index of the broker, or -1 for no broker")


class History(Outgoing):
    """The run's history. Its curves have at most 2,000 samples, and merged samples keep the largest counts."""

    type: Literal["history"] = "history"
    t: list[float]
    wrong: list[list[int]] = Field(
        description="for each layer, the number of wrong variables at each sample time"
    )
    since: list[float | None] = Field(
        description="for each layer, the time since which it has been legitimate, or null"
    )
    publications: Reached
    attached: Attached
    log: list[Line] = Field(description="the latest 400 lines of the event log")
    named: dict[int, dict[str, Any]] = Field(
        default={},
        description="by index: the scenario's events that have chosen nodes or become notes, as in `event`",
    )


class Log(Outgoing):
    """Lines of the event log, the most informative ones where there are too many. Commands come as `event` messages."""

    type: Literal["log"] = "log"
    lines: list[Line]


class NamedNeighbour(Outgoing):
    """A neighbour that a fact names."""

    node: int = Field(description="its index")
    name: str


class Fact(Outgoing):
    """One value of a layer, as text."""

    label: str
    value: str
    wrong: bool
    help: str
    neighbours: list[NamedNeighbour] = Field(default=[], description="those that `value` begins by listing")
    more: str = Field(default="", description="the rest of `value` after `neighbours`")
    neighbour_limit: int | None = Field(
        default=None, description="if `value` counts the neighbours in use: how many a node may use"
    )
    precedes_label: bool = Field(default=False, description="as in `3 routing entries`")


class LayerFacts(Outgoing):
    """The values of one layer of a node."""

    name: str
    title: str
    wrong: int = Field(description="wrong variables of this node's layer")
    facts: list[Fact]


class CellDetails(Outgoing):
    """What the text of a cell says: a duration, or a ring position and the name of its node."""

    column: int
    seconds: float | None = None
    stale: bool = Field(default=False, description="the entry is older than its lease")
    position: int | None = None
    owner: str = ""


class Row(Outgoing):
    """A row of a table."""

    cells: list[str]
    wrong: bool
    in_use: bool = Field(description="the latest publication here used this entry")
    key: int = Field(description="the key with which to ask for the entry's origin")
    details: list[CellDetails] = []


class Table(Outgoing):
    """A node's routing table."""

    title: str
    columns: list[str]
    rows: list[Row]
    note: str
    channel: str | None = Field(default=None, description="null if the protocol routes by content")
    remark: str = Field(default="", description="`note` without its first sentence, which names the channel")


class Usage(Outgoing):
    """The bytes, air time and energy that one node or all nodes have used, as in the run report.

    Sleeping radios are counted after the warm-up, and other radios from the start.
    """

    bytes: int = Field(description="the bytes sent")
    publication_bytes: int
    upkeep_bytes: int
    air_time_s: float = Field(description="the time spent sending")
    receiving_s: float
    listening_s: float
    energy_j: float = Field(description="the energy for sending and receiving")
    listening_j: float
    sleeping_s: float = 0.0


class NodeBudget(Outgoing):
    """A node's share of time spent sending, and its projected battery life, as in the run report."""

    node: str = Field(description="id")
    air_time_share: float = Field(description="from 0 to 1, of the time in which the node was switched on")
    battery_days: float | None = Field(description="null without the radio's `battery_mah`")
    channel_utilisation: float | None = Field(
        default=None,
        exclude_if=lambda share: share is None,
        json_schema_extra={"x-optional": True},
        description="the share in which the node or a neighbour sent; only if `world` has `own`",
    )
    radio_on_share: float | None = Field(
        default=None,
        exclude_if=lambda share: share is None,
        json_schema_extra={"x-optional": True},
        description="from 0 to 1; only if the radios sleep",
    )


class SleepingRadios(Outgoing):
    """How long sleeping radios have been on since the warm-up, as in the run report."""

    warmup_s: float
    mean_radio_on_share: float | None = Field(description="null until a node has been on after the warm-up")
    most_awake: NodeBudget | None
    is_overloaded: bool = Field(description="if so, the radio times and battery lives are not validated")
    has_traffic_gap: bool = Field(description="if so, time without traffic overstates the battery lives")


def _sleeping() -> Any:
    return Field(
        default=None,
        exclude_if=lambda sleep: sleep is None,
        json_schema_extra={"x-optional": True},
        description="only if the radios sleep",
    )


class RadioUse(Outgoing):
    """Bytes, air time and energy, for a viewer whose `show` asks for them."""

    type: Literal["radio-use"] = "radio-use"
    t: float
    total: Usage
    busiest: str = Field(description="id of the node that has the highest `energy_j`")
    most_energy_j: float
    tint: Tint | None
    values: list[float] = Field(description="the values of `tint`, by node index; empty without `tint`")
    budget: NodeBudget | None = Field(default=None, description="of the node with the highest share")
    first_empty: NodeBudget | None = Field(
        default=None, description="of the node with the shortest battery life"
    )
    warnings: list[str] = Field(default=[], description="about the duty cycle and the projected battery life")
    warning_details: list[WarningDetail] = Field(default=[], description="`warnings` with their kinds")
    sleep: SleepingRadios | None = _sleeping()


class Inspect(Outgoing):
    """The internal state of the selected node."""

    type: Literal["inspect"] = "inspect"
    node: str = Field(description="id")
    t: float
    name: str
    layers: list[LayerFacts]
    subscriptions: list[str] = Field(
        description="the node's subscriptions: channel names, or content filters in words"
    )
    table: Table | None
    messages: list[Line] = Field(description="the node's latest log lines, newest last")
    radio_use: Usage
    budget: NodeBudget | None = Field(default=None, description="null if the node has never been switched on")
    sleep: SleepingRadios | None = _sleeping()


class PreviewHop(Outgoing):
    """A transmission to one receiver in a preview, with the same values as a send in a state frame."""

    t: float = Field(description="when it would be sent")
    sender: int = Field(description="index")
    receiver: int = Field(description="index")
    from_pos: int = Field(description="the sender's ring position, or -1")
    to_pos: int = Field(description="a ring position, the index of a distant destination, or -1")
    kind: int = Field(description="the index of the message in the protocol's `messages`")
    lost: str = Field(description="the reason for its loss, such as `dead-link`; empty: it is not lost")
    on_route: bool = Field(
        description="whether it is a part of the route by which a subscriber first gets it"
    )


class PreviewOutcome(Outgoing):
    """What would become of one publication. Nodes are ids, and each subscriber but the publisher is in one group."""

    node: str = Field(description="the publisher")
    channel: str = Field(description="the channel, or the content in words")
    subscribers: list[SubscriberGroup] = Field(
        default=[], description="each subscriber but the publisher in exactly one group, by its state"
    )
    delivered: dict[str, Delivered] = Field(description="the subscribers that would get it")
    is_by_subscriber: bool = Field(
        default=False,
        description="whether the publisher itself subscribes to it",
        json_schema_extra={"x-optional": True},
    )
    transmissions: int | None = Field(description="null: the route of a delivery is unknown")
    finished: bool = Field(description="false: copies still travel, so `transmissions` is a lower bound")
    hops: list[PreviewHop] = Field(description="in the order of sending; only the first outcome has them")
    left_out: int = Field(description="the number of further hops, beyond the limit of 4,000")
    air: Air | None = Field(
        default=None, description="the frames, in the first outcome and only if a node would broadcast it"
    )
    intervals: Intervals | None = Field(
        default=None,
        description="the copies on the ring, in the first outcome and only if the protocol declares intervals",
        json_schema_extra={"x-optional": True},
    )


NoPreviewReason = Literal[
    "too-large", "playing", "testbed", "hidden-fault", "question", "unsaved", "error", "refused", "busy"
]


class NoPreview(Outgoing):
    """Why there is no preview."""

    reason: NoPreviewReason = Field(
        description="too-large: too many nodes or events; playing: a network of this size must be paused; "
        "question: a poll or prediction is open; unsaved: the nodes' state cannot be copied; error: a rule "
        "raises; refused: the command is impossible; busy: the watchers have used up their CPU time for now"
    )
    message: str = Field(
        description="a complete sentence; for `refused`, with the request's field, its value and what is allowed"
    )
    brief: str = Field("", description="the sentence without the field, for a user who has only pointed")


class PreviewedLink(Outgoing):
    """A link that a moved node would have."""

    node: int = Field(description="the index of the node at the other end")
    dbm: float | None = Field(
        description="the mean received power with shadowing; null if the radio has no powers"
    )
    margin_db: float | None = Field(
        description="how far `dbm` is above the sensitivity, or above the least power of a link if that is higher"
    )


class PreviewedMove(Outgoing):
    """What a move would change. Only links that work in both directions count, and clients are left out."""

    links: list[PreviewedLink]
    before: list[int] = Field(description="the indices of the nodes that the node is linked with now")
    partitions: int = Field(description="the number of partitions now")
    joined: int = Field(description="how many of these partitions the node would connect; 1: it joins none")
    split: int = Field(
        description="into how many partitions the node's partition would fall; 1: it stays whole"
    )


class Previewed(Outgoing):
    """The answer to `preview`. A request that a later request has replaced gets no answer."""

    type: Literal["previewed"] = "previewed"
    ref: int
    t: float = Field(description="the moment at which the copy of the run published")
    outcomes: list[PreviewOutcome] = Field(
        description="one for each publisher that was tried, the worst first"
    )
    by_chance: bool = Field(description="the radio loses messages at random, so this is one possible outcome")
    none: NoPreview | None = Field(description="why `outcomes` is empty, if a publication was asked for")
    moved: PreviewedMove | None = Field(default=None, description="the links after the request's `move`")


class Done(Outgoing):
    """The command with this `ref` was applied."""

    type: Literal["done"] = "done"
    ref: int
    index: int = Field(
        description="the command's index in the scenario's events; after `fork`, `undo`, `redo` and `switch`, the"
        " first index at which the scenario has changed"
    )


class ErrorMessage(Outgoing):
    """A request was refused."""

    type: Literal["error"] = "error"
    ref: int | None = Field(
        description="null if the message had no `ref`, or if the run has paused because a command in its scenario"
        " cannot be applied"
    )
    path: str
    value: str
    allowed: str
    message: str
    kind: _Kind | None = if_set("only for errors on which clients act")
    searched: Searched | None = if_set("only if `find` has found nothing")


class Bye(Outgoing):
    """The server is about to close the connection."""

    type: Literal["bye"] = "bye"
    message: str
    code: int = Field(description="the close code that follows")


class Pointed(Outgoing):
    """Where the owner points, for everybody else."""

    type: Literal["pointed"] = "pointed"
    x: float | None
    y: float | None
    node: str | None = Field(default=None, description="as in `point`")


class Looked(Outgoing):
    """What the owner sees, for watchers: see `Look`."""

    type: Literal["looked"] = "looked"
    box: Box | None
    pane: Pane = None
    selected: Selected = []
    lesson: ShownStep | None = None


class Linked(Outgoing):
    """The answer to `link`, with the share link."""

    type: Literal["linked"] = "linked"
    fragment: str = Field(description="a share link's part after `#`")


class Led(Outgoing):
    """For watchers: the owner has gone on in another session."""

    type: Literal["led"] = "led"
    session: str


class Tally(Outgoing):
    """The number of votes for one answer."""

    answer: list[str]
    votes: int


class Poll(Outgoing):
    """A question to all watchers."""

    id: str
    asked: Ask
    votes: int = Field(description="only the owner is told of each new one")
    result: list[Tally] | None = Field(description="the most frequent first; null: it still takes answers")
    waiting: int = Field(
        default=0,
        description="the connected watchers who have not answered; only the owner is told of each change",
    )


class Polled(Outgoing):
    """The poll was opened, changed or removed."""

    type: Literal["polled"] = "polled"
    poll: Poll | None


class Voted(Outgoing):
    """Answers a `vote` that has a `ref`, even if the poll has ended."""

    type: Literal["voted"] = "voted"
    ref: int
    state: Literal["open", "closed", "replaced", "lost"] = Field(
        description="of the poll. replaced: other polls have followed, and its answers are no longer known; lost: the "
        "session has had no poll since it was last loaded"
    )
    answer: list[str] | None = Field(
        description="this voter's answer that counts; null: none does, or the poll was replaced or lost"
    )


class Pieces(Outgoing):
    """The next binary messages are the pieces of one long message or frame. They show that a slow link still works."""

    type: Literal["pieces"] = "pieces"
    size: int = Field(description="the bytes of all pieces together")
    is_text: bool = Field(description="true: a message in UTF-8; false: a frame")


class Pong(Outgoing):
    """Answers `ping`."""

    type: Literal["pong"] = "pong"
    ref: int


class SharedMoment(Outgoing):
    """The moment that the link of this session is about."""

    t: float
    from_s: float = Field(description="a slightly earlier time, from which the replay starts")
    question: str = Field(description="from the person who shared the link; may be empty")


class ComparedInfo(Outgoing):
    """A run that is simulated alongside the session's own run."""

    id: str = Field(description="can be used instead of a session id to address this run")
    variant: dict[str, Any] = Field(
        description="the `protocol` or `radio` in which it differs from the main run"
    )
    problem: str = Field(description="why the run cannot continue; otherwise empty")
    stop: Stop | None = Field(default=None, description="`problem` with its kind")


class Compared(Outgoing):
    """The list of compared runs has changed."""

    type: Literal["compared"] = "compared"
    runs: list[ComparedInfo]


class Welcome(Outgoing):
    """Everything a viewer needs to start; replaces whatever it knew."""

    type: Literal["welcome"] = "welcome"
    v: int = Field(description="the protocol version, 1")
    session: str = Field(description="the session's id")
    role: Literal["owner", "watcher"]
    engine: str = Field(description="the engine version")
    scenario: dict[str, Any] = Field(description="the scenario, including all commands given so far")
    first_command: int = Field(
        description="the events of `scenario` from this index on are the owner's commands"
    )
    protocol: Protocol
    selected: dict[str, float | str] = Field(
        default={}, description="the parameters that automatic link selection has set"
    )
    has_air_time: bool = Field(default=False, description="whether frames occupy a shared medium")
    time_scale: int = Field(
        default=1, description="the radio's factor for times that assume hops of milliseconds"
    )
    hop_scale: int = Field(
        default=1, description="the part of `time_scale` that is due to slow hops, and not to long periods"
    )
    workload_nodes: dict[str, list[str]] = Field(
        default={},
        description="the ids of the workload's `publishers` and first `subscribers`; empty without a workload",
    )
    columns: list[str] = Field(description="names of the node columns, in the order of their ids")
    layers: list[str] = Field(
        description="names of the judged layers, bottom up: the order of `history` and of flag bits"
    )
    layer_steps: list[LayerStep] = Field(
        default=[],
        description="the step and the timers of each of the `layers`",
        json_schema_extra={"x-optional": True},
    )
    world: World
    run: RunState
    history: History
    branches: Branches
    publications: list[Publication] = Field(
        description="the latest 200 publications, as `publication` messages; fewer if they have more than 200,000 "
        "subscribers in total"
    )
    expected_digest: str | None = Field(
        description="the digest recorded in the share link or sweep result that the session was created from, or "
        "null"
    )
    note: str | None = Field(None, description="what a viewer should know about this session")
    moment: SharedMoment | None = Field(None, description="null: the link, if any, is about the whole run")
    set_back: float | None = Field(
        None,
        description="if the server was killed while the simulation was running, the time at which the run was "
        "restored; otherwise null",
    )
    compared: list[ComparedInfo] = Field(description="the runs that are compared with this run")
    poll: Poll | None = Field(default=None, description="the poll that is shown")
    closed_questions: list[str] = Field(
        default=[], description="the questions of the last five polls, except the question of the open poll"
    )
    real_commands: list[str] | None = Field(
        None,
        description="in a testbed, the commands that its processes can carry out; otherwise null. A testbed "
        "refuses every message that pauses or replays",
    )


ServerMessage: TypeAlias = Annotated[
    Welcome
    | World
    | RunState
    | History
    | Document
    | Branches
    | Compared
    | EventMessage
    | Publication
    | AirNews
    | IntervalNews
    | Routes
    | Deferred
    | Log
    | Inspect
    | RadioUse
    | Previewed
    | Done
    | ErrorMessage
    | Bye
    | Pointed
    | Looked
    | Linked
    | Led
    | Polled
    | Voted
    | Pieces
    | Pong,
    Field(discriminator="type"),
]


class Close:
    """Close codes (RFC 6455 §7.4; 4000 and up are this protocol's own)."""

    GOING_AWAY = 1001
    UNSUPPORTED = 1003
    POLICY = 1008
    TOO_BIG = 1009
    MISTAKE = 1011
    RESTARTING = 1012
    FULL = 1013
    NO_HELLO = 4000
    VERSION = 4001
    TOKEN = 4003
    UNKNOWN_SESSION = 4004
    TOO_SLOW = 4008
    GARBAGE = 4010
    ENDED = 4011
