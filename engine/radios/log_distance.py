"""Defines the log-distance radio, whose path loss grows with the logarithm of the distance.

Defaults are Castalia's: 55 dB at 1 m, exponent 2.4, shadowing of 4 dB, 0 dBm, 250 kbit/s, noise floor -100 dBm,
sensitivity and carrier sense at -95 dBm. `mac` chooses between a simple CSMA and IEEE 802.15.4, which fixes some settings
and has other defaults for some: see `engine.radios.ieee802154`.
"""

import json
from collections.abc import Sequence
from types import ModuleType
from typing import Annotated, Any, Literal

from pydantic import (
    Field,
    SerializationInfo,
    SerializerFunctionWrapHandler,
    ValidationError,
    model_serializer,
    model_validator,
)
from pydantic_core import InitErrorDetails

from engine.core._medium.ieee802154 import PREAMBLE_BITS
from engine.core._medium.medium import Medium
from engine.core._medium.meter import BYTE
from engine.core.portable_math import LN10
from engine.documents.field_types import Number, invalid
from engine.documents.variant import Preset
from engine.networks.network import Position
from engine.radios import ieee802154 as standard
from engine.radios.propagation import ErrorCurve, Propagation, error_curve
from engine.radios.scalar import milliwatts


class LogDistance(Propagation):
    """Power falls with distance; shadowing is fixed, fading is slow. Needs positions in metres; links follow from them."""

    title = "Log-distance"
    presets = (
        Preset(
            "IEEE 802.15.4",
            "The standard’s channel access, ACKs and bit errors, checked against ns-3. At 0 dBm, the range is "
            "85 m. Needs positions in metres.",
            {"mac": standard.NAME},
        ),
        Preset(
            "IEEE 802.15.4 at low power",
            "The same radio at −24 dBm, with a range of 8.5 m: for dense test beds such as IoT-LAB. "
            "On a network with longer links, the power is raised.",
            {"mac": standard.NAME, "tx_dbm": -24.0},
        ),
        Preset(
            "Simple CSMA",
            "Not a standard: Castalia’s signal model, as in the papers’ figures, with long backoffs. "
            "At 0 dBm, the range is 37 m.",
            {},
        ),
        Preset(
            "Simple CSMA at low power",
            "The same radio at −24 dBm, with a range of 3.7 m. On a network with longer links, the power is raised.",
            {"tx_dbm": -24.0},
        ),
    )

    kind: Literal["log-distance"]
    mac: Literal["simple", "ieee802.15.4"] = Field(
        default="simple",
        description="how nodes share the channel; IEEE 802.15.4 fixes the bit rate, the bandwidth, listening, "
        "all waiting times and the size of an ACK",
        exclude_if=lambda mac: mac == "simple",  # documents without it stay readable for older versions
    )
    path_loss_db: Annotated[float, Number(0.0, 150.0, "dB")] = Field(
        default=55.0, description="the power lost over the first metre"
    )
    exponent: Annotated[float, Number(1.0, 8.0)] = Field(
        default=2.4, description="path loss exponent: ten times the distance loses 10 · exponent dB more"
    )

    def loss_db(self, squared_m: Any, number: ModuleType) -> Any:
        """Return `path_loss_db` + 10 · exponent · log₁₀(distance), given the squared distance."""
        return self.path_loss_db + 5.0 * self.exponent * number.log(squared_m) / LN10

    # --- the differences under IEEE 802.15.4

    @property
    def follows_standard(self) -> bool:
        """Whether this is IEEE 802.15.4."""
        return self.mac == standard.NAME

    @property
    def error_curve(self) -> ErrorCurve:
        """The table of bit errors by signal to interference and noise ratio, for the chosen `mac`."""
        return error_curve(standard.bit_error_rate) if self.follows_standard else super().error_curve

    @property
    def weakest_dbm(self) -> float:
        """The power below which a signal is ignored, even as interference."""
        if not self.follows_standard:
            return super().weakest_dbm
        return min(super().weakest_dbm, self.carrier_sense_dbm - standard.BELOW_CARRIER_SENSE_DB)

    @property
    def sensitivity_mw(self) -> float:
        """The power below which a frame is not received."""
        if not self.follows_standard:
            return super().sensitivity_mw
        return milliwatts(max(self.sensitivity_dbm, self.noise_dbm - standard.FOLLOWED_BELOW_NOISE_DB))

    @property
    def least_quality(self) -> float:
        """The delivery ratio below which two nodes have no link."""
        return standard.LEAST_QUALITY if self.follows_standard else super().least_quality

    @property
    def slow_hop_s(self) -> float:
        """The time that a message takes to a neighbour when the channel is busy."""
        if not self.follows_standard:
            return super().slow_hop_s
        return standard.slow_hop_s(self.backoffs, BYTE * self.overhead_bytes, BYTE * self.payload_bytes)

    @property
    def ack_bits(self) -> int:
        """The size of an ACK on the air. The standard's preamble does not depend on `overhead_bytes`."""
        if not self.follows_standard:
            return super().ack_bits
        return PREAMBLE_BITS + BYTE * self.ack_bytes

    def medium(self, seed: int, peers: Sequence[Sequence[int]], positions: Sequence[Position]) -> Medium:
        """Return the shared medium, with the standard's channel access if `mac` selects it."""
        medium = super().medium(seed, peers, positions)
        return medium._replace(mac=medium.mac._replace(standard=int(self.follows_standard)))

    # --- reading and writing the settings

    @model_validator(mode="before")
    @classmethod
    def _with_standard_defaults(cls, data: Any) -> Any:
        """Fill in the fixed values and defaults of IEEE 802.15.4 for missing settings, if `mac` selects the standard."""
        if isinstance(data, dict) and data.get("mac") == standard.NAME:
            return standard.FIXED | standard.DEFAULTS | data
        return data

    @model_validator(mode="after")
    def _check(self) -> "LogDistance":
        """Check that the settings have values that IEEE 802.15.4 allows, if `mac` selects the standard."""
        if self.follows_standard:
            for name, value in standard.FIXED.items():
                if getattr(self, name) != value:
                    allowed = f"{json.dumps(value).removesuffix('.0')}: leave it out, or leave out mac"
                    raise self._refusal(name, "fixed by IEEE 802.15.4", allowed)
            for name, allowed_range in standard.RANGES.items():
                if not allowed_range.low <= getattr(self, name) <= allowed_range.high:
                    raise self._refusal(name, "out of range for IEEE 802.15.4", allowed_range.allowed())
        return self

    def _refusal(self, name: str, problem: str, allowed: str) -> ValidationError:
        """Return a validation error for the setting `name`."""
        details = InitErrorDetails(type=invalid(problem, allowed), loc=(name,), input=getattr(self, name))
        return ValidationError.from_exception_data(self.title, [details])

    @model_serializer(mode="wrap")
    def _written(self, write: SerializerFunctionWrapHandler, info: SerializationInfo) -> Any:
        """Serialise the radio. Under the standard, omit the fixed settings, and compare with the standard's defaults."""
        written = write(self)
        if self.follows_standard:
            for name in standard.FIXED:
                written.pop(name, None)
            # Pydantic omits values that equal the class's defaults, but the standard has other defaults for these settings.
            for name, default in standard.DEFAULTS.items() if info.exclude_defaults else ():
                written[name] = getattr(self, name)
                if written[name] == default:
                    del written[name]
        return written

    @classmethod
    def hints(cls) -> dict[str, Any]:
        """Extend the JSON schema with an `if` and `then` that describe what the standard changes."""
        chosen = {"properties": {"mac": {"const": standard.NAME}}, "required": ["mac"]}
        return {**super().hints(), "if": chosen, "then": {"properties": standard.schema_of_settings()}}
