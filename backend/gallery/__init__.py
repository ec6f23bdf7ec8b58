"""Lists the cards of the *Learn* view: lessons, exercises, protocols and examples.

Listing them simulates nothing. The pictures of the built-in cards come from real runs, and
`python -m tools.gen_thumbnails` stores them in thumbnails.json. A lecturer's own file gets a picture of its network.
"""

import json
import re
from functools import lru_cache
from pathlib import Path

from pydantic import BaseModel, Field

from backend import examples, lessons
from backend.demos.show import SHOW
from backend.errors import Refusal
from backend.gallery.thumbnail import Thumbnail, of_scenario
from backend.lessons.answers import LessonTitle
from backend.lessons.exercise_task import Exercise, ExerciseTitle
from backend.lessons.play import merged
from backend.lessons.subjects import subject_of
from engine.core.errors import ScenarioError
from engine.registry import is_built_in, protocol
from engine.scenario.scenario import load_scenario

STORED = Path(__file__).with_name("thumbnails.json")
_SUMMARIES = {
    "psvr": "The paper's ring with shortcuts.",
    "psvr2": "PSVR that heals in seconds.",
    "mpl": "Flooding that repairs losses.",
    "managed-flooding": "Meshtastic's broadcast.",
    "simple-routing": "Static brokers on a tree.",
    "token-ring": "One token circles the ring.",
}
"""For the other protocols, the name of the run behind Show me says what the protocol does."""
_FUNCTION = re.compile(r"^ *(def (\w+)\(.*)", re.MULTILINE)


class GalleryCard(BaseModel):
    """Something to open from Learn."""

    name: str
    title: str
    summary: str
    picture: Thumbnail | None
    description: str = Field(default="", description="what happens in the run of an example or a protocol")
    rules: str = Field(default="", description="as in the lists of lessons and exercises")
    code: str = Field(default="", description="a line of an exercise's starting code")
    subject: str = Field(default="", description="the heading under which a lesson appears")


class Gallery(BaseModel):
    """The cards of Learn, in order. Only the built-in protocols have prepared runs, so plug-ins have no card."""

    lessons: list[GalleryCard]
    exercises: list[GalleryCard]
    protocols: list[GalleryCard]
    examples: list[GalleryCard]


@lru_cache(maxsize=4)
def cards(own: Path | None = None) -> Gallery:
    """All cards, with those of the lessons and exercises in the folder `own`. Raises ScenarioError."""
    stored = {key: entry["picture"] for key, entry in json.loads(STORED.read_text("utf-8")).items()}

    def of_file(listed: LessonTitle | ExerciseTitle, code: str = "", subject: str = "") -> GalleryCard:
        """Return the card of a lesson or an exercise."""
        picture = stored.get(f"lessons/{listed.name}") or _first_network(listed.name, own)
        return GalleryCard(**dict(listed), picture=picture, code=code, subject=subject)

    return Gallery(
        lessons=[of_file(listed, subject=subject_of(listed.name)) for listed in lessons.titles(own)],
        exercises=[
            of_file(listed, _code_line(lessons.exercise(listed.name, own).exercise))
            for listed in lessons.exercise_titles(own)
        ],
        protocols=[
            GalleryCard(
                name=name,
                title=protocol(name).title,
                summary=_SUMMARIES.get(name, f"{demo.scenario['name']}."),
                description=demo.look_for,
                picture=stored.get(f"protocols/{name}"),
            )
            for name, demo in SHOW.items()
            if is_built_in(protocol(name))
        ],
        examples=[
            GalleryCard(
                name=example.name,
                title=example.title,
                summary=examples.brief(example.name),
                description=example.summary,
                picture=stored.get(f"examples/{example.name}"),
            )
            for example in examples.listed(sweeps=False)
        ],
    )


def _first_network(name: str, own: Path | None) -> Thumbnail | None:
    """Return a thumbnail of the network with which a lesson begins, or None if it is invalid or too large."""
    changes = dict(lessons.files(own)[name].intro.scenario or {})
    try:
        base = examples.scenario(str(changes.pop("example"))) if "example" in changes else {}
        return of_scenario(load_scenario(merged(base, changes)))
    except ScenarioError, Refusal:
        return None  # Opening the lesson reports the error, with its file and line.


def _code_line(exercise: Exercise) -> str:
    """Return the `def` line that an exercise's card shows.

    It belongs to the first function that the task or a hint names, or else to the last function of the starting code.
    """
    def_lines = {name: line for line, name in _FUNCTION.findall(exercise.start)}
    text = " ".join(paragraph for part in (exercise.text, *exercise.hints) for paragraph in part)
    # The text names a function in backticks, perhaps as `self.name`.
    mentioned = [name for name in re.findall(r"`(?:self\.)?(\w+)", text) if name in def_lines]
    return str(def_lines[mentioned[0]] if mentioned else next(reversed(def_lines.values()), ""))
