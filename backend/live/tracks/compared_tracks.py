"""Keeps the compared tracks, which run the same scenario with another protocol or radio, in step with the main track.

Theory of operation. A compared track has neither a clock nor commands of its own. In each iteration of the session's task
it follows the main track: it applies the commands that were given there, and simulates up to the same time. When the main
track has jumped, in time or to another branch, the compared track replays to the same moment. The main track waits
meanwhile, so that all tracks are at the same time whenever somebody looks.
"""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import zip_longest
from typing import NamedTuple

from backend.catalogue.run_problems import Stop, stop_for, stop_of
from backend.live.playback.state_machine import State
from backend.live.timeline.branches import common_events
from backend.live.timeline.session_start import Start, TrackNumbers
from backend.live.timeline.snapshot_cache import key_of
from backend.live.timeline.snapshots import LAST_S
from backend.live.tracks import size_limits
from backend.live.tracks.compared_scenario import AdaptedDocument
from backend.live.tracks.track import Track
from backend.live.wire.controls import MAX_COMPARED
from backend.live.wire.welcome import Compared, ComparedInfo
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.run.setup.pace import pacing_rivals
from engine.run.setup.settled import settled
from engine.run.simulation.plugin_mistakes import has_stopped
from engine.scenario.automatic.record import Automatic
from engine.scenario.automatic.rivals import check_variants
from engine.scenario.automatic.shared_times import Times, omits_times
from engine.scenario.scenario import Settled, Variant


