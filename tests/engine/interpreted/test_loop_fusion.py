"""Tests that loop fusion preserves the behaviour of handlers, and that unsuitable handlers are not fused."""

import linecache
from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple

import pytest

from engine.core.errors import ProtocolBug
from engine.interpreted.loop_fusion import fuse
from engine.interpreted.simulator import Simulator
from engine.layers.application import Subscribe
from engine.layers.spanning_tree import SPANNING_TREE, Beacon
from engine.protocols.psvr import PSVR
from engine.registry import as_tuple, parameters
from tests.engine.support import Guarded

Handler = Callable[[Any, Any, int, int, Any], None]


class Layer(NamedTuple):
    """A small layer."""

    best: list[int]
    heard: list[list[int]]
    total: list[int]


class State(NamedTuple):
    """A stack of that layer."""

    low: Layer


class Offer(NamedTuple):
    """A message."""

    value: int
    size: int
    items: tuple[int, ...]


class Clock:
    """All of `net` that these handlers need."""

    def now(self) -> float:
        return 4.0


RECEIVERS = [(0, 1), (2, 0), (1, 1), (2, 1), (0, 0)]
OFFER = Offer(3, 4, (5, 3, 9, 3))


def fresh() -> State:
    """Return a new state for three nodes with two slots each."""
    return State(Layer([4, 2, 9], [[0, 7], [3, 1], [8, 2]], [0, 0, 0]))


def better(st: State, v: int, x: int) -> bool:
    return x < st.low.best[v]


def returns_early(st: State, net: Clock, v: int, j: int, m: Offer) -> None:
    if m.value >= st.low.best[v]:
        st.low.total[v] += 1
        return
    st.low.best[v] = m.value


def asks_a_helper(st: State, net: Clock, v: int, j: int, m: Offer) -> None:
    low, now, found = st.low, net.now(), 0
    for i in range(m.size):
        if better(st, v, m.items[i]):
            found += 1
    heard = low.heard
    heard[v][j] = found + int(now)


def names_things_otherwise(state: State, radio: Clock, me: int, slot: int, offer: Offer) -> None:
    low, value = state.low, offer.value
    row = low.heard[me]
    row[slot], receivers = value, len(row)
    low.total[me] += receivers
    while value > 0 and low.best[me] > 0:
        low.best[me] -= 1
        if low.best[me] == value:
            break


def renames_a_constant(st: State, net: Clock, v: int, j: int, m: Offer) -> None:
    limit = m.value
    if v == 1:
        limit = m.size
    st.low.best[v] = limit


def sees_those_before(st: State, net: Clock, v: int, j: int, m: Offer) -> None:
    st.low.total[0] += 1
    st.low.heard[v][j] = st.low.total[0]


@pytest.mark.parametrize(
    "handler",
    [returns_early, asks_a_helper, names_things_otherwise, renames_a_constant, sees_those_before],
    ids=lambda h: h.__name__,
)
def test_a_handler_fused_into_one_loop_leaves_the_same_state_as_one_call_per_receiver(
    handler: Handler,
) -> None:
    one_by_one, at_once = fresh(), fresh()
    for v, j in RECEIVERS:
        handler(one_by_one, Clock(), v, j, OFFER)
    fused = fuse(handler)
    assert fused is not None
    fused(at_once, Clock(), RECEIVERS, OFFER)
    assert at_once == one_by_one != fresh()


def test_a_fused_handler_looks_up_helper_functions_in_its_module(monkeypatch: pytest.MonkeyPatch) -> None:
    fused = fuse(asks_a_helper)
    assert fused is not None
    monkeypatch.setitem(globals(), "better", lambda st, v, x: True)
    st = fresh()
    fused(st, Clock(), [(1, 0)], OFFER)
    assert st.low.heard[1][0] == 4 + 4


def test_a_handler_is_fused_again_if_its_code_is_replaced(monkeypatch: pytest.MonkeyPatch) -> None:
    assert fuse(asks_a_helper, asks_a_helper.__code__) is not None
    monkeypatch.setattr(asks_a_helper, "__code__", returns_early.__code__)
    replaced, original = fresh(), fresh()
    fuse(asks_a_helper, asks_a_helper.__code__)(replaced, Clock(), RECEIVERS, OFFER)
    fuse(returns_early)(original, Clock(), RECEIVERS, OFFER)
    assert replaced == original


def test_a_fused_handler_reads_the_clock_once_per_frame() -> None:
    asked = []

    class Asked(Clock):
        def now(self) -> float:
            asked.append(1)
            return 4.0

    fused = fuse(asks_a_helper)
    assert fused is not None
    fused(fresh(), Asked(), RECEIVERS, OFFER)
    assert len(asked) == 1


def test_the_traceback_of_a_fused_handler_shows_the_original_line() -> None:
    fused = fuse(returns_early)
    assert fused is not None
    with pytest.raises(IndexError) as caught:
        fused(fresh(), Clock(), [(7, 0)], OFFER)
    assert str(caught.traceback[-1].statement).strip() == "if m.value >= st.low.best[v]:"


# --- what is not fused

