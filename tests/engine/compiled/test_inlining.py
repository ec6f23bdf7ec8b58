"""Compiling works with numba's internals replaced, and plainly where they differ."""

import numba
import pytest
from numba.core.codegen import JITCodeLibrary
from numba.core.lowering import BaseLower
from numba.extending import register_jitable

from engine.compiled import inlining


def test_the_locked_numba_is_known_and_gets_its_methods_back():
    own = JITCodeLibrary.finalize
    with inlining.only("any"):
        assert JITCodeLibrary.finalize is not own, "see KNOWN_VERSIONS"
    assert JITCodeLibrary.finalize is own


def test_another_version_or_a_missing_method_means_plain_compiling(monkeypatch):
    with monkeypatch.context() as other:
        other.setattr(numba, "__version__", "0.61.0")
        assert inlining._find_originals() == {}
    monkeypatch.delattr(BaseLower, "create_cfunc_wrapper")
    assert inlining._find_originals() == {}


@pytest.mark.parametrize("plainly", [False, True])
def test_a_function_that_calls_another_compiles(monkeypatch, plainly):
    if plainly:
        monkeypatch.setattr(inlining, "_ORIGINALS", {})
    double = register_jitable(lambda x: 2 * x)

    def outer(x):
        return double(x) + 1

    assert inlining.outermost(numba.njit(outer))(20) == 41


def test_plain_code_can_call_a_function_that_was_compiled_as_an_inner_function():
    double = numba.njit(lambda x: 2 * x, no_cpython_wrapper=True)
    quadruple = numba.njit(lambda x: double(double(x)), no_cpython_wrapper=True)

    def outer(x):
        return quadruple(x) + double(x)

    assert inlining.outermost(numba.njit(outer), vectorise=False)(1) == 6
    assert numba.njit(lambda x: quadruple(x) + 1)(10) == 41