class Follower:
    """Keeps one compared track at the same virtual time as the main track, and gives it the same commands."""

    def __init__(self, main: Track, track: Track, document: AdaptedDocument) -> None:
        self.main, self.track, self.document = main, track, document
        self.stop: Stop | None = None  # why the compared run cannot continue
        self._source = main.present.scenario  # the main track's scenario, as far as it was applied here
        self._jumps = None if main.present.now else main.broadcast.jumps  # the main track's jumps so far
        self._refused = False  # the run has refused a command, which the adapted scenario now leaves out
        # Pending work: more slices, a seek into the past, resending the history, and caching a snapshot.
        self._busy = self._seeks = self._new_history = self._keeps = False

    @property
    def problem(self) -> str:
        """Why the compared run cannot continue, or "" if it can."""
        return self.stop.reason if self.stop else ""

    @problem.setter
    def problem(self, reason: str) -> None:
        self.stop = stop_for(reason) if reason else None

    def is_behind(self) -> bool:
        """Whether this compared run must catch up before the main run may continue.

        It must if its time or commands differ from the main run's, or after a jump in time. It need not while the main
        run is still replaying, or if an error has stopped it and there was no jump since.
        """
        main = self.main
        # After a jump, a run that an error has stopped may be able to continue from an earlier moment.
        has_jumped = self._jumps != main.broadcast.jumps
        return not (main.broadcast.replaying or (self.problem and not has_jumped)) and (
            self._busy
            or has_jumped
            or self._source is not main.present.scenario
            or self.track.run.now != main.run.now
        )

    async def follow(self) -> None:
        """Simulate one slice of the compared run towards the main run's time, and update its viewers once it is there.

        A command that the compared run rejects is left out in the next attempt. Any other error is kept in `stop`.
        """
        self.stop = None
        try:
            self._busy = not await self._play()
        except ScenarioError as error:
            # `without_cause` returns True if the error came from a command, which it then leaves out.
            self._busy = self._refused = self.document.without_cause(self._source, error)
            self.stop = None if self._refused else stop_of(error)
        if self._busy:
            return
        track = self.track
        # A goal is set during the replay after a jump. That replay has ended, so viewers need the complete state.
        if track.broadcast.goal is not None:
            track.broadcast.take_in()
            track.broadcast.goal = None
            track.resync(history=self._new_history)
            # Cache a snapshot for other sessions that open the same link.
            if self._keeps and not self.problem:
                track.keep(key_of(track.run.scenario, track.run.now))
            self._new_history = self._keeps = False
        elif track.shared.playback.state is not State.PLAYING:
            # A paused session sends no regular frames, so send this frame here.
            track.broadcast.emit(track.shared.clock(), at_once=True)

    async def _play(self) -> bool:
        """Simulate one slice of the compared run towards the moment that the main run shows. Return True once it is there.

        First it follows any jump in time and catches up with the latest state. Then it seeks back if the past is shown.
        """
        main, track = self.main, self.track
        if self._refused or self._jumps != main.broadcast.jumps:
            await self._jump()
        # The latest state need not advance if the past is shown, and cannot if an error has stopped it.
        if track.looks_back or (self._seeks and has_stopped(track.present)):
            self._source = main.present.scenario  # only the runs to compare can have changed
        elif not await self._play_present():
            return False
        # `_seeks` is set if the main run has jumped to a moment of its past, which this run has yet to show.
        if self._seeks:
            self._seeks = False
            await track.seek(main.run.now)
        return not track.looks_back or await self._advance(main.run.now)

    async def _jump(self) -> None:
        """Prepare the compared run's replay after the main run has jumped to another time or branch.

        The run is rebuilt from a snapshot if it is ahead of the main run, has other commands, or has rejected a command.
        A long replay is shortened by a cached snapshot or by the compiled engine.
        """
        main, track, build = self.main, self.track, self.track.shared.load.build
        main_scenario, main_t, own_t = main.present.scenario, main.present.now, track.present.now
        # Note that this jump is handled, whether it leads into the past, and which time this run must show.
        self._jumps, self._seeks, track.broadcast.goal = main.broadcast.jumps, main.looks_back, main.run.now
        shared_count = common_events(self._source.events, main_scenario.events)
        # The times of the first commands that the old and the new scenario do not share.
        divergence_times = [
            events[shared_count].t
            for events in (self._source.events, main_scenario.events)
            if events[shared_count:]
        ]
        self._source = main_scenario
        if divergence_times or main_t < own_t or self._refused:
            # Resume from a snapshot that is no later than the first difference, the target time or the run's own time.
            resume_t = min([own_t, main_t, *divergence_times])
            run = await build(
                lambda: self.document.playable(
                    main_scenario, lambda own: track.snapshots.run_towards(own, resume_t)
                )
            )
            track.replace(run, 0 if self._refused else shared_count)
            self._refused, self._new_history = False, True
        if main.looks_back and has_stopped(track.present):
            return  # its present cannot advance, but its past can be shown
        # Show this run's latest state if the main run shows its own, or if the latest state must advance first.
        if not main.looks_back or track.present.now < main_t:
            track.look_up()
        if track.present.now < main_t:
            self._new_history = True
            # Every session that opens the same link begins with this same replay from time 0.
            is_first_replay = own_t == 0.0 and main_t >= LAST_S
            # If the cache has no snapshot for the target time, simulate fast, and cache the result of a first replay.
            if not (
                is_first_replay
                and await track.resume(await build(lambda: key_of(track.present.scenario, main_t)))
            ):
                self._keeps = is_first_replay
                await track.fast_forward(main_t)

    async def _play_present(self) -> bool:
        """Advance the compared run by one slice, and apply the main run's next command once its time is reached.

        Return True when all commands are applied and the run has reached the main run's latest time.
        """
        main_run, run = self.main.present, self.track.present
        # `_source` is the main run's scenario with only the commands that this run has already applied.
        applied_count = len(self._source.events)
        if applied_count == len(main_run.scenario.events):
            self._source = main_run.scenario
            return await self._advance(main_run.now)
        event = main_run.scenario.events[applied_count]
        if await self._advance(event.t):
            run.scenario = self.document.timed(main_run.scenario, run.scenario)
            try:
                run.take(self.document.command(event))
            except ScenarioError as error:
                # This run cannot execute the command, so it gets a note in its place.
                run.take(self.document.leave_out(event, error))
            self._source = self._source.with_event(event)
            self.track.broadcast.emit(self.track.shared.clock(), at_once=True)
        return False

    async def _advance(self, until: float) -> bool:
        """Simulate one slice towards `until`, and return True if the run has reached that time."""
        await self.track.end_fast_forward(until)
        return self.track.advance(until)


