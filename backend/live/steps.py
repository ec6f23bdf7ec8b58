"""What the rules did in the step that a track shows. Each step is replayed once, however many ask."""

from dataclasses import dataclass, replace
from typing import Any
from weakref import WeakKeyDictionary

from backend.live.state_machine import State
from backend.live.track import Track
from backend.live.why import Past, shown_files
from engine.core.errors import ScenarioError
from engine.run.code.files import Files
from engine.run.code.step import Step, trace_step
from engine.run.run import Run


@dataclass
class StepQuestion:
    """About a step. `answer`: None until it is known, or the arguments of the error, whose traceback would keep a run."""

    step: Step
    past: Past
    files: Files
    answer: dict[str, Any] | tuple[Any, ...] | None = None

    def find(self) -> dict[str, Any]:
        """The answer; for one worker thread at a time. Raises ScenarioError."""
        if self.answer is None:
            try:
                self.answer = trace_step(self.past.start, self.step, self.files)
            except ScenarioError as error:
                self.answer = error.path, error.value, error.allowed, error.problem
        if isinstance(self.answer, tuple):
            raise ScenarioError(*self.answer)
        return self.answer


_latest: WeakKeyDictionary[Run, StepQuestion] = WeakKeyDictionary()


def step_question(track: Track) -> StepQuestion:
    """To be asked in the session's turn. While time passes there is no step, and nothing is replayed."""
    run, step = track.run, Step.latest(track.run)
    if run not in _latest or _latest[run].step != step:
        _latest[run] = StepQuestion(step, Past(track.present.scenario, track.snapshots), shown_files(track))
    if track.shared.playback.state in (State.PLAYING, State.STEPPING):
        return replace(_latest[run], answer=step.untraced())
    if error := vars(run).get("mistake"):  # a rule has raised, so the step has no end
        return replace(_latest[run], answer=(error.path, error.value, error.allowed, error.problem))
    return _latest[run]
