"""Sends the messages and state frames about one run to its viewers, and encodes them only once for all viewers.

The state of a run is the same for everybody. Messages in flight depend on the kinds that a viewer asked for, so they
are encoded once for each choice, of which there are few. The first frame that a viewer gets is complete, and so is the
first after it lagged. Such a frame has the state and the messages still in flight; earlier events are in the history.

While a moment of the past is shown, the history stays that of the present, and nothing is added to it.
"""

from dataclasses import replace
from typing import Any

from pydantic import BaseModel

from backend.catalogue.protocols import Protocol
from backend.catalogue.run_problems import Stop, details, stop_of
from backend.live.playback.state_machine import Playback, State
from backend.live.streaming.branches_message import branches_message
from backend.live.streaming.description_stream import DescriptionStream
from backend.live.streaming.inspector import Inspector
from backend.live.streaming.log_stream import LogStream
from backend.live.streaming.node_roles import listed_nodes, special_nodes, waiting_nodes, workload_nodes
from backend.live.streaming.omitted import OmittedValues
from backend.live.streaming.preview_limits import previewers
from backend.live.streaming.publication_stream import PublicationStream
from backend.live.streaming.radio_meter import RadioMeter
from backend.live.streaming.route_stream import RouteStream
from backend.live.streaming.run_status import flooded, hunt, outlook_of, recovery
from backend.live.streaming.state_frames import EVERY_LOSS, Frames, Shown
from backend.live.streaming.trace_reader import TraceBatch, TraceReader
from backend.live.streaming.viewer import Viewer
from backend.live.streaming.warning_cache import WarningCache
from backend.live.timeline.branches import Branches
from backend.live.timeline.history import Curves, effect_of, history, thinned
from backend.live.timeline.session_start import ExpectedDigest
from backend.live.wire.connection import VERSION, Close
from backend.live.wire.status import RunState, Travel
from backend.live.wire.timeline import By, Document, EventMessage, History
from backend.live.wire.welcome import Welcome
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.registry import describe
from engine.run import views
from engine.run.interactive.hunt import hunt_of
from engine.run.measure.layer_timers import layer_steps
from engine.run.measure.link_losses import link_losses
from engine.run.measure.link_measurement import is_measuring, measured_at, required_quality
from engine.run.measure.outlook import outlook
from engine.run.measure.recovery_reading import RecoveryReading, reading_of
from engine.run.routes.facts import Earlier
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import mistake_of
from engine.run.simulation.step_log import lowest_wrong

RUN_STATE_S = 0.25
EPISODE_S = 0.1
"""The least time between two `run` messages that are sent early because the recovery or its misses have changed."""
MAX_EVENTS, REPLAYED_EVENTS = 200, 5
"""The latest commands that a frame announces, and that a frame of a replay announces. A replay ends with `history`."""
MAX_SAMPLES = 500
TRACE_ALL = 500
"""Up to this number of nodes, every message is traced, so that a node's last messages are there when it is selected."""


