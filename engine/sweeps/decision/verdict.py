"""Decides one cell of a sweep. This is the only rule for which choice is best.

The *leader* is the best choice that has met all bounds. Its *rivals* are the choices of another name that have missed no
bound. The leader wins if every rival is more than MARGIN worse, and the interval of their paired difference excludes 0.
It ties with the remaining rivals if they have met the bounds, and their intervals lie within the MARGIN on both sides.
Nobody wins if every choice has missed a bound. Anything else is open, because more seeds could change it.

An *obstacle* counts as a missed bound, so that nothing wins by failing or by doing less. One obstacle is the rule on
reach. It compares the choices whose measured values miss no bound, including those with another obstacle. A bound on
deliveries replaces that rule, but only for the subscribers that its metric counts.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from math import inf
from typing import Literal, NamedTuple

from engine.run.measure.reach import Reach, Standing, recovery_standings, standing_for, standings
from engine.sweeps.decision.answer import BoundState, DecisionBound, DecisionEstimate, Verdict
from engine.sweeps.decision.estimates import judged, lacks_runs, mean_of
from engine.sweeps.decision.evidence import Evidence, Sample
from engine.sweeps.goal import GoalBound, SweepGoal
from engine.sweeps.metrics import declaration

MARGIN = 0.05
"""Differences up to this share of the leader's mean, or of its losses (`Metric.by_losses`), do not matter."""

Obstacle = Literal["failed", "delivers-nothing", "no-value", "settings", "reach"]


@dataclass(eq=False)
class Candidate:
    """One choice in one cell. Choices of the same `name` are variants of one protocol, and are not rivals."""

    choice: int
    name: str
    point: int
    sample: Sample
    mean: DecisionEstimate
    bounds: list[DecisionBound]
    reach: Reach
    obstacle: Obstacle | None
    cost: float
    """The mean with the sign that makes less better; infinite if there is no mean."""
    standing: Standing | None = None
    """None if its measured values miss a bound."""
    may_be_barred: bool = False
    """Whether its reach is too low only beside choices that may yet miss a bound."""
    is_starred: bool = False
    """Whether it cannot win, for whatever reason, and reaches clearly less than another choice."""

    @property
    def misses_bound(self) -> bool:
        return any(bound.state == "missed" for bound in self.bounds)

    @property
    def state(self) -> BoundState:
        if self.obstacle or self.misses_bound:
            return "missed"
        is_unclear = any(bound.state == "unclear" for bound in self.bounds)
        return "unclear" if is_unclear or self.mean.value is None or self.may_be_barred else "met"


class Ruling(NamedTuple):
    """The verdict of a cell. `ranked` has all candidates: the contenders, the other rivals, and then the rest."""

    verdict: Verdict
    contenders: list[Candidate]
    ranked: list[Candidate]
    runner_up: Candidate | None = None


def candidates(evidence: Evidence, points: Sequence[int], names: Sequence[str]) -> list[Candidate]:
    """Return the candidates of a cell, given the point and the name of each choice."""
    goal, found = evidence.goal, []
    for k, (point, name) in enumerate(zip(points, names, strict=True)):
        sample, reach = evidence.samples[point], evidence.reaches.of(point)
        mean = mean_of(sample.values[goal.metric].values())
        obstacles: dict[Obstacle, bool] = {
            "failed": sample.failed > 0,
            "delivers-nothing": reach.share == 0,
            "no-value": lacks_runs(sample, goal.metric),
            "settings": sample.has_unsound_settings,
        }
        obstacle = next((kind for kind, applies in obstacles.items() if applies), None)
        bounds = [judged(bound, sample) for bound in goal.bounds]
        cost = inf if mean.value is None else _sign(goal) * mean.value
        found.append(Candidate(k, name, point, sample, mean, bounds, reach, obstacle, cost))
    # A failed run says nothing about a bound, so it does not remove a rival from the rule on reach.
    measured = {x: _measured_states(x, goal) for x in found}
    sure = _standings([x for x in found if measured[x] <= {"met"}], goal.metric, goal.bounds)
    pool = [x for x in found if "missed" not in measured[x]]
    for x, standing in _standings(pool, goal.metric, goal.bounds).items():
        x.standing = standing
        if standing["is_starred"] and not x.obstacle:
            x.may_be_barred = x in sure and not sure[x]["is_starred"]
            x.obstacle = None if x.may_be_barred else "reach"
    for x, standing in _standings(found, goal.metric).items():
        x.is_starred = standing["is_starred"] and x.state == "missed"
    return found


