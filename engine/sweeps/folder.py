"""Reads, writes and verifies the folder that holds the results of a sweep.

    sweep.json                              the sweep document, canonical
    goal.json                               its goal, if it has one (`engine.sweeps.stored_goal`)
    versions.json                           the format of the folder, and the engine version that simulates its runs
    plan.json                               how its runs are divided into chunks
    plugins.json                            the source of its plug-ins, if it has any (`engine.sweeps.sources`)
    rows/chunk=000042/part.parquet          the rows of a chunk, always complete
    earlier-rows/                           earlier versions of the sweep, and their rows (`engine.sweeps.extension`)
    summary.json, summary.parquet/          statistics by point
    _done                                   exists when all chunks and their summary are complete; it holds the
                                            checksums of the summary files and the origin, or is empty

A file is complete or absent. Temporary names and locks begin with a dot. `spark_batch.store.ownership` admits one writer.

A folder holds the results of one engine version. Other versions read it and never add to it. `engine.sweeps.earlier`
knows how earlier formats differ.
"""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, replace
from itertools import islice
from pathlib import Path
from typing import Any, NoReturn

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.documents.locations import local_path
from engine.scenario.scenario import dump
from engine.sweeps.damage import DamagedFile, checksum, matches_checksum
from engine.sweeps.document import load_sweep, sweep_id
from engine.sweeps.earlier.definition_warnings import format_warning
from engine.sweeps.earlier.detection import detect_versions
from engine.sweeps.earlier.formats import Format, format_numbered
from engine.sweeps.earlier.stored_metrics import with_stored_metrics
from engine.sweeps.earlier.total_energy import with_total_energy
from engine.sweeps.files import Files, LocalFiles
from engine.sweeps.goal import with_goal_seeds
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import check_declared
from engine.sweeps.origin import origin_of, same_origin, stored_origin
from engine.sweeps.plan import Plan
from engine.sweeps.stored_plugins import with_titles
from engine.sweeps.versions import FORMAT, VERSIONS, Versions, is_other_engine, other_engine

PART = "part.parquet"
CHUNK = re.compile(rf"rows/chunk=([0-9]+)/{re.escape(PART)}")
SUMMARY_FILE = re.compile(r"summary\.json|summary\.parquet/part-[0-9]+\.parquet")
MAX_POINTS = 2_000
"""The largest number of points in summary.json. summary.parquet has all points."""
SOURCES_FILE, EARLIER_ROWS = "plugins.json", "earlier-rows"
_RESULTS = ("plan.json", SOURCES_FILE, "rows", "summary.json", "summary.parquet", ".summary.parquet", "_done")


