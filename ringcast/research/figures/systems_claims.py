"""Judges Ringcast's own claims in docs/comparison.md by paired differences between protocols."""

from statistics import fmean
from typing import NamedTuple

from engine.run.measure.reach import Standing
from ringcast.research.figures.evidence import all_of, judge, less
from ringcast.research.figures.result import OPEN, Cell, Verdict, cell
from ringcast.research.figures.systems_runs import COLUMNS, REACH, REACTIVE, Point, Runs, standings_in
from ringcast.research.system_sweeps import (
    ALL_WALK,
    CLIENTS_WALK,
    DEFAULT,
    FILTERED,
    FIRST,
    LATTICE,
    LOSSY,
    RADIO,
    RATES,
    ROOT,
    SETTINGS,
    TUNED_VARIANT,
    label,
)

SOURCE = "docs/comparison.md"
PAIRED = (
    "The claim agrees if the 95 % confidence interval of each seed-by-seed difference lies entirely on the "
    "claimed side of 0, and the protocol reaches enough subscribers to win."
)
LINE_WITHIN = 0.05


class Better(NamedTuple):
    """In this sweep and metric, `a` is better than each of `others`. A name that ends in + means the tuned system."""

    claim: str
    file: str
    metric: str
    a: str
    others: tuple[str, ...]


CLAIMS = (
    Better(
        "Flooding has less control overhead than PSVR 2 and Shen",
        FIRST,
        "upkeep",
        "flooding",
        ("psvr2", "shen+"),
    ),
    Better(
        "Shen's publications need fewer bytes than those of PSVR 2 with its fallback flooding",
        FIRST,
        "publication",
        "shen+",
        ("psvr2",),
    ),
    Better(
        "PSVR 2 has less control overhead than Shen with the same tree, if Shen sends its tables every 2 s and "
        "PSVR 2 its checks every 4 s",
        FIRST,
        "upkeep",
        "psvr2",
        ("shen+",),
    ),
    Better("SB has less control overhead than PSVR 2", FIRST, "upkeep", "sb", ("psvr2",)),
    Better(
        "MFT-PubSub has less control overhead than flooding and PSVR 2",
        FIRST,
        "upkeep",
        "mft",
        ("flooding", "psvr2"),
    ),
    Better(
        "MFT-PubSub's publications need fewer bytes than PSVR 2's", FIRST, "publication", "mft", ("psvr2",)
    ),
    Better(
        "When the root fails, PSVR 2 with its fallback flooding delivers more than PSVR, RingPS, Shen, the "
        "single tree and brokers",
        ROOT,
        "delivered",
        "psvr2",
        ("psvr+", "ringps+", "shen+", "single-tree+", "brokers+"),
    ),
    Better(
        "When the root fails, flooding delivers more than PSVR 2", ROOT, "delivered", "flooding", ("psvr2",)
    ),
    Better(
        "On a lattice, Hash has less control overhead than SB and SPINE",
        LATTICE,
        "upkeep",
        "hash",
        ("sb", "spine+"),
    ),
    Better(
        "With mobile clients, Phoenix has less control overhead than flooding and PSVR 2",
        CLIENTS_WALK,
        "upkeep",
        "phoenix",
        ("flooding", "psvr2"),
    ),
    Better(
        "When all nodes are mobile, flooding has less control overhead than PSVR 2",
        ALL_WALK,
        "upkeep",
        "flooding",
        ("psvr2",),
    ),
    Better(
        "On IEEE 802.15.4, PSVR 2 with its fallback flooding delivers more than Shen",
        RADIO,
        "delivered",
        "psvr2",
        ("shen+",),
    ),
    Better(
        "On weak links, flooding sends fewer bytes than MFT-PubSub and PSVR 2",
        FILTERED,
        "total",
        "flooding",
        ("mft", "psvr2"),
    ),
    Better(
        "At 30 % loss, MPL delivers more than flooding and PSVR 2",
        LOSSY,
        "delivered",
        "mpl",
        ("flooding", "psvr2"),
    ),
    Better(
        "Flooding's publications need fewer bytes than MPL's",
        FIRST,
        "publication",
        "flooding",
        ("mpl", "mpl+"),
    ),
)


def verdicts(runs: Runs) -> list[Verdict]:
    """Judge all claims, or only the first claim if some sweeps are missing."""
    results = [_no_best(runs)]
    if {point.file for point in runs.rows} == SETTINGS.keys():
        results += [_line(runs), *(_better(runs, claim) for claim in CLAIMS)]
    return results


def _point(file: str, name: str) -> Point:
    """Return the sweep point of a protocol; a name that ends in + selects its tuned variant."""
    return Point(file, name.removesuffix("+"), TUNED_VARIANT if name.endswith("+") else DEFAULT)


