"""Turns the result of the search for corrections into a sentence, and into the steps from the fault to the miss."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from engine.commands.command import Command
from engine.core.declare import NONE
from engine.core.errors import PluginError
from engine.run._simulation.simulation import Simulation
from engine.run.code.words import BRIEF_LETTERS
from engine.run.run import Run
from engine.run.why._beliefs import Belief, beliefs
from engine.run.why._command_words import NAMED_NODES, CommandWords, listed, span
from engine.run.why._ending import Ending, copies_at, ending
from engine.run.why._events import NAMED_EVENTS, Event, Events
from engine.run.why._replays import (
    BY_CHANCE,
    Correction,
    LeftOut,
    Repeated,
    Replays,
    Restored,
    Saved,
    TooLong,
)
from engine.run.why._search import Search
from engine.run.why._types import WhyBelief, WhyCause, WhyCorrection, WhyStep
from engine.run.why._variables import as_text, value_at
from engine.run.why.case import Case, Reason, how_lost, withheld_by
from engine.run.why.change_watch import ChangeWatch
from engine.run.why.node_names import capitalised

MOST_EVENTS = 1_500_000
"""The budget of all replays that search for one subscriber's cause."""
WORDING_EVENTS = 600_000
"""The budget of the replays that find out since when and until when the deciding node was wrong."""
EVENT_EVENTS = 600_000
"""The budget of the replays that look for the event behind the corrections."""
AROUND_S = 30.0
"""How far before and after the deciding moment those replays look."""
HEADLINE_FACTS = 2
"""If more values were observed at the last node, only its step has them."""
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
_NEEDS_NO_EVENT = (*BY_CHANCE, "command", "too-long")
"""These losses are a cause in themselves, whereas a dead link or node is the effect of an event."""


@dataclass
class Cause:
    """Why a subscriber lacks a publication: as JSON data, as the reason in its row, and as the corrections to replay."""

    plain: WhyCause
    reason: Reason
    corrections: list[Correction] = field(default_factory=list)
    event: Event | None = None


@dataclass
class _Told:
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


class _Period(NamedTuple):
    """Since when and until when a value was wrong, as far as is known, and whether it was right before and afterwards."""

    since: float | None = None
    until: float | None = None
    was_right: bool = False
    has_learnt: bool = False


def cause(replays: Replays, run: Run, case: Case, v: int, observed: Reason, now: float) -> Cause:
    """Search for the cause of subscriber v's miss. `run` has replayed the publication, and `now` is the present."""
    search = Search(replays, case, run, v)
    teller = _Teller(search, run, observed, now)
    if v in case.waiting:
        return teller.unconfirmed("The delivery is still pending, so there is no cause to confirm.")
    search.run()
    if search.found:
        # The replays for the words repeat parts of a replay that has succeeded.
        replays.events_left = MOST_EVENTS
        return teller.confirmed()
    if search.arrives_later:
        return teller.unconfirmed("In a replay, the publication still arrives later.")
    if search.is_too_long:
        return teller.unconfirmed("The replays that could confirm a cause take too long in this network.")
    if not replays.can_copy_nodes:
        return teller.unconfirmed(
            "The nodes of this class cannot be copied, so no replay can correct their state."
        )
    return teller.unconfirmed(
        "The replays with corrections do not deliver it either, so the protocol's own rules may have stopped it."
    )


def _moment(t: float) -> str:
    """Return a time as the clock of the web UI shows it, which never rounds up."""
    return f"{round(t * 1000) // 100 / 10:.1f} s"


def _undone(change: LeftOut) -> str:
    """Return a clause that says what a replay does with a command."""
    if change.earlier_t is None:
        return f"the command at {_moment(change.command.t)} is left out"
    return f"the subscription is made {span(change.command.t - change.earlier_t)} earlier"


