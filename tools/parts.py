"""Defines the built parts (web UI, standalone HTML file, manual) and their build commands for any operating system.

A clone runs the commands with its own environment, and only when due. The build backend runs them all, in a copy.
Paths are relative to the root of either.
"""

from pathlib import Path

Command = list[str | Path]

PAGE = Path("frontend", "dist")
PAGE_FILE = Path("build", "ringcast.html")
DOCS = Path("build", "docs")
BUILT = Path("backend", "built")
"""Where a package has the parts. See `backend.settings.BUILT`."""
IN_PACKAGE = {"page": PAGE, "ringcast.html": PAGE_FILE, "docs": DOCS, "sweeps": Path("examples", "sweeps")}

PACKAGES = ("ringcast", "engine", "backend", "spark_batch")
WHEEL_SOURCES = ("pyproject.toml", "LICENSE", "tools", *PACKAGES)
"""With the parts, these make a wheel."""
NOTICE_SOURCES = ("tools/notices.py", "tools/inner_libraries.toml", "docs/data.md", "LICENSE")
"""With the packages, these make the licence notices."""

LOCK = "tools/locks/all.lock"
PAGE_LOCK = "tools/locks/page.lock"
PYODIDE_PYTHON = "3.14"
"""The one in the npm package `pyodide`, and the platform of its wheels."""
PYODIDE_PLATFORM = "pyemscripten_2026_0_wasm32"
SECOND_PLATFORM = "manylinux2014_x86_64"
"""PyYAML has no wheel for browsers, but works without its compiled part, which tools/pack_page.py leaves out."""


def npm_options(*, tools: bool) -> Command:
    """Return the arguments with which npm installs package-lock.json; with `tools`, also the packages for tests."""
    dev = "--include=dev" if tools else "--omit=dev"
    return ["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--include=optional", dev]


def page() -> Command:
    """Return the command that builds the web UI."""
    return ["node", Path("node_modules", "vite", "bin", "vite.js"), "build", "frontend", "--logLevel", "warn"]


def browser_wheels(python: Path, wheels: Path) -> Command:
    """Return the command that downloads the Python packages of the standalone HTML file."""
    platforms = [f"--platform={PYODIDE_PLATFORM}", f"--platform={SECOND_PLATFORM}"]  # pip prefers the first
    target = [*platforms, f"--python-version={PYODIDE_PYTHON}", "--only-binary=:all:"]
    locked = ["--no-deps", "--require-hashes", "-r", PAGE_LOCK]
    return [python, "-m", "pip", "download", *target, *locked, "-d", wheels]


def page_file(wheels: Path) -> Command:
    """Return the command that builds the standalone HTML file."""
    return ["node", Path("frontend", "bundle", "page.ts"), wheels, PAGE_FILE]


def docs(python: Path, site: Path) -> Command:
    """Return the command that builds the documentation into `site`, an absolute path that does not exist yet."""
    return [python, "-m", "docs_site", site]
