"""Generates the JSON schemas of scenarios, topologies and events from their pydantic models."""

from typing import Any

from pydantic import TypeAdapter

from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.networks.topology import Topology
from engine.scenario.scenario import Scenario

_MODELS: dict[str, Any] = {"scenario": Scenario, "topology": Topology, "event": AnyCommand}
NAMES = tuple(_MODELS)


def schema(name: str) -> dict[str, Any]:
    """Return the JSON schema with this name, which is one of NAMES.

    Raises: ScenarioError for an unknown name.
    """
    if name not in _MODELS:
        raise ScenarioError("schema", name, one_of(name, NAMES), "unknown schema")
    return TypeAdapter(_MODELS[name]).json_schema(by_alias=True)
