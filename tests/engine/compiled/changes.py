"""Lists the kinds of value that compiled code reads, and is the program in which `test_stale_code` changes them.

    python -m tests.engine.compiled.changes FOLDER MODE 1 2

applies the changes with each number in turn, and prints the results of Python and of compiled code as JSON.
"""

import json
import sys
from functools import partial
from importlib import import_module
from pathlib import Path

from numba.core.event import install_recorder

from engine.compiled import cache
from engine.compiled.codegen import stack_of
from engine.core.source import reachable
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

CHANGES = {
    "number": ("NUMBER", "NUMBER = n"),
    "fraction": ("int(10 * FRACTION)", "FRACTION = n / 4"),
    "numpy_number": ("int(SCALAR)", "SCALAR = np.int32(n)"),
    "tuple": ("TUPLE[1][0]", "TUPLE = (0, (n, 0))"),
    "named_tuple": ("PAIR.b", "PAIR = Pair(0, n)"),
    "order_of_fields": ("Triple(1, 2, 3).a", "Triple = namedtuple('Triple', np.roll(list('abc'), n))"),
    "array": ("int(ARRAY[0])", "ARRAY = np.array([n])"),
    "array_in_place": ("int(TABLE[1])", "TABLE[1] = n"),
    "array_in_tuple": ("int(HOLDER.b[0])", "HOLDER.b[0] = n"),
    "view_of_array": ("int(VIEW[1])", "BASE[2] = n"),
    "record_in_place": ("int(RECORD.a)", "RECORDS[0]['a'] = n"),
    "enum": ("Colour.RED.value", "Colour = enum.IntEnum('Colour', {'RED': n})"),
    "enum_member": ("LEVEL.value", "LEVEL = Level(n)"),
    "helper": ("chosen()", "chosen = (one, two, three)[n - 1]"),
    "helper_of_helper": ("outer()", "INNER = n"),
    "replaced_code": ("replaced()", "replaced.__code__ = (one, two, three)[n - 1].__code__"),
    "default_argument": ("with_default()", "with_default.__defaults__ = (n,)"),
    "closure_cell": ("closure()", "closure.__closure__[0].cell_contents = n"),
    "reused_id": ("short_lived()", "short_lived = None; gc.collect(); short_lived = enclosing(n)"),
    "module_attribute": ("settings.VALUE", "settings.VALUE = n"),
    "inner_module": ("settings.inner.DEEP", "settings.inner.DEEP = n"),
    "passed_module": ("from_module(settings)", "settings.PASSED = n"),
    "computed_attribute": ("settings.COMPUTED", "settings.hidden['COMPUTED'] = n"),
    "library_attribute": ("math.ADDED", "math.ADDED = n"),
    "built_in_name": ("ADDED_NAME", "builtins.ADDED_NAME = n"),
    "reloaded_module": ("from_file()", "rewrite(n)"),
    "registered_helper": ("registered()", "REGISTERED = n"),
}
"""For each kind: an expression that reads such a value, and a statement that changes it according to the number `n`."""

RULES = """
import builtins, enum, gc, importlib, math, pathlib
from collections import namedtuple
from typing import Annotated, NamedTuple

import numpy as np
from numba.extending import register_jitable

import reloaded, settings
from reloaded import from_file
from ringcast.declare import Layer, Period, ProtocolSpec, Table

Pair = namedtuple("Pair", "a b")
TABLE, BASE, HOLDER = np.zeros(2, int), np.zeros(4, int), Pair(0, np.zeros(1, int))
RECORDS = np.zeros(1, [("a", int)]).view(np.recarray)
VIEW, RECORD = BASE[::2], RECORDS[0]

class Level(enum.Enum):
    LOW, MIDDLE, HIGH = 1, 2, 3
    def __repr__(self): return "a level"

def one(): return 1
def two(): return 2
def three(): return 3
def replaced(): return 0
def inner_helper(): return INNER
def outer(): return inner_helper()
def with_default(x=0): return x
def from_module(module): return module.PASSED

@register_jitable
def registered(): return REGISTERED

def enclosing(n):
    def enclosed(): return n
    return enclosed
closure = enclosing(0)

def rewrite(n):
    pathlib.Path(reloaded.__file__).write_text(f"STORED = {n}\\ndef from_file(): return STORED")
    importlib.reload(reloaded)

class Probe(NamedTuple):
    read: Annotated[Table[int], "40"]

def probe(st, net, v):
‹reads›

LAYER = Layer("probe", state=Probe, every={probe: "tick_s"}, params=(Period("tick_s", 1.0),))
PROTOCOL = ProtocolSpec("probe", layers=(LAYER,))
"""
SETTINGS = """
import types
inner, hidden = types.ModuleType("inner"), {}

def __getattr__(name):
    if name in hidden: return hidden[name]
    raise AttributeError(name)
"""
DOCUMENT = {
    "version": 1,
    "topology": {"kind": "line", "n": 1},
    "protocol": {"name": "probe"},
    "duration_s": 9,
}


