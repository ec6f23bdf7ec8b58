"""Lists the automatic values of a run, and writes such a list into a document.

Reports, links, sessions and the rows of sweeps keep this list beside their document. A later version of Ringcast may
choose other values, and repeats the run by writing the recorded ones into the document.
"""

from collections.abc import Mapping, Sequence
from typing import Any, TypeAlias

from engine.documents.written import written
from engine.networks.builtin import Builtin
from engine.networks.random_networks import Geometric
from engine.radios.lora import LoRa
from engine.radios.mac_choice import MacChoice
from engine.scenario.automatic_area import automatic_size
from engine.scenario.automatic_radio import device_settings, kind_settings
from engine.scenario.scenario import Scenario, Settled, Variant

Automatic: TypeAlias = dict[str, Any]
"""JSON values by their paths in a document, such as `workload.start_s` or `protocol.params.hello_s`."""
_OWN_SIZES = ("topology.side_m", "topology.link_m", "mobility.width_m", "mobility.height_m")
"""The further values that depend on the radio."""
_OWN_FIELDS = (*_OWN_SIZES, "workload.start_s", "warmup_s", "duration_s")
"""An entry of `compare` holds each of these under the last name of its path. Only stored records have own times."""


def radio_values(scenario: Scenario) -> Automatic:
    """Return the automatic values of the radio, which are known before the network is built."""
    radio = scenario.radio
    found: Automatic = {}
    given = radio.model_fields_set if written(scenario, "radio") else set()
    if "kind" not in given:
        found |= {
            f"radio.{name}": x for name, x in kind_settings(scenario.topology).items() if name not in given
        }
    if isinstance(radio, MacChoice) and written(radio, "mac") is None:
        found["radio.mac"] = radio.mac
    if isinstance(radio, LoRa):
        found |= {f"radio.{name}": x for name, x in device_settings(scenario.topology, radio).items()}
    return found


def automatic_values(scenario: Settled, params: Mapping[str, Any]) -> Automatic:
    """Return all values that Ringcast has chosen for a scenario. `params` are its automatic parameters."""
    radio, workload, found = scenario.radio, scenario.workload, radio_values(scenario)
    size = automatic_size(scenario.topology, radio, scenario.seed, scenario.mobility)
    found |= {f"topology.{name}": x for name, x in size.items()}
    for name in ("width_m", "height_m", "steady_start"):
        if (x := getattr(scenario.mobility, name, None)) and not written(scenario.mobility, name):
            found[f"mobility.{name}"] = x
    if isinstance(topology := scenario.topology, Builtin) and (
        range_m := topology.automatic_range_m(scenario.seed)
    ):
        radios = (radio, *(variant.radio or radio for variant in scenario.compare))
        if not all(x.needs_metres for x in radios):  # such a radio makes its own links
            found["topology.range_m"] = range_m
    for name, x in params.items():
        found[f"protocol.params.{name}"] = list(x) if isinstance(x, tuple) else x
    for name in ("rate_per_s", "start_s"):
        if workload is not None and written(workload, name) is None:
            found[f"workload.{name}"] = getattr(workload, name)
    if (
        workload is not None
        and written(workload, "subscribers") is None
        and isinstance(workload.subscribers, tuple)
    ):
        found["workload.subscribers"] = list(workload.subscribers)
    if scenario.trace_delay_s and written(scenario, "trace_delay_s") is None:
        found["trace_delay_s"] = scenario.trace_delay_s
    omitted = (name for name in ("warmup_s", "duration_s") if written(scenario, name) is None)
    return found | {name: getattr(scenario, name) for name in omitted}


def with_compared_runs(
    automatic: Automatic, variants: Sequence[Variant], records: Sequence[Automatic | None]
) -> Automatic:
    """Return a run's values together with those of its compared runs, which get paths such as `compare.0.radio.mac`.

    A compared run has its own parameters. If it names a radio, it also has that radio's values, and the sizes in
    which it differs from the main run. None stands for a value that was chosen only for the main run.
    """
    found = dict(automatic)
    for k, (variant, record) in enumerate(zip(variants, records, strict=False)):
        if record is None:  # this run cannot be simulated
            continue
        own = {
            path: x
            for path, x in record.items()
            if path.startswith(("protocol.", "radio.") if variant.radio else "protocol.")
        }
        if variant.radio:
            own |= {path: record.get(path) for path in _OWN_SIZES if record.get(path) != automatic.get(path)}
        found |= {f"compare.{k}.{path}": x for path, x in own.items()}
    return found


def values_of_variant(document: Mapping[str, Any], automatic: Mapping[str, Any], k: int) -> Automatic:
    """Return the values with which the k-th entry of `compare` keeps its run once the main run's values are written.

    `document` has only its author's values, and `automatic` is a result of `with_compared_runs`. The paths of the result
    begin at that entry.
    """
    variant, prefix = document["compare"][k], f"compare.{k}."
    record = {path.removeprefix(prefix): x for path, x in automatic.items() if path.startswith(prefix)}
    # Radios of one kind share their area. On another kind, a network without an automatic area has the default side.
    is_shared = _radio_kind(variant, record) == _radio_kind(document, automatic)
    if record.get("topology.side_m", 0) is None and not is_shared:
        record["topology.side_m"] = Geometric.model_fields["side_m"].default
    values = {
        path.rpartition(".")[2] if path in _OWN_FIELDS else path: x
        for path, x in record.items()
        if x is not None
    }
    # A run that differs only in its radio must not inherit the parameters that suit the main run's radio.
    if any(path.startswith("protocol.") for path in (*record, *automatic)):
        values = {"protocol": document.get("protocol"), **values}
    return omitted(variant, values)


def _radio_kind(run: Mapping[str, Any], automatic: Mapping[str, Any]) -> Any:
    radio = run.get("radio")
    return (radio.get("kind") if isinstance(radio, dict) else None) or automatic.get("radio.kind")


def omitted(document: Mapping[str, Any], values: Mapping[str, Any]) -> Automatic:
    """Return those of the values whose paths the document omits."""
    return {path: x for path, x in values.items() if _omits(document, path)}


def _omits(part: Any, path: str) -> bool:
    for name in path.split("."):
        if not isinstance(part, dict):
            return False
        if (part := part.get(name)) is None:
            return True
    return False


def written_into(document: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of the document in which these values are written. Parts that do not change are shared."""
    result = dict(document)
    for path, value in values.items():
        *parents, name = path.split(".")
        part = result
        for parent in parents:
            inner = part.get(parent)
            part[parent] = part = dict(inner) if isinstance(inner, Mapping) else {}
        part[name] = value
    return result
