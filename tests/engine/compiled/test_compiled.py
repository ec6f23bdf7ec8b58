"""Tests which code the compiled engine refuses, which limits it enforces on rules, and how its queue and digest work."""

import math
from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np
import pytest

from engine.compiled import kernel, subset
from engine.compiled.kernel import IS_HEAP
from engine.core.declare import Message
from engine.core.errors import OutsideSubset, ProtocolBug
from engine.layers.application import Publish
from engine.protocols.flooding import FLOOD, FLOODING
from engine.registry import PROTOCOLS
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine import odd
from tests.engine.cases import differences, seen
from tests.engine.support import play


def document(name: str, n: int = 4, duration: float = 10.0, **params: Any) -> dict[str, Any]:
    """Return a scenario that runs this protocol on a line of n nodes."""
    return {
        "version": 1,
        "topology": {"kind": "line", "n": n},
        "protocol": {"name": name, "params": params},
        "duration_s": duration,
    }


@pytest.fixture(autouse=True)
def odd_protocols(monkeypatch: pytest.MonkeyPatch) -> None:
    """Register the test protocols that misbehave or stress the engine."""
    for spec in (odd.STRAYING, odd.UNEVEN, odd.ASKING):
        monkeypatch.setitem(PROTOCOLS, spec.name, spec)


# --- rules that each use one construct that cannot be compiled; the tests expect it on the first line of the body


