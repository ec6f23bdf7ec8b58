"""Defines the size limits of documents, files and networks.

The constants apply unless a caller uses `by_memory`. A server never does, so it refuses a larger network when it reads
the document.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from math import inf

MAX_NODES = 20_000
MAX_LINKS = 400_000
MAX_EVENTS = 100_000
MAX_STORM = 10_000
"""The expected number of faults in one fault storm."""
MAX_STORMS = 100_000
"""The expected number of faults in all fault storms of a run. Each takes time, even if it finds no target."""

MAX_SEED = 2**63 - 1
MAX_ID = 64
"""Characters in a node id, a channel, a layer or a field name."""

MAX_DOCUMENT = 5_000_000
"""Bytes of a scenario document or a network file."""

MAX_TRACE = 40_000_000
"""Bytes of a K7 trace, of which only one channel enters a document."""

MAX_LINK_CHANGES = 200_000
"""Changes in the trace of a network. This many changes fit into a document."""

MAX_DEPTH = 32
"""Nesting of a JSON document; the deepest legal scenario needs about six."""

MAX_STATE = 1_000_000_000
"""Bytes of the state of all nodes of a run."""

MAX_TIME_S = 1e6
MAX_TRACE_S = 1e9
MAX_COORDINATE = 1e7

NODE_BYTES, LINK_BYTES = 1_500, 500
"""The approximate memory per node and per link with the smallest protocol. Building the network alone needs less."""

_memory: ContextVar[int | None] = ContextVar("memory", default=None)
_radio_memory: ContextVar[float | None] = ContextVar("radio_memory", default=None)


@contextmanager
def by_memory(size: int) -> Iterator[None]:
    """In this block, and in this thread only, a run may be as large as fits into `size` bytes.

    Networks in files and lists in documents keep their limits.
    """
    token = _memory.set(size)
    try:
        yield
    finally:
        _memory.reset(token)


def memory() -> int | None:
    """Return the memory limit in bytes that `by_memory` has set, or None if the constant limits apply."""
    return _memory.get()


@contextmanager
def radio_within(size: float) -> Iterator[None]:
    """In this block, a radio refuses a network whose signals need more than `size` bytes. No other limit changes."""
    token = _radio_memory.set(size)
    try:
        yield
    finally:
        _radio_memory.reset(token)


def radio_memory() -> float:
    """The bytes that a radio may take for the signals between all nodes."""
    return _radio_memory.get() or memory() or inf


def most_nodes() -> int:
    """How many nodes a generated network may have."""
    return max(MAX_NODES, (memory() or 0) // NODE_BYTES)


def most_links() -> int:
    """How many links a generated network may have."""
    return max(MAX_LINKS, (memory() or 0) // LINK_BYTES)


def reason() -> str:
    """Return a suffix such as " with 8 GB of memory" for an error about a network's size; "" without a memory limit."""
    size = memory()
    return "" if size is None else f" with {size / 1e9:.3g} GB of memory"
