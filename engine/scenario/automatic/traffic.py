"""Chooses the rate and the start of the traffic, the warm-up and the duration.

The choices depend on the protocol only through its start-up and its slowness, which `start_up.py` estimates.
Times are counted in *periods*: the radio's factor for periods in seconds, or an overlay's own longer period.
"""

from collections.abc import Callable
from math import ceil, floor, inf
from typing import Any, cast

from engine.commands.command import Command
from engine.commands.losses import LossBurst
from engine.commands.note import Note
from engine.commands.publish import Publish
from engine.commands.registry import AnyCommand
from engine.commands.request import Request
from engine.commands.storm import Storm, follows_traffic
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_EVENTS, MAX_TIME_S
from engine.documents.written import with_automatic, written
from engine.networks.network import Network
from engine.radios.radio import Radio
from engine.scenario.automatic import traces
from engine.scenario.automatic.rate import at_most, rate_per_s, usual_rate_per_s
from engine.scenario.automatic.start_up import Slowness, slowness
from engine.scenario.scenario import Scenario, Settled
from engine.scenario.workload import Workload

PUBLICATIONS, LEASES_PERIODS = 30, 20
"""The measured span has this many publications of each publisher at the radio's usual rate, and this many periods.

The periods hold two of the longest automatic leases, and written timers add to them what they add to the start-up.
"""
FEWEST_PUBLICATIONS = 5
"""A low written rate lengthens the run to this many publications of each publisher."""
MOST_PUBLICATIONS = MAX_EVENTS // 2
"""A long trace lowers the automatic rate to this many publications in total."""
LEAST_SHARE = 0.2
"""The traffic gets this share of a short written duration, or the time of one publication if that is longer."""
HEALING_PERIODS = 100
"""In this time the built-in protocols recover from a fault, and their recovery time becomes final."""


def with_traffic(
    scenario: Scenario,
    network: Callable[[], Network],
    ready_s: Callable[[], float],
    spec: ProtocolSpec | None,
) -> Settled:
    """Return the scenario with its automatic times and rate. `ready_s` returns the end of the start-up.

    It and `network` are called only if the result depends on them. Without the protocol's declaration `spec`, its own
    timers are ignored. Raises ScenarioError.
    """
    radio, workload = scenario.radio, scenario.workload
    duration_s, warmup_s = written(scenario, "duration_s"), written(scenario, "warmup_s")
    start_s: Any = written(workload, "start_s") if workload else None
    # A slow radio has a warm-up even without traffic, because its start-up would dominate the energy.
    has_warmup = start_s is None and (workload is not None or radio.time_scale > 1)
    if start_s is None and (has_warmup or duration_s is None):
        start_s = min(ready_s(), latest_start_s(scenario))
    changes, delay_s = traces.changes_of_traces(scenario, network), written(scenario, "trace_delay_s")
    if delay_s is None:
        # Without traffic, the traces wait only for an automatic warm-up.
        waits = has_warmup and (workload is not None or (warmup_s is None and start_s < (duration_s or inf)))
        delay_s = traces.delay_s(scenario, changes, start_s) if waits else 0.0
    slow = slowness(scenario, network, spec) if changes or duration_s is None else Slowness()
    trace_end_s = _trace_end_s(changes, delay_s, radio, slow)
    if duration_s is None:
        if changes is not None and changes.last_s > MAX_TIME_S:
            problem = f"missing: the trace lasts {changes.last_s:,.0f} s, which is longer than any run"
            allowed = f"up to {MAX_TIME_S:,.0f} s of it; or raise the speed of a link trace"
            raise ScenarioError("duration_s", "nothing", allowed, problem)
        begin_s = max(start_s, warmup_s or 0.0)
        duration_s = max(trace_end_s, _duration_s(scenario, begin_s, slow))
    if warmup_s is None:
        is_measured = has_warmup and any(e.t < start_s and _ends_warmup(e) for e in scenario.events)
        warmup_s = start_s if has_warmup and start_s < duration_s and not is_measured else 0.0
    if workload is not None:
        if (rate := written(workload, "rate_per_s")) is None:
            traced_s = min(trace_end_s, duration_s, workload.end_s or inf) - start_s
            rate = _within_limit(rate_per_s(scenario, network), workload, network, traced_s)
        workload = with_automatic(workload, start_s=start_s, rate_per_s=rate)
        if written(workload, "subscribers") is None:
            workload = with_automatic(workload, subscribers=_subscriber(workload, network(), scenario.seed))
    times = {"duration_s": duration_s, "warmup_s": warmup_s, "trace_delay_s": delay_s}
    return cast(Settled, with_automatic(scenario, workload=workload, **times))


def with_live_command(scenario: Settled, event: AnyCommand, network: Network, spec: ProtocolSpec) -> Settled:
    """Return the scenario with a live command appended, such that a new set-up repeats the run so far."""
    has_plans = scenario.workload is not None or any(map(follows_traffic, scenario.events))
    if (
        has_plans
        and written(scenario, "duration_s") is None
        and _may_lengthen(scenario, event, network, spec)
    ):
        # The run has already planned its traffic or faults until its automatic end.
        scenario = scenario.model_copy(update={"duration_s": scenario.duration_s})
    if written(scenario, "warmup_s") is None and event.t < scenario.warmup_s and _ends_warmup(event):
        scenario = with_automatic(scenario, warmup_s=0.0)
    changes = traces.changes_of_traces(scenario, lambda: network) if scenario.trace_delay_s else None
    if changes is not None and traces.is_timed_for(changes, event, scenario.trace_delay_s):
        scenario = scenario.model_copy(update={"trace_delay_s": scenario.trace_delay_s})
    return scenario.with_event(event)


