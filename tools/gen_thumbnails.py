"""Draw the pictures of the built-in cards of Learn from real runs, and store them in backend/gallery/thumbnails.json.

    python -m tools.gen_thumbnails          # the pictures whose scenarios have changed
    python -m tools.gen_thumbnails --all    # every picture, after a change of the drawing or of a protocol

Each picture is stored with a fingerprint of its scenario and commands, which a test compares. Texts are not part of it.
"""

import json
import sys
from collections.abc import Callable
from functools import partial
from hashlib import sha256
from typing import Any, NamedTuple

from backend import examples, lessons
from backend.demos.show import SHOW
from backend.gallery import STORED
from backend.gallery.thumbnail import Thumbnail, of_map, of_ring
from backend.lessons.answers import Lesson, LessonStep
from backend.lessons.exercise_file import ExerciseFile
from backend.lessons.measures import first_empty
from backend.live.streaming.node_roles import special_nodes
from engine.run import views
from engine.run.air.recorder import Recorder
from engine.run.intervals.types import Intervals
from engine.run.intervals.watch import IntervalWatch
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

ARCS = {
    *(f"lessons/{name}" for name in ("side-by-side", "the-printed-rule", "mend-the-rule")),
    *(f"examples/{name}" for name in ("end-point", "psvr-fig4", "psvr-mesh")),
}
"""The cards whose subject is how a publication's copies divide the ring."""
RINGS = {
    *ARCS,
    *(f"lessons/{name}" for name in ("why-a-ring", "from-tree-to-ring", "shortcuts")),
    *(f"protocols/{name}" for name in ("psvr", "ringps", "token-ring")),
    "examples/psvr-ring",
    "examples/ringps-walk",
}
"""The cards whose subject is the virtual ring."""
LATER_S = {
    "protocols/psvr2": 45,
    "examples/same-fault-psvr": 42,
    "examples/same-fault-psvr2": 47,
    "examples/shen-loss": 40,
    "examples/out-of-reach": 32,
}
"""The runs whose point comes after their first publication, and the time from which to look for a publication."""
BEFORE_PUBLISHING = {"lessons/from-tree-to-ring", "lessons/subscribing"}
"""The lessons that are not about a publication."""
AT_FAULT = {"lessons/healing"}
"""The lessons whose picture shows the first moment at which variables are wrong."""
SHOWN_STEP = {
    "lessons/side-by-side": 2,
    "lessons/the-printed-rule": 1,
    "lessons/leases": 1,
    "lessons/density": 4,
    "lessons/staying-silent": 2,
    "lessons/hidden-terminals": 2,
    "lessons/the-first-battery": 4,
}
"""The lessons that make their point in a particular step, and the number of that step."""
STEP_S = 0.5
ENOUGH_COPIES = 7
"""With many more arcs, a card could not show which copy has gone wrong."""


class Source(NamedTuple):
    """How to draw a picture, and the data on which it depends."""

    inputs: object
    draw: Callable[[str], Thumbnail]


def sources() -> dict[str, Source]:
    """Return the source of each thumbnail by its key, without simulating."""
    found = {}
    for name, file in lessons.files(None).items():
        if isinstance(file, ExerciseFile):
            found[f"lessons/{name}"] = _prepared(file.exercise.task.scenario, file.exercise.from_s)
        else:
            steps = [
                (step.scenario, [line.text for line in step.do], step.until and step.until.text)
                for step in (file.intro, *file.steps)
                if step.scenario or step.until
            ]
            found[f"lessons/{name}"] = Source(steps, partial(_draw_lesson, name))
    for name, demo in SHOW.items():
        found[f"protocols/{name}"] = _prepared(demo.scenario, demo.from_s)
    for name in examples.ORDER:
        found[f"examples/{name}"] = _prepared(examples.scenario(name), examples.from_s(name))
    return found


def fingerprint(key: str, source: Source) -> str:
    """A digest that changes with the scenario, and with the choices above."""
    inputs = [source.inputs, key in RINGS, key in BEFORE_PUBLISHING, key in AT_FAULT, LATER_S.get(key)]
    inputs.append(SHOWN_STEP.get(key))
    if key in ARCS:
        inputs.append(ENOUGH_COPIES)
    return sha256(json.dumps(inputs, sort_keys=True).encode()).hexdigest()[:12]


def _prepared(scenario: dict[str, Any], from_s: float) -> Source:
    return Source([scenario, from_s], partial(_draw_prepared, scenario, from_s))


