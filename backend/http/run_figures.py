"""What a run costs and achieves so far: the answers of GET /api/sessions/{id}/figures and …/comparison."""

from typing import Any

from pydantic import BaseModel, Field


class HealingFigures(BaseModel):
    """What followed power-on, or a fault."""

    t: float
    cause: dict[str, Any] | None = Field(description="the command, as in a scenario document; null: power-on")
    more: int = Field(description="other faults of the same moment")
    healed: bool | None = Field(description="whether all layers were correct then; null: nobody judges them")
    promised: bool | None = Field(
        description="whether the protocol promises to heal this; null: it has healed"
    )
    seconds: float = Field(description="until they were, until the next fault, or until now")
    final: bool = Field(description="the next fault has come, or all layers have been correct for a round")
    pending: int = Field(description="publications meanwhile that are not counted yet")
    expected: int = Field(description="receivers of what was published meanwhile")
    delivered: int = Field(description="those that got it, also later")


class Figures(BaseModel):
    """The figures that compare a run with others. Messages are counted at every hop."""

    t: float = Field(description="virtual time up to which they are")
    protocol: dict[str, Any] = Field(description="of the run, as in its document")
    radio: dict[str, Any] = Field(description="the same")
    publications: int
    pending: int = Field(description="of these: on their way or kept in some run; no figure counts them")
    kept: int = Field(description="of these: stored in this run for a subscriber that was in reach")
    expected: int = Field(description="receivers of the other publications")
    delivered: int = Field(description="those that got theirs")
    messages_per_publication: float | None
    messages_per_subscription: float | None = Field(
        description="a minute: an equal share of all messages about subscriptions"
    )
    last_delivery_s: float | None = Field(
        description="from publishing to the last subscriber, on average over all publications that reached one"
    )
    duplicates: int = Field(description="deliveries beyond the first of a node")
    upkeep_per_s: float | None = Field(description="messages but for publications, of all nodes together")
    bytes: int = Field(description="sent by all nodes since the start, pending publications included")
    most_bytes: int = Field(description="of these: the most of one node")
    air_time_s: float = Field(description="for how long all nodes together have sent")
    energy_j: float = Field(description="of all nodes, to send and receive")
    healings: list[HealingFigures] = Field(
        description="after power-on and each of the latest faults, in order"
    )


class ComparisonFigures(BaseModel):
    """The figures of all tracks of a session, at one moment and over the same publications."""

    runs: dict[str, Figures] = Field(
        description="by id of the track; one that has stopped has an earlier `t`"
    )
