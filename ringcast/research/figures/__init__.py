"""Reproduces the figures of the papers. Each figure writes its data, a picture, and verdicts on the paper's claims."""

from collections.abc import Callable
from importlib import import_module
from pathlib import Path

from backend.system.outputs import examine_folder
from ringcast.research.figures.result import FigureResult

FIGURES = {  # name: module, whose `measure` gives the result
    "psvr-7": "psvr_7",
    "psvr-8": "psvr_8",
    "psvr-9": "psvr_9",
    "psvr-10": "psvr_10",
    "psvr-11": "psvr_11",
    "psvr-joining": "psvr_joining",
    "psvr-channels": "psvr_channels",
    "psvr-stabilisation": "psvr_stabilisation",
    "psvr2": "psvr2",
    "systems": "systems",
    "tuning": "tuning",
    "ringps-flooding": "ringps_flooding",
    **{f"hash-{k}": f"hash_{k}" for k in range(2, 9)},
    **{f"mft-{k}": f"mft_{k}" for k in range(2, 6)},
    **{f"spine-{k}": f"spine_{k}" for k in range(10, 17)},
}
SCALES = ("quick", "full")


def make(
    name: str, scale: str, folder: Path, on_progress: Callable[[float], None] = lambda share: None
) -> list[Path]:
    """Write the files of one figure into a folder and return them. `on_progress` gets the share that is done."""
    examine_folder(folder, *(f"{name}.{kind}" for kind in ("csv", "svg", "verdict.json")))
    module = import_module(f"ringcast.research.figures.{FIGURES[name]}")
    result: FigureResult = module.measure(scale, on_progress)
    return result.write(folder, name)
