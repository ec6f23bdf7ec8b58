"""Computes a run's results without simulating it: kernels compute each publication's routes in the legitimate network.

On an ideal radio without loss and faults, the messages of publications follow from the network, the tree root and the
subscriptions once all layers are legitimate (`engine.kernels`). `ringcast bench kernels --prove` compares both.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from engine.commands.publish import Publish
from engine.commands.subscribe import Subscribe
from engine.core.declare import Role
from engine.core.errors import ScenarioError
from engine.networks.network import central_node
from engine.networks.steiner import packed, steiner_tree
from engine.registry import parameters, protocol
from engine.run.measure.optimum import METRICS_OF_OPTIMA
from engine.run.measure.warning_list import as_columns
from engine.run.setup.checks import with_timers
from engine.run.setup.settled import settled
from engine.scenario.automatic.parameters import automatic_parameters
from engine.scenario.automatic.record import automatic_values
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario, Settled
from engine.scenario.schedule import Schedule, check_events
from engine.scenario.warnings import of_document
from engine.sweeps.metrics import CAVEATS

WAYS = {
    "psvr": "psvr_all_links",
    "ringps": "ringps",
    "source-trees": "tree_of_publisher",
    "single-tree": "tree_of_root",
}
"""The name of each protocol's routing scheme in `engine.kernels.studies`. The parameter `shortcuts` restricts it."""
SUPPORTED_ROLES = (Role.ROOT, Role.SHORTCUTS, Role.CHANNELS)
"""Parameters with these roles may differ from their defaults, and so may periods and leases, which do not matter here."""


def check_routes(scenario: Scenario) -> None:
    """Raise ScenarioError unless the scenario's results can be computed from its routes, without simulating it.

    That needs a supported protocol, an ideal radio without loss, links that do not change, and only subscriptions to
    channels followed by publications.
    """
    _check_protocol(scenario)
    _check_links(scenario)
    _check_traffic(scenario)


def _check_protocol(scenario: Scenario) -> None:
    name = scenario.protocol.name
    if name not in WAYS:
        raise _unsupported("protocol.name", name, "one of " + ", ".join(WAYS))
    spec = protocol(name)
    # Periods and leases (in seconds) do not affect the routes. Unsupported parameters must keep their defaults.
    changeable = {p.name for p in spec.all_params() if p.unit == "s" or p.role in SUPPORTED_ROLES}
    defaults = {p.name: p.default for p in spec.all_params()}
    for key, value in scenario.protocol.params.items():
        if key not in changeable and value != defaults.get(key):
            raise _unsupported(f"protocol.params.{key}", value, f"{defaults.get(key)}, the default")


def _check_links(scenario: Scenario) -> None:
    radio = scenario.radio
    if radio.constant_delay_s is None or radio.needs_quality:
        raise _unsupported("radio", radio.kind, "an ideal radio of order fifo")
    if getattr(scenario.topology, "trace", None) is not None:
        raise _unsupported("topology.trace", "links that change", "a network without a trace")
    if radio.loss:
        raise _unsupported("radio.loss", radio.loss, "0")


def _check_traffic(scenario: Scenario) -> None:
    for k, event in enumerate(scenario.events):
        if not isinstance(event, Subscribe | Publish):
            raise _unsupported(f"events[{k}].do", event.do, "subscribe and publish")
    last_subscription_s = max((e.t for e in scenario.events if isinstance(e, Subscribe)), default=0.0)
    first_publication_s = min(
        (e.t for e in scenario.events if isinstance(e, Publish)), default=last_subscription_s
    )
    if first_publication_s < last_subscription_s:
        raise _unsupported(
            "events",
            f"a publication at {first_publication_s:g} s",
            f"publications after {last_subscription_s:g} s",
        )
    if scenario.workload is not None and scenario.workload.content is not None:
        raise _unsupported("workload.content", "attributes", "channels")
    if scenario.workload is not None and scenario.workload.churn_per_s:
        raise _unsupported("workload.churn_per_s", scenario.workload.churn_per_s, "0")


def _unsupported(path: str, value: object, allowed: str) -> ScenarioError:
    """Return the error for a scenario field that the static kernels do not support."""
    problem = "static kernels (method routes) assume legitimate networks without faults"
    return ScenarioError(path, value, f"{allowed}; or method compiled", problem)


