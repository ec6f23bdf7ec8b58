"""Warns if a protocol's periodic messages overload a shared medium, and says which periods would do.

The load is what the nodes try to send, because what they do send cannot exceed the channel's capacity. It is estimated from
counters that every run keeps, so the simulation does no extra work. Only if it is too high does `periodic_sends` observe
which messages are periodic. If it finds none, as with timers that restart themselves, all control messages count.
With sleeping radios, a frame counts with its whole train, which is far longer for a broadcast than for a unicast.
"""

from collections.abc import Callable, Collection, Mapping
from math import ceil, floor, inf, log10
from operator import add
from typing import Any, NamedTuple

from engine.core.declare import Param, ProtocolSpec
from engine.core.medium.meter import frame_sizes
from engine.core.trace import BUSY
from engine.core.warning_kinds import NO_FORM, PROTOCOL, Advice, RunWarning, WarningKind
from engine.core.warning_text import parameter, titled
from engine.documents.wording import enumerated
from engine.radios.radio import Radio
from engine.radios.shared_medium import SharedMedium
from engine.radios.sleep import VALIDATED_LOAD
from engine.run.setup.setup import Setup
from engine.run.simulation.energy import RadioUse, radio_use, read_meter
from engine.run.simulation.simulation import Simulation
from engine.run.warnings.periodic_sends import Period, Periods
from engine.scenario.automatic.control_load import (
    OVERLOAD,
    TINY_NODES,
    TINY_OVERLOAD,
    bearable_load,
    control_loads,
)
from engine.scenario.automatic.parameters import timers

TARGET = 0.05
"""The advice aims at this share, because hidden terminals collide well below `OVERLOAD`, and hellos grow as links form."""
NOTICEABLE = 0.2
"""Without this share of measured air time around a node, the load is not estimated."""
SHORTEST_S = 5.0
"""A shorter run shows only the burst at the start."""
OTHER_REMEDY = "Use a protocol without periodic messages, such as managed-flooding, or a faster radio"
SLEEPING_REMEDY = f"Shorten {titled('radio.wake_interval_s')}, or use a protocol with fewer periodic messages"


class _Remedy(NamedTuple):
    """What to do about an overload: in words, and as a form."""

    text: str
    advice: Advice


def overload_warnings(
    made: Setup, simulation: Simulation, params: Mapping[str, Any], observe: Callable[[], Periods]
) -> list[RunWarning]:
    """Return a warning if periodic messages have needed too much of the air time around a node.

    `observe` returns the result of `periodic_sends`, which is expensive.
    """
    now = simulation.sim.now
    if not simulation.radio.shares_medium or now < SHORTEST_S:
        return []
    use = radio_use(simulation)
    # A radio that sleeps receives only a small part of the trains around it.
    occupied_s = read_meter(simulation).get("trains_s") or map(add, use.receiving_s, use.air_time_s)
    busy = [v for v, seconds in enumerate(occupied_s) if seconds > NOTICEABLE * now]
    if not busy:
        return []
    messages = simulation.spec.messages
    sent = [kind for kind, m in enumerate(messages) if m.shape != "local" and simulation.sim.counts[kind]]
    control = [kind for kind in sent if messages[kind].shape != "publication"]
    # Declared timers maintain a structure, but the timers of a class may also be what spreads its publications.
    suspects = control if simulation.spec.nodes.declares_timers else sent
    most = TINY_OVERLOAD if made.first_network.n <= TINY_NODES else OVERLOAD
    if all(
        sum(_loads(simulation, use, dict.fromkeys(kinds, 1.0), busy)[1].values()) <= most
        for kinds in (control, suspects)
    ):
        return []
    periods = {kind: found for kind, found in observe().items() if kind in suspects}
    shares = {kind: found[0].broadcast_share for kind, found in periods.items()}
    v, loads = _loads(simulation, use, shares or dict.fromkeys(control), busy)
    if (load := sum(loads.values())) <= most:
        return []
    # Each kind gets an equal part of the target, and the kinds that need more have their periods raised.
    factors: dict[Period, float] = {}
    for kind, share in loads.items():
        for period in periods.get(kind, ()) if share * len(loads) > TARGET else ():
            factors[period] = max(factors.get(period, 1.0), share * len(loads) / TARGET)
    worst = messages[max(loads, key=loads.__getitem__)].name
    spec, radio = simulation.spec, simulation.radio
    longer = _sleeping_advice(spec, radio, params, factors)
    # Trains collide only at a wake-up, so sleeping radios bear a higher load, unless short timers expire meanwhile.
    if radio.sleeps and not longer and load <= VALIDATED_LOAD:
        return []
    remedy = longer or (
        _advice(spec, radio, params, factors) if periods else _Remedy(f"Send {worst} less often", NO_FORM)
    )
    if omissible := _too_short(made, params, factors):
        remedy = _Remedy(
            f"Leave out {enumerated(omissible)}, so that Ringcast chooses longer times", PROTOCOL
        )
    effect = "frames wait long or are lost" if radio.sleeps else "many frames are lost"
    return WarningKind.OVERLOAD.of(
        f"{'Periodic' if periods else 'Control'} messages, mostly {worst}, overload the channel: they need about "
        f"{100 * load:,.0f} % of the air time around node {simulation.network.names[v]}, so {effect}. {remedy.text}",
        advice=remedy.advice,
    )


