"""Implements `ringcast bench node`: compare real nodes with Zenoh in latency, throughput, memory and failover time.

Every node is a process on loopback, and messages have 32 bytes and QoS 0. A line of five nodes gives the first results,
which are those of the node in the middle. For the pause, two relays connect a publisher with a subscriber, and the relay
in use is suspended: its links then fall silent, and no connection is closed. The pause is the longest gap between two
arrivals after that. Ringcast encrypts its frames, whereas Zenoh, which needs the package eclipse-zenoh, uses plain TCP.
"""

import argparse
import json
import socket
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from importlib.metadata import version
from importlib.util import find_spec
from itertools import pairwise
from statistics import median
from typing import Any

import psutil

from backend.system.extras import how_to_install
from backend.system.terminal import count
from engine.core.errors import ScenarioError
from ringcast.research.bench.harness import add_write_option
from ringcast.research.bench.report import machine, peak_mb, publish_csv, table, three_digits
from ringcast.research.line_process import LineProcess

CSV = "benchmarks/node.csv"
CONTENDERS = {"ringcast": "Ringcast, PSVR 2", "zenoh": "Zenoh", "zenoh-tuned": "Zenoh, lease of 3.2 s"}
LINE, DIAMOND = ((0, 1), (1, 2), (2, 3), (3, 4)), ((0, 1), (0, 2), (1, 3), (2, 3))
PACED_RATE, PROBE_RATE = 1000, 50
SETTLE_S, PATIENCE_S = 4.0, 60.0
HEAD = (
    "contender",
    "latency per hop, ms",
    "relayed per CPU second, in a burst",
    f"the same at {PACED_RATE:,} per second",
    "lost",
    "memory, MB",
    "pause, s",
)


class Process:
    """A child process that runs one node with `node_process`, and takes commands on its standard input."""

    def __init__(self, stack: ExitStack, **me: Any) -> None:
        """Start the process, which is killed when `stack` closes. `me` holds the settings that `node_process` expects."""
        command = [sys.executable, "-m", "ringcast.research.bench.node_process", json.dumps(me)]
        self.popen = stack.enter_context(LineProcess(command))
        stack.callback(self.popen.kill)

    def tell(self, line: str) -> None:
        """Give a command, without waiting for its answer."""
        self.popen.send(line)

    def ask(self, line: str) -> Any:
        """Send a command, and return the process's JSON answer."""
        self.tell(line)
        return json.loads(self.popen.receive())


@contextmanager
def _network(contender: str, links: Sequence[tuple[int, int]]) -> Iterator[list[Process]]:
    """Start a process for each node of these links, and yield them once messages get from the first node to the last.

    `contender` names the software that the nodes run, and is a key of `CONTENDERS`.
    """
    nodes = range(links[-1][1] + 1)
    with ExitStack() as stack:
        # Find a free port for each node by binding sockets, which are closed again before the nodes start.
        kind = socket.SOCK_DGRAM if contender == "ringcast" else socket.SOCK_STREAM
        sockets = [stack.enter_context(socket.socket(type=kind)) for _ in nodes]
        for sock in sockets:
            sock.bind(("127.0.0.1", 0))
        ports = sorted(sock.getsockname()[1] for sock in sockets)
        stack.close()
        processes = []
        for k in nodes:
            # If node k is one end of the link (a, b), then a + b - k is the other end.
            peers = [ports[a + b - k] for a, b in links if k in (a, b)]
            processes.append(
                Process(stack, contender=contender, k=k, port=ports[k], peers=peers, is_sink=k == nodes[-1])
            )
            # The answer shows that the node has started.
            processes[-1].ask("cpu")
        # Send single probes until a probe arrives, which shows that a route exists.
        for _ in _patiently(contender):
            if _send(processes, 1, 0):
                break
        time.sleep(SETTLE_S)
        # Fetching the arrivals clears them, so that late probes are not counted in a measurement.
        processes[-1].ask("arrivals")
        yield processes


def _patiently(contender: str) -> Iterator[None]:
    """Yield repeatedly for `PATIENCE_S` seconds, and then raise ScenarioError. This gives a polling loop its timeout."""
    end = time.monotonic() + PATIENCE_S
    while time.monotonic() < end:
        yield
    raise ScenarioError(
        "--contender", contender, "a less busy machine", f"nothing arrived for {PATIENCE_S:g} s"
    )


