"""Serves the routes that create a session, and return its status, scenario, report, metrics and share link."""

import asyncio
import secrets
from typing import Annotated

from fastapi import Header, Path, Query, Response

from backend import examples
from backend.catalogue.run_problems import WarningDetail, details
from backend.errors import Refusal
from backend.http import share_links
from backend.http.bodies import (
    Created,
    Document,
    FragmentBody,
    NewSession,
    RestartAsked,
    SessionInfo,
    SharedLink,
)
from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from backend.live.hosting.session_builder import stored_scenario
from backend.live.hosting.session_host import unknown
from backend.live.questions.metric_moment import moment_search
from backend.live.questions.optimal_route import route_search
from backend.live.questions.question_queue import current_asker
from backend.live.questions.why import Question, what_was_said, who_set
from backend.live.timeline.session_start import Start
from backend.live.tracks import size_limits
from backend.live.tracks.track import Track
from engine.core.errors import ScenarioError
from engine.registry import protocols
from engine.run.measure.books import books_of
from engine.run.measure.live_accounts import compared_accounts
from engine.run.measure.live_metric_types import ComparisonFigures, Figures, MetricMoment, OptimalRoute
from engine.run.measure.live_metrics import compared_metrics, live_metrics
from engine.run.measure.report_types import Report
from engine.run.measure.warning_list import all_warnings
from engine.run.measure.window import after_warmup
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.why.types import LayerMessages, Origin, Why
from engine.scenario.earlier.files import scenario_in
from engine.scenario.public import public_scenario
from engine.scenario.scenario import Scenario, load_scenario

_REPORT_EVENTS = 50_000
"""The most engine events that a report simulates ahead. The session's viewers wait meanwhile."""

router = Router(prefix="/api/sessions", tags=["sessions"])
Id = Annotated[str, Path(max_length=64, description="the session's id")]


@router.post("", Where.NEW_SESSION, Cost.COUNTED, status_code=201, responses=refusals(413, 503))
async def create(server: Server, body: NewSession) -> Created:
    """Create a session from a scenario, a share link or an example, and return its id and the token that controls it."""
    session = await server.sessions.create(*await _beginning(server, body))
    return Created(id=session.id, token=session.token, ws=f"/ws/{session.id}", note=session.note)


@router.post("/copies", Where.NEW_COPY, Cost.COUNTED, status_code=201, responses=refusals(413, 503))
async def create_copy(server: Server, body: FragmentBody) -> Created:
    """Create a session from a share link, as a viewer's own copy of a run. It uses only the server's spare capacity."""
    beginning = await _beginning(server, NewSession.model_validate({"link": body.fragment}))
    session = await server.sessions.create(*beginning, copy=True)
    return Created(id=session.id, token=session.token, ws=f"/ws/{session.id}", note=session.note)


@router.post("/{id}/restart", Where.SESSION, Cost.COUNTED, responses=refusals(404, 503))
async def restart(server: Server, id: Id, body: RestartAsked) -> Created:
    """Replace the run of a session, which keeps its id, its token and its slot. Its viewers must reconnect.

    The body is that of a new session, plus the `token`.
    """
    _check_token(body.token, (await server.sessions.visit(id)).token)
    session = await server.sessions.restart(id, *await _beginning(server, body))
    return Created(id=session.id, token=session.token, ws=f"/ws/{session.id}", note=session.note)


@router.delete("/{id}", Where.SERVER, Cost.FREE, status_code=204, responses=refusals(404, 503))
async def delete(
    server: Server, id: Id, ringcast_token: Annotated[str, Header(description="the session's token")] = ""
) -> None:
    """End a session and delete it, which frees its slot. The header `Ringcast-Token` must have its token."""
    if (token := await asyncio.to_thread(server.store.token_of, id)) is None:
        raise unknown(id)
    _check_token(ringcast_token, token)
    await server.session_host.delete(id, "the owner has ended this run")


def _check_token(given: str, token: str) -> None:
    """Raise Refusal (403) unless the given token is the session's token."""
    if not secrets.compare_digest(given.encode(errors="replace"), token.encode()):
        allowed = "the token that came with the new session"
        raise Refusal(403, "token", "", allowed, "only the owner of the session can do that")