def load(folder):
    """Write and import a protocol whose rule stores the result of one helper for each kind, with all values set by 1."""
    reads = "\n".join(f"    st.probe.read[v][{k}] = read_{kind}()" for k, kind in enumerate(CHANGES))
    helpers = "".join(f"def read_{kind}(): return {read}\n" for kind, (read, _) in CHANGES.items())
    callers = "".join(f"def call_{kind}(): return read_{kind}()\n" for kind in CHANGES)
    (folder / "rules.py").write_text(RULES.replace("‹reads›", reads) + helpers + callers, "utf-8")
    (folder / "settings.py").write_text(SETTINGS)
    (folder / "reloaded.py").write_text("def from_file(): return STORED")
    sys.path.insert(0, str(folder))
    rules = import_module("rules")
    change(rules, CHANGES, 1)
    return rules


def change(rules, kinds, n):
    """Change the values of these kinds."""
    for kind in kinds:
        rules.n = n
        exec(CHANGES[kind][1], vars(rules))


def stored(run, until):
    """Advance a run, and return what its rule has stored for each kind."""
    run.advance(until)
    return dict(zip(CHANGES, map(int, run.simulation.sim.st.probe.read[0]), strict=False))


def compiles(action):
    """Return the result of `action()`, and whether numba has compiled anything for it."""
    with install_recorder("numba:compile") as events:
        return action(), bool(events.buffer)


def helpers(rules, numbers):
    """Yield the results of each helper alone, which is much cheaper to compile than a protocol."""
    for n in numbers:
        results = {}
        for kind in CHANGES:
            change(rules, [kind], n)
            call = getattr(rules, f"call_{kind}")
            cache.let_compile(reachable([call]))
            results[kind] = (call(), *compiles(cache.compiled(call, _nrt=False)))
        yield results


def keys(rules, numbers):
    """Yield the cache folder of the protocol's code after each single change."""
    (spec,) = register(rules.PROTOCOL)
    for n in numbers:
        for kind in CHANGES:
            change(rules, [kind], n)
            yield " ".join(place.name for place in stack_of(spec, ()).places)


def runs(rules, numbers, groups=(CHANGES,)):
    """Yield the results of both engines after each group of changes, in runs that continue and in new runs."""
    register(rules.PROTOCOL)
    scenario, continued, t = load_scenario(DOCUMENT | {"duration_s": 999}), {}, 0
    for n in numbers:
        for kinds in groups:
            change(rules, kinds, n)
            t, results = t + 1, {}
            for engine in ("interpreted", "compiled", "auto"):
                new, was_compiled = compiles(partial(Run, scenario, engine=engine, planned_s=1e9))
                old = continued.setdefault(engine, new)
                results[engine] = [stored(new, t), stored(old, t), new.engine, was_compiled]
            yield results


def single_runs(rules, numbers):
    """Do the same as `runs`, with one change at a time."""
    return runs(rules, numbers, [[kind] for kind in CHANGES])


if __name__ == "__main__":
    folder, mode, *numbers = sys.argv[1:]
    json.dump(list(globals()[mode](load(Path(folder)), list(map(int, numbers)))), sys.stdout)
