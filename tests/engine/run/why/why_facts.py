"""Parses the Why? sentences about missed deliveries, and verifies each against an event-by-event replay of the run."""

import re
from collections.abc import Callable
from math import nextafter
from typing import Any

from engine.core.declare import NONE
from engine.core.trace import AIRBORNE, COMMAND, DROP, REASONS, RECV, SEND, Record
from engine.run.run import Run
from engine.run.why.answer import Answer
from engine.run.why.case import LOST, Reason
from engine.run.why.origin import Start

SENTENCES = {
    "unsubscribed": r"(?P<v>.+) unsubscribed\. That was (?P<s>[\d.]+) s after the publication\.",
    "holder-off": r"(?P<a>.+) was (?P<did>switched off|removed) while it held the copy for (?P<v>.+)\. "
    r"The copy waited there for a route\. That was (?P<s>[\d.]+) s after the publication\.",
    "off": r"(?P<v>.+) was (?P<did>switched off|removed)\. That was (?P<s>[\d.]+) s after the publication\.",
    "not-delivered": r"(?P<v>.+) received it but did not deliver it\. The message from (?P<a>.+) arrived, "
    r"but the protocol did not pass it to the application\.",
    "lost": r"The message (to|for) (?P<v>.+) was lost( on its way)?\. (?P<a>.+) sent it to (?P<b>.+?)\. (?P<how>.+)",
    "on-its-way": r"It has not reached (?P<v>.+) yet\. "
    r"(Messages are still on their way|(?P<held>A node) may still send it on)\.",
    "kept": r"It is kept for (?P<v>.+?)\. A node stores it until there is a route to .+\.",
    "passed-through": r"No copy for (?P<v>.+) came\. All messages that came there were for others\.",
    "relayed": r"(?P<v>.+) only passed it on\. ",
    "not-reached": r"It did not reach (?P<v>.+?)\. ",
    "not-sent": r"Nobody sent it to (?P<v>.+?)\. ",
}


