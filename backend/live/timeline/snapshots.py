"""Keeps snapshots of a run, so that no moment of its past takes long to replay.

Theory of operation. Every branch of a session (see `backend.live.timeline.branches`) is a scenario, and scenarios with a
common beginning have a common past. So one collection serves all branches, and each snapshot knows the commands given by
then.
Taking a snapshot takes as long as a slice or more, so the next snapshot waits until simulating has taken a multiple of that
time. When the snapshots need too much memory, the snapshot that leaves the smallest gap for its age is dropped, so they
are sparser in the distant past.

If the replay from the nearest snapshot is long, as in a session that was opened by a link, the compiled engine simulates
from the start: it is some twenty times as fast. A large network always runs on the compiled engine, and its snapshots are
arrays. A fast-forward leaves snapshots at halving distances from its goal, so that its last seconds are as quick to replay
as in a run that was watched from the start.
"""

import zlib
from bisect import insort
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from math import inf, nextafter

from backend.live.playback.clock import cpu_time
from backend.live.timeline.branches import common_events
from engine.commands.command import Command
from engine.core.errors import OutsideSubset, PluginError, ProtocolBug
from engine.run.run import Run
from engine.run.setup.setup import HAS_NUMBA
from engine.scenario.scenario import Scenario, Settled

REPLAY_S = 0.06
"""A replay from the nearest snapshot should not take longer than this, as far as memory allows."""
COST, LONG_S = 5.0, 0.05
"""Simulating between two snapshots takes at least `COST` times as long as taking one; more if that takes over `LONG_S`."""
BYTES_A_NODE = {"interpreted": 4_000, "compiled": 500}
"""The memory for each node that snapshots need to be worth taking, by the session's engine."""
RECENT_S = 30.0
"""Gaps may be longer the older they are, from this age on."""
LAST_S = 1.0
"""The virtual time at the end of a fast-forward that the interpreted engine simulates instead of the compiled engine."""
STEPS = 10_000
"""About this many events are simulated one by one to reach a certain event."""
SHORT_EVENTS = 60_000
"""A replay of up to this number of events is short enough to run between two slices of a session."""
FEW_EVENTS = 4_000
"""A fast-forward does not stop for a snapshot when fewer events than this are left."""
LONG_EVENTS, SPEED_UP = 200_000, 20.0
"""A replay of `LONG_EVENTS` events or more uses the compiled engine, unless that must cover `SPEED_UP` times the time."""


@dataclass(frozen=True, eq=False)
class Snapshot:
    """A run's state at time t, after `events` engine events and the first `given` of the scenario's `commands`."""

    t: float
    events: int
    given: int
    commands: Sequence[Command]
    data: bytes

    def leads_to(self, scenario: Scenario, t: float) -> bool:
        """Whether a run of this scenario passes through the snapshot's state by time t, and so can resume from it.

        The scenario must begin with the snapshot's commands, and have no further command before the snapshot's time.
        """
        events, given = scenario.events, self.given
        if self.t > t or (len(events) > given and events[given].t < self.t):
            return False
        return common_events(self.commands, events) >= given


