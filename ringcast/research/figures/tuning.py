"""Plots control overhead against recovery time for every protocol, as published and with its best parameters.

`ringcast.research.tuning` has the procedure. All candidates run on the tuning seeds. A few of a system's Pareto front then
use the reported seeds, which had no part in the choice, and so do its quickest candidates. Only these runs are drawn and
judged. A curve is their Pareto front in messages.
"""

from collections.abc import Callable, Mapping, Sequence
from statistics import fmean
from typing import NamedTuple

from engine.registry import PROTOCOLS
from engine.run.batch import Row, play_one
from ringcast.research import tuning
from ringcast.research.figures.evidence import Outcome, all_of, any_of, at_most, judge, less, negated
from ringcast.research.figures.parallel import map_calls
from ringcast.research.figures.result import OPEN, Cell, FigureResult, Verdict, cell, standings_by_delivery
from ringcast.research.figures.tuning_plot import REPORTED, TUNING, Curve, Point, curves, draw
from ringcast.research.tuning import PUBLISHED, SCENARIO, WARMUP_S, WATCH_S, Score


class Plan(NamedTuple):
    """The amount of work."""

    systems: Sequence[str]
    tuning_seeds: range
    reported_seeds: range
    quicker: bool = True


PLANS = {
    "quick": Plan(("psvr2", "shen"), tuning.TUNING_SEEDS[:2], tuning.REPORTED_SEEDS[:2], quicker=False),
    "full": Plan(tuning.SYSTEMS, tuning.TUNING_SEEDS, tuning.REPORTED_SEEDS),
}
METRICS: dict[str, Callable[[Row], float]] = {
    "upkeep": lambda row: row["upkeep.structure"] + row["upkeep.subscriptions"],
    "healing_s": lambda row: WATCH_S if row.get("healed_s") is None else row["healed_s"],
    "healed": lambda row: 100.0 * (row.get("healed_s") is not None),
    "delivered": lambda row: 100 * row["delivered"] / row["expected"],
    "upkeep_bytes": lambda row: (
        row["bytes_for.upkeep"] / SCENARIO["topology"]["n"] / (row["end_s"] - WARMUP_S)
    ),
}
"""The fields of a Score, and bytes. Control overhead is per node and second."""
HEALING = ("healing_s", "healed")  # left out for a system that has no judge
POINTS = 4  # of a front that run on the reported seeds
UNITS = {"upkeep": "messages", "upkeep_bytes": "bytes"}


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Tune each protocol's timers, and return the figure of control overhead against recovery time.

    Candidates are scored on the tuning seeds. The default, the chosen candidate and a few others are then simulated on
    separate seeds, so that the reported results are not biased by the selection.
    """
    plan, cells = PLANS[scale], list[Cell]()
    for done, system in enumerate(plan.systems):
        on_progress(done / len(plan.systems))
        # Recovery can be measured only if the protocol has a judge, which checks its variables.
        metrics = [
            metric for metric in METRICS if PROTOCOLS[system].is_wholly_judged or metric not in HEALING
        ]
        scores = {}
        for label in tuning.candidates(system):
            samples = _samples(system, label, plan.tuning_seeds, [x for x in metrics if x in Score._fields])
            scores[label] = _score(samples)
            cells += [cell(system, {"seeds": TUNING, "candidate": label}, *x) for x in samples.items()]
        tuned = tuning.choose(scores)
        # The curve is drawn from a few candidates of the Pareto front, and from the candidates with the shortest timers.
        curve_labels = [*_few(tuning.front(scores), tuned), *(tuning.quicker(system) if plan.quicker else ())]
        reported = {
            label: _samples(system, label, plan.reported_seeds, metrics)
            for label in dict.fromkeys([PUBLISHED, tuned, *curve_labels])
        }
        front = tuning.pareto({label: _score(samples) for label, samples in reported.items()}, curve_labels)
        for label, samples in reported.items():
            axes = {
                "seeds": REPORTED,
                "candidate": label,
                "front": int(label in front),
                "tuned": int(label == tuned),
            }
            cells += [cell(system, axes, *sample) for sample in samples.items()]
    return FigureResult(cells, verdicts(curves(cells)), draw, (12.0, 8.6))


def _score(samples: Mapping[str, list[float]]) -> Score:
    """Return a tuning candidate's score from the means of its samples."""
    return tuning.score({metric: fmean(sample) for metric, sample in samples.items()})


