"""Turns the result of the search for corrections into a sentence, and into the steps from the fault to the miss."""

from contextlib import suppress
from dataclasses import dataclass, field, replace

from engine.core.declare import NONE
from engine.documents.wording import all_called, capitalised, enumerated
from engine.run.code.words import BRIEF_LETTERS
from engine.run.run import Run
from engine.run.why.beliefs import Belief
from engine.run.why.case import Case, Reason, how_lost
from engine.run.why.command_words import NAMED_NODES, span
from engine.run.why.ending import Ending, copies_at, ending
from engine.run.why.events import NAMED_EVENTS, Event, Events
from engine.run.why.replays import (
    Correction,
    LeftOut,
    Repeated,
    Replays,
    Restored,
    Saved,
    TooLong,
)
from engine.run.why.search import Search
from engine.run.why.told import NEEDS_NO_EVENT, Describer, Period, Told
from engine.run.why.types import WhyBelief, WhyCause, WhyCorrection, WhyStep

MOST_EVENTS = 1_500_000
"""The budget of all replays that search for one subscriber's cause."""
EVENT_EVENTS = 600_000
"""The budget of the replays that look for the event behind the corrections."""
HEADLINE_FACTS = 2
"""If more values were observed at the last node, only its step has them."""


@dataclass
class Cause:
    """Why a subscriber lacks a publication: as JSON data, as the reason in its row, and as the corrections to replay."""

    plain: WhyCause
    reason: Reason
    corrections: list[Correction] = field(default_factory=list)
    event: Event | None = None


def cause(replays: Replays, run: Run, case: Case, v: int, observed: Reason, now: float) -> Cause:
    """Search for the cause of subscriber v's miss. `run` has replayed the publication, and `now` is the present."""
    search = Search(replays, case, run, v)
    teller = _Teller(search, run, observed, now)
    if v in case.waiting:
        return teller.unconfirmed("The delivery is still pending, so there is no cause to confirm.")
    search.run()
    if search.found:
        # A corrected replay takes the publication further, where later commands may have stopped it too.
        search.commands |= {k: c for k, c in replays.commands.items() if c.t <= now}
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


def _undone(change: LeftOut) -> str:
    """Return a clause that says what a replay does with a command."""
    if change.earlier_t is None:
        return f"the command at {round(change.command.t, 3):.10g} s is left out"
    return f"the subscription is made {span(change.command.t - change.earlier_t)} earlier"


def _without(event: Event) -> str:
    """Return a clause that says which replays have confirmed an event."""
    if event.condition:
        return "the radio loses no message between the subscription and the publication"
    if event.is_subscription or (event.hindered and len(event.changes) == 1):
        clause = _undone(event.changes[0])
    else:
        clause = (
            f"the {'event is' if len(event.changes) == 1 else f'{len(event.changes)} events are'} left out"
        )
    is_either = len(event.hindered) == len(event.changes) == 1 and not event.hinders_subscription
    return f"{clause}, or if {_undone(event.hindered[0])}" if is_either else clause


