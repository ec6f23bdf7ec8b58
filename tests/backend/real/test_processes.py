"""Tests nodes with real sockets and processes on loopback. The tests wait for states, so they pass under load."""

import asyncio
import json
import re
import select
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack

import httpx2
import psutil
import pytest
from websockets.sync.client import connect

import ringcast
from backend.live.wire.connection import VERSION
from backend.real import testbed
from backend.real.udp import loopback_address
from engine.core.errors import ScenarioError
from engine.plugins.starting_point import template
from engine.registry import BUILT_IN
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.engine.support import long_unless

RINGCAST = [sys.executable, "-m", "ringcast"]
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "encoding": "utf-8"}
# At the deadline, the test's processes are killed and the test fails, also within `readline` or `until`.
pytestmark = pytest.mark.timeout(120)


def scenario(protocol="psvr2", events=(), **more):
    document = {
        "version": 1,
        "topology": {"kind": "grid", "rows": 2, "cols": 2},
        "protocol": {"name": protocol},
    }
    return document | {"events": list(events), "duration_s": 3} | more


@pytest.mark.slow
def test_a_line_from_standard_input_crosses_three_node_processes(tmp_path):
    key = str(tmp_path / "mesh.key")
    assert main(["key", key]) == 0
    with ExitStack() as stack:

        def start(name, *arguments):
            command = [*RINGCAST, "node", "--name", name, "--listen", "0", "--key-file", key, *arguments]
            process = stack.enter_context(subprocess.Popen(command, **PIPES))
            stack.callback(process.kill)
            greeting = process.stderr.readline()
            assert greeting.startswith(f"node {name} runs psvr2 at 127.0.0.1:")
            return process, greeting.split()[5].rstrip(";")

        carol, address = start("carol", "--subscribe", "chat/+")
        bob, address = start("bob", "--peer", address)
        alice, _ = start("alice", "--peer", address, "--publish", "chat/hall")
        while not select.select([carol.stdout], [], [], 0.5)[0]:  # until the network has formed
            print("probe", file=alice.stdin, flush=True)
        alice.stdin.write("Grüße\r\n" + "x" * 200_000 + "\n\x1b[2Jthe end")
        alice.stdin.close()
        assert next(x for x in carol.stdout if x != "chat/hall alice: probe\n") == "chat/hall alice: Grüße\n"
        assert carol.stdout.readline() == "chat/hall alice: \\x1b[2Jthe end\n"
        for process in alice, bob, carol:
            process.terminate()
            assert (process.wait(), process.stdout.read()) == (0, "")
        said = alice.stderr.read()
        assert "a line is not published, because it has more than 65,536 bytes" in said
        assert f"neighbour bob is at {address}\n" in said
        assert said.splitlines()[-1].startswith("stopped; ")


