"""What released versions wrote and offered, one folder a version. These files never change.

`data` is the data folder of a server of that version. The other files list what is in it, and the version's interfaces.
Python files end in `.py.txt`, so that no tool imports or reformats them; the fixture `files_of` restores their names.
"""

import csv
import io
import json
import sys
from pathlib import Path
from typing import Any

import pytest
from packaging.version import Version

from tests.backend.support import Serving, wait_for

HERE = Path(__file__).parent
COMMAND = [sys.executable, "-m", "backend.cli"]
CORRECTIONS = sorted(HERE.glob("corrected/*/*.txt"))
CORRECTED = {path.stem: path.read_text("utf-8").strip() for path in CORRECTIONS}


def frozen(version: str, file: str) -> Any:
    return json.loads((HERE / version / file).read_text("utf-8"))


def versions(file: str) -> list[str]:
    """The versions that have this file."""
    found = sorted(path.parent.name for path in HERE.glob(f"*/{file}"))
    assert found, file
    return found


def versions_with(file: str, key: str) -> list[str]:
    """The versions in which this file has this key."""
    found = [version for version in versions(file) if key in frozen(version, file)]
    assert found, key
    return found


def each(file: str, having: str = "") -> pytest.MarkDecorator:
    """Run a test for every entry of this file, in every version. With `having`, only for entries with this key."""
    entries = [
        pytest.param(version, name, then, id=f"{version}-{name}")
        for version in versions(file)
        for name, then in frozen(version, file).items()
        if not having or having in then
    ]
    return pytest.mark.parametrize(("version", "name", "then"), entries)


def keeps_digest(version: str, name: str) -> bool:
    is_corrected = any(
        path.stem == name and Version(version) < Version(path.parent.name) for path in CORRECTIONS
    )
    # In 2.0.0 AODV sent to nodes that did not subscribe.
    return not is_corrected and (version, name) != ("2.0.0", "aodv")


def paths(tree: Any, at: str = "") -> set[str]:
    """The keys of a JSON value, joined with dots."""
    if isinstance(tree, dict):
        return {at}.union(*(paths(value, f"{at}.{key}") for key, value in tree.items()))
    return {at}.union(*(paths(value, at) for value in tree)) if isinstance(tree, list) else {at}


def table(text: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(text)))


def plugin_flags(folder: Path, name: str = "*") -> list[str]:
    """The flags that load a version's plug-ins of this name."""
    return [f"--plugin={file}" for file in sorted(folder.glob(f"plugins/{name}.py"))]


def end_of(version: str, name: str) -> float:
    """The time at which a released run ended."""
    then = frozen(version, "runs.json")[name]
    return then["t"] if "t" in then else frozen(version, f"scenarios/{name}.json")["duration_s"]


def get(server: Serving, path: str) -> Any:
    """The answer of the API. A session's report comes when its replay has ended."""
    answers = []

    def is_answered() -> bool:
        answers.append(server.http.get(f"/api/{path}"))
        return answers[-1].status_code != 503

    wait_for(is_answered, "the end of the replay")
    return answers[-1].raise_for_status()
