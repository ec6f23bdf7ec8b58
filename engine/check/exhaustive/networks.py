"""The search `networks` tries every connected graph, root, set of subscribers and publisher.

Theory of operation. Waiting for the settling time in each of millions of cases would take days. So the network settles
once for each graph and root. Then time stands still: the nodes of a set subscribe, the timers of the layers that serve
applications fire for some rounds, and each node publishes. If a publication goes wrong, the set is tried again with more
rounds, then with time running, and finally with the whole settling time. Only a failure at that stage is a suspicion.
An exception or a message storm is a suspicion whenever time runs, because no scenario can make time stand still.

The bench cannot fire the timers of a protocol's class. If the settled network has such a timer, time therefore always runs.
"""

from collections.abc import Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from engine.check.case import Case, Event
from engine.check.exhaustive import graphs
from engine.check.exhaustive.bench import INSTANT_S, WATCH_S, Bench, sets_own_timers, top_timers
from engine.check.exhaustive.job import Part, Scope
from engine.check.exhaustive.orders import X
from engine.check.exhaustive.referee import Breakdown, Referee, Setting, extended, request
from engine.check.networks import NAMES
from engine.core.declare import Role
from engine.core.promises import Promise

ALL_NUMBERINGS = 4  # nodes; there are 728 numbered graphs of 5 nodes, but only 21 shapes
SPREAD_S = 1000 * INSTANT_S


class Plan(NamedTuple):
    """One job of this search: a graph of n nodes, each of which is tried as the root."""

    n: int
    graph: graphs.Graph


class Wait(NamedTuple):
    """How long subscriptions may spread: a number of timer rounds while time is stopped, or else a number of seconds."""

    rounds: int = 0
    seconds: float = 0.0


def plan(setting: Setting, nodes: int, *, short: bool) -> list[Part]:
    """Return a job for each connected graph of up to `nodes` nodes. The short search has no such jobs."""
    return [
        Part(n, Promise.QUIET, Plan(n, graph))
        for n in range(2, 0 if short else nodes + 1)
        for graph in (graphs.numbered(n) if n <= ALL_NUMBERINGS else graphs.connected(n))
        if len(graph) == n - 1 or not setting.task.trees
    ]


def _root_parameter(setting: Setting) -> str:
    """Return the name of the parameter that chooses the root, or "" if there is none or the task fixes the root."""
    spec, params = setting.spec, setting.task.params
    root_param, leader_param = spec.name_of(Role.ROOT), spec.name_of(Role.LEADER)
    leader_rule = params.get(
        leader_param, next((p.default for p in spec.all_params() if p.name == leader_param), None)
    )
    # If the node with the smallest id leads, the root cannot be chosen either.
    return "" if params.get(root_param) or leader_rule == "smallest" else root_param


def describe(setting: Setting, parts: Sequence[Part]) -> Scope:
    """Return the report's description of what this search varies and holds fixed."""
    max_nodes, kind = max(part.nodes for part in parts), "tree" if setting.task.trees else "connected graph"
    has_root = bool(_root_parameter(setting))
    # Multiplying a list or a text by a Boolean keeps it or makes it empty.
    varied = ["every root"] * has_root + ["every set of subscribers and every publisher"] * setting.publishes
    numbering = f"Up to {min(max_nodes, ALL_NUMBERINGS)} nodes, every numbering of the nodes is tried."
    if max_nodes > ALL_NUMBERINGS:
        larger = "one numbering" if has_root else "one numbering for each choice of the first node"
        numbering += f" Larger graphs have {larger}, although rules may break ties by number."
    timing = (
        " There is one channel. Nodes subscribe in a settled network, and publish as soon as the "
        "subscriptions have spread, so the expiry of entries is not tested here. They publish in the order of their "
        "numbers, each in the state that the earlier publications have left. A publication is watched until it is "
    )
    nodes = setting.spec.nodes
    timing += nodes.wording.watched.format(seconds=WATCH_S) if nodes.may_postpone else "delivered."
    if setting.promised.subscribe_s is not None:
        timing += " The deadline subscribe_s is not tested here, but the random cases test it."
    if top_timers(setting) or sets_own_timers(setting):
        timing += (
            " The phases of periodic timers are not varied, so a delivery that is late or repeated only because of such "
            "a timer can go unnoticed."
        )
    return Scope(
        "All networks",
        f"2 to {max_nodes} nodes" if max_nodes > 2 else "2 nodes",
        f"Every {kind} of up to {max_nodes} nodes{', with ' * bool(varied)}{', '.join(varied)}. {numbering}",
        f"Messages keep their order, nothing fails, and there are no clients.{timing * setting.publishes}",
    )


