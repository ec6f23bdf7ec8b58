"""This package contains the web server, the command line, the Python API and the research tools, which use the engine.

`http`, `live` and `jobs` form the server. `cli` is the command line, `python` implements `import ringcast`, and
`research` has the benchmarks, figures and studies. docs/architecture.md shows how they work together.
"""

import sys

from engine.core.deprecation import Moved, MovedModules

_FIGURES = "backend.research.figures"
_PROGRESS = {"told": "on_progress"}
_MODELS = ("code_answer", "run_figures", "run_report", "why_answer")
_COMMON = ("files", "input_options", "inputs", "switching", "unwatched")
_SERVER = ("certificate", "connections", "data_folder", "windows_loop")
_GROUPED = {
    "_catalogue": "file_formats networks protocols",
    "_common": "check_pool",
    "_export": "picture static_page",
    "_server": "address",
    "_storage": "database database_pages store",
    "_system": "extras lifeline memory open_files outputs platforms terminal",
}
MODULES = {
    **{
        f"backend.{name}": Moved(f"backend.{package}.{name}")
        for package, names in _GROUPED.items()
        for name in names.split()
    },
    "backend.inside": Moved("backend.http._inside"),
    "backend.bench.plain": Moved("backend.research.bench.networkx_analysis", keywords={"kept": "members"}),
    "backend.figures.routes": Moved(
        f"{_FIGURES}.routes",
        keywords=_PROGRESS,
        routes=f"{_FIGURES}.routes:hops_by_degree",
        routes_on=f"{_FIGURES}.routes:hops_on",
    ),
    "backend.figures.psvr_8": Moved(f"{_FIGURES}.psvr_8"),
    "backend.figures.psvr_11": Moved(f"{_FIGURES}.psvr_11"),
    "backend.cli.networks": Moved(
        "backend._common.inputs",
        find_network="backend.cli.deprecated:find_network",
        FoundNetwork="backend.cli.deprecated:FoundNetwork",
        print_notes="backend.cli.documents:print_notes",
    ),
    **{f"backend.cli.{name}": Moved(f"backend._common.{name}") for name in _COMMON},
    **{f"backend.cli.{name}": Moved(f"backend._server.{name}") for name in _SERVER},
    **{f"backend.http.{name}": Moved("backend.http._released_models") for name in _MODELS},
    "backend.wire": Moved("backend.live.messages", Repair="backend.live.messages:Recovery"),
    "backend.http.players.player": Moved("backend.http.player"),
    "backend.live.comparison": Moved("backend.live.follow"),
}
"""Modules of earlier versions, and where their names are now."""

sys.meta_path.append(MovedModules(MODULES))
