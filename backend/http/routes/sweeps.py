"""Serves the routes that estimate, start, follow and delete sweeps, and return their results."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from itertools import islice
from pathlib import Path as FilePath
from typing import Annotated, Any, BinaryIO

from fastapi import Depends, Path, Query, Request, WebSocket
from fastapi.responses import Response, StreamingResponse
from pydantic import ValidationError
from starlette.websockets import WebSocketDisconnect

from backend.errors import Refusal
from backend.http import sweep_checks
from backend.http.browser_id import Sender, with_id
from backend.http.departure import uninterrupted
from backend.http.downloads import Download
from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from backend.http.static_files import CHUNK_BYTES
from backend.http.sweep_checks import CHECK_S, SAMPLES_S
from backend.http.sweep_key import NEEDS_KEY, REFUSED, MaySweep
from backend.http.unparsed import Unparsed, described
from backend.jobs import decisions, differences, exports, folders, networks, results
from backend.jobs.job import ENDED, SweepJob
from backend.jobs.limits import spark_advice
from backend.jobs.owners import Caller
from backend.jobs.schemas import (
    Job,
    SweepAutomatic,
    SweepAvailability,
    SweepDocument,
    SweepDots,
    SweepEstimate,
    SweepFailure,
    SweepGone,
    SweepLosses,
    SweepNetwork,
    SweepRelative,
    SweepRun,
    SweepSummary,
    SweepValues,
)
from backend.live.streaming.viewer import close_reason
from backend.live.wire.connection import Close, Ping, Pong
from backend.system.work import OverLimit, as_json
from engine.sweeps import Folder
from engine.sweeps.chart_names import SweepNames
from engine.sweeps.decision.answer import Decision

router = Router(prefix="/api/sweeps", tags=["sweeps"])
Id = Annotated[str, Path(max_length=64, description="the sweep's id")]
AxisIndex = Annotated[int, Query(description="the index of an axis in the sweep document")]
Goal = Annotated[str | None, Query(max_length=8_000, description="JSON, as in a sweep document")]

KNOWN = {"model": Job, "description": "The same sweep already exists on this server."}
DOCUMENT = described(SweepDocument)
MESSAGE_INTERVAL_S = 0.2
"""Least time between two messages on the socket."""
LONGEST_PING = 100
"""Longer messages of a viewer are not parsed."""
FREE_CHUNKS = 32
"""Reading so few files takes milliseconds, so a class can follow a small sweep without using up its rate limit."""


@router.get("/availability", Where.SERVER, Cost.FREE)
async def availability(server: Server) -> SweepAvailability:
    """Whether this server runs sweeps, and whether they need a key."""
    # `advice` says what the server lacks to run Spark, and `trouble` why Spark last failed. Either may be None.
    advice, trouble = spark_advice(), server.jobs.scheduler.trouble
    refusal = advice and f"This server cannot run sweeps: it {advice}"
    if server.settings.max_sweeps == 0:
        refusal = "Sweeps are disabled on this server."
    warning = trouble and f"Spark could not be used the last time: {trouble}"
    return SweepAvailability(refusal=refusal, warning=warning, needs_key=bool(server.settings.sweep_key))


@router.post("/prepare", Where.SERVER, Cost.COUNTED, responses=REFUSED)
async def prepare(server: Server, may_sweep: MaySweep) -> SweepAvailability:
    """Start Spark for a sweep that may follow, unless the request lacks the server's key. An idle Spark ends again."""
    sweep_availability = await availability(server)
    if sweep_availability.refusal is None and may_sweep:
        server.jobs.scheduler.prepare()
    return sweep_availability


