"""Describes the signals of links and the values of single nodes for the cards of the web UI."""

from math import log10

from backend.live.wire.world import OwnValues
from engine.radios.own_mesh import used_fields
from engine.radios.propagation import Propagation
from engine.run.run import Run


def has_own_values(run: Run) -> bool:
    """Return whether the radio uses signals or values of single nodes, or whether any node has a role."""
    return run.network.own is not None or run.scenario.sites().has("role")


def own_values(run: Run) -> OwnValues | None:
    """Return the values that apply in this run, or None if its nodes are equal and its links have no signals."""
    if not has_own_values(run):
        return None
    network, scenario = run.network, run.scenario
    own, ids = network.own, network.ids
    sites = own.sites if own else scenario.sites()
    nodes = list(map(sites.of, ids))
    values = OwnValues(roles=[node.role for node in nodes])
    if used := used_fields(scenario.radio, scenario.topology):
        values.tx_dbm = [node.tx_dbm for node in nodes]
        values.gain_dbi = [node.gain_dbi for node in nodes]
        values.uses_heights = "antenna_height_m" in used
        if values.uses_heights or sites.has("antenna_height_m"):
            values.antenna_height_m = [node.antenna_height_m for node in nodes]
    if isinstance(radio := scenario.radio, Propagation) and not scenario.mobility.moves:
        positions, noise_dbm = network.positions(), radio.noise_dbm
        heard = list(map(dict, own.gain(ids, positions) if own else radio.gain(scenario.seed, positions)))
        powers_mw = (mw for v, w in network.links for mw in (heard[v].get(w), heard[w].get(v)))
        values.snr_db = [round(10 * log10(mw) - noise_dbm, 2) if mw else None for mw in powers_mw]
        values.has_signals, values.noise_dbm = own is not None and own.is_measured, round(noise_dbm, 2)
    return values
