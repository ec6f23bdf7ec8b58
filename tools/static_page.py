"""Builds the page that needs no server."""

from pathlib import Path

from tools import docs, install
from tools.console import CACHE, ROOT, say
from tools.steps import BIN, PYTHON, alone, carry_out, digest, step

LOCK = "requirements-page.lock"
PYTHON_VERSION = "3.14"
"""The one in the npm package `pyodide`, and the platform of its wheels."""
PLATFORM = "pyemscripten_2026_0_wasm32"
WHEELS = CACHE / "page" / "wheels"
FILE = ROOT / "build" / "ringcast.html"


def make(address: str) -> None:
    """Build the file, and a folder for a static host with it and the documentation."""
    install.install(tools=True, spark=False)
    build()
    docs.build()
    folder = FILE.parent / "page"
    carry_out(
        "write the folder",
        [PYTHON, "-m", "backend.cli", "page", "--out", folder, "--address", address],
        ours=True,
    )
    say(f"{FILE.relative_to(ROOT)} opens by a double click; {folder.relative_to(ROOT)} is for a static host")


def build() -> None:
    """Build the file if anything in it has changed."""
    sources = install.sources("backend", "engine", "examples", "frontend")
    own = [ROOT / LOCK, ROOT / "package-lock.json", ROOT / "tools" / "pack_page.py"]

    def work() -> None:
        download_wheels()
        FILE.parent.mkdir(exist_ok=True)
        command: list[str | Path] = [BIN / "node", ROOT / "frontend" / "bundle" / "page.ts", WHEELS, FILE]
        carry_out("build the page without a server", command, ours=True)

    with alone():
        label = "Building the page that needs no server (half a minute)"
        step(label, digest([*sources, *own]), CACHE / "page" / "made.stamp", FILE, work)


def download_wheels() -> None:
    """Fetch the packages of the lock that are missing."""
    key = digest([ROOT / LOCK])
    options = ["--no-deps", "--require-hashes", "--only-binary=:all:", f"--platform={PLATFORM}"]
    command: list[str | Path] = [
        PYTHON,
        "-m",
        "pip",
        "download",
        *options,
        f"--python-version={PYTHON_VERSION}",
    ]

    def download() -> None:
        for old in WHEELS.glob("*.whl"):
            old.unlink()
        carry_out("download the packages of the page", [*command, "-r", ROOT / LOCK, "-d", WHEELS])

    WHEELS.mkdir(parents=True, exist_ok=True)
    step("Downloading Python packages for browsers", key, WHEELS / "made.stamp", WHEELS, download)
