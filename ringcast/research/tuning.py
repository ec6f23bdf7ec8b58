"""Tunes the time parameters of all publish/subscribe protocols (called systems here) by the same procedure.

A system's times (periods, timeouts, leases) form two groups: those of its top layer, and those of the layers below. A
candidate multiplies each group by a factor, and the factors are the same for every system. If a system has a spanning
tree, all its candidates use the tree of PSVR 2, and they renew early if they can. The tuned candidate has the least
control overhead among those that heal and deliver as well as the published parameters. `ringcast figure tuning`
simulates the candidates. A protocol without fixed periods declares its own `tuning_candidates` instead.

Each curve ends where the factors end, so a system may be able to go further. The ratios in docs/psvr2.md cover only the
healing times that both systems reach, and PSVR's ratio includes the two ring messages that PSVR 2 saves.
"""

from collections.abc import Iterable, Mapping
from itertools import product
from typing import Any, NamedTuple

from engine.core.declare import Param
from engine.layers.routing import DSDV_PERIOD_S, ROUTE_TABLE_S
from engine.registry import PROTOCOLS
from engine.run.batch import varied
from ringcast.research.common_scenario import BASE

Params = dict[str, Any]

SYSTEMS = [name for name, spec in PROTOCOLS.items() if "publish" in spec.services and spec.promised.made]
"""The protocols that promise delivery. Managed flooding does not, and is compared only on LoRa."""
PUBLISHED = "published"
"""The label of the default parameters."""
BELOW = (0.5, 1.0, 1.5, 2.0)
"""Factors for the layers below. With larger ones, neighbours would not notice a failure of ten seconds."""
QUICKER, QUICKER_BELOW = (0.25, 0.125), (0.5, 1.0, 2.0)
"""The smallest factors for the top layer or the only group, and the factors that the curves combine them with."""
TOP = (*sorted(QUICKER), 0.5, 1.0, 2.0, 4.0)
ALONE = (*sorted(QUICKER), *(tenths / 10 for tenths in range(5, 21)))
"""Factors for a system whose top layer has no times, or that has no other."""
ROUTING: Params = {"route_metric": "etx", ROUTE_TABLE_S.name: DSDV_PERIOD_S}
"""Systems that rely on a routing protocol get routes that avoid weak links, and pay for the routing tables."""
QUIET_TREE: Params = {"parent": "sticky", "beacon_s": 0.25, "number_s": 0.25, "repeat": 16}
"""Tree and ring as PSVR 2 has them: changes are sent at once, and repeated rarely."""
EARLY_RENEWAL: Params = {"early_renewals": 3}
"""Ringcast's option for the protocols whose subscriptions name ring positions."""

WARMUP_S, WATCH_S = 80, 120
SCENARIO = varied(
    BASE,
    {
        "workload.subscribe_s": 40,
        "workload.start_s": WARMUP_S,
        "workload.end_s": 140,
        "events": [
            {"t": 100, "do": "fail-node", "nodes": {"role": "router", "count": 1}},
            {"t": 110, "do": "restore-node", "nodes": {"role": "failed"}},
        ],
        "warmup_s": WARMUP_S,
        "duration_s": 110 + WATCH_S,
    },
)
"""The common scenario with twice the time to start and to heal, which slow candidates need."""
TUNING_SEEDS, REPORTED_SEEDS = range(1000, 1010), range(1, 31)
DELIVERY_MARGIN = 1.0  # percentage points


class Score(NamedTuple):
    """The means of a candidate's runs. `upkeep` is the control overhead. A run that does not heal counts with WATCH_S."""

    upkeep: float
    healing_s: float
    healed: float
    """% of the runs"""
    delivered: float
    """% of the expected deliveries"""


def score(means: Mapping[str, float]) -> Score:
    """Build a score from the means of the metrics. If no judge measures healing, all candidates tie on healing."""
    known = {"healing_s": WATCH_S, "healed": 0.0, **means}
    return Score(*(known[field] for field in Score._fields))


def candidates(system: str) -> dict[str, Params]:
    """Return each candidate's non-default parameters by label, beginning with the published parameters."""
    declared = {label: dict(params) for label, params in PROTOCOLS[system].tuning_candidates.items()}
    return {PUBLISHED: {}} | (declared or _scaled(system, product(BELOW, TOP), ALONE))


def quicker(system: str) -> dict[str, Params]:
    """Return the candidates with the shortest times. They extend the plotted curves, whatever their score in the tuning."""
    if PROTOCOLS[system].tuning_candidates:
        return {}
    return _scaled(system, product(QUICKER_BELOW, QUICKER), QUICKER)


def params_of(system: str, label: str) -> Params:
    """Return all parameters that a candidate's runs set, including those for routing."""
    return candidates(system)[label] | routing(system)


