"""Counts the messages of many publishers in a legitimate network with a random root and random subscribers.

Networks and draws follow from the seed. Arguments and results are plain data, so Spark can call these functions too.
"""

from collections.abc import Sequence

from engine.core.rng import Stream
from engine.kernels.studies import Columns, messages
from engine.networks.random_networks import Geometric


def geometric_routes(n: int, mean_degree: float, seed: int, subscribers: int, ways: Sequence[str]) -> Columns:
    """Build a random geometric network from the seed, and return the message counts that `routes` computes for it."""
    network = Geometric(kind="geometric", n=n, mean_degree=mean_degree).build(seed)
    return routes(n, network.links, seed, subscribers, ways)


def routes(
    n: int, links: Sequence[tuple[int, int]], seed: int, subscribers: int, ways: Sequence[str]
) -> Columns:
    """Return the message count of one publication from each non-subscriber, for each delivery method in `ways`.

    If all nodes subscribe, every node publishes.

    Raises: AssertionError for duplicates or missed subscribers, which a legitimate network never has.
    """
    stream = Stream(seed, "routes")
    root = stream.below(n)
    # Shuffle the nodes. The first nodes of this order subscribe.
    order = sorted(range(n), key=lambda v: stream.word())
    publishers = order[subscribers:] or order
    columns = messages(n, links, root, order[:subscribers], publishers, ways)
    if any(columns["duplicates"]) or any(columns["missed"]):
        raise AssertionError(f"{len(links)} links, seed {seed}: duplicates or misses on a legitimate network")
    return {way: columns[way] for way in ways}
