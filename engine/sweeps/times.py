"""Finds the automatic times of a sweep's points before they run, and builds as few networks as possible for that."""

from functools import cache, partial

from engine.documents.written import with_automatic
from engine.networks.network import Network
from engine.networks.node_count import node_count
from engine.scenario.automatic.traffic import with_traffic
from engine.scenario.scenario import Scenario, Settled, load_scenario
from engine.sweeps.grid import Sweep

_TIMED_BY = tuple(name for name in Scenario.model_fields if name != "protocol")
_LEAST_NODES = 50
"""What a built-in network counts as, because its document does not state its size."""


class _TooLarge(Exception):
    """The next network would exceed the allowed number of nodes."""


class Times:
    """Settles the first runs of points, until their networks have `most_nodes` nodes in total."""

    def __init__(self, sweep: Sweep, most_nodes: int) -> None:
        self._sweep, self._nodes_left = sweep, most_nodes
        self._settled: dict[int, Settled] = {}

    def of(self, point: int, scenario: Scenario) -> Settled | None:
        """Return a point's scenario with its automatic times and rate, or None if it is too large. Raises ScenarioError."""
        same = self._sweep.first_with_same(point, *_TIMED_BY)
        if same not in self._settled:
            try:
                self._settled[same] = with_traffic(scenario, cache(partial(self._network, point)))
            except _TooLarge:
                return None
        return with_automatic(self._settled[same], protocol=scenario.protocol)

    def _network(self, point: int) -> Network:
        run = point * self._sweep.repetitions
        nodes = node_count(self._sweep.as_written(run)["topology"]) or _LEAST_NODES
        if nodes > self._nodes_left:
            raise _TooLarge
        self._nodes_left -= nodes
        return load_scenario(self._sweep.document(run)).network(drawn=False)
