"""Simulates a lesson: executes each step's commands, finds when the step ends, and tries out the challenge.

Runs are exact repetitions of their document. So the commands of all steps go into one document with the times at which
they took effect here, and a session that runs this document shows the same numbers at the same moments.
"""

import re
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from typing import Any

from backend.lessons import earlier
from backend.lessons.answers import (
    Challenge,
    Lesson,
    LessonLabel,
    LessonStep,
    Result,
    ScreenPart,
    SourceLine,
)
from backend.lessons.commands import timed_command
from backend.lessons.conditions import condition
from backend.lessons.document import LessonFile, Step, Text
from backend.lessons.format_rules import FormatRules
from backend.lessons.goal import parts
from backend.lessons.limits import LONGEST_LABEL, MOST_EVENTS, MOST_S
from backend.lessons.measures import (
    LOOK_S,
    MEASURES,
    Moment,
    brief_figure,
    is_pending,
    plain_measure,
)
from backend.lessons.reordering import breaks_fifo
from backend.lessons.scoring import OTHER, Scorer
from backend.lessons.screen import check_ring, declared_parts, label_of, usual_parts
from backend.lessons.source import Function
from backend.lessons.texts import Texts
from engine.documents.wording import did_you_mean
from engine.run.run import Run
from engine.scenario.public import public_scenario
from engine.scenario.scenario import Scenario, as_document, load_scenario

LEAD_S = 0.2
"""From the start of a step to its first command, which must not be seen before the step starts."""
_ONLY_TIME = re.compile(r"time >= (\d+)")
_BETWEEN_COMMANDS = re.compile(r";\s+")


