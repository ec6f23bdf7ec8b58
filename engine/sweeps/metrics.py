"""Selects and validates the metrics of a sweep."""

from collections.abc import Iterable, Mapping, Sequence

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.run.measure.columns import RATIOS, alternatives
from engine.run.measure.columns import declaration as present_declaration
from engine.run.measure.metrics import METRICS, Metric
from engine.run.measure.optimum import METRICS_OF_OPTIMA
from engine.run.measure.percentiles import USUAL, check_percentile
from engine.sweeps.earlier.formats import format_written_by
from engine.sweeps.earlier.removed_metrics import REMOVED, successor, successor_notes, with_successors
from engine.sweeps.families import FAMILIES
from engine.sweeps.goal import LONGEST_NAME
from engine.sweeps.grid import Sweep

MOST_METRICS = 150
TALLIES = (
    "publications", "expected", "delivered", "missed", "subscribed", "received", "duplicates", "transmissions", "hops",
)  # fmt: skip
CAVEATS = ("unfinished", "kept", "on_its_way", "out_of_reach", "overflows")
"""Counts that a delivery ratio should be read with, if they are above 0."""
ROUTE_METRICS = (
    *TALLIES,
    *(name for name, of in RATIOS.items() if {*of} <= {*TALLIES}),
    *sorted(METRICS_OF_OPTIMA, reverse=True),
)
"""The metrics of the static kernels."""


def is_removed(name: str) -> bool:
    """Return whether only stored sweeps have this metric."""
    return name in REMOVED


def declaration(name: str) -> Metric:
    """Return the declaration of a sweep's column, which in a stored sweep may be a removed metric. Raises: KeyError"""
    return REMOVED[name].stored if name in REMOVED else present_declaration(name)


def measured(names: Sequence[str], *, routes: bool = False) -> tuple[list[str], list[str]]:
    """Return the metrics that a request for these names gets, and a note for each removed metric that it names."""
    return with_successors(names, routes=routes), successor_notes(names, routes=routes)


def spelt_out(names: Iterable[str]) -> tuple[str, ...]:
    """Return the metrics for the names in a document. An optimum comes with the count that tells whether it is exact."""
    names = list(names)
    count = () if "approximate_optima" in names else ("approximate_optima",)
    groups = ((name, *count) if name in METRICS_OF_OPTIMA else FAMILIES.get(name, (name,)) for name in names)
    return tuple(dict.fromkeys(name for group in groups for name in group))


def replacement_notes(sweep: Sweep) -> list[str]:
    """Return a note for each removed metric that the sweep's document names, and that its results therefore lack."""
    replaced = [name for name in sweep.plain.get("metrics", ()) if name not in sweep.metrics]
    return successor_notes(replaced, routes=sweep.method == "routes")


def null_is_unhealed(name: str, spec: ProtocolSpec) -> bool:
    """Return whether a missing value of this metric means that the run never became legitimate.

    It does not if the protocol lacks the judge of the metric's layer, or the judges that a time of all layers needs.
    """
    metric = declaration(name)
    is_measured = name in metric.names(spec) if metric.family else spec.is_wholly_judged
    return metric.null_is_worst and is_measured


def judges_lasting_faults(engine: str) -> bool:
    """Return whether this engine version has counted a run whose faults last until its end as healed or unhealed."""
    return format_written_by(engine).judges_lasting_faults


def needs_end_of_faults(metric: str) -> bool:
    """Return whether a metric is a time that counts from the last fault."""
    return declaration(metric).moment == "healing"


def metrics_of(specs: Iterable[ProtocolSpec]) -> list[str]:
    """Return the names of all metrics that at least one of these protocols has, the common metrics first.

    Of the percentiles of the delay, the list has only the usual percentiles.
    """
    names = list(dict.fromkeys(name for metric in METRICS for spec in specs for name in metric.names(spec)))
    if "delay_s" in names:
        after = names.index("delay_s") + 1
        names[after:after] = [f"delay_s.{p}" for p in USUAL]
    return names


