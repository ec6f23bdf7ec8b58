"""Counts deliveries, duplicates, hops, transmissions and bytes from a scenario and its trace alone.

The rules come from the manual. This module imports nothing of Ringcast, so it cannot share an error with the reports.
It knows subscriptions by channel on a static network whose nodes and links may fail.

The trace omits three things. The recount gives all values that are possible instead:

- The retries of the `measured` radio. A unicast that arrived took between 1 and 1 + `retries` attempts.
- ACKs. The first copy of a unicast that arrives is acknowledged, and so may be any later copy and any fragment.
- The messages of a node to itself. If such a message, a timer or a control message makes a node pass on a publication,
  the node uses a copy that it got at this moment, or else any copy that it got before. MPL buffers only the first copy
  (RFC 7731, 9.3), so its later copies are possible only after the node has failed or its memory was corrupted.

The trace does not show what nodes store either, so the recount cannot tell a kept delivery from a missed delivery.
"""

from collections import Counter, defaultdict
from dataclasses import dataclass, field

import networkx as nx

OVERLAYS = ("hash", "spine", "rb")  # the protocols with access links
RADIO = {"kind": "ideal", "mac": "simple", "retries": 3, "payload_bytes": 20}  # the defaults
OVERHEAD_BYTES, FIELD_BYTES, BYTE_S, TURNAROUND_S = 17, 2, 8 / 250_000, 192e-6
ACK_BYTES = {"simple": 17, "ieee802.15.4": 11}  # an ACK takes 544 µs or 352 µs
LONGEST_FRAME = 6 + 127  # bytes under IEEE 802.15.4, with the preamble


@dataclass
class Publication:
    """The recounted subscribers, deliveries and transmissions of one publication."""

    t: float
    node: str
    expected: set[str]
    out_of_reach: set[str]
    arrived: dict[str, float] = field(default_factory=dict)  # by node: the time of the first delivery
    hops: dict[str, set[int]] = field(default_factory=dict)  # by node: the possible hops of that delivery
    duplicates: int = 0
    transmissions: int = 0
    unseen_retries: int = 0  # the most further transmissions that the trace may hide


