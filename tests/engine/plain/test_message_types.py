"""Tests NumPy's scalars, generic records and keyword-only arguments in messages, and the advice for refused types."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Generic, NamedTuple, TypedDict, TypeVar

import numpy as np
import pytest
from numpy.typing import NDArray

import ringcast
from engine.core.contents import arguments_of
from engine.core.errors import PluginError, ProtocolBug
from engine.plain.sets import SortedSet
from ringcast import Protocol, Publication, message
from tests.engine.plain.test_encoding import P, signature

pytestmark = pytest.mark.usefixtures("own_registry")
T, Number = TypeVar("T"), TypeVar("Number", bound=float)


@dataclass
class Box(Generic[T]):
    item: T
    more: list[T] | None = None


@dataclass
class Event(Box[Publication]):
    pass


@dataclass
class Labelled(Box[int], Generic[T]):
    label: T | None = None


class Reading(NamedTuple, Generic[Number]):
    value: Number


def run(cls):
    return ringcast.run(protocol=cls, topology={"kind": "line", "n": 3}, duration_s=1)


SCALARS = [
    *((kind(100), 100) for kind in (np.int8, np.uint8, np.int16, np.int32, np.int64, np.longlong)),
    (np.int64(-(2**63)), -(2**63)),
    (np.uint64(2**64 - 1), 2**64 - 1),
    *((kind(1.5), 1.5) for kind in (np.float16, np.float32, np.float64, np.longdouble)),
    (np.True_, True),
    (np.str_("größe"), "größe"),
    (np.bytes_(b"ab"), b"ab"),
]
PLACES = [  # the annotation around a type, and the value around a scalar
    (lambda t: t, lambda x: x),
    (lambda t: t | None, lambda x: x),
    (lambda t: dict[t, tuple[t, set[t]]], lambda x: {x: (x, {x})}),
    (lambda t: Box[t], lambda x: Box(x, [x])),
]


@pytest.mark.slow
@pytest.mark.parametrize(("scalar", "plain"), SCALARS, ids=repr)
def test_a_scalar_of_numpy_is_sent_as_the_python_value_under_either_annotation_or_none(scalar, plain):
    for around, holding in PLACES:
        for annotated, equivalent in ((type(scalar), type(plain)), (type(plain),) * 2, (Any, Any)):
            expected = signature(around(equivalent)).pack((holding(plain),))
            m = signature(around(annotated)).pack((holding(scalar),))
            assert tuple(m) == tuple(expected)
            assert all(type(word) is int for word in m.words)
            assert repr(m.arriving[0]) == repr(arguments_of(m)["x"]) == repr(holding(plain))


@pytest.mark.parametrize(
    ("hint", "value", "plain_hint", "plain"),
    [
        (np.floating, np.int32(2), float, 2),
        (np.integer[Any], np.uint8(2), int, 2),
        (set[int], set(np.array([64, 8, 1, -3])), set[int], {-3, 1, 8, 64}),
        (Publication, Publication(np.int64(1), np.int8(0), np.int32(0)), Publication, P),
    ],
)
def test_abstract_numbers_sets_and_publications_of_numpy_give_the_words_of_python(
    hint, value, plain_hint, plain
):
    assert tuple(signature(hint).pack((value,))) == tuple(signature(plain_hint).pack((plain,)))


def test_a_set_sorts_durations_and_the_numbers_of_numpy_by_value():
    assert list(SortedSet([np.int64(64), 9, np.float32(8.5), np.True_, np.int8(-3)])) == [-3, 1, 8.5, 9, 64]
    assert [x.seconds for x in SortedSet(timedelta(seconds=s) for s in range(9, 0, -1))] == [*range(1, 10)]


class Drawing(Protocol):
    with_numpy: bool = False

    def start(self):
        i, f, a = (np.int64, np.float64, np.array) if self.with_numpy else (int, float, list)
        draw = self.random
        self.all.drawn(
            [draw.getrandbits(i(70)), draw.randbytes(i(9)), draw.randint(i(1), i(9)), draw.randrange(i(9))],
            [draw.uniform(f(1), f(2)), draw.gauss(f(0), f(1)), draw.expovariate(f(2))],
            [draw.choice(a([1, 2, 3])), draw.sample(a([1, 2, 3]), i(2), counts=a([1, 2, 1]))],
            draw.choices(a([1.5, 2.5]), a([0.3, 0.7]), k=i(3)),
        )

    def publish(self, p): ...

    @message
    def drawn(self, sender, integers, floats: list[float], chosen, weighted: list[np.float64]): ...


@pytest.mark.slow
def test_random_numbers_with_arguments_from_numpy_give_the_same_digest():
    (spec,) = ringcast.register(Drawing)
    assert len({run({"name": spec.name, "params": {"with_numpy": x}}).digest for x in (False, True)}) == 1


@pytest.mark.parametrize(
    ("hint", "value", "fields", "payloads"),
    [
        (Box[int], Box(1, [2]), 3, 0),
        (Box[int], Box[int](1), 2, 0),
        (Box, Box("ab"), 3, 0),
        (Box[Box[Publication]], Box(Box(P)), 5, 1),
        (Event, Event(P, [P]), 7, 2),
        (Labelled[str], Labelled(1, None, "ab"), 4, 0),
        (Reading, Reading(1.5), 4, 0),
        (Reading[int], Reading(1), 1, 0),
    ],
)
def test_a_generic_record_is_sent_with_the_types_of_its_arguments(hint, value, fields, payloads):
    m = signature(hint).pack((value,))
    assert (arguments_of(m)["x"], m.arriving[0], m.fields, m.payloads) == (value, value, fields, payloads)


@pytest.mark.parametrize(
    ("hint", "value"), [(Box[int], Box("a")), (Labelled[str], Labelled("a")), (Reading, Reading("a"))]
)
def test_a_generic_record_refuses_other_types(hint, value):
    with pytest.raises(ProtocolBug, match=r"\(str\), but .* is declared"):
        signature(hint).pack((value,))


class Keywords(Protocol):
    def start(self):
        self.got = []
        self.all.ask(1, path=[self.id])

    def publish(self, p): ...

    @message
    def ask(self, sender, number, *, ttl: int = 3, path: list[int]):
        self.got.append((number, ttl, path))
        if number == 1:
            self.to(sender).ask(path=[], ttl=0, number=2)


def test_a_message_may_have_keyword_only_arguments():
    assert sorted(run(Keywords).nodes["0"].got) == [(1, 3, [1]), (2, 0, [])]


def test_a_keyword_only_argument_cannot_be_sent_by_position_and_cannot_be_the_sender():
    class Positional(Keywords):
        def start(self):
            self.all.ask(1, 2, [])

    class Senderless(Keywords):
        @message
        def tell(self, *, number): ...

    with pytest.raises(PluginError, match=r"Send it as \.ask\(number, ttl=…, path=…\)"):
        run(Positional)
    with pytest.raises(PluginError, match="no argument for its sender"):
        run(Senderless)


class Header(TypedDict):
    ttl: int


class Recent(dict):
    pass


@dataclass
class Buffered:
    data: bytearray


ARRAY = np.array([[1.5, 2.0]])


@pytest.mark.parametrize(
    ("hint", "value", "advice", "advised_hint", "advised_value"),
    [
        (Any, ARRAY, ".tolist(), and annotate it as list", list, ARRAY.tolist()),
        (list[float], ARRAY, ".tolist(), and annotate it as list", list, ARRAY.tolist()),
        (bytes, bytearray(b"a"), "Send bytes(…) of it", bytes, b"a"),
        (Any, Buffered(bytearray()), "field of the type bytearray", bytes, b""),
        (dict, Recent(a=1), "Send dict(…) of it", dict, {"a": 1}),
        (Box[int], Labelled(1), "Box[int] | Labelled in its place", Box[int] | Labelled, Labelled(1)),
        (int, np.float32(1.5), "int | float in its place", int | float, np.float32(1.5)),
        (tuple[int, int], (1, 2, 3), "tuple[TYPE, ...]", tuple[int, ...], (1, 2, 3)),
        (Any, timedelta(1), "`x: timedelta`", timedelta, timedelta(1)),
        (int, np.timedelta64(1, "ns"), "A message can carry numbers", int, 1),
        (float, np.complex128(1), "A message can carry numbers", float, 1.0),
    ],
)
def test_the_advice_for_a_refused_value_works(hint, value, advice, advised_hint, advised_value):
    with pytest.raises(ProtocolBug) as caught:
        signature(hint).pack((value,))
    assert advice in f"{caught.value} {caught.value.remedy}"
    assert arguments_of(signature(advised_hint).pack((advised_value,))) == {"x": advised_value}


@pytest.mark.parametrize(
    ("hint", "advice"),
    [
        (np.ndarray, "tolist"),
        (NDArray[np.float64], "tolist"),
        (list[bytearray], "annotate it as bytes"),
        (Header, "Make Header a dataclass, or annotate it as dict"),
    ],
)
def test_a_refused_annotation_names_its_replacement(hint, advice):
    class Refused(Keywords):
        @message
        def tell(self, sender, x: hint): ...

    with pytest.raises(PluginError, match=advice):
        ringcast.register(Refused)
