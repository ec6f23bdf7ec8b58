"""Tests the index of ongoing transmissions: a node finds exactly the transmissions that it hears, and reads no others."""

from itertools import accumulate
from random import Random
from types import SimpleNamespace

import pytest

from engine.core.declare import NONE
from engine.core.medium import transmissions


class Counted(list):
    """A list that counts how often it is read."""

    reads = 0

    def __getitem__(self, i):
        self.reads += 1
        return super().__getitem__(i)


def ring(n: int) -> SimpleNamespace:
    """A `net` in which every node hears two on either side."""
    rows = [sorted((v + k) % n for k in (-2, -1, 1, 2)) for v in range(n)]
    net = SimpleNamespace(signals_at=[0, *accumulate(map(len, rows))], rows=rows)
    net.signal_to = [w for row in rows for w in row]
    net.signal_mw = [1.0 + i for i in range(4 * n)]
    net.signal_index = lambda v, w: 4 * v + rows[v].index(w) if w in rows[v] else NONE
    vars(net).update(transmissions.tables({}, net.signals_at))
    return net


def add(net: SimpleNamespace, v: int, now: float, begin: float, end: float) -> None:
    """Add a transmission of node v to the index, enlarging the tables if they are full."""
    if transmissions.lacks_room(net):
        vars(net).update(transmissions.enlarged(net))
    transmissions.add_transmission(net, v, now, begin, end)


def test_the_index_of_nearby_transmissions_agrees_with_a_brute_force_search() -> None:
    r, net, sent, now = Random(1), ring(30), [], 0.0
    for step in range(2000):
        now += r.expovariate(100.0 if step // 200 % 2 else 1.0)  # crowded and quiet in turns
        v, begin = r.randrange(30), now + r.choice([0.0, 0.1])
        sent.append((v, begin, begin + r.uniform(0.1, 2.0)))
        add(net, v, now, *sent[-1][1:])
        if r.random() < 0.05:
            net.signal_mw = [r.choice([0.0, r.random()]) for _ in net.signal_mw]
            transmissions.clear_lists(net)
        w, since = r.randrange(30), min([now, *(a for _, a, b in sent[-400:] if b >= now)])
        power = {u: net.signal_mw[4 * u + net.rows[u].index(w)] for u in net.rows[w]} | {w: 0.0}
        expected = [(u, b, power[u]) for u, _, b in sent[::-1] if b > since and (u == w or power.get(u))]
        places = net.nearby[: transmissions.find_nearby(net, w, NONE, since)]
        found = [(net.tx_node[i], net.tx_time[i][1], net.nearby_mw[k]) for k, i in enumerate(places)]
        assert found == expected


@pytest.mark.slow
def test_the_work_for_a_transmission_does_not_grow_with_the_network() -> None:
    def reads(n: int) -> float:
        """Return the number of table reads per node in a ring of n nodes."""
        r, net = Random(2), ring(n)
        for k in range(6 * n):
            if k == 3 * n:
                net.tx_time = Counted(net.tx_time)
            v, now = r.randrange(n), k / n
            add(net, v, now, now, now + 0.2)
            for w in net.rows[v]:
                transmissions.find_nearby(net, w, v, now)
        return net.tx_time.reads / n

    assert reads(1600) < 1.2 * reads(50)
