"""Words the verdict of a cell, and what qualifies it."""

from collections.abc import Iterator, Sequence

from engine.documents.wording import enumerated, plural
from engine.run.measure.reach import Standing
from engine.sweeps.decision.layout import Layout
from engine.sweeps.decision.verdict import MARGIN, Candidate, Ruling
from engine.sweeps.goal import GOAL_SEEDS, GoalBound, SweepGoal
from engine.sweeps.lasting_faults import is_cut_off
from engine.sweeps.metrics import declaration, needs_end_of_faults, null_is_unhealed
from engine.sweeps.names import Names
from engine.sweeps.reach import percent, shortfall

MOST_NAMED = 3


def margin_of(ruling: Ruling) -> float | None:
    """Return the winner's mean relative to the runner-up's, such as -0.2 for a fifth less."""
    if ruling.runner_up is None or not (other := ruling.runner_up.mean.value):
        return None
    return ((ruling.contenders[0].mean.value or 0) - other) / abs(other)


def reason(ruling: Ruling, goal: SweepGoal, seeds: int) -> str:
    """Say why a cell has its verdict. The sentence may begin with a name, so `sentence` has not been applied to it."""
    ranked, names = ruling.ranked, [x.name for x in ruling.contenders]
    bounds = "the bound" if len(goal.bounds) == 1 else "the bounds"
    if (runs := sum(x.sample.runs for x in ranked)) < seeds * len(ranked):
        return f"only {runs:,} of {plural(seeds * len(ranked), 'run')} have finished"
    if ruling.verdict == "nobody":
        if all(x.misses_bound for x in ranked):
            return f"nobody meets {bounds}" + f", but {ranked[0].name} comes closest" * (
                ranked[0].obstacle is None and len(ranked) > 1
            )
        return "nobody can win"
    if ruling.verdict == "tie":
        return f"{few(names)} tie, {tolerance(goal, ranked[0].mean.value or 0)}"
    if ruling.verdict == "open" and seeds == 1:
        return "one seed is too few to tell"
    if ruling.verdict == "open" and len(names) > 1:
        return _why_open(ruling.contenders, goal, bounds)
    if ruling.runner_up is not None:
        return f"{names[0]} wins, {_lead(ruling, goal)} {ruling.runner_up.name}"
    is_by_bounds = goal.bounds and all(x.misses_bound for x in ranked if x.name != names[0])
    if ruling.verdict == "open":
        doubt = (
            f"may meet {bounds}"
            if is_by_bounds
            else f"can win, but it {_risk(ruling.contenders[0], goal)} {bounds}"
        )
        return f"only {names[0]} {doubt}"
    return f"only {names[0]} meets {bounds}" if is_by_bounds else f"only {names[0]} can win"


def tolerance(goal: SweepGoal, mean: float) -> str:
    """Say how close choices with about this mean must be to tie."""
    within = f"within {100 * MARGIN:g} %"
    return f"with losses {within}" if declaration(goal.metric).by_losses and mean >= 0.5 else within


def provisional(seeds: int) -> str | None:
    """Warn of a verdict that rests on too few seeds."""
    if seeds >= GOAL_SEEDS:
        return None
    return f"The verdict is provisional: {plural(seeds, 'seed')} can miss rare bad runs, so use {GOAL_SEEDS}."


def _lead(ruling: Ruling, goal: SweepGoal) -> str:
    """Word the winner's lead. A percentage of a percentage would be misread, and "100 % below" would be false."""
    share = abs(margin_of(ruling) or 0)
    if declaration(goal.metric).unit == "%" or not 0 < share < (0.995 if goal.minimise else 10):
        return "clearly ahead of"
    return f"{100 * share:.0f} % {'below' if goal.minimise else 'above'}"


def _why_open(contenders: Sequence[Candidate], goal: SweepGoal, bounds: str) -> str:
    best, *others = contenders
    if best.may_be_barred and best.standing:
        return f"{best.name} is ahead, but {shortfall(best.standing)}"
    if best.state == "unclear":
        return f"{best.name} is ahead, but {_risk(best, goal)} {bounds}"
    if all(x.cost == best.cost for x in others):
        return f"{few([x.name for x in (best, *others)])} are level, but not yet clearly"
    return f"{best.name} is ahead, but {few([x.name for x in others])} may be as good"


def _risk(candidate: Candidate, goal: SweepGoal) -> str:
    """Word the doubt about a candidate's bounds, by the side of each bound on which its estimate lies."""
    for bound, found in zip(goal.bounds, candidate.bounds, strict=True):
        if found.state == "unclear" and found.value is not None:
            is_kept = bound.admits(found.value) if bound.share is None else found.value >= bound.share
            if not is_kept:
                return "probably misses"
    return "may miss"


