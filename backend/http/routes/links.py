"""Serves the routes that decode share links, make links to a moment, and store long links under short names."""

import asyncio
from datetime import UTC, datetime
from typing import Annotated

from fastapi import Path

from backend.errors import Refusal
from backend.http import share_links
from backend.http.bodies import FragmentBody, MomentAsked, SharedLink, ShortLink, StoredLink, Unlinked
from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from backend.http.unparsed import Body, Unparsed, described
from backend.live.tracks import size_limits
from backend.settings import Settings
from backend.storage.store import DAY
from engine.scenario import share_link

router = Router(prefix="/api", tags=["links"])


@router.post("/unlink", Where.WORKER, Cost.FREE, responses=refusals(413))
async def unlink(body: FragmentBody) -> Unlinked:
    """Decode a share link's fragment into its scenario and its end time."""
    return await asyncio.to_thread(share_links.unlink, body.fragment)


@router.post("/moments", Where.WORKER, Cost.FREE, responses=refusals(413))
async def moment(body: MomentAsked) -> SharedLink:
    """Make a link to the last moment of another link. It starts three seconds earlier, and shows a question."""
    return await asyncio.to_thread(share_links.moment_link, body.fragment, body.question)


@router.post(
    "/links",
    Where.SERVER,
    Cost.COUNTED,
    status_code=201,
    responses=refusals(413, 503),
    openapi_extra=described(FragmentBody),
)
async def shorten(server: Server, body: Unparsed) -> ShortLink:
    """Store a fragment under a short name. The same fragment always gets the same name, whose content never changes."""
    fragment = await server.work.call(_that_opens, body, server.settings)
    name = await asyncio.to_thread(server.store.keep_link, fragment, server.settings.links_mb * 1e6)
    return ShortLink(hash=name, path=f"/s/{name}", kept_until=_until(server.settings))


def _that_opens(body: Body, settings: Settings) -> str:
    """Return the public form of the fragment in a request's body. Raises ScenarioError unless this server can open it."""
    fragment: str = body.parsed(FragmentBody).fragment
    scenario, _ = share_links.open_link(fragment, settings.max_virtual_s)
    size_limits.check_event_count(scenario, settings)
    size_limits.check(scenario, settings)
    return share_link.public(fragment)


@router.get("/links/{hash}", Where.SERVER, Cost.FREE, responses=refusals(404, 503))
async def expand(server: Server, hash: Annotated[str, Path(max_length=100)]) -> StoredLink:
    """The fragment behind a short name."""
    fragment = await asyncio.to_thread(server.store.open_link, hash)
    if fragment is None:
        days = f"{server.settings.keep_links_days:g}"
        allowed = f"a link made on this server; links are kept for {days} days after they were last opened"
        raise Refusal(404, "hash", hash, allowed, "this short link is unknown or has expired")
    return StoredLink(fragment=fragment, kept_until=_until(server.settings))


def _until(settings: Settings) -> str:
    """Return the date, in ISO format, on which a short link that is opened today expires."""
    return (
        datetime.fromtimestamp(datetime.now(UTC).timestamp() + settings.keep_links_days * DAY, UTC)
        .date()
        .isoformat()
    )
