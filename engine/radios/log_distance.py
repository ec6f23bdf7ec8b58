"""The log-distance radio: path loss grows with the logarithm of the distance.

Defaults are a CC2420 in Castalia: 55 dB at 1 m, exponent 2.4, shadowing of 4 dB, 0 dBm, 250 kbit/s, noise floor -100 dBm,
sensitivity and carrier sense at -95 dBm.
"""

from types import ModuleType
from typing import Annotated, Any, Literal

from pydantic import Field

from engine.core.portable_math import LN10
from engine.documents.field_types import Number
from engine.documents.variant import Preset
from engine.radios.propagation import Propagation


class LogDistance(Propagation):
    """Power falls with distance; shadowing is fixed, fading is slow. Needs positions in metres; links follow from them."""

    title = "Log-distance"
    presets = (
        Preset(
            "CC2420 as in Castalia",
            "IEEE 802.15.4 at 0 dBm: path loss, shadowing, fading, collisions, ACKs. Needs metres.",
            {},
        ),
        Preset(
            "CC2420 at low power",
            "The same at −24 dBm, heard some 5 m away: for dense test beds such as IoT-LAB.",
            {"tx_dbm": -24.0},
        ),
    )

    kind: Literal["log-distance"]
    path_loss_db: Annotated[float, Number(0.0, 150.0, "dB")] = Field(
        default=55.0, description="the power lost over the first metre"
    )
    exponent: Annotated[float, Number(1.0, 8.0)] = Field(
        default=2.4, description="path loss exponent: ten times the distance loses 10 · exponent dB more"
    )

    def loss_db(self, squared_m: Any, number: ModuleType) -> Any:
        """See Propagation: exponent · 10 · log₁₀ of the distance, from its square."""
        return self.path_loss_db + 5.0 * self.exponent * number.log(squared_m) / LN10
