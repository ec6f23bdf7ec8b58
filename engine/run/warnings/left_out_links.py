"""Warns about commands that had no effect, because the radio leaves out their links."""

from collections.abc import Collection, Sequence

from engine.commands.command import Command
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import command_at, either
from engine.documents.wording import listed
from engine.networks.network import Network


def of_left_out_links(
    events: Sequence[Command], indices: Collection[int], network: Network
) -> list[RunWarning]:
    """Return one warning about the events with these indices, which names their links."""
    if not indices:
        return []
    first, *others = indices
    ends = (sorted(network.index_by_id[node] for node in events[k].target_link or ()) for k in indices)
    links = list(dict.fromkeys(f"{network.names[a]}–{network.names[b]}" for a, b in ends))
    subject = f"{command_at(first)}: " + either(events[first].do, f"“{events[first].title}”")
    if others:
        subject += f" and {len(others):,} later command{'s' * (len(others) > 1)}"
    return WarningKind.NO_EFFECT.of(
        f"{subject} had no effect, because the radio leaves out the link{'s' * (len(links) > 1)} {listed(links)}. "
        "Choose a link that the run has, or change the radio's settings",
        subject="link",
        case=str(len(indices)),
    )
