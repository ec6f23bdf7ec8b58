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

from backend._catalogue.protocols import Protocol
from backend._catalogue.run_problems import Stop, details, stop_of
from backend.live import event_log, run_messages
from backend.live._descriptions import DescriptionStream
from backend.live._latest_publications import latest_publications
from backend.live._preview_limits import previewers
from backend.live._route_stream import RouteStream
from backend.live.branches import Branches
from backend.live.explanations import flooded, outlook_of
from backend.live.frames import EVERY_LOSS, Frames, Shown
from backend.live.history import Curves, history, thinned
from backend.live.radio_meter import RadioMeter
from backend.live.roles import listed_nodes, special_nodes, waiting_nodes, workload_nodes
from backend.live.start import ExpectedDigest
from backend.live.state_machine import Playback, State
from backend.live.trace_reader import TraceBatch, TraceReader
from backend.live.viewer import Viewer
from backend.live.wire import publications
from backend.live.wire.connection import VERSION, Close
from backend.live.wire.log_lines import MAX_LINES, MAX_LOG, Log
from backend.live.wire.status import RunState, Travel
from backend.live.wire.timeline import MAX_HISTORY, By, Document, EventMessage, History
from backend.live.wire.welcome import Welcome
from engine import ENGINE_VERSION
from engine.core._warning_kinds import RunWarning, texts
from engine.core.errors import ScenarioError
from engine.registry import describe
from engine.run import views
from engine.run._interactive.hunt import hunt_of
from engine.run._measure.delivery_states import copies_of, is_at_rest
from engine.run._measure.layer_timers import layer_steps
from engine.run._measure.link_losses import link_losses
from engine.run._measure.link_measurement import is_measuring, measured_at, required_quality
from engine.run._measure.outlook import outlook
from engine.run._measure.recovery_reading import RecoveryReading, reading_of
from engine.run._measure.warning_list import current_warnings
from engine.run._records.deliveries import Publication
from engine.run._records.untraced import why_untraced
from engine.run._simulation.copies import Copies
from engine.run._simulation.plugin_mistakes import mistake_of
from engine.run._simulation.step_log import lowest_wrong
from engine.run.run import Run

