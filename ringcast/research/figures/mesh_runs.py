"""Simulates the same subscriptions and publications with several protocols for mesh networks."""

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from itertools import accumulate
from typing import Any, NamedTuple, TypeAlias

from engine.core.rng import Stream
from engine.registry import protocol
from ringcast.research.figures.parallel import play_runs
from ringcast.research.figures.radio_runs import THREADS

Columns: TypeAlias = Mapping[str, Sequence[Any]]
GAP_S = 3.0
"""Between subscriptions and publications, and until the end: messages cross a lattice of 60 × 60 in less."""
ATTRIBUTES = ("channel", "place", "kind", "owner")


class System(NamedTuple):
    """A protocol, and how many seconds it takes to set itself up. Subscriptions are made once, as in the papers."""

    protocol: str
    settled_s: float
    params: Mapping[str, Any] = {"renewal": "never"}


HASH, SB = System("hash", 5.0), System("sb", 5.0)
SPINE = System("spine", 30.0, {"renewal": "never", "search_s": 5.0})
FEW = 3
"""Runs of all systems but Hash, whose subscriptions cost the same in every run. They take longer, too."""


class Case(NamedTuple):
    """A network, and what happens on it; at time 0 the system is ready."""

    topology: Mapping[str, Any]
    events: Sequence[Mapping[str, Any]]


def lattice(side: int, **more: Any) -> dict[str, Any]:
    """Return a topology of equal zones with one router each, as in the Hash paper."""
    return {"kind": "zones", "Z": side, **more}


def topics(
    side: int,
    seed: int,
    subscriptions: int,
    publications: int,
    *,
    attributes: int = 1,
    matches: int = 1,
    skewed: bool = False,
) -> Case:
    """Return a test case in which random routers of a `side` × `side` lattice subscribe and publish.

    Each topic has `attributes` attributes, and each publication matches `matches` subscriptions.

    `skewed`: the k-th topic is chosen in proportion to 1/k instead.
    """
    draw = Stream(seed, "requests")
    topic_count = max(1, subscriptions // matches)
    # These cumulative weights let a binary search draw a topic in proportion to 1/k.
    popularity = list(accumulate(1 / (k + 1) for k in range(topic_count)))

    def request(t: float, do: str, k: int) -> dict[str, Any]:
        """Return the k-th `subscribe` or `publish` command at time `t`, on a random router."""
        topic = bisect_left(popularity, draw.uniform() * popularity[-1]) if skewed else k % topic_count
        content = dict.fromkeys(ATTRIBUTES[:attributes], f"{seed}.{topic}")
        return {"t": t, "do": do, "node": f"r{draw.below(side)}-{draw.below(side)}", "content": content}

    # Publications first: the run then compares each new filter only with the events under its key.
    events = [
        *(request(GAP_S, "publish", k) for k in range(publications)),
        *(request(0.0, "subscribe", k) for k in range(subscriptions)),
    ]
    return Case(lattice(side), events)


def play(system: System, cases: Sequence[Case]) -> Columns:
    """Simulate each case with the protocol `system`, with seeds 0, 1, …, and return the result columns of `run_batch`.

    Raises: AssertionError if a run failed, or if a publication did not arrive everywhere exactly once.
    """
    last_event_s = max(event["t"] for case in cases for event in case.events)
    document = {
        "version": 1,
        "radio": {"kind": "ideal"},
        "protocol": {"name": system.protocol, "params": system.params},
        "protocol_defaults": "declared",
        "duration_s": system.settled_s + last_event_s + GAP_S,
    }
    # A case's times count from the moment at which the protocol has set itself up.
    fields = [
        {
            "seed": seed,
            "topology": case.topology,
            "events": [{**event, "t": system.settled_s + event["t"]} for event in case.events],
        }
        for seed, case in enumerate(cases)
    ]
    columns = play_runs(document, fields, THREADS, judged=False)
    for seed, error in enumerate(columns["error"]):
        tally = [
            columns[name][seed] for name in ("expected", "delivered", "duplicates", "kept", "unfinished")
        ]
        # All expected deliveries must have happened, with no duplicates and nothing still stored or in transit.
        if error is not None or tally != [tally[0], tally[0], 0, 0, 0]:
            template = (
                "of {} deliveries {} came, and {} twice; {} are kept, and {} publications are unfinished"
            )
            problem = error or template.format(*tally)
            raise AssertionError(f"{system.protocol}, {dict(cases[seed].topology)}, seed {seed}: {problem}")
    return columns


def messages(system: System, columns: Columns, shape: str, part: str = "underlay") -> list[int]:
    """Return each run's count of messages of the `shape` "subscription" or "publication", without Hash's COPY messages.

    `part` is "underlay" to count hops between routers, or "overlay" to count messages between peers.
    """
    names = [m.name for m in protocol(system.protocol).messages if m.shape == shape and m.name != "COPY"]
    return add(*(columns[f"travel.{name}.{part}"] for name in names))


def add(*columns: Sequence[float]) -> list[Any]:
    """The sum of these columns, run by run."""
    return [sum(row) for row in zip(*columns, strict=True)]


def play_systems(systems: Mapping[str, System], cases: Sequence[Case]) -> dict[tuple[str, str], Any]:
    """Simulate the cases with each protocol, and return its message counts, in total and by purpose.

    Series `hash-copies` counts the copies that Hash makes for a broker's neighbours too. Whether the paper does is open.
    """
    samples: dict[tuple[str, str], Any] = {}
    for name, system in systems.items():
        # All protocols but Hash run only the first `FEW` cases, because they take longer and vary less.
        columns = play(system, cases if system is HASH else cases[:FEW])
        samples[name, "subscribing"] = messages(system, columns, "subscription")
        samples[name, "publishing"] = messages(system, columns, "publication")
        samples[name, "messages"] = add(samples[name, "subscribing"], samples[name, "publishing"])
        if system is HASH:
            with_copies = name.replace("hash", "hash-copies")
            samples[with_copies, "messages"] = add(samples[name, "messages"], columns["travel.COPY.underlay"])
    return samples
