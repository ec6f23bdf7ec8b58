"""Lets the server's operator list, end and delete sessions and sweeps, with `ringcast list` and `ringcast end`."""

import asyncio
import secrets
from typing import Annotated, Literal

from fastapi import Depends, Header, Path, Query
from pydantic import BaseModel

from backend.errors import Refusal
from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from engine.documents.wording import plural


class Work(BaseModel):
    """A session in memory, or a stored sweep."""

    id: str
    kind: Literal["session", "sweep"]
    about: str
    name: str
    has_ended: bool = False


async def _check_key(server: Server, authorization: Annotated[str, Header()] = "") -> None:
    """Raise Refusal (403) unless the request has the operator's key."""
    if not secrets.compare_digest(authorization.encode(), f"Bearer {server.operator_key}".encode()):
        allowed = "`ringcast list` and `ringcast end`, by the user who started the server"
        raise Refusal(403, "Authorization", "", allowed, "only the operator can do that")


router = Router(prefix="/api/work", tags=["operator"], dependencies=[Depends(_check_key)])


@router.get("", Where.SERVER, Cost.FREE, responses=refusals(403))
async def all_work(server: Server) -> list[Work]:
    """List the sessions and sweeps. Sessions are read from disk, because a session that hangs would not answer."""
    work_items = []
    for id, viewers in server.session_host.viewers_by_session().items():
        try:
            saved = await asyncio.to_thread(server.store.load, id, False)
        except Refusal:  # the disk is full, and the sweeps can still be listed
            continue
        if saved is not None:
            protocol, nodes = saved.scenario["protocol"]["name"], saved.extra["nodes"]
            about = f"{protocol} on {nodes:,} nodes, {viewers} watching"
            work_items.append(Work(id=id, kind="session", about=about, name=saved.scenario.get("name", "")))
    for job in server.jobs.all.values():
        entry = job.entry
        about = f"{entry.state}, {entry.done:,} of {entry.runs:,} runs, {plural(len(entry.owners), 'owner')}"
        work_items.append(Work(id=entry.id, kind="sweep", about=about, name=entry.name, has_ended=job.ended))
    return work_items


@router.delete("/{id}", Where.SERVER, Cost.FREE, responses=refusals(403, 404, 503))
async def end(
    server: Server,
    id: Annotated[str, Path(max_length=100)],
    delete: Annotated[bool, Query(description="also delete a sweep's results")] = False,
) -> str:
    """Cancel or delete a sweep for all its owners, or end a session and delete it. The answer says which."""
    if id in server.jobs.all:
        if delete:
            await server.jobs.delete(id, None)
            return "The sweep and its results have been deleted."
        await server.jobs.cancel(id, None)
        return "The sweep has been stopped. Its finished runs are kept."
    if not await asyncio.to_thread(server.store.has_session, id):
        raise Refusal(404, "id", id, "an id from `ringcast list`", "there is no such session or sweep")
    await server.session_host.delete(id, "the operator of the server has ended this run")
    return "The session has been ended and deleted."
