"""Checks under seeded faults that a message with QoS 1 either reaches the other brokers or is counted as lost.

Three machines form a line, and each has a broker, a node and a client. Most faults allow no loss at all. A refused
message must be named in a warning, and an overflow of a broker's queue must appear in the node's counter.
"""

from contextlib import ExitStack, contextmanager
from itertools import count
from random import Random

import pytest

from tests.backend.real.mqtt.brokers import Lab, Link, mosquitto, until
from tests.long import apt

QUEUE_LIMIT = 2000
MACHINES = range(3)


class Line:
    """The three machines. Each fault is a context manager that repairs its fault at the end."""

    def __init__(self, lab, random):
        self.lab, self.random, self.sent = lab, random, []
        self.serials, self.counted = count(), 0
        common = "persistence true", f"max_queued_messages {QUEUE_LIMIT}"
        self.brokers = [lab.broker(*common), lab.broker(*common), lab.broker(*common, "max_packet_size 2048")]
        self.nodes, self.links = [lab.node("n0", self.brokers[0])], []
        for k in 1, 2:
            self.links.append(lab.relay(Link, self.nodes[-1]))
            self.nodes.append(lab.node(f"n{k}", self.brokers[k], self.links[-1]))
        self.clients = [lab.application(broker, "data") for broker in self.brokers]
        lab.wait_for_routes(*self.brokers)

    def burst(self, k, size):
        """Publish `size` numbered messages from machine k, and record them as sent."""
        texts = [f"{k} {next(self.serials)}" for _ in range(size)]
        self.clients[k].publish("data", *texts)
        self.sent += texts

    def publish_everywhere(self):
        for k in MACHINES:
            if self.brokers[k].popen.poll() is None:
                self.burst(k, self.random.choice([1, 20, 150]))

    def wait_for_all_messages(self):
        """Wait until no client lacks more messages than stopping nodes have counted since the previous call."""
        until(lambda: all(len(set(self.sent) - set(x.texts())) <= self.counted for x in self.clients))
        self.sent, self.counted = [], 0

    @contextmanager
    def node_stops(self, k):
        node, kill = self.nodes[k], self.random.random() < 0.6
        node.stop(kill)
        if not kill:
            self.counted += node.count("lost: shutdown")
        yield
        node.start(clock_shift_s=self.random.choice([-1800, 0, 86_400]))
        node.wait_for("runs psvr2")

    @contextmanager
    def broker_stops(self, k):
        self.brokers[k].stop()
        yield
        self.brokers[k].start()
        until(self.clients[k].client.is_connected)

    @contextmanager
    def link_fails(self, k):
        self.links[k % 2].works = False
        yield
        self.links[k % 2].works = True

    @contextmanager
    def link_is_slow(self, k):
        self.links[k % 2].delay_s = self.random.uniform(0.01, 0.05)
        yield

    def check_refused_message(self, topic):
        self.clients[0].publish(topic, "x" * 5000)
        self.nodes[2].wait_for(f"a message on {topic} is dropped")

    def check_retained_value(self, value):
        self.clients[self.random.choice(MACHINES)].publish("state", value, retain=True)
        until(lambda: all(self.lab.retained(x, "state") == {"state": value} for x in self.brokers))


@pytest.mark.parametrize("seed", range(3))
def test_every_accepted_message_arrives_or_is_counted_as_lost(seed, tmp_path):
    if not mosquitto():
        apt.install("Mosquitto", "mosquitto")
    random = Random(seed)
    with Lab(tmp_path) as lab:
        line = Line(lab, random)
        faults = [line.node_stops, line.broker_stops, line.link_fails, line.link_is_slow]
        for step in range(8):
            line.publish_everywhere()
            with ExitStack() as stack:
                for fault in random.sample(faults, random.randint(1, 3)):
                    stack.enter_context(fault(random.choice(MACHINES)))
                    line.publish_everywhere()
            line.publish_everywhere()
            line.wait_for_all_messages()
            line.check_refused_message(f"picture/{step}")
            line.check_retained_value(str(step))
        for link in line.links:
            link.delay_s = 0.0
        line.burst(1, 2 * QUEUE_LIMIT)
        line.wait_for_all_messages()

        with line.node_stops(0):
            line.burst(0, QUEUE_LIMIT + 300)
        line.nodes[0].wait_for("connected to the MQTT broker")
        line.clients[0].publish("data", "end")
        missing = [len(set(line.sent) - set(client.receive_until("end"))) for client in line.clients]
        line.nodes[0].stop()
        lost = line.nodes[0].count("lost: dropped by the broker")
        assert missing == [0, lost, lost]
        assert lost >= 300
