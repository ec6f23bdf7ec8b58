"""Changes the sweep of a folder, and keeps its finished runs for the changed sweep and for later.

The numbers of the runs change, so a changed sweep needs new chunks. The old chunks become *earlier rows*, in a subfolder
for each version of the sweep:

    earlier-rows/3/sweep.json, goal.json, plugins.json      the third version, as the folder had it
    earlier-rows/3/CHECKSUM.parquet                         those of its rows that no later version has taken over

A job copies the earlier rows that it can use (`engine.sweeps.reuse`) into its chunks, and simulates the other runs. When
all chunks are finished, it deletes the earlier rows that the chunks contain in full.

Files directly in earlier-rows are only *borrowed*, and are deleted at that moment too. The server copies them from another
folder: `REPETITIONS-CHECKSUM.parquet`, with the document as `CHECKSUM.json`. Ringcast 3.0 extended a sweep in this way.

A change may be killed after any step, because the order of the steps keeps two invariants. Every finished run is in a
chunk or among the earlier rows, and every chunk belongs to the current sweep.json.
Files are copied instead of renamed, because S3 cannot rename them.
"""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps.damage import checksum
from engine.sweeps.document import sweep_id
from engine.sweeps.folder import CHUNK, EARLIER_ROWS, SOURCES_FILE, Folder, chunk_name
from engine.sweeps.former_values import MOST_SHARED, values_of
from engine.sweeps.goal_checks import check_goal
from engine.sweeps.grid import Sweep
from engine.sweeps.origin import origin_of, same_origin, stored_origin
from engine.sweeps.pair_limit import check_pairs
from engine.sweeps.reuse import KnownTimes, Reuse
from engine.sweeps.shared_times import is_of_rivals
from engine.sweeps.stored_goal import GOAL_FILE, read_goal
from engine.sweeps.versions import VERSIONS

_FILE = re.compile(rf"{EARLIER_ROWS}/([0-9]+)([-/])[0-9a-f]{{32}}\.parquet")
_DOCUMENT = re.compile(rf"{EARLIER_ROWS}/(?:[0-9a-f]{{32}}|([1-9][0-9]*)/sweep)\.json")


def stored_files(folder: Folder) -> list[str]:
    """Return the names of all files with earlier rows."""
    return sorted(filter(_FILE.fullmatch, folder.names(EARLIER_ROWS)))


def earlier_files(folder: Folder) -> list[str]:
    """Return the names of the files whose earlier rows may be finished runs that the chunks still lack."""
    return [] if folder.done else stored_files(folder)


def is_borrowed(name: str) -> bool:
    """Return whether a file among the earlier rows belongs to no version of this folder."""
    return name.count("/") == 1


def _documents(folder: Folder) -> list[str]:
    return sorted(filter(_DOCUMENT.fullmatch, folder.names(EARLIER_ROWS)))


def versions(folder: Folder) -> dict[int, Sweep]:
    """Return the sweeps that the folder had before, by their numbers. A damaged document is left out."""
    found = {}
    for name in _documents(folder):
        if not is_borrowed(name):
            with suppress(ScenarioError, FileNotFoundError):
                found[int(name.split("/")[1])] = folder.load(folder.read(name), name)
    return dict(sorted(found.items()))


def sweep_to_claim(folder: Folder, sweep: Sweep) -> Sweep:
    """Return the sweep for which to reserve the result folder: the stored one if `sweep` is a changed version of it.

    Otherwise return `sweep` itself, which a folder with another sweep refuses.
    Raises: ScenarioError if a sweep that has not begun has too many paired differences.
    """
    try:
        check_pairs(sweep)
    except ScenarioError:
        if not folder.begun:
            raise
    if not (folder.begun or folder.exists(VERSIONS)):  # a sweep.json there is the user's own file
        return sweep
    with suppress(ScenarioError):  # claiming the folder reports the error
        if sweep_id(stored := folder.sweep()) != sweep_id(sweep) and any(
            Reuse(x, sweep).is_related for x in (stored, *versions(folder).values())
        ):
            return stored
    return sweep


def sharing_with(earlier: Sweep, sweep: Sweep) -> Sweep:
    """Return the sweep with the rivals that only `earlier` has in `shared_with`, if they may decide its times or area."""
    listed: dict[str, object] = {}
    before = {tuple(c.path for c in x.columns): x for x in earlier.sharing(0)[0].axes}
    # A worker lacks the plug-ins that the sweep has dropped, so they cannot decide anything.
    dropped = [dump(name) for name in earlier.plugins.keys() - sweep.plugins.keys()]
    for axis in filter(is_of_rivals, sweep.axes):
        old = before.get(paths := tuple(c.path for c in axis.columns))
        if old is not None and max(old.size, axis.size) <= MOST_SHARED:
            values = [x for x in values_of(old) if not any(name in x for name in dropped)]
            if not set(values) <= set(values_of(axis)):
                listed |= dict(zip(paths, zip(*map(json.loads, values), strict=True), strict=True))
    if not listed or "shared_with" in sweep.plain:
        return sweep
    sharing = replace(sweep, plain=json.loads(dump(sweep.plain | {"shared_with": listed})))
    wider = sharing.sharing(0)[0]
    ends = (0, wider.points - 1)
    matters = any(wider.area_radio(x) or wider.shared_times.may_differ(wider.digits(x)) for x in ends)
    return sharing if matters else sweep


