"""Tests that compiled code follows changes of the declarations, the compiler and Ringcast's own functions."""

import math
import os
import subprocess
import sys
from collections import namedtuple
from hashlib import blake2b
from pathlib import Path
from typing import Annotated, NamedTuple

import numba
import numpy as np
import pytest

from engine.compiled import cache, codegen, inlining, kernel, machine_code, signals, sparse, toolchain
from engine.compiled.codegen import stack_of
from engine.compiled.memory import Flat
from engine.compiled.pool import Pool, Pooled
from engine.core.declare import Column, Int, Layer, Period, ProtocolSpec
from engine.core.errors import OutsideSubset
from engine.registry import PROTOCOLS, protocol
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

pytestmark = pytest.mark.slow

STEP, TABLE, root_of, helper = 1, np.arange(100)[:3], math.sqrt, None
THIS = sys.modules[__name__]


@pytest.fixture(autouse=True)
def empty_cache(tmp_path, monkeypatch):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    yield
    monkeypatch.undo()
    numba.config.reload_config()


def step(x):
    return x + STEP


def calls_step(x):
    return step(x)


def result(function=calls_step, x=0, **options):
    """Return the result of the compiled function, and whether it had to be compiled."""
    cache.let_compile([step])
    made = cache.compiled(function, _nrt=False, **options)
    return made(x), bool(made.stats.cache_misses)


def test_a_change_between_hashing_and_compiling_does_not_reach_the_cache(monkeypatch):
    cache.let_compile([step])
    made = cache.compiled(calls_step, _nrt=False)
    with monkeypatch.context() as patch:
        patch.setattr(THIS, "STEP", 2)
        made(0.5)
    assert result(x=0.5) == (calls_step(0.5), False)


def test_machine_code_that_an_earlier_version_wrote_is_not_loaded_even_under_the_right_name(
    tmp_path, monkeypatch
):
    def checksum_until_2_4_0(path, content):
        return blake2b(ascii(path.parts[-2:]).encode() + content, digest_size=16).digest()

    with monkeypatch.context() as earlier:
        earlier.setattr(machine_code, "_checksum", checksum_until_2_4_0)
        earlier.setattr(THIS, "STEP", 2)
        assert [result(place=tmp_path), result(place=tmp_path)] == [(2, True), (2, False)]
    assert not machine_code.is_in(tmp_path)
    assert result(place=tmp_path) == (calls_step(0), True)


# --- the compiler

OTHER_COMPILERS = [
    "platform.python_version = lambda: '3.0.0'",
    "sys.platform = 'other'",
    "numba.__version__ += '1'",
    "np.__version__ += '1'",
    "llvmlite.__version__ += '1'",
    "llvmlite.binding.llvm_version_info = (1, 0, 0)",
    *(f"os.environ['NUMBA_{x}'] = '1'" for x in ("BOUNDSCHECK", "OPT", "SLP_VECTORIZE", "DEBUGINFO")),
    "os.environ['NUMBA_LOOP_VECTORIZE'] = '0'",
]
PROGRAM = """
import os, platform, sys
import llvmlite.binding, numba, numpy as np
from engine.compiled import cache

def f(x): return x + 1

for change in sys.argv[1:]:
    exec(change)
    made = cache.compiled(f, _nrt=False)
    assert made(1) == f(1)
    print(len(made.stats.cache_misses))
"""


def compilations(*changes, **variables):
    """Return whether a new process has to compile a function after each of these statements."""
    command, root = [sys.executable, "-c", PROGRAM, *changes], Path(__file__).parents[3]
    return [x == b"1" for x in subprocess.check_output(command, env=os.environ | variables, cwd=root).split()]


def test_another_compiler_does_not_load_the_code_of_this_or_an_earlier_process():
    assert compilations("", "") == [True, False]
    assert compilations("", *OTHER_COMPILERS) == [False] + [True] * len(OTHER_COMPILERS)


@pytest.mark.long
@pytest.mark.skipif(cache.BOUNDS, reason="all code checks its indices")
def test_a_process_for_another_processor_or_with_index_checks_compiles_again():
    assert compilations("") == [True]
    for name, value in {
        "NUMBA_CPU_NAME": "generic",
        "NUMBA_CPU_FEATURES": "",
        "RINGCAST_BOUNDS": "1",
    }.items():
        assert compilations("", **{name: value}) == [True], name


