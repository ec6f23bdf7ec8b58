"""Warns about a command whose roles no node has."""

import json
from collections.abc import Mapping, Sequence

from engine.commands.command import Command
from engine.commands.node_command import NodeCommand
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import command_at


def vacant_role_warnings(events: Sequence[Command], played: Mapping[int, Command]) -> list[RunWarning]:
    """Return a warning if commands named only roles that no node had. `played` has the executed events, with their ids."""
    found = [
        (k, event)
        for k, command in played.items()
        if isinstance(command, NodeCommand)
        and not command.ids
        and isinstance(event := events[k], NodeCommand)
        and event.nodes
        and isinstance(event.nodes, str | tuple)
    ]
    if not found:
        return []
    (k, event), more = found[0], f" (and {len(found) - 1:,} more)" if found[1:] else ""
    return WarningKind.NO_EFFECT.of(
        f"{command_at(k)}{more}: {event.do} selects nobody, because no node matches {json.dumps(event.nodes)}",
        subject="role",
    )
