"""Loads the fields `topology` and `mobility` from built-in names, files and DataFrames, with their reading options."""

import logging
import os
from argparse import ArgumentTypeError
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from backend.errors import Refusal
from engine.core.errors import ScenarioError
from engine.documents.field_types import as_whole
from engine.documents.wording import one_of
from engine.networks.explicit import Explicit
from engine.networks.topology import load_topology
from engine.radios.registry import load_radio
from ringcast import _frames
from ringcast._graphs import ignored_link_properties, is_graph
from ringcast._labels import Labels, builtin
from ringcast._messages import errors_with_keywords, warn, with_keywords
from ringcast.inputs.input_options import OPTIONS, Given, by_file
from ringcast.inputs.inputs import (
    Input,
    Loaded,
    load_movements,
    load_network,
    notes_on_range,
    with_range,
    without_offer,
)

log = logging.getLogger("ringcast")

DATA = "data"
"""In a dict of options, the key of the file, DataFrame or graph that they apply to."""
FIELDS = ("topology", "mobility")


def data_of(value: Any) -> Any:
    """Return the `data` entry of a dict of options, or any other value unchanged."""
    return value[DATA] if isinstance(value, Mapping) and DATA in value else value


def is_file(value: Any) -> bool:
    """Whether the value needs the file loader: it is a path, a DataFrame or the name of a built-in network."""
    return isinstance(data := data_of(value), str | os.PathLike) or _frames.is_table(data)


class Inputs:
    """Reads the networks and movements of one document. `convert(value, field)` converts the other values."""

    def __init__(self, labels: Labels, convert: Callable[[Any, str], Any]) -> None:
        self._labels, self._convert = labels, convert
        self._warned: set[str] = set()
        self._makes_links = False  # whether the document's radio derives the links from positions

    def fields(self, given: Mapping[str, Any], inherited: Any = None) -> dict[str, Any]:
        """Return the converted fields `topology` and `mobility`, from these two fields and the file options in `given`.

        inherited: the mobility of the scenario whose topology is being replaced. The movements in a file replace it too,
        unless it is a model such as random waypoint.
        Raises: ScenarioError
        """
        if (radio := given.get("radio")) is not None:
            kind = radio.get("kind") if isinstance(radio, Mapping) else radio
            with suppress(ScenarioError):  # the document's loader reports an unknown kind
                self._makes_links = isinstance(kind, str) and load_radio({"kind": kind}).needs_metres
        mobility = given.get("mobility")
        if mobility is None and is_file(inherited):
            mobility = inherited
        values = {"topology": given.get("topology"), "mobility": mobility}
        with errors_with_keywords():
            options = _options(values, given)
            converted = self._network(data_of(values["topology"]), options.get("topology", {}))
            # A movement file refers to the nodes of the network, so it is read after the network.
            if is_file(mobility):
                topology = load_topology(converted.get("topology", {}))
                seed = as_whole(builtin(given.get("seed")))
                file = self._input(data_of(mobility), options["mobility"])
                loaded = load_movements(file, topology, seed if isinstance(seed, int) else 1, may_reuse=True)
                return converted | {"mobility": self._plain(loaded, file)["mobility"]}
        # No mobility was given, so the inherited mobility applies. Unless it is a model, movements from the
        # topology's file replace it.
        if mobility is None and inherited is not None:
            is_model = isinstance(inherited, Mapping) and inherited.get("kind") not in (
                None,
                "static",
                "trace",
            )
            if "mobility" in converted and is_model:
                self._warn(
                    "the movements in the file of the topology were left out: the scenario has a mobility model"
                )
            if "mobility" not in converted or is_model:
                mobility = inherited
        return (
            converted if mobility is None else converted | {"mobility": self._convert(mobility, "mobility")}
        )

    def _network(self, value: Any, options: Mapping[str, Any]) -> dict[str, Any]:
        """Convert a topology value to the field `topology`, and also to `mobility` if its file contains movements."""
        # A graph or a dict needs no file reader, and only the option `range_m` applies to it.
        if not is_file(value):
            plain = self._convert(value, "topology")
            for note in ignored_link_properties(value) if is_graph(value) else ():
                self._warn(f"graph: {note}")
            if "range_m" in options:
                topology = load_topology(plain)
                assert isinstance(topology, Explicit)
                for note in notes_on_range(topology):
                    self._warn(note)
                plain = _dump(with_range(topology, options["range_m"]))
            return {} if value is None else {"topology": plain}
        value = _frames.as_frame(value) if _frames.is_table(value) else value
        file = self._input(value, options)
        try:
            loaded = load_network(file, may_reuse=True)
        except Refusal as refusal:
            allowed = f"a NetworkX graph, a DataFrame, a dict, a file, or a built-in network: {refusal.error.allowed}"
            raise ScenarioError("topology", file.name, allowed, "no such file or network") from None
        if _frames.is_frame(value):
            # The reader has seen only the DataFrame's CSV form, so the labels of its index and columns are handled here.
            _frames.check_labels(value, loaded, file)
            loaded = _frames.with_ids_of_index(value, loaded, file)
        if _frames.is_frame(value) and isinstance(loaded.topology, Explicit):
            _frames.add_labels(value, {node.id for node in loaded.topology.nodes}, self._labels)
        return self._plain(loaded, file)

    @staticmethod
    def _input(value: Any, options: Mapping[str, Any]) -> Input:
        """Wrap a path or a DataFrame, with its options, as input for the file loader."""
        if _frames.is_table(value):
            return _frames.as_input(_frames.as_frame(value), options)
        return Input(os.fspath(value), options)

    def _plain(self, loaded: Loaded, file: Input) -> dict[str, Any]:
        """Return the loaded topology and mobility as JSON data, and issue the loader's notes as warnings."""
        if loaded.read_as:
            log.info("%s: %s", file.name, loaded.read_as)
        for note in without_offer(loaded.notes) if self._makes_links else loaded.notes:
            self._warn(f"{file.name}: {with_keywords(note)}")
        parts = {"topology": loaded.topology, "mobility": loaded.mobility}
        return {name: _dump(part) for name, part in parts.items() if part is not None}

    def _warn(self, text: str) -> None:
        """Issue each warning only once, because a sweep may read a file for each value of an axis."""
        if text not in self._warned:
            self._warned.add(text)
            warn(text)


