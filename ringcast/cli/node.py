"""Defines `ringcast node`, which runs one node on a real network, and `ringcast key`, which creates its key file."""

import argparse
import asyncio
import json
import logging
import signal
import sys
import threading
from collections.abc import Callable
from concurrent.futures import CancelledError
from contextlib import redirect_stdout, suppress
from functools import partial
from typing import Any

from backend.real.context import log, printable
from backend.real.delivery.topic_checks import MOST_PAYLOAD, check
from backend.real.keys import write_key
from backend.real.node import LINGER_S, Node
from backend.real.udp import PORT, loopback_address
from engine.registry import check_used
from ringcast.cli.commands import add_command
lazy from backend.real.mqtt.bridge import Bridge  # other commands start faster without paho

MQTT_PORT = 1883
PROTOCOL = "psvr2"


class _OneInterface(argparse.Action):
    """Stores the value of `--interface`, and refuses a second value, which would otherwise replace the first."""

    def __call__(self, parser: Any, namespace: Any, value: Any, option: str | None = None) -> None:
        if namespace.interface is not None:
            raise argparse.ArgumentError(
                self, "a node uses only one interface; for several, use --listen 0.0.0.0 and list each --peer"
            )
        namespace.interface = value


def add_to(commands: Any) -> None:
    """Add the commands `node` and `key` to the parser."""
    add = (node := add_command(commands, "node")).add_argument
    add(
        "--listen",
        metavar="ADDRESS",
        help=f"the UDP address of this node: HOST:PORT, HOST, or a PORT on loopback (default: 127.0.0.1:{PORT})",
    )
    add(
        "--peer",
        action="append",
        default=[],
        metavar="ADDRESS",
        help="the address of a neighbour; can be repeated",
    )
    add(
        "--interface",
        action=_OneInterface,
        metavar="NAME",
        help="find the neighbours by link-local multicast on this interface (Linux)",
    )
    add(
        "--key-file",
        metavar="FILE",
        help="the shared key from `ringcast key`; required beyond loopback (default: a private key for this user's nodes)",
    )
    add("--name", help="a name that no other node has (default: the machine's name with a random suffix)")
    add(
        "--subscribe",
        action="append",
        default=[],
        metavar="FILTER",
        help="print the messages on these topics, with + and # as wildcards; can be repeated",
    )
    add("--publish", metavar="TOPIC", help="publish each line of standard input on this topic")
    add(
        "--qos",
        type=int,
        choices=(0, 1),
        default=1,
        help="1 (default) repairs losses, and 0 sends each line once",
    )
    add(
        "--mqtt",
        metavar="HOST:PORT",
        help="experimental: publish the messages of the MQTT broker on this machine, and pass it the messages for "
        "--subscribe (default: all) instead of printing them",
    )
    add("--protocol", help=f"the protocol, the same on all nodes (default: {PROTOCOL})")
    add(
        "--param",
        action="append",
        default=[],
        type=_parameter,
        metavar="NAME=VALUE",
        help="a parameter of the protocol, the same on all nodes; can be repeated",
    )
    add(
        "--nodes",
        type=int,
        default=64,
        metavar="N",
        help="an upper bound for the number of nodes, the same on all nodes (default: %(default)s)",
    )
    add(
        "--position",
        type=_position,
        metavar="X,Y",
        help="the coordinates of this node, for a protocol that reads self.position; use --position=-3,4 if X < 0",
    )
    node.set_defaults(run=_node)

    key = add_command(commands, "key")
    key.add_argument("file", metavar="FILE", help="the new file, to be copied to every machine")
    key.set_defaults(run=_key)


def _parameter(text: str) -> tuple[str, Any]:
    """Parse NAME=VALUE. The value is read as JSON if possible, and otherwise as text."""
    name, equals, value = text.partition("=")
    if not equals:
        raise argparse.ArgumentTypeError(f"{text!r} is not NAME=VALUE, such as hello_s=0.5")
    try:
        return name, json.loads(value)
    except ValueError:
        return name, value


def _position(text: str) -> tuple[float, float]:
    """Parse X,Y."""
    try:
        x, y = map(float, text.split(","))
    except ValueError:
        raise argparse.ArgumentTypeError(f"{text!r} is not X,Y, such as 12.5,40") from None
    return x, y


def _key(args: argparse.Namespace) -> int:
    write_key(args.file)
    print(f"Wrote {args.file}. Copy it to every machine, and start the nodes with --key-file {args.file}")
    return 0


def survive_closed_pipes() -> None:
    """Let a write to a closed pipe or connection raise an exception, instead of ending the process silently."""
    if sys.platform != "win32" and threading.current_thread() is threading.main_thread():
        signal.signal(signal.SIGPIPE, signal.SIG_IGN)


