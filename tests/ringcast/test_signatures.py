"""Tests that Python's own tools can read everything that users reach from `ringcast`.

Python evaluates an annotation when it is read, so a name that only type checkers know fails then, and not at the import.
"""

import inspect
import pydoc
import subprocess
import sys
import typing
from annotationlib import Format, get_annotations
from functools import cached_property

import cloudpickle
import pytest

import ringcast
from backend.real.host import Host
from engine.commands.command import Command
from engine.interpreted.port import Port
from engine.radios.radio import Radio
from engine.run.report import run_report
from engine.scenario.scenario import Scenario, load_scenario
from engine.sweeps.document import SweepDocument
from ringcast import declare
from ringcast.inputs.input_options import OPTIONS

pytestmark = pytest.mark.slow

NOT_EXPORTED = [Port, Host, Command, load_scenario, run_report]
"""What rules get as `net`, and what the manual imports from `engine`."""
WITHOUT_SPARK = """
import inspect, pydoc, sys
sys.modules["pyspark"] = sys.modules["pyarrow"] = None
import ringcast
for name in ("sweep", "sweep_deliveries", "sweep_nodes", "read_sweep", "SweepResults"):
    print(name, inspect.signature(getattr(ringcast, name)))
pydoc.render_doc(ringcast)
"""


def is_ours(x):
    is_definition = inspect.isclass(x) or inspect.isfunction(x)
    return is_definition and x.__module__.partition(".")[0] in ("ringcast", "engine", "backend")


def neighbours(x):
    """Yield what a user finds from a class, a function or a type: members, relatives, and the types in annotations."""
    if isinstance(x, typing.TypeAliasType):
        yield x.__value__
    elif isinstance(x, list):  # the parameters of a Callable
        yield from x
    elif not is_ours(x):
        yield from (typing.get_origin(x), *typing.get_args(x))
    else:
        yield from get_annotations(x, format=Format.VALUE).values()
        if inspect.isclass(x):
            yield from x.__bases__
            yield from filter(is_in_its_module, type.__subclasses__(x))
            yield from (function_of(y) for name, y in vars(x).items() if name == "__init__" or name[0] != "_")


def is_in_its_module(cls):
    """Return False for a class that another test has made or copied."""
    return getattr(sys.modules.get(cls.__module__), cls.__name__, None) is cls


def function_of(member):
    if isinstance(member, cached_property):
        return member.func
    return member.fget if isinstance(member, property) else getattr(member, "__func__", member)


@pytest.fixture(scope="module")
def reachable():
    """All classes and functions of Ringcast that the exported names lead to."""
    waiting = [getattr(module, name) for module in (ringcast, declare) for name in module.__all__]
    waiting += NOT_EXPORTED
    found = {}
    while waiting:
        if id(x := waiting.pop()) not in found:
            found[id(x)] = x
            waiting += neighbours(x)
    ours = list(filter(is_ours, found.values()))
    assert {ringcast.SweepResults.decide, ringcast.Run.graph, Radio.signals, Port.broadcast} <= set(ours)
    return ours


def test_every_reachable_function_and_class_has_a_signature_and_a_help_text(reachable):
    for x in reachable:
        if inspect.isfunction(x) or inspect.isfunction(x.__init__):  # a built-in constructor may have none
            inspect.signature(x)
        if "." not in x.__qualname__:  # the help for a class includes its methods
            assert x.__name__ in pydoc.render_doc(x, renderer=pydoc.plaintext)


def test_every_public_function_has_type_hints_and_the_keywords_are_the_fields_of_the_documents():
    exported = [getattr(module, name) for module in (ringcast, declare) for name in module.__all__]
    members = [function_of(x) for cls in exported if inspect.isclass(cls) for x in vars(cls).values()]
    hints = {x: typing.get_type_hints(x) for x in exported + members if inspect.isfunction(x) and is_ours(x)}

    def keywords(function):
        (fields,) = typing.get_args(hints[function]["fields"])
        return set(typing.get_type_hints(fields))

    assert keywords(ringcast.run) == {*Scenario.model_fields, *OPTIONS}
    for function in (ringcast.sweep, ringcast.sweep_deliveries, ringcast.sweep_nodes):
        assert keywords(function) == SweepDocument.model_fields.keys() - {
            "plugins",
            "plugin_inputs",
            "shared_with",
        }


def test_cloudpickle_sends_every_reachable_class_and_exported_function_by_its_name(reachable):
    for x in reachable:
        if inspect.isclass(x) or "." not in x.__qualname__:
            assert cloudpickle.loads(cloudpickle.dumps(x)) is x


def test_the_functions_for_sweeps_have_signatures_without_the_extra_spark():
    done = subprocess.run([sys.executable, "-c", WITHOUT_SPARK], capture_output=True, text=True, check=False)
    assert done.stderr == ""
    assert "spark: 'SparkSession | None' = None" in done.stdout
