"""Tests that compiling works with numba's internals patched, and without the patches if these internals are unknown."""

import numba
import pytest
from numba.core.codegen import JITCodeLibrary
from numba.core.lowering import BaseLower
from numba.extending import register_jitable

from engine.compiled import inlining


def test_the_pinned_numba_version_is_patched_and_then_restored():
    own = JITCodeLibrary.finalize
    with inlining.only("any"):
        assert JITCodeLibrary.finalize is not own, "see KNOWN_VERSIONS"
    assert JITCodeLibrary.finalize is own


def test_numba_is_not_patched_if_its_version_is_unknown_or_a_method_is_missing(monkeypatch):
    with monkeypatch.context() as other:
        other.setattr(numba, "__version__", "0.61.0")
        assert inlining._find_originals() == {}
    monkeypatch.delattr(BaseLower, "create_cfunc_wrapper")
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
