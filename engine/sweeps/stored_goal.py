"""Keeps the goal of a sweep in its folder. The goal has a file of its own, because no result depends on it."""

from contextlib import suppress
from dataclasses import replace

from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps.folder import Folder
from engine.sweeps.goal import SweepGoal, load_goal
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import check, spelt_out

GOAL_FILE = "goal.json"


def read_goal(folder: Folder) -> SweepGoal | None:
    """Return the folder's goal, or None if it has none that is readable. The results stay readable without it."""
    with suppress(FileNotFoundError, ScenarioError):
        return load_goal(folder.read(GOAL_FILE))
    return None


def keep_goal(folder: Folder, goal: SweepGoal | None) -> None:
    """Replace the folder's goal. None keeps it, because a sweep may be resumed from sweep.json. Raises: OSError"""
    if goal is not None and goal != read_goal(folder):
        folder.write(GOAL_FILE, dump(goal.plain) + b"\n")


def with_recorded_metrics(sweep: Sweep, folder: Folder) -> Sweep:
    """Return the sweep with the metrics of the folder's sweep, if only goals can have made the two lists differ.

    A goal appends the metrics that it needs, so another goal must not make the folder's sweep another sweep.
    """
    try:
        stored = folder.sweep()
    except ScenarioError:  # the folder is new, or claiming it reports the error
        return sweep
    of_goal = sweep.goal.metrics if sweep.goal else {}
    if stored.protocol_names != sweep.protocol_names or not (sweep.goal or read_goal(folder)):
        return sweep
    listed = sweep.metrics
    while listed and listed[-1] in spelt_out(of_goal.values()):
        listed = listed[:-1]
    if stored.metrics[: len(listed)] != listed or not {*sweep.metrics} <= {*stored.metrics}:
        return sweep
    if stored.plugin_states != sweep.plugin_states:
        try:
            check(stored.plain.get("metrics", ()), sweep.protocols, routes=sweep.method == "routes")
        except ScenarioError:  # the edited plug-in has lost a metric
            return sweep
    plain = {name: x for name, x in sweep.plain.items() if name != "metrics"}
    plain |= {name: x for name, x in stored.plain.items() if name == "metrics"}
    return replace(sweep, plain=plain, metrics=stored.metrics)
