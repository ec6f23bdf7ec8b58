"""Gives the factors, thresholds and rates that version 3.0 derived from a radio."""

from itertools import count
from math import floor

from engine.core.declare import Role
from engine.networks.network import Network
from engine.radios.lora import LoRa
from engine.radios.radio import Radio
from engine.radios.shared_medium import SharedMedium
from engine.scenario.link_survey import LinkSurvey

_ROUND_FACTORS = (2, 5, 10, 20, 40, 60)
_BY_MAC = {"ieee802.15.4": (1, 3), "low-power-listening": (50, 100)}
_BY_KIND = {"unit-disk": (2, 2), "log-distance": (2, 6)}


def factors(radio: Radio) -> tuple[int, int]:
    """Return the radio's factors for periods and for timeouts."""
    if isinstance(radio, LoRa):
        factor = _round_factor(200 * radio.publication_s)
        return factor, 3 * factor
    return _BY_MAC.get(getattr(radio, "mac", "")) or _BY_KIND.get(radio.kind, (1, 1))


def period_factor(radio: Radio, network: Network) -> int:
    """Return the factor for periods, which is higher than the radio's own in a dense network."""
    usual = factors(radio)[0]
    if not isinstance(radio, SharedMedium):
        return usual
    size = radio.overhead_bytes + 12
    broadcast_s, unicast_s = (radio.channel_time_s(size, is_broadcast=x) for x in (True, False))
    air_time_s = (1 + max(map(len, network.adjacency))) * (2 * broadcast_s + 5 * unicast_s)
    needed = air_time_s / (0.5 if radio.sleeps else 0.25)
    return usual if needed <= usual else _round_factor(needed)


def _round_factor(least: float) -> int:
    return next((factor for factor in _ROUND_FACTORS if factor >= least), _ROUND_FACTORS[-1])


def rate_per_s(radio: Radio, publishers: int = 0) -> float:
    """Return the rate of each of that many publishers, or without them the radio's usual rate."""
    usual = 0.05 if radio.sleeps else 0.1 / radio.hop_scale
    if not (publishers and isinstance(radio, SharedMedium)):
        return usual
    most = 0.2 / (10 * radio.channel_time_s(radio.overhead_bytes + radio.payload_bytes) * publishers)
    rates = (float(f"{digit}e{-k}") for k in count(1) for digit in (5, 2, 1))
    return usual if usual <= most else next(rate for rate in rates if rate <= most)


def thresholds(radio: Radio, survey: LinkSurvey) -> dict[Role, float]:
    """Return the quality thresholds of link selection, or {} if they would admit even the weakest link."""
    if not survey.bottlenecks:
        return {}
    bottleneck = min(survey.bottlenecks)
    most_in, most_out = (0.95, 0.2) if radio.needs_metres else (0.9, 0.4)
    quality_in, quality_out = (floor(x * 20 + 1e-9) / 20 for x in (bottleneck + 0.05, bottleneck - 0.4))
    if survey.weakest >= (quality_in := min(most_in, quality_in)) - 0.2 - 1e-9:
        return {}
    return {Role.QUALITY_IN: quality_in, Role.QUALITY_OUT: min(most_out, max(0.05, quality_out))}
