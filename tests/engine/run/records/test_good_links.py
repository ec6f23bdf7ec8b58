"""Tests that the neighbourhood is wrong while good links are unused, and that no other unused link is an error."""

import pytest

from engine.run.run import Run
from tests.engine.support import document_of, legitimate, play, subscribe, walkers

DISK, SIGNALS = {"kind": "unit-disk"}, {"kind": "log-distance", "mac": "simple", "shadowing_db": 0}
LINE, GRID = {"kind": "line", "n": 3}, {"kind": "grid", "rows": 3, "cols": 3}
DEAF = {"hello_s": 60, "hello_timeout_s": 300}
"""No link can be in use before both ends have sent two hellos, so these nodes know no neighbour for nearly a minute."""
PICKY = {"quality_in": 0.8, "quality_out": 0.4}
MOVE = {"t": 1, "do": "move-node", "node": "1", "x": 40, "y": 0}
LINK = {"t": 0, "link": ["0", "1"]}


def placed(*metres):
    nodes = [{"id": str(v), "x": x, "y": 0} for v, x in enumerate(metres)]
    return {"kind": "explicit", "nodes": nodes, "range_m": 50}


def deaf(topology=LINE, radio=DISK, events=(), seconds=2, **params):
    return document_of("single-tree", topology, list(events), seconds, radio=radio, params=DEAF | params)


def approaching(radio, stop_m):
    paths = {"b": [[0, 500, 0], [1, stop_m, 0]]}
    more = {"radio": radio, "protocol": {"name": "single-tree", "params": DEAF}, "duration_s": 3}
    return walkers({"a": [0, 0], "b": [500, 0]}, paths) | more


# The second value counts the ends of the good links. With SIGNALS, a link of 10 m is good, and a link of 40 m is weak.
UNUSED = {
    "grid": (deaf(GRID), 24),
    "sleeping": (deaf(radio=DISK | {"mac": "low-power-listening"}, seconds=30), 4),
    "lora": (deaf(placed(0, 100), {"kind": "lora"}, seconds=30), 2),
    "threshold": (deaf(radio={"kind": "ideal"}, **PICKY), 4),
    "below the threshold": (deaf(radio={"kind": "ideal", "loss": 0.3}, **PICKY), 0),
    "lossy": (deaf(radio=DISK | {"loss": 0.3}), 4),
    "weak": (deaf(radio=DISK | {"loss": 0.6}), 0),
    "weak signal": (deaf(placed(0, 10, 50), SIGNALS), 2),
    "weak signal after a move": (deaf(placed(0, 10), SIGNALS, [MOVE]), 0),
    "own power": (deaf(placed(0, 10), SIGNALS | {"nodes": [{"match": "0", "tx_dbm": -40}]}), 0),
    "failed node": (deaf(events=[{"t": 1, "do": "fail-node", "node": "0"}]), 2),
    "failed link": (deaf(events=[LINK | {"t": 1, "do": "fail-link"}]), 2),
    "one-way link": (deaf(events=[LINK | {"t": 1, "do": "fail-link", "oneway": True}]), 2),
    "new loss": (deaf(events=[LINK | {"t": 1, "do": "set-loss", "loss": 0.9}]), 2),
    "during a burst": (deaf(events=[{"t": 1, "do": "loss-burst", "loss": 1, "duration_s": 5}]), 0),
    "after a burst": (deaf(events=[{"t": 0, "do": "loss-burst", "loss": 1, "duration_s": 1}]), 4),
    "mobile, in range": (approaching(DISK, 10), 2),
    "mobile, out of range": (approaching(DISK, 40), 0),
    "mobile, good signal": (approaching(SIGNALS, 10), 2),
    "mobile, weak signal": (approaching(SIGNALS, 40), 0),
}  # fmt: skip


@pytest.mark.parametrize(("document", "ends"), UNUSED.values(), ids=UNUSED)
def test_each_end_of_an_unused_good_link_is_wrong_and_the_tree_is_judged_without_it(document, ends):
    run = play(document)
    assert run.samples[-1][1][:2] == (ends, 0)
    assert (run.recoveries.last.since[0] is None) == (ends > 0)
    assert Run(run.scenario, saved=run.kept()).simulation.judged()[:2] == (ends, 0)


def test_the_start_up_ends_when_all_links_are_in_use():
    run = play(document_of("flooding", GRID, [], 0.1, radio=DISK))
    while sum(map(sum, run.simulation.overlay("neighbourhood", "up"))) < 24:
        assert not legitimate(run)
        run.advance(run.now // 0.5 * 0.5 + 0.5)
    assert run.since == [run.now]


CROWDED = document_of("flooding", placed(0, 1, 2, 3, 4), [], 40, radio=DISK, params={"max_neighbours": 2})


def test_a_good_link_may_stay_unused_if_an_end_has_no_room():
    assert not legitimate(play(CROWDED, 0.5))
    assert legitimate(play(CROWDED))


def test_subscriptions_that_wait_for_the_tree_do_not_wait_for_unused_good_links():
    """The link between 1 and 2 works only around the checks at whole seconds, which is too short to use it."""
    link = {"link": ["1", "2"]}
    events = [subscribe("1"), link | {"t": 0, "do": "fail-link"}]
    events += [
        link | {"t": t + dt, "do": do}
        for t in range(1, 9)
        for dt, do in ((-0.1, "restore-link"), (0.1, "fail-link"))
    ]
    run = play(document_of("sf", {"kind": "ring", "n": 3}, events, 8, radio=DISK))
    assert run.samples[-1][1][0] == 2
    assert not any(run._tree_setup._waits(run.simulation))


@pytest.mark.slow
def test_both_engines_find_the_same_unused_links():
    for document in (CROWDED, *(x for name, (x, _) in UNUSED.items() if name not in ("sleeping", "lora"))):
        document = document | {"protocol": document["protocol"] | {"name": "psvr"}}
        assert play(document, engine="compiled").samples == play(document).samples, document
