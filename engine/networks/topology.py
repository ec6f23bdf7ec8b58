"""Lists the kinds of topology that a scenario can have. Add the class of a new generator here."""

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
"""In the order in which the web UI offers generators."""


def load_topology(data: dict[str, Any]) -> Topology:
    """Validate the topology part of a scenario, and return it.

    Raises: ScenarioError
    """
    topology: Topology = load_part(Topology, data, "topology")
    topology.check("topology")
    return topology
