"""Defines the default mobility model, in which all nodes are static."""

from typing import Literal

from engine.documents.variant import Preset
from engine.mobility.mobility import Mobility, Ways
from engine.networks.network import Network


class Static(Mobility):
    """Nodes move only when an event says so."""

    title = "Static nodes"
    presets = (Preset("Static nodes", "Nodes stay where they are.", {}),)
    moves = False

    kind: Literal["static"]

    def ways(self, network: Network, seed: int) -> Ways:
        """Return no paths, because no node is mobile."""
        return Ways()
