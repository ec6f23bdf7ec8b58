"""Defines the `run` message, which has the current status of a run, and the objects inside it."""

from typing import Any, Literal

from pydantic import Field

from backend.catalogue.run_problems import Stop, WarningDetail
from backend.live.wire.base import Outgoing
from backend.live.wire.controls import Until
from engine.documents.field_types import if_set
from engine.run.measure import outlook as outlooks
from engine.run.measure.link_losses import LinkLosses
from engine.run.measure.misses import FaultMisses
from engine.run.measure.recovery_reading import RecoveryReading
from engine.run.measure.repair_steps import RepairSteps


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
    misses: FaultMisses
    recent_misses: int = Field(
        description="the missed deliveries of the last minute, which a slow radio stretches"
    )
    has_misses: bool | None = if_set("only if a delivery has been missed since the warm-up")
    subscription_misses: FaultMisses | None = if_set(
        "the same for the latest episode, if a change of subscriptions has opened it"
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
    transmissions: int = Field(0, description="the frames that went on the air, of every kind")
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
