"""Turns the result of the search for corrections into a sentence, and into the steps from the fault to the miss."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from engine.commands.command import ANY, Command
from engine.core.declare import NONE
from engine.core.errors import PluginError
from engine.run._simulation.simulation import Simulation
from engine.run.code.words import BRIEF_LETTERS
from engine.run.run import Run
from engine.run.why._beliefs import Belief, beliefs
from engine.run.why._ending import Ending, copies_at, ending
from engine.run.why._replays import BY_CHANCE, Correction, LeftOut, Replays, Restored, Saved, TooLong
from engine.run.why._search import Search
from engine.run.why._types import WhyBelief, WhyCause, WhyCorrection, WhyStep
from engine.run.why._variables import as_text, value_at
from engine.run.why.case import Case, Reason, how_lost
from engine.run.why.change_watch import ChangeWatch
from engine.run.why.node_names import capitalised
from engine.run.why.story import Hop

MOST_EVENTS = 1_500_000
"""The budget of all replays that search for one subscriber's cause."""
WORDING_EVENTS = 600_000
"""The budget of the replays that find out since when and until when the deciding node was wrong."""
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


@dataclass
class Cause:
    """Why a subscriber lacks a publication: as JSON data, as the reason in its row, and as the corrections to replay."""

    plain: WhyCause
    reason: Reason
    corrections: list[Correction] = field(default_factory=list)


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


def cause(replays: Replays, run: Run, case: Case, v: int, observed: Reason, now: float) -> Cause:
    """Search for the cause of subscriber v's miss. `run` has replayed the publication, and `now` is the present."""
    commands = {k: run._executed(k) for k in run.applied}
    search = Search(replays, case, commands, v)
    teller = _Teller(search, run, observed, now)
    if v in case.waiting:
        return teller.unconfirmed("The delivery is still pending, so there is no cause to confirm.")
    search.run()
    if search.found:
        replays.events_left = (
            MOST_EVENTS  # the replays for the words repeat parts of a replay that has succeeded
        )
        return teller.confirmed()
    if search.arrives_later:
        return teller.unconfirmed("In a replay, the publication still arrives later.")
    if search.is_too_long:
        return teller.unconfirmed("The replays that could confirm a cause take too long in this network.")
    if not replays.can_copy_nodes:
        return teller.unconfirmed(
            "The nodes of this class cannot be copied, so no replay can correct their state."
        )
    return teller.unconfirmed("Ringcast found no lost message or fault that explains this.")


def _moment(t: float) -> str:
    """Return a time as the clock of the web UI shows it, which never rounds up."""
    return f"{round(t * 1000) // 100 / 10:.1f} s"


