"""Holds the state that all routes share: the settings, the store, the sessions, the rate limits and the sweeps."""

import asyncio
import secrets
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Annotated, Any

from fastapi import Depends
from starlette.requests import HTTPConnection

from backend.http.preview import Card
from backend.http.rate_limits import Rates
from backend.http.static_files import StaticFiles
from backend.jobs.jobs import Jobs
from backend.live.hosting.in_process_host import Sessions
from backend.live.hosting.session_host import SessionHost
from backend.live.hosting.slots import NOBODY, VISITOR
from backend.settings import Settings
from backend.storage.store import Store
from backend.system.work import Work
from engine.sweeps import Folder


@dataclass
class State:
    """The state of one server."""

    settings: Settings
    store: Store
    sessions: Sessions
    """The sessions that run in this process."""
    session_host: SessionHost[Any]
    """The host of all the server's sessions: either `sessions`, or the manager of the session processes."""
    rates: Rates
    guesses: Rates
    """The rate limits for wrong guesses of the sweep key."""
    jobs: Jobs
    host: str
    """Where the server listens."""
    work: Work = field(default_factory=Work)
    """Runs all functions whose cost depends on a visitor's input, for the routes of the main process."""
    started: float = field(default_factory=time.monotonic)
    operator_key: str = field(default_factory=secrets.token_urlsafe)
    """A request with this key may end any session or sweep. `ringcast serve` writes it into the data folder."""
    cards: dict[str, Card] = field(default_factory=dict)
    previews: dict[str, bytes] = field(default_factory=dict)
    """The cached previews of short links: `cards` has their text, and `previews` their pictures."""
    page_policies: dict[str, str] = field(default_factory=dict)
    """The content security policy of each HTML file under /page/, by name. It is empty until that folder is written."""
    writes_page: asyncio.Lock = field(default_factory=asyncio.Lock)
    files: StaticFiles = field(default_factory=StaticFiles)
    answers: dict[tuple[str, str], bytes] = field(default_factory=dict)
    """The JSON of the requested lessons, counterexamples and built-in networks, by kind and name."""
    result_folders: dict[str, Folder] = field(default_factory=dict)
    """The user's folders that the server shows, by their keys; see `backend.jobs.snapshots`."""

    async def answer_once(
        self, kind: str, name: str, compute: Callable[..., bytes], *arguments: Any
    ) -> bytes:
        """Return an entry of `answers`, which a worker computes if it is missing. `compute` must refuse unknown names."""
        async with self.session_host.lock_of(f"{kind} {name}"):  # a class asks at the same moment
            if (kind, name) not in self.answers:
                # All wait for this answer, so it must not queue behind one visitor's work.
                asker = VISITOR.set(NOBODY)
                try:
                    self.answers[kind, name] = await self.work.call(compute, *arguments)
                finally:
                    VISITOR.reset(asker)
        return self.answers[kind, name]

    async def close(self) -> None:
        """Put all sessions on disk, and end all other processes."""
        await asyncio.gather(self.session_host.close(), self.jobs.close())


async def _state(connection: HTTPConnection) -> State:
    """Return the server's state. This is async because FastAPI runs other functions in threads, which a browser lacks."""
    state: State = connection.app.state.ringcast
    return state


Server = Annotated[State, Depends(_state)]
