"""Warns of partitions and long start-ups that follow from the chosen radio and protocol."""

from engine.core.declare import Role
from engine.core.warning_kinds import Advice, RunWarning, WarningKind
from engine.layers.neighbourhood import Hood
from engine.networks.cuts import must_cut
from engine.networks.network import Network
from engine.radios.lora import LoRa
from engine.run.setup.setup import Setup
from engine.run.warnings.link_limit import likely_parts
from engine.run.warnings.radio_fit import counted_partitions, is_clique
from engine.run.warnings.weak_links import longer_wait, usable, waiting_s
from engine.scenario.link_survey import radio_partitions

NOTICEABLE_S = 10.0


def of_partitions(made: Setup, own: Network) -> list[RunWarning]:
    """Return warnings if unusable links or the protocol's limit of neighbours partition the network.

    `made` is the set-up of the run. `own` is the network with the links of its topology, before the radio replaces them.
    """
    network = usable(made)
    messages, partition_sizes = [], _sizes(network.components(), own.n)
    if len(partition_sizes) > len(own.components()):
        kind = WarningKind.RADIO_RANGE if is_out_of_range(made) else WarningKind.UNREACHABLE_NODES
        text = f"{_why_unusable(made, network)} {_falls_apart(partition_sizes, 'about ')}"
        messages += kind.of(text, advice=Advice("radio"))
    # Some protocols limit the neighbours of a node, and the links that they drop can split the network.
    limit_name = made.protocol.name_of(Role.MOST_NEIGHBOURS)
    peers, max_neighbours = network.adjacency, made.params.get(limit_name, network.n)
    if max(map(len, peers)) > max_neighbours and must_cut(peers, max_neighbours):
        partition_sentence = _falls_apart(_sizes(likely_parts(peers, max_neighbours), network.n), "about ")
        messages += WarningKind.NEIGHBOUR_LIMIT.of(
            f"Each node may use at most {max_neighbours:,} of its links. {partition_sentence}",
            params=[limit_name],
        )
    return messages


def of_range(own: Network) -> list[RunWarning]:
    """Return a warning if the range that the user has chosen does not connect the nodes."""
    sizes = _sizes(own.components(), own.n)
    if own.range_m is None or len(sizes) == 1:
        return []
    return WarningKind.RADIO_RANGE.of(
        f"A range of {own.range_m:.3g} m is too short. {_falls_apart(sizes)}", advice=Advice("network")
    )


def waiting_note(made: Setup) -> list[str]:
    """Return a note on how long nodes measure even perfect links before they use them, as a list of at most one text.

    That time is given only if it is noticeable and the protocol has the neighbourhood layer, whose state is `Hood`.
    The sentence from `longer_wait`, if there is one, is included in any case.
    """
    seconds = waiting_s(made)
    longer = longer_wait(made)
    if seconds < NOTICEABLE_S or all(layer.state is not Hood for layer in made.protocol.layers):
        return [longer.strip()] if longer else []
    return [f"Nodes measure their links for about {seconds:,} s before they use them.{longer}"]


def is_out_of_range(made: Setup) -> bool:
    """Return whether the range of a radio that keeps its realistic power is too short to connect the nodes."""
    has_range = made.scenario.radio.has_long_range and made.scenario.own_mesh() is None
    return has_range and len(radio_partitions(made.first_network)) > 1


def single_hop_note(made: Setup) -> list[str]:
    """Return a note if the network is so small for a radio with a long range that no node needs a relay."""
    if not made.scenario.radio.has_long_range or not is_clique(made.first_network):
        return []
    return [
        "With this radio, every node hears every other node. For several hops, generate a network, "
        "or open a file with positions that are kilometres apart."
    ]


def measurement_note(made: Setup) -> list[str]:
    """Return a note on how the links' signals were measured, which the run may have assumed."""
    own = made.scenario.own_mesh()
    if own is None or not own.is_measured:
        return []
    radio, hertz = own.radio, None
    if isinstance(radio, LoRa) and getattr(made.scenario.topology, "snr", None):
        hertz = radio.measured_bandwidth_hz or radio.modulation.bandwidth_hz
    power = "each node’s power in the file"
    if (tx_dbm := own.measured_dbm) is not None:
        power = f"{tx_dbm:g} dBm".replace("-", "−")
        power += " (or a node’s power in the file)" if own.has_unequal_powers else ""
    band = f" in a band of {hertz / 1000:g} kHz" if hertz else ""
    return [f"The signals count as measured with {power}{band}. The radio’s settings can change that."]


def _why_unusable(made: Setup, network: Network) -> str:
    """Return a sentence on why links are not used. `network` has only the usable links."""
    if is_out_of_range(made):
        return f"This radio reaches only about {made.scenario.radio.range_m() or 0:,.0f} m."
    if not made.scenario.radio.needs_quality and not network.has_lossy_trace:
        return "Too few links are good enough with these settings."
    total = len(made.first_network.links)
    return (
        f"As measured, about {total - len(network.links):,} of {total:,} links lose so many messages "
        f"that {made.protocol.title} does not use them."
    )


def _sizes(components: list[list[int]], nodes: int) -> list[int]:
    """How many of the first `nodes` nodes each component has, the largest first. Later nodes are clients."""
    counts = (sum(v < nodes for v in component) for component in components)
    return sorted(filter(None, counts), reverse=True)


def _falls_apart(sizes: list[int], about: str = "") -> str:
    """Return a sentence that gives the number of partitions and the size of the largest."""
    return f"The network falls into {about}{counted_partitions(sizes)}."
