"""Builds the lines of the event log from trace records, samples of the layers, and publications."""

from collections.abc import Iterable, Sequence

from backend.live.messages import (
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
from engine.run.deliveries import Publication
from engine.run.delivery_states import is_at_rest
from engine.run.run import Run
from engine.run.simulation import Simulation

LONGEST_S = 60.0
"""The log assumes that a publication reaches its subscribers within this time, if at all."""


def of_record(record: Record, kinds: Sequence[Message], simulation: Simulation | None = None) -> Line | None:
    """Return the log line for the trace record of a send, receipt, loss or delivery, and None for other records.

    With the `simulation`, the fields of a message give nodes by name instead of by index.
    """
    code = record[0]
    if code == SEND:
        _, t, _, _, v, to, kind, message = record
        sent = kinds[kind]
        if simulation is None:
            said = {field: getattr(message, field) for field in sent.shown}
        else:
            said = words.brief(simulation, v, message, sent.shown)
        return SendLine(t=t, node=v, message=sent.name, to=to, over=sent.over, fields=said)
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
        found: dict[int, Line] = {}
        for t, wrong in samples:
            for k, count in enumerate(wrong):
                if self._wrong is not None and (count > 0) == (self._wrong[k] > 0):
                    continue
                began = self._since[k]
                if count or self._wrong is not None:
                    seconds = t - began if began is not None else None
                    found[k] = LayerLine(t=t, node=-1, layer=self.layers[k], wrong=count, seconds=seconds)
                self._since[k] = t if count else None
            self._wrong = wrong
        return list(found.values())


def of_past(run: Run, samples: Iterable[tuple[float, Sequence[int]]], since: float) -> list[Line]:
    """Rebuild the log lines about publications and layers after `since`, for a run simulated without a log."""
    layers = LayerLines(run.layers)
    lines = [line for sample in samples for line in layers.read([sample])][-MAX_LOG:]
    for p in reversed(run.publications):
        if p.t < since - LONGEST_S or len(lines) > 2 * MAX_LOG:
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
    last = max(t for t, _ in p.delivered.values())
    return CompletionLine(
        t=last,
        node=p.node,
        publication=p.id,
        expected=len(p.expected),
        seconds=last - p.t,
        messages=None if any(hops is None for _, hops in p.delivered.values()) else p.messages,
        duplicates=p.duplicates,
        final=final,
    )
