"""Carries a publisher's knowledge of other bridges across its restart. The bridge keeps it in its claim at the broker.

Without it, a restarted node would not know that an absent bridge lacks its messages, and could not count their loss.
"""

from msgspec import Struct

from backend.real.context import Context
from backend.real.delivery.publisher import Publisher, Session
from backend.real.delivery.records import Number
from backend.real.delivery.store import NEVER

NO_ORIGIN = -1


class Memory(Struct):
    """What a node's successor has to know.

    `sessions` has the channels of each session, the whole minutes for which it has been silent, and its first origin.
    `owed` is the number of parts that only this node still has, and that the sessions in `waiting` have not confirmed.
    """

    sessions: dict[str, tuple[list[int], Number, int]] = {}
    owed: int = 0
    waiting: list[str] = []


def save(publisher: Publisher, context: Context) -> Memory:
    """Return what a restarted publisher must know: the subscribing bridges, and how many parts they have not confirmed.

    The result rarely changes while all bridges are reachable, so it rarely has to be written to the broker.
    """
    memory, now = Memory(), context.time()
    subscribed = {name: session for name, session in publisher.sessions.items() if session.channels}
    memory.sessions = {
        name: (sorted(session.channels), int((now - session.heard_s) / 60), session.first_origin)
        for name, session in subscribed.items()
    }
    waiting: set[str] = set()
    for channel, stream in publisher.store.streams.items():
        positions = {
            name: session.positions.get(channel, 0)
            for name, session in subscribed.items()
            if channel in session.channels
        }
        # The broker has no copy of the parts before `released`, so those that a bridge lacks exist only in this node.
        memory.owed += stream.released - min([stream.released, *positions.values()])
        waiting |= {name for name, position in positions.items() if position < stream.released}
    memory.waiting = sorted(waiting)
    return memory


def restore(publisher: Publisher, context: Context, memory: Memory) -> None:
    """Load what `save` returned before a restart: register the known bridges, and count the unconfirmed parts as lost."""
    for name, (channels, silent_minutes, first_origin) in memory.sessions.items():
        heard_s = context.time() - 60 * silent_minutes
        session = Session(NO_ORIGIN, first_origin, NEVER, heard_s, channels=set(channels))
        publisher.sessions.setdefault(name, session).first_origin = first_origin
    if memory.owed > 0:
        names = ", ".join(memory.waiting)
        text = f"messages with QoS 1 for {names} may be lost, because this node was killed before their confirmation"
        context.lose("killed", text, memory.owed)
