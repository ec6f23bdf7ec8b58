"""Scores an attempt at a lesson's challenge: whether it has ended, whether it has reached the goal, and its result."""

import json
from dataclasses import replace
from typing import Any, NamedTuple

from backend.lessons.answers import Result
from backend.lessons.conditions import condition
from backend.lessons.document import Text
from backend.lessons.goal import first_unmet, in_figures, without_value
from backend.lessons.measures import LOOK_S, Moment, Names, absence, figure, is_pending, measure, quantity
from backend.lessons.texts import Texts
from engine.core.errors import ScenarioError
from engine.scenario.automatic.record import Automatic, omitted, written_into
from engine.scenario.public import public_scenario
from engine.scenario.scenario import Scenario, as_document, in_full

LONGEST_S = 900.0
"""An attempt that has not ended after this time is refused."""
OTHER = Result(
    state="other run", value=0, text="", reason="This is not the run with which the challenge begins."
)


class Judged(NamedTuple):
    """How far a run of the challenge has been judged. It is cached, because the web UI asks repeatedly during a run."""

    scenario: Scenario
    t: float
    saved: bytes
    reached: bool  # whether `Until` has been true

    def leads_to(self, scenario: Scenario, end_s: float) -> bool:
        """Return whether judging `scenario` until `end_s` can resume from this saved state.

        It can if the scenario only adds commands after the time of the state, and `end_s` is not before that time.
        """
        known_events = len(self.scenario.events)
        has_same_start = (
            scenario.events[:known_events] == self.scenario.events
            and scenario.protocol == self.scenario.protocol
        )
        return (
            has_same_start
            and self.t <= end_s
            and all(event.t > self.t for event in scenario.events[known_events:])
        )


