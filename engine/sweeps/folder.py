"""The folder with the results of a sweep.

    sweep.json                              the sweep document, canonical
    versions.json                           the format of the folder, and the engine that plays its runs
    plan.json                               how its runs are divided into chunks
    rows/chunk=000042/part.parquet          the rows of a chunk, always complete
    summary.json, summary.parquet/          statistics by point
    _done                                   exists when all chunks and their summary are complete

A file is complete or absent. Temporary names begin with a dot.

A folder holds the results of one engine version. Other versions read it and never add to it. Format 1 has no
versions.json, no column `engine` and no count of unhealed runs.
"""

import json
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any, NamedTuple

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.documents.locations import local_path
from engine.scenario.scenario import dump
from engine.sweeps.document import Sweep, load_sweep, sweep_id
from engine.sweeps.files import Files, LocalFiles
from engine.sweeps.plan import Plan

PART = "part.parquet"
CHUNK = re.compile(rf"rows/chunk=([0-9]+)/{re.escape(PART)}")
FORMAT = 2
VERSIONS = "versions.json"
UNRECORDED_ENGINE = "2.0.1 or older"


class Versions(NamedTuple):
    """The format of a folder, and the engine version of its results."""

    format: int
    engine: str


class Folder:
    """The result folder of one sweep. `str` gives its path or address.

    Only a local folder has paths: `path`, `rows`, `summary`, `summary_table` and `chunk`.
    """

    def __init__(self, path: Path | str | Files) -> None:
        self.files = path if isinstance(path, Files) else LocalFiles(local_path(path, "out"))

    def __str__(self) -> str:
        return str(self.files)

    @property
    def local(self) -> bool:
        """Whether the folder is on a file system of this machine."""
        return isinstance(self.files, LocalFiles)

    @property
    def path(self) -> Path:
        """The folder itself."""
        if not isinstance(self.files, LocalFiles):
            raise TypeError(f"{self} is not a local folder")
        return self.files.path

    @property
    def rows(self) -> Path:
        """The folder of the chunks."""
        return self.path / "rows"

    @property
    def summary(self) -> Path:
        """Statistics of the first points, some thousand at most."""
        return self.path / "summary.json"

    @property
    def summary_table(self) -> Path:
        """Statistics of all points, a Parquet folder."""
        return self.path / "summary.parquet"

    def chunk(self, number: int) -> Path:
        """The rows of a chunk."""
        return self.path / chunk_name(number)

    def claim(self, sweep: Sweep) -> bool:
        """Write the sweep's document. False if it was there.

        Raises: ScenarioError if the folder holds another sweep or other files.
        """
        try:
            self.files.create()
            current_id = self.sweep_id()
            if current_id is None and any(not name.startswith(".") for name in self.files.entries()):
                raise ScenarioError(
                    "out", str(self), "an empty or a new folder", "there is something else in it"
                )
            if current_id not in (None, sweep_id(sweep)):
                if {**self.sweep().plain, "plugins": None} == {**sweep.plain, "plugins": None}:
                    self.sweep().check_plugins()
                raise ScenarioError(
                    "out", str(self), "another folder, or this sweep", "it holds another sweep"
                )
            self._check_nothing_is_in_the_way()
            if current_id is None:
                self.write("sweep.json", dump(sweep.plain) + b"\n")
                self.begin()
            return current_id is None
        except OSError as error:
            allowed = "a folder that can be written"
            raise ScenarioError("out", str(self), allowed, error.strerror or str(error)) from None

    def _check_nothing_is_in_the_way(self) -> None:
        """A sweep.json may be the user's own. Results are ours only beside a plan, which is written before them."""
        with suppress(TypeError, ValueError):
            if self.plan() is not None:
                return
        for name in ("plan.json", "rows", "summary.json", "summary.parquet", ".summary.parquet", "_done"):
            if self.exists(name):
                raise ScenarioError("out", str(self), "an empty or a new folder", f"its {name} is in the way")

    def versions(self) -> Versions:
        """What wrote the folder. Raises: ScenarioError if that is unreadable, or the format is a newer one."""
        try:
            recorded = json.loads(self.read(VERSIONS))
        except FileNotFoundError:
            return Versions(1, UNRECORDED_ENGINE)
        except (OSError, ValueError):
            recorded = None
        match recorded:
            case {"format": int(number)} if number > FORMAT:
                allowed = f"up to {FORMAT}; this folder needs a newer Ringcast"
                raise ScenarioError(VERSIONS, number, allowed, "a newer folder format")
            case {"format": int(number), "engine": str(engine)}:
                return Versions(number, engine)
        path = str(self.path / VERSIONS) if self.local else f"{self}/{VERSIONS}"
        raise ScenarioError("out", path, "a new folder, to play the sweep again", "this file is damaged")

    @property
    def engine(self) -> str:
        """The engine version of the results; this one while there are none. Raises: ScenarioError"""
        recorded = self.versions().engine
        has_results = self.exists("summary.json") or next(self.chunks(), None) is not None
        return recorded if has_results else ENGINE_VERSION

    def check_engine(self) -> None:
        """Raises: ScenarioError if the results are those of another engine version."""
        if (engine := self.engine) != ENGINE_VERSION:
            allowed = "a new folder, to play all runs with this engine; the old results stay readable"
            raise ScenarioError("out", str(self), allowed, other_engine(engine))

    def begin(self) -> None:
        """Record that this engine plays the runs. Raises: ScenarioError if other code has played some."""
        self.check_engine()
        self.sweep().check_plugins()
        if self.versions() != (current := Versions(FORMAT, ENGINE_VERSION)):
            self.write(VERSIONS, json.dumps(current._asdict()).encode())

    def sweep_id(self) -> str | None:
        """The id of the sweep in this folder. None if there is none. Raises: ScenarioError if it is unreadable."""
        return sweep_id(self.sweep()) if self.exists("sweep.json") else None

    def sweep(self) -> Sweep:
        """The sweep in this folder. Raises: ScenarioError"""
        try:
            sweep = load_sweep(self.read("sweep.json"), "sweep.json", checked=True)
        except OSError as error:
            allowed = "a folder with a sweep.json"
            raise ScenarioError("out", str(self), allowed, error.strerror or str(error)) from None
        if self.engine != ENGINE_VERSION and (points := (self.read_summary() or {}).get("points")):
            return replace(sweep, metrics=tuple(points[0]["metrics"]))  # the default metrics may have changed
        return sweep

    def plan(self) -> Plan | None:
        """The division into chunks. None if it has not been decided."""
        try:
            return Plan(**json.loads(self.read("plan.json")))
        except FileNotFoundError:
            return None

    def write_plan(self, plan: Plan) -> None:
        """Write the division into chunks."""
        self.write("plan.json", json.dumps(asdict(plan)).encode())

    def chunks(self) -> Iterator[int]:
        """The numbers of the finished chunks, in no order."""
        return (int(match[1]) for name in self.names("rows") if (match := CHUNK.fullmatch(name)))

    def read_chunk(self, number: int) -> bytes:
        """The Parquet file of a chunk. Raises: FileNotFoundError"""
        return self.read(chunk_name(number))

    def read_chunks(self, numbers: Iterable[int]) -> Iterator[bytes]:
        """The Parquet files of chunks, in this order. Raises: FileNotFoundError"""
        return self.files.read_each(map(chunk_name, numbers))

    def write_chunk(self, number: int, data: bytes) -> None:
        """Write the Parquet file of a chunk. An existing one stays: a second writer has the same rows."""
        self.files.write_once(chunk_name(number), data)

    def remove_chunk(self, number: int) -> None:
        """Delete a chunk, so that it is played again."""
        self.remove(chunk_name(number))

    def read(self, name: str) -> bytes:
        """The content of a file. Raises: FileNotFoundError"""
        return self.files.read(name)

    def write(self, name: str, data: bytes) -> None:
        """Write a file, such as `a` or `a/b`. Readers see all of it or nothing."""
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
        """The latest statistics. None if there are none yet."""
        try:
            summary: dict[str, Any] = json.loads(self.read("summary.json"))
        except FileNotFoundError:
            return None
        return summary

    @property
    def done(self) -> bool:
        """Whether the sweep is complete."""
        return self.exists("_done")


def chunk_name(number: int) -> str:
    """The name of a chunk's file in its folder."""
    return f"rows/chunk={number:06d}/{PART}"


def other_engine(engine: str) -> str:
    """Why a sweep cannot be continued."""
    return f"its runs were played by engine {engine}, and engine {ENGINE_VERSION} may give other results"
