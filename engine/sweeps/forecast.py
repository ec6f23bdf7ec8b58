"""Finds the automatic values of a few runs of a sweep before it starts, without simulating them."""

from contextlib import suppress
from typing import Any

from engine.core.errors import ProtocolBug, ScenarioError
from engine.networks.node_count import node_count
from engine.run.setup.setup import Setup
from engine.scenario.automatic.record import automatic_values
from engine.scenario.scenario import load_scenario
from engine.sweeps.automatic import AutomaticValues
from engine.sweeps.checks import sampled_points
from engine.sweeps.grid import Sweep

MOST_NODES = 3_000
"""No further run is set up once the networks have this many nodes in total."""


def foreseen_values(sweep: Sweep) -> dict[str, list[Any]]:
    """Return the automatic values of the first runs of some points, as summary.json lists those of all runs."""
    found, nodes = AutomaticValues(sweep), 0
    first, *others = sampled_points(sweep)
    for point in (first, *reversed(others)):
        with suppress(ScenarioError, ProtocolBug):  # Such a point becomes rows with the error.
            document = sweep.document(point * sweep.repetitions)
            setup = Setup(load_scenario(document), None, drawn=False, judged=False)
            nodes += node_count(document["topology"])
            values = automatic_values(setup.scenario, setup.automatic_params)
            found.add_values(values | sweep.shared_values(sweep.run(point * sweep.repetitions)))
        if nodes > MOST_NODES:
            break
    return found.as_summary()
