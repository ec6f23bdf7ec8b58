"""Builds and reads the runs with corrupted variables, for the study `convergence` and the figure `psvr-stabilisation`."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from ringcast.research.studies.common import Document

CORRUPT_S = 5.0


class Healed(NamedTuple):
    """How long a case took from the corruption until all layers were legitimate."""

    rounds: int
    seconds: float


def corruption_events(subscribers: Iterable[str]) -> list[Document]:
    """Return the commands by which these nodes subscribe, and the command that corrupts all variables of all nodes."""
    events: list[Document] = [{"t": 0.0, "do": "subscribe", "node": v, "channel": "c"} for v in subscribers]
    return [*events, {"t": CORRUPT_S, "do": "corrupt", "node": "*", "layer": "*"}]


def healing_times(columns: Mapping[str, list[Any]]) -> list[Healed | None]:
    """Return the recovery time of each run of a batch, or None for a run that did not recover."""
    if any(columns["error"]):
        raise AssertionError(next(filter(None, columns["error"])))
    # Each layer has a column with the rounds that it needed, or None if it did not recover. The slowest layer counts.
    rounds_by_layer = [column for name, column in columns.items() if name.startswith("stabilised_rounds.")]
    return [
        None if None in rounds else Healed(max(rounds), seconds)
        for *rounds, seconds in zip(*rounds_by_layer, columns["healed_s"], strict=True)
    ]
