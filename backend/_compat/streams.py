"""Keeps the module `backend.real.streams` of Ringcast 2.2.0 working. `backend.real._streams` implements the streams."""

from collections.abc import Callable
from typing import Any, cast

from msgspec import defstruct, structs

from backend._compat.real_records import Incoming as Incoming
from backend._compat.real_records import Kept as Kept
from backend._compat.real_records import Outgoing as Outgoing
from backend.real import _publisher, _records, _store, _streams, _subscriber
from backend.real._inbox import Position
from backend.real.context import Context
from backend.real.link import Link

KEEP_S, PERIOD_S = _store.KEEP_S, _streams.PERIOD_S
MOST_KEPT, IDLE_PERIOD_S = _publisher.OLD_WINDOW, _publisher.IDLE_PERIOD_S
ASKED_AT_ONCE, MOST_STREAMS = _subscriber.ASKED_AT_ONCE, _subscriber.MOST_STREAMS
EVERYBODY, Ask, Skip = _records.EVERYBODY, _records.Ask, _records.Skip
Number, Origin, Seconds = _records.Number, _records.Origin, _records.Seconds

Part = defstruct(
    "Part",
    [
        ("is_closing" if x.name == "wants_answer" else x.name, x.type, x.default)
        for x in structs.fields(_records.Part)
    ],
    module=__name__,
    namespace={"wants_answer": property(lambda part: part.is_closing)},
    tag=1,
    array_like=True,
)
"""`_records.Part` with the released name of its field `wants_answer`. Both have the same encoding."""


class _BusyLink:
    """Offers the members of `Link` that a publisher reads."""

    neighbours = ()

    def __init__(self, name: str, is_busy: Callable[[], bool]) -> None:
        self.name, self._is_busy = name, is_busy

    @property
    def is_busy(self) -> bool:
        return self._is_busy()


class Streams(_streams.Streams):
    """The streams of one node. `send(channel, record)` publishes; `take(origin, channel, data)` gets parts in order."""

    def __init__(
        self,
        context: Context,
        origin: int,
        name: str,
        *,
        send: Callable[[int, Any], None],
        take: Callable[[int, int, bytes], None],
        is_busy: Callable[[], bool],
        has_room: Callable[[], bool],
    ) -> None:
        def take_part(position: Position, data: bytes, published_s: float) -> bool:
            take(position[0], position[1], data)
            return True

        def send_released(channel: int, record: Any) -> None:
            send(channel, Part(*structs.astuple(record)) if isinstance(record, _records.Part) else record)

        link = cast(Link, _BusyLink(name, is_busy))
        super().__init__(context, origin, link, send=send_released, take=take_part, has_room=has_room)

    def receive(self, channel: int, record: Any) -> None:
        """Handle a record that another node has sent."""
        super().receive(
            channel, _records.Part(*structs.astuple(record)) if isinstance(record, Part) else record
        )

    def subscribe(self, channel: int, on: bool) -> None:
        """Start or stop receiving the streams of a channel."""
        self.subscriber.subscribe(channel, on)

    def publish(self, channel: int, data: bytes, *, is_repetition: bool) -> None:
        """Send and store a part."""
        self.publisher.store.make_room()
        self.publisher.publish(channel, [data], is_repetition=is_repetition)

    @property
    def kept(self) -> int:
        """The number of stored parts."""
        return sum(len(stream.kept) for stream in self.publisher.store.streams.values())
