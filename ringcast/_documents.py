"""Turns the arguments of `ringcast.run` and `ringcast.sweep` into validated scenarios and sweeps."""

import os
import sys
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple, Protocol

lazy import networkx as nx

from backend import examples
from engine.core.errors import ScenarioError
from engine.documents.code import REMEDY
from engine.documents.json_reader import parse_json
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of
from engine.plugin_reload import current_plugins, follow_values
from engine.plugins.loaded_source import changed_files
from engine.plugins.parts import own_functions
from engine.registry import protocols
from engine.scenario.earlier.files import scenario_in
from engine.scenario.scenario import Scenario, as_document, load_scenario
from ringcast._axes import base_and_axes
from ringcast._frames import is_table
from ringcast._graphs import is_graph
from ringcast._labels import Labels
from ringcast._messages import warn
from ringcast._plain import Converter, is_list
from ringcast.inputs.files import read_file
from ringcast.inputs.links import is_link, read_link
lazy from engine.sweeps import Sweep, checks, load_sweep  # a single run does not need the sweeps
lazy from engine.sweeps.document import with_plugins


class Frame(Protocol):
    """A pandas DataFrame, for type checkers: this package does not import pandas."""

    def itertuples(self) -> Any:
        """Iterate over the rows."""


type Source = Mapping[str, Any] | str | os.PathLike[str] | nx.Graph | Frame  # type: ignore[type-arg]


class Request(NamedTuple):
    """The scenario to simulate, the time at which to stop, and the caller's labels for the nodes."""

    scenario: Scenario
    end_s: float | None
    """None: the scenario's duration."""
    labels: Labels


def read_scenario(source: Source | None, fields: Mapping[str, Any]) -> Request:
    """Load the scenario from `source`, with `fields` replaced. Return it with the time to stop at and the nodes' labels.

    The run stops at the scenario's duration or, for a share link or a report of a run, at the end of that run.

    Raises: ScenarioError
    """
    document, end_s = _scenario_fields(source, "scenario")
    converter = Converter()
    given = {**document, **fields}
    # A replaced topology may bring its own movements, so the converter decides whether the source's mobility stays.
    inherited = given.pop("mobility", None) if "topology" in fields and "mobility" not in fields else None
    scenario = load_scenario(converter.scenario(given, inherited))
    return Request(scenario, None if "duration_s" in fields else end_s, converter.labels)


def read_sweep_document(source: Source | None, fields: Mapping[str, Any]) -> Sweep:
    """Load the sweep from `source`, with `fields` replaced. Its base may be any scenario source. Raises: ScenarioError"""
    given = {**_document(source, "sweep", list(examples.SWEEPS), examples.document), **fields}
    with current_plugins() as used:
        registered = protocols()
        sweep = _converted_sweep(given)
        used += sweep.needed_names
    # A protocol that is given as an object has just been registered, and is not among these.
    if follow_values(registered[name] for name in used if name in registered):
        sweep = with_plugins(sweep)
    sys.stderr.write(checks.notice(checks.of_documents(sweep)))
    imported = [spec for spec in sweep.protocols if spec.origin and not spec.origin.text]
    for path in changed_files(f for spec in imported for f in own_functions(spec)):
        warn(
            f"{path} has changed since it was imported, so the sweep runs the code in memory, which may be older. "
            "Reload this module and then each module that imports from it, and repeat your `from … import` "
            "statements. You can also restart Python."
        )
    return sweep


def _converted_sweep(given: Mapping[str, Any]) -> Sweep:
    document = {"version": 1, **{name: value for name, value in given.items() if value is not None}}
    axes: Any = document.get("axes")
    base, converted_axes = base_and_axes(
        _scenario_fields(document.get("base"), "base")[0], axes if is_list(axes) else ()
    )
    # A missing base and invalid axes stay as they are, so that `load_sweep` reports them.
    if "base" in document:
        document["base"] = base
    if is_list(axes):
        document["axes"] = converted_axes
    converter = Converter()
    return load_sweep({name: converter.value(value, f"sweep.{name}") for name, value in document.items()})


def _scenario_fields(source: Any, what: str) -> tuple[Mapping[str, Any], float | None]:
    """Return the fields of a scenario source, and the end of the run if the source is its share link or its report."""
    if is_graph(source) or is_table(source):
        return {"topology": source}, None
    if isinstance(source, str) and is_link(source):
        scenario, end_s = read_link(source, warn)
        return as_document(scenario), end_s
    return scenario_in(_document(source, what, examples.ORDER, examples.scenario))


def _document(
    source: Any, what: str, names: Sequence[str], example: Callable[[str], dict[str, Any]]
) -> Mapping[str, Any]:
    """Return the document that `source` stands for: a dict, a JSON file, or one of the examples in `names`.

    `what` names the kind of document in errors, and `example` loads an example by its name.
    """
    if source is None or isinstance(source, Mapping):
        return source or {}
    if not isinstance(source, str | os.PathLike):
        allowed = "a dict, a file, or the name of an example"
        raise ScenarioError(what, type(source).__name__, allowed, "not a document")
    name = os.fspath(source)
    if source in names and not os.path.isfile(name):
        return example(name)
    if not os.path.exists(name):
        allowed = f"a dict, a file, or an example: {one_of(name, names)}"
        raise ScenarioError(what, name, allowed, "no such file or example")
    try:
        tree = parse_json(read_file(name, MAX_DOCUMENT), name)
    except ScenarioError as error:
        # A scenario file that is not JSON may be a network file, so the error says how to pass a network.
        if what != "scenario" or name.lower().endswith(".json") or error.allowed == REMEDY:
            raise
        allowed = f"{error.allowed}; pass a network file as topology={name!r}"
        raise ScenarioError(error.path, error.value, allowed, error.problem) from None
    if not isinstance(tree, dict):
        raise ScenarioError(name, tree, "a JSON object", f"not a {what} document")
    return tree
