"""Runs one process of `ringcast bench node`, which is a Ringcast node or a Zenoh router on loopback.

Its argument is a JSON object with `contender`, `k`, `port`, `peers` and `is_sink`. It answers each line of its input with
a line: `publish COUNT RATE` (0: as fast as possible), `arrivals`, or `cpu`.
"""

import asyncio
import json
import sys
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from importlib import import_module
from struct import Struct
from typing import Any

lazy from backend.real.node import Node

TOPIC = "bench"
PAYLOAD = Struct("!d24x")
"""32 bytes, which begin with the time of publishing."""
TUNED_LEASE_MS = 3200
"""As long as the time after which a node of Ringcast drops a silent neighbour."""
Publish = Callable[[bytes], Awaitable[None]]


async def _ringcast(stack: AsyncExitStack, me: dict[str, Any], arrived: Callable[[bytes], None]) -> Publish:
    """Start a Ringcast node and return its publish function. If the node is the sink, it passes payloads to `arrived`."""
    node = await stack.enter_async_context(Node(name=str(me["k"]), listen=me["port"], peers=me["peers"]))

    async def receive() -> None:
        async for message in node:
            arrived(message.payload)

    if me["is_sink"]:
        node.subscribe(TOPIC)
        stack.callback(asyncio.create_task(receive()).cancel)
    return lambda payload: node.publish(TOPIC, payload, qos=0)


async def _zenoh(stack: AsyncExitStack, me: dict[str, Any], arrived: Callable[[bytes], None]) -> Publish:
    """Start a Zenoh router and return its publish function. If the router is the sink, it passes payloads to `arrived`."""
    zenoh = import_module("zenoh")
    tuning = {"link": {"tx": {"lease": TUNED_LEASE_MS}}} if me["contender"] == "zenoh-tuned" else {}
    config = {
        "mode": "router",
        "scouting": {"multicast": {"enabled": False}, "gossip": {"enabled": False}},
        "listen": {"endpoints": [f"tcp/127.0.0.1:{me['port']}"]},
        # Only the end of a link with the higher port connects, so that each link has a single connection.
        "connect": {"endpoints": [f"tcp/127.0.0.1:{port}" for port in me["peers"] if port < me["port"]]},
        "transport": {"shared_memory": {"enabled": False}, **tuning},
    }
    session = stack.enter_context(zenoh.open(zenoh.Config.from_json5(json.dumps(config))))
    if me["is_sink"]:
        stack.enter_context(
            session.declare_subscriber(TOPIC, lambda sample: arrived(sample.payload.to_bytes()))
        )
    publisher = session.declare_publisher(TOPIC, congestion_control=zenoh.CongestionControl.BLOCK)

    async def publish(payload: bytes) -> None:
        publisher.put(payload)

    return publish


async def _serve(me: dict[str, Any]) -> None:
    """Start the node that the settings `me` describe, and answer commands from standard input until that ends.

    `publish COUNT RATE` sends COUNT messages at RATE per second, or without pauses if RATE is 0. `arrivals` is answered
    with the (time sent, time arrived) of each message since the last such command. All other commands, including
    `publish`, are answered with the CPU seconds of this process.
    """
    arrivals: list[tuple[float, ...]] = []
    async with AsyncExitStack() as stack:
        start = _ringcast if me["contender"] == "ringcast" else _zenoh
        publish = await start(
            stack, me, lambda data: arrivals.append((*PAYLOAD.unpack(data), time.monotonic()))
        )
        while words := (await asyncio.to_thread(sys.stdin.readline)).split():
            if words[0] == "publish":
                begin, rate = time.monotonic(), int(words[2])
                for k in range(int(words[1])):
                    if rate:
                        await asyncio.sleep(begin + k / rate - time.monotonic())
                    await publish(PAYLOAD.pack(time.monotonic()))
            reported = arrivals[:] if words[0] == "arrivals" else []
            del arrivals[: len(reported)]  # Zenoh's thread may append meanwhile
            sys.stdout.write(json.dumps(reported if words[0] == "arrivals" else time.process_time()) + "\n")
            sys.stdout.flush()


if __name__ == "__main__":
    asyncio.run(_serve(json.loads(sys.argv[1])))