def default_metrics(specs: Sequence[ProtocolSpec], *, routes: bool) -> list[str]:
    """Return the names of the metrics for a sweep that lists none.

    They are the delivery metrics (if a protocol can publish), the stabilisation time of each layer, the number of
    transmissions, and the protocols' own metrics. With `routes`, nothing is simulated, so only the
    delivery metrics remain.
    """
    names = ["delivery_ratio", "hops_per_delivery", "transmissions_per_delivery", "duplicates"]
    if not any("publish" in spec.services for spec in specs):
        names = []
    if routes:
        return names
    layers = dict.fromkeys(layer.name for spec in specs for layer in spec.judged)
    protocol_metrics = dict.fromkeys(
        metric.column(name) for spec in specs for name, metric in spec.own_metrics
    )
    names += (f"stabilised_s.{layer}" for layer in layers)
    return [*names, "all_transmissions", *protocol_metrics]


def check(metrics: Sequence[str], specs: Sequence[ProtocolSpec], *, routes: bool) -> None:
    """Raise ScenarioError if a metric is unknown to these protocols, is repeated, or cannot be a column name.

    `routes` means that the sweep computes routes instead of simulating, which gives only the ROUTE_METRICS.
    """
    named = {f"metrics[{k}]": name for k, name in enumerate(metrics)}
    check_names(named, specs, routes=routes, families=() if routes else FAMILIES)
    for k, name in enumerate(metrics):
        if name in metrics[:k]:
            raise ScenarioError(f"metrics[{k}]", name, "each metric once", "metric given twice")
    check_columns(spelt_out(metrics) or default_metrics(specs, routes=routes))


def check_names(
    metrics: Mapping[str, str], specs: Sequence[ProtocolSpec], *, routes: bool, families: Iterable[str] = ()
) -> None:
    """Raise ScenarioError if a metric is unknown to these protocols. `metrics` has the names by their paths."""
    known_names = list(ROUTE_METRICS) if routes else [*metrics_of(specs), *families]
    for path, name in metrics.items():
        # The delay can be requested at other percentiles than those in the list of known names.
        if name.startswith("delay_s.") and not routes:
            check_percentile(path, name)
        elif successor(name, routes=routes) not in known_names:
            where = "a metric of method routes" if routes else "a metric of these protocols"
            # An unknown member of a family is probably not a misspelling of some other metric.
            members = [known for known in known_names if known.startswith(name.partition(".")[0] + ".")]
            raise ScenarioError(path, name, alternatives(name, members or known_names), f"not {where}")


def check_declared(metrics: Sequence[str]) -> None:
    """Raise ScenarioError if a stored sweep has a metric that only a later or changed Ringcast declares."""
    for name in metrics:
        try:
            declaration(name)
        except KeyError:
            allowed = "opening the sweep with the Ringcast that has simulated it"
            raise ScenarioError("metrics", name, allowed, "not a metric of this version") from None


def check_columns(metrics: Sequence[str]) -> None:
    """Raise ScenarioError if there are too many metrics, or a protocol's own metric has a name that Spark cannot use."""
    if len(metrics) > MOST_METRICS:
        allowed = f"a list of at most {MOST_METRICS} metrics"
        problem = "too many metrics, with the members of families and the protocols' own metrics"
        raise ScenarioError("metrics", len(metrics), allowed, problem)
    protocol_metrics = [name for name in metrics if name.startswith(("count.", "mean."))]
    for k, name in enumerate(protocol_metrics):
        # Spark ignores letter case in column names, and quotes them with backticks.
        is_repeated = name.lower() in map(str.lower, protocol_metrics[:k])
        if is_repeated or "`" in name or not name.isprintable() or len(name) > LONGEST_NAME:
            allowed = (
                f"a printable name of at most {LONGEST_NAME} characters, without a backtick, that differs from the other "
                "names in more than letter case; rename the metric, or list the metrics without it"
            )
            raise ScenarioError("metrics", name, allowed, "this metric of the protocol cannot be a column")


def need_judges(metrics: Iterable[str]) -> bool:
    """Return whether any of these metrics needs the judges, which count the wrong variables of each layer."""
    families = {metric.name for metric in METRICS if metric.group == "Healing"}
    return any(name.split(".")[0] in families for name in metrics)
