"""Warns if a protocol's periodic messages overload a shared medium, and says which periods would do.

The load is what the nodes try to send, because what they do send cannot exceed the channel's capacity. It is estimated from
counters that every run keeps, so the simulation does no extra work. A message is periodic if the code of a periodic timer
names it. If no such message is found, as with timers that restart themselves, all control messages count.
"""

from collections.abc import Iterable, Mapping
from math import ceil, floor, inf, log10
from types import FunctionType, ModuleType
from typing import Any, NamedTuple

from engine.core._medium.meter import frame_sizes
from engine.core.declare import Param, ProtocolSpec
from engine.core.source import names
from engine.core.trace import BUSY
from engine.run._simulation.energy import RadioUse, radio_use
from engine.run._simulation.simulation import Simulation

OVERLOAD = 0.25
"""Periodic messages overload the channel if they need more than this share of the air time around a node."""
TARGET = 0.05
"""The advice aims at this share, because hidden terminals collide well below `OVERLOAD`, and hellos grow as links form."""
NOTICEABLE = 0.2
"""Without this share of measured air time around a node, the load is not estimated."""
SHORTEST_S = 5.0
"""A shorter run shows only the burst at the start."""
OTHER_REMEDY = "Use a protocol without periodic messages, such as managed-flooding, or a faster radio"


class Period(NamedTuple):
    """The period of a timer. `name` is its parameter or, for a period in a class's code, a description."""

    name: str
    seconds: float


def overload_warnings(simulation: Simulation, params: Mapping[str, Any]) -> list[str]:
    """Return a warning if periodic messages have needed more than `OVERLOAD` of the air time around a node."""
    now = simulation.sim.now
    if not simulation.radio.shares_medium or now < SHORTEST_S:
        return []
    use = radio_use(simulation)
    busy = [v for v, s in enumerate(use.receiving_s) if s + use.air_time_s[v] > NOTICEABLE * now]
    if not busy:
        return []
    messages, periods = simulation.spec.messages, _periods_by_kind(simulation, params)
    control = [kind for kind, m in enumerate(messages) if m.shape not in ("local", "publication")]
    v, loads = _loads(simulation, use, periods or control, busy)
    if (load := sum(loads.values())) <= OVERLOAD:
        return []
    # Each kind gets an equal part of the target, and the kinds that need more have their periods raised.
    factors: dict[Period, float] = {}
    for kind, share in loads.items():
        for period in periods.get(kind, ()) if share * len(loads) > TARGET else ():
            factors[period] = max(factors.get(period, 1.0), share * len(loads) / TARGET)
    worst = messages[max(loads, key=loads.__getitem__)].name
    advice = _advice(simulation.spec, params, factors) if periods else f"Send {worst} less often"
    return [
        f"{'Periodic' if periods else 'Control'} messages, mostly {worst}, overload the channel: they need about "
        f"{100 * load:,.0f} % of the air time around node {simulation.network.names[v]}, so many frames are lost. {advice}"
    ]


def _loads(
    simulation: Simulation, use: RadioUse, kinds: Iterable[int], busy: list[int]
) -> tuple[int, dict[int, float]]:
    """Return the most loaded of the `busy` nodes, and the share of the air time that each kind needs around it."""
    sim, messages, kinds = simulation.sim, simulation.spec.messages, list(kinds)
    counts, sent_by = sim.counts, sim.sent_by
    has_publications = any(messages[kind].shape == "publication" for kind in kinds)
    sizes = use.bytes if has_publications else use.upkeep_bytes
    shapes = {"local"} if has_publications else {"local", "publication"}
    frames = sum(count for m, count in zip(messages, counts, strict=True) if m.shape not in shapes)
    # The bytes belong only to the frames that went on the air. Any other frame was lost as `busy` at each receiver.
    receivers = [simulation.receivers(v) for v in range(sim.n)]
    receptions = sum(count * len(row) for count, row in zip(sent_by, receivers, strict=True))
    sent_share = max(0.01, 1.0 - sim.dropped[BUSY] / max(1, receptions))
    mean_bytes = round(sum(sizes) / max(1.0, frames * sent_share))
    least_bytes = frame_sizes(simulation.spec, simulation.radio.medium(0, [[]], [(0.0, 0.0, 0.0)]))
    # Nodes in a crowded area send less than they try to, so each node counts with at least the mean.
    mean = sum(sizes) / sim.n
    around = {v: [v, *receivers[v]] for v in busy}
    weights = {v: max(sum(sizes[w] for w in nodes), mean * len(nodes)) for v, nodes in around.items()}
    v = max(busy, key=weights.__getitem__)
    share = weights[v] / max(1, sum(sizes)) / sim.now
    air_s = {kind: simulation.radio.air_time_s(max(mean_bytes, least_bytes[kind][1])) for kind in kinds}
    return v, {kind: share * counts[kind] * air_s[kind] for kind in kinds}


# --- which timer sends which message


