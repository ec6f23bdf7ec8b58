"""Every public Python name of a release still exists, and accepts its released arguments and assignments.

Additions are no break.
"""

import re
import sys
from importlib import import_module, invalidate_caches
from inspect import Parameter
from pathlib import Path

import pytest

from backend.settings import ROOT
from tests.released import interface
from tests.released.support import HERE, each_version, frozen

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; :DeprecationWarning")

ADVICE = (
    "Released names must keep working. Add an entry to the table in engine/compat, or in the `_compat` of the name's "
    "package, and a thin adapter if necessary. engine/compat/_forwards.py describes the entries.\n"
)
GONE = {
    "2.1.0": [
        "engine.compiled.cache.Locator",
        "engine.core.transmissions.NEXT_ENTRY",
        "engine.core.transmissions.PLACE_BITS",
    ],
    "2.2.0": [
        "backend.real.link.Link.application_is_behind",
        "engine.core.frames_in_flight.FramesInFlight.carries",
        "engine.core.frames_in_flight.FramesInFlight.fields",
    ],
}
"""The names that have no successor. docs/compatibility.md names them too."""
READ_ONLY = {"2.2.0": ["backend.real.streams.Streams.kept"]}
"""The attributes that a later release computes from other state. docs/compatibility.md names them too."""
CHANGED_ARGUMENTS = {
    "2.1.0": """
        backend.demos.Demos backend.demos.PromiseCase backend.errors.FilePreview backend.http.code_answer.ProtocolSource
        backend.http.code_answer.RuleCall backend.http.routes.catalogue.network backend.http.routes.page.documentation
        backend.http.routes.page.index backend.http.routes.page.own_page backend.http.routes.page.page_file
        backend.http.run_report.Report backend.http.run_report.ReportedFault backend.http.run_report.ReportedPublication
        backend.http.why_answer.Why backend.live.messages.Welcome backend.live.start.Start
        backend.networks.UploadedNetwork backend.protocols.Protocol engine.compiled.arrays.create
        engine.compiled.kernel.sift_down engine.compiled.storage.Column engine.layers.filters.Filters
        engine.protocols.brokers.Leases engine.protocols.flooding.Flood engine.protocols.hash.Broker
        engine.protocols.mft.Routes engine.protocols.phoenix.Routes engine.protocols.psvr.PubSub
        engine.protocols.psvr2.PubSub engine.protocols.rb.Rendezvous engine.protocols.shen.PubSub
        engine.protocols.simple_routing.Routes engine.protocols.single_tree.Branches engine.protocols.spine.Paths
    """.split(),  # noqa: SIM905
    "2.2.0": """
        backend.http.bodies.Unlinked backend.lessons.document.Step backend.live.messages.Welcome
        backend.live.start.Start backend.protocols.Protocol backend.real.link.Neighbour engine.layers.aodv_state.Aodv
        engine.layers.neighbourhood.Hood engine.layers.zone_state.Zones engine.protocols.brokers.Leases
        engine.protocols.flooding.Flood engine.protocols.hash.Broker engine.protocols.mft.Routes
        engine.protocols.phoenix.Routes engine.protocols.psvr.PubSub engine.protocols.psvr2.PubSub
        engine.protocols.rb.Rendezvous engine.protocols.ringps.PubSub engine.protocols.sb.Paths
        engine.protocols.shen.PubSub engine.protocols.simple_routing.Routes engine.protocols.single_tree.Branches
        engine.protocols.spine.Paths
    """.split(),  # noqa: SIM905
}
"""The records and functions whose arguments a later release changed. They keep the arguments of 2.3.0 instead.

A line that two releases share is in only one listing, so the exceptions for 2.2.0 also cover such lines of 2.1.0.
"""


@each_version("interface.txt")
def test_all_public_names_of_a_release_exist_and_accept_their_released_arguments(version):
    found = interface.breaks(interface.read(HERE / version / "interface.txt"))
    exceptions = [rf"{re.escape(x)}\b.*: {x.rpartition('.')[2]} is gone" for x in GONE.get(version, ())]
    exceptions += [rf"{re.escape(x)} =: it can no longer be assigned" for x in READ_ONLY.get(version, ())]
    # A name with other arguments must still exist.
    exceptions += [
        rf"{re.escape(x)}\(.*: (?!{x.rpartition('.')[2]} is gone).*"
        for x in CHANGED_ARGUMENTS.get(version, ())
    ]
    unexpected = [line for line in found if not any(re.fullmatch(x, line) for x in exceptions)]
    assert not unexpected, ADVICE + "\n".join(unexpected)
    obsolete = [x for x in exceptions if not any(re.fullmatch(x, line) for line in found)]
    assert not obsolete, "Remove these exceptions."


