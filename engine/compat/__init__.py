"""This package keeps the API of earlier versions working. See docs/compatibility.md.

`MODULES` maps each module that no longer exists to the current location of its names. `_CHANGED` lists what existing
modules no longer define, with the entries that `_forwards` describes. The adapters in this package are imported on first
use. `backend` and `docs_site` have such tables in their `_compat`.
"""

from pkgutil import resolve_name

from engine.compat._forwards import (
    Entry,
    class_constant,
    constants,
    decorated,
    exported,
    install,
    names,
    new_fields,
)
from engine.core.deprecation import Moved, keep_old_constants, renamed_argument, takes_old_arguments

_CALLS = "engine.compat.calls"
_COMPILED = "engine.compat._compiled"
_DIAGNOSES = "engine.compat.diagnoses"
_LINK_SURVEY = "engine.run._setup.link_survey"
_MPL = "engine.compat._mpl_scans"
_SENTENCES = "engine.compat._sentences"
_SPARK = "spark_batch._compat"
_TABLES = "engine.compat.tables"
_UNUSED = "engine.compat._unused"
_EVIDENCE = "engine.networks.formats.tables.evidence"
_PROGRESS = {"told": "on_progress"}
_WORTH_COMPILING = constants('engine="auto"', WORTH_COMPILING=300_000)
_GROUPED = {
    "engine.core._author_code": "_code_warnings _nodes _numbers _numpy_use _packages _quiet "
    "_simulating _wording",
    "engine.core._medium": "ieee802154 medium meter reach signals transmissions",
    "engine.run._environment": "chosen_nodes environment inputs interventions live_network losses movement "
    "neighbour_slots topics",
    "engine.run._interactive": "hunt in_flight",
    "engine.run._measure": "delivery_states figures link_measurement metrics outlook _books _figure_types _held "
    "_percentiles _report_types _window",
    "engine.run._records": "deliveries legitimacy recoveries _by_filter _untraced",
    "engine.run._setup": "checks depth_limit engine_choice link_selection setup sizes tree_setup",
    "engine.run._simulation": "compiled_simulation copies deprecated_simulation energy plugin_mistakes simulation "
    "snapshot",
    "engine.run._warnings": "link_limit weak_links",
}
"""The modules that were beside each of these packages before they moved into it. Pickles may name the private modules."""

