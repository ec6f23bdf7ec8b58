"""Implements `ringcast cluster`, which starts and stops a small standalone Spark cluster on this machine for tests.

A folder holds the cluster's state: the address of the master, the process ids, the logs, and the secret for programs that
start their own Spark session.
"""

import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from argparse import ArgumentParser, Namespace
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.request import ProxyHandler, build_opener

import psutil

from engine.compiled.location import home
from engine.core.errors import ScenarioError
from engine.documents.locations import output_path
from engine.documents.private_files import make_private, private_folder
from spark_batch.spark import access
from spark_batch.spark.java import java_home, java_options, locale_variables, spark_home

HOST = "127.0.0.1"
STOP_TIMEOUT_S = 10.0
MASTER, WORKER = access.MASTER_CLASS, "org.apache.spark.deploy.worker.Worker"
SECRET_FILE = "cluster-secret.conf"


def add_options(parser: ArgumentParser) -> None:
    """Add the options of `ringcast cluster` to the parser."""
    parser.add_argument(
        "action",
        choices=("start", "stop", "status", "script"),
        help="script: print the file to give to spark-submit",
    )
    parser.add_argument(
        "--workers", type=int, default=2, metavar="N", help="worker processes (default: %(default)s)"
    )
    parser.add_argument(
        "--cores", type=int, default=1, metavar="N", help="cores of each worker (default: %(default)s)"
    )
    parser.add_argument("--memory", default="1g", help="memory of each worker (default: %(default)s)")
    parser.add_argument("--port", type=int, default=0, help="port of the master (default: any free one)")
    parser.add_argument(
        "--dir", type=output_path, help="folder for its state (default: beside the compiled code)"
    )


def run(args: Namespace) -> int:
    """Run `ringcast cluster` with the parsed arguments. Raises: ScenarioError"""
    cluster = Cluster(args.dir or home() / "cluster")
    if args.action == "start":
        for name, value, least, most in (
            ("--workers", args.workers, 1, 64),
            ("--cores", args.cores, 1, 1024),
            ("--port", args.port, 0, 65535),
        ):
            if not least <= value <= most:
                raise ScenarioError(name, value, f"{least} to {most:,}", "out of range")
        if not args.dir:
            private_folder(cluster.folder)
        sys.stdout.write(f"{cluster.start(args.workers, args.cores, args.memory, args.port)}\n")
    elif args.action == "script":
        sys.stdout.write(f"{Path(__file__).resolve().parents[1] / 'ringcast_sweep.py'}\n")
    elif args.action == "stop":
        stopped = cluster.stop()
        sys.stdout.write(f"{stopped} processes ended\n" if stopped else "there was no cluster\n")
    else:
        alive = [name for name, pid in cluster.processes().items() if _is_alive(pid)]
        sys.stdout.write(f"{cluster.master or 'no cluster'} {' '.join(alive)}\n")
    return 0


