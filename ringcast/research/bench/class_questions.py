"""Lets many viewers of `ringcast bench classroom` ask *Why?* at once, while the presenter asks too."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from itertools import cycle
from typing import Any

from ringcast.research.bench.browser import Browser

CUT: tuple[dict[str, Any], ...] = (
    {"t": 20.9, "do": "fail-node", "node": "176"},
    {"t": 20.9, "do": "fail-link", "link": ["170", "0"]},
    {"t": 25.9, "do": "publish", "node": "114", "channel": "weather"},
    {"t": 30.0, "do": "restore-node", "node": "176"},
    {"t": 30.0, "do": "restore-link", "link": ["170", "0"]},
)
"""With these events, nine subscribers of the Leipzig example miss a publication. Finding each cause takes many seconds."""
MISSED, FROM_S = 2, 35.0
"""The number of that publication, and the virtual time at which the class begins."""
AGAIN_S = 1.0


async def create_session(presenter: Browser) -> dict[str, Any]:
    """Create a session of the Leipzig example with the events of `CUT`, and return its id and token. Raises OSError."""
    scenario = await presenter.ask("api/examples/first-visit")
    scenario["events"] = sorted([*scenario["events"], *CUT], key=lambda event: event["t"])
    return dict(await presenter.ask("api/sessions", {"scenario": scenario, "from_s": FROM_S}))


@dataclass
class Questions:
    """The paths of the questions about one session: the presenter's, and one for each miss that viewers ask about."""

    token: str
    own: str
    causes: list[str]

    @classmethod
    async def about(cls, presenter: Browser, session: dict[str, Any], misses: int) -> Questions:
        """Return the questions about the first `misses` misses of a session from `create_session`. Raises OSError."""
        path = f"api/sessions/{session['id']}"
        why = await presenter.ask(f"{path}/publications/{MISSED}/why")
        missed = [row for row in why["rows"] if row["t"] is None]
        assert missed, "every subscriber has received the publication"
        causes = [f"{path}/publications/{MISSED}/why?subscriber={row['node']}" for row in missed[:misses]]
        return cls(session["token"], f"{path}/layers/tree/messages?t={why['t']}", causes)

    @asynccontextmanager
    async def asked_by(
        self, presenter: Browser, viewers: list[Browser]
    ) -> AsyncIterator[list[tuple[str, str]]]:
        """Let the viewers ask during the `with` block, and yield a list that afterwards has the rows of the results."""
        rows: list[tuple[str, str]] = []
        tasks = [asyncio.create_task(_status(*pair)) for pair in zip(viewers, cycle(self.causes))]
        begin, ended_s = time.monotonic(), list[float]()
        for question in tasks:
            question.add_done_callback(lambda _: ended_s.append(time.monotonic() - begin))
        own = asyncio.create_task(self._presenter_waits(presenter))
        try:
            yield rows
            own_s = await own
            statuses = [task.result() for task in tasks if task.done()]
        finally:
            for task in (*tasks, own):
                task.cancel()
            await asyncio.gather(*tasks, own, return_exceptions=True)
        answered = statuses.count(200)
        outcome = f"{answered}, {len(tasks) - len(statuses)}, {len(statuses) - answered}"
        rows.append((f"{len(viewers)} ask *Why?*: answered, still waiting, failed", outcome))
        if tasks and answered == len(tasks):
            rows.append(("the last of these answers", f"{max(ended_s):,.1f} s"))
        rows.append(("the presenter's own question meanwhile", f"{own_s:,.1f} s"))

    async def _presenter_waits(self, presenter: Browser) -> float:
        """Ask after the viewers, and return the seconds until the answer. Raises OSError."""
        await asyncio.sleep(AGAIN_S)
        begin = time.monotonic()
        if (status := await presenter.status(self.own, self.token)) != 200:
            raise OSError(f"the presenter's question got the status {status}")
        return time.monotonic() - begin


async def _status(viewer: Browser, path: str) -> int:
    """Ask until the server is no longer busy, as the web UI does, and return the final status."""
    while (status := await viewer.status(path)) in (429, 503):
        await asyncio.sleep(AGAIN_S)
    return status
