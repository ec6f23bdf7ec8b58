"""Copies a user's result folder into the server's data, for `ringcast serve --results` and `SweepResults.show`.

The server's readers assume that a sweep's document never changes, and its owners may delete it. So the server shows a
snapshot, as an ordinary sweep without an owner. A folder that has changed gets a new snapshot with a new id.
"""

import asyncio
import os
import shutil
from collections.abc import Iterable
from contextlib import ExitStack, suppress
from itertools import chain
from pathlib import Path

from backend.jobs import folders
from backend.jobs.job import SweepJob
from backend.jobs.jobs import Jobs
from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from engine.sweeps.damage import checksum
from engine.sweeps.extension import earlier_files
from engine.sweeps.folder import EARLIER_ROWS, SOURCES_FILE
from engine.sweeps.stored_goal import GOAL_FILE
from engine.sweeps.versions import VERSIONS

_MARKS = ("_done", "sweep.json", GOAL_FILE, VERSIONS, "plan.json", SOURCES_FILE)
"""The small files, one of which changes whenever a stored row or a final summary does."""
_COPIED = (*_MARKS, "summary.json", "rows", "summary.parquet", EARLIER_ROWS)
ATTEMPTS = 5


def key_of(folder: Folder) -> str:
    """Return the text with which the ids of a folder's snapshots begin."""
    return f"folder{checksum(str(folder.path.resolve() if folder.local else folder).encode())[:8]}"


def check(folder: Folder, option: str) -> None:
    """Raise ScenarioError, which names `option`, unless the folder holds a sweep in files of its own."""
    if folder.local and (link := _first_link(folder.path / name for name in _COPIED)):
        allowed = "a copy of the folder with files instead of links, if you trust what they lead to"
        problem = f"{link.relative_to(folder.path).as_posix()} is a link, which may lead out of the folder"
        raise ScenarioError(option, str(folder), allowed, problem)
    if not folder.exists("sweep.json"):
        is_missing = folder.local and not folder.path.exists()
        problem = "no such folder" if is_missing else "not a folder with a sweep.json"
        raise ScenarioError(option, str(folder), "the folder that was the `out` of a sweep", problem)
    folder.sweep()


def _first_link(paths: Iterable[Path]) -> Path | None:
    """Return a link among these paths or below them. It could bring any of the user's files into an export."""
    for path in paths:
        if os.path.islink(path) or os.path.isjunction(path):
            return path
        with suppress(OSError):  # not a folder, or one that cannot be copied either
            if link := _first_link(path.iterdir()):
                return link
    return None


async def current_id(jobs: Jobs, folder: Folder, key: str) -> str:
    """Return the id of a current snapshot of the folder, and delete an outdated one. Calls must not overlap."""
    known = next((id for id in jobs.all if id.startswith(key)), None)
    if (job := await asyncio.to_thread(_take, folder, key, jobs.root, known)) is None:
        return str(known)
    if known:
        await jobs.delete(known, None)
    jobs.all[job.entry.id] = job
    return job.entry.id


def _take(folder: Folder, key: str, root: Path, known: str | None) -> SweepJob | None:
    """Copy a folder below `root`, and return its job. Return None if the snapshot with the id `known` is still current.

    Raises: ScenarioError
    """
    problem = "a sweep keeps changing the folder"
    for _ in range(ATTEMPTS):
        try:
            check(folder, "results")
            marks = _marks(folder)
            names = sorted([*folder.names("rows"), *folder.names("summary.parquet"), *_earlier(folder)])
            names += ["summary.json"] * folder.exists("summary.json")
            if (id := f"{key}-{checksum(repr((marks, names)).encode())[:12]}") == known:
                return None
            with ExitStack() as unfinished:
                unfinished.callback(shutil.rmtree, root / id, ignore_errors=True)
                for name, data in chain(
                    zip(names, folder.files.read_each(names), strict=True), marks.items()
                ):
                    _write(root / id / name, data)
                check(folder, "results")  # a link may have appeared meanwhile
                if _marks(folder) == marks:
                    job = _job(root, id)
                    unfinished.pop_all()
                    return job
        except OSError as error:  # a running sweep may have moved the file
            problem = error.strerror or str(error)
    raise ScenarioError("results", str(folder), "another attempt in a moment", problem)


def _marks(folder: Folder) -> dict[str, bytes]:
    found = {}
    for name in _MARKS:
        with suppress(FileNotFoundError):
            found[name] = folder.read(name)
    return found


def _earlier(folder: Folder) -> list[str]:
    """Return the earlier rows and their documents, if an unfinished sweep still needs them."""
    return list(folder.names(EARLIER_ROWS)) if earlier_files(folder) else []


def _write(path: Path, data: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)


def _job(root: Path, id: str) -> SweepJob:
    entry = folders.entry_of(root / id)
    entry.owners = {}
    if entry.state == "cancelled":
        entry.reason = "the sweep in this folder is unfinished; if it is still running, reload the page"
    engine, warning = folders.engine_of(root, id), folders.format_warning_of(root, id)
    job = SweepJob(entry, engine, warning, folders.stored_goal(root, id))
    job.is_snapshot = True
    return job