class _Teller:
    """Words the result of one search."""

    def __init__(self, search: Search, run: Run, observed: Reason, now: float) -> None:
        self.search, self.replays, self.case, self.v = search, search.replays, search.case, search.v
        self.run, self.observed, self.now = run, observed, now
        self.ids, self.names, self.hops = run.network.ids, search.case.names, search.case.story.hops
        self.words = CommandWords(run, self.names)
        self.events = Events(search, run, self.words)

    def unconfirmed(self, note: str) -> Cause:
        """Report only what was observed, and why no cause is confirmed."""
        observed, name = self.observed, self.names[self.v]
        end = ending(self.case, self.run.simulation, self.v, self.search.route)
        node, t = self.case.publisher, self.replays.publication.t
        sentence = f"{name} missed the publication, and no cause is confirmed."
        text = observed.text
        if end:
            node, t = end.node, max(t, end.t)
            if observed.hop == NONE and node != self.case.publisher:  # the row's route leads to the last node
                observed = replace(observed, hop=self.hops.index(copies_at(self.case, node)[0]))
        elif copies := copies_at(self.case, self.v):
            node, t = self.v, copies[0].end or t
        event = None
        if self.v in self.case.waiting:
            sentence = f"{name} has not received the publication yet."
        else:
            event = None if end and end.reason else self.events.latest(t) or self.events.movement()
            if event:
                sentence = f"{name} missed the publication {self.events.headline(event)}."
            if end:
                begin = f"{sentence} It" if event else f"{name} missed the publication, which"
                sentence, text = f"{begin} got as far as {self._place(end)}.", f"{text} {end.text}".strip()
        step = self._step("observed", t, observed.title.rstrip("."), text, [node, self.v])
        steps = sorted([*self._event_steps(event), step], key=lambda step: step["t"])
        return Cause(self._plain(sentence, note, node, step, steps), observed, event=event)

    def confirmed(self) -> Cause:
        """Report the event, the corrections, and the steps that lead to the deciding correction."""
        told = sorted(map(self._told, self.search.found), key=lambda x: x.step["t"])
        # The answer without a subscriber has already named a departure or a loss. Otherwise the first correction decides.
        first = next((x for x in told if self._was_observed(x.correction)), told[0])
        correction, belief, period = first.correction, None, _Period()
        if isinstance(correction, Restored) and first.beliefs:
            period = self._period(correction, first.beliefs[0])
            belief = self._belief(first.beliefs[0], period.since, period.until)
        self.replays.events_left = EVENT_EVENTS
        event = self._event(first, told, was_right=period.was_right)
        steps = self._belief_steps(first, period, event) if belief else [*first.before, first.step]
        first.step["text"] += self._others(first, told)
        also = self._also(first, event)
        who = listed([self.names[w] for w in sorted([self.v, *also])])
        sentence = f"{who} missed the publication {self._headline(first, told, event)}."
        sentence += self._add_ending(told, steps)
        earlier = [step for step in self._event_steps(event) if step not in steps]
        steps = sorted([*earlier, *steps], key=lambda step: step["t"])
        plain = self._plain(sentence, self._note(first, told, event), correction.node, first.step, steps)
        plain["confirmed"], plain["belief"], plain["also"] = True, belief, [self.ids[w] for w in also]
        plain["corrections"] = [self._correction(x, belief if x is first else None) for x in told]
        return Cause(plain, self._reason(first, plain), [x.correction for x in told], event)

    # --- the event and the headline

    def _event(self, first: _Told, told: list[_Told], *, was_right: bool) -> Event | None:
        """Return the event that has led to the deciding correction, if there is one."""
        correction, events, until = first.correction, self.events, told[-1].step["t"]
        if isinstance(correction, LeftOut):
            changes = [x.correction for x in told if isinstance(x.correction, LeftOut)]
            if len(changes) == len(told):
                return Event(changes, is_cause=True)
        if first.loss in _NEEDS_NO_EVENT:
            return events.suspected(first.suspects)
        is_tested = False
        with suppress(TooLong):
            if event := events.cause(until, [command for x in told for command in x.suspects]):
                return event
            is_tested = True
        if isinstance(correction, Repeated):
            return None
        if not isinstance(correction, Restored):
            return events.suspected(first.suspects) or events.movement()
        # If the publication is also missed without the recent commands, something else explains more.
        condition = events.movement() or events.start_or_losses(was_right=was_right)
        return (condition if is_tested else None) or events.latest(until) or condition

    def _headline(self, first: _Told, told: list[_Told], event: Event | None) -> str:
        """Return the words after "missed the publication": the event with its age, and its effect at the deciding node."""
        losses = sum(x.loss in _NEEDS_NO_EVENT for x in told if x is not first)
        more = "another copy was" if losses == 1 else f"{losses} other copies were"
        more = f". On the way, {more} lost too" if losses else ""
        if event is None:
            return f"because {first.clause}{more}"
        if first.loss in _NEEDS_NO_EVENT:
            is_named = first.loss == "command"  # the clause says so
            return f"because {first.clause}{'' if is_named else f', {self.events.headline(event)}'}{more}"
        effect = first.effect
        if isinstance(first.correction, Restored) and not event.is_subscription:
            effect = f"{self.names[first.correction.node]} {event.effect}"
        return self.events.headline(event) + (effect and f", and {effect}") + more

    def _also(self, first: _Told, event: Event | None) -> list[int]:
        """Return the few other subscribers from which the deciding node has withheld the publication."""
        if not isinstance(first.correction, Repeated) or event or len(self.search.found) > 1:
            return []
        behind = [w for w, node in self.case.withheld_from.items() if node == first.correction.node]
        others = sorted(set(behind) - {self.v}) if len(behind) <= NAMED_NODES else []
        with suppress(TooLong):
            if others:
                delivered = self.replays.replay([first.correction], others).story.delivered
                return [w for w in others if w in delivered]
        return []

    def _event_steps(self, event: Event | None) -> list[WhyStep]:
        """Return the steps of an event, and of the repairs that have followed it."""
        if event is None:
            return []
        if event.condition:
            return [self._step("fault", event.condition.t, event.condition.title, event.condition.text, [])]
        commands = [x for c in event.commands[-NAMED_EVENTS:] for x in (c, self.events.repair_of(c)) if x]
        return list(map(self._fault, commands))

    def _note(self, first: _Told, told: list[_Told], event: Event | None) -> str:
        """Return the sentences that say how the cause was confirmed."""
        change = f"these {len(told)} corrections are made" if len(told) > 1 else self._change(first)
        note = f"{self.names[self.v]} receives the publication in a replay in which {change}, and nothing else is changed."
        for source in dict.fromkeys(c.source for c in self.search.found if isinstance(c, Restored)):
            origin = (
                f"{source.ahead_s:.0f} s later, if nothing else happens"
                if source.ahead_s
                else "without faults"
            )
            note += f" The corrected values are those of the run {origin}."
        if event and event.is_cause and not isinstance(first.correction, LeftOut):
            note += (
                f" The publication also arrives if {listed(list(map(_undone, event.changes[:NAMED_NODES])))}"
            )
            note += "." if len(event.changes) <= NAMED_NODES else f", among {len(event.changes)} commands."
        elif event and not event.is_cause and first.loss not in _NEEDS_NO_EVENT:
            note += " The headline says “after”, because no replay has confirmed that event itself."
        if self.search.is_too_long:
            note += " Fewer corrections may suffice, but further replays take too long in this network."
        return capitalised(note)

    def _others(self, first: _Told, told: list[_Told]) -> str:
        """Return the sentences of the deciding step about other lost copies, and about other nodes with wrong values."""
        text = self._other_losses(first.correction) if isinstance(first.correction, Saved) else ""
        stale = [
            self.names[x.correction.node]
            for x in told
            if x is not first and isinstance(x.correction, Restored)
        ]
        if stale:
            text += capitalised(f". {listed(stale)} had wrong values too.")[1:]
        return text

    def _add_ending(self, told: list[_Told], steps: list[WhyStep]) -> str:
        """If a lost copy's receiver got another copy, append the step at which the publication ended; return a sentence."""
        lost = (x.correction for x in told if isinstance(x.correction, Saved))
        other = next((hop for saved in lost for hop in copies_at(self.case, saved.to)), None)
        if other is None:
            return ""
        got = capitalised(f"{self.names[other.to]} got another copy")
        route = [hop.node for hop in self.search.outcome.way_to(self.v)]
        end = ending(self.case, self.run.simulation, self.v, [*route, self.v])
        if end is None:
            return f" {got}, but {self.names[self.v]} did not deliver the publication."
        text = f"{got} from {self.names[other.node]}. {end.text}"
        t, title = max(end.t, steps[-1]["t"]), f"It ends at {self.names[end.node]}"
        steps.append(self._step("observed", t, title, text, [end.node, self.v]))
        if end.node == other.to and not end.facts:
            return f" {got}, but did not pass it on towards {self.names[self.v]}."
        return f" {got}, but the publication ended at {self._place(end)}."

    def _place(self, end: Ending) -> str:
        """Return the name of the last node, with what was observed there if that is brief enough for a headline."""
        if end.reason:
            return f"{self.names[end.node]} ({end.reason})"
        facts = ", ".join(end.facts) if len(end.facts) <= HEADLINE_FACTS else ""
        return self.names[end.node] + (f" ({facts})" if 0 < len(facts) <= BRIEF_LETTERS else "")

    def _change(self, told: _Told) -> str:
        """Return a clause that says what a correction changes in the replay."""
        correction, name = told.correction, self.names[told.correction.node]
        if isinstance(correction, Saved):
            return f"the copy from {name} to {self.names[correction.to]} arrives"
        if isinstance(correction, LeftOut):
            return _undone(correction)
        if isinstance(correction, Repeated):
            return f"{name} passes it on, like any node behind it that gives the same reason"
        labels = {belief.label for belief in told.beliefs}
        what = f"value of “{labels.pop()}”" if len(labels) == 1 else "state"
        return f"{name}'s {what} is corrected"

    def _other_losses(self, saved: Saved) -> str:
        """Return sentences that count the publication's other lost copies, and describe a copy to the subscriber."""
        lost = [hop for hop in self.hops if hop.lost]
        others = [hop for hop in lost if (hop.node, hop.to) != (saved.node, saved.to)]
        if not others:
            return ""
        count = f" In all, {len(lost)} copies did not arrive." if len(lost) > 1 else ""
        direct = [capitalised(how_lost(self.case, hop)) for hop in others if hop.to == self.v]
        return count + "".join(f" {text.replace(' sent it ', ' also sent it ', 1)}" for text in direct[:1])

    def _was_observed(self, correction: Correction) -> bool:
        """Whether the observed reason names what this correction undoes."""
        if isinstance(correction, Saved):
            return self.observed.kind == "lost" and self.observed.nodes == (correction.node, correction.to)
        if isinstance(correction, Repeated):
            return self.observed.kind == "withheld"
        return isinstance(correction, LeftOut) and self.observed.kind in ("off", "unsubscribed", "holder-off")

    def _reason(self, told: _Told, plain: WhyCause) -> Reason:
        """Return the subscriber's row, whose route ends with the lost or misdirected hop, or at the deciding node."""
        correction, node = told.correction, told.correction.node
        if self._was_observed(correction):
            return self.observed
        ended = [(k, hop) for k, hop in enumerate(self.hops) if (hop.end or 0.0) <= plain["t"]]
        if isinstance(correction, Saved):
            kind, ends = "lost", [k for k, hop in ended if (hop.node, hop.to) == (node, told.to) and hop.lost]
        else:
            kind = "belief" if isinstance(correction, Restored) else "fault"
            ends = [k for k, hop in ended if hop.to == node]
            ends += [told.misdirected] if told.misdirected != NONE else []
        nodes = tuple(w for w in (node, told.to) if w != NONE)
        return Reason(kind, plain["sentence"], plain["note"], nodes, ends[-1] if ends else NONE)

    # --- single corrections

    def _told(self, correction: Correction) -> _Told:
        """Put a correction into words."""
        if isinstance(correction, Saved):
            return self._told_loss(correction)
        if isinstance(correction, Restored):
            return self._told_state(correction)
        if isinstance(correction, Repeated):
            return self._told_withheld(correction)
        clause, step = self.words.clause(correction.command), self._fault(correction.command)
        if correction.node == NONE:
            correction = replace(
                correction, node=[*self.words.nodes(correction.command), self.case.publisher][0]
            )
        return _Told(correction, clause, step, suspects=[correction.command])

    def _told_loss(self, saved: Saved) -> _Told:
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
        text = how_lost(self.case, hop) if hop and is_real else f"{clause[0].upper()}{clause[1:]}."
        t = self.replays.publication.t if hop is None else hop.end or hop.sent
        suspects = self._fault_of_loss(saved, how, t)
        if how == "dead-link" and not suspects:
            effect += ", which was out of range"
        step = self._step("lost", t, f"The copy to {to} is lost", text, [*link, other], link)
        return _Told(saved, clause, step, saved.to, loss=how, effect=effect, suspects=suspects)

    def _told_withheld(self, repeated: Repeated) -> _Told:
        """Describe how a node got the publication, and its own reason for not passing it on."""
        node, name, t = repeated.node, self.names[repeated.node], self.case.withheld[repeated.node].t
        clause, decisive = withheld_by(self.case, node)
        onward = self.search.outcome.exit_to(self.v, repeated.holders)
        to = self.v if onward is None else onward.to
        sender = NONE if decisive == NONE else self.hops[decisive].node
        text = f"{name} sent no copy to {self.names[to]}, because {clause}."
        step = self._step("omitted", t, f"{name} does not pass it on", text, [node, to, sender], (node, to))
        before = []
        for hop in copies_at(self.case, node)[:1]:
            link, source = (hop.node, node), self.names[hop.node]
            title, text = f"{name} gets it from {source}", f"{name} received its first copy from {source}."
            before.append(self._step("observed", min(t, hop.end or t), title, text, link[::-1], link))
        return _Told(repeated, clause, step, to, effect=clause, before=before)

    def _told_state(self, restored: Restored) -> _Told:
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
        step = self._step(kind, t, title, f"{title}, because {clause}.", [node, to], link)
        return _Told(restored, clause, step, to, wrong, sent)

    # --- the steps around a wrong value

    def _period(self, restored: Restored, belief: Belief) -> _Period:
        """Replay the time around the deciding moment, and watch the wrong value."""
        v, t, place = restored.node, restored.t, belief.place

        def read(simulation: Simulation, v: int) -> dict[int, str]:
            """Return the watched value."""
            return {0: as_text(value_at(simulation, v, place))} if v < simulation.sim.n else {}

        changes = []
        self.replays.events_left = WORDING_EVENTS
        # The replay begins late enough for half of its budget to reach the deciding moment.
        before_s = min(AROUND_S, WORDING_EVENTS / 3 / max(1.0, self.run.events_per_s))
        with suppress(TooLong, PluginError):
            run = self.replays.before(max(0.0, t - before_s))
            changes = ChangeWatch(run, [v], read).changes[v]
            run.watch("none")
            self.replays.advance(run, min(self.now, t + AROUND_S))
        since = max((c.t for c in changes if c.t < t or (c.t == t and c.command is not None)), default=None)
        right = {0: as_text(restored.source.value(v, place))}
        later = [c for c in changes if c.t > t]
        learnt = next((c for c in later if c.after == right), None)
        until = next((c.t for c in [*filter(None, [learnt]), *later]), None)
        return _Period(since, until, any(c.before == right for c in changes if c.t <= t), learnt is not None)

    def _belief_steps(self, told: _Told, period: _Period, event: Event | None) -> list[WhyStep]:
        """Return the steps from the moment at which a node's value goes wrong until the node learns better."""
        belief, node, name, t = (
            told.beliefs[0],
            told.correction.node,
            self.names[told.correction.node],
            told.step["t"],
        )
        subscriber, steps = self.names[self.v], []
        began = max((c.t for c in event.commands), default=0.0) if event else 0.0
        lesson = f"{name} {belief.lesson if period.has_learnt else 'replaces the value'}"
        if event and event.is_subscription and node != self.v:
            does = "publishes" if node == self.case.publisher else "gets it"
            needs = (
                f" It needs {span(period.until - began)} to reach {name}."
                if period.until and period.has_learnt
                else ""
            )
            text = (
                f"{subscriber}'s subscription is only {span(t - began)} old.{needs} So {told.step['title']}."
            )
            told.step["title"] = capitalised(f"{name} {does} before it has heard of {subscriber}")
            told.step["text"] = capitalised(re.sub(r"So Node ", "So node ", text))
            lesson = f"The subscription reaches {name}" if period.has_learnt else lesson
        elif period.since is not None and period.since >= began:
            title = f"{name} believes {belief.believed}".replace(f"believes {name} ", "believes it ")
            title = f"{name} stores a wrong value" if ":" in belief.believed else title
            text = f"From this moment on, {belief.clause}."
            steps.append(self._step("belief", period.since, title, text, [node, belief.about]))
        steps.append(told.step)
        if period.until is not None:
            title = f"{lesson}, {span(period.until - t)} too late"
            text = f"{title} for this publication."
            steps.append(self._step("learns", period.until, title, text, [node, belief.about]))
        return steps

    def _fault_of_loss(self, saved: Saved, how: str, t: float) -> list[Command]:
        """Return the latest fault that has broken the link or its receiver, or has made the radio lossy."""
        link = {saved.node, saved.to}

        def fits(command: Command) -> bool:
            """Whether the command can have caused this loss."""
            nodes = set(self.words.nodes(command))
            if how in _NEEDS_NO_EVENT:
                is_here = nodes == link if getattr(command, "link", None) else not nodes or bool(nodes & link)
                return (
                    command.changes_loss and is_here and (command.do == "drop-message") == (how == "command")
                )
            if how == "dead-node":
                return command.do in ("fail-node", "remove-node") and saved.to in nodes
            return command.do == "partition" or (command.do in ("fail-link", "remove-link") and nodes == link)

        return [c for c in self.search.commands.values() if c.t <= t and fits(c)][-1:]

    def _fault(self, command: Command) -> WhyStep:
        """Return the step of a command."""
        nodes, title = self.words.nodes(command), self.words.clause(command, past=False)
        title = re.sub(
            r"^(the|every|everybody|a(?= (group|burst|storm|fault|loss|made-up)))\b",
            lambda m: m[0].title(),
            title,
        )
        link = (nodes[0], nodes[1]) if getattr(command, "link", None) else None
        text = f"At {_moment(command.t)}, {self.words.clause(command)}."
        return self._step("fault", command.t, title, text, nodes, link)

    # --- JSON data

    def _step(self, kind: Any, t: float, title: str, text: str, nodes: Any, link: Any = None) -> WhyStep:
        """Return a step, with ids in place of the nodes and of the two ends of the link."""
        return {
            "kind": kind,
            "t": t,
            "title": capitalised(title),
            "text": capitalised(text),
            "nodes": [self.ids[w] for w in dict.fromkeys(nodes) if w != NONE],
            "link": link and [self.ids[w] for w in link],
        }

    def _plain(
        self, sentence: str, note: str, node: int, deciding: WhyStep, steps: list[WhyStep]
    ) -> WhyCause:
        """Return a cause that is not confirmed."""
        return {
            "subscriber": self.ids[self.v],
            "sentence": capitalised(sentence),
            "also": [],
            "confirmed": False,
            "note": note,
            "node": self.ids[node],
            "t": deciding["t"],
            "link": deciding["link"],
            "belief": None,
            "steps": steps,
            "deciding_step": steps.index(deciding),
            "corrections": [],
        }

    def _belief(self, belief: Belief, since: float | None = None, until: float | None = None) -> WhyBelief:
        return {
            "layer": next(x.name for x in self.run.protocol.layers if x.key == belief.place.layer),
            "variable": belief.place.name,
            "label": belief.label,
            "about": None if belief.about == NONE else self.ids[belief.about],
            "believed": belief.believed,
            "truth": belief.truth,
            "believed_positions": list(belief.believed_positions),
            "true_positions": list(belief.true_positions),
            "since": since,
            "until": until,
        }

    def _correction(self, told: _Told, first: WhyBelief | None) -> WhyCorrection:
        """Return a correction. `first` replaces its first belief."""
        correction, wrong = told.correction, list(map(self._belief, told.beliefs))
        is_state = isinstance(correction, Restored)
        return {
            "kind": "state" if is_state else "command" if isinstance(correction, LeftOut) else "message",
            "t": told.step["t"],
            "node": self.ids[correction.node],
            "to": None if told.to == NONE else self.ids[told.to],
            "text": capitalised(f"{told.clause}.") if is_state else told.step["text"],
            "beliefs": [first, *wrong[1:]] if first else wrong,
        }
