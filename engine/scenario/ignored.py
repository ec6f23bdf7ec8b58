"""Warns about the links, signals, values of nodes and settings that a scenario's radio does not use."""

from collections.abc import Callable, Iterator
from math import hypot, isclose

from engine.core.errors import ScenarioError
from engine.core.warning_kinds import Advice, RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.networks.explicit import Explicit
from engine.networks.geo_origin import EARTH_M
from engine.radios.lora import LoRa, described_settings
from engine.radios.own_mesh import NEW_SITE, OwnMesh, used_fields, uses_signals
from engine.radios.propagation import Propagation
from engine.scenario.overridden import Ignored, overridden
from engine.scenario.scenario import Scenario

HEIGHT = "antenna_height_m"
OTHER_RADIO = Advice("radio", "kind")
MOST_NAMED = 3


def ignored_warnings(scenario: Scenario) -> list[RunWarning]:
    """Return a warning for each kind of data that the radio leaves out."""
    radio, topology = scenario.radio, scenario.topology
    found = [*_heights(scenario)]
    if isinstance(topology, Explicit):
        found += [*_of_links(scenario, topology), *_of_nodes(scenario, topology)]
    if isinstance(radio, Propagation):
        found += overridden(scenario, radio)
    return [
        warning
        for subject, text, advice in found
        for warning in WarningKind.IGNORED_DATA.of(text, subject=subject, advice=advice)
    ]


def _heights(scenario: Scenario) -> Iterator[Ignored]:
    radio = scenario.radio
    if not scenario.sites().has(HEIGHT):
        return
    if uses_signals(radio, scenario.topology):
        yield Ignored(
            "heights",
            f"{titled(HEIGHT)} is ignored, because the links' signals include the heights. {NEW_SITE}",
        )
    elif not getattr(radio, "uses_heights", False):
        text = f"The radio {titled(radio.kind)} ignores {titled(HEIGHT)}. Only {titled('lora')} uses it"
        yield Ignored("heights", text, OTHER_RADIO)


def _of_nodes(scenario: Scenario, topology: Explicit) -> Iterator[Ignored]:
    radio = scenario.radio
    has_powers = isinstance(radio, Propagation)
    if not has_powers and (keys := [key for key in topology.radio_fields() if key not in (HEIGHT, "role")]):
        text = (
            f"The radio {titled(radio.kind)} has no powers, so it ignores {', '.join(map(titled, keys))}. "
            f"Choose {titled('lora')} or {titled('log-distance')}"
        )
        yield Ignored("powers", text, OTHER_RADIO)
    # On a globe, z is measured from the centre of the Earth. A share link has no `origin` that says so.
    is_projected = any(
        node.z and isclose(hypot(node.x or 0, node.y or 0, node.z), EARTH_M, abs_tol=1)
        for node in topology.nodes
    )
    if getattr(radio, "uses_heights", False) and not is_projected and any(node.z for node in topology.nodes):
        as_distance = (
            f"z only lengthens distances. For an antenna's height above the ground, use {titled(HEIGHT)}"
        )
        is_unused = uses_signals(radio, topology)
        yield Ignored("z", "z is ignored, because the links have signals" if is_unused else as_distance)


def links_without_signal(topology: Explicit) -> list[tuple[str, str]]:
    """Return the listed links that have a signal in neither direction."""
    signals = topology.signals()
    return [(a, b) for a, b in topology.links if (a, b) not in signals and (b, a) not in signals]


def _named(
    topology: Explicit,
    links: list[tuple[str, str]],
    note: Callable[[str, str], str] | None = None,
    between: str = "–",
) -> str:
    names = {node.id: node.name or node.id for node in topology.nodes}
    named = ", ".join(
        f"{names[a]}{between}{names[b]}" + (f" {note(a, b)}" if note else "") for a, b in links[:MOST_NAMED]
    )
    return named + (f" and {len(links) - MOST_NAMED:,} more" if links[MOST_NAMED:] else "")


def _of_links(scenario: Scenario, topology: Explicit) -> Iterator[Ignored]:
    radio, total = scenario.radio, len(topology.links)
    if not uses_signals(radio, topology):
        if radio.needs_metres and total:
            yield Ignored(
                "links",
                f"The radio {titled(radio.kind)} replaces the listed links ({total:,}) with links that follow "
                "from the positions. To keep the listed links, give them an snr or rssi",
            )
        return
    if unknown := links_without_signal(topology):
        key = used_fields(radio, topology)[0]
        yield Ignored(
            "links",
            f"The radio leaves out the links without {key}: {len(unknown):,} of {total:,} "
            f"({_named(topology, unknown)}). To keep them, give them a measured or estimated {key} in the file",
        )
    try:
        own = scenario.own_mesh()
    except ScenarioError:  # the run reports this error, and listing the warnings must not raise it
        return
    if own and own.too_weak:
        yield _of_weak_links(topology, own)


def _of_weak_links(topology: Explicit, own: OwnMesh) -> Ignored:
    """Name the measured links that the run lacks, each with the signal of its better direction, and the weak directions."""
    radio, ways, signals = own.radio, set(own.too_weak), topology.signals()
    weak = [(a, b) for a, b in topology.links if (a, b) in ways and (b, a) in ways]
    one_way = [(a, b) for a, b in own.too_weak if (b, a) not in ways]
    setting = f"noise of {radio.noise_dbm:g} dBm and a sensitivity of {radio.sensitivity_dbm:.1f} dBm"
    setting, field = (
        (described_settings(radio), "preset") if isinstance(radio, LoRa) else (setting, "sensitivity_dbm")
    )

    def at(a: str, b: str) -> str:
        measured = [signals[way] for way in ((a, b), (b, a)) if way in signals and way in ways]
        unit = "dB" if topology.snr else "dBm"
        return f"at {max(measured):g} {unit}".replace("-", "−") if measured else "(not measured)"

    sentences = []
    if weak[1:]:
        sentences.append(
            f"{len(weak):,} of {len(topology.links):,} measured links are too weak for {setting}, so the run leaves "
            f"them out: {_named(topology, weak, at)}"
        )
    elif weak:
        sentences.append(
            f"The link {_named(topology, weak)}, measured {at(*weak[0])}, is too weak for {setting}, so the run "
            "leaves it out"
        )
    if one_way:
        links = f"{len(one_way):,} links work" if one_way[1:] else "One link works"
        sentences.append(
            f"{links} in only one direction. Frames are too weak{'' if weak else f' for {setting}'} "
            f"from {_named(topology, one_way, at, ' to ')}"
        )
    they_work = (
        "these links work" if len(weak) + len(one_way) > 1 else "it works" if weak else "that direction works"
    )
    sentences.append(
        f"If {they_work} in the real network, check {titled(f'radio.{field}')} and the nodes' powers"
    )
    if isinstance(radio, LoRa):
        sentences.append("A slower preset receives weaker signals")
    return Ignored("weak-links", ". ".join(sentences), Advice("radio", field))
