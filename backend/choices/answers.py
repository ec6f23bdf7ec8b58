"""Defines the responses that tell the set-up panel of the web UI whether a choice can start."""

from typing import Any, Literal, TypeAlias

from pydantic import BaseModel, Field

from backend.catalogue.run_problems import WarningDetail
from backend.errors import Problem
from engine.run.warnings.direct_links import DirectLinks

Chosen: TypeAlias = Literal["network", "radio", "protocol", "other"]
"""The part of a scenario that the user has just chosen. A remedy changes the other parts if it can."""


class WayOut(BaseModel):
    """A remedy: a change to a refused or unsuitable scenario after which it starts."""

    label: str = Field(description="the text of a button, such as `Start with the ideal radio`")
    change: dict[str, Any] = Field(
        description="the top-level fields of the scenario to replace; null removes a field"
    )
    outcome: str = Field(
        default="", description="a sentence for after the start, such as `It starts with the ideal radio.`"
    )


class Proposal(BaseModel):
    """What would happen if a scenario were started."""

    change: dict[str, Any] = Field(
        default={}, description="top-level fields to replace so that the run is sensible"
    )
    notes: list[str] = Field(default=[], description="what `change` adapts, and what to expect of the run")
    warnings: list[str] = Field(
        default=[], description="why the run would probably not be what the user wants"
    )
    warning_details: list[WarningDetail] = Field(default=[], description="`warnings` with their kinds")
    automatic: dict[str, Any] = Field(
        default={}, description="the values that Ringcast would choose, by paths such as `workload.start_s`"
    )
    direct_links: DirectLinks | None = Field(
        default=None, description="how many measured links the run would have; null: none were measured"
    )
    problem: Problem | None = Field(
        default=None, description="why the scenario cannot start; null: it can start"
    )
    reason: str = Field(
        default="", description="`problem` in a student's words; empty if there are no simpler words"
    )
    way_out: WayOut | None = Field(default=None, description="a remedy for `problem` or for the warnings")


class Obstacle(BaseModel):
    """Why a choice is unavailable."""

    reason: str
    way_out: str = Field(description="the label of the way out that a proposal for this choice has")


class Unavailable(BaseModel):
    """The choices that cannot replace their part of a scenario."""

    networks: dict[str, Obstacle] = Field(description="by the name of a built-in network")
    radios: dict[str, Obstacle] = Field(description="by the kind of radio")
    protocols: dict[str, Obstacle] = Field(description="by the name of a protocol")
