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
from docs_site.teaching import AIMS, EXERCISE_MINUTES, minutes

_FILES = f"{SITE}../backend/lessons/"


def overview() -> str:
    """Return a table of the lessons of each subject, with links to their files."""
    rows = {}
    for number, x in enumerate(titles(), 1):
        file = files(None)[x.name]
        rows[x.name] = f"[{number}. {plain(x.title)}]({_FILES}{file.file})", AIMS[x.name], str(minutes(file))
    return blocks(
        *(
            section(f"### {subject}", table(("lesson", "aim", "minutes"), (rows[x] for x in names)))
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

    rows = (
        (link(x.name, plain(x.title)), AIMS[x.name], str(EXERCISE_MINUTES[x.name]), f"`{x.name}`")
        for x in exercise_titles()
    )
    return table(("exercise", "aim", "minutes", "name for `--exercise`"), rows)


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
    duration = f"About {minutes(file)} minutes"
    file.steps.pop()  # the challenge
    file.steps = list(takewhile(lambda step: step.scenario is None, file.steps))
    player = Player(file)
    lesson, run = player.lesson, player.runs[0]
    drawing = picture.draw(run, run.publications[-1] if run.publications else None)
    return lesson.name, card(
        f"{PROGRAM}#lesson.{lesson.name}", drawing, f"{number}. {lesson.title}", AIMS[lesson.name], duration
    )
