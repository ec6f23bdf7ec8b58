"""Runs the judges of a protocol's layers, which count the wrong variables of each layer at each node.

The layers bring their judges. A node is judged again only when a row that the judge reads has changed. A judge of
all nodes is called every time, unless it is `cached`. Messages on their way do not count.
"""

from collections import namedtuple
from collections.abc import Collection, Sequence
from functools import cache, cached_property, partial
from operator import add
from typing import Any

from engine.core import storage
from engine.core.author_code.numbers import python_number
from engine.core.declare import Judge, Layer, ProtocolSpec, Role, fields
from engine.core.long_row import LongRows
from engine.core.source import names_read
from engine.layers.truth import Truth, structure
from engine.run.records.by_filter import FEW_FILTERS, ByFilter, has_records


class Legitimacy:
    """The latest counts of wrong variables in a protocol's layers, and the ground truth that they were compared with.

    `layers` names the layers that have a judge, bottom up. `wrong[k]` is the number of wrong variables in `layers[k]`, and
    `bits[v]` has bit k set if some of these variables belong to node v.
    """

    def __init__(self, spec: ProtocolSpec) -> None:
        self.layers = [layer.name for layer in spec.judged]
        self.wrong = [0] * len(self.layers)
        self.bits: list[int] = []
        self._bits: list[int] = []  # a reader may put back the `bits` of an earlier sample
        self.truth: Any = None
        self.good_links: Sequence[Sequence[int]] | None = None  # as in `Truth`; the simulation sets it
        self._most = spec.name_of(Role.MOST_NEIGHBOURS)
        self._judged = [(layer, layer.judge) for layer in spec.judged if layer.judge is not None]
        self._spec = spec
        # For the layers whose judges allow it, only the subscription filters that have changed are judged again.
        self._by_filter = {
            k: ByFilter(layer, judge.everywhere)
            for k, (layer, judge) in enumerate(self._judged)
            if judge.everywhere and judge.cached and judge.by_filter and has_records(layer)
        }
        self._filters = 0  # how many the run had at the last look
        self._counts: list[list[int]] = []  # by layer and node
        # Some judges add a ground truth of their own to the common ground truth about the network.
        keys_with_truth = [layer.key for layer, judge in self._judged if judge.truth is not None]
        self._shape = _shape(*keys_with_truth)

    @cached_property
    def _rows(self) -> list[_Rows]:
        """The fields that each judge reads. Finding them takes time, and compiled judges do not need them."""
        return [_Rows(self._spec, layer, judge) for layer, judge in self._judged]

    def network_changed(self) -> None:
        """Discard the ground truth, because a node or link has failed, recovered or been added."""
        self.truth = None

    def look(self, st: Any, peers: list[list[int]], works: Sequence[Sequence[int]], alive: list[bool]) -> Any:
        """Return the ground truth (the correct trees and partitions, and what each judge adds), cached until a change.

        `st` is the state of all nodes, `peers[v]` lists v's neighbours, and `works[v]` flags the links to them that work.
        """
        if self.truth is None:
            most_neighbours = getattr(st.par, self._most, st.env.n)
            network_truth = structure(
                peers, works, alive, root=st.env.root, most=most_neighbours, good_links=self.good_links
            )
            # A judge's `truth` is either a named tuple of declared fields to allocate, or a function of the common truth.
            layer_truths = {
                layer.key: storage.declared(judge.truth, st.env, st.par, peers)
                if hasattr(judge.truth, "_fields")
                else judge.truth(network_truth)
                for layer, judge in self._judged
                if judge.truth is not None
            }
            self.truth = self._shape(*network_truth, **layer_truths)
            self._counts = []
        return self.truth

    def judge(
        self, st: Any, peers: list[list[int]], works: Sequence[Sequence[int]], alive: list[bool]
    ) -> list[int]:
        """Return the number of variables in each layer that differ from the ground truth, and update `wrong` and `bits`.

        `st` is the state of all nodes, `peers[v]` lists v's neighbours, and `works[v]` flags the links to them that work.
        Failed nodes count as correct. Where possible, only the nodes whose state has changed are checked again.
        """
        truth = self.look(st, peers, works, alive)
        self._update(st)
        # `look` empties `_counts` when it recomputes the ground truth. Every node must then be judged again.
        if not self._counts:
            self._bits = [0] * st.env.n
            self._counts = [[0] * st.env.n for _ in self.layers]
            for rows in self._rows:
                rows.forget()
        for k, (_, judge) in enumerate(self._judged):
            counts, changed = self._counts[k], self._rows[k].changed(st)
            # A judge checks either one node at a time, or the whole network at once.
            if judge.at_node is not None:
                for v in changed:
                    counts[v] = judge.at_node(st, truth, v)
            elif changed or not judge.cached:
                counts[:] = self._count_again(k, st, changed)
                changed = range(st.env.n)
            for v in changed:
                counts[v] = python_number(counts[v]) * alive[v]
                # Bit k says whether node v has a wrong variable in layer k.
                self._bits[v] = self._bits[v] & ~(1 << k) | (counts[v] > 0) << k
            self.wrong[k] = sum(counts)
        self.show_latest()
        return self.wrong

    def show_latest(self) -> None:
        """Set `bits` to the result of the latest call of `judge`."""
        self.bits = self._bits.copy()

    def _count_again(self, k: int, st: Any, changed: Collection[int]) -> list[int]:
        """Return each node's count of wrong variables in layer k, after the rows of the nodes `changed` have changed.

        The layer's judge is of the kind `everywhere`. If possible, only the changed filters are judged again.
        """
        judge = partial(self._everywhere, self._judged[k][1])
        if (tables := self._by_filter.get(k)) and self._filters > FEW_FILTERS:
            # The shortcut is valid only if nothing but the subscription tables has changed.
            if not self._rows[k].changed_only(tables.fields):
                tables.remember(st, changed)
            elif (difference := tables.difference(st, changed, judge)) is not None:
                return list(map(add, self._counts[k], difference))
        return judge(st)

    def _everywhere(self, judge: Judge, st: Any) -> list[int]:
        """Call a judge of the whole network, and return each node's count of wrong variables."""
        assert judge.everywhere is not None
        wrong = [0] * st.env.n
        judge.everywhere(st, self.truth, wrong)
        return wrong

    def _update(self, st: Any) -> None:
        """Let the judges update their ground truth. A layer whose truth changed, and all above it, are judged afresh."""
        filters = len(st.content.filter_keys) if hasattr(st, "content") else 0
        changed = filters != self._filters  # a change also counts for the layers above
        self._filters = filters
        for rows, (_, judge) in zip(self._rows, self._judged, strict=True):
            if judge.update is not None and judge.update(st, self.truth):
                changed = True
            if changed:
                rows.forget()

    def at(self, st: Any, v: int, alive: bool) -> dict[str, int]:
        """Count node v's wrong variables in each judged layer now. `look` must have been called."""
        if not alive:
            return dict.fromkeys(self.layers, 0)
        self._update(st)
        return {
            layer.name: python_number(
                judge.at_node(st, self.truth, v) if judge.at_node else self._everywhere(judge, st)[v]
            )
            for layer, judge in self._judged
        }

    def entries(self, st: Any, layer: Layer, v: int, c: int, entries: Sequence[int]) -> list[bool]:
        """Whether these entries of node v's routing table are wrong for channel c (`look` must have been called)."""
        if layer.judge is None or layer.judge.entry is None:
            return [False for _ in entries]
        self._update(st)
        return [bool(layer.judge.entry(st, self.truth, v, c, i)) for i in entries]


