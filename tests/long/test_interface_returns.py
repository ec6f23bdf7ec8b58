"""Tests in network namespaces that a node survives the removal and the return of its interface."""

import subprocess
import sys
from contextlib import ExitStack

from backend.real.keys import write_key
from tests.long.namespaces import namespaces, run

PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}


def test_a_message_published_while_the_network_interface_is_gone_arrives_after_it_returns(tmp_path):
    write_key(tmp_path / "key")
    with namespaces([(0, 1)]) as network, ExitStack() as stack:

        def plug():
            add = f"link add wlan0 type veth peer name wlan0 netns {network.name(1)}"
            run("ip", "-n", network.name(0), *add.split())
            for k in 0, 1:
                run("ip", "-n", network.name(k), "link", "set", "wlan0", "up")

        def start(k, *options):
            node = [sys.executable, "-m", "ringcast", "node", "--key-file", tmp_path / "key"]
            command = ["timeout", "120", *network.inside(k), *node, "--interface", "wlan0", *options]
            process = stack.enter_context(subprocess.Popen(command, **PIPES))
            stack.callback(process.terminate)
            assert any(" runs " in line for line in process.stderr)
            return process

        plug()
        display = start(0, "--subscribe", "count")
        sensor = start(1, "--name", "sensor", "--publish", "count")
        print("before", file=sensor.stdin, flush=True)
        assert display.stdout.readline() == "count sensor: before\n"
        run("ip", "-n", network.name(0), "link", "del", "wlan0")
        assert any("the interface wlan0 has disappeared" in line for line in sensor.stderr)
        print("meanwhile", file=sensor.stdin, flush=True)
        plug()
        assert display.stdout.readline() == "count sensor: meanwhile\n"