async def _beginning(server: Server, body: NewSession) -> tuple[Scenario, Start, str | None]:
    """Return the scenario that a request asks for, how it starts, and the example whose start is cached, if any."""
    # An example that begins at its default time may be restored from a cached state instead of being simulated again.
    cached_example = body.example if body.from_s is None else None
    if body.link is not None:
        scenario, start = await asyncio.to_thread(
            share_links.open_link, body.link, server.settings.max_virtual_s
        )
    else:
        document = body.scenario if body.example is None else examples.scenario(body.example)
        scenario = await asyncio.to_thread(lambda: load_scenario(scenario_in(document or {}).document))
        start_s = body.from_s if cached_example is None else examples.from_s(cached_example)
        # `goal` is the virtual time up to which the session first simulates at full speed.
        start = Start(
            goal=from_s(start_s, server.settings.max_virtual_s), play=True, final_digest=body.digest
        )
    if body.play is not None:
        start.play = body.play
    start.hurry = body.hurry
    size_limits.check_event_count(scenario, server.settings)
    return scenario, start, cached_example


def from_s(start_s: float | None, most_s: float) -> float | None:
    """Return the virtual time to simulate up to first, or None for 0. Raises ScenarioError if it exceeds `most_s`."""
    if start_s is not None and start_s > most_s:
        allowed = f"at most {most_s:,g} virtual seconds on this server"
        raise ScenarioError("from_s", start_s, allowed, "too late a time to start at")
    return start_s or None


@router.get("/{id}", Where.SESSION_OR_DISK, Cost.FREE, responses=refusals(404, 503))
async def info(server: Server, id: Id) -> SessionInfo:
    """The public information about a session. This does not load a parked session from disk."""
    session = await server.sessions.look(id)
    # A session in memory is a `Track`. Otherwise it is the record of a session that is parked (stored on disk).
    if isinstance(session, Track):
        run, playback = session.run, session.shared.playback
        return SessionInfo(
            id=id,
            name=run.scenario.name,
            protocol=run.scenario.protocol.name,
            nodes=len(run.network.ids),
            t=run.now,
            digest=run.digest,
            viewers=playback.viewers,
            playing=playback.playing,
            parked=False,
        )
    scenario = session.scenario
    return SessionInfo(
        id=id,
        name=scenario.get("name", ""),
        protocol=scenario["protocol"]["name"],
        nodes=session.extra.get("nodes", 0),
        t=session.t,
        digest=session.digest,
        viewers=0,
        playing=False,
        parked=True,
    )


@router.get("/{id}/scenario", Where.SESSION_OR_DISK, Cost.FREE, responses=refusals(404, 503))
async def scenario(server: Server, id: Id) -> Document:
    """The scenario document with every command so far. This does not load a parked session from disk."""
    session = await server.sessions.look(id)
    return _for_asker(
        session.document if isinstance(session, Track) else await asyncio.to_thread(stored_scenario, session)
    )


def _for_asker(document: Document) -> Document:
    """Return a session's scenario, with the geographic origin only for its owner. Every viewer knows the session's id."""
    return document if current_asker().is_owner else public_scenario(document)