class Snapshots:
    """The snapshots of one track, sorted by time. Together they hold at most `most_bytes` and `most_nodes`.

    The first `planned` events of the scenario are the same on every branch. `run` is the track's initial run.
    """

    def __init__(self, most_bytes: int, planned: int, run: Run, most_nodes: int | None = None) -> None:
        self.most_bytes, self.planned, self.events_per_s = most_bytes, planned, run.events_per_s
        self.engine = run.engine
        self.most_nodes = inf if most_nodes is None else most_nodes
        self.all: list[Snapshot] = []
        self._cost_s = 0.0
        self._played_s = 0.0

    def played(self, seconds: float) -> None:
        """Add the CPU time spent simulating since the last snapshot. CPU time does not depend on the machine's load."""
        self._played_s += seconds

    def take(self, run: Run) -> None:
        """Take a snapshot if enough CPU time was spent simulating since the last one, compared with a snapshot's cost."""
        # A slow snapshot of the interpreted engine lengthens the interval more than in proportion to its cost.
        slowness_factor = 1.0 if self.engine == "compiled" else max(1.0, self._cost_s / LONG_S)
        if self._played_s >= max(REPLAY_S, COST * self._cost_s * slowness_factor):
            self.add(run)

    def add(self, run: Run) -> Snapshot | None:
        """Take and return a snapshot of the run, and record its cost in CPU time.

        Return None if the state is too large or cannot be saved, or if the run does not check its layers (`sample_s`).

        Without snapshots, the past is replayed from the start.
        """
        node_count = len(run.network.ids)
        if (
            run.sample_s == inf
            or BYTES_A_NODE[self.engine] * node_count > self.most_bytes
            or node_count > self.most_nodes
        ):
            return None
        cpu_start = cpu_time()
        command_count = commands_given(run, self.planned)
        _ = run.digest  # hashes the messages that wait for it, which would be a third of the snapshot
        new_snapshot = None
        with suppress(ProtocolBug, PluginError):  # a node's object may hold anything, and any amount of it
            if len(data := zlib.compress(run.kept(), 1)) <= self.most_bytes:
                new_snapshot = Snapshot(run.now, run.events, command_count, run.scenario.events, data)
                self.insert(new_snapshot, node_count)
        self._cost_s = cpu_time() - cpu_start
        self._played_s = 0.0
        return new_snapshot

    def insert(self, snapshot: Snapshot, nodes: int) -> None:
        """Add a snapshot of a network with this many nodes, unless it alone exceeds the limits."""
        if len(snapshot.data) <= self.most_bytes and nodes <= self.most_nodes:
            insort(self.all, snapshot, key=lambda one: one.t)
            self._thin_out(nodes)

    def next_stop(self, run: Run, goal: float) -> float:
        """Return the time up to which a fast-forward to `goal` may advance before it calls `leave_near`."""
        left = self._events_until(run, goal)
        if not FEW_EVENTS <= left < inf:
            return goal - LAST_S
        # The first stop has a margin, because the number of events is an estimate.
        return goal - max(LAST_S, (goal - run.now) * min(0.5, 0.8 * SHORT_EVENTS / left))

    def leave_near(self, run: Run, goal: float) -> None:
        """Take a snapshot of a fast-forward if the replay from here to `goal` is short."""
        if self._events_until(run, goal) <= SHORT_EVENTS:
            self.add(run)

    def _events_until(self, run: Run, t: float) -> float:
        """Estimate the number of events from the run's time to time t."""
        return (t - run.now) * (run.events / run.now if run.now else self.events_per_s)

    def _thin_out(self, nodes: int) -> None:
        """Drop snapshots until they fit the memory limits. `nodes` is the size of the network. The newest always stays.

        Each iteration drops the snapshot whose removal leaves the smallest gap in time relative to its age.
        """
        kept, total_bytes = self.all, sum(len(snapshot.data) for snapshot in self.all)
        while (total_bytes > self.most_bytes or nodes * len(kept) > self.most_nodes) and len(kept) > 1:
            # Ages are measured from a little after the newest snapshot, so that recent snapshots weigh about the same.
            reference_t = kept[-1].t + RECENT_S
            # Dropping snapshot i leaves a gap between its two neighbours. For the first snapshot, the gap starts at 0.
            relative_gaps = (
                (kept[i + 1].t - kept[i - 1].t) / (reference_t - kept[i].t) if i else kept[1].t / reference_t
                for i in range(len(kept) - 1)
            )
            total_bytes -= len(kept.pop(_smallest(relative_gaps)).data)

    def nearest(self, scenario: Scenario, t: float, events: float = inf) -> Snapshot | None:
        """Return the latest snapshot of this scenario up to time t and `events` engine events, or None."""
        states = (s for s in reversed(self.all) if s.events <= events and s.leads_to(scenario, t))
        return next(states, None)

    def run_towards(self, scenario: Scenario, t: float, events: float = inf, *, judged: bool = True) -> Run:
        """Return a run of this scenario for the caller to advance to time t, from the nearest snapshot or from the start.

        The run has processed at most `events` engine events. With `judged` False, it may skip the correctness checks of
        its layers. Call this in a worker thread. Raises ScenarioError.
        """
        snapshot = self.nearest(scenario, t, events)
        # A long replay may be faster on the compiled engine, even though that starts from time 0.
        if run := self.compiled(scenario, 0.0 if snapshot is None else snapshot.t, t):
            return run
        return self.resumed(scenario, snapshot.data if snapshot else None, judged=judged)

    def resumed(self, scenario: Scenario, data: bytes | None, *, judged: bool = True) -> Run:
        """Return a run from the `data` of a snapshot, or from the start. For worker threads. Raises ScenarioError."""
        saved = None if data is None else zlib.decompress(data)
        judged |= self.engine == "compiled"  # it may leave a snapshot
        return Run(
            scenario,
            trace="none",
            engine=self.engine,
            judged=judged,
            saved=saved,
            causes=judged,  # only a run that is shown, or leaves a snapshot, needs the evidence
            links="latest",
        )

    def shortly_before(self, run: Run, t: float) -> Run | None:
        """Return an unjudged run at or before time t, unless it needs over `SHORT_EVENTS` events to catch up with `run`."""
        snapshot = self.nearest(run.scenario, t)
        if run.events - (0 if snapshot is None else snapshot.events) > SHORT_EVENTS:
            return None
        saved = None if snapshot is None else zlib.decompress(snapshot.data)
        return Run(run.scenario, trace="none", drawn=False, judged=False, saved=saved, causes=False)

    def run_before(self, scenario: Scenario, t: float, events: int) -> Run:
        """Return a run that is shortly before engine event number `events`, or at it, for the caller to step to that event.

        The event with that number occurs by time t. Call this in a worker thread.
        """
        # The compiled engine stops about STEPS events, and at most 1 s, before t. This margin grows if it overshoots.
        margin_s = STEPS / max(self.events_per_s, STEPS)
        while True:
            # A snapshot between two commands of time t would divide the step that they form in a replay.
            run = self.run_towards(scenario, nextafter(t, -inf), events)
            if run.engine == "compiled" and run.now < t - margin_s:
                run.advance(t - margin_s)
                self.add(run)
            if run.events <= events:
                break
            margin_s *= 10
        # If the compiled engine served only to shorten the replay, the interpreted engine takes the single steps.
        if is_fast_forwarding(run):
            run.leave_compiled()
        return run

    def compiled(self, scenario: Scenario, since: float, t: float) -> Run | None:
        """Return a compiled run at time 0 if it reaches t sooner than the interpreted engine does from `since`, else None.

        Also None if the protocol would have to be compiled first, or if the session is compiled anyway. For worker threads.
        """
        replay_s = t - since
        if self.engine == "compiled" or not HAS_NUMBA:
            return None
        # The interpreted engine is better for a short replay, or for a replay that is a small part of the whole run.
        if replay_s * self.events_per_s < LONG_EVENTS or replay_s * SPEED_UP < t:
            return None

        def refuse(title: str) -> None:
            """Abort building the run if the protocol has to be compiled first, which would take too long."""
            raise OutsideSubset(title, ["its machine code is not there yet"])

        try:
            return Run(
                scenario, trace="none", engine="compiled", compiling=refuse, causes=True, links="latest"
            )
        except OutsideSubset:
            return None


def is_fast_forwarding(run: Run) -> bool:
    """Whether the run uses the compiled engine only for a long replay, after which the interpreted engine takes over."""
    return run.engine == "compiled" and not run.is_large


def commands_given(run: Run, planned: int) -> int:
    """Return how many of the scenario's events existed at the run's current moment, leaving out later live commands.

    The first `planned` events were in the scenario from the start, so they always count.
    """
    return max(planned, 1 + max(run.applied, default=-1))


def scenario_so_far(run: Run, planned: int) -> Settled:
    """Return the run's scenario without the live commands that lie ahead. For `planned`, see `commands_given`."""
    return run.scenario.model_copy(update={"events": run.scenario.events[: commands_given(run, planned)]})


def _smallest(values: Iterable[float]) -> int:
    """The index of the smallest value."""
    return min(enumerate(values), key=lambda pair: pair[1])[0]