def search(referee: Referee, job: Plan) -> Iterator[None]:
    """Test the graph with each node as the root. Without a root parameter, each node becomes node 0, the usual leader."""
    base_setting, root_param = referee.setting, _root_parameter(referee.setting)
    tried_graphs = set()
    # Up to `ALL_NUMBERINGS` nodes, each numbering is a job of its own, so no renumbering is needed here.
    for v in range(job.n if root_param or job.n > ALL_NUMBERINGS else 1):
        graph = (
            job.graph if root_param else graphs.renumbered(job.graph, [v, *range(v), *range(v + 1, job.n)])
        )
        if root_param:
            referee.setting = Setting(base_setting.spec.name, base_setting.task, {root_param: NAMES[v]})
        elif graph in tried_graphs:
            continue
        tried_graphs.add(graph)
        network = base_setting.network((NAMES[a], NAMES[b]) for a, b in graph)
        if base_setting.publishes:
            yield from _all_sets(referee, network)
        else:
            referee.result.cases += 1
            referee.result.states += 1
            yield from referee.examine(network)


def _all_sets(referee: Referee, network: Case) -> Iterator[None]:
    """Test every set of subscribers on one network, and let the referee confirm any failure."""
    setting, n = referee.setting, len(network.routers)
    try:
        trial = _Trial(setting, network)
    except Breakdown as error:
        yield from referee.confirm(network, error)
    for size in range(n + 1):
        for subscribers in combinations(range(n), size):
            try:
                trial.serve(subscribers)
            except Breakdown as error:
                # Reproduce the failure as a scenario: first with the standard test publications, and if these pass,
                # with the publications that failed on the bench. `referee` raises Stop to end the search.
                events = (request(trial.empty.now, "subscribe", NAMES[v], X[0]) for v in subscribers)
                case = extended(network, events)
                yield from referee.examine(setting.tested(case, X))  # its times are easier to read
                yield from referee.confirm(extended(case, trial.publications), error)
            referee.result.cases += n
            referee.result.states += 1
            yield


class _Trial:
    """Tests sets of subscribers on a settled bench. A wait that was too short for one set is not tried again.

    `publications` has the events of the latest test in which time was running. Raises Breakdown.
    """

    def __init__(self, setting: Setting, network: Case) -> None:
        """Settle the network without subscribers, save that state, and list the waits to try, shortest first."""
        self._setting, self._network = setting, network
        self._bench = bench = self._settled_bench()
        self.empty = bench.save()
        self.publications: list[Event] = []
        spec, settle_s = setting.spec, setting.promised.settle_s
        # While time is stopped, only the timers of the lowest layer that handles publications, and above, are fired.
        publish_layer = next(k for k, layer in enumerate(spec.layers) if spec.services["publish"] in layer.on)
        self._timers = range(
            sum(len(layer.every) for layer in spec.layers[:publish_layer]), len(bench.timer_names)
        )
        round_counts = (1, 2, 4, 8, 16) if self._timers else (0,)
        self._waits = [] if bench.has_own_timers() else [Wait(rounds) for rounds in round_counts]
        self._waits += [Wait(seconds=seconds) for seconds in (settle_s / 16, settle_s / 4, settle_s)]

    def _settled_bench(self) -> Bench:
        bench = Bench(self._setting, self._network, X, X)
        bench.settle(fully=False)
        return bench

    def serve(self, subscribers: Sequence[int]) -> None:
        """Check that every node's publication reaches exactly these subscribers; raise Breakdown if no wait suffices."""
        while True:
            try:
                if self._is_served(subscribers, self._waits[0]):
                    return
            except Breakdown:
                # A failure counts only if time was running. Otherwise, retry with only the waits in which time runs.
                if self._waits[0].seconds:
                    raise
                self._bench = self._settled_bench()  # the failure has interrupted the simulator
                self._waits = [wait for wait in self._waits if wait.seconds]
                continue
            if len(self._waits) == 1:
                raise Breakdown("a publication goes wrong after the settling time", self._bench.sim.now)
            del self._waits[0]

    def _is_served(self, subscribers: Sequence[int], wait: Wait) -> bool:
        """Subscribe these nodes, wait, and return whether a publication of each node reaches exactly the subscribers."""
        bench, sim = self._bench, self._bench.sim
        self.publications = []
        self._subscribe(subscribers, wait)
        for v in range(sim.n):
            if not wait.seconds and sim.now > self.empty.now + bench.setting.promised.deliver_s:
                # Time has passed for a rule's timer, but not for the other timers.
                self._subscribe(subscribers, wait)
            if wait.seconds:
                self.publications.append(request(sim.now, "publish", NAMES[v], X[0]))
            if not bench.serves(v, subscribers, subscribers, v + 1, patient=True):
                return False
        return True

    def _subscribe(self, subscribers: Sequence[int], wait: Wait) -> None:
        """Restore the network without subscriptions, subscribe these nodes, and let the subscriptions spread."""
        bench, sim = self._bench, self._bench.sim
        bench.restore(self.empty, timers=wait.seconds > 0)
        for v in subscribers:
            bench.subscribe(v, 0)
        bench.advance(sim.now + (wait.seconds or SPREAD_S))
        for _ in range(wait.rounds):
            for timer in self._timers:
                bench.call(timer, range(sim.n))
                bench.advance(sim.now + SPREAD_S)
