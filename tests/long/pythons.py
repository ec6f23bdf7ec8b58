"""Installs the supported versions of Python with the locked packages. Each version takes 2 GB in .cache/pythons."""

import re
from pathlib import Path

from tests.environment import succeed, uv_pip
from tools.console import CACHE, ROOT

VERSIONS = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text("utf-8"))
"""From the oldest version that Ringcast allows to the newest that its dependencies support. docs/install.md names them."""


def install(version: str) -> Path:
    """Install what is missing or out of date, with this checkout as an editable package. Return the interpreter."""
    folder = CACHE / "pythons" / version
    python = folder / "bin" / "python"
    if not python.exists():
        channel = ("--override-channels", "-c", "conda-forge")
        succeed("micromamba", "create", "-y", "-p", folder, *channel, f"python={version}")
    uv_pip("install", f"--python={python}", "-r", ROOT / "requirements-dev.lock")
    uv_pip("install", f"--python={python}", "--no-deps", "--no-build-isolation", "--editable", ROOT)
    return python
