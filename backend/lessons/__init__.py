"""Loads the lessons and exercises: `*.md` here and in `exercises`, ordered by file name, then a lecturer's own files.

A lesson is simulated by the engine when it is opened. The code of an exercise is only handed out.
"""

import re
from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path

from backend.errors import Refusal
from backend.lessons import reordering
from backend.lessons.answers import LessonTitle, Reordering
from backend.lessons.document import LessonFile
from backend.lessons.exercise_file import ExerciseFile, read_lesson
from backend.lessons.exercise_task import ExerciseTitle
from backend.lessons.play import Player
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of

FOLDER = Path(__file__).parent
_NAME = re.compile(r"[\w-]{1,100}", re.ASCII)  # the name appears in URLs


@lru_cache(maxsize=4)
def files(own: Path | None) -> dict[str, LessonFile]:
    """Return all lessons and exercises by name, including those in the folder `own`. Raises ScenarioError."""
    paths = [*sorted(FOLDER.glob("*.md")), *sorted(FOLDER.glob("exercises/*.md"))]
    if own is not None:
        if not (own_paths := sorted(own.glob("[!.]*.md"))):
            raise ScenarioError("--lessons", str(own), "a folder with files *.md", "there is no lesson")
        paths += own_paths
    by_name: dict[str, LessonFile] = {}
    for path in paths:
        lesson = read_lesson(path.name, _content(path))
        if problem := name_problem(lesson.name, by_name):
            raise ScenarioError(path.name, lesson.name, "a new file name of a-z, digits and -", problem)
        by_name[lesson.name] = lesson
    return by_name


def name_problem(name: str, others: Mapping[str, LessonFile]) -> str:
    """Return why a server cannot offer a lesson with this name beside the `others`, or "" if it can."""
    if name in others:
        return f"this name is taken by the lesson “{others[name].intro.title.text}” in {others[name].file}"
    return "" if _NAME.fullmatch(name) else "this name cannot be part of a URL"


def _content(path: Path) -> bytes:
    """Read a file, but at most one byte more than a lesson may have. Raises ScenarioError."""
    try:
        with path.open("rb") as file:
            return file.read(MAX_DOCUMENT + 1)
    except OSError as error:
        raise ScenarioError(path.name, str(path), "a file that can be read", str(error.strerror)) from None


def _lessons(own: Path | None) -> dict[str, LessonFile]:
    """Return the lessons by name, without exercises. `own` is a folder with a lecturer's additional files."""
    return {name: file for name, file in files(own).items() if not isinstance(file, ExerciseFile)}


def _exercises(own: Path | None) -> dict[str, ExerciseFile]:
    """Return the exercises by name. `own` is a folder with a lecturer's additional files."""
    return {name: file for name, file in files(own).items() if isinstance(file, ExerciseFile)}


def titles(own: Path | None = None) -> list[LessonTitle]:
    """Return the name, title and summary of each lesson, in order."""
    return [
        LessonTitle(
            name=name,
            title=lesson.intro.title.text,
            summary=" ".join(x.text for x in lesson.intro.before),
            rules=lesson.rules,
        )
        for name, lesson in _lessons(own).items()
    ]


@lru_cache(maxsize=64)
def played(name: str, own: Path | None = None) -> Player:
    """Simulate the lesson with this name to its end, and cache the result. Raises Refusal if there is no such lesson."""
    if name not in (known := _lessons(own)):
        raise Refusal(404, "lesson", name, one_of(name, list(known)), "there is no such lesson")
    return Player(known[name])


@lru_cache(maxsize=64)
def counterexample(name: str, own: Path | None = None) -> Reordering:
    """Let the checker search for a message order that solves this lesson's challenge, and return the result.

    Raises Refusal unless the lesson ends with a challenge in which the student reorders messages.
    """
    player = played(name, own)
    if player.challenge is None or not player.challenge.reorders:
        allowed = "a lesson whose challenge reorders messages"
        raise Refusal(404, "lesson", name, allowed, "this lesson has no counterexample")
    return reordering.search(player.runs[-1].protocol.name)


def exercise_titles(own: Path | None = None) -> list[ExerciseTitle]:
    """Return the name, title and summary of each exercise, in order."""
    return [ExerciseTitle(**dict(file.exercise)) for file in _exercises(own).values()]


def exercise(name: str, own: Path | None = None) -> ExerciseFile:
    """Return the exercise with this name. Raises Refusal if there is no such exercise."""
    if name not in (known := _exercises(own)):
        raise Refusal(404, "exercise", name, one_of(name, list(known)), "there is no such exercise")
    return known[name]