def obstacle(candidate: Candidate, layout: Layout, goal: SweepGoal) -> str | None:
    """Say why a candidate cannot win, apart from the bounds."""
    sample, names = candidate.sample, layout.names
    of_runs = f"of {plural(sample.runs, 'run')}"
    match candidate.obstacle:
        case None:
            return None
        case "failed":
            why = f"{sample.failed:,} {of_runs} failed"
        case "delivers-nothing":
            why = "it delivers nothing"
        case "settings":
            why = "the protocol warns about these settings"
        case "reach":
            assert candidate.standing is not None
            why = f"it {shortfall(candidate.standing)}"
        case "no-value":
            missing = sample.runs - len(sample.values[goal.metric])
            spec = names.specs.get(layout.protocol_at(candidate.point))
            why = f"{missing:,} {of_runs} have no value for “{names.metric(goal.metric)}”"
            if needs_end_of_faults(goal.metric) and is_cut_off(layout.sweep, candidate.point):
                why = "its faults last until the end, so it has no healing time"
            elif spec is not None and null_is_unhealed(goal.metric, spec):
                why = f"{missing:,} {of_runs} did not heal"
    return sentence(f"{layout.described[candidate.choice].label} cannot win, because {why}.", layout)


def notes(ruling: Ruling, layout: Layout, goal: SweepGoal) -> Iterator[str]:
    """Yield what may have helped the leader, and why choices that look better or were not measured cannot win."""
    leader = min(ruling.contenders, key=lambda x: x.state != "met", default=None)
    if ruling.verdict in ("winner", "tie"):
        for candidate in ruling.contenders[:MOST_NAMED]:
            if candidate.standing and (caveats := list(_caveats(candidate.standing))):
                yield sentence(f"{candidate.name} {', and '.join(caveats)}.", layout)
    barred = [
        x
        for x in ruling.ranked
        if x.obstacle and (leader is None or x.cost <= leader.cost or x.obstacle in ("failed", "no-value"))
    ]
    yield from filter(None, (obstacle(x, layout, goal) for x in barred[:MOST_NAMED]))


def _caveats(standing: Standing) -> Iterator[str]:
    for caveat in standing["caveats"]:
        match caveat:
            case "behind":
                yield shortfall(standing)
            case "low" if standing["reachability"] != "nodes":
                yield f"reaches only {percent(standing['reach'] or 0)} of the subscribers"
            case "fewer-deliveries":
                own, most = _apart(standing["deliveries"], standing["most_deliveries"])
                yield f"has {own} deliveries to make, against {most}"
            case "postponed":
                own, most = _apart(standing["in_time"], standing["most_in_time"])
                yield f"makes {own} deliveries in the measured time, against {most}"


def _apart(*counts: float | None) -> list[str]:
    """Format two mean counts, with as many decimals as it takes to tell them apart."""
    for decimals in range(4):
        if len(set(texts := [f"{x or 0:,.{decimals}f}" for x in counts])) > 1:
            break
    return texts


def aim(goal: SweepGoal, names: Names) -> str:
    """Word the metric to optimise, as in "Fewest bytes sent"."""
    metric, title = declaration(goal.metric), names.metric(goal.metric)
    words = ("Fewest", "Most") if metric.counted else ("Lowest", "Highest")
    if not metric.counted and metric.unit in ("s", "days"):
        words = ("Shortest", "Longest")
    return f"{words[not goal.minimise]} {title.removeprefix('shortest ')}"


def bound_text(bound: GoalBound, names: Names) -> str:
    """Word a bound, as in "delivery ratio at least 95 %"."""
    unit = declaration(bound.metric).unit
    limit = f"{100 * bound.limit if unit == '%' else bound.limit:,.10g} {unit}".rstrip()
    share = "" if bound.share is None else f" in {100 * bound.share:.10g} % of the runs"
    return f"{names.metric(bound.metric)} at {'least' if bound.at_most is None else 'most'} {limit}{share}"


def few(names: Sequence[str]) -> str:
    """Join the first names, and count the others."""
    rest = len(names) - MOST_NAMED + 1
    return enumerated(names if rest <= 1 else [*names[: MOST_NAMED - 1], f"{rest:,} others"])


def sentence(text: str, layout: Layout) -> str:
    """Return the text with a capital first letter, unless it begins with the name of a protocol."""
    is_name = text.startswith(tuple(layout.names.titles.values()))
    return text if is_name else text[:1].upper() + text[1:]