class Recount:
    """The counts of the trace lines given to `read` so far. `ids` are in node order, and `links` are pairs of ids."""

    def __init__(self, document, ids, links):
        self.publications = []
        self.messages, self.dropped = Counter(), Counter()
        self.transmissions = self.unseen_retries = 0
        self.least_bytes, self.most_bytes = Counter(), Counter()  # by node and "publication" or "upkeep"
        self.least_by_message, self.most_by_message = Counter(), Counter()  # by message and the same part
        self._events, self._ids, self._graph = document["events"], ids, nx.Graph(links)
        self._graph.add_nodes_from(ids)
        self._end_s = document["duration_s"]
        self._radio = RADIO | document.get("radio", {})
        self._shared = self._radio["kind"] in ("unit-disk", "log-distance")
        self._ack = ACK_BYTES[self._radio["mac"]]
        routers = {node["id"] for node in document["topology"]["nodes"]}
        self._without_radio = set(ids) - routers if document["protocol"]["name"] in OVERLAYS else set()
        self._failed, self._cut, self._subscribers = set(), set(), defaultdict(set)
        self._keeps_first = document["protocol"]["name"] == "mpl"
        self._buffered = defaultdict(
            set
        )  # by node: the publications that it has received since its latest fault
        self._frames = {}  # by sequence number
        self._copies = defaultdict(
            list
        )  # by node and publication: (time, target, possible hops) of each copy

    def read(self, lines):
        """Count these JSON trace lines, each with the method that its field `do` names, and return self."""
        for line in lines:
            if line["do"] not in ("route", "reschedule"):
                getattr(self, "_" + line["do"].replace("-", "_"))(line)
        return self

    def _command(self, line):
        """Apply a command line of the trace to the model's subscribers, failed nodes and failed links."""
        event = line.get("event") or self._events[line["index"]]
        do, node, link = event["do"], event.get("node"), tuple(event.get("link") or ())
        directions = {link} if event.get("oneway") else {link, link[::-1]}
        if do in ("publish", "subscribe", "unsubscribe") and node in self._failed:
            return  # its application does not run
        if do in ("fail-node", "corrupt"):
            self._buffered[node].clear()
        if do == "publish":
            self._publish(line["t"], node, event["channel"])
        elif do == "subscribe":
            self._subscribers[event["channel"]].add(node)
        elif do == "unsubscribe":
            self._subscribers[event["channel"]].discard(node)
        elif do == "fail-node":
            self._failed.add(node)
        elif do == "restore-node":
            self._failed.discard(node)
        elif do == "fail-link":
            self._cut |= directions
        elif do == "restore-link":
            self._cut -= directions
        else:
            assert do in ("set-loss", "corrupt", "storm", "delay-message"), f"unknown command: {do}"

    def _publish(self, t, node, channel):
        """Add a publication, and split its subscribers into those in the publisher's partition and the others."""
        working = nx.restricted_view(self._graph, self._failed, self._cut)  # a link must work both ways
        component = nx.node_connected_component(working, node)
        subscribers = self._subscribers[channel] - {node}
        self.publications.append(Publication(t, node, subscribers & component, subscribers - component))
        self._copies[node, len(self.publications)].append((t, None, {0}))
        self._buffered[node].add(len(self.publications))

    def _published(self, number):
        """The number of a publication, or 0 if a memory fault has invented the number."""
        return number if 1 <= number <= len(self.publications) else 0

    def _hops_to(self, node, number, line):
        """The possible hops of the copy that a node sends or delivers in this line."""
        cause = self._frames.get(line["cause"])
        if cause and cause["number"] == number:
            return cause["hops"]
        # A copy of AODV serves only the subscriber in its field `target`.
        target = line["fields"].get("target") if line["do"] == "send" else self._ids.index(node)
        copies = [(t, hops) for t, only_for, hops in self._copies[node, number] if only_for in (None, target)]
        fresh = [hops for t, hops in copies if t == line["t"]]
        return set().union(*(fresh or [hops for _, hops in copies]))

    def _send(self, line):
        """Count a sent message with its bytes, and work out its possible hops if it carries a publication."""
        fields, ends, radio = line["fields"], {line["from"], line["to"]}, self._radio
        if isinstance(p := fields.get("p"), dict):  # a class's publication has three fields
            fields = fields | {"publication": p["id"], "p": [p["channel"], p["publisher"]]}
        numbers = sum(len(value) if isinstance(value, list) else 1 for value in fields.values())
        payload = radio["payload_bytes"] if "publication" in fields else 0
        frame = self._frames[line["seq"]] = line | {
            "number": self._published(fields.get("publication", 0)),
            "part": "publication" if fields.get("publication", 0) > 0 else "upkeep",
            "size": OVERHEAD_BYTES + FIELD_BYTES * numbers + payload,
            "on_radio": not line["to"] or (len(ends) == 2 and not ends & self._without_radio),
            "arrived": False,
        }
        transmitted = len(ends) == 2  # a message from a node to itself is not counted
        self.messages[line["message"]] += 1
        if transmitted and not (self._shared and frame["on_radio"]):
            self._charge(line["from"], frame, frame["size"], frame["size"])
            self._transmit(frame, 1, 1)
        if frame["number"]:
            frame["hops"] = {h + transmitted for h in self._hops_to(line["from"], frame["number"], line)}

    def _transmit(self, frame, least, most):
        """Count transmissions of a frame. The trace does not show the retries before a success on `measured`."""
        for counted in (self, *([self.publications[frame["number"] - 1]] if frame["number"] else ())):
            counted.transmissions += least
            counted.unseen_retries += most - least

    def _charge(self, node, frame, least, most):
        """Add to the lower and the upper bound of the bytes that a node has sent for this frame's purpose."""
        self.least_bytes[node, frame["part"]] += least
        self.most_bytes[node, frame["part"]] += most
        self.least_by_message[frame["message"], frame["part"]] += least
        self.most_by_message[frame["message"], frame["part"]] += most

    def _on_air(self, line):
        """Count the bytes of one transmission attempt on a shared medium, and of a possible ACK."""
        if not self._shared:  # an unfair scheduler announces a delay
            return
        frame, size = self._frames[line["seq"]], self._frames[line["seq"]]["size"]
        fragment = self._radio["mac"] == "ieee802.15.4" and size > LONGEST_FRAME
        if fragment:
            size = round((line["until"] - line["t"]) / BYTE_S)
        self._charge(line["from"], frame, size, size)
        self._transmit(frame, 1, 1)
        if line["to"] and (frame["arrived"] or fragment):
            self._charge(line["to"], frame, 0, self._ack)

    def _end_of_hop(self, frame, t, arrived):
        """Charge the ACK or the retries of a unicast."""
        if not (frame["to"] and frame["on_radio"]):
            return
        frame["arrived"] |= arrived
        if self._shared and arrived:
            begins = t + TURNAROUND_S <= self._end_s
            self._charge(frame["to"], frame, self._ack if begins else 0, self._ack)
        elif self._radio["kind"] == "measured" and frame["from"] not in self._failed:
            retries = self._radio["retries"] * frame["size"]
            self._charge(frame["from"], frame, 0 if arrived else retries, retries)
            self._transmit(frame, 0 if arrived else self._radio["retries"], self._radio["retries"])

    def _receive(self, line):
        """Record that a node received a frame, and remember the copy if the frame carries a publication."""
        frame, node = self._frames[line["seq"]], line["node"]
        self._end_of_hop(frame, line["t"], arrived=True)
        if frame["fields"].get("to", -1) not in (-1, self._ids.index(node)):
            self.messages[line["message"]] -= 1  # the router forwards it, which makes no new message
        elif frame["number"] and not (self._keeps_first and frame["number"] in self._buffered[node]):
            self._buffered[node].add(frame["number"])
            self._copies[node, frame["number"]].append(
                (line["t"], frame["fields"].get("target"), frame["hops"])
            )

    def _drop(self, line):
        """Count a dropped message by its reason, and charge its retries or its ACK."""
        self.dropped[line["reason"]] += 1
        if line["seq"] in self._frames:
            self._end_of_hop(self._frames[line["seq"]], line["t"], arrived=line["reason"] == "filtered")
        else:  # a message without a route, which is never transmitted
            self.messages[line["message"]] += 1

    def _deliver(self, line):
        """Record a first delivery with its possible hops, or count a duplicate."""
        if not self._published(line["publication"]):
            return
        publication, node = self.publications[line["publication"] - 1], line["node"]
        if node in publication.arrived:
            publication.duplicates += 1
        else:
            publication.arrived[node] = line["t"]
            publication.hops[node] = self._hops_to(node, line["publication"], line)
