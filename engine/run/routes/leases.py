"""Reads a layer's declarations of leases and of leaving, with the times that are in effect at a node."""

from typing import Any

from engine.core.declare import Layer, ProtocolSpec
from engine.core.leases import Leases, Leaving
from engine.run.routes.types import EntryLease, LeaseRules


def leases_of(layer: Layer) -> Leases | None:
    """Return the layer's leases, unless it has replaced a rule that they describe."""
    leases = layer.leases
    return leases if leases and leases.check in layer.every and leases.renewal in layer.on.values() else None


def leaving_of(spec: ProtocolSpec) -> Leaving | None:
    """Return what the protocol declares about unsubscribing, unless it has replaced the rule for that."""
    request: Any = spec.services.get("unsubscribe")
    return next((x.leaving for x in spec.layers if x.leaving and x.on.get(request) is x.leaving.rule), None)


def _limits_s(leases: Leases, st: Any, v: int) -> tuple[float, float]:
    """Return the ages beyond which node v's entries are stale and have expired."""
    factor = 1 if leases.factor is None else leases.factor(st, v)
    return float(getattr(st.par, leases.lease) * factor), float(getattr(st.par, leases.expiry) * factor)


def row_leases(layer: Layer, st: Any, v: int, channel: int, keys: list[int], now: float) -> list[EntryLease]:
    """Return the lease of each of these rows of node v's table, or no leases if the layer declares none."""
    if (leases := leases_of(layer)) is None:
        return []
    stale_s, expiry_s = _limits_s(leases, st, v)
    renewed = getattr(getattr(st, layer.key), leases.renewed)[v][channel]
    return [
        {
            "renewed_t": t,
            "state": "expired" if now - t > expiry_s else "stale" if now - t > stale_s else "fresh",
            "stale_s": stale_s,
            "expiry_s": expiry_s,
        }
        for t in (float(renewed[key]) for key in keys)
    ]


def lease_rules(spec: ProtocolSpec, layer: Layer, st: Any, v: int) -> LeaseRules | None:
    """Describe the layer's leases with the times of node v."""
    if (leases := leases_of(layer)) is None:
        return None
    if not hasattr(getattr(st, layer.key), leases.renewed):
        return None
    stale_s, expiry_s = _limits_s(leases, st, v)
    period = layer.every[leases.check]
    return {
        "message": next(m.name for m in spec.messages if layer.on.get(m.type) is leases.renewal),
        "lease": {"param": leases.lease, "seconds": stale_s, "phrase": "lease of"},
        "expiry": {"param": leases.expiry, "seconds": expiry_s, "phrase": "expiry at"},
        "check": {"param": period, "seconds": float(getattr(st.par, period)), "phrase": "check about every"},
        "on_expiry": "replace" if leases.candidate_text else "delete",
        "stale_text": leases.stale_text,
        "expiry_text": leases.expiry_text,
        "candidate_text": leases.candidate_text,
        "no_candidate_text": leases.no_candidate_text,
    }
