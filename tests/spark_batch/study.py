"""A user's module that aggregates both tables for a protocol class. Tests copy it beside their scripts."""

import ringcast

TOTALS = [[["delivered", 1, 2], ["delivered", 3, 2]], [[0, 4], [1, 4]]]
"""Each of two runs has a delivery over one hop and over three hops, and each of its four nodes sends once."""


class StudyFlood(ringcast.Protocol):
    def start(self):
        self.seen = set()

    def publish(self, p):
        self.flood(None, p)

    @ringcast.message
    def flood(self, sender, p: ringcast.Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)


EVENTS = [{"t": 0, "do": "subscribe", "node": node, "channel": "a"} for node in "13"]
EVENTS.append({"t": 6, "do": "publish", "node": "0", "channel": "a"})
BASE = {"protocol": StudyFlood, "topology": {"kind": "line", "n": 4}, "events": EVENTS, "duration_s": 9}


def totals(spark=None):
    deliveries = ringcast.sweep_deliveries(base=BASE, repetitions=2, spark=spark)
    nodes = ringcast.sweep_nodes(base=BASE, repetitions=2, spark=spark)
    frames = deliveries.groupBy("state", "hops").count(), nodes.groupBy("run").sum("sent")
    return [sorted(map(list, frame.collect())) for frame in frames]
