"""A protocol with the syntax of Python 3.15 runs, rewinds, is checked, and gives the same run in another process."""

import builtins

import pytest

import ringcast
from engine.core.errors import PluginError
from engine.plain.encoding import Reader, Types, Writer
from engine.plain.sets import in_order
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.folders import imported, in_a_new_process, job, run, write
from tests.engine.plugins.support import GRID, SOURCE, written
from tests.engine.plugins.test_class_mistakes import source

pytestmark = pytest.mark.usefixtures("own_registry")
frozendict = builtins.frozendict
IMPORTS = """\
import functools, typing
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Annotated, ClassVar, NamedTuple, TypedDict
if TYPE_CHECKING:
    from collections.abc import Sequence
    from ringcast import NodeId
"""


def sending(value, annotation="", top="", start="", members=""):
    """Return a class that keeps a value and sends it, so that the value enters the digest."""
    argument = f"x: {annotation}" if annotation else "x"
    members += f"\n@message\ndef tell(self, sender: NodeId, {argument}) -> Sequence:\n    self.told = x"
    return source(f"self.all.tell({value})", top=IMPORTS + top, start=start, members=members)


SYNTAX = {
    "alias": sending("1", "Hops", "type Hops = int"),
    "annotated alias": sending("[0.5]", "list[P]", "type P = Annotated[float, 'a chance']"),
    "recursive alias": sending("[1, [2]]", "Tree[int]", "type Tree[T: int = int] = T | list[Tree[T]]"),
    "alias from a call": sending(
        "[1]", "A[int]", "K = typing.TypeVar('K')\nA = typing.TypeAliasType('A', list[K], type_params=(K,))"
    ),
    "alias as a parameter": sending(
        "self.chance", "", "type P = Annotated[float, (0, 1)]", members="chance: P | None = 0.5"
    ),
    "alias for a type checker": sending(
        "self.f(1)", "", "type S[*Ts, **P] = Sequence[int]", members="def f(self, x: S):\n    return x"
    ),
    "generic dataclass": sending("Box(1)", "Box[int]", "@dataclass\nclass Box[T]:\n    item: T"),
    "bounds and defaults": sending(
        "Box(1, 'a', None)",
        "Box[int]",
        "@dataclass\nclass Box[T: (int, str), U = str, V: Box | None = None]:\n    a: T\n    b: U\n    c: V",
    ),
    "bound for a type checker": sending(
        "len(Box([1]).a)", "", "@dataclass\nclass Box[T: Sequence, *Ts, **P]:\n    a: T"
    ),
    "type variable with a default": sending(
        "Box(1, 'a')",
        "Box[int]",
        "K, V = typing.TypeVar('K'), typing.TypeVar('V', default=str)\n"
        "@dataclass\nclass Box(typing.Generic[K, V]):\n    a: K\n    b: V",
    ),
    "generic method": sending("self.f(1)", members="def f[T: int](self, x: T) -> T:\n    return x"),
    "forward reference": sending("R(R(None))", "R", "@dataclass\nclass R:\n    previous: R | None"),
    "forward reference with slots": sending(
        "B(None, [])",
        "B",
        "@dataclass(slots=True)\nclass A:\n    later: B | None\n@dataclass(slots=True)\nclass B(A):\n    more: list[B]",
    ),
    "named tuple": sending("R(R(None))", "R", "class R(NamedTuple):\n    previous: R | None"),
    "typed dictionary": sending("R(a=None)", "", "class R(TypedDict):\n    a: R | Sequence"),
    "fields for a type checker": sending(
        "A([1]).a + B([2]).b + list(self.LIMITS)",
        top="@dataclass\nclass A:\n    a: Sequence[int]\nclass B(NamedTuple):\n    b: Sequence[int]",
        members="last: NodeId | None\nLIMITS: ClassVar[Sequence[int]] = (1,)\nn: int = 2",
    ),
    "decorators": sending(
        "f(1) + g(2) + self.h",
        top="def logged(f):\n    return functools.wraps(f)(lambda *a: f(*a))\n"
        "@logged\ndef f(x: Sequence):\n    return x\n@functools.cache\ndef g(x: Sequence):\n    return x",
        members="@functools.cached_property\ndef h(self) -> Sequence:\n    return 3",
    ),
    "sentinel": sending(
        "[self.a is NOBODY, self.b is self.UNSET, self.c is MARKS[0], repr(self.b)]",
        top="NOBODY = sentinel('NOBODY')\nMARKS = (sentinel('A'),)",
        start="self.a, self.b, self.c = NOBODY, self.UNSET, MARKS[0]",
        members="UNSET = sentinel('UNSET', repr='?')",
    ),
    "frozendict": sending(
        "frozendict(first=list(TABLE['kinds']), n=TABLE['count'](self))",
        top="def hit(node):\n    node.count('hits')\nTABLE = frozendict(kinds=set('abcdefgh'), count=hit)",
    ),
    "lazy import": sending(
        "[colorsys.ONE_THIRD, rgb_to_yiq(1, 0, 0)[0], len(xml.dom.XML_NAMESPACE)]",
        top="lazy import colorsys\nlazy from colorsys import rgb_to_yiq\nlazy import xml.dom\nlazy import xml.sax\n"
        "lazy import not_installed",
    ),
    "lazy modules": sending("colorsys.ONE_THIRD", top="__lazy_modules__ = ['colorsys']\nimport colorsys"),
    "expressions": sending("[*s for s in [t'a{1}'.strings, next(x for x in [[2]])]]"),
}