def _few(front: list[str], tuned: str) -> list[str]:
    """Select up to `POINTS` evenly spaced candidates of a Pareto front, plus the candidate `tuned` if it is on it."""
    places = {round(k * (len(front) - 1) / (POINTS - 1)) for k in range(POINTS)}
    return [label for k, label in enumerate(front) if k in places or label == tuned]


def _samples(system: str, label: str, seeds: range, metrics: Sequence[str]) -> dict[str, list[float]]:
    """Simulate the protocol `system` with the tuning candidate `label`, and return each metric's value for each seed."""
    protocol = {"name": system, "params": tuning.params_of(system, label)}
    runs = [
        {"base": SCENARIO, "parameters": {"protocol": protocol, "seed": seed}, "engine": "compiled"}
        for seed in seeds
    ]
    rows = map_calls(play_one, runs)
    if errors := [row["error"] for row in rows if row["error"]]:
        raise RuntimeError(f"{system}, {label}: {errors[0]}")
    return {metric: [METRICS[metric](row) for row in rows] for metric in metrics}


def verdicts(by_system: Mapping[str, Curve]) -> list[Verdict]:
    """Judge the claims that no rival recovers as fast as PSVR 2 with less control overhead, in messages and in bytes.

    The rivals are first Shen's protocol, and then all protocols with the same spanning tree.
    """
    psvr2_front = by_system["psvr2"].front
    others = [system for system in by_system if system != "psvr2"]
    with_tree = [system for system in others if tuning.quiet_tree(system)]

    def winners(rivals: Sequence[str], metric: str) -> str:
        """Describe which rivals beat PSVR 2, and at how many points of its curve."""
        beaten = {x: [_is_beaten(p, by_system[x], metric) for p in psvr2_front].count(True) for x in rivals}
        return ", ".join(f"{PROTOCOLS[system].title} at {count}" for system, count in beaten.items() if count)

    results = []
    for rivals, rivals_text in (
        (["shen"], "Shen's protocol"),
        (with_tree, "every protocol with the same spanning tree"),
    ):
        for metric, unit in UNITS.items():
            winners_text = winners(rivals, metric)
            # The second claim also reports the protocols without that tree that beat PSVR 2.
            other_winners = (
                winners([x for x in others if x not in with_tree], metric) if rivals is with_tree else ""
            )
            results.append(
                judge(
                    f"For the same healing time, PSVR 2 has less control overhead than {rivals_text}, measured in {unit}",
                    "docs/psvr2.md",
                    f"protocols that recover as fast with less overhead, at the {len(psvr2_front)} points of PSVR 2's "
                    f"curve: {winners_text or 'none'}",
                    [
                        negated(
                            any_of(_is_beaten(p, by_system[x], metric) for x in rivals for p in psvr2_front)
                        )
                    ],
                    "The means are over seeds that were not used for tuning. A setting of another protocol counts "
                    "only if all its runs recovered."
                    + (
                        f" The claim fails for protocols without that tree: {other_winners}."
                        if other_winners
                        else ""
                    ),
                    whose="own",
                    cause=OPEN,
                )
            )
    return results


def _is_beaten(point: Point, rival: Curve, metric: str) -> Outcome:
    """Return whether some setting of the rival always recovers, is at least as fast, and has less overhead.

    A setting that delivers clearly less than `point` or another setting cannot win.
    """
    standings = standings_by_delivery({k: x["delivered"].mean for k, x in enumerate([*rival.points, point])})
    return any_of(
        all_of([at_most(other["healing_s"], point["healing_s"]), less(other[metric], point[metric])])
        for k, other in enumerate(rival.points)
        if "healed" in other and other["healed"].mean == 100 and not standings[k]["is_starred"]
    )
