"""Provides random runs with unsubscriptions and faults, and a small model that says what is true of their entries.

The model shares no code with `engine.run.routes`. It reads the nodes' variables and the trace, and logs each write to an
entry together with the name of the protocol's function that wrote it.
"""

import random
import sys
from collections import Counter, defaultdict

import networkx as nx

from engine.core.trace import DELIVER, DROP, SEND
from engine.run.routes.facts import RouteFacts
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

LEASES = {"lease_s": 2.0, "forget_s": 5.0}
BEGIN_S, LEAVE_S, FAULT_S = 25, 10, 20


def random_document(protocol, seed, loss=0.0, nodes=None):
    """Return a scenario in which unsubscriptions and faults alternate, and the moments to look at."""
    dice = random.Random(f"{protocol} {seed} {loss}")
    n = nodes or dice.randint(10, 20)
    graph = nx.connected_watts_strogatz_graph(n, 4 if nodes else 3, 0.6, seed=dice.randrange(1 << 30))
    graph.add_edges_from(dice.sample(range(n), 2) for _ in range(3))
    ids, links = [f"v{v}" for v in range(n)], [[f"v{a}", f"v{b}"] for a, b in graph.edges]
    subscribers = dice.sample(ids, dice.randint(4, 6))
    others = [v for v in ids if v not in subscribers]
    publisher, failing = dice.sample(others, 2)
    faults = [
        {"do": "fail-link", "link": dice.choice(links)},
        dice.choice(
            [{"do": "fail-node", "node": failing}, {"do": "corrupt", "node": failing, "layer": "pubsub"}]
        ),
    ]
    events = [{"t": 1, "do": "subscribe", "node": v, "channel": "news"} for v in subscribers]
    t = begin = BEGIN_S * (2 if nodes else 1)
    for fault in [None] if nodes else [*faults, None]:
        times = (t, t + 1) if len(subscribers) > 3 and not nodes and dice.random() < 0.2 else (t,)
        events += [
            {"t": at, "do": "unsubscribe", "node": subscribers.pop(), "channel": "news"} for at in times
        ]
        t += LEAVE_S
        if fault:
            events.append({"t": t, **fault})
            t += FAULT_S
    events += [
        {"t": at - 0.05, "do": "publish", "node": publisher, "channel": "news"} for at in range(begin, t, 2)
    ]
    params = {"channels": 1} | (LEASES if protocol in ("psvr", "ringps") else {})
    if protocol == "psvr" and seed % 4 == 3:
        params |= {"lease_s": 1.0, "forget_s": 2.5, "lease_per_position_s": 0.08}
    document = {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "explicit", "nodes": [{"id": v} for v in ids], "links": links},
        "radio": {"kind": "ideal", "delay_s": 0.01 if nodes else 0.04, "loss": loss},
        "protocol": {"name": protocol, "params": params},
        "events": sorted(events, key=lambda event: event["t"]),
        "duration_s": t,
    }
    return document, [at + 0.5 for at in range(begin, t, 1 if nodes is None else 2)]


class _LoggedRow(list):
    """A node's row of entries, which calls `log` with the index, the new value and the writing function."""

    def __setitem__(self, k, value):
        if isinstance(k, int) and value != self[k]:  # only a fault writes slices
            self.log(k, value, sys._getframe(1).f_code.co_name)
        super().__setitem__(k, value)


