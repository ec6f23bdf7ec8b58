"""Prepares a folder for a job: checks the free disk space, and converts the folder of a sweep that has changed."""

import shutil
import sys
from contextlib import suppress
from dataclasses import replace
from math import ceil

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep, extension, sweep_id
from engine.sweeps.damage import DamagedFile
from engine.sweeps.document import check_shared
from engine.sweeps.folder import chunk_name
from engine.sweeps.rows import disk_bytes
from engine.sweeps.stored_goal import with_recorded_metrics
from spark_batch.driver.earlier_rows import EarlierRows
from spark_batch.store.ownership import owned

SPARE_BYTES = 50_000_000
"""The free space that a sweep needs besides its estimated rows."""


def with_recorded_values(sweep: Sweep, folder: Folder) -> Sweep:
    """Return the sweep as the folder continues it: with the metrics of earlier goals, and with its automatic values.

    The rivals that the sweep has lost still decide its automatic values if that saves runs.
    """
    sweep = with_recorded_metrics(sweep, folder)
    try:
        stored = folder.sweep()
        if sweep_id(stored) == sweep_id(sweep):
            return sweep
        # The user's unchanged document lacks the field that the folder has added.
        if {key: x for key, x in stored.plain.items() if key != "shared_with"} == sweep.plain:
            return replace(sweep, plain=stored.plain)
        versions = [stored, *extension.versions(folder).values()]
        sharing = [extension.sharing_with(x, sweep) for x in versions]
        choices = {sweep_id(x): x for x in (sweep, *sharing)}
        choices = {key: x for key, x in choices.items() if x is sweep or _has_valid_rivals(x)}
        if sweep_id(stored) in choices or len(choices) == 1:
            return choices.get(sweep_id(stored), sweep)

        def merit(choice: Sweep) -> tuple[int, bool, bool, bool]:
            """With equally many rows, prefer a version that returns, and then the present automatic values."""
            rows, is_known = _usable_rows(folder, choice), sweep_id(choice) in map(sweep_id, versions)
            continues = sweep_id(choice) == sweep_id(sharing[0])  # decides if no row has the wanted metrics
            return rows.count(0, choice.runs)[0], is_known, not rows.has_other_values, continues

        return max(choices.values(), key=merit)
    except OSError, ScenarioError:  # the folder is new, or claiming it reports the error
        return sweep


def _has_valid_rivals(sweep: Sweep) -> bool:
    """Return whether a new folder would accept `shared_with`. A former value may contradict the present base."""
    with suppress(ScenarioError):
        check_shared(sweep)
        return True
    return False


def _usable_rows(folder: Folder, sweep: Sweep) -> EarlierRows:
    names = [*map(chunk_name, folder.chunks()), *extension.stored_files(folder)]
    return EarlierRows(folder, sweep, lambda: None, names)


def announce_change(folder: Folder, sweep: Sweep) -> int | None:
    """Say how many runs the folder keeps for a changed sweep, and return the number of new runs. None: it is unchanged.

    Raises: ScenarioError
    """
    if folder.sweep_id() == sweep_id(sweep):
        return None
    folder.check_document()
    rows = _usable_rows(folder, sweep)
    kept = rows.count(0, sweep.runs)[0]
    is_delayed = rows.has_other_values and kept < sweep.runs
    why = "; some are simulated again, because their automatic times or area have changed" * is_delayed
    before = folder.sweep()
    for name, state in sweep.plugin_states.items():
        if before.plugins.get(name) == sweep.plugins[name] and before.plugin_states[name] != state:
            why += f"; what {name} reads has changed"
    sys.stderr.write(f"the sweep has changed: keeping {kept:,} runs, simulating {sweep.runs - kept:,}{why}\n")
    return sweep.runs - kept


def extend_folder(folder: Folder, sweep: Sweep) -> None:
    """If the claimed folder holds another version of the sweep, convert it so that `sweep` reuses its finished runs.

    Raises: ScenarioError

    If the sweep needs Spark, call this only after it has started, so that a failed start leaves a complete sweep complete.
    """
    if folder.sweep_id() != sweep_id(sweep):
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
