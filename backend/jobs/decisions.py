"""Answers a goal from the result folder of a sweep, without changing the folder. Call this in a worker."""

from collections.abc import Iterator
from pathlib import Path

from backend.jobs import folders
from backend.jobs.earlier import stored_rows
from backend.jobs.results import finished_chunks
from backend.jobs.row_statistics import Columns
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep
from engine.sweeps.decision.answer import Decision
from engine.sweeps.decision.decide import decide
from engine.sweeps.extension import earlier_files
from engine.sweeps.folder import MAX_POINTS


def check_points(sweep: Sweep) -> None:
    """Raise ScenarioError if the sweep is too large for the server to answer a goal."""
    if sweep.points > MAX_POINTS:
        allowed = (
            f"at most {MAX_POINTS:,} points; for more, run the sweep without a goal, export the runs and use "
            "ringcast.read_sweep"
        )
        raise ScenarioError("goal", f"{sweep.points:,} points", allowed, "too many points for a verdict")


def decision(root: Path, id: str, text: str | None) -> Decision:
    """Answer the goal in the JSON `text`, or for None the goal in the folder. Raises ScenarioError."""
    sweep, folder = folders.sweep_of(root, id), Folder(root / id)
    check_points(sweep)
    if (goal := folders.goal_of(root, id, text)) is None:
        raise ScenarioError("goal", "nothing", "a goal in the request", "this sweep has no goal")

    def read(names: list[str]) -> Iterator[Columns]:
        # An interrupted extension may have left the plan of the smaller sweep.
        plan = None if earlier_files(folder) else finished_chunks(folder)[0]
        return (columns for _, columns in stored_rows(folder, plan).by_point(names))

    return decide(sweep, goal, read)
