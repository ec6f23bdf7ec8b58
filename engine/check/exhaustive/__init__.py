"""The exhaustive search: all schedules on the smallest networks, and all networks up to a size."""

from collections.abc import Generator, Sequence

from engine.check.exhaustive.job import Coverage, Job, Result
from engine.check.task import Task

__all__ = ["MOST_NODES", "Coverage", "Job", "Result", "jobs", "run", "summarise"]

MOST_NODES = 7


def jobs(name: str, task: Task, *, nodes: int | None = None, short: bool = False) -> list[Job]:
    """The jobs of a search, with the smallest first. Raises ScenarioError."""
    return []


def run(job: Job) -> Generator[None, None, Result]:
    """Run a job in short steps, and return its result."""
    yield
    raise NotImplementedError(job.family)


def summarise(planned: Sequence[Job], results: Sequence[Result | None]) -> list[Coverage]:
    """An entry for each family. `results[k]` belongs to `planned[k]`; it is None or absent if the job was not run."""
    return []
