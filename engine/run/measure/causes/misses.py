"""Returns the causes of a run's missed deliveries: for its final accounting, and at its present moment."""

from collections import Counter
from collections.abc import Iterable, Sequence

from engine.run.measure.books import books_of
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.causes.rule import Rule
from engine.run.measure.delivery_states import awaited, missed
from engine.run.measure.replay import replayed
from engine.run.records.deliveries import Publication, made_between
from engine.run.state import RunState

type Misses = dict[tuple[int, int], str]
"""The cause of each miss by publication number and subscriber, in this order."""


def causes_of(run: RunState) -> Misses:
    """Return the causes of the misses after the warm-up, by `books_of`. A run without evidence is simulated again.

    Raises ValueError for a testbed of real processes, and ScenarioError if the second simulation differs.
    """
    if run.simulation.is_real:
        raise ValueError("a testbed of real processes records no causes of missed deliveries")
    books = books_of(run)
    if books.causes is None and books.counts()["missed"]:
        books.causes = books_of(replayed(run, causes=True)).causes
    return books.causes or {}


def causes_now(run: RunState, publications: Sequence[Publication] | None = None) -> Misses | None:
    """Return the causes of the misses so far, of these publications or of all after the warm-up. Nothing is simulated.

    The result is None unless the run records causes, which a testbed of real processes cannot.
    """
    if not run.records_causes:
        return None
    everything = run.publications  # also brings the given publications up to date
    chosen = made_between(everything, run.scenario.warmup_s) if publications is None else publications
    return recorded_causes(run, ((p.number, missed(run, p)) for p in chosen))


def count_causes(misses: Misses) -> dict[str, int]:
    """Return the number of misses for every cause, in the order of `CAUSES`."""
    counts = Counter(misses.values())
    return {name: counts[name] for name in CAUSES}


def settle(run: RunState) -> None:
    """Replace the trail of each publication whose misses are final by their causes, which bounds the evidence."""
    assert run.witness is not None
    run.witness.collect()
    rule = Rule(run)
    evidence = rule.evidence
    for p in [rule.publications[number - 1] for number in evidence.trails]:
        if not awaited(run, p):
            evidence.settled[p.number] = rule.causes(p, p.missing())
            del evidence.trails[p.number]
    evidence.tidy()


def recorded_causes(run: RunState, misses: Iterable[tuple[int, Iterable[int]]]) -> Misses:
    """Return the causes for these publication numbers and the subscribers beside each, from the run's evidence."""
    assert run.witness is not None
    run.witness.collect()
    rule, found = Rule(run), dict[tuple[int, int], str]()
    for number, subscribers in misses:
        if subscribers:
            is_open = number in rule.evidence.trails
            causes = rule.causes(rule.publications[number - 1], subscribers) if is_open else None
            causes = causes or rule.evidence.settled.get(number, {})
            # Only a publication that an experiment has slipped into a copy of a run has no evidence.
            found |= {(number, s): causes.get(s, "not-forwarded") for s in sorted(subscribers)}
    return found
