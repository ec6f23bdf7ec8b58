"""Generates one-line mutants of the exercises' declared solutions, and grades them.

    python -m tests.long.exercise_mutants [EXERCISE…]

The command prints each verdict.
"""

import ast
import sys
from contextlib import closing

from backend import lessons
from engine import registry
from engine.check.report import check
from engine.plugins import load
from engine.plugins.parts import own_functions
from tests.backend.lessons.test_exercises import code
from tests.long.mutants import mutants_of


def mutants(exercise):
    """The text of each mutant, by its name."""
    text = code(exercise, "solution")
    spec = load.from_source("solution.py", text, registry.BUILT_IN.values())[-1]
    spans = {
        x.name: (x.lineno - 1, x.end_lineno) for x in ast.parse(text).body if isinstance(x, ast.FunctionDef)
    }
    lines, found = text.splitlines(), {}
    for function in sorted(own_functions(spec), key=lambda f: spans[f.__name__]):
        begin, end = spans[function.__name__]
        for mutant in mutants_of(exercise, function):
            changed = [*lines[:begin], ast.unparse(mutant.tree), *lines[end:], ""]
            found[mutant.name.partition(".")[2]] = "\n".join(changed)
    return found


def verdict(exercise, text, cases=None):
    """The outcome of the grader's check. A failure is not shrunk, which takes most of the time."""
    task = lessons.exercise(exercise).task
    if cases is None and (outcome := verdict(exercise, text, len(task.promises))) != "passed":
        return outcome  # the scenario comes last, and rejects many mutants
    spec = load.load_answer("mutant.py", text, registry.BUILT_IN.values())[-1]
    registry.add([spec])
    try:
        with closing(check(spec.name, task.with_options(cases))) as steps:
            while next(steps).stage != "shrinking":
                pass
    except StopIteration as end:
        return end.value.outcome
    finally:
        del registry.PROTOCOLS[spec.name]
    return "failed"


if __name__ == "__main__":
    for name in sys.argv[1:] or [title.name for title in lessons.exercise_titles()]:
        for mutant, text in mutants(name).items():
            sys.stdout.write(f"{name} {verdict(name, text)}: {mutant}\n")
