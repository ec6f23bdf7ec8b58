"""Defines the bodies of the HTTP requests and responses about sweeps."""

from typing import Annotated, Any, Literal, TypeAlias

from pydantic import BaseModel, Field

from backend.catalogue.networks import NetworkFacts
from backend.catalogue.run_problems import WarningDetail
from backend.errors import Problem
from engine import ENGINE_VERSION
from engine.documents.field_types import if_set
from engine.run.measure.reach import Standing
from engine.sweeps.chart_names import SweepMeasure

SweepDocument = Annotated[
    dict[str, Any], Field(description="a sweep document; GET /api/schemas/sweep describes it")
]
SweepState: TypeAlias = Literal["queued", "running", "done", "failed", "cancelled"]
Value: TypeAlias = str | int | float | bool | None


AutomaticRanges = Annotated[
    dict[str, list[Any]],
    Field(
        description="by path: the only automatic value, the ends of a range of numbers, or several other values"
    ),
]


class Job(BaseModel):
    """A sweep on this server and its progress."""

    id: str = Field(
        description="a hash of the document, followed by the engine version if another version has also run it"
    )
    name: str
    state: SweepState
    made: str = Field(description="when it was first asked for: ISO 8601, UTC")
    runs: int = Field(description="number of runs")
    points: int = Field(description="combinations of the axes' values; each is run with every seed")
    done: int = Field(description="finished runs, including failed ones")
    failed: int = Field(description="runs that ended with an error")
    per_s: float | None = Field(None, description="runs per second, recently")
    left_s: float | None = Field(None, description="estimated seconds until the end")
    doing: str | None = Field(
        None, description="while running: the current step, if it is not simulating runs"
    )
    queue_place: int | None = Field(None, description="while queued: 1 is next")
    reason: str | None = Field(
        None, description="why it failed or was cancelled; while queued, what it waits for"
    )
    kept_runs: int = Field(default=0, description="runs copied from a smaller sweep, which `done` includes")
    summary_version: int = Field(0, description="increases whenever GET …/summary has changed")
    yours: bool = Field(description="whether this browser owns it, and may cancel, resume and delete it")
    is_snapshot: bool = Field(
        False,
        description="whether it is a temporary copy of a user's folder, to which no runs should be added",
    )
    has_own_goal: bool = Field(
        False, description="whether this browser's goal differs from the goal that readers of the address get"
    )
    engine: str = Field(ENGINE_VERSION, description="the engine version of its results")
    outdated: bool = Field(
        False, description="the server has another engine: start the sweep again to get its results"
    )
    format_warning: str | None = Field(
        None,
        description="why its results cannot be compared with new results; null: no definition has changed",
    )


class SweepEstimate(BaseModel):
    """What a sweep would take, estimated from a few of its runs."""

    runs: int
    kept_runs: int = Field(default=0, description="of `runs`, those that this server has simulated already")
    points: int
    seconds: float | None = Field(description="rough estimate of the duration; null: unknown")
    disk_mb: float
    method: str = Field(description="how runs will be simulated: compiled, interpreted or routes")
    workers: int = Field(description="runs at a time")
    metrics: list[str] = Field(description="metrics that will be measured")
    measurable: list[str] = Field(description="all possible metrics")
    measures: dict[str, SweepMeasure] = Field(default={}, description="the titles of these metrics, by name")
    warnings: list[str] = Field(description="what to know before starting")
    warning_details: list[WarningDetail] = Field(
        default=[], description="the `warnings` that concern the runs, with their kinds"
    )


class SweepAvailability(BaseModel):
    """What a user should know before starting a sweep on this server."""

    refusal: str | None = Field(description="why this server runs no sweeps; null: it runs sweeps")
    warning: str | None = Field(description="why a sweep may fail; null: no reason is known")
    needs_key: bool = Field(description="whether starting a sweep needs the operator's key")


class SweepValues(BaseModel):
    """Which values of an axis can be simulated."""

    problems: list[str | None] = Field(
        description="for each value, why no run can start with it; null: a run can start, or the "
        "value was not tried"
    )


class SweepAutomatic(BaseModel):
    """What Ringcast will choose for the settings that a sweep omits, judged by a few of its runs."""

    values: AutomaticRanges
    ignored: dict[str, str] = Field(description="by path, the settings that no run uses, each with the cause")


