"""Gives a protocol's rewritten code sorted sets in a run, and Python's own sets everywhere else.

A set that exists before the run, such as a global variable, remains the author's object. The code reads it through a sorted
view, which follows the set at each read and whenever a run continues, and passes changes on to the set. A container with
such sets is read through a copy, which follows it in the same way, and passes changes on when the run pauses.
All nodes share that copy. Sets are found within lists, tuples and dictionaries, down to four levels.
A debugger shows the original under its global name, and a key added there reaches the copy at the next read of that name.
Stored sweeps refer to `view`, `created` and `empty` by name. Their first argument is the module of the calling code.
"""

from collections import OrderedDict, defaultdict
from collections.abc import Callable, Set
from copy import copy
from functools import partial
from operator import is_
from typing import Any
from weakref import WeakValueDictionary, finalize

from engine.core.author_code.simulating import RunScope, current_scope
from engine.core.newer_types import DICTIONARIES, FrozenDict
from engine.plain.sets import CHANGES, SortedFrozenSet, SortedSet, sorted_kind

_DEEPEST_CONSTANT = 4
_MOST_REMEMBERED = 1_000
_NESTING = (dict, defaultdict, OrderedDict, FrozenDict, list, tuple)


class SetView(SortedSet):
    """The sorted view of the set `original`. A copy, as in a snapshot, is an independent sorted set."""

    __slots__ = ("original",)
    original: set[Any]

    def __new__(cls, *items: Any) -> Any:
        """Create an ordinary sorted set, as `type(view)(items)` should."""
        return SortedSet(*items)

    def follow(self) -> None:
        """Take over the changes of the original."""
        if self != self.original:
            set.clear(self)
            set.update(self, self.original)

    def __reduce_ex__(self, protocol: object) -> tuple[Any, ...]:
        return SortedSet, (list(self),)


def _passed_on(change: Callable[..., Any]) -> Callable[..., Any]:
    """Return a method of the view that applies this method of `set` to the original."""

    def apply(self: SetView, *arguments: Any) -> Any:
        result = change(self.original, *arguments)
        self.follow()
        return self if result is self.original else result

    return apply


for _name in {*CHANGES, "__iand__", "__ior__", "__isub__", "__ixor__"} - {"pop"}:  # `pop` calls `remove`
    setattr(SetView, _name, _passed_on(getattr(set, _name)))
SetView.__name__ = "set"  # for Python's error messages


class _Copy:
    """A list, tuple or dictionary `original`, and its copy `kept`, with views in place of its sets."""

    def __init__(self, original: Any, view_of: Callable[[Any], Any]) -> None:
        self._original, self._view_of = original, view_of
        self.kept = copy(original)
        self._agreed = _entries(original)  # what the copy held after the latest exchange
        self._sources = list(_values(original))  # the original's values at that time

    def synchronise(self) -> None:
        """Pass the copy's changes on to the original, and then the original's changes on to the copy."""
        if not _are_same(_entries(self.kept), self._agreed):
            self._write_back()
        self._sources = list(_values(self._original))
        self._agreed = {key: self._view_of(x) for key, x in _entries(self._original).items()}
        if _are_same(_entries(self.kept), self._agreed):
            return  # a loop may be iterating over the copy
        if type(self.kept) is tuple:
            self.kept = tuple(self._agreed.values())
        elif type(self.kept) is FrozenDict:
            self.kept = FrozenDict(self._agreed)
        elif type(self.kept) is list:
            self.kept[:] = self._agreed.values()
        else:
            self.kept.clear()
            self.kept.update(self._agreed)

    @property
    def is_outdated(self) -> bool:
        """Whether the original has other values than at the latest exchange, as after a change in a debugger."""
        values = _values(self._original)
        return len(values) != len(self._sources) or not all(map(is_, values, self._sources))

    def _write_back(self) -> None:
        """Apply the changes of the copy to the original, which gets its own objects in place of their views."""
        sources = dict(zip(map(id, self._agreed.values()), self._sources, strict=True))
        if type(self.kept) is list:
            self._original[:] = [sources.get(id(x), x) for x in self.kept]
            return
        for key in self._agreed.keys() - self.kept.keys():
            self._original.pop(key, None)
        for key, x in self.kept.items():
            if key not in self._agreed or x is not self._agreed[key]:
                self._original[key] = sources.get(id(x), x)


