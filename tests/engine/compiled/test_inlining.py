"""Tests that compiling works with numba's internals patched, and without the patches if these internals are unknown."""

import numba
import numpy as np
import pytest
from numba.core.codegen import JITCodeLibrary, JITCPUCodegen
from numba.extending import register_jitable

from engine.compiled import cache, inlining
from engine.compiled.memory import Flat


def test_the_pinned_numba_version_is_patched_and_then_restored():
    own = JITCodeLibrary.finalize
    with inlining.only("any"):
        assert JITCodeLibrary.finalize is not own, "see KNOWN_VERSIONS"
    assert JITCodeLibrary.finalize is own


def test_numba_is_not_patched_if_its_version_is_unknown_or_a_method_is_missing(monkeypatch):
    with monkeypatch.context() as other:
        other.setattr(numba, "__version__", "0.61.0")
        assert inlining._find_originals() == {}
    monkeypatch.delattr(JITCPUCodegen, "set_env")
    assert inlining._find_originals() == {}


@pytest.mark.parametrize("plainly", [False, True])
def test_nested_calls_compile_with_and_without_the_numba_patches(monkeypatch, plainly):
    if plainly:
        monkeypatch.setattr(inlining, "_ORIGINALS", {})
    double = register_jitable(lambda x: 2 * x)

    def outer(x):
        return double(x) + 1

    assert inlining.outermost(numba.njit(outer))(20) == 41


def test_ordinary_numba_code_can_call_a_function_first_compiled_for_inlining():
    double = numba.njit(lambda x: 2 * x, no_cpython_wrapper=True)
    quadruple = numba.njit(lambda x: double(double(x)), no_cpython_wrapper=True)

    def outer(x):
        return quadruple(x) + double(x)

    assert inlining.outermost(numba.njit(outer), vectorise=False)(1) == 6
    assert numba.njit(lambda x: quadruple(x) + 1)(10) == 41


@pytest.mark.slow
@pytest.mark.skipif(cache.BOUNDS, reason="all code checks its indices")
@pytest.mark.parametrize("order", [(False, True), (True, False)])
def test_a_shared_helper_checks_indices_only_if_its_outermost_caller_does(order, tmp_path):
    entry = register_jitable(_nrt=False)(lambda row, i: row[i])
    through_helper = register_jitable(_nrt=False)(lambda row, i: entry(row, i))  # noqa: PLW0108

    def outer(row, i):
        return through_helper(row, i)

    row = Flat(np.arange(100)[:3])  # the memory behind the row is valid
    for checked in order:
        read = cache.compiled(outer, tmp_path / str(checked), checked=checked, _nrt=False)
        assert read(row, 2) == 2
        if checked:
            with pytest.raises(IndexError):
                read(row, 50)
        else:
            assert read(row, 50) == 50
