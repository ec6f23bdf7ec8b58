"""Defines the unit-disk radio, on which linked nodes hear each other perfectly and other nodes not at all."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal

from pydantic import Field

from engine.core.medium.medium import Medium, Physical
from engine.networks.network import Position
from engine.radios.mac_choice import SIMPLE, HintsByMac
from engine.radios.macs import help_of, macs_of, presets_of, titles_of
from engine.radios.sleep import MaySleep

_MACS = macs_of("unit-disk")
if TYPE_CHECKING:
    _MacName = str
else:
    _MacName = Literal[tuple(_MACS)]


class UnitDisk(MaySleep):
    """Linked nodes hear each other perfectly, others not at all; two frames at once destroy each other."""

    title = "Unit disk"
    macs = _MACS
    presets = presets_of("unit-disk")
    protocol_hints = HintsByMac(period_factor=2.0, timeout_factor=2.0)

    kind: Literal["unit-disk"]
    mac: _MacName = Field(
        default=SIMPLE,
        description=help_of("unit-disk"),
        json_schema_extra=titles_of("unit-disk"),
    )

    def medium(self, seed: int, peers: Sequence[Sequence[int]], positions: Sequence[Position]) -> Medium:
        """Return a medium in which every signal has a power of 1 mW, so that any overlapping signal destroys a frame."""
        physical = Physical(noise_mw=1e-3, sensitivity_mw=0.5, carrier_sense_mw=0.5)
        gain = [[(w, 1.0) for w in row] for row in peers]
        # The error table has one step: a frame is lost if its signal is less than twice the noise plus interference.
        return self.with_mac(self.shared(physical, gain, ratios=[2.0], bit_hazards=[1e6, 0.0]), seed)
