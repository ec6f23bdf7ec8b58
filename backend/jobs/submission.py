"""Reduces a checked sweep to what the server's main process needs, so that it never holds a parsed document."""

import json
from dataclasses import dataclass

from engine.scenario.scenario import dump
from engine.sweeps import Sweep, load_sweep, sweep_id
from engine.sweeps.goal import SweepGoal
from engine.sweeps.rows import disk_bytes


@dataclass(frozen=True)
class Submission:
    """A sweep that has passed its checks."""

    text: bytes
    """The canonical document with its goal, as one line of JSON."""
    hash: str
    name: str
    runs: int
    points: int
    mb: float
    """The approximate size of its results."""
    code: str
    """Equal for sweeps for which the batch process would load the same code."""
    goal: str
    """The goal as `goal_text` writes it."""

    @classmethod
    def of(cls, sweep: Sweep) -> Submission:
        """Describe a sweep."""
        # Compiling may pay for a sweep with twice the runs, although it did not pay before.
        code = f"{sweep.method} {sweep.runs.bit_length()} {[spec.name for spec in sweep.protocols]}"
        mb = disk_bytes(sweep) / 1e6
        text, goal = dump(sweep.with_goal), goal_text(sweep.goal)
        return cls(text, sweep_id(sweep), sweep.name, sweep.runs, sweep.points, mb, code, goal)

    def sweep(self) -> Sweep:
        """Load the sweep again. Call it in a worker."""
        return load_sweep(json.loads(self.text), checked=True)


def goal_text(goal: SweepGoal | None) -> str:
    """Return a goal as canonical JSON, or an empty text for no goal."""
    return dump(goal.plain).decode() if goal else ""
