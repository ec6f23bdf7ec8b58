"""SPINE Fig. 16: the share of 66 subscribers that get each publication while a quarter of the peers changes.

A node publishes every half second for 40 s. After 10 s eight subscribers crash and eight peers join at the same moment. The
paper does not say how often peers send hellos, nor when they repair paths: here that follows from the hello period.

The paper's claims are judged on its protocol: zones as peers joined, and no leases. Its peers merge an empty zone, which
may be impossible when neighbours crash together. The paper leaves that open; here all peers then join anew. Ringcast's
default, zones that follow from places and leases of two hello periods, stands beside it.
"""

from dataclasses import replace
from functools import cache
from itertools import product
from statistics import fmean
from typing import Any, NamedTuple

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.mesh_runs import GAP_S
from backend.research.figures.result import Verdict, agreement
from backend.research.figures.scattered import SCATTERED, SIDE_M, several
from engine.core.rng import Stream
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

STEP_S = 2  # publications of so many seconds make one point
PLANS = {"quick": Plan(range(0, 40, STEP_S), 4), "full": Plan(range(0, 40, STEP_S), 20)}
HELLOS_S = (0.5, 1.0, 2.0)
SUBSCRIBERS, CHANGES = 66, 8
SETTLED_S, BURST_S = 60.0, 10.0
PAPER, WITH_LEASES, OURS = "the paper's", "the paper's with leases", "ours"
VARIANTS: dict[str, dict[str, Any]] = {
    PAPER: {"zones": "joined", "renewal": "never"},
    WITH_LEASES: {"zones": "joined", "renewal": "leases"},
    OURS: {"zones": "places", "renewal": "leases"},
}


def document(hello_s: float, seed: int, variant: str = OURS) -> dict[str, Any]:
    """Node 0 publishes, all others subscribe once the zones stand."""
    draw = Stream(seed, "burst")
    params = {"hello_s": hello_s, "look_s": hello_s, "clean_s": hello_s, "silent_s": 2.5 * hello_s}
    params |= {"search_s": 2 * hello_s, "lease_s": 2 * hello_s, "forget_s": 5 * hello_s}
    burst = SETTLED_S + BURST_S
    publish = [{"t": SETTLED_S + k / 2, "do": "publish", "node": "0", "channel": "c"} for k in range(80)]
    subscribe = [
        {"t": SETTLED_S - GAP_S, "do": "subscribe", "node": str(v + 1), "channel": "c"}
        for v in range(SUBSCRIBERS)
    ]
    crash = [{"t": burst, "do": "fail-node", "node": str(v + 1)} for v in several(draw, CHANGES, SUBSCRIBERS)]
    join = [
        {
            "t": burst,
            "do": "add-node",
            "id": f"new{k}",
            "x": draw.uniform() * SIDE_M,
            "y": draw.uniform() * SIDE_M,
        }
        for k in range(CHANGES)
    ]
    return {
        "version": 1,
        "seed": seed,
        "topology": {**SCATTERED, "n": SUBSCRIBERS + 1},
        "protocol": {"name": "spine", "params": params | VARIANTS[variant]},
        "events": [*subscribe, *publish, *crash, *join],
        "duration_s": SETTLED_S + 45.0,
    }


class Outcome(NamedTuple):
    """Per publication: the share of working subscribers that got it. And how many came before peers joined anew."""

    shares: list[float]
    before_rejoining: int


@cache
def outcome(hello_s: float, seed: int, variant: str) -> Outcome:
    """Play one run."""
    scenario = load_scenario(document(hello_s, seed, variant))
    run = Run(scenario, trace="none", engine="compiled", drawn=False, judged=False)
    run.advance(SETTLED_S)
    dissolved = run.counts["DISSOLVE"]
    while run.now < scenario.duration_s and run.counts["DISSOLVE"] == dissolved:
        run.advance(run.now + 0.5)
    early = sum(p.t < run.now - 1.0 for p in run.publications)
    run.advance(scenario.duration_s)
    return Outcome([len(p.expected & p.delivered.keys()) / len(p.expected) for p in run.publications], early)


