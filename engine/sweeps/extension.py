"""Extends a sweep to more repetitions, so that its finished runs are not simulated again.

The number of a run depends on `repetitions`, so an extended sweep needs new chunks. The old chunks become *earlier rows*:
files `earlier-rows/REPETITIONS-CHECKSUM.parquet`, whose rows are identified by point and seed. A job copies these rows into
its new chunks, simulates the other runs, and deletes the earlier rows when all chunks are finished.

An extension may be killed after any step, because the order of the steps keeps two invariants. Every finished run is in a
chunk or among the earlier rows, and every chunk belongs to the current sweep.json.
Files are copied instead of renamed, because S3 cannot rename them.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace

from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps.damage import checksum
from engine.sweeps.folder import EARLIER_ROWS, Folder
from engine.sweeps.grid import Sweep
from engine.sweeps.origin import origin_of, same_origin, stored_origin
from engine.sweeps.pair_limit import check_pairs

_FILE = re.compile(rf"{EARLIER_ROWS}/([0-9]+)-[0-9a-f]{{32}}\.parquet")


def with_repetitions(sweep: Sweep, repetitions: int) -> Sweep:
    """Return the same sweep with another number of repetitions."""
    plain = sweep.plain | {"repetitions": repetitions}
    if repetitions == 1:  # a canonical document has no defaults
        del plain["repetitions"]
    return replace(sweep, plain=plain)


def extends(sweep: Sweep, earlier: Sweep) -> bool:
    """Return whether `sweep` differs from `earlier` only by having more repetitions."""
    shortened = with_repetitions(sweep, earlier.repetitions)
    return sweep.repetitions > earlier.repetitions and dump(shortened.plain) == dump(earlier.plain)


def sweep_to_claim(folder: Folder, sweep: Sweep) -> Sweep:
    """Return the sweep for which to reserve the result folder: the stored one if `sweep` only adds repetitions to it.

    Otherwise return `sweep` itself. Reserving the folder for an extended sweep would be refused as a different sweep.
    Raises: ScenarioError if a sweep that has not begun has too many paired differences.
    """
    try:
        check_pairs(sweep)
    except ScenarioError:
        if not folder.begun:
            raise
    with suppress(ScenarioError):  # claiming the folder reports the error
        if extends(sweep, stored := folder.sweep()):
            return stored
    return sweep


def earlier_files(folder: Folder) -> list[str]:
    """Return the names of the files with earlier rows."""
    return sorted(filter(_FILE.fullmatch, folder.names(EARLIER_ROWS)))


def read_earlier(folder: Folder, sweep: Sweep) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the content of each file with results from before the sweep got more repetitions.

    Raises: ScenarioError if a file is from a sweep that `sweep` does not extend, and FileNotFoundError.
    """
    names = earlier_files(folder)
    for name, data in zip(names, folder.files.read_each(names), strict=True):
        # The file's name starts with the sweep's number of repetitions at that time. Rebuild the document of that
        # time, and compare its hashes (the origin) with the hashes in the file. A file without hashes passes.
        repetitions = int(name.removeprefix(f"{EARLIER_ROWS}/").partition("-")[0])
        origin = origin_of(dump(with_repetitions(sweep, repetitions).plain))
        if repetitions > sweep.repetitions or not same_origin(stored_origin(data) or origin, origin):
            allowed = "the original sweep.json; if the file was copied from another sweep, delete it"
            raise ScenarioError(
                "out", f"{folder}/{name}", allowed, f"{name} does not belong to the sweep in sweep.json"
            )
        yield name, data


def copy_rows(source: Folder, target: Folder) -> None:
    """Copy all finished runs of `source` into the subfolder earlier-rows of `target`, which may be the same folder.

    A sweep with more repetitions reuses the runs there. Chunk files that belong to another sweep are skipped.

    Raises: ScenarioError if the sweep.json of `source` was edited, and OSError.
    """
    repetitions = source.sweep().repetitions
    source.check_document()
    if source is not target:
        for name in earlier_files(source):
            target.files.write_once(name, source.read(name))
    for data in source.read_chunks(list(source.chunks())):
        if not source.is_foreign(data):
            target.files.write_once(f"{EARLIER_ROWS}/{repetitions}-{checksum(data)}.parquet", data)


def extend(folder: Folder, sweep: Sweep, check_ownership: Callable[[], None]) -> None:
    """Turn the folder into an unfinished folder of `sweep`, which is the stored sweep with more repetitions.

    The finished runs move to the subfolder earlier-rows, the summaries are deleted, and sweep.json is replaced last.
    The old plan.json stays until the job replaces it, because it marks the files in the folder as Ringcast's own.
    `check_ownership` raises if this process has lost its lock on the folder.

    Raises: ScenarioError
    """
    try:
        check_ownership()
        folder.begin()
        copy_rows(folder, folder)
        for name in ("_done", "summary.json", "summary.parquet"):
            check_ownership()
            folder.remove(name)
        for number in list(folder.chunks()):
            check_ownership()
            folder.remove_chunk(number)
        check_ownership()
        _remove_if_empty(folder, "rows")
        folder.write("sweep.json", dump(sweep.plain) + b"\n")
    except OSError as error:
        allowed = "a folder that can be written"
        raise ScenarioError("out", str(folder), allowed, error.strerror or str(error)) from None


def remove_earlier(folder: Folder) -> None:
    """Delete the earlier rows. Call this only when all chunks are finished."""
    if names := earlier_files(folder):
        for name in names:
            folder.remove(name)
        _remove_if_empty(folder, EARLIER_ROWS)


def _remove_if_empty(folder: Folder, name: str) -> None:
    """Delete a subfolder, unless the user has put files into it."""
    if not any(folder.names(name)):
        folder.remove(name)
