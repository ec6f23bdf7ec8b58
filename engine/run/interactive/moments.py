"""Finds the moment of a finished run that a metric is about. `Metric.moment` names the search.

For healing times, it is the last wrong state after the last fault, or the end of a run that has not healed. For delivery
ratios and counts of pairs, it is the first publication that a subscriber did not receive, or that the metric counts. For
delays, hops and transmissions, it is the slowest delivery, the longest route and the costliest publication. For other
metrics, it is the beginning of the measured period, or the end of the run for a metric of the final state.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from math import inf
from typing import TypeAlias

from engine.documents.wording import plural
from engine.run.measure.columns import declaration
from engine.run.measure.delivery_states import DeliveryState
from engine.run.measure.live_metric_types import MetricMoment
from engine.run.measure.metrics import Results
from engine.run.records.deliveries import Publication, made_between
from engine.run.why.command_words import moment as _moment

Pair: TypeAlias = tuple[Publication, int]
"""A publication and the index of a subscriber."""
Search: TypeAlias = Callable[[Results, str], MetricMoment | None]
"""Takes the member of a family of metrics, such as a layer. It returns None if the run has no such moment."""


def moment_of(results: Results, column: str) -> MetricMoment:
    """Return the moment that a column, such as `stabilised_s.tree`, is about. Raises KeyError for an unknown metric."""
    metric, member = declaration(column), column.partition(".")[2]
    found = _SEARCHES[metric.moment](results, member) if metric.moment else None
    if found is not None:
        return found
    if metric.covers == "publications" and results.published:
        return _at(results.published[0].t)
    # The other metrics describe the state at the end, or sum up a period of time.
    run = results.run
    if metric.covers == "state":
        return _at(run.now)
    return _at(0.0 if metric.covers == "run" else min(results.window.begin_s, run.now))


def _at(t: float, cause: str = "", detail: str = "") -> MetricMoment:
    return MetricMoment(
        t=t, over_s=None, from_s=None, to_s=None, healed=None, fault=None, more=0, cause=cause, detail=detail,
        publication=None, node=None,
    )  # fmt: skip


# --- publications

_LAST_HOP_S = 0.5
"""The time that the last transmission of a publication is given to arrive."""


def _of(results: Results, p: Publication, cause: str, detail: str) -> MetricMoment:
    """Return the moment of a publication. If possible, it is over before the next publication."""
    later = (q.t for q in results.books.publications[p.number :] if q.t > p.last)
    over_s = min(p.last + results.run.scaled_time(_LAST_HOP_S), (p.last + 9 * next(later, inf)) / 10)
    return _at(p.t, cause, detail) | {"publication": p.number, "over_s": over_s}


def _pairs(publications: Iterable[Publication], subscribers: Callable[[Publication], set[int]]) -> list[Pair]:
    """Return the pairs of each publication and its `subscribers`, the earliest first."""
    return [(p, v) for p in publications for v in sorted(subscribers(p))]


def _in_words(results: Results, p: Publication) -> str:
    """Name a publication by its publisher and its time, because its id means nothing to a reader."""
    return f"publication from node {results.run.network.names[p.node]} at {_moment(p.t)}"


def _about(results: Results, pair: Pair, cause: str, detail: str = "") -> MetricMoment:
    """Return the moment of a pair's publication. `cause` may contain {node} and {publication}."""
    (p, v), network = pair, results.run.network
    words = cause.format(node=network.names[v], publication=_in_words(results, p))
    return _of(results, p, words, detail) | {"node": network.ids[v]}


def _tally(results: Results, pairs: Sequence[Pair], verb: str) -> str:
    """Return a sentence such as "Node b missed 2 publications." about the first pair's subscriber, and count the others."""
    by_node, first = Counter(v for _, v in pairs), pairs[0][1]
    names = results.run.network.names
    text = f"Node {names[first]} {verb} {plural(by_node.pop(first), 'publication')}"
    if len(by_node) > 1:
        return f"{text}, and {len(by_node):,} other subscribers {verb} {by_node.total():,} in total."
    return text + "".join(f", and node {names[v]} {verb} {count:,}" for v, count in by_node.items()) + "."


_UNDELIVERED = {
    DeliveryState.MISSED: "Node {node} missed the {publication}.",
    DeliveryState.KEPT: "The {publication} was still stored for node {node}.",
    DeliveryState.ON_ITS_WAY: "The {publication} was still on its way to node {node}.",
}