@router.get("/{id}/report", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def report(server: Server, id: Id) -> Report:
    """The run report so far; GET /api/schemas/run-report describes it."""
    report = await server.sessions.on(
        id, lambda session: run_report(session.finished_run(), most_events=_REPORT_EVENTS)
    )
    report["scenario"] = _for_asker(report["scenario"])
    return report


@router.get("/{id}/warnings", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def report_warnings(server: Server, id: Id) -> list[WarningDetail]:
    """The warnings of the run report, with their kinds and the forms that can fix them."""

    def find(run: Run) -> list[WarningDetail]:
        return details(all_warnings(run, books_of(run, _REPORT_EVENTS), after_warmup(run)), run.protocol)

    return await server.sessions.on(id, lambda session: find(session.finished_run()))


@router.get("/{id}/figures", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def figures(server: Server, id: Id) -> Figures:
    """The metrics of the run up to the moment shown, for comparison with another run."""
    return await server.sessions.on(id, lambda session: live_metrics(session.run))


@router.get("/{id}/comparison", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def comparison(
    server: Server,
    id: Id,
    accounts: Annotated[bool, Query(description="add the misses by cause and the bytes by layer")] = False,
) -> ComparisonFigures:
    """The metrics of all compared runs (tracks), once they show the same moment."""

    def count(tracks: list[Track]) -> dict[str, Figures]:
        """Return the metrics of each track by its id."""
        runs = [track.run for track in tracks]
        metrics_by_run = compared_metrics(runs)
        if accounts:
            for metrics, of_run in zip(metrics_by_run, compared_accounts(runs), strict=True):
                metrics["accounts"] = of_run
        return {track.id: metrics for track, metrics in zip(tracks, metrics_by_run, strict=True)}

    return {"runs": await server.sessions.on_all(id, count)}


@router.get("/{id}/moment", Where.SESSION, Cost.COUNTED, responses=refusals(404, 503))
async def moment(
    server: Server, id: Id, metric: Annotated[str, Query(max_length=100, description="a metric of sweeps")]
) -> MetricMoment:
    """The moment that a metric is about, from a replay until the end of the scenario. The session does not move.

    The status is 422 if the replay takes more than five seconds.
    """
    session = await server.sessions.replayable(id)
    # The search has its own run, so it does not wait for a replay of the session.
    return await server.sessions.answers.find(moment_search(session.track(id), metric, protocols().values()))


@router.get("/{id}/link", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def link(
    server: Server,
    id: Id,
    present: Annotated[bool, Query(description="lead to the present, even if the past is shown")] = False,
) -> SharedLink:
    """The run so far as a share link, which replays to this very moment. The status is 422 if the link would not open."""

    def make(track: Track) -> SharedLink:
        first_command, present_s = track.shared.first_command, track.present.now
        return share_links.make_link(track.share(present), first_command, present_s, track.of_compared_runs)

    made = await server.sessions.on(id, make)
    share_links.check_fits_request(made, server.settings)
    return made


@router.get(
    "/{id}/publications/{number}/why",
    Where.SESSION,
    Cost.COUNTED,
    response_model=Why,
    responses={204: {"description": "A background question has no answer."}, **refusals(404, 503)},
)
async def why(
    server: Server,
    id: Id,
    number: int,
    background: Annotated[
        bool, Query(description="a publication that cannot be explained gives the status 204 instead of 422")
    ] = False,
    subscriber: Annotated[
        str | None, Query(description="the id of a subscriber for which further replays confirm the `cause`")
    ] = None,
) -> Why | Response:
    """How a publication reached its subscribers, and why some missed it."""
    try:
        question = await server.sessions.on(id, lambda session: Question.about(session, number, subscriber))
        return await server.sessions.answers.to(question)
    except ScenarioError:
        if not background:
            raise
        return Response(status_code=204)


@router.get("/{id}/publications/{number}/optimum", Where.SESSION, Cost.FREE, responses=refusals(404, 503))
async def optimum(server: Server, id: Id, number: int) -> OptimalRoute:
    """A route with the fewest links from a publication's publisher to its reachable subscribers."""
    search = await server.sessions.on(id, lambda session: route_search(session, number))
    # The search simulates nothing, so the queue would not notice the time that it takes.
    answers = server.sessions.answers
    return await answers.find(answers.queue.charged(search))


@router.get("/{id}/nodes/{node:path}/origin", Where.SESSION, Cost.COUNTED, responses=refusals(404, 503))
async def origin(
    server: Server,
    id: Id,
    node: str,
    layer: Annotated[str, Query(description="the layer of the fact")] = "",
    fact: Annotated[str, Query(description="the label of the fact")] = "",
    entry: Annotated[int | None, Query(description="instead of a fact: the key of a routing entry")] = None,
    channel: Annotated[str, Query(description="the channel of the routing table")] = "",
    t: Annotated[float | None, Query(description="the virtual time; default: the moment shown")] = None,
    node_id: Annotated[
        str | None,
        Query(
            description="replaces the node in the path, for ids such as `..` that HTTP clients remove from URLs"
        ),
    ] = None,
) -> Origin:
    """Which node or command set a value that a node shows, and what caused that."""
    # The value to explain is either a labelled fact of a layer, or the routing entry with this key.
    shown = (layer, fact) if entry is None else entry
    # The session only prepares the search. It is carried out separately, in `answers.find`.
    search = await server.sessions.on(
        id, lambda session: who_set(session, node_id or node, shown, channel, t)
    )
    return await server.sessions.answers.find(search)


@router.get("/{id}/layers/{layer}/messages", Where.SESSION, Cost.COUNTED, responses=refusals(404, 503))
async def layer_messages(server: Server, id: Id, layer: str, t: float) -> LayerMessages:
    """The messages that nodes sent in one layer during the second after time t."""
    search = await server.sessions.on(id, lambda session: what_was_said(session, layer, t))
    return await server.sessions.answers.find(search)
