"""Prepares a folder for a job: checks the free disk space, and converts the folder of a sweep that has grown."""

import shutil
from contextlib import suppress
from math import ceil

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep, extension
from engine.sweeps.damage import DamagedFile
from engine.sweeps.rows import disk_bytes
from spark_batch.store.ownership import owned

SPARE_BYTES = 50_000_000
"""The free space that a sweep needs besides its estimated rows."""


def extend_folder(folder: Folder, sweep: Sweep) -> None:
    """If the folder holds the same sweep with fewer seeds or values, convert it so that `sweep` reuses its finished runs.

    Raises: ScenarioError

    Call this only after Spark has started, so that a failed start leaves a complete sweep complete.
    """
    if extension.extends(sweep, folder.sweep()):
        check_disk(sweep, folder)
        with owned(folder, "job") as ownership:
            extension.extend(folder, sweep, ownership.check)


def check_disk(sweep: Sweep, folder: Folder) -> None:
    """Raise ScenarioError if the results that are still missing do not fit on the local disk."""
    if not folder.local:
        return
    finished_runs = 0
    # Count the runs in the chunks that exist and belong to the plan. With a damaged plan, no run counts as finished.
    with suppress(DamagedFile):
        if (plan := folder.plan(sweep.runs)) is not None:
            planned_chunks = filter(range(plan.chunks).__contains__, folder.chunks())
            finished_runs = sum(end - first for first, end in map(plan.chunk, planned_chunks))
    needed_bytes = disk_bytes(sweep) * (sweep.runs - finished_runs) // sweep.runs + SPARE_BYTES
    free_bytes = shutil.disk_usage(folder.path).free
    if needed_bytes > free_bytes:
        allowed = f"at least {ceil(needed_bytes / 1e6):,} MB of free space"
        raise ScenarioError(
            "out", f"{free_bytes // 10**6:,} MB free", allowed, f"not enough disk for {sweep.runs:,} runs"
        )
