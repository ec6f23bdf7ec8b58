"""Collects the signals of links and the values of nodes, which all formats give under the same names.

A reader does not know the radio, and most radios need none of these values. An unusable value is therefore no error
here. It is recorded in the topology's `unusable`, so that a run which uses its column is refused.

On `log-distance`, `snr` refers to the default noise. If it was measured with other noise, add that noise to the values and
name them `rssi`. In a network with signals, `move-node` changes only the drawing.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from statistics import fmean
from typing import Any, NamedTuple

from pydantic import ValidationError
from pydantic_core import PydanticCustomError

from engine.documents.field_types import Number, as_printable
from engine.networks.device import SNR
from engine.networks.explicit import OWN_KEYS, SIGNALS, NodeSpec
from engine.networks.formats.cells import MISSING, number_in

_UNITS = {"snr": "db", "rssi": "dbm", "tx_dbm": "dbm", "gain_dbi": "dbi", "antenna_height_m": "m"}
_RANGES = {"snr": Number(-200, 200, "dB"), "rssi": Number(-200, 0, "dBm")}

# Meshtastic's traceroutes are the usual source of signals. The firmware's `TraceRouteModule` stores an SNR as a signed
# byte in quarters of a dB, with `INT8_MIN` for an unknown value, and gives an unknown hop the broadcast address. The
# Python client prints that hop as "Unknown".
_UNKNOWN_SNR = (int(4 * SNR.low), int(SNR.low))
"""The marker as it is stored, and after the division by 4. LoRa cannot receive a frame at either SNR."""
_UNKNOWN_HOP, _AS_NUMBER = "!ffffffff", "4294967295"
_OTHER_SPELLINGS = ("ffffffff", "0xffffffff", "^all")
_PRINTED_HOP = "Unknown"
_MESHTASTIC_ID = re.compile("![0-9a-f]{8}", re.IGNORECASE)


class _Unusable(NamedTuple):
    """A value of a node or of a link, which cannot be used. `reason` says where it is, and what is allowed."""

    owner: frozenset[str]
    reason: str


@dataclass
class RadioValues:
    """The values read so far. Names ignore case, and `where` is the location in the file."""

    of_nodes: dict[str, dict[str, Any]] = field(default_factory=dict)
    signals: dict[str, dict[tuple[str, str], list[float]]] = field(default_factory=dict)
    unusable: dict[str, list[_Unusable]] = field(default_factory=dict)

    def node(self, node: str, fields: Mapping[str, Any], where: str) -> None:
        """Record the power, gain, height and role among a node's fields."""
        for key, value in self._usable(fields, OWN_KEYS, (node,), where):
            self.of_nodes.setdefault(node, {})[key] = value

    def link(self, source: str, target: str, fields: Mapping[str, Any], where: str) -> None:
        """Record the signal that `target` hears from `source`."""
        if source != target:
            for key, value in self._usable(fields, SIGNALS, (source, target), where):
                self.signals.setdefault(key, {}).setdefault((source, target), []).append(value)

    def role_of(self, node: str) -> str | None:
        """Return the node's role in lower case, if it has a role."""
        return self.of_nodes.get(node, {}).get("role")

    def leave_out_unknown_hops(self, links: Collection[tuple[str, str]], notes: list[str]) -> set[str]:
        """Forget the signals of Meshtastic's unknown hops, and return their ids. The caller leaves out their links.

        If no link or no signal would remain, the hops stay, because a radio would refuse the network.
        """
        hops = set(_unknown_hops({end for link in links for end in link}, "snr" in self.signals))
        if not hops:
            return hops
        names, count = ", ".join(sorted(hops)), sum(not hops.isdisjoint(link) for link in links)
        signals = {
            key: kept
            for key, heard in self.signals.items()
            if (kept := {ends: values for ends, values in heard.items() if hops.isdisjoint(ends)})
        }
        if count == len(links) or (self.signals and not signals):
            notes.append(
                f"{names} stands for all unknown hops in Meshtastic, so its links are not real: {count:,}"
            )
            return set()
        self.signals = signals
        notes.append(
            f"links of {names} left out, because it stands for all unknown hops in Meshtastic: {count:,}"
        )
        return hops

    def finish(self, nodes: Iterable[str], links: list[tuple[str, str]], notes: list[str]) -> dict[str, Any]:
        """Return the fields `snr`, `rssi` and `unusable` of a topology with these nodes and links, and add notes."""
        fields: dict[str, Any] = {}
        self._leave_out_unknown_snr(notes)
        signals = [key for key in SIGNALS if links and (key in self.signals or key in self.unusable)]
        if signals[1:]:
            notes.append("rssi was left out, because the links also have snr")
        if signals and signals[0] in self.signals:
            fields[signals[0]] = self._pairs(signals[0], links, notes)
        if not self.unusable:
            return fields
        # The values of nodes and links that were left out do not matter.
        kept = {*map(frozenset, links), *(frozenset([node]) for node in nodes)}
        for key in (*signals[:1], *OWN_KEYS):
            if reasons := [value.reason for value in self.unusable.get(key, ()) if value.owner in kept]:
                notes.append(f"unusable values of {key} left out: {len(reasons):,}; {reasons[0]}")
                if key != "role":
                    fields.setdefault("unusable", {})[key] = reasons[0]
        return fields

    def _leave_out_unknown_snr(self, notes: list[str]) -> None:
        """Treat the markers like empty cells. If they are the only signals, they stay, and give LoRa no link either."""
        heard = self.signals.get("snr", {})
        if not (count := sum(x in _UNKNOWN_SNR for values in heard.values() for x in values)):
            return
        markers = " and ".join(map(str, _UNKNOWN_SNR))
        known = {
            ends: kept
            for ends, values in heard.items()
            if (kept := [x for x in values if x not in _UNKNOWN_SNR])
        }
        if known:
            self.signals["snr"] = known
        elif "rssi" in self.signals:
            del self.signals["snr"]
        else:
            notes.append(f'no link has a real snr, because {markers} mean "unknown" in Meshtastic')
            return
        notes.append(f'values of snr left out, because {markers} mean "unknown" in Meshtastic: {count:,}')

    def _pairs(
        self, key: str, links: list[tuple[str, str]], notes: list[str]
    ) -> tuple[tuple[float | None, float | None], ...]:
        """Return each link's mean signal there and back."""
        heard = self.signals[key]
        means = {ends: round(fmean(values), 4) for ends, values in heard.items()}
        pairs = tuple((means.get((a, b)), means.get((b, a))) for a, b in links)
        gaps = [pair.count(None) for pair in pairs]
        counts = {
            f"directions with several values of {key}, averaged": sum(len(x) > 1 for x in heard.values()),
            f"directions without {key}, which get the path loss of the opposite direction": gaps.count(1),
            f"links without {key} in either direction": gaps.count(2),
        }
        if key == "snr":
            counts |= _doubtful_units(
                [x for values in heard.values() for x in values if x not in _UNKNOWN_SNR]
            )
        notes += [f"{what}: {count:,}" for what, count in counts.items() if count]
        return pairs

    def _usable(
        self, fields: Mapping[str, Any], keys: tuple[str, ...], owner: tuple[str, ...], where: str
    ) -> Iterator[tuple[str, Any]]:
        """Yield the usable values that `fields` has under `keys`, and record the unusable values."""
        for name, raw in fields.items():
            if (key := name.lower()) not in keys or str(raw).strip().lower() in MISSING:
                continue
            try:
                yield key, _checked(key, raw)
            except (ValidationError, PydanticCustomError) as error:
                context = error.errors()[0]["ctx"] if isinstance(error, ValidationError) else error.context
                reason = f'{where[:200]} has "{str(raw)[:40]}" instead of {(context or {})["allowed"]}'
                self.unusable.setdefault(key, []).append(_Unusable(frozenset(owner), as_printable(reason)))


