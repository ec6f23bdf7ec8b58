"""Defines the unit-disk radio, on which linked nodes hear each other perfectly and other nodes not at all."""

from collections.abc import Sequence
from typing import Literal

from pydantic import Field

from engine.core._medium.medium import Medium, Physical
from engine.documents.variant import Preset
from engine.networks.network import Position
from engine.radios._mac_choice import HintsByMac
from engine.radios._sleep import PRESET, MaySleep


class UnitDisk(MaySleep):
    """Linked nodes hear each other perfectly, others not at all; two frames at once destroy each other."""

    title = "Unit disk"
    presets = (
        Preset(
            "Unit disk",
            "One channel: linked nodes hear each other, two frames at once destroy each other.",
            {},
        ),
        Preset(
            "Sleeping radios",
            "Battery-powered nodes on the unit disk. A radio sleeps between short wake-ups, so a broadcast is "
            "repeated until all neighbours have woken.",
            PRESET,
        ),
    )
    protocol_hints = HintsByMac(period_factor=2.0, timeout_factor=2.0)

    kind: Literal["unit-disk"]
    mac: Literal["simple", "low-power-listening"] = Field(
        default="simple",
        description="how nodes share the channel; with low-power listening, radios sleep between short wake-ups",
        exclude_if=lambda mac: mac == "simple",  # documents without it stay readable for older versions
    )

    def medium(self, seed: int, peers: Sequence[Sequence[int]], positions: Sequence[Position]) -> Medium:
        """Return a medium in which every signal has a power of 1 mW, so that any overlapping signal destroys a frame."""
        physical = Physical(noise_mw=1e-3, sensitivity_mw=0.5, carrier_sense_mw=0.5)
        gain = [[(w, 1.0) for w in row] for row in peers]
        # The error table has one step: a frame is lost if its signal is less than twice the noise plus interference.
        return self._with_sleep(self.shared(physical, gain, ratios=[2.0], bit_hazards=[1e6, 0.0]), seed)