def test_the_listed_settings_exist_in_numba():
    # Only earlier versions of numba have a second type system.
    assert {x for x in toolchain.SETTINGS if not hasattr(numba.config, x)} <= {"USE_LEGACY_TYPE_SYSTEM"}


def entry(i):
    return TABLE[i]


def test_code_without_bounds_checks_is_not_stored_for_a_process_that_wants_them(monkeypatch):
    made = cache.compiled(entry, checked=True, _nrt=False)
    with monkeypatch.context() as patch:
        patch.setenv("NUMBA_BOUNDSCHECK", "0")
        assert made(2) == entry(2)
    with pytest.raises(IndexError):
        result(entry, 3, checked=True)


# --- index checks


@pytest.mark.skipif(cache.BOUNDS, reason="all code checks its indices")
def test_a_helper_compiled_without_index_checks_gets_them_later_even_if_numba_is_not_patched(monkeypatch):
    def read(row):
        return row[50]

    def outer(row):
        return read(row)

    monkeypatch.setattr(inlining, "_ORIGINALS", {})
    cache.let_compile([read])
    row = Flat(np.arange(100)[:3])  # the memory behind the row is valid
    assert result(outer, row)[0] == 50
    with pytest.raises(IndexError):
        result(outer, row, checked=True)


@pytest.mark.skipif(cache.BOUNDS, reason="all code checks its indices")
def test_the_search_in_a_sparse_table_checks_indices_only_if_its_caller_does():
    def read(table):
        return table[0][0]

    pool = Pool(1, 4, np.array([(7,)], [("x", np.int64)]))
    pool.index[sparse.LENGTH] = sparse.HEADS  # the heads now seem to lie beyond the index
    assert result(read, Pooled(pool, "x"))[0] == 7
    with pytest.raises(IndexError):
        result(read, Pooled(pool, "x"), checked=True)


# --- declarations

WIDE, NARROW = (Annotated[Column[int], Int("number", 0, most)] for most in (1 << 40, 99))


def tick(st, net, v):
    net.broadcast(v, Sent(3, 4))


def on_first(st, net, v, j, m):
    st.s.a[v] = m.x


def on_second(st, net, v, j, m):
    st.s.b[v] = m.x


def declared(patch, state=(("a", WIDE), ("b", WIDE)), message="xy", sent=0, handler=on_first):
    """Return a protocol with two types of message of the same name. Its timer sends the type with the index `sent`."""
    types = [NamedTuple("Ping", [(name, int) for name in message]) for _ in range(2)]
    patch.setattr(THIS, "Sent", types[sent])
    on = dict(zip(types, (handler, on_second), strict=True))
    layer = Layer("s", state=NamedTuple("S", state), every={tick: "t_s"}, on=on, params=(Period("t_s", 1.0),))
    return ProtocolSpec("declared", layers=(layer,))


Sent = None
DECLARATIONS = [
    {},
    {"state": (("b", WIDE), ("a", WIDE))},
    {"message": "yx"},
    {"sent": 1},
    {"handler": on_second},
]


def test_each_declaration_has_a_cache_key_of_its_own(monkeypatch):
    def key(changes, parameters=(), shared=False):
        return stack_of(declared(monkeypatch, **changes), parameters, shared=shared).place

    keys = [*map(key, DECLARATIONS), key({}, ("p",)), key({}, shared=True)]
    assert key({}) == keys[0]
    monkeypatch.setattr(codegen, "Env", namedtuple("Env", codegen.Env._fields[::-1]))
    assert len({*keys, key({})}) == len(keys) + 1


@pytest.mark.long
def test_the_engines_agree_on_each_declaration_with_new_and_with_stored_code(monkeypatch):
    document = {"version": 1, "topology": {"kind": "line", "n": 2}, "protocol": {"name": "declared"}}

    def simulated(engine):
        run = Run(load_scenario(document | {"duration_s": 3}), engine=engine)
        run.advance(3.0)
        state = run.simulation.sim.st.s
        return state.a[0], state.b[0], run.digest

    for changes in [*DECLARATIONS, {"state": (("a", NARROW), ("b", WIDE))}] * 2:
        PROTOCOLS["declared"] = declared(monkeypatch, **changes)
        assert simulated("compiled") == simulated("interpreted")