@router.post(
    "/estimate", Where.SERVER, Cost.COUNTED, responses=refusals(413, 503) | REFUSED, openapi_extra=DOCUMENT
)
async def estimate(
    server: Server,
    body: Unparsed,
    may_sweep: MaySweep,
    caller: Sender,
    timed: Annotated[bool, Query(description="if false, only count the runs, and do not start Spark")] = True,
) -> SweepEstimate:
    """Validate a sweep and estimate its cost. This also starts Spark, unless the request lacks the server's key."""
    sweep, answer = await server.work.call(
        sweep_checks.checked_and_sized, body, server.settings, most_s=CHECK_S
    )
    answer.kept_runs = kept_runs = await server.jobs.kept_runs(sweep, caller)
    if not timed:
        return answer
    scheduler, sweep_availability = server.jobs.scheduler, await availability(server)
    if sweep_availability.refusal is None and may_sweep:
        scheduler.prepare(sweep)
    with suppress(OverLimit):
        master, warm = server.settings.master, scheduler.worker.ready
        answer = await server.work.call(
            sweep_checks.sampled, sweep, master, warm, kept_runs, most_s=SAMPLES_S
        )
    answer.kept_runs = kept_runs
    if warning := sweep_availability.refusal or sweep_availability.warning:
        answer.warnings.insert(0, warning)
    return answer


@router.post("/values", Where.SERVER, Cost.COUNTED, responses=refusals(413, 503), openapi_extra=DOCUMENT)
async def values(
    server: Server,
    body: Unparsed,
    path: Annotated[str, Query(max_length=200, description="the path of the axis")],
) -> SweepValues:
    """Try the values of an axis, so that a form offers only those that work."""
    return await server.work.call(sweep_checks.tried_values, body, path, server.settings, most_s=CHECK_S)


@router.post("/automatic", Where.SERVER, Cost.COUNTED, responses=refusals(413, 503), openapi_extra=DOCUMENT)
async def automatic(server: Server, body: Unparsed) -> SweepAutomatic:
    """The values that Ringcast will choose for a sweep's omitted settings, so that a form can show them."""
    return await server.work.call(sweep_checks.automatic_values, body, server.settings, most_s=CHECK_S)


@router.post(
    "",
    Where.SERVER,
    Cost.COUNTED,
    status_code=201,
    dependencies=NEEDS_KEY,
    responses={**refusals(413, 503), **REFUSED, 200: KNOWN},
    openapi_extra=DOCUMENT,
)
async def create(server: Server, request: Request, response: Response, body: Unparsed, caller: Sender) -> Job:
    """Start a sweep, and own it. The same document gives the same sweep, which is run only once per engine version.

    A document that only adds seeds or values gives a new sweep, which reuses the finished runs of the earlier sweep.
    A sweep that other owners have cancelled, or that has failed, continues for a new owner.
    """
    sweep = await server.work.call(sweep_checks.checked, body, server.settings, most_s=CHECK_S)
    owner = with_id(caller, request, response)
    with uninterrupted():
        job, new = await server.jobs.submit(sweep, owner)
    response.status_code = 201 if new else 200
    return server.jobs.describe(job, owner)


@router.get("", Where.SERVER, Cost.FREE)
async def listed(server: Server, caller: Sender) -> list[Job]:
    """The caller's sweeps, the newest first. A server that only this machine can reach lists all sweeps."""
    return server.jobs.describe_all(caller)


@router.get("/{id}", Where.SERVER, Cost.FREE, responses=refusals(404))
async def info(server: Server, id: Id, caller: Sender) -> Job:
    """The state of a sweep."""
    return server.jobs.describe(server.jobs.find(id), caller)


@router.post("/{id}/cancel", Where.SERVER, Cost.FREE, responses=refusals(403, 404))
async def cancel(server: Server, id: Id, caller: Sender) -> Job:
    """Stop a sweep, unless another owner still wants it. Finished runs are kept. A sweep that has ended does not change."""
    return server.jobs.describe(await server.jobs.cancel(id, caller), caller)


@router.post(
    "/{id}/resume",
    Where.SERVER,
    Cost.COUNTED,
    dependencies=NEEDS_KEY,
    responses=refusals(404, 409, 503) | REFUSED,
)
async def resume(server: Server, id: Id, caller: Sender) -> Job:
    """Continue a sweep that was cancelled or failed. Finished runs are not repeated."""
    return server.jobs.describe(await server.jobs.resume(id, caller), caller)