def _periods_by_kind(simulation: Simulation, params: Mapping[str, Any]) -> dict[int, list[Period]]:
    """Return the periods of the timers that send each kind of message, for the kinds that have been sent."""
    spec, counts = simulation.spec, simulation.sim.counts
    local = {m.type for m in spec.messages if m.shape == "local"}
    handlers = {kind.__name__: rule for x in spec.layers for kind, rule in x.on.items() if kind in local}
    # Each timer has its period, the names in its code, and whether it is what spreads publications.
    timers = [
        (Period(name, params[name]), _names_reached(timer, handlers), False)
        for layer in spec.layers
        for timer, name in layer.every.items()
    ]
    periods: dict[int, list[Period]] = {}
    for period, named, spreads in timers + _class_timers(simulation, params):
        for kind, m in enumerate(spec.messages):
            is_periodic = m.shape != "local" and (spreads or m.shape != "publication")
            if is_periodic and counts[kind] and m.type.__name__ in named:
                periods.setdefault(kind, []).append(period)
    return periods


def _class_timers(simulation: Simulation, params: Mapping[str, Any]) -> list[tuple[Period, set[str], bool]]:
    """Return the timers that the nodes of a class have started with `self.every`, as in `_periods_by_kind`."""
    spec = simulation.spec
    if spec.nodes.declares_timers:
        return []
    st, timers = simulation.state(), {}
    for v in range(simulation.sim.n):
        for call in spec.nodes.timers(st, v).values():
            if call.period_s is not None:
                node = st.own.node[v]
                timers[call.name] = call.period_s, type(node), node._ringcast_timers[call.number]._function
    found = []
    for name, (seconds, cls, function) in timers.items():
        # A message's method runs at the receiver, so it is not a part of the sender's code.
        members = {key: x for base in reversed(cls.__mro__) for key, x in vars(base).items()}
        methods = {key: x for key, x in members.items() if not hasattr(x, "is_message")}
        # A timer may call a sending method itself, as in `self.every(1, self.all.beacon)`.
        function = getattr(function, "func", function)
        named = {name.rpartition(".")[2]} | _names_reached(getattr(function, "__func__", function), methods)
        on_publish = _names_reached(methods.get("publish"), methods)
        spreads = not any(m.type.__name__ in named & on_publish for m in spec.messages)
        # The period is a parameter if the class's code names one that has this value.
        used = set[str]().union(
            *(_names_reached(methods.get(hook), methods) for hook in ("__init__", "start"))
        )
        matching = [key for key, value in params.items() if value == seconds and key in used]
        found.append(
            (Period(matching[0] if len(matching) == 1 else f"the period of {name}", seconds), named, spreads)
        )
    return found


def _names_reached(function: object, others: Mapping[str, object]) -> set[str]:
    """Return the names in the code of a function and of all that it calls: as globals, in modules, or among `others`."""
    found, seen, ahead = set[str](), set[object](), [function]
    while ahead:
        if not isinstance(f := ahead.pop(), FunctionType) or f in seen:
            continue
        seen.add(f)
        found |= (read := names(f.__code__))
        values = [f.__globals__.get(name) for name in read]
        ahead += [*values, *map(others.get, read)]
        ahead += [vars(x).get(name) for x in values if isinstance(x, ModuleType) for name in read]
    return found


# --- the advice


def _advice(spec: ProtocolSpec, params: Mapping[str, Any], factors: Mapping[Period, float]) -> str:
    """Return how to raise these periods and the timeouts that depend on them, or what else to do."""
    declared = {p.name: p for p in spec.all_params()}
    values: dict[str, float] = {}
    for (name, seconds), factor in factors.items():
        longest_s = _longest_s(declared.get(name))
        # The longest period that is allowed will do if it ends the overload with a margin.
        if seconds * factor * TARGET > longest_s * NOTICEABLE:
            return (
                f"{name} would have to be about {_rounded_up(seconds * factor):g} s, but can be at most "
                f"{longest_s:g} s. {OTHER_REMEDY}"
            )
        values[name] = min(longest_s, max(values.get(name, 0.0), _rounded_up(seconds * factor)))
    for p in declared.values():
        if p.multiple_of in values and p.name not in values:
            scaled_s = params[p.name] * values[p.multiple_of] / params[p.multiple_of]
            values[p.name] = min(p.hi, _rounded_up(scaled_s))
    *first, last = (f"{name} to {seconds:g} s" for name, seconds in values.items())
    return f"Raise {', '.join(first)}{' and ' * bool(first)}{last}"


def _longest_s(p: Param | None) -> float:
    """Return the longest value of a period. A period in a class's code has no limit."""
    return inf if p is None else p.hi


def _rounded_up(seconds: float) -> float:
    """Round up to two significant digits."""
    step = 10.0 ** (floor(log10(seconds)) - 1)
    return float(f"{ceil(seconds / step - 1e-9) * step:.2g}")
