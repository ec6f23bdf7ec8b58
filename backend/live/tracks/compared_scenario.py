"""Adapts a session's scenario for a compared run, which differs only in its protocol or radio."""

import re
from collections.abc import Callable
from typing import Any

from engine.commands.note import Note
from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.documents.written import written
from engine.radios.own_mesh import CANNOT_GROW, uses_signals
from engine.registry import protocol
from engine.run.run import Run
from engine.scenario.automatic.start_up import start_up_s
from engine.scenario.scenario import Scenario, Variant

MAX_TEXT = 300
IN_SET_UP = "Enter it as the traffic's {} in the set-up, start the run, and compare again"


def _ending_with(main: Scenario, compared: Scenario) -> Scenario:
    """Return the scenario of a run on another radio, with traffic that ends when the main run's traffic ends.

    A late command writes the main run's duration into the document, and that must not change a compared run.
    Raises ScenarioError if the traffic would end before its automatic start.
    """
    end_s = main.duration_s
    if main.workload is None or end_s is None or written(main, "duration_s") is not None:
        return compared
    if written(main.workload, "start_s") is None:
        start_s = start_up_s(compared, compared.network(drawn=False))
        if start_s >= end_s:
            problem = (
                f"missing: the traffic ends at {end_s:,g} s, "
                f"but would start only at {start_s:,g} s on the compared radio"
            )
            allowed = f"one start for all runs; {start_s:g} suits them all. {IN_SET_UP.format('start')}"
            raise ScenarioError("workload.start_s", "nothing", allowed, problem)
    return compared.model_copy(update={"duration_s": end_s})


class AdaptedDocument:
    """Derives a compared run's scenario. A command that this run cannot execute is replaced by a note that says why."""

    def __init__(self, scenario: Scenario, variant: Variant) -> None:
        """Adapt the main run's scenario. This may build networks, so call it in a worker thread. Raises ScenarioError."""
        self.variant = variant
        self._base = _ending_with(scenario, scenario.of(variant)) if variant.radio else scenario.of(variant)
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

    def of(self, scenario: Scenario) -> Scenario:
        """Return the session's scenario with the compared run's protocol and radio, and with its commands adapted."""
        changes: dict[str, Any] = {"events": tuple(self.command(event) for event in scenario.events)}
        if duration_s := written(scenario, "duration_s"):  # a late command may have written it
            changes["duration_s"] = duration_s
        return self._base.model_copy(update=changes)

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
