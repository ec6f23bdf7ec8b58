"""Follows the advice for a missing extra with the real pipx and uv."""

import os
import subprocess

import pytest

from tests.environment import built_wheel, succeed, tools_from_index
from tools import uv

INSTALLERS = {
    "uvx": "uvx --from $WHEEL ringcast",
    "uv tool install": "uv tool install $WHEEL && bin/ringcast",
    "pipx run": "pipx run --spec $WHEEL ringcast",
    "pipx install": "pipx install $WHEEL && bin/ringcast",
}


@pytest.fixture(scope="module")
def variables(tmp_path_factory):
    programs = tools_from_index(tmp_path_factory.mktemp("installers"), "pipx", "uv")
    _, env = uv.prepare()
    return env | {"WHEEL": built_wheel().as_uri(), "PATH": f"{programs}{os.pathsep}{env['PATH']}"}


@pytest.mark.parametrize("installer", INSTALLERS)
def test_the_advice_installs_the_missing_extra(installer, variables, tmp_path):
    folders = {
        "UV_TOOL_DIR": "uv",
        "UV_TOOL_BIN_DIR": "bin",
        "PIPX_HOME": "pipx",
        "PIPX_BIN_DIR": "bin",
        "PIPX_MAN_DIR": "man",
    }
    place = {"cwd": tmp_path, "env": variables | {name: str(tmp_path / x) for name, x in folders.items()}}
    command = f"{INSTALLERS[installer]} sweep --help"
    refused = subprocess.run(["sh", "-c", command], capture_output=True, text=True, check=False, **place)
    assert "needs the extra `spark`" in refused.stderr
    advice = refused.stderr.strip().rpartition(": ")[2]
    if installer == "pipx install":
        advised = command.replace("pipx install $WHEEL", advice)
    else:
        advised = command.replace(installer, f"{installer} {advice}")
    assert "usage: ringcast sweep" in succeed("sh", "-c", advised, **place)
