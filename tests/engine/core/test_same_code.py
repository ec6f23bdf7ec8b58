"""Tests that an edit of a single constant makes a function's code differ, however Python stores that constant."""

from itertools import product

from engine.core.source import is_same

CONSTANTS = ["True", "False", "None", "-1", "0", "1", "300", "0.5", "''", "'a'", "()"]


def test_functions_are_the_same_only_if_their_constants_are():
    def code(constant):
        return compile(f"def start(self):\n    self.forwards = {constant}\n", "edited.py", "exec")

    same = [(a, b) for a, b in product(CONSTANTS, repeat=2) if is_same(code(a), code(b))]
    assert same == [(x, x) for x in CONSTANTS]
