"""Prints the answer to a sweep's goal: a headline, and a line for each cell."""

import sys
from collections.abc import Iterator
from typing import Any

from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from engine.sweeps.decision.answer import Decision, DecisionCell
from engine.sweeps.decision.decide import decide
from engine.sweeps.goal import SweepGoal
from spark_batch.executor.chunks import read_runs


def print_verdicts(folder: Folder, goal: SweepGoal) -> None:
    """Print the verdicts for a complete sweep, or a warning if only its runs show that it cannot answer the goal."""

    def read(names: list[str]) -> Iterator[dict[str, list[Any]]]:
        for table in read_runs(folder, sorted(folder.chunks())):
            for path, metric in goal.metrics.items():
                if metric not in table.column_names:
                    allowed = "ringcast.read_sweep or the web UI, which derive it"
                    raise ScenarioError(path, metric, allowed, "not a column of these stored rows")
            yield table.select([name for name in names if name in table.column_names]).to_pydict()

    try:
        answer = decide(folder.sweep(), goal, read)
    except ScenarioError as error:
        sys.stderr.write(f"warning: the goal has no answer: {error}\n")
        return
    width = max(len(cell.label) for cell in answer.cells)
    edges = dict.fromkeys(edge.note for cell in answer.cells for edge in cell.edges)
    headline = f"{answer.standalone_headline}."
    lines = [headline, *(_line(answer, x, width) for x in answer.cells), *answer.notes, *edges]
    sys.stdout.writelines(f"{line}\n" for line in lines)


def _line(answer: Decision, cell: DecisionCell, width: int) -> str:
    """Return a cell's values, verdict and reason, followed by the winner's settings and by the notes."""
    best = [answer.choices[k] for k in cell.contenders if cell.verdict in ("winner", "tie")]
    settings = "; ".join(choice.label for choice in best if choice.label != choice.name)
    reason = f"{cell.reason} ({settings})." if settings else f"{cell.reason}."
    words = " ".join([reason, *cell.notes])
    return f"  {cell.label:<{width}}{'  ' * bool(width)}{cell.verdict:<6}  {words}"
