"""Builds a session from a scenario, or restores it from its stored form.

Building a run takes seconds for a big network, so that happens in worker threads, two at a time.
"""

import asyncio
import logging
import marshal
import zlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from backend import examples
from backend.live.autosave import changed_program
from backend.live.playback.clock import Load
from backend.live.running.session import Session
from backend.live.timeline.history import Curves
from backend.live.timeline.session_start import ExpectedDigest, Start, from_stored, usual_speed
from backend.live.timeline.snapshot_cache import Prepared, PreparedRun, key_of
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
        key, cached = await self._shared(scenario, start.goal if example is None else None)
        if cached is not None:
            run, curves = await self.load.build(cached.resume)
            start = replace(start, curves=curves)
        elif example is not None and start.goal:
            run, curves = await self._example(example, scenario, start.goal)
            start = replace(start, goal=None, curves=curves)
        else:
            run = await self.load.build(partial(size_limits.build, scenario, self.settings))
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
            replay_key=None if cached else key,
        )
        await session.main.add_earlier(cached.earlier if cached else None)
        return session

    async def prepare_introduction(self) -> None:
        """Cache the examples of the introduction at the times at which their sessions begin."""
        for name in examples.INTRODUCTION:
            await self._example(name, load_scenario(examples.scenario(name)), examples.from_s(name))

    async def _example(self, name: str, scenario: Scenario, t: float) -> tuple[Run, Curves]:
        """Return a run of an example at time t, and its curves. Only the first call simulates it."""
        build = partial(size_limits.build, scenario, self.settings)
        return await self.load.build(partial(self.prepared.example, name, t, build))

    async def _shared(self, scenario: Scenario, t: float | None) -> tuple[str | None, PreparedRun | None]:
        """Return the cache key of a run that begins at time t, and the cached run if a session has replayed it."""
        # Time 0 needs no snapshot. If nothing is kept, waiting for another session's replay is of no use.
        if not (t and self.prepared.most_bytes):
            return None, None
        key = await self.load.build(partial(key_of, scenario, t))
        return key, self.prepared.shared(key)

    async def revive(self, parked: Parked) -> Session:
        """Rebuild a parked session from its snapshot, or else set it up to replay to its stored time."""
        start = from_stored(parked.extra)
        run, earlier = await self._resume(parked) or (None, None)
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
        await session.main.add_earlier(earlier)
        return session

    async def _resume(self, parked: Parked) -> tuple[Run, bytes | None] | None:
        """Return the stored run and its `Track.earlier`, or None if it is missing, unusable or of another moment."""
        packed = parked.snapshot
        if packed is None:
            return None
        try:
            snapshot = await asyncio.to_thread(unpack, packed)
            if not Run.can_resume(snapshot):
                return None
            earlier = snapshot.pop("earlier", None)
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
        return run, earlier and await asyncio.to_thread(lambda: zlib.compress(marshal.dumps(earlier), 1))
