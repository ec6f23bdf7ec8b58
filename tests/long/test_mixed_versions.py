"""Runs nodes of this version together with nodes of Ringcast 2.2.0, which is taken from the Git history."""

import json
import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
RELEASE = "da61d74f"
PINNED = json.loads((ROOT / "tests/backend/real/message_versions.json").read_text("utf-8"))
PROTOCOLS = [name for name, x in PINNED.items() if "2.2.0" in x["settings"] and "Publish" in x["messages"]]
PROGRAM = """
import asyncio, json, sys
from contextlib import AsyncExitStack
from backend.real.node import Node
from engine import ENGINE_VERSION

async def exchange(node, degree):
    while len(node.neighbours) < degree:
        await asyncio.sleep(0.1)
    await node.publish(f"state/{node.name}", node.name, retain=True)
    await asyncio.sleep(5)  # some protocols spread a subscription only once, over the links in use
    node.subscribe("#")
    got = {}

    async def publish():
        while True:
            await node.publish("plain", node.name, qos=0)
            await node.publish("long", node.name * 3000)
            await asyncio.sleep(1)

    publishing.append(asyncio.create_task(publish()))
    async for m in node:
        print(f"{node.name}<{m.topic}<{m.sender}", file=sys.stderr)
        got[m.topic, m.sender] = m.payload == m.sender.encode() * (3000 if m.topic == "long" else 1)
        if len(got) == 9:
            return all(got.values()) and not {"malformed", "rule failed", "parts lost"} & node.counters.keys()

async def main():
    async with AsyncExitStack() as stack:
        nodes = {
            name: await stack.enter_async_context(Node(listen=0, name=name, peers=peers, protocol=sys.argv[1]))
            for name, peers in json.loads(sys.argv[2]).items()
        }
        print(json.dumps([ENGINE_VERSION, {name: x.address for name, x in nodes.items()}]), flush=True)
        results = asyncio.gather(*(exchange(x, 2 if name in "12" else 1) for name, x in nodes.items()))
        print(await asyncio.wait_for(results, 45), flush=True)
        await asyncio.Event().wait()

publishing = []
asyncio.run(main())
"""


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    folder = tmp_path_factory.mktemp("release")
    command = ["git", "archive", RELEASE, "backend", "engine", "ringcast"]
    archive = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip(f"the Git history lacks {RELEASE}")
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    return folder


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_all_kinds_of_messages_cross_a_line_of_alternating_old_and_new_nodes(release, protocol):
    """The line is 0 - 1 - 2 - 3, and nodes 0 and 2 are old. So each version also relays for the other version."""
    with ExitStack() as stack:

        def start(tree, peers):
            command = [sys.executable, "-c", PROGRAM, protocol, json.dumps(peers)]
            env = os.environ | {"PYTHONPATH": str(tree)}
            process = subprocess.Popen(command, cwd=tree, env=env, stdout=subprocess.PIPE, text=True)
            stack.enter_context(process)
            stack.callback(process.kill)
            return process, *json.loads(process.stdout.readline())

        old, old_version, addresses = start(release, {"0": [], "2": []})
        new, new_version, _ = start(ROOT, {"1": list(addresses.values()), "3": [addresses["2"]]})
        assert old_version == "2.2.0" != new_version
        assert [old.stdout.readline(), new.stdout.readline()] == ["[True, True]\n"] * 2
