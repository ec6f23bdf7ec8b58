"""Serves the lessons and exercises, and judges whether a run has solved a lesson's challenge."""

import asyncio
from math import inf
from pathlib import Path as FilePath
from typing import Annotated

from fastapi import Path, Response

from backend import gallery, lessons
from backend.http.bodies import FragmentBody
from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from backend.lessons.answers import Lesson, LessonTitle, Reordering, Result
from backend.lessons.exercise_task import Exercise, ExerciseTitle
from backend.system.work import as_json
from engine.scenario import share_link

router = Router(prefix="/api", tags=["lessons"])
Name = Annotated[str, Path(max_length=100, description="from GET /api/lessons")]


@router.get("/gallery", Where.SERVER, Cost.FREE)
async def all_cards(server: Server) -> gallery.Gallery:
    """The cards of Learn, with their pictures. This simulates nothing."""
    return await asyncio.to_thread(gallery.cards, server.settings.lessons)


@router.get("/lessons", Where.SERVER, Cost.FREE)
async def all_lessons(server: Server) -> list[LessonTitle]:
    """The lessons, in order."""
    return await asyncio.to_thread(lessons.titles, server.settings.lessons)


@router.get("/lessons/{name}", Where.SERVER, Cost.COUNTED, response_model=Lesson, responses=refusals(404))
async def lesson(server: Server, name: Name) -> Response:
    """A lesson with the results of its runs. The first request simulates the lesson, which takes about a second."""
    played = await server.answer_once("lesson", name, as_json, _played, name, server.settings.lessons)
    return Response(played, media_type="application/json")


def _played(name: str, own: FilePath | None) -> Lesson:
    return lessons.played(name, own).lesson


@router.get(
    "/lessons/{name}/counterexample",
    Where.SERVER,
    Cost.COUNTED,
    response_model=Reordering,
    responses=refusals(404),
)
async def counterexample(server: Server, name: Name) -> Response:
    """What the checker finds without the FIFO assumption that the lesson's challenge breaks. It searches only once."""
    search = lessons.counterexample, name, server.settings.lessons
    return Response(
        await server.answer_once("counterexample", name, as_json, *search), media_type="application/json"
    )


@router.get("/sessions/{id}/lessons/{name}", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def judge(server: Server, id: Annotated[str, Path(max_length=64)], name: Name) -> Result:
    """Whether a session has solved the challenge of a lesson, and how well. Looking at the past changes nothing."""
    scenario, now_s = await server.sessions.on(id, lambda track: (track.present.scenario, track.present.now))
    return await server.sessions.answers.find(
        lambda: lessons.played(name, server.settings.lessons).judge(scenario, now_s)
    )


@router.post("/lessons/{name}/results", Where.WORKER, Cost.COUNTED, responses=refusals(404, 413))
async def judge_link(server: Server, name: Name, body: FragmentBody) -> Result:
    """Whether the run in a share link, sent as `{"fragment": …}`, solves the challenge of a lesson, and how well.

    The attempt is simulated to its end, whichever moment the link opens at.
    """

    def judge() -> Result:
        shared = share_link.decode(body.fragment)
        return lessons.played(name, server.settings.lessons).judge(shared.scenario, inf)

    return await asyncio.to_thread(judge)


@router.get("/exercises", Where.SERVER, Cost.FREE)
async def all_exercises(server: Server) -> list[ExerciseTitle]:
    """The exercises, in order."""
    return await asyncio.to_thread(lessons.exercise_titles, server.settings.lessons)


@router.get("/exercises/{name}", Where.SERVER, Cost.FREE, responses=refusals(404))
async def exercise(server: Server, name: Annotated[str, Path(max_length=100)]) -> Exercise:
    """An exercise without its solution. Its code runs and is checked in the browser, never on the server."""
    return (await asyncio.to_thread(lessons.exercise, name, server.settings.lessons)).exercise
