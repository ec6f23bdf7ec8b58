"""Tests that sparse tables behave like ordinary tables in less memory, and that `where` finds what a plain loop finds."""

from collections.abc import Sequence
from typing import Annotated, NamedTuple

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as some

from engine.compiled import storage
from engine.compiled.convert import column_lists
from engine.compiled.state_view import StateView
from engine.core.declare import (
    NONE,
    Column,
    Env,
    Int,
    Layer,
    NodeId,
    Period,
    ProtocolSpec,
    Seconds,
    Slot,
    Sparse,
    Table,
    fields,
)
from engine.core.errors import OutsideSubset
from engine.core.search import where, where_not
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import differences, seen
from tests.engine.support import long_unless

MODULUS = 1_000_003


class Notes(NamedTuple):
    """`plain` gets the same writes as `mark`; `found` sums up all that the loops find."""

    mark: Annotated[Sparse[int], "node", Int("mark", 0, 3, 1)]
    plain: Annotated[Table[int], "node", Int("mark", 0, 3, 1)]
    at: Annotated[Sparse[float], "node", Seconds("time", start=-5.0)]
    way: Annotated[Sparse[int], "40", Slot("way")]
    found: Annotated[Column[int], Int("sum", 0, MODULUS)]


def note(st, v, i):
    """Mix the number i into the checksum of node v."""
    st.notes.found[v] = (31 * st.notes.found[v] + i + 1) % MODULUS