def play_routes(scenario: Scenario, metrics: Collection[str] = ()) -> dict[str, Any]:
    """Compute a scenario's deliveries and transmissions directly from the routes of a converged network, without a run.

    Return a subset of the columns of `engine.run.batch.run_batch`. Only PSVR has `hops`, and optima are computed only
    if `metrics` names them. Raises: ScenarioError
    """
    from engine.kernels.studies import messages  # imports numba, which takes half a second

    check_routes(scenario)
    scenario, network = settled(scenario)
    check_events(scenario, network)
    spec = protocol(scenario.protocol.name)
    params = parameters(spec, with_timers(scenario, spec), network.ids)
    root = params.get(spec.name_of(Role.ROOT))
    root_index = network.index_by_id[root] if root else central_node(network)
    scheme, shortcuts = WAYS[spec.name], params.get(spec.name_of(Role.SHORTCUTS), "all-links")
    totals: dict[str, int] = defaultdict(int)
    channels = _by_channel(scenario, network).values()
    for subscribers, publishers in channels:
        if not publishers:
            continue
        totals["publications"] += len(publishers)
        if not subscribers:
            continue
        # The kernel returns a list of counts for each column. The transmissions are under the name of the scheme.
        columns = messages(
            network.n,
            network.links,
            root_index,
            sorted(subscribers),
            publishers,
            [scheme],
            shortcuts=shortcuts,
        )
        # Each publication should reach all subscribers except its own publisher.
        totals["expected"] += sum(len(subscribers - {v}) for v in publishers)
        totals["missed"] += sum(columns["missed"])
        totals["transmissions"] += sum(columns[scheme])
        totals["duplicates"] += sum(columns["duplicates"])
        totals["hops"] += sum(columns.get(f"hops_{scheme.removeprefix('psvr_')}", ()))
    is_psvr, delivered = spec.name == "psvr", totals["expected"] - totals["missed"]
    return {
        "publications": totals["publications"],
        **dict.fromkeys(CAVEATS, 0),  # the network is connected, and the kernels know neither time nor tables
        "expected": totals["expected"],
        "delivered": delivered,
        "missed": totals["missed"],
        "subscribed": totals["expected"],
        "received": delivered,
        "received_in_time": delivered,
        "received_backlog": 0,
        "duplicates": totals["duplicates"],
        "transmissions": totals["transmissions"],
        "hops": totals["hops"] if is_psvr else None,
        **({} if METRICS_OF_OPTIMA.isdisjoint(metrics) else _optima(packed(network.links), channels)),
        "automatic": automatic_values(
            scenario, automatic_parameters(scenario, spec, LinkSurvey(network, scenario.radio), network)
        ),
        **as_columns(of_document(scenario, spec), spec),  # all other warnings concern a simulation
    }


def _optima(graph: bytes, channels: Iterable[tuple[set[int], list[int]]]) -> dict[str, int]:
    """Return the metrics `optimum` and `approximate_optima` for the subscribers and the publishers of each channel."""
    totals = {"optimum": 0, "approximate_optima": 0}
    for subscribers, publishers in channels:
        for publisher, count in Counter(publishers).items():
            optimum = steiner_tree(graph, [publisher, *subscribers])
            assert optimum is not None  # only the standalone HTML file lacks NetworkX
            totals["optimum"] += count * optimum.size
            totals["approximate_optima"] += count * (not optimum.is_exact)
    return totals


def _by_channel(scenario: Settled, network: Any) -> Mapping[str, tuple[set[int], list[int]]]:
    """Return, for each channel, its subscribers and the publisher of each publication after the warm-up, as indices."""
    channels: dict[str, tuple[set[int], list[int]]] = defaultdict(lambda: (set(), []))
    schedule = Schedule(scenario, network)
    # Go through the run's events in the order of time; `due` is the time of the next event.
    while schedule.due is not None and schedule.due <= scenario.duration_s:
        _, event = schedule.pop()
        if isinstance(event, Subscribe):
            channels[event.topic][0].add(network.index_by_id[event.node])
        elif isinstance(event, Publish) and event.t >= scenario.warmup_s:
            channels[event.topic][1].append(network.index_by_id[event.node])
    return channels
