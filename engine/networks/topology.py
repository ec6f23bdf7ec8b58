"""What a run's network can come from: the topology part of a scenario document. A new generator is a name here."""

from typing import Annotated, Any

from pydantic import Field

from engine.documents.validation import load_part
from engine.networks.builtin import Builtin
from engine.networks.explicit import Explicit
from engine.networks.random_networks import Geometric, Gnp
from engine.networks.regular_networks import Grid, Line, Ring, Star, Zones

Topology = Annotated[
    Explicit | Geometric | Gnp | Grid | Zones | Line | Ring | Star | Builtin, Field(discriminator="kind")
]
"""In the order in which the page offers generators."""


def load_topology(data: dict[str, Any]) -> Topology:
    """One checked topology.

    Raises: ScenarioError
    """
    topology: Topology = load_part(Topology, data, "topology")
    topology.check("topology")
    return topology
