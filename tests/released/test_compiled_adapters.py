"""The adapters for the compiled engine of version 2.1.0 give the results of that version."""

from types import SimpleNamespace

import numpy as np
import pytest

from engine.compiled import kernel, storage, underlay
from engine.compiled.memory import Flat, Ragged, Ragged3
from engine.core.trace import DEAD_LINK


def column(*offsets):
    """Return a column of three nodes, with these offsets for its axes."""
    table = (Flat, Ragged, Ragged3)[len(offsets)](np.zeros(9), *(np.array(x, np.int32) for x in offsets))
    return storage.Column("layer", None, table)


@pytest.mark.parametrize(
    ("offsets", "first", "sizes", "places", "longest"),
    [
        ([], [2, 1, 0], [1, 1, 1], [2, 1, 0], 0),
        ([[0, 2, 2, 5]], [2, 2, 0], [3, 0, 2], [2, 3, 4, 0, 1], 3),
        ([[0, 2, 2, 3], [0, 1, 5, 7]], [5, 5, 0], [2, 0, 5], [5, 6, 0, 1, 2, 3, 4], 4),
    ],
    ids=["scalar", "one axis", "two axes"],
)
def test_a_column_gives_its_spans_its_places_and_its_longest_row(offsets, first, sizes, places, longest):
    held, nodes = column(*offsets), np.array([2, 1, 0])
    with pytest.deprecated_call(match="Column.spans"):
        assert [x.tolist() for x in held.spans(nodes)] == [first, sizes]
    with pytest.deprecated_call(match="Column.places"):
        assert held.places(nodes).tolist() == places
    with pytest.deprecated_call(match="Column.longest"):
        assert (storage.longest([column(), held]), storage.longest([])) == (longest, 0)


def test_a_missing_route_is_counted_as_a_dead_link():
    counters = {kernel.SEQ: 7, kernel.OBSERVE: 0, kernel.TRACING: kernel.OFF}
    net = SimpleNamespace(k=counters, dropped=np.zeros(DEAD_LINK + 1, np.int64))
    with pytest.deprecated_call():
        underlay.report_no_route(net, 0, 1, 2)
    assert net.dropped.tolist() == [0] * DEAD_LINK + [1]
