"""Warns if a protocol's class relies on a feature that the radio has turned off, and adapts advice to the MAC."""

from engine.core.declare import ProtocolSpec
from engine.core.warning_kinds import Advice, RunWarning, WarningKind
from engine.core.warning_text import either, titled
from engine.radios.radio import Radio


def feature_warnings(spec: ProtocolSpec, radio: Radio) -> list[RunWarning]:
    """Return warnings if `channel_busy` lacks carrier sense, or `send_failed` lacks acknowledgements."""
    found = []
    if spec.nodes.senses_carrier and radio.shares_medium and not getattr(radio, "carrier_sense", True):
        found += WarningKind.NO_CARRIER_SENSE.of(
            f"{spec.title} uses self.channel_busy(), which senses no other node because "
            f"{_is_off('carrier_sense', radio)}. A class that chooses its own waiting times can set own_backoff = True"
        )
    if spec.nodes.handles_failures and radio.shares_medium and not getattr(radio, "acks", True):
        found += WarningKind.NO_ACKS.of(
            f"{spec.title} has send_failed, which is not called for lost frames because {_is_off('acks', radio)}"
        )
    return found


def _is_off(setting: str, radio: Radio) -> str:
    """Say that a feature of the radio is off, and how to turn it on."""
    field, remedy = titled(f"radio.{setting}"), either("Set it to true", "Turn it on")
    if mac := radio.fixed_by(setting):
        remedy = f"Choose another {titled('radio.mac')}, because {mac} does not let you set {either(setting, field)}"
    return f"{field} is {either('false', 'off')}. {remedy}"


def suited_to_mac(warnings: list[RunWarning], radio: Radio) -> list[RunWarning]:
    """Return the warnings. If the MAC does not allow the advised field, the advice leads to the choice of the MAC."""
    return [
        warning._replace(advice=Advice("radio", "mac"))
        if warning.advice.form == "radio" and radio.fixed_by(warning.advice.field)
        else warning
        for warning in warnings
    ]
