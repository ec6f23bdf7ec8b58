"""Runs one node of a testbed: a host and a link as in `ringcast node`, which the testbed controls over a connection.

The testbed first sends a `Briefing`, and then the names and arguments of methods of `Watched`. The process answers only
`report`, so it never waits for the testbed. It ends with the testbed, even if the testbed is killed while a rule hangs.
"""

import asyncio
import marshal
import socket
import sys
from collections import namedtuple
from collections.abc import Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from inspect import getmembers
from multiprocessing.connection import Connection
from typing import Any, NamedTuple

from backend.real.context import Context
from backend.real.host import Host, Program
from backend.real.link import Address, Link
from backend.real.udp import Datagrams
from backend.system.lifeline import end_with_parent
from engine.core import storage
from engine.core.contents import Packed
from engine.core.declare import Env, ProtocolSpec
from engine.core.errors import PluginError
from engine.core.trace import DELIVER, DROP, FILTERED, RECV, SEND, Record
lazy from engine.registry import protocol

PAYLOAD = bytes(20)
"""A dummy payload of the size that the simulator assumes."""
CONTENTS = 1 << 20
FAILED_LINK = 2.0
"""The loss of a failed link, which is counted apart from a loss of 1."""
NODE_BITS = 8
"""The lowest bits of a mark, which is a message's trace id, hold the id of the sender."""


class Briefing(NamedTuple):
    """The configuration of a node's process. `marks` exceeds all trace ids that the node's earlier processes have used."""

    protocol: str
    is_plugin: bool
    env: tuple[int, int, int, int]
    par: dict[str, Any]
    v: int
    name: str
    inputs: dict[str, Any]
    peers: list[list[int]]
    addresses: list[Address]
    key: bytes
    marks: int
    names: Sequence[str]  # of all nodes
    position: tuple[float, float] | None


class Report(NamedTuple):
    """A node's activity since its previous report. `rows` has the changed fields, by their index in `storage.columns`."""

    rows: dict[int, bytes]
    records: list[Record]
    sent: list[int]  # messages, by kind
    entries: list[int]  # of their lists, or the fields of packed messages
    counters: dict[str, int]
    payloads: list[int]  # of packed messages
    own_counters: Mapping[str, float]  # of the protocol


def plain(value: Any) -> bytes:
    """Serialise a value for the control connection. In this version of the format, equal values give equal bytes."""
    return marshal.dumps(value, 2)


def columns_of(spec: ProtocolSpec, st: Any) -> list[Any]:
    """Return the columns of a state, in the order that `Report.rows` refers to."""
    layers = {layer.key: getattr(st, layer.key) for layer in spec.layers}
    return [getattr(layers[key], field.name) for key, field in storage.columns(spec)]


