"""Adapts a session's scenario for a compared run, which differs only in its protocol or radio."""

import re
from collections.abc import Callable

from engine.commands.note import Note
from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.radios.own_mesh import CANNOT_GROW, uses_signals
from engine.registry import protocol
from engine.run.run import Run
from engine.scenario.automatic.shared_times import compared_times
from engine.scenario.scenario import Scenario, Settled, Variant

MAX_TEXT = 300


class AdaptedDocument:
    """Derives a compared run's scenario. A command that this run cannot execute is replaced by a note that says why."""

    def __init__(self, scenario: Scenario, variant: Variant) -> None:
        """Adapt the main run's scenario. This may build networks, so call it in a worker thread. Raises ScenarioError."""
        self.variant = variant
        self._base = scenario.of(variant)
        self._spec = protocol(self._base.protocol.name)
        self._has_signals = uses_signals(self._base.radio, scenario.topology)
        self._notes: dict[
            int, tuple[AnyCommand, Note]
        ] = {}  # by the id of the command, which is kept with it

    def settle(self, run: Run) -> None:
        """Adopt the run's protocol parameters, including its automatic table sizes, for all scenarios derived later.

        A snapshot of the run can be resumed only by a scenario whose node tables have the same sizes.
        """
        self._base = self._base.model_copy(update={"protocol": run.sized_document().protocol})

    def of(self, scenario: Settled) -> Scenario:
        """Return the session's scenario with the compared run's protocol and radio, and with its commands adapted."""
        events = tuple(self.command(event) for event in scenario.events)
        return self.timed(scenario, self._base.model_copy(update={"events": events}))

    def timed(self, scenario: Settled, own: Scenario) -> Settled:
        """Return a scenario of the compared run with the times of the session's scenario, which commands may change."""
        # The runs of a session end together.
        return (
            compared_times(scenario, self.variant)._replace(duration_s=scenario.duration_s).written_into(own)
        )

    def command(self, event: AnyCommand) -> AnyCommand:
        """Return the command, or the note that replaces it if the protocol or radio does not support it."""
        if id(event) in self._notes:
            return self._notes[id(event)][1]
        try:
            event.check_protocol(self._spec, "event")
            event.check_radio(self._base.radio, "event")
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

    def playable(self, source: Settled, play: Callable[[Scenario], Run]) -> Run:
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
