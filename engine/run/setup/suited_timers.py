"""Computes the timers that suit a radio. The set-up panel applies the same hints in frontend/src/run/radios.ts."""

from collections.abc import Mapping
from typing import Any

from engine.core.declare import ProtocolSpec, Role
from engine.radios.radio import Radio


def longer_timers(spec: ProtocolSpec, radio: Radio, params: Mapping[str, Any]) -> dict[str, float]:
    """Return the recommended value of each parameter that is lower in `params`, or by default, than suits the radio."""
    hints, longer = radio.protocol_hints, {}
    for p in spec.all_params():
        if p.kind != "float" or not p.default or (p.unit != "s" and p.name not in hints.factors):
            continue
        usual = hints.timeout_factor if p.role is Role.TIMEOUT else hints.period_factor
        suited = min(p.hi, float(f"{p.default * hints.factors.get(p.name, usual):.6g}"))
        if (params.get(p.name) or p.default) < suited:
            longer[p.name] = suited
    return longer