RUN_STATE_S = 0.25
EPISODE_S = 0.1
"""The least time between two `run` messages that are sent early because the recovery's reading or step has changed."""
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
        self.present, self._present_descriptions = run, DescriptionStream(run)
        self._present_routes = RouteStream(run)
        branch = self.branches.current
        branch.curves = (
            branch.curves.until(run.now) if run.now else Curves()
        )  # a run at time 0 takes its first sample again
        branch.log = [entry for entry in branch.log if entry.t <= run.now]
        # The value -1 lies before time 0, so an empty log is rebuilt from the start of the run.
        self._logged_until = run.now if branch.log else -1.0
        self.show_run(run)

    def show_run(self, run: Run) -> None:
        """Stream this run to the viewers from now on, and reset all that was cached about the previously shown run.

        The run is either the session's latest state (`present`), or a replay at an earlier time.
        """
        self.run = run
        self.reader = TraceReader(run)
        self._descriptions = self._present_descriptions if run is self.present else DescriptionStream(run)
        self._routes = self._present_routes if run is self.present else RouteStream(run)
        self.meter = RadioMeter(run)
        self.frames.replace_run(run, self.present)
        self._run_state_due = self._reading_due = 0.0
        self._reading = _reading_and_step(run)  # at the latest throttled `run` message
        self._emitted: tuple[float, int] | None = None  # the run's time and events at the latest frame
        self._outlook = outlook(run).state  # at the latest command
        self._warned_of: tuple[object, ...] | None = None
        self._warnings: list[RunWarning] = []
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
        # A connection that has died silently would count as a viewer until its keep-alive ping times out.
        for earlier in self.viewers:
            if viewer.client and earlier.client == viewer.client:
                earlier.dismiss("another connection has replaced this connection", Close.GOING_AWAY)
        # Bring the existing viewers up to date first, so that the same delta frames suit them and the new viewer.
        if not self.viewers or self._emitted != (run.now, run.events):  # one frame serves many joins
            self.emit(self._run_state_due)
        # Without viewers, `emit` has captured no state for the frame.
        if not self.viewers:
            self.frames.take()
        self.viewers.insert(
            0 if viewer.role == "owner" else len(self.viewers), viewer
        )  # the owner is served first
        viewer.send(
            Welcome(
                v=VERSION,
                role=viewer.role,
                engine=ENGINE_VERSION,
                first_command=self.first_command,
                protocol=Protocol.model_validate(describe(run.protocol)),
                selected=run.selected,
                has_air_time=run.scenario.radio.shares_medium,
                time_scale=run.scenario.radio.time_scale,
                hop_scale=run.scenario.radio.hop_scale,
                workload_nodes=workload_nodes(run),
                columns=list(self.frames.state.columns),
                layers=run.layers,
                layer_steps=layer_steps(run),
                world=self.frames.world,
                run=self.run_state(),
                history=self._history(),
                branches=run_messages.branches(self.branches, self.present),
                publications=self._latest_publications(),
                expected_digest=None if self.expected is None else self.expected.digest,
                **about,
            )
        )
        self.trace()
        self._descriptions.emit()
        viewer.send_frame(self.frames.for_newcomers(), full=True)
        self._emit_routes()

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
        kind_by_name = {m.name: k for k, m in enumerate(self.run.protocol.messages) if m.shape != "local"}
        for name in names:
            if name not in kind_by_name:
                raise ScenarioError(
                    "show.messages", name, ", ".join(kind_by_name), "there is no such message"
                )
        viewer.show = frozenset([*(kind_by_name[name] for name in names), *((EVERY_LOSS,) if losses else ())])
        self.trace()

    def trace(self) -> None:
        """Set which messages the engine records in its trace, because recording costs time.

        Most replays record only publications. Otherwise all messages are recorded if the network is small or a viewer
        wants every loss, and else only subscriptions and the kinds that viewers have chosen.
        """
        run, message_types = self.run, self.run.protocol.messages
        selected_nodes = {viewer.selected for viewer in self.viewers if viewer.selected is not None}
        chosen_kinds = frozenset().union(*(viewer.show for viewer in self.viewers))
        self._descriptions.watch(self.viewers)
        self._routes.watch(self.viewers)
        # `watch` takes the kinds of message to record, and the nodes that viewers have selected.
        if self.replaying and (run.engine == "compiled" or not self.looks_back):
            run.watch("publications", selected_nodes if self.looks_back else ())
        elif EVERY_LOSS in chosen_kinds or len(run.network.ids) <= TRACE_ALL:
            run.watch("all", selected_nodes)
        else:
            names = [
                m.name for k, m in enumerate(message_types) if k in chosen_kinds or m.shape == "subscription"
            ]
            run.watch(",".join(names), selected_nodes)

    # --- everything, for one viewer or all

    def send(self, message: BaseModel, key: str | None = None) -> None:
        """Queue a message for every viewer. It replaces an unsent message with the same `key`."""
        text = message.model_dump_json()
        for viewer in self.viewers:
            viewer.send(text, key)

    def run_state(self) -> RunState:
        """Return the `run` message with the current status of the run: its time, playback state, counters and warnings.

        Values that concern the whole session, such as the undo count, come from the main track's broadcast (`main`).
        """
        run, playback, main = self.run, self.playback, self.main
        recovery, losses = run_messages.recovery(run, self.present), link_losses(run)
        travel = run.travel if run.protocol.has_far_messages else {}
        stop, warnings = self._stop(), self._latest_warnings()
        return RunState(
            t=run.now,
            present=None if playback.present is None else playback.present.t,
            playing=playback.playing,
            speed=playback.pace.speed,
            hurrying=playback.pace.hurrying if playback.playing else None,
            achieved=round(playback.pace.achieved(), 3) if playback.state is State.PLAYING else 0.0,
            held=playback.is_held,
            digest=run.digest,
            events=run.events,
            viewers=playback.viewers,
            followers=sum(viewer.follows for viewer in main.viewers),
            counts=run.counts,
            travel={name: Travel(**parts) for name, parts in travel.items()},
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
            outlook=outlook_of(run, self.present),
            flooded=flooded(run),
            special=listed_nodes(run) + special_nodes(run),
            waiting=waiting_nodes(run),
            previews_for=previewers(run, playing=playback.playing),
            measuring=is_measuring(run),
            by_quality=required_quality(run) > 0,
            measured_at=measured_at(run),
            stopped=stop.reason if stop else "",
            stop=stop,
            hunt=run_messages.hunt(self.present),
            losses=losses if losses["everywhere"] or losses["links"] else None,
            warnings=texts(warnings),
            warning_details=details(warnings, run.protocol),
        )

    def _stop(self) -> Stop | None:
        """Return why the main run cannot continue. The `compared` message has the reasons of the other tracks."""
        if self is not self.main:
            return None
        mistake = mistake_of(self.run)
        return self.playback.stop or (stop_of(mistake) if mistake else None)

    def _latest_warnings(self) -> list[RunWarning]:
        """Return the run's `current_warnings`.

        Those of its state are cached, and recomputed only when its network, scenario, scheduling or overflows change,
        and at growing intervals on a shared medium.
        """
        simulation = self.run.simulation
        # This sum changes when a command on a message in flight has had no effect, or has reordered messages.
        scheduling_count = len(simulation.interventions.without_effect) + simulation.has_reordered()
        scenario = self.run.scenario
        # A session may continue beyond the scenario's duration, and then reaches events that were scheduled too late.
        horizon_s = max(scenario.duration_s, self.present.now, self.playback.goal or 0.0, self.goal or 0.0)
        events_reached = (
            sum(event.t <= horizon_s for event in scenario.events) if horizon_s > scenario.duration_s else 0
        )
        # The key sums up everything on which the warnings depend.
        cache_key = (
            simulation.changes,
            len(scenario.events),
            scheduling_count,
            len(self.run.schedule._notes),
            events_reached,
            self.run.overflows(),
            len(self.run._code_warnings),
            # The load of a shared medium is estimated again whenever the run's time has doubled.
            scenario.radio.shares_medium and int(self.run.now).bit_length(),
        )
        if cache_key != self._warned_of:
            self._warned_of, self._warnings = cache_key, self.run._warnings(horizon_s, is_live=True)
        untraced = why_untraced(self.run.protocol, self.run.publications[-LATEST_PUBLICATIONS:])
        found = current_warnings(self.run, untraced, self.meter._limited_budget(), self._warnings)
        return self.meter._lasting(found)

    def _history(self) -> History:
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

    def _latest_publications(self) -> list[publications.Publication]:
        """Return a WebSocket `publication` message for each of the shown run's latest publications."""
        return latest_publications(self.run, LATEST_PUBLICATIONS)

    def catch_up(self, viewer: Viewer) -> None:
        """Send the history and a complete frame to a viewer that lagged. Post this when its queue has drained."""
        if viewer in self.viewers and viewer.wants_full:
            viewer.send(self._history(), "history")
            self._descriptions.emit()
            viewer.send_frame(self.frames.for_newcomers(), full=True)

    def resync(self, now: float, *, history: bool) -> None:
        """Send the complete state to every viewer after a jump in time. With `history`, send the history again too.

        `now` is the wall time.
        """
        # Consume the trace up to here, so that the next frame does not show the events that the jump has skipped.
        self._read()
        self.trace()
        self.jumps += 1
        self.frames.forget()
        self.send(self.run_state())  # first, so that viewers know what the rest is about
        # `take` captures the state for the frame, and returns True if the network has changed.
        if self.frames.take():
            self.send(self.frames.world)
        if history:
            self.send(self._history())
        for viewer in self.viewers:
            viewer.deferred.waiting.clear()
        self._descriptions.emit(again=True)
        for publication in self._latest_publications():
            self.send(publication)
        for viewer in self.viewers:
            viewer.wants_full = True
            # A lagging viewer gets its complete frame when its queue has drained.
            if not viewer.lagging:
                viewer.send_frame(self.frames.for_newcomers(), full=True)
        self._note_progress()
        self.meter.emit(self.viewers, now, at_once=True)
        self._inspections(now, at_once=True)
        self._routes.forget()
        self._emit_routes()

    def send_document(self, common: int) -> None:
        """Send the current scenario's events after the first `common`, which viewers already have, and the branches."""
        events = [
            event.model_dump(mode="json", by_alias=True, exclude_none=True)
            for event in self.present.scenario.events[common:]
        ]
        self.send(Document(common=common, events=events))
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
        # Without viewers nothing is sent, so only discard the cached values, which are out of date.
        if not self.viewers:
            self.frames.forget()
            self.meter.forget()
            self._note_progress()
            return
        # While the past is shown, commands and log lines are not sent, because they are already in the history.
        if self.looks_back:
            if self.replaying:
                self.send(self.run_state())  # first, or viewers would take this frame for the present
            self._frames(batch)
            self._publications(batch, now, at_once)
        elif self.replaying:
            self._events(batch)
            # A full-speed replay shows no messages or deliveries, and only a limited number of samples.
            batch = replace(batch, traffic=[], deliveries=[], samples=thinned(batch.samples, MAX_SAMPLES))
            self._frames(batch)
            self._note_progress()
        else:
            self._events(batch)
            self._frames(batch)
            self._publications(batch, now, at_once)
            self._log(batch)
        # The web UI takes the state of the recovery from the `run` message, so that must not lag behind the frames.
        if now >= self._reading_due and _reading_and_step(self.run) != self._reading:
            self._run_state_due, self._reading_due = now, now + EPISODE_S
        if at_once:
            self.meter.forget()  # the `run` message has its warning
        if at_once or now >= self._run_state_due:
            state = self.run_state()
            self._reading = _reading_and_step(self.run)
            self.send(state, "run")
            self._run_state_due = now + RUN_STATE_S
        self.meter.emit(self.viewers, now, at_once)
        self._inspections(now, at_once)
        self._emit_routes(None if at_once else now)

    def _emit_routes(self, now: float | None = None) -> None:
        """Send viewers their `routes` message if it has changed. With the wall time `now`, it is throttled."""
        if not self.replaying:
            hunt = hunt_of(self.present)
            self._routes.emit(now, is_hidden=hunt is not None and hunt.state == "open")

    def take_in(self) -> None:
        """Read the run's new trace records and update the history curves, without sending anything."""
        self._read()

    def _read(self) -> TraceBatch:
        """Return the trace since the last call, and add its samples to the history curves unless the past is shown."""
        batch = self.reader.read()
        self._descriptions.read(batch.records)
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
            # A negative index marks a generated command. Its `event_index` is that of the scenario's event that
            # generated it, or None for a command of the workload.
            event_index, command = self.run.event(index)
            source: By = "workload" if event_index is None else "event"
            if index >= 0:
                command = self.run.scenario.events[index]  # as written, even if it has become a note
                source = "owner" if index >= self.first_command else "scenario"
            event = command.model_dump(mode="json", by_alias=True, exclude_none=True)
            named = self.run._named(index)
            self.send(
                EventMessage(
                    index=event_index, event=event, by=source, named=None if named == event else named
                )
            )

    def _frames(self, batch: TraceBatch) -> None:
        """Send the next state frame to every viewer, preceded by `world` if the network has changed."""
        if self.frames.take():
            self.send(self.frames.world)
        if not self.replaying:
            self._descriptions.emit()
        # The empty choice is always encoded, because that records the messages in flight for viewers who join later.
        choices: set[Shown] = {
            frozenset(),
            *(viewer.show for viewer in self.viewers if not viewer.wants_full),
        }
        encoded = {shown: self.frames.encode(batch, shown) for shown in choices}
        # A viewer that has missed frames needs a complete frame, but only once its queue has drained.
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
        # The older publications have numbers in the range (first, last]. Numbers start at 1.
        first, last = max(0, len(published) - MAX_HISTORY), len(published) - LATEST_PUBLICATIONS
        older = [published[number - 1] for number in sorted(open_numbers) if first < number <= last]
        return older + published[-LATEST_PUBLICATIONS:]

    def _publications(self, batch: TraceBatch, now: float, at_once: bool) -> None:
        """Send viewers each publication that is new or has progressed, and add log lines about it to the batch.

        Updates of an unfinished publication with over 100 deliveries are throttled by the wall time `now`, unless
        `at_once` is set.
        """
        previous, self._progress = self._progress, {}
        # `previous` maps a publication's number to (progress last sent, wall time until which updates are throttled).
        for p in self._followed(number for number, ((_, final, *_), _) in previous.items() if not final):
            # A publication that has not been sent yet has no entry.
            last_sent, throttled_until = previous.get(p.number, (None, 0.0))
            # `done`: all expected subscribers have received it. `final`: its counts can no longer change.
            progress = done, final, *_ = _progress(self.run, p)
            is_throttled = len(p.delivered) > 100 and now < throttled_until and not (at_once or done or final)
            if last_sent is not None and (progress == last_sent or is_throttled):
                self._progress[p.number] = last_sent, throttled_until
                continue
            self._progress[p.number] = progress, now + BIG_PUBLICATION_S
            if last_sent is None:
                batch.lines.append(event_log.of_publication(p, self.run.channels[p.channel]))
            # Log the completion only once. The first field of the progress last sent is its `done`.
            if done and p.expected and not (last_sent and last_sent[0]):
                batch.lines.append(event_log.of_completion(p, final))
            self.send(run_messages.publication(self.run, p), p.id)

    def _log(self, batch: TraceBatch) -> None:
        """Store the batch's log lines and send them to all viewers, then send each the lines of its selected node."""
        common_lines = sorted(batch.lines, key=lambda line: line.t)[: 2 * MAX_LINES]
        common_json = Log(lines=common_lines).model_dump_json() if common_lines else ""
        log = self.branches.current.log
        log += common_lines
        del log[:-MAX_LOG]
        self._logged_until = self.run.now
        # The encoded log lines about each selected node, so that viewers of one node share the work.
        json_by_node: dict[int, str] = {}
        for viewer in self.viewers:
            if common_json:
                viewer.send_log(common_json)
            node = viewer.selected
            if node is not None:
                if node not in json_by_node:
                    node_lines = self.reader.structure_lines(batch, node)
                    json_by_node[node] = Log(lines=node_lines).model_dump_json() if node_lines else ""
                if json_by_node[node]:
                    viewer.send_log(json_by_node[node])

    def _inspections(self, now: float, at_once: bool) -> None:
        """Send each viewer the internal state of its selected node, if the update interval has passed or `at_once` is set.

        `now` is the wall time. The interval grows when more than 16 viewers have selected a node.
        """
        inspecting_viewers = [viewer for viewer in self.viewers if viewer.selected is not None]
        interval_s = 0.0 if at_once else INSPECT_S * max(1.0, len(inspecting_viewers) / 16)
        # Viewers who have selected the same node and channel share one encoded message.
        json_by_request: dict[tuple[int, str | None], str] = {}
        for viewer in inspecting_viewers:
            if viewer.selected is not None and now >= viewer.inspected + interval_s:
                request = viewer.selected, viewer.channel
                if request not in json_by_request:
                    json_by_request[request] = self._inspect(*request)
                viewer.inspected = now
                viewer.send(json_by_request[request], "inspect")

    def _inspect(self, v: int, channel: str | None) -> str:
        """Return the `inspect` message about node v as JSON."""
        lines, usage = self.reader.node_lines(v), self.meter.of(v)
        return (
            run_messages.inspect(self.run, v, channel, lines, usage, self.meter.budget_of(v))
            .model_copy(update={"sleep": self.meter._sleep()})
            .model_dump_json()
        )


def _reading_and_step(run: Run) -> tuple[RecoveryReading, int]:
    """Return the facts about the recovery whose change makes it necessary to send the `run` message early."""
    reading = reading_of(run)
    return reading, lowest_wrong(run.samples[-1][1] if run.samples and reading["phase"] != "unjudged" else ())


def _progress(run: Run, p: Publication) -> Progress:
    """Return the values of a publication whose change makes it necessary to send the publication again."""
    done = p.expected <= p.delivered.keys()
    return done, is_at_rest(run, p), copies_of(run, p), len(p.delivered), p.duplicates, p.messages
