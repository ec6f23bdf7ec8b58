"""Keeps live commands from growing a scenario beyond the size at which its link and its file still open."""

from collections.abc import Sequence

from backend.live.timeline.branches import common_events
from backend.settings import Settings
from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.scenario.scenario import Scenario, canonical

RESERVE = 20_000
"""Bytes for compared runs, for the automatic values that commands write, and for the other fields of a link."""


class DocumentSize:
    """Counts the bytes of a session's scenario. It measures the whole scenario once, and then only the changed events."""

    def __init__(self, settings: Settings) -> None:
        self._most = max(MAX_DOCUMENT, settings.max_body)
        self._events: Sequence[Command] | None = None
        self._bytes = 0

    def check(self, scenario: Scenario, command: Command) -> None:
        """Raise ScenarioError if the scenario has no room for the command."""
        if self._events is None:
            self._bytes = len(canonical(scenario))
        else:
            shared = common_events(self._events, scenario.events)
            self._bytes += _size(scenario.events[shared:]) - _size(self._events[shared:])
        self._events = scenario.events
        if (size := self._bytes + _size([command])) > (most := self._most - RESERVE):
            allowed = f"at most {most:,} bytes, so that its link and its file open; undo a command, or start a new run"
            raise ScenarioError("event", f"{size:,} bytes", allowed, "the document is full")


def _size(events: Sequence[Command]) -> int:
    """Return the bytes of these events with their commas and their defaults, as a stored session has them."""
    return sum(len(event.model_dump_json(by_alias=True, exclude_none=True).encode()) + 1 for event in events)
