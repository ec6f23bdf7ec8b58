"""Counts the misses of compared runs by cause, and their bytes by layer, at any simulated time."""

from collections.abc import Sequence

from engine.run.measure.books import books_of
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.causes.misses import causes_now
from engine.run.measure.costs import LAYERS, bytes_by_layer, costs_of, layer_title
from engine.run.measure.live_metric_types import Accounts, CauseFigures
from engine.run.measure.metrics import Results
from engine.run.state import RunState

type Pairs = list[tuple[int, int]]
"""Pairs of a publication's number and a subscriber, in order of publication."""


def compared_accounts(runs: Sequence[RunState]) -> list[Accounts | None]:
    """Return the accounts of each run since its warm-up. All have the same rows: those that any of the runs needs.

    A run that does not record causes, such as a testbed, has None.
    """
    misses = [_by_cause(run) for run in runs]
    costs = [costs_of(Results(run, books=books_of(run, most_events=0))) for run in runs]
    causes = [name for name in CAUSES if any(name in by_cause for by_cause in misses)]
    titles = {
        layer: layer_title(layer, messages)
        for layer in LAYERS
        if (messages := [cost.message for rows in costs for cost in rows if cost.layer == layer])
    }
    return [
        {
            "causes": [_row(run, name, by_cause.get(name, [])) for name in causes],
            "layers": [{"name": name, "title": title, "bytes": sent[name]} for name, title in titles.items()],
            "is_coarse": not any(layer.judge for layer in run.protocol.layers),
        }
        if run.records_causes
        else None
        for run, by_cause, sent in zip(runs, misses, map(bytes_by_layer, costs), strict=True)
    ]


def _by_cause(run: RunState) -> dict[str, Pairs]:
    found: dict[str, Pairs] = {}
    for pair, cause in (causes_now(run) or {}).items():
        found.setdefault(cause, []).append(pair)
    return found


def _row(run: RunState, name: str, pairs: Pairs) -> CauseFigures:
    """Return a cause's row. Its typical miss is the middle one, because the others lie nearer to the edges of a fault."""
    if not pairs:
        return {"name": name, "missed": 0, "typical": None}
    number, v = pairs[len(pairs) // 2]
    return {
        "name": name,
        "missed": len(pairs),
        "typical": {"publication": number, "subscriber": run.network.ids[v]},
    }