def _first_undelivered(results: Results, pairs: Sequence[Pair]) -> MetricMoment | None:
    """Return the moment of the first of these pairs, none of which was delivered."""
    if not pairs:
        return None
    states = [results.books.state(*pair) for pair in pairs]
    verb = "missed" if set(states) == {DeliveryState.MISSED} else "did not receive"
    is_cut_off = pairs[0][1] in pairs[0][0].out_of_reach
    cause = _OUT_OF_REACH if is_cut_off else _UNDELIVERED[states[0]]
    moment = _about(results, pairs[0], cause, _tally(results, pairs, verb))
    return moment | {"publication": None} if is_cut_off else moment


def _missed_by(results: Results, cause: str) -> MetricMoment | None:
    causes, pairs = results.causes or {}, _pairs(results.published, Publication.missing)
    return _first_undelivered(results, [(p, v) for p, v in pairs if causes.get((p.number, v)) == cause])


def _undelivered(
    subscribers: Callable[[Publication], set[int]], state: DeliveryState | None = None
) -> Search:
    """Return a search for the first publication that one of its `subscribers` lacks, if given only in this `state`."""

    def search(results: Results, _: str) -> MetricMoment | None:
        pairs = _pairs(results.published, lambda p: subscribers(p) - p.delivered.keys())
        return _first_undelivered(results, [x for x in pairs if state in (None, results.books.state(*x))])

    return search


def _expected(p: Publication) -> set[int]:
    return p.expected


def _subscribed(p: Publication) -> set[int]:
    return p.expected | p.out_of_reach


_OUT_OF_REACH = "Node {node} was out of reach of the {publication}."


def _out_of_reach(subscribers: Callable[[Publication], set[int]]) -> Search:
    """Return a search for the first publication that has such `subscribers`, all of which were out of its reach."""

    def search(results: Results, _: str) -> MetricMoment | None:
        if not (pairs := _pairs(results.published, subscribers)):
            return None
        detail = _tally(results, pairs, "could not receive")
        # *Why?* explains only the subscribers that were reachable.
        return _about(results, pairs[0], _OUT_OF_REACH, detail) | {"publication": None}

    return search


def _received(results: Results) -> list[Pair]:
    return _pairs(results.published, lambda p: _subscribed(p) & p.delivered.keys())


def _delivery(results: Results, pair: Pair, cause: str) -> MetricMoment:
    """Return the moment of a delivered pair, with the interval from its publication to its delivery."""
    p, v = pair
    t, hops = p.delivered[v]
    detail = f"That delivery took {t - p.t:.3g} s" + ("." if hops is None else f" and {plural(hops, 'hop')}.")
    return _about(results, pair, cause, detail) | {"from_s": p.t, "to_s": t}


def _slowest(results: Results, _: str) -> MetricMoment | None:
    # Rounding lets the earliest of equally slow deliveries win.
    pair = max(_received(results), key=lambda x: round(x[0].delivered[x[1]][0] - x[0].t, 9), default=None)
    return pair and _delivery(results, pair, "The slowest delivery took the {publication} to node {node}.")


def _longest(results: Results, _: str) -> MetricMoment | None:
    pair = max(_received(results), key=lambda x: x[0].delivered[x[1]][1] or 0, default=None)
    if pair is None or results.books.untraced:
        return None
    return _delivery(results, pair, "The longest route took the {publication} to node {node}.")


def _publication(
    results: Results, p: Publication | None, cause: str, detail: Callable[[Publication], str]
) -> MetricMoment | None:
    return None if p is None else _of(results, p, cause.format(_in_words(results, p)), detail(p))


def _costliest(results: Results, _: str) -> MetricMoment | None:
    p = (
        None
        if results.books.untraced
        else max(results.published, key=lambda p: p.transmissions, default=None)
    )
    cause = "The {} was the costliest."
    return _publication(
        results, p, cause, lambda p: f"That publication took {plural(p.transmissions, 'transmission')}."
    )


def _duplicate(results: Results, _: str) -> MetricMoment | None:
    p = next((p for p in results.published if p.duplicates), None)
    cause = "The {} was the first to arrive twice."
    return _publication(
        results, p, cause, lambda p: f"That publication had {plural(p.duplicates, 'duplicate')}."
    )


def _unfinished(results: Results, _: str) -> MetricMoment | None:
    p = next((p for p in results.published if p.number in results.books.unfinished), None)
    return _publication(results, p, "The {} was still on its way at the end.", lambda _: "")


# --- recoveries