class Scorer:
    """Scores the attempts at one challenge."""

    def __init__(self, start: Moment, saved: bytes, end: str, score: str, texts: Texts) -> None:
        """Each attempt begins at the moment `start`, of which `saved` is a snapshot, and ends with the condition `end`.

        `score` is the measure that counts, and `texts` has the goal.
        """
        self._start, self._saved, self._end, self._score, self._texts = start, saved, end, score, texts
        self._judged: Judged | None = None
        self._solution: list[str] | None = None

    @property
    def final_measures(self) -> list[str]:
        """The names of the measures that must be final before an attempt is judged; none without a goal."""
        return [self._score, *(one.wanted.name for one in self._texts.goal)] if self._texts.goal else []

    def _result_at(self, now: Moment, ended: bool) -> Result:
        """Return the score of an attempt, and whether the attempt is open, solved or refused."""
        value = measure(self._score, now)
        if isinstance(value, str | Names):
            raise ScenarioError("Best", str(value), "a measure that is a number", "this is not a number")
        if value is None:
            text = f"no score, because {absence(self._score)}"
        else:
            text = quantity(self._score, value, now.format)
            # Scores that read the same are a tie, so the score is the number in the text.
            value = float(figure(self._score, value, now.format).replace(",", ""))
        if not ended:
            return Result(state="open", value=value, text=text, reason="")
        reason = self._refusal(now) or (without_value(self._score) if value is None else "")
        return Result(state="refused" if reason else "solved", value=value, text=text, reason=reason)

    def _refusal(self, now: Moment) -> str:
        """Return why the attempt has not reached the goal, or "" if it has."""
        unmet = first_unmet(self._texts.goal, now)
        if unmet is None:
            return ""
        # The author's text, such as "That was too slow", is about a value.
        if unmet.refusal and measure(unmet.wanted.name, now) is not None:
            return self._texts.filled([Text(0, unmet.refusal)], now)[0]
        return in_figures(unmet.wanted, now)

    def result(self, scenario: Scenario, end_s: float) -> Result:
        """Score a student's attempt at the challenge: the `scenario` with the student's commands, up to the time `end_s`.

        The attempt is simulated again in small steps, since the condition that ends it may hold for a moment only.
        The state is `other run` if the scenario is not this lesson's challenge.
        """
        start = self._start.begin
        if not self._has_same_start(scenario):
            return OTHER
        if any(event.t < start for event in scenario.events[len(self._start.run.scenario.events) :]):
            reason = f"The run was changed before the challenge begins, which is at {start:g} s."
            return OTHER.model_copy(update={"reason": reason})
        is_overdue, end_s = end_s > start + LONGEST_S, min(end_s, start + LONGEST_S)
        # Resume from the snapshot of the previous call if this attempt continues it; else from the challenge's start.
        previous, snapshot, reached = self._judged, self._saved, False
        if previous and previous.leads_to(scenario, end_s):
            snapshot, reached = previous.saved, previous.reached
        run = self._start.format.new_run(scenario, snapshot)
        now = replace(self._start, run=run)
        while True:
            # An attempt ends once its `Until:` condition has held, and no publication in transit can change the verdict.
            reached = reached or condition(self._end).holds(now)
            ended = reached and not any(is_pending(name, now) for name in self.final_measures)
            if ended or (t := round(run.now + LOOK_S, 2)) > end_s:
                break
            run.advance(t)
        self._judged = Judged(scenario, run.now, run.kept(), reached)
        if not ended and end_s >= run.now:
            run.advance(end_s)  # the commands since the latest look count, too
        result = self._result_at(now, ended)
        if is_overdue and not ended:
            reason = f"The attempt has not ended within {LONGEST_S:g} s."
            return result.model_copy(update={"state": "refused", "reason": reason})
        return result.model_copy(update={"is_solution": self._commands(self._judged) == self._solution})

    def keep_as_solution(self) -> None:
        """Remember the latest attempt as the lesson's solution.

        A score such as `healing` varies with the moment of a command between two timers. So an attempt that repeats the
        solution is recognised by its commands, and not by its score.
        """
        assert self._judged is not None
        self._solution = self._commands(self._judged)

    def _commands(self, attempt: Judged) -> list[str]:
        """Return the commands of an attempt, without their times and order, in a form that can be compared."""
        commands = []
        for command in attempt.scenario.events[len(self._start.run.scenario.events) :]:
            fields = command.model_dump(mode="json", exclude={"t", "data"})
            if fields.get("link") and not fields.get("oneway"):
                fields["link"].sort()
            if command.t <= attempt.t:
                commands.append(json.dumps(fields, sort_keys=True))
        return sorted(commands)

    def _has_same_start(self, scenario: Scenario) -> bool:
        """Return whether the scenario is the lesson's own scenario, apart from further commands."""
        original = self._start.run.scenario
        if scenario.events[: len(original.events)] != original.events:
            return False
        run = self._start.run
        has_same_defaults = scenario.protocol_defaults == original.protocol_defaults
        if not has_same_defaults and scenario.protocol_defaults == "auto":
            return False  # it may have other timers
        chosen = {
            name: value
            for name, value in run.setup.automatic_params.items()
            if (scenario.link_selection == "auto" if name in run.selected else has_same_defaults)
        }
        # The scenario may have further parameters, because a live run writes out the sizes of its tables.
        params = run.setup.automatic_params | original.protocol.params
        has_params = params.items() <= (chosen | scenario.protocol.params).items()
        return has_params and _settings(scenario, run.automatic) == _settings(original, run.automatic)


def _settings(scenario: Scenario, automatic: Automatic) -> dict[str, Any]:
    """Return what determines a run besides its commands and parameters, with `automatic` for the omitted values.

    A link of another version has values that the lesson leaves automatic, so it does not matter which are written.
    """
    settings = written_into(public_scenario(in_full(scenario)), omitted(as_document(scenario), automatic))
    if "workload" in settings:
        settings["workload"].setdefault("end_s", settings.get("duration_s"))
    others = ("events", "link_selection", "protocol_defaults", "warmup_s", "duration_s")
    return {name: x for name, x in settings.items() if name not in others} | {
        "protocol": scenario.protocol.name
    }
