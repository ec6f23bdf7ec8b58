"""Tests that the arguments of a message arrive as equal copies, have the documented size, and obey their annotations."""

from collections import Counter, defaultdict, deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from enum import Enum
from typing import Any, Literal, NamedTuple

import pytest
from hypothesis import given
from hypothesis import strategies as st

from engine.core.contents import arguments_of, publications_in
from engine.core.declare import Env
from engine.core.errors import ProtocolBug
from engine.core.rng import Stream
from engine.plain.encoding import CannotSend
from engine.plain.messages import Signature
from engine.plain.values import NodeId, Publication, node_id

A, B = node_id(0, "0"), node_id(1, "1")
P, Q = Publication(1, 0, A), Publication(2, 3, B)


class Colour(Enum):
    RED = "r"
    GREEN = "g"


class Route(NamedTuple):
    hops: int
    via: NodeId | None


@dataclass
class Tree:
    event: Publication
    children: list["Tree"]  # noqa: UP037 (as users write it)


def with_attribute(record, **attributes):
    vars(record).update(attributes)
    return record


def signature(hint):
    """Return the `Signature` of a message whose only argument `x` has this annotation."""

    def method(self, sender, x): ...

    method.__annotations__["x"] = hint
    return Signature(method)


SIZES = [  # annotation, value, fields on the air, publications
    (int, 0, 1, []),
    (int, 65_535, 1, []),
    (int, 65_536, 2, []),
    (int, -7, 1, []),
    (int, 1 << 200, 13, []),
    (int, -(1 << 62), 4, []),
    (int, B, 1, []),
    (int, True, 1, []),
    (float, -0.0, 4, []),
    (float, float("inf"), 4, []),
    (float, 3, 1, []),
    (str, "größe", 1 + 4, []),
    (bytes, b"abc", 1 + 2, []),
    (NodeId | None, None, 1, []),
    (Literal["up", "down"], "up", 2, []),
    (Colour, Colour.GREEN, 1, []),
    (Route, Route(2, None), 2, []),
    (tuple[int, str], (1, ""), 2, []),
    (tuple[int, ...], (1, 2), 3, []),
    (Sequence[int], deque([1, 2]), 3, []),
    (Mapping[NodeId, Route], {B: Route(1, A)}, 4, []),
    (deque[int], deque([1, 2], maxlen=2), 3, []),
    (dict[int, list[int]], defaultdict(list, {1: [2]}), 4, []),
    (Counter[NodeId], Counter({A: 2}), 3, []),
    (Publication, P, 3, [1]),
    (Publication | None, None, 1, []),
    (list[Publication], [Q, P, Q], 10, [2, 1, 2]),
    (Tree, Tree(P, [Tree(Q, [])]), 8, [1, 2]),
    (Any, {"a": [1.5, None]}, 1 + 2 + 1 + 4 + 1, []),
    (timedelta, timedelta(milliseconds=-50), 1, []),
    (timedelta, timedelta.max, 5, []),
]


@pytest.mark.parametrize(("hint", "value", "fields", "publications"), SIZES)
def test_a_message_argument_arrives_unchanged_and_has_the_documented_size(hint, value, fields, publications):
    m = signature(hint).pack((value,))
    arrived = arguments_of(m)["x"]
    assert (repr(arrived), type(arrived)) == (repr(value), type(value))
    assert (m.fields, m.payloads) == (fields, len(publications))
    assert list(publications_in(m)) == list(dict.fromkeys(publications))
    assert all(type(word) is int and abs(word) < 1 << 63 for word in (*m[:-1], *m.words))
    assert (repr(m.arriving[0]), type(m.arriving[0])) == (repr(arrived), type(arrived))
    assert m.is_well_formed()
    assert m.corrupted(Stream(1, "corrupt"), Env(4, -1, 8)).is_well_formed()


KEYS = st.integers() | st.text(max_size=3) | st.none() | st.tuples(st.booleans(), st.binary(max_size=3))
VALUES = st.recursive(
    KEYS | st.floats(allow_nan=False) | st.sets(KEYS, max_size=4) | st.frozensets(KEYS, max_size=4),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(KEYS, inner, max_size=3),
    max_leaves=6,
)
UNANNOTATED = signature(Any)


@pytest.mark.slow
@given(VALUES)
def test_an_argument_without_annotation_carries_any_plain_value(value):
    m = UNANNOTATED.pack((value,))
    assert arguments_of(m) == {"x": m.arriving[0]} == {"x": value}


@pytest.mark.parametrize(
    ("hint", "value", "words"),
    [
        (int, 1.5, "but int is declared"),
        (int, None, "declare int | None"),
        (NodeId, 3, "but NodeId is declared"),
        (Publication, 1, "but Publication is declared"),
        (list[int], {1}, "but list[int] is declared"),
        (list[int], ["a"], "but int is declared"),
        (tuple[int, int], (1, 2, 3), "but tuple[int, int] is declared"),
        (Any, P, "`x: Publication`"),
        (list, [Route(1, None)], "`x: list[Route]`"),
        (Any, object(), "cannot be sent"),
        (list[int], {1: 2}.keys(), "with list(…)"),
        (dict, defaultdict(lambda: 1), "Send dict(…) of it"),
        (Tree, with_attribute(Tree(P, []), ttl=4), "Declare ttl as a field of Tree"),
    ],
)
def test_sending_a_value_that_does_not_match_its_annotation_is_refused(hint, value, words):
    with pytest.raises(ProtocolBug) as caught:
        signature(hint).pack((value,))
    assert words in f"{caught.value} {caught.value.remedy}"


@pytest.mark.parametrize("hint", [complex, list[type], list[int] | list[str]])
def test_a_type_that_cannot_be_sent_is_refused_when_it_is_declared(hint):
    with pytest.raises(CannotSend):
        signature(hint)