def _dump(part: Any) -> Any:
    """Convert a pydantic model to JSON data."""
    return part.model_dump(mode="json", by_alias=True, exclude_none=True)


def _options(values: Mapping[str, Any], given: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the reading options by field, from the keywords in `given` and from a dict around the field's value."""
    # First the top-level keywords, which `by_file` assigns to the topology or to the mobility.
    keywords = [_parsed(name, given[name]) for name in OPTIONS if _is_given(name, given.get(name))]
    file_keywords = [option for option in keywords if option.name != "range_m"]
    options_by_field = by_file(file_keywords, [field for field, value in values.items() if is_file(value)])
    # `range_m` is assigned separately, because it also applies to a graph, which is not a file.
    if is_graph(data_of(values["topology"])):
        options_by_field["topology"] = {}
    for field, options in by_file(
        [option for option in keywords if option not in file_keywords], options_by_field
    ).items():
        options_by_field[field] |= options
    # Then the options in a value of the form {"data": file, option: …}, which belong to that field.
    for field, value in values.items():
        if data_of(value) is value:
            continue
        if field not in options_by_field:
            allowed = "a file or a DataFrame; for the topology, also a graph"
            raise ScenarioError(f"{field}.{DATA}", type(value[DATA]).__name__, allowed)
        inline = [
            _parsed(name, x, f"{field}.") for name, x in value.items() if name != DATA and _is_given(name, x)
        ]
        # A graph takes only a range. Without files, `by_file` raises the error for any other option.
        if not is_file(value):
            by_file([option for option in inline if option.name != "range_m"], [])
        earlier_options = [Given(*option) for option in options_by_field[field].items()]
        options_by_field |= by_file([*earlier_options, *inline], [field])
    return options_by_field


def _is_given(name: str, value: Any) -> bool:
    """Return whether an option has a value. A switch that is False is absent, as on the command line."""
    is_switch = name in OPTIONS and not OPTIONS[name].metavar
    return value is not None and not (is_switch and builtin(value) is False)


def _parsed(name: str, value: Any, prefix: str = "") -> Given:
    """Validate a reading option with the parser of its command-line flag, and return it. Raises: ScenarioError"""
    if name not in OPTIONS:
        raise ScenarioError(f"{prefix}{name}", value, one_of(str(name), [DATA, *OPTIONS]), "unknown option")
    value = builtin(value)
    text = ",".join(str(x or "-") for x in value) if isinstance(value, list | tuple) else str(value)
    try:
        return Given(name, OPTIONS[name].parse(text))
    except ArgumentTypeError as error:
        # A parser's message ends with what is allowed, after "; ".
        raise ScenarioError(f"{prefix}{name}", value, str(error).rpartition("; ")[2]) from None
