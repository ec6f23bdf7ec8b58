"""Streams the frames of the latest publications to the viewers who want them, and records only while there is one."""

from collections.abc import Sequence
from functools import partial
from typing import Any, cast

from backend.live.messages import KEPT_AIRS, AirNews
from backend.live.viewer import Viewer
from engine.core.trace import Record
from engine.run._air.recorder import Recorder
from engine.run._air.types import Air
from engine.run.run import Run

LISTS = ("frames", "receptions", "losses", "waits", "silences")
Progress = tuple[int, ...]
"""The lengths of the `LISTS`, and the number of messages that were left out."""
_Texts = dict[tuple[int, Progress | None], str]


class AirStream:
    """The descriptions of one run's latest publications, and how much of them each viewer has."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._recorder: Recorder | None = None
        self._published = 0
        self._sent: dict[Viewer, dict[int, Progress]] = {}

    def watch(self, viewers: Sequence[Viewer]) -> None:
        """Start or stop recording, as these viewers need it. The compiled engine cannot be observed."""
        self._sent = {viewer: self._sent.get(viewer, {}) for viewer in viewers if viewer.wants_air}
        is_wanted = bool(self._sent) and not self.run.simulation.compiled
        if is_wanted and self._recorder is None:
            self._recorder, self._published = Recorder(self.run), len(self.run.publications)
        elif not is_wanted and self._recorder is not None:
            self._recorder.stop()
            self._recorder = None

    def read(self, records: list[Record]) -> None:
        """Add the run's new trace records."""
        if (recorder := self._recorder) is None:
            return
        latest = len(self.run.publications)
        for number in range(max(self._published, latest - KEPT_AIRS), latest):
            recorder.follow(number + 1)
        self._published = latest
        recorder.described = dict(list(recorder.described.items())[-KEPT_AIRS:])
        if recorder.described:
            recorder.read(records)

    def emit(self, *, again: bool = False) -> None:
        """Send each viewer what it lacks, unless it lags. `again` means that the viewers have forgotten everything.

        For a viewer that has just joined or has lagged, the descriptions are deferred.
        """
        airs, texts = self._airs(), _Texts()
        progress = {number: _progress(air) for number, air in airs.items()}
        for viewer, before in self._sent.items():
            sent = self._sent[viewer] = {n: known for n, known in before.items() if n in airs and not again}
            for number, air in () if viewer.lagging else airs.items():
                if sent.get(number) == progress[number] or (self, number) in viewer.deferred.waiting:
                    continue
                if viewer.wants_full and not again:
                    viewer.deferred.waiting[self, number] = partial(self._send_deferred, viewer, number)
                else:
                    self._send(viewer, air, texts)

    def _airs(self) -> dict[int, Air]:
        """Return the descriptions that viewers get, by the publication's number."""
        described = self._recorder.described.values() if self._recorder else ()
        return {
            one.air["number"]: one.air for one in described if one.is_broadcast or one.air["has_air_time"]
        }

    def _send_deferred(self, viewer: Viewer, number: int) -> None:
        """Send a deferred description, unless the viewer has left or later publications have displaced it."""
        if viewer in self._sent and (air := self._airs().get(number)):
            self._send(viewer, air, _Texts())

    def _send(self, viewer: Viewer, air: Air, texts: _Texts) -> None:
        """Send what the viewer lacks of a description. Viewers who lack the same items share a message in `texts`."""
        sent, number = self._sent[viewer], air["number"]
        if (key := (number, sent.get(number))) not in texts:
            texts[key] = _news(air, sent.get(number))
        viewer.send(texts[key])
        sent[number] = _progress(air)


def _progress(air: Any) -> Progress:
    return *(len(air[name]) for name in LISTS), air["left_out"]


def _news(air: Any, known: Progress | None) -> str:
    """Return the message with the items of `air` after the `known` items."""
    new = {name: air[name][length:] for name, length in zip(LISTS, known or (), strict=False)}
    if known is not None:
        air = {name: value for name, value in air.items() if name != "sleep"}
    return AirNews.model_construct(is_whole=known is None, air=cast(Air, air | new)).model_dump_json()