def test_a_node_names_a_peer_that_does_not_answer(monkeypatch, caplog):
    monkeypatch.setattr("backend.real.node.SILENCE_S", 0.0)

    async def wait(port):
        async with ringcast.Node(listen=0, peers=port):
            while not caplog.messages:
                await asyncio.sleep(0.01)

    with socket.socket(type=socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", 0))
        asyncio.run(wait(port := silent.getsockname()[1]))
    assert caplog.messages[0].startswith(f"no answer from 127.0.0.1:{port} yet")


@pytest.mark.parametrize("publishes", [False, True])
def test_a_node_warns_if_it_publishes_and_stops_without_neighbours(publishes, caplog, monkeypatch):
    monkeypatch.setattr("backend.real.node.ROUTES_S", 0.0)

    async def run():
        async with ringcast.Node(listen=0) as node:
            if publishes:
                await node.publish("news", "once")

    asyncio.run(run())
    assert ("messages are lost" in caplog.text) == publishes


@pytest.mark.slow
def test_a_stopping_publisher_waits_until_a_subscriber_confirms(monkeypatch, caplog):
    monkeypatch.setattr("backend.real.node.ROUTES_S", 0.0)

    async def publish(address):
        async with ringcast.Node(listen=0, peers=address) as node:
            while not node.neighbours:
                await asyncio.sleep(0.01)
            await node.publish("news", "once")

    async def receive():
        async with ringcast.Node(listen=0) as node:
            node.subscribe("news")
            await publish(node.address)
        return [message.payload async for message in node]

    assert asyncio.run(receive()) == [b"once"]
    assert "stops" not in caplog.text


def test_a_node_warns_if_no_subscriber_confirms(caplog):
    async def publish():
        async with ringcast.Node(listen=0) as relay, ringcast.Node(listen=0, peers=relay.address) as node:
            node.confirm_s = 0.1
            while not node.neighbours:
                await asyncio.sleep(0.01)
            await node.publish("news", "unwanted")

    asyncio.run(publish())
    assert "its latest messages are not confirmed" in caplog.text


def test_the_comparison_of_testbed_and_simulator_reports_deliveries_that_are_still_in_transit():
    events = [{"t": 0, "do": "subscribe", "node": "3", "channel": "news"}]
    events += [{"t": 1, "do": "publish", "node": "0", "channel": "news"}]
    run = Run(load_scenario(scenario("flooding", events)))
    run.simulation.is_real = True
    run.advance(1)
    travelling = run_report(run)
    run.advance(3)
    arrived = run_report(run)
    assert re.search(r"still on their way +0 +1\n", "\n".join(testbed.comparison(arrived, travelling)))
    assert "on their way" not in "\n".join(testbed.comparison(arrived, arrived))


@pytest.mark.slow
def test_the_asyncio_node_api_delivers_a_burst_of_messages_in_order():
    sent = [b"%d" % k * 100 for k in range(3000)]

    async def exchange():
        async with (
            ringcast.Node(listen=0, name="b") as b,
            ringcast.Node(listen=0, peers=[b.address], name="a") as a,
        ):
            b.subscribe("burst/#")
            probe = asyncio.ensure_future(anext(b))
            while not (await asyncio.wait([probe], timeout=0.2))[0]:  # until the network has formed
                await a.publish("burst", "probe")
            await a.publish("burst", "first")
            first = await anext(m async for m in b if m.payload != b"probe")
            assert first == ringcast.Message("burst", b"first", "a", 1, False)
            assert (a.neighbours, b.neighbours) == (["b"], ["a"])

            async def publish():
                for payload in sent:
                    await a.publish("burst/data", payload)

            async def receive():
                return [(await anext(b)).payload for _ in sent]

            assert (await asyncio.gather(publish(), receive()))[1] == sent
            assert "queue full" not in a.counters
        assert [m async for m in b] == []
        with pytest.raises(RuntimeError, match="not running"):
            await a.publish("burst", "late")

    asyncio.run(exchange())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        ("--listen 0.0.0.0", "a key is required beyond loopback"),
        ("--interface lo", "a key is required beyond loopback"),
        ("--interface nothing0", "no such interface"),
        ("--interface lo --peer 8601", "multicast needs no addresses"),
        ("--peer 192.0.2.1", "cannot reach another machine"),
        ("--peer 127.0.0.1:99999", "not an address"),
        ("--peer 0", "not a peer"),
        ("--key-file /nothing/key", "No such file"),
        ("--protocol hash", "runs only in the simulator"),
        ("--param hello_s=never", "not a number"),
        ("--publish a/#", "not a topic"),
        ("--listen 0 --subscribe a#", "not a topic filter"),
        ("--listen 0 --protocol token-ring --publish a", "serves no applications"),
        ("--mqtt 127.0.0.1:0", "not the port of a server"),
        ("--listen {taken}", "this port is taken"),
    ],
)
def test_an_invalid_node_option_prints_a_one_line_error(arguments, problem, capsys, caplog):
    caplog.set_level("WARNING", "ringcast.node")  # so that the command's level is undone afterwards
    with socket.socket(type=socket.SOCK_DGRAM) as taken:
        taken.bind(("127.0.0.1", 0))
        assert main(["node", *arguments.format(taken=taken.getsockname()[1]).split()]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert problem in line


@pytest.mark.parametrize("address", ["192.0.2.1", "192.0.2.1:1883", "[2001:db8::1]:1883", "0.0.0.0"])
def test_an_mqtt_broker_at_a_non_loopback_address_is_refused(address):
    with pytest.raises(ScenarioError, match="must stay on this machine"):
        loopback_address(address, "--mqtt", 1883)  # which only parses a numeric address


def test_a_broker_on_loopback_is_accepted():
    found = [loopback_address(address, "--mqtt", 1883) for address in ("localhost", "1884", "[::1]:5")]
    assert found == [("127.0.0.1", 1883), ("127.0.0.1", 1884), ("::1", 5)]


@pytest.mark.parametrize("value", [21.5, ["x"], {1: 2}, object()], ids=lambda x: type(x).__name__)
def test_an_argument_of_a_wrong_type_raises_scenario_error(value):
    for name in ("interface", "key_file", "protocol", "params", "nodes"):
        with pytest.raises(ScenarioError):
            ringcast.Node(**{name: value})

    async def use():
        async with ringcast.Node(listen=0) as node:
            for name in ("topic", "payload", "qos"):
                with pytest.raises(ScenarioError):
                    await node.publish(**{"topic": "a", "payload": "b", name: value})
            for method in node.subscribe, node.unsubscribe:
                with pytest.raises(ScenarioError):
                    method(value)

    asyncio.run(use())


def test_a_node_accepts_a_single_port_as_its_peers_argument_and_refuses_a_missing_key_file(tmp_path):
    assert ringcast.Node(peers=8733)._endpoint.listed == [("127.0.0.1", 8733)]  # nothing is opened yet
    with pytest.raises(ScenarioError, match="No such file"):
        ringcast.Node(key_file=tmp_path / "missing")


def until(run, condition):
    """Advance the run in steps of 0.1 s until the condition holds."""
    while not condition():
        run.advance(run.now + 0.1)


def is_correct(run):
    return not any(run.samples[-1][1]) if run.samples else False


def delivers(run):
    """Publish at node 0, and return whether a subscriber gets the publication within half a second."""
    run.command({"do": "publish", "node": "0", "channel": "news"})
    run.advance(run.now + 0.5)
    return bool(run.publications[-1].delivered)


@pytest.mark.slow
def test_a_testbed_recovers_from_injected_faults_and_leaves_no_process_running():
    subscribe = {"t": 0, "do": "subscribe", "node": "3", "channel": "news"}
    with testbed.real_run(load_scenario(scenario(events=[subscribe]))) as run:
        processes = testbed.mirror_of(run).processes
        started = [process.popen for process in processes.values()]
        until(run, lambda: is_correct(run) and delivers(run))
        assert run.publications[-1].delivered[3][1] == 2  # hops
        run.command({"do": "set-loss", "loss": 1})
        until(run, lambda: testbed.real_report(run)["dropped"]["loss"] > 0)
        assert testbed.real_report(run)["dropped"]["dead-link"] == 0
        run.command({"do": "set-loss", "loss": 0})
        run.command({"do": "fail-node", "node": "3"})
        assert started[3].returncode == -signal.SIGKILL
        started.append(processes[3].popen)
        until(run, lambda: testbed.real_report(run)["dropped"]["dead-node"] > 0)
        run.command({"do": "restore-node", "node": "3"})
        run.command({"do": "fail-link", "link": ["0", "1"]})
        run.command({"do": "corrupt", "node": "*", "layer": "*"})
        assert not is_correct(run)
        until(run, lambda: is_correct(run) and delivers(run))
        assert run.simulation.overlay("neighbourhood", "up")[0] == [0, 1]
    assert [process.returncode for process in started] == [-signal.SIGKILL] * 5
    report = testbed.real_report(run)
    assert report["dropped"]["dead-link"] > 0
    assert "rule failed" not in report["testbed"]["counters"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "protocol", [long_unless(False, "flooding"), long_unless(False, "brokers"), "mft", "token-ring"]
)
def test_each_kind_of_protocol_works_in_a_testbed(protocol):
    with testbed.real_run(load_scenario(scenario(protocol))) as run:
        until(run, lambda: is_correct(run))
        if BUILT_IN[protocol].services:
            run.command({"do": "subscribe", "node": "3", "channel": "news"})
            until(run, lambda: delivers(run))
    assert not {"rule failed", "malformed"} & testbed.mirror_of(run).counters.keys()


@pytest.mark.slow
def test_the_testbed_command_prints_a_plugins_real_and_simulated_results(tmp_path):
    (tmp_path / "mine.py").write_text(template("mine").text)
    events = [{"t": 0, "do": "subscribe", "node": "3", "channel": "news"}]
    events += [{"t": 1, "do": "publish", "node": "0", "channel": "news"}]
    command = [*RINGCAST, "testbed", "-", "--plugin", str(tmp_path / "mine.py")]
    done = subprocess.run(
        command, input=json.dumps(scenario("mine", events)), capture_output=True, text=True, check=True
    )
    report = json.loads(done.stdout)
    assert (report["digest"], report["end_s"], len(report["publications"])) == (None, 3, 1)
    assert sum(report["messages"].values()) > 0
    assert done.stderr.splitlines()[1].split() == ["simulated", "real"]


@pytest.mark.slow
def test_ctrl_c_ends_a_testbed_with_a_report_of_the_elapsed_time(tmp_path):
    (tmp_path / "mine.py").write_text(
        template("mine").text.replace("node v publishes\n", "\n    print('published', flush=True)\n")
    )
    events = [{"t": t, "do": "publish", "node": "0", "channel": "news"} for t in (0.1, 99)]
    events += [{"t": 0, "do": "subscribe", "node": "3", "channel": "news"}]
    (tmp_path / "grid.json").write_text(json.dumps(scenario("mine", events, duration_s=100)))
    command = [*RINGCAST, "testbed", tmp_path / "grid.json", "--plugin", tmp_path / "mine.py"]
    command += ["--report", tmp_path / "report.json"]
    with subprocess.Popen(command, **PIPES) as process:
        try:
            assert any(line.startswith("Running") for line in process.stderr)
            assert process.stderr.readline() == "published\n"
        finally:
            process.send_signal(signal.SIGINT)
        said = process.stderr.read()
    report = json.loads((tmp_path / "report.json").read_text())
    assert (process.returncode, len(report["publications"])) == (130, 1)
    assert f"Stopped after {report['end_s']:g} of 100 s" in said
    assert re.search(r"delivered +\d of 1 +\d of 1\n", said)


IMPATIENT = """
import sys
from ringcast.cli import interruption, main
interruption.STUCK_S, sys.argv[0] = 1, "ringcast"
sys.exit(main())
"""
"""The `ringcast` command, which waits only a second for work that is stuck."""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stop", "is_impatient"),
    [
        (signal.SIGTERM, True),
        (signal.SIGKILL, True),
        *(pytest.param(stop, False, marks=pytest.mark.long) for stop in (signal.SIGTERM, signal.SIGHUP)),
    ],
)
def test_no_process_survives_a_testbed_that_is_stopped_while_a_rule_hangs(stop, is_impatient, tmp_path):
    # The rule hangs only in a node's process, and never releases the interpreter's lock.
    hang = """
    import itertools, sys
    if sys.argv[0] == "-c":
        print("hanging", flush=True)
        any(itertools.repeat(0))
"""
    (tmp_path / "mine.py").write_text(template("mine").text.replace("node v publishes\n", hang))
    events = [{"t": 0.1, "do": "publish", "node": "0", "channel": "news"}]
    program = [sys.executable, "-c", IMPATIENT] if is_impatient else RINGCAST
    command = [*program, "testbed", "-", "--until", "100", "--plugin", tmp_path / "mine.py"]
    previous = signal.signal(signal.SIGHUP, signal.SIG_DFL)  # the testbed would inherit the setting of nohup
    with subprocess.Popen(command, **PIPES) as process:
        signal.signal(signal.SIGHUP, previous)
        try:
            process.stdin.write(json.dumps(scenario("mine", events)))
            process.stdin.close()
            assert process.stderr.readline().startswith("Running 4 processes")
            assert process.stderr.readline() == "hanging\n"
            assert len(psutil.Process(process.pid).children()) == 4
        finally:
            process.send_signal(stop)
        # The nodes have the same pipe, which therefore ends only when all of them have.
        said, report = process.stderr.read(), process.stdout.read()
    if stop == signal.SIGKILL:
        assert said == ""
    else:
        assert (
            said == f"Stopped after {json.loads(report)['end_s']:g} of 100 s; the report covers this time\n"
        )