def delivered(hello_s: float, seed: int, variant: str = OURS) -> list[float]:
    """Per publication: the share of working subscribers that got it."""
    return outcome(hello_s, seed, variant).shares


def series(variant: str, hello_s: float = 1.0) -> str:
    """The name of a series."""
    return f"{variant}, hellos every {hello_s:g} s"


def play(t: int, plan: Plan) -> Samples:
    """The publications of a few seconds. `lost_early` counts only losses before peers joined anew."""
    first, end, seeds = 2 * t, 2 * (t + STEP_S), range(plan.runs)
    found = {
        (series(variant, hello_s), "ratio"): [fmean(delivered(hello_s, k, variant)[first:end]) for k in seeds]
        for variant, hello_s in [*product((PAPER, OURS), HELLOS_S), (WITH_LEASES, 1.0)]
    }
    found[series(PAPER), "lost_early"] = [
        fmean(1 - shares[k] if k < early else 0.0 for k in range(first, end))
        for shares, early in (outcome(1.0, seed, PAPER) for seed in seeds)
    ]
    return found


def verdicts(points: Points) -> list[Verdict]:
    """How much is lost in all and at worst, and for how long: in the paper's protocol, and in ours."""
    leased = 100 * (1 - fmean(c.mean for c in points.line(series(WITH_LEASES), "ratio")))
    early = 100 * fmean(c.mean for c in points.line(series(PAPER), "lost_early"))
    small, quick = _judge(points, PAPER)
    cause = (
        " If no neighbours can merge an empty zone, all peers join again; the paper does not specify this case. "
        f"{early:.1f} % of the deliveries are lost before that happens. Ringcast lacks the paper's rule that tells "
        f"a new peer the subscriptions of its zone. With leases, which have the same effect, {leased:.1f} % are "
        "lost."
    )
    ours = [
        replace(
            v,
            claim=f"with position-based zones and leases: {v.claim}",
            source="Ringcast's SPINE",
            whose="own",
        )
        for v in _judge(points, OURS)
    ]
    return [replace(small, why=small.why + cause), quick, *ours]


def _judge(points: Points, variant: str) -> list[Verdict]:
    lines = {h: [c.mean for c in points.line(series(variant, h), "ratio")] for h in HELLOS_S}
    lost = {h: 100 * (1 - fmean(line)) for h, line in lines.items()}
    late = {h: [t for t, x in zip(points.x, line, strict=True) if x < 0.99] for h, line in lines.items()}
    took = {h: max(times, default=BURST_S - STEP_S) + STEP_S - BURST_S for h, times in late.items()}
    after = [
        f"{took[h]:g} s" if line[-1] >= 0.99 else f"more than {took[h]:g} s" for h, line in lines.items()
    ]
    periods = f"with hellos every {', '.join(f'{h:g}' for h in HELLOS_S)} s"
    return [
        Verdict(
            "only a small message loss, even with a large number of reconfigurations",
            "SPINE §4.1.2, Fig. 16",
            f"deliveries lost within 40 s, {periods}: {', '.join(f'{x:.1f} %' for x in lost.values())}",
            agreement(lost[1.0] < 5),
            "The claim agrees if the loss is below 5 % with one hello per second. In the worst two seconds, the "
            f"delivery ratios are {', '.join(f'{100 * min(line):.0f} %' for line in lines.values())}.",
        ),
        Verdict(
            "the paths converge quickly to a stable configuration",
            "SPINE §4.1.2, Fig. 16",
            f"the delivery ratio returns to 99 % after {', '.join(after)}, {periods}",
            agreement(took[1.0] <= 10),
            "The claim agrees if this takes at most 10 s with one hello per second.",
        ),
    ]


measure = Curves(
    axis="t_s",
    label="seconds since the first publication",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="ratio",
    unit="share of subscribers that receive a publication",
    drawn=(*(series(PAPER, hello_s) for hello_s in HELLOS_S), series(OURS)),
).measure
