"""Converts the base scenario and the axes of a sweep to JSON data. Each value is converted like the field that it sets.

A movement file that is given as a topology sets two fields, and a movement file that is given as a mobility depends on the
topology. In both cases the axis `topology` gets a second column, `mobility`, so that each run is the same as `ringcast.run`
with those values.
"""

import json
import os
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from engine.core.errors import ScenarioError
from ringcast import _frames
from ringcast._graphs import is_graph
from ringcast._labels import builtin
from ringcast._network_fields import FIELDS, data_of, is_file
from ringcast._plain import Converter, in_order, is_list
from ringcast.inputs.input_options import OPTIONS

STATIC = {"kind": "static"}
LONGEST_LABEL = 90


def base_and_axes(base: Mapping[str, Any], axes: Sequence[Any]) -> tuple[dict[str, Any], list[Any]]:
    """Return the fields `base` and `axes` of a sweep document as JSON data. Raises: ScenarioError"""
    converter, axes = Converter(), list(map(_with_lists, axes))
    # Find the axes that vary `topology` or `mobility`. Their values may be files, which depend on each other.
    # An axis has one part, or several parts if it is a `zip` axis.
    varied = {
        part["path"]: (axis, part)
        for axis in axes
        for part in _parts(axis)
        if _is_listed(part) and part["path"] in FIELDS
    }
    if not varied:
        converted = converter.scenario(base)
    else:
        converted = converter.scenario(_own_fields(base))
        _read_inputs(base, converted, varied, converter)
    # The values of all other axes are converted independently.
    for part in (part for axis in axes for part in _parts(axis) if _is_listed(part)):
        if part["path"] not in FIELDS:
            part["values"] = [converter.value(value, part["path"]) for value in part["values"]]
    return converted, axes


def _with_lists(axis: Any) -> Any:
    """Return a mutable copy of an axis whose values are a list. Invalid axes pass through, for the loader to reject."""
    if not isinstance(axis, Mapping):
        return axis
    if is_list(axis.get("zip")):
        return {**axis, "zip": list(map(_with_lists, axis["zip"]))}
    values = builtin(axis.get("values"))
    if _frames.is_frame(values):
        values = _frames.as_rows(values, "values")
    return {**axis, "values": in_order(values)} if is_list(values) else dict(axis)


def _parts(axis: Any) -> list[Any]:
    """Return the axes that a `zip` axis combines, or else a list of just this axis."""
    return axis["zip"] if isinstance(axis, dict) and isinstance(axis.get("zip"), list) else [axis]


def _is_listed(part: Any) -> bool:
    """Whether this is an axis with a path and a non-empty list of values."""
    if not isinstance(part, dict) or not isinstance(part.get("path"), str):
        return False
    return isinstance(part.get("values"), list) and bool(part["values"])


