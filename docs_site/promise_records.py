"""Measures what the tables of promises show: the smallest failing runs, and the bounds of the exhaustive check.

`python -m docs_site.promises [PROTOCOL …]` stores both in backend/demos, one protocol at a time.
"""

import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace

from backend.demos import counterexamples, passed_searches
from backend.demos.counterexamples import Limit
from backend.demos.passed_searches import PassedCheck, PassedSearch
from engine.argument_parser import Parser
from engine.check import exhaustive
from engine.check.case import InvalidCase
from engine.check.counterexample import Counterexample
from engine.check.failure import Kind
from engine.check.jobs import Worker
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.registry import BUILT_IN, PROTOCOLS
from ringcast.headless.check_pool import Pool

WRONG_DELIVERIES = (Kind.MISSED, Kind.TWICE, Kind.UNWANTED)
SEARCHED, SHRUNK = 40, 3


def limits(spec: ProtocolSpec) -> list[Limit]:
    """The weaknesses and assumptions that get a run. A protocol without publications has no table of weaknesses."""
    return [*(spec.promised.weaknesses if spec.services else ()), *spec.promised.assumptions]


@contextmanager
def _beyond(spec: ProtocolSpec, limit: Limit) -> Iterator[tuple[Promise, ...]]:
    """Give the promises to check for a limit. Within the block, an assumption is taken out of the declaration."""
    if isinstance(limit, Promise):
        yield (limit,)
        return
    others = dict(spec.promised.assumptions)
    others.pop(limit, None)
    PROTOCOLS[spec.name] = replace(spec, promises=replace(spec.promised, assumptions=others))
    try:
        yield spec.promised.made
    finally:
        PROTOCOLS[spec.name] = spec


def replayed(spec: ProtocolSpec, limit: Limit) -> Counterexample | None:
    """The stored case with the failure that it has today. None if there is no such case, or if it passes."""
    found = counterexamples.stored(spec, limit)
    if found is None:
        return None
    with _beyond(spec, limit) as promises:
        try:
            failure = Checker(spec.name, promises).examine(found.case)[0]
        except InvalidCase, ScenarioError:
            return None
    return replace(found, failure=failure) if failure else None


def smallest_run(spec: ProtocolSpec, limit: Limit) -> Counterexample:
    """The stored run or a run that the searches find, whichever is smallest. Raises LookupError."""
    candidates = [replayed(spec, limit)]
    with _beyond(spec, limit) as promises:
        if isinstance(limit, Promise):
            candidates += _from_random_cases(spec, limit)
        if not any(found and found.failure.kind in WRONG_DELIVERIES for found in candidates):
            candidates.append(_from_exhaustive_search(spec, promises))
    if not any(candidates):
        raise LookupError(f"no run of {spec.name} was found that shows its declared limit {limit}")
    return min(filter(None, candidates), key=_rank)


def _from_random_cases(spec: ProtocolSpec, promise: Promise) -> list[Counterexample]:
    checker, failing = Checker(spec.name, [promise]), []
    for number in range(SEARCHED):
        if found := checker.search([number]):
            failing.append(found)
        if sum(found.failure.kind in WRONG_DELIVERIES for found in failing) == SHRUNK:
            break
    return [checker.shrink(found) for found in sorted(failing, key=_rank)[:SHRUNK]]


def _from_exhaustive_search(spec: ProtocolSpec, promises: tuple[Promise, ...]) -> Counterexample | None:
    # With `times`, the judges do not count, so that only a wrong delivery ends the search.
    times = PROTOCOLS[spec.name].promised if spec.services else None
    worker = Worker(spec.name, Task(promises, cases=0, times=times, exhaustive=True))
    with closing(Pool()(worker, worker.plan())) as results:
        return next((result.found for result in results if result and result.found), None)


def _rank(found: Counterexample) -> tuple[bool, int, int]:
    """Return a sort key that puts wrong deliveries before wrong variables, and small cases before large cases."""
    return found.failure.kind not in WRONG_DELIVERIES, len(found.case.nodes), len(found.case.events)


def passed_check(name: str, nodes: int | None = None) -> PassedCheck:
    """Run the exhaustive check of a protocol. Raises LookupError if the protocol does not pass it."""
    report = finished(check(name, Task(cases=0, exhaustive=True, nodes=nodes), Pool()))
    if report.outcome != "passed":
        raise LookupError(f"{name} does not pass the exhaustive check. {report.sentence}")
    searches = [
        PassedSearch(complete=search.state == "complete", **search.model_dump()) for search in report.searches
    ]
    return PassedCheck(nodes=nodes, searches=searches)


def _record_runs(spec: ProtocolSpec, *, anew: bool) -> Iterator[str]:
    """Store a counterexample for each limit of the protocol, and yield a message for each that is not found."""
    runs = {}
    for limit in limits(spec):
        try:
            kept = None if anew else replayed(spec, limit)
            runs[spec.name, limit] = kept or smallest_run(spec, limit)
        except LookupError as error:
            yield str(error)
    counterexamples.store(runs, only=spec.name)


def _record_bounds(spec: ProtocolSpec, nodes: int | None) -> Iterator[str]:
    """Run the exhaustive check and store its bounds. Yield a message if the protocol fails."""
    earlier, passed = passed_searches.stored(spec.name), None
    try:
        passed = passed_check(spec.name, nodes or (earlier.nodes if earlier else None))
    except LookupError as error:
        yield str(error)
    passed_searches.store(spec.name, passed)


def main() -> int:
    """Record the protocols that the command line names. The exit code is 1 if a record could not be made."""
    parser = Parser(prog="python -m docs_site.promises", description=__doc__)
    parser.add_argument("protocols", nargs="*", metavar="PROTOCOL", help="default: all built-in protocols")
    parser.add_argument("--only", choices=("runs", "bounds"), help="record only the runs, or only the bounds")
    parser.add_argument(
        "--anew", action="store_true", help="search for a smaller run even if the stored run still fails"
    )
    parser.add_argument(
        "--nodes",
        type=int,
        choices=range(2, exhaustive.MOST_NODES + 1),
        help="the largest networks of the exhaustive check (default: as in the stored check)",
    )
    args = parser.parse_args()
    if unknown := [name for name in args.protocols if name not in BUILT_IN]:
        parser.error(f"unknown protocol {unknown[0]}; use one of {', '.join(BUILT_IN)}")
    has_failed = False
    for name in args.protocols or BUILT_IN:
        problems: list[str] = []
        if args.only != "bounds":
            problems += _record_runs(BUILT_IN[name], anew=args.anew)
        if args.only != "runs" and BUILT_IN[name].promised.made:
            problems += _record_bounds(BUILT_IN[name], args.nodes)
        sys.stderr.write("\n".join(problems or [f"{name} is recorded"]) + "\n")
        has_failed |= bool(problems)
    return int(has_failed)
