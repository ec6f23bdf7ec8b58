"""Warns when a class mixes nodes with their names, or with plain numbers in a network whose names differ from the indices.

Theory of operation. A node prints as its name, but compares and hashes as its index, so `self.id == 15` may select a node
that prints as 3. Checks in `NodeId` would slow down every comparison, and could not see the index of a list. Instead,
`engine.plugins.watched_sites` gives each comparison and look-up in the class's code a `Site`. While a run's `Watch` is
registered with a site, the code passes its operands through the site, which examines them and returns them unchanged.
Otherwise the code runs as it was written, after the test of one attribute.

An expression nearly always sees the same types. So a run examines only its first evaluations, and the cost does not grow
with the length of the run. The budgets belong to the run, so other runs in the process do not change its warnings.

The budget is 50 evaluations of each expression, or 10 if names equal indices. The watch stops after a memory fault.
"""

from array import array
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from contextvars import ContextVar, Token
from itertools import islice
from numbers import Integral
from types import FunctionType
from typing import Any

from engine.core.author_code.code_warnings import warn_at
from engine.core.newer_types import DICTIONARIES
from engine.core.source import names as names_in_code
from engine.plain.values import NodeId

PREFIX = "_watch "  # of the globals that hold sites; no source can have such a name
COMPARE, MEMBER, FIND, INDEX = "a == b", "item in container", "container.index(item)", "container[key]"
SETS = "a - b"  # a comparison only if the operands are sets
"""How an expression relates an operand to the previous operand."""
BUDGET, CONCLUSIVE = 2000, 40
"""An evaluation costs `CONCLUSIVE`, or only 1 if an operand is None or empty, which says nothing about later types."""
_HASTE = 5  # multiplies the costs if names equal indices, as in most sweeps, where only names can be mistaken
_SAMPLE, _LARGE_SAMPLE = 4, 1000
_SEQUENCES = (list, tuple, deque, range, array)
_SETS: tuple[type, ...] = (set, frozenset, type({}.keys()))
_CONTAINERS: tuple[type, ...] = (*DICTIONARIES, *_SETS, *_SEQUENCES, type({}.values()))
_NODE, _NUMBER, _NAME = object(), object(), object()
_PROBLEMS = {
    COMPARE: "compares a node with a {0}",
    MEMBER: "looks up a node among {0}s, or a {0} among nodes",
    INDEX: "uses a node as an index",
}
_ADVICE = {
    _NUMBER: (
        "plain number",
        "A node counts as its position in the network's list of nodes, which here differs from its name",
        "Name a node with a parameter such as `sink: NodeId = 15`, and keep data about nodes in a dictionary with nodes as "
        "keys. Write `int(node.name)` if you mean the name, or `int(node)` if you mean the position",
    ),
    _NAME: (
        "name",
        "A node prints as its name, but never equals a string",
        'Use nodes on both sides, with a parameter such as `sink: NodeId = "A"`, or names on both sides, with `node.name`',
    ),
}
"""For each kind of value that is mistaken for a node: its noun, the reason for the warning, and the remedy."""


# Stored sweeps hold pickles that refer to this class by its module and name, so both must stay.
class Site:
    """A comparison or look-up in a class's source. `relations` has one entry for each operand after the first."""

    __slots__ = ("_ringcast_watches", "line", "path", "relations", "text")

    def __init__(self, path: str, line: int, text: str, relations: tuple[str, ...]) -> None:
        self.path, self.line, self.text, self.relations = path, line, text, relations
        self._ringcast_watches: set[Watch] = set()  # of the runs that are simulating now, in any thread

    def _ringcast_see(self, position: int, operand: Any) -> Any:
        """Show an operand to the current run's watch, and return the operand."""
        if (watch := _current.get()) in self._ringcast_watches:
            watch.see(self, position, operand)
        return operand

    def __reduce__(self) -> tuple[Any, ...]:
        return Site, (self.path, self.line, self.text, self.relations)


def sites_of(functions: Iterable[FunctionType]) -> list[Site]:
    """Return the sites in the code of these functions."""
    return [f.__globals__[x] for f in functions for x in names_in_code(f.__code__) if x.startswith(PREFIX)]


