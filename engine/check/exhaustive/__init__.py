"""The exhaustive check tries all schedules on the smallest networks, and all networks up to a given size.

A search of everything at once would never end. So there are five families, each of which varies a few things completely
and holds the others fixed:

    orders     every interleaving of a few requests, their messages and timers (`interleavings`)
    faults     one fault at every point of such an interleaving
    late       every message of a settled network, delayed past newer messages
    phases     every order of the nodes' timers, with changes of subscriptions between any two firings
    networks   every connected graph, root, set of subscribers and publisher (`graphs`)

All families run the protocol's rules on the interpreted engine, through a `bench` that can save and restore its state.
None of them can report a failure by itself: the `referee` simulates each suspicious schedule as an ordinary scenario, and
judges it by the ordinary model. Every limit is a number of states or cases, so the results do not depend on the machine.

The searches are separate: no case combines a fault with a late message, or reorders messages on more than four nodes. The
network is settled before a schedule begins, clients do not fail, and no request is repeated. A publication is watched for
a limited time, so a late duplicate can be missed. Only `phases` tests the deadline `subscribe_s`, and it is left out for
a class, whose timers fire at their ordinary times.
"""

from collections.abc import Generator, Sequence
from dataclasses import replace
from itertools import zip_longest

from engine.check.exhaustive import faults, late, networks, orders, phases
from engine.check.exhaustive.job import Coverage, Job, Result
from engine.check.exhaustive.referee import Referee, Setting, Stop
from engine.check.search import unusable
from engine.check.task import Task
from engine.core.errors import ScenarioError

__all__ = ["DEFAULT_NODES", "MOST_NODES", "Coverage", "Job", "Result", "jobs", "left_out", "run", "summarise"]

DEFAULT_NODES, MOST_NODES = 5, 7
FEWEST_CASES = 20  # a check of fewer random cases is meant to be quick, and has no short search
_FAMILIES = {"orders": orders, "faults": faults, "late": late, "phases": phases, "networks": networks}


def jobs(name: str, task: Task, *, nodes: int | None = None, short: bool = False) -> list[Job]:
    """Return the jobs of all searches, with the smallest networks first. Raises ScenarioError.

    nodes: the size up to which all networks are tried. short: only the few schedules of the default check.
    """
    max_nodes = DEFAULT_NODES if nodes is None else nodes
    if not 2 <= max_nodes <= MOST_NODES:
        raise ScenarioError(
            "nodes", nodes, f"2 to {MOST_NODES}", "outside the range of the exhaustive search"
        )
    if short and task.cases < FEWEST_CASES:
        return []
    setting, planned = Setting(name, task), []
    if setting.checker.may_miss:  # the searches look for missed deliveries
        if short:
            return []
        allowed = "a protocol that makes a promise, or a check that is not exhaustive"
        raise ScenarioError("protocol", name, allowed, "nothing to check exhaustively")
    for family, module in _FAMILIES.items():
        if parts := module.plan(setting, max_nodes, short=short):
            scope = module.describe(setting, parts)
            planned += [Job(name, task, family, part.nodes, part.promise, part.plan, scope) for part in parts]
    return sorted(planned, key=lambda job: job.nodes)


def left_out(name: str, task: Task) -> list[str]:
    """Return a sentence for each search that does not apply to this check, with the reason. Raises ScenarioError."""
    setting = Setting(name, task)
    return [
        f"The search of {module.TITLE.lower()} was left out, because {reason}."
        for module in (faults, late, phases)
        if (reason := module.obstacle(setting))
    ]


def run(job: Job) -> Generator[None, None, Result]:
    """Run one job of an exhaustive search, yielding between short steps, and return its result.

    Raises ScenarioError if the protocol's parameters make a generated event invalid.
    """
    referee = Referee(Setting(job.protocol, job.task))
    try:
        yield from _FAMILIES[job.family].search(referee, job.plan)
    except Stop:
        return referee.result
    except ScenarioError as error:
        # Only an invalid event is blamed on the parameters, because the search has generated the events itself.
        if not error.path.startswith("events"):
            raise
        raise unusable(dict(job.task.params), "the exhaustive search cannot run", error) from error
    return referee.result


def summarise(planned: Sequence[Job], results: Sequence[Result | None]) -> list[Coverage]:
    """Return the coverage of each search. `results[k]` belongs to `planned[k]`; it is None or absent if not run."""
    pairs = list(zip_longest(planned, results[: len(planned)]))
    families = ([pair for pair in pairs if pair[0].family == family] for family in _FAMILIES)
    # Unzip the (job, result) pairs of each search into its jobs and its results.
    return [_coverage(*zip(*family, strict=True)) for family in families if family]


def _coverage(planned: Sequence[Job], results: Sequence[Result | None]) -> Coverage:
    """Sum the results of one search's jobs, and decide whether the search is complete, failed, cut short or unfinished."""
    done, scope = [result for result in results if result is not None], planned[0].scope
    coverage = Coverage(
        family=planned[0].family,
        title=scope.title,
        state="complete",
        nodes=max(job.nodes for job in planned),
        bounds=scope.bounds,
        cases=sum(result.cases for result in done),
        states=sum(result.states for result in done),
        covered=scope.covered,
        fixed=scope.fixed,
    )
    if any(result.found for result in done):
        return replace(coverage, state="failed", note="The search stopped at a counterexample.")
    if unconfirmed := [result.unconfirmed for result in done if result.unconfirmed]:
        return replace(coverage, state="unconfirmed", note=unconfirmed[0])
    if len(done) < len(planned):
        return replace(
            coverage, state="not finished", note=f"{len(done):,} of its {len(planned):,} parts were run."
        )
    if cut_short_sizes := [job.nodes for job, result in zip(planned, done, strict=True) if result.cut_short]:
        sizes = (
            f"{min(cut_short_sizes)} to {max(cut_short_sizes)}"
            if min(cut_short_sizes) < max(cut_short_sizes)
            else cut_short_sizes[0]
        )
        note = (
            f"{len(cut_short_sizes):,} of its {len(planned):,} parts reached a limit, so some schedules were not tried. "
            f"This happened on networks of {sizes} nodes."
        )
        return replace(coverage, state="cut short", note=note)
    return (
        coverage
        if coverage.cases
        else replace(coverage, note="There was nothing to test within these bounds.")
    )