def test_the_compatibility_page_names_what_is_gone_or_read_only():
    page = (ROOT / "docs" / "compatibility.md").read_text("utf-8")
    assert [
        name for names in (*GONE.values(), *READ_ONLY.values()) for name in names if f"`{name}`" not in page
    ] == []


@each_version("python.json")
def test_released_python_functions_and_classes_accept_their_released_arguments(version):
    """`python.json` lists the documented names, also for the releases that have no complete listing."""
    listing = {}
    for path, then in frozen(version, "python.json").items():
        module, _, name = path.partition(":")
        if then is not None:
            name += interface.written([(key, getattr(Parameter, kind), needs) for key, kind, needs in then])
        listing.setdefault(module, []).extend([name] if name else [])
    found = interface.breaks(listing)
    assert not found, ADVICE + "\n".join(found)


# --- the comparison itself

IMPORTS = """from dataclasses import dataclass
from functools import cache, cached_property
from typing import NamedTuple, TypedDict
from msgspec import Struct
from pydantic import BaseModel, Field
from engine.core.deprecation import keep_constants, keep_names, renamed_argument
"""


@pytest.fixture
def compared(tmp_path, monkeypatch):
    """Provide a function that lists one source of a module, and returns the problems of another source."""
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)

    def load(source):
        Path(tmp_path, "sample.py").write_text(IMPORTS + source, "utf-8")
        sys.modules.pop("sample", None)
        invalidate_caches()
        return import_module("sample")

    def compare(then, now):
        listing = {"sample": interface.entries_of(load(then), ("sample",))}
        assert interface.breaks(listing) == []
        load(now)
        return [line.rpartition(": ")[2] for line in interface.breaks(listing)]

    yield compare
    sys.modules.pop("sample", None)


CALLABLES = [
    "def f({}): ...",
    "@cache\ndef f({}): ...",
    "class C:\n def f(self, {}): ...",
    "class C:\n def __init__(self, {}): ...",
]


@pytest.mark.parametrize("form", CALLABLES, ids=["function", "decorated", "method", "constructor"])
@pytest.mark.parametrize(
    ("then", "now", "problems"),
    [
        ("a", "a, b=1, *more, c=1, **others", []),
        ("a, *, b", "a=1, b=1", []),
        ("*, a, b", "*, b, a", []),
        ("a, /", "b", []),
        ("a, b=1", "a", ["b is gone"]),
        ("a, *, b=1", "a, **others", ["b is gone"]),
        ("a=1", "b=1", ["a is gone"]),
        ("a, b", "b, a", ["a has moved", "b has moved"]),
        ("a, b=1", "a, c=1, b=1", ["b has moved"]),
        ("a, b", "a, *, b", ["b has moved"]),
        ("a", "a, /", ["a is no longer a keyword"]),
        ("a=1", "a", ["a is now required"]),
        ("a", "a, b", ["b is now required"]),
        ("a", "a, *, b", ["b is now required"]),
        ("a, *more", "a", ["*more is gone"]),
        ("a, *more", "a, b=1, *more", ["*more has moved"]),
        ("a, **others", "a", ["**others is gone"]),
    ],
)
def test_the_comparison_finds_exactly_the_changes_of_arguments_that_break_a_call(
    compared, form, then, now, problems
):
    found = compared(form.format(then), form.format(now))
    assert [problem for problem in found if not problem.startswith("self ")] == problems


@pytest.mark.parametrize(
    "head", ["@dataclass\nclass C", "class C(NamedTuple)", "class C(Struct)", "class C(BaseModel)"]
)
def test_the_comparison_finds_changed_fields_of_a_record(compared, head):
    def after(*fields):
        return compared(f"{head}:\n a: int\n b: int", "\n ".join([f"{head}:", *fields]))

    assert after("a: int", "b: int", "c: int = 0") == []
    assert after("a: int", "b: int", "c: int") == ["c is now required"]
    assert after("a: int") == ["b is gone"] * 2  # the argument and the attribute
    assert after("b: int", "a: int") == ([] if "BaseModel" in head else ["a has moved", "b has moved"])


PROPERTY = "class C:\n @property\n def a(self): ..."
METHOD = "class C:\n def a(self): ..."


