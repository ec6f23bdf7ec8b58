"""Tests that ./run requires a suitable Node.js, and works in any locale."""

import subprocess
import sys

import pytest

from tools import node, steps
from tools.console import Stop


def programs(tmp_path, scripts):
    """Return a folder for the PATH with these shell scripts."""
    folder = tmp_path / "my $tools ü"
    folder.mkdir()
    for name, script in scripts.items():
        (folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (folder / name).chmod(0o755)
    return str(folder)


@pytest.mark.parametrize(
    ("scripts", "cause"),
    [
        ({}, "node is not on the PATH"),
        ({"node": "echo v26.0.0"}, "npm is not on the PATH"),
        ({"node": "echo v24.19.0", "npm": ""}, "/node is v24.19.0"),
        ({"node": "exit 1", "npm": ""}, "/node does not run"),
    ],
)
def test_a_missing_or_old_node_gives_an_error_that_names_the_cause(tmp_path, monkeypatch, scripts, cause):
    monkeypatch.setenv("PATH", programs(tmp_path, scripts))
    with pytest.raises(Stop, match=rf"^Node\.js 26 or newer with npm is needed.*{cause}$"):
        node.require()


@pytest.mark.parametrize("locale", ["C", "POSIX"])
def test_python_finds_the_project_in_a_non_ascii_path_under_the_c_and_posix_locales(
    monkeypatch, tmp_path, locale
):
    """The editable install is a .pth file with the clone's path."""
    clone = tmp_path / "my clone ü"
    clone.mkdir()
    (tmp_path / "clone.pth").write_text(str(clone), "utf-8")
    monkeypatch.setenv("LC_ALL", locale)
    code = "import site, sys; site.addsitedir(sys.argv[1]); print(sys.path[-1])"
    printed = subprocess.check_output([sys.executable, "-c", code, tmp_path], env=steps.environment())
    assert printed.decode() == f"{clone}\n"
