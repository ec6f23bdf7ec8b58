"""Runs each node of a testbed as a process on loopback, and presents their state and trace as a simulator's.

`run(until)` waits until the wall clock has reached that time, and then asks all processes for a report at once. The
judges therefore see the state of nearly one moment, and `Run`, the report and the web UI work as for a simulation.

A failed node is killed and replaced by a new process, which waits until the node is restored. A failed link drops
frames at the receiver. A memory fault is drawn here, from the simulator's random stream, and sent to the node.

Unlike a node of `ringcast node`, a process has a slot for each neighbour of the scenario from its start, so its rows
have the shape that the judges expect. A node's object arrives pickled, but only over the socket pair of its own process.
"""

import marshal
import os
import socket
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from multiprocessing.connection import Connection, Pipe
from pathlib import Path
from typing import Any

from backend.real.frames import KEY_BYTES
from backend.real.watched import FAILED_LINK, Briefing, Report, columns_of, plain
from engine.core import storage
from engine.core.contents import publications_in
from engine.core.declare import NONE, Content, Count, Mean, Overflows
from engine.core.errors import ScenarioError
from engine.core.medium.meter import KIND_BYTES, PUBLISHED, UPKEEP
from engine.core.rng import Stream
from engine.core.trace import DEAD_LINK, DEAD_NODE, FILTERED, LOSS, SEND, Record
from engine.interpreted.simulator import Simulator

FRESH_S = 0.02
"""Reports of this age still count as the present state."""
ANSWER_S = 120.0
"""A process that does not answer within this time is taken to hang. A start on a loaded machine is slow."""
TRAVEL_S = 1.0
"""A publication counts as in transit for this time after it was last sent, which covers the link's retries."""
MARKS_PER_PROCESS = 1 << 32
DROP_COUNTERS = {
    "lost by chance": LOSS,
    "lost on failed links": DEAD_LINK,
    "lost at failed nodes": DEAD_NODE,
    "filtered": FILTERED,
}
PACKAGES = Path(__file__).parents[2]


class Process:
    """Starts the process of one node, and holds the connection that controls it."""

    def __init__(self, briefing: Briefing, sock: socket.socket) -> None:
        """Start a Python process for the node that `briefing` describes, and send it that briefing.

        The process inherits a control connection, the UDP socket `sock`, and a pipe that closes when this process ends.
        """
        self._name = briefing.name
        ours, theirs = socket.socketpair()
        watched_end, self._lifeline = Pipe(duplex=False)
        with theirs, watched_end:
            descriptors = theirs.fileno(), sock.fileno(), watched_end.fileno()
            code = f"import sys; sys.path.append({str(PACKAGES)!r}); from backend.real.watched import main; main()"
            # In its own session, so that Ctrl-C reaches only the testbed. What a plug-in prints is not part of a report.
            self.popen = subprocess.Popen(
                [sys.executable, "-P", "-c", code, *map(str, descriptors)],
                stdin=subprocess.DEVNULL,
                stdout=2,
                pass_fds=descriptors,
                start_new_session=True,
            )
        self._connection = Connection(ours.detach())
        self.tell(*briefing)

    def tell(self, *message: Any) -> None:
        """Send a command to the process. If the process has ended, the next call of `report` raises an error."""
        with suppress(ConnectionError):
            self._connection.send_bytes(plain(message))

    def report(self) -> Report:
        """Wait for the process's answer to the command `report`. Raise ScenarioError if the process hangs or has ended."""
        problem = f"its process has not answered for {ANSWER_S:g} s"
        try:
            if self._connection.poll(ANSWER_S):
                return Report(*marshal.loads(self._connection.recv_bytes()))
        except EOFError, ConnectionError:
            problem = f"its process has ended unexpectedly, with code {self.popen.wait()}"
        raise ScenarioError(
            "node", self._name, "rules that return, and enough memory for all processes", problem
        )

    def kill(self) -> None:
        """End the process with SIGKILL."""
        self.popen.kill()
        self.popen.wait()
        self._connection.close()
        self._lifeline.close()


