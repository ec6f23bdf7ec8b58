"""Gives each publication its optimum: the fewest links that join its publisher and its expected subscribers.

The links are those that worked in both directions when the publication was made, which also decide who is expected. The
optimum is a lower bound on the transmissions of unicast routing only, because one broadcast serves several neighbours.
"""

from collections.abc import Sequence

from engine.networks.steiner import Optimum, steiner_tree
from engine.run.measure.replay import replayed
from engine.run.records.deliveries import Publication
from engine.run.state import RunState

METRICS_OF_OPTIMA = frozenset(("optimum", "optimum_per_publication", "approximate_optima"))
"""The metrics for which a run should record its links."""


def optimum_of(p: Publication) -> Optimum | None:
    """Return a publication's optimum, or None if it has no links, or needs NetworkX and that is missing."""
    return None if p.links is None else steiner_tree(p.links, [p.node, *p.expected])


def optima_of(run: RunState, publications: Sequence[Publication]) -> list[Optimum | None]:
    """Return the optimum of each publication. A run that has not recorded its links is simulated again.

    An optimum is None if it needs NetworkX and that is missing, or if a run of real processes has not recorded.
    """
    logged = run.simulation.deliveries.all
    if any(logged[p.number - 1].links is None for p in publications) and not run.simulation.is_real:
        for p, same in zip(logged, replayed(run, links="all").publications, strict=True):
            p.links = same.links
    return [optimum_of(logged[p.number - 1]) for p in publications]
