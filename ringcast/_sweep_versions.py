"""Lists and reads the earlier versions of the sweep in a result folder. `engine.sweeps.extension` describes them."""

import warnings
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from difflib import unified_diff
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep, extension, sources
from engine.sweeps.damage import DamagedFile, matches_checksum
from engine.sweeps.folder import CHUNK, EARLIER_ROWS, SOURCES_FILE, chunk_name
from engine.sweeps.goal import load_goal
from engine.sweeps.reuse import KnownTimes
from engine.sweeps.stored_goal import GOAL_FILE
from engine.sweeps.stored_plugins import parse_sources
from spark_batch.driver.earlier_rows import one_row_each, renumbered


def _versions(folder: Folder) -> dict[int, Sweep]:
    return {} if folder.local and folder.path.is_file() else extension.versions(folder)


def _without_titles(axis: Mapping[str, Any]) -> dict[str, Any]:
    if "zip" in axis:
        return {"zip": list(map(_without_titles, axis["zip"]))}
    return {key: x for key, x in axis.items() if key not in ("name", "labels")}


def version_table(folder: Folder, sweep: Sweep, texts: Mapping[str, str]) -> pd.DataFrame:
    """Return a row for each earlier version, with how it differs from `sweep`, whose plug-ins have these `texts`."""

    def differences(other: Sweep) -> str:
        fields = sorted(other.plain.keys() | sweep.plain.keys())
        before, now = (list(map(_without_titles, x.plain.get("axes", ()))) for x in (other, sweep))
        words = {"axes": "axis titles"} if before == now else {}
        return ", ".join(words.get(x, x) for x in fields if other.plain.get(x) != sweep.plain.get(x))

    def edits(version: int, other: Sweep) -> str:
        lines: list[str] = []
        for name, entry in parse_sources(version_file(folder, version, SOURCES_FILE), other).items():
            if name in texts:
                ours, theirs = texts[name].splitlines(), sources.text_of(entry).splitlines()
                lines += unified_diff(ours, theirs, name, f"{name}, version {version}", n=0, lineterm="")
        return "\n".join(lines)

    rows = [(k, x.name, x.runs, x.plugins, differences(x), edits(k, x)) for k, x in _versions(folder).items()]
    return pd.DataFrame(rows, columns=["version", "name", "runs", "plugins", "differs_in", "edits"])


def version_file(folder: Folder, version: int, name: str) -> bytes:
    """Return the content of a file that a version has kept, or nothing if it has no such file."""
    with suppress(FileNotFoundError):
        return folder.read(f"{EARLIER_ROWS}/{version}/{name}")
    return b""


def read_version(folder: Folder, version: int) -> tuple[Sweep, pa.Table]:
    """Return an earlier version, and its rows in order, whichever version now holds them. Raises: ScenarioError"""
    versions = _versions(folder)
    given: Any = version
    if isinstance(given, bool) or not isinstance(given, int | np.integer) or version not in versions:
        allowed = (
            f"one of {', '.join(map(str, versions))}, or None" if versions else "None, for the present sweep"
        )
        raise ScenarioError("version", repr(version), allowed, "these results have no such earlier version")
    sweep, tables = versions[version], list[pa.Table]()
    with suppress(ScenarioError):  # it had no goal
        sweep = replace(sweep, goal=load_goal(version_file(folder, version, GOAL_FILE)))
    present = folder.sweep()

    def rank(name: str) -> tuple[bool, bool]:
        """Rows with the version's own plug-ins come first, because they tell the times that their rivals shared."""
        number = "" if CHUNK.fullmatch(name) else name.split("/")[1]
        source = versions.get(int(number), present) if number.isdecimal() else present
        return number != str(version), source.plugin_states != sweep.plugin_states

    names = sorted([*extension.stored_files(folder), *map(chunk_name, folder.chunks())], key=rank)
    known: KnownTimes = {}
    own_rows = 0
    try:
        for name, data, reuse in extension.read_earlier(folder, sweep, names, known):
            if not matches_checksum(data):
                raise DamagedFile(str(folder), name, "its checksum does not match")
            if len(table := renumbered(pq.ParquetFile(pa.BufferReader(data)).read(), reuse)):
                tables.append(table)
                own_rows += 0 if rank(name)[0] else len(table)
    except OSError as error:
        allowed = "a folder that can be read, and that no sweep is changing"
        raise ScenarioError("path", str(folder), allowed, f"{error.filename}: {error.strerror}") from None
    if not tables:
        raise ScenarioError("version", version, "a version with results", "its rows have been deleted")
    table = one_row_each(pa.concat_tables(tables, promote_options="permissive"), own_rows)
    if len(table) < sweep.runs:
        warnings.warn(
            f"Version {version} in {folder} has {len(table):,} of {sweep.runs:,} runs.", stacklevel=5
        )
    return sweep, table
