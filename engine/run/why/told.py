"""Describes a single correction in words, and the steps around it."""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from math import inf, nextafter
from typing import Any, NamedTuple

from engine.commands.command import Command
from engine.core.declare import NONE
from engine.core.errors import PluginError
from engine.core.trace import BY_CHANCE
from engine.documents.wording import capitalised
from engine.run.run import Run
from engine.run.simulation.simulation import Simulation
from engine.run.why.beliefs import Belief, beliefs
from engine.run.why.case import how_lost, withheld_by
from engine.run.why.change_watch import Change, ChangeWatch
from engine.run.why.command_words import CommandWords, moment, span
from engine.run.why.ending import copies_at
from engine.run.why.events import Event
from engine.run.why.references import in_periods
from engine.run.why.replays import (
    Correction,
    Repeated,
    Restored,
    Saved,
    TooLong,
)
from engine.run.why.search import Search
from engine.run.why.types import WhyStep
from engine.run.why.variables import as_text, value_at

WORDING_EVENTS = 600_000
"""The budget of the replays that find out since when and until when the deciding node was wrong."""
AROUND_S = 30.0
"""How far before and after the deciding moment those replays look."""
STEP = 1 / 15
"""They first look back by this fraction of that time, and they look ahead in steps of this fraction."""
LEARNING_EVENTS = 30_000
"""Once the node has replaced its wrong value by another wrong value, they look ahead for about this many events."""
_HOW_LOST = {
    "loss": "was lost on the radio",
    "fading": "was too weak to be received",
    "collision": "collided with another message",
    "busy": "never found the channel free",
    "dead-link": "was sent over a link that did not work",
    "dead-node": "was sent to a node that was off",
    "command": "was dropped by a command",
    "too-long": "was too long for a frame of this radio",
}
NEEDS_NO_EVENT = (*BY_CHANCE, "command", "too-long")
"""These losses are a cause in themselves, whereas a dead link or node is the effect of an event."""


@dataclass
class Told:
    """A correction in words. `clause` follows "because", and `step` is the moment at which things went wrong."""

    correction: Correction
    clause: str
    step: WhyStep
    to: int = NONE
    beliefs: list[Belief] = field(default_factory=list)
    misdirected: int = NONE
    """The index of the hop that the node has sent instead of the right copy."""
    loss: str = ""
    """How the copy was lost, as in `REASONS`."""
    effect: str = ""
    """The clause that follows the event in a headline, if it does not depend on the event."""
    before: list[WhyStep] = field(default_factory=list)
    suspects: list[Command] = field(default_factory=list)
    """The command that the correction leaves out, or that can have caused the loss."""
    is_real: bool = True
    """False for a loss that happens only after other corrections."""
    action: str = ""
    """What the node has done because of its wrong values, as a clause."""


class Period(NamedTuple):
    """Since when and until when a value was wrong, as far as is known, and whether it was right before and afterwards."""

    since: float | None = None
    until: float | None = None
    was_right: Callable[[], bool] = bool
    """This may need a long replay, and only a miss without an event needs the result."""
    has_learnt: bool = False


