"""Warns if a network does not suit a radio with a long range."""

from collections.abc import Iterable

from engine.core.warning_kinds import NO_FORM, Advice, RunWarning, WarningKind
from engine.core.warning_text import either, titled
from engine.networks.explicit import Explicit
from engine.networks.network import Network
from engine.networks.random_networks import Geometric
from engine.networks.source import Source
from engine.radios.own_mesh import OwnMesh
from engine.scenario.automatic_area import area
from engine.scenario.ignored import links_without_signal
from engine.scenario.link_survey import LinkSurvey, radio_partitions, without_radio
from engine.scenario.scenario import Scenario

CLIQUE_NODES = 10
"""A smaller network in which all nodes hear each other is probably meant to be so."""


def fit_warnings(scenario: Scenario, survey: LinkSurvey) -> list[RunWarning]:
    """Return the warnings for a radio with a long range."""
    radio, found = scenario.radio, []
    if not radio.has_long_range or scenario.mobility.moves:
        return []
    if (own := scenario.own_mesh()) is not None:
        return _of_own_mesh(scenario, survey, own)
    reach, parts = f"This radio reaches about {radio.range_m() or 0:,.0f} m", survey.partitions()
    size = _written_size(scenario.topology)
    if len(parts) > 1:
        field, power = "tx_dbm", titled("radio.tx_dbm")
        remedy = f"Raise {power}, or lower {titled('radio.exponent')} if the antennas are raised"
        if isinstance(scenario.topology, Explicit):
            field = "antenna_height_m"
            remedy = f"Set {titled(field)} (1 m by default){either(' in radio.nodes', '')}, or raise {power}"
        if size:
            remedy = (
                f"Leave out {size}, so that the network fits the radio; a sweep over the radio's settings keeps one size, "
                f"so write a smaller value there. Or {remedy[0].lower()}{remedy[1:]}"
            )
        found += WarningKind.RADIO_RANGE.of(
            f"{reach}, so the network starts with {counted_partitions(map(len, parts))}. {remedy}",
            advice=Advice("network") if size else Advice("radio", field),
        )
    # A network of automatic size is as dense as its author asked for, and a file's network is as it is.
    topology = scenario.topology
    is_sized = bool(area(topology, radio, scenario.seed, scenario.mobility)) or isinstance(topology, Explicit)
    if is_clique(survey.network) and len(parts[0]) >= CLIQUE_NODES and not is_sized:
        remedy = f"leave out {size}" if size else "choose a wider network"
        found += WarningKind.RADIO_RANGE.of(
            f"{reach}, so all nodes hear each other. For routes of several hops, {remedy}",
            advice=Advice("network"),
        )
    return found


def _written_size(topology: Source) -> str:
    """Return the title of the written field that keeps the network from being sized for the radio, or ""."""
    name = "side_m" if isinstance(topology, Geometric) and topology.mean_degree is not None else "link_m"
    return titled(f"topology.{name}") if name in topology.model_fields_set else ""


def _of_own_mesh(scenario: Scenario, survey: LinkSurvey, own: OwnMesh) -> list[RunWarning]:
    """Return the warning about partitions, if any, for a network in which the radio has no single range."""
    # As in the report, only links that work in both directions join partitions.
    if len(parts := survey.partitions()) == 1:
        return []
    is_bridged = len(radio_partitions(survey.network)) < len(parts)
    bridged = " One-way links lead between some partitions." * is_bridged
    raising = either(
        ", or raise antenna_height_m, tx_dbm or gain_dbi in radio.nodes", _raising_in_web_ui(scenario, own)
    )
    remedy, advice = f"Try a slower {titled('radio.preset')}{raising}", Advice("radio", "preset")
    if own.is_measured and isinstance(topology := scenario.topology, Explicit):
        remedy, advice = _measured_causes(survey, own.too_weak, links_without_signal(topology))
    return WarningKind.RADIO_RANGE.of(
        f"The network starts with {counted_partitions(map(len, parts))}.{bridged} {remedy}",
        advice=advice,
    )


def _measured_causes(
    survey: LinkSurvey, weak: list[tuple[str, str]], unknown: list[tuple[str, str]]
) -> tuple[str, Advice]:
    """Say which measured links would join the partitions. The warning about weak links has the advice on the radio."""

    def partitions_with(links: list[tuple[str, str]]) -> int:
        index = survey.network.index_by_id
        return len(survey.partitions(added=((index[a], index[b]) for a, b in links)))

    if partitions_with(unknown) == 1:
        text = (
            "The links without a signal would join the partitions, so give these links a signal in the file"
        )
        return text, Advice("network")
    if (with_weak := partitions_with(weak)) == 1:
        return "The links that are too weak would join the partitions", NO_FORM
    with_all = partitions_with(weak + unknown)
    causes = {
        "The links that are too weak would join some partitions": with_weak < partitions_with([]),
        "The links without a signal would join some partitions, but only if the file gives them a signal": (
            with_all < with_weak
        ),
        "Between some partitions, the file lists no link, so no setting of the radio can join them": with_all
        > 1,
    }
    return ". ".join(text for text, holds in causes.items() if holds), Advice("network")


def _raising_in_web_ui(scenario: Scenario, own: OwnMesh) -> str:
    """Return the advice on the values that the form has for all nodes. A node's own value would replace them."""
    fields = [] if own.has_unequal_powers else ["tx_dbm"]
    if isinstance(topology := scenario.topology, Explicit):
        fields += [] if "antenna_height_m" in topology.radio_fields() else ["antenna_height_m"]
    return f", or raise {' or '.join(map(titled, fields))}" if fields else ""


def is_clique(network: Network) -> bool:
    """Return whether all nodes hear each other, although there are enough nodes for a route of several hops."""
    n = network.n - len(without_radio(network))
    return n > 2 and 2 * len(network.links) == n * (n - 1)


def counted_partitions(sizes: Iterable[int]) -> str:
    """Return the number of partitions with these sizes, and the size of the largest, in words."""
    counts = list(sizes)
    return f"{len(counts):,} partitions; the largest has {max(counts):,} of {sum(counts):,} nodes"