def rewound(spec):
    """Return the digest of a run that is restored from a snapshot before its publication."""
    first = Run(load_scenario(GRID))
    first.advance(0.5)
    second = Run.resume(first.snapshot())
    second.advance(GRID["duration_s"])
    first.advance(GRID["duration_s"])
    assert second.digest == first.digest
    return run(spec).digest


@pytest.mark.long
def test_a_class_gives_the_same_run_as_a_file_after_rewinding_and_in_another_process(tmp_path):
    jobs, digests = {}, {}
    for k, (name, text) in enumerate(SYNTAX.items()):
        file = write(tmp_path / str(k), {"mine.py": text})
        digests[name] = rewound(register(file)[0])
        with imported(file) as cls:
            (spec,) = register(cls)
            assert rewound(spec) == digests[name], name
            assert ringcast.check(cls, cases=1, promises="quiet", processes=1).passed, name
            jobs[name] = job(spec, GRID)
    assert dict(zip(jobs, in_a_new_process(list(jobs.values())), strict=True)) == digests


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def test_a_declaration_may_have_aliases_lazy_imports_and_annotations_for_a_type_checker(tmp_path, engine):
    changes = {
        "class Flood": "lazy import math\ntype Chan = int\ntype Row[T] = Annotated[Table[T], '256']\nclass Flood",
        'Annotated[Table[int], "256"]': "Row[Chan]",
        "channel: int": "channel: Chan",
        "on_pub(st, net, v, j, m):": "on_pub(st, net: Net, v, j, m):",
        "> 60": "> math.sqrt(3600)",
    }
    expected = run(register(written(tmp_path))[0]).digest
    file = write(tmp_path, {"new.py": SOURCE}, *(("new.py", *change) for change in changes.items()))
    assert ringcast.run(GRID, protocol=register(file)[0].name, engine=engine).digest == expected


@pytest.mark.parametrize(("value", "annotation"), [("[1]", "list[Hops]"), ("Box(1)", "Box")])
def test_the_hash_of_a_class_covers_the_value_of_an_alias(tmp_path, value, annotation):
    hashes = set()
    for kind in "int", "float":
        text = sending(value, annotation, f"type Hops = {kind}\n@dataclass\nclass Box:\n    hops: Hops")
        with imported(write(tmp_path / kind, {"mine.py": text})) as cls:
            hashes.add(register(cls)[0].origin.digest)
    assert len(hashes) == 2


def test_an_alias_gives_a_parameter_its_range_and_its_help(tmp_path):
    top = "from typing import Annotated\ntype Chance = Annotated[float, 'how likely', (0, 1)]"
    (spec,) = register(write(tmp_path, {"mine.py": source(top=top, members="p: Chance = 0.5")}))
    assert [(p.name, p.lo, p.hi, p.help) for p in spec.params] == [("p", 0, 1, "how likely")]


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (sending("[]", "Sequence[int]"), "an annotation of the message tell cannot be read.*Sequence"),
        (sending("0", members="sink: NodeId = 0"), "the annotation of sink cannot be read.*NodeId"),
        (source("heapq.heappush_max(HEAP, 1)", top="import heapq\nHEAP = []"), "HEAP is shared by all nodes"),
    ],
    ids=["message", "parameter", "heap"],
)
def test_an_error_in_current_syntax_is_explained(tmp_path, text, problem):
    with pytest.raises(PluginError, match=problem):
        register(write(tmp_path, {"mine.py": text}))


def test_a_frozendict_arrives_as_such_and_leaves_the_tags_of_other_types():
    codec, out = Types().declared(dict[str, list[int]] | None), Writer()
    codec.write(frozendict(a=[1]), out)
    arrived = codec.read(Reader(out.words, (), str))
    assert (type(arrived), arrived) == (frozendict, {"a": [1]})
    codec.write(None, out := Writer())
    assert out.words == [4, 0]  # as in release 3.0.0


def test_frozendicts_and_sentinels_are_sorted_by_their_content():
    for ordered in [frozendict(a=1), frozendict(a=2)], [builtins.sentinel("A"), builtins.sentinel("B")]:
        assert in_order(ordered[::-1]) == ordered