def _loads(
    simulation: Simulation, use: RadioUse, kinds: Mapping[int, float | None], busy: list[int]
) -> tuple[int, dict[int, float]]:
    """Return the most loaded of the `busy` nodes, and the share of the air time that each kind needs around it.

    `kinds` has the share of broadcasts among the messages of each kind, or None if that is unknown.
    """
    sim, messages = simulation.sim, simulation.spec.messages
    counts, messages_by = sim.counts, sim.messages_by
    has_publications = any(messages[kind].shape == "publication" for kind in kinds)
    sizes = use.bytes if has_publications else use.upkeep_bytes
    shapes = {"local"} if has_publications else {"local", "publication"}
    frames = sum(count for m, count in zip(messages, counts, strict=True) if m.shape not in shapes)
    # The bytes belong only to the frames that went on the air. Any other frame was lost as `busy` at each receiver.
    receivers = [simulation.receivers(v) for v in range(sim.n)]
    receptions = sum(count * len(row) for count, row in zip(messages_by, receivers, strict=True))
    sent_share = max(0.01, 1.0 - sim.dropped[BUSY] / max(1, receptions))
    mean_bytes = round(sum(sizes) / max(1.0, frames * sent_share))
    least_bytes = frame_sizes(simulation.spec, simulation.radio.medium(0, [[]], [(0.0, 0.0, 0.0)]))
    # Nodes in a crowded area send less than they try to, so each node counts with at least the mean.
    mean = sum(sizes) / sim.n
    around = {v: [v, *receivers[v]] for v in busy}
    weights = {v: max(sum(sizes[w] for w in nodes), mean * len(nodes)) for v, nodes in around.items()}
    v = max(busy, key=weights.__getitem__)
    share = weights[v] / max(1, sum(sizes)) / sim.now
    mean_s = sum(use.air_time_s) / max(1.0, sum(messages_by) * sent_share)

    def frame_s(kind: int) -> float:
        """Return the mean time for which a frame of this kind occupies the channel."""
        size, broadcasts = max(mean_bytes, least_bytes[kind][1]), kinds[kind]
        short_s, long_s = (simulation.radio.channel_time_s(size, is_broadcast=x) for x in (False, True))
        if broadcasts is None:
            return min(long_s, max(short_s, mean_s))
        return short_s + broadcasts * (long_s - short_s)

    return v, {kind: share * counts[kind] * frame_s(kind) for kind in kinds}


def expected_overload(made: Setup) -> list[RunWarning]:
    """Return a warning if the periods that the author has set would overload a slow or sleeping radio.

    The run has not started, so the load is the estimate by which omitted periods are chosen.
    """
    radio, spec = made.scenario.radio, made.protocol
    loads = control_loads(spec, radio, made.first_network, made.params)
    if (
        not isinstance(radio, SharedMedium)
        or radio.time_scale == 1
        or sum(loads.values()) <= bearable_load(spec, radio, made.first_network)
    ):
        return []
    name = max(loads, key=loads.__getitem__)
    frame_s = radio.channel_time_s(radio.overhead_bytes + radio.payload_bytes)
    frame = "broadcast" if radio.sleeps else "frame"
    effect = "publications could be late or lost" if radio.sleeps else "many publications would be lost"
    return WarningKind.OVERLOAD.of(
        f"{spec.title} sends control messages every {made.params[name]:g} s, and a {frame} takes about {frame_s:.2g} s "
        f"on this radio. They would overload the channel, so {effect}.",
        advice=Advice("protocol", name),
    )