def _checked(key: str, value: object) -> object:
    """Return the value of a cell or attribute, which may end with its column's unit. Raises pydantic's errors."""
    if isinstance(value, str):
        text = value.strip().lower()
        value = text if key == "role" else number_in(text.removesuffix(_UNITS[key]).rstrip())
        value = text if value is None else value
    if key in SIGNALS:
        return _RANGES[key].check(value)
    return getattr(NodeSpec.model_validate({"id": "node", key: value}), key)


def _unknown_hops(nodes: Collection[str], has_snr: bool) -> list[str]:
    """Return the ids that stand for all unknown hops. In a graph without SNRs, only Meshtastic's own spelling counts.

    A real node may be called "Unknown", so the rarer spellings count only beside Meshtastic's ids.
    """
    hops = [node for node in nodes if node.lower() == _UNKNOWN_HOP or (has_snr and node == _AS_NUMBER)]
    if has_snr and any(map(_MESHTASTIC_ID.fullmatch, nodes)):
        hops += [node for node in nodes if node.lower() in _OTHER_SPELLINGS or node == _PRINTED_HOP]
    return hops


def _doubtful_units(values: Collection[float]) -> dict[str, int]:
    """Return the number of SNRs that suggest another unit than dB, by the text of their note."""
    best = max(values, default=0)
    too_low, too_high = sum(x < SNR.low for x in values), sum(x > SNR.high for x in values)
    quarters = (
        f"values of snr outside LoRa's {SNR.low:g} to {SNR.high:g} dB (if LoRa measured them, they may be quarters "
        "of a dB, as in Meshtastic's traceroutes; then divide all values by 4)"
    )
    dbm = f"values of snr below {SNR.low:g} dB (if they are in dBm, rename snr to rssi)"
    return {quarters: too_low + too_high if best > SNR.low else 0, dbm: too_low if best <= 0 else 0}
