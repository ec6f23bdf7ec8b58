"""Implements automatic link selection: it chooses parameters with which a protocol routes only over good, stable links.

PSVR §3 assumes such links. A weak link often misses several hellos in a row, and each time the tree and the ring change
and publications are lost. If the scenario sets no threshold itself, this module therefore chooses two things:

- Thresholds, if the network can do without some of its weak links. They are the radio's `protocol_hints`, lowered until
  they admit the *bottleneck*: the weakest link that the network needs to stay connected. A low threshold admits weak
  links everywhere, so it is not lowered for a few nodes behind very poor links; a warning names these nodes. Parents become
  sticky, because nodes accept their links one by one, and each change of a parent would renumber the ring.
- A hello timeout that is so long that the links in use rarely time out. If all links are equally weak, as with a uniform
  loss, only the timeout changes.

If the network needs weak links that never change, a node keeps each link that it has accepted, with the longest timeout.
Retries get a frame over a weak link, but each dropped link of the tree renumbers the ring.

Nothing is chosen if most nodes move fast, because their links end before they are accepted.

The choice depends on the network and the radio at the start, and on the network's trace. It must not depend on the
commands or on the duration: a session changes both, and its document has to replay the same run. docs/traces.md has the
measurements behind the values.
"""

from collections.abc import Mapping
from math import ceil, floor
from typing import Any

from engine.core.declare import ProtocolSpec, Role
from engine.core.errors import ScenarioError
from engine.core.ordered_sum import ordered_sum
from engine.core.portable_math import log
from engine.core.promises import Promise
from engine.documents.written import written
from engine.layers import fallback_flood
from engine.layers.neighbourhood import STEP
from engine.networks.cuts import must_cut
from engine.networks.network import Network
from engine.radios.measured import Measured
from engine.radios.propagation import CELL_M
from engine.radios.radio import Radio
from engine.radios.shared_medium import SharedMedium
from engine.scenario.automatic.control_load import collision_share
from engine.scenario.link_survey import LUCK, LinkSurvey
from engine.scenario.scenario import Scenario

MOST_TIMEOUTS = 0.02
"""How many working links of the whole network may time out in a hello period."""
LONGEST_TIMEOUT = 6  # times the default: a longer timeout would hide failed nodes for too long
STEPS = 20  # a threshold is a multiple of 1 / STEPS
MEASURING_PERIODS, MOST_FAST = 35, 0.5
"""Links are selected unless more than this share of the nodes crosses the radio's range within so many periods."""
TRAVEL_PERIODS, MOST_TRAVELLING = 100, 0.1
"""A protocol that floods when a route breaks is better off without thresholds if more nodes move that soon."""
SPARE_FRAMES, FEWEST_NEIGHBOURS = 2, 8
"""A limit on links leaves this much room in the queue. A lower limit than the second might split the network."""
MARGIN = 0.4
"""Luck admits a weak link above its ratio too: by this share of the ratio's distance from 0 or 1."""