def _send(processes: list[Process], messages: int, rate: int) -> list[list[float]]:
    """Publish messages at the first node, and return the send and arrival time of each that reaches the last node.

    `rate` is in messages per second; 0 sends them as fast as possible.
    """
    processes[0].ask(f"publish {messages} {rate}")
    arrivals: list[list[float]] = []
    while len(arrivals) < messages:
        time.sleep(0.5)
        # If nothing has arrived for half a second, the remaining messages count as lost.
        if not (latest_arrivals := processes[-1].ask("arrivals")):
            break
        arrivals += latest_arrivals
    return arrivals


def _relayed(processes: list[Process], messages: int, rate: int) -> tuple[float, int]:
    """Publish messages, and return how many the middle node relays per CPU second, and how many are lost."""
    before = processes[2].ask("cpu")
    arrived = len(_send(processes, messages, rate))
    return arrived / (processes[2].ask("cpu") - before), messages - arrived


def _pause(contender: str) -> float:
    """Measure failover: suspend the active relay of two, and return the longest gap between arrivals in seconds."""
    with _network(contender, DIAMOND) as processes:
        cpu_before = {relay: relay.ask("cpu") for relay in processes[1:3]}
        _send(processes, PACED_RATE, PACED_RATE)
        # The relay that has used more CPU time is the one on the route.
        active_relay = max(cpu_before, key=lambda relay: float(relay.ask("cpu") - cpu_before[relay]))
        # Keep publishing in the background while the relay is suspended.
        processes[0].tell(f"publish {int(2 * PATIENCE_S * PROBE_RATE)} {PROBE_RATE}")
        time.sleep(1.0)
        psutil.Process(active_relay.popen.pid).suspend()
        failed_at, arrivals = time.monotonic(), []
        # Each arrival is [time sent, time arrived]. Wait for a message that was sent over 5 s after the failure.
        for _ in _patiently(contender):
            time.sleep(0.5)
            arrivals += processes[-1].ask("arrivals")
            if arrivals and arrivals[-1][0] > failed_at + 5.0:  # after the protocol's own timeout, too
                break
    return float(max(b[1] - a[1] for a, b in pairwise(arrivals)))


def _row(contender: str, burst: int, faults: int) -> list[str]:
    """Measure latency, throughput, loss, memory and failover time of Ringcast or Zenoh, and return the table row.

    `burst` is the number of messages that are sent as fast as possible, and `faults` the number of failovers to time.
    """
    with _network(contender, LINE) as processes:
        latency_s = median(arrived - sent for sent, arrived in _send(processes, 2 * PROBE_RATE, PROBE_RATE))
        burst_throughput, lost_in_burst = _relayed(processes, burst, 0)
        paced_throughput, lost_paced = _relayed(processes, min(burst, 3 * PACED_RATE), PACED_RATE)
        memory_mb = peak_mb(processes[2].popen.pid)
    # The fixed width makes the texts sort in numerical order.
    pauses = sorted(f"{_pause(contender):5.1f}" for _ in range(faults))
    numbers = [
        three_digits(1000 * latency_s / len(LINE)),
        *(f"{round(x, -2):,.0f}" for x in (burst_throughput, paced_throughput)),
    ]
    # Show "shortest to longest", or a single number if both are equal.
    pause = " to ".join(dict.fromkeys(x.strip() for x in (pauses[0], pauses[-1])))
    return [CONTENDERS[contender], *numbers, f"{lost_in_burst + lost_paced:,}", f"{memory_mb:.0f}", pause]


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--contender",
        action="append",
        choices=CONTENDERS,
        help="default: all; Zenoh needs the package eclipse-zenoh",
    )
    parser.add_argument(
        "--burst", type=count, default=30_000, help="messages in the burst (default %(default)s)"
    )
    parser.add_argument(
        "--faults", type=count, default=3, help="silent failures to measure (default %(default)s)"
    )
    add_write_option(parser, [CSV])


def measure(args: argparse.Namespace) -> int:
    """Print a row for each contender."""
    has_zenoh = find_spec("zenoh") is not None
    chosen = args.contender or list(CONTENDERS)
    rows = [_row(name, args.burst, args.faults) for name in chosen if name == "ringcast" or has_zenoh]
    zenoh = (
        f"Zenoh {version('eclipse-zenoh')}"
        if has_zenoh
        else f"Zenoh is not installed ({how_to_install('eclipse-zenoh')})"
    )
    publish_csv(f"{table(HEAD, rows)}\n\n{machine()}; {zenoh}.\n", CSV, args.write)
    return 0