def _may_lengthen(scenario: Settled, event: Command, network: Network, spec: ProtocolSpec) -> bool:
    """Return whether a further command may change the automatic duration."""
    # A rival may need more time for it. With far messages, `network` lacks the clients' links, which the times count.
    if scenario.compare or (spec.has_far_messages and network.home is not None):
        return _including(event, scenario.radio, Slowness()) > 0
    slow = slowness(scenario, lambda: network, spec) if _needs_recovery(event) else Slowness()
    return _including(event, scenario.radio, slow) > scenario.duration_s


def latest_start_s(scenario: Scenario) -> float:
    """Return the latest automatic start that leaves the traffic enough time before its written end."""
    if (workload := scenario.workload) is None:
        return inf
    end_s = min(t for t in (written(scenario, "duration_s"), workload.end_s, MAX_TIME_S) if t is not None)
    # The traffic never needs more than the usual span, so writing an automatic duration does not move the start.
    needed_s = min(max(LEAST_SHARE * end_s, 1 / usual_rate_per_s(scenario.radio)), _span_s(scenario.radio))
    return float(max(end_s / 2, floor(end_s - needed_s)))


def _ends_warmup(event: Command) -> bool:
    """Return whether the warm-up would hide a command's result. Recoveries from faults are measured in it too."""
    return isinstance(event, Publish)


def _subscriber(workload: Workload, network: Network, seed: int) -> int | tuple[str]:
    """Return the count of one random subscriber, or the next node if the draw gives the only publisher."""
    drawn = with_automatic(workload, subscribers=1).chosen_nodes(network, seed)
    nodes = list(network.served())
    if drawn["publishers"] != drawn["subscribers"] or len(nodes) == 1:
        return 1
    return (nodes[(nodes.index(network.ids[drawn["subscribers"][0]]) + 1) % len(nodes)],)


def _duration_s(scenario: Scenario, begin_s: float, slow: Slowness) -> float:
    """Return the end of the measured span that begins at `begin_s`, or a later time that leaves nothing out."""
    radio, workload = scenario.radio, scenario.workload
    leases_s = ceil(LEASES_PERIODS * _period_s(radio, slow) + slow.settling_s)
    ends_s = [begin_s + max(_span_s(radio), leases_s)]
    ends_s += (_including(event, radio, slow) for event in scenario.events)
    if workload is not None:
        ends_s.append(workload.end_s or 0.0)
        if rate := written(workload, "rate_per_s"):
            ends_s.append(begin_s + ceil(min(MAX_TIME_S, FEWEST_PUBLICATIONS / rate)))
    return float(min(MAX_TIME_S, max(ends_s)))


def _trace_end_s(changes: traces.Changes | None, delay_s: float, radio: Radio, slow: Slowness) -> float:
    """Return the duration that includes a whole span of the traces, and the recovery from their last change."""
    if changes is None:
        return 0.0
    after_s = max(_span_s(radio) / 3, _recovery_s(radio, slow))
    end_s = delay_s + max(changes.first_s + _span_s(radio), changes.last_s + after_s)
    return float(ceil(min(MAX_TIME_S, end_s)))


def _within_limit(rate: float, workload: Workload, network: Callable[[], Network], traced_s: float) -> float:
    """Return the rate, or a lower round rate if a trace of this length would need too many publications."""
    if traced_s <= 0:
        return rate
    most = MOST_PUBLICATIONS / traced_s / max(1, len(workload.chosen_nodes(network(), 0)["publishers"]))
    return at_most(rate, most)


def _span_s(radio: Radio) -> int:
    return round(
        max(PUBLICATIONS / usual_rate_per_s(radio), LEASES_PERIODS * radio.protocol_hints.period_factor)
    )


def _period_s(radio: Radio, slow: Slowness) -> float:
    return max(radio.protocol_hints.period_factor, slow.own_period_s)


def _lasts_s(event: Command) -> float:
    return (event.duration_s or 0.0) if isinstance(event, LossBurst | Storm) else 0.0


def _needs_recovery(event: Command) -> bool:
    return bool(event.disturbs or _lasts_s(event)) and not isinstance(event, Request)


def _including(event: Command, radio: Radio, slow: Slowness) -> int:
    """Return the duration that includes a command's effect: the recovery from a fault, or a publication's delivery."""
    if follows_traffic(event) or isinstance(event, Note):
        return 0
    if not _needs_recovery(event):
        return ceil(event.t + _span_s(radio) / 3)
    if (end_s := event.t + _lasts_s(event)) == 0:  # it is part of the initial state
        return 0
    return ceil(end_s + _recovery_s(radio, slow))


def _recovery_s(radio: Radio, slow: Slowness) -> float:
    # A timeout passes until the fault is noticed, and another until the recovery time is final.
    # Wrong state, as after a corruption or the root's failure, must die out before the start-up is repeated.
    return HEALING_PERIODS * _period_s(radio, slow) + 2 * (slow.settling_s + slow.noticing_s)