class SweepInterval(BaseModel):
    """A mean with its 95 % confidence interval."""

    n: int = Field(description="runs that have a value")
    mean: float | None
    sd: float | None
    ci95_low: float | None
    ci95_high: float | None


class SweepSpread(SweepInterval):
    """Statistics of one metric over the runs of a point."""

    min: float | None
    max: float | None
    q: list[float] | None = Field(description="percentiles 0 to 100; null where values are few")
    median_run: int | None = Field(description="number of the run nearest to the median")
    worst_run: int | None = Field(description="number of the worst run by this metric")
    unhealed: int | None = Field(
        0, description="runs without a value because they did not heal; null: unknown"
    )


class SweepPoint(BaseModel):
    """One combination of the axes' values."""

    point: int
    values: dict[str, Value] = Field(description="by the path of the axis; objects by their label")
    metrics: dict[str, SweepSpread]
    reach: float | None = Field(
        default=None,
        description="the share of all subscribers that its runs reached; null: unknown, or no deliveries to make",
    )
    standings: dict[str, Standing] = Field(
        default={},
        description="by the first path of each axis: among the points that differ only on that axis; "
        'without axes, under the key ""',
    )
    recovery_standings: dict[str, Standing] = Field(
        default={},
        description="they replace these `standings` for the metrics of recovery, if a rival connects too few nodes",
        exclude_if=lambda standings: not standings,
        json_schema_extra={"x-optional": True},
    )
    metric_standings: dict[str, dict[str, Standing]] = Field(
        default={},
        description="by metric and axis: the standing for that metric, wherever it differs from `standings`",
        exclude_if=lambda standings: not standings,
        json_schema_extra={"x-optional": True},
    )


class SweepDifference(BaseModel):
    """Point b minus point a, which differ on the compared axis only. Runs with the same seed form a pair."""

    point_a: int
    point_b: int
    metric: str
    n: int
    mean: float | None
    ci95_low: float | None
    ci95_high: float | None


class SweepWarning(BaseModel):
    """One kind of warning, with the runs that have it."""

    kind: str | None = Field(description="null: all warnings of a sweep from Ringcast 2.4.0 or earlier")
    runs: int
    points: int | None = Field(description="the number of points that these runs belong to; null: unknown")
    message: str = Field(description="names the runs and the points, and quotes the first run")
    text: str | None = if_set("`message` with the titles of the forms; may be missing in an old sweep")


class SweepIncomparable(BaseModel):
    """Points that one metric cannot compare with the points that differ from them only on one axis."""

    metric: str
    axis: str = Field(description="the first path of the axis")
    reason: str = Field(description='a clause that follows "because"')
    instead: str | None = Field(description="a related metric that can compare them; null: there is none")
    points: list[int]


class SweepSummary(BaseModel):
    """Statistics of the runs finished so far."""

    engine: str = Field(default=ENGINE_VERSION, description="the engine version that simulated them")
    runs_done: int = 0
    runs_failed: int = 0
    first_error: str | None = Field(default=None, description="the first failed run and its error, if known")
    runs_warned: int = Field(default=0, description="runs whose results come with a warning")
    first_warning: str | None = Field(default=None, description="the first such run and its warnings")
    warnings: list[SweepWarning] = []
    reach_warning: str | None = Field(
        default=None, description="the compared values that reach clearly fewer subscribers than their rivals"
    )
    has_approximate_optima: bool | None = if_set("only if some optimum is just an upper bound")
    incomparable: list[SweepIncomparable] = Field(default=[], json_schema_extra={"x-optional": True})
    automatic: AutomaticRanges = Field(default={}, json_schema_extra={"x-optional": True})
    points: list[SweepPoint] = []
    differences: list[SweepDifference] = []
    truncated: bool = Field(False, description="there are more points; summary.csv has all")


class SweepDots(BaseModel):
    """Single runs, as columns: an even selection, with the median and the worst run of each point."""

    run: list[int]
    point: list[int]
    seed: list[int]
    value: list[float]
    of: int = Field(description="runs finished so far")
    points: list[SweepPoint] | None = if_set("on request: the means of these dots, without intervals")


class SweepRelativePoint(BaseModel):
    """A point's runs B beside the runs A of its reference that have the same seeds."""

    point: int
    reference: int = Field(description="the point of the runs A")
    spread: SweepSpread = Field(description="of (B - A)/Ā; it has no values if Ā is 0 and the runs differ")
    difference: SweepInterval = Field(description="of B - A")


