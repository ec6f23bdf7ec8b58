"""Runs Windows' Python with the locked packages under Wine. The first use installs 1.2 GB into .cache/wine."""

import hashlib
import os
import re
import shutil
import subprocess
import sys
import tomllib

from packaging.markers import Marker

from backend.settings import ROOT
from tests.long import apt

PYTHON = "3.15"
WINDOWS = {
    "os_name": "nt",
    "platform_machine": "AMD64",
    "platform_system": "Windows",
    "python_full_version": f"{PYTHON}.0",
    "python_version": PYTHON,
    "sys_platform": "win32",
}
ONLY_THERE = ["colorama", "tzdata"]  # pip reads the markers of dependencies for this system
FORWARDER = "LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng=advapi32.SystemFunction036\n"
"""pydantic needs this function, which Wine 8 has under another name."""
NO_DIALOGS = "mscoree,mshtml,winedbg.exe="


def windows_path(path):
    return "Z:" + str(path).replace("/", "\\")


class Wine:
    """Starts that Python, with this checkout on its path."""

    def __init__(self, folder=ROOT / ".cache" / "wine"):
        self.folder, self.python = folder, folder / "python"
        outside = {k: v for k, v in os.environ.items() if not k.startswith(("XDG_", "RINGCAST_", "PYTHON"))}
        self.env = outside | {
            "WINEPREFIX": str(folder / "prefix"),
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": f"{NO_DIALOGS};ucrtbase=n,b",  # numpy needs Microsoft's
            "PYTHONPATH": windows_path(ROOT),
        }

    def start(self, *arguments, cwd, env=None):
        """A process whose output goes to pipes, so that Python would encode it in cp1252."""
        return subprocess.Popen(
            ["wine", self.python / "python.exe", "-P", *arguments],
            cwd=cwd,
            env=self.env | (env or {}),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )

    def run(self, *arguments, cwd, env=None):
        """The exit code, standard output and standard error. The output must be UTF-8."""
        with self.start(*arguments, cwd=cwd, env=env) as process:
            out, errors = process.communicate()
        return process.returncode, out.decode(), errors.decode()

    def boot(self):
        """Start Wine's own processes, until `stop`. Started by a command, they would keep its pipes open."""
        self.stop()
        _run("wineserver", "-w", env=self.env)
        _run("wineserver", "-p", env=self.env)
        _run("wine", "cmd", "/c", "exit", env=self.env)

    def stop(self):
        """End the processes of this installation."""
        subprocess.run(["wineserver", "-k"], env=self.env, check=False)

    def install(self):
        """Install what is missing or out of date."""
        if not (shutil.which("wine") and shutil.which("ld")):
            apt.install("Wine", "wine", "wine64", "binutils")
        packages, versions = _packages(), _locked_versions()
        done, key = self.folder / "installed", hashlib.sha256(f"{packages}{versions}".encode()).hexdigest()
        if done.exists() and done.read_text() == key:
            return
        assert shutil.which("micromamba"), (
            "micromamba is missing; it fetches Windows' Python from conda-forge"
        )
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        conda = ("--platform", "win-64", "--override-channels", "-c", "conda-forge", f"python={PYTHON}")
        _run("micromamba", "create", "-y", "-p", self.python, *conda)
        constraints, exports = self.folder / "constraints.txt", self.folder / "forwarder.def"
        constraints.write_text(versions)
        wheels = ("--platform", "win_amd64", "--python-version", PYTHON, "--only-binary", ":all:")
        target = ("--target", self.python / "Lib" / "site-packages")
        _run(sys.executable, "-m", "pip", "install", *target, *wheels, "-c", constraints, *packages)
        exports.write_text(FORWARDER)
        _run(
            "ld", "-m", "i386pep", "--shared", "-e", "0", exports, "-o", self.python / "bcryptprimitives.dll"
        )
        _run("wine", "winecfg", "-v", "win10", env=self.env | {"WINEDLLOVERRIDES": NO_DIALOGS})
        done.write_text(key)


def _packages():
    """What Ringcast requires, but for `cryptography`: only --https may need that."""
    required = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["dependencies"]
    return [name for name in required if not name.startswith("cryptography")] + ONLY_THERE


def _locked_versions():
    lock = (ROOT / "tools/locks/all.lock").read_text("utf-8")
    pins = re.findall(r"^([\w.-]+==\S+)(?: ; (.*?))? \\$", lock, re.MULTILINE)
    return "\n".join(pin for pin, marker in pins if not marker or Marker(marker).evaluate(WINDOWS))


def _run(*command, env=None):
    subprocess.run(command, env=env, stdin=subprocess.DEVNULL, check=True)