def _measured_states(x: Candidate, goal: SweepGoal) -> set[BoundState]:
    """Return the states of the bounds according to the runs that have not failed."""
    sample = replace(x.sample, runs=x.sample.runs - x.sample.failed, failed=0)
    bounds = [judged(bound, sample) for bound in goal.bounds] if x.sample.failed else x.bounds
    return {bound.state for bound in bounds}


def _standings(
    rivals: Sequence[Candidate], metric: str, bounds: Sequence[GoalBound] = ()
) -> dict[Candidate, Standing]:
    """Apply the rule on reach. A bound on deliveries leaves its caveats, and its stars for what the bound cannot see."""
    bars, reaches = declaration(metric).barred_by, [x.reach for x in rivals]
    usual, of_recovery = standings(reaches), recovery_standings(reaches)
    found = [standing_for(bars, x, of_recovery[k] if of_recovery else None) for k, x in enumerate(usual)]
    if bounded := {declaration(x.metric).measures_deliveries for x in bounds if x.at_most is None} - {None}:
        by_reachable = standings([Reach(x.reachable) for x in reaches])
        for k, of_nodes in enumerate(standings([Reach(connected=x.connected) for x in reaches])):
            found[k]["is_starred"] &= "all" not in bounded and by_reachable[k]["is_starred"]
            if (standing := standing_for(bars, of_nodes))["is_starred"]:
                found[k] = standing
    return dict(zip(rivals, found, strict=True))


def rule(found: Sequence[Candidate], goal: SweepGoal, *, is_complete: bool) -> Ruling:
    """Return the verdict on the candidates of a cell. It is open unless the cell has all its runs."""
    standing = sorted((x for x in found if x.state != "missed"), key=lambda x: x.cost)
    out = sorted((x for x in found if x.state == "missed"), key=lambda x: (_shortfall(x, goal), x.cost))
    leader = next((x for x in standing if x.state == "met"), None)
    if leader is None or not is_complete:
        verdict: Verdict = "open" if standing or not is_complete else "nobody"
        return Ruling(verdict, _first_of_each_name(standing), [*standing, *out])
    rivals = [x for x in standing if x.name != leader.name]
    relations = {rival: _relation(leader, rival, goal) for rival in rivals}
    close = [rival for rival in rivals if relations[rival] != "beaten"]
    # A rival that may miss a bound can have a better mean than the leader.
    contenders = sorted(_first_of_each_name([leader, *close]), key=lambda x: x.cost)
    ranked = list(dict.fromkeys([*contenders, *standing, *out]))
    if not close:
        return Ruling("winner", contenders, ranked, rivals[0] if rivals else None)
    is_tie = all(relations[rival] == "equal" and rival.state == "met" for rival in close)
    return Ruling("tie" if is_tie else "open", contenders, ranked)


def _relation(leader: Candidate, rival: Candidate, goal: SweepGoal) -> Literal["beaten", "equal", "unclear"]:
    """Compare the rival with the leader, seed by seed."""
    own, other = leader.sample.values[goal.metric], rival.sample.values[goal.metric]
    sign, size = _sign(goal), abs(leader.cost)
    margin = MARGIN * (min(size, abs(1 - size)) if declaration(goal.metric).by_losses else size)
    worse_by = mean_of([sign * (other[k] - own[k]) for k in own.keys() & other.keys()])
    if worse_by.low is None or worse_by.high is None:
        return "unclear"
    if rival.cost - leader.cost > margin and worse_by.low > 0:
        return "beaten"
    return "equal" if -margin <= worse_by.low and worse_by.high <= margin else "unclear"


def _shortfall(candidate: Candidate, goal: SweepGoal) -> float:
    """Return by which share of its limit the candidate misses its worst bound; infinite if that is unknown."""
    gaps = [0.0]
    for bound, found in zip(goal.bounds, candidate.bounds, strict=True):
        if found.state == "missed":
            limit = bound.share or bound.limit
            is_known = found.value is not None and (bound.share or not bound.admits(found.value))
            gaps.append(abs((found.value or 0) - limit) / (abs(limit) or 1) if is_known else inf)
    return max(gaps) if candidate.obstacle in (None, "reach") else inf


def _first_of_each_name(found: Iterable[Candidate]) -> list[Candidate]:
    by_name: dict[str, Candidate] = {}
    for candidate in found:
        by_name.setdefault(candidate.name, candidate)
    return list(by_name.values())


def _sign(goal: SweepGoal) -> int:
    return 1 if goal.minimise else -1
