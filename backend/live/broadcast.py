"""Sends the messages and state frames about one run to its viewers, and encodes them only once for all viewers.

The state of a run is the same for everybody. Messages in flight depend on the kinds that a viewer asked for, so they
are encoded once for each choice, of which there are few. The first frame that a viewer gets is complete, and so is the
first after it lagged. Such a frame has the state and the messages still in flight; earlier events are in the history.

While a moment of the past is shown, the history stays that of the present, and nothing is added to it.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from pydantic import BaseModel

from backend.live import event_log, messages, run_messages
from backend.live.branches import Branches
from backend.live.explanations import flooded, outlook_of
from backend.live.frames import EVERY_LOSS, Frames, Shown
from backend.live.history import Curves, history, thinned
from backend.live.messages import MAX_HISTORY, MAX_LINES, MAX_LOG, By, EventMessage, Log, RunState, Welcome
from backend.live.radio_meter import RadioMeter
from backend.live.roles import special_nodes
from backend.live.start import ExpectedDigest
from backend.live.state_machine import Playback, State
from backend.live.trace_reader import TraceBatch, TraceReader
from backend.live.viewer import Viewer
from backend.protocols import Protocol
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.registry import describe
from engine.run import views
from engine.run._untraced import why_untraced
from engine.run.copies import Copies
from engine.run.deliveries import Publication
from engine.run.delivery_states import copies_of, is_at_rest
from engine.run.link_measurement import is_measuring, measured_at, required_quality
from engine.run.outlook import outlook
from engine.run.plugin_mistakes import problem_of
from engine.run.run import Run

RUN_STATE_S = 0.25
INSPECT_S = 0.25
BIG_PUBLICATION_S = 0.25
LATEST_PUBLICATIONS = 200
MAX_EVENTS = 200
MAX_SAMPLES = 500
TRACE_ALL = 500
"""Up to this number of nodes, every message is traced, so that a node's last messages are there when it is selected."""

Progress = tuple[bool, bool, Copies, int, int, int]
"""Whether all subscribers got a publication, whether it is final, and its copies, deliveries, duplicates and messages."""


