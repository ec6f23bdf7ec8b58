"""The checker's smallest run for each promise that a built-in protocol does not make.

The search takes minutes, so the cases are stored with their failures. `python -m docs_site.promises` searches anew.
"""

import json
from collections.abc import Mapping
from dataclasses import asdict
from functools import cache
from pathlib import Path
from typing import Any

from backend.demos.demo import Demo
from engine.check.case import Case
from engine.check.counterexample import LEAD_S, Counterexample
from engine.check.failure import Failure, Kind
from engine.core.declare import ProtocolSpec
from engine.core.promises import Promise

FILE = Path(__file__).with_suffix(".json")
AFTER_S = 20.0
"""A demo goes on after its failure, to show that the publication is not just late."""


@cache
def _all() -> dict[str, dict[str, Any]]:
    found: dict[str, dict[str, Any]] = json.loads(FILE.read_text("utf-8"))
    return found


def stored(spec: ProtocolSpec, promise: Promise) -> Counterexample | None:
    """The stored case, if there is one."""
    data = _all().get(f"{spec.name} {promise}")
    if data is None:
        return None
    links = tuple((a, b) for a, b in data["links"])
    case = Case(data["seed"], tuple(data["routers"]), links, tuple(data["homes"]), tuple(data["events"]))
    failure = Failure(**data["failure"] | {"kind": Kind(data["failure"]["kind"])})
    return Counterexample({"name": spec.name}, case, failure)


def demo(spec: ProtocolSpec, promise: Promise) -> Demo | None:
    """The stored case as a demo, if there is one."""
    found = stored(spec, promise)
    if found is None:
        return None
    scenario = found.case.document(found.protocol, found.failure.end_s + AFTER_S)
    return Demo(
        look_for=f"{found.sentence()} {spec.promised.weaknesses[promise]}",
        from_s=max(0.0, found.failure.t - LEAD_S),
        scenario={"name": f"{spec.title} breaks", **scenario},
    )


def store(found: Mapping[tuple[str, Promise], Counterexample]) -> None:
    """Replace all cases. The keys are the protocol's name and the promise."""
    lines = [
        f' "{name} {promise}": {json.dumps(asdict(one.case) | {"failure": asdict(one.failure)})}'
        for (name, promise), one in found.items()
    ]
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
