"""Tests that deliveries are correct again within O(n) rounds after a node has joined, for several network sizes.

A node joins a legitimate network with one to three links and subscribes at once. From then on a random node publishes twice
a round. The study counts the rounds until every publication reaches all subscribers exactly once, the new one included, and
until all layers are legitimate.

Source: PSVR §4, dynamic joining of nodes.
"""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor

from backend.research.studies.common import Document, OnProgress, Outcome, random_nodes, select_protocols
from engine.core.declare import ProtocolSpec
from engine.core.rng import Stream
from engine.run._records.recoveries import rounds as rounds_in
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

SIZES = (10, 20, 40, 80, 160)
JOIN_S, INTERVAL_S, AFTER_S = 60.0, 0.55, 10.0
MAX_ROUNDS = 3  # for each node
DEGREE = 5.0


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
        outcome = Outcome()
        outcome.lines.append(f"{spec.name}: {cases_per_size} cases of each size")
        outcome.lines.append(
            "  nodes   rounds to deliveries: mean, most (most/n)   rounds to legitimacy: mean, most"
        )
        for size_index, n in enumerate(SIZES):
            documents = [
                _case(Stream(seed, "joining", 1000 * n + number), spec, n) for number in range(cases_per_size)
            ]
            with ThreadPoolExecutor(threads) as pool:
                rounds = list(pool.map(_play, documents, [spec] * cases_per_size))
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
        failed = len(outcome.failed)
        outcome.lines.append(f"  {failed or 'none'} took more than {MAX_ROUNDS}·n rounds")
        yield outcome


def _case(stream: Stream, spec: ProtocolSpec, n: int) -> Document:
    """Return a random scenario in which a node joins a network of `n` nodes."""
    topology = {"kind": "gnp", "n": n, "mean_degree": DEGREE} if stream.below(2) else {"kind": "line", "n": n}
    subscribers, neighbours = random_nodes(stream, n, n // 2), random_nodes(stream, n, 3)
    events: list[Document] = [{"t": 0.0, "do": "subscribe", "node": v, "channel": "c"} for v in subscribers]
    events += [
        {"t": JOIN_S, "do": "add-node", "id": "new", "x": 0.0, "y": 0.0, "links": neighbours},
        {"t": JOIN_S, "do": "subscribe", "node": "new", "channel": "c"},
    ]
    # From the join on, a random node publishes about twice per timer round, for `MAX_ROUNDS` * n rounds.
    for number in range(int(2 * MAX_ROUNDS * n)):
        v = stream.below(n + 1)
        node = "new" if v == n else str(v)
        events.append({"t": JOIN_S + INTERVAL_S * number, "do": "publish", "node": node, "channel": "c"})
    return {
        "version": 1,
        "seed": stream.below(2**31),
        "topology": topology,
        "protocol": {"name": spec.name},
        "events": events,
        "duration_s": JOIN_S + INTERVAL_S * 2 * MAX_ROUNDS * n + AFTER_S,
    }


def _play(document: Document, spec: ProtocolSpec) -> tuple[int | None, int | None]:
    """Simulate a scenario in which a node joins, and return how many timer rounds the recovery took.

    The first number counts until all deliveries are correct, the second until all layers are legitimate. None means that
    this did not happen before the run ended.
    """
    engine = "compiled" if spec.compiled else "interpreted"
    run = Run(load_scenario(document), trace="none", engine=engine, drawn=False)
    run.advance(document["duration_s"])
    # Deliveries are correct from the publication after the last publication with a duplicate or the wrong receivers.
    correct_s: float | None = JOIN_S
    for k, p in enumerate(run.publications):
        if p.duplicates or p.delivered.keys() != p.expected:
            correct_s = run.publications[k + 1].t if k + 1 < len(run.publications) else None
    recovery = run.recoveries.last
    return (
        None if correct_s is None else rounds_in(correct_s - JOIN_S, run.round_s),
        None if recovery.end is None else rounds_in(recovery.end - JOIN_S, run.round_s),
    )
