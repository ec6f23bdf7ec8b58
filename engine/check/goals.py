"""Describes the result of a check goal by goal, in a student's words. The goals of an exercise follow from its task."""

from typing import Any, Literal

from pydantic import BaseModel, Field

from engine.check import converging, resuming
from engine.check.budget import Cost
from engine.check.counterexample import Counterexample
from engine.check.failure import Kind
from engine.check.task import Task
from engine.core.promises import TITLES, Promise
from engine.documents.wording import enumerated
from engine.scenario.share_link import decode

DELIVERY, BUDGET, MEMORY, LEASES = "delivery", "budget", "memory", "leases"
_WITHOUT_FAULTS = (Promise.QUIET, Promise.BURST, Promise.CHURN)
_MOST_NAMED_FAULTS = 3
_ADVICE = {Kind.SPOILT: converging.ADVICE, Kind.DIVERGES: resuming.ADVICE}
_MUST_END = " This goal also requires that the network becomes quiet, even if no node subscribes."


class FailingRun(BaseModel):
    """The smallest run that was found to fail."""

    kind: str
    scenario: dict[str, Any]
    from_s: float = Field(description="shortly before it goes wrong")
    until_s: float = Field(description="it has gone wrong by then, or cannot be simulated further")
    link: str = Field(description="the fragment of a share link")
    search: str | None = Field(
        default=None, description="the family of the search that found it; null: a random case"
    )
    advice: str = Field(
        default="",
        description="what to change, or what to declare if the run is outside the protocol's assumptions",
    )


class Goal(BaseModel):
    """One thing that the code must achieve. It has passed only if all its tests were made."""

    name: str = Field(description="in an exercise: delivery, budget, memory or leases; otherwise a promise")
    title: str
    state: Literal["passed", "failed", "not checked"] = "not checked"
    sentence: str = Field(default="", description="what went wrong, or what was measured")
    failure: FailingRun | None = Field(default=None, description="a run that shows the failure")

    def passes(self, sentence: str = "") -> None:
        """Mark this goal as passed, after all its tests have passed."""
        self.state, self.sentence = "passed", sentence

    def fails(self, sentence: str, failure: FailingRun | None = None) -> None:
        """Mark this goal as failed, with an explanation and the run that shows the failure."""
        self.state, self.sentence, self.failure = "failed", sentence, failure


def failing_run(found: Counterexample) -> FailingRun:
    """Convert a counterexample into the form that it has in a report."""
    link = found.link()
    shared = decode(link)
    until_s = shared.end_s or 0.0
    return FailingRun(
        kind=found.failure.kind,
        scenario=found.document(),
        from_s=max(0.0, until_s - (shared.lead_s or 0.0)),
        until_s=until_s,
        link=link,
        advice=_ADVICE.get(found.failure.kind, ""),
    )


def goals_of(task: Task) -> list[Goal]:
    """Return the goals of an exercise in the state "not checked". A task that is not an exercise has no goals."""
    if task.times is None:
        return []
    faults = [TITLES[promise] for promise in task.promises if promise not in _WITHOUT_FAULTS]
    when = "after faults" if len(faults) > _MOST_NAMED_FAULTS else f"after {enumerated(faults, 'or')}"
    titles = {
        DELIVERY: f"Every subscriber gets each publication exactly once{f', also {when}' * bool(faults)}."
    }
    if task.budget is not None:
        titles[BUDGET] = "The nodes send few messages."
    if task.limits.memory is not None:
        titles[MEMORY] = "A node's memory is limited."
    if task.leases:
        titles[LEASES] = "A route ends unless it is renewed."
    return [Goal(name=name, title=title) for name, title in titles.items()]


def wrong_delivery(found: Counterexample, broken: Promise, deliver_s: float) -> str:
    """Return the sentence for a failed delivery goal: what goes wrong, and in which network and circumstances."""
    case, failure = found.case, found.failure
    symptom = {
        Kind.MISSED: f"A subscriber does not get a publication within {case.deliver_s or deliver_s:g} s",
        Kind.TWICE: "A subscriber gets a publication more than once",
        Kind.UNWANTED: "A node delivers something that it has not subscribed to",
        Kind.STORM: "The messages do not die down",
    }.get(failure.kind)
    if symptom is None:  # the text names the line
        return f"{failure.text[0].upper()}{failure.text[1:].rstrip('.')}."
    publication_count = sum(event["do"] == "publish" and event["t"] <= failure.end_s for event in case.events)
    size = len(case.nodes)
    parts = [f"{symptom} in a network of {size} node{'s' * (size > 1)}"]
    if case.delay_s is not None:
        parts.append(f"where a hop takes {case.delay_s:g} s")
    if publication_count > 1:
        parts.append(f"with {publication_count:,} publications")
    if broken not in (Promise.QUIET, Promise.BURST):
        parts.append(f"after {TITLES[broken]}")
    return f"{', '.join(parts)}." + _MUST_END * (failure.kind is Kind.STORM)


def messages_sent(cost: Cost, budget: int) -> str:
    """Return the sentences that compare the message count with the budget, and say which messages are counted."""
    kinds = enumerated([f"{count:,} {name}" for name, count in cost.by_name.most_common()], "and")
    detail = f" ({kinds})" if len(cost.by_name) > 1 and cost.by_name.total() == cost.sent else ""
    total = f". The built-in layers bring the total to {cost.sent:,}" * (cost.built_in > 0)
    return (
        f"Your code sends {cost.sent - cost.built_in:,} in this scenario{total}, "
        f"{'and' if cost.sent <= budget else 'but only'} {budget:,} are allowed. "
        f"All messages count from the first publication at {cost.begin:g} s until {cost.end:g} s{detail}."
    )


def memory_exceeded(found: Counterexample) -> str:
    """Return the sentence that says after how many publications a node holds too many entries, and where it holds them."""
    failure = found.failure
    made = sum(event["do"] == "publish" and event["t"] <= failure.t for event in found.case.events)
    when = f"After {made:,} publication{'s' * (made > 1)}" if made else "Before the first publication"
    # Reuse the end of the failure's text, which states the limit and names the largest attribute.
    return f"{when}, a node holds {failure.text.partition(' holds ')[2]}."