class Player:
    """Simulates one lesson to its end. Raises ScenarioError with file, line and remedy."""

    def __init__(self, lesson: LessonFile) -> None:
        """Simulate each step of the lesson in turn, and store the result for the web UI in `self.lesson`."""
        self.file = lesson
        self.warnings: list[str] = []  # for the author, each with file and line
        if (warning := earlier.play_with_retries(self, lesson.format)) is not None:
            self.warnings.append(f"{lesson.file}: {warning}")

    def play(self, rules: FormatRules) -> None:
        """Simulate the lesson from its beginning under these rules, and discard what an earlier call has found."""
        lesson = self.file
        self._format, self._texts = rules, Texts(lesson, self.warnings)
        self.warnings.clear()
        self.document: dict[str, Any] = {}
        self.runs: list[Run] = []
        self.refused: list[tuple[Scenario, Result]] = []  # the failing attempts of the file
        self.seen = self._texts.seen  # all measures at the end of each step
        self._events = 0  # of the engine, so far
        self._show = lesson.intro.show  # the latest line `Show:`, which holds until the next
        self._start(lesson.intro)
        summary = " ".join(self._texts.filled(lesson.intro.before, self._now(0.0)))
        self.steps: list[LessonStep] = []
        self.challenge: Challenge | None = None
        # These two will hold the moment at which the challenge begins, and a snapshot of the run at that moment.
        self.challenged, self.saved = self._now(0.0), b""
        self._scorer: Scorer | None = None
        for step in lesson.steps:
            if step.scenario is not None:
                self._start(step)
            self.steps.append(self._played(step))
        self._complete_parts()
        self.lesson = Lesson(
            name=lesson.name,
            title=lesson.intro.title.text,
            summary=summary,
            rules=lesson.rules,
            scenarios=[public_scenario(as_document(run.scenario)) for run in self.runs],
            steps=self.steps,
            challenge=self.challenge,
        )

    def _now(self, begin: float, *, fresh: bool = False) -> Moment:
        """Return the current run as a `Moment` of a step. With `fresh`, earlier publications do not count."""
        run = self.runs[-1]
        return Moment(run, begin, begin if fresh else 0.0, run.counts, self._format)

    # --- runs

    def _start(self, step: Step) -> None:
        """Begin a run with the step's changes to the scenario, and simulate it to where the lesson begins."""
        changes = dict(step.scenario or {})

        def start() -> Run:
            """Apply the step's changes to the current scenario or to a named example, and create the run."""
            if (example := changes.pop("example", None)) is not None:
                self.document = earlier.example(self._format, str(example))
            self.document = merged(self.document, changes)
            scenario = load_scenario(earlier.with_defaults(self._format, self.document))
            if not self._format.selects_links and "link_selection" not in self.document:
                scenario = scenario.without_link_selection()
            return self._format.new_run(scenario)

        self.runs.append(self.file.at_line(Text(step.scenario_line, ""), start, fields=True))
        if self.file.intro.until is not None:
            self._play_until(self.file.intro.until, self._now(0.0))

    def _advance(self, line: Text, run: Run, t: float) -> None:
        """Simulate up to time `t`. Errors, such as exceeding the lesson's event limit, are reported at this `line`."""
        before = run.events
        # The run may execute one event more than the lesson has left, so that exceeding the limit is noticed.
        done = self.file.at_line(
            line, lambda: run.advance(round(t, 2), MOST_EVENTS - self._events + 1), fields=True
        )
        self._events += run.events - before
        if not done or self._events > MOST_EVENTS:
            problem = f"the lesson has simulated more than {MOST_EVENTS:,} events by here"
            raise self.file.error(line.line, problem, "a smaller network, or fewer and shorter steps")

    def _play_until(self, until: Text, now: Moment) -> None:
        """Simulate until the condition holds. Raises ScenarioError if that takes longer than `MOST_S`."""
        if wait := _ONLY_TIME.fullmatch(until.text):
            # Skip the looks that cannot succeed, because they cost more than a quiet run itself.
            looks = int((now.begin + min(float(wait[1]), MOST_S) - now.run.now) / LOOK_S) - 1
            if looks > 0:
                self._advance(until, now.run, now.run.now + looks * LOOK_S)
        awaited = self.file.at_line(until, lambda: condition(until.text))
        while not self.file.at_line(until, lambda: awaited.holds(now)):
            if now.run.now - now.begin >= MOST_S:
                found = self.file.at_line(until, lambda: awaited.found(now))
                remedy = f"a condition that comes true, or other commands; the run ends with {found}"
                raise self.file.error(until.line, f"this did not happen within {MOST_S:g} s", remedy)
            self._advance(until, now.run, now.run.now + LOOK_S)

    def _finish(self, until: Text, now: Moment, names: list[str]) -> None:
        """Simulate on until no publication in transit can change the measures `names`. Some formats only warn."""
        while pending := [name for name in names if is_pending(name, now)]:
            problem = f"`{pending[0]}` is not final, because a publication is still on its way"
            if not self._format.waits_for_publications:
                remedy = "With `Format: 8` above the title, the step waits for it"
                self.warnings.append(f"{self.file.file}:{until.line}: {problem}. {remedy}.")
                return
            if now.run.now - now.begin >= MOST_S:
                remedy = "a run with a pause between publications, or another measure"
                raise self.file.error(until.line, f"{problem} after {MOST_S:g} s", remedy)
            self._advance(until, now.run, now.run.now + LOOK_S)

    def _play(self, step: Step, now: Moment, final: list[str]) -> None:
        """Execute the commands of a step at their times, and simulate until it ends and the measures `final` are final."""
        assert step.until is not None
        run = now.run
        # The commands are sorted by their time since the start of the step.
        commands = [timed_command(self.file, line) for line in step.do]
        for text, after_s, command in sorted(commands, key=lambda found: found[1]):
            self._advance(text, run, now.begin + LEAD_S + after_s)
            execute = partial(earlier.execute, self._format, self.document, run, command)
            self.file.at_line(text, execute, fields=True)
        self._play_until(step.until, now)
        self._finish(step.until, now, final)

    # --- steps

    def _played(self, step: Step) -> LessonStep:
        """Simulate a step, and return it with its texts, answer and labels filled in."""
        run = self.runs[-1]
        begin = run.now
        for line in step.goal:
            self._texts.add_goal(line, self._now(begin))
        before = self._texts.filled(step.before, self._now(begin))
        marked_nodes = step.point.text.split() if step.point is not None else []
        for node in marked_nodes:
            if node not in run.network:
                assert step.point is not None
                allowed = f"{did_you_mean(node, run.network.ids)}ids of this network"
                raise self.file.error(step.point.line, "there is no such node", allowed, node)
        named = step.code
        code = self.file.at_line(named, lambda: Function(named.text, run)) if named is not None else None
        screen_parts = self._parts(step)
        labels = self._labels(step, screen_parts, self._now(begin))
        now = self._now(begin, fresh=step.best is not None)
        # A step with `Best:` is a challenge, a step with only `Until:` is simulated, and any other step is just text.
        if step.best is not None:
            self._solve(step, now)
        elif step.until is not None:
            with code.recorded(run) if code is not None else nullcontext():
                self._play(step, now, self._texts.quoted_measures(step))
        # Later steps may quote the values that the measures have at the end of this step.
        self.seen.append({name: plain_measure(name, now) for name in MEASURES})
        return LessonStep(
            title=step.title.text,
            run=len(self.runs) - 1,
            start=begin,
            end=begin if step.best is not None else run.now,
            point=marked_nodes,
            before=before,
            after=self._texts.filled(step.after, now),
            prediction=self._texts.prediction(step, now),
            code=[SourceLine(text=text, ran=ran) for text, ran in code.marked()] if code is not None else [],
            source=None if code is None else code.place(),
            show=screen_parts,
            labels=labels,
        )

    def _parts(self, step: Step) -> list[ScreenPart]:
        """The parts of the screen that this step or an earlier step declares; empty if none does."""
        line = self._show = step.show or self._show
        if line is None:
            return []
        show = self.file.at_line(line, lambda: declared_parts(line.text))
        self.file.at_line(line, lambda: check_ring(show, self.runs[-1], step.title.text))
        return show

    def _complete_parts(self) -> None:
        """Give the default screen parts to the steps without a line `Show:`. The default depends on all commands."""
        scenarios: list[Scenario] = [run.scenario for run in self.runs]
        if self.challenge is not None:
            scenarios.append(load_scenario(self.challenge.solution))
        usual = usual_parts(scenarios)
        for step in self.steps:
            step.show = step.show or usual

    def _labels(self, step: Step, show: list[ScreenPart], now: Moment) -> list[LessonLabel]:
        """Parse the step's lines `Label:`, and fill in their placeholders. Raises ScenarioError."""
        labels: list[LessonLabel] = []
        for line in step.labels:
            if show and "map" not in show:
                raise self.file.error(line.line, "a label in a step without the map", "`Show:` with map")
            node_ids, text = self.file.at_line(line, partial(label_of, line.text, now.run))
            (text,) = self._texts.filled([Text(line.line, text)], now, brief_figure)
            if len(text) > LONGEST_LABEL:
                raise self.file.error(line.line, "too many characters in a label", f"at most {LONGEST_LABEL}")
            if any(set(other.at) == set(node_ids) for other in labels):
                raise self.file.error(line.line, "a second label here", "one label for each node or link")
            labels.append(LessonLabel(at=node_ids, text=text))
        return labels

    # --- the challenge

    def _solve(self, step: Step, now: Moment) -> None:
        """Set up the challenge of this step, and check that its solution passes and that each line `Fails:` is refused.

        Each attempt is simulated on a copy of the run. Raises ScenarioError if an outcome is not the expected one.
        """
        assert step.best is not None
        assert step.until is not None
        direction, _, score_measure = " ".join(step.best.text.split()).partition(" ")
        direction = direction.lower()
        if direction not in ("fewest", "least", "most"):
            raise self.file.error(
                step.best.line, "this counts nothing", "fewest, least or most, and a measure"
            )
        # Remember what ends an attempt, what is scored, and the moment and snapshot from which each attempt starts.
        self.challenged, self.saved = now, now.run.kept()
        end = step.until.text
        self._scorer = Scorer(now, self.saved, end, score_measure, self._texts)
        if self.file.at_line(step.until, lambda: condition(end).holds(now)):
            raise self.file.error(
                step.until.line, "solved from the start", "a condition that is not yet true"
            )
        for line in step.goal:  # an error in a refusal is reported now, not to a student
            self._texts.filled([Text(line.line, parts(line.text)[1])], now)
        solution_run, solution_result = self._tried(step, step.do)
        if solution_result.state == "refused":
            problem = f"the solution is refused: {solution_result.reason.rstrip('.')}"
            raise self.file.error(step.title.line, problem, "lines `Do:` that reach the goal")
        self._scorer.keep_as_solution()
        # This tells whether the solution lets messages overtake each other, although the protocol assumes FIFO links.
        reorders = breaks_fifo(solution_run)
        self.challenge = Challenge(
            less_is_better=direction != "most",
            best=solution_result.model_copy(update={"is_solution": True}),
            solution=public_scenario(as_document(solution_run.scenario)),
            reorders=reorders,
            hides_closing_text=reorders or self._format.hides_closing_text,
            allows_preview=any("**preview**" in paragraph.text.lower() for paragraph in step.before),
        )
        for line in step.fails:
            commands = [Text(line.line, text) for text in _BETWEEN_COMMANDS.split(line.text)]
            attempt, result = self._tried(step, commands)
            if result.state != "refused":
                problem = f"this attempt solves the challenge with {result.text}"
                raise self.file.error(line.line, problem, "a stricter goal, or an attempt that fails")
            self.refused.append((attempt.scenario, result))

    def _tried(self, step: Step, commands: list[Text]) -> tuple[Run, Result]:
        """Simulate an attempt at the challenge with these commands, and judge it like a student's attempt."""
        assert step.best is not None
        assert self._scorer is not None
        run = self._format.new_run(self.challenged.run.scenario, self.saved)
        self._play(replace(step, do=commands), replace(self.challenged, run=run), self._scorer.final_measures)
        return run, self.file.at_line(step.best, lambda: self.judge(run.scenario, run.now))

    def judge(self, scenario: Scenario, end_s: float) -> Result:
        """Score a student's attempt at the challenge, as `Scorer.result` does. Without a challenge, return `OTHER`."""
        return OTHER if self._scorer is None else self._scorer.result(scenario, end_s)


def merged(document: Any, changes: Any) -> Any:
    """A JSON merge patch (RFC 7396): objects are merged, null removes, anything else replaces."""
    if not isinstance(changes, dict):
        return changes
    patched = dict(document) if isinstance(document, dict) else {}
    for name, value in changes.items():
        if value is None:
            patched.pop(name, None)
        else:
            patched[name] = merged(patched.get(name), value)
    return patched
