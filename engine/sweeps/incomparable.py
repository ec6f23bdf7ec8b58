"""Finds, from a sweep's document, the points that its metrics cannot compare. See `engine.run.measure.comparability`."""

import json
from collections import defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from functools import cache, lru_cache
from math import prod
from typing import Any

from engine.commands.registry import COMMANDS
from engine.core.errors import ScenarioError
from engine.networks.explicit import Explicit
from engine.networks.topology import Topology, load_topology
from engine.radios.own_mesh import used_fields
from engine.radios.radio import Radio
from engine.radios.registry import load_radio
from engine.radios.sites import Sites
from engine.registry import protocol
from engine.run.measure.columns import incomparable
from engine.run.measure.comparability import DURATION, Rival
from engine.scenario.automatic.record import written_into
from engine.scenario.automatic_radio import radio_for, with_kind
from engine.sweeps.automatic import AutomaticTimes
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import is_removed, spelt_out
from engine.sweeps.names import Names
from engine.sweeps.shared_times import TIMES

_SWITCHING = {"add-node", "leave", "restore-all", "storm"} | {
    c.name() for c in COMMANDS if c.outage and c.outage.of == "nodes"
}
"""The commands that can change which radios are switched on."""
EXAMINED_POINTS, _FURTHER_RIVALS = 2_000, 8
"""Warnings and goals examine the first points of a sweep, and for each about this many rivals among the other points."""


def incomparable_points(
    sweep: Sweep, end: int, times: AutomaticTimes | None = None, along: Container[str] | None = None
) -> list[dict[str, Any]]:
    """Return the points before `end` that a metric cannot compare along an axis, as summary.json lists them.

    `times` has the automatic times of the finished runs, which the document alone does not tell. `along` has the first
    paths of the axes to examine; by default all.
    """
    found = defaultdict[tuple[str, str, str, str | None], list[int]](list)
    rival_at = cache(_Rivals(sweep).at)
    metrics = [name for name in sweep.metrics if not is_removed(name)]
    for k, axis in enumerate(sweep.axes):
        is_examined = along is None or axis.columns[0].path in along
        for points in _lines(sweep, k, end) if is_examined else ():
            by_point = {point: rival for point in points if (rival := rival_at(point))}
            rivals = list(by_point.values())
            # An axis that sets a time is meant to change it.
            if times and not any(c.path in (*TIMES, "workload.end_s") for c in axis.columns):
                rivals = _with_spans(sweep, by_point, times)
            for metric, why in incomparable(metrics, rivals).items():
                key = metric, axis.columns[0].path, why["reason"], why["instead"]
                found[key] += (point for point in points if point < end)
    return [
        {"metric": metric, "axis": axis, "reason": reason, "instead": instead, "points": sorted(points)}
        for (metric, axis, reason, instead), points in found.items()
    ]


def _with_spans(sweep: Sweep, rivals: Mapping[int, Rival], times: AutomaticTimes) -> list[Rival]:
    """Return the rivals with the lengths of their measured time and of their traffic, for the seeds that all have run."""
    if not (known := [point for point in rivals if point in times]):
        return list(rivals.values())
    seeds, spans = sorted(set.intersection(*(set(times[point]) for point in known))), {}
    for point in known:
        document = sweep.as_written(point * sweep.repetitions)
        spans[point] = [_spans_s(written_into(document, times[point][seed])) for seed in seeds]
    return [x._replace(automatic_s=spans.get(point, spans[known[0]])) for point, x in rivals.items()]


def _spans_s(document: Mapping[str, Any]) -> tuple[float, float]:
    """Return the measured time of a scenario whose times are all written, and the part of it that has traffic."""
    begin_s, end_s, workload = document["warmup_s"], document["duration_s"], document.get("workload") or {}
    traffic_s = min(end_s, workload.get("end_s") or end_s) - max(begin_s, workload.get("start_s", 0))
    return end_s - begin_s, traffic_s


def incomparable_warnings(sweep: Sweep, stored: Sequence[Mapping[str, Any]] = ()) -> list[str]:
    """Return a warning for each axis and each reason for which metrics cannot compare its values.

    `stored` is the list of incomparable points in a summary, which also follows from the runs' automatic times.
    """
    by_cause = defaultdict[tuple[str, str], dict[str, str | None]](dict)
    of_document = incomparable_points(sweep, EXAMINED_POINTS)
    known = {(x["metric"], x["axis"]) for x in of_document}
    of_times = (x for x in stored if x["reason"] == DURATION.reason and (x["metric"], x["axis"]) not in known)
    for found in (*of_document, *of_times):
        # Reading a stored sweep can add a derived metric to those that the document lists. Nobody asked for it.
        if found["metric"] in spelt_out(sweep.plain.get("metrics") or sweep.metrics):
            by_cause[found["axis"], found["reason"]][found["metric"]] = found["instead"]
    warnings = []
    for (axis, reason), instead_of in by_cause.items():
        others = ", ".join(dict.fromkeys(filter(None, instead_of.values())))
        advice = f" Use {others} instead." if others else ""
        title, _ = Names(sweep).field(axis)
        warnings.append(
            f"The values of “{title}” cannot be compared by {', '.join(instead_of)}, because {reason}.{advice}"
        )
    return warnings


