"""Compares the static kernels with the event engine, message by message and hop by hop, on random networks of all kinds."""

from collections.abc import Callable, Sequence
from typing import Any

from engine.core.declare import Role
from engine.core.rng import Stream
from engine.kernels.studies import messages
from engine.registry import protocol
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

PUBLICATIONS = 10
ROUTES_S = 5.0  # a publication makes at most 2n hops of 10 ms
MAX_S = 2000.0  # virtual; a line of 60 nodes needs some 130 to become legitimate
KINDS: tuple[Callable[[int, float], dict[str, Any]], ...] = (
    lambda n, degree: {"kind": "gnp", "n": n, "mean_degree": min(n - 1, degree)},
    lambda n, degree: {"kind": "geometric", "n": n, "mean_degree": min(n - 1, degree + 3)},
    lambda n, degree: {"kind": "grid", "n": n},
    lambda n, degree: {"kind": "line", "n": n},
    lambda n, degree: {"kind": "star", "n": n},
)
PLAYED: dict[str, tuple[str, dict[str, str]]] = {
    "psvr_all_links": ("psvr", {"shortcuts": "all-links"}),
    "psvr_non_tree": ("psvr", {"shortcuts": "non-tree"}),
    "ringps": ("ringps", {}),
    "tree_of_publisher": ("source-trees", {}),
    "tree_of_root": ("single-tree", {}),
}
"""For each routing scheme, the protocol and parameters with which the event engine simulates it."""


class Case:
    """A random case for a seed: 2 to 60 nodes, a random root, 1 to n subscribers, and 10 publications by random nodes."""

    def __init__(self, seed: int) -> None:
        stream = Stream(seed, "proof")
        n = 2 + stream.below(59)
        # Choose a kind of network, and a mean degree between 4.5 and 12.5.
        self.topology = KINDS[stream.below(len(KINDS))](n, 4.5 + 8 * stream.uniform())
        self.seed, self.root = seed, stream.below(n)
        shuffled_nodes = sorted(range(n), key=lambda v: stream.word())
        # Half of the cases are limited to five subscribers.
        self.subscribers = shuffled_nodes[: 1 + stream.below(n if stream.below(2) else min(n, 5))]
        self.publishers = [stream.below(n) for _ in range(PUBLICATIONS)]

    def run(self, way: str) -> Run:
        """Simulate the routing scheme `way` until all layers are legitimate, then publish, and return the run.

        Raises RuntimeError if the layers never become legitimate.
        """
        name, params = PLAYED[way]
        if root_parameter := protocol(name).name_of(Role.ROOT):
            params = {**params, root_parameter: str(self.root)}
        subscriptions = [
            {"t": 0.0, "do": "subscribe", "node": str(v), "channel": "c"} for v in self.subscribers
        ]
        document = {
            "version": 1,
            "seed": self.seed,
            "topology": self.topology,
            "protocol": {"name": name, "params": params},
            "events": subscriptions,
            "duration_s": MAX_S,
        }
        run = Run(load_scenario(document), trace="none", engine="compiled", drawn=False)
        # `run.since` has None for each layer whose variables are not yet all correct.
        while None in run.since:
            if run.now > MAX_S:
                raise RuntimeError(f"case {self.seed} is not legitimate after {MAX_S:g} s: {run.samples[-1]}")
            run.advance(run.now + 10.0)
        for v in self.publishers:
            run.command({"do": "publish", "node": str(v), "channel": "c"})
        run.advance(run.now + ROUTES_S)
        return run


def compare(way: str, seeds: Sequence[int], on_progress: Callable[[str], None] = lambda text: None) -> int:
    """Compare the kernel with the event engine for the routing scheme `way`, and return the number of publications.

    Raises RuntimeError at the first publication that differs in its messages, in missed subscribers, or, with PSVR, in
    duplicates or in the hops to its receivers.
    """
    hops_column = f"hops_{way.removeprefix('psvr_')}"
    compared = 0
    for done, seed in enumerate(seeds):
        on_progress(f"{way}: {done:,} of {len(seeds):,} networks")
        case = Case(seed)
        run = case.run(way)
        n, links = len(run.network.ids), run.network.links
        columns = messages(n, links, case.root, case.subscribers, case.publishers, [way])
        simulated = {
            way: [p.messages for p in run.publications],
            "missed": [len(p.missing()) for p in run.publications],
            "duplicates": [p.duplicates for p in run.publications],
            hops_column: [sum(h or 0 for _, h in p.delivered.values()) for p in run.publications],
        }
        # Only the metrics that the kernel reports for this routing scheme are compared.
        from_kernel = {name: columns[name] for name in simulated if name in columns}
        if from_kernel != {name: simulated[name] for name in from_kernel}:
            raise RuntimeError(
                f"{way}, case {seed}: the event engine has {simulated}, the kernel {from_kernel}"
            )
        compared += len(case.publishers)
    return compared
