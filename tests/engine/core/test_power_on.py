"""Tests that a node starts with the defaults of its fields, and restarts with these defaults and without its timers."""

from math import inf, nan
from typing import Annotated, NamedTuple

import pytest

from engine.core.declare import (
    NONE,
    Column,
    Cube,
    Flag,
    Hops,
    Input,
    Int,
    Layer,
    NodeId,
    Position,
    ProtocolSpec,
    Seconds,
    Slot,
    Sparse,
    Stopwatch,
    Table,
    fields,
)
from engine.core.errors import ProtocolBug
from engine.layers.application import Publish
from engine.layers.subscriptions import SUBSCRIPTIONS
from engine.plugins.earlier.added_state import _extended
from engine.registry import PROTOCOLS
from engine.run.run import Run
from tests.engine.support import document_of, play, publish, subscribe

ENGINES = ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)]
DELAY_S = 5.0


class Kept(NamedTuple):
    """A field of every shape."""

    fired: Column[int]
    parent: Column[int] = -1
    interval: Column[float] = 0.1
    up: Annotated[Table[int], "slot", Flag()] = True
    heard_at: Annotated[Sparse[float], "node"] = -5.0
    way: Annotated[Sparse[int], "node"] = 7
    wanted: Annotated[Cube[int], "slot", "channel", Int("wanted", -9, 9)] = -3
    theirs: Annotated[Cube[int], "slot", "near"] = 4
    own: Annotated[Table[int], "pos", Hops()] = 1
    given: Annotated[Column[int], Input("given", 0, 9)] = 2


class Later(NamedTuple):
    """A publication that waits in a timer."""

    channel: int
    publication: int


def on_publish(st, net, v, j, m):
    st.kept.parent[v] += 10
    st.kept.heard_at[v][0] = net.now()
    net.after(v, DELAY_S, Later(m.channel, m.publication))


def on_later(st, net, v, j, m):
    """Append the publication's number as a digit to `fired`, which thus shows which timers have fired."""
    st.kept.fired[v] = 10 * st.kept.fired[v] + m.publication


WAITING = ProtocolSpec(
    "waiting", layers=(SUBSCRIPTIONS, Layer("kept", state=Kept, on={Publish: on_publish, Later: on_later}))
)


@pytest.fixture(autouse=True)
def registered(monkeypatch):
    monkeypatch.setitem(PROTOCOLS, WAITING.name, WAITING)
    monkeypatch.setattr(
        "engine.run.setup.setup.LARGE_NODES", 0
    )  # a compiled run then stays compiled when it is saved


def run_of(events, engine, until=None):
    """Simulate the protocol WAITING on a line of three nodes with these events."""
    document = document_of("waiting", {"kind": "line", "n": 3}, [subscribe("2"), *events], 12)
    return play(document, until, engine=engine)


def outage(node, down_s, up_s):
    """Return the commands that fail a node at `down_s` and restore it at `up_s`."""
    return [{"t": down_s, "do": "fail-node", "node": node}, {"t": up_s, "do": "restore-node", "node": node}]


def state(run):
    return run.simulation.interpreted().sim.st.kept


def entries(part):
    """Return the set of all values in a nested list."""
    return {x for row in part for x in entries(row)} if isinstance(part, list) else {part}


NEW_LINK = {"t": 4, "do": "add-link", "link": ["0", "2"]}
NEW_NODE = {"t": 4, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["0"]}


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("events", "fired"),
    [
        ([], 1),
        (outage("1", 2, 3), 1),
        ([{"t": 2, "do": "restore-node", "node": "0"}], 1),
        (outage("0", 2, 3), 0),
        (outage("0", 1, 1), 0),
        (outage("0", 2, 7), 0),
        ([*outage("0", 2, 3), NEW_LINK], 0),
        ([*outage("0", 2, 3), NEW_NODE], 0),
        ([*outage("0", 2, 3), publish("0", 3)], 2),
        ([*outage("0", 2, 2), publish("0", 2)], 2),
        ([*outage("0", 2, 3), publish("0", 3), *outage("0", 4, 5), publish("0", 5)], 3),
    ],
)
def test_a_crash_cancels_the_timers_of_a_node_but_timers_set_after_its_restart_fire(engine, events, fired):
    assert state(run_of([publish("0", 1), *events], engine)).fired[0] == fired


