"""Tests that the work of judges and routes grows linearly with the network. The tests count lines of Python, not time."""

import sys
from random import Random

import pytest

from engine.core.search import where
from engine.core.underlay import Underlay
from engine.layers.chains import end_of
from engine.layers.sorting import sort_nodes
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, subscribe


def lines_run(work, counted="line"):
    """Call `work`, and return how many lines of Python it executes, or how many calls it makes with `counted` = "call"."""
    count, before = 0, sys.gettrace()

    def trace(frame, event, arg):
        nonlocal count
        count += event == counted
        return trace

    sys.settrace(trace)
    try:
        work()
    finally:
        sys.settrace(before)
    return count


def lines_to_judge(protocol, topology, seconds):
    """Return the number of lines of Python that judging the whole network takes, as after a change of its links."""
    document = document_of(protocol, topology, [subscribe("0", t=seconds - 1)], seconds)
    run = Run(load_scenario(document), judged=False)
    run.advance(seconds)
    run.simulation.legitimacy.network_changed()
    return lines_run(run.simulation.judged)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["spine", "rb"])
def test_checking_an_overlays_state_takes_almost_linear_work_in_the_number_of_peers(protocol):
    small, large = (
        lines_to_judge(protocol, {"kind": "geometric", "n": n, "mean_degree": 8}, 1) for n in (40, 240)
    )
    assert large < 9 * small


@pytest.mark.parametrize("protocol", ["simple-routing", "mft", "sb"])
def test_checking_routing_tables_on_a_line_takes_linear_work_in_the_number_of_nodes(protocol):
    small, large = (lines_to_judge(protocol, {"kind": "line", "n": n}, 7) for n in (10, 60))
    assert large < 9 * small


def test_finding_a_route_to_a_near_node_takes_the_same_work_in_any_network_size():
    def lines_for_route(n):
        peers = [[(v - 1) % n, (v + 1) % n] for v in range(n)]
        routes = Underlay(peers, [[1, 0]] * n, [[True, True]] * n, [True] * n, range(n))
        assert routes.distance(0, n // 2) == n // 2
        return lines_run(lambda: routes.next_slot(0, 3))

    assert lines_for_route(20) == lines_for_route(200)


def test_following_next_hops_ends_at_the_last_node_of_a_path_or_at_a_node_on_a_cycle():
    step = [0, 0, 1, 4, 5, 3, 3]
    assert end_of(step, 2) == 0
    assert end_of(step, 6) in {3, 4, 5}


@pytest.mark.parametrize("n", [0, 1, 2, 3, 100])
def test_sort_nodes_orders_node_indices_by_ascending_key(n):
    key, order = Random(n).sample(range(1000), n), [0] * n
    sort_nodes(order, key, n)
    assert order == sorted(range(n), key=key.__getitem__)


def many_topics(count):
    """Return a scenario in which one node subscribes to `count` topics at the same time."""
    events = [{"t": 10, "do": "subscribe", "node": "4", "channel": f"a/{i}"} for i in range(count)]
    return load_scenario(document_of("brokers", {"kind": "line", "n": 5}, events, 11))


@pytest.mark.slow
def test_simulating_4_times_the_subscriptions_executes_under_5_times_the_lines_of_code():
    def lines(count):
        scenario = many_topics(count)
        return lines_run(lambda: Run(scenario, judged=False).advance(11))

    lines(1)  # the first run loads code
    assert lines(400) < 5 * lines(100)


def test_each_of_many_simultaneous_commands_adds_one_sample_of_state_correctness():
    def samples(count):
        run = Run(many_topics(count))
        run.advance(11)
        return len(run.samples)

    assert samples(100) - samples(1) == 99


@pytest.mark.slow
def test_checking_the_state_during_a_burst_of_subscriptions_takes_linear_work():
    def lines(count):
        scenario = many_topics(count)
        return lines_run(lambda: Run(scenario).advance(11))

    lines(1)  # the first run loads code
    assert lines(400) < 5 * lines(100)


@pytest.mark.slow
def test_checking_mft_state_for_4_times_the_subscriptions_executes_under_5_times_the_lines_of_code():
    def lines(count):
        events = [
            {"t": 10 + k / 100, "do": "subscribe", "node": str(k % 3), "channel": f"c{k}"}
            for k in range(count)
        ]
        run = Run(load_scenario(document_of("mft", {"kind": "line", "n": 3}, events, 13)))
        run.advance(9.99)
        return lines_run(lambda: run.advance(10 + count / 100))

    assert lines(240) < 5 * lines(60)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["brokers", "sb", "sf"])
def test_table_searches_in_a_state_check_grow_linearly_with_the_number_of_subscriptions(
    protocol, monkeypatch
):
    """The compiled engine judges everything in each sample. A search hides its work from `lines_run`, so it is counted."""
    searched, places = [], where.__iter__

    def counted(search):
        begin = search.begin
        for k in places(search):
            searched.append(k + 1 - begin)
            begin = k + 1
            yield k
        searched.append(min(search.end, len(search.row)) - begin)

    def entries_searched(count):
        events = [subscribe(str(k % 3), t=10) | {"channel": f"c{k}"} for k in range(count)]
        run = Run(load_scenario(document_of(protocol, {"kind": "line", "n": 3}, events, 11)), judged=False)
        run.advance(11)
        searched.clear()
        with monkeypatch.context() as patch:
            patch.setattr(where, "__iter__", counted)
            assert not any(run.simulation.judged())
        return sum(searched)

    assert entries_searched(240) < 5 * entries_searched(60)
