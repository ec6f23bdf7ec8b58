"""Sends each viewer the `inspect` message with the internal state of its selected node."""

from collections.abc import Sequence

from backend.live.streaming.radio_meter import RadioMeter
from backend.live.streaming.trace_reader import TraceReader
from backend.live.streaming.viewer import Viewer
from backend.live.wire.inspection import Inspect
from engine.run import views
from engine.run.run import Run

INSPECT_S = 0.25


class Inspector:
    """Describes the nodes of one run, with their log lines from `reader` and their radio use from `meter`."""

    def __init__(self, run: Run, reader: TraceReader, meter: RadioMeter) -> None:
        self.run, self._reader, self._meter = run, reader, meter

    def emit(self, viewers: Sequence[Viewer], now: float, at_once: bool) -> None:
        """Send each viewer the internal state of its selected node, if the update interval has passed or `at_once` is set.

        `now` is the wall time. The interval grows when more than 16 viewers have selected a node.
        """
        inspecting_viewers = [viewer for viewer in viewers if viewer.selected is not None]
        interval_s = 0.0 if at_once else INSPECT_S * max(1.0, len(inspecting_viewers) / 16)
        # Viewers who have selected the same node and channel share one encoded message.
        json_by_request: dict[tuple[int, str | None], str] = {}
        for viewer in inspecting_viewers:
            if viewer.selected is not None and now >= viewer.inspected + interval_s:
                request = viewer.selected, viewer.channel
                if request not in json_by_request:
                    json_by_request[request] = self.message(*request)
                viewer.inspected = now
                viewer.send(json_by_request[request], "inspect")

    def message(self, v: int, channel: str | None) -> str:
        """Return the `inspect` message about node v as JSON."""
        fields = {
            "messages": self._reader.node_lines(v),
            "radio_use": self._meter.of(v),
            "budget": self._meter.budget_of(v),
            "sleep": self._meter.sleep_summary(),
        }
        return Inspect.model_validate(
            {**views.inspect(self.run.simulation, v, channel), **fields}
        ).model_dump_json()
