"""Lists the messages of one layer in a time interval, each with the message that caused it."""

from engine.core.declare import NONE, Layer
from engine.run.why.json_data import hop_as_json_data
from engine.run.why.origin import Start
from engine.run.why.story import read
from engine.run.why.types import LayerMessages

MOST = 1_500
"""The largest number of hops that are listed. More hops could not be told apart in a diagram."""


def layer_messages(start: Start, layer: Layer, t: float, until: float) -> LayerMessages:
    """Replay from time t to `until`, and return the layer's messages as JSON data, in order of arrival or loss."""
    run = start(t)
    run.advance(t)
    run.watch(",".join(message.name for message in layer.messages))
    run.advance(until)
    kinds = [k for k, message in enumerate(run.protocol.messages) if message in layer.messages]
    hops = read(run.drain(), kinds, None).hops[:MOST]  # what caused a message came before it
    # A full list is complete only up to its last hop. Hops in flight come last, and have no end.
    cut_at = hops[-1].end if len(hops) == MOST else None
    return {
        "t": t,
        "until": until if cut_at is None else cut_at,
        "hops": [
            hop_as_json_data(hop, run.simulation, t, None if hop.parent == NONE else hop.parent)
            for hop in hops
        ],
    }
