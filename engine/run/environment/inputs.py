"""Fills the input variables of layers, such as a node's neighbours or position. An input's name and axes identify it."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, TypeAlias

from engine.core.declare import Count, Field, Input, Mean, ProtocolSpec, fields
from engine.run.environment.live_network import LiveNetwork
from engine.run.environment.topics import Channels

Value: TypeAlias = Callable[[LiveNetwork, int, Sequence[int]], Any]
"""Computes the value of an input from the network, a node and that node's radio neighbours."""

VALUES: Mapping[tuple[str, tuple[str, ...]], Value] = {
    ("degree", ()): lambda network, v, peers: len(peers),
    ("peer", ("slot",)): lambda network, v, peers: peers,
    ("routers", ()): lambda network, v, peers: network.routers,
    ("columns", ()): lambda network, v, peers: network.columns,
    ("home", ()): lambda network, v, peers: network.home[v],
    ("is_peer", ()): lambda network, v, peers: network.is_peer(v),
    ("x", ()): lambda network, v, peers: network.place(v)[0],
    ("y", ()): lambda network, v, peers: network.place(v)[1],
    ("peer_x", ("slot",)): lambda network, v, peers: [network.place(w)[0] for w in peers],
    ("peer_y", ("slot",)): lambda network, v, peers: [network.place(w)[1] for w in peers],
}


PLACES = ("x", "y", "peer_x", "peer_y")
"""The inputs that hold positions, and so change when nodes move."""
ALL_WANTS = ("all_wants", ("node",))
"""The channels that each node subscribes to, as bits. For protocols whose publishers know all subscribers."""


def is_input(field: Field) -> bool:
    """Return whether the engine may fill this field. A protocol's own metric may have any name, such as `degree`."""
    return isinstance(field.kind, Input) and not isinstance(field.kind, Count | Mean)


def _chosen(field: Field) -> Value:
    """Return a function that computes a node's flag: 1 if the parameter with this field's name selects the node."""
    return lambda network, v, peers: int(v in network.chosen[field.name])


def knows_places(spec: ProtocolSpec) -> bool:
    """Return whether the protocol reads node positions, so that the results of a run depend on them."""
    known = (f for layer in spec.layers for f in fields(layer.state) if is_input(f))
    return spec.nodes.reads_positions or any(f.name in PLACES for f in known)


class Inputs:
    """The inputs of a protocol that the engine fills; all others belong to the protocol's rules."""

    def __init__(self, spec: ProtocolSpec) -> None:
        declared = [(layer.key, f) for layer in spec.layers for f in fields(layer.state)]
        # Each entry is (layer key, field, function that computes the field's value for a node).
        self._filled = [
            (key, f, VALUES[f.name, f.axes])
            for key, f in declared
            if is_input(f) and (f.name, f.axes) in VALUES
        ]
        # A field that is named after a node-selecting parameter, such as `brokers`, gets a flag for the selected nodes.
        choices = {p.name for p in spec.all_params() if p.fills_input}
        self._filled += [(key, f, _chosen(f)) for key, f in declared if f.name in choices]
        self._places = [entry for entry in self._filled if entry[1].name in PLACES]
        self._with_all_wants = [key for key, f in declared if (f.name, f.axes) == ALL_WANTS]
        self.only_peers = any(field.name == "is_peer" for _, field, _ in self._filled)
        """Whether applications run on peers alone: on clients, where the network has some."""

    def fill(
        self, st: Any, network: LiveNetwork, peers: Sequence[Sequence[int]], nodes: Iterable[int]
    ) -> None:
        """Write the present values for these nodes into the state."""
        self._write(self._filled, st, network, peers, nodes)

    def fill_places(self, st: Any, network: LiveNetwork, peers: Sequence[Sequence[int]]) -> None:
        """Write the position inputs of all nodes into the state, after nodes have moved."""
        self._write(self._places, st, network, peers, range(len(peers)))

    def fill_wants(self, st: Any, topics: Channels, nodes: Sequence[int], *, of: Sequence[int]) -> None:
        """Write the channels that the nodes `of` subscribe to into the `all_wants` input of `nodes`."""
        for key in self._with_all_wants:
            table = getattr(st, key).all_wants
            for w in of:
                # Bit c is set if node w subscribes to channel c.
                wants = sum(1 << c for c, subscribers in topics.subscribers.items() if w in subscribers)
                for v in nodes:
                    table[v][w] = wants

    @staticmethod
    def _write(
        filled: Sequence[tuple[str, Field, Value]],
        st: Any,
        network: LiveNetwork,
        peers: Sequence[Sequence[int]],
        nodes: Iterable[int],
    ) -> None:
        """Compute each input in `filled` for these nodes, and store it in the state `st`."""
        for key, field, value in filled:
            column = getattr(getattr(st, key), field.name)
            for v in nodes:
                if field.axes:
                    column[v][:] = value(network, v, peers[v])
                else:
                    column[v] = value(network, v, peers[v])
