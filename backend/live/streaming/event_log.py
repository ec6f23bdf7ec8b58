"""Builds the lines of the event log from trace records, samples of the layers, and publications."""

from collections.abc import Iterable, Sequence

from backend.live.wire.log_lines import (
    MAX_LOG,
    CompletionLine,
    DeliveryLine,
    LayerLine,
    Line,
    LossLine,
    PublicationLine,
    ReceiveLine,
    SendLine,
)
from engine.core.declare import Message
from engine.core.trace import DELIVER, DROP, RECV, SEND, Record
from engine.run.code import words
from engine.run.measure.delivery_states import is_at_rest
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.run.simulation.simulation import Simulation

LONGEST_S = 60.0
"""The log assumes that a publication reaches its subscribers within this time, if at all."""


def of_record(record: Record, kinds: Sequence[Message], simulation: Simulation | None = None) -> Line | None:
    """Return the log line for the trace record of a send, receipt, loss or delivery, and None for other records.

    With the `simulation`, the fields of a message give nodes by name instead of by index.
    """
    # A record is a tuple that begins with its type code and time; `engine.core.trace` defines the other fields.
    # Node v is the sender (for a delivery, the subscriber), and node w is the receiver.
    code = record[0]
    if code == SEND:
        _, t, _, _, v, to, kind, message = record
        message_type = kinds[kind]
        if simulation is None:
            shown_fields = {field: getattr(message, field) for field in message_type.shown}
        else:
            shown_fields = words.brief(simulation, v, message, message_type.shown)
        return SendLine(
            t=t, node=v, message=message_type.name, to=to, over=message_type.over, fields=shown_fields
        )
    if code == RECV:
        _, t, _, w, v, kind = record
        return ReceiveLine(t=t, node=w, message=kinds[kind].name, sender=v)
    if code == DROP:
        _, t, _, w, v, kind, reason = record
        return LossLine(t=t, node=w, message=kinds[kind].name, sender=v, reason=reason)
    if code == DELIVER:
        _, t, _, v, _, number = record
        return DeliveryLine(t=t, node=v, publication=f"p{number}")
    return None


class LayerLines:
    """Makes a log line whenever a layer becomes legitimate or stops being so, from samples of its wrong variables."""

    def __init__(self, layers: Sequence[str]) -> None:
        self.layers = layers
        self._wrong: Sequence[int] | None = None
        self._since: list[float | None] = [None] * len(layers)

    def read(self, samples: Iterable[tuple[float, Sequence[int]]]) -> list[Line]:
        """Return one log line for each layer that became correct or incorrect in these samples, about its last change.

        A sample is a time and the number of wrong variables in each layer. A line about recovery says how long it took.
        """
        line_by_layer: dict[int, Line] = {}
        for t, wrong in samples:
            for layer, wrong_count in enumerate(wrong):
                # `_wrong` holds the previous sample's counts. Skip a layer that has stayed correct or stayed incorrect.
                if self._wrong is not None and (wrong_count > 0) == (self._wrong[layer] > 0):
                    continue
                wrong_since = self._since[layer]
                # A layer that is correct in the very first sample has not changed, so it gets no line.
                if wrong_count or self._wrong is not None:
                    seconds = t - wrong_since if wrong_since is not None else None
                    line_by_layer[layer] = LayerLine(
                        t=t, node=-1, layer=self.layers[layer], wrong=wrong_count, seconds=seconds
                    )
                self._since[layer] = t if wrong_count else None
            self._wrong = wrong
        return list(line_by_layer.values())


def of_past(run: Run, samples: Iterable[tuple[float, Sequence[int]]], since: float) -> list[Line]:
    """Rebuild the log lines about publications and layers after time `since`, for a run simulated without a log.

    Each sample is a time and the number of wrong variables in each layer. The latest MAX_LOG lines are returned.
    """
    layers = LayerLines(run.layers)
    # Read the samples one at a time, because `read` reports only the last change of each layer.
    lines = [line for sample in samples for line in layers.read([sample])][-MAX_LOG:]
    for p in reversed(run.publications):
        # Stop at a publication that is too old to have deliveries after `since`, or when there are enough lines.
        if p.t < since - run.scaled_time(LONGEST_S) or len(lines) > 2 * MAX_LOG:
            break
        lines.append(of_publication(p, run.channels[p.channel]))
        lines += [DeliveryLine(t=t, node=v, publication=p.id) for v, (t, _) in p.delivered.items()]
        if p.expected and p.expected <= p.delivered.keys():
            lines.append(of_completion(p, is_at_rest(run, p)))
    return sorted((line for line in lines if line.t > since), key=lambda line: line.t)[-MAX_LOG:]


def of_publication(p: Publication, channel: str) -> Line:
    """Return the log line which says that a node has published."""
    return PublicationLine(t=p.t, node=p.node, publication=p.id, channel=channel, expected=len(p.expected))


def of_completion(p: Publication, final: bool = False) -> Line:
    """Return the log line which says that all expected subscribers have received a publication.

    `final`: no copy of the publication is left in the network, so its message and duplicate counts cannot change.
    """
    # `delivered` maps each subscriber to (time, hops). If any hop count is unknown, so is the number of messages.
    last_delivery_s = max(t for t, _ in p.delivered.values())
    return CompletionLine(
        t=last_delivery_s,
        node=p.node,
        publication=p.id,
        expected=len(p.expected),
        seconds=last_delivery_s - p.t,
        messages=None if any(hops is None for _, hops in p.delivered.values()) else p.transmissions,
        duplicates=p.duplicates,
        final=final,
    )
