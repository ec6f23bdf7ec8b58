"""Fills the measures of a run into a lesson's texts, questions and goals."""

import re
from collections.abc import Callable
from itertools import takewhile

from backend.lessons.answers import Prediction
from backend.lessons.conditions import condition, literal
from backend.lessons.document import LessonFile, Question, Step, Text
from backend.lessons.format_rules import FormatRules
from backend.lessons.goal import Requirement, first_unmet, parts, requirements, target
from backend.lessons.measures import MEASURES, Moment, Value, figure, measure
from backend.lessons.options import Ungraded, resembles_option, right_option
from engine.core.errors import ScenarioError

_PLACEHOLDER = re.compile(r"\{(?![^\s{}]*,)(?:(\d{1,9}):)?([^{}]+)\}")
"""A set such as `{a, b}` is text."""
_COMPARED = re.compile(r"(?:^| and | or )((?:(?! and | or )[^<>=])+)[<>=]+\s*\{([^{}]+)\}")
"""A measure in a condition, and the placeholder with which it is compared."""


class Texts:
    """Fills in the placeholders of one lesson, step by step. Raises ScenarioError with file, line and remedy."""

    def __init__(self, file: LessonFile, warnings: list[str]) -> None:
        self.file = file
        self._warnings = warnings
        self.seen: list[dict[str, Value]] = []  # all measures at the end of each finished step
        self.goal: list[Requirement] = []

    def quoted_measures(self, step: Step) -> list[str]:
        """Return the measures that are read at the end of the current step, and so must be final by then.

        They are read by the question's answer, or by placeholders in this or a later step.
        """
        step_number = len(self.seen) + 1
        later_steps, texts = self.file.steps[step_number:], step.read_after
        # Until a later step simulates on or starts another run, its texts quote the state at the end of this step.
        for other in takewhile(lambda other: other.scenario is None, later_steps):
            texts += [*other.before, *other.labels, *other.goal]  # read before anything else runs
            if other.until is not None:
                break
        # A placeholder is `{measure}` for the current value, or `{3: measure}` for the value at the end of step 3.
        names = [
            name for text in texts for quoted_step, name in _PLACEHOLDER.findall(text.text) if not quoted_step
        ]
        for text in (
            text
            for other in later_steps
            for text in (*other.before, *other.labels, *other.goal, *other.read_after)
        ):
            names += [
                name
                for quoted_step, name in _PLACEHOLDER.findall(text.text)
                if quoted_step and int(quoted_step) == step_number
            ]
        if step.question is not None and (answer := step.question.answer) is not None:
            if self.file.format.marks_options:
                names += self.file.at_line(
                    answer, lambda: condition(_PLACEHOLDER.sub("0", answer.text))
                ).names
            else:
                names.append(answer.text)
        return [name.strip() for name in names]

    def filled(
        self, paragraphs: list[Text], now: Moment, write: Callable[[str, Value, FormatRules], str] = figure
    ) -> list[str]:
        """Return the paragraphs with each placeholder, such as `{messages}`, replaced by its value in the run."""

        def fill(text: Text) -> str:
            """Replace all placeholders in one paragraph."""

            def value(found: re.Match[str]) -> str:
                """Return the text for one placeholder: `{measure}`, `{goal measure}` or `{step number: measure}`."""
                step, name = found.groups()
                name = name.strip()
                if step is None and name.startswith("goal "):
                    return self._goal_of(name.removeprefix("goal "))
                if step is None:
                    return write(name, measure(name, now), now.format)
                if not 0 < int(step) <= len(self.seen) or name not in MEASURES:
                    allowed = f"{{STEP: MEASURE}} with an earlier step, and one of {', '.join(MEASURES)}"
                    raise ScenarioError("text", found[0], allowed, "this is not known here")
                return write(name, self.seen[int(step) - 1][name], now.format)

            return _PLACEHOLDER.sub(value, text.text)

        return [self.file.at_line(text, lambda text=text: fill(text)) for text in paragraphs]  # type: ignore[misc]

    def prediction(self, step: Step, now: Moment) -> Prediction | None:
        """Return the step's question with its right option, if there is a question."""
        if (question := step.question) is None:
            return None
        options = self.filled(question.options, now)
        find = self._marked_option if now.format.marks_options else self._plain_option
        right = find(question, options, now)
        return Prediction(question=self.filled([question.title], now)[0], options=options, right=right)

    def _marked_option(self, question: Question, options: list[str], now: Moment) -> int | None:
        """Return the option that the author has marked, provided that the run confirms the line `Answer:`."""
        assert question.answer is not None
        line = question.answer
        for name, quoted in _COMPARED.findall(line.text.replace("messages", "sends")):
            if name.strip() == quoted.removeprefix(f"{len(self.seen)}:").strip():
                remedy = (
                    "the value that your marked option claims, as in `sends = 4`, or that of an earlier step"
                )
                raise self.file.error(
                    line.line, "a measure that is compared with itself checks nothing", remedy
                )
        (text,) = self.filled([line], now, literal)
        found = self.file.at_line(line, lambda: condition(text).found(now))
        if not self.file.at_line(line, lambda: condition(text).holds(now, shown=True)):
            remedy = (
                "a condition that is true when the step ends, with `= none` for what has not happened; "
                "check the marked option too"
            )
            raise self.file.error(line.line, f"the answer is false, because the run has {found}", remedy)
        latest = now.latest
        if "delay" in condition(text).names and not (latest and (latest.expected or latest.out_of_reach)):
            cause = "nobody subscribes to the publication" if latest else "nothing was published"
            self._warnings.append(
                f"{self.file.file}:{line.line}: `delay` has no value only because {cause}. Check the line `Do:` and its "
                "channel. If you mean this, write `Answer: delivered = 0`."
            )
        for k, option in enumerate(options):
            if option in options[:k]:
                raise self.file.error(
                    question.options[k].line, "two options are equal", "different options", option
                )
        return question.marked[0]

    def _plain_option(self, question: Question, options: list[str], now: Moment) -> int | None:
        """Return the option that states the value of the measure in the line `Answer:`, or warn and return None."""
        assert question.answer is not None
        line, nodes = question.answer, now.run.network.names
        value = self.file.at_line(line, lambda: measure(line.text, now))
        resembling = (
            item for item in question.others if resembles_option(self.filled([item], now)[0], value, nodes)
        )
        if stray := question.split_off or next(resembling, None):
            self._warn(stray, "this item may be meant as an option, but is nested or in another list")
            return None
        try:
            return self.file.at_line(line, lambda: right_option(line.text, value, options, now.format, nodes))
        except Ungraded as reason:
            self._warn(line if reason.option is None else question.options[reason.option], str(reason))
        except ScenarioError:
            if not question.others:
                raise
            self._warn(question.others[0], "no option is right, and this item is nested or in another list")
        return None

    def _warn(self, place: Text, reason: str) -> None:
        """Tell the author which line costs a question its grade."""
        self._warnings.append(
            f"{self.file.file}:{place.line}: the question is shown without a grade, because {reason}. "
            "To grade it, write `Format: 8` above the title, `[x]` at the right option, and a condition such as "
            "`Answer: sends = 4`."
        )

    def add_goal(self, line: Text, now: Moment) -> None:
        """Parse a line `Goal:`, and add its requirements to `goal`. Its numbers may be placeholders."""
        condition, refusal = parts(line.text)
        (filled,) = self.filled([Text(line.line, condition)], now, literal)
        parsed = self.file.at_line(line, lambda: requirements(filled, refusal))
        # Evaluating the requirements once reports an unknown measure at this line.
        self.file.at_line(line, lambda: first_unmet(parsed, now))
        self.goal += parsed

    def _goal_of(self, name: str) -> str:
        """Return, as text, the number with which a line `Goal:` compares the measure `name`. Raises ScenarioError."""
        numbers = {requirement.wanted.name: target(requirement.wanted) for requirement in reversed(self.goal)}
        if name not in numbers:
            raise ScenarioError(
                "text", name, "a measure in a line `Goal:` of this step", "this is not a goal"
            )
        return numbers[name]
