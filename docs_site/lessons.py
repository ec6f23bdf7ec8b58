"""Generates the manual's lists of lessons and exercises, and its table of measures."""

from itertools import takewhile
from pathlib import Path

from backend.lessons import FOLDER, exercise_titles, files, titles
from backend.lessons.document import LessonFile
from backend.lessons.measures import MEASURES, vocabulary
from backend.lessons.play import Player
from backend.lessons.subjects import SUBJECTS
from docs_site import picture
from docs_site.markup import PROGRAM, SITE, blocks, card, cards, plain, section, table

_FILES = f"{SITE}../backend/lessons/"


def overview() -> str:
    """Return a list of the lessons of each subject, with links to their files."""
    found = {
        x.name: f"- [{number}. {plain(x.title)}]({_FILES}{files(None)[x.name].file}): {plain(x.summary)}"
        for number, x in enumerate(titles(), 1)
    }
    return blocks(
        *(
            section(f"### {subject}", "\n".join(found[x] for x in names))
            for subject, names in SUBJECTS.items()
        )
    )


def pictures() -> str:
    """All lessons by subject, each with a picture of its first run."""
    found = dict(_card(number, path) for number, path in enumerate(sorted(FOLDER.glob("*.md")), 1))
    return "\n\n".join(
        f"### {subject}\n\n{cards(found[name] for name in names)}" for subject, names in SUBJECTS.items()
    )


def exercises(*, live: bool = False) -> str:
    """Return a table of the exercises. Their titles link to their files, or if `live` to the web UI."""

    def link(name: str, title: str) -> str:
        if live:
            return f'<a href="{PROGRAM}#lesson.{name}">{title}</a>'
        return f"[{title}]({_FILES}exercises/{files(None)[name].file})"

    rows = ((link(x.name, plain(x.title)), plain(x.summary), f"`{x.name}`") for x in exercise_titles())
    return table(("exercise", "task", "name for `--exercise`"), rows)


def measures() -> str:
    """A table of the measures that lessons can use."""
    rows = (
        (f"`{name}`", meaning, MEASURES[name].absence if name in MEASURES else "")
        for name, meaning in vocabulary().items()
    )
    return table(("measure", "meaning", "has no value if"), rows)


def _card(number: int, path: Path) -> tuple[str, str]:
    """Return the name of a lesson, and its card."""
    file = LessonFile(path.name, path.read_text("utf-8"))
    challenge = file.steps.pop().title.text
    file.steps = list(takewhile(lambda step: step.scenario is None, file.steps))
    player = Player(file)
    lesson, run = player.lesson, player.runs[0]
    drawing = picture.draw(run, run.publications[-1] if run.publications else None)
    return lesson.name, card(
        f"{PROGRAM}#lesson.{lesson.name}", drawing, f"{number}. {lesson.title}", lesson.summary, challenge
    )
