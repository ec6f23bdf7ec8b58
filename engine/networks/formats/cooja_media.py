"""Computes the share of frames that arrive over a distance in those radio media of Cooja that depend only on distance.

Source: the classes UDGM, UDGMConstantLoss and LogisticLoss in Cooja's package `radiomediums`, with every radio at full
power. Collisions and interference are not converted.
"""

from collections.abc import Callable, Mapping
from functools import cache
from math import ceil, exp, floor, fsum, log10, tanh
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE
from engine.networks.formats.attributes import number_in

_STEPS_PER_DB = 10
"""The logistic medium's curve is computed at these steps and interpolated, with an error of about 0.0001 at most."""


class Medium(NamedTuple):
    """The range of a medium, and its delivery ratio by the distance in metres. `ratio_at` is None without losses."""

    range_m: float
    ratio_at: Callable[[float], float] | None


class Settings(NamedTuple):
    """The texts in the element `<radiomedium>` by their tags, and the file's name for errors."""

    texts: Mapping[str, str]
    file_name: str

    def number(self, tag: str, default: float, low: float = 0.0, high: float = 1.0) -> float:
        """Return a setting, or Cooja's default if the file omits it. Raises ScenarioError."""
        number = number_in(self.texts.get(tag, default))
        if number is None or not low <= number <= high:
            allowed = f"a number from {low:,.0f} to {high:,.0f}"
            problem = "not a number" if number is None else "out of range"
            raise ScenarioError(f"{self.file_name}, {tag}", self.texts[tag][:60], allowed, problem)
        return number


def _unit_disk(settings: Settings, *, is_constant: bool = False) -> Medium:
    """Return a unit disk. Unless the loss `is_constant`, it grows with the square of the distance."""
    range_m = settings.number("transmitting_range", 50.0, high=MAX_COORDINATE)
    # Old versions of Cooja call the sender's ratio `success_ratio`.
    sent = settings.number("success_ratio_tx", settings.number("success_ratio", 1.0))
    at_edge = settings.number("success_ratio_rx", 1.0)

    def ratio_at(distance_m: float) -> float:
        return sent * (1 - (1.0 if is_constant else min(1.0, distance_m / range_m) ** 2) * (1 - at_edge))

    return Medium(range_m, None if sent == at_edge == 1 else ratio_at)


def _logistic(settings: Settings) -> Medium:
    """Return the medium in which reception is a logistic function of the signal, averaged over each frame's noise."""
    if settings.texts.get("enable_time_variation", "").lower() == "true":
        raise ScenarioError(
            f"{settings.file_name}, enable_time_variation",
            "true",
            "false, which gives the losses at the start of the simulation",
            "the losses cannot be converted, because they change at random over time",
        )
    if "transmitting_range" not in settings.texts:
        raise ScenarioError(
            f"{settings.file_name}, transmitting_range",
            "nothing",
            "a range in metres, which gives the losses of the versions of Cooja that store it",
            "the losses cannot be converted, because without a range they depend on each mote's radio chip",
        )
    range_m = settings.number("transmitting_range", 0.0, high=MAX_COORDINATE)
    sent = settings.number("success_ratio_tx", 1.0)
    at_range_dbm = settings.number("rx_sensitivity", -100.0, -200, 0)
    half_dbm = settings.number("rssi_inflection_point", -92.0, -200, 0)
    exponent = settings.number("path_loss_exponent", 3.0, high=10)
    sigma_db = settings.number("awgn_sigma", 3.0, high=20)
    # The noise is sampled up to 5 standard deviations, at most 1 dB and half a standard deviation apart.
    per_sigma = max(2, ceil(sigma_db))
    deviations = [k / per_sigma for k in range(-5 * per_sigma, 5 * per_sigma + 1)]
    noise = [(sigma_db * z, exp(-z * z / 2)) for z in deviations]
    total = fsum(weight for _, weight in noise)

    @cache
    def received(step: int) -> float:
        # Unlike 1 / (1 + exp(-x)), the equal (1 + tanh(x / 2)) / 2 cannot overflow.
        return fsum(weight * (1 + tanh((step / _STEPS_PER_DB + db) / 2)) / 2 for db, weight in noise) / total

    def ratio_at(distance_m: float) -> float:
        if distance_m >= range_m:
            return 0.0
        signal_dbm = at_range_dbm - 10 * exponent * (log10(distance_m or 0.01) - log10(range_m))
        steps = min(signal_dbm - half_dbm, 150) * _STEPS_PER_DB
        below, above = received(floor(steps)), received(floor(steps) + 1)
        return sent * (below + (steps - floor(steps)) * (above - below))

    return Medium(range_m, ratio_at)


BY_DISTANCE: dict[str, Callable[[Settings], Medium]] = {
    "UDGM": _unit_disk,
    "UDGMConstantLoss": lambda settings: _unit_disk(settings, is_constant=True),
    "LogisticLoss": _logistic,
    "SilentRadioMedium": lambda _: Medium(0.0, None),
}
"""The media by the names of their classes. Each function raises ScenarioError for settings that it cannot convert."""
