"""Reads an exercise: a lesson with a programming task, as docs/write-a-lesson.md describes it. Its code stays text."""

import re
from hashlib import sha256
from typing import Any

from pydantic import ValidationError

from backend.lessons.blocks import Block
from backend.lessons.document import LessonFile, Text
from backend.lessons.earlier import EXERCISE_FORMATS, as_hashed, with_defaults
from backend.lessons.exercise_task import Exercise, ExerciseTask
from engine.check.budget import window
from engine.check.generate import NEED_CYCLES
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.json_reader import parse_json
from engine.documents.text import decoded
from engine.scenario.public import public_scenario
from engine.scenario.scenario import as_document, load_scenario

KEYS = {
    "Promises": ("promises", f"some of {', '.join(Promise)}"),
    "Settle": ("settle_s", "seconds from a change until the promises hold, up to 600"),
    "Deliver": ("deliver_s", "seconds that a publication may take, up to 600"),
    "Cases": ("cases", "how many random cases the checker runs, 1 to 1000"),
    "Networks": ("trees", "`trees` or `any`"),
    "Params": ("params", 'parameters as JSON, such as {"lease_s": 4}'),
    "Budget": ("budget", "the most messages that the scenario may take, as a whole number"),
    "Leases": ("leases", "`required` or `optional`"),
    "Line": ("line", "the nodes of the longest line and the largest star, 2 to 24"),
    "Hop": ("hop_s", "seconds that a message may take over a link, up to 2"),
    "Memory": ("memory", "the most entries that a node may hold, 1 to 4096"),
}
"""For each word: the field of the task, and what is allowed."""
_LIMIT_KEYS = ("Leases", "Line", "Hop", "Memory")
SECTIONS = ("task", "hint", "start", "solution")
_FORMAT = re.compile(
    rf"(?>\s*<!--.*?-->)*+\s*\**format\**\s*:\**\s*({'|'.join(EXERCISE_FORMATS)})\s*(?:$|<!--)",
    re.IGNORECASE | re.MULTILINE | re.DOTALL,
)


def read_lesson(file: str, data: bytes) -> LessonFile:
    """Parse a Markdown file: as an exercise if its `Format:` line says so, else as a lesson. Raises ScenarioError."""
    is_exercise = data.strip() and _FORMAT.match(decoded(data, file)[0])
    return ExerciseFile(file, data) if is_exercise else LessonFile(file, data)


def without_solution(text: str) -> str:
    """Remove the solution from the text of a built-in exercise, for the build that runs without a server."""
    file = ExerciseFile("exercise.md", text)
    line = next(step.title.line for step in file.steps if step.title.text.lower() == "solution")
    return "\n".join(file.lines[: line - 1])


