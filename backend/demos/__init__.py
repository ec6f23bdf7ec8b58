"""Small runs that explain a protocol: one that shows its point, and those that break it."""

from pydantic import BaseModel, Field

from backend.demos import counterexamples
from backend.demos.break_it import BREAK_IT
from backend.demos.demo import Demo
from backend.demos.show import SHOW
from engine.core.declare import ProtocolSpec
from engine.core.promises import MEANINGS, TITLES, Promise


class PromiseCase(BaseModel):
    """A promise, whether the protocol makes it or not."""

    promise: str
    title: str = Field(description='ends the sentence "It delivers when"')
    meaning: str
    counterexample: Demo | None = Field(description="the checker's smallest run that breaks it")


class Demos(BaseModel):
    """The runs that explain a protocol. A plug-in has none."""

    show: Demo | None
    break_it: Demo | None = Field(
        description="the first counterexample; without one, a fault and its recovery"
    )
    promises: list[PromiseCase]
    settle_s: float = Field(description="from a fault until the promises hold, with up to 24 nodes")


def of(spec: ProtocolSpec) -> Demos:
    """Those of a protocol."""
    promises = [
        PromiseCase(
            promise=p, title=TITLES[p], meaning=MEANINGS[p], counterexample=counterexamples.demo(spec, p)
        )
        for p in Promise
    ]
    break_it = next((p.counterexample for p in promises if p.counterexample), BREAK_IT.get(spec.name))
    return Demos(
        show=SHOW.get(spec.name), break_it=break_it, promises=promises, settle_s=spec.promised.settle_s
    )
