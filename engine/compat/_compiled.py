"""Keeps functions and methods that the compiled engine had in version 2.1.0.

Importing `engine.compiled.storage` imports this module, so this module must not import the compiled engine at its top.
"""

from typing import Any

import numpy as np

from engine.core.deprecation import deprecated


def longest(held: list[Any]) -> int:
    """Return the number of entries of the longest row of these columns."""
    return max((int(column.longest) for column in held), default=0)


def report_no_route(net: Any, v: int, kind: int, w: int) -> None:
    """Record that node v has no route on which to pass on a message for node w."""
    from engine.compiled.kernel import SEQ, record_drop
    from engine.core.trace import DEAD_LINK

    record_drop(net, (net.k[SEQ], v, kind), w, np.int64(DEAD_LINK))


def with_old_methods(column: Any) -> Any:
    """Add the methods `places` and `spans` to the class `Column`, and return the class."""
    column.places, column.spans = _places, _spans
    return column


def _places(self: Any, nodes: Any) -> Any:
    """Return the indices of the entries of these nodes."""
    deprecated("Column.places", "Column.entries")
    return self.entries(nodes)[0]


def _spans(self: Any, nodes: Any) -> tuple[Any, Any]:
    """Return the index of the first entry of each of these nodes, and the number of its entries."""
    deprecated("Column.spans", "Column.entries")
    first, end = nodes, nodes + 1
    for offsets in self.offsets:
        first, end = offsets[first], offsets[end]
    return first.astype(np.int64), (end - first).astype(np.int64)
