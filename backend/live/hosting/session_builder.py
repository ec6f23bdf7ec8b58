"""Builds a session from a scenario, or restores it from its stored form.

Building a run takes seconds for a big network, so that happens in worker threads, two at a time.
"""

import asyncio
import logging
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from backend.live.autosave import changed_program
from backend.live.playback.clock import Load
from backend.live.running.session import Session
from backend.live.timeline.session_start import ExpectedDigest, Start, from_stored, usual_speed
from backend.live.timeline.snapshot_cache import EarlierState, Prepared, key_of
from backend.live.tracks import size_limits
from backend.settings import Settings
from backend.storage.store import Parked, unpack
from engine.run.run import Run
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import Scenario, load_scenario

log = logging.getLogger("ringcast")


def stored_scenario(parked: Parked) -> dict[str, Any]:
    """Return the document that repeats the runs of a stored session, whichever engine version has stored it."""
    return as_simulated_by(parked.engine, parked.scenario, parked.extra.get("automatic"))


@dataclass
class SessionBuilder:
    """Builds the sessions of one process, which share its `load` and its cache of snapshots, `prepared`."""

    settings: Settings
    load: Load
    prepared: Prepared
    clock: Callable[[], float]

    async def build(
        self, id: str, token: str, scenario: Scenario, start: Start, example: str | None
    ) -> Session:
        """Build a session with a new run, without starting it. Raises ScenarioError."""
        if start.speed == Start.speed:
            start = replace(start, speed=usual_speed(scenario))
        run, start, key, earlier = await self.begin(scenario, start, example)
        if start.final_digest is not None:
            start = replace(
                start, expected_digest=ExpectedDigest(start.final_digest, run.scenario.duration_s)
            )
        session = Session(
            id,
            token,
            run,
            self.settings,
            start,
            self.load,
            self.clock,
            prepared=self.prepared,
            replay_key=key,
        )
        session.main.add_earlier(earlier)
        return session

    async def begin(
        self, scenario: Scenario, start: Start, example: str | None
    ) -> tuple[Run, Start, str | None, EarlierState | None]:
        """Build the run of a new session, from a cached snapshot of its starting moment if possible.

        Return the run, the adjusted `Start`, the cache key under which to store the replay's result or None, and the
        cached run's earlier snapshot or None.
        """
        build = partial(size_limits.build, scenario, self.settings)
        # `goal` is the virtual time at which the session begins. A session that begins at time 0 needs no snapshot.
        if not start.goal:
            return await self.load.build(build), start, None, None
        if example is not None:
            prepare = partial(self.prepared.example, example, start.goal, build)
            run, curves = await self.load.build(prepare)
            return run, replace(start, goal=None, curves=curves), None, None
        if (
            not self.prepared.most_bytes
        ):  # nothing is kept, so waiting for another session's replay is of no use
            return await self.load.build(build), start, None, None
        # A shared run resumes from the cache if it is there. Otherwise the session replays it, and caches the result.
        key = await self.load.build(partial(key_of, scenario, start.goal))
        if (cached := self.prepared.shared(key)) is None:
            return await self.load.build(build), start, key, None
        run, curves = await self.load.build(cached.resume)
        return run, replace(start, curves=curves), None, cached.earlier

    async def revive(self, parked: Parked) -> Session:
        """Rebuild a parked session from its snapshot, or else set it up to replay to its stored time."""
        start = from_stored(parked.extra)
        run = await self._resume(parked)
        replayed = run is None
        if run is None:
            run = await self.load.build(
                lambda: Run(
                    load_scenario(stored_scenario(parked)),
                    trace="none",
                    engine="live",
                    causes=True,
                    links="latest",
                )
            )
            start.goal = parked.t
        # Tell the viewers if the engine or a plug-in has changed since the session was stored.
        start.note = changed_program.note(start, parked.engine, run, replayed=replayed)
        session = Session(parked.id, parked.token, run, self.settings, start, self.load, self.clock)
        # After a crash, viewers are told the time to which the run was set back.
        session.set_back = parked.t if parked.interrupted else None
        return session

    async def _resume(self, parked: Parked) -> Run | None:
        """Return the run from the stored snapshot, or None if that is missing, unusable or of another moment."""
        packed = parked.snapshot
        if packed is None:
            return None
        try:
            snapshot = await asyncio.to_thread(unpack, packed)
            if not Run.can_resume(snapshot):
                return None
            run = await self.load.build(lambda: Run.resume(snapshot, trace="none"))
        except Exception:  # a damaged file can be damaged in any way; the document is still there
            log.warning(
                "the snapshot of session %s is damaged: it will be replayed", parked.id, exc_info=True
            )
            return None
        if not run.records_causes:  # a replay records them
            return None
        if run.digest != parked.digest or run.now != parked.t:
            log.warning("the snapshot of session %s is of another moment: it will be replayed", parked.id)
            return None
        return run
