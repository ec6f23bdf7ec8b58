"""Builds the `publication` messages, and sends a publication again whenever its deliveries have changed."""

from collections.abc import Callable, Iterable

from backend.live.streaming import event_log
from backend.live.streaming.trace_reader import TraceBatch
from backend.live.wire.publications import Delivered, Publication
from backend.live.wire.timeline import MAX_HISTORY
from engine.run.interactive.hunt import hunt_of
from engine.run.measure.delivery_states import copies_of, is_at_rest, missed, subscriber_groups
from engine.run.records import deliveries
from engine.run.run import Run
from engine.run.simulation.copies import Copies

BIG_PUBLICATION_S = 0.25
LATEST_PUBLICATIONS = 200
MOST_SUBSCRIBERS = 200_000
"""The number of subscribers in the publications that are sent at once. Their 11 MB fit into a viewer's queue."""


Progress = tuple[bool, bool, Copies, int, int, int]
"""Whether all subscribers got a publication, whether it is final, and its copies, deliveries, duplicates and messages."""


class PublicationStream:
    """The progress of one run's publications that the viewers know. `send` takes a message and its key in the queue."""

    def __init__(self, run: Run, send: Callable[[Publication, str], None]) -> None:
        self.run, self._send = run, send
        self.updates_with_misses = 0  # how many of the messages so far have reported a miss
        self.mark_sent()

    def latest(self) -> list[Publication]:
        """Return the publications that a viewer gets when it joins, and after a jump in time."""
        return latest_publications(self.run, LATEST_PUBLICATIONS)

    def mark_sent(self) -> None:
        """Mark the current progress of the publications as sent, so that only later changes are sent."""
        self._progress = {p.number: (_progress(self.run, p), 0.0) for p in self._followed(self.run.copies)}

    def _followed(self, open_numbers: Iterable[int]) -> list[deliveries.Publication]:
        """Return the publications about which viewers get updates: the latest, and older ones that may still change.

        `open_numbers` are the numbers of those that may still change. Only the last MAX_HISTORY are considered.
        """
        published = self.run.publications
        # The older publications have numbers in the range (first, last]. Numbers start at 1.
        first, last = max(0, len(published) - MAX_HISTORY), len(published) - LATEST_PUBLICATIONS
        older = [published[number - 1] for number in sorted(open_numbers) if first < number <= last]
        return older + published[-LATEST_PUBLICATIONS:]

    def emit(self, batch: TraceBatch, now: float, at_once: bool) -> None:
        """Send viewers each publication that is new or has progressed, and add log lines about it to the batch.

        Updates of an unfinished publication with over 100 deliveries are throttled by the wall time `now`, unless
        `at_once` is set.
        """
        previous, self._progress = self._progress, {}
        # `previous` maps a publication's number to (progress last sent, wall time until which updates are throttled).
        for p in self._followed(number for number, ((_, final, *_), _) in previous.items() if not final):
            # A publication that has not been sent yet has no entry.
            last_sent, throttled_until = previous.get(p.number, (None, 0.0))
            # `done`: all expected subscribers have received it. `final`: its counts can no longer change.
            progress = done, final, *_ = _progress(self.run, p)
            is_throttled = len(p.delivered) > 100 and now < throttled_until and not (at_once or done or final)
            if last_sent is not None and (progress == last_sent or is_throttled):
                self._progress[p.number] = last_sent, throttled_until
                continue
            self._progress[p.number] = progress, now + BIG_PUBLICATION_S
            if last_sent is None:
                batch.lines.append(event_log.of_publication(p, self.run.channels[p.channel]))
            # Log the completion only once. The first field of the progress last sent is its `done`.
            if done and p.expected and not (last_sent and last_sent[0]):
                batch.lines.append(event_log.of_completion(p, final))
            self.updates_with_misses += bool(missed(self.run, p))
            # The keys repeat, so that a queue holds no publication that is too old for the history.
            self._send(publication(self.run, p), f"publication {p.number % MAX_HISTORY}")


def latest_publications(run: Run, most: int) -> list[Publication]:
    """Return the messages about the `most` latest publications, or fewer if they have too many subscribers."""
    latest, subscribers = [], 0
    for p in reversed(run.publications[-most:]):
        subscribers += len(p.expected) + len(p.out_of_reach)
        if subscribers > MOST_SUBSCRIBERS:
            break
        latest.append(publication(run, p))
    return latest[::-1]


def publication(run: Run, p: deliveries.Publication) -> Publication:
    """Return the `publication` message, which describes a publication and the state of its deliveries."""
    ids = run.network.ids
    is_hunting = (current_hunt := hunt_of(run)) is not None and current_hunt.state == "open"
    return Publication(
        id=p.id,
        number=p.number,
        t=p.t,
        node=ids[p.node],
        channel=run.channels[p.channel],
        data=p.data,
        subscribers=subscriber_groups(run, p, hides_failures=is_hunting),
        delivered={ids[v]: Delivered(t=t, hops=hops) for v, (t, hops) in p.delivered.items()},
        duplicates=p.duplicates,
        messages=p.transmissions,
        done=p.expected <= p.delivered.keys(),
        final=is_at_rest(run, p),
        is_broadcast=p.is_broadcast,
        is_by_subscriber=p.is_by_subscriber,
    )


def _progress(run: Run, p: deliveries.Publication) -> Progress:
    """Return the values of a publication whose change makes it necessary to send the publication again."""
    done = p.expected <= p.delivered.keys()
    return (
        done,
        is_at_rest(run, p),
        copies_of(run, p),
        len(p.delivered),
        p.duplicates,
        p.messages + p.transmissions,
    )
