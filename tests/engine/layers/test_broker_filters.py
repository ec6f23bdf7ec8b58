"""Tests that the optimised table operations of MFT-PubSub, Phoenix and Simple Routing save work and change no result."""

from copy import deepcopy
from random import Random
from types import SimpleNamespace

import pytest

from engine.core.declare import NONE
from engine.layers.broker_filters import clear_filters, has_filter, places_of, set_filter
from engine.layers.broker_routes import knows_filters
from engine.layers.by_content import MOST
from engine.layers.filter_sets import copy_own
from engine.layers.static_brokers import first_unreported
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.layers.test_growth import lines_run
from tests.engine.support import document_of, long_unless


def random_table(draw):
    """Return a random filter table for node 1, with most of its own filters and up to three corrupted values."""
    room, own = draw.randint(4, 12), draw.sample(range(6), draw.randint(0, 4))
    own = draw.choice([own, sorted(own)])
    pairs = {(draw.choice([0, 0, 1, 2, 2]), draw.randrange(6)) for _ in range(draw.randint(0, 6))}
    pairs = sorted(pairs | {(1, f) for f in own if draw.random() < 0.9})[:room]
    who, filters = map(list, zip(*pairs, *[(NONE, 0)] * (room - len(pairs)), strict=True))
    held = [len(pairs)]
    for _ in range(draw.randrange(4)):
        row, values = draw.choice([(who, range(NONE, 3)), (filters, range(6)), (held, range(20))])
        row[draw.randrange(len(row))] = draw.choice(values)
    rows = {"who": who, "filters": filters, "held": held[0], "full": 0, "own": own, "owned": len(own)}
    return SimpleNamespace(**{name: {1: row} for name, row in rows.items()})


@pytest.mark.slow
def test_optimised_filter_table_operations_match_naive_versions_even_on_corrupt_tables():
    draw = Random(1)
    for _ in range(3000):
        table = random_table(draw)
        own, expected = table.own[1], deepcopy(table)
        knows = all(has_filter(table, 1, 1, f) for f in own) and len(places_of(table, 1, 1)) == len(own)
        assert knows_filters(table, 1, 1) == knows
        unreported = [f for f in own if not has_filter(table, 1, 1, f)]
        unwanted = {table.filters[1][k] for k in places_of(table, 1, 1)} - set(own)
        assert first_unreported(table, 1) == min([MOST, *unreported, *unwanted])
        clear_filters(expected, 1, 1)
        for f in own:
            set_filter(expected, 1, 1, f, 1)
        copy_own(table, 1)
        assert table == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    "protocol", ["mft", long_unless(False, "phoenix"), long_unless(False, "simple-routing")]
)
def test_broker_protocols_need_under_5_times_the_function_calls_for_4_times_the_topics(protocol):
    def calls(count):
        events = [
            {"t": t, "do": do, "node": node, "channel": f"a/{k}"}
            for t, do, node in ((10, "subscribe", "2"), (11, "publish", "0"))
            for k in range(count)
        ]
        run = Run(load_scenario(document_of(protocol, {"kind": "line", "n": 3}, events, 12)))
        run.advance(9.99)
        found = lines_run(lambda: run.advance(12), "call")
        assert sum(len(p.delivered) for p in run.publications) == count
        return found

    assert calls(160) < 5 * calls(40)
