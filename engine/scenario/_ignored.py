"""Warns about the links, signals and values of nodes that a scenario's radio does not use."""

from collections.abc import Iterator

from engine.core._warning_kinds import NO_FORM, Advice, RunWarning, WarningKind
from engine.networks.explicit import SIGNALS, Explicit
from engine.radios._own_mesh import NEW_SITE, used_fields
from engine.radios._sites import Sites
from engine.scenario.scenario import Scenario

HEIGHT = "antenna_height_m"
OTHER_RADIO = Advice("radio", "kind")


def ignored_warnings(scenario: Scenario) -> list[RunWarning]:
    """Return a warning for each kind of data that the radio leaves out."""
    return [
        warning
        for subject, text, advice in _ignored(scenario)
        for warning in WarningKind.IGNORED_DATA.of(text, subject=subject, advice=advice)
    ]


def _ignored(scenario: Scenario) -> Iterator[tuple[str, str, Advice]]:
    """Yield the subject, the text and the advice of each warning."""
    radio, topology = scenario.radio, scenario.topology
    used = used_fields(radio, topology)
    has_signals = any(key in used for key in SIGNALS)
    if HEIGHT not in used and Sites(radio, topology).has(HEIGHT):
        beside_signals = f"{HEIGHT} is ignored, because the links' signals include the heights. {NEW_SITE}"
        yield (
            "heights",
            beside_signals if has_signals else f"The radio {radio.kind} ignores {HEIGHT}. Only lora uses it",
            NO_FORM if has_signals else OTHER_RADIO,
        )
    if not isinstance(topology, Explicit):
        return
    if not used and (keys := [key for key in topology.radio_fields() if key not in (HEIGHT, "role")]):
        yield (
            "powers",
            f"The radio {radio.kind} has no powers, so it ignores {', '.join(keys)}. Choose lora or log-distance",
            OTHER_RADIO,
        )
    if has_signals:
        if count := (topology.snr or topology.rssi or ()).count((None, None)):
            yield (
                "links",
                f"The radio leaves out the links without {used[0]}: {count:,} of {len(topology.links):,}",
                NO_FORM,
            )
    elif radio.needs_metres and topology.links:
        yield (
            "links",
            (
                f"The radio {radio.kind} replaces the listed links ({len(topology.links):,}) with links that follow from "
                "the positions. To keep the listed links, give them an snr or rssi"
            ),
            NO_FORM,
        )
    is_projected = topology.origin is not None and topology.origin.globe  # z is then the earth's curvature
    if getattr(radio, "_uses_heights", False) and not is_projected and any(node.z for node in topology.nodes):
        as_distance = f"z only lengthens distances. For an antenna's height above the ground, use {HEIGHT}"
        yield "z", "z is ignored, because the links have signals" if has_signals else as_distance, NO_FORM
