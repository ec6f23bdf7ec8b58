"""What the routes share: settings, store, sessions, rates, sweeps."""

import asyncio
import secrets
import time
from dataclasses import dataclass, field
from typing import Annotated, Any

from fastapi import Depends
from starlette.requests import HTTPConnection

from backend.http.preview import Card
from backend.http.rate_limits import Rates
from backend.http.static_files import StaticFiles
from backend.jobs.jobs import Jobs
from backend.live.host import SessionHost
from backend.live.sessions import Sessions
from backend.networks import BuiltinNetwork
from backend.settings import Settings
from backend.store import Store


@dataclass
class State:
    """The state of one server."""

    settings: Settings
    store: Store
    sessions: Sessions
    """Those of this process."""
    session_host: SessionHost[Any]
    """Those of the server: `sessions`, or the processes that play them."""
    rates: Rates
    guesses: Rates
    """Of the key for sweeps."""
    jobs: Jobs
    host: str
    """Where the server listens."""
    started: float = field(default_factory=time.monotonic)
    operator_key: str = field(default_factory=secrets.token_urlsafe)
    """Whoever has it may end any session or sweep. `ringcast serve` writes it into the data folder."""
    cards: dict[str, Card] = field(default_factory=dict)
    previews: dict[str, bytes] = field(default_factory=dict)
    """What chats have shown for short links lately: words and pictures."""
    page_policies: dict[str, str] = field(default_factory=dict)
    """The content security policy of each page that plays its runs itself, by file, once their folder is written."""
    writes_page: asyncio.Lock = field(default_factory=asyncio.Lock)
    files: StaticFiles = field(default_factory=StaticFiles)
    networks: dict[str, BuiltinNetwork] = field(default_factory=dict)
    """The built-in networks that have been requested, at their default ranges."""

    async def close(self) -> None:
        """Put all sessions on disk, and end all other processes."""
        await asyncio.gather(self.session_host.close(), self.jobs.close())


async def _state(connection: HTTPConnection) -> State:
    """Async, since FastAPI runs other functions in threads, which a browser does not have."""
    state: State = connection.app.state.ringcast
    return state


Server = Annotated[State, Depends(_state)]
