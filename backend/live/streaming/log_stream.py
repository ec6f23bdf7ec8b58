"""Keeps the event log of the current branch, and sends its new lines to the viewers."""

from collections.abc import Sequence

from backend.live.streaming import event_log
from backend.live.streaming.trace_reader import TraceBatch, TraceReader
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.branches import Branches
from backend.live.wire.log_lines import MAX_LINES, MAX_LOG, Log
from engine.run.run import Run


class LogStream:
    """The event log of the run that continues the current branch. Creating it cuts the branch's log at the run's time."""

    def __init__(self, run: Run, branches: Branches) -> None:
        self.run, self._branches = run, branches
        branch = branches.current
        branch.log = [entry for entry in branch.log if entry.t <= run.now]
        # The value -1 lies before time 0, so an empty log is rebuilt from the start of the run.
        self._logged_until = run.now if branch.log else -1.0

    def complete(self) -> None:
        """Add the log lines for the period that was simulated without viewers, or replayed."""
        run, branch = self.run, self._branches.current
        if self._logged_until < run.now:
            branch.log += event_log.of_past(run, branch.curves.rows, self._logged_until)
            del branch.log[:-MAX_LOG]
            self._logged_until = run.now

    def emit(self, viewers: Sequence[Viewer], reader: TraceReader, batch: TraceBatch) -> None:
        """Store the batch's log lines and send them to all viewers, then send each the lines of its selected node."""
        common_lines = sorted(batch.lines, key=lambda line: line.t)[: 2 * MAX_LINES]
        common_json = Log(lines=common_lines).model_dump_json() if common_lines else ""
        log = self._branches.current.log
        log += common_lines
        del log[:-MAX_LOG]
        self._logged_until = self.run.now
        # The encoded log lines about each selected node, so that viewers of one node share the work.
        json_by_node: dict[int, str] = {}
        for viewer in viewers:
            if common_json:
                viewer.send_skippable(common_json)
            node = viewer.selected
            if node is not None:
                if node not in json_by_node:
                    node_lines = reader.structure_lines(batch, node)
                    json_by_node[node] = Log(lines=node_lines).model_dump_json() if node_lines else ""
                if json_by_node[node]:
                    viewer.send_skippable(json_by_node[node])
