"""Registers a command that cuts two links, and prints what it and the equivalent `partition` lead to.

Run it in a process of its own, because the schema of scenarios reads the registry when it is imported.
"""

import json
import sys
from typing import Annotated, Literal, get_args

from pydantic import Field

from engine.commands import registry
from engine.commands.command import Command, Wording
from engine.commands.outage import Outage
from engine.commands.world import directions
from engine.core.promises import Promise
from engine.documents.field_types import Link


class CutTwo(Command):
    """Two links fail."""

    title = "Cut two links"
    wording = Wording(
        "the network",
        "is partitioned",
        "was partitioned",
        "cuts",
        story=("cut two links", "two links failed"),
    )
    symbol, effect = "cross", "fault"
    outage = Outage("links", "fails")
    covered_by = (Promise.PARTITION,)

    do: Literal["cut-two"]
    first: Link
    second: Link

    def targets(self, registry):
        return directions(self.first, oneway=False) | directions(self.second, oneway=False)

    def apply(self, simulation, index):
        simulation.fail_links([tuple(map(simulation.network.index, x)) for x in (self.first, self.second)])


def consequences(fault, published_s):
    """Cut nodes 2 and 3 off a ring twice, restore the links, and publish to node 3."""
    from backend.live.timeline.history import effects
    from engine.run.records.recoveries import Patience
    from engine.run.report import run_report
    from tests.engine.run.why.test_why import cause_of
    from tests.engine.support import document_of, play, publish, subscribe

    faults = [{"t": 20, **fault}, {"t": 21, **fault}, {"t": 30, "do": "restore-all"}]
    events = [subscribe("3"), *faults, publish("0", published_s)]
    run = play(document_of("single-tree", {"kind": "ring", "n": 6}, events, 45, radio={"delay_s": 0.1}))
    cause = cause_of(run, 3)
    return {
        "digest": run.digest,
        "recoveries": [
            {name: x[name] for name in ("t", "layers", "overlaps_s") if name in x}
            for x in run_report(run)["stabilisation"]["faults"]
        ],
        "shows_at_once": run.recoveries.of_faults[1].is_final(1, 25, Patience(hold_s=0, horizon_s=60), 0),
        "healing": run_report(run)["stabilisation"]["healing"],
        "why": [cause["sentence"], *(step["text"] for step in cause["steps"])],
        "card": [effect.model_dump() for effect in effects(run)],
    }


if __name__ == "__main__":
    registry.AnyCommand = Annotated[get_args(registry.AnyCommand)[0] | CutTwo, Field(discriminator="do")]
    registry.COMMANDS = (*registry.COMMANDS, CutTwo)
    faults = (
        {"do": "cut-two", "first": ["1", "2"], "second": ["3", "4"]},
        {"do": "partition", "nodes": ["2", "3"]},
    )
    json.dump([[consequences(fault, t) for t in (19.95, 30.1)] for fault in faults], sys.stdout)
