"""Tells which signals a link of a run has."""

from math import log10
from typing import NamedTuple

from engine.radios.propagation import Propagation
from engine.run.environment.live_network import LiveNetwork
from engine.scenario.scenario import Scenario


class Received(NamedTuple):
    """The mean signal in one direction, and whether it is strong enough for a link."""

    dbm: float
    snr_db: float
    works: bool


def link_signals(
    scenario: Scenario, network: LiveNetwork, v: int, w: int
) -> tuple[Received, Received] | None:
    """Return what w hears from v and what v hears from w now, or None if the radio gives this pair no signal."""
    radio, p, q = scenario.radio, network.position(v), network.position(w)
    if not isinstance(radio, Propagation):
        return None
    if network.own is None:
        mw = radio.mean_power(scenario.seed, p, q)
        both = Received(
            dbm := 10 * log10(mw), dbm - radio.noise_dbm, radio.quality(mw) >= radio.least_quality
        )
        return both, both
    if (powers := network.own.dbm(network.ids[v], network.ids[w], p, q)) is None:
        return None
    ways = zip(powers, network.qualities(v, w), strict=True)
    there, back = (Received(dbm, dbm - radio.noise_dbm, ratio > 0) for dbm, ratio in ways)
    return there, back