class Folder:
    """The result folder of one sweep. `str` gives its path or address.

    Only a local folder has paths: `path`, `rows`, `summary` and `chunk`.
    """

    def __init__(self, path: Path | str | Files) -> None:
        self.files = path if isinstance(path, Files) else LocalFiles(local_path(path, "out"))
        self._document: bytes | None = None

    def __str__(self) -> str:
        return str(self.files)

    @property
    def local(self) -> bool:
        """Whether the folder is on a file system of this machine."""
        return isinstance(self.files, LocalFiles)

    @property
    def path(self) -> Path:
        """The path of the folder. Raises TypeError if the folder is not local."""
        if not isinstance(self.files, LocalFiles):
            raise TypeError(f"{self} is not a local folder")
        return self.files.path

    @property
    def rows(self) -> Path:
        """The path of the subfolder that holds the chunks."""
        return self.path / "rows"

    @property
    def summary(self) -> Path:
        """The path of summary.json, which holds the statistics of the first MAX_POINTS points."""
        return self.path / "summary.json"

    def chunk(self, number: int) -> Path:
        """Return the path of a chunk's Parquet file."""
        return self.path / chunk_name(number)

    def claim(self, sweep: Sweep) -> bool:
        """Reserve the folder for this sweep by writing sweep.json. Return False if the folder already held this sweep.

        Raises: ScenarioError if the folder holds another sweep or other files.
        """
        try:
            self.files.create()
            self._restore_document(sweep)
            current_id = self.sweep_id()
            # A folder without a sweep may contain only hidden files, such as the lock.
            if current_id is None and any(not name.startswith(".") for name in self.files.entries()):
                raise ScenarioError("out", str(self), "an empty or a new folder", "the folder is not empty")
            if current_id not in (None, sweep_id(sweep)):
                self._refuse(sweep)
            self._check_nothing_is_in_the_way()
            if current_id is None:
                self.write("sweep.json", dump(sweep.plain) + b"\n")
                self.begin()
            return current_id is None
        except OSError as error:
            allowed = "a folder that can be written"
            raise ScenarioError("out", str(self), allowed, error.strerror or str(error)) from None

    def _refuse(self, sweep: Sweep) -> NoReturn:
        """Raise a ScenarioError that says how the folder's sweep differs from `sweep`."""
        stored = self.sweep()
        fields = stored.plain.keys() | sweep.plain.keys()
        changed = {name for name in fields if stored.plain.get(name) != sweep.plain.get(name)}
        # An edited sweep.json has a more precise error. It is suspected if a sample chunk comes from another document.
        if any(map(self.is_foreign, self.read_chunks(islice(self.chunks(), 1)))):
            self.check_document()
        problem = f"it holds another sweep, which differs in {', '.join(sorted(changed))}"
        allowed = (
            "another folder, or a sweep that has the same base or a scenario in common with the stored sweep"
        )
        raise ScenarioError("out", str(self), allowed, problem)

    def _restore_document(self, sweep: Sweep) -> None:
        """Write sweep.json again if it is missing although the folder has chunks (files of result rows).

        Raises: ScenarioError unless more than half of the chunks carry the hashes of this sweep's document.
        """
        if self.exists("sweep.json") or next(self.chunks(), None) is None:
            return
        document = dump(sweep.plain) + b"\n"
        confirming, _ = self._by_origin(origin_of(document))
        if 2 * len(confirming) <= sum(1 for _ in self.chunks()):  # a chunk without an origin confirms nothing
            allowed = "a new folder, or this folder with its original sweep.json put back"
            problem = (
                "the folder is not empty: its sweep.json is missing, and its chunks do not name this sweep"
            )
            raise ScenarioError("out", str(self), allowed, problem)
        self.write("sweep.json", document)

    @property
    def origin(self) -> str:
        """The hashes that identify the sweep.json that was read last; result files store them. Raises: ScenarioError"""
        return origin_of(self._document or self._read_document())

    def is_foreign(self, chunk: bytes) -> bool:
        """Whether a chunk's file is intact and was simulated from another document than sweep.json."""
        return (stored := stored_origin(chunk)) is not None and not same_origin(stored, self.origin)

    def _by_origin(self, origin: str) -> tuple[list[int], list[int]]:
        """Return the numbers of the chunks that were simulated from the document with the hashes `origin`, and of the rest.

        Chunks that are damaged or record no such hashes are in neither list.
        """
        numbers, matching, foreign = sorted(self.chunks()), list[int](), list[int]()
        for number, stored in zip(numbers, map(stored_origin, self.read_chunks(numbers)), strict=True):
            if stored is not None:
                (matching if same_origin(stored, origin) else foreign).append(number)
        return matching, foreign

    def check_document(self) -> None:
        """Raise ScenarioError if sweep.json seems edited: at least as many chunks contradict it as confirm it.

        Each chunk (file of result rows) stores the hashes of the document that it was simulated from.
        The error is not a DamagedFile, because a repair would delete the results.
        """
        confirming, contradicting = self._by_origin(self.origin)
        if contradicting and len(contradicting) >= len(confirming):
            problem = (
                f"sweep.json is not the document that {len(contradicting):,} of the chunks were simulated from, "
                f"such as {chunk_name(contradicting[0])}"
            )
            allowed = (
                "the original sweep.json (undo the edit, or move the file elsewhere and run the original sweep again); "
                "to change the sweep, edit a copy of that file; "
                "if the chunks were copied from another sweep, delete them"
            )
            raise ScenarioError("out", f"{self}/sweep.json", allowed, problem)

    def _check_nothing_is_in_the_way(self) -> None:
        """Raise ScenarioError if the sweep would overwrite files that Ringcast did not write.

        A sweep.json may be the user's own file. Result files count as Ringcast's only if there is a plan, which is written
        before them.
        """
        with suppress(DamagedFile):
            if self.plan() is not None:
                return
        if self.exists(VERSIONS) and self.begun:  # our plan is damaged or lost
            return
        for name in _RESULTS:
            if self.exists(name):
                raise ScenarioError("out", str(self), "an empty or a new folder", f"its {name} is in the way")

    @property
    def begun(self) -> bool:
        """Whether simulating has started in this folder: it has a plan.json, even a damaged one, or any rows."""
        has_rows = next(self.chunks(), None) is not None or any(self.names(EARLIER_ROWS))
        return has_rows or self.exists("plan.json")

    def versions(self) -> Versions:
        """Return the folder's format and the engine version that wrote it.

        Raises: ScenarioError if they are unreadable, or the format is newer than FORMAT.
        """
        if (versions := detect_versions(self._json, self._has_marks)) is not None:
            return versions
        allowed = (
            f'a {VERSIONS} with {{"format": {FORMAT}, "engine": "VERSION"}}, where VERSION is the value in the '
            "column engine of the rows; or a new folder, to run the sweep again"
        )
        raise DamagedFile(str(self), VERSIONS, allowed=allowed)

    def _has_marks(self) -> bool:
        """Whether the folder has a versions.json, even a damaged one, or a sample chunk has an origin."""
        return self.exists(VERSIONS) or any(map(stored_origin, self.read_chunks(islice(self.chunks(), 1))))

    @property
    def format(self) -> Format:
        """The record of what the folder's format lacks. Raises: ScenarioError"""
        return format_numbered(self.versions().format)

    def _json(self, name: str) -> Any:
        """The content of a JSON file. None if it is missing or unreadable."""
        try:
            return json.loads(self.read(name))
        except OSError, ValueError, RecursionError:
            return None

    @property
    def engine(self) -> str:
        """The engine version of the results, or the running version if there are no results yet. Raises: ScenarioError"""
        recorded = self.versions().engine
        has_results = self.exists("summary.json") or next(self.chunks(), None) is not None
        return recorded if has_results or any(self.names(EARLIER_ROWS)) else ENGINE_VERSION

    @property
    def outdated(self) -> bool:
        """Whether the results are those of another engine version, so that no runs may be added. Raises: ScenarioError"""
        return is_other_engine(self.engine)

    def format_warning(self) -> str | None:
        """Return a warning if the results use outdated metric definitions, and None otherwise. Raises: ScenarioError"""
        if not self.outdated:
            return None
        sweep = self.sweep()
        return format_warning(self.format, sweep.metrics, sweep)

    def check_engine(self) -> None:
        """Raise ScenarioError if another engine version produced the results."""
        if self.outdated:
            allowed = "a new folder, to simulate all runs with this engine; the old results stay readable"
            raise ScenarioError("out", str(self), allowed, other_engine(self.engine))

    def begin(self) -> None:
        """Record in versions.json that this engine version simulates the runs.

        Raises: ScenarioError if the folder has results of another version, or the sweep's plug-ins have changed.
        """
        self.check_engine()
        self.sweep().check_inputs()
        if self._json(VERSIONS) != (current := Versions(FORMAT, ENGINE_VERSION)._asdict()):
            self.write(VERSIONS, json.dumps(current).encode())

    def sweep_id(self) -> str | None:
        """The id of the sweep in this folder. None if there is none. Raises: ScenarioError if it is unreadable."""
        return sweep_id(self.sweep()) if self.exists("sweep.json") else None

    def _read_document(self) -> bytes:
        """Read sweep.json, and remember its bytes for `origin`. Raises: ScenarioError"""
        try:
            self._document = self.read("sweep.json")
        except OSError as error:
            allowed = "a folder with a sweep.json"
            raise ScenarioError("out", str(self), allowed, error.strerror or str(error)) from None
        return self._document

    def load(self, document: bytes, name: str = "sweep.json") -> Sweep:
        """Load a sweep document that this folder holds, of any version. Raises: ScenarioError"""
        sweep = load_sweep(document, name, checked=True)
        # Only the user's own sweep.json has a goal, and it means what it would mean anywhere else.
        with suppress(DamagedFile):
            if sweep.goal and not (self.begun and self.format.lacks_goal_seeds):
                return load_sweep(with_goal_seeds(json.loads(document)), name, checked=True)
        return sweep

    def sweep(self) -> Sweep:
        """Load the sweep in this folder. Raises: ScenarioError"""
        sweep = self.load(self._read_document())
        check_declared(sweep.metrics)
        if sweep.plugins:
            with suppress(OSError):
                sweep = with_titles(sweep, self.read(SOURCES_FILE))
        # For the results of another engine version, take the list of metrics from the stored summary.
        with suppress(DamagedFile):  # the rows stay readable
            if self.outdated and (points := (self.read_summary() or {}).get("points")):
                sweep = replace(sweep, metrics=tuple(points[0]["metrics"]))  # the defaults may have changed
                return with_total_energy(sweep) if self.format.exports_total_energy else sweep
        with suppress(ScenarioError):  # the document stays readable beside a damaged versions.json
            if self.exists("plan.json"):
                return with_stored_metrics(sweep, self.format)
        return sweep

    def plan(self, runs: int | None = None) -> Plan | None:
        """Return the stored division of the runs into chunks, or None if there is no plan.json yet.

        Raises: DamagedFile, also if it is not a plan for this number of `runs`.
        """
        try:
            values = json.loads(self.read("plan.json"))
            plan = Plan(**values)
        except FileNotFoundError:
            return None
        except TypeError, ValueError, RecursionError:
            raise DamagedFile(str(self), "plan.json") from None
        has_positive_integers = all(type(value) is int and value > 0 for value in values.values())
        if not has_positive_integers or plan.regions > plan.runs or runs not in (None, plan.runs):
            raise DamagedFile(str(self), "plan.json")
        return plan

    def write_plan(self, plan: Plan) -> None:
        """Store the division of the runs into chunks as plan.json."""
        self.write("plan.json", json.dumps(asdict(plan)).encode())

    def chunks(self) -> Iterator[int]:
        """The numbers of the finished chunks, in no order."""
        for name in self.names("rows"):
            if (match := CHUNK.fullmatch(name)) and chunk_name(int(match[1])) == name:
                yield int(match[1])

    def check_chunks(self, plan: Plan, numbers: Iterable[int]) -> None:
        """Raise DamagedFile unless `numbers` are exactly the chunk numbers of the plan."""
        count = plan.chunks
        if wrong := set(numbers).symmetric_difference(range(count)):
            why = "it is missing" if min(wrong) < count else "it is not in plan.json"
            raise DamagedFile(str(self), chunk_name(min(wrong)), why)

    def check_runs(self, plan: Plan, number: int, runs: Sequence[int]) -> None:
        """Raise DamagedFile unless `runs` are the runs that the plan assigns to chunk `number`."""
        if (span := span_of(runs)) is None or not plan.has(number, span):
            raise DamagedFile(str(self), chunk_name(number), "its runs are not those that plan.json lists")

    @contextmanager
    def decoding(self, name: str, data: bytes) -> Iterator[None]:
        """Verify a Parquet file, and convert errors from decoding it inside the `with` block to DamagedFile.

        `data` is the content of the file `name`. It must match its checksum, and come from the sweep in sweep.json.

        Raises: DamagedFile for a wrong checksum or origin and for any failure, ScenarioError for an edited sweep.json.
        """
        if matches_checksum(data) is False:
            raise DamagedFile(str(self), name, "its checksum does not match")
        if self.is_foreign(data):
            # The fault may lie with sweep.json instead of this file; that case has its own error.
            self.check_document()
            raise DamagedFile(str(self), name, "it belongs to another sweep")
        try:
            yield
        except ScenarioError, MemoryError:
            raise
        except Exception as error:  # pyarrow raises many kinds of error for damaged files
            raise DamagedFile(str(self), name, "it is not readable as Parquet") from error

    def read_chunk(self, number: int) -> bytes:
        """The Parquet file of a chunk. Raises: FileNotFoundError"""
        return self.read(chunk_name(number))

    def read_chunks(self, numbers: Iterable[int]) -> Iterator[bytes]:
        """The Parquet files of chunks, in this order. Raises: FileNotFoundError"""
        return self.files.read_each(map(chunk_name, numbers))

    def write_chunk(self, number: int, data: bytes) -> None:
        """Write the Parquet file of a chunk. An existing file is kept, because every writer produces the same rows."""
        self.files.write_once(chunk_name(number), data)

    def remove_chunk(self, number: int) -> None:
        """Delete a chunk, so that its runs are simulated again."""
        self.remove(chunk_name(number))

    def read(self, name: str) -> bytes:
        """The content of a file. Raises: FileNotFoundError"""
        return self.files.read(name)

    def write(self, name: str, data: bytes) -> None:
        """Write a file atomically. `name` is relative to the folder, such as `a` or `a/b`."""
        self.files.write(name, data)

    def exists(self, name: str) -> bool:
        """Whether there is a file or a folder of this name."""
        return self.files.exists(name)

    def remove(self, name: str) -> None:
        """Delete a file, or a folder with its content, if it exists."""
        self.files.remove(name)

    def names(self, under: str) -> Iterator[str]:
        """The names of all files below `under`, in no order, without temporary ones."""
        return self.files.names(under)

    def read_summary(self) -> dict[str, Any] | None:
        """Return the statistics in summary.json, or None if there are none yet. Raises: DamagedFile"""
        try:
            summary = json.loads(self.read_summary_file("summary.json"))
        except FileNotFoundError:
            return None
        except ValueError, RecursionError:
            summary = None
        # Invalid JSON and JSON of the wrong structure both count as damage.
        match summary:
            case {"points": list(points)} if all(map(_is_point, points)):
                return dict(summary)
        raise DamagedFile(str(self), "summary.json")

    def summary_parts(self) -> list[str]:
        """The names of the files that summary.parquet has or should have, in the order of their points."""
        names = self._checksums() or self.names("summary.parquet")
        return sorted(name for name in names if name.endswith(".parquet"))

    def read_summary_file(self, name: str) -> bytes:
        """Return the content of summary.json or of a file of summary.parquet, verified with the marker file `_done`.

        In a complete sweep, `_done` holds the checksums of the summary files and the hashes of sweep.json (the origin).

        Raises: FileNotFoundError, DamagedFile
        """
        match self._json("_done"):  # a copied _done would vouch for the summaries that were copied with it
            case {"origin": str(origin)} if not same_origin(origin, self.origin):
                raise DamagedFile(str(self), name, "it belongs to another sweep than sweep.json")
        expected = self._checksums().get(name)
        try:
            data = self.read(name)
        except FileNotFoundError:
            if expected is not None and self.done:
                raise DamagedFile(str(self), name, "it is missing") from None
            raise
        # A writer removes _done before it changes a summary, so a second look tells damage from a change.
        if expected not in (None, checksum(data)) and self._checksums().get(name) == expected:
            raise DamagedFile(str(self), name, "its checksum is not the one in _done")
        return data

    def _checksums(self) -> dict[str, Any]:
        """The checksums of the summary files of a complete sweep, by name. Empty if they are not known."""
        recorded = self._json("_done")
        if not isinstance(recorded, dict):
            return {}
        return {name: value for name, value in recorded.items() if SUMMARY_FILE.fullmatch(name)}

    def finish(self) -> None:
        """Mark the sweep as complete by writing `_done`, with the checksums of the summary files and of sweep.json."""
        names = ["summary.json", *self.summary_parts()]
        checksums = dict(zip(names, map(checksum, self.files.read_each(names)), strict=True))
        self.write("_done", json.dumps(checksums | {"origin": self.origin}).encode())

    @property
    def done(self) -> bool:
        """Whether the sweep was marked as complete. Its files may have been damaged since."""
        return self.exists("_done")


def _is_point(point: Any) -> bool:
    """Return whether JSON data has the structure of a point in summary.json."""
    match point:
        case {"point": int(), "values": dict(), "metrics": dict(metrics)}:
            return all(isinstance(statistics, dict) for statistics in metrics.values())
    return False


def span_of(runs: Sequence[int]) -> tuple[int, int] | None:
    """Return (first run, exclusive end) if the run numbers are consecutive, and None otherwise."""
    if not runs or not isinstance(runs[0], int):
        return None
    first, end = runs[0], runs[0] + len(runs)
    return (first, end) if list(runs) == list(range(first, end)) else None


def chunk_name(number: int) -> str:
    """The name of a chunk's file in its folder."""
    return f"rows/chunk={number:06d}/{PART}"
