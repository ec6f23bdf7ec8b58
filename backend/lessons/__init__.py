"""Lessons: `backend/lessons/*.md`, in the order of their file names. Each is played by the engine when it is opened."""

from functools import lru_cache
from pathlib import Path

from backend.errors import Refusal
from backend.lessons.answers import LessonTitle
from backend.lessons.document import LessonFile
from backend.lessons.play import Player
from engine.documents.wording import one_of

FOLDER = Path(__file__).parent


@lru_cache(maxsize=1)
def _files() -> dict[str, LessonFile]:
    """By name."""
    lessons = [LessonFile(path.name, path.read_bytes()) for path in sorted(FOLDER.glob("*.md"))]
    return {lesson.name: lesson for lesson in lessons}


def titles() -> list[LessonTitle]:
    """All lessons, the first one first."""
    return [
        LessonTitle(
            name=name,
            title=lesson.intro.title.text,
            summary=" ".join(x.text for x in lesson.intro.before),
            rules=lesson.rules,
        )
        for name, lesson in _files().items()
    ]


@lru_cache(maxsize=64)
def played(name: str) -> Player:
    """A lesson, played to its end. Raises Refusal."""
    if name not in _files():
        raise Refusal(404, "lesson", name, one_of(name, list(_files())), "there is no such lesson")
    return Player(_files()[name])
