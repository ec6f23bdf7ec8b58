"""Generates the references of sweeps from their declarations: the document's fields, the metrics and their rankings."""

from collections import defaultdict
from collections.abc import Iterable

from docs_site.field_table import Links, Model, default, fields, meaning
from docs_site.markup import blocks, plain, sentence, table
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.live_metric_types import Figures, HealingFigures, OwnMetricFigure
from engine.run.measure.metrics import METRICS, Metric
from engine.sweeps.axes import Steps, Zip
from engine.sweeps.document import SweepDocument
from engine.sweeps.goal import GoalBound, SweepGoal

MODELS: dict[str, Model] = {"document": SweepDocument, "goal": SweepGoal, "bound": GoalBound}
LINKS: Links = {
    Steps: "an axis",
    Zip: "a `zip`",
    SweepGoal: "see [Goals](sweep-reference.md#goals)",
    GoalBound: "a bound",
}
FAMILIES = {
    "layer": (["LAYER"], "layer"),
    "message": (["MESSAGE"], "one type of message"),
    "reason": (["REASON"], "for one reason"),
    "cause": (["CAUSE"], "of one cause"),
    "cost": (["MESSAGE.PART"], "the travel of one type of message"),
    "nodes": (["mean", "most"], "the average and the fullest node"),
    "purpose": (["subscriptions", "structure"], "subscriptions, and for structures such as trees"),
    "senders": (
        ["mean", "most", "brokers", "clients"],
        "the average and the busiest node, and by the brokers and clients of `mft`",
    ),
    "traffic": (["LAYER", "upkeep"], "one layer, and as control overhead"),
    "counter": (["NAME"], "an event"),
    "observed": (["NAME"], "a value"),
}
"""For each family of metrics, the endings of its columns, and the words for `{}` in its title."""


def document_fields(part: str = "document") -> str:
    """Return the table of the fields of a sweep document, or of one of its parts in MODELS."""
    rows = [(f"`{name}`", default(x), meaning(x, LINKS)) for name, x in fields(MODELS[part]).items()]
    return table(("field", "default", "meaning and values"), rows)


def causes() -> str:
    """Return the table of the causes of a missed delivery."""
    rows = [(f"`{name}`", cause.title, cause.sentence) for name, cause in CAUSES.items()]
    return table(("cause", "title", "meaning"), rows)


def metrics(*groups: str) -> str:
    """Return the table of the metrics in these groups."""
    return table(("metric", "meaning"), (_row(metric) for metric in METRICS if metric.group in groups))


def bars() -> str:
    """Return the exceptions to the rule that a low reach keeps a value from winning."""
    exempt = _codes(metric.name for metric in METRICS if not metric.barred_by)
    of_reachable = _codes(metric.name for metric in METRICS if "reachability" in metric.barred_by)
    return (
        f"The rule covers every metric except the reach and its counts ({exempt}). Compared runs that differ in who "
        f"is reachable are not ranked by the metrics that leave out unreachable subscribers ({of_reachable})."
    )


def obstacles() -> str:
    """Return a table of the reasons why metrics cannot compare rivals, with the metrics to use instead."""
    affected = defaultdict[str, dict[str, str | None]](dict)
    for metric in METRICS:
        for obstacle, instead in metric.obstacles:
            affected[obstacle.reason][metric.name] = instead
    rows = [
        (sentence(reason), _codes(found), _codes(filter(None, found.values())) or "–")
        for reason, found in affected.items()
    ]
    return table(("reason", "metrics", "use instead"), rows)


def session_fields() -> str:
    """Return the names of the fields of a session's metrics, whose meanings are in the OpenAPI description."""
    names = _codes(Figures.__annotations__)
    return blocks(
        f"OpenAPI describes all fields under `Figures`: {names}.",
        f"Each of the `healings` has {_codes(HealingFigures.__annotations__)}. "
        f"Each of the `own_metrics` has {_codes(OwnMetricFigure.__annotations__)}.",
    )


def _row(metric: Metric) -> tuple[str, str]:
    endings, member = FAMILIES[metric.family] if metric.family else ([], "")
    names = [f"{metric.name}.{ending}" for ending in endings] or [metric.name]
    ratio = " It is `{}` ÷ `{}`.".format(*metric.ratio) if metric.ratio else ""
    return _codes(names), f"**{plain(sentence(metric.title.format(member)))}** {plain(metric.help + ratio)}"


def _codes(names: Iterable[str]) -> str:
    """Return the distinct names as a list of code spans."""
    return ", ".join(f"`{name}`" for name in dict.fromkeys(names))