@pytest.mark.parametrize("engine", ENGINES)
def test_a_crash_in_a_fault_storm_discards_timers(engine):
    storm = {"t": 2, "do": "storm", "duration_s": 2, "crashes_per_s": 20, "repair_s": 0.1, "nodes": ["0"]}
    run = run_of([publish("0", 1), publish("1", 1), storm], engine)
    assert run.simulation.sim.alive[0]
    assert state(run).fired == [0, 2, 0]


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("t", [1.5, 2.5, 3.5])
def test_timers_discarded_by_a_crash_stay_discarded_after_resuming_a_snapshot(engine, t):
    run = run_of([publish("0", 1), *outage("0", 2, 3), publish("0", 3)], engine, t)
    for resumed in (Run.resume(run.snapshot()), Run(run.scenario, saved=run.kept())):
        resumed.advance(12)
        assert state(resumed).fired[0] == 2


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("do", ["fail-node", "remove-node"])
def test_a_publication_in_a_discarded_timer_does_not_count_as_in_transit(engine, do):
    run = run_of([publish("0", 1), publish("1", 1), {"t": 2, "do": do, "node": "0"}], engine, 1.5)
    assert run.copies.keys() == {1, 2}
    run.advance(2.5)
    assert run.copies.keys() == {2}


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("events", [[], [publish("0", 1), *outage("0", 2, 3)], [NEW_LINK, NEW_NODE]])
def test_state_fields_have_their_defaults_at_power_on_after_a_restart_and_after_adding_nodes(engine, events):
    kept = state(run_of(events, engine))
    found = {name: entries(getattr(kept, name)) for name in Kept._fields}
    assert found == {"fired": {0}} | {name: {value} for name, value in Kept._field_defaults.items()}


def start_of(hint, default):
    """Return the value at power-on of a field with this annotation and default."""

    class State(NamedTuple):
        x: hint = default

    return fields(State)[0].kind.start


def column(kind):
    return Annotated[Column[int], kind]


@pytest.mark.parametrize(
    ("hint", "default", "start"),
    [
        (Column[int], 2.0, 2),
        (Column[int], -(1 << 40), -(1 << 40)),
        (Column[float], 3, 3.0),
        (Column[float], inf, inf),
        (Annotated[Column[float], Seconds()], -1, -1.0),
        (Annotated[Column[float], Stopwatch()], -inf, -inf),
        (Annotated[Table[int], "4"], [NONE] * 4, NONE),
        (Annotated[Table[int], "slot", NodeId()], [], NONE),
        (column(Flag()), True, 1),
        (column(Hops()), 0, 0),
        (column(NodeId()), 0, 0),
        (column(NodeId(start="self")), "self", "self"),
        (column(Position(lo=NONE)), NONE, NONE),
        (column(Slot()), NONE, NONE),
        (column(Input()), NONE, NONE),
        (column(Int("x", 0, 9, start=3)), 3, 3),
    ],
)
def test_the_default_of_a_field_becomes_its_value_at_power_on(hint, default, start):
    assert repr(start_of(hint, default)) == repr(start)


@pytest.mark.parametrize(
    ("hint", "default", "problem"),
    [
        (Column[int], None, "not a single number"),
        (Column[int], "self", "not a single number"),
        (Column[float], nan, "not a single number"),
        (Annotated[Table[int], "2"], [1, 2], "not a single number"),
        (Column[int], 0.5, "whole numbers"),
        (Column[int], inf, "whole numbers"),
        (Column[int], 1 << 63, "valid start"),
        (column(Flag()), 2, "only 0 to 1"),
        (column(Int("x", 0, 9)), NONE, "only 0 to 9"),
        (column(Int("x", 0, 9, start=3)), 4, "start=3"),
        (column(NodeId(start="self")), NONE, "start='self'"),
        (column(NodeId()), 5, "every network"),
        (column(Hops()), 100_000, "every network"),
        (column(Slot()), 0, "only -1"),
        (Annotated[Column[float], Stopwatch()], 1.0, "valid start"),
    ],
)
def test_an_invalid_default_of_a_state_field_is_refused_with_a_remedy(hint, default, problem):
    with pytest.raises(ProtocolBug, match=f"State.x has the default .*{problem}") as refusal:
        start_of(hint, default)
    assert refusal.value.remedy


def test_an_out_of_range_default_of_a_message_field_is_not_refused():
    assert start_of(Annotated[int, Flag()], 7) == 0


def test_a_state_class_keeps_its_defaults_when_the_plug_in_loader_adds_a_field():
    assert fields(_extended(Kept, "nowhere", (("added", Annotated[Column[int], Flag()]),)))[:-1] == fields(
        Kept
    )
