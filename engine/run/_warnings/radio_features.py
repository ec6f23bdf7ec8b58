"""Warns if a protocol's class relies on a feature that the radio has turned off, and adapts advice to the MAC."""

from engine.core._warning_kinds import Advice, RunWarning, WarningKind
from engine.core.declare import ProtocolSpec
from engine.radios.radio import Radio


def feature_warnings(spec: ProtocolSpec, radio: Radio) -> list[RunWarning]:
    """Return warnings if `channel_busy` lacks carrier sense, or `send_failed` lacks acknowledgements."""
    found = []
    if spec.nodes.senses_carrier and radio.shares_medium and not getattr(radio, "carrier_sense", True):
        found += WarningKind.NO_CARRIER_SENSE.of(
            f"{spec.title} uses self.channel_busy(), which senses no other node because radio.carrier_sense is false. "
            "Set it to true. A class that chooses its own waiting times can set own_backoff = True"
        )
    if spec.nodes.handles_failures and radio.shares_medium and not getattr(radio, "acks", True):
        found += WarningKind.NO_ACKS.of(
            f"{spec.title} has send_failed, which is not called for lost frames because radio.acks is false. "
            "Set it to true"
        )
    return found


def suited_to_mac(warnings: list[RunWarning], radio: Radio) -> list[RunWarning]:
    """Return the warnings. If a warning advises a setting that the MAC does not allow, it advises another MAC first."""

    def suited(warning: RunWarning) -> RunWarning:
        form, field = warning.advice
        if form != "radio" or not (mac := radio._fixed_by(field)):
            return warning
        remedy = f"First choose another radio.mac, because {mac} does not let you set {field}"
        text = f"{warning.text.removesuffix('.')}. {remedy}"
        return warning._replace(text=text, advice=Advice("radio", "mac"))

    return [suited(warning) for warning in warnings]
