"""Defines the presets of LoRa and the limits of its modulation, which the radio and the readers of node lists share."""

from typing import TYPE_CHECKING, Annotated, Literal

from engine.documents.field_types import Number, WholeNumber

PRESETS = {
    "short-turbo": (7, 500e3, 5, 16),
    "short-fast": (7, 250e3, 5, 16),
    "short-slow": (8, 250e3, 5, 16),
    "medium-turbo": (9, 500e3, 5, 16),
    "medium-fast": (9, 250e3, 5, 16),
    "medium-slow": (10, 250e3, 5, 16),
    "long-turbo": (11, 500e3, 8, 16),
    "long-fast": (11, 250e3, 5, 16),
    "long-moderate": (11, 125e3, 8, 16),
    "long-slow": (12, 125e3, 8, 16),
    "lite-fast": (9, 125e3, 5, 16),
    "lite-slow": (10, 125e3, 5, 16),
    "narrow-fast": (7, 62.5e3, 6, 16),
    "narrow-slow": (8, 62.5e3, 6, 16),
    "tiny-fast": (7, 15.6e3, 5, 16),
    "tiny-slow": (8, 15.6e3, 6, 16),
    "meshcore": (8, 62.5e3, 5, 32),
}
"""The spreading factor, the bandwidth in Hz, the coding rate, and the symbols of the preamble."""

if TYPE_CHECKING:
    PresetName = str
else:
    PresetName = Literal[tuple(PRESETS)]
SpreadingFactor = Annotated[int, WholeNumber(7, 12)]
Bandwidth = Annotated[float, Number(7_800.0, 500_000.0, "hertz")]
CodingRate = Annotated[int, WholeNumber(5, 8)]
