"""Tests that the token ring of docs/declared-protocols.md ends with one token in each ring, from any state."""

from collections.abc import Callable
from itertools import pairwise
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as some

from engine.core.trace import SEND
from engine.interpreted.simulator import Simulator
from engine.protocols.token_ring import TOKEN_RING, K, Token, Value, take, tell
from engine.registry import as_tuple, parameters
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import FakeNet, document_of, legitimate, rings

FAST = {"hello_s": 0.5, "hello_timeout_s": 1.6, "beacon_s": 0.5, "number_s": 0.5, "tell_s": 0.2}


def token_ring(topology: dict[str, Any], events: list[dict[str, Any]], **more: Any) -> Run:
    """Return a new run of the token ring with shortened periods, at time 0."""
    params = {**FAST, **more.pop("params", {})}
    document = document_of("token-ring", topology, events, 60, params=params, **more)
    return Run(load_scenario(document), trace="all")


def holders(run: Run) -> list[int]:
    """Return the number of tokens in each ring: the positions whose value the next position has yet to copy."""
    st, truth = run.simulation.sim.st, run.simulation.truth()
    found = []
    for ring in rings(truth):
        values = [st.token.value[v][truth.pos[v].index(p)] for p, v in enumerate(ring)]
        moves = sum(x != y for x, y in pairwise(values))
        found.append(moves + (values[0] == values[-1]))
    return found


@some.composite
def networks(draw: Callable[..., Any]) -> dict[str, Any]:
    """A random network, connected or not."""
    n = draw(some.integers(1, 16))
    if n <= 4:
        return {"kind": "line", "n": n}
    degree = draw(some.sampled_from([2.5, 3.5]))
    return {"kind": "gnp", "n": n, "mean_degree": degree, "allow_disconnected": draw(some.booleans())}


@pytest.mark.slow
@settings(max_examples=12, deadline=None, suppress_health_check=list(HealthCheck))
@given(networks(), some.integers(0, 10_000), some.sampled_from([0.0, 0.05]))
def test_from_any_state_every_ring_ends_with_exactly_one_token(
    topology: dict[str, Any], seed: int, loss: float
) -> None:
    corrupt = [{"t": 6, "do": "corrupt", "node": "*", "layer": "*"}]
    run = token_ring(topology, corrupt, seed=seed, radio={"kind": "ideal", "loss": loss})
    run.advance(6.0)
    while run.now < 120.0 and not (run.since[-1] is not None and run.now > run.since[-1] + 2.0):
        run.advance(run.now + 0.5)
    assert run.samples[-1][1][-1] == 0
    assert holders(run) == [1] * len(set(run.simulation.part()))


def test_surplus_tokens_after_corruption_are_counted_as_errors_and_merge_into_one() -> None:
    run = token_ring({"kind": "ring", "n": 8}, [])
    run.advance(10.0)
    assert legitimate(run)
    run.command({"do": "corrupt", "node": "5", "layer": "token", "field": "value", "value": 77})
    assert run.samples[-1][1][run.layers.index("token")] == holders(run)[0] - 1 > 0
    run.advance(40.0)
    assert holders(run) == [1]
    assert legitimate(run)


def test_the_token_visits_every_position_in_turn() -> None:
    run = token_ring({"kind": "grid", "rows": 3, "cols": 3}, [])
    run.advance(20.0)
    run.drain()
    run.advance(40.0)
    sent = [r[7] for r in run.drain() if r[0] == SEND and isinstance(r[7], Token)]
    assert len(sent) > 2 * 16
    assert all(m.goal == (m.from_pos + 1) % 16 for m in sent)
    assert all(b.from_pos == a.goal for a, b in pairwise(sent))


def test_a_token_lost_in_transit_is_restored_by_periodic_retransmission() -> None:
    run = token_ring({"kind": "line", "n": 3}, [])
    run.advance(10.0)
    value = max(run.simulation.sim.st.token.value[0])
    run.command({"do": "set-loss", "loss": 1.0})
    run.advance(12.0)
    run.command({"do": "set-loss", "loss": 0.0})
    run.advance(22.0)
    assert max(run.simulation.sim.st.token.value[0]) > value + 1
    assert holders(run) == [1]


def stack() -> Any:
    """Return the state of a ring of two nodes, with position 0 at node 0 and position 1 at node 1."""
    values = {**parameters(TOKEN_RING, {}, []), "max_depth": 2}
    sim = Simulator(TOKEN_RING, [[1], [0]], as_tuple(TOKEN_RING, values), root=0)
    for v in (0, 1):
        sim.st.hood.degree[v], sim.st.hood.up[v][0] = 1, 1
        sim.st.ring.length[v], sim.st.ring.size[v], sim.st.ring.pos[v][0] = 2, 1, v
        sim.st.ring.near_size[v][0], sim.st.ring.near[v][0][0] = 1, 1 - v
    return sim.st


@pytest.mark.parametrize(
    ("node", "own", "heard", "now"),
    [(0, 5, 5, 6), (0, 5, 4, 5), (0, K - 1, K - 1, 0), (1, 5, 6, 6), (1, 5, 5, 5)],
)
def test_ring_position_0_increments_the_token_counter_and_other_positions_copy_it(
    net: FakeNet, node: int, own: int, heard: int, now: int
) -> None:
    st = stack()
    st.token.value[node][0] = own
    take(st, net, node, 0, Token(1 - node, node, heard))
    assert (st.token.value[node][0], st.token.fresh[node][0]) == (now, int(now != own))


def test_a_changed_counter_is_sent_as_a_token_message_first_and_as_a_value_message_afterwards(
    net: FakeNet,
) -> None:
    st = stack()
    st.token.value[1][0], st.token.fresh[1][0] = 9, 1
    tell(st, net, 1)
    tell(st, net, 1)
    assert net.sent == [(1, 0, Token(1, 0, 9)), (1, 0, Value(0, 9))]


def test_the_report_and_the_inspector_show_the_token_rings_layers() -> None:
    run = token_ring({"kind": "line", "n": 4}, [])
    run.advance(12.0)
    report = run_report(run)
    assert list(report["legitimacy"]) == run.layers == ["neighbourhood", "tree", "ring", "token"]
    assert report["ring"]["length"] == 6
    assert report["publications"] == []
    assert report["parts"][0]["wrong_nodes"] == dict.fromkeys(run.layers, 0)
    assert list(views.node_columns(run.simulation)) == [
        "flags",
        "parent",
        "depth",
        "root",
        "ring_length",
        "part",
    ]
    layer = views.inspect(run.simulation, 1)["layers"][-1]
    assert [fact["label"] for fact in layer["facts"]] == ["Value", "Holds the token"]
    assert len(layer["facts"][0]["value"].split(", ")) == 2  # its two positions
    where = [views.inspect(run.simulation, v)["layers"][-1]["facts"][1]["value"] for v in range(4)]
    assert sum(x.startswith("at ") for x in where) <= 1 < where.count("no")
