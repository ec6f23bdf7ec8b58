"""Lists the facts that a network can have, and says which of them a written file lacks."""

from engine.networks.explicit import OWN_KEYS, SIGNALS, Explicit
from engine.networks.geo_origin import GeoOrigin

_KEEPS = {
    "netjson": ("names", "positions", "losses"),
    "csv": ("positions", "heights"),
    "edgelist": (),
}
"""What each format keeps besides ids and links. The formats in `COMPLETE` keep every fact."""
COMPLETE = ("json", "graphml", "gml")


def facts_of(topology: Explicit) -> dict[str, object]:
    """Return the facts that the network has besides its ids and links, by the words for them in a note."""
    network, nodes = topology.build(drawn=False), topology.nodes
    device = topology.device.model_dump() if topology.device else {}
    device |= device.pop("radio", {})
    facts = {
        "names": any(node.name for node in nodes) and network.names,
        "positions": any(node.x is not None for node in nodes) and (network.true_points(), network.scale_m),
        "heights": network.z,
        "the range": network.range_m,
        "the geographic origin": isinstance(network.origin, GeoOrigin) and network.origin,
        "to_scale": topology.to_scale,
        "losses": any(map(any, network.quality or ())) and network.quality,
        "the trace": network.changes,
        **{key: getattr(topology, key) and topology.signals() for key in SIGNALS},
        **{key: {v.id: x for v in nodes if (x := getattr(v, key)) is not None} for key in OWN_KEYS},
        "the marks of unusable values": topology.unusable,
    }
    stated = {f"the device's {key}": value for key, value in device.items()}
    return {name: value for name, value in facts.items() if value} | stated


def left_out(topology: Explicit, form: str) -> list[str]:
    """Return the facts of the network that a file in the format called `form` lacks."""
    return [] if form in COMPLETE else [fact for fact in facts_of(topology) if fact not in _KEEPS[form]]


def export_notes(topology: Explicit, form: str) -> list[str]:
    """Return the notes on what a file in the format called `form` lacks."""
    facts = left_out(topology, form)
    notes = (
        [f"left out: {', '.join(facts)}; these formats keep everything: {', '.join(COMPLETE)}"]
        if facts
        else []
    )
    if "the trace" in facts:
        notes.append("the file has each link that exists at some time, and no changes")
    if form == "csv":
        notes.append(f"the file has no links; read it with --range {topology.range_m:.15g} to get them again")
    return notes
