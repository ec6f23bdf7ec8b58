"""SPINE Fig. 16: the share of 66 subscribers that get each publication while a quarter of the peers changes.

A node publishes every half second for 40 s. After 10 s eight subscribers crash and eight peers join at the same moment. The
paper does not say how often peers send hellos, nor when they repair paths: here that follows from the hello period, which
also is the period of the leases times two. Zones follow from places, because those that depend on who came first may have
to be formed anew when neighbours crash together.
"""

from functools import cache
from statistics import fmean
from typing import Any

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.result import Verdict, agreement
from backend.research.figures.scattered import SCATTERED, SIDE_M, several
from engine.core.rng import Stream
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

STEP_S = 2  # publications of so many seconds make one point
PLANS = {"quick": Plan(range(0, 40, STEP_S), 4), "full": Plan(range(0, 40, STEP_S), 20)}
HELLOS_S = (0.5, 1.0, 2.0)
SUBSCRIBERS, CHANGES = 66, 8
SETTLED_S, BURST_S = 30.0, 10.0


def document(hello_s: float, seed: int) -> dict[str, Any]:
    """Node 0 publishes, all others subscribe."""
    draw = Stream(seed, "burst")
    params = {"hello_s": hello_s, "look_s": hello_s, "clean_s": hello_s, "silent_s": 2.5 * hello_s}
    params |= {"search_s": 2 * hello_s, "lease_s": 2 * hello_s, "forget_s": 5 * hello_s}
    burst = SETTLED_S + BURST_S
    publish = [{"t": SETTLED_S + k / 2, "do": "publish", "node": "0", "channel": "c"} for k in range(80)]
    subscribe = [
        {"t": 1.0, "do": "subscribe", "node": str(v + 1), "channel": "c"} for v in range(SUBSCRIBERS)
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
        "protocol": {"name": "spine", "params": params},
        "events": [*subscribe, *publish, *crash, *join],
        "duration_s": SETTLED_S + 45.0,
    }


@cache
def delivered(hello_s: float, seed: int) -> list[float]:
    """Per publication: the share of working subscribers that got it."""
    scenario = load_scenario(document(hello_s, seed))
    run = Run(scenario, trace="none", engine="compiled", drawn=False, judged=False)
    run.advance(scenario.duration_s)
    return [len(p.expected & p.delivered.keys()) / len(p.expected) for p in run.publications]


def play(t: int, plan: Plan) -> Samples:
    """The publications of a few seconds."""
    return {
        (f"hellos every {hello_s:g} s", "ratio"): [
            fmean(delivered(hello_s, seed)[2 * t : 2 * (t + STEP_S)]) for seed in range(plan.runs)
        ]
        for hello_s in HELLOS_S
    }


def verdicts(points: Points) -> list[Verdict]:
    """How much is lost in all and at worst, and for how long."""
    lines = {h: [c.mean for c in points.line(f"hellos every {h:g} s", "ratio")] for h in HELLOS_S}
    lost = {h: 100 * (1 - fmean(line)) for h, line in lines.items()}
    late = {h: [t for t, x in zip(points.x, line, strict=True) if x < 0.99] for h, line in lines.items()}
    took = {h: max(times, default=BURST_S - STEP_S) + STEP_S - BURST_S for h, times in late.items()}
    periods = f"with hellos every {', '.join(f'{h:g}' for h in HELLOS_S)} s"
    return [
        Verdict(
            "only a small message loss, even with a large number of reconfigurations",
            "SPINE §4.1.2, Fig. 16",
            f"lost within 40 s, {periods}: {', '.join(f'{x:.1f} %' for x in lost.values())}",
            agreement(lost[1.0] < 5),
            "agrees if it is less than 5 % with hellos every second. In the worst two seconds "
            f"{', '.join(f'{100 * min(line):.0f} %' for line in lines.values())} arrive",
        ),
        Verdict(
            "the paths converge quickly to a stable configuration",
            "SPINE §4.1.2, Fig. 16",
            f"99 % arrive again after {', '.join(f'{x:g}' for x in took.values())} s, {periods}",
            agreement(took[1.0] <= 10),
            "agrees with at most 10 s with hellos every second",
        ),
    ]


measure = Curves(
    axis="t_s",
    label="seconds since the first publication",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="ratio",
    unit="share of subscribers that get a publication",
).measure