def _draw_prepared(scenario: dict[str, Any], from_s: float, key: str) -> Thumbnail:
    """Draw the first publication after the run opens, once it has stopped moving."""
    run = Run(load_scenario(scenario))
    run.advance(LATER_S.get(key, from_s))
    recorder = Recorder(run)
    k = len(run.publications)
    while len(run.publications) == k and run.now < run.scenario.duration_s:
        run.advance(run.now + STEP_S)
    if len(run.publications) == k:
        return _draw(key, recorder, None)
    while run.now < max(run.publications[k].t, run.publications[k].last) + 2 * STEP_S:
        run.advance(run.now + STEP_S)
    return _draw(key, recorder, k)


def _draw_lesson(name: str, key: str) -> Thumbnail:
    """The end of the first step whose publication reaches a few subscribers, or else of the step that comes closest."""
    lesson, recorders = lessons.played(name).lesson, []
    if key in SHOWN_STEP:
        return _draw_step(key, lesson, lesson.steps[SHOWN_STEP[key] - 1])
    for step in lesson.steps:
        recorder = _recorded(lesson.scenarios[step.run], step.start + STEP_S if key in AT_FAULT else step.end)
        simulation = recorder.run.simulation
        if key in AT_FAULT and any(views.wrong_bits(simulation)):
            return _draw(key, recorder, None)
        has_ring = all(views.positions(simulation)) and not any(views.wrong_bits(simulation))
        if has_ring or key not in RINGS:
            recorders.append(recorder)
    if key in BEFORE_PUBLISHING:
        return _draw(key, max(recorders, key=lambda recorder: min(2, _subscribers(recorder.run))), None)
    best = max(recorders, key=lambda recorder: min(2, _reached(recorder.run)))
    return _draw(key, best, -1 if best.run.publications else None)


def _draw_step(key: str, lesson: Lesson, step: LessonStep) -> Thumbnail:
    """Draw the end of a step with its first publication, and with the first empty battery if the step shows it."""
    recorder = _recorded(lesson.scenarios[step.run], step.end)
    made = (k for k, publication in enumerate(recorder.run.publications) if publication.t >= step.start)
    picture = _draw(key, recorder, next(made, None))
    if "battery" in step.show:
        (picture.first_empty,) = first_empty(recorder.run)
    return picture


def _recorded(scenario: dict[str, Any], until: float) -> Recorder:
    """Simulate a scenario, and return the recorder of its frames."""
    recorder = Recorder(Run(load_scenario(scenario)))
    recorder.run.advance(until)
    return recorder


def _subscribers(run: Run) -> int:
    return sum(bool(flags & views.SUBSCRIBER) for flags in views.node_columns(run.simulation)["flags"])


def _reached(run: Run) -> int:
    return len(run.publications[-1].delivered) if run.publications else -1


def _intervals(played: Run, number: int) -> Intervals:
    """Replay a run, and return the engine's description of the first copies of a publication."""
    run = Run(played.scenario)
    watch = IntervalWatch(run, only=number)
    run.advance(played.publications[number - 1].t)
    intervals = watch.described[number]
    while run.now < played.now and len(intervals["copies"]) < ENOUGH_COPIES:
        run.advance(run.now + STEP_S / 10)
        watch.read(run.drain())
    return intervals


def _draw(key: str, recorder: Recorder, k: int | None) -> Thumbnail:
    run, air = recorder.run, None
    publication = None if k is None else run.publications[k]
    if key in RINGS:
        picture = of_ring(run, publication)
        if key in ARCS and publication:
            picture.intervals = _intervals(run, publication.number)
        return picture
    if publication:
        air = recorder.follow(publication.number).air
        recorder.read(run.drain())
    return of_map(run, publication, [run.network.ids.index(found.node) for found in special_nodes(run)], air)


def main() -> None:
    """Write the file, with one line for each picture."""
    stored = {} if "--all" in sys.argv[1:] else json.loads(STORED.read_text("utf-8"))
    lines = []
    for key, source in sources().items():
        entry, wanted = stored.get(key, {}), fingerprint(key, source)
        if entry.get("fingerprint") != wanted:
            print(key)
            entry = {"fingerprint": wanted, "picture": source.draw(key).model_dump(exclude_defaults=True)}
        lines.append(f"{json.dumps(key)}: {json.dumps(entry, separators=(',', ':'))}")
    STORED.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")


if __name__ == "__main__":
    main()
