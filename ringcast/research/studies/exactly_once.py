"""Tests that in a legitimate state every subscriber gets every publication exactly once, on random networks without
faults or loss.

If a layer is not yet legitimate when the publications begin, the case is repeated with more time before them. If that
is not enough either, it has failed. Without self-stabilisation, nodes subscribe once they know each other.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.rng import Stream
from engine.run.batch import run_batch, varied
from ringcast.research.progress import OnProgress
from ringcast.research.studies.common import (
    CASES_PER_BATCH,
    Document,
    Outcome,
    node_count,
    random_nodes,
    random_topology,
    select_protocols,
)

EARLY_S, LATE_S = 60.0, 600.0  # start of the publications, in the first and in the second try
PUBLICATIONS = 5
INTERVAL_S, AFTER_S = 0.05, 5.0
CHANNELS = "ab"


def study(
    cases: int, seed: int, threads: int, names: Sequence[str], on_progress: OnProgress
) -> Iterator[Outcome]:
    """Yield for each protocol how many expected deliveries were missed or duplicated in random cases.

    Raises ScenarioError.
    """
    specs = select_protocols(names, ("subscribe", "publish"), lambda spec: spec.stabilises)
    for protocols_done, spec in enumerate(specs):
        outcome = Outcome()
        expected = violations = never_legitimate = 0
        for first in range(0, cases, CASES_PER_BATCH):
            numbers = range(first, min(cases, first + CASES_PER_BATCH))
            streams = [Stream(seed, "exactly once", number) for number in numbers]
            batch_counts = _play(spec, streams, threads, outcome)
            expected, violations, never_legitimate = (
                expected + batch_counts[0],
                violations + batch_counts[1],
                never_legitimate + batch_counts[2],
            )
            on_progress((protocols_done + (numbers[-1] + 1) / cases) / len(specs))
        outcome.lines.append(
            f"{spec.name}: {cases:,} cases, {expected:,} receivers expected, {violations or 'zero'} violations"
            + (f"; {never_legitimate} cases never became legitimate" if never_legitimate else "")
        )
        yield outcome


def _case(spec: ProtocolSpec, stream: Stream, start_s: float) -> dict[str, Any]:
    """Return the scenario fields of a random case: a network, subscriptions, and publications from `start_s` on."""
    topology = random_topology(stream)
    n = node_count(topology)
    # Without self-stabilisation, nodes must know each other before they subscribe.
    subscribed_s = 0.0 if spec.stabilises else start_s / 2
    events: list[Document] = [
        {"t": subscribed_s, "do": "subscribe", "node": v, "channel": channel}
        for channel in CHANNELS
        for v in random_nodes(stream, n, max(1, n // 2))
    ]
    for number in range(PUBLICATIONS):
        t, channel = start_s + INTERVAL_S * number, CHANNELS[stream.below(len(CHANNELS))]
        events.append({"t": t, "do": "publish", "node": str(stream.below(n)), "channel": channel})
    return {
        "seed": stream.below(2**31),
        "topology": topology,
        "events": events,
        "duration_s": start_s + INTERVAL_S * PUBLICATIONS + AFTER_S,
    }


def _play(spec: ProtocolSpec, streams: list[Stream], threads: int, outcome: Outcome) -> tuple[int, int, int]:
    """Simulate a random case for each of `streams`, and add the scenarios of failed cases to `outcome.failed`.

    Returns the numbers of expected deliveries, of missed or duplicate deliveries, and of cases that never became
    legitimate, which means that the protocol's variables were not all correct before the publications began.
    """
    base: Document = {
        "version": 1,
        "protocol": {"name": spec.name},
        "protocol_defaults": "declared",
        "duration_s": 1.0,
    }
    expected = violations = 0
    # A case whose network was not legitimate before its publications is repeated with a later start.
    for start_s in (EARLY_S, LATE_S):
        # A fresh stream with the same key yields the same case in both attempts.
        runs, retry_streams = [_case(spec, Stream(s.key, "case"), start_s) for s in streams], []
        if not runs:
            break
        columns = run_batch(
            base, runs, threads=threads, engine="compiled" if spec.compiled else "interpreted"
        )
        # Each layer has a column with the time since which it is legitimate, or None.
        legitimate_since = [column for name, column in columns.items() if name.startswith("legitimate_s.")]
        for k, run in enumerate(runs):
            if columns["error"][k] is not None:
                raise AssertionError(columns["error"][k])
            if any(column[k] is None or column[k] >= start_s for column in legitimate_since):
                retry_streams.append(streams[k])
                continue
            # What has not arrived by the end is an error here. An unfinished publication lacks at least one receiver.
            missed = max(columns["expected"][k] - columns["delivered"][k], columns["unfinished"][k])
            expected += columns["expected"][k]
            if missed or columns["duplicates"][k]:
                violations += missed + columns["duplicates"][k]
                outcome.failed.append(varied(base, run))
        streams = retry_streams
    outcome.failed += [varied(base, _case(spec, Stream(s.key, "case"), LATE_S)) for s in streams]
    return expected, violations, len(streams)