class _Teller:
    """Words the result of one search."""

    def __init__(self, search: Search, run: Run, observed: Reason, now: float) -> None:
        self.search, self.replays, self.case, self.v = search, search.replays, search.case, search.v
        self.run, self.observed, self.now = run, observed, now
        self.ids, self.names, self.hops = run.network.ids, search.case.names, search.case.story.hops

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
        if self.v in self.case.waiting:
            sentence = f"{name} has not received the publication yet."
        elif end:
            sentence = f"{name} missed the publication, which got as far as {self._place(end)}."
            text = f"{text} {end.text}".strip()
        step = self._step("observed", t, observed.title.rstrip("."), text, [node, self.v])
        return Cause(self._plain(sentence, note, node, step, [step]), observed)

    def confirmed(self) -> Cause:
        """Report the corrections, and the steps that lead to the deciding correction."""
        told = sorted(map(self._told, self.search.found), key=lambda x: x.step["t"])
        # The answer without a subscriber has already named a departure or a loss. Otherwise the first correction decides.
        first = next((x for x in told if self._was_observed(x.correction)), told[0])
        correction, name, node = first.correction, self.names[self.v], first.correction.node
        steps, belief = [first.step], None
        if isinstance(correction, Restored) and first.beliefs:
            since, until, has_learnt = self._period(correction, first.beliefs[0])
            belief = self._belief(first.beliefs[0], since, until)
            steps = self._belief_steps(correction, first, since, until, has_learnt=has_learnt)
        elif isinstance(correction, Saved):
            steps[0] = first.step | {"text": first.step["text"] + self._other_losses(correction)}
            steps[:0] = self._fault_of_loss(correction, first.step["t"])
        deciding = steps[-1] if isinstance(correction, Saved) else first.step
        more = len(told) - 1
        sentence = f"{name} missed the publication because {first.clause}"
        others = f"{more} more things" if more > 1 else "one more thing"
        sentence += f", and {others} went wrong." if more else "."
        sentence += self._add_ending(told, steps)
        change = f"these {len(told)} things are corrected" if more else self._change(first)
        note = f"{name} receives the publication in a replay in which {change}, and nothing else is changed."
        for source in dict.fromkeys(c.source for c in self.search.found if isinstance(c, Restored)):
            origin = (
                f"{source.ahead_s:.0f} s later, if nothing else happens"
                if source.ahead_s
                else "without faults"
            )
            note += f" The corrected values are those of the run {origin}."
        if self.search.is_too_long:
            note += " Fewer corrections may suffice, but further replays take too long in this network."
        plain = self._plain(sentence, capitalised(note), node, deciding, steps)
        plain["confirmed"], plain["belief"] = True, belief
        plain["corrections"] = [self._correction(x, belief if x is first else None) for x in told]
        return Cause(plain, self._reason(first, plain), [x.correction for x in told])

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
        return f" {got}, but the publication ended at {self._place(end)}."

    def _place(self, end: Ending) -> str:
        """Return the name of the last node, with what was observed there if that is brief enough for a headline."""
        facts = ", ".join(end.facts) if len(end.facts) <= HEADLINE_FACTS else ""
        return self.names[end.node] + (f" ({facts})" if 0 < len(facts) <= BRIEF_LETTERS else "")

    def _change(self, told: _Told) -> str:
        """Return a clause that says what a correction changes in the replay."""
        correction, name = told.correction, self.names[told.correction.node]
        if isinstance(correction, Saved):
            return f"the copy from {name} to {self.names[correction.to]} arrives"
        if isinstance(correction, LeftOut):
            return f"the command at {_moment(correction.command.t)} is left out"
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
        clause, step = self._worded(correction.command), self._fault(correction.command)
        if correction.command.t >= self.replays.publication.t:
            clause += " while it was on its way"
        if correction.node == NONE:
            correction = replace(
                correction, node=[*self._nodes_of(correction.command), self.case.publisher][0]
            )
        return _Told(correction, clause, step)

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
        if how == "dead-node":
            is_removed = hop is not None and saved.to in self.case.left.removed_at(hop.end or 0.0).nodes
            clause = f"{node} sent the copy to {to}, which {'had been removed' if is_removed else 'was off'}"
        text = how_lost(self.case, hop) if hop and hop.lost else f"{clause[0].upper()}{clause[1:]}."
        t = self.replays.publication.t if hop is None else hop.end or hop.sent
        return _Told(
            saved, clause, self._step("lost", t, f"The copy to {to} is lost", text, link, link), saved.to
        )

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

    def _period(self, restored: Restored, belief: Belief) -> tuple[float | None, float | None, bool]:
        """Return since when and until when the node was wrong, as far as is known, and whether it then became right."""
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
        return since, next((c.t for c in [*filter(None, [learnt]), *later]), None), learnt is not None

    def _belief_steps(
        self, restored: Restored, told: _Told, since: float | None, until: float | None, *, has_learnt: bool
    ) -> list[WhyStep]:
        """Return the steps from the latest fault to the moment at which the node learns better."""
        belief, node, name = told.beliefs[0], restored.node, self.names[restored.node]
        faults = [c for c in self.search.commands.values() if self._may_mislead(c, restored.t)]
        # A value that was wrong from `since` on goes back to a fault before that time, if there is such a fault.
        faults = [c for c in faults if since is not None and c.t <= since] or faults
        own = [c for c in faults if c.corrupts and node in self._nodes_of(c) and c.t == since]
        steps = [self._fault(c) for c in own[-1:] or [c for c in faults[-2:] if c.t == faults[-1].t]]
        if since is not None and all(step["t"] <= since for step in steps):
            text = f"From this moment on, {belief.clause}."
            title = f"{name} believes {belief.believed}".replace(f"believes {name} ", "believes it ")
            title = f"{name} stores a wrong value" if ":" in belief.believed else title
            steps.append(self._step("belief", since, title, text, [node, belief.about]))
        steps.append(told.step)
        if until is not None:
            title = f"{name} {belief.lesson if has_learnt else 'replaces the value'}"
            text = f"{title}, {until - restored.t:.1f} s too late for this publication."
            steps.append(self._step("learns", until, title, text, [node, belief.about]))
        return steps

    def _may_mislead(self, command: Command, t: float) -> bool:
        """Whether a command shortly before time t has changed the network, or is the subscriber's recent request."""
        if command.service:
            return (
                command.disturbs
                and self._nodes_of(command) == [self.v]
                and t - AROUND_S / 3 <= command.t <= t
            )
        return command.disturbs and t - 2 * AROUND_S <= command.t <= t

    def _fault_of_loss(self, saved: Saved, t: float) -> list[WhyStep]:
        """Return the step of the latest fault that has broken the link or its receiver, or has made the radio lossy."""
        link = {saved.node, saved.to}
        hop: Hop | None = next(
            (h for h in self.hops if (h.node, h.to, h.end) == (saved.node, saved.to, t)), None
        )

        def fits(command: Command) -> bool:
            """Whether the command can have caused this loss."""
            nodes = set(self._nodes_of(command))
            if hop is None or hop.outcome in (*BY_CHANCE, "command"):
                is_here = nodes == link if getattr(command, "link", None) else not nodes or bool(nodes & link)
                return command.changes_loss and is_here and hop is not None
            if hop.outcome == "dead-node":
                return command.do in ("fail-node", "remove-node") and saved.to in nodes
            return command.do == "partition" or (command.do in ("fail-link", "remove-link") and nodes == link)

        return [self._fault(c) for c in self.search.commands.values() if c.t <= t and fits(c)][-1:]

    # --- commands

    def _nodes_of(self, command: Command) -> list[int]:
        """Return the nodes that a command names."""
        named = [getattr(command, key, None) for key in ("link", "nodes", "node", "id", "from_", "to")]
        ids = [x for value in named for x in (value if isinstance(value, tuple | list) else [value])]
        return [self.ids.index(x) for x in ids if x in self.ids]

    def _worded(self, command: Command, *, past: bool = True) -> str:
        """Return a clause such as "the link e–c failed", from the wording that the command declares."""

        def value(key: str) -> str:
            """Return a field of the command in words, or "" if it has no value."""
            x: Any = getattr(command, "from_" if key == "from" else key, None)
            if x is None or (key, x) in (("layer", ANY), ("nth", 1)):
                return ""
            if key == "link":
                return "the link " + "–".join(self.run.network.names[w] for w in self._nodes_of(command)[:2])
            if key in ("node", "nodes", "id", "from", "to"):
                ids = x if isinstance(x, tuple) else (x,)
                names = [self.names[self.ids.index(w)] if w in self.ids else "every node" for w in ids]
                return names[0] if len(names) == 1 else f"a group of {len(names)} nodes"
            if key in ("loss", "share"):
                return f"{100 * x:g} %"
            return f"{x:g} s" if key.endswith("_s") else str(x)

        def optional(part: re.Match[str]) -> str:
            """Keep a part in brackets if all its fields have values."""
            return part[1] if all(map(value, re.findall(r"\{(\w+)\}", part[1]))) else ""

        wording = command.wording
        text = re.sub(
            r"\[(.*?)\]", optional, f"{wording.subject} {wording.past if past else wording.present}"
        )
        return re.sub(r"\{(\w+)\}", lambda field: value(field[1]), text)

    def _fault(self, command: Command) -> WhyStep:
        """Return the step of a command."""
        nodes, title = self._nodes_of(command), self._worded(command, past=False)
        title = re.sub(
            r"^(the|every|everybody|a(?= (group|burst|storm|fault|loss|made-up)))\b",
            lambda m: m[0].title(),
            title,
        )
        link = (nodes[0], nodes[1]) if getattr(command, "link", None) else None
        text = f"At {_moment(command.t)}, {self._worded(command)}."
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
            "kind": "state" if is_state else "message" if isinstance(correction, Saved) else "command",
            "t": told.step["t"],
            "node": self.ids[correction.node],
            "to": None if told.to == NONE else self.ids[told.to],
            "text": capitalised(f"{told.clause}.") if is_state else told.step["text"],
            "beliefs": [first, *wrong[1:]] if first else wrong,
        }