def _healing(results: Results, layer: str) -> MetricMoment | None:
    """Find the recovery of a layer, or of all layers, from the last fault. It is shown at its last wrong sample."""
    run = results.run
    recovery, _, is_cut_off = run.healing
    if is_cut_off or not (layer in run.layers if layer else recovery.is_judged(run.protocol)):
        return None
    end_s = recovery.since[run.layers.index(layer)] if layer else recovery.end
    to_s = run.now if end_s is None else end_s
    t = (
        run.now
        if end_s is None
        else max((t for t, _ in run.samples if recovery.t <= t < end_s), default=end_s)
    )
    moment = _at(t) | {"from_s": recovery.t, "to_s": to_s, "healed": end_s is not None}
    if recovery.kind == "fault" and recovery.command is not None:
        moment |= {"fault": run.named_command(recovery.command), "more": recovery.faults - 1}
    else:
        moment["cause"] = "No fault occurred, so the start-up is measured."
    meanwhile = made_between(results.books.publications, recovery.t, to_s)
    if missed := _first_undelivered(results, _pairs(meanwhile, Publication.missing)):
        detail = f"Meanwhile, node{missed['detail'].removeprefix('Node')}"
        moment |= {"detail": detail, "publication": missed["publication"], "node": missed["node"]}
    return moment


def _legitimate(results: Results, layer: str) -> MetricMoment | None:
    """Find the last sample at which a layer was wrong, whether a fault or a subscription was the reason."""
    run = results.run
    if layer not in run.layers:
        return None
    k = run.layers.index(layer)
    t = max((t for t, wrong in run.samples if wrong[k]), default=0.0)
    return _at(t) | {"healed": run.since[k] is not None}


def _missed_while_healing(results: Results, _: str) -> MetricMoment | None:
    """Find the first publication that a subscriber missed while the last fault or its repair was healing."""
    run = results.run
    if (healing := _healing(results, "")) is None:
        return None
    counted: dict[int, set[int]] = {}
    for p, subscribers in results.books.while_healing(run):
        counted.setdefault(p.number, set()).update(subscribers)
    published = [results.books.publications[number - 1] for number in sorted(counted)]
    pairs = _pairs(published, lambda p: p.missing() & counted[p.number])
    shown = _first_undelivered(results, pairs) or _at(run.healing.episodes[0].t)
    return healing | {"t": shown["t"], "over_s": shown["over_s"], "healed": None}


# --- nodes


def _busiest(
    by_node: Callable[[Results], Sequence[float]], results: Results, member: str
) -> MetricMoment | None:
    """Name the node with the largest value, unless `member` is a mean."""
    values, network = by_node(results), results.run.network
    if member not in ("", "most") or not any(values):
        return None
    v, begin_s = values.index(max(values)), results.window.begin_s
    return _at(begin_s, f"Node {network.names[v]} was the busiest.") | {"node": network.ids[v]}


def _counted(results: Results, shares: list[float | None]) -> list[float]:
    """Return each node's share, with 0 for the nodes that were not on long enough to count."""
    counted = results.window.radio_budget.counted(shares)
    return [counted.get(v, 0.0) for v in range(len(shares))]


def _first_empty(results: Results, _: str) -> MetricMoment | None:
    """Name the node with the shortest projected battery life."""
    window, network = results.window, results.run.network
    if (v := window.radio_budget.first_empty) is None:
        return None
    return _at(window.begin_s, f"Node {network.names[v]} drew the most current.") | {"node": network.ids[v]}


_SEARCHES: dict[str, Search] = {
    "undelivered": _undelivered(_expected),
    "unreceived": _undelivered(_subscribed),
    "routed": _undelivered(lambda p: p.routed & _subscribed(p)),
    "missed": _undelivered(_expected, DeliveryState.MISSED),
    "missed by": _missed_by,
    "kept": _undelivered(_expected, DeliveryState.KEPT),
    "on its way": _undelivered(_expected, DeliveryState.ON_ITS_WAY),
    "out of reach": _out_of_reach(lambda p: p.out_of_reach),
    "cut off": _out_of_reach(lambda p: set(p.cut_off)),
    "slowest": _slowest,
    "longest": _longest,
    "costliest": _costliest,
    "duplicate": _duplicate,
    "unfinished": _unfinished,
    "healing": _healing,
    "legitimate": _legitimate,
    "missed while healing": _missed_while_healing,
    "most messages": partial(_busiest, lambda r: r.window.sent_by),
    "most bytes": partial(_busiest, lambda r: r.radio_use.bytes),
    "most air time": partial(_busiest, lambda r: r.radio_use.air_time_s),
    "most energy": partial(_busiest, lambda r: r.radio_use.energy_j),
    "first empty": _first_empty,
    "highest share": partial(_busiest, lambda r: _counted(r, r.window.radio_budget.shares)),
    "highest utilisation": partial(_busiest, lambda r: _counted(r, r.window.radio_budget.utilisations)),
    "most awake": partial(_busiest, lambda r: _counted(r, r.window.radio_budget.on_shares)),
}