class Cluster:
    """A Spark master and its workers on this machine, whose state is stored in `folder`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._children: list[subprocess.Popen[bytes]] = []

    def _read_state(self) -> dict[str, Any]:
        """Return the content of cluster.json, or an empty dict if there is no such file.

        Raises: ScenarioError for a file of another program, which must be neither replaced nor deleted.
        """
        file = self.folder / "cluster.json"
        try:
            state = json.loads(file.read_bytes())
        except FileNotFoundError:
            return {}
        except OSError, ValueError:
            state = None
        if not isinstance(state, dict) or state.keys() != {"master", "processes"}:
            raise ScenarioError(
                "--dir", str(file), "another folder", "this is not the state of a Ringcast cluster"
            )
        return state

    def _write_state(self, master: str, processes: dict[str, int]) -> None:
        """Store the master's address and the process ids in cluster.json."""
        self._write("cluster.json", json.dumps({"master": master, "processes": processes}))

    def _write(self, name: str, text: str) -> None:
        """Write a file that only this user can read, atomically."""
        handle, temporary = tempfile.mkstemp(prefix=f".{name}.", dir=self.folder)
        with os.fdopen(handle, "w", encoding="utf-8") as file:
            file.write(text)
        os.replace(temporary, self.folder / name)

    @property
    def master(self) -> str | None:
        """The address of the master, spark://…"""
        return self._read_state().get("master")

    def processes(self) -> dict[str, int]:
        """Process ids by name: master, worker1, worker2, … An id that now belongs to another program is left out."""
        processes: dict[str, int] = self._read_state().get("processes", {})
        return {name: pid for name, pid in processes.items() if not _is_other_program(pid)}

    def start(self, workers: int, cores: int = 1, memory: str = "1g", port: int = 0) -> str:
        """Start the cluster, wait until all workers have registered, and return the address of the master.

        Raises: ScenarioError if a cluster is already running, or one of its processes ends.
        """
        if any(_is_alive(pid) for pid in self.processes().values()):
            raise ScenarioError(
                "cluster", self.master, "one at a time: `cluster stop` first", "a cluster is already running"
            )
        self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        secret = access.new_secret()
        self._write(SECRET_FILE, "".join(f"{x} {y}\n" for x, y in access.client_settings(secret).items()))
        port, ui_port = port or _free_port(), _free_port()
        address, pids = f"spark://{HOST}:{port}", dict[str, int]()
        port_options = ("--port", str(port), "--webui-port", str(ui_port))
        pids["master"] = self._launch("master", secret, MASTER, "--host", HOST, *port_options)
        self._write_state(address, pids)
        # The state is saved after each launch, so that `stop` finds every process even after an interruption.
        for k in range(workers):
            name = f"worker{k + 1}"
            resource_options = ("--cores", str(cores), "--memory", memory)
            location_options = ("--webui-port", str(_free_port()), "--work-dir", str(self.folder / name))
            pids[name] = self._launch(
                name, secret, WORKER, "--host", _worker_host(k), *resource_options, *location_options, address
            )
            self._write_state(address, pids)
        try:
            self._wait_for_workers(ui_port, workers, pids)
        except BaseException:
            self.stop()
            raise
        return address

    def _launch(self, name: str, secret: str, java_class: str, *arguments: str) -> int:
        """Start a Spark master or worker that logs to `name`.log, and return its process id."""
        options = [os.environ.get("SPARK_DAEMON_JAVA_OPTS", ""), java_options()]
        options += [f"-D{setting}={value}" for setting, value in access.CLUSTER_SETTINGS.items()]
        if java_class == MASTER:  # at the next free port, nobody would find it
            options.append("-Dspark.port.maxRetries=0")
        # SPARK_HOME is left out, because it may name another Spark than the installed package.
        env = {key: value for key, value in os.environ.items() if key != "SPARK_HOME"} | {
            **locale_variables(),
            access.SECRET_VARIABLE: secret,
            "JAVA_HOME": str(java_home()),
            "PYSPARK_PYTHON": sys.executable,
            "SPARK_DAEMON_JAVA_OPTS": " ".join(options).strip(),
            "SPARK_DAEMON_MEMORY": "512m",
            "SPARK_LOCAL_IP": HOST,
            "SPARK_MASTER_HOST": HOST,
        }
        with (self.folder / f"{name}.log").open("ab") as log:
            make_private(Path(log.name))
            child = subprocess.Popen(
                [spark_home() / "bin" / "spark-class", java_class, *arguments],
                env=env,
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
                umask=0o077,  # the workers store the code and the output of jobs
            )
        self._children.append(child)
        return child.pid

    def _wait_for_workers(self, ui_port: int, workers: int, pids: dict[str, int]) -> None:
        """Wait until the master reports `workers` live workers. Raises: ScenarioError if a process ends.

        There is no time limit, because a busy machine can take minutes. A worker that cannot register ends by itself.
        """
        opener = build_opener(ProxyHandler({}))  # a proxy cannot reach this machine's loopback
        while not (dead := [name for name, pid in pids.items() if not _is_alive(pid)]):
            # Ask the master's web UI for its status. The request fails until the master has started.
            with (
                suppress(OSError, ValueError),
                opener.open(f"http://{HOST}:{ui_port}/json/", timeout=5) as answer,
            ):
                if int(json.load(answer)["aliveworkers"]) >= workers:
                    return
            time.sleep(0.2)
        problem = "this process ended while the cluster was starting"
        raise ScenarioError("cluster", dead[0], f"see {self.folder / dead[0]}.log", problem)

    def stop(self) -> int:
        """Terminate the cluster's processes, kill those that outlast STOP_TIMEOUT_S, and return how many there were."""
        signalled = self._signal_all(kill=False)
        deadline = time.monotonic() + STOP_TIMEOUT_S
        while any(_is_alive(pid) for pid in self.processes().values()) and time.monotonic() < deadline:
            time.sleep(0.05)
        self._signal_all(kill=True)
        for child in self._children:
            child.wait()
        for name in ("cluster.json", SECRET_FILE):
            (self.folder / name).unlink(missing_ok=True)
        return signalled

    def _signal_all(self, kill: bool) -> int:
        """Terminate or kill every process of the cluster, and return how many received the signal."""
        signalled = 0
        # The master was started first, so this order ends the workers before it.
        for pid in reversed(self.processes().values()):
            with suppress(ProcessLookupError, PermissionError, psutil.Error):
                if sys.platform == "win32":
                    psutil.Process(pid).kill()
                else:
                    os.killpg(pid, signal.SIGKILL if kill else signal.SIGTERM)
                signalled += 1
        return signalled


def _worker_host(index: int) -> str:
    """Return the loopback address for a worker. On Linux each worker gets a different address.

    The reason is that Spark starts a speculative task only on another host.
    """
    return f"127.0.0.{index + 1}" if sys.platform == "linux" else HOST


def _is_alive(pid: int) -> bool:
    """Whether the process is running. A zombie process counts as ended."""
    try:
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    except psutil.Error:
        return False


def _is_other_program(pid: int) -> bool:
    """Whether the process is neither a Spark master nor a worker. The system reuses process ids, as after a reboot."""
    try:
        arguments = psutil.Process(pid).cmdline()
    except psutil.Error as error:
        return isinstance(error, psutil.AccessDenied)
    # A process has no arguments while it ends, or while Spark's shell script turns into Java.
    return bool(arguments) and MASTER not in arguments and WORKER not in arguments


def _free_port() -> int:
    with socket.socket() as probe:
        probe.bind((HOST, 0))
        port: int = probe.getsockname()[1]
    return port
