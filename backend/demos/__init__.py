"""Provides small runs that explain each protocol: one that shows its idea, and others that break it."""

from pydantic import BaseModel, Field

from backend.demos import counterexamples, passed_searches
from backend.demos.break_it import BREAK_IT
from backend.demos.demo import Demo
from backend.demos.passed_searches import PassedSearch
from backend.demos.show import SHOW
from engine.core.declare import ProtocolSpec
from engine.core.promises import ASSUMED, MEANINGS, TITLES, Promise


class PromiseCase(BaseModel):
    """A promise, whether the protocol makes it or not."""

    promise: str
    title: str = Field(description='ends the sentence "It delivers when"')
    meaning: str
    counterexample: Demo | None = Field(description="the checker's smallest run that breaks it")
    reconstructed: bool = Field(
        description="whether it is a weakness that comes from Ringcast's reconstruction"
    )


class AssumptionCase(BaseModel):
    """A property of the network without which the protocol promises nothing."""

    assumption: str
    meaning: str
    reason: str
    counterexample: Demo | None = Field(description="the checker's smallest run that fails without it")


class Demos(BaseModel):
    """The runs that explain a protocol. A plug-in has none."""

    show: Demo | None
    break_it: Demo | None = Field(description="a fault and its recovery, or else the first counterexample")
    promises: list[PromiseCase]
    settle_s: float = Field(description="from a fault until the promises hold, with up to 24 nodes")
    subscribe_s: float | None = Field(description="the same from a new subscription; null: `settle_s`")
    stores: int = Field(description="the publications that are kept for a disconnected subscriber")
    assumptions: list[AssumptionCase]
    searches: list[PassedSearch] = Field(description="the exhaustive searches that the protocol has passed")


def of(spec: ProtocolSpec) -> Demos:
    """Return the demos, promises, assumptions and passed searches of a protocol."""
    name = spec.name if spec.origin is None else ""  # a plug-in may have the name of a built-in protocol
    promised, passed = spec.promised, passed_searches.stored(name)
    promises = [
        PromiseCase(
            promise=p,
            title=TITLES[p],
            meaning=MEANINGS[p],
            counterexample=counterexamples.demo(spec, p),
            reconstructed=p in promised.reconstructed,
        )
        for p in Promise
    ]
    assumptions = [
        AssumptionCase(
            assumption=a, meaning=ASSUMED[a], reason=reason, counterexample=counterexamples.demo(spec, a)
        )
        for a, reason in promised.assumptions.items()
    ]
    return Demos(
        show=SHOW.get(name),
        break_it=BREAK_IT.get(name) or next((p.counterexample for p in promises if p.counterexample), None),
        promises=promises,
        settle_s=promised.settle_s,
        subscribe_s=promised.subscribe_s,
        stores=promised.stores,
        assumptions=assumptions,
        searches=passed.searches if passed else [],
    )
