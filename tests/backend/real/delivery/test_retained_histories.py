"""Compares bridged nodes with a model of the rule for retained values, over seeded histories in virtual time.

The model knows only the order of the events. A publication is the right value for as long as an unbroken chain of
running nodes has known it. Without such a chain, the brokers only have to agree.
"""

from itertools import combinations
from random import Random

import pytest

from tests.backend.real.virtual import Mesh
from tests.engine.support import long_unless

NODES, TOPIC = range(3), "valve"
pytestmark = pytest.mark.slow


class Site:
    """Three nodes, each with a broker that is reduced to its value for one topic. An empty value is a deletion."""

    def __init__(self, seed):
        self.mesh = Mesh(list(combinations(NODES, 2)), "psvr2", seed=seed)
        self.brokers, self.imports = dict.fromkeys(NODES, b""), []
        for k in NODES:
            self.start(k)

    def start(self, k):
        topics = self.mesh.start(k).topics
        topics.keep_session()
        topics.subscribe("#")
        if self.brokers[k]:
            topics.publish(TOPIC, self.brokers[k], 1, True, stored=True)

    def publish(self, k, value, age_s=0.0):
        self.brokers[k] = value
        self.mesh[k].topics.publish(TOPIC, value, 1, True, age_s=age_s)

    def run(self, seconds):
        self.mesh.run(seconds)
        self.imports = []
        for k, station in self.mesh.stations.items():
            for m in station.inbox:
                if m.retain:
                    self.brokers[k] = m.payload
                    self.imports.append(m.payload)
            station.inbox.clear()
        return {self.brokers[k] for k in self.mesh.stations}


@pytest.mark.parametrize("seed", [long_unless(seed == 0, seed) for seed in range(40)])
def test_all_mqtt_brokers_end_with_the_latest_retained_value_that_a_running_node_knows(seed):
    random, site, latest, snapshots = Random(seed), Site(seed), None, [b""]
    missed = {k: set() for k in NODES}  # a returning node may first catch up on these publications
    site.run(15)
    for step in range(12):
        k, action = random.choice(NODES), random.choice(["publish", "delete", "stop", "stop", "restore"])
        if action in ("publish", "delete") and k in site.mesh.stations:
            latest = b"%d" % step if action == "publish" else b""
            snapshots.append(latest)
            site.publish(k, latest)
            for absent in missed.keys() - site.mesh.stations.keys():
                missed[absent].add(latest)
        else:
            was_running = k in site.mesh.stations
            site.mesh.kill(k)
            latest = latest if site.mesh.stations else None
            if action == "restore":
                site.brokers[k] = random.choice(snapshots)
            if action == "restore" or not was_running:
                site.start(k)
        values = site.run(45)
        assert len(values) <= 1, (step, action, k)
        if latest is not None:
            assert values == {latest}, (step, action, k)
            assert set(site.imports) <= {latest} | missed[k], (step, action, k)
        if k in site.mesh.stations:
            missed[k].clear()


@pytest.mark.parametrize("latest", [b"new", b""])
def test_a_stale_retained_value_never_reaches_the_broker_of_a_just_restarted_node(latest, caplog):
    site = Site(1)
    site.publish(0, b"old")
    site.run(12)
    site.mesh.kill(2)
    site.publish(0, latest)
    site.run(2)
    site.start(0)
    site.start(2)
    assert (site.run(20), set(site.imports)) == ({latest}, {latest})
    assert "unknown age on valve" in caplog.text


@pytest.mark.parametrize("delay_s", [0, 10])
@pytest.mark.parametrize(("absence_s", "winner"), [(5, b"waited"), (20, b"live")])
def test_a_retained_value_queued_while_a_bridge_was_down_wins_unless_the_topic_changed_meanwhile(
    delay_s, absence_s, winner
):
    site = Site(1)
    site.run(12)
    site.publish(0, b"live")
    site.run(10)
    site.start(1)
    site.mesh.run(delay_s)
    site.publish(1, b"waited", absence_s + delay_s)
    assert site.run(20) == {winner}
    assert site.mesh[1].counters["retained conflicts"] == (winner == b"live")


def test_conflicting_undated_retained_values_converge_with_a_warning_and_traffic_stops():
    site = Site(1)
    for k in NODES:
        site.brokers[k] = b"%d" % k
        site.start(k)
    assert len(site.run(30)) == 1
    assert site.mesh.total("retained conflicts") >= 2
    streams = [x for k in NODES for x in site.mesh[k].topics.streams.publisher.store.streams.values()]
    ends = [x.end for x in streams]
    site.run(60)
    assert [x.end for x in streams] == ends


@pytest.mark.parametrize("delay_s", [0, 10])
def test_live_subscribers_get_an_outdated_retained_value_followed_by_the_current_value(delay_s):
    site = Site(1)
    site.run(12)
    site.publish(0, b"live")
    site.run(10)
    site.start(1)
    site.mesh.run(delay_s)
    site.publish(1, b"waited", 20 + delay_s)
    site.mesh.run(20)
    assert site.mesh[0].payloads == site.mesh[2].payloads == [b"waited", b"live"]


@pytest.mark.parametrize("delay_s", [0, 10])
def test_a_warning_is_logged_when_a_delayed_retained_value_replaces_one_of_almost_the_same_age(
    delay_s, caplog
):
    site = Site(1)
    site.run(12)
    site.publish(0, b"live")
    site.run(10)
    site.start(1)
    site.mesh.run(delay_s)
    site.publish(1, b"waited", 10.5 + delay_s)
    assert len(site.run(20)) == 1
    assert "on valve is replaced" in caplog.text


def test_a_node_not_subscribed_to_a_topic_does_not_warn_of_its_retained_conflicts():
    site = Site(1)
    site.run(12)
    site.publish(0, b"live")
    site.run(2)
    topics = site.mesh.start(1).topics
    topics.keep_session()
    topics.publish(TOPIC, b"local", 1, True, stored=True)
    site.mesh.run(20)
    assert topics._retained.get(TOPIC).whole.payload == b"live"
    assert (site.mesh[1].inbox, site.mesh[1].counters["retained conflicts"]) == ([], 0)
