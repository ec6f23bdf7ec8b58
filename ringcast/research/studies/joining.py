"""Tests that deliveries are correct again within O(n) rounds after a node has joined, for several network sizes.

A node joins a legitimate network with one to three links and subscribes at once. From then on a random node publishes twice
a round. The study counts the rounds until every publication reaches all subscribers exactly once, the new one included, and
until all layers are legitimate.

Source: PSVR §4, dynamic joining of nodes.
"""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor

from engine.core.declare import ProtocolSpec
from engine.core.rng import Stream
from ringcast.research.progress import OnProgress
from ringcast.research.studies.common import Document, Outcome, select_protocols
from ringcast.research.studies.joins import (
    MAX_ROUNDS,
    join_case,
    run_join,
)

SIZES = (10, 20, 40, 80, 160)


def study(
    cases: int, seed: int, threads: int, names: Sequence[str], on_progress: OnProgress
) -> Iterator[Outcome]:
    """Yield for each protocol a table, by network size, of the timer rounds that it needs to recover after a node joins.

    The table gives the rounds until all later publications are delivered exactly once, and until all layers are
    legitimate. The `cases` are divided evenly among the sizes. Raises ScenarioError.
    """
    specs = select_protocols(names or ["psvr"], ("subscribe", "publish"), lambda spec: spec.stabilises)
    cases_per_size = max(1, cases // len(SIZES))
    for protocols_done, spec in enumerate(specs):
        outcome, too_early = Outcome(), 0
        outcome.lines.append(f"{spec.name}: {cases_per_size} cases of each size")
        outcome.lines.append(
            "  nodes   rounds to deliveries: mean, most (most/n)   rounds to legitimacy: mean, most"
        )
        for size_index, n in enumerate(SIZES):
            documents = [
                _case(Stream(seed, "joining", 1000 * n + number), spec, n) for number in range(cases_per_size)
            ]
            with ThreadPoolExecutor(threads) as pool:
                joins = list(pool.map(run_join, documents, [spec] * cases_per_size))
            too_early += sum(not x.was_legitimate for x in joins)
            rounds = [(x.delivery_rounds, x.legitimacy_rounds) for x in joins]
            # Each case gives (rounds until correct deliveries, rounds until legitimacy), with None for "never".
            outcome.failed += [x for x, pair in zip(documents, rounds, strict=True) if None in pair]
            delivery_rounds = [a for a, b in rounds if a is not None and b is not None]
            legitimacy_rounds = [b for a, b in rounds if a is not None and b is not None]
            on_progress((protocols_done + (size_index + 1) / len(SIZES)) / len(specs))
            if delivery_rounds:
                mean, most = sum(delivery_rounds) / len(delivery_rounds), max(delivery_rounds)
                legitimacy_mean, legitimacy_most = (
                    sum(legitimacy_rounds) / len(legitimacy_rounds),
                    max(legitimacy_rounds),
                )
                outcome.lines.append(
                    f"  {n:>5}   {mean:>22.1f}, {most:>4} ({most / n:.2f})   {legitimacy_mean:>26.1f}, {legitimacy_most:>4}"
                )
        if too_early:
            outcome.lines.append(f"  cases whose rounds include the rest of the start-up: {too_early}")
        failed = len(outcome.failed)
        outcome.lines.append(f"  {failed or 'none'} took more than {MAX_ROUNDS}·n rounds")
        yield outcome


def _case(stream: Stream, spec: ProtocolSpec, n: int) -> Document:
    """Return a random scenario in which a node joins a line or a random network of `n` nodes."""
    return join_case(stream, spec, "gnp" if stream.below(2) else "line", n)
