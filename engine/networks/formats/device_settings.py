"""Converts the public settings of a Meshtastic or MeshCore device to the names and units of the radio `lora`."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from pydantic import ValidationError

from engine.documents.field_types import Part
from engine.networks.device import Device, DeviceRadio
from engine.networks.formats.attributes import number_in
from engine.networks.lora_settings import PRESETS

_CHIP_DBM = 22
"""The firmware's `SX126X_MAX_POWER`. It raises its setting to the region's limit, which only an amplifier can reach."""
_KILOHERTZ = {8: 7.8, 10: 10.4, 16: 15.6, 21: 20.8, 31: 31.25, 42: 41.7, 62: 62.5, 200: 203.125, 400: 406.25}
"""The values of Meshtastic's `bandwidth` that are rounded. Source: the firmware's `bwCodeToKHz`."""
_UNKNOWN = "the device's modulation was left out, because the radio lora has no such modulation"


def is_valid(part: type[Part], **fields: Any) -> bool:
    """Return whether none of these values is missing, and the part accepts them."""
    with suppress(ValidationError):
        return None not in fields.values() and bool(part(**fields))
    return False


def meshtastic_settings(lora: Mapping[str, Any], notes: list[str]) -> dict[str, Any]:
    """Return the fields `radio` and `hop_limit` of a Device from Meshtastic's `Config.LoRaConfig`, and add notes."""
    if not lora:
        return {}
    radio, power, hop_limit = _modulation(lora), lora.get("txPower"), lora.get("hopLimit")
    if not radio:
        notes.append(_UNKNOWN)
    _note_if_invalid(lora, "hopLimit", is_valid(Device, hop_limit=hop_limit), notes)
    _note_if_invalid(lora, "txPower", is_valid(DeviceRadio, tx_dbm=power), notes)
    # 0 means the region's limit.
    if power and is_valid(DeviceRadio, tx_dbm=power):
        if power <= _CHIP_DBM:
            radio["tx_dbm"] = power
        else:
            notes.append(
                f"the device's power of {power:g} dBm was left out, because it is only a limit: "
                f"most devices send at most {_CHIP_DBM} dBm"
            )
    return {"radio": radio or None, "hop_limit": hop_limit if is_valid(Device, hop_limit=hop_limit) else None}


def _note_if_invalid(settings: Mapping[str, Any], key: str, is_usable: bool, notes: list[str]) -> None:
    """Add a note if the file has this setting, but its value is not usable. The value may be a secret."""
    if key in settings and not is_usable:
        notes.append(f"the setting {key} was left out, because its value is invalid")


def _modulation(lora: Mapping[str, Any]) -> dict[str, Any]:
    """Return the modulation, or nothing if the radio lacks it. Source: the firmware's `applyModemConfig`.

    Older clients omit the defaults of protocol buffers, which are false for `usePreset`, and LONG_FAST.
    """
    rate: Any = lora.get("codingRate")
    if lora.get("region") == "LORA_24":
        return {}
    if not lora.get("usePreset"):
        code = lora.get("bandwidth")
        hertz = 1000 * _KILOHERTZ.get(code, code) if isinstance(code, int) else None
        return _custom(lora.get("spreadFactor"), hertz, rate)
    preset = str(lora.get("modemPreset", "LONG_FAST")).lower().replace("_", "-")
    if preset not in PRESETS:
        return {}
    is_raised = is_valid(DeviceRadio, coding_rate=rate) and rate > PRESETS[preset][2]
    return {"preset": preset, "coding_rate": rate} if is_raised else {"preset": preset}


def meshcore_settings(settings: Mapping[str, Any], notes: list[str]) -> dict[str, Any]:
    """Return the field `radio` of a Device from `radio_settings` in an export of MeshCore's app, and add notes."""
    settings = {key: number_in(value) for key, value in settings.items()}
    radio = _custom(*map(settings.get, ("spreading_factor", "bandwidth", "coding_rate")))
    if radio:
        radio["preset"] = "meshcore"  # for its preamble
    elif settings:
        notes.append(_UNKNOWN)
    if has_power := is_valid(DeviceRadio, tx_dbm=settings.get("tx_power")):
        radio["tx_dbm"] = settings["tx_power"]
    _note_if_invalid(settings, "tx_power", has_power, notes)
    return {"radio": radio or None}


def _custom(factor: object, hertz: object, rate: object) -> dict[str, Any]:
    """Return a modulation without a preset, or nothing unless all three values are valid."""
    radio = {"spreading_factor": factor, "bandwidth_hz": hertz, "coding_rate": rate}
    return radio if is_valid(DeviceRadio, **radio) else {}
