"""The document of a session for a run that is compared with it: the same but for the protocol or the radio."""

from __future__ import annotations

import re
from collections.abc import Callable

from engine.commands.note import Note
from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.registry import protocol
from engine.run.run import Run
from engine.scenario.scenario import Scenario, Variant

MAX_TEXT = 300


class AdaptedDocument:
    """A note takes the place of a command that the compared run cannot take, and says why."""

    def __init__(self, scenario: Scenario, variant: Variant) -> None:
        self.variant = variant
        own = scenario.of(variant)
        self.protocol, self.radio = own.protocol, own.radio
        self._spec = protocol(own.protocol.name)
        self._notes: dict[
            int, tuple[AnyCommand, Note]
        ] = {}  # by the id of the command, which is kept with it

    def settle(self, run: Run) -> None:
        """Keep the sizes of this run's tables, so that later documents fit its snapshots."""
        self.protocol = run.sized_document().protocol

    def of(self, scenario: Scenario) -> Scenario:
        """The document for the compared run."""
        events = tuple(self.command(event) for event in scenario.events)
        choices = {"protocol": self.protocol, "radio": self.radio}
        return scenario.model_copy(update={**choices, "events": events, "compare": ()})

    def command(self, event: AnyCommand) -> AnyCommand:
        """The command, or the note in its place. Always the same object, by which snapshots know it."""
        if id(event) in self._notes:
            return self._notes[id(event)][1]
        try:
            event.check_protocol(self._spec, "event")
            event.check_radio(self.radio, "event")
        except ScenarioError as error:
            return self.leave_out(event, error)
        return event

    def leave_out(self, event: AnyCommand, error: ScenarioError) -> Note:
        """The note in place of this command from now on."""
        text = f"“{event.title}” is left out: {error.problem or 'not possible here'}"
        note = Note.at(event.t, text=text[:MAX_TEXT])
        self._notes[id(event)] = event, note
        return note

    def playable(self, source: Scenario, play: Callable[[Scenario], Run]) -> Run:
        """What `play` makes of the document, without those commands that it refuses. Raises ScenarioError."""
        while True:
            try:
                return play(self.of(source))
            except ScenarioError as error:
                if not self.without_cause(source, error):
                    raise

    def without_cause(self, scenario: Scenario, error: ScenarioError) -> bool:
        """Leave out the command of the session's document that the error is about; False: it is about none."""
        found = re.match(r"events\[(\d+)\]", error.path)
        if found is None:
            return False
        self.leave_out(scenario.events[int(found[1])], error)
        return True