def _values(container: Any) -> Any:
    return container.values() if isinstance(container, DICTIONARIES) else container


def _entries(container: Any) -> dict[Any, Any]:
    return dict(container.items() if isinstance(container, DICTIONARIES) else enumerate(container))


def _are_same(a: dict[Any, Any], b: dict[Any, Any]) -> bool:
    """Whether two dictionaries have equal keys in the same order, and the very same values."""
    return list(a) == list(b) and all(map(is_, a.values(), b.values()))


class Views(RunScope):
    """The scope of a protocol's class. It has one view of each set, so all nodes that keep a set share it."""

    def __init__(self, modules: Set[str]) -> None:
        super().__init__(modules)
        # The keys are the identities of the originals.
        self._sets: WeakValueDictionary[int, SetView] = WeakValueDictionary()
        self._copies: dict[int, _Copy] = {}
        self._without_sets: dict[int, Any] = {}  # so that a large table is not searched at each read

    def synchronise(self) -> None:
        """Update the views and copies that nodes may have kept."""
        self._without_sets.clear()
        for container in list(self._copies.values()):
            container.synchronise()
        for reference in self._sets.valuerefs():
            if (kept := reference()) is not None:
                kept.follow()

    def of(self, value: Any, depth: int = 0) -> Any:
        """Return the sorted view of a set, the copy of a container that holds sets, or else the value itself."""
        if type(value) is set:
            if (found := self._sets.get(id(value))) is None:
                found = self._sets[id(value)] = set.__new__(SetView)
                found.original = value
            found.follow()
            return found
        if type(value) is frozenset:
            return _sorted_copy(value)
        if type(value) not in _NESTING or id(value) in self._without_sets:
            return value
        if id(value) not in self._copies:
            if not holds_set(value, depth):
                if len(self._without_sets) < _MOST_REMEMBERED:
                    self._without_sets[id(value)] = value
                return value
            self._copies[id(value)] = _Copy(value, partial(self.of, depth=depth + 1))
            self._copies[id(value)].synchronise()
        elif self._copies[id(value)].is_outdated:
            self._copies[id(value)].synchronise()
        return self._copies[id(value)].kept


_frozen: dict[int, SortedFrozenSet] = {}


def _sorted_copy(value: frozenset[Any]) -> SortedFrozenSet:
    """Return the same sorted copy for as long as the frozen set exists."""
    if id(value) not in _frozen:
        _frozen[id(value)] = SortedFrozenSet(value)
        finalize(value, _frozen.pop, id(value), None)
    return _frozen[id(value)]


def holds_set(value: Any, depth: int = 0) -> bool:
    """Whether the value is an unsorted set, or has such a set within lists, tuples and dictionaries."""
    if (kind := type(value)) not in _NESTING or depth >= _DEEPEST_CONSTANT:
        return kind is set or kind is frozenset
    return any(holds_set(x, depth + 1) for x in _values(value))


def view(module: str, value: Any) -> Any:
    """Return the value as a run sees it: with sorted sets, and with their classes for `set` and `frozenset`."""
    if module not in (scope := current_scope()).modules:
        return value
    kind = SortedSet if value is SetView else sorted_kind(value)
    return scope.of(value) if kind is value else kind


def created(module: str, items: Any) -> Any:
    """Return a set that an expression has just created, or in a run its sorted copy."""
    return SortedSet(items) if module in current_scope().modules else items


def empty(module: str, kind: type) -> Any:
    """Create an empty `set` or `frozenset`, which is sorted in a run."""
    return view(module, kind)()