def _lines(sweep: Sweep, axis: int, end: int) -> Iterator[list[int]]:
    """Yield each group of points that differ only on the axis with this index, if the group begins before `end`."""
    stride = prod(later.size for later in sweep.axes[axis + 1 :])
    span = stride * sweep.axes[axis].size
    for first in range(min(sweep.points, end)):
        if first % span < stride:
            line = range(first, first + span, stride)
            shown = range(first, min(line.stop, end), stride)
            rest = line[len(shown) :]
            yield [*shown, *rest[:: -max(1, len(rest) // _FURTHER_RIVALS)]]


class _Rivals:
    """Describes the points of a sweep. Points that share a topology validate it only once."""

    def __init__(self, sweep: Sweep) -> None:
        self._sweep, self._loaded = sweep, lru_cache(maxsize=64)(self._load)

    def at(self, point: int) -> Rival | None:
        """Return what the document says about a point, or None if its runs cannot start."""
        try:
            document = self._sweep.as_written(point * self._sweep.repetitions)
            radio, topology = self._radio(point, document), document["topology"]
            has_clients = document.get("clients") is not None or bool(topology.get("clients"))
            events = document.get("events", ())
            return Rival(
                radio,
                document.get("protocol"),
                [_size(topology), document.get("clients"), [x for x in events if x["do"] in _SWITCHING]],
                duration_s - (document.get("warmup_s") or 0)
                if (duration_s := document.get("duration_s"))
                else 0,
                has_clients,
                _has_far_messages(document["protocol"]),
                self._powers_dbm(point, document, radio),
            )
        except ScenarioError, AttributeError, KeyError, OverflowError, TypeError:
            return None

    def _radio(self, point: int, document: Mapping[str, Any]) -> Radio:
        """Return the point's radio with its automatic settings, which only LoRa takes from the network."""
        settings, kind = document.get("radio", {}), self._sweep.radio_kind(point)
        if kind != "lora" or document["topology"].get("kind") != "explicit":
            return _radio(json.dumps({"kind": kind} | settings))
        topology = self._loaded(self._sweep.first_with_same(point, "topology"))
        return radio_for(topology, with_kind(topology, settings))

    def _powers_dbm(self, point: int, document: Mapping[str, Any], radio: Radio) -> dict[str, float] | None:
        """Return the nodes' powers if the run uses powers from the network's file or from `radio.nodes`."""
        listed, entries = _listed_nodes(document["topology"]), document.get("radio", {}).get("nodes", ())
        if not any(isinstance(x, Mapping) and "tx_dbm" in x for x in (*listed, *entries)):
            return None
        topology = self._loaded(self._sweep.first_with_same(point, "topology"))
        if "tx_dbm" not in used_fields(radio, topology):
            return None
        if isinstance(topology, Explicit):
            ids = [node.id for node in topology.nodes]
        else:
            # To avoid generating the network, each entry stands for the nodes that it matches, and "" for the rest.
            ids = ["", *(entry["match"].removesuffix("*") for entry in entries)]
        sites = Sites(radio, topology)
        return {node: sites.of(node).tx_dbm for node in ids}

    def _load(self, point: int) -> Topology:
        return load_topology(self._sweep.as_written(point * self._sweep.repetitions)["topology"])


def _listed_nodes(topology: Mapping[str, Any]) -> Sequence[Any]:
    return nodes if isinstance(nodes := topology.get("nodes"), list | tuple) else ()


def _size(topology: Mapping[str, Any]) -> object:
    """Return the number of nodes if the topology states it, and otherwise all that the number may depend on."""
    return topology.get("n") or len(_listed_nodes(topology)) or topology


def _has_far_messages(choice: Mapping[str, Any]) -> bool:
    try:
        return protocol(choice["name"]).has_far_messages
    except ScenarioError:  # a stored sweep may name a plug-in that is not loaded
        return False


@lru_cache(maxsize=256)
def _radio(text: str) -> Radio:
    return load_radio(json.loads(text))