class Watched(Host):
    """A host that reports its state and its messages, and whose incoming links can fail."""

    def __init__(self, briefing: Briefing, connection: Connection, sock: socket.socket) -> None:
        """Build the node that `briefing` describes on the UDP socket `sock`. `connection` leads to the testbed."""
        spec, context = _protocol(briefing), Context(asyncio.get_running_loop())
        self._connection, self._addresses = connection, briefing.addresses
        self._datagrams = Datagrams(context, sock)
        listed = [briefing.addresses[w] for w in briefing.peers[briefing.v]]
        self._names = briefing.names
        self._channel_names: Sequence[str] = ()
        link = Link(context, briefing.v, briefing.name, {}, briefing.key, self._datagrams.send, listed)
        par = namedtuple("Par", list(briefing.par))(**briefing.par)
        program = Program(spec, Env(*briefing.env), par, CONTENTS)
        super().__init__(context, program, briefing.v, link, briefing.inputs, briefing.peers)
        self._columns, self.coordinates = columns_of(spec, self.st), briefing.position
        self._reported: dict[int, bytes] = {}
        self._records: list[Record] = []
        # For each kind of message, these lists count the sent messages, their list entries and their payloads.
        self._sent, self._entries, self._carried = ([0] * len(spec.messages) for _ in range(3))
        self._traced, self._marks = [wire.has_payload for wire in self._wires], briefing.marks
        self._losses: dict[Address, float] = {}

    # --- what the testbed calls, besides `request`

    def go(self, epoch: float) -> None:
        """Start the node. `epoch` is the monotonic time at which the run began."""
        self._datagrams.listen(self._receive_unless_lost)
        self.start(epoch)

    def publish_number(self, channel: int, publication: int) -> None:
        """Publish a dummy payload under the publication number that the scenario has chosen."""
        self.publish(channel, publication, PAYLOAD)

    def corrupt_object(self) -> None:
        """Call the method `corrupt` of the node's object."""
        self._handle_own(self._spec.nodes.at_corruption)

    def set_losses(self, losses: dict[int, float]) -> None:
        """Drop this share of the frames from each listed neighbour. The senders do not learn of the loss."""
        self._losses = {self._addresses[w]: share for w, share in losses.items()}

    def set_rows(self, rows: dict[int, Any]) -> None:
        """Overwrite fields of the state."""
        for k, row in rows.items():
            self._columns[k][self.v] = row
            self._reported.pop(k, None)

    def set_channel_names(self, names: list[str]) -> None:
        """Learn the names that the scenario gives to the channels."""
        self._channel_names = names

    def set_values(self, part: str, values: dict[str, Any]) -> None:
        """Overwrite entries of `st.par` or `st.content`."""
        for name, value in values.items():
            setattr(getattr(self.st, part), name, value)

    def report(self, traced: list[bool]) -> None:
        """Send the testbed a `Report` of the changed state, the trace and the counts, and reset the last two.

        `traced` says for each kind of message whether to trace it from here on.
        """
        rows = {k: plain(self._as_data(column[self.v])) for k, column in enumerate(self._columns)}
        changed = {k: row for k, row in rows.items() if self._reported.get(k) != row}
        counters = self._context.counters
        self._connection.send_bytes(
            plain(
                (
                    changed,
                    self._records,
                    self._sent,
                    self._entries,
                    dict(counters),
                    self._carried,
                    self.counters,
                )
            )
        )
        self._reported, self._records, self._traced = rows, [], traced
        self._sent, self._entries, self._carried = ([0] * len(traced) for _ in range(3))
        self.counters = dict.fromkeys(self.counters, 0)
        counters.clear()

    def _as_data(self, row: Any) -> Any:
        """Prepare a row for `plain`. The node's object becomes text, which is empty if it cannot be saved."""
        nodes = self._spec.nodes
        if not nodes.is_object(row):
            return row
        try:
            return nodes.saved(row)
        except PluginError as error:
            self._context.warn("not reported", f"the node's state is not shown, because {error.problem}")
            return ""

    def channel_names(self) -> Sequence[str]:
        return self._channel_names

    def node_name(self, w: int) -> str:
        return self._names[w] if 0 <= w < len(self._names) else str(w)

    # --- tracing

    def _receive_unless_lost(self, frame: bytes, address: Address) -> None:
        """Pass a frame to the link, or drop and count it at random according to the loss rate of its sender's link."""
        share = self._losses.get(address)
        if share is None or self.uniform(self.v) >= share:
            self._link.receive(frame, address)
        else:
            self._context.counters["lost on failed links" if share == FAILED_LINK else "lost by chance"] += 1

    def _mark(self, to: int, m: Any, values: list[Any]) -> int:
        """Count a sent message. If its kind is traced, record it and return its trace id; otherwise return 0."""
        kind = self._wire_of[type(m)].kind
        self._sent[kind] += 1
        # The testbed computes the sent bytes from the numbers of fields, payloads and list entries.
        if issubclass(type(m), Packed):
            self._entries[kind] += m.fields
            self._carried[kind] += m.payloads
        elif self._wires[kind].ends_in_list:
            self._entries[kind] += len(values[-1])
        if not self._traced[kind]:
            return 0
        self._marks += 1
        # The sender's id in the lowest bits makes the trace id unique among all nodes.
        mark = self._marks << NODE_BITS | self.v
        self._records.append((SEND, self._now, mark, self._cause or -1, self.v, to, kind, values))
        return mark

    def _note_arrival(self, mark: int, w: int, kind: int, passes: bool) -> None:
        """Add the message with trace id `mark` from node w to the trace: as received if it `passes`, or as filtered."""
        arrival = self._context.time() - self._epoch, mark, self.v, w, kind
        self._records.append((RECV, *arrival) if passes else (DROP, *arrival, FILTERED))

    def deliver(self, v: int, channel: int, publication: int) -> None:
        self._records.append((DELIVER, self._now, self._cause or -1, v, int(channel), int(publication)))


def _protocol(briefing: Briefing) -> ProtocolSpec:
    """Load the protocol that the briefing names."""
    if briefing.is_plugin:
        return protocol(briefing.protocol)
    # The registry would take several times as long to import, in each of the processes.
    module = import_module(f"engine.protocols.{briefing.protocol.replace('-', '_')}")
    declared = {spec.name: spec for _, spec in getmembers(module) if isinstance(spec, ProtocolSpec)}
    return declared[briefing.protocol]


async def _obey(connection: Connection, sock: socket.socket) -> None:
    """Create the node from the briefing, and execute the testbed's commands until the connection closes."""
    node, loop = (
        Watched(Briefing(*marshal.loads(connection.recv_bytes())), connection, sock),
        asyncio.get_running_loop(),
    )
    ended: asyncio.Future[None] = loop.create_future()

    def read() -> None:
        """Execute one command, which is the name of a method of the node and its arguments. Any error ends the node."""
        try:
            name, *args = marshal.loads(connection.recv_bytes())
            getattr(node, name)(*args)
        except Exception as error:
            loop.remove_reader(connection)
            ended.set_exception(error)

    loop.add_reader(connection, read)
    await ended


def main() -> None:
    """Run a node's process. The arguments are the file descriptors of the connection, the UDP socket and the lifeline."""
    end_with_parent(Connection(int(sys.argv[3])))
    with suppress(EOFError, ConnectionError):  # the testbed has ended
        asyncio.run(_obey(Connection(int(sys.argv[1])), socket.socket(fileno=int(sys.argv[2]))))