def lists(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = max([x for x in st.odd.peer[v]])  # noqa: C416


def text(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = int("7")


def mapping(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = {0: 1}[0]


def generator(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = max(x for x in st.odd.peer[v])


def by_module(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = odd.hurry(st, net, v)  # type: ignore[func-returns-value]


def row_as_number(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = st.odd.peer[v]


def power(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = int(net.uniform(v) ** 3)


def logarithm(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = int(math.log(1.0 + net.uniform(v)))


def fraction(st: Any, net: Any, v: int) -> None:
    st.odd.small[v] = net.uniform(v)


def closure() -> Callable[..., None]:
    """Return a rule that is a closure, which the compiled engine must refuse."""
    held = 7

    def rule(st: Any, net: Any, v: int) -> None:
        st.odd.small[v] = held

    return rule


OUTSIDE = [
    (lists, "builds a list"),
    (text, "is text"),
    (mapping, "builds a dictionary"),
    (generator, "is a generator"),
    (power, "raises to a power"),
    (logarithm, r"`math\.log` differs in its last bit"),
    (fraction, r"nothing compiled does setitem\(.*float64\)"),
    (by_module, "through its module"),
    # The source check cannot see that.
    (row_as_number, r"`st.odd.small\[v\] = st.odd.peer\[v\]`: nothing compiled does setitem\("),
]


@pytest.mark.slow
@pytest.mark.parametrize(("rule", "why"), OUTSIDE, ids=lambda x: getattr(x, "__name__", ""))
def test_code_that_cannot_be_compiled_is_reported_with_its_file_and_line(
    rule: Any, why: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(PROTOCOLS, "made-up", odd.with_timer(rule))
    with pytest.raises(OutsideSubset, match=why) as refused:
        Run(load_scenario(document("made-up")), engine="compiled")
    line = rule.__code__.co_firstlineno + 1
    assert any(f"test_compiled.py:{line}: " in breach for breach in refused.value.breaches), refused.value


def test_compiled_engine_refuses_a_rule_that_is_a_closure_and_names_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setitem(PROTOCOLS, "made-up", odd.with_timer(closure()))
    with pytest.raises(OutsideSubset, match=r"closure\.<locals>\.rule: not a function at module level"):
        Run(load_scenario(document("made-up")), engine="compiled")


class PublishWithHops(NamedTuple):
    channel: int
    publication: int
    hops: int = 7


def test_compiled_engine_refuses_a_request_whose_default_it_would_lose() -> None:
    request = Message(PublishWithHops, "publish", "local", "The application publishes.")
    layer = replace(FLOOD, on={PublishWithHops if m is Publish else m: rule for m, rule in FLOOD.on.items()})
    spec = replace(FLOODING, layers=(FLOODING.layers[0], layer), requests=(*FLOODING.requests[:2], request))
    with pytest.raises(OutsideSubset, match=r"PublishWithHops\.hops: is a further field of a request"):
        subset.check(spec)


@pytest.mark.parametrize("rule", [lists], ids=lambda f: f.__name__)
def test_auto_engine_interprets_a_protocol_that_cannot_be_compiled(
    rule: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(PROTOCOLS, "made-up", odd.with_timer(rule))
    assert Run(load_scenario(document("made-up", duration=1e6)), engine="auto").engine == "interpreted"


# --- bounds

BUGS = [
    (odd.LONG_LIST, r"ROLL\.size is 9, but ROLL\.who has 2 entries"),
    (odd.NEGATIVE_SIZE, r"ROLL\.size is -1, but ROLL\.who has 2 entries"),
    (odd.BAD_SLOT, r"PING is sent to slot 2 of a node with 2 neighbours"),
    (odd.PAST, r"PING is sent to the past"),
]
WITHOUT_END = [
    (odd.FLOOD, r"one rule sends more than \d+ messages, the last a PING"),
    (odd.FLOOD_LISTS, r"one rule sends more than|ROLL\.who: 2 entries, but there is room for only"),
    (odd.FLOOD_SELF, r"one rule sends itself too many messages, the last a PING"),
    (odd.FLOOD_APPLICATION, r"one rule delivers more than \d+ times"),
]


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
@pytest.mark.parametrize(("fault", "words"), BUGS)
def test_an_invalid_list_size_slot_or_delay_raises_protocol_bug_on_both_engines(
    engine: str, fault: int, words: str
) -> None:
    run = Run(load_scenario(document("straying", fault=fault)), engine=engine)
    with pytest.raises(ProtocolBug, match=f"straying: {words}"):
        run.advance(10.0)


@pytest.mark.slow
@pytest.mark.parametrize(("fault", "words"), WITHOUT_END)
def test_compiled_engine_raises_protocol_bug_for_a_rule_that_sends_endlessly(fault: int, words: str) -> None:
    run = Run(load_scenario(document("straying", fault=fault)), engine="compiled")
    with pytest.raises(ProtocolBug, match=rf"straying: ({words}).*, in `stray` of node 1 at \d"):
        run.advance(10.0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "words"),
    [
        (odd.FLOOD, "one rule sends too much at once, the last a PING"),
        (odd.FLOOD_TRACE, "one rule sends too much at once"),
        (odd.CONSTANT_LIST, r"ROLL\.who: 99 entries, but there is room for only"),
    ],
    ids=["digest", "trace", "queued list"],
)
def test_compiled_engine_raises_protocol_bug_before_a_buffer_overflows(fault: int, words: str) -> None:
    run = Run(load_scenario(document("straying", fault=fault)), engine="compiled", trace="all")
    sim = run.simulation.sim
    # With only the guaranteed room left, the digest's buffer fills before the buffer of frames.
    sim.k[kernel.WORDS] = len(sim.net.words) - sim.k[kernel.NEED_WORDS]
    with pytest.raises(ProtocolBug, match=rf"straying: {words}.*, in `stray` of node 1"):
        run.advance(10.0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("engine", "fault", "words"),
    [
        ("interpreted", odd.BAD_SLOT, r"ASK is sent to slot (\d) of a node with \1 neighbours"),
        ("compiled", odd.BAD_SLOT, r"ASK is sent to slot (\d) of a node with \1 neighbours"),
        ("compiled", odd.FLOOD, "one rule sends .*too many messages"),
    ],
)
def test_an_invalid_slot_or_endless_sends_raise_protocol_bug_on_a_shared_medium(
    engine: str, fault: int, words: str
) -> None:
    given = document("asking", fault=fault) | {"radio": {"kind": "ideal", "order": "random"}}
    with pytest.raises(ProtocolBug, match=f"asking: {words}"):
        Run(load_scenario(given), engine=engine).advance(10.0)


@pytest.mark.slow
def test_compiled_engine_raises_and_suggests_a_fix_if_a_value_exceeds_its_declared_range() -> None:
    run = Run(load_scenario(document("straying", fault=odd.TOO_LARGE)), engine="compiled")
    words = r"straying: a number .* beyond the domain .*, in `stray` of node 1 at .*; declare a wider domain, or run"
    with pytest.raises(ProtocolBug, match=words):
        run.advance(10.0)


@pytest.mark.slow
def test_both_engines_agree_on_the_misbehaving_test_protocol_when_its_bugs_are_disabled() -> None:
    slow, fast = (
        Run(load_scenario(document("straying")), engine=name) for name in ("interpreted", "compiled")
    )
    slow.advance(10.0)
    fast.advance(10.0)
    assert slow.simulation.sim.st.odd.heard[0] > 5
    assert not differences(seen(slow), seen(fast))


# --- messages to far nodes

SLOW = {"bitrate_bps": 20_000, "loss": 0.1}
SHARED = [
    (
        {"kind": "unit-disk", "carrier_sense": False, **SLOW},
        {"kind": "zones", "Z": 4, "clients": 6},
        {"t": 16, "do": "attach", "node": "c3", "to": "r3-3"},
    ),
    (
        {"kind": "log-distance", "mac": "simple", "fading_db": 2.0, **SLOW},
        {"kind": "geometric", "n": 20, "side_m": 100, "range_m": 35},
        {"t": 16, "do": "move-node", "node": "3", "x": 50, "y": 50},
    ),
]


@pytest.mark.slow
@pytest.mark.parametrize(("radio", "topology", "move"), SHARED, ids=["unit-disk", "log-distance"])
def test_both_engines_agree_on_multi_hop_messages_over_a_shared_medium(
    radio: dict[str, Any], topology: dict[str, Any], move: dict[str, Any]
) -> None:
    given = {**document("asking", duration=30.0), "topology": topology, "radio": radio, "events": [move]}
    runs = [Run(load_scenario(given), engine=name) for name in ("interpreted", "compiled")]
    for until in (10.3, 20.0, 30.0):
        for run in runs:
            run.advance(until)
        assert not differences(seen(runs[0]), seen(runs[1]))
        for run in runs:
            run.command({"do": "fail-node", "node": run.network.ids[int(until) // 5]})
    travel, dropped = runs[0].travel["ASK"], views.dropped(runs[0].simulation)
    assert travel["underlay"] > travel["overlay"] > 400, "most take several hops"
    assert min(dropped["collision"], dropped["loss"], dropped["dead-link"]) > 0
    assert sum(runs[0].simulation.sim.st.odd.heard) > 100


@pytest.mark.slow
@pytest.mark.parametrize(
    "more",
    [
        {"events": [SHARED[1][2], {"t": 7, "do": "add-node", "id": "new", "x": 40, "y": 40}]},
        {"mobility": {"kind": "waypoint", "width_m": 100, "height_m": 100, "speed_m_per_s": 3, "step_s": 1}},
        {"radio": {"kind": "log-distance", "mac": "ieee802.15.4", "tx_dbm": -10}},
    ],
    ids=["commands", "mobility", "fragments"],
)
def test_both_engines_agree_on_etx_routes_and_routing_tables(more: dict[str, Any]) -> None:
    radio, topology = {"kind": "log-distance", "mac": "simple", "fading_db": 2.0}, SHARED[1][1]
    given = document("asking", route_metric="etx", route_table_s=3.0) | {"topology": topology, "radio": radio}
    runs = [Run(load_scenario(given | more), engine=name) for name in ("interpreted", "compiled")]
    for until, loss in ((3.0, 0.9), (6.0, 0.0), (9.0, 0.0)):
        for run in runs:
            run.advance(until)
        assert not differences(seen(runs[0]), seen(runs[1]))
        network = runs[0].network
        for run in runs:
            for link in network.links[:20]:
                run.command({"do": "set-loss", "loss": loss, "link": [network.ids[v] for v in link]})
    assert runs[0].travel["ROUTES"]["overlay"] > 50


@pytest.mark.slow
def test_both_engines_drop_a_multi_hop_message_for_a_node_that_does_not_exist() -> None:
    given = document("asking", fault=odd.NO_NODE) | {"radio": {"kind": "unit-disk"}}
    slow, fast = (play(given, engine=name) for name in ("interpreted", "compiled"))
    assert not differences(seen(slow), seen(fast))
    assert views.dropped(fast.simulation)["dead-link"] > 30, "each of four nodes sends one a second"


# --- the queue


@pytest.mark.slow
def test_compiled_event_queue_becomes_a_heap_for_uneven_event_times_without_changing_results() -> None:
    given = document("uneven", n=3, duration=3.0)
    slow, fast = (Run(load_scenario(given), engine=name) for name in ("interpreted", "compiled"))
    was_heap = []
    for until in (0.5, 1.5, 3.0):
        slow.advance(until)
        fast.advance(until)
        assert not differences(seen(slow), seen(fast))
        was_heap.append(bool(fast.simulation.sim.k[IS_HEAP]))
    assert was_heap[-1], "thousands of entries wait far in the future, which is what a calendar is bad at"
    assert len(slow.simulation.sim.event_queue) > 5_000
    twin = Run.resume(fast.snapshot())
    for run in (slow, fast, twin):
        run.advance(4.0)
    assert slow.digest == fast.digest == twin.digest


# --- the digest


@pytest.mark.slow
def test_compiled_engine_hashes_a_long_run_incrementally_and_matches_the_interpreter() -> None:
    runs = [
        Run(load_scenario(document("psvr", n=30, duration=200.0)), engine=engine)
        for engine in ("interpreted", "compiled")
    ]
    for run in runs:
        run.advance(200.0)
    assert runs[1].simulation.sim.digest  # nobody has asked for it yet
    assert runs[0].digest == runs[1].digest


@pytest.mark.slow
def test_the_compiled_digest_buffer_grows_without_losing_data_when_it_is_too_small() -> None:
    sim = Run(load_scenario(document("psvr")), engine="compiled").simulation.sim
    need = int(sim.k[kernel.NEED_WORDS])
    sim.k[kernel.WORDS] = 9
    sim.net = sim.net._replace(words=np.arange(need))
    sim.make_room()
    assert len(sim.net.words) >= need + 9
    assert sim.net.words[:9].tolist() == list(range(9))


@pytest.mark.slow
def test_reporting_a_compiled_run_does_not_convert_its_state_for_the_interpreted_engine(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("engine.compiled.convert.to_interpreted", lambda _: pytest.fail("copied"))
    run = Run(load_scenario(document("psvr")), engine="compiled")
    run.advance(30.0)
    assert run_report(run)["ring"]["length"] == 6
