"""Generates one-line mutants of the rules of protocols and layers, and runs the default check on them.

    python -m tests.long.mutants RESULTS.json [--seed S] [--each N] [--cases N] [--only TEXT] [--seconds N] [--again]

The command adds its verdicts to the file as it goes, and continues where an earlier call has stopped.

A mutant replaces an operator or a constant, drops a condition, or deletes a statement. It counts as wrong if the check
fails it, or if an argument in surviving_mutants.toml shows that it can break a promise with the default parameters.

The sample in docs/checker.md has 34 mutants each of PSVR, PSVR 2, Shen, MFT, the tree layer and the ring layer. At most 16
of the caught mutants are caught only because of a judge, and a few fail in only one or two cases. Only 10 of the survivors
were measured with all 100 cases. The others had at least 24 cases, and some lacked targeted cases.
"""

import argparse
import ast
import copy
import inspect
import json
import signal
import sys
import time
from collections import Counter
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from hashlib import sha256
from pathlib import Path
from types import CodeType, FunctionType

from engine.check import exhaustive
from engine.check.failure import Kind
from engine.check.report import finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.interpreted.loop_fusion import fuse
from engine.registry import protocol

SEED, EACH = 1, 34
GROUPS = {
    "psvr": (["engine.protocols.psvr"], ["psvr"]),
    "psvr2": (["engine.protocols.psvr2"], ["psvr2"]),
    "shen": (["engine.protocols.shen"], ["shen"]),
    "mft": (["engine.protocols.mft"], ["mft"]),
    "tree": (["engine.layers.spanning_tree", "engine.layers.on_tree"], ["psvr", "shen", "psvr2"]),
    "ring": (["engine.layers.virtual_ring", "engine.layers.on_ring"], ["psvr", "psvr2"]),
}
"""The modules that are mutated, and the protocols that are checked with them."""
FURTHER_CASES = 24  # of each further protocol, which uses the same layer in another way
BY_JUDGES = (Kind.MISJUDGED, Kind.UNSETTLED)
ENDLESS_S = 30  # of processor time in one case
OPERATORS = {
    ast.Eq: [ast.NotEq],
    ast.NotEq: [ast.Eq],
    ast.Lt: [ast.LtE, ast.GtE],
    ast.LtE: [ast.Lt, ast.Gt],
    ast.Gt: [ast.GtE, ast.LtE],
    ast.GtE: [ast.Gt, ast.Lt],
    ast.In: [ast.NotIn],
    ast.NotIn: [ast.In],
    ast.And: [ast.Or],
    ast.Or: [ast.And],
    ast.Add: [ast.Sub],
    ast.Sub: [ast.Add],
    ast.Mult: [ast.Add],
    ast.BitAnd: [ast.BitOr],
    ast.BitOr: [ast.BitAnd],
    ast.BitXor: [ast.BitAnd],
    ast.LShift: [ast.RShift],
    ast.RShift: [ast.LShift],
}


@dataclass(frozen=True)
class Mutant:
    """A changed function. `name` has the function, the old line and the new line, so it survives edits elsewhere."""

    group: str
    name: str
    function: FunctionType
    tree: ast.Module

    @contextmanager
    def applied(self):
        """Replace the function's code with the mutated code within the `with` block."""
        original = self.function.__code__
        module = compile(ast.fix_missing_locations(self.tree), original.co_filename, "exec")
        self.function.__code__ = next(c for c in module.co_consts if isinstance(c, CodeType))
        fuse.cache_clear()
        try:
            yield
        finally:
            self.function.__code__ = original
            fuse.cache_clear()


@cache
def rules_of(name):
    """The timers and handlers of a protocol, and all functions that they call."""
    found, waiting = set(), list(protocol(name).rules)
    while waiting:
        if isinstance(function := waiting.pop(), FunctionType) and function not in found:
            found.add(function)
            waiting += map(function.__globals__.get, function.__code__.co_names)
    return found


def but(node, **fields):
    """Return a copy of the syntax node with these fields replaced."""
    return type(node)(**dict(ast.iter_fields(node)) | fields)


def _other_operators(node):
    """Yield the node with each of its operators replaced, and with each operand of `and` and `or` left out."""
    if isinstance(node, ast.BinOp | ast.BoolOp | ast.AugAssign):
        yield from (but(node, op=op()) for op in OPERATORS.get(type(node.op), ()))
    match node:
        case ast.Compare(ops=ops):
            for k, old in enumerate(ops):
                yield from (
                    but(node, ops=[*ops[:k], op(), *ops[k + 1 :]]) for op in OPERATORS.get(type(old), ())
                )
        case ast.BoolOp(values=values):
            for k in range(len(values)):
                rest = values[:k] + values[k + 1 :]
                yield but(node, values=rest) if len(rest) > 1 else rest[0]


def changes(node):
    """Yield the replacements that the usual mutation operators give for a node of the syntax tree."""
    yield from _other_operators(node)
    match node:
        case ast.UnaryOp(op=ast.Not() | ast.Invert(), operand=operand):
            yield operand
        case ast.Constant(value=bool(value)):
            yield ast.Constant(not value)
        case ast.Constant(value=int(value) | float(value)):
            yield ast.Constant(value + 1)
            yield from [ast.Constant(value - 1)] if value == 1 else []
        case ast.Name(id="min" | "max"):
            yield but(node, id="min" if node.id == "max" else "max")
        case ast.If() | ast.IfExp():
            yield from (but(node, test=ast.Constant(value)) for value in (True, False))
        case (
            ast.Expr(value=ast.Call())
            | ast.AugAssign()
            | ast.Return(value=None)
            | ast.Continue()
            | ast.Break()
        ):
            yield ast.Pass()
        case ast.Assign(targets=[target]) if any(isinstance(x, ast.Subscript) for x in ast.walk(target)):
            yield ast.Pass()


