"""Builds the answer to a goal from the rows of a sweep."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.sweeps.decision import wording
from engine.sweeps.decision.answer import Decision, DecisionAxis, DecisionCell, DecisionResult
from engine.sweeps.decision.coverage import coverage, idle_start
from engine.sweeps.decision.edges import Edges
from engine.sweeps.decision.evidence import Evidence
from engine.sweeps.decision.headline import headline
from engine.sweeps.decision.layout import Layout
from engine.sweeps.decision.verdict import Candidate, candidates, rule
from engine.sweeps.goal import SweepGoal
from engine.sweeps.goal_checks import check_comparable, check_goal
from engine.sweeps.grid import Sweep
from engine.sweeps.reach import REACH_COLUMNS, Reaches

Read = Callable[[list[str]], Iterable[Mapping[str, Sequence[Any]]]]
"""Takes the names of columns, and returns all finished rows in batches, with those of the columns that they have."""


def decide(sweep: Sweep, goal: SweepGoal, read: Read) -> Decision:
    """Return the verdict for each cell of the sweep. Raises: ScenarioError if the sweep cannot answer this goal."""
    goal = sweep.by_paths(goal)
    check_goal(sweep, goal)
    evidence, layout = Evidence(sweep, goal), Layout(sweep, goal)
    for columns in read(evidence.columns):
        evidence.add(columns)
    check_comparable(sweep, goal, evidence.automatic.varying_times)
    edges, runs = Edges(layout), sum(sample.runs for sample in evidence.samples.values())
    cells, reasons = zip(*(_cell(evidence, layout, edges, at) for at in layout.cells), strict=True)
    if runs < sweep.runs:
        answer = f"no answer yet, after {runs:,} of {plural(sweep.runs, 'run')}"
    else:
        answer = headline(cells, layout) if len(cells) > 1 else reasons[0]
    bounds = "; ".join(wording.bound_text(bound, layout.names) for bound in goal.bounds)
    provisional = wording.provisional(sweep.repetitions)
    warnings = idle_start(sweep, goal, evidence.engine)
    return Decision(
        goal=goal,
        headline=f"{wording.aim(goal, layout.names)}: {answer}",
        notes=[
            *([provisional] if provisional else []),
            *([f"A winner must have: {bounds}."] if bounds else []),
            *warnings,
            *coverage(sweep, evidence.engine),
        ],
        provisional=provisional,
        warnings=warnings,
        is_final=runs == sweep.runs,
        axes=[
            DecisionAxis(path=x.path, title=x.title, unit=x.unit, names=list(map(x.name, range(x.size))))
            for x in layout.cell_axes
        ],
        choices=layout.described,
        cells=list(cells),
    )


def starred_points(sweep: Sweep, metric: str, read: Read) -> set[int]:
    """Return the points that a chart of the metric marks. A goal for this metric decides along the axes of its choices."""
    reaches, goal = Reaches(sweep), sweep.goal
    for columns in read(["point", *REACH_COLUMNS]):
        reaches.add(columns)
    judged, choose = set[int](), tuple[str, ...]()
    if goal and goal.metric == metric:
        with suppress(ScenarioError):  # the rows show that the metric cannot compare the choices
            answer = decide(sweep, goal, read)
            judged = {x.point for cell in answer.cells for x in cell.results if x.is_starred}
            choose = answer.goal.choose
    usual = reaches.starred([metric])
    return judged | {point for point, axis, *_ in usual if sweep.axes[axis].columns[0].path not in choose}


def _cell(evidence: Evidence, layout: Layout, edges: Edges, at: Sequence[int]) -> tuple[DecisionCell, str]:
    """Return a cell, and its reason as it follows a colon."""
    goal, seeds = evidence.goal, evidence.sweep.repetitions
    found = candidates(evidence, layout.points(at), [choice.name for choice in layout.described])
    is_complete = all(x.sample.runs == seeds for x in found)
    ruling = rule(found, goal, is_complete=is_complete)
    repetition, first_of_name = _typical(ruling.ranked[0], goal), dict[str, Candidate]()
    results = [
        DecisionResult(
            choice=x.choice,
            point=x.point,
            run=x.point * seeds + repetition,
            mean=x.mean,
            bounds=x.bounds,
            state=x.state,
            obstacle=wording.obstacle(x, layout, goal),
            is_starred=x.is_starred,
            is_variant=first_of_name.setdefault(x.name, x) is not x,
        )
        for x in ruling.ranked
    ]
    # Among tied settings of one protocol, none is best.
    has_best = ruling.verdict == "winner" or (ruling.verdict == "tie" and layout.compares_protocols)
    best, reason = ruling.ranked[0], wording.reason(ruling, goal, seeds)
    cell = DecisionCell(
        at=list(at),
        label=layout.label(at),
        verdict=ruling.verdict,
        contenders=[x.choice for x in ruling.contenders],
        margin=wording.margin_of(ruling),
        runner_up=ruling.runner_up.choice if ruling.runner_up else None,
        reason=wording.sentence(reason, layout),
        notes=list(wording.notes(ruling, layout, goal)),
        edges=edges.of(best.choice, (x.choice for x in found if x.cost == best.cost)) if has_best else [],
        tolerance=wording.tolerance(goal, best.mean.value or 0),
        needs_seeds=ruling.verdict == "open" and is_complete,
        results=results,
    )
    return cell, reason


def _typical(candidate: Candidate, goal: SweepGoal) -> int:
    """Return the repetition in which the candidate has its median value."""
    values = candidate.sample.values[goal.metric]
    return sorted(values, key=lambda k: (values[k], k))[(len(values) - 1) // 2] if values else 0
