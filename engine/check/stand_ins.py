"""Adapts the parameters of a class that name nodes to the checker's networks, whose routers are called A, B, C and so on.

A name that a network lacks is replaced by its first router that no parameter names. The names of a random network do not
follow its shape, so a sink is tested at all kinds of position. Different names stay different while there are routers.
"""

from collections.abc import Mapping, Sequence
from itertools import chain, cycle
from typing import Any

from engine.check.case import Case
from engine.core.declare import Param
from engine.networks.node_choice import REST
from engine.registry import PROTOCOLS
from engine.scenario.parameters import names_in, renamed
from engine.scenario.spelling import respelt


def node_values(protocol: Mapping[str, Any]) -> list[tuple[Param, Any]]:
    """Return the class's parameters that name nodes, with their values in `protocol`, which is a scenario's field."""
    protocol = respelt(protocol)
    declared = PROTOCOLS[protocol["name"]].params if protocol["name"] in PROTOCOLS else ()
    return [(p, protocol.get("params", {}).get(p.name, p.default)) for p in declared if p.gives_nodes]


def with_stand_ins(protocol: Mapping[str, Any], routers: Sequence[str]) -> dict[str, Any]:
    """Return a scenario's field `protocol` with parameters that are valid in a network of these routers."""
    values = [(p, _fitted(p, value, routers)) for p, value in node_values(protocol)]
    names = dict.fromkeys(x for p, value in values for x in names_in(p, value) if isinstance(x, str))
    free = chain((x for x in routers if x not in names), cycle(routers))
    stand_ins = dict(zip((x for x in names if x not in routers), free, strict=False))
    result: dict[str, Any] = respelt(protocol) if values else dict(protocol)
    for p, value in values:
        if (new := renamed(p, value, stand_ins)) != p.default or p.name in result.get("params", {}):
            # In a small network, several names may have the same stand-in.
            unique = [x for k, x in enumerate(new) if x not in new[:k]] if isinstance(new, list) else new
            result["params"] = {**result.get("params", {}), p.name: unique}
    return result


def document_of(case: Case, protocol: Mapping[str, Any], duration_s: float) -> dict[str, Any]:
    """Return the scenario that simulates a case with a protocol, whose parameters get stand-ins. Raises InvalidCase."""
    return case.document(with_stand_ins(protocol, case.routers), duration_s)


def _fitted(p: Param, value: Any, routers: Sequence[str]) -> Any:
    """Limit a count of nodes to the routers, and treat a pattern that matches no router as one unknown name."""
    if p.chooses_nodes and type(value) is int:
        return min(value, len(routers))
    is_pattern = p.chooses_nodes and isinstance(value, str) and value.endswith(REST)
    return [value] if is_pattern and not any(x.startswith(value[:-1]) for x in routers) else value
