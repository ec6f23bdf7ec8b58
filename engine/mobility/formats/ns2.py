"""Movements for ns-2, as its tool `setdest` and many generators write them: where nodes start, and who goes where how fast.

    $node_(3) set X_ 8.0
    $ns_ at 2.0 "$node_(3) setdest 90.0 44.0 1.5"

Whoever is sent elsewhere on the way turns round there and then. All other lines of the script are left out.
"""

import re
from math import sqrt

from engine.core.errors import ScenarioError
from engine.mobility.formats.draft import Draft, Stop, number
from engine.mobility.formats.format import Format
from engine.networks.formats.format import Content

_START = re.compile(r"\s*\$node_\((?P<node>[^)]*)\)\s+set\s+(?P<axis>[XY])_\s+(?P<value>\S+)")
_WALK = re.compile(
    r'\s*\$ns_?\s+at\s+(?P<t>\S+)\s+"\$node_\((?P<node>[^)]*)\)\s+setdest\s+(?P<x>\S+)\s+(?P<y>\S+)\s+(?P<speed>[^\s"]+)\s*"'
)


def _read(content: Content, draft: Draft) -> None:
    starts: dict[int, dict[str, float]] = {}
    ordered: dict[int, float] = {}  # when the node was last sent somewhere
    for line_number, line in enumerate(content.text.splitlines(), 1):
        where = f"{content.name}, line {line_number}"
        if found := _START.match(line):
            node = draft.node(found["node"], where)
            start = starts.setdefault(node, {})
            start[found["axis"]] = number(found["value"], where)
            if len(start) == 2 and node not in draft.stops:
                draft.stop(node, Stop(0.0, start["X"], start["Y"]), where)
        elif found := _WALK.match(line):
            node = draft.node(found["node"], where)
            if node not in draft.stops:
                allowed = f"$node_({node}) set X_ … and set Y_ … before it"
                raise ScenarioError(where, found["node"], allowed, "unknown node")
            t, x, y, speed = (number(found[name], where) for name in ("t", "x", "y", "speed"))
            if t < ordered.get(node, 0.0):
                allowed = f"at least {ordered.get(node, 0.0):g}, the time before it"
                raise ScenarioError(where, f"{t:g}", allowed, "a step back in time")
            ordered[node] = t
            here = _turn(draft.stops[node], t)
            draft.stop(node, here, where)
            if speed > 0:
                dx, dy = x - here.x, y - here.y
                draft.stop(node, Stop(t + sqrt(dx * dx + dy * dy) / speed, x, y), where)
        elif "setdest" in line and not line.lstrip().startswith("#"):
            allowed = '$ns_ at 2.0 "$node_(3) setdest 90.0 44.0 1.5": time, node, x, y and speed'
            raise ScenarioError(where, line.strip()[:60], allowed, "not a movement")


def _turn(stops: list[Stop], t: float) -> Stop:
    """Where the node is at time t; it does not go on to its last stop if that is later."""
    last = stops[-1]
    if t >= last.t:
        return Stop(t, last.x, last.y)
    stops.pop()
    before = stops[-1]
    share = (t - before.t) / (last.t - before.t)
    return Stop(t, before.x + (last.x - before.x) * share, before.y + (last.y - before.y) * share)


def _recognises(content: Content) -> bool:
    return "$node_(" in content.text


NS2 = Format("ns2", "ns-2 (setdest)", _recognises, _recognises, _read, ("tcl", "ns_movements"))