class _Teller:
    """Words the result of one search."""

    def __init__(self, search: Search, run: Run, observed: Reason, now: float) -> None:
        self.search, self.replays, self.case, self.v = search, search.replays, search.case, search.v
        self.run, self.observed = run, observed
        self.ids, self.names, self.hops = run.network.ids, search.case.names, search.case.story.hops
        self.describe = Describer(search, run, now)
        self.events = Events(search, run, self.describe.words)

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
            if end and end.reason and end.node == self.case.publisher:
                sentence, text = f"{name} missed the publication: {end.reason}.", f"{text} {end.text}".strip()
            elif end:
                begin = f"{sentence} It" if event else f"{name} missed the publication, which"
                sentence, text = f"{begin} got as far as {self._place(end)}.", f"{text} {end.text}".strip()
        step = self.describe.step("observed", t, observed.title.rstrip("."), text, [node, self.v])
        steps = sorted([*self._event_steps(event), step], key=lambda step: step["t"])
        return Cause(self._plain(sentence, note, node, step, steps), observed, event=event)

    def confirmed(self) -> Cause:
        """Report the event, the corrections, and the steps that lead to the deciding correction."""
        told = sorted(map(self.describe.correction, self.search.found), key=lambda x: x.step["t"])
        # The answer without a subscriber has already named a departure or a loss. Otherwise the first correction decides.
        first = next((x for x in told if self._was_observed(x.correction)), told[0])
        correction, belief, period = first.correction, None, Period()
        if isinstance(correction, Restored) and first.beliefs:
            period = self.describe.period(correction, first.beliefs[0])
            belief = self._belief(first.beliefs[0], period.since, period.until)
        self.replays.events_left = EVENT_EVENTS
        event = self._event(first, told, period)
        steps = self.describe.belief_steps(first, period, event) if belief else [*first.before, first.step]
        first.step["text"] += self._others(first, told)
        also = self._also(first, event)
        names = [self.run.network.names[w] for w in sorted([self.v, *also])]
        who = all_called(names)
        who = who if who == enumerated(names) else who[0].upper() + who[1:]  # a name keeps its case
        sentence = f"{who} missed the publication {self._headline(first, told, event)}."
        sentence += self._add_ending(told, steps)
        earlier = [step for step in self._event_steps(event) if step not in steps]
        steps = sorted([*earlier, *steps], key=lambda step: step["t"])
        plain = self._plain(sentence, self._note(first, told, event), correction.node, first.step, steps)
        plain["confirmed"], plain["belief"], plain["also"] = True, belief, [self.ids[w] for w in also]
        plain["corrections"] = [self._correction(x, belief if x is first else None) for x in told]
        return Cause(plain, self._reason(first, plain), [x.correction for x in told], event)

    # --- the event and the headline

    def _event(self, first: Told, told: list[Told], period: Period) -> Event | None:
        """Return the event that has led to the deciding correction, if there is one."""
        correction, events, until = first.correction, self.events, told[-1].step["t"]
        if isinstance(correction, LeftOut):
            changes = [x.correction for x in told if isinstance(x.correction, LeftOut)]
            if len(changes) == len(told):
                left_out = Event(changes, is_cause=True)
                return events.with_faults(changes) if left_out.is_subscription else left_out
        if first.loss in NEEDS_NO_EVENT:
            return events.suspected(first.suspects)
        is_tested = False
        with suppress(TooLong):
            suspects = [command for x in told for command in x.suspects]
            if event := events.cause(until, suspects, by_chance=isinstance(correction, Repeated)):
                return event
            is_tested = not events.has_newcomer
        if isinstance(correction, Repeated):
            return None
        if not isinstance(correction, Restored):
            return events.suspected(first.suspects) or events.movement()
        # If the publication is also missed without the recent commands, something else explains more.
        condition = events.movement() or events.start_or_losses(was_right=period.was_right())
        return (condition if is_tested else None) or events.latest(until) or condition

    def _headline(self, first: Told, told: list[Told], event: Event | None) -> str:
        """Return the words after "missed the publication": the event with its age, and its effect at the deciding node."""
        losses = [x for x in told if x is not first and x.loss in NEEDS_NO_EVENT]
        is_lossy_event = event is not None and any(c.changes_loss for c in event.commands)
        copies, verb = ("copy", "was") if len(losses) == 1 else ("copies", "were")
        other = "other " if isinstance(first.correction, Saved) else ""
        copies = (
            f"{len(losses)} {other}{copies}" if len(losses) > 1 else f"{'another' if other else 'a'} {copies}"
        )
        more = f"{copies} of the publication {verb if all(x.is_real for x in losses) else 'would have been'}"
        more = f". In addition, {more} lost" if losses and not is_lossy_event else ""
        if event is None:
            return f"because {first.clause}{more}"
        if first.loss in NEEDS_NO_EVENT:
            is_named = first.loss == "command"  # the clause says so
            return f"because {first.clause}{'' if is_named else f', {self.events.headline(event)}'}{more}"
        effect = first.effect
        if event.hinders_subscription and not isinstance(first.correction, Saved):
            effect = self.events.subscription(event)
        elif isinstance(first.correction, Restored) and not event.is_subscription:
            effect = f"{self.names[first.correction.node]} {event.effect}"
        return self.events.headline(event) + (effect and f", and {effect}") + more

    def _also(self, first: Told, event: Event | None) -> list[int]:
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
        commands = [x for c in event.commands[-NAMED_EVENTS:] for x in (c, self.events.repair_of(c)) if x]
        steps = list(map(self.describe.fault, commands))
        if condition := event.condition:
            steps.append(self.describe.step("fault", condition.t, condition.title, condition.text, []))
        return steps

    def _note(self, first: Told, told: list[Told], event: Event | None) -> str:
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
        if event and event.is_cause and (event.hindered or not isinstance(first.correction, LeftOut)):
            note += f" The publication also arrives if {_without(event)}."
        elif event and not event.is_cause and first.loss not in NEEDS_NO_EVENT:
            note += " The headline says “after”, because no replay has confirmed that event itself."
        if self.search.is_too_long:
            note += " Fewer corrections may suffice, but further replays take too long in this network."
        return capitalised(note)

    def _others(self, first: Told, told: list[Told]) -> str:
        """Return the sentences of the deciding step about other lost copies, and about other nodes with wrong values."""
        text = self._other_losses(first.correction) if isinstance(first.correction, Saved) else ""
        stale = [x for x in told if x is not first and isinstance(x.correction, Restored)]
        if stale[1:]:
            names = all_called(
                [self.run.network.names[w] for w in sorted({x.correction.node for x in stale})]
            )
            text += f" Wrong values at {names} also kept the publication from {self.names[self.v]}."
        elif stale and self._is_same_link(first, stale[0]):
            text += f" For the same reason, {stale[0].clause}."
        elif stale:
            text += f" A second obstacle on the route to {self.names[self.v]} was that {stale[0].clause}."
        if isinstance(first.correction, Restored) and (lost := [hop for hop in self.hops if hop.lost]):
            copies = "A copy was" if len(lost) == 1 else f"{len(lost)} copies were"
            text += f" {copies} also lost: {how_lost(self.case, lost[0])}"
        return text

    def _is_same_link(self, lost: Told, stale: Told) -> bool:
        """Whether all faults are suspects of a lost copy, and one end of that link has also given up the other end."""
        faults = [c for c in self.search.commands.values() if c.effect == "fault" and c.t <= lost.step["t"]]
        if not (isinstance(lost.correction, Saved) and stale.beliefs and faults and faults == lost.suspects):
            return False
        belief = stale.beliefs[0]
        return belief.lacks_neighbour and {stale.correction.node, belief.about} == {
            lost.correction.node,
            lost.to,
        }

    def _add_ending(self, told: list[Told], steps: list[WhyStep]) -> str:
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
        steps.append(self.describe.step("observed", t, title, text, [end.node, self.v]))
        if end.node == other.to and not end.facts:
            return f" {got}, but did not pass it on towards {self.names[self.v]}."
        return f" {got}, but the publication ended at {self._place(end)}."

    def _place(self, end: Ending) -> str:
        """Return the name of the last node, with what was observed there if that is brief enough for a headline."""
        if end.reason:
            return f"{self.names[end.node]} ({end.reason})"
        facts = ", ".join(end.facts) if len(end.facts) <= HEADLINE_FACTS else ""
        return self.names[end.node] + (f" ({facts})" if 0 < len(facts) <= BRIEF_LETTERS else "")

    def _change(self, told: Told) -> str:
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

    def _reason(self, told: Told, plain: WhyCause) -> Reason:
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

    # --- JSON data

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
            "tiles": list(belief.tiles or (belief.label, belief.believed, belief.truth)),
            "believed_positions": list(belief.believed_positions),
            "true_positions": list(belief.true_positions),
            "since": since,
            "until": until,
        }

    def _correction(self, told: Told, first: WhyBelief | None) -> WhyCorrection:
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
