"""Lists the automatic values that version 3.0 would have recorded for a scenario."""

from collections.abc import Callable
from contextlib import suppress

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.written import written
from engine.networks.random_networks import Geometric
from engine.networks.regular_networks import Regular
from engine.scenario.automatic.record import Automatic, omitted, radio_values
from engine.scenario.earlier.first_network import with_first_network
from engine.scenario.earlier.pinned import Document
from engine.scenario.earlier.rules_3_0.parameters import parameters
from engine.scenario.earlier.rules_3_0.times import times
from engine.scenario.scenario import Scenario, Variant, load_scenario


def record_of(document: Document, protocol: Callable[[str], ProtocolSpec]) -> Automatic:
    """Return the values of the main run and of the compared runs. `protocol` finds a protocol by its name.

    Raises: ScenarioError
    """
    scenario = load_scenario(with_first_network(document))
    main = _values(scenario, Variant(), protocol)
    record = omitted(document, main)
    for k, variant in enumerate(scenario.compare):
        with suppress(ScenarioError):  # the main run does not need a compared run
            values = _values(scenario, variant, protocol)
            own = ("protocol.", "radio.") if variant.radio else "protocol."
            # None stands for a value that was chosen only for the main run.
            values = dict.fromkeys(path for path in record if path.startswith("topology.")) | values
            record |= {
                f"compare.{k}.{path}": x
                for path, x in values.items()
                if path.startswith(own) or (not path.startswith("radio.") and x != main.get(path))
            }
    return record


def _values(scenario: Scenario, variant: Variant, protocol: Callable[[str], ProtocolSpec]) -> Automatic:
    # Other settings of the same radio were compared on the same network.
    is_shared = variant.radio is None or variant.radio.kind == scenario.radio.kind
    area = _mobile_area(scenario if is_shared else scenario.of(variant))
    run = scenario.model_copy(update={"topology": scenario.topology.model_copy(update=area)}).of(variant)
    network = run.network(drawn=False)
    params = parameters(run, protocol(run.protocol.name), network)
    values = {f"topology.{name}": x for name, x in area.items()} | radio_values(run) | times(run, network)
    return values | {f"protocol.params.{name}": x for name, x in params.items()}


def _mobile_area(scenario: Scenario) -> dict[str, float]:
    """Return the omitted size of a generated network with mobile nodes, on a radio that has a range."""
    topology, radio, mobility = scenario.topology, scenario.radio, scenario.mobility
    if not mobility.moves:
        return {}
    if isinstance(topology, Regular) and radio.spacing_m and not written(topology, "link_m"):
        return {"link_m": radio.spacing_m}
    if not isinstance(topology, Geometric) or written(topology, "side_m") or mobility.written_side_m:
        return {}
    range_m = radio.range_m()
    return {"side_m": topology.side_for(0.9 * range_m)} if range_m and topology.mean_degree else {}