class Model:
    """Simulates a scenario with a single channel. `at` returns what the engine describes, and what is true."""

    def __init__(self, document):
        self.document = document
        self.run = Run(load_scenario(document), trace="all", drawn=False)
        self.facts, self.st = RouteFacts(self.run), self.run.simulation.sim.st
        self.has_ring, self.has_ages = hasattr(self.st, "ring"), hasattr(self.st.pubsub, "heard")
        self.writes = {"ns": defaultdict(list), "spare": defaultdict(list)}
        self.records = []
        for name in self.writes:
            for v, rows in enumerate(getattr(self.st.pubsub, name, ())):
                rows[0] = _LoggedRow(rows[0])
                rows[0].log = lambda *write, name=name, v=v: self._log(name, v, *write)

    def _log(self, name, v, k, value, function):
        rs, now = self.st.pubsub, self.run.now
        age_s = now - rs.heard[v][0][k] if self.has_ages else None
        write = {
            "t": now,
            "before": getattr(rs, name)[v][0][k],
            "after": value,
            "age_s": age_s,
            "by": function,
        }
        writes, write["event"] = self.writes[name][v, k], self.run.simulation.sim.cause
        # A rule may write an entry several times, and only its result counts.
        if writes and writes[-1]["event"] == write["event"]:
            write = writes.pop() | {"after": value}
        if write["before"] != value:
            writes.append(write)

    def at(self, t):
        self.run.advance(t)
        self.records += [x for x in self.run.drain() if x[0] in (SEND, DELIVER, DROP)]
        index, past = self.run.network.index, [x for x in self.document["events"] if x["t"] <= t]
        changes = [x for x in past if x["do"] != "publish"]
        left = {index(x["node"]) for x in past if x["do"] == "unsubscribe"}
        subscribers = {index(x["node"]) for x in past if x["do"] == "subscribe"} - left
        truth = {"subscribers": sorted(subscribers), "entries": self._entries(subscribers), "left": None}
        wrong = [x["node"] for x in truth["entries"] or () if x["is_wrong"]]
        truth["wrong_nodes"] = sorted(set(wrong if self.has_ring else self._wrong_branches(subscribers)))
        if (last := changes[-1])["do"] == "unsubscribe":
            v = index(last["node"])
            sent = Counter(x[6] for x in self.records if x[0] == SEND and (x[1], x[4]) == (last["t"], v))
            sent = {self.run.protocol.messages[kind].name: count for kind, count in sent.items()}
            truth["left"] = {"t": last["t"], "node": v, "sent": sent}
            if truth["entries"]:
                truth["left"]["publications"] = self._follow(truth["entries"], v, last["t"])
        return self.facts.described(), truth

    def _wrong_branches(self, subscribers):
        """Yield the nodes of Shen's protocol that are wrong about themselves, or about a side of the tree."""
        st, tree = self.st, nx.Graph()
        tree.add_nodes_from(v for v, is_alive in enumerate(self.run.simulation.sim.alive) if is_alive)
        tree.add_edges_from([(v, st.hood.peer[v][j]) for v in tree if (j := st.tree.parent[v]) != -1])
        for v in tree:
            if st.pubsub.own[v] != (v in subscribers):
                yield v
            for w in set(tree[v]) & set(st.hood.peer[v]) - {v}:
                side = nx.node_connected_component(nx.restricted_view(tree, [v], []), w)
                if st.pubsub.behind[v][st.hood.peer[v].index(w)] != bool(side & subscribers):
                    yield v

    def _entries(self, subscribers):
        """Return all entries, or None unless the nodes of each tree have numbered a complete ring."""
        if not self.has_ring:
            return None
        st, rings = self.st, defaultdict(list)
        for v, is_alive in enumerate(self.run.simulation.sim.alive):
            rings[st.tree.root[v]] += [(st.ring.pos[v][k], v, k) for k in range(st.ring.size[v] * is_alive)]
        entries = []
        for ring in map(sorted, rings.values()):
            if [p for p, _, _ in ring] != list(range(len(ring))):
                return None
            entries += [self._entry(*seat, [v for _, v, _ in ring], subscribers) for seat in ring]
        return entries

    def _entry(self, p, v, k, owners, subscribers):
        rs, par, length = self.st.pubsub, self.run.params, len(owners)
        ahead = ((p + step) % length for step in range(1, length))
        correct = next((q for q in ahead if owners[q] != v and owners[q] in subscribers), -1)
        ns, candidate = rs.ns[v][0][k], rs.spare[v][0][k] if hasattr(rs, "spare") else -1
        entry = {
            "node": v,
            "key": k,
            "position": p,
            "next": ns,
            "candidate": candidate,
            "is_wrong": ns != correct,
        }
        entry |= {"owners": owners, "age_s": None}
        for name, q in (("next_at", ns), ("candidate_at", candidate)):
            entry[name] = owners[q] if 0 <= q < length else -1
        if self.has_ages:
            factor = max(1, int(length * par.get("lease_per_position_s", 0) / par["lease_s"] + 0.5))
            entry |= {"stale_s": factor * par["lease_s"], "expiry_s": factor * par["forget_s"]}
            if ns != -1 and (age_s := self.run.now - rs.heard[v][0][k]) >= 0:
                state = ["fresh", "stale", "expired"][
                    (age_s > entry["stale_s"]) + (age_s > entry["expiry_s"])
                ]
                entry |= {"age_s": age_s, "state": state}
        return entry

    def _follow(self, entries, leaver, left_s):
        """Add the history since the unsubscription to the entries, and return the wasted messages by publication."""
        by_name = {(x["node"], x["position"]): x for x in entries}

        def names_leaver(entry, q):
            return 0 <= q < len(entry["owners"]) and entry["owners"][q] == leaver

        for x in entries:
            x["is_old"] = names_leaver(x, x["next"])
            writes = [w for w in self.writes["ns"][x["node"], x["key"]] if w["t"] >= left_s]
            x["replaced"] = (
                None if x["is_old"] else next((w for w in writes[::-1] if names_leaver(x, w["before"])), None)
            )
            x["candidate_t"] = next((w["t"] for w in self.writes["spare"][x["node"], x["key"]][::-1]), None)

        def used_old(t, v, m):
            if t < left_s or (entry := by_name.get((v, getattr(m, "from_pos", None)))) is None:
                return False
            later = [w["before"] for w in self.writes["ns"][v, entry["key"]] if w["t"] > t]
            return names_leaver(entry, later[0] if later else entry["next"])

        sends = {x[2]: x for x in self.records if x[0] == SEND and hasattr(x[7], "publication")}
        served = self._served(sends)
        found = defaultdict(lambda: {"sent": 0, "route": [], "begins": None})
        for _, t, seq, _, v, to, _, m in sends.values():
            one = found[m.publication]
            one["sent"] += 1
            if seq not in served and used_old(t, v, m):
                one["route"].append([v, to])
                one["begins"] = one["begins"] or {"node": v, "position": m.from_pos}
        return {p.number: found[p.number] for p in self.run.publications}

    def _served(self, sends):
        """Return the sends that have led to a delivery. What a sender tries after a loss follows from the lost copy."""
        parents, lost, served = {}, defaultdict(list), set()
        for x in self.records:
            if x[0] == DROP and x[2] in sends and sends[x[2]][5] != -1:
                lost[x[4], sends[x[2]][7].publication].append(x[2])
            elif x[0] == SEND and x[2] in sends:
                waiting = lost[x[4], x[7].publication]
                parents[x[2]] = x[3] if x[3] in sends or not waiting else waiting.pop(0)
            elif x[0] == DELIVER:
                seq = x[2]
                while seq in parents:
                    served.add(seq)
                    seq = parents[seq]
        return served
