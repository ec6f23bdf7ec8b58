"""Decides whether a moment can be previewed, and turns the simulated copies of a run into the answer to `preview`.

Above 100 nodes, previews try only one publisher, and a watcher's previews need a paused run. Above 250 nodes, the owner's
previews also need a paused run, and above 500 nodes there are none. For these limits, a run also has at least one node for
every 10 links, and for every 200 recorded commands, transmissions and receptions.

The copy stops after 30,000 events or 60 s. After 30,000 events, there is no preview if a reachable subscriber
is still waiting. A watcher may use 5 % of a processor on average, and all watchers of a session together 15 %; further
requests get the reason `busy`. Watchers get no preview until the presenter's lesson step has run.
"""

from dataclasses import dataclass, field

from backend.live.streaming.preview_limits import SMALL, previewers
from backend.live.streaming.state_frames import positions_in
from backend.live.timeline.snapshots import scenario_so_far
from backend.live.tracks.track import Track
from backend.live.wire.base import MAX_SENDS
from backend.live.wire.previews import (
    NoPreview,
    NoPreviewReason,
    Previewed,
    PreviewedLink,
    PreviewedMove,
    PreviewHop,
    PreviewMove,
    PreviewOutcome,
)
from backend.live.wire.publications import Delivered
from engine.core.declare import NONE
from engine.core.errors import PluginError, ProtocolBug, ScenarioError
from engine.core.trace import FILTERED, REASONS
from engine.run.interactive.hunt import hunt_of
from engine.run.interactive.move_preview import effect_of_move
from engine.run.interactive.preview import Document, Trial, copy_size
from engine.run.measure.delivery_states import is_travelling, subscriber_groups
from engine.run.measure.outlook import has_lost
from engine.run.records.untraced import why_untraced
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped
from engine.scenario.scenario import Scenario, load_event

SENTENCES: dict[NoPreviewReason, str] = {
    "too-large": "There is no preview, because it would take too long.",
    "playing": "Pause to see a preview of a run of this size.",
    "testbed": "There is no preview, because real processes cannot be copied.",
    "hidden-fault": "There is no preview while a fault is hidden.",
    "question": "There is no preview while a question is open.",
    "unsaved": "There is no preview, because the state of these nodes cannot be copied.",
    "error": "There is no preview, because the run would stop with an error",
    "refused": "There is no preview",
    "busy": "There is no preview just now, because the server is busy.",
}
FIELDS = {
    "move-node": ("move", {"node": "move.node", "x": "move.x", "y": "move.y"}),
    "fail-node": ("fail", {"node": "fail[0]"}),
    "fail-link": ("fail", {"link": "fail"}),
    "publish": ("publishes", {"node": "node", "channel": "channel", "content": "content"}),
}
"""For each command of a preview: the request's field that stands for the whole command, and for each of its fields."""


def _sentence(reason: NoPreviewReason, detail: str) -> str:
    return SENTENCES[reason] + (f": {detail.rstrip('.')}." if detail else "")


class Withheld(Exception):
    """Raised if there is no preview. `detail` completes the sentence of the reason."""

    def __init__(self, reason: NoPreviewReason, detail: str = "") -> None:
        super().__init__(reason)
        message = _sentence(reason, detail)
        self.none = NoPreview(reason=reason, message=message, brief=message)

    def answer(self, t: float) -> Previewed:
        """Return the answer for the moment t, without its `ref`."""
        return Previewed(ref=0, t=t, outcomes=[], by_chance=False, none=self.none)


class Refused(Withheld):
    """Raised if the request is impossible. The path of `error` is a field of the request."""

    def __init__(self, error: ScenarioError) -> None:
        super().__init__("refused", str(error))
        self.none.brief = _sentence("refused", error.problem)

    @classmethod
    def of(cls, command: Document, error: ScenarioError) -> Refused:
        """Translate the error of one of the preview's commands into the fields of the request."""
        whole, fields = FIELDS[command["do"]]
        inner = error.path.removeprefix("event.")
        name = inner.partition(".")[0].partition("[")[0]
        path = fields[name] + inner.removeprefix(name) if name in fields else whole
        return cls(ScenarioError(path, error.value, error.allowed, error.problem))


def check_hidden_fault(run: Run, since_s: float = 0.0) -> None:
    """Raise Withheld if a fault that was hidden at `since_s` or later has not been found yet."""
    if (hunt := hunt_of(run)) is not None and hunt.state == "open" and hunt.plant.t >= since_s:
        raise Withheld("hidden-fault")


def check_track(track: Track) -> None:
    """Raise Withheld if the track allows no preview at all, not even of a moved node's links."""
    if track.run.simulation.is_real:
        raise Withheld("testbed")
    check_hidden_fault(track.broadcast.main.present)


def check_copy(track: Track, role: str) -> None:
    """Raise Withheld if the moment that the track shows cannot be simulated for a viewer with this role."""
    run = track.run
    if has_stopped(run):
        raise Withheld("error", "a rule has already raised it")
    if previewers(run, playing=track.shared.playback.playing) not in ("all", role):
        raise Withheld("playing" if previewers(run, playing=False) == "all" else "too-large")