MODULES = {
    **{
        f"{package.rpartition('.')[0]}.{name}": Moved(f"{package}.{name.lstrip('_')}")
        for package, modules in _GROUPED.items()
        for name in modules.split()
    },
    "engine.api": Moved("engine.run.run"),
    "engine.batch": Moved(
        "engine.run.batch", keywords={**_PROGRESS, "given": "parameters"}, measured="engine.run.batch:results"
    ),
    "engine.search": Moved("engine.run.worst_start", keywords=_PROGRESS),
    "engine.core.agenda": Moved("engine.core.event_queue", Agenda="engine.core.event_queue:EventQueue"),
    "engine.core.exact": Moved("engine.core.portable_math"),
    "engine.core.fuse": Moved("engine.core.loop_fusion"),
    "engine.mobility.formats.times": Moved(
        "engine.networks.formats.times", SECONDS="engine.networks.formats.unit_names:SECONDS"
    ),
    "engine.networks.formats.edge_list": Moved("engine.networks.formats.tables.links"),
    "engine.networks.formats.positions": Moved("engine.networks.formats.tables.positions"),
    "engine.networks.formats.table": Moved("engine.networks.formats.tables.table"),
    "engine.networks.formats.tables.ends": Moved(_EVIDENCE, odd_end=f"{_TABLES}:odd_end"),
    "engine.networks.formats.tables.numbers": Moved(_EVIDENCE, places_or_links=f"{_TABLES}:places_or_links"),
    "engine.oracle.delivery": Moved(
        "engine.run._records.deliveries", Deliveries="engine.run._records.deliveries:DeliveryLog"
    ),
    "engine.oracle.legitimacy": Moved(
        "engine.run._records.legitimacy", Judge="engine.run._records.legitimacy:Legitimacy"
    ),
    "engine.oracle.repairs": Moved(
        "engine.run._records.recoveries",
        Repair="engine.run._records.recoveries:Recovery",
        Repairs="engine.run._records.recoveries:Recoveries",
    ),
    "engine.oracle.structure": Moved(
        "engine.layers.truth", Truth="engine.compat.declarations:Truth", structure=f"{_CALLS}:structure"
    ),
    "engine.play.headless": Moved(
        "engine.run._simulation.compiled_simulation",
        Headless="engine.run._simulation.compiled_simulation:CompiledSimulation",
    ),
    "engine.play.living": Moved(
        "engine.run._environment.live_network", Living="engine.run._environment.live_network:LiveNetwork"
    ),
    "engine.play.scene": Moved(
        "engine.run._simulation.simulation", Scene="engine.run._simulation.simulation:Simulation"
    ),
    "engine.run.why.off_ring": Moved(_DIAGNOSES),
    "engine.run.why.on_ring": Moved(_DIAGNOSES),
    "engine.run.why.rendezvous": Moved(_DIAGNOSES),
    "engine.sweeps.routes": Moved("engine.sweeps.static_runs"),
    "engine.sweeps.student": Moved("engine.sweeps.student_t"),
    "engine.world.builtin": Moved(
        "engine.networks.builtin", BuiltinInfo="engine.networks.builtin:CatalogueEntry"
    ),
    "engine.world.data.bake": Moved("engine.networks.data.bake"),
    "engine.world.data.mapped": Moved("engine.networks.data.mapped"),
    "engine.world.events": Moved(
        "engine.commands.registry",
        AnyEvent="engine.commands.registry:AnyCommand",
        Event="engine.commands.command:Command",
    ),
    "engine.world.explicit": Moved("engine.networks.explicit"),
    "engine.world.jsonfile": Moved("engine.documents.json_reader"),
    "engine.world.limits": Moved("engine.documents.limits"),
    "engine.world.network": Moved("engine.networks.network"),
    "engine.world.radio": Moved("engine.radios.registry", "engine.radios.scalar"),
    "engine.world.readers": Moved("engine.scenario.read_file", read_network=f"{_CALLS}:read_network"),
    "engine.world.scenario": Moved(
        "engine.scenario.scenario",
        load_scenario=f"{_CALLS}:load_scenario",
        load_event=f"{_CALLS}:load_event",
        load_topology=f"{_CALLS}:load_topology",
        check_explicit=f"{_CALLS}:check_explicit",
    ),
    "engine.world.schedule": Moved("engine.scenario.schedule"),
    "engine.world.schemas": Moved("engine.scenario.schemas"),
    "engine.world.share": Moved("engine.scenario.share_link", encode=f"{_CALLS}:encode"),
    "engine.world.topologies": Moved("engine.networks.topology", "engine.networks.explicit"),
    "engine.world.topology": Moved("engine.networks.topology", build_network=f"{_CALLS}:build_network"),
    "engine.world.workload": Moved("engine.scenario.workload", "engine.networks.node_choice"),
    "engine.world.writers": Moved("engine.networks.formats.registry", keywords={"form": "name"}),
}

