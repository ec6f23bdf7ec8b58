"""Tests the search for breakpoints against a trace of every single step."""

import pytest

from engine.run.code.files import Files
from engine.run.code.search import Outcome, Position, Search, Target
from engine.run.code.tables import tables
from engine.run.run import Run
from tests.engine.run.code.test_code import FLOODING, LINE, ROOT, next_call, played, traced

SHORT = LINE | {
    "events": [
        {"t": 0, "do": "subscribe", "node": "2", "channel": "news"},
        {"t": 4, "do": "publish", "node": "0", "channel": "news"},
        {"t": 4, "do": "publish", "node": "1", "channel": "news"},
    ]
}
END_S = 5.0
HOOD = "engine/layers/neighbourhood.py"


def line_of(words):
    """Return the number of the first line in flooding.py that contains this text."""
    return next(
        k for k, line in enumerate((ROOT / FLOODING).read_text("utf-8").split("\n"), 1) if words in line
    )


@pytest.fixture(scope="module")
def steps():
    """The position and the traced rule calls of every step of the scenario SHORT."""
    run, found = Run(played(SHORT, 0).scenario, judged=False), []
    while run.step_event() and run.now <= END_S:
        found.append((Position(run.now, run.events), traced(run)["calls"]))
    return found


def search(target, is_over=lambda: False):
    """Return a breakpoint search for `target` in the scenario SHORT."""
    run = played(SHORT, 0)
    return Search(lambda _: Run(run.scenario, judged=False), Files(run.protocol), target, is_over)


def matches(call, target):
    """Return whether a traced rule call hits the breakpoint `target`."""
    ran = {(one["file"], line) for one in call["lines"] for line in one["lines"]}
    return target.node in (None, call["node"]) and (
        any(file in target.lines and line in (target.lines[file] or [line]) for file, line in ran)
        or any(output["message"]["name"] == target.sends for output in call["outputs"])
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    "target",
    [
        Target({FLOODING: []}),
        Target({HOOD: []}, node="2"),
        Target({FLOODING: [line_of("net.deliver(")]}),
        Target({}, sends="PUB"),
        Target({}, sends="PUB", node="1"),
    ],
)
def test_forward_and_backward_breakpoint_searches_stop_at_exactly_the_matching_steps(steps, target):
    expected = [at for at, calls in steps if any(matches(call, target) for call in calls)]
    assert 0 < len(expected) < len(steps)
    forward, here = [], Position(0.0, 0)
    while here := search(target).forwards(here, END_S).hit:
        forward.append(here)
    assert forward == expected
    backward, here = [], steps[-1][0]
    while hit := search(target).backwards(here, events_per_s=2000).hit:
        backward.append(hit)
        here = Position(hit.t, hit.events - 1)
    assert backward == expected[::-1]


def test_a_breakpoint_search_without_a_hit_reports_the_time_that_it_reached():
    never = Target({FLOODING: [line_of("net.deliver(")]}, node="0")
    assert search(never).forwards(Position(0.0, 0), 9.0) == Outcome(None, 9.0)
    assert search(never).backwards(Position(9.0, 999), 100) == Outcome(None, 0.0)
    calls = iter(range(1000))
    hit, reached, cut_short, fails = search(never, lambda: next(calls) > 10).forwards(Position(0.0, 0), 1e6)
    assert (hit, cut_short, fails) == (None, True, False)
    assert 0 < reached < 9


def test_a_traced_call_shows_the_senders_neighbour_slot_and_marks_the_table_cells_that_it_changed():
    run = played(LINE, 9.9999)
    next_call(run)
    call = next_call(run)
    assert (call["node"], call["slot"], call["neighbours"]) == ("1", 0, ["0", "2"])
    marked = [
        (column["name"], cell["old"], cell["value"])
        for table in call["tables"]
        for row in table["rows"]
        for column, cell in zip(table["columns"], row["cells"], strict=True)
        if cell["old"] is not None
    ]
    assert ("next", "0", "1") in marked
    assert len(marked) == len(call["changes"])
    (by_slot,) = (table for table in call["tables"] if table["index"] == "slot")
    assert [row["label"] for row in by_slot["rows"]] == ["0 (0)", "1 (2)"]


def test_psvr_state_tables_have_rows_only_for_ring_positions_that_exist():
    """The ring follows a spanning tree of the triangle, so it has 4 positions, although the nodes have 6 slots."""
    links = [["a", "b"], ["b", "c"], ["a", "c"]]
    topology = {"kind": "explicit", "nodes": [{"id": x} for x in "abc"], "links": links}
    events = [{"t": 1, "do": "subscribe", "node": "c", "channel": "news"}]
    run = played(LINE | {"topology": topology, "protocol": {"name": "psvr"}, "events": events}, 19)
    own, known, routes = [], 0, 0
    for v in range(3):
        rows = {table["index"]: table["rows"] for table in tables(run.simulation, v, [], Files(run.protocol))}
        own += [row["cells"][0]["value"] for row in rows["own position k"]]
        known += len(rows["slot, position of the neighbour"])
        routes += len(rows["channel, own position k"])
    assert (sorted(own), known, routes) == (["0", "1", "2", "3"], 8, 4)


def test_the_state_table_of_a_buffer_lists_only_the_rows_that_were_written():
    def stores(t):
        """Return (listed rows, has more) for each of node 1's tables with unused rows, at time t."""
        run = played(LINE, t)
        found = tables(run.simulation, 1, [], Files(run.protocol))
        return [(len(x["rows"]), x["has_more"]) for x in found if x["has_unused"]]

    assert (stores(9), stores(11)) == ([(0, False)], [(1, False)])
