"""Checks the promises of a built-in protocol, for the sample of `./test slow` and the full check of `./test long`."""

from dataclasses import dataclass, field, replace
from random import Random

from engine.check.case import Case
from engine.check.generate import generate
from engine.check.search import Checker
from engine.core.promises import Promise
from engine.registry import protocol
from engine.scenario.scenario import load_scenario

MISTAKES = ("rule", "update")  # parameters of PSVR that can select the errors of its paper
AS_IN_PAPERS = ("renewal", "zones", "repair")  # choices besides the default that do not stabilise
TOPOLOGIES = [
    {"kind": "zones", "Z": 2, "clients": 5},
    {"kind": "zones", "Z": 3, "clients": 6},
    {"kind": "gnp", "n": 8, "mean_degree": 5},
    {"kind": "line", "n": 6},
]


@dataclass(frozen=True)
class OnTopology(Case):
    """A case on a generated topology, because Hash's lattice of zones cannot be written as explicit nodes and links."""

    topology: dict = field(default_factory=dict)

    def network(self):
        return {"topology": self.topology}


def on(topology, seed):
    """Return a case without events on the network that this topology and seed generate."""
    document = {
        "version": 1,
        "seed": seed,
        "topology": topology,
        "protocol": {"name": "psvr"},
        "duration_s": 1,
    }
    network = load_scenario(document).network(drawn=False)
    ids, home = network.ids, network.home or range(network.n)
    routers = tuple(ids[v] for v in range(network.n) if home[v] == v)
    links = tuple((ids[a], ids[b]) for a, b in network.links if home[b] == b)
    return OnTopology(seed, routers, links, tuple(ids[v] for v in home[len(routers) :]), topology=topology)


def any_way(r, spec):
    """Return random values for the protocol's choices and switches, except those that repeat the errors of a paper."""
    params = [p for p in spec.all_params() if p.name not in spec.promised_with]
    given = {p.name: r.choice(p.choices)[0] for p in params if p.choices and p.name not in MISTAKES}
    return given | {p.name: r.randint(0, 1) for p in params if p.kind == "int" and p.hi == 1}


def check_defaults(name, numbers):
    """Assert that the protocol passes these cases with its default parameters, and that they test every promise."""
    checker = Checker(name)
    found = checker.search(numbers)
    assert found is None, checker.shrink(found).sentence()
    assert checker.passed.keys() == set(checker.promises)
    if checker.spec.services:
        assert all(checker.deliveries[p] > checker.passed[p] for p in checker.promises)


def check_choices(name, numbers):
    """Assert that the protocol passes these cases with random parameters. Choices that do not stabilise get no faults."""
    spec, owed = protocol(name), 0
    for number in numbers:
        r, is_quiet = Random(number), number % 3 == 0
        params = {key: x for key, x in any_way(r, spec).items() if is_quiet or key not in AS_IN_PAPERS}
        if params.get("renewal") == "never":  # without leases, a record that nobody unsubscribes stays
            params.pop("lazy_unsubscribe", None)
        checker = Checker(name, [Promise.QUIET] if is_quiet and spec.promised.made else (), params)
        case = generate(spec, checker.promises, 1, number, on(r.choice(TOPOLOGIES), number))
        if params.get("renewal") == "never":  # a subscription that is sent once needs the structure at once
            case = replace(
                case, events=tuple({**e, "t": e["t"] + spec.promised.settle_s} for e in case.events)
            )
        failure, deliveries = checker.examine(case)
        assert failure is None, (number, params)
        owed += deliveries
    assert owed > len(numbers) or not spec.services
