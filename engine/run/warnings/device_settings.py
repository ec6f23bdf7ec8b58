"""Warns if a run's modulation, power or hop limit differs from the setting of the device that made its node list.

Each setting has its own subject. A sweep that varies the preset on purpose therefore says so in one message, which does
not hide a forgotten hop limit.
"""

from collections.abc import Mapping
from typing import Any

from engine.core.warning_kinds import PROTOCOL, Advice, RunWarning, WarningKind
from engine.core.warning_text import parameter, titled
from engine.documents.wording import enumerated
from engine.documents.written import written
from engine.networks.device import Device, DeviceRadio
from engine.radios.lora import LoRa, Modulation, described_settings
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
    return of_modulation + _of_power(device, scenario, radio) + _of_hop_limit(device, scenario, params)


def _of_modulation(settings: DeviceRadio, radio: LoRa) -> list[RunWarning]:
    """Compare the modulations, because a preset and single values can describe the same modulation."""
    if not settings.has_modulation:
        return []
    device = LoRa(kind="lora", **settings.model_dump())
    if device.modulation == radio.modulation:
        return []
    # A run takes its omitted settings from the device, so only written settings can differ.
    names = [name for name in ("preset", *Modulation._fields) if written(radio, name) is not None]
    own = enumerated(titled(f"radio.{name}") for name in names)
    return WarningKind.DEVICE_SETTINGS.of(
        _differs(
            f"uses {described_settings(device)}", f"uses {described_settings(radio)}", f"leave out {own}"
        ),
        subject="preset",
        advice=Advice("radio", names[0]),
    )


def _of_power(device: Device, scenario: Scenario, radio: LoRa) -> list[RunWarning]:
    """Compare the power of the device's own node, because the file does not know the powers of the other nodes."""
    wanted = device.radio.tx_dbm if device.radio else None
    present = radio.tx_dbm if device.node is None else scenario.sites().of(device.node).tx_dbm
    if wanted is None or wanted == present:
        return []
    of_node = f"set tx_dbm = {wanted:g} for {device.node} in radio.nodes"
    value = f"leave out {titled('radio.tx_dbm')}" if present == radio.tx_dbm else of_node
    return WarningKind.DEVICE_SETTINGS.of(
        _differs(f"sends with {wanted:g} dBm", f"uses {present:g} dBm", value),
        subject="power",
        advice=Advice("radio", "tx_dbm"),
    )


def _of_hop_limit(device: Device, scenario: Scenario, params: Mapping[str, Any]) -> list[RunWarning]:
    wanted = device.hop_limit
    if wanted is None or not params.keys() >= OF_MANAGED_FLOODING or params["hop_limit"] == wanted:
        return []
    name = parameter("protocol.params.hop_limit")
    remedy = f"set {name} = {wanted}" if scenario.protocol_defaults == "declared" else f"leave out {name}"
    return WarningKind.DEVICE_SETTINGS.of(
        _differs(f"has a hop limit of {wanted}", f"has {params['hop_limit']}", remedy),
        subject="hop-limit",
        advice=PROTOCOL,
    )


def _differs(of_device: str, of_run: str, remedy: str) -> str:
    return f"The file's device {of_device}, but this run {of_run}. To match the device, {remedy}"
