"""Warns if nodes have the role of a router or a mute node, but the protocol's parameters do not select them.

It also warns about a command whose roles no node has.
"""

import json
from collections import Counter
from collections.abc import Container, Mapping, Sequence
from typing import Any

from engine.commands.command import Command
from engine.commands.node_command import NodeCommand
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import command_at, parameter
from engine.documents.wording import enumerated, plural
from engine.networks.mesh import mesh_with
from engine.networks.node_choice import ROLE

_WITHOUT_IT = {"routers": "stay silent if another node repeats first", "mute": "repeat"}
_MOST_LISTED = 8


def role_warnings(
    roles: Sequence[str | None], params: Mapping[str, Any], chosen: Mapping[str, Container[int]]
) -> list[RunWarning]:
    """Return a warning for each parameter that lacks a role. `chosen` has the nodes that each parameter selects.

    If either parameter selects any node with a role, the user has decided about that role.
    """
    if not roles or not _WITHOUT_IT.keys() <= chosen.keys():
        return []
    counts, decided = Counter[str](), set[str]()
    for v, role in enumerate(roles):
        if role:
            counts[role.lower()] += 1
            if any(v in chosen[name] for name in _WITHOUT_IT):
                decided.add(role.lower())
    found = []
    for name, meant in mesh_with(counts).roles.items():
        if unused := [role for role in meant if counts[role] and role not in decided]:
            which = enumerated(f"{role} ({plural(counts[role], 'node')})" for role in unused)
            subject = f"The roles {which} have" if unused[1:] else f"The role {which} has"
            found += WarningKind.UNUSED_ROLE.of(
                f"{subject} no effect, so these nodes {_WITHOUT_IT[name]}. "
                f"Set the protocol's parameter {parameter(name)} = {_extended(params[name], unused)}",
                subject=name,
            )
    return found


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


def _extended(choice: Any, roles: Sequence[str]) -> str:
    """Return a parameter's list with these roles added. A long list, a count or a share is abbreviated."""
    choice = (choice,) if isinstance(choice, str) else choice
    is_short = isinstance(choice, tuple) and len(choice) <= _MOST_LISTED
    text = json.dumps([*(choice if is_short else ()), *(ROLE + role for role in roles)], ensure_ascii=False)
    return text if is_short else f"[…, {text[1:]}"