@pytest.mark.parametrize(
    ("document", "problem"),
    [
        (scenario("aodv"), "only in the simulator"),
        (
            scenario(events=[{"t": 1, "do": "corrupt-messages", "share": 0.5}]),
            r"events\[0\].do: not possible",
        ),
        (scenario(topology={"kind": "grid", "rows": 9, "cols": 9}), "at most 64 nodes"),
    ],
)
def test_a_scenario_that_only_the_simulator_can_run_is_refused(document, problem):
    with pytest.raises(ScenarioError, match=problem), testbed.real_run(load_scenario(document)):
        pass


@pytest.mark.slow
def test_a_testbed_served_in_the_web_ui_takes_commands_only_from_its_operator_and_refuses_replays(tmp_path):
    (tmp_path / "grid.json").write_text(json.dumps(scenario()))
    command = [
        *RINGCAST,
        "testbed",
        tmp_path / "grid.json",
        "--serve",
        "--port",
        "0",
        "--report",
        tmp_path / "report",
    ]
    with subprocess.Popen(command, **PIPES) as process, ExitStack() as stack:
        stack.callback(process.kill)
        assert process.stderr.readline().startswith("4 processes are ready")
        host, id, token = re.search(r"//(\S+)/#watch\.(\w+)\.(\S+)", process.stderr.readline()).groups()
        assert process.stderr.readline().endswith(f"//{host}/\n")

        def answer(viewer, **message):
            viewer.send(json.dumps(message))
            texts = (json.loads(frame) for frame in viewer if isinstance(frame, str))
            return next(x for x in texts if x["type"] in ("welcome", "done", "error", "previewed"))

        with (
            connect(f"ws://{host}/ws/{id}", proxy=None, max_queue=None) as operator,
            connect(f"ws://{host}/ws/{id}", proxy=None, max_queue=None) as watcher,
        ):
            assert "fail-node" in answer(operator, type="hello", v=VERSION, token=token)["real_commands"]
            assert answer(watcher, type="hello", v=VERSION)["role"] == "watcher"
            kill = {"type": "command", "ref": 1, "event": {"do": "fail-node", "node": "1"}}
            assert "only the owner" in answer(watcher, **kill)["message"]
            before = set(psutil.Process(process.pid).children())
            assert answer(operator, **kill)["type"] == "done"
            assert sum(not child.is_running() for child in before) == 1
            for message in {"type": "pause"}, {"type": "seek", "t": 0}, {"type": "undo", "ref": 2}:
                assert "runs in real time" in answer(operator, **message)["message"]
            assert answer(watcher, type="preview", ref=2, node="0")["none"]["reason"] == "testbed"
            garble = {"do": "corrupt-messages", "share": 1}
            assert (
                "not possible in a testbed"
                in answer(operator, type="command", ref=3, event=garble)["message"]
            )
        for route in ("link", "publications/1/why"):
            refusal = httpx2.get(f"http://{host}/api/sessions/{id}/{route}", trust_env=False, timeout=None)
            assert "needs a replay" in refusal.text
        refusal = httpx2.post(
            f"http://{host}/api/sessions", json={"scenario": scenario()}, trust_env=False, timeout=None
        )
        assert (refusal.status_code, "starts no simulations" in refusal.text) == (403, True)
        process.terminate()
        assert "correct after fail-node" in process.stderr.read()
        assert process.wait() == 0
    assert [event["do"] for event in json.loads((tmp_path / "report").read_text())["scenario"]["events"]] == [
        "fail-node"
    ]