@dataclass(frozen=True, eq=False)
class Moment:
    """A snapshot of the moment that a track shows, and the answers that were computed from it, by request."""

    key: tuple[object, ...]
    t: float
    is_large: bool
    scenario: Scenario
    snapshot: bytes
    answers: dict[str, Previewed] = field(default_factory=dict)

    @staticmethod
    def key_of(track: Track) -> tuple[object, ...]:
        """Return a value that changes whenever the track shows another state."""
        return track.broadcast.jumps, track.run.now, track.run.progress, track.run.digest

    @classmethod
    def of(cls, track: Track) -> Moment:
        """Take the snapshot. Call this in the session's task. Raises Withheld."""
        run, key = track.run, cls.key_of(track)
        try:
            snapshot = run.kept()
        except ProtocolBug, PluginError:  # a node's object may hold anything
            raise Withheld("unsaved") from None
        # A command in the past starts a branch without the later commands, and so does its preview.
        scenario = scenario_so_far(run, track.shared.first_command)
        return cls(key, run.now, copy_size(run) > SMALL, scenario, snapshot)


def move_commands(move: PreviewMove | None) -> list[Document]:
    """Return the command for this move, or no command."""
    return [] if move is None else [{"do": "move-node", **move.model_dump()}]


def moved(run: Run, move: PreviewMove) -> PreviewedMove | None:
    """Return the links and partitions after the move, or None if they are unknown. Raises Withheld."""
    (command,) = move_commands(move)
    try:
        load_event({**command, "t": run.now}).check_network(run.schedule.registry, "event")
    except ScenarioError as error:
        raise Refused.of(command, error) from None
    if move.node not in run.network:
        raise Refused(
            ScenarioError("move.node", move.node, "a node that exists now", "this node has not joined yet")
        )
    if (effect := effect_of_move(run, run.network.index(move.node), move.x, move.y)) is None:
        return None
    links = [
        PreviewedLink(node=w, dbm=s.dbm if s else None, margin_db=s.margin_db if s else None)
        for w, s in effect.after.items()
    ]
    return PreviewedMove(
        links=links,
        before=effect.before,
        partitions=effect.partitions,
        joined=effect.joined,
        split=effect.split,
    )


def answer(t: float, trials: list[Trial]) -> Previewed:
    """Return the answer for these finished trials of the moment t, without its `ref`. Raises Withheld."""
    for trial in trials:
        check_hidden_fault(trial.run, t)  # the scenario may hide a fault while the publication travels
        if trial.is_cut_short:
            raise Withheld("too-large")
    ranked = sorted(((_outcome(trial), trial) for trial in trials), key=lambda pair: _rank(pair[0]))
    outcome, worst = ranked[0]
    hops = _hops(worst)
    outcome.hops, outcome.left_out = hops[:MAX_SENDS], max(0, len(hops) - MAX_SENDS)
    outcome.air, outcome.intervals = worst.air(), worst.intervals()
    outcomes = [outcome for outcome, _ in ranked]
    return Previewed(ref=0, t=t, outcomes=outcomes, by_chance=has_lost(worst.run, []), none=None)


def _rank(outcome: PreviewOutcome) -> tuple[int, int]:
    """Sort first the outcomes that reach the fewest of their subscribers, and then those with the most misses."""
    unreached = [group for group in outcome.subscribers if group.state != "arrived"]
    misses = sum(len(group.ids) for group in unreached if group.state == "missed")
    return -sum(len(group.ids) for group in unreached), -misses


def _outcome(trial: Trial) -> PreviewOutcome:
    """Return what has become of the trial's publication, without the hops."""
    run, p = trial.run, trial.publication
    ids, groups = run.network.ids, subscriber_groups(run, p)
    arrived = {node for group in groups if group.state == "arrived" for node in group.ids}
    return PreviewOutcome(
        node=ids[p.node],
        channel=run.channels[p.channel],
        subscribers=groups,
        delivered={
            ids[v]: Delivered(t=t, hops=hops) for v, (t, hops) in p.delivered.items() if ids[v] in arrived
        },
        is_by_subscriber=p.is_by_subscriber,
        transmissions=None if why_untraced(run.protocol, [p]) else p.transmissions,
        finished=not is_travelling(run, p),
        hops=[],
        left_out=0,
    )


def _hops(trial: Trial) -> list[PreviewHop]:
    """Return the hops of the trial's publication in the order of sending, without the receivers that it was not for."""
    story, on_route = trial.story()
    messages = trial.run.protocol.messages
    kinds = {m.type: k for k, m in enumerate(messages)}
    hops = []
    for index, hop in sorted(enumerate(story.hops), key=lambda pair: pair[1].seq):
        if hop.to != NONE and hop.outcome != REASONS[FILTERED]:
            kind = kinds[type(hop.message)]
            from_pos, to_pos = positions_in(hop.message, messages[kind].is_far)
            hops.append(
                PreviewHop(
                    t=hop.sent,
                    sender=hop.node,
                    receiver=hop.to,
                    from_pos=from_pos,
                    to_pos=to_pos,
                    kind=kind,
                    lost=hop.outcome if hop.lost else "",
                    on_route=index in on_route,
                )
            )
    return hops
