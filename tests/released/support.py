"""What released versions wrote and offered, one folder a version. These files never change.

`data` is the data folder of a server of that version. The other files list what is in it, and the version's interfaces.
"""

import json
from pathlib import Path
from typing import Any

import pytest

from tests.backend.support import Serving, wait_for

HERE = Path(__file__).parent
CORRECTED = {path.stem: path.read_text("utf-8").strip() for path in HERE.glob("corrected/*.txt")}


def frozen(version: str, file: str) -> Any:
    return json.loads((HERE / version / file).read_text("utf-8"))


def versions(file: str) -> list[str]:
    """The versions that have this file."""
    found = sorted(path.parent.name for path in HERE.glob(f"*/{file}"))
    assert found, file
    return found


def each(file: str) -> pytest.MarkDecorator:
    """Run a test for every entry of this file, in every version."""
    entries = [
        pytest.param(version, name, then, id=f"{version}-{name}")
        for version in versions(file)
        for name, then in frozen(version, file).items()
    ]
    return pytest.mark.parametrize(("version", "name", "then"), entries)


def keeps_digest(version: str, name: str) -> bool:
    # In 2.0.0 AODV sent to nodes that did not subscribe.
    return name not in CORRECTED and (version, name) != ("2.0.0", "aodv")


def get(server: Serving, path: str) -> Any:
    """The answer of the API. A session's report comes when its replay has ended."""
    wait_for(lambda: server.http.get(f"/api/{path}").status_code != 503, "the end of the replay")
    return server.http.get(f"/api/{path}").raise_for_status()
