"""Builds the wheel for `pip install`, including the web UI, the standalone HTML file and the documentation."""

import shutil
from pathlib import Path

from tools import docs, install, parts, static_page
from tools.console import CACHE, ROOT, say
from tools.parts import copy as _copy
from tools.steps import PYTHON, carry_out

OUT = ROOT / "build" / "wheel"
WHEELS = "ringcast-*.whl"


def make() -> Path:
    """Build the web UI, the standalone HTML file, the documentation and the wheel, and return the wheel's path."""
    install.install(tools=True, spark=False)
    install.build()
    static_page.build()
    docs.build()
    return pack()


def pack() -> Path:
    """The wheel from parts that are built. The build backend finds them, and builds nothing."""
    copy = CACHE / "wheel"
    shutil.rmtree(copy, ignore_errors=True)
    for old in OUT.glob(WHEELS):
        old.unlink()
    for source, target in parts.in_wheel().items():
        _copy(ROOT / source, copy / target)
    options = ["--no-deps", "--no-build-isolation", "--no-index"]
    carry_out("build the wheel", [PYTHON, "-m", "pip", "wheel", *options, "-w", OUT, copy], ours=True)
    (wheel,) = OUT.glob(WHEELS)
    say(f"{wheel.relative_to(ROOT)} is ready: pip install {wheel.relative_to(ROOT)}")
    return wheel