STORES = "st.low.best[v] = m.value"
UNFIT = {
    "returns from a loop": "for i in range(m.size):\n        if m.items[i] == st.low.best[v]: return",
    "returns a value": "return m.value",
    "assigns to a parameter": "j += 1; st.low.heard[v][j] = 0",
    "may read what another receiver left": "if v == 0: left = m.value\n    st.low.best[v] = left",
    "adds to what another receiver left": "if v == 0: count = 0\n    count += 1",
    "has a scope inside": "st.low.best[v] = sum(x for x in m.items)",
    "has a function inside": "def inner(): return 1\n    st.low.best[v] = inner()",
    "tries": f"try: {STORES}\n    finally: st.low.total[v] += 1",
}


def written(rule: str, shown: str = "") -> Handler:
    """Compile a handler from the source `rule`. `shown` is the text that `inspect` finds, as after an edit."""
    name, made = f"<{rule}{shown}>", dict[str, Any]()
    exec(compile(rule, name, "exec"), made)
    lines = (shown or rule).splitlines(keepends=True)
    linecache.cache[name] = (len(lines), None, lines, name)
    handler: Handler = made["rule"]
    return handler


@pytest.mark.slow
@pytest.mark.parametrize("body", UNFIT.values(), ids=UNFIT.keys())
def test_loop_fusion_skips_a_handler_if_fusing_could_change_its_behaviour(body: str) -> None:
    assert fuse(written(f"def rule(st, net, v, j, m):\n    {STORES}\n"))
    assert not fuse(written(f"def rule(st, net, v, j, m):\n    {body}\n"))


def test_loop_fusion_skips_handlers_whose_source_is_unusual_outdated_or_unavailable() -> None:
    rule = f"def rule(st, net, v, j, m): {STORES}\n"
    assert fuse(written(rule))
    assert not fuse(written(f"def same(f): return f\n@same\n{rule}"))
    assert not fuse(
        written(
            f"def outer(value):\n    {rule.replace('m.value', 'value')}    return rule\nrule = outer(1)\n"
        )
    )
    assert not fuse(written(rule.replace("j, m", "*rest").replace("m.value", "0")))
    assert not fuse(written("rule = lambda st, net, v, j, m: None\n"))
    assert not fuse(written(rule, shown=rule.replace("m.value", "0")))
    sourceless = written(rule)
    linecache.cache.clear()
    assert not fuse(sourceless)


# --- in the simulator


def test_loop_fusion_accepts_every_message_handler_of_psvr() -> None:
    assert all(fuse(handler) is not None for layer in PSVR.layers for handler in layer.on.values())


def psvr(peers: list[list[int]], seed: int, loss: float, **more: Any) -> Simulator:
    """Return a simulator of PSVR on this network, in which the first and the last node subscribe."""
    par = as_tuple(PSVR, {**parameters(PSVR, {"lease_s": 2.0, "forget_s": 5.0}, []), "max_depth": len(peers)})
    sim = Simulator(PSVR, peers, par, root=0, channels=2, seed=seed, loss=loss, **more)
    for v, row in enumerate(sim.peers):
        sim.st.hood.degree[v] = len(row)
        sim.st.hood.peer[v][:] = row
    for v in (0, len(peers) - 1):
        sim.inject(v, Subscribe(0))
    return sim


def test_single_stepping_does_not_use_fused_handlers() -> None:
    sim = psvr([[1, 2], [0, 2], [0, 1]], 1, 0.0)

    def never(st: Any, net: Any, receivers: Any, m: Any) -> None:
        raise AssertionError("a step serves one receiver")

    sim.fused = dict.fromkeys(sim.handlers, never)
    while sim.now < 5.0:
        sim.step()
    assert sim.st.tree.heard_root[2] == [0, 0]
    with pytest.raises(AssertionError, match="one receiver"):
        sim.run(7.0)


def test_replacing_a_handler_in_the_simulator_also_disables_its_loop_fused_version() -> None:
    sim = psvr([[1, 2], [0, 2], [0, 1]], 1, 0.0)
    heard = []
    sim.handlers[sim.kinds[Beacon]] = lambda st, net, v, j, m: heard.append(v)
    sim.run(5.0)
    assert set(heard) == {0, 1, 2}


def reads_its_neighbour(st: Any, net: Any, v: int, j: int, m: Any) -> None:
    """Handle a beacon by reading another node's state, which the guard must reject."""
    st.tree.heard[v][j] = st.tree.dist[st.hood.peer[v][j]]


def test_guarding_node_state_disables_loop_fusion_and_detects_reads_of_another_nodes_state(
    monkeypatch,
) -> None:
    assert fuse(reads_its_neighbour) is not None  # but for the guard it would be
    on = {**SPANNING_TREE.on, Beacon: reads_its_neighbour}
    layers = tuple(replace(layer, on=on) if layer is SPANNING_TREE else layer for layer in PSVR.layers)
    cheating = replace(PSVR, layers=layers)
    for spec in (PSVR, cheating):
        par = as_tuple(spec, {**parameters(spec, {}, []), "max_depth": 3})
        sim = Simulator(spec, [[1], [0, 2], [1]], par, root=0, guard=Guarded)
        monkeypatch.setattr(Guarded, "sim", sim)
        for v, row in enumerate(sim.peers):
            sim.st.hood.degree[v] = len(row)
            sim.st.hood.peer[v][:] = row
        assert not any(sim.fused.values())
        if spec is PSVR:
            sim.run(5.0)
        else:
            with pytest.raises(ProtocolBug, match="reaches for node"):
                sim.run(5.0)
