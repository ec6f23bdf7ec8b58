"""Tests the publishers and subscribers that the picture of a sweep's network states."""

import pytest

from backend.jobs import folders, networks
from engine.run.measure.books import books_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep

BASE = {"version": 1, "topology": {"kind": "line", "n": 6}, "protocol": {"name": "psvr"}, "duration_s": 4}
TIMES = {"start_s": 2, "rate_per_s": 1, "publications": "periodic"}


def request(t, do, node, channel="c1"):
    return {"t": t, "do": do, "node": node, "channel": channel}


def roles_in(root, axes=(), **fields):
    """Store a sweep with three seeds, and return the publishers, the subscribers and `roles_seed` of each run."""
    sweep = load_sweep({"version": 1, "base": BASE | fields, "axes": list(axes), "repetitions": 3})
    folders.make(root, "a", sweep)
    pictures = (networks.network(root, "a", run).picture for run in range(sweep.runs))
    return [(x.publishers, x.subscribers, x.roles_seed) for x in pictures]


@pytest.mark.parametrize(
    ("subscribers", "ids"), [(["4", "2"], "24"), (6, "012345"), ({"share": 1}, "012345")]
)
def test_roles_that_no_seed_changes_name_no_seed(tmp_path, subscribers, ids):
    workload = {"publishers": ["1"], "subscribers": subscribers, "start_s": 2, "rate_per_s": 0.001}
    assert roles_in(tmp_path, workload=workload) == [(["1"], list(ids), None)] * 3


def test_drawn_roles_are_the_roles_of_the_simulated_run_and_name_its_seed(tmp_path):
    workload = {"publishers": 2, "subscribers": {"share": 0.5}, **TIMES}
    found = roles_in(tmp_path, workload=workload)
    assert len({str(roles[:2]) for roles in found}) > 1
    for publishers, subscribers, seed in found:
        run = Run(load_scenario(BASE | {"workload": workload, "seed": seed}), trace="none")
        run.advance(4)
        (subscribed,) = run.simulation.topics.subscribers.values()
        assert set(map(run.network.index, subscribers)) == set(subscribed)
        assert set(map(run.network.index, publishers)) == {p.node for p in books_of(run).measured}


def test_subscriptions_that_move_name_the_seed(tmp_path):
    workload = {"publishers": ["1"], "subscribers": ["2"], "churn_per_s": 5, **TIMES}
    for run, (_, subscribers, seed) in enumerate(roles_in(tmp_path, workload=workload)):
        assert len(subscribers) > 1
        assert seed == load_sweep({"version": 1, "base": BASE, "axes": [], "repetitions": 3}).seed(run)


def test_each_point_has_its_own_roles(tmp_path):
    axis = {"path": "workload.publishers", "values": [["1"], ["3"]], "labels": ["a", "b"]}
    found = roles_in(tmp_path, [axis], workload={"subscribers": ["2"], **TIMES})
    assert found == [(["1"], ["2"], None)] * 3 + [(["3"], ["2"], None)] * 3


def test_events_give_roles_unless_the_subscription_ends_before_the_first_publication(tmp_path):
    events = [
        *(request(0, "subscribe", node) for node in "123"),
        request(0, "subscribe", "3", "other"),
        *(request(1, "unsubscribe", node) for node in "13"),
        request(2, "publish", "0"),
        request(3, "unsubscribe", "2"),
        request(3, "subscribe", "4"),
    ]
    assert roles_in(tmp_path, events=events)[0] == (["0"], ["2", "3", "4"], None)


def test_a_run_with_an_invalid_workload_has_a_picture_without_roles(tmp_path):
    axis = {"path": "topology.n", "values": [6, 3]}
    assert roles_in(tmp_path, [axis], workload=TIMES | {"publishers": ["5"]})[-1] == (None, None, None)