@cache
def _shape(*own: str) -> Any:
    """Return the named tuple type for the ground truth, with an additional field for each of these layer keys."""
    return namedtuple("Truth", (*Truth._fields, *own))  # fields are known only here


class _Rows:
    """A copy of the state fields that a layer's judge reads, for finding the nodes that changed since the last sample."""

    def __init__(self, spec: ProtocolSpec, layer: Layer, judge: Judge) -> None:
        """Find the state fields that the judge's source code names. A per-node judge is watched only in its own layer."""
        function = judge.at_node or (judge.everywhere if judge.cached else None)
        read = names_read(function) if function else ()
        layers = [layer] if judge.at_node else [other for other in spec.layers if other.key in read]
        self._fields = [(each.key, f) for each in layers for f in fields(each.state) if f.name in read]
        self._columns: list[list[Any]] = [[] for _ in self._fields]
        self._all_changed = True
        self._changed_fields: set[tuple[str, str]] | None = None  # at the last look; None: all

    def forget(self) -> None:
        """Make the next call of `changed` report every node."""
        self._all_changed = True

    def changed(self, st: Any) -> Collection[int]:
        """Return the nodes whose watched state fields differ from the stored copy, and update that copy from `st`."""
        changed_nodes, changed_fields = set(), set()
        for (key, field), old in zip(self._fields, self._columns, strict=True):
            # This run does not use the field.
            if field.kind.is_dormant(st.env):
                continue
            column = getattr(getattr(st, key), field.name)
            if field.axes[1:] == ("near",):
                # Sparse rows are compared by their contents.
                column = [rows.contents() if isinstance(rows, LongRows) else rows for rows in column]
            if column != old:
                changed_fields.add((key, field.name))
                old += [None] * (len(column) - len(old))  # nodes that are new
                for v, row in enumerate(column):
                    if row != old[v]:
                        old[v] = _copy(row, len(field.axes))
                        changed_nodes.add(v)
        everything, self._all_changed = self._all_changed, False
        self._changed_fields = None if everything else changed_fields
        return range(st.env.n) if everything else changed_nodes

    def changed_only(self, names: set[tuple[str, str]]) -> bool:
        """Return whether the last call of `changed` found changes only in these fields, given as (layer key, name)."""
        return self._changed_fields is not None and self._changed_fields <= names


def _copy(row: Any, axes: int) -> Any:
    """Return a copy of one node's value or row in a field with this many axes."""
    if isinstance(row, list):
        return [inner.copy() for inner in row] if axes == 2 else row.copy()
    return row
