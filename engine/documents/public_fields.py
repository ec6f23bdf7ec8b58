"""Lists the fields of a device's export that are public, with the values that each may have. Readers see only these."""

import re
from collections.abc import Callable, Mapping
from typing import Any, TypeAlias

NODES, MY_INFO, PREFERENCES = "Nodes in mesh", "My info", "Preferences"
"""The headings in the output of `meshtastic --info`, which are also the keys of its excerpt."""

_Allowed: TypeAlias = "Mapping[str, _Allowed] | Callable[[object], bool]"


def _one_of(*types: type, pattern: str = "") -> Callable[[object], bool]:
    """Return a test that accepts values of these types, and text that matches the pattern."""
    return lambda x: type(x) in types or (isinstance(x, str) and bool(re.fullmatch(pattern, x, re.I)))


_NUMBER, _BOOLEAN, _NAME = _one_of(int, float), _one_of(bool), _one_of(str, int, float)
_ANGLE = _one_of(int, float, pattern=r"\s*+[+-]?[\d.,]++(?:e[+-]?\d++)?\s*+°?\s*+[NESW]?\s*+")
_NODE: _Allowed = {
    **dict.fromkeys(("num", "snr", "hopsAway", "lastHeard"), _NUMBER),
    "viaMqtt": _BOOLEAN,
    "user": dict.fromkeys(("longName", "role"), _NAME),
    "position": {
        **dict.fromkeys(("latitudeI", "longitudeI", "latitude", "longitude"), _ANGLE),
        **dict.fromkeys(("altitude", "precisionBits"), _NUMBER),
    },
    "deviceMetrics": {"channelUtilization": _NUMBER},
}
_LORA: _Allowed = {
    **dict.fromkeys(("spreadFactor", "bandwidth", "codingRate", "hopLimit", "txPower"), _NUMBER),
    "usePreset": _BOOLEAN,
    "modemPreset": _one_of(
        pattern="(VERY_LONG|LONG|MEDIUM|SHORT|LITE|NARROW|TINY)_(TURBO|FAST|MODERATE|SLOW)"
    ),
    # Only this region changes the modulation of the presets.
    "region": _one_of(pattern="LORA_24"),
}
_MESHCORE: _Allowed = {
    "contacts": _one_of(list),
    "name": _NAME,
    "public_key": _one_of(pattern="[0-9a-f]{64}"),
    "position_settings": dict.fromkeys(("latitude", "longitude"), _ANGLE),
    "radio_settings": dict.fromkeys(
        ("bandwidth", "spreading_factor", "coding_rate", "tx_power"),
        _one_of(int, float, pattern=r"-?[\d.]{1,8}"),
    ),
}


def of_meshtastic(sections: Mapping[str, Any]) -> dict[str, Any]:
    """Return the public part of the sections of `meshtastic --info`, of which NODES must be a node list."""
    nodes = {node: _public(entry, _NODE) for node, entry in sections[NODES].items()}
    return {
        NODES: nodes,
        **_public(sections, {MY_INFO: {"myNodeNum": _NUMBER}, PREFERENCES: {"lora": _LORA}}),
    }


def of_meshcore(export: Mapping[str, Any]) -> dict[str, Any]:
    """Return the public part of an export of MeshCore's app."""
    return dict(_public(export, _MESHCORE))


def _public(value: Any, allowed: _Allowed) -> Any:
    """Return only the allowed fields. Any other value of such a field becomes None, so that it is no omitted default.

    Each field has its own path, because settings can appear to be part of a node if lines are missing.
    """
    if not isinstance(allowed, Mapping):
        return value if allowed(value) else None
    if not isinstance(value, dict):
        return None
    return {key: _public(x, allowed[key]) for key, x in value.items() if key in allowed}
