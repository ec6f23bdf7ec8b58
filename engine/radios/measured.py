"""Defines the measured radio, which takes the loss in each direction of a link from its measured transmit quality."""

from typing import Annotated, Literal

from pydantic import Field

from engine.documents.field_types import Fraction, Number, WholeNumber
from engine.documents.variant import Preset
from engine.networks.network import Network
from engine.radios.radio import ProtocolHints, Radio


class Measured(Radio):
    """Every link loses in each direction what was measured there; links without transmit qualities lose nothing."""

    title = "As measured"
    label = "Measured radio"
    phrase = "measured link losses"
    presets = (
        Preset(
            "As measured",
            "Links have the loss that the routers measured in each direction. Unicast messages are "
            "retransmitted, as in Wi-Fi.",
            {"delay_s": 0.12},
        ),
    )
    needs_quality = True
    protocol_hints = ProtocolHints(values={"quality_in": 0.9, "quality_out": 0.4})

    kind: Literal["measured"]
    loss: Fraction = Field(default=0.0, description="the least loss of a link, also where less was measured")
    delay_s: Annotated[float, Number(0.0001, 10, "seconds")] = Field(
        default=0.01, description="the time that a frame takes over a link"
    )
    retries: Annotated[int, WholeNumber(0, 100)] = Field(
        default=3, description="the maximum number of retransmissions of a lost unicast message"
    )

    @property
    def constant_delay_s(self) -> float | None:
        """The delay of every message."""
        return self.delay_s

    @property
    def tries(self) -> int:
        """The number of attempts to send a unicast message, including the first."""
        return 1 + self.retries

    def link_losses(self, network: Network) -> dict[tuple[int, int], float]:
        """Return the loss probability of each directed link that has a measurement.

        If only one direction was measured, the other gets the same loss. Other links, such as tunnels, lose nothing.
        """
        losses = {}
        for (a, b), (there, back) in zip(network.links, network.quality or (), strict=False):
            # `there` and `back` are the delivery ratios of the two directions, and 0 means "not measured".
            if there or back:
                losses[a, b], losses[b, a] = 1.0 - (there or back), 1.0 - (back or there)
        return losses
