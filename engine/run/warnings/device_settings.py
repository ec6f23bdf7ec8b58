"""Warns if a run's modulation, power or hop limit differs from the setting of the device that made its node list.

Each setting has its own subject. A sweep that varies the preset on purpose therefore says so in one message, which does
not hide a forgotten hop limit.
"""

import json
from collections.abc import Mapping
from typing import Any

from engine.core.warning_kinds import PROTOCOL, Advice, RunWarning, WarningKind
from engine.core.warning_text import either, parameter, titled
from engine.networks.device import Device, DeviceRadio
from engine.radios.lora import LoRa, Modulation, described_settings, preset_title
from engine.run.warnings.direct_links import lora_device
from engine.scenario.automatic.parameters import OF_MANAGED_FLOODING
from engine.scenario.scenario import Scenario


def of_device_settings(scenario: Scenario, params: Mapping[str, Any]) -> list[RunWarning]:
    """Return a warning for each setting that differs. `params` are all parameters of the run's protocol."""
    device, radio = lora_device(scenario), scenario.radio
    if device is None:
        return []
    assert isinstance(radio, LoRa)
    of_modulation = _of_modulation(device.radio, radio) if device.radio else []
    return of_modulation + _of_power(device, scenario, radio) + _of_hop_limit(device, params)


def _of_modulation(settings: DeviceRadio, radio: LoRa) -> list[RunWarning]:
    """Compare the modulations, because a preset and single values can describe the same modulation."""
    if not settings.has_modulation:
        return []
    device = LoRa(kind="lora", **settings.model_dump())
    if device.modulation == radio.modulation:
        return []
    changes: dict[str, Any] = {} if device.preset == radio.preset else {"preset": device.preset}
    # The run's own single values replace those of any preset, so they may have to change too.
    with_preset = radio.model_copy(update=changes).modulation
    for name, wanted, present in zip(Modulation._fields, device.modulation, with_preset, strict=True):
        if wanted != present:
            changes[name] = round(wanted) if wanted == round(wanted) else wanted
    values = ", ".join(_setting(name, value) for name, value in changes.items())
    return WarningKind.DEVICE_SETTINGS.of(
        _differs(f"uses {described_settings(device)}", f"uses {described_settings(radio)}", values),
        subject="preset",
        advice=Advice("radio", next(iter(changes))),
    )


def _setting(name: str, value: Any) -> str:
    """Return the wording for a value of the radio. The web UI calls a preset as the firmware does."""
    worded = either(json.dumps(value), preset_title(value)) if name == "preset" else json.dumps(value)
    return f"{titled(f'radio.{name}')} = {worded}"


def _of_power(device: Device, scenario: Scenario, radio: LoRa) -> list[RunWarning]:
    """Compare the power of the device's own node, because the file does not know the powers of the other nodes."""
    wanted = device.radio.tx_dbm if device.radio else None
    present = radio.tx_dbm if device.node is None else scenario.sites().of(device.node).tx_dbm
    if wanted is None or wanted == present:
        return []
    of_node = f"tx_dbm = {wanted:g} for {device.node} in radio.nodes"
    value = f"{titled('radio.tx_dbm')} = {wanted:g}" if present == radio.tx_dbm else of_node
    return WarningKind.DEVICE_SETTINGS.of(
        _differs(f"sends with {wanted:g} dBm", f"uses {present:g} dBm", value),
        subject="power",
        advice=Advice("radio", "tx_dbm"),
    )


def _of_hop_limit(device: Device, params: Mapping[str, Any]) -> list[RunWarning]:
    wanted = device.hop_limit
    if wanted is None or not params.keys() >= OF_MANAGED_FLOODING or params["hop_limit"] == wanted:
        return []
    return WarningKind.DEVICE_SETTINGS.of(
        _differs(
            f"has a hop limit of {wanted}",
            f"has {params['hop_limit']}",
            f"{parameter('protocol.params.hop_limit')} = {wanted}",
        ),
        subject="hop-limit",
        advice=PROTOCOL,
    )


def _differs(of_device: str, of_run: str, values: str) -> str:
    return f"The file's device {of_device}, but this run {of_run}. To match the device, set {values}"
