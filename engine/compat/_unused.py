"""Keeps released functions and constants that Ringcast itself no longer uses."""

from collections.abc import Callable, Mapping, Sequence
from math import inf
from typing import Any

from engine.commands.command import Command
from engine.core._medium import ieee802154, medium
from engine.core.contents import NodeObjects
from engine.core.declare import Input, Int, ProtocolSpec, Role
from engine.networks.network import Network
from engine.plugins.class_hash import _Description
from engine.radios.radio import ProtocolHints, Radio
from engine.run._measure.books import books_of
from engine.run._measure.outlook import since_correct
from engine.run._records.deliveries import Publication
from engine.run._setup.link_selection import select_links
from engine.run._setup.link_survey import LinkSurvey
from engine.run._simulation.copies import idle_advice
from engine.run.state import RunState
from engine.run.why.case import Case
from engine.run.why.story import Hop
from engine.scenario.scenario import Scenario

WANTS = Input("subscribed channels", 0, "channels")
FILTERS = Int("Channels of a subscriber", 0, "channels")


def bits_on_air(net: Any, x: int) -> int:
    """Return the number of bits in the current transmission of frame x."""
    return ieee802154.bits_on_air(net, x) if net.mac[medium.STANDARD] else int(net.frames[x][medium.M_BITS])


def link_loss(simulation: Any, v: int, w: int) -> Any:
    """Return the loss probability from node v to node w."""
    return simulation.losses.of(v, w)


def set_losses(simulation: Any) -> None:
    """Apply the current loss probabilities to all links."""
    simulation.losses.apply(simulation.sim, simulation.network.links)


def describe_classes(objects: NodeObjects, is_foreign: Callable[[Any], bool]) -> list[str]:
    """Return lines of text that change whenever the behaviour of the protocol's classes can change."""
    return list(_Description(objects.functions, objects.classes).of(objects.classes))


def commands_since_correct(run: RunState, until: float) -> list[Command]:
    """The commands up to `until` that came after the last time that all layers were correct for a whole round.

    A shorter time does not count, because a fault may take a moment to show. The latest fault is always among them.
    """
    begin, end = since_correct(run, until)
    return run.disturbances()[begin:end]


def suited_params(spec: ProtocolSpec, hints: ProtocolHints) -> dict[str, float]:
    """Return the protocol parameters whose defaults do not suit a radio model, with the values that its `hints` suggest.

    A hint gives a value directly, or a factor for periods and timeouts.
    """
    suited = {}
    for p in spec.all_params():
        value = hints.values.get(p.role) if p.role else None
        if value is None and p.unit == "s" and p.kind == "float" and p.default not in (None, inf, -inf):
            # A duration without a hinted value is scaled, rounded to six digits, and kept within the parameter's bounds.
            factor = hints.timeout_factor if p.role is Role.TIMEOUT else hints.period_factor
            value = min(p.hi, max(p.lo, float(f"{p.default * factor:.6g}")))
        if value is not None and value != p.default:
            suited[p.name] = value
    return suited


def positions_of_receiver(case: Case, hop: Hop) -> list[int]:
    """Return the ring positions that the hop's receiver had after it handled the message."""
    look = case.looks.get((hop.seq, hop.to))
    return [] if look is None else look.positions


def delivery_counts(run: RunState, publications: Sequence[Publication]) -> dict[str, Any]:
    """Return the final totals of deliveries, hops, duplicates and transmissions of these publications, by name."""
    return books_of(run).sums(publications)


def buffers_are_idle(simulation: Any) -> bool:
    """Return whether the protocol is MPL and all its timers have expired."""
    return bool(idle_advice(simulation))


def selected_params(
    scenario: Scenario, spec: ProtocolSpec, network: Network, values: Mapping[str, Any], mobile: int
) -> dict[str, Any]:
    """Return the parameters that automatic link selection changes, with their new values."""
    return select_links(scenario, spec, LinkSurvey(network, scenario.radio), values, mobile)


def needs_weak_link(network: Network, radio: Radio, quality_in: float) -> bool:
    """Return whether the network's connectivity depends on a link whose delivery ratio is at most `quality_in`."""
    return LinkSurvey(network, radio).needs_weak_link(quality_in)
