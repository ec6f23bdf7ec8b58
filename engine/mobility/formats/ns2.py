"""Reads the movement scripts of ns-2, as its tool `setdest` and many generators write them.

    $node_(3) set X_ 8.0
    $ns_ at 2.0 "$node_(3) setdest 90.0 44.0 1.5"
    $ns_ at 9.0 "$node_(3) set X_ 400.0"

The script runs before the simulation, so initial positions count wherever they are written, and timed commands apply in
the order of their times. A node that gets a new destination turns at once. A timed `set` is a jump, which ends a movement.

Source: ns-3's Ns2MobilityHelper, which reads the same three commands.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from math import sqrt
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.mobility.formats.draft import Draft, Stop, number
from engine.mobility.formats.format import Format
from engine.networks.formats.format import Content

_NODE = r"\\?\$node_?\((?P<node>[^()]*)\)"
_TIMED = re.compile(r'\$ns_?\s+at\s+(?P<t>\S+)\s+(?:"(?P<quoted>[^"]*)"|\{(?P<braced>[^{}]*)\})')
_SET = re.compile(_NODE + r"\s+set\s+(?P<axis>[XYZ])_\s+(?P<value>\S+)")
_WALK = re.compile(_NODE + r"\s+setdest\s+(?P<x>\S+)\s+(?P<y>\S+)\s+(?P<speed>\S+)")
_MOVES = re.compile(r"\bsetdest|\$node_?\([^()]*\)\s+set\s+[XY]_")
_COMMAND = re.compile(r'(?:"[^"]*"|\{[^{}]*\}|[^;#])+')
_SCRIPT = re.compile(r"^[^#\n]*?\$node_?\([^()\n]*\)[ \t]+set(?:dest|[ \t]+[XYZ]_)", re.MULTILINE)


class _Command(NamedTuple):
    """A jump along one axis, or a movement if it has a speed. Without a time, it sets the initial position."""

    where: str
    t: float | None
    to: dict[str, float]
    speed: float | None = None


def _read(content: Content, draft: Draft) -> None:
    """Add the paths of an ns-2 script to the draft: collect each node's commands, and turn them into waypoints.

    Heights and all other commands are left out, with a note. Raises ScenarioError for a malformed movement.
    """
    commands: defaultdict[int, list[_Command]] = defaultdict(list)
    left_out: dict[int, str] = {}
    for line_number, line in enumerate(content.text.splitlines(), 1):
        where = f"{content.name}, line {line_number}"
        for t, text in _commands_in(line):
            time = None if t is None else number(t, where)
            # `set X_` gives one coordinate, and `setdest` gives a destination and a speed.
            if match := _SET.fullmatch(text):
                command = _Command(where, time, {match["axis"]: number(match["value"], where)})
            elif match := _WALK.fullmatch(text):
                x, y, speed = (number(match[name], where) for name in ("x", "y", "speed"))
                command = _Command(where, time or 0.0, {"X": x, "Y": y}, speed)
            # The text resembles one of these two commands, but is malformed.
            elif _MOVES.search(text):
                allowed = (
                    '$ns_ at 2.0 "$node_(3) setdest 90.0 44.0 1.5": time, node, x, y and speed; '
                    "or $node_(3) set X_ 8.0"
                )
                raise ScenarioError(where, line.strip()[:60], allowed, "not a movement")
            else:
                left_out.setdefault(line_number, text)
                continue
            commands[draft.node(match["node"], where)].append(command)
    # Turn each node's commands into waypoints, except for the commands that set its height.
    for node, node_commands in commands.items():
        _follow(node, [command for command in node_commands if "Z" not in command.to], draft)
    if any(command.to.get("Z") for node_commands in commands.values() for command in node_commands):
        draft.notes.append("heights were left out")
    if unplaced := len(commands) - len(draft.stops):
        draft.notes.append(f"nodes without both X_ and Y_ left out: {unplaced:,}")
    if left_out:
        first_line, text = next(iter(left_out.items()))
        excerpt = "".join(c if c.isprintable() else " " for c in text[:40])
        draft.notes.append(
            f"lines with other commands left out: {len(left_out):,}, first line {first_line} ({excerpt})"
        )


def _commands_in(line: str) -> Iterator[tuple[str | None, str]]:
    """Yield the time (or None) and the text of each command in a line, up to a comment. Semicolons divide commands."""
    for match in _COMMAND.finditer(line):
        # A match never includes the `#` of a comment, so a comment shows as a `#` directly before the match.
        if line[match.start() - 1 : match.start()] == "#" or line.startswith("#"):
            return
        # `$ns_ at TIME` is followed by a script in quotes or braces, which may hold several commands.
        timed = _TIMED.fullmatch(match[0].strip())
        texts = (timed["quoted"] or timed["braced"] or "").split(";") if timed else [match[0]]
        yield from ((timed["t"] if timed else None, text.strip()) for text in texts if text.strip())


def _follow(node: int, commands: list[_Command], draft: Draft) -> None:
    """Add the waypoints that result from the commands of one node. Raises ScenarioError."""
    # Commands without a time set the initial X and Y. `timed` holds the other commands as (time, command).
    initial_position = {
        axis: value for command in commands if command.t is None for axis, value in command.to.items()
    }
    timed = sorted(((c.t, c) for c in commands if c.t is not None), key=lambda pair: pair[0])
    # A jump also sets the initial position if it happens at second 0, or if no other command does.
    while timed and timed[0][1].speed is None and (timed[0][0] == 0 or len(initial_position) < 2):
        initial_position |= timed.pop(0)[1].to
    # A node that lacks X or Y is left out, unless it is supposed to move.
    if len(initial_position) < 2:
        if timed:
            allowed = f"an initial position: $node_({node}) set X_ … and set Y_ …"
            raise ScenarioError(timed[0][1].where, str(node), allowed, "unknown node")
        return
    draft.stop(node, Stop(0.0, initial_position["X"], initial_position["Y"]), commands[0].where)
    for t, (where, _, to, speed) in timed:
        # Each command interrupts any movement in progress. Without a speed it is a jump, and with speed 0 a stop.
        current = _turn(draft.stops[node], t)
        draft.stop(node, current, where)
        x, y = to.get("X", current.x), to.get("Y", current.y)
        if speed is None:
            draft.stop(node, Stop(t, x, y), where)
        elif speed > 0:
            dx, dy = x - current.x, y - current.y
            draft.stop(node, Stop(t + sqrt(dx * dx + dy * dy) / speed, x, y), where)
        elif speed < 0:
            raise ScenarioError(
                where, f"{speed:.15g}", "a speed of 0 or more metres per second", "not a speed"
            )


def _turn(stops: list[Stop], t: float) -> Stop:
    """Return the node's position at time t. If the node has not reached its last waypoint by then, remove that waypoint."""
    last = stops[-1]
    if t >= last.t or len(stops) == 1:
        return Stop(t, last.x, last.y)
    # The node is still on its way, so interpolate between its last two waypoints.
    stops.pop()
    before = stops[-1]
    fraction = (t - before.t) / (last.t - before.t)
    return Stop(t, before.x + (last.x - before.x) * fraction, before.y + (last.y - before.y) * fraction)


def _recognises(content: Content) -> bool:
    return _SCRIPT.search(content.text) is not None


NS2 = Format("ns2", "ns-2 (setdest)", _recognises, _recognises, _read, (".tcl", ".ns_movements"))
