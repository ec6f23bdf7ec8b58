"""Extends a sweep to more seeds or further values, so that its finished runs are not simulated again.

The numbers of the runs change, so an extended sweep needs new chunks. The old chunks become *earlier rows*: files
`earlier-rows/REPETITIONS-CHECKSUM.parquet`. The document that they come from is beside them as `CHECKSUM.json`, and tells
the values of their points (see `engine.sweeps.growth`). A job copies these rows into its new chunks, simulates the other
runs, and deletes the earlier rows when all chunks are finished.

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
from engine.sweeps.document import load_sweep
from engine.sweeps.folder import EARLIER_ROWS, Folder
from engine.sweeps.grid import Sweep
from engine.sweeps.growth import Growth, growth
from engine.sweeps.origin import origin_of, same_origin, stored_origin
from engine.sweeps.pair_limit import check_pairs

_FILE = re.compile(rf"{EARLIER_ROWS}/([0-9]+)-[0-9a-f]{{32}}\.parquet")
_DOCUMENT = re.compile(rf"{EARLIER_ROWS}/[0-9a-f]{{32}}\.json")


def _with_repetitions(sweep: Sweep, repetitions: int) -> Sweep:
    """Return the same sweep with another number of repetitions."""
    plain = sweep.plain | {"repetitions": repetitions}
    if repetitions == 1:  # a canonical document has no defaults
        del plain["repetitions"]
    return replace(sweep, plain=plain)


def extends(sweep: Sweep, earlier: Sweep) -> bool:
    """Return whether `sweep` differs from `earlier` only by having more seeds or further values."""
    return sweep.runs > earlier.runs and growth(earlier, sweep) is not None


def sweep_to_claim(folder: Folder, sweep: Sweep) -> Sweep:
    """Return the sweep for which to reserve the result folder: the stored one if `sweep` only adds runs to it.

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


def _documents(folder: Folder) -> list[str]:
    return sorted(filter(_DOCUMENT.fullmatch, folder.names(EARLIER_ROWS)))


def read_earlier(folder: Folder, sweep: Sweep) -> Iterator[tuple[str, bytes, Growth]]:
    """Yield the name and the content of each file with results from before the sweep grew, and where its rows belong.

    Raises: ScenarioError if a file is from a sweep that `sweep` does not extend, and FileNotFoundError.
    """
    names, known = earlier_files(folder), dict[str, Growth]()

    def learn(document: bytes) -> None:
        with suppress(ScenarioError):  # the rows of a damaged document are refused below
            if found := growth(load_sweep(document, "sweep.json", checked=True), sweep):
                known[origin_of(document)] = found

    for document in folder.files.read_each(_documents(folder)):
        learn(document)
    for name, data in zip(names, folder.files.read_each(names), strict=True):
        # Without its document, a file can differ from the sweep only in the repetitions, which its name states.
        if _of_file(data, known) is None:
            repetitions = int(name.removeprefix(f"{EARLIER_ROWS}/").partition("-")[0])
            learn(dump(_with_repetitions(sweep, repetitions).plain))
        if (found := _of_file(data, known)) is None:
            allowed = "the original sweep.json; if the file was copied from another sweep, delete it"
            raise ScenarioError(
                "out", f"{folder}/{name}", allowed, f"{name} does not belong to the sweep in sweep.json"
            )
        yield name, data, found


def _of_file(data: bytes, by_origin: dict[str, Growth]) -> Growth | None:
    """Return the entry for a file's origin. Any entry fits a file without an origin, whose damage its reader notices."""
    stored = stored_origin(data)
    return next((x for origin, x in by_origin.items() if stored is None or same_origin(stored, origin)), None)


def copy_rows(source: Folder, target: Folder) -> None:
    """Copy all finished runs of `source` into the subfolder earlier-rows of `target`, which may be the same folder.

    A sweep that has all runs of `source` reuses them there. Chunk files that belong to another sweep are skipped.

    Raises: ScenarioError if the sweep.json of `source` was edited, and OSError.
    """
    repetitions, document = source.sweep().repetitions, source.read("sweep.json")
    source.check_document()
    # A document is written before its rows, and deleted after them.
    target.files.write_once(f"{EARLIER_ROWS}/{checksum(document)}.json", document)
    if source is not target:
        for name in (*_documents(source), *earlier_files(source)):
            target.files.write_once(name, source.read(name))
    for data in source.read_chunks(list(source.chunks())):
        if not source.is_foreign(data):
            target.files.write_once(f"{EARLIER_ROWS}/{repetitions}-{checksum(data)}.parquet", data)


def extend(folder: Folder, sweep: Sweep, check_ownership: Callable[[], None]) -> None:
    """Turn the folder into an unfinished folder of `sweep`, which is the stored sweep with more runs.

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
    if names := [*earlier_files(folder), *_documents(folder)]:
        for name in names:
            folder.remove(name)
        _remove_if_empty(folder, EARLIER_ROWS)


def _remove_if_empty(folder: Folder, name: str) -> None:
    """Delete a subfolder, unless the user has put files into it."""
    if not any(folder.names(name)):
        folder.remove(name)
