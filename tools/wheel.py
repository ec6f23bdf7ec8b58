"""Builds the wheel for `pip install`, with the built pages and the documentation in it."""

import shutil
from pathlib import Path

from tools import docs, install, static_page
from tools.console import CACHE, ROOT, say
from tools.steps import PYTHON, carry_out

SOURCES = ("pyproject.toml", "README.md", "LICENSE", "engine", "backend", "spark_batch")
OUT = ROOT / "build" / "wheel"
WHEELS = "ringcast-*.whl"


def make() -> Path:
    """Build both pages and the documentation, then the wheel, and return its path."""
    install.install(tools=True, spark=False)
    install.build()
    static_page.build()
    docs.build()
    return pack()


def pack() -> Path:
    """The wheel from pages that are built. See `backend.settings.BUILT`."""
    copy = CACHE / "wheel"
    shutil.rmtree(copy, ignore_errors=True)
    for old in OUT.glob(WHEELS):
        old.unlink()
    built = copy / "backend" / "built"
    for name in SOURCES:
        _copy(ROOT / name, copy / name)
    _copy(install.DIST, built / "page")
    _copy(ROOT / "examples" / "sweeps", built / "sweeps")
    _copy(static_page.FILE, built / "ringcast.html")
    if docs.SITE.is_dir():
        _copy(docs.SITE, built / "docs")
    options = ["--no-deps", "--no-build-isolation", "--no-index"]
    carry_out("build the wheel", [PYTHON, "-m", "pip", "wheel", *options, "-w", OUT, copy], ours=True)
    (wheel,) = OUT.glob(WHEELS)
    say(f"{wheel.relative_to(ROOT)} is ready: pip install {wheel.relative_to(ROOT)}")
    return wheel


def _copy(source: Path, target: Path) -> None:
    if source.is_dir():
        shutil.copytree(source, target, ignore=shutil.ignore_patterns("__pycache__"))
    else:
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, target)