class Describer:
    """Describes the corrections of one search. `run` has replayed the publication, and `now` is the present."""

    def __init__(self, search: Search, run: Run, now: float) -> None:
        self.search, self.replays, self.case, self.v = search, search.replays, search.case, search.v
        self.run, self.now, self.words = run, now, CommandWords(run, search.case.names)
        self.ids, self.names, self.hops = run.network.ids, search.case.names, search.case.story.hops

    def correction(self, correction: Correction) -> Told:
        """Put a correction into words."""
        if isinstance(correction, Saved):
            return self._told_loss(correction)
        if isinstance(correction, Restored):
            return self._told_state(correction)
        if isinstance(correction, Repeated):
            return self._told_withheld(correction)
        clause, step = self.words.clause(correction.command), self.fault(correction.command)
        if correction.node == NONE:
            correction = replace(
                correction, node=[*self.words.nodes(correction.command), self.case.publisher][0]
            )
        return Told(correction, clause, step, suspects=[correction.command])

    def _told_loss(self, saved: Saved) -> Told:
        """Describe a lost copy. If only a replay with earlier corrections has sent it, that replay supplies the hop."""
        outcome, link = self.search.outcome, (saved.node, saved.to)
        lost = [(hop, hop.outcome) for hop in self.hops if hop.outcome in _HOW_LOST]
        lost += [
            (h, outcome.saved[h.seq, h.to]) for h in outcome.story.hops if (h.seq, h.to) in outcome.saved
        ]
        hop, how = next(((h, how) for h, how in lost if (h.node, h.to) == link), (None, "loss"))
        node, to = (self.names[w] for w in link)
        clause = f"the copy from {node} to {to} {_HOW_LOST[how]}"
        effect = f"{node} still sent the copy to {to}"
        is_real = hop is not None and hop.lost
        other = self.case.collided.get((hop.seq, hop.to), NONE) if hop and is_real else NONE
        if other == saved.to:
            clause = f"{to} was sending when the copy from {node} arrived"
        elif other != NONE:
            clause = f"the frames from {node} and {self.names[other]} collided at {to}"
        if how == "dead-node":
            is_removed = hop is not None and saved.to in self.case.left.removed_at(hop.end or 0.0).nodes
            clause = f"{node} sent the copy to {to}, which {'had been removed' if is_removed else 'was off'}"
        clause += "" if is_real else " in the corrected replay"
        text = how_lost(self.case, hop) if hop and is_real else f"{clause[0].upper()}{clause[1:]}."
        t = self.replays.publication.t if hop is None else hop.end or hop.sent
        suspects = self._fault_of_loss(saved, how, t)
        is_linked = self.case.network is None or (min(link), max(link)) in self.case.network.links
        if how == "dead-link" and not (suspects or is_linked):
            effect += ", which was out of range"
        step = self.step("lost", t, f"The copy to {to} is lost", text, [*link, other], link)
        return Told(
            saved, clause, step, saved.to, loss=how, effect=effect, suspects=suspects, is_real=is_real
        )

    def _told_withheld(self, repeated: Repeated) -> Told:
        """Describe how a node got the publication, and its own reason for not passing it on."""
        node, name, t = repeated.node, self.names[repeated.node], self.case.withheld[repeated.node].t
        clause, decisive = withheld_by(self.case, node)
        onward = self.search.outcome.exit_to(self.v, repeated.holders)
        to = self.v if onward is None else onward.to
        sender = NONE if decisive == NONE else self.hops[decisive].node
        text = f"{name} sent no copy to {self.names[to]}, because {clause}."
        text = text.replace(f", because {name} did not pass it on", "", 1)  # a quoted reason follows at once
        step = self.step("omitted", t, f"{name} does not pass it on", text, [node, to, sender], (node, to))
        before = []
        for hop in copies_at(self.case, node)[:1]:
            link, source = (hop.node, node), self.names[hop.node]
            title, text = f"{name} gets it from {source}", f"{name} received its first copy from {source}."
            before.append(self.step("observed", min(t, hop.end or t), title, text, link[::-1], link))
        return Told(repeated, clause, step, to, effect=clause, before=before)

    def _told_state(self, restored: Restored) -> Told:
        """Describe a node's wrong values, and what the node did because of them."""
        node, name, t = restored.node, self.names[restored.node], restored.t
        wrong, clause = [], f"{name}'s state was wrong"
        if node in self.search.narrowed:
            others = [c for c in self.search.found if c is not restored]
            wrong = beliefs(self.replays.just_before(t, others).simulation, restored, self.names, self.v)
            clause = wrong[0].clause
        onward = next((h for h in self.search.outcome.way_to(self.v) if h.node == node and h.sent >= t), None)
        rejected = next((h for h in self.hops if (h.to, h.end, h.outcome) == (node, t, "filtered")), None)
        link, to, sent = None, NONE, NONE
        if rejected is not None:
            title, link = f"{name} rejects the copy from {self.names[rejected.node]}", (rejected.node, node)
        elif onward is not None:
            link, to = (node, onward.to), onward.to
            sent = next((k for k, h in enumerate(self.hops) if (h.node, h.to) == link and h.sent >= t), NONE)
            title = f"{name} sends no copy to {self.names[to]}"
            if sent != NONE:
                title = f"{name}'s copy to {self.names[to]} is not meant for {self.names[self.v]}"
        else:
            title = f"{name} does not deliver it" if node == self.v else f"{name} acts on the wrong value"
        kind = "omitted" if sent == NONE else "misdirected"
        step = self.step(kind, t, title, f"{title}, because {clause}.", [node, to], link)
        return Told(restored, clause, step, to, wrong, sent, action=title)

    # --- the steps around a wrong value

    def period(self, restored: Restored, belief: Belief) -> Period:
        """Replay the time around the deciding moment, and watch the wrong value."""
        v, t, place = restored.node, restored.t, belief.place

        def read(simulation: Simulation, v: int) -> dict[int, str]:
            """Return the watched value."""
            return {0: as_text(value_at(simulation, v, place))} if v < simulation.sim.n else {}

        def watched(since: float) -> tuple[Run, list[Change]]:
            """Return a replay just before a time, and the list of changes that grows while it advances."""
            run = self.replays.before(max(0.0, since))
            changes = ChangeWatch(run, [v], read).changes[v]
            run.watch("none")
            return run, changes

        @cache
        def earlier() -> list[Change]:
            """Return the changes before `near`."""
            found: list[Change] = []
            self.replays.events_left = WORDING_EVENTS
            with suppress(TooLong, PluginError):
                if near > 0.0:
                    run, found = watched(t - before_s)
                    self.replays.advance(run, nextafter(near, 0.0))
            return found

        def was_right() -> bool:
            """Return whether the value was right before the deciding moment."""
            is_recent = any(c.before == right for c in changes if c.t <= t)
            return is_recent or any(c.before == right for c in earlier())

        right = {0: as_text(restored.source.value(v, place))}
        changes: list[Change] = []
        self.replays.events_left = WORDING_EVENTS
        # The replays begin late enough for half of their budget to reach the deciding moment.
        around_s = in_periods(self.run, AROUND_S)
        before_s = min(around_s, WORDING_EVENTS / 3 / max(1.0, self.run.events_per_s))
        near, end, last_event = t - STEP * before_s, min(self.now, t + around_s), inf
        with suppress(TooLong, PluginError):
            run, changes = watched(near)
            while run.now < end and run.events < last_event:
                most = min(WORDING_EVENTS, last_event - run.events)
                self.replays.advance(run, min(end, run.now + STEP * around_s), int(most))
                if replaced := [c.after for c in changes if c.t > t]:
                    last_event = 0 if right in replaced else min(last_event, run.events + LEARNING_EVENTS)
        before = [c for c in changes if c.t < t or (c.t == t and c.command is not None)] or earlier()
        later = [c for c in changes if c.t > t]
        learnt = next((c for c in later if c.after == right), None)
        until = next((c.t for c in [*filter(None, [learnt]), *later]), None)
        return Period(before[-1].t if before else None, until, was_right, learnt is not None)

    def belief_steps(self, told: Told, period: Period, event: Event | None) -> list[WhyStep]:
        """Return the steps from the moment at which a node's value goes wrong until the node learns better.

        If the value is wrong only because a subscription is still on its way, `told.step` is reworded to say so.
        """
        belief, node = told.beliefs[0], told.correction.node
        name, nodes = self.names[node], [node, belief.about]
        began = max((c.t for c in event.commands), default=0.0) if event else 0.0
        is_unheard = event is not None and event.is_subscription and node != self.v
        steps = [told.step]
        if is_unheard:
            self._blame_young_subscription(told, period, began)
        elif period.since is not None and period.since >= began:
            text = f"From this moment on, {belief.clause}."
            steps.insert(0, self.step("belief", period.since, f"{name} {belief.holds}", text, nodes))
        if period.until is not None:
            learns = f"The subscription reaches {name}" if is_unheard else f"{name} {belief.lesson}"
            change = learns if period.has_learnt else f"{name} replaces the value"
            title = f"{change}, {span(period.until - told.step['t'])} too late"
            steps.append(self.step("learns", period.until, title, f"{title} for this publication.", nodes))
        return steps

    def _blame_young_subscription(self, told: Told, period: Period, subscribed_s: float) -> None:
        """Reword the deciding step: the node has acted before the subscription of `subscribed_s` has reached it."""
        node, step = told.correction.node, told.step
        name, subscriber = self.names[node], self.names[self.v]
        sentences = [f"{subscriber}'s subscription is only {span(step['t'] - subscribed_s)} old."]
        if period.until and period.has_learnt:
            sentences.append(f"It needs {span(period.until - subscribed_s)} to reach {name}.")
        does = "publishes" if node == self.case.publisher else "gets it"
        step["title"] = capitalised(f"{name} {does} before it has heard of {subscriber}")
        step["text"] = capitalised(" ".join([*sentences, f"So {told.action}."]))

    def _fault_of_loss(self, saved: Saved, how: str, t: float) -> list[Command]:
        """Return the latest fault that has broken the link or its receiver, or has made the radio lossy."""
        link, ids, run = {saved.node, saved.to}, self.ids, self.run

        def fits(index: int, command: Command) -> bool:
            """Whether the command can have caused this loss."""
            nodes = set(self.words.nodes(command))
            if how in NEEDS_NO_EVENT:
                is_here = nodes == link if getattr(command, "link", None) else not nodes or bool(nodes & link)
                return (
                    command.changes_loss
                    and is_here
                    and how == ("command" if command.do == "drop-message" else "loss")
                )
            if not (command.outage and command.outage.takes_out):
                return False
            if how == "dead-node":
                return (ids[saved.to],) in self.replays.targets[index]
            # The targets of a partition lack the links that mobile nodes have formed since the start.
            is_anywhere = (
                run.simulation.nodes_meet and command.outage.of == "links" and not command.target_link
            )
            return is_anywhere or (ids[saved.node], ids[saved.to]) in self.replays.targets[index]

        latest = [c for k, c in self.search.commands.items() if c.t <= t and fits(k, c)][-1:]
        return [c for c in latest if c.effect == "fault" and getattr(c, "loss", None) != 0]

    def fault(self, command: Command) -> WhyStep:
        """Return the step of a command."""
        nodes, title = self.words.nodes(command), self.words.clause(command, past=False)
        title = re.sub(
            r"^(the|every|everybody|a(?= (group|burst|storm|fault|loss|made-up)))\b",
            lambda m: m[0].title(),
            title,
        )
        link = (nodes[0], nodes[1]) if getattr(command, "link", None) else None
        text = f"At {moment(command.t)}, {self.words.clause(command)}."
        return self.step("fault", command.t, title, text, nodes, link)

    def step(self, kind: Any, t: float, title: str, text: str, nodes: Any, link: Any = None) -> WhyStep:
        """Return a step, with ids in place of the nodes and of the two ends of the link."""
        return {
            "kind": kind,
            "t": t,
            "title": capitalised(title),
            "text": capitalised(text),
            "nodes": [self.ids[w] for w in dict.fromkeys(nodes) if w != NONE],
            "link": link and [self.ids[w] for w in link],
        }