def _own_fields(base: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields of a sweep's base scenario that can be converted without knowing the values of the axes.

    A movement file is left out, because it is read for each network. So are the file options and their topology.
    """
    fields = dict(base)
    if is_file(fields.get("mobility")):
        del fields["mobility"]
    if any(fields.get(name) is not None for name in OPTIONS):
        fields = {name: value for name, value in fields.items() if name not in (*OPTIONS, "topology")}
    return fields


def _read_inputs(
    base: Mapping[str, Any], converted: dict[str, Any], varied: Mapping[str, Any], converter: Converter
) -> None:
    """Convert the values of the axes `topology` and `mobility` in place, and add the topology to the `converted` base.

    `varied` maps each of these two fields that the sweep varies to its axis, and to the part of that axis with its values.
    """
    (network_axis, networks), (moving_axis, movements) = (varied.get(name, (None, None)) for name in FIELDS)
    topologies = networks["values"] if networks else [base.get("topology")]

    def read(topology: Any, mobility: Any = None) -> dict[str, Any]:
        """Return the converted fields `topology` and `mobility` for one pair of values, using the base's file options."""
        inherited = None if movements else base.get("mobility")
        given = {**base, "topology": topology, "mobility": mobility}
        # If no file is involved, only the option `range_m` applies.
        if not any(
            map(is_file, (topology, mobility, inherited))
        ):  # the file options are meant for other values
            given = {name: value for name, value in given.items() if name not in OPTIONS or name == "range_m"}
        return converter.inputs.fields(given, inherited)

    # Paired values are on one `zip` axis, so the k-th movements belong to the k-th network.
    is_paired = network_axis is moving_axis and len(topologies) == len(movements["values"])
    first_movement = None if movements is None else movements["values"][0]
    network_fields = [
        read(x, movements["values"][k] if is_paired else first_movement) for k, x in enumerate(topologies)
    ]
    if base.get("topology") is not None:
        converted.setdefault("topology", network_fields[0]["topology"])
    mobilities = [fields.get("mobility", STATIC) for fields in network_fields]
    # On separate axes, a movement file must give the same paths on every network.
    if movements and not is_paired:
        mobilities = [
            _same_paths(x, [read(topology, x)["mobility"] for topology in topologies])
            if is_file(x)
            else converter.value(x, "mobility")
            for x in movements["values"]
        ]
    if movements:
        _set_values(movements, mobilities)
    if networks:
        _set_values(networks, [fields.get("topology") for fields in network_fields])
    # Network files that bring their own movements need a second column, `mobility`, on their axis.
    if networks and not movements and any(x != converted.get("mobility", STATIC) for x in mobilities):
        labels = [_name(x, 0) if x.get("kind") != "trace" else "recorded" for x in mobilities]
        parts = network_axis["zip"] if "zip" in network_axis else [dict(networks)]
        network_axis.clear()
        network_axis["zip"] = [*parts, {"path": "mobility", "values": mobilities, "labels": labels}]


def _same_paths(file: Any, on_each_network: list[Any]) -> Any:
    """Return the movements that a file gives on the first network. Raises ScenarioError if they differ on another."""
    paths, *others = on_each_network
    if any(other != paths for other in others):
        allowed = 'one axis {"zip": […]} that pairs each network with its movement file'
        problem = "this file gives other movements on each network of the axis topology"
        raise ScenarioError("mobility", _name(file, 0), allowed, problem)
    return paths


def _set_values(part: dict[str, Any], converted: list[Any]) -> None:
    """Replace the values of the sweep axis `part` by their JSON forms `converted`, in place.

    Files, DataFrames and graphs are too long for a result row, so an axis with such values gets labels if it has none.
    """
    pairs = zip(part["values"], converted, strict=True)
    if "labels" not in part and any(_has_content(value, plain) for value, plain in pairs):
        names = [_name(value, k)[:LONGEST_LABEL] for k, value in enumerate(part["values"])]
        # Graphs keep their names only if all have distinct names; otherwise they are numbered.
        if all(map(is_graph, part["values"])):
            is_named = all(graph.name for graph in part["values"]) and len(set(names)) == len(names)
            names = names if is_named else [f"graph {k}" for k in range(len(names))]
        counts = Counter(names)
        part["labels"] = [f"{name} ({k})" if counts[name] > 1 else name for k, name in enumerate(names)]
    part["values"] = converted


def _has_content(value: Any, plain: Any) -> bool:
    """Return whether a sweep's axis value is a graph, a DataFrame or a file, and so is too long to serve as its own label.

    `plain` is the value as JSON data. The name of a built-in network does not count as a file.
    """
    return is_graph(data_of(value)) or (is_file(value) and plain["kind"] != "builtin")


def _name(value: Any, k: int) -> str:
    """Return a label for the k-th value of an axis: its name followed by its options, or else the value as JSON."""
    data = data_of(value)
    if isinstance(data, str | os.PathLike):
        name = Path(data).name
    elif _frames.is_table(data):
        name = f"table {k}"
    elif is_graph(data):
        name = str(data.name) or f"graph {k}"
    elif isinstance(data, Mapping) and data.keys() == {"kind"}:
        name = str(data["kind"])
    else:
        name = json.dumps(data, ensure_ascii=False, separators=(",", ":"), default=str)[:LONGEST_LABEL]
    # If the value is a dict of the form {"data": …, option: …}, its options follow the name.
    options = [] if data is value else [f"{key}={x}" for key, x in value.items() if x is not data]
    return " ".join([name, *options])