class ExerciseFile(LessonFile):
    """An exercise as it is written. `code` has its `start`, and its `solution` if there is one.

    `warning` says which settings of the scenario's radio the check leaves out. The student reads it below the task.
    Raises ScenarioError.
    """

    def __init__(self, file: str, data: bytes | str) -> None:
        self.code: dict[str, Text] = {}
        self._given: dict[str, Text] = {}
        super().__init__(file, data)
        settings = self._asked()
        try:
            scenario = load_scenario(with_defaults(self.format, settings.scenario))
            hashed = settings.model_copy(
                update={"scenario": as_hashed(self.format, settings.scenario, scenario)}
            )
            settings.scenario = public_scenario(as_document(scenario))
            self.task = settings.task()
        except ScenarioError as error:
            problem = f"{error.path}: {error.problem or 'not allowed'}"
            raise self.error(self.intro.scenario_line, problem, error.allowed, error.value or None) from None
        assert self.task.example is not None
        task_text = [paragraph for section in self._sections("task") for paragraph in section]
        if not task_text or "start" not in self.code:
            remedy = "`## Task` with a text, and `## Start` with a block ```python"
            raise self.error(len(self.lines), "no task" if not task_text else "no code to start from", remedy)
        self.warning = settings.ignored()
        # `rules` is a hash of the settings, so that stored results expire when the task changes.
        # `from_s` opens the scenario a second before its first publication.
        self.exercise = Exercise(
            name=self.name,
            title=self.intro.title.text,
            summary=" ".join(paragraph.text for paragraph in self.intro.before),
            rules=sha256(hashed.model_dump_json(exclude_defaults=True).encode()).hexdigest()[:8],
            text=[*task_text, self.warning] if self.warning else task_text,
            hints=self._sections("hint"),
            start=self.code["start"].text,
            from_s=max(0.0, window(self.task.example, 0)[0] - 1),
            task=settings,
        )

    def _sections(self, title: str) -> list[list[str]]:
        """Return the paragraphs of each section with this lower-case heading."""
        found = (step for step in self.steps if step.title.text.lower() == title)
        return [[paragraph.text for paragraph in (*step.before, *step.after)] for step in found]

    def _asked(self) -> ExerciseTask:
        """Build the checker's task from the exercise's settings. Raises ScenarioError."""
        # `KEYS` maps each setting of the file to (field of `ExerciseTask`, description of the allowed values).
        values = {KEYS[key][0]: _value(key, line.text) for key, line in self._given.items()}
        values["long_routes"] = self.format.checks_long_routes
        try:
            task = ExerciseTask(name=self.name, scenario=self.intro.scenario or {}, **values)
        except ValidationError as error:
            # Report pydantic's first error at the line of its setting, or at line 1 if the setting is missing.
            key = next(key for key in KEYS if KEYS[key][0] == error.errors()[0]["loc"][0])
            line, problem = (self._given[key].line, "wrong value") if key in self._given else (1, f"no {key}")
            raise self.error(line, problem, f"{key}: {KEYS[key][1]}") from None
        if task.trees and (needing_cycles := [p for p in task.promises if p in (*NEED_CYCLES, Promise.JOIN)]):
            raise self.error(
                self._given["Networks"].line, f"{needing_cycles[0]} needs cycles", "Networks: any"
            )
        if task.cases < len(task.promises):
            line = self._given.get("Cases", self._given["Promises"]).line
            raise self.error(line, "too few cases", "at least one for each promise")
        return task

    def read_format(self, found: Text) -> None:
        """Read the line above the title, which must name a format of exercises."""
        match = _FORMAT.match(found.text)
        if match is None:
            raise self.error(found.line, "not the start of an exercise", "`Format: 9`, then `# Title`")
        self.format = EXERCISE_FORMATS[match[1]]

    def read_heading(self, block: Block) -> None:
        """Begin a section, and raise ScenarioError unless its heading is Task, Hint, Start or Solution."""
        super().read_heading(block)
        step = self.steps[-1]
        if len(self.steps) > 1 and (step.question or step.title.text.lower() not in SECTIONS):
            allowed = ", ".join(f"`## {title.capitalize()}`" for title in SECTIONS)
            raise self.error(block.line, "this heading has no meaning in an exercise", allowed)

    def read_block(self, block: Block) -> None:
        """Read a fenced block: the JSON scenario in the introduction, or the Python code of Start or Solution."""
        if len(self.steps) == 1:
            super().read_block(block)
            return
        section, first = self.steps[-1].title.text.lower(), block.line
        if block.mark.lower() != "python" or section not in ("start", "solution") or section in self.code:
            allowed = "one block ```python below `## Start`, and one below `## Solution`"
            raise self.error(first, "this block has no meaning here", allowed)
        self.code[section] = Text(first, block.source.removesuffix("\n") + "\n")

    def is_instruction(self, key: str, value: Text) -> bool:
        """Return whether a line `Key: value` is a setting. Below the introduction, or as a sentence, it is text."""
        is_known = key in KEYS and (self.format.has_limits or key not in _LIMIT_KEYS)
        if len(self.steps) > 1 or (not is_known and value.text.endswith((".", "!", "?"))):
            return False
        if is_known:
            return True
        if key in KEYS:
            problem = f"{self.format.name} has no setting {key}"
            raise self.error(value.line, problem, "`Format: 9` above the title")
        remedy = f"{', '.join(KEYS)}; {self.format.name} is for exercises, and `Format: 8` for lessons"
        raise self.error(value.line, f"unknown word {key}", remedy)

    def store(self, key: str, value: Text) -> None:
        """Store a setting. Raises ScenarioError if the file has it already."""
        if (first := self._given.setdefault(key, value)) is not value:
            raise self.error(
                value.line, f"a second line `{key}:`", f"only one, such as that in line {first.line}"
            )


def _value(key: str, text: str) -> Any:
    """Parse the value of a setting. An invalid value is passed on, so that `ExerciseTask` refuses it."""
    if key == "Promises":
        return text.replace(",", " ").split()
    # An unknown word is wrapped in a list, because pydantic would accept text such as "yes" as a bool.
    if key == "Networks":
        return {"trees": True, "any": False}.get(text.lower(), [text])
    if key == "Leases":
        return {"required": True, "optional": False}.get(text.lower(), [text])
    try:
        return parse_json(text.removesuffix(" s"))
    except ScenarioError:
        return text
