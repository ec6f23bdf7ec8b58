"""Runs a scenario with a real process for each node, and compares its report with the simulator's report.

In a real report, `dropped` counts frames, which can hold several messages. The processes report a few milliseconds apart,
so a judge of fast-changing state, as in the token ring, can occasionally fail. A delivery that is still on its way counts
as not delivered, and "not yet" means that the run ended, or the next fault came, before the network had healed.
"""

import os
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from statistics import median
from typing import Any

from backend.real.mirror import Mirror
from backend.real.program import real_protocol
from engine.commands import registry
from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.plugins.found import hand_down
from engine.registry import protocol
from engine.run.environment.environment import Model
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.simulation.simulation import InterpretedSimulation
from engine.scenario.scenario import Scenario

MOST_PROCESSES = 64
COMMANDS = tuple(command.name() for command in registry.COMMANDS if command.in_testbed)
MOST_FAULTS = 20
"""The largest number of faults that a comparison lists."""
UNFINISHED = "deliveries still on their way"


class RealSimulation(InterpretedSimulation):
    """Presents the testbed's processes to judges and views through the interface of a simulation."""

    is_real = True
    sim: Mirror

    def __init__(self, model: Model) -> None:
        if (nodes := len(model.network.ids)) > MOST_PROCESSES:
            allowed = f"at most {MOST_PROCESSES} nodes, because each is a process"
            raise ScenarioError("topology", nodes, allowed, "too many nodes for a testbed")
        super().__init__(model, model.new_engine(Mirror))
        self.power_on()

    def pending_messages(self, kinds: Collection[int]) -> list[Any]:
        return [m for _, m in self.sim.travelling.values() if self.sim.kinds[type(m)] in kinds]


def check_command(command: Command, path: str) -> None:
    """Raise ScenarioError for a command that real processes cannot carry out."""
    if not command.in_testbed:
        raise ScenarioError(f"{path}.do", command.do, ", ".join(COMMANDS), "not possible in a testbed")
    if command.new_nodes:
        raise ScenarioError(f"{path}.do", command.do, "a storm without joins", "no node can join a testbed")


def check(scenario: Scenario) -> None:
    """Raise ScenarioError for a scenario that only the simulator can run."""
    if os.name == "nt":
        raise ScenarioError("testbed", "Windows", "Linux, macOS or WSL", "not available on this system")
    real_protocol(scenario.protocol.name)
    if scenario.mobility.moves:
        raise ScenarioError(
            "mobility", scenario.mobility.kind, "static nodes", "the nodes of a testbed cannot move"
        )
    if scenario.radio.constant_delay_s is None:
        allowed = '"ideal", with any loss'
        raise ScenarioError("radio.kind", scenario.radio.kind, allowed, "a testbed has no model of a radio")
    for k, event in enumerate(scenario.events):
        check_command(event, f"events[{k}]")


@contextmanager
def real_run(scenario: Scenario, *, drawn: bool = False) -> Iterator[Run]:
    """Yield a run with a process for each node. Its time begins with the first `advance`. Raises ScenarioError."""
    check(scenario)
    # A real node has no automatic link selection, because it cannot know the whole network.
    run = Run(scenario.without_link_selection(), trace="none", engine=RealSimulation, drawn=drawn)
    hand_down([run.protocol])
    try:
        mirror_of(run).open()
        yield run
    finally:
        mirror_of(run).close()


def mirror_of(run: Run) -> Mirror:
    """Return the engine of a `real_run`."""
    assert isinstance(run.simulation, RealSimulation)
    return run.simulation.sim


def real_report(run: Run) -> dict[str, Any]:
    """Return the run's report with the nodes' counters. It has no digest, because a real run cannot be replayed."""
    mirror = mirror_of(run)
    testbed = {"lag_s": round(mirror.lag_s, 3), "counters": dict(sorted(mirror.counters.items()))}
    return {**run_report(run), "digest": None, "testbed": testbed}


def comparison(simulated: Mapping[str, Any], real: Mapping[str, Any]) -> list[str]:
    """Return the lines of a table that compares two reports of one scenario."""
    rows = [("", "simulated", "real")]
    rows += [
        (label, simulated_value, real_value)
        for (label, simulated_value), (_, real_value) in zip(_results(simulated), _results(real), strict=True)
    ]
    # The row of unfinished deliveries is left out if neither run has any.
    rows = [row for row in rows if row != (UNFINISHED, "0", "0")]
    widths = [max(len(row[column]) for row in rows) for column in range(3)]
    return [
        f"{label:<{widths[0]}}  {simulated_value:>{widths[1]}}  {real_value:>{widths[2]}}"
        for label, simulated_value, real_value in rows
    ]


def _results(report: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the label and the formatted value of each row of a comparison, for one report."""
    delivery, all_publications = report["delivery"], report["publications"]
    published = all_publications[len(all_publications) - delivery["publications"] :]  # without the warm-up
    # Each arrival is a pair of its time and its latency. A latency counts from the first send, because the testbed's
    # command takes a while to reach the publisher.
    arrivals = [
        (x["t"], x["t"] - (publication["sends"] or [publication])[0]["t"])
        for publication in published
        for x in publication["delivered"].values()
    ]
    if published:
        yield "delivered", f"{delivery['delivered']:,} of {delivery['expected']:,}"
        yield UNFINISHED, f"{delivery['on_its_way']:,}"
        yield "duplicates", f"{sum(publication['duplicates'] for publication in published):,}"
        yield "first delivery", f"{min(arrivals)[0]:.1f} s" if arrivals else "none"
        yield "median latency", f"{1000 * median(x for _, x in arrivals):.1f} ms" if arrivals else "none"
    yield "messages sent", f"{sum(report['messages'].values()):,}"
    # These are the metrics that the protocol defines itself.
    for prefix, part in (("count", "counters"), ("mean", "means")):
        for name, x in report.get(part, {}).items():
            yield f"{prefix}.{name}", "none" if x is None else f"{round(x, 3):,}"
    is_judged = report["legitimacy"] and protocol(report["scenario"]["protocol"]["name"]).is_wholly_judged
    faults = report["stabilisation"]["faults"] if is_judged else []
    for fault in [f for f in faults if f.get("kind") != "subscription"][:MOST_FAULTS]:
        cause = (
            f"{', '.join(fault['caused_by'])} at {round(fault['t'], 2):g} s" if fault["t"] else "the start"
        )
        seconds = fault["layers"]["all"]["seconds"]
        yield f"correct after {cause}", "not yet" if seconds is None else f"{seconds:.1f} s"