class Broadcast:
    """The viewers of one track, and what they have been sent. The owner gave all commands from index `first_command` on.

    `main`: the broadcast of the session's main track, which knows what concerns the whole session. None means this is it.
    `earlier` lets the stream of routes replay an unsubscription that it has missed.
    """

    def __init__(
        self,
        run: Run,
        playback: Playback,
        branches: Branches,
        first_command: int,
        expected: ExpectedDigest | None,
        main: Broadcast | None = None,
        earlier: Earlier | None = None,
    ) -> None:
        self._earlier = earlier
        self.main: Broadcast = main or self
        self.goal: float | None = None  # the session's time, while only this track is replayed towards it
        self.viewers: list[Viewer] = []
        self.playback, self.branches = playback, branches
        self.first_command, self.expected = first_command, expected
        self.frames = Frames()
        self.jumps = 0
        self.saved = True
        self._known_events = len(run.scenario.events)  # in the viewers' copies of the scenario
        self._omitted = OmittedValues(run)
        self.replace_run(run)

    def replace_run(self, run: Run) -> None:
        """Continue the current branch with another run, and cut the branch's history curves and log at that run's time.

        Call `resync` once the run has reached the moment to be shown.
        """
        self.present, self._present_descriptions = run, DescriptionStream(run)
        self._present_routes = RouteStream(run, self._earlier)
        branch = self.branches.current
        branch.curves = (
            branch.curves.until(run.now) if run.now else Curves()
        )  # a run at time 0 takes its first sample again
        self._log = LogStream(run, self.branches)
        self.show_run(run)

    def show_run(self, run: Run) -> None:
        """Stream this run to the viewers from now on, and reset all that was cached about the previously shown run.

        The run is either the session's latest state (`present`), or a replay at an earlier time.
        """
        self.run = run
        self.reader = TraceReader(run)
        self._descriptions = self._present_descriptions if run is self.present else DescriptionStream(run)
        self._routes = self._present_routes if run is self.present else RouteStream(run, self._earlier)
        self.meter = RadioMeter(run)
        self._inspector = Inspector(run, self.reader, self.meter)
        self.frames.replace_run(run, self.present)
        self._run_state_due = self._reading_due = 0.0
        self._emitted: tuple[float, int] | None = None  # the run's time and events at the latest frame
        self._outlook = outlook(run).state  # at the latest command
        self._warnings = WarningCache(run, self.meter)
        self._publications = PublicationStream(run, self.send)
        self._reading = self._urgent_facts()  # at the latest throttled `run` message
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
        self._send_automatic()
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
                automatic=self._omitted.automatic,
                defaults=self._omitted.defaults(),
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
                branches=branches_message(self.branches, self.present),
                publications=self._publications.latest(),
                expected_digest=None if self.expected is None else self.expected.digest,
                **about,
            )
        )
        self.trace()
        self._descriptions.emit()
        viewer.send_frame(self.frames.for_newcomers(), full=True)
        self.emit_routes(only=viewer)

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
            viewer.send(self._inspector.message(viewer.selected, channel), "inspect")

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

    def send(
        self,
        message: BaseModel,
        key: str | None = None,
        *,
        role: str | None = None,
        but: Viewer | None = None,
    ) -> None:
        """Queue a message for the viewers with this role (None means all), except the viewer `but`.

        The message replaces an unsent message with the same `key`.
        """
        text = message.model_dump_json()
        for viewer in self.viewers:
            if role in (None, viewer.role) and viewer is not but:
                viewer.send(text, key)

    def run_state(self) -> RunState:
        """Return the `run` message with the current status of the run: its time, playback state, counters and warnings.

        Values that concern the whole session, such as the undo count, come from the main track's broadcast (`main`).
        """
        run, playback, main = self.run, self.playback, self.main
        losses = link_losses(run)
        travel = run.travel if run.protocol.has_far_messages else {}
        # A session may continue beyond the scenario's duration, and then reaches events that were scheduled too late.
        horizon_s = max(run.scenario.duration_s, self.present.now, playback.goal or 0.0, self.goal or 0.0)
        stop, warnings = self._stop(), self._warnings.current(horizon_s)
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
            transmissions=sum(run.transmissions.values()),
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
            recovery=recovery(run, self.present),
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
            hunt=hunt(self.present),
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

    def _history(self) -> History:
        """Return the `history` message of the present run, with a complete event log."""
        self._log.complete()
        return history(self.present, self.branches.current.curves, self.branches.current.log)

    def catch_up(self, viewer: Viewer) -> None:
        """Send the history and a complete frame to a viewer that lagged. Post this when its queue has drained."""
        if viewer not in self.viewers:
            return
        viewer.send(self._history(), "history")
        if viewer.wants_full:  # otherwise a jump or a regular frame has come first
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
            self.send(self._history(), "history")
        for viewer in self.viewers:
            viewer.deferred.waiting.clear()
        self._descriptions.emit(again=True)
        # The keys replace what an earlier jump has left unsent, as when the owner drags the time line.
        for k, publication in enumerate(self._publications.latest()):
            self.send(publication, f"after a jump {k}")
        for viewer in self.viewers:
            viewer.wants_full = True
            # A lagging viewer gets its complete frame when its queue has drained.
            if not viewer.lagging:
                viewer.send_frame(self.frames.for_newcomers(), full=True)
        self._publications.mark_sent()
        self.meter.emit(self.viewers, now, at_once=True)
        self._inspector.emit(self.viewers, now, at_once=True)
        self._routes.forget()
        self.emit_routes()

    def send_document(self, common: int) -> None:
        """Send the current scenario's events after the first `common`, which viewers already have, and the branches."""
        events = [
            event.model_dump(mode="json", by_alias=True, exclude_none=True)
            for event in self.present.scenario.events[common:]
        ]
        self.send(Document(common=common, events=events))
        self._known_events = len(self.present.scenario.events)
        self._send_automatic()
        self.send_branches()

    def _send_automatic(self) -> None:
        if news := self._omitted.news(self.present):
            self.send(news)

    def send_branches(self) -> None:
        """Send the list of branches to every viewer, after a branch was added, deleted or renamed."""
        self.send(branches_message(self.branches, self.present), "branches")

    # --- what is new

    def emit(self, now: float, at_once: bool = False) -> None:
        """Send every viewer a state frame and the messages about all that happened since the last frame.

        `now` is the wall time. `at_once` also sends the throttled messages, as is needed after a command or a step.
        """
        batch, self._emitted = self._read(), (self.run.now, self.run.events)
        known_events, self._known_events = self._known_events, len(self.present.scenario.events)
        # Without viewers nothing is sent, so only discard the cached values, which are out of date.
        if not self.viewers:
            self.frames.forget()
            self.meter.forget()
            self._publications.mark_sent()
            return
        self._send_automatic()
        # While the past is shown, commands and log lines are not sent, because they are already in the history.
        if self.looks_back:
            if self.replaying:
                self.send(self.run_state())  # first, or viewers would take this frame for the present
            self._frames(batch)
            self._publications.emit(batch, now, at_once)
        elif self.replaying:
            self._events(batch, REPLAYED_EVENTS, known_events)
            # A full-speed replay shows no messages or deliveries, and only a limited number of samples.
            batch = replace(batch, traffic=[], deliveries=[], samples=thinned(batch.samples, MAX_SAMPLES))
            self._frames(batch)
            self._publications.mark_sent()
        else:
            self._events(batch, MAX_EVENTS, known_events)
            self._frames(batch)
            self._publications.emit(batch, now, at_once)
            self._log.emit(self.viewers, self.reader, batch)
        # The web UI takes the state of the recovery from the `run` message, so that must not lag behind the frames.
        if now >= self._reading_due and self._urgent_facts() != self._reading:
            self._run_state_due, self._reading_due = now, now + EPISODE_S
        if at_once:
            self.meter.forget()  # the `run` message has its warning
        if at_once or now >= self._run_state_due:
            state = self.run_state()
            self._reading = self._urgent_facts()
            self.send(state, "run")
            self._run_state_due = now + RUN_STATE_S
        self.meter.emit(self.viewers, now, at_once)
        self._inspector.emit(self.viewers, now, at_once)
        self.emit_routes(None if at_once else now)

    def _urgent_facts(self) -> tuple[RecoveryReading, int, int]:
        """Return the facts about the recovery whose change makes it necessary to send the `run` message early."""
        reading, samples = reading_of(self.run), self.run.samples
        step = lowest_wrong(samples[-1][1] if samples and reading["phase"] != "unjudged" else ())
        return reading, step, self._publications.updates_with_misses

    def emit_routes(self, now: float | None = None, *, only: Viewer | None = None) -> None:
        """Send viewers their `routes` message if it has changed. With the wall time `now`, it is throttled."""
        if not self.replaying:
            current_hunt = hunt_of(self.present)
            is_hidden = current_hunt is not None and current_hunt.state == "open"
            self._routes.emit(now, is_hidden=is_hidden, only=only)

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

    def _events(self, batch: TraceBatch, most: int, known_events: int) -> None:
        """Send viewers an `event` message for the `most` latest commands in the batch, with the command's source.

        Viewers always get the commands that they must append to the scenario's `known_events`. A viewer that lags skips
        the other commands, because `history` replaces what they tell.
        If the commands changed whether the protocol promises to recover (the outlook), the run's status is sent first.
        """
        if batch.commands and (state := outlook(self.run).state) != self._outlook:
            self._outlook = state
            self.send(self.run_state())
        # A client also learns from the owner's latest command that the run has been changed.
        owners_latest = next((k for k in reversed(batch.commands) if k >= self.first_command), None)
        earlier = [k for k in batch.commands[:-most] if k >= known_events or k == owners_latest]
        for index in earlier + batch.commands[-most:]:
            # A negative index marks a generated command. Its `event_index` is that of the scenario's event that
            # generated it, or None for a command of the workload.
            event_index, command = self.run.event(index)
            source: By = "workload" if event_index is None else "event"
            if index >= 0:
                command = self.run.scenario.events[index]  # as written, even if it has become a note
                source = "owner" if index >= self.first_command else "scenario"
            event = command.model_dump(mode="json", by_alias=True, exclude_none=True)
            named = self.run.named_command(index)
            text = EventMessage(
                index=event_index,
                event=event,
                by=source,
                named=None if named == event else named,
                effect=effect_of(self.run, index),
            ).model_dump_json()
            for viewer in self.viewers:
                if index >= known_events or index == owners_latest:
                    viewer.send(text)
                else:
                    viewer.send_skippable(text)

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
