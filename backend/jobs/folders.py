"""Creates, reads and deletes the folders of the server's sweeps. Functions block; call those that parse in workers."""

import json
import logging
import os
import re
import shutil
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from backend.errors import Refusal
from backend.jobs.earlier import current_summary, has_old_summary, rows_version, summary_lags
from backend.jobs.submission import Submission, goal_text
from backend.jobs.table import Entry
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps import Folder, Sweep, extension
from engine.sweeps.damage import DamagedFile, checksum
from engine.sweeps.goal import SweepGoal, load_goal, with_goal
from engine.sweeps.public import public_sweep
from engine.sweeps.reuse import Reuse
from engine.sweeps.stored_goal import keep_goal, read_goal

log = logging.getLogger("ringcast")

MB = 1e6
DELETED = ".gone-"
"""The prefix of folders that are being deleted."""
BEING_DELETED = re.compile(re.escape(DELETED) + r"[0-9a-f]{16}(-\d+)*")


def make(root: Path, id: str, sweep: Sweep) -> None:
    """Make the folder of a sweep, unless it exists. Only a new folder gets the sweep's goal. Raises OSError, Refusal."""
    is_new = not (root / id).exists()
    try:
        if (folder := Folder(root / id)).claim(sweep):
            keep_goal(folder, sweep.goal)
    except (OSError, ScenarioError) as error:
        if is_new:  # the next attempt would take a half-made folder for a complete folder
            shutil.rmtree(root / id, ignore_errors=True)
        elif isinstance(error, ScenarioError):
            raise Refusal(503, "sweep", id, "another name for the sweep", error.problem, retry_s=60) from None
        raise OSError(f"{root / id} cannot be made: {error}") from None


def make_for(root: Path, id: str, submission: Submission) -> None:
    """Like `make`, for a sweep that is not loaded."""
    make(root, id, submission.sweep())


def check_plugins(root: Path, id: str) -> None:
    """Raise ScenarioError unless the plug-ins of a sweep are loaded as they were."""
    sweep_of(root, id).check_inputs()


def first_included(root: Path, ids: list[str], submission: Submission) -> str | None:
    """Return the first of these ids whose runs are all runs of the submitted sweep too."""
    sweep = submission.sweep()
    for id in ids:
        with suppress(OSError, ScenarioError):
            if Reuse(sweep_of(root, id), sweep).is_growth:
                return id
    return None


def copy_rows(root: Path, source: str, target: str) -> bool:
    """Give a sweep the finished runs of a sweep that it includes. Return False if some must be simulated again."""
    try:
        extension.copy_rows(Folder(root / source), Folder(root / target))
    except (OSError, ScenarioError) as error:
        log.warning("sweep %s cannot reuse all runs of sweep %s: %s", target, source, error)
        return False
    return True


def id_with_engine(document_id: str) -> str:
    """Append this engine's version to a sweep id that is already taken by the results of another engine version."""
    return f"{document_id}-{ENGINE_VERSION.replace('.', '-')}"


def document_id(id: str) -> str:
    """The part of a sweep's id that is the hash of its document."""
    return id.partition("-")[0]


def engine_of(root: Path, id: str) -> str:
    """The engine version of the results in a folder."""
    try:
        return Folder(root / id).engine
    except OSError, ScenarioError:  # reading the results will report the error
        return "unknown"


def format_warning_of(root: Path, id: str) -> str | None:
    """Return why the results in a folder cannot be compared with new results, or None if they can."""
    try:
        return Folder(root / id).format_warning()
    except OSError, ScenarioError:  # reading the results will report the error
        return None


def goal_of(root: Path, id: str, text: str | None = None) -> SweepGoal | None:
    """Return the goal in the JSON `text`, or for None the goal in the folder. An empty text is no goal."""
    if text is None:
        return read_goal(Folder(root / id))
    return load_goal(text) if text else None


def stored_goal(root: Path, id: str) -> str:
    """Return the goal in a folder, as `goal_text` writes it."""
    try:
        return goal_text(goal_of(root, id))
    except OSError:  # reading the results will report the error
        return ""


def sweep_of(root: Path, id: str) -> Sweep:
    """Load the sweep with this id from its folder. Raises ScenarioError."""
    return _cached_sweep(root / id, Folder(root / id).engine)


@lru_cache(maxsize=16)
def _cached_sweep(path: Path, engine: str) -> Sweep:
    """Load the sweep in a folder.

    `engine` is part of the cache key, because a sweep that is deleted and run again may have other default metrics.
    """
    return Folder(path).sweep()


def sweep_with_run(root: Path, id: str, run: int) -> Sweep:
    """Load the sweep with this id. Raises Refusal if it has no run with this number, and ScenarioError."""
    sweep = sweep_of(root, id)
    if not 0 <= run < sweep.runs:
        raise Refusal(404, "run", run, f"0 to {sweep.runs - 1:,}", "the sweep has no such run")
    return sweep