class SweepRelative(BaseModel):
    """One metric relative to a reference, from all runs finished so far."""

    points: list[SweepRelativePoint] = Field(description="from point 0 on, as many as a summary can have")
    dots: SweepDots


class SweepLoss(BaseModel):
    """What the failure of one node costs. The shares are means over the seeds."""

    state: Literal["unmeasured", "harmless", "painted"] = Field(description="harmless only without a gap")
    gap: Literal["failed", "pending", "nothing expected", "too few seeds"] | None = Field(
        description="why the result is incomplete; the cause may also lie in the baseline"
    )
    cut_off: float = Field(description="the share of the deliveries that is newly cut off")
    lost: float = Field(description="`measured` if the rule paints it, and otherwise 0")
    total: float
    seeds: int = Field(description="seeds for which both this failure and the baseline have a result")
    measured: float | None = Field(description="the further loss with a route left, which may be negative")
    margin: float | None = Field(description="half of its corrected interval; null: it is not tested")
    run: int | None = Field(description="the run with the largest loss, or else any finished run")


class SweepLossMap(BaseModel):
    """The failures of one combination of the other axes."""

    point: int = Field(description="the baseline, in which no node fails")
    is_lossy: bool = Field(description="whether chance can lose frames")
    baseline: float | None = Field(description="the mean share that the baseline does not deliver")
    nodes: list[SweepLoss] = Field(description="in the order of the axis")


class SweepLosses(BaseModel):
    """The maps of a sweep in which each node fails in turn, from all runs finished so far."""

    maps: list[SweepLossMap]
    of: int = Field(description="runs finished so far")


class SweepRun(BaseModel):
    """One run, and the document that replays it."""

    run: int
    point: int
    seed: int
    values: dict[str, Value] = Field(description="by the path of the axis; objects by their label")
    metrics: dict[str, float | None] = Field(
        description="the metrics of the sweep, and `unfinished`, `kept`, `on_its_way`, `out_of_reach` and "
        "`overflows` if they are above 0"
    )
    reach: float | None = Field(None, description="as for a point")
    method: str
    engine: str = Field(ENGINE_VERSION, description="the engine version that simulated it")
    digest: str | None = Field(description="at the end of the run; null: the method has none")
    error: str | None
    warnings: str | None = Field(None, description="what to know about its results; null: nothing")
    worst_s: float | None = Field(description="virtual time of the worst moment; null: none")
    worst_why: str | None = Field(description="what happened at that time")
    automatic: dict[str, Any] = Field(
        default={},
        description="by path, the values that Ringcast has chosen for this run",
        json_schema_extra={"x-optional": True},
    )
    document: dict[str, Any] = Field(description="a scenario document, to make a session from")
    no_replay: Problem | None = if_set(
        "why a session would not repeat this run: its plug-in is missing or differs"
    )


class SweepPicture(BaseModel):
    """A network for a small drawing. Nodes are numbered."""

    x: list[float]
    y: list[float] = Field(description="the y coordinate, which increases downwards as on a screen")
    links: list[int] = Field(description="the two ends of each link, one link after the other")
    parent: list[int] | None = Field(
        description="in the tree once all layers are legitimate, -1: none; null: depends on the run"
    )
    roots: list[int] = Field(description="one root for each connected component that has a tree")
    ids: list[str] = Field(default=[], description="the id of each node, as events name it")
    names: list[str] = Field(default=[], description="the name of each node")
    unit_m: float | None = Field(
        default=None, description="the metres in one unit of x and y; null: the positions are only a drawing"
    )
    publishers: list[str] | None = Field(
        default=None, description="the ids of the run's publishers, including clients; null: unknown"
    )
    subscribers: list[str] | None = Field(
        default=None,
        description="the ids of the nodes and clients that have a subscription at some time after the "
        "publications have begun; null: unknown",
    )
    roles_seed: int | None = Field(
        default=None,
        description="the run's seed, if other seeds may have other publishers or subscribers; otherwise null",
    )


class SweepNetwork(BaseModel):
    """The network at the start of a run."""

    facts: NetworkFacts
    depth: int | None = Field(description="depth of the tree in hops; null: depends on the run")
    picture: SweepPicture | None = Field(description="null: too large for a small drawing")


class SweepFailure(BaseModel):
    """A run that ended with an error."""

    run: int
    point: int
    seed: int
    error: str


class SweepGone(BaseModel):
    """A sweep that was deleted."""

    id: str