def select_links(
    scenario: Scenario, spec: ProtocolSpec, survey: LinkSurvey, values: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the parameters that automatic link selection changes, with their new values.

    `values` has all parameters before the selection.
    """
    given, radio = scenario.protocol.params, scenario.radio
    has_fallback = fallback_flood.PARAMS[0] in spec.all_params()
    if (
        scenario.link_selection == "off"
        or not scenario.may_have_weak_links
        or not _builds_routes(spec)
        or spec.name_of(Role.QUALITY_IN) in given
        or not links_last(scenario, survey.network)
        or (has_fallback and _travelling(scenario, survey.network) > MOST_TRAVELLING)
    ):
        return {}
    bottlenecks = survey.bottlenecks
    chosen: dict[str, Any] = {spec.name_of(role): x for role, x in thresholds(survey, radio).items()}
    # Sticky parents keep the tree from changing while nodes accept their links one by one.
    if chosen and any(p.name == "parent" and "sticky" in dict(p.choices) for p in spec.all_params()):
        chosen["parent"] = "sticky"
    # The timeout must suit the links that the thresholds admit, or all links if there are no thresholds.
    in_use = [
        [ratio for ratio in mean.values() if not chosen or ratio >= min(bottlenecks)] for mean in survey.means
    ]
    # Thresholds also admit some weaker links by luck, and the ratios do not include collisions.
    least_timeout_factor = 1 if not chosen else 3 if radio.shares_medium else 2
    if chosen and not has_fallback and _needs_lasting_weak_links(scenario, survey):
        bottleneck, least_timeout_factor = min(bottlenecks), LONGEST_TIMEOUT
        chosen[spec.name_of(Role.QUALITY_IN)] = _rounded_down(
            bottleneck + MARGIN * min(bottleneck, 1 - bottleneck)
        )
        chosen[spec.name_of(Role.QUALITY_OUT)] = 0.0
    chosen |= _timeout(spec, values, in_use, least_timeout_factor)
    # Parameters that the scenario sets itself are never overridden.
    return {name: x for name, x in chosen.items() if name not in given and x != values.get(name, x)}


def links_last(scenario: Scenario, network: Network) -> bool:
    """Return whether it pays to measure links, because most nodes stay within range of their neighbours meanwhile."""
    radio = scenario.radio
    if not scenario.mobility.moves:
        return True
    range_m = radio.range_m() or network.range_m or CELL_M
    within_s = MEASURING_PERIODS * radio.protocol_hints.period_factor
    return scenario.mobility.travellers(network, range_m, within_s) <= MOST_FAST * network.n


def _travelling(scenario: Scenario, network: Network) -> float:
    """Return the share of the nodes that leave their cell of shadowing now and then, which changes all their links."""
    within_s = TRAVEL_PERIODS * scenario.radio.protocol_hints.period_factor
    return scenario.mobility.travellers(network, CELL_M, within_s) / network.n


def _needs_lasting_weak_links(scenario: Scenario, survey: LinkSurvey) -> bool:
    """Return whether routes need weak links whose ratios never change. Declared defaults keep the usual thresholds."""
    is_lasting = not survey.network.changes and not _travelling(scenario, survey.network)
    return scenario.protocol_defaults == "auto" and is_lasting and survey.needs_weak_link(1.0 - LUCK)


def timeout_on_all_links(
    scenario: Scenario, spec: ProtocolSpec, survey: LinkSurvey, values: Mapping[str, Any]
) -> dict[str, float]:
    """Return a longer timeout for a protocol that uses all links, or {}. `values` has its timers.

    A node ignores a neighbour that has timed out. The longer timeouts of a shared medium suffice, unless the protocol
    assumes a static tree of brokers, and never repairs its routes. Mobile clients must soon notice a lost broker.
    """
    if scenario.link_selection == "off" or spec.has_far_messages:
        return {}
    if _builds_routes(spec):
        # Links without losses of their own get no thresholds, but in a large or dense network many hellos collide.
        radio, network = scenario.radio, survey.network
        if not radio.shares_medium or scenario.may_have_weak_links or not links_last(scenario, network):
            return {}
        return _timeout(spec, values, [[1.0 - collision_share(radio, network)] * len(network.links)], 1)
    if scenario.radio.shares_medium:
        never_repairs = spec.promises is not None and Promise.LINK_FAILS in spec.promises.weaknesses
        is_still = never_repairs and not _travelling(scenario, survey.network)
        return _timeout(spec, values, [], LONGEST_TIMEOUT, Role.SILENCE) if is_still else {}
    if not scenario.may_have_weak_links or not links_last(scenario, survey.network):
        return {}
    return _timeout(spec, values, [list(mean.values()) for mean in survey.means], 1)


def neighbour_limit(scenario: Scenario, spec: ProtocolSpec, survey: LinkSurvey) -> dict[str, int]:
    """Return a limit on a node's links if a frame for each of them would not fit into the transmit queue, or {}.

    A node of a tree writes to all its children at once, so it would lose the same frames in every period.
    Raises: ScenarioError if a node needs more links than that, as the centre of a star, and the queue is not written.
    """
    radio, name = scenario.radio, spec.name_of(Role.MOST_NEIGHBOURS)
    if not (name and "tree" in spec.overlays and isinstance(radio, SharedMedium)):
        return {}
    most = radio.queue - SPARE_FRAMES
    if not FEWEST_NEIGHBOURS <= most < max(map(len, survey.network.adjacency)):
        return {}
    usable = survey.accepted(0.0).adjacency
    degree = max(map(len, usable))
    if not must_cut(usable, most):
        return {name: most} if most < degree else {}
    # On a ring, a node also broadcasts its positions.
    is_chosen = written(radio, "queue") is None and name not in scenario.protocol.params
    if is_chosen and must_cut(usable, radio.queue - ("ring" in spec.overlays)):
        problem = f"missing: a node sends to up to {degree} neighbours at once, but its queue holds {radio.queue} frames"
        allowed = f"{degree + SPARE_FRAMES} or more; or {radio.queue}, to simulate the losses"
        raise ScenarioError("radio.queue", "nothing", allowed, problem)
    return {}


def _builds_routes(spec: ProtocolSpec) -> bool:
    """Return whether the protocol builds routes on the links that pass its quality threshold.

    Flooding does not, because it has only a neighbourhood layer. Messages to distant nodes take routes that ignore the
    threshold.
    """
    has_routes = sum(layer.judge is not None for layer in spec.layers) > 1 and not spec.has_far_messages
    return has_routes and bool(spec.name_of(Role.QUALITY_IN))


def thresholds(survey: LinkSurvey, radio: Radio) -> dict[Role, float]:
    """Return quality thresholds that soon admit the bottleneck link and then keep it.

    The result is empty if the thresholds would admit even the weakest link.
    """
    if not survey.bottlenecks:
        return {}
    bottleneck = min(survey.bottlenecks)
    hinted = radio.protocol_hints.values or Measured.protocol_hints.values
    # A link is accepted at `quality_in` and dropped below `quality_out`. Its measured quality varies by about LUCK.
    quality_in = min(hinted[Role.QUALITY_IN], _rounded_down(bottleneck + 1 / STEPS))
    if survey.weakest >= quality_in - LUCK - 1e-9:
        return {}
    quality_out = min(hinted[Role.QUALITY_OUT], max(1 / STEPS, _rounded_down(bottleneck - 2 * LUCK)))
    return {Role.QUALITY_IN: quality_in, Role.QUALITY_OUT: quality_out}


def accepting_periods(quality_in: float) -> int:
    """Return the hello periods until the measured quality of a perfect link reaches this threshold."""
    # The measured quality starts at 0, and each hello closes 1 / STEP of its gap to 1.
    return ceil(log(max(1.0 - quality_in, 0.005)) / log(1.0 - 1.0 / STEP))


def _rounded_down(share: float) -> float:
    """Round a delivery ratio down to a multiple of 1 / STEPS, tolerating floating-point error."""
    return floor(share * STEPS + 1e-9) / STEPS


def _timeout(
    spec: ProtocolSpec,
    values: Mapping[str, Any],
    in_use: list[list[float]],
    least: int,
    role: Role = Role.TIMEOUT,
) -> dict[str, float]:
    """Return the timeout with this role, with which the links `in_use` rarely time out, or {} if it need not rise.

    The value is the smallest sufficient multiple of the default, from `least` to LONGEST_TIMEOUT times.
    """
    declared = {p.name: p for p in spec.all_params()}
    timeout = declared.get(spec.name_of(role))
    if timeout is None or timeout.multiple_of not in declared:
        return {}
    # The timeout is declared as a multiple of the hello period.
    default_periods = timeout.default / declared[timeout.multiple_of].default
    for factor in range(least, LONGEST_TIMEOUT + 1):
        missed_hellos = floor(factor * default_periods)
        # A link times out if that many hellos in a row are lost. The sum is the expected number of such links.
        if all(
            ordered_sum((1.0 - ratio) ** missed_hellos for ratio in ratios) <= MOST_TIMEOUTS
            for ratios in in_use
        ):
            break
    seconds = min(timeout.hi, float(f"{factor * default_periods * values[timeout.multiple_of]:.6g}"))
    return {timeout.name: seconds} if factor > 1 and seconds > values[timeout.name] else {}
