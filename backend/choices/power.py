"""Finds the transmit power at which a radio suits the distances of a network."""

from math import ceil, log10

from engine.documents.limits import MAX_LINKS
from engine.networks.network import Network, linked_within
from engine.radios import scalar
from engine.radios.propagation import Propagation

LOWEST_DBM, HIGHEST_DBM = -150, 50
GOOD = 0.99
"""The share of frames that a link must deliver in silence, since collisions and longer frames lose more."""
MARGIN_DB = 2
"""Without a margin, single marginal links hold the network together, and structures take minutes to settle."""
CANDIDATES = 1.6
"""Shadowing spoils some links of the network. Pairs up to this many ranges apart may replace them."""
CROWDED = 40
"""With more neighbours per node, hellos fill the channel and the map is a solid area."""
FAR = 1.5
"""A radio that reaches this many times as far as the links of the network may be too strong."""


def suitable_power(radio: Propagation, network: Network, seed: int) -> float:
    """Return a transmit power in dBm that suits the distances in this network.

    A power suits if good links connect all nodes that the network connects, without giving them too many neighbours.
    The radio's own power is kept if it suits; otherwise the result reaches about as far as the network's links.
    """
    if network.range_m is None or not network.links:
        return radio.tx_dbm
    connecting_dbm = _connecting_power(radio, network, network.range_m, seed)
    reach_m = radio.range_m()
    if connecting_dbm is None:
        return radio.tx_dbm
    if reach_m is None:
        return max(radio.tx_dbm, connecting_dbm)
    # Estimate the mean number of neighbours at the radio's range: it grows with the area covered.
    degree = min(network.n - 1, 2 * len(network.links) / network.n * (reach_m / network.range_m) ** 2)
    is_crowded = degree > CROWDED and reach_m > FAR * network.range_m
    if radio.tx_dbm >= connecting_dbm and not is_crowded:
        return radio.tx_dbm
    # The extra path loss at the network's range, compared with the radio's. `loss_db` takes squared distances.
    more_db = radio.loss_db(max(1.0, network.range_m) ** 2, scalar) - radio.loss_db(reach_m**2, scalar)
    return min(HIGHEST_DBM, max(connecting_dbm, round(radio.tx_dbm + float(more_db))) + MARGIN_DB)


def _connecting_power(radio: Propagation, network: Network, range_m: float, seed: int) -> int | None:
    """Return the least power in dBm at which good links keep each component connected, or None if no power does."""
    # Nearby nodes without a link are considered too, unless there would be too many such pairs.
    is_small = CANDIDATES**3 * len(network.links) < MAX_LINKS / 2
    pairs = network.links
    if is_small:
        pairs = linked_within(network.x, network.y, CANDIDATES * range_m, network.z, MAX_LINKS)
    pairs_by_power = sorted(
        zip(radio.mean_powers(seed, network.positions, pairs), pairs, strict=True), reverse=True
    )
    weakest_mw = _bottleneck(network, pairs_by_power)
    if weakest_mw <= 0.0:
        return None
    # Signals below -150 dBm are never received, so the search begins there.
    lowest_dbm = max(LOWEST_DBM, ceil(radio.tx_dbm + LOWEST_DBM - 10 * log10(weakest_mw)))
    for dbm in range(lowest_dbm, HIGHEST_DBM + 1):
        # Scale the weakest necessary signal from the radio's present power to `dbm`, and test its delivery ratio.
        if radio.quality(weakest_mw * 10 ** ((dbm - radio.tx_dbm) / 10)) >= GOOD:
            return dbm
    return None


def _bottleneck(network: Network, heard: list[tuple[float, tuple[int, int]]]) -> float:
    """Return the weakest signal in mW that is needed to keep each component of the network connected.

    `heard` lists (received power, node pair), strongest first. The result is the weakest edge of a maximum spanning
    forest (Kruskal's algorithm).
    """
    component_of = {v: k for k, nodes in enumerate(network.components()) for v in nodes}
    parent, weakest_mw = list(range(network.n)), 0.0

    def top(v: int) -> int:
        """Return the representative of the node's set in the union-find structure."""
        while parent[v] != v:
            parent[v] = parent[parent[v]]
            v = parent[v]
        return v

    for mw, (a, b) in heard:
        if component_of[a] == component_of[b] and top(a) != top(b):
            parent[top(a)], weakest_mw = top(b), mw
    return weakest_mw
