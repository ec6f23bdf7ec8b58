"""Streams the descriptions of the latest publications to the viewers who want them, and records only for such viewers.

A publication can have a description of its frames (`air`), and of its copies on the ring (`intervals`). The lists in a
description only grow, so a viewer gets each item once.
"""

from collections.abc import Sequence
from functools import partial
from typing import Any, NamedTuple

from backend.live.streaming.viewer import Viewer
from backend.live.wire.publications import KEPT_AIRS, AirNews, IntervalNews
from engine.core.trace import Record
from engine.run.air.recorder import Recorder
from engine.run.intervals.watch import IntervalWatch
from engine.run.run import Run


class Kind(NamedTuple):
    """A kind of description: its message, its growing lists, and the optional fields of only its first message."""

    message: type[AirNews | IntervalNews]
    lists: tuple[str, ...]
    once: tuple[str, ...]


KINDS = {
    "air": Kind(AirNews, ("frames", "receptions", "losses", "waits", "silences"), ("sleep",)),
    "intervals": Kind(IntervalNews, ("owners", "copies", "ends", "gaps"), ()),
}
Key = tuple[int, str]
"""The number of a publication, and the kind of its description."""
Progress = tuple[int, ...]
"""The lengths of a description's lists, and the number of items that were left out."""
_Texts = dict[tuple[Key, Progress | None], str]


class DescriptionStream:
    """The descriptions of one run's latest publications, and how much of them each viewer has."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._recorder: Recorder | None = None
        self._intervals: IntervalWatch | None = None
        self._published = 0
        self._sent: dict[Viewer, dict[Key, Progress]] = {}

    def watch(self, viewers: Sequence[Viewer]) -> None:
        """Start or stop recording, as these viewers need it. The compiled engine cannot be observed."""
        self._sent = {viewer: self._sent.get(viewer, {}) for viewer in viewers if viewer.wants_air}
        is_wanted = bool(self._sent) and not self.run.simulation.compiled
        if is_wanted and self._recorder is None:
            self._recorder, self._published = Recorder(self.run), len(self.run.publications)
            self._intervals = IntervalWatch(self.run, KEPT_AIRS)
        elif not is_wanted and self._recorder is not None and self._intervals is not None:
            self._recorder.stop()
            self._intervals.stop()
            self._recorder = self._intervals = None

    def read(self, records: list[Record]) -> None:
        """Add the run's new trace records."""
        if (recorder := self._recorder) is None or self._intervals is None:
            return
        self._intervals.read(records)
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
        described, texts = self._described(), _Texts()
        progress = {key: _progress(key, description) for key, description in described.items()}
        for viewer, before in self._sent.items():
            sent = self._sent[viewer] = {
                k: known for k, known in before.items() if k in described and not again
            }
            for key, description in () if viewer.lagging else described.items():
                if sent.get(key) == progress[key] or key in viewer.deferred.waiting:
                    continue
                if viewer.wants_full and not again:
                    viewer.deferred.waiting[key] = partial(self._send_deferred, viewer, key)
                else:
                    self._send(viewer, key, description, texts)

    def _described(self) -> dict[Key, Any]:
        """Return the descriptions that viewers get, the latest publication last."""
        if self._recorder is None or self._intervals is None:
            return {}
        found: dict[Key, Any] = {(n, "intervals"): one for n, one in self._intervals.described.items()}
        for number, one in self._recorder.described.items():
            if one.air["has_air_time"] or self.run.publications[number - 1].is_broadcast:
                found[number, "air"] = one.air
        return {key: found[key] for key in sorted(found)}

    def _send_deferred(self, viewer: Viewer, key: Key) -> None:
        """Send a deferred description, unless the viewer has left or later publications have displaced it."""
        if viewer in self._sent and (description := self._described().get(key)):
            self._send(viewer, key, description, _Texts())

    def _send(self, viewer: Viewer, key: Key, description: Any, texts: _Texts) -> None:
        """Send what the viewer lacks of a description. Viewers who lack the same items share a message in `texts`."""
        known = self._sent[viewer].get(key)
        if (key, known) not in texts:
            texts[key, known] = _news(key, description, known)
        viewer.send(texts[key, known])
        self._sent[viewer][key] = _progress(key, description)


def _progress(key: Key, description: Any) -> Progress:
    return *(len(description[name]) for name in KINDS[key[1]].lists), description["left_out"]


def _news(key: Key, description: Any, known: Progress | None) -> str:
    """Return the message with the items of a description after the `known` items."""
    kind = KINDS[key[1]]
    if known is not None:
        new = {name: description[name][length:] for name, length in zip(kind.lists, known, strict=False)}
        description = {name: value for name, value in description.items() if name not in kind.once} | new
    return kind.message.model_construct(is_whole=known is None, **{key[1]: description}).model_dump_json()