@pytest.mark.parametrize(
    ("then", "now", "problems"),
    [
        ("def f(): ...", "def g(): ...", ["f is gone"]),
        ("def f(): ...", "f = 1", ["it can no longer be called"]),
        ("class C: ...", "", ["C is gone"]),
        ("A = B, C = 1, 2", "B, C = 1, 2", ["A is gone"]),
        ("from os import sep as sep", "", ["sep is gone"]),
        (METHOD, "class C: ...", ["a is gone"]),
        (METHOD, PROPERTY, ["it can no longer be called"]),
        (PROPERTY, "class C: ...", ["a is gone"]),
        (PROPERTY, "class C:\n def __init__(self): self.a = 1", []),
        (PROPERTY, "class C:\n def __init__(self): self.b.a = self.a", ["a is gone"]),
        (PROPERTY, "class C:\n def reset(self): self.a = 1", ["a is gone"]),
        ("class C:\n def __init__(self): self.a = 1", "class C: ...", ["a is gone"]),
        (PROPERTY, METHOD, ["it has become a method"]),
        ("class C(TypedDict):\n a: int", "class C(TypedDict):\n b: int", ["a is gone"]),
        ("class _B:\n def a(self): ...\nclass C(_B): ...", "class C: ...", ["a is gone"]),
        (METHOD, "class _B:\n def a(self): ...\nclass C(_B): ...", []),
        ("import os\ndef _f(): ...\nclass C:\n def _a(self): ...", "class C: ...", []),
        ("A = 1", "keep_constants(__name__, 'B', A=1)", []),
        ("def dedent(text): ...", "keep_names(__name__, 'textwrap', 'dedent')", []),
        (
            "def dedent(lines=1): ...",
            "keep_names(__name__, 'textwrap', 'dedent')",
            ["lines is gone", "text is now required"],
        ),
        (
            "def f(a, b): ...",
            "@renamed_argument('a', 'x')\n@renamed_argument('b', 'y')\ndef f(x, y): ...",
            [],
        ),
    ],
)
def test_the_comparison_finds_missing_names_and_follows_forwards(compared, then, now, problems):
    assert compared(then, now) == problems


ATTRIBUTE = "class C:\n def __init__(self): self.a = 1"
ASSIGNABLE = {
    "attribute": ATTRIBUTE,
    "later attribute": "class C:\n def reset(self): self.b, self.a = 1, 2\n b = 0",
    "inherited attribute": "class _B:\n def __init__(self): self.a: int = 1\nclass C(_B): ...",
    "constant": "class C:\n a = 1",
    "slot": "class C:\n __slots__ = ('a',)",
    "setter": f"{PROPERTY}\n @a.setter\n def a(self, value): ...",
    "cached": "class C:\n @cached_property\n def a(self): ...",
    "dataclass": "@dataclass\nclass C:\n a: int = 1",
    "dataclass with slots": "@dataclass(slots=True)\nclass C:\n a: int = 1",
    "struct": "class C(Struct):\n a: int = 1",
    "model": "class C(BaseModel):\n a: int = 1",
}
UNASSIGNABLE = {
    "property": PROPERTY,
    "constant beside slots": "class C:\n __slots__ = ()\n a = 1",
    "guard": "class C:\n a = 1\n def __setattr__(self, name, value): raise AttributeError(name)",
    "frozen dataclass": "@dataclass(frozen=True)\nclass C:\n a: int = 1",
    "named tuple": "class C(NamedTuple):\n a: int = 1",
    "frozen struct": "class C(Struct, frozen=True):\n a: int = 1",
    "frozen model": "class C(BaseModel, frozen=True):\n a: int = 1",
    "frozen field": "class C(BaseModel):\n a: int = Field(1, frozen=True)",
}
LOST = "it can no longer be assigned"


@pytest.mark.parametrize("source", ASSIGNABLE.values(), ids=ASSIGNABLE)
def test_the_comparison_knows_each_kind_of_attribute_that_can_be_assigned(compared, source):
    assert compared(ATTRIBUTE, source) == []
    sys.modules["sample"].C().a = 2  # Python agrees
    assert LOST in compared(source, PROPERTY)


@pytest.mark.parametrize("source", UNASSIGNABLE.values(), ids=UNASSIGNABLE)
def test_the_comparison_finds_an_attribute_that_can_no_longer_be_assigned(compared, source):
    assert compared(source, source) == []
    assert compared(ATTRIBUTE, source) == [LOST]
    with pytest.raises((AttributeError, ValueError)):  # Python agrees
        sys.modules["sample"].C().a = 2


def test_the_comparison_finds_a_missing_module_and_follows_a_moved_module():
    listing = {"engine.core.agenda": ["Agenda"], "engine.core.diary": []}
    assert interface.breaks(listing) == ["engine.core.diary: No module named 'engine.core.diary'"]