def _standings(runs: Runs, file: str) -> dict[Point, Standing]:
    """Return the standings in the sweep `file`, from the same means that the figure stores."""
    means: dict[tuple[Point, str], float] = {}
    for p in runs.rows:
        if p.file == file and (delivered := runs.values(p, "delivered")):
            means |= {(p, "delivered"): fmean(delivered), (p, REACH): fmean(runs.reach(p))}
    return standings_in(file, means)


def _ranked(runs: Runs, file: str) -> list[Point]:
    """Return the points of the sweep `file` that reach enough subscribers to win."""
    return [p for p, standing in _standings(runs, file).items() if not standing["is_starred"]]


def _caveat(runs: Runs, winner: Point) -> str:
    """Return the share of all subscribers that the winner reaches, if it is low or behind that of a rival."""
    standing = _standings(runs, winner.file)[winner]
    own, best = (100 * (share or 0) for share in (standing["reach"], standing["best_reach"]))
    return f" (reaches {own:.1f} %, against {best:.1f} %)" if standing["caveats"] else ""


def _better(runs: Runs, claim: Better) -> Verdict:
    """Judge a claim that one protocol beats others, by the confidence intervals of seed-by-seed differences."""
    column, a = COLUMNS[claim.metric], _point(claim.file, claim.a)
    differences: list[Cell] = [
        cell(label(b.system, b.variant), {}, claim.metric, runs.differences(a, b, claim.metric))
        for b in (_point(claim.file, name) for name in claim.others)
    ]
    is_better = [less(0, d) if column.more_is_better else less(d, 0) for d in differences]
    decimals = max(1, column.decimals)
    measured = "; ".join(f"{d.series}: {d.mean:+.{decimals}f} ±{d.half:.{decimals}f}" for d in differences)
    return judge(
        claim.claim,
        SOURCE,
        f"{column.title}: the value of {label(a.system, a.variant)}{_caveat(runs, a)} minus the value of "
        f"{measured}",
        [all_of([a in _ranked(runs, claim.file), *is_better])],
        PAIRED,
        whose="own",
        cause=OPEN,
    )


def _no_best(runs: Runs) -> Verdict:
    """Judge the claim that no protocol is the best in every metric."""
    # This maps the title of each metric to the protocols with the best mean.
    best = {}
    for metric in SETTINGS[FIRST].columns:
        samples = {p: runs.values(p, metric) for p in _ranked(runs, FIRST)}
        # A protocol competes only if all its runs have a value for the metric.
        means = {p: fmean(sample) for p, sample in samples.items() if len(sample) == len(runs.of(p))}
        best_mean = (max if COLUMNS[metric].more_is_better else min)(means.values())
        best[COLUMNS[metric].title] = {
            label(p.system, p.variant) + _caveat(runs, p) for p, mean in means.items() if mean == best_mean
        }
    return judge(
        "No protocol is the best in every metric",
        SOURCE,
        "; ".join(f"{title}: {' and '.join(sorted(systems))}" for title, systems in best.items()),
        [not set.intersection(*best.values())],
        "For each metric, the protocol with the best mean when a random node fails is listed, even if the "
        "confidence intervals overlap. A protocol that reaches too few subscribers to win is left out.",
        whose="own",
    )


def _line(runs: Runs) -> Verdict:
    """Judge the claim that total bytes grow linearly with the publication rate.

    The prediction is the control overhead plus the bytes per publication, both taken from the base sweep.
    """
    # This holds each protocol's largest relative error over the publication rates.
    errors: dict[str, float] = {}
    for point in (p for p in runs.rows if p.file == RATES):
        base_point, name = Point(FIRST, point.system, point.variant), label(point.system, point.variant)
        overhead, publication_bytes = (
            fmean(runs.values(base_point, metric)) for metric in ("upkeep", "publication")
        )
        predicted = (
            overhead + fmean(runs.publications_per_s(point)) * publication_bytes / runs.of(point)[0]["nodes"]
        )
        errors[name] = max(errors.get(name, 0.0), abs(fmean(runs.values(point, "total")) / predicted - 1))
    left_out = {name: errors.pop(name) for name in (label(system, DEFAULT) for system in REACTIVE)}
    return judge(
        f"Except for {' and '.join(left_out)}, a protocol's total bytes equal its control overhead plus a fixed "
        "amount per publication",
        SOURCE,
        f"the prediction is within {100 * max(errors.values()):.1f} % for {len(errors)} protocols"
        + "".join(f"; {name} is off by {100 * error:.0f} %" for name, error in left_out.items()),
        [max(errors.values()) <= LINE_WITHIN],
        f"The claim agrees if runs at two higher publication rates are within {100 * LINE_WITHIN:.0f} % of the "
        "prediction from the base setting. It fails for the two exceptions, because publications cause their "
        "control messages.",
        whose="own",
        cause=OPEN,
    )