def test_a_stack_is_kept_until_a_rule_a_setting_or_a_value_of_ringcast_changes(monkeypatch):
    spec = declared(monkeypatch)
    stacks = [stack_of(spec, ())]
    for change in (
        lambda: spec.layers[0].on.update({Sent: on_second}),
        lambda: monkeypatch.setenv("NUMBA_OPT", "1"),
        lambda: monkeypatch.setattr(kernel, "UNIT", 0.5),
    ):
        assert stack_of(spec, ()) is stacks[-1]
        change()
        stacks.append(stack_of(spec, ()))
    assert len({stack.place for stack in stacks}) == 4


@pytest.mark.parametrize("name", ["psvr", "hash"])
def test_a_built_in_protocol_has_no_values_to_compare_before_each_step(name):
    reads = stack_of(protocol(name), (), shared=True).snapshot._plugin
    assert (reads._values, reads.arrays) == ({}, [])


def test_a_kernel_is_compiled_again_after_a_change(monkeypatch):
    def state_of_a_link_out_of_range(update_links):
        link, no = np.zeros((1, 4), np.int32), np.zeros(1, np.bool_)
        update_links(
            no, no, np.ones(1, np.int8), link, np.arange(2, dtype=np.int32), np.zeros((9, 1), np.int64)
        )
        return link[0, kernel.L_WORKS]

    for away in (7, 8):
        monkeypatch.setattr(signals, "AWAY", away)
        compiled = state_of_a_link_out_of_range(signals._UPDATE_LINKS.current())
        assert compiled == state_of_a_link_out_of_range(signals._update_links) == away


# --- what is refused


def takes_root(st, net, v, j, m):
    st.s.a[v] = int(root_of(m.x))


def test_the_check_of_the_subset_sees_a_replaced_function(monkeypatch):
    spec = declared(monkeypatch, handler=takes_root)
    stack_of(spec, ())
    monkeypatch.setattr(THIS, "root_of", math.exp)
    with pytest.raises(OutsideSubset, match="differs in its last bit"):
        stack_of(spec, ())


def calls_helper(x):
    return helper(x)


def on_helper(st, net, v, j, m):
    st.s.a[v] = helper(m.x)


def test_a_helper_of_numba_njit_is_compiled_with_present_values_or_refused(monkeypatch):
    monkeypatch.setattr(THIS, "helper", numba.njit(step))
    spec = declared(monkeypatch, handler=on_helper)
    assert result(calls_helper)[0] == helper(0) == 1
    stack_of(spec, ())
    monkeypatch.setattr(THIS, "STEP", 2)
    assert (result(calls_helper)[0], helper(0)) == (
        step(0),
        1,
    )  # numba keeps the old value for Python's calls
    with pytest.raises(OutsideSubset, match="step: numba has compiled it with values that have changed"):
        stack_of(spec, ())


@pytest.mark.parametrize("decorator", [numba.njit, numba.vectorize])
def test_code_that_calls_a_helper_with_explicit_signatures_is_never_loaded(monkeypatch, decorator):
    monkeypatch.setattr(THIS, "helper", decorator(["int64(int64)"])(step))
    monkeypatch.setattr(THIS, "STEP", 2)
    assert result(calls_helper) == (helper(0), True) == (1, True)
    monkeypatch.setattr(THIS, "helper", decorator(["int64(int64)"])(step))
    assert result(calls_helper) == (helper(0), True) == (2, True)


@pytest.mark.parametrize("value", [[1], {0: 1}, ([1],), bytearray(1)], ids=repr)
def test_a_container_that_can_change_unnoticed_does_not_compile(monkeypatch, value):
    monkeypatch.setattr(THIS, "TABLE", value)
    with pytest.raises((numba.core.errors.NumbaError, NotImplementedError)):
        result(entry)