class Broadcast:
    """The viewers of one track, and what they have been sent. The owner gave all commands from index `first_command` on.

    `main`: the broadcast of the session's main track, which knows what concerns the whole session. None means this is it.
    """

    def __init__(
        self,
        run: Run,
        playback: Playback,
        branches: Branches,
        first_command: int,
        expected: ExpectedDigest | None,
        main: "Broadcast | None" = None,
    ) -> None:
        self.main: Broadcast = main or self
        self.goal: float | None = None  # the session's time, while only this track is replayed towards it
        self.viewers: list[Viewer] = []
        self.playback, self.branches = playback, branches
        self.first_command, self.expected = first_command, expected
        self.frames = Frames()
        self.jumps = 0
        self.saved = True
        self.replace_run(run)

    def replace_run(self, run: Run) -> None:
        """Continue the current branch with another run, and cut the branch's history curves and log at that run's time.

        Call `resync` once the run has reached the moment to be shown.
        """
        self.present = run
        branch = self.branches.current
        branch.curves = (
            branch.curves.until(run.now) if run.now else Curves()
        )  # a run at time 0 takes its first sample again
        branch.log = [entry for entry in branch.log if entry.t <= run.now]
        self._logged_until = run.now if branch.log else -1.0
        self.show_run(run)

    def show_run(self, run: Run) -> None:
        """Stream this run to the viewers from now on, and reset all that was cached about the previously shown run.

        The run is either the session's latest state (`present`), or a replay at an earlier time.
        """
        self.run = run
        self.reader = TraceReader(run)
        self.meter = RadioMeter(run)
        self.frames.replace_run(run, self.present)
        self._run_state_due = 0.0
        self._emitted: tuple[float, int] | None = None  # the run's time and events at the latest frame
        self._outlook = outlook(run).state  # at the latest command
        self._warned_of: tuple[object, ...] | None = None
        self._warnings: list[str] = []
        self._note_progress()
        self.trace()

    @property
    def looks_back(self) -> bool:
        """Whether viewers see a replay of an earlier time, instead of the session's latest state (`present`)."""
        return self.run is not self.present

    @property
    def replaying(self) -> bool:
        """Whether the session, or this run alone, is being simulated at full speed to reach a given virtual time."""
        return self.playback.replaying or self.goal is not None

    # --- viewers

    def join(self, viewer: Viewer, **about: Any) -> None:
        """Add a viewer, and send it `Welcome` and a complete frame. `about` has the other fields of `Welcome`."""
        run = self.run
        if not self.viewers or self._emitted != (run.now, run.events):  # one frame serves many joins
            self.emit(self._run_state_due)
        if not self.viewers:
            self.frames.take()
        self.viewers.insert(
            0 if viewer.role == "owner" else len(self.viewers), viewer
        )  # the owner is served first
        viewer.send(
            Welcome(
                v=messages.VERSION,
                role=viewer.role,
                engine=ENGINE_VERSION,
                first_command=self.first_command,
                protocol=Protocol.model_validate(describe(run.protocol)),
                selected=run.selected,
                columns=list(self.frames.state.columns),
                layers=run.layers,
                world=self.frames.world,
                run=self.run_state(),
                history=self._history(),
                branches=run_messages.branches(self.branches, self.present),
                publications=self._latest_publications(),
                expected_digest=None if self.expected is None else self.expected.digest,
                **about,
            )
        )
        viewer.send_frame(self.frames.for_newcomers(), full=True)
        self.trace()

    def leave(self, viewer: Viewer) -> None:
        """Remove a viewer, so that it is sent nothing more."""
        if viewer in self.viewers:
            self.viewers.remove(viewer)
            self.trace()

    def dismiss(self, message: str, code: int) -> None:
        """Send `bye` with this message and close code to every viewer, and close their connections."""
        for viewer in self.viewers:
            viewer.dismiss(message, code)

    def select(self, viewer: Viewer, node: str | None, channel: str | None) -> None:
        """Send the viewer `inspect` messages about this node from now on. Raises ScenarioError for an unknown node."""
        if node is not None and node not in self.run.network:
            raise ScenarioError("select.node", node, "a node of this network", "there is no such node")
        viewer.selected = None if node is None else self.run.network.index(node)
        viewer.channel = channel
        viewer.inspected = 0.0
        self.trace()
        if viewer.selected is not None:
            viewer.send(self._inspect(viewer.selected, channel), "inspect")

    def show(self, viewer: Viewer, names: list[str], losses: bool) -> None:
        """Choose the further kinds of message that the viewer sees in flight, and whether it sees every radio loss.

        Raises ScenarioError for an unknown message name.
        """
        kinds = {m.name: k for k, m in enumerate(self.run.protocol.messages) if m.shape != "local"}
        for name in names:
            if name not in kinds:
                raise ScenarioError("show.messages", name, ", ".join(kinds), "there is no such message")
        viewer.show = frozenset([*(kinds[name] for name in names), *((EVERY_LOSS,) if losses else ())])
        self.trace()

    def trace(self) -> None:
        """Set which messages the engine records in its trace, because recording costs time.

        Most replays record only publications. Otherwise all messages are recorded if the network is small or a viewer
        wants every loss, and else only subscriptions and the kinds that viewers have chosen.
        """
        run, kinds = self.run, self.run.protocol.messages
        selected = {viewer.selected for viewer in self.viewers if viewer.selected is not None}
        shown = frozenset().union(*(viewer.show for viewer in self.viewers))
        if self.replaying and (run.engine == "compiled" or not self.looks_back):
            run.watch("publications", selected if self.looks_back else ())
        elif EVERY_LOSS in shown or len(run.network.ids) <= TRACE_ALL:
            run.watch("all", selected)
        else:
            names = [m.name for k, m in enumerate(kinds) if k in shown or m.shape == "subscription"]
            run.watch(",".join(names), selected)

    # --- everything, for one viewer or all

    def send(self, message: BaseModel, key: str | None = None) -> None:
        """Queue a message for every viewer. It replaces an unsent message with the same `key`."""
        text = message.model_dump_json()
        for viewer in self.viewers:
            viewer.send(text, key)

    def run_state(self) -> RunState:
        """Return the `run` message, which describes the current status of the run."""
        run, playback, main = self.run, self.playback, self.main
        recovery, travel = run_messages.recovery(run), run.travel if run.protocol.has_far_messages else {}
        return RunState(
            t=run.now,
            present=None if playback.present is None else playback.present.t,
            playing=playback.playing,
            speed=playback.pace.speed,
            hurrying=playback.pace.hurrying if playback.playing else None,
            achieved=round(playback.pace.achieved(), 3) if playback.state is State.PLAYING else 0.0,
            digest=run.digest,
            events=run.events,
            viewers=playback.viewers,
            followers=sum(viewer.follows for viewer in main.viewers),
            counts=run.counts,
            travel={name: messages.Travel(**parts) for name, parts in travel.items()},
            dropped=views.dropped(run.simulation),
            ended=playback.state is State.ENDED,
            until=None if playback.breakpoint is None else playback.breakpoint.until,
            at_breakpoint=playback.at_breakpoint,
            replaying=playback.goal if playback.replaying else self.goal,
            verified=None if self.expected is None else self.expected.verified,
            changed=len(main.present.scenario.events) > self.first_command,
            undoable=main.branches.undoable(main.present.scenario),
            redoable=len(main.branches.undone),
            jumps=self.jumps,
            saved=main.saved,
            recovery=recovery,
            repair=recovery,
            outlook=outlook_of(run, self.present),
            flooded=flooded(run),
            special=special_nodes(run),
            measuring=is_measuring(run),
            by_quality=required_quality(run) > 0,
            measured_at=measured_at(run),
            stopped=(playback.problem or problem_of(run)) if self is main else "",
            hunt=run_messages.hunt(self.present),
            warnings=self._latest_warnings(),
        )

    def _latest_warnings(self) -> list[str]:
        """Return the run's warnings, recomputed only when its network, scenario, scheduling or overflows change."""
        simulation = self.run.simulation
        # `changes` is the cache key. It sums up everything on which the warnings depend.
        scheduled = len(simulation.interventions.without_effect) + simulation.has_reordered()
        scenario = self.run.scenario
        until = max(scenario.duration_s, self.present.now, self.playback.goal or 0.0, self.goal or 0.0)
        reached = sum(event.t <= until for event in scenario.events) if until > scenario.duration_s else 0
        changes = simulation.changes, len(scenario.events), scheduled, reached, self.run.overflows()
        if changes != self._warned_of:
            self._warned_of, self._warnings = changes, self.run.warnings(until)
        untraced = why_untraced(self.run.protocol, self.run.publications[-LATEST_PUBLICATIONS:])
        return [*self._warnings, untraced] if untraced else self._warnings

    def _history(self) -> messages.History:
        """Return the `history` message of the present run, with a complete event log."""
        self._complete_log()
        return history(self.present, self.branches.current.curves, self.branches.current.log)

    def _complete_log(self) -> None:
        """Add the log lines for the period that was simulated without viewers, or replayed."""
        run, branch = self.present, self.branches.current
        if self._logged_until < run.now:
            branch.log += event_log.of_past(run, branch.curves.rows, self._logged_until)
            del branch.log[:-MAX_LOG]
            self._logged_until = run.now

    def _latest_publications(self) -> list[messages.Publication]:
        """Return a WebSocket `publication` message for each of the shown run's latest publications."""
        return [run_messages.publication(self.run, p) for p in self.run.publications[-LATEST_PUBLICATIONS:]]

    def catch_up(self, viewer: Viewer) -> None:
        """Send the history and a complete frame to a viewer that lagged. Post this when its queue has drained."""
        if viewer in self.viewers and viewer.wants_full:
            viewer.send(self._history(), "history")
            viewer.send_frame(self.frames.for_newcomers(), full=True)

    def resync(self, now: float, *, history: bool) -> None:
        """Send the complete state to every viewer after a jump in time. With `history`, send the history again too."""
        self._read()
        self.trace()
        self.jumps += 1
        self.frames.forget()
        self.send(self.run_state())  # first, so that viewers know what the rest is about
        if self.frames.take():
            self.send(self.frames.world)
        if history:
            self.send(self._history())
        for publication in self._latest_publications():
            self.send(publication)
        for viewer in self.viewers:
            viewer.wants_full = True
            if not viewer.lagging:
                viewer.send_frame(self.frames.for_newcomers(), full=True)
        self._note_progress()
        self.meter.emit(self.viewers, now, at_once=True)
        self._inspections(now, at_once=True)

    def send_document(self, common: int) -> None:
        """Send the current scenario's events after the first `common`, which viewers already have, and the branches."""
        events = [
            event.model_dump(mode="json", by_alias=True, exclude_none=True)
            for event in self.present.scenario.events[common:]
        ]
        self.send(messages.Document(common=common, events=events))
        self.send_branches()

    def send_branches(self) -> None:
        """Send the list of branches to every viewer, after a branch was added, deleted or renamed."""
        self.send(run_messages.branches(self.branches, self.present), "branches")

    # --- what is new

    def emit(self, now: float, at_once: bool = False) -> None:
        """Send every viewer a state frame and the messages about all that happened since the last frame.

        `now` is the wall time. `at_once` also sends the throttled messages, as is needed after a command or a step.
        """
        batch, self._emitted = self._read(), (self.run.now, self.run.events)
        if not self.viewers:
            self.frames.forget()
            self.meter.forget()
            self._note_progress()
            return
        if self.looks_back:
            self._frames(batch)
            self._publications(batch, now, at_once)
        elif self.replaying:
            self._events(batch)
            batch = replace(batch, traffic=[], deliveries=[], samples=thinned(batch.samples, MAX_SAMPLES))
            self._frames(batch)
            self._note_progress()
        else:
            self._events(batch)
            self._frames(batch)
            self._publications(batch, now, at_once)
            self._log(batch)
        if at_once or now >= self._run_state_due:
            self.send(self.run_state(), "run")
            self._run_state_due = now + RUN_STATE_S
        self.meter.emit(self.viewers, now, at_once)
        self._inspections(now, at_once)

    def take_in(self) -> None:
        """Read the run's new trace records and update the history curves, without sending anything."""
        self._read()

    def _read(self) -> TraceBatch:
        """Return the trace since the last call, and add its samples to the history curves unless the past is shown."""
        batch = self.reader.read()
        if not self.looks_back:
            for t, wrong in batch.samples:
                self.branches.current.curves.add(t, wrong)
            if (brokers := views.brokers(self.run.simulation)) is not None:
                self.branches.current.curves.follow(self.run.now, brokers)
        return batch

    def _events(self, batch: TraceBatch) -> None:
        """Send viewers an `event` message for each command in the batch, with the command's source.

        If the commands changed whether the protocol promises to recover (the outlook), the run's status is sent first.
        """
        if batch.commands and (state := outlook(self.run).state) != self._outlook:
            self._outlook = state
            self.send(self.run_state())
        for index in batch.commands[-MAX_EVENTS:]:
            of, command = self.run.event(index)
            event = command.model_dump(mode="json", by_alias=True, exclude_none=True)
            by: By = "workload" if of is None else "event"
            if index >= 0:
                by = "owner" if index >= self.first_command else "scenario"
            self.send(EventMessage(index=of, event=event, by=by))

    def _frames(self, batch: TraceBatch) -> None:
        """Send the next state frame to every viewer, preceded by `world` if the network has changed."""
        if self.frames.take():
            self.send(self.frames.world)
        # The empty choice is always encoded, because that records the messages in flight for viewers who join later.
        choices: set[Shown] = {
            frozenset(),
            *(viewer.show for viewer in self.viewers if not viewer.wants_full),
        }
        encoded = {shown: self.frames.encode(batch, shown) for shown in choices}
        for viewer in self.viewers:
            if not viewer.wants_full:
                viewer.send_frame(encoded[viewer.show], full=self.frames.complete)
            elif not viewer.lagging:
                viewer.send_frame(self.frames.for_newcomers(), full=True)

    def _note_progress(self) -> None:
        """Mark the current progress of the publications as sent, so that only later changes are sent."""
        self._progress = {p.number: (_progress(self.run, p), 0.0) for p in self._followed(self.run.copies)}

    def _followed(self, open_numbers: Iterable[int]) -> list[Publication]:
        """Return the publications about which viewers get updates: the latest, and older ones that may still change.

        `open_numbers` are the numbers of those that may still change. Only the last MAX_HISTORY are considered.
        """
        published = self.run.publications
        first, last = max(0, len(published) - MAX_HISTORY), len(published) - LATEST_PUBLICATIONS
        older = [published[number - 1] for number in sorted(open_numbers) if first < number <= last]
        return older + published[-LATEST_PUBLICATIONS:]

    def _publications(self, batch: TraceBatch, now: float, at_once: bool) -> None:
        """Send viewers each publication that is new or has progressed, and add log lines about it to the batch.

        Updates of an unfinished publication with over 100 deliveries are throttled by the wall time `now`, unless
        `at_once` is set.
        """
        previous, self._progress = self._progress, {}
        for p in self._followed(number for number, ((_, final, *_), _) in previous.items() if not final):
            # The progress that was last sent, and the wall time before which throttled updates wait.
            sent, due = previous.get(p.number, (None, 0.0))
            progress = done, final, *_ = _progress(self.run, p)
            waits = len(p.delivered) > 100 and now < due and not (at_once or done or final)
            if sent is not None and (progress == sent or waits):
                self._progress[p.number] = sent, due
                continue
            self._progress[p.number] = progress, now + BIG_PUBLICATION_S
            if sent is None:
                batch.lines.append(event_log.of_publication(p, self.run.channels[p.channel]))
            if done and p.expected and not (sent and sent[0]):
                batch.lines.append(event_log.of_completion(p, final))
            self.send(run_messages.publication(self.run, p), p.id)

    def _log(self, batch: TraceBatch) -> None:
        """Store the batch's log lines and send them to all viewers, then send each the lines of its selected node."""
        chosen = sorted(batch.lines, key=lambda line: line.t)[: 2 * MAX_LINES]
        text = Log(lines=chosen).model_dump_json() if chosen else ""
        log = self.branches.current.log
        log += chosen
        del log[:-MAX_LOG]
        self._logged_until = self.run.now
        # The encoded log lines about each selected node, so that viewers of one node share the work.
        more: dict[int, str] = {}
        for viewer in self.viewers:
            if text:
                viewer.send_log(text)
            v = viewer.selected
            if v is not None:
                if v not in more:
                    lines = self.reader.structure_lines(batch, v)
                    more[v] = Log(lines=lines).model_dump_json() if lines else ""
                if more[v]:
                    viewer.send_log(more[v])

    def _inspections(self, now: float, at_once: bool) -> None:
        """Send each viewer the internal state of its selected node, if the update interval has passed or `at_once` is set.

        `now` is the wall time. The interval grows when more than 16 viewers have selected a node.
        """
        asking = [viewer for viewer in self.viewers if viewer.selected is not None]
        pause = 0.0 if at_once else INSPECT_S * max(1.0, len(asking) / 16)
        answers: dict[tuple[int, str | None], str] = {}
        for viewer in asking:
            if viewer.selected is not None and now >= viewer.inspected + pause:
                request = viewer.selected, viewer.channel
                if request not in answers:
                    answers[request] = self._inspect(*request)
                viewer.inspected = now
                viewer.send(answers[request], "inspect")

    def _inspect(self, v: int, channel: str | None) -> str:
        """Return the `inspect` message about node v as JSON."""
        lines, usage = self.reader.node_lines(v), self.meter.of(v)
        return run_messages.inspect(self.run, v, channel, lines, usage).model_dump_json()


def _progress(run: Run, p: Publication) -> Progress:
    """Return the values of a publication whose change makes it necessary to send the publication again."""
    done = p.expected <= p.delivered.keys()
    return done, is_at_rest(run, p), copies_of(run, p), len(p.delivered), p.duplicates, p.messages
