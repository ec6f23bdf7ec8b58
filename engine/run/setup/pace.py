"""Decides without a network which protocols and radios may change the automatic times."""

from contextlib import suppress

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.written import written
from engine.registry import protocol as protocol_named
from engine.scenario.automatic.control_load import is_overlay
from engine.scenario.automatic.rate import usual_rate_per_s
from engine.scenario.automatic.shared_times import OF_VARIANTS, omits_times
from engine.scenario.scenario import Scenario


def pacing_protocol(scenario: Scenario) -> ProtocolSpec | None:
    """Return the protocol's declaration if the times may depend on it: it has parameters or periods of its own."""
    return _declaration(scenario) if scenario.protocol.params or _has_own_periods(scenario) else None


def _has_own_periods(scenario: Scenario) -> bool:
    spec = _declaration(scenario) if scenario.radio.shares_medium else None
    return spec is not None and is_overlay(spec)


def _declaration(scenario: Scenario) -> ProtocolSpec | None:
    with suppress(ScenarioError):  # a plug-in may be loaded later, and a run reports an unknown name
        return protocol_named(scenario.protocol.name)
    return None


def pace(scenario: Scenario) -> object:
    """Return all that the automatic times take from the protocol and the radio. It is only tested for equality.

    Rivals with an equal pace get the same times, so no network is needed to compare them.
    """
    radio, protocol = scenario.radio, scenario.protocol
    speed = radio.time_scale, usual_rate_per_s(radio), radio.protocol_hints
    timers = {name: x for name, x in protocol.params.items() if name.endswith("_s") or "quality" in name}
    own = (protocol.name, timers) if timers or _has_own_periods(scenario) else None
    if scenario.workload is None:
        if written(scenario, "duration_s") is not None and radio.time_scale == 1:
            return "no warm-up"
    elif written(scenario.workload, "start_s") is not None and own is None:
        return speed
    has_plain_links = not (radio.shares_medium or radio.needs_metres or scenario.may_have_weak_links)
    return (
        speed if has_plain_links else radio,
        own,
        scenario.protocol_defaults,
        scenario.link_selection,
    )


def pacing_names(scenario: Scenario) -> set[str]:
    """Return the compared protocols whose source may change a scenario's times, whatever that source is now."""
    rivals = map(scenario.of, scenario.compare) if omits_times(scenario) else ()
    return {x.protocol.name for x in rivals if x.protocol.params or x.radio.shares_medium}


def pacing_rivals(scenario: Scenario) -> list[Scenario]:
    """Return the compared runs that may delay or lengthen a scenario's own run. Raises ScenarioError."""
    if not (scenario.compare and omits_times(scenario)):
        return []
    sharing = (x for x in scenario.compare if not x.values(*OF_VARIANTS))
    return [rival for rival in map(scenario.of, sharing) if pace(rival) != pace(scenario)]
