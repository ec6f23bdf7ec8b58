"""The build backend, without a build. tests/long/test_installing.py builds."""

import sys
import tarfile
from contextlib import chdir
from pathlib import Path

import pytest

from tests.environment import succeed
from tools import build_backend, parts
from tools.console import ROOT


def test_a_step_that_fails_ends_the_build_and_is_named(tmp_path, monkeypatch):
    monkeypatch.setenv("RINGCAST_NODE", "/bin/false")
    with chdir(ROOT), pytest.raises(SystemExit, match="could not install npm packages"):
        build_backend.build_wheel(str(tmp_path))
    assert list(tmp_path.iterdir()) == []


def test_the_sdist_has_every_source_and_nothing_that_is_built(tmp_path):
    code = "import sys, tools.build_backend as backend; backend.build_sdist(sys.argv[1])"
    succeed(sys.executable, "-c", code, tmp_path, cwd=ROOT)
    (sdist,) = tmp_path.iterdir()
    with tarfile.open(sdist) as archive:
        packed = {Path(*Path(name).parts[1:]) for name in archive.getnames()}
    needed = [
        ".npmrc",
        "frontend/src/app.css",
        "ringcast/py.typed",
        "docs/install.md",
        *build_backend.SOURCES,
    ]
    assert set(map(Path, needed)) <= packed
    assert not packed & {parts.PAGE, parts.BUILT, Path("build"), Path("node_modules")}
    assert not [path for path in packed if path.suffix == ".pyc"]
