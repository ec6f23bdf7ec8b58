"""Stores the checker's smallest run for each promise that a built-in protocol does not make, and for each of its
assumptions.

The search takes minutes, so the cases are stored with their failures. `python -m docs_site.promises` updates them.
"""

import json
from collections.abc import Mapping
from dataclasses import asdict
from functools import cache
from pathlib import Path
from typing import Any, TypeAlias

from backend.demos.demo import Demo
from engine.check.case import Case
from engine.check.counterexample import LEAD_S, Counterexample
from engine.check.failure import Failure, Kind
from engine.core.declare import ProtocolSpec
from engine.core.promises import Assumption, Promise
from engine.registry import BUILT_IN

FILE = Path(__file__).with_suffix(".json")
AFTER_S = 20.0
"""A demo goes on after its failure, to show that the publication is not just late."""
Limit: TypeAlias = Promise | Assumption
"""A promise that a protocol does not make, or an assumption that it needs."""


@cache
def _all() -> dict[str, dict[str, Any]]:
    """Return the stored counterexamples by "PROTOCOL LIMIT"."""
    found: dict[str, dict[str, Any]] = json.loads(FILE.read_text("utf-8"))
    return found


def stored(spec: ProtocolSpec, limit: Limit) -> Counterexample | None:
    """Return the stored run in which a built-in protocol fails this promise or needs this assumption, or None."""
    data = _all().get(f"{spec.name} {limit}")
    if data is None or spec.origin is not None:
        return None
    # JSON has turned the tuples of the case into lists, and the kind of failure into text.
    fields: dict[str, Any] = {name: tuple(x) if isinstance(x, list) else x for name, x in data.items()}
    fields["links"] = tuple(map(tuple, data["links"]))
    failure = Failure(**fields.pop("failure") | {"kind": Kind(data["failure"]["kind"])})
    # `promised_with` holds the parameter values under which the protocol makes its promises.
    params = {"params": dict(spec.promised_with)} if spec.promised_with else {}
    return Counterexample({"name": spec.name, **params}, Case(**fields), failure)


def demo(spec: ProtocolSpec, limit: Limit) -> Demo | None:
    """Return the stored counterexample for this promise or assumption as a demo.

    Return None if no counterexample is stored, or if the protocol declares no such weakness or assumption.
    """
    promised = spec.promised
    reason = promised.weaknesses.get(limit) if isinstance(limit, Promise) else promised.assumptions.get(limit)
    counterexample = stored(spec, limit)
    if counterexample is None or reason is None:
        return None
    scenario = counterexample.case.document(counterexample.protocol, counterexample.failure.end_s + AFTER_S)
    return Demo(
        look_for=f"{counterexample.sentence()} {reason}",
        from_s=max(0.0, counterexample.failure.t - LEAD_S),
        scenario={"name": f"{spec.title} breaks", **scenario},
    )


def store(found: Mapping[tuple[str, Limit], Counterexample], *, only: str = "") -> None:
    """Write the counterexamples to the JSON file, keyed by protocol name and by promise or assumption.

    They replace all stored cases or, if `only` names a protocol, just the cases of that protocol.
    """
    _all.cache_clear()
    cases = {key: data for key, data in _all().items() if only and key.split()[0] != only}
    for (name, limit), counterexample in found.items():
        cases[f"{name} {limit}"] = asdict(counterexample.case) | {"failure": asdict(counterexample.failure)}
    # The file has one line for each case, grouped by protocol in the order of the built-in protocols.
    protocol_names = dict.fromkeys([*BUILT_IN, *(key.split()[0] for key in cases)])
    ordered_keys = [key for name in protocol_names for key in cases if key.split()[0] == name]
    lines = [f' "{key}": {json.dumps(cases[key])}' for key in ordered_keys]
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
    _all.cache_clear()