def read_earlier(
    folder: Folder, sweep: Sweep, names: Iterable[str] | None = None, known: KnownTimes | None = None
) -> Iterator[tuple[str, bytes, Reuse]]:
    """Yield the name and the content of each of these files, and how `sweep` can use its rows. Default: `earlier_files`.

    A name may also be that of a chunk. For `known`, see `Reuse`.
    Raises: ScenarioError if the document of a file is missing, and FileNotFoundError.
    """
    names, reuses = earlier_files(folder) if names is None else list(names), dict[str, Reuse]()

    def learn(document: bytes) -> None:
        with suppress(ScenarioError):  # the rows of a damaged document are refused below
            reuses[origin_of(document)] = Reuse(folder.load(document), sweep, known)

    for document in folder.files.read_each([*_documents(folder), "sweep.json"] if names else []):
        learn(document)
    for name, data in zip(names, folder.files.read_each(names), strict=True):
        if CHUNK.fullmatch(name) and folder.is_foreign(data):
            continue
        # Without its document, a borrowed file can differ from the sweep only in the repetitions, which its name states.
        if _of_file(data, reuses) is None and (match := _FILE.fullmatch(name)) and is_borrowed(name):
            plain = {key: x for key, x in sweep.plain.items() if key != "repetitions"}
            learn(dump(plain | ({} if match[1] == "1" else {"repetitions": int(match[1])})))
        if (found := _of_file(data, reuses)) is None:
            allowed = (
                "the original sweep.json of its version; if the file was copied from another sweep, delete it"
            )
            raise ScenarioError("out", f"{folder}/{name}", allowed, f"{name} does not belong to the sweep")
        yield name, data, found


def _of_file(data: bytes, by_origin: dict[str, Reuse]) -> Reuse | None:
    """Return the entry for a file's origin. Any entry fits a file without an origin, whose damage its reader notices."""
    stored = stored_origin(data)
    return next((x for origin, x in by_origin.items() if stored is None or same_origin(stored, origin)), None)


def _copy_chunks(source: Folder, target: Folder, prefix: str) -> None:
    """Copy the chunks to files whose names begin with `prefix`. Chunks that belong to another sweep are skipped."""
    for data in source.read_chunks(list(source.chunks())):
        if not source.is_foreign(data):
            target.files.write_once(f"{prefix}{checksum(data)}.parquet", data)


def copy_rows(source: Folder, target: Folder) -> None:
    """Lend all finished runs of `source` to `target`, whose sweep reuses those that it has too.

    Raises: ScenarioError if the sweep.json of `source` was edited, and OSError.
    """
    repetitions, document = source.sweep().repetitions, source.read("sweep.json")
    source.check_document()
    # A document is written before its rows, and deleted after them.
    target.files.write_once(f"{EARLIER_ROWS}/{checksum(document)}.json", document)
    for name in filter(is_borrowed, (*_documents(source), *earlier_files(source))):
        target.files.write_once(name, source.read(name))
    _copy_chunks(source, target, f"{EARLIER_ROWS}/{repetitions}-")


def _keep_version(folder: Folder) -> None:
    """Copy the folder's sweep with its chunks into the subfolder of its version. A version that returns has its number."""
    current, document = folder.sweep_id(), folder.read("sweep.json")
    folder.check_document()
    taken = (name.split("/")[1] for name in folder.names(EARLIER_ROWS))
    unused = 1 + max((int(x) for x in taken if x.isdecimal()), default=0)
    number = next((k for k, x in versions(folder).items() if sweep_id(x) == current), unused)
    folder.files.write_once(f"{EARLIER_ROWS}/{number}/sweep.json", document)
    for name in filter(folder.exists, (GOAL_FILE, SOURCES_FILE)):
        folder.write(f"{EARLIER_ROWS}/{number}/{name}", folder.read(name))
    _copy_chunks(folder, folder, f"{EARLIER_ROWS}/{number}/")


def extend(folder: Folder, sweep: Sweep, check_ownership: Callable[[], None]) -> None:
    """Turn the folder into an unfinished folder of `sweep`, which is a changed version of the stored sweep.

    The finished runs become earlier rows, the other results are deleted, and sweep.json is replaced last.
    `check_ownership` raises if this process has lost its lock on the folder.

    Raises: ScenarioError
    """
    try:
        check_ownership()
        folder.check_engine()
        if next(folder.chunks(), None) is not None:
            _keep_version(folder)
        names = ["_done", "summary.json", "summary.parquet"]
        names += [*map(chunk_name, folder.chunks()), SOURCES_FILE, "plan.json"]
        for name in names + [GOAL_FILE] * (not _can_answer_goal(folder, sweep)):
            check_ownership()
            folder.remove(name)
        check_ownership()
        _remove_if_empty(folder, "rows")
        folder.write("sweep.json", dump(sweep.plain) + b"\n")
    except OSError as error:
        allowed = "a folder that can be written"
        raise ScenarioError("out", str(folder), allowed, error.strerror or str(error)) from None


def _can_answer_goal(folder: Folder, sweep: Sweep) -> bool:
    try:
        if (goal := read_goal(folder)) is not None:
            check_goal(sweep, goal)
    except ScenarioError:
        return False
    return True


def remove_borrowed(folder: Folder) -> None:
    """Delete the borrowed rows. Call this only when all chunks are finished."""
    if names := list(filter(is_borrowed, (*stored_files(folder), *_documents(folder)))):
        for name in names:
            folder.remove(name)
        _remove_if_empty(folder, EARLIER_ROWS)


def _remove_if_empty(folder: Folder, name: str) -> None:
    """Delete a subfolder, unless the user has put files into it."""
    if not any(folder.names(name)):
        folder.remove(name)
