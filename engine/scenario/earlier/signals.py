"""Adapts the stored networks whose signals, node values or positions this version would refuse.

Versions before 3.0 ran such a scenario without the data that did not fit, and read any layout as metres. Leaving out
these data gives the same run. Only signals at another power are corrected instead, from the radio's default power.
"""

from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.documents.validation import load_part
from engine.mobility.registry import AnyMobility
from engine.networks.explicit import SIGNALS, Explicit
from engine.radios.own_mesh import has_all_powers, unusable, uses_signals
from engine.radios.propagation import Propagation
from engine.radios.registry import load_radio
from engine.scenario.earlier.pinned import Document, from_runs, part_of, runs_of

_OF_NODES = ("tx_dbm", "gain_dbi", "antenna_height_m")
_LONG_FAST_HZ = 250_000


def with_usable_network(document: Document) -> Document:
    """Return a scenario document of a version before 3.0 in a form whose radios accept its network.

    The argument is not changed. An invalid document is returned as it is, so that its loader reports the error.
    """
    try:
        return _adapted(document) if part_of(document, "topology").get("kind") == "explicit" else document
    except ScenarioError:
        return document


def _adapted(document: Document) -> Document:
    runs = runs_of(document)
    radios = [_radio_with_powers(run) for run in runs]
    if not any(radios):
        return document
    topology: Explicit = load_part(Explicit, document["topology"], "topology")
    moves = load_part(AnyMobility, document.get("mobility", {"kind": "static"}), "mobility").moves
    has_signals = any(radio and uses_signals(radio, topology) for radio in radios)
    ignored = list(_OF_NODES) if moves else []
    if has_signals and topology.unit and (moves or _used_positions(document, topology, radios)):
        ignored += SIGNALS
    elif has_signals:
        document = from_runs([_with_measurement(*run, topology) for run in zip(runs, radios, strict=True)])
    kept = _without(document["topology"], ignored)
    is_layout = topology.may_be_layout and (not has_signals or SIGNALS[0] in ignored)
    return document | {"topology": kept | ({"to_scale": True} if is_layout else {})}


def _radio_with_powers(run: Document) -> Propagation | None:
    """Return the radio that the document or a compared run names, if that radio uses signals and positions."""
    radio = load_radio(part_of(run, "radio"))
    return radio if isinstance(radio, Propagation) else None


def _used_positions(document: Document, topology: Explicit, radios: list[Propagation | None]) -> bool:
    """Return whether a static network's signals were ignored. The first of `radios` is the main run's.

    All runs share the network, so the main run decides if its radio can use signals. Only a compared run can then change.
    """
    deciding = radios[:1] if radios[0] else radios
    events = load_part(tuple[AnyCommand, ...], document.get("events", ()), "events")
    return (
        document.get("clients") is not None
        or bool(unusable(topology, "snr") or (unusable(topology, "rssi") and not topology.snr))
        # A compared run left out the new nodes, unless the main run ignored the signals too.
        or (radios[0] is not None and any(event.new_nodes for event in events))
        or all(_lacks_bandwidth(radio, topology) for radio in deciding if radio)
    )


def _lacks_bandwidth(radio: Propagation, topology: Explicit) -> bool:
    try:
        radio.measured_noise_dbm()
    except ScenarioError:
        return bool(topology.snr)
    return False


def _with_measurement(run: Document, radio: Propagation | None, topology: Explicit) -> Document:
    """Return the document or the compared run with the default settings of the measurement, where it needs them."""
    if radio is None:
        return run
    measurement: dict[str, float] = {}
    usual_dbm = type(radio).model_fields["tx_dbm"].default
    if radio.measured_tx_dbm is None and radio.tx_dbm != usual_dbm and not has_all_powers(topology):
        measurement["measured_tx_dbm"] = usual_dbm
    if _lacks_bandwidth(radio, topology):
        measurement["measured_bandwidth_hz"] = _LONG_FAST_HZ
    return run | {"radio": run["radio"] | measurement}


def _without(topology: Document, ignored: list[str]) -> Document:
    """Return the topology without the `ignored` columns. Nodes with an unusable value had the default value."""
    kept = {key: value for key, value in topology.items() if key not in (*ignored, "unusable")}
    kept["nodes"] = [{key: x for key, x in node.items() if key not in ignored} for node in topology["nodes"]]
    reasons = topology.get("unusable") or {}
    of_signals = {key: reasons[key] for key in SIGNALS if key in reasons and key not in ignored}
    return kept | ({"unusable": of_signals} if of_signals else {})
