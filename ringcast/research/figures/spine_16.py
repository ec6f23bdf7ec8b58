"""Reproduces SPINE Fig. 16: the share of 66 subscribers that get each publication while a quarter of the peers changes.

A node publishes every half second for 40 s. After 10 s eight subscribers leave and eight peers join at the same moment. The
paper's text does not say how often peers send hellos, so three periods are tried.

The paper's claims are judged on its protocol: zones as peers joined, CAN's takeover, and no leases. Two claims of Ringcast
let the eight subscribers crash instead: in the same protocol, and with zones that follow from positions and with leases.
"""

from dataclasses import replace
from functools import cache
from statistics import fmean
from typing import Any

from engine.core.rng import Stream
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, at_most, average, judge, less
from ringcast.research.figures.mesh_runs import GAP_S
from ringcast.research.figures.result import Verdict
from ringcast.research.figures.scattered import SCATTERED, SIDE_M, several

STEP_S = 2  # publications of so many seconds make one point
PLANS = {"quick": Plan(range(0, 40, STEP_S), 4), "full": Plan(range(0, 40, STEP_S), 20)}
HELLOS_S = (0.5, 1.0, 2.0)
SUBSCRIBERS, CHANGES = 66, 8
SETTLED_S, BURST_S = 60.0, 10.0
PAPER, CRASHES, OURS = "the paper's, peers leave", "the paper's, peers crash", "ours, peers crash"
AS_PUBLISHED = {"zones": "joined", "takeover": "can", "renewal": "never"}
VARIANTS: dict[str, dict[str, Any]] = {
    PAPER: AS_PUBLISHED,
    CRASHES: AS_PUBLISHED,
    OURS: {"zones": "places", "renewal": "leases"},
}
SCOPE = "The claim covers only this hello period. With a longer period, crashes are noticed later."
PERIODS_S = {PAPER: HELLOS_S, CRASHES: (1.0,), OURS: (1.0,)}


