"""Traces what the rules did in the step that a track shows. Each step is replayed once, however many viewers ask."""

from dataclasses import dataclass, replace
from typing import Any
from weakref import WeakKeyDictionary

from backend.live.playback.state_machine import State
from backend.live.questions.why import Past, shown_files
from backend.live.tracks.track import Track
from engine.core.errors import ScenarioError
from engine.run.code.files import Files
from engine.run.code.step import Step, trace_failure, trace_step
from engine.run.code.types import StepTrace
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import mistake_of


@dataclass
class StepQuestion:
    """A request for the trace of one step, which caches its result.

    `answer` is None until it is known. An error is kept as its arguments, because its traceback would keep a run alive.
    """

    step: Step
    past: Past
    files: Files
    answer: StepTrace | tuple[Any, ...] | None = None
    mistake: tuple[Any, ...] | None = None
    """The arguments of the error with which a rule has stopped the run."""

    def find(self) -> StepTrace:
        """Return which protocol code ran in the step. The first call replays the step, and caches the trace or the error.

        Two worker threads may be here at once. Each replays its own copy, with the same result. Raises ScenarioError.
        """
        if self.answer is None:
            try:
                # `mistake` is the error with which protocol code stopped the run. It is raised if the replay succeeds.
                trace = trace_failure if self.mistake else trace_step
                self.answer = trace(self.past.start, self.step, self.files) or self.mistake
            except ScenarioError as error:
                self.answer = error.path, error.value, error.allowed, error.problem
        # A cached tuple holds the arguments of an error.
        if not isinstance(self.answer, dict):
            raise ScenarioError(*self.answer or ())
        return self.answer


_latest: WeakKeyDictionary[Run, StepQuestion] = WeakKeyDictionary()


def step_question(track: Track) -> StepQuestion:
    """Return the cached request for the step that the track shows. Call this in the session's task.

    While time passes there is no step to show, so the request is answered without a replay.
    """
    run, step = track.run, Step.latest(track.run)
    error = mistake_of(run)
    mistake = (error.path, error.value, error.allowed, error.problem) if error else None
    # The cached request stays valid until the run shows another step or another error.
    if run not in _latest or (_latest[run].step, _latest[run].mistake) != (step, mistake):
        past = Past(track.present.scenario, track.snapshots)
        _latest[run] = StepQuestion(step, past, shown_files(track), mistake=mistake)
    if track.shared.playback.state in (State.PLAYING, State.STEPPING):
        return replace(_latest[run], answer=step.untraced())
    return _latest[run]
