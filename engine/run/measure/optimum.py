"""Gives each publication its optimum: the fewest links that join its publisher and its expected subscribers.

The links are those that worked in both directions when the publication was made, which also decide who is expected. The
optimum is a lower bound on the transmissions of unicast routing only, because one broadcast serves several neighbours.
"""

from collections.abc import Sequence
from weakref import WeakKeyDictionary

from engine.core.declare import NONE
from engine.networks.steiner import LINK_BYTES, Optimum, steiner_tree
from engine.run.records.deliveries import Publication
from engine.run.state import RunState

MOST_LIVE_NODES, MOST_LIVE_LINKS = 2_000, 10_000
"""The largest network on which `optimum_of` answers. The approximation then takes about 0.1 s."""

METRICS_OF_OPTIMA = frozenset(("optimum", "optimum_per_publication", "approximate_optima"))
"""The metrics for which a run should record its links."""

_replayed: WeakKeyDictionary[RunState, list[bytes | None]] = WeakKeyDictionary()


def optimum_of(run: RunState, p: Publication) -> Optimum | None:
    """Return a publication's optimum if it is quick to find, which needs a run that has recorded its links."""
    links = run.simulation.deliveries.all[p.number - 1].links
    return None if links is None or len(links) > MOST_LIVE_LINKS * LINK_BYTES else _optimum(p, links)


def optima_of(run: RunState, publications: Sequence[Publication]) -> list[Optimum | None]:
    """Return the optimum of each publication. A run that has not recorded its links is simulated again.

    An optimum is None if it needs NetworkX and that is missing, or if a run of real processes has not recorded.
    """
    links = [p.links for p in run.simulation.deliveries.all]
    if any(links[p.number - 1] is None for p in publications) and not run.simulation.is_real:
        if len(_replayed.get(run, ())) < len(links):
            _replayed[run] = [p.links for p in run.rerun(run.scenario, links=True).simulation.deliveries.all]
        links = _replayed[run]
    return [None if (graph := links[p.number - 1]) is None else _optimum(p, graph) for p in publications]


def _optimum(p: Publication, links: bytes) -> Optimum | None:
    return steiner_tree(links, [p.node, *p.expected])


def used_broadcasts(run: RunState, p: Publication) -> bool:
    """Return whether a node has broadcast the publication so far. It may then need fewer transmissions than its optimum."""
    logged = run.simulation.delivery_log().all[p.number - 1]
    if len(logged.sends) < logged.messages:
        run.simulation.list_sends([logged])
    return any(to == NONE for _, _, to, _ in logged.sends)
