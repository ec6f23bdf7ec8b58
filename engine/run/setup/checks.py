"""Checks that a scenario's protocol, network, parameters and events are compatible with each other."""

from collections.abc import Sequence
from math import inf
from typing import Any, NamedTuple

from engine.commands.add_node import AddNode
from engine.commands.command import Command
from engine.core.declare import ProtocolSpec, Role
from engine.core.errors import ScenarioError
from engine.networks.network import Network
from engine.registry import parameters, protocol
from engine.run.environment.chosen_nodes import with_ids
from engine.run.environment.inputs import knows_places
from engine.run.setup.settled import settled
from engine.scenario.automatic.link_selection import select_links
from engine.scenario.automatic.parameters import automatic_parameters, timers
from engine.scenario.automatic.rivals import check_variants
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario, Settled
from engine.scenario.schedule import check_events


class Checked(NamedTuple):
    """A valid scenario with its automatic values. `params` has all parameters before automatic link selection."""

    scenario: Settled
    network: Network
    survey: LinkSurvey
    params: dict[str, Any]
    automatic_params: dict[str, Any]
    subscriptions: int
    """The peak number of simultaneous subscriptions."""


def checked(scenario: Scenario, *, drawn: bool = True) -> Checked:
    """Choose the settings that a scenario omits, and validate it.

    For `drawn`, see Run. Raises ScenarioError if protocol, network, parameters and events are incompatible.
    """
    spec = protocol(scenario.protocol.name)
    scenario, whole = settled(scenario, drawn=drawn or knows_places(spec))
    check_variants(scenario, scenario.compare, whole)
    network = whole.without_access_links() if spec.has_far_messages else whole
    survey = LinkSurvey(network, scenario.radio, max(0.0, scenario.duration_s - scenario.trace_delay_s))
    automatic = automatic_parameters(scenario, spec, survey, whole)
    values = _parameters(spec, scenario, network, automatic)
    subscriptions = most_subscriptions(spec, values, network, scenario)
    for k, event in enumerate(scenario.events):
        event.check_protocol(spec, f"events[{k}]")
        event.check_radio(scenario.radio, f"events[{k}]")
    check_workload(scenario, spec)
    return Checked(scenario, network, survey, values, automatic, subscriptions)


def with_timers(scenario: Scenario, spec: ProtocolSpec) -> dict[str, Any]:
    """Return the written parameters with the automatic timers that are known without a network, for validation."""
    given = scenario.protocol.params
    return given if scenario.protocol_defaults == "declared" else timers(spec, scenario.radio, given) | given


def _parameters(
    spec: ProtocolSpec, scenario: Scenario, network: Network, automatic: dict[str, Any]
) -> dict[str, Any]:
    """Return the validated values of all protocol parameters, before automatic link selection.

    A node accepts a link at the quality `quality_in`, and drops it below `quality_out`. If only `quality_out` is given, it
    is checked against the `quality_in` that link selection will choose.
    """
    joining = [event.id for event in scenario.events if isinstance(event, AddNode)]
    given, quality_in, quality_out = (
        with_ids(spec, automatic | scenario.protocol.params, network, joining),
        spec.name_of(Role.QUALITY_IN),
        spec.name_of(Role.QUALITY_OUT),
    )
    if quality_in in given or not given.get(quality_out):
        return parameters(spec, given, network.ids)
    without_quality_out = parameters(
        spec, {name: x for name, x in given.items() if name != quality_out}, network.ids
    )
    selected = select_links(scenario, spec, LinkSurvey(network, scenario.radio), without_quality_out)
    if quality_in not in selected:
        return parameters(spec, given, network.ids)
    try:
        # Validate with the selected threshold, but return its default, because the selection is applied later.
        return parameters(spec, {**given, quality_in: selected[quality_in]}, network.ids) | {
            quality_in: without_quality_out[quality_in]
        }
    except ScenarioError as error:
        allowed = f"{error.allowed} (automatic link selection chooses {quality_in}, unless you set it too)"
        raise ScenarioError(error.path, error.value, allowed, error.problem) from None


def most_subscriptions(
    spec: ProtocolSpec, values: dict[str, Any], network: Network, scenario: Settled
) -> int:
    """Return the peak number of simultaneous subscriptions. Raises ScenarioError for events that do not fit the network."""
    # A broker that misses an unsubscription keeps the record.
    kept_s = values.get(spec.name_of(Role.FORGET), inf if "brokers" in spec.overlays else 0.0)
    return check_events(scenario, network, kept_s)


def check_workload(scenario: Scenario, spec: ProtocolSpec) -> None:
    """Raise ScenarioError if the workload needs publish/subscribe or content filters, and the protocol lacks them."""
    if scenario.workload is not None and not {"subscribe", "unsubscribe", "publish"} <= spec.services.keys():
        allowed = f"no workload with protocol {spec.name}, or another protocol"
        raise ScenarioError("workload", "a workload", allowed, f"{spec.title} serves no applications")
    if scenario.workload is not None and scenario.workload.content is not None and not spec.by_content:
        allowed = f"channels with protocol {spec.name}, or another protocol"
        raise ScenarioError("workload.content", "attributes", allowed, f"{spec.title} supports only channels")


def check_channels(
    scenario: Scenario, spec: ProtocolSpec, room: int, known: Sequence[str] | None = None
) -> list[str]:
    """Return the channels that the workload and the events use. Raises ScenarioError if there are more than `room`.

    `known`: the result for this scenario without its last event, so that only that event is checked.
    """
    limit_parameter = spec.name_of(Role.CHANNELS)
    # A content-based protocol has no limit on channels unless the scenario sets it.
    if spec.by_content and limit_parameter not in scenario.protocol.params:
        return []
    hint = f", or a larger protocol.params.{limit_parameter}" if limit_parameter else ""
    names = list(known or (scenario.workload.names if scenario.workload else ()))
    if len(names) > room:
        allowed = f"at most {room}{hint}"
        raise ScenarioError("workload.channels", len(names), allowed, "too many channels")
    first = 0 if known is None else len(scenario.events) - 1
    for k, event in enumerate(scenario.events[first:], first):
        name = getattr(event, "channel" if spec.by_content else "channel_name", None)
        if name is not None and name not in names:
            names.append(name)
            if len(names) > room:
                allowed = f"at most {room} channels{hint}"
                raise ScenarioError(f"events[{k}].channel", name, allowed, "too many channels")
    return names


def check_later_events(grown: Settled, event: Command, network: Network, now: float) -> None:
    """Raise ScenarioError if the live command `event` makes a later event of the scenario impossible.

    `grown` is the scenario with the command appended. Such a scenario could be neither simulated nor opened again.
    """
    last_s = max(later.t for later in grown.events)
    if last_s <= now:
        return
    try:
        check_events(grown, network)
    except ScenarioError as error:
        allowed = f"this command after {last_s:g} s, or in a scenario without {error.path.split('.')[0]}"
        problem = "a later event of this scenario would no longer be possible"
        raise ScenarioError("event.do", event.do, allowed, problem) from None
