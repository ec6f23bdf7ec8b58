"""Parses the Why? sentences about missed deliveries, and verifies each against an event-by-event replay of the run."""

import re
from collections.abc import Callable
from math import nextafter
from typing import Any

from engine.core.declare import NONE
from engine.core.trace import COMMAND, DROP, REASONS, RECV, SEND, Record
from engine.run.run import Run
from engine.run.why.answer import LOOK_BACK_S, Answer
from engine.run.why.case import LOST, Reason
from engine.run.why.origin import Start

PERHAPS = r"(A message was lost, perhaps one for others: (?P<a>.+) sent it to (?P<b>.+?)\. (?P<how>.+))?"
SENTENCES = {
    "unsubscribed": r"(?P<v>.+) unsubscribed\. That was (?P<s>[\d.]+) s after the publication\.",
    "holder-off": r"(?P<a>.+) was (?P<did>switched off|removed) while it held the copy for (?P<v>.+)\. "
    r"The copy waited there for a route\. That was (?P<s>[\d.]+) s after the publication\.",
    "stuck": r"It did not get beyond (?P<a>.+)\. The message for (?P<v>.+) came there, but (?P=a) did not send it on\.",
    "off": r"(?P<v>.+) was (?P<did>switched off|removed)\. That was (?P<s>[\d.]+) s after the publication\.",
    "forgotten": r"(?P<v>.+) had lost its subscription\. The message from (?P<a>.+) came, "
    r"but .+ did not know that it subscribes\.",
    "not-delivered": r"(?P<v>.+) received it but did not deliver it\. The message from (?P<a>.+) arrived, "
    r"but the protocol did not pass it to the application\.",
    "lost": r"The message (to|for) (?P<v>.+) was lost( on its way)?\. (?P<a>.+) sent it to (?P<b>.+?)\. (?P<how>.+)",
    "on-its-way": r"It has not reached (?P<v>.+) yet\. "
    r"(Messages are still on their way|(?P<held>A node) may still send it on)\.",
    "kept": r"It is kept for (?P<v>.+?)\. A node stores it until there is a route to .+\.",
    "flooded": r"The flood missed (?P<v>.+?)\. (?P<a>.+) flooded it, but no copy got that far\.",
    "circle": r"(?P<v>.+) was cut off\. (?P<a>.+) and (?P<b>.+) each took the other as the next hop to the root\."
    r"|(?P<v2>.+) was cut off\. The route to the root formed a loop: (?P<around>.+)\.",
    "publisher-circle": r"The publisher, (?P<p>.+), was cut off\. ((?P<a>.+) and (?P<b>.+) each took the other as "
    r"the next hop to the root|The route to the root formed a loop: (?P<around>.+))\.",
    "publisher-off-ring": r"The publisher, (?P<p>.+), had no position on the ring\. It sent the publication to nobody\.",
    "off-ring": r"(?P<v>.+) had no position on the ring\. It had none when (?P<p>.+) published, "
    r"and a publication only travels from position to position\.",
    "other-ring": r"(?P<v>.+) was not on the publisher's ring\. It took (?P<a>.+) for the root, "
    r"but the publisher, (?P<p>.+), took (?P<b>.+) for the root\.",
    "unroutable": r"It did not get beyond (?P<a>.+)\. (?P=a) tried to send it to (?P<b>.+), "
    r"which (?P<how>was off|had been removed|could not be reached)\.",
    "no-record": r"(?P<a>.+) did not know of (?P<v>.+)\. The search for subscribers ended there, "
    r"and its table had no subscription of (?P=v)\.",
    "apart": r"(?P<v>.+) was in another tree\. Its tree ended at (?P<a>.+), that of (?P<p>.+) at (?P<b>.+)\.",
    "old-number": r"(?P<v>.+) had a new number\. The message went to its old number, (?P<x>\d+)"
    r"(, which was (?P<b>.+) by then)?\.",
    "between": r"(?P<v>.+) was passed over\. Numbers were changing, "
    r"and no node looked for subscribers at position (?P<q>\d+)\.",
    "ended": r"The message for (?P<v>.+) ended on its way\. (?P<a>.+) sent it to "
    r"(position (?P<x>\d+), which (?P<b>.+) did not have any more"
    r"|(?P<b2>.+), which did not look for a subscriber at position (?P<q>\d+), where (?P=v) was)\.",
    "not-sent-on": r"(?P<a>.+) did not send it on\. Its table had position (?P<x>\d+) as the next subscriber "
    r"after position (?P<p>\d+), but it sent nothing there\.",
    "unknown": r"(?P<a>.+) did not know of (?P<v>.+?)\. "
    r"Its table had (no|position (?P<x>\d+) as the next) subscriber after "
    r"position (?P<p>\d+), but .+ was at position (?P<q>\d+)\.",
    "not-passed-on": r"It did not get beyond (?P<a>.+?)\. .+ did not send it to (?P<b>.+), the next hop towards "
    r"(?P<v>.+?)\.( Its table had no entry for .+\.| Its entry for .+ was wrong\.)?",
    "no-route": r"No node had a route to (?P<v>.+)\. ",
    "passed-through": r"No copy for (?P<v>.+) came\. All messages that came there were for others\. ?"
    + PERHAPS,
    "relayed": r"(?P<v>.+) only passed it on\. " + PERHAPS,
    "not-reached": r"It did not reach (?P<v>.+?)\. " + PERHAPS,
    "not-sent": r"Nobody sent it to (?P<v>.+?)\. " + PERHAPS,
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
        self.parents = [run.simulation.parent(v) for v in range(run.simulation.sim.n)]
        run.advance(answer.until)
        self.run, self.names, kinds = run, run.network.names, run.simulation.deliveries.kinds
        records = run.drain()
        self.unsent = [r for r in records if r[0] == DROP and r[5] in kinds and REASONS[r[6]] == "dead-link"]
        self.commands = [run.event(r[2])[1] for r in records if r[0] == COMMAND]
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
        bare = re.search(
            r"(?<![Nn]ode )(?<!position )(?<!number, )(?<![\w.-])\d++(?![\w-]|[.\d]* s\b)", sentence
        )
        assert bare is None or bare[0] not in self.names, sentence
        sentence = re.sub(r"\b[Nn]ode (?=\d|I\b)", "", sentence)
        found = re.fullmatch(SENTENCES[reason.kind], sentence)
        assert found is not None, sentence
        given = {name.rstrip("2"): x for name, x in found.groupdict().items() if x is not None}
        if "v" in given and reason.kind != "lost":
            assert given["v"] == self.names[v]
        if SENTENCES[reason.kind].endswith(PERHAPS) and "how" in given:
            assert self.was_dropped(given.pop("a"), given.pop("b"), given.pop("how")), sentence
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

    def is_stuck(self, v: int, _: Reason, a: str) -> bool:
        """Return whether node `a` received the last message for v, and did not forward it."""
        seq, w = [key for key in self.ended if self.named(key[0]) == v][-1]
        later = [r for r in self.sent.values() if r[2] > seq and r[4] == w and self.named(r[2]) == v]
        return self.names[w] == a and self.ended[seq, w][0] == RECV and not later

    def is_forgotten(self, v: int, _: Reason, a: str) -> bool:
        """Return whether v received the publication from `a` while its state lacked its own subscription."""
        seq = next(seq for seq in self.came(v) if self.named(seq) in (v, NONE))
        if v not in self.after(self.ended[seq, v][1], seq).simulation.topics.matching(self.p.channel):
            return False
        wants = self.after(self.ended[seq, v][1], seq).simulation.overlay("subscriptions", "wants")
        return wants is not None and not wants[v] >> self.p.channel & 1 and self.names[self.sent[seq][4]] == a

    def is_not_delivered(self, v: int, _: Reason, a: str) -> bool:
        """Return whether v received the publication from `a`, but never delivered it."""
        got = [self.names[self.sent[seq][4]] for seq in self.came(v) if self.named(seq) in (v, NONE)]
        return a in got and v not in self.run.simulation.deliveries.all[self.p.number - 1].delivered

    def is_lost(self, v: int, reason: Reason, a: str, b: str, how: str) -> bool:
        """Return whether the blamed hop went from `a` to `b`, and was dropped for the reason `how`."""
        hop = self.answer.story.hops[reason.hop]
        record = self.ended[hop.seq, hop.to]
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

    def is_flooded(self, v: int, reason: Reason, a: str) -> bool:
        """Return whether node `a` broadcast the publication, and no message was sent to v."""
        senders = [self.names[r[4]] for r in self.sent.values() if r[5] == NONE]
        return a in senders and self.is_not_sent(v, reason)

    def is_circle(self, v: int, _: Reason, a: str = "", b: str = "", around: str = "") -> bool:
        """Return whether the named nodes formed a cycle of parents, to which v's parents led."""
        names = around.split(", ") if around else [a, b]
        ring = [self.names.index(name) for name in names]
        return all(self.parents[w] == x for w, x in zip(ring, ring[1:] + ring[:1], strict=True)) and ring[
            0
        ] in self.up(v)

    def is_publisher_circle(self, v: int, reason: Reason, p: str, **loop: str) -> bool:
        """Return whether the parents of the publisher `p` led into the named cycle, apart from v's tree."""
        is_apart = set(self.up(v)).isdisjoint(self.up(self.p.node))
        return p == self.names[self.p.node] and is_apart and self.is_circle(self.p.node, reason, **loop)

    def is_publisher_off_ring(self, v: int, _: Reason, p: str) -> bool:
        """Return whether the publisher `p` had no ring position, and sent nothing."""
        positions = self.positions(self.after(self.p.t, None), self.p.node)
        return p == self.names[self.p.node] and not positions and not self.sent

    def is_off_ring(self, v: int, _: Reason, p: str) -> bool:
        """Return whether v had no ring position when `p` published."""
        return p == self.names[self.p.node] and not self.positions(self.after(self.p.t, None), v)

    def is_other_ring(self, v: int, _: Reason, a: str, p: str, b: str) -> bool:
        """Return whether v had the root `a`, and the publisher `p` had the different root `b`."""
        root = self.after(self.p.t, None).simulation.sim.st.tree.root
        return a != b and [a, p, b] == [self.names[w] for w in (root[v], self.p.node, root[self.p.node])]

    def is_unroutable(self, v: int, _: Reason, a: str, b: str, how: str) -> bool:
        """Return whether node `a` could not send the publication to `b`, and `how` describes b's state then."""
        node, to = self.names.index(a), self.names.index(b)
        times = {r[1] for r in self.unsent if (r[4], r[3]) == (node, to)} & self.had_it_at(node).keys()
        if how == "had been removed":
            return any(to in self.after(t, None).network.removed_nodes for t in times)
        return any(self.after(t, None).simulation.sim.alive[to] != (how == "was off") for t in times)

    def is_no_record(self, v: int, _: Reason, a: str) -> bool:
        """Return whether the search for subscribers ended at node `a`, which had no subscription record of v."""
        node = self.names.index(a)
        for t, seq in self.had_it_at(node).items():
            state = self.after(t, seq).simulation.sim.st
            records = state.broker if hasattr(state, "broker") else state.rendezvous
            came_as_search = seq is None or hasattr(self.sent[seq][7], "key")
            sent_on = any((r[1], r[4]) == (t, node) and hasattr(r[7], "key") for r in self.sent.values())
            if came_as_search and not sent_on and v not in records.who[node][: records.held[node]]:
                return True
        return False

    def is_apart(self, v: int, _: Reason, a: str, p: str, b: str) -> bool:
        """Return whether v and the publisher were in different trees, with the roots `a` and `b`."""
        tops = [self.up(w)[-1] for w in (v, self.p.node)]
        return (
            [self.names[w] for w in tops] == [a, b]
            and [self.parents[w] for w in tops] == [NONE, NONE]
            and a != b
        )

    def is_old_number(self, v: int, reason: Reason, x: str, b: str = "") -> bool:
        """Return whether v had recently lost ring position `x`, which the sender's table still had."""
        hop, number = self.answer.story.hops[reason.hop], int(x)
        run = self.after(hop.sent, hop.cause)
        before = (self.p.t - 0.5 * k for k in range(int(2 * LOOK_BACK_S)))
        there = self.positions(self.after(hop.end or 0.0, hop.seq), hop.to)
        return (
            number not in self.positions(run, v)
            and any(number in self.positions(self.after(t, None), v) for t in before)
            and self.next(run, hop.node, hop.message.from_pos, reason) == number
            and (not b or (self.names[hop.to] == b and number in there))
        )

    def is_between(self, v: int, _: Reason, q: str) -> bool:
        """Return whether v had ring position `q` in one of the table lookups that the answer recorded."""
        return any(int(q) in look.others.get(v, []) for look in self.answer.case.looks.values())

    def is_ended(self, v: int, reason: Reason, a: str, b: str, x: str = "", q: str = "") -> bool:
        """Return whether the blamed hop went from `a` to `b`, and `b` no longer had any named goal position `x`."""
        hop = self.answer.story.hops[reason.hop]
        run = self.after(hop.end or 0.0, hop.seq)
        if [self.names[hop.node], self.names[hop.to]] != [a, b]:
            return False
        return hop.message.goal == int(x) and int(x) not in self.positions(run, hop.to) if x else bool(q)

    def is_not_sent_on(self, v: int, reason: Reason, a: str, x: str, p: str) -> bool:
        """Return whether node `a` had `x` as the next subscriber after position `p`, but sent nothing from `p`."""
        node, cause, run = self.at_entry(reason)
        sent = [r for r in self.sent.values() if r[4] == node and r[3] == cause]
        return (
            self.names[node] == a
            and self.next(run, node, int(p), reason) == int(x)
            and all(getattr(r[7], "from_pos", NONE) != int(p) for r in sent)
        )

    def is_unknown(self, v: int, reason: Reason, a: str, p: str, q: str, x: str = "-1") -> bool:
        """Return whether node `a` had `x` as the next subscriber after position `p`, while v was at position `q`."""
        node, _, run = self.at_entry(reason)
        return (
            self.names[node] == a
            and self.next(run, node, int(p), reason) == int(x)
            and int(q) in self.positions(run, v)
        )

    def is_not_passed_on(self, v: int, _: Reason, a: str, b: str) -> bool:
        """Return whether node `a` had the publication, and did not send it to its tree neighbour `b`."""
        node, to = self.names.index(a), self.names.index(b)
        had = node == self.p.node or any(w == node and r[0] == RECV for (_, w), r in self.ended.items())
        linked = to == self.parents[node] or node == self.parents[to]
        return had and linked and not any((r[4], w) == (node, to) for (_, w), r in self.ended.items())

    def is_no_route(self, v: int, _: Reason) -> bool:
        """Return whether no node reported a route to v for this publication."""
        return v not in self.run.simulation.deliveries.all[self.p.number - 1].routed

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

    def had_it_at(self, v: int) -> dict[float, int | None]:
        """Map each time at which v got the publication to the message's sequence number, or to None if v published it."""
        times: dict[float, int | None] = {self.p.t: None} if v == self.p.node else {}
        return times | {self.ended[seq, v][1]: seq for seq in self.came(v)}

    def named(self, seq: int) -> Any:
        """Return the node that message `seq` is addressed to, by the fields of the built-in protocols, or NONE."""
        m = self.sent[seq][7]
        return next((getattr(m, name) for name in ("target", "s", "to") if hasattr(m, name)), NONE)

    def was_dropped(self, a: str, b: str, how: str) -> bool:
        """Return whether a message of the publication from `a` to `b` was dropped for the reason `how`."""
        drops = [r for r in self.ended.values() if r[0] == DROP]
        return (a, b, how) in {(self.names[r[4]], self.names[r[3]], self.how_dropped(r)) for r in drops}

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

    def at_entry(self, reason: Reason) -> tuple[int, int, Run]:
        """Return the node whose table entry the reason blames, the event that read it, and a replay up to that event."""
        assert reason.entry is not None
        look = reason.entry[0]
        published = look.t == self.p.t  # a command and what it starts are simulated at once
        return look.node, look.event, self.after(look.t, None if published else look.event)

    def up(self, v: int) -> list[int]:
        """Return v and its ancestors at the time of the publication, up to the root or once around a cycle."""
        way: list[int] = []
        while v != NONE and v not in way:
            way.append(v)
            v = self.parents[v]
        return way

    def positions(self, run: Run, v: int) -> list[int]:
        """Return node v's ring positions in this run."""
        ring = run.simulation.sim.st.ring
        return list(ring.pos[v][: ring.size[v]])

    def next(self, run: Run, v: int, p: int, reason: Reason) -> Any:
        """Return the next subscriber after position p in v's table.

        The row comes from the reason, because a broken ring can repeat positions.
        """
        assert reason.entry is not None
        row = reason.entry[1]
        assert self.positions(run, v)[row] == p
        return run.simulation.sim.st.pubsub.ns[v][self.p.channel][row]
