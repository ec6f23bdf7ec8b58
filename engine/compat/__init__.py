"""This package keeps the API of earlier versions working. See docs/compatibility.md.

`MODULES` maps each module of an earlier version to the current location of its names.
"""

from engine.core.deprecation import Moved

_CALLS = "engine.compat.calls"
_DIAGNOSES = "engine.compat.diagnoses"
_TABLES = "engine.compat.tables"
_EVIDENCE = "engine.networks.formats.tables.evidence"
_PROGRESS = {"told": "on_progress"}
_GROUPED = {
    "engine.core._medium": "ieee802154 medium meter reach signals transmissions",
    "engine.run._environment": "chosen_nodes environment inputs interventions live_network losses movement "
    "neighbour_slots topics",
    "engine.run._interactive": "hunt in_flight",
    "engine.run._measure": "delivery_states figures link_measurement metrics outlook",
    "engine.run._records": "deliveries legitimacy recoveries",
    "engine.run._setup": "checks depth_limit engine_choice link_selection setup sizes tree_setup",
    "engine.run._simulation": "compiled_simulation copies deprecated_simulation energy plugin_mistakes simulation "
    "snapshot",
    "engine.run._warnings": "link_limit weak_links",
}
"""The modules that were beside each of these packages before they moved into it."""

MODULES = {
    **{
        f"{package.rpartition('.')[0]}.{name}": Moved(f"{package}.{name}")
        for package, names in _GROUPED.items()
        for name in names.split()
    },
    "engine.api": Moved("engine.run.run"),
    "engine.batch": Moved(
        "engine.run.batch", keywords={**_PROGRESS, "given": "parameters"}, measured="engine.run.batch:results"
    ),
    "engine.search": Moved("engine.run.worst_start", keywords=_PROGRESS),
    "engine.core.agenda": Moved("engine.core.event_queue", Agenda="engine.core.event_queue:EventQueue"),
    "engine.core.exact": Moved("engine.core.portable_math"),
    "engine.core.fuse": Moved("engine.core.loop_fusion"),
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