def _node(args: argparse.Namespace) -> int:
    """Run a node until the user stops it, and then log its counters."""
    logging.basicConfig(format="%(message)s")
    log.setLevel(logging.INFO)
    survive_closed_pipes()
    if args.publish is not None:
        # Refuse an invalid topic before the node starts.
        check(args.publish, b"", args.qos)
    args.protocol = PROTOCOL if args.protocol is None else args.protocol
    check_used(args.plugin, [args.protocol], "--protocol {}")
    broker = None if args.mqtt is None else loopback_address(args.mqtt, "--mqtt", MQTT_PORT)
    if broker and args.name is None:
        log.warning("without a fixed --name, the broker misses what is published while this node restarts")
    node = Node(
        listen=args.listen,
        peers=args.peer,
        interface=args.interface,
        key_file=args.key_file,
        name=args.name,
        protocol=args.protocol,
        params=dict(args.param),
        nodes=args.nodes,
        position=args.position,
    )
    node.confirm_s = LINGER_S  # the command ends only when the user stops it
    # Windows' default loop cannot watch a socket. What a plug-in prints is not a message.
    runner = asyncio.Runner(loop_factory=asyncio.SelectorEventLoop)
    with runner, redirect_stdout(sys.stderr), suppress(KeyboardInterrupt):
        runner.run(_serve(node, args, broker))
    log.info("stopped; %s", ", ".join(f"{name}: {count:,}" for name, count in node.counters.items()))
    return 0


async def _serve(node: Node, args: argparse.Namespace, broker: tuple[str, int] | None) -> None:
    """Connect the node to standard input and output, or to the MQTT broker, until it is stopped.

    The node keeps relaying after the end of its input.
    """
    loop, stop = asyncio.get_running_loop(), asyncio.Event()
    if sys.platform != "win32":
        loop.add_signal_handler(signal.SIGTERM, stop.set)
    async with node:
        bridge = None
        if broker is not None:
            bridge = Bridge(node, *broker)
        # Without --subscribe, a bridge to a broker subscribes to all topics ("#").
        for topic_filter in args.subscribe or ["#"] * (broker is not None):
            node.subscribe(topic_filter)
        if args.publish is not None:
            await node.ready_to_publish(args.qos)  # refuses a protocol that serves no applications
            _in_background(partial(_publish_lines, node, loop, args.publish, args.qos))
        where = node.address + (f" on {args.interface}" if args.interface else "")
        log.info("node %s runs %s at %s; Ctrl-C stops it", node.name, args.protocol, where)
        if bridge is None:
            _in_background(partial(_print_messages, node, loop, stop))
            await stop.wait()
        else:
            await bridge.run(stop)


def _publish_lines(node: Node, loop: asyncio.AbstractEventLoop, topic: str, qos: int) -> None:
    """Publish each line of standard input, and skip lines that are too long for one message. This runs in a thread."""

    async def publish(payload: bytes) -> None:
        await node.publish(topic, payload, qos=qos)

    with open(0, "rb", closefd=False) as lines:
        # The two extra bytes are for the line ending.
        while line := lines.readline(MOST_PAYLOAD + 2):
            payload = line.removesuffix(b"\n").removesuffix(b"\r")
            if len(payload) <= MOST_PAYLOAD:
                asyncio.run_coroutine_threadsafe(publish(payload), loop).result()
                continue
            log.warning("a line is not published, because it has more than %s bytes", f"{MOST_PAYLOAD:,}")
            # Discard the rest of the long line.
            while line and not line.endswith(b"\n"):
                line = lines.readline(MOST_PAYLOAD)


def _print_messages(node: Node, loop: asyncio.AbstractEventLoop, stop: asyncio.Event) -> None:
    """Print each received message on standard output, and set `stop` when that is closed. This runs in a thread."""
    with suppress(OSError), open(1, "wb", closefd=False) as out:
        while True:
            message = asyncio.run_coroutine_threadsafe(node.__anext__(), loop).result()
            line = f"{message.topic} {message.sender}: {message.payload.decode(errors='backslashreplace')}"
            out.write(printable(line).encode() + b"\n")
            out.flush()
    loop.call_soon_threadsafe(stop.set)  # nobody reads any more, as after `| head`


def _in_background(work: Callable[[], None]) -> None:
    """Do blocking input or output in a thread, so that a slow terminal or pipe cannot delay the protocol's timers."""

    def until_stopped() -> None:
        with suppress(
            RuntimeError, StopAsyncIteration, CancelledError, OSError
        ):  # the node or the input has ended
            work()

    threading.Thread(target=until_stopped, daemon=True).start()
