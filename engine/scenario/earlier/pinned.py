"""Keeps today's rules from choosing settings for a stored run, by writing the values that apply without these rules.

Only a few values are written, so that the opened document stays easy to edit. The document has not been validated yet, so
any part of it may be missing or have the wrong type.
"""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any, TypeAlias

from engine.core.errors import ScenarioError
from engine.documents.validation import load_part
from engine.networks.source import Source
from engine.networks.topology import Topology
from engine.radios.ideal import IdealRadio
from engine.radios.lora import LoRa, Modulation
from engine.radios.radio import Radio
from engine.radios.registry import load_radio
from engine.scenario.automatic.record import omitted, written_into
from engine.scenario.automatic_radio import device_settings, radio_for
from engine.scenario.scenario import load_scenario

Document: TypeAlias = dict[str, Any]

_LORA = {"preset": "long-fast", "tx_dbm": 22, "measured_tx_dbm": 22, "measured_bandwidth_hz": 250_000}
"""The settings of LoRa that apply without those of a network's device."""


def with_omitted(document: Document, values: Mapping[str, Any]) -> Document:
    """Return a copy of the document with those of the values, by their paths, that it omits."""
    return written_into(document, omitted(document, values))


def part_of(document: Document, name: str) -> Document:
    """Return the object in this field, or an empty object if the field has none."""
    part = document.get(name)
    return part if isinstance(part, dict) else {}


def runs_of(document: Document) -> list[Document]:
    """Return the document and the entries of its field `compare`. Each of them may have a radio and a protocol."""
    compared = document.get("compare")
    are_valid = isinstance(compared, list) and all(isinstance(run, dict) for run in compared)
    return [document, *(document["compare"] if are_valid else ())]


def from_runs(runs: list[Document]) -> Document:
    """Return the document whose `runs_of` are `runs`."""
    document, *compared = runs
    return document | {"compare": compared} if compared else document


def radios_of(document: Document) -> list[Radio]:
    """Return the valid radios that the document and its compared runs name."""
    radios: list[Radio] = []
    for run in runs_of(document):
        with suppress(ScenarioError):
            radios += [load_radio(run["radio"])] if part_of(run, "radio") else []
    return radios


def topology_of(document: Document) -> Source | None:
    """Return the document's topology, or None if it is invalid."""
    with suppress(ScenarioError):
        topology: Source = load_part(Topology, part_of(document, "topology"), "topology")
        return topology
    return None


def pinned(document: Document) -> Document:
    """Return the document with the ideal radio, LoRa's own settings and the declared parameters, where it omits them."""
    if (topology := topology_of(document)) is None:
        return document
    if not isinstance(radio_for(topology, None), IdealRadio):
        # A compared run without a radio has the document's radio.
        own, *compared = runs_of(document)
        ideal = {"radio.kind": "ideal"}
        compared = [with_omitted(run, ideal) if run.get("radio") is not None else run for run in compared]
        document = from_runs([with_omitted(own, ideal), *compared])
    document = from_runs([_without_device(run, topology) for run in runs_of(document)])
    return document | {"protocol_defaults": "declared"}


def _without_device(run: Document, topology: Source) -> Document:
    for radio in radios_of({"radio": run.get("radio")}):
        chosen = device_settings(topology, radio) if isinstance(radio, LoRa) else {}
        # A written preset replaces the device's whole modulation.
        names = ("preset" if name in Modulation._fields else name for name in chosen)
        run = with_omitted(run, {f"radio.{name}": _LORA[name] for name in names})
    return run


def without_link_selection(document: Document) -> Document:
    """Return the document with `link_selection` off, unless none of its runs can have weak links."""
    with suppress(ScenarioError):
        if load_scenario(document).without_link_selection().link_selection == "off":
            return document | {"link_selection": "off"}
    return document


def without_lora_acks(document: Document) -> Document:
    """Return the document with `acks` off for each LoRa radio that omits it. The radios must name their kinds."""
    return from_runs(
        [
            with_omitted(run, {"radio.acks": False} if part_of(run, "radio").get("kind") == "lora" else {})
            for run in runs_of(document)
        ]
    )