def scribble(st, net, v):
    """Write random entries into each table, and mix the results of `where` and `where_not` into the checksum."""
    notes, n = st.notes, st.env.n
    w, value = int(net.uniform(v) * n), int(net.uniform(v) * 4)
    notes.mark[v][w] = notes.plain[v][w] = value
    notes.at[v][n - 1 - w] = net.now()
    notes.way[v][w % 40] = value % 2 - 1
    for i in where(notes.mark[v], value, w // 2 - 3):
        note(st, v, i)
    for i in where_not(notes.mark[v], value, 0, w):
        note(st, v, i + notes.mark[v][i])
    for i in where(notes.plain[v], value, 2, 2 * w):
        note(st, v, i)
    for i in where(notes.mark[v], value, 1 << 32):  # far beyond the row
        note(st, v, i)
    for i in where_not(notes.way[v], NONE):
        note(st, v, i)
    for i in where_not(notes.at[v], -5.0):
        note(st, v, i)
        if value == 0 and i % 7 < 2 and i + 1 < n:  # a loop sees what it writes ahead of itself
            notes.at[v][i + 1] = 0.5


NOTES = ProtocolSpec(
    name="notes",
    layers=(Layer("notes", state=Notes, every={scribble: "every_s"}, params=(Period("every_s", 0.5),)),),
)


def run_of(engine, events=(), n=50):
    """Return a run of the sparse test protocol on a ring of n nodes."""
    document = {"version": 1, "topology": {"kind": "ring", "n": n}, "protocol": {"name": "notes"}}
    return Run(
        load_scenario(document | {"events": list(events), "duration_s": 30}), engine=engine, trace="all"
    )


@pytest.fixture(autouse=True)
def registered(monkeypatch):
    """Register the sparse test protocol for each test."""
    monkeypatch.setitem(PROTOCOLS, NOTES.name, NOTES)


@pytest.mark.slow
@given(some.lists(some.integers(0, 2)), some.integers(0, 2), some.integers(-2, 9), some.integers(-2, 9))
def test_the_helpers_where_and_where_not_find_the_same_indices_as_a_plain_loop(row, value, begin, end):
    places = [i for i in range(len(row)) if begin <= i < end]
    assert list(where(row, value, begin, end)) == [i for i in places if row[i] == value]
    assert list(where_not(row, value, begin, end)) == [i for i in places if row[i] != value]


WRITES = some.lists(some.tuples(some.integers(0, 2), some.integers(0, 39), some.integers(-1, 5)), max_size=60)


@pytest.mark.slow
@given(some.lists(some.tuples(some.booleans(), WRITES), max_size=6))
def test_single_and_bulk_writes_to_a_sparse_table_match_a_list_of_lists(batches):
    columns = storage.make({"notes": Notes}, Env(3, NONE, 1), storage.Links.of([[], [], []]), None)
    (column,) = (c for c in columns if c.field.name == "way")
    table, expected = column.table(), [[NONE] * 40 for _ in range(3)]
    for in_bulk, writes in batches:
        for v, i, value in writes:
            expected[v][i] = value
            if not in_bulk:
                table[v][i] = value
        if in_bulk and writes:
            table.write(*np.array([(v, i, expected[v][i]) for v, i, _ in writes]).T)
        assert table.lists() == expected == [list(table[v]) for v in range(3)]


@pytest.mark.slow
def test_both_engines_agree_on_sparse_tables_through_faults_joins_and_checkpoints(monkeypatch):
    events = [
        {"t": 3, "do": "corrupt", "node": "4", "layer": "*"},
        {"t": 4, "do": "fail-node", "node": "5"},
        {"t": 5, "do": "restore-node", "node": "5"},
        {"t": 8, "do": "add-link", "link": ["0", "9"]},
        {"t": 14, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["1", "4"]},
        {"t": 22, "do": "corrupt", "node": "*", "layer": "notes", "field": "at", "value": 2.0},
        {"t": 26, "do": "corrupt", "node": "*", "layer": "*"},
    ]
    monkeypatch.setattr("engine.run.setup.setup.LARGE_NODES", 0)
    slow, fast = run_of("interpreted", events), run_of("compiled", events)
    for t in (2, 6, 13, 20, 24, 30):
        slow.advance(t)
        fast.advance(t)
        assert not differences(seen(slow), seen(fast))
        fast = Run(fast.scenario, trace="all", saved=fast.kept())
        assert fast.engine == "compiled"


@pytest.mark.slow
def test_a_sparse_table_has_the_values_of_a_dense_table_in_under_a_fifth_of_the_memory():
    run = run_of("compiled", n=500)
    sim = run.simulation.sim
    view = StateView(sim)
    for t in (1, 2, 4):
        run.advance(t)
        assert view.changed()
        assert view.state().notes.mark == column_lists(sim)["notes.plain"]
    assert not view.changed()
    mark, plain = sim.columns[:2]
    assert mark.pool.used <= 1 + 4 * run.events
    assert len(mark.data) < len(plain.data) / 5


class Marks(NamedTuple):
    size: Annotated[int, Int("size", 0, "n")]
    marks: Annotated[Sequence[int], Int("mark", 0, 3)]


def broadcast_marks(st, net, v):
    net.broadcast(v, Marks(st.env.n, st.notes.mark[v]))


def postpone_marks(st, net, v):
    net.after(v, 0.1, Marks(st.env.n, st.notes.mark[v]))


def on_marks(st, net, v, j, m):
    note(st, v, m.marks[0])


@pytest.mark.slow
@pytest.mark.parametrize("rule", [broadcast_marks, long_unless(False, postpone_marks)])
def test_a_message_with_a_sparse_row_is_refused_by_the_compiled_engine_only(monkeypatch, rule):
    period = Period("every_s", 0.5)
    layer = Layer("notes", state=Notes, every={rule: "every_s"}, on={Marks: on_marks}, params=(period,))
    monkeypatch.setitem(PROTOCOLS, "notes", ProtocolSpec(name="notes", layers=(layer,)))
    with pytest.raises(
        OutsideSubset, match=r"Marks\.marks is a row of a `Sparse` table; declare .* as `Table`"
    ):
        run_of("compiled").advance(1)
    monkeypatch.setattr("engine.run.setup.engine_choice.Code.pays", lambda *_: True)
    run = run_of("auto")
    run.advance(1)
    assert run.engine == "interpreted"
    assert all(run.simulation.sim.st.notes.found)


class Ignored(NamedTuple):
    """Fields that are declared as `Sparse`, but that must be stored as ordinary tables."""

    by_slot: Annotated[Sparse[int], "slot", Int("x", 0, 3)]
    by_position: Annotated[Sparse[int], "pos", Int("x", 0, 3)]
    two_axes: Annotated[Sparse[list[int]], "node", "4", Int("x", 0, 3)]
    own_id: Annotated[Sparse[int], "node", NodeId("x", start="self")]
    optional: Annotated[Sparse[int], "node", Int("x", 0, 3, needs="option")]
    first_slot: Annotated[Sparse[int], "node", Slot("x", start=0)]


def test_a_table_declared_sparse_is_stored_densely_if_its_axes_or_default_are_unsupported():
    assert not any(field.is_sparse for field in fields(Ignored))
    assert [field.name for field in fields(Notes) if field.is_sparse] == ["mark", "at", "way"]