def _check_traffic(main_run: Run, variants: Sequence[Variant]) -> None:
    """Raise ScenarioError if the compared runs would get other publications. A running session cannot change its rate."""
    try:
        check_variants(main_run.scenario, variants, main_run.setup.first_network)
    except ScenarioError as error:
        allowed = (
            f"{error.allowed}. Enter it as the traffic's rate in the set-up, start the run, and compare again"
        )
        raise ScenarioError(error.path, error.value, allowed, error.problem) from None


def _would_change_times(scenario: Settled, variants: Sequence[Variant]) -> bool:
    """Return whether the scenario would get other automatic times with these compared runs. This may build networks."""
    changed = scenario.model_copy(update={"compare": tuple(variants)})
    if not (pacing_rivals(scenario) or pacing_rivals(changed)):
        return False
    return Times.of(settled(scenario)[0]) != Times.of(settled(changed)[0])


class Unavailable(NamedTuple):
    """A compared run that this server cannot simulate, as without its plug-in. The session keeps it for a later start."""

    number: int
    variant: Variant
    problem: str


class Comparison:
    """Manages the compared tracks of a session, of which there are none at first. Use it only in the session's task."""

    def __init__(self, main: Track, numbers: TrackNumbers) -> None:
        self.main, self._numbers = main, numbers
        self.followers: list[Follower] = []
        self._unavailable: dict[int, Unavailable] = {}  # by their index in the document
        self._writes_times = False  # a change of the compared runs would have changed the automatic times
        self._waiting: list[Callable[[], object]] = []

    @property
    def problems(self) -> list[str]:
        """A message for each compared run of the scenario that this server cannot simulate."""
        return [
            f"One of the runs to compare cannot be simulated: {run.problem}. The session keeps that run."
            for run in self._unavailable.values()
        ]

    def infos(self) -> list[ComparedInfo]:
        """Return the descriptions of the compared runs for the viewers of the main track."""
        return [
            ComparedInfo(
                id=follower.track.id,
                variant=follower.document.variant.model_dump(
                    mode="json", exclude_unset=True, exclude_none=True
                ),
                problem=follower.problem,
                stop=follower.stop,
            )
            for follower in self.followers
        ]

    def announce(self) -> None:
        """Send the current list of compared runs to the viewers of the main track."""
        self.main.broadcast.send(Compared(runs=self.infos()), "compared")

    # --- which tracks

    async def open(self) -> list[str]:
        """Create the compared tracks that the main track's scenario lists. Return a message for each unavailable run."""
        # A session that is started again already has its tracks.
        variants = () if self.followers or self._unavailable else self.main.present.scenario.compare
        # A restored session reuses its stored track numbers. A variant without a stored number is paired with None.
        for index, (variant, number) in enumerate(
            zip_longest(variants, self._numbers.compared[: len(variants)])
        ):
            try:
                self.followers.append(await self._made(variant, number))
            except ScenarioError as error:
                self._unavailable[index] = Unavailable(number or self._new_number(), variant, str(error))
        self._write()
        return self.problems

    async def choose(self, variants: Sequence[Variant]) -> list[Track]:
        """Compare exactly these variants from now on, and return the tracks that have ended.

        Unavailable runs stay, because viewers do not see them and so cannot have chosen to end them.
        Raises ScenarioError, and then changes nothing.
        """
        unavailable = [run.variant for run in self._unavailable.values()]
        variants = [variant for variant in variants if variant not in unavailable]
        if len(variants) > (free_slots := MAX_COMPARED - len(self._unavailable)):
            allowed = f"at most {free_slots} here; or a server that can simulate all runs of this session"
            problem = (
                "too many runs to compare, including the runs that the session keeps but cannot simulate now"
            )
            raise ScenarioError("runs", len(variants), allowed, problem)
        _check_traffic(self.main.present, variants)
        changes_times = await self.main.shared.load.build(
            partial(_would_change_times, self.main.present.scenario, [*variants, *unavailable])
        )
        # Reuse the track of each variant that is already compared. The tracks that remain unmatched end.
        unmatched, followers = list(self.followers), list[Follower]()
        for variant in variants:
            existing = next(
                (follower for follower in unmatched if follower.document.variant == variant), None
            )
            if existing is not None:
                unmatched.remove(existing)
            followers.append(existing or await self._made(variant))
        self.followers = followers
        self._writes_times |= changes_times
        self._write()
        return [follower.track for follower in unmatched]

    async def _made(self, variant: Variant, number: int | None = None) -> Follower:
        """Build the compared run for this protocol or radio variant at time 0, and return its `Follower`.

        `number` is the k of its track id `ID.k`; by default it gets an unused number. Raises ScenarioError.
        """
        main, shared, source = self.main, self.main.shared, self.main.present.scenario
        document = await shared.load.build(lambda: AdaptedDocument(source, variant))
        run = await shared.load.build(
            lambda: document.playable(source, lambda own: size_limits.build(own, shared.settings))
        )
        document.settle(run)
        track = Track(f"{main.id}.{number or self._new_number()}", run, shared, Start(), main.broadcast)
        return Follower(main, track, document)

    def _new_number(self) -> int:
        """Return an unused number k for the id `ID.k` of a compared track."""
        self._numbers.highest += 1
        return self._numbers.highest

    def _all(self) -> list[tuple[int, Variant]]:
        """Return the number and variant of each compared run, with the unavailable runs at their original indices."""
        runs = [
            (int(follower.track.id.rpartition(".")[2]), follower.document.variant)
            for follower in self.followers
        ]
        for index, run in self._unavailable.items():
            runs.insert(index, (run.number, run.variant))
        return runs

    def note_in(self, scenario: Settled) -> Settled:
        """Return the scenario with its field `compare` set to the variants that are compared now.

        A run cannot change its times once it exists. They become written values if the variants would change them.
        """
        if self._writes_times and omits_times(scenario):
            scenario = Times.of(scenario).written_into(scenario)
        variants = tuple(variant for _, variant in self._all())
        return scenario if scenario.compare == variants else scenario.model_copy(update={"compare": variants})

    def _write(self) -> None:
        """Record the current comparison in the track numbers and in the main track's scenario."""
        self._numbers.compared = [number for number, _ in self._all()]
        for run in {self.main.run, self.main.present}:
            run.scenario = self.note_in(run.scenario)
        records: list[Automatic | None] = [follower.track.present.automatic for follower in self.followers]
        for index in self._unavailable:
            records.insert(index, None)
        self.main.of_compared_runs = records

    # --- following

    def is_behind(self) -> bool:
        """Whether any compared track must catch up before the main track may continue."""
        return any(follower.is_behind() for follower in self.followers)

    def when_there(self, action: Callable[[], object]) -> None:
        """Call `action` as soon as all tracks show the same moment."""
        if self.is_behind():
            self._waiting.append(action)
        else:
            action()

    async def follow(self) -> bool:
        """Simulate one slice of each track that is behind, and return True if any track is still behind."""
        for follower in self.followers:
            if follower.is_behind():
                earlier_problem = follower.problem
                await follower.follow()
                if follower.problem != earlier_problem:
                    self.announce()
        behind = self.is_behind()
        # Once all tracks show the same moment, call the actions that `when_there` has postponed.
        while self._waiting and not (behind or self.main.broadcast.replaying):
            self._waiting.pop(0)()
        return behind
