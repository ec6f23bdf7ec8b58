"""Adapts a session's scenario for a compared run, which differs only in its protocol or radio."""

from __future__ import annotations

import re
from collections.abc import Callable

from engine.commands.note import Note
from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.radios.own_mesh import CANNOT_GROW, uses_signals
from engine.registry import protocol
from engine.run.run import Run
from engine.scenario.scenario import Scenario, Variant

MAX_TEXT = 300


class AdaptedDocument:
    """Derives a compared run's scenario. A command that this run cannot execute is replaced by a note that says why."""

    def __init__(self, scenario: Scenario, variant: Variant) -> None:
        self.variant = variant
        compared_scenario = scenario.of(variant)
        self.protocol, self.radio = compared_scenario.protocol, compared_scenario.radio
        self._topology = compared_scenario.topology  # it may have the main run's area
        self._spec = protocol(compared_scenario.protocol.name)
        self._has_signals = uses_signals(self.radio, scenario.topology)
        self._notes: dict[
            int, tuple[AnyCommand, Note]
        ] = {}  # by the id of the command, which is kept with it

    def settle(self, run: Run) -> None:
        """Adopt the run's protocol parameters, including its automatic table sizes, for all scenarios derived later.

        A snapshot of the run can be resumed only by a scenario whose node tables have the same sizes.
        """
        self.protocol = run.sized_document().protocol

    def of(self, scenario: Scenario) -> Scenario:
        """Return the session's scenario with the compared run's protocol and radio, and with its commands adapted."""
        events = tuple(self.command(event) for event in scenario.events)
        choices = {"protocol": self.protocol, "radio": self.radio, "topology": self._topology}
        return scenario.model_copy(update={**choices, "events": events, "compare": ()})

    def command(self, event: AnyCommand) -> AnyCommand:
        """Return the command, or the note that replaces it if the protocol or radio does not support it.

        Each call returns the same object for a command, because snapshots compare commands by identity.
        """
        if id(event) in self._notes:
            return self._notes[id(event)][1]
        try:
            event.check_protocol(self._spec, "event")
            event.check_radio(self.radio, "event")
            if self._has_signals and event.new_nodes:
                raise ScenarioError("event.do", event.do, "only the listed nodes", CANNOT_GROW)
        except ScenarioError as error:
            return self.leave_out(event, error)
        return event

    def leave_out(self, event: AnyCommand, error: ScenarioError) -> Note:
        """Replace this command from now on by a note that states the error, and return the note."""
        text = f"“{event.title}” is left out: {error.problem or 'not possible here'}"
        note = Note.at(event.t, text=text[:MAX_TEXT])
        self._notes[id(event)] = event, note
        return note

    def playable(self, source: Scenario, play: Callable[[Scenario], Run]) -> Run:
        """Return the run that `play` builds from the adapted scenario, leaving out each command that `play` rejects.

        Raises ScenarioError if an error is not about a command.
        """
        while True:
            try:
                return play(self.of(source))
            except ScenarioError as error:
                if not self.without_cause(source, error):
                    raise

    def without_cause(self, scenario: Scenario, error: ScenarioError) -> bool:
        """Leave out the scenario's command that caused the error. Return False if the error is not about a command."""
        # The path of an error about a command begins with the command's index, as in `events[3].node`.
        event_path = re.match(r"events\[(\d+)\]", error.path)
        if event_path is None:
            return False
        self.leave_out(scenario.events[int(event_path[1])], error)
        return True
