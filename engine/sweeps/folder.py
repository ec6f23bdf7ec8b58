"""The folder with the results of a sweep.

    sweep.json                              the sweep document, canonical
    versions.json                           the format of the folder, and the engine that plays its runs
    plan.json                               how its runs are divided into chunks
    rows/chunk=000042/part.parquet          the rows of a chunk, always complete
    summary.json, summary.parquet/          statistics by point
    _done                                   exists when all chunks and their summary are complete

Files are written under a temporary name and then renamed. Temporary names begin with a dot.

A folder holds the results of one engine version. Other versions read it and never add to it. Format 1 has no
versions.json, no column `engine` and no count of unhealed runs.
"""

import json
import os
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any, NamedTuple

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps.document import Sweep, load_sweep, sweep_id
from engine.sweeps.plan import Plan

PART = "part.parquet"
FORMAT = 2
VERSIONS = "versions.json"
UNRECORDED_ENGINE = "2.0.1 or older"


class Versions(NamedTuple):
    """The format of a folder, and the engine version of its results."""

    format: int
    engine: str


class Folder:
    """The result folder of one sweep."""

    def __init__(self, path: Path | str) -> None:
        self.path = Path(path)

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
        return self.rows / f"chunk={number:06d}" / PART

    def claim(self, sweep: Sweep) -> None:
        """Write the sweep's document. Raises: ScenarioError if the folder holds another sweep or other files."""
        try:
            self.path.mkdir(parents=True, exist_ok=True)
            current_id = self.sweep_id()
            if current_id is None and any(not name.startswith(".") for name in os.listdir(self.path)):
                raise ScenarioError(
                    "out", str(self.path), "an empty or a new folder", "there is something else in it"
                )
            if current_id not in (None, sweep_id(sweep)):
                if {**self.sweep().plain, "plugins": None} == {**sweep.plain, "plugins": None}:
                    self.sweep().check_plugins()
                raise ScenarioError(
                    "out", str(self.path), "another folder, or this sweep", "it holds another sweep"
                )
            self._check_nothing_is_in_the_way()
            if current_id is None:
                self.write("sweep.json", dump(sweep.plain) + b"\n")
                self.begin()
        except OSError as error:
            allowed = "a folder that can be written"
            raise ScenarioError("out", str(self.path), allowed, error.strerror or str(error)) from None

    def _check_nothing_is_in_the_way(self) -> None:
        """A sweep.json may be the user's own. Results are ours only beside a plan, which is written before them."""
        with suppress(TypeError, ValueError):
            if self.plan() is not None:
                return
        for name in ("plan.json", "rows", "summary.json", "summary.parquet", ".summary.parquet", "_done"):
            if (self.path / name).exists():
                raise ScenarioError(
                    "out", str(self.path), "an empty or a new folder", f"its {name} is in the way"
                )

    def versions(self) -> Versions:
        """What wrote the folder. Raises: ScenarioError if that is unreadable, or the format is a newer one."""
        path = self.path / VERSIONS
        try:
            recorded = json.loads(path.read_bytes())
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
        raise ScenarioError("out", str(path), "a new folder, to play the sweep again", "this file is damaged")

    @property
    def engine(self) -> str:
        """The engine version of the results; this one while there are none. Raises: ScenarioError"""
        recorded = self.versions().engine
        has_results = self.summary.exists() or next(self.chunks(), None) is not None
        return recorded if has_results else ENGINE_VERSION

    def check_engine(self) -> None:
        """Raises: ScenarioError if the results are those of another engine version."""
        if (engine := self.engine) != ENGINE_VERSION:
            allowed = "a new folder, to play all runs with this engine; the old results stay readable"
            raise ScenarioError("out", str(self.path), allowed, other_engine(engine))

    def begin(self) -> None:
        """Record that this engine plays the runs. Raises: ScenarioError if other code has played some."""
        self.check_engine()
        self.sweep().check_plugins()
        if self.versions() != (current := Versions(FORMAT, ENGINE_VERSION)):
            self.write(VERSIONS, json.dumps(current._asdict()).encode())

    def sweep_id(self) -> str | None:
        """The id of the sweep in this folder. None if there is none. Raises: ScenarioError if it is unreadable."""
        return sweep_id(self.sweep()) if (self.path / "sweep.json").exists() else None

    def sweep(self) -> Sweep:
        """The sweep in this folder. Raises: ScenarioError"""
        try:
            sweep = load_sweep((self.path / "sweep.json").read_bytes(), "sweep.json", checked=True)
        except OSError as error:
            allowed = "a folder with a sweep.json"
            raise ScenarioError("out", str(self.path), allowed, error.strerror or str(error)) from None
        if self.engine != ENGINE_VERSION and (points := (self.read_summary() or {}).get("points")):
            return replace(sweep, metrics=tuple(points[0]["metrics"]))  # the default metrics may have changed
        return sweep

    def plan(self) -> Plan | None:
        """The division into chunks. None if it has not been decided."""
        try:
            return Plan(**json.loads((self.path / "plan.json").read_bytes()))
        except FileNotFoundError:
            return None

    def write_plan(self, plan: Plan) -> None:
        """Write the division into chunks."""
        self.write("plan.json", json.dumps(asdict(plan)).encode())

    def chunks(self) -> Iterator[int]:
        """The numbers of the finished chunks, in no order."""
        with suppress(FileNotFoundError), os.scandir(self.rows) as entries:
            for entry in entries:
                kind, _, number = entry.name.partition("=")
                if kind == "chunk" and number.isdigit() and os.path.exists(os.path.join(entry.path, PART)):
                    yield int(number)

    def write(self, name: str, data: bytes) -> None:
        """Write a file under a temporary name and rename it."""
        path = self.path / name
        part = path.with_name(f".{name}.{os.getpid()}")
        with part.open("wb") as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
        part.replace(path)

    def read_summary(self) -> dict[str, Any] | None:
        """The latest statistics. None if there are none yet."""
        try:
            summary: dict[str, Any] = json.loads(self.summary.read_bytes())
        except FileNotFoundError:
            return None
        return summary

    @property
    def done(self) -> bool:
        """Whether the sweep is complete."""
        return (self.path / "_done").exists()


def other_engine(engine: str) -> str:
    """Why a sweep cannot be continued."""
    return f"its runs were played by engine {engine}, and engine {ENGINE_VERSION} may give other results"