class Watch:
    """The context in which one run simulates. `names` is the run's list of node names, which grows when nodes join."""

    def __init__(self, sites: Iterable[Site], names: Sequence[str]) -> None:
        self._budgets, self._names = dict.fromkeys(sites, BUDGET), names
        self._previous: dict[Site, tuple[int, Any]] = {}
        self._known: set[str] = set()  # the first `_count` names
        self._count, self._differ = 0, False
        self._token: Token[Any] | None = None

    def __enter__(self) -> None:
        for v in range(self._count, len(self._names)):
            self._known.add(self._names[v])
            self._differ |= self._names[v] != str(v)
        self._count = len(self._names)
        self._token = _current.set(self)
        for site in self._budgets:
            site._ringcast_watches.add(self)

    def __exit__(self, *error: object) -> None:
        if self._token is not None:
            for site in self._budgets:
                site._ringcast_watches.discard(self)
            _current.reset(self._token)
            self._token = None
            self._previous.clear()

    def see(self, site: Site, position: int, operand: Any) -> None:
        """Examine an operand together with the previous operand of its expression, and charge the site's budget."""
        # If the expression is evaluated recursively, the previous operand may be missing.
        at, previous = self._previous.pop(site, (None, None))
        if position < len(site.relations):
            self._previous[site] = position, operand
        if at != position - 1:
            return
        relation = site.relations[at]
        item, other = (operand, previous) if relation in (FIND, INDEX) else (previous, operand)
        mistaken = self._mistaken(relation, item, other)
        self._budgets[site] -= (1 if mistaken is None else CONCLUSIVE) * (1 if self._differ else _HASTE)
        if mistaken:
            noun, reason, remedy = _ADVICE[mistaken]
            kind = COMPARE if relation in (COMPARE, SETS) else INDEX if _is_index(relation, other) else MEMBER
            warn_at(site.path, site.line, f"`{site.text}` {_PROBLEMS[kind].format(noun)}. {reason}", remedy)
        if mistaken or self._budgets[site] <= 0:
            del self._budgets[site]
            site._ringcast_watches.discard(self)

    def _mistaken(self, relation: str, item: Any, other: Any) -> object:
        """Return `_NUMBER` or `_NAME` if such a value is mistaken for a node, False if not, and None if it is too early."""
        if item is None or other is None:
            return None
        if relation == SETS and not issubclass(type(item), _SETS):
            return False
        if relation in (COMPARE, SETS):
            return _mixes(self._shape(item), [self._shape(other)])
        if _is_index(relation, other):
            return self._differ and NodeId in map(type, item if type(item) is tuple else [item]) and _NUMBER
        if not issubclass(type(other), _CONTAINERS):
            return False
        shape, sample = self._shape(item), [self._shape(x) for x in islice(_items(other), _SAMPLE)]
        if not sample:
            return None
        # A container that also holds nodes is not wrong in itself, so a suspicion is confirmed on a larger sample.
        is_suspect = _mixes(shape, sample) or (shape is _NODE and str in map(type, sample))
        return is_suspect and _mixes(shape, [self._shape(x) for x in islice(_items(other), _LARGE_SAMPLE)])

    def _shape(self, value: Any, depth: int = 0) -> Any:
        """Return the value with `_NODE` for each node, and `_NUMBER` for each number that is a node's index or name.

        Other numbers, such as -1 or 0xFFFF for "nobody", equal no node in any order. Likewise, only a string that names a
        node becomes `_NAME`. No code of the author is called.
        """
        kind = type(value)
        if kind is NodeId:
            return _NODE
        if kind is str or kind is float:  # they tell keys apart, as in ("seq", 3) and ("parent", node)
            return _NAME if value in self._known else value
        if kind is int or (_is_numpys(kind) and issubclass(kind, Integral)):
            is_node = 0 <= value < self._count or (0 <= value < 1e30 and str(value) in self._known)
            return _NUMBER if is_node and self._differ else int
        if depth < 2 and issubclass(kind, tuple | list):
            return tuple([self._shape(x, depth + 1) for x in islice(_items(value), _SAMPLE)])
        if depth < 2 and issubclass(kind, _SETS):
            return set, *(self._shape(x, depth + 1) for x in islice(_items(value), 1))
        return kind


_current: ContextVar[Any] = ContextVar("watch", default=None)


def _mixes(shape: Any, others: list[Any]) -> object:
    """Return `_NUMBER` or `_NAME` if `shape` is among the other shapes only when such values count as nodes; else False."""
    if shape not in others:
        for kind in _ADVICE:
            if _as_nodes(shape, kind) in (_as_nodes(x, kind) for x in others):
                return kind
    return False


def _as_nodes(shape: Any, kind: object) -> Any:
    if type(shape) is tuple:
        return tuple([_as_nodes(x, kind) for x in shape])
    return _NODE if shape is kind else shape


def _is_index(relation: str, container: Any) -> bool:
    """Whether the expression selects an item of the container by its position."""
    kind = type(container)
    return relation == INDEX and (issubclass(kind, (*_SEQUENCES, str, bytes, bytearray)) or _is_numpys(kind))


def _items(container: Any) -> Iterator[Any]:
    """Iterate with the method of the built-in base class, which neither sorts a set nor runs the author's code."""
    base: Any = next(base for base in _CONTAINERS if issubclass(type(container), base))
    items: Iterator[Any] = base.__iter__(container)
    return items


def _is_numpys(kind: type) -> bool:
    """Whether this is a type of NumPy's arrays or numbers, which this module does not import."""
    return hasattr(kind, "__array_interface__")