def mutants_of(group, function):
    """Yield each distinct mutant of the function, named after the line that it changes."""
    tree = ast.parse(inspect.getsource(function))
    tree.body[0].returns = None
    for argument in tree.body[0].args.args:
        argument.annotation = None
    ast.increment_lineno(tree, function.__code__.co_firstlineno - 1)
    lines, place = (
        ast.unparse(tree).splitlines(),
        f"{function.__module__.rpartition('.')[2]}.{function.__name__}",
    )
    texts, names = {"\n".join(lines)}, Counter()
    for node in ast.walk(tree):
        for change in changes(node):
            changed = copy.deepcopy(tree, {id(node): change})
            text = ast.unparse(changed)
            if text not in texts:
                texts.add(text)
                pairs = zip(lines, text.splitlines(), strict=False)
                old, new = next((a.strip(), b.strip()) for a, b in pairs if a != b)
                name = f"{place}: {old} => {new}"
                names[name] += 1
                yield Mutant(group, name + f" ({names[name]})" * (names[name] > 1), function, changed)


def candidates(group):
    """Return all mutants of the functions that the group's protocols use from the group's modules."""
    modules, protocols = GROUPS[group]
    functions = {f for name in protocols for f in rules_of(name) if f.__module__ in modules}
    return [mutant for function in functions for mutant in mutants_of(group, function)]


def sample(seed=SEED, each=EACH):
    """From each group, the candidates whose names have the smallest hashes."""

    def lot(mutant):
        """Return a hash of the seed and the mutant's name, which gives a reproducible random order."""
        return sha256(f"{seed} {mutant.name}".encode()).digest()

    return [mutant for group in GROUPS for mutant in sorted(candidates(group), key=lot)[:each]]


class Endless(BaseException):
    """A rule does not return. In a plug-in, the loader would stop its loop."""


@contextmanager
def limited():
    """Raise `Endless` if the block uses more than `ENDLESS_S` seconds of CPU time."""

    def stop(*_):
        raise Endless

    before = signal.signal(signal.SIGVTALRM, stop)
    signal.setitimer(signal.ITIMER_VIRTUAL, ENDLESS_S)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)


def first_failure(mutant, numbers=range(Task.cases), *, judged=True, schedules=True):
    """Run the parts of the default check without shrinking. Returns the first failure as plain data, or None."""
    names = [name for name in GROUPS[mutant.group][1] if mutant.function in rules_of(name)]
    checkers = [Checker(name, times=None if judged else protocol(name).promised) for name in names]
    with mutant.applied():
        for number in numbers:
            for name, checker in zip(names, checkers[: None if number < FURTHER_CASES else 1], strict=False):
                try:
                    with limited():
                        found = checker.search([number])
                except Endless:
                    return {"protocol": name, "case": number, "kind": "endless loop"}
                if found:
                    return {"protocol": name, "case": number, "kind": str(found.failure.kind)}
        for job in exhaustive.jobs(names[0], Task(), short=True) if schedules else ():
            if found := finished(exhaustive.run(job)).found:
                return {"protocol": names[0], "case": None, "kind": str(found.failure.kind)}
    return None


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("results", type=Path)
    parser.add_argument("--seed", type=int, default=SEED)
    parser.add_argument("--each", type=int, default=EACH, help="mutants from each group")
    parser.add_argument("--cases", type=int, default=Task.cases, help="stop before this case")
    parser.add_argument("--only", default="", help="a text that the mutant's name or group must contain")
    parser.add_argument("--seconds", type=float, default=float("inf"), help="begin no mutant after this time")
    parser.add_argument("--again", action="store_true", help="forget the verdicts about survivors")
    parser.add_argument(
        "--unjudged", action="store_true", help="check without judges what a judge has caught"
    )
    args, begin = parser.parse_args(), time.monotonic()
    results = json.loads(args.results.read_text("utf-8")) if args.results.exists() else {}
    for mutant in sample(args.seed, args.each):
        if args.only not in f"{mutant.group} {mutant.name}":
            continue
        if time.monotonic() > begin + args.seconds:
            sys.exit("The time is up. Run the command again to continue.")
        result = results.setdefault(mutant.name, {"passed": 0, "failure": None})
        passed, failure = 0 if args.again else result["passed"], result["failure"]
        if args.unjudged:
            if not failure or failure["kind"] not in BY_JUDGES or "unjudged" in result:
                continue
            result["unjudged"] = first_failure(mutant, judged=False, schedules=False)
        elif failure is None and passed < args.cases:
            failure = first_failure(mutant, range(passed, args.cases), schedules=args.cases >= Task.cases)
            result.update(passed=0 if failure else args.cases, failure=failure)
        else:
            continue
        args.results.write_text(json.dumps(results, indent=1), "utf-8")
        sys.stdout.write(f"{mutant.name} {result}\n")


if __name__ == "__main__":
    main()
