"""Counts the entries in a node's memory, for an exercise that limits memory.

Declared tables have a size that is known before the run. The attributes of a class can grow, so they are counted
during a run.
"""

from collections.abc import Iterator
from math import prod

from engine.check.domains import own_fields
from engine.check.failure import Failure, Kind
from engine.core.declare import ProtocolSpec
from engine.core.source import global_names
from engine.documents.wording import called
from engine.run.run import Run

ENTRIES_PER_S = 256
"""Counting takes time, so a node with more entries than this is counted less often than once a second."""


def declared_entries(spec: ProtocolSpec) -> int:
    """Return the number of entries in a node's declared tables. An axis whose size depends on the network counts as 1."""
    sizes = {p.name: p.default for p in spec.all_params() if isinstance(p.default, int)}
    tables = (f.axes for _, f in own_fields(spec) if f.axes)
    # An axis is a number or the name of a parameter. The size of a table is the product of its axes.
    return sum(prod(int(axis) if axis.isdigit() else sizes.get(axis, 1) for axis in axes) for axes in tables)


def caches(spec: ProtocolSpec) -> Iterator[str]:
    """Yield the names of the functions in a class's code that use `functools.cache`, which is memory outside the nodes."""
    classes, functions = spec.nodes.classes, spec.nodes.functions
    # Collect (name, value) for the attributes of the classes, and for the globals that their code uses.
    named = [item for cls in classes for item in vars(cls).items()]
    named += [(x, f.__globals__.get(x)) for f in functions for x in sorted(global_names(f.__code__))]
    # A cached function has `cache_info`. `__func__` unwraps a static method or a class method.
    return (name for name, value in named if hasattr(getattr(value, "__func__", value), "cache_info"))


class MemoryWatch:
    """Counts the entries of the nodes of one run, until a node has more than `most`.

    `peak` is the largest count so far, and `fullest` is the id of the first node that had it. `failure` describes the
    first count that was too large.
    """

    def __init__(self, most: int) -> None:
        self.most, self.peak, self.fullest = most, 0, ""
        self.failure: Failure | None = None
        self._run: Run | None = None
        self._next_s = 0.0

    def on_second(self, run: Run) -> None:
        """Count the table entries of all nodes if the next count is due. Call this before each simulated second."""
        self._run = run
        if run.now >= self._next_s:
            self.count()
            # Near the limit, frequent counts show the moment at which it is exceeded.
            self._next_s = run.now + min(self.peak, 16 * (self.most - self.peak)) // ENTRIES_PER_S

    def count(self) -> None:
        """Count the entries of every node now, and update `peak` and `failure`. Call this once more after the run."""
        if (run := self._run) is None or self.failure is not None:
            return
        sim = run.simulation.interpreted().sim
        nodes = sim.spec.nodes
        for v, node in enumerate(run.network.ids):
            entry_counts = (
                {"its tables": declared_entries(sim.spec)}
                if nodes.declares_state
                else nodes.entries(sim.st, v, self.most)
            )
            if (total := sum(entry_counts.values())) > self.peak:
                self.peak, self.fullest = total, node
            if total > self.most:
                largest = max(entry_counts, key=entry_counts.__getitem__)
                text = (
                    f"at {run.now:g} s {called(node)} holds more than {self.most:,} entries (a number counts as 1, a whole "
                    f"publication as 3), most of them in {largest}"
                )
                self.failure = Failure(Kind.MEMORY, text, run.now, run.now, node, limit=self.most)
                return