@router.delete("/{id}", Where.SERVER, Cost.FREE, responses=refusals(403, 404, 503))
async def delete(server: Server, id: Id, caller: Sender) -> SweepGone:
    """Give up a sweep. Its results are deleted when its last owner does that."""
    await server.jobs.delete(id, caller)
    return SweepGone(id=id)


# --- results


async def _count(server: Server, request: Request) -> None:
    """Count the request against the rate limit.

    Unlike `Cost.COUNTED`, this does not occupy one of the browser's concurrent requests during a long download.
    """
    server.rates.take(request.scope)


async def _count_unless_small(server: Server, request: Request, id: Id) -> None:
    """Count the request against the rate limit, unless the sweep has at most FREE_CHUNKS result files."""
    if id not in server.jobs.all or await server.jobs.peek(id, _chunk_count) > FREE_CHUNKS:
        await _count(server, request)


def _chunk_count(root: FilePath, id: str) -> int:
    """Count a sweep's result files, but only up to FREE_CHUNKS + 1, because this work is outside the rate limit."""
    return len(list(islice(Folder(root / id).chunks(), FREE_CHUNKS + 1)))


UNLESS_SMALL = [Depends(_count_unless_small)]


def _answers(model: Any) -> dict[str, Any]:
    """Return the FastAPI options of a route that documents `model` as its response, but returns ready-made JSON.

    The JSON may be long, so a worker serialises it instead of FastAPI.
    """
    return {"responses": {200: {"model": model}, **refusals(404)}, "response_model": None}


@router.get("/{id}/document", Where.SERVER, Cost.FREE, **_answers(SweepDocument))
async def document(server: Server, id: Id, caller: Sender) -> Response:
    """The sweep document in its canonical form, with the caller's goal, or else the goal that it was first started with."""
    return _json(await server.jobs.read(id, folders.read_document, server.jobs.find(id).goal_of(caller)))


@router.get("/{id}/names", Where.SERVER, Cost.FREE, **_answers(SweepNames))
async def names(server: Server, id: Id) -> Response:
    """The titles of the sweep's axes, of their values and of its metrics."""
    return _json(await server.jobs.read(id, partial(as_json, results.names)))


@router.get("/{id}/summary", Where.SERVER, Cost.FREE, **_answers(SweepSummary))
async def summary(server: Server, id: Id) -> Response:
    """Statistics of the runs finished so far, by point, and differences between points that are compared."""
    summary = await server.jobs.read(id, folders.summary_to_send, _is_running(server, id))
    if isinstance(summary, FilePath):
        # FileResponse would measure the file before it opens it, and the batch process may replace it in between.
        file = await server.jobs.peek(id, lambda *_: summary.open("rb"))
        return StreamingResponse(_chunks(file), media_type="application/json")
    return _json(SweepSummary(truncated=False).model_dump_json() if summary is None else summary)


def _is_running(server: Server, id: str) -> bool:
    return server.jobs.find(id).entry.state == "running"


def _chunks(file: BinaryIO) -> Iterator[bytes]:
    """Yield the contents of an open file, and close it."""
    with file:
        yield from iter(partial(file.read, CHUNK_BYTES), b"")


@router.get("/{id}/dots", Where.SERVER, Cost.UNLESS_CACHED, dependencies=UNLESS_SMALL, **_answers(SweepDots))
async def dots(
    server: Server,
    id: Id,
    metric: Annotated[str, Query(max_length=100)],
    limit: Annotated[int, Query(ge=1, le=50_000)] = 5_000,
    means: Annotated[bool, Query(description="add their means, which stand in for a summary")] = False,
) -> Response:
    """The values of single runs for one metric, to draw them as dots.

    A sample beyond `limit` always includes each point's median and worst run.
    """
    reader = partial(as_json, results.dots_with_means if means else results.dots)
    return _json(await server.jobs.read(id, reader, metric, limit, _is_running(server, id)))