class Facts:
    """Verifies a Why? answer against a replay of its publication with a full trace.

    `start` returns a new run at or before a given time.
    """

    def __init__(self, answer: Answer, start: Start) -> None:
        self.start, self.answer, self.p = start, answer, answer.publication
        run = start(nextafter(self.p.t, 0.0))
        run.watch("all")
        run.advance(self.p.t)
        run.advance(answer.until)
        self.run, self.names, kinds = run, run.network.names, run.simulation.deliveries.kinds
        records = run.drain()
        self.commands = [run.event(r[2])[1] for r in records if r[0] == COMMAND]
        self.on_air = [r for r in records if r[0] == AIRBORNE]
        self.sent: dict[int, Record] = {
            r[2]: r for r in records if r[0] == SEND and r[6] in kinds and r[7].publication == self.p.number
        }
        self.ended: dict[tuple[int, int], Record] = {
            (r[2], r[3]): r for r in records if r[0] in (RECV, DROP) and r[2] in self.sent
        }

    def check_hops(self) -> None:
        """Assert that the answer lists every message of the publication in the trace, each with its cause."""
        hops = self.answer.story.hops
        told = {(hop.seq, hop.to): hop for hop in hops if hop.end is not None}
        assert told.keys() == self.ended.keys()
        for key, hop in told.items():
            record, sent = self.ended[key], self.sent[hop.seq]
            assert (hop.sent, hop.node, hop.message, hop.end) == (sent[1], sent[4], sent[7], record[1])
            assert hop.outcome == REASONS[record[6]] if record[0] == DROP else not hop.lost
            if hop.parent == NONE:
                assert hop.node == self.p.node or not any(
                    w == hop.node and r[1] <= hop.sent and r[0] == RECV for (_, w), r in self.ended.items()
                )
            else:
                before = hops[hop.parent]
                assert before.to == hop.node
                assert before.end is not None
                assert before.end <= hop.sent
                assert (before.seq == hop.cause) == ((hop.cause, hop.node) in told)
        assert self.answer.story.delivered == {
            v: t
            for v, (t, _) in self.run.simulation.deliveries.get(self.p.number).delivered.items()  # type: ignore[union-attr]
        }

    def check(self, v: int, reason: Reason) -> None:
        """Assert that every number and name in the reason for subscriber v's miss is right."""
        sentence = f"{reason.title} {reason.text}"
        bare = re.search(r"(?<![Nn]ode )(?<![\w.-])\d++(?![\w-]|[.\d]* s\b)", sentence)
        assert bare is None or bare[0] not in self.names, sentence
        sentence = re.sub(r"\b[Nn]ode (?=\d|I\b)", "", sentence)
        found = re.fullmatch(SENTENCES[reason.kind], sentence)
        assert found is not None, sentence
        given = {name.rstrip("2"): x for name, x in found.groupdict().items() if x is not None}
        if "v" in given and reason.kind != "lost":
            assert given["v"] == self.names[v]
        check: Callable[..., bool] = getattr(self, "is_" + reason.kind.replace("-", "_"))
        assert check(v, reason, **{k: x for k, x in given.items() if k != "v"}), sentence

    # --- One check for each kind in SENTENCES. v is the subscriber, and the text arguments are the pattern's groups.

    def is_off(self, v: int, _: Reason, did: str, s: str) -> bool:
        """Return whether subscriber v was switched off or removed `s` seconds after the publication."""
        run = self.start(nextafter(self.p.t, 0.0))
        run.advance(self.p.t + float(s) + 0.051)
        if did == "removed" and v not in run.network.removed_nodes:
            return False
        return not run.simulation.sim.alive[v] or run.now > self.answer.until

    def is_unsubscribed(self, v: int, _: Reason, s: str) -> bool:
        """Return whether v unsubscribed `s` seconds after the publication."""
        times = [c.t - self.p.t for c in self.commands if c.do == "unsubscribe"]
        return any(
            f"{t:.1f}" == s
            and v not in self.after(self.p.t + t + 1e-9, None).simulation.topics.matching(self.p.channel)
            for t in times
        )

    def is_holder_off(self, v: int, _: Reason, a: str, did: str, s: str) -> bool:
        """Return whether node `a` was switched off or removed after `s` seconds, while a copy for v existed."""
        w = self.names.index(a)
        for t in {c.t for c in self.commands if f"{c.t - self.p.t:.1f}" == s}:
            before = self.after(nextafter(t, 0.0), None)
            copies = before.copies.get(self.p.number)
            had = (
                copies is not None and v in copies.travelling | copies.kept and before.simulation.sim.alive[w]
            )
            if (had or t == self.p.t) and not self.after(t, None).simulation.sim.alive[w]:
                return (w in self.after(t, None).network.removed_nodes) == (did == "removed")
        return False

    def is_not_delivered(self, v: int, _: Reason, a: str) -> bool:
        """Return whether v received the publication from `a`, but never delivered it."""
        got = [self.names[self.sent[seq][4]] for seq in self.came(v) if self.named(seq) in (v, NONE)]
        return a in got and v not in self.run.simulation.deliveries.all[self.p.number - 1].delivered

    def is_lost(self, v: int, reason: Reason, a: str, b: str, how: str) -> bool:
        """Return whether the blamed hop went from `a` to `b`, and was dropped for the reason `how`."""
        hop = self.answer.story.hops[reason.hop]
        record = self.ended[hop.seq, hop.to]
        if named := re.fullmatch(
            r"It collided with a frame from (.+)\.|(.+) was sending at that time\.", how
        ):
            assert (named[2] or b) == b
            assert self.names.index(named[1] or named[2]) in self.senders_during(record)
            how = LOST["collision"]
        return (
            (self.names[hop.node], self.names[hop.to]) == (a, b)
            and record[0] == DROP
            and self.how_dropped(record) == how
        )

    def is_on_its_way(self, v: int, _: Reason, held: str = "") -> bool:
        """Return whether messages are still in flight exactly if the sentence does not say that a node holds it."""
        return bool(self.sent.keys() - {seq for seq, _ in self.ended}) != bool(held)

    def is_kept(self, v: int, _: Reason) -> bool:
        """Return whether some node stores the publication for v."""
        routes = self.run.simulation.state().routes
        stores = zip(routes.owed, routes.kept, strict=True)
        return any((v, self.p.number) in zip(*store, strict=True) for store in stores)

    def is_not_sent(self, v: int, _: Reason) -> bool:
        """Return whether no message of the publication arrived at v or was dropped on its hop to v."""
        return not any(w == v for _, w in self.ended)

    def is_passed_through(self, v: int, _: Reason) -> bool:
        """Return whether v received messages of the publication, but all were addressed to other nodes."""
        return bool(self.came(v)) and all(self.named(seq) not in (v, NONE) for seq in self.came(v))

    def is_relayed(self, v: int, _: Reason) -> bool:
        """Return whether v both received and sent the publication."""
        return bool(self.came(v)) and any(r[4] == v for r in self.sent.values())

    def is_not_reached(self, v: int, _: Reason) -> bool:
        """Return whether v received no message of the publication."""
        return not self.came(v)

    # --- the messages

    def came(self, v: int) -> list[int]:
        """Return the sequence numbers of the publication's messages that v received."""
        return [seq for (seq, w), r in self.ended.items() if w == v and r[0] == RECV]

    def named(self, seq: int) -> Any:
        """Return the node that message `seq` is addressed to, by the fields of the built-in protocols, or NONE."""
        m = self.sent[seq][7]
        return next((getattr(m, name) for name in ("target", "s", "to") if hasattr(m, name)), NONE)

    def senders_during(self, drop: Record) -> set[int]:
        """Return the other nodes that sent, or may have acknowledged a frame, during the frame of this DROP record."""
        begin, end = max((r[1], r[3]) for r in self.on_air if r[2] == drop[2] and r[1] <= drop[1])
        others = [r for r in self.on_air if r[2] != drop[2] and r[1] < end]
        return {r[4] for r in others if r[3] > begin} | {r[5] for r in others if r[3] > 2 * begin - end}

    def how_dropped(self, drop: Record) -> str:
        """Return the sentence that Why? should give as the reason for this DROP record."""
        v, w, reason = drop[4], drop[3], REASONS[drop[6]]
        if reason == "dead-link":
            then = self.after(self.p.t, None).simulation
            k = then.network.link(v, w)
            if k is None or then.link_bytes()[k] & 16 or not then.network.can_link(v, w):
                return "They had no link at the time of the publication."
        removes_link = any(command.do == "remove-link" for command in self.commands)
        if reason in ("dead-node", "dead-link") and (self.run.network.removed_nodes or removes_link):
            network = self.after(drop[1], None).network
            if reason == "dead-node" and w in network.removed_nodes:
                return f"{self.names[w]} had been removed."
            if reason == "dead-link" and network.is_removed((min(v, w), max(v, w))):
                return "The link had been removed."
        return LOST[reason].format(node=self.names[v], to=self.names[w], end=drop[1])

    # --- the run at a moment

    def after(self, t: float, event: int | None) -> Run:
        """Replay the run until right after `event` at time t, or to the end of that instant if `event` is None."""
        run = self.start(nextafter(t, 0.0))
        if event is None:
            run.advance(t)
            return run
        run.advance(nextafter(t, 0.0))
        while run.simulation.sim.cause != event:
            assert run.step_event()
            assert run.now <= t
        return run