def routing(system: str) -> Params:
    """Return `ROUTING` if the protocol relies on a routing protocol, and otherwise no parameters."""
    return ROUTING if PROTOCOLS[system].has_routing else {}


def _scaled(system: str, pairs: Iterable[tuple[float, float]], alone: Iterable[float]) -> dict[str, Params]:
    """Return candidates by label, made by multiplying the protocol's time parameters by factors.

    `pairs` has the factors for the layers below and for the top layer. `alone` is used instead if only one of these groups
    has times. No time falls below the minimum of its parameter.
    """
    spec = PROTOCOLS[system]
    defaults = {p.name: p.default for p in spec.all_params()}
    minimums = {p.name: p.lo for p in spec.all_params()}
    # Scaling starts from the defaults, with PSVR 2's tree settings and early renewal where the protocol has them.
    base_params = (
        defaults | quiet_tree(system) | {name: x for name, x in EARLY_RENEWAL.items() if name in defaults}
    )
    top_times = [p.name for p in spec.layers[-1].params if _is_time(p)]
    lower_times = [p.name for p in spec.all_params() if _is_time(p) and p.name not in top_times]
    # Map each candidate's label to the factor for each time parameter.
    factors = (
        {
            f"below ×{a:g}, top ×{b:g}": dict.fromkeys(lower_times, a) | dict.fromkeys(top_times, b)
            for a, b in pairs
        }
        if top_times and lower_times
        else {f"all ×{a:g}": dict.fromkeys(lower_times + top_times, a) for a in alone}
    )
    params_by_label: dict[str, Params] = {}
    for label, by_name in factors.items():
        params = base_params | {
            name: max(minimums[name], round(base_params[name] * x, 6)) for name, x in by_name.items()
        }
        # A candidate lists only the values that differ from the defaults.
        params_by_label[label] = {name: value for name, value in params.items() if value != defaults[name]}
    return params_by_label


def quiet_tree(system: str) -> Params:
    """Return PSVR 2's low-overhead tree and ring settings (`QUIET_TREE`), as far as this protocol has these parameters."""
    return {p.name: QUIET_TREE[p.name] for p in PROTOCOLS[system].all_params() if p.name in QUIET_TREE}


def _is_time(param: Param) -> bool:
    """Return whether a parameter is a time to tune. Times derived from the scenario and the routing period are not."""
    return param.unit == "s" and param.size is None and param.name not in ROUTING


def choose(scores: Mapping[str, Score]) -> str:
    """Return the label of the candidate with the least control overhead that heals and delivers as well as PUBLISHED."""
    limit_s = scores[PUBLISHED].healing_s
    quick = [label for label in _reliable(scores) if scores[label].healing_s <= limit_s]
    return min(quick, key=lambda label: scores[label].upkeep)


def _reliable(scores: Mapping[str, Score]) -> list[str]:
    """Return the labels of the candidates that heal as often as the published parameters, and deliver about as much."""
    published = scores[PUBLISHED]
    return [
        label
        for label, candidate in scores.items()
        if candidate.healed >= published.healed
        and candidate.delivered >= published.delivered - DELIVERY_MARGIN
    ]


def front(scores: Mapping[str, Score]) -> list[str]:
    """Return the labels on the Pareto front of the reliable candidates."""
    return pareto(scores, _reliable(scores))


def pareto(scores: Mapping[str, Score], labels: Iterable[str]) -> list[str]:
    """Return the Pareto front of `labels`, in which each heals later than its predecessor but has less control overhead."""
    front_labels: list[str] = []
    for label in sorted(labels, key=lambda label: (scores[label].healing_s, scores[label].upkeep)):
        if not front_labels or scores[label].upkeep < scores[front_labels[-1]].upkeep:
            front_labels.append(label)
    return front_labels


CHOSEN = {
    "psvr": "below ×2, top ×0.5",
    "psvr2": PUBLISHED,
    "ringps": "below ×1, top ×1",
    "shen": "below ×1, top ×1",
    "single-tree": "below ×1, top ×2",
    "source-trees": PUBLISHED,
    "flooding": PUBLISHED,
    "mpl": "control 3.2 s ×1, data ×1, k = 0",
    "hash": "below ×1.5, top ×0.5",
    "sb": PUBLISHED,
    "sf": PUBLISHED,
    "brokers": "below ×1, top ×1",
    "spine": "below ×2, top ×0.5",
    "rb": "below ×1.5, top ×0.25",
    "simple-routing": "all ×2",
    "phoenix": "below ×2, top ×0.5",
    "mft": "below ×1, top ×0.5",
    "aodv": "all ×2",
}
"""What `choose` gives on the tuning seeds. A test compares it with docs/figures/tuning.csv."""
TUNED = {system: candidates(system)[CHOSEN.get(system, PUBLISHED)] for system in SYSTEMS}
"""By system: the tuned parameters that differ from the defaults."""