def remove(root: Path, id: str) -> None:
    """Delete a folder, if it holds a sweep. It is renamed first, so that it disappears at once."""
    if not (root / id / "sweep.json").exists():
        return
    deleted = root / f"{DELETED}{id}"
    shutil.rmtree(deleted, ignore_errors=True)
    try:
        (root / id).rename(deleted)
    except FileNotFoundError:
        return
    shutil.rmtree(deleted, ignore_errors=True)


def recover(root: Path, known: set[str]) -> list[Entry]:
    """Return new database entries for the sweep folders whose ids are not `known`. Also finish interrupted deletions."""
    entries = []
    for path in sorted(root.iterdir()) if root.is_dir() else []:
        if BEING_DELETED.fullmatch(path.name):
            shutil.rmtree(path, ignore_errors=True)
        elif path.is_dir() and path.name not in known and (entry := _recovered(path)) is not None:
            log.warning("sweep %s was not in the database: its entry was made again", path.name)
            entries.append(entry)
    return entries


def _recovered(path: Path) -> Entry | None:
    """Return the entry of a folder, or None if it does not hold the sweep that its name stands for."""
    try:
        return entry_of(path) if Folder(path).sweep_id() == document_id(path.name) else None
    except OSError, ValueError, ScenarioError:
        return None


def entry_of(path: Path) -> Entry:
    """Rebuild the database entry of a sweep from its folder. Raises OSError, ScenarioError."""
    folder = Folder(path)
    sweep, created_at = folder.sweep(), (path / "sweep.json").stat().st_mtime
    # Begin with the entry of a finished sweep, and correct it below if the folder shows otherwise.
    entry = Entry(path.name, sweep.name, "done", created_at, created_at, sweep.runs, sweep.points, sweep.runs)
    try:
        summary = folder.read_summary() or {}
    except OSError, DamagedFile:
        entry.state, entry.reason, entry.done = "failed", "summary.json is damaged", 0
        return entry
    with suppress(OSError, ScenarioError):  # reading the results will report the error
        if summary_lags(folder):
            summary = current_summary(folder) or {}
    entry.failed = int(summary.get("runs_failed", 0))
    if not folder.done:
        entry.state, entry.reason = "cancelled", "it was found on the disk, unfinished"
        entry.done = min(sweep.runs, int(summary.get("runs_done", 0)))
    return entry


def megabytes(root: Path) -> tuple[float, float]:
    """Return the total size of all sweep folders and the free space on their disk, in MB."""
    root.mkdir(parents=True, exist_ok=True)
    used = 0
    for folder, _, files in os.walk(root):
        for name in files:
            try:
                used += os.stat(os.path.join(folder, name)).st_size
            except FileNotFoundError:  # it was renamed meanwhile
                continue
    return used / MB, shutil.disk_usage(root).free / MB


def read_summary(root: Path, id: str, running: bool = False) -> bytes | None:
    """Return a sweep's latest summary as JSON in the current format, or None if there is none yet. Raises DamagedFile."""
    folder = Folder(root / id)
    if summary_lags(folder, running=running):
        return _converted_summary(folder.path, rows_version(folder))
    try:
        data = folder.read_summary_file("summary.json")
    except FileNotFoundError:
        return None
    if has_old_summary(folder):
        return _converted_summary(folder.path, checksum(data))
    _check_summary(folder.path, checksum(data))
    return data


def summary_to_send(root: Path, id: str, running: bool = False) -> bytes | Path | None:
    """Like `read_summary`, but return the path of the file instead if it can be sent as it is."""
    folder = Folder(root / id)
    # Ask first, because a sweep may finish meanwhile.
    is_computed = summary_lags(folder, running=running) or has_old_summary(folder)
    data = read_summary(root, id, running)
    return data if data is None or is_computed else folder.summary


@lru_cache(maxsize=16)
def _converted_summary(path: Path, digest: str) -> bytes:
    """Return the summary of an old or unfinished sweep as JSON in the current format. Raises DamagedFile.

    `digest`, which identifies summary.json or the rows, is only a cache key, so that each content is converted once.
    """
    return json.dumps(current_summary(Folder(path)), ensure_ascii=False).encode()


@lru_cache(maxsize=256)
def _check_summary(path: Path, digest: str) -> None:
    """Raise DamagedFile if summary.json cannot be parsed.

    The check is cached by `digest`, the file's checksum, because parsing a large summary stalls every thread.
    """
    Folder(path).read_summary()


def read_document(root: Path, id: str, own_goal: str | None = None) -> bytes:
    """The sweep document with the goal that `goal_of` gives, without any origin that an earlier version has stored."""
    document, goal = json.loads((root / id / "sweep.json").read_bytes()), goal_of(root, id, own_goal)
    return dump(with_goal(public_sweep(document), goal))