_CHANGED: dict[str, list[Entry]] = {
    "engine.check.exhaustive.orders": [names(_SENTENCES, "OWN_TIMERS"), exported],
    "engine.check.guard": [names("engine.check.guard", PluginGuard="Guard"), exported],
    "engine.check.report": [
        names(_SENTENCES, "DECLARE_FIFO DECLARE_FIFO_IN_CLASS"),
        exported,
        new_fields("CheckReport"),
    ],
    "engine.commands.losses": [
        names(_UNUSED, "link_loss", instead="simulation.losses.of(v, w)"),
        names(_UNUSED, "set_losses", instead="simulation.set_loss(…)"),
        exported,
    ],
    "engine.compiled.frames_in_flight": [names(_UNUSED, "bits_on_air"), exported],
    "engine.compiled.storage": [
        names(_COMPILED, "longest", instead="Column.longest"),
        # The lambda postpones the import of the adapter.
        decorated(lambda cls: resolve_name(f"{_COMPILED}:with_old_methods")(cls), "Column"),  # noqa: PLW0108
    ],
    "engine.compiled.underlay": [names(_COMPILED, "report_no_route", instead="start_hop")],
    "engine.core._medium.medium": [
        names(_UNUSED, "bits_on_air"),
        exported,
        names(_CALLS, "bits_of", instead="engine.core._medium.meter.frame_sizes"),
    ],
    "engine.core._author_code.nodes": [class_constant("DeclaredNodes.sees_corruption", value=True)],
    "engine.core.checked_port": [names(_SENTENCES, "ONCE"), exported],
    "engine.core.declare": [
        decorated(takes_old_arguments, "Param Layer ProtocolSpec"),
        new_fields("ProtocolSpec"),
    ],
    "engine.layers.application": [keep_old_constants],
    "engine.layers.broker_routes": [
        names(_UNUSED, "WANTS FILTERS", instead="OWN and broker_filters.FILTERS")
    ],
    "engine.layers.mpl_sets": [
        names(_MPL, "find_entry forget_if_expired make_room summarise", instead="engine.layers.mpl_buffer"),
        names(
            _MPL,
            "bitmap clear_entry lowest_entry offers_news",
            instead="compare, make_room and summarise in engine.layers.mpl_buffer, which do this work",
        ),
        exported,
    ],
    "engine.layers.neighbourhood": [names("engine.compat.greedy_links", "narrow", instead="hello")],
    "engine.layers.on_ring": [keep_old_constants, decorated(takes_old_arguments, "on_the_ring")],
    "engine.layers.on_tree": [keep_old_constants],
    _EVIDENCE: [names(_TABLES, "Evidence fits weigh", instead="readings_of")],
    "engine.networks.formats.tables.positions": [
        names("engine.networks.formats.coordinates", "is_in_metres")
    ],
    "engine.networks.formats.tables.table": [names("engine.networks.formats.tables.header", "MOST_CAPTIONS")],
    "engine.networks.formats.workbook": [
        names("engine.networks.formats.workbook_parts", "MOST_PARTS XML_PER_BYTE")
    ],
    "engine.plain.layer": [class_constant("Objects.sees_corruption", value=False)],
    "engine.plugins.class_hash": [names(_UNUSED, "describe_classes"), exported],
    "engine.plugins.load": [names("engine.registry", "REPLACEABLE"), exported],
    "engine.radios.shared_medium": [new_fields("SharedMedium")],
    "engine.run._measure.delivery_states": [
        names(_UNUSED, "delivery_counts", instead="engine.run.report.delivery")
    ],
    "engine.run._measure.outlook": [names(_UNUSED, "commands_since_correct"), exported],
    "engine.run._setup.link_selection": [
        constants("Scenario.mobility.moves, which turns the selection off", MOST_MOBILE=0.25),
        names(_LINK_SURVEY, "HOPELESS History Link MOST_LEFT_OUT POOR START_S TAIL_S link_ratios with_loss"),
        names(_UNUSED, "needs_weak_link selected_params"),
        exported,
    ],
    "engine.run._setup.setup": [_WORTH_COMPILING, exported],
    "engine.run._simulation.copies": [
        names(_UNUSED, "buffers_are_idle", instead="the warnings of the report"),
        exported,
    ],
    "engine.run._simulation.energy": [
        names("engine.radios._currents", RECEIVE_MA="CC2420.receive_ma", SEND_MA="CC2420.send_table"),
        exported,
    ],
    "engine.run._warnings.weak_links": [
        names(_LINK_SURVEY, "Link"),
        names(_UNUSED, "suited_params"),
        exported,
        constants("engine.run._setup.link_selection", MOST_CUT_OFF=0.25, MOST_TIMEOUTS=0.02),
    ],
    "engine.run.run": [
        names(
            "engine.run._setup.setup",
            "CHANNELS HAS_NUMBA LARGE_NODES NODES_PER_SAMPLE RAREST_SAMPLES",
        ),
        _WORTH_COMPILING,
        decorated(renamed_argument("snapshot", "saved"), "Run.can_resume Run.resume"),
    ],
    "engine.run.why.answer": [
        names(_DIAGNOSES, "BY_CHANCE LOOK_BACK_S", instead="engine.run.why.answer.why"),
        exported,
    ],
    "engine.run.why.case": [names(_UNUSED, "positions_of_receiver"), exported],
    "engine.run.why.reasons": [
        names(
            _DIAGNOSES,
            "NOTHING_CAME addressed_to_it apart circle flooded lost_to_it no_route not_passed_on publisher_circle "
            "suppressed",
            instead="engine.run.why.answer.why",
        ),
        exported,
    ],
    "engine.sweeps.rows": [constants("engine.sweeps.rows.COUNTS", LEFT_OUT=("unfinished", "kept"))],
    # `spark_batch` has no table, because importing it must not import the engine: its daemon corrects `sys.path` first.
    "spark_batch.calls": [names(_SPARK, "call_on_spark"), exported],
    "spark_batch.chunks": [names(_SPARK, "play_chunk", instead="play_runs and Folder.write_chunk"), exported],
    "spark_batch.tasks": [
        names(_SPARK, "chunk_task", instead="rows_task"),
        constants("ROWS_SCHEMA", TASK_SCHEMA="chunk long, runs long, failed long"),
        exported,
    ],
}

install(MODULES, _CHANGED)
