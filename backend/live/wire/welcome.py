"""Defines the `welcome` message with all that a new viewer needs, and the messages that update parts of it."""

from typing import Any, Literal

from pydantic import Field

from backend.catalogue.protocols import Protocol
from backend.catalogue.run_problems import Stop
from backend.live.wire.base import Outgoing
from backend.live.wire.classroom import Poll
from backend.live.wire.publications import Publication
from backend.live.wire.status import RunState
from backend.live.wire.timeline import Branches, History
from backend.live.wire.world import World
from engine.run.measure.layer_timers import LayerStep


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


class AutomaticChanged(Outgoing):
    """A command or its undoing has changed automatic values, such as the warm-up."""

    type: Literal["automatic"] = "automatic"
    values: dict[str, Any] = Field(description="the values that replace those in `automatic` of `welcome`")


class Welcome(Outgoing):
    """Everything a viewer needs to start; replaces whatever it knew."""

    type: Literal["welcome"] = "welcome"
    v: int = Field(description="the protocol version, 1")
    session: str = Field(description="the session's id")
    role: Literal["owner", "watcher"]
    engine: str = Field(description="the engine version")
    scenario: dict[str, Any] = Field(
        description="the written fields of the scenario, including all commands given so far"
    )
    automatic: dict[str, Any] = Field(
        description="the values that Ringcast has chosen, by paths such as `workload.start_s`"
    )
    defaults: dict[str, Any] = Field(
        description="the other omitted fields by their paths, except protocol parameters and fields of events"
    )
    first_command: int = Field(
        description="the events of `scenario` from this index on are the owner's commands"
    )
    protocol: Protocol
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
