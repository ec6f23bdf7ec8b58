"""Tests that the sender and the receivers of a message share no mutable value, however the message reaches them."""

from collections import Counter, OrderedDict, defaultdict, deque
from copy import deepcopy
from dataclasses import dataclass, field, is_dataclass
from enum import Enum, Flag
from functools import cached_property
from math import nan
from types import SimpleNamespace
from typing import Any, NamedTuple

import pytest

from engine.plain.held import values_in
from engine.plain.messages import Signature
from engine.plain.messaging import receiving_rule
from engine.plain.values import NodeId, Publication, copy_after, node_id

NAMES = "abcd"
A, B = node_id(0, "a"), node_id(1, "b")
P = copy_after(4, 7, 1, B)
TWICE = [1]


class Mode(Flag):
    UP = 1
    DOWN = 2


class Pair(Enum):
    FIRST = (1, 2)


@dataclass
class Mutable:
    items: list[int]
    visits: int = 0

    def __post_init__(self):
        self.visits += 1


@dataclass(frozen=True)
class Frozen:
    items: list[int]


@dataclass(frozen=True)
class Cached:
    size: int

    @cached_property
    def marks(self):
        return [0] * self.size


@dataclass(slots=True)
class Slotted:
    inner: "Slotted | None" = None  # noqa: UP037 (as users write it)
    events: list[Publication] = field(default_factory=list)


class Beacon(NamedTuple):
    parent: NodeId | None
    links: dict[NodeId, float]


class Point(NamedTuple):
    x: int


class Marked(Point):
    """Unlike its base class, it can be given attributes."""


CASES = [
    (Any, [[1], {"k": [2.5, (3, [None])]}, {4}, deque([[5]], maxlen=3)]),
    (Any, [TWICE, TWICE]),
    (Any, ([], {}, set(), (), frozenset({(1, "a")}))),
    (list[int], [1, 1 << 70, -1]),
    (tuple[int, list[int]], (1, [2])),
    (tuple[tuple[int, str], ...], ((1, "a"),)),
    (dict[int, list[int]], defaultdict(list, {1: [2]})),
    (dict[int, int], defaultdict(int, {1: 2})),
    (dict[str, set[int]], OrderedDict(b={2, 1}, a=set())),
    (Counter[NodeId], Counter({A: 2})),
    (Mutable, Mutable([1])),
    (Frozen, Frozen([1])),
    (Cached, Cached(2)),
    (frozenset[Cached], frozenset({Cached(1)})),
    (dict[Cached, int], {Cached(1): 2}),
    (Slotted, Slotted(Slotted(None, [P]), [P, P])),
    (Beacon, Beacon(None, {A: 0.5, B: 1})),
    (list[Marked], [Marked(1)]),
    (list[Mode | Pair], [Mode.UP | Mode.DOWN, Pair.FIRST]),
    (Publication, P),
    (dict[int, Publication], {7: P}),
]


def received(hint, value, way, after_sending=lambda: None):
    """Send a value from node 0 to three receivers, and return what they got, and the decoded value."""
    got = []

    def method(self, sender, x):
        got.append(x)

    method.__annotations__["x"] = hint
    signature = Signature(method)
    net = SimpleNamespace(node_name=NAMES.__getitem__, sender=lambda v, j: 0)
    st = SimpleNamespace(own=SimpleNamespace(node=[SimpleNamespace(id=A) for _ in NAMES]))
    rule, m = receiving_rule(signature), signature.pack((value,), net.node_name)
    after_sending()
    m = type(m)(*m) if way == "restored" else m
    alone = {"singly": (1, 2, 3), "one early": (1,), "one late": (3,)}.get(way, ())
    for v in alone if way != "one late" else ():
        rule(st, net, v, 0, m)
    rule.fused(st, net, [(v, 0) for v in (1, 2, 3) if v not in alone], m)
    if way == "one late":
        rule(st, net, 3, 0, m)
    assert len(got) == 3
    return got, signature.unpack(m, net.node_name)[0]


def parts(value):
    return [x for x, _ in values_in([value])]


def is_mutable(x):
    if isinstance(x, NodeId | Publication | Enum):
        return False
    return isinstance(x, list | dict | set | deque) or is_dataclass(x) or hasattr(x, "__dict__")


def description(value):
    """Describe a value with all that `==` ignores: types, names, hop counts, factories and limits."""
    hidden = ("_hops", "publisher", "default_factory", "maxlen")
    return [(type(x), repr(x), [repr(getattr(x, name, None)) for name in hidden]) for x in parts(value)]


WAYS = ("together", "singly", "one early", "one late", "restored")


@pytest.mark.parametrize(("hint", "value"), CASES)
def test_every_receiver_gets_the_decoded_value_and_shares_no_mutable_part_with_anybody(hint, value):
    for way in WAYS:
        got, decoded = received(hint, value, way)
        assert got == [value] * 3
        assert [description(x) for x in got] == [description(decoded)] * 3
        # Not even two parts of one receiver's value are the same object, as the words cannot express that.
        mutable = [id(x) for copy in got for x in parts(copy) if is_mutable(x)]
        assert len(mutable) == len(set(mutable))
        assert not {*mutable} & {id(x) for x in parts(value)}
        assert all(x._hops == 5 for copy in got for x in parts(copy) if type(x) is Publication)
    assert P._hops == 4


@pytest.mark.parametrize("way", WAYS)
def test_a_change_after_sending_does_not_reach_the_receivers(way):
    sent = {1: Frozen([1])}
    got, _ = received(dict[int, Frozen], sent, way, lambda: (sent[1].items.append(2), sent.clear()))
    assert got == [{1: Frozen([1])}] * 3


@pytest.mark.parametrize("way", WAYS)
def test_neither_a_cached_property_is_sent_nor_does_post_init_run_again(way):
    sent = Cached(2), Mutable([])
    sent[0].marks.append("the sender's")
    got, _ = received(tuple[Cached, Mutable], sent, way)
    got[0][0].marks.append("the first receiver's")
    assert [(cached.marks, mutable.visits) for cached, mutable in got[1:]] == [([0, 0], 1)] * 2


@pytest.mark.parametrize("way", WAYS)
def test_what_the_words_cannot_express_does_not_arrive(way):
    for hint, value in ((NodeId, NodeId(2)), (list[NodeId], deepcopy([NodeId(2)]))):
        assert {repr(x).strip("[]") for x in received(hint, value, way)[0]} == {"c"}
    assert [repr(p.publisher) for p in received(Publication, Publication(1, 0, 2), way)[0]] == ["c"] * 3
    assert not any(id(x[0]) == id(nan) for x in received(list[float], [nan], way)[0])


def test_a_receiver_that_changes_its_value_at_once_does_not_affect_the_later_receivers_of_a_broadcast():
    seen = []

    def method(self, sender, beacon: Beacon, path: list[list[int]], hops: int):
        seen.append(repr((beacon.links, path, hops)))
        beacon.links.clear()
        path[0].append(9)

    signature = Signature(method)
    net = SimpleNamespace(node_name=NAMES.__getitem__, sender=lambda v, j: 0)
    st = SimpleNamespace(own=SimpleNamespace(node=[SimpleNamespace(id=A) for _ in NAMES]))
    m = signature.pack((Beacon(A, {B: 0.5}), [[1]], 2), net.node_name)
    receiving_rule(signature).fused(st, net, [(1, 0), (2, 0), (3, 0)], m)
    assert seen == ["({b: 0.5}, [[1]], 2)"] * 3