class Mirror(Simulator):
    """A simulator that runs no rule itself, but copies the state of real processes and forwards commands to them.

    Call `open` before the first `run`, and always call `close`.
    """

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.event_queue.replace([])
        self.processes: dict[int, Process] = {}
        self.counters: Counter[str] = Counter()
        self._channels_told = 0
        self.lag_s = 0.0  # the longest time by which a command or sample was late
        self.travelling: dict[
            int, tuple[float, Any]
        ] = {}  # by publication: when it was last sent, and the message
        self._columns = columns_of(self.spec, self.st)
        self._sockets: list[socket.socket] = []
        self._key, self._spawned = os.urandom(KEY_BYTES), 0
        self._wanted: list[set[int]] = [set() for _ in self.peers]
        self._held: list[Record] = []
        self._content = b""
        self._epoch: float | None = None
        self._reported_s = 0.0

    def open(self) -> None:
        """Start the processes, and wait until all are ready."""
        for _ in range(self.n):
            self._sockets.append(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
            self._sockets[-1].bind(("127.0.0.1", 0))
            self._sockets[-1].setblocking(False)
        for v in range(self.n):
            self._spawn(v)
        import_module("engine.core.bulk_draw")  # with numpy, whose import would delay the first memory fault
        self._read_reports()

    def close(self) -> None:
        """End all processes."""
        while self.processes:
            self.processes.popitem()[1].kill()
        for sock in self._sockets:
            sock.close()

    def _spawn(self, v: int) -> None:
        """Start a new process for node v, and send it the protocol, its parameters and the network.

        The node runs no rule before `_go` is called.
        """
        spec, st, self._spawned = self.spec, self.st, self._spawned + 1
        # A parameter that selects nodes has a field of the same name, which says whether this node is selected.
        node_selections = {p.name for p in spec.all_params() if p.fills_input}
        # A new process takes over the totals of the node's previous process, because a crash does not reset them.
        inputs = {
            f"{key}.{variable.name}": column[v]
            for (key, variable), column in zip(storage.columns(spec), self._columns, strict=True)
            if variable.name in node_selections or isinstance(variable.kind, Count | Mean | Overflows)
        }
        briefing = Briefing(
            spec.name,
            spec.origin is not None,
            (st.env.n, st.env.root, st.env.channels, st.env.crowded),
            {name: getattr(st.par, name) for name in st.par._fields},
            v,
            self.names[v],
            inputs,
            self.peers,
            [sock.getsockname() for sock in self._sockets],
            self._key,
            self._spawned * MARKS_PER_PROCESS,
            list(self.names),
            self.net.position(v),
        )
        self.processes[v] = Process(briefing, self._sockets[v])

    def _discard_frames(self, v: int) -> None:
        """Count and drop the frames that have arrived while the node was off."""
        with suppress(BlockingIOError):
            while True:
                self._sockets[v].recv(1)
                if not self.alive[v]:  # at the start, neighbours may be a moment ahead
                    self.counters["lost at failed nodes"] += 1

    def _go(self, v: int) -> None:
        """Send node v the content tables, link losses and subscriptions, and let its protocol start."""
        self._discard_frames(v)
        if self._content:
            self.processes[v].tell("set_values", "content", marshal.loads(self._content))
        self._tell_losses([v])
        self.processes[v].tell("go", self._epoch)
        for channel in sorted(
            self._wanted[v]
        ):  # the simulator keeps subscriptions; an application repeats them
            self.processes[v].tell("request", "subscribe", channel)

    # --- time

    def clock(self) -> float:
        """Return the seconds since the nodes started. The first call starts them."""
        if self._epoch is None:
            self._epoch = time.monotonic()
            for v in range(self.n):
                self._go(v)
        return time.monotonic() - self._epoch

    def run(self, until: float, budget: int | None = None) -> bool:
        """Sleep until `until` seconds of real time have passed since the start, and fetch the processes' state and trace.

        `budget` is ignored, and the result is always True: the requested time has been reached.
        """
        time.sleep(max(0.0, until - self.clock()))
        # Fetch reports unless the previous reports are recent enough, and note how far this call is behind the clock.
        if until > self._reported_s + FRESH_S:
            self.lag_s = max(self.lag_s, self.clock() - until)
            self._read_reports()
        self.now = max(self.now, float(until))
        # Only records up to the latest report enter the trace, because a later record may follow from a record that its
        # node has yet to report. Index 1 of a record is its time.
        complete_until_s = min(self.now, self._reported_s)
        self.trace += [record for record in self._held if record[1] <= complete_until_s]
        self._held = [record for record in self._held if record[1] > complete_until_s]
        # A publication no longer counts as in transit once `TRAVEL_S` has passed since it was last sent.
        self.travelling = {
            publication: last_send
            for publication, last_send in self.travelling.items()
            if last_send[0] > self.now - TRAVEL_S
        }
        return True

    def _read_reports(self) -> None:
        """Ask all running processes for a report, and merge the reports into the state, the trace and the counters."""
        self._reported_s = 0.0 if self._epoch is None else self.clock()
        self._tell_running("report", self.traced)
        for v in range(self.n):
            if self.alive[v]:
                self._take(v, self.processes[v].report())
            else:
                self._discard_frames(v)
        for name, reason in DROP_COUNTERS.items():
            self.dropped[reason] = self.counters[name]
        # Order the records of all nodes by their time.
        self._held.sort(key=lambda record: record[1])

    def _take(self, v: int, report: Report) -> None:
        """Merge the report of node v into the state, the pending trace records and the counters."""
        for column_index, data in report.rows.items():
            row = marshal.loads(data)
            # The Python object of a node arrives serialised as text.
            if isinstance(row, str):
                row = self.spec.nodes.restored(row, self.st, self.net)
            self._columns[column_index][v] = row
        for record in report.records:
            # A SEND record has its time at index 1, and ends in the message's kind and field values. Rebuild the message.
            if record[0] == SEND:
                message = self.spec.messages[record[6]].type(
                    *(tuple(value) if type(value) is list else value for value in record[7])
                )
                record = (*record[:7], message)
                self._note_travel(record[1], message)
                if self.traffic_row(record[6], message) == PUBLISHED:
                    self.count_publications(message)
                elif self.sizes[record[6]][0] == PUBLISHED:
                    # The totals below are by kind, so a frame without a publication moves to the control overhead.
                    size = self.frame_bytes(record[6], message)
                    self._count_sent(v, record[6], PUBLISHED, -1, -size)
                    self._count_sent(v, record[6], UPKEEP, 1, size)
            self._held.append(record)
        # The sent bytes follow from the numbers of messages, list entries and payloads for each kind of message.
        totals = zip(report.sent, report.entries, report.payloads, strict=True)
        for kind, (count, entries, payloads) in enumerate(totals):
            row, message_bytes, entry_bytes = self.sizes[kind]
            self.counts[kind] += count
            size = count * message_bytes + entries * entry_bytes + payloads * self.payload_bytes
            self._count_sent(v, kind, row, count, size)
        self.messages_by[v] += sum(report.sent)
        self.sent_by[v] += sum(report.sent)
        self.events += sum(report.sent)
        self.counters.update(report.counters)
        for name, amount in report.own_counters.items():
            self.own_counters[name] += amount

    def _count_sent(self, v: int, kind: int, row: int, transmissions: int, size: int) -> None:
        """Add transmissions of node v with `size` bytes in total to the counters of this `traffic_row`."""
        self.traffic[row][v] += size
        self.by_kind[kind][row] += transmissions
        self.by_kind[kind][KIND_BYTES + row] += size

    def _note_travel(self, t: float, m: Any) -> None:
        """Record that the publications in message m were in transit at time t."""
        for publication in publications_in(m):
            self.travelling[publication] = t, m

    # --- commands

    def start_object(self, v: int) -> None:
        """Do nothing, because each process starts its node's object itself."""

    def inject(self, v: int, m: Any, slot: int = NONE) -> None:
        """Forward a publish, subscribe or unsubscribe request, or a memory fault, to the process of node v if it runs."""
        if not self.alive[v]:
            return
        if m is self.spec.nodes.at_corruption:
            self.processes[v].tell("corrupt_object")
            return
        # A request may refer to a filter or event that the processes do not know yet, so changed tables are sent first.
        if self.spec.by_content:
            tables = {name: getattr(self.st.content, name) for name in Content._fields}
            if (content := plain(tables)) != self._content:
                self._content = content
                self._tell_running("set_values", "content", tables)
        if len(self.channel_names) > self._channels_told:
            self._channels_told = len(self.channel_names)
            self._tell_running("set_channel_names", list(self.channel_names))
        service = self.spec.messages[self.kinds[type(m)]].name
        if service == "publish":
            self._note_travel(self.now, m)
            self.processes[v].tell("publish_number", *m)
        else:
            # Track the node's channels, so that `_go` can subscribe again after a restart. `m[0]` is the channel.
            (self._wanted[v].add if service == "subscribe" else self._wanted[v].discard)(m[0])
            self.processes[v].tell("request", service, *m)
            self._read_reports()

    def _tell_running(self, *message: Any) -> None:
        for v in range(self.n):
            if self.alive[v]:
                self.processes[v].tell(*message)

    def set_alive(self, v: int, alive: bool) -> None:
        """Start node v, or kill its process and prepare a new process that waits until the node is restored."""
        if alive:
            self.processes[v].tell(
                "set_values", "par", {x: getattr(self.st.par, x) for x in self.st.par._fields}
            )
            self.processes[v].tell("set_channel_names", list(self.channel_names))
            self._go(v)
        else:
            self._read_reports()
            self.processes.pop(v).kill()
            self._spawn(v)
        super().set_alive(v, alive)

    def set_links(self, works: Mapping[tuple[int, int], bool]) -> None:
        super().set_links(works)
        self._tell_losses(sorted({w for _, w in works}))

    def set_loss(self, share: float) -> None:
        super().set_loss(share)
        self._tell_losses(range(self.n))

    def set_link_losses(self, losses: Mapping[tuple[int, int], float]) -> None:
        super().set_link_losses(losses)
        self._tell_losses(sorted({w for _, w in losses}))

    def _tell_losses(self, receivers: Sequence[int]) -> None:
        """Send each of these nodes the loss rates of its incoming links."""
        for w in receivers if self.processes else ():
            # Each pair is a neighbour v of w, and the index j of w among the neighbours of v.
            incoming = zip(self.peers[w], self.reverse_slots[w], strict=True)
            losses = {v: self.loss[v][j] if self.works[v][j] else FAILED_LINK for v, j in incoming}
            self.processes[w].tell("set_losses", {v: share for v, share in losses.items() if share})

    def corrupt(self, stream: Stream, nodes: list[int], **which: Any) -> None:
        """Corrupt the local copy of these nodes' state as the simulator does, and send the changes to their processes."""
        self._read_reports()
        declared = enumerate(storage.columns(self.spec))
        columns = {
            index: self._columns[index]
            for index, (key, field) in declared
            if f"{key}.{field.name}" not in self.spec.nodes.object_fields
        }
        # Serialise the rows before the fault, so that only the rows that it changes are sent.
        before = {v: {index: plain(column[v]) for index, column in columns.items()} for v in nodes}
        super().corrupt(stream, nodes, **which)
        # A process may have set a derived field since its report, so the reset is always sent.
        reset = {k for k, (_, field) in enumerate(storage.columns(self.spec)) if field.is_reset_by_faults}
        for v in nodes:
            rows = {
                index: column[v]
                for index, column in columns.items()
                if index in reset or plain(column[v]) != before[v][index]
            }
            if self.alive[v]:
                self.processes[v].tell("set_rows", rows)

    def set_parameter(self, name: str, value: int) -> None:
        super().set_parameter(name, value)
        self._tell_running("set_values", "par", {name: value})
