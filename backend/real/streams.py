"""Keeps the names of this module in Ringcast 2.2.0 working. `_streams` implements the streams."""

from collections.abc import Callable
from typing import Any, cast

from msgspec import defstruct, structs

from backend.real import _publisher, _records, _released, _store, _streams, _subscriber
from backend.real._inbox import Position
from backend.real.context import Context
from backend.real.link import Link
from engine.core.deprecation import keep_constants

_Part = defstruct(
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


class _Streams(_streams.Streams):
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
            send(channel, _Part(*structs.astuple(record)) if isinstance(record, _records.Part) else record)

        link = cast(Link, _BusyLink(name, is_busy))
        super().__init__(context, origin, link, send=send_released, take=take_part, has_room=has_room)

    def receive(self, channel: int, record: Any) -> None:
        """Handle a record that another node has sent."""
        super().receive(
            channel, _records.Part(*structs.astuple(record)) if isinstance(record, _Part) else record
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


keep_constants(
    __name__,
    "ringcast.Node",
    Streams=_Streams,
    Part=_Part,
    Kept=_released.Kept,
    Outgoing=_released.Outgoing,
    Incoming=_released.Incoming,
    KEEP_S=_store.KEEP_S,
    MOST_KEPT=_publisher.OLD_WINDOW,
    PERIOD_S=_streams.PERIOD_S,
    IDLE_PERIOD_S=_publisher.IDLE_PERIOD_S,
    ASKED_AT_ONCE=_subscriber.ASKED_AT_ONCE,
    MOST_STREAMS=_subscriber.MOST_STREAMS,
    **{name: getattr(_records, name) for name in ("EVERYBODY", "Number", "Origin", "Seconds", "Ask", "Skip")},
)
