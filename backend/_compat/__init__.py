"""This package keeps the backend's API of earlier versions working. `engine.compat` explains the two tables."""

import engine  # noqa: F401  # waits if another thread is importing the engine, whose table needs the following modules
from engine.compat._forwards import Entry, constants, decorated, exported, install, names
from engine.core.deprecation import Moved, renamed_argument

_CLI = "backend._compat.cli"
_OLD_FIGURES = "backend._compat.figures"
_NODE = "ringcast.Node"
_COMMANDS = "backend.cli.commands.COMMANDS"
_FIGURES = "backend.research.figures"
_PROGRESS = {"told": "on_progress"}
_MODELS = ("code_answer", "run_figures", "run_report", "why_answer", "_released_models")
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
        for package, modules in _GROUPED.items()
        for name in modules.split()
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
    "backend.cli.deprecated": Moved(_CLI),
    "backend.cli.networks": Moved(
        "backend._common.inputs",
        find_network=f"{_CLI}:find_network",
        FoundNetwork=f"{_CLI}:FoundNetwork",
        print_notes="backend.cli.documents:print_notes",
    ),
    **{f"backend.cli.{name}": Moved(f"backend._common.{name}") for name in _COMMON},
    **{f"backend.cli.{name}": Moved(f"backend._server.{name}") for name in _SERVER},
    **{f"backend.http.{name}": Moved("backend._compat.http_models") for name in _MODELS},
    "backend.real.streams": Moved("backend._compat.streams"),
    "backend.wire": Moved("backend.live.messages", Repair="backend.live.messages:Recovery"),
    "backend.http.players.player": Moved("backend.http.player"),
    "backend.live.comparison": Moved("backend.live.follow"),
}

_CHANGED: dict[str, list[Entry]] = {
    "backend._storage.database": [
        constants("backend._storage.database_pages, which needs no such limit", MOST_ROWS_SKIPPED=2**20)
    ],
    "backend.cli": [names(_CLI, "BENCH_HELP SERVE_HELP", instead=_COMMANDS), exported],
    "backend.cli.documents": [names(_CLI, "COLUMNS_HELP column_names")],
    "backend.cli.operator": [
        names(_CLI, "LIST", instead=_COMMANDS),
        exported,
        names(_CLI, "END", instead=_COMMANDS),
    ],
    "backend.cli.play": [names(_CLI, "Source")],
    "backend.cli.serve": [names("backend._server.server", "BACKLOG GRACE_S PORT_TAKEN Server where")],
    "backend.demos.counterexamples": [decorated(renamed_argument("promise", "limit"), "demo stored")],
    "backend.http.admission": [constants("backend.live.messages.Close.FULL", TRY_AGAIN_LATER=1013)],
    "backend.http.routes.page": [names("backend.http.static_files", "MEDIA_TYPES")],
    "backend.jobs.old_summaries": [constants("Corrections.of", UNJUDGED=("aodv",))],
    "backend.live.clock": [constants("Settings.slice_s", SLICE_S=0.008)],
    "backend.live.session": [constants("Settings.frame_s", FRAME_S=0.05)],
    "backend.live.sessions": [constants("Settings.stop_s", STOP_S=4.0)],
    "backend.real.link": [constants(_NODE, MOST_ITEMS=8192)],
    "backend.real.mqtt": [
        constants(_NODE, MARK="ringcast-sender", MOST_WAITING=4096, WINDOW=64, SESSION_S=600),
        constants(_NODE, RETAIN_HANDLING={1: 0, 2: 2}),
        names("backend._compat.real_records", "Waiting", instead=_NODE),
    ],
    "backend.real.node": [constants(_NODE, BUSY_INBOX=256, MOST_INBOX=4096)],
    "backend.real.topics": [
        constants(_NODE, PART_BYTES=1024, MOST_UNFINISHED=1024, MOST_RETAINED=1024, MOST_VERSIONS=65_536),
        constants(_NODE, REPEAT_S=10.0, REPEATED_BYTES_PER_S=65_536, SILENT_S=25.0),
        constants(_NODE, ORIGIN_BITS=16, STORED=1, LAST_TIME=(1 << 46) - 1),
        names("backend._compat.real_records", "Latest", instead=_NODE),
    ],
    f"{_FIGURES}.hash_8": [
        constants("the data in hash-8.csv", RESUBSCRIPTION={"hash": 1, "spine": 2}),
        exported,
    ],
    f"{_FIGURES}.psvr2": [names(_OLD_FIGURES, "SHENS NO_FLOODS", instead="PROTOCOLS and VARIANTS")],
    f"{_FIGURES}.psvr_8": [
        names(
            _OLD_FIGURES,
            "line means plot_line CLOSE FADING IEEE LAYERS ON_STANDARD PAIRS PATIENT PSVR_2 SHEN STYLES",
            instead="SETTINGS, or the modules by_density and psvr_8_claims",
        )
    ],
    f"{_FIGURES}.psvr_9": [names(_OLD_FIGURES, "NOMINAL", instead="DEGREES")],
    f"{_FIGURES}.radio_runs": [
        names(f"{_FIGURES}.result", SmallSampleCell="Cell", small_cell="cell"),
        exported,
    ],
    f"{_FIGURES}.result": [
        names("engine.compat.calls", "quantile", instead="numpy.quantile"),
        names("engine.sweeps.student_t", NORMAL_95="NORMAL"),
        exported,
    ],
    f"{_FIGURES}.spine_16": [names(_OLD_FIGURES, "Outcome outcome", instead="delivered")],
    "backend.research.system_sweeps": [
        constants(
            "the scenario's link_selection",
            LINK_FILTER={"hello_timeout_s": 19.2, "quality_in": 0.7, "quality_out": 0.2},
        )
    ],
    "backend.research.tuning": [
        names(
            "engine.layers.mpl_params",
            MPL_CONTROL_S="TUNING_CONTROL_S",
            MPL_REPETITIONS="TUNING_REPETITIONS",
            instead="ProtocolSpec.tuning_candidates",
        ),
        exported,
    ],
    "backend.workbench.edited": [names("backend.workbench.printout", MOST_PRINTED="MOST_SHOWN"), exported],
}

install(MODULES, _CHANGED)
