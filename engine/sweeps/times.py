"""Finds the automatic times of a sweep's points before they run, and builds as few networks as possible for that."""

from functools import cache, partial

from engine.documents.written import with_automatic
from engine.networks.network import Network
from engine.networks.node_count import node_count
from engine.run.batch import varied
from engine.run.setup.settled import timed
from engine.scenario.scenario import Scenario, Settled, load_scenario
from engine.sweeps.grid import Sweep
from engine.sweeps.shared_times import Digits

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
        self._groups: set[Digits] = set()

    def of(self, point: int, scenario: Scenario) -> Settled | None:
        """Return a point's scenario with its automatic times and rate, or None if it is too large. Raises ScenarioError."""
        # Points that differ only in their protocol are rivals, and so have the same times.
        same = self._sweep.first_with_same(point, *_TIMED_BY)
        if same not in self._settled:
            try:
                shared = self._with_shared_times(point, scenario)
                self._settled[same] = timed(shared, cache(partial(self._network, point))).alone
            except _TooLarge:
                return None
        return with_automatic(self._settled[same], protocol=scenario.protocol)

    def _with_shared_times(self, point: int, scenario: Scenario) -> Scenario:
        sweep, there = self._sweep.sharing(point)
        if not sweep.shared_times.may_differ(sweep.digits(there)):
            return scenario
        if (group := sweep.shared_times.group(sweep.digits(there))) not in self._groups:
            self._count_nodes(point, sweep.shared_times.effort(group))
            self._groups.add(group)
        times = sweep.shared_times.of(group, 0)
        return load_scenario(varied(sweep.as_written(there * sweep.repetitions), times))

    def _count_nodes(self, point: int, effort: int = 1) -> None:
        document = self._sweep.as_written(point * self._sweep.repetitions)
        nodes = node_count(document["topology"]) or _LEAST_NODES
        if nodes > self._nodes_left:
            raise _TooLarge
        self._nodes_left -= nodes * effort

    def _network(self, point: int) -> Network:
        self._count_nodes(point)
        return load_scenario(self._sweep.with_area(point * self._sweep.repetitions)).network(drawn=False)