@router.get(
    "/{id}/relative", Where.SERVER, Cost.UNLESS_CACHED, dependencies=UNLESS_SMALL, **_answers(SweepRelative)
)
async def relative(
    server: Server,
    id: Id,
    metric: Annotated[str, Query(max_length=100)],
    axis: AxisIndex,
    at: Annotated[int, Query(description="the index of the reference among the values of the axis")],
    limit: Annotated[int, Query(ge=1, le=50_000, description="about so many dots")] = 5_000,
) -> Response:
    """The differences of all runs from the runs of a reference with the same seeds, as shares of the reference's mean."""
    return _json(await server.jobs.read(id, partial(as_json, differences.relative), metric, axis, at, limit))


@router.get(
    "/{id}/losses", Where.SERVER, Cost.UNLESS_CACHED, dependencies=UNLESS_SMALL, **_answers(SweepLosses)
)
async def losses(server: Server, id: Id, axis: AxisIndex) -> Response:
    """What each failure costs, in a sweep whose `axis` has a baseline and then the failure of each node."""
    return _json(await server.jobs.read(id, partial(as_json, differences.losses), axis))


@router.get(
    "/{id}/decision", Where.SERVER, Cost.UNLESS_CACHED, dependencies=UNLESS_SMALL, **_answers(Decision)
)
async def decision(server: Server, id: Id, caller: Sender, goal: Goal = None) -> Response:
    """The verdicts for a goal, by default the goal in `…/document`, from the runs finished so far. Nothing is stored."""
    if goal is None:
        goal = server.jobs.find(id).goal_of(caller)
    return _json(await server.jobs.read(id, partial(as_json, decisions.decision), goal))


@router.get("/{id}/runs/{run}", Where.SERVER, Cost.FREE, **_answers(SweepRun))
async def run(server: Server, id: Id, run: int) -> Response:
    """The results of a run, the time of its worst moment, and the document that replays it."""
    return _json(await server.jobs.read(id, partial(as_json, results.run), run))


@router.get("/{id}/runs/{run}/network", Where.SERVER, Cost.COUNTED, **_answers(SweepNetwork))
async def network(server: Server, id: Id, run: int) -> Response:
    """The network at the start of a run, with its tree if that does not depend on the run."""
    return _json(await server.jobs.read(id, partial(as_json, networks.network), run))


@router.get(
    "/{id}/failures", Where.SERVER, Cost.UNLESS_CACHED, dependencies=UNLESS_SMALL, responses=refusals(404)
)
async def failures(
    server: Server, id: Id, limit: Annotated[int, Query(ge=1, le=1_000)] = 20
) -> list[SweepFailure]:
    """The first runs that ended with an error."""
    if server.jobs.find(id).entry.failed == 0:
        return []
    return await server.jobs.read(id, results.failures, limit)


def _file(kind: str) -> dict[str, Any]:
    """Return the options of a rate-limited route that streams a file of the media type `kind`."""
    schema = {"type": "string", "format": "binary"} if "parquet" in kind else {"type": "string"}
    file = {"content": {kind: {"schema": schema}}, "description": "The file."}
    responses = {200: file, **refusals(404)}
    return {"responses": responses, "response_class": StreamingResponse, "dependencies": [Depends(_count)]}


CSV, PARQUET = "text/csv", "application/vnd.apache.parquet"


@router.get("/{id}/rows.csv", Where.SERVER, Cost.UNLESS_CACHED, **_file(CSV))
async def rows_csv(server: Server, id: Id) -> Response:
    """All finished runs, one per line."""
    return _download(server, id, CSV, exports.export_rows, "csv")