def document(hello_s: float, seed: int, variant: str = OURS) -> dict[str, Any]:
    """Return the churn scenario for a variant of SPINE with this hello period.

    Node 0 publishes twice a second, and all other nodes subscribe once the zones have formed. At one moment, `CHANGES`
    subscribers leave or crash, and as many nodes join at random positions.
    """
    draw = Stream(seed, "burst")
    # These timers of SPINE scale with the hello period.
    params = {"hello_s": hello_s, "look_s": hello_s, "clean_s": hello_s, "silent_s": 2.5 * hello_s}
    params |= {"search_s": 2 * hello_s, "lease_s": 2 * hello_s, "forget_s": 5 * hello_s}
    churn_s = SETTLED_S + BURST_S
    publish = [{"t": SETTLED_S + k / 2, "do": "publish", "node": "0", "channel": "c"} for k in range(80)]
    subscribe = [
        {"t": SETTLED_S - GAP_S, "do": "subscribe", "node": str(v + 1), "channel": "c"}
        for v in range(SUBSCRIBERS)
    ]
    departure_command = "leave" if variant == PAPER else "fail-node"
    depart = [
        {"t": churn_s, "do": departure_command, "node": str(v + 1)}
        for v in several(draw, CHANGES, SUBSCRIBERS)
    ]
    join = [
        {
            "t": churn_s,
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
        "radio": {"kind": "ideal"},
        "protocol": {"name": "spine", "params": params | VARIANTS[variant]},
        "protocol_defaults": "declared",
        "events": [*subscribe, *publish, *depart, *join],
        "duration_s": SETTLED_S + 45.0,
    }


@cache
def delivered(hello_s: float, seed: int, variant: str = OURS) -> list[float]:
    """Simulate one run with churn, and return for each publication the share of live subscribers that received it."""
    scenario = load_scenario(document(hello_s, seed, variant))
    run = Run(scenario, trace="none", engine="compiled", drawn=False, judged=False)
    run.advance(run.scenario.duration_s)
    return [len(p.expected & p.delivered.keys()) / len(p.expected) for p in run.publications]


def series(variant: str, hello_s: float = 1.0) -> str:
    """Return the legend label for a variant of SPINE with this hello period."""
    return f"{variant}, hellos every {hello_s:g} s"


def play(t: int, plan: Plan) -> Samples:
    """Return the delivery ratios of the publications in the `STEP_S` seconds from time `t`."""
    # There are two publications per second, so these are the indices of the interval's publications.
    first, end, seeds = 2 * t, 2 * (t + STEP_S), range(plan.runs)
    return {
        (series(variant, hello_s), "ratio"): [fmean(delivered(hello_s, k, variant)[first:end]) for k in seeds]
        for variant, periods in PERIODS_S.items()
        for hello_s in periods
    }


def verdicts(points: Points) -> list[Verdict]:
    """Judge the claims of little loss and quick recovery under churn, both when peers leave and when they crash."""
    no_crash_note = (
        " The paper's burst consists of “concurrent join and leave operations”, so no peer crashes."
    )
    cause = "The paper's text does not say how often peers send hellos."
    results = [replace(verdict, why=verdict.why + no_crash_note) for verdict in _judge(points, PAPER, cause)]
    cause = (
        "Rows and columns end at a crashed peer until its silence has been noticed and its zones taken over."
    )
    # The paper makes no claim about crashes, so the same tests are reported as Ringcast's own claims.
    for variant, setting in ((CRASHES, "CAN's takeover"), (OURS, "position-based zones and leases")):
        for verdict in _judge(points, variant, cause):
            claim = f"when the peers crash, with {setting}: {verdict.claim}"
            why = f"{verdict.why} {SCOPE}"
            results.append(replace(verdict, claim=claim, source="Ringcast's SPINE", why=why, whose="own"))
    return results


def _judge(points: Points, variant: str, cause: str) -> list[Verdict]:
    """Judge the claims about message loss and recovery time for one variant of SPINE. `cause` explains a failure."""
    # Each hello period has a line of delivery ratios over time.
    rows = [points.line(series(variant, h), "ratio") for h in PERIODS_S[variant]]
    lines = [[c.mean for c in row] for row in rows]
    averages = [average(row) for row in rows]
    losses = ", ".join(f"{100 * (1 - x.mean):.2f} ± {100 * (x.high - x.mean):.2f} %" for x in averages)
    # The times with a delivery ratio below 99 %. Recovery lasts from the churn until the last of them ends.
    degraded_times = [[t for t, x in zip(points.x, line, strict=True) if x < 0.99] for line in lines]
    recovery_s = [max(times, default=BURST_S - STEP_S) + STEP_S - BURST_S for times in degraded_times]
    # A line that ends below 99 % has not recovered, so its time is only a lower bound.
    recovery_texts = [
        f"{'more than ' * (line[-1] < 0.99)}{s:g} s" for s, line in zip(recovery_s, lines, strict=True)
    ]
    periods = f"with hellos every {', '.join(f'{h:g}' for h in PERIODS_S[variant])} s"
    return [
        judge(
            "only a small message loss, even with a large number of reconfigurations",
            "SPINE §4.1.2, Fig. 16",
            f"deliveries lost within 40 s, {periods}: {losses}",
            (less(0.95, x) for x in averages),
            "The claim agrees if the loss is below 5 %. The delivery ratio in the worst two seconds is "
            f"{', '.join(f'{100 * min(line):.0f} %' for line in lines)}.",
            cause=cause,
        ),
        judge(
            "the paths converge quickly to a stable configuration",
            "SPINE §4.1.2, Fig. 16",
            f"the delivery ratio returns to 99 % after {', '.join(recovery_texts)}, {periods}",
            (all_of(at_most(0.99, c) for c in row if c.axes["t_s"] >= BURST_S + 10) for row in rows),
            "The claim agrees if the ratio is at least 99 % from 10 s after the burst until the end.",
            cause=cause,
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
).measure