# --- the advice


def _too_short(made: Setup, params: Mapping[str, Any], periods: Collection[Period]) -> list[str]:
    """Return the written times that are shorter than automatic times, if leaving them out would end the overload."""
    scenario, spec, network = made.scenario, made.protocol, made.first_network
    if scenario.protocol_defaults == "declared":
        return []
    suited = timers(spec, scenario.radio, {}, network)
    names = [name for name, x in suited.items() if name in scenario.protocol.params and params[name] < x]
    loads = control_loads(spec, scenario.radio, network, {**params, **suited})
    helps = any(period.name in names for period in periods) and sum(loads.values()) <= bearable_load(
        spec, scenario.radio, network
    )
    return list(map(parameter, names)) if helps else []


def _sleeping_advice(
    spec: ProtocolSpec, radio: Radio, params: Mapping[str, Any], periods: Collection[Period]
) -> _Remedy | None:
    """Return the advice to use the timers for sleeping radios, or None if that would raise none of these `periods`.

    It names all timers, because upper layers hardly send while hellos fill the channel, and would overload it next.
    """
    suited = timers(spec, radio, {}) if radio.sleeps and spec.nodes.declares_timers else {}
    longer = {name: x for name, x in suited.items() if (params[name] or 0.0) < x}
    if not longer or (periods and not any(period.name in longer for period in periods)):
        return None
    return _raising(spec, longer)


def _advice(
    spec: ProtocolSpec, radio: Radio, params: Mapping[str, Any], factors: Mapping[Period, float]
) -> _Remedy:
    """Return how to raise these periods and the timeouts that depend on them, or what else to do."""
    declared = {p.name: p for p in spec.all_params()}
    values: dict[str, float] = {}
    for (name, seconds, _), factor in factors.items():
        longest_s = _longest_s(declared.get(name))
        # The longest period that is allowed will do if it ends the overload with a margin.
        if seconds * factor * TARGET > longest_s * NOTICEABLE:
            period = parameter(name) if name in declared else name
            return _Remedy(
                f"{period} would have to be about {_rounded_up(seconds * factor):g} s, but can be at most "
                f"{longest_s:g} s. {SLEEPING_REMEDY if radio.sleeps else OTHER_REMEDY}",
                Advice("radio", "wake_interval_s") if radio.sleeps else Advice("radio"),
            )
        values[name] = min(longest_s, max(values.get(name, 0.0), _rounded_up(seconds * factor)))
    for p in declared.values():
        if p.multiple_of in values and p.name not in values:
            scaled_s = params[p.name] * values[p.multiple_of] / params[p.multiple_of]
            values[p.name] = min(p.hi, _rounded_up(scaled_s))
    return _raising(spec, values)


def _raising(spec: ProtocolSpec, values: Mapping[str, float]) -> _Remedy:
    """Return the advice to raise parameters to these values, which are seconds unless declared without a unit."""
    plain = {p.name for p in spec.all_params() if not p.unit and spec.nodes.declares_timers}
    # No form has a period that is written in the code of a class.
    declared = {p.name: parameter(p.name) for p in spec.all_params() if p.name in values}
    raised = (
        f"{declared.get(name, name)} to {x:g}{' s' * (name not in plain)}" for name, x in values.items()
    )
    return _Remedy(f"Raise {enumerated(raised)}", PROTOCOL if declared else NO_FORM)


def _longest_s(p: Param | None) -> float:
    """Return the longest value of a period. A period in a class's code has no limit."""
    return inf if p is None else p.hi


def _rounded_up(seconds: float) -> float:
    """Round up to two significant digits."""
    step = 10.0 ** (floor(log10(seconds)) - 1)
    return float(f"{ceil(seconds / step - 1e-9) * step:.2g}")
