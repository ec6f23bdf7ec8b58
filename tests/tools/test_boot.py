"""Tests that ./run chooses a Python for which every locked package has a wheel, and a locale in which it works."""

import subprocess
import sys

import pytest

from tools import install, steps
from tools.console import ROOT

PRETEND = """
import platform, runpy, subprocess, sys
sys.platform, machine, minor = sys.argv[1:]
sys.version_info, platform.machine = (3, int(minor), 0), lambda: machine
runpy.run_path("tools/boot.py")
"""


def boot(tmp_path, system, minor, installed):
    """Start on a pretended system. The installed Pythons print their names."""
    folder = tmp_path / "my $tools ü"
    folder.mkdir()
    for other in installed:
        (folder / f"python3.{other}").write_text(f"#!/bin/sh\necho 3.{other}\n")
        (folder / f"python3.{other}").chmod(0o755)
    command = [sys.executable, "-c", PRETEND, *system.split(), str(minor)]
    return subprocess.run(
        command, cwd=ROOT, env={"PATH": str(folder)}, capture_output=True, text=True, check=False
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("system", "minor", "installed", "chosen"),
    [
        ("darwin arm64", 9, [11, 14, 15], "3.14"),
        ("linux x86_64", 9, [11, 15], "3.11"),
        ("linux x86_64", 9, [15, 16], "3.15"),
        ("darwin x86_64", 9, [12, 14], "3.12"),
        ("darwin x86_64", 14, [13, 14, 15], "3.13"),
    ],
)
def test_the_best_installed_python_replaces_an_unsuitable_default(tmp_path, system, minor, installed, chosen):
    assert boot(tmp_path, system, minor, installed).stdout == f"{chosen}\n"


def test_too_new_a_python_on_an_intel_mac_gives_an_immediate_error(tmp_path):
    done = boot(tmp_path, "darwin x86_64", 14, [14, 15])
    assert done.returncode == 2
    assert "only up to Python 3.13, but this is 3.14; choose another: PYTHON=" in done.stderr


@pytest.mark.parametrize("locale", ["C", "POSIX"])
def test_python_finds_the_project_in_a_non_ascii_path_under_the_c_and_posix_locales(
    monkeypatch, tmp_path, locale
):
    """The editable install is a .pth file with the clone's path, which Python decodes with the locale's encoding."""
    clone = tmp_path / "my clone ü"
    clone.mkdir()
    (tmp_path / "clone.pth").write_text(str(clone), "utf-8")
    monkeypatch.setattr(steps, "ROOT", clone)
    monkeypatch.setenv("LC_ALL", locale)
    code = "import site, sys; site.addsitedir(sys.argv[1]); print(sys.path[-1])"
    printed = subprocess.check_output([sys.executable, "-c", code, tmp_path], env=steps.environment())
    assert printed.decode() == f"{clone}\n"


def test_the_pth_file_of_a_non_ascii_clone_works_in_an_ascii_locale(tmp_path):
    clone = tmp_path / "my clone ü"
    clone.mkdir()
    (clone / "inside.py").write_text("print('found')")
    (tmp_path / "clone.pth").write_text(install.ascii_path_line(clone), "ascii")
    code = "import site, sys; site.addsitedir(sys.argv[1]); import inside"
    assert subprocess.check_output([sys.executable, "-c", code, tmp_path], env={"LC_ALL": "C"}) == b"found\n"
