"""Keeps the automatic area of a network from following the radio's settings on an axis.

An area that grew with the transmit power would cancel its effect. So, as in `Scenario.of`, all radios of one kind share
the area of one of them.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any

from engine.core.errors import ScenarioError
from engine.radios.radio import Radio
from engine.radios.registry import load_radio
from engine.scenario.automatic_area import area
from engine.scenario.scenario import load_scenario

SIZES = ("topology.side_m", "topology.link_m")
_REGULAR = ("line", "ring", "star", "grid")


def has_automatic_area(document: Mapping[str, Any]) -> bool:
    """Return whether the size of a scenario's network may depend on its radio."""
    topology = document.get("topology")
    if not isinstance(topology, Mapping) or "side_m" in topology or "link_m" in topology:
        return False
    return "mean_degree" in topology or topology.get("kind") in _REGULAR


def first_of_each_kind(radios: Iterable[Any]) -> dict[str, Radio]:
    """Return the first valid radio with a range for each kind, from the `radio` objects of documents."""
    found: dict[str, Radio] = {}
    for settings in radios:
        if isinstance(settings, dict) and str(settings.get("kind")) not in found:
            with suppress(ScenarioError):  # it may be valid only with the values of an axis
                if (radio := load_radio(settings)).range_m() is not None:
                    found[radio.kind] = radio
    return found


def shared_area(document: dict[str, Any], radios: Mapping[str, Radio]) -> dict[str, float]:
    """Return the field that gives a scenario the area of the radio of its kind in `radios`, or {} if none is needed."""
    with suppress(ScenarioError):  # the run's row reports the error
        scenario = load_scenario(document)
        radio = radios.get(scenario.radio.kind, scenario.radio)
        if radio != scenario.radio:
            size = area(scenario.topology, radio, scenario.seed, scenario.mobility)
            return {f"topology.{name}": x for name, x in size.items()}
    return {}
