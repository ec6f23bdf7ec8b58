"""Serves a protocol's source, the trace of the latest step, the messages in flight, and a counterexample's verdict."""

from typing import Annotated

from fastapi import Query

from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.routes.catalogue import Name, known_protocol
from backend.http.routes.sessions import Id
from backend.http.services import Server
from backend.live.debugger import in_flight
from backend.live.debugger.step_trace import step_question
from backend.live.questions.verdicts import verdict_question
from engine.core.declare import Layer, ProtocolSpec
from engine.run.code.files import Files, code_place
from engine.run.code.types import CodePlace, InFlight, ProtocolSource, SourceFile, StepTrace, VerdictAnswer

router = Router(prefix="/api", tags=["source"])


@router.get("/protocols/{name}/source", Where.SERVER, Cost.FREE, responses=refusals(404))
async def source(server: Server, name: Name) -> ProtocolSource:
    """The files of a protocol and of its layers."""
    spec, show_plugins = known_protocol(name), server.settings.show_plugins
    files = Files(spec, plugin=show_plugins)
    layers = [(layer.title, _files_of(layer, files)) for layer in reversed(spec.layers)]
    return ProtocolSource(
        files=[
            SourceFile(
                file=file, text=text, layers=[title for title, layer_files in layers if file in layer_files]
            )
            for file, text in files.texts.items()
        ],
        note=_note(spec, show_plugins),
        start=_start(spec, files),
    )


def _start(spec: ProtocolSpec, files: Files) -> CodePlace | None:
    """Return the source line of the first publication handler, preferably in the protocol's own file, or None."""
    publication_kinds = [k for k, message in enumerate(spec.messages) if message.shape == "publication"]
    handler_places = [place for k in publication_kinds if (place := files.place_of_rule(spec.handler(k)))]
    # `files.texts` lists the protocol's own file first, and then the files of its layers.
    first = min(handler_places, key=lambda place: list(files.texts).index(place.file), default=None)
    return code_place(first)


def _files_of(layer: Layer, files: Files) -> set[str]:
    """Return the names of the shown files in which the layer's rules are defined."""
    places = map(files.place_of_rule, layer.rules)
    return {place.file for place in places if place is not None}


def _note(spec: ProtocolSpec, show_plugins: bool) -> str:
    """Return the reason why a plug-in's source is not shown, or an empty string if the source is shown."""
    if spec.origin is None:
        return ""
    if not spec.origin.text:
        return "This plug-in was not loaded from a file of its own, so its source is not shown."
    if not show_plugins:
        return (
            "This server hides the source of plug-ins. To show the source, start the server with "
            "RINGCAST_SHOW_PLUGINS=1."
        )
    return ""


# Free, because only the owner's steps cause a replay, and the socket limits those.
@router.get("/sessions/{id}/step", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def step(server: Server, id: Id) -> StepTrace:
    """The rules that ran in the latest step of a paused run: their lines, messages and changed variables.

    It lists up to 64 calls, each with up to 32 outputs, 32 changes and the values of 2,000 statements, and counts the
    remainder. The status is 422 if the step lies more than 300,000 events after a snapshot.
    """
    question = await server.sessions.on(id, step_question)
    # If the trace is known already, it is returned at once. Otherwise `question.find` replays the step to record it.
    if isinstance(question.answer, dict):
        return question.answer
    return await server.sessions.answers.find(question.find)


# Free, because each paused moment is listed only once, and the length of the list is limited.
@router.get("/sessions/{id}/in-flight", Where.SESSION, Cost.FREE, responses=refusals(404, 409, 503))
async def messages_in_flight(
    server: Server,
    id: Id,
    message: Annotated[list[str] | None, Query(max_length=256, description="only these messages")] = None,
    node: Annotated[str | None, Query(max_length=200, description="only from or to this node")] = None,
    held: Annotated[bool, Query(description="only the messages that a command has delayed")] = False,
    offset: Annotated[int, Query(ge=0, description="how many matching copies to skip")] = 0,
) -> InFlight:
    """The messages in flight in a paused run, in order of arrival, 50 at a time."""
    names = set(message or ())
    return await server.sessions.on(id, lambda track: in_flight.page(track, names, node, held, offset))


# Free, because each session is tested only once.
@router.get("/sessions/{id}/verdict", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def verdict(server: Server, id: Id) -> VerdictAnswer:
    """Whether the protocol does what the scenario's `expect` says. The owner's commands are left out.

    `verdict` is null without `expect`, above 64 nodes, above 5,000 events or 2,000 events within one virtual second, and
    if the test takes more than 8 s of CPU time (25 s in the browser).
    """
    question = await server.sessions.on(id, verdict_question)
    return question.answer or await server.sessions.answers.find(question.find)