@router.get("/{id}/rows.parquet", Where.SERVER, Cost.UNLESS_CACHED, **_file(PARQUET))
async def rows_parquet(server: Server, id: Id, caller: Sender, goal: Goal = None) -> Response:
    """All finished runs in one Parquet file, with a goal that is by default the goal in `…/document`."""
    if goal is None:
        goal = server.jobs.find(id).goal_of(caller)
    return _download(server, id, PARQUET, exports.export_rows, "parquet", goal)


@router.get("/{id}/summary.csv", Where.SERVER, Cost.UNLESS_CACHED, **_file(CSV))
async def summary_csv(server: Server, id: Id) -> Response:
    """The statistics, a line for each point and metric."""
    return _download(server, id, CSV, exports.export_summary)


def _download(
    server: Server, id: str, media_type: str, exporter: Callable[..., Iterator[bytes]], *args: Any
) -> Response:
    """Return an export of a sweep. It has no file name, which would override the name that the web UI's link gives."""
    server.jobs.find(id)
    headers = {"Content-Disposition": "attachment"}
    return Download(server.jobs.export(id, exporter, *args), media_type, headers, server.settings.stuck_s)


def _json(text: str | bytes) -> Response:
    return Response(text, media_type="application/json")


# --- live


@router.websocket("/{id}/live", Where.SERVER, Cost.FREE)
async def live(server: Server, websocket: WebSocket, id: str, caller: Sender, stay: bool = False) -> None:
    """Send a sweep's `Job` after every change, until the sweep has ended, or with `stay` until it is deleted."""
    await websocket.accept()
    try:
        try:
            job = server.jobs.find(id)
            if job.watchers >= server.settings.max_viewers:
                await websocket.close(Close.FULL, "too many viewers are watching this sweep")
                return
        except Refusal as refusal:
            await websocket.close(Close.UNKNOWN_SESSION, close_reason(str(refusal)))
            return
        receiving = asyncio.create_task(_answer_pings(server, websocket))
        sending = asyncio.create_task(_send_changes(server, websocket, job, caller, stay))
        try:
            await asyncio.wait({receiving, sending}, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in (receiving, sending):
                task.cancel()
            await asyncio.gather(receiving, sending, return_exceptions=True)
    # The viewer has disconnected. Starlette raises RuntimeError for a socket that is closed already.
    except WebSocketDisconnect, RuntimeError:
        pass


async def _answer_pings(server: Server, websocket: WebSocket) -> None:
    """Answer the viewer's pings until it disconnects, and ignore its other messages."""
    while (message := await websocket.receive())["type"] != "websocket.disconnect":
        text = message.get("text") or ""
        if len(text) > LONGEST_PING:
            continue
        with suppress(ValidationError):
            pong = Pong(ref=Ping.model_validate_json(text).ref)
            async with asyncio.timeout(server.settings.stuck_s):
                await websocket.send_text(pong.model_dump_json())
            # The pause limits the work that a viewer can cause.
            await asyncio.sleep(MESSAGE_INTERVAL_S)


async def _send_changes(
    server: Server, websocket: WebSocket, job: SweepJob, caller: Caller, stay: bool
) -> None:
    """Send the job's description whenever it changes. Close the socket when the sweep or the server ends."""
    last_sent = None
    with job.watch() as changed:
        while True:
            await changed.wait()
            changed.clear()
            if job.deleted:
                await websocket.close(Close.UNKNOWN_SESSION, "the sweep was deleted")
                return
            shown = server.jobs.describe(job, caller)
            text, is_final = shown.model_dump_json(), shown.state in ENDED and not job.is_stopping
            if text != last_sent:
                async with asyncio.timeout(server.settings.stuck_s):
                    await websocket.send_text(text)
                last_sent = text
            if is_final and not stay:
                await websocket.close(1000, "the sweep has ended")
                return
            if server.jobs.closing:
                await websocket.close(
                    Close.RESTARTING, "the server is stopping; the sweep continues when the server restarts"
                )
                return
            # The pause merges rapid changes into one message.
            await asyncio.sleep(MESSAGE_INTERVAL_S)
