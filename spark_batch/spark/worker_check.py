"""Waits until a cluster provides workers, and checks that their Python and its packages can run a sweep.

The check is a plain Python function on every slot, which needs none of the packages that it looks for. Where
Python does not start or has another version, Spark fails before the function runs, and its error tells why.
"""

import json
import re
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from engine.core.errors import ScenarioError
from spark_batch.executor import shipping
from spark_batch.spark.errors import Cancelled
from spark_batch.spark.masters import MasterWatch, is_local
from spark_batch.spark.session import WAITING, Session, spark_name

PACKAGES = {
    "defusedxml": ("defusedxml", "0.7.1"),
    "filelock": ("filelock", "3.30"),
    "numba": ("numba", "0.68"),
    "numpy": ("numpy", "2.5.2"),
    "pandas": ("pandas", "3.0.6"),
    "platformdirs": ("platformdirs", "4"),
    "pyarrow": ("pyarrow", "26"),
    "pydantic": ("pydantic", "2.14"),
    "pyyaml": ("yaml", "6.0.4"),
}
"""What workers need: the module of each package, and its lowest version as in pyproject.toml."""
TOO_NEW = {"numba": "0.69"}
"""The upper bounds in pyproject.toml: the first version of a package that Ringcast does not support."""
CHECKING = "checking the workers"
CHECK_S = 20.0
"""A Connect server does not tell whether it has executors. A check that takes longer there waits for one."""
POLL_S = 0.1
MAX_HOSTS = 3
OTHER_PYTHON = (
    "PYSPARK_PYTHON or spark.pyspark.python selects the workers' Python; with Spark Connect, on the server"
)
RECIPE = 'as the manual shows under "The workers\' Python" on the page "Spark tables and clusters"'


class WorkerError(ScenarioError):
    """Workers cannot run a sweep. `problem` says which workers and why, and `allowed` says what to do."""

    def __init__(self, problem: str, remedy: str) -> None:
        super().__init__("workers", "", remedy, problem)

    def __str__(self) -> str:
        return f"{self.problem}. {self.allowed}."


def check_workers(
    session: Session,
    tag: str,
    report: Callable[[str], None],
    is_cancelled: Callable[[], bool],
    *,
    sweep_name: str = "",
) -> None:
    """Wait without a time limit until workers accept tasks, and check their Python. `report` gets each new status.

    Raises: Cancelled, WorkerError, ScenarioError if the master goes away, and Spark's errors.
    """
    if session.local:
        return
    errors, ended = list[Exception](), threading.Event()
    title = spark_name("checking the workers", sweep_name)

    def work() -> None:
        """Check all task slots, again if their number has grown meanwhile, and record any error."""
        try:
            checked_slots = 0
            while checked_slots < (slots := session.count_slots() or 1):
                session.run_tagged(tag, lambda: _check_slots(session, tag, slots), title=title)
                checked_slots = slots
        except Exception as error:
            errors.append(error)
        finally:
            ended.set()

    # The check blocks until the cluster runs its tasks, so it gets a thread.
    session.thread(work, f"{tag} check").start()
    _supervise(session, tag, ended, report, is_cancelled)
    if is_cancelled():
        raise Cancelled
    if errors:
        raise errors[0]


def _supervise(
    session: Session,
    tag: str,
    ended: threading.Event,
    report: Callable[[str], None],
    is_cancelled: Callable[[], bool],
) -> None:
    """Report the status, pass on a cancel, and watch the master, until the check has `ended`."""
    state, watch, began_at = "", MasterWatch(session.master), time.monotonic()
    while not ended.wait(POLL_S):
        if is_cancelled():
            session.cancel(tag)
            continue
        # Spark Connect does not tell whether it has executors, so a slow check is taken to mean that it has none.
        waiting = time.monotonic() - began_at > CHECK_S if session.connect else session.is_waiting
        latest = WAITING if waiting else CHECKING
        if latest != state:
            report(state := latest)
        try:
            if not session.connect:  # its client gives up by itself, and could not cancel the check
                watch.check()
        except ScenarioError:
            session.cancel(tag)
            raise


def _check_slots(session: Session, tag: str, slots: int) -> None:
    """Inspect the workers with one task for each slot, and raise WorkerError if a Python or a package is unsuitable.

    Mark the session as `local` if its workers turn out to import this installation of Ringcast.
    """
    inspect = _inspector({name: module for name, (module, _) in PACKAGES.items()}, shipping.PACKAGES)
    try:
        workers = list(map(json.loads, session.collect(inspect, slots)))
    except Exception as error:
        if problem := python_problem(error, lambda: session.failed_hosts(tag)):
            raise problem from error
        raise
    check_packages(workers)
    ours = [str(shipping.ROOT / name / "__init__.py") for name in shipping.PACKAGES]
    session.local = (
        is_local(session.master) and not session.connect and all(x["files"] == ours for x in workers)
    )


def _inspector(modules: Mapping[str, str], our_packages: Iterable[str]) -> Callable[[int], bytes]:
    """Return a function that describes a worker's host, Python, package versions and files of `our_packages` as JSON.

    The function is pickled by value, and imports nothing from Ringcast.
    """

    def inspect(_: int) -> bytes:
        import importlib.util
        import json
        import os
        import socket
        import sys

        versions, faults = {}, {}
        for name, module in modules.items():
            try:
                versions[name] = str(getattr(importlib.import_module(module), "__version__", ""))
            except Exception as error:
                # An empty text means that the package is not installed; any other text says why its import failed.
                missing = isinstance(error, ModuleNotFoundError) and error.name == module
                faults[name] = "" if missing else " ".join(str(error).split())[:150] or repr(error)
        specs = map(importlib.util.find_spec, our_packages)
        files = [spec and spec.origin and os.path.realpath(spec.origin) for spec in specs]
        place = {"host": socket.gethostname(), "python": sys.executable, "files": files}
        return json.dumps({**place, "versions": versions, "faults": faults}).encode()

    return inspect


def check_packages(workers: Iterable[Mapping[str, Any]]) -> None:
    """Raise WorkerError if the description of a worker shows a package that is missing, broken, too old or too new."""
    hosts_by_problem: dict[str, set[str]] = defaultdict(set)
    packages_to_install: set[str] = set()
    for worker in workers:
        # `faults` maps a package to its import error, or to "" if it is not installed. An entry of PACKAGES is a pair
        # of a module and its lowest version.
        faults = worker["faults"]
        unsuitable = {
            name: f"has {name} {version}, which is {mismatch}"
            for name, version in worker["versions"].items()
            if version and (mismatch := _mismatch(name, version))
        }
        missing = [name for name, fault in faults.items() if not fault]
        problems = [f"lacks {', '.join(missing)}"] if missing else []
        problems += [f"cannot import {name} ({fault})" for name, fault in faults.items() if fault]
        problems += unsuitable.values()
        if problems:
            hosts_by_problem[f"{worker['python']} {' and '.join(problems)}"].add(worker["host"])
            packages_to_install |= {*faults, *unsuitable}
    if hosts_by_problem:
        problem = "; ".join(
            f"on {_workers(host_names)}, {text}"
            for text, host_names in list(hosts_by_problem.items())[:MAX_HOSTS]
        )
        requirements = " ".join(f"'{requirement(name)}'" for name in sorted(packages_to_install))
        remedy = f"Run pip install {requirements} there, or send another Python with the sweep, {RECIPE}"
        raise WorkerError(problem, f"{remedy}. {OTHER_PYTHON}")


def requirement(name: str) -> str:
    """Return the supported versions of a package in the notation of pip."""
    return f"{name}>={PACKAGES[name][1]}" + (f",<{TOO_NEW[name]}" if name in TOO_NEW else "")


def _mismatch(name: str, version: str) -> str | None:
    """Return "too old" or "too new", or None if this version of the package is supported."""
    if _numbers(version) < _numbers(PACKAGES[name][1]):
        return "too old"
    return "too new" if name in TOO_NEW and _numbers(version) >= _numbers(TOO_NEW[name]) else None


def _numbers(version: str) -> list[int]:
    """Return the first three numbers of a version string, for comparing versions."""
    return [int(number) for number in re.findall(r"\d+", version)[:3]]


def _workers(hosts: set[str]) -> str:
    """Name the hosts for an error message, as in "workers a, b, c and 2 more"."""
    more = f" and {len(hosts) - MAX_HOSTS} more" if len(hosts) > MAX_HOSTS else ""
    return f"worker{'s' * (len(hosts) > 1)} {', '.join(sorted(hosts)[:MAX_HOSTS])}{more}"


def python_problem(error: Exception, failed_hosts: Callable[[], set[str]]) -> WorkerError | None:
    """Return a WorkerError if Spark's error shows that a worker's Python is missing, broken or of another version.

    `failed_hosts` is asked if the error does not name the host.
    """
    # PySpark keeps the underlying Java exception in `_origin`.
    text = f"{error}\n{getattr(error, '_origin', None) or ''}"
    # Spark names the host of a failed task as "(HOST executor ID)".
    hosts = set(re.findall(r"\((\S+) executor \w+\)", text)) or failed_hosts()
    place = f"on {_workers(hosts)}" if hosts else "on a worker"
    wanted = f"Python {sys.version_info.major}.{sys.version_info.minor}"
    remedy = f"Send {wanted} with the sweep, {RECIPE}, or install it there. {OTHER_PYTHON}"
    if match := re.search(r'Cannot run program "([^"]*)"', text):
        return WorkerError(f"{place}, there is no Python {match[1]} that can be run", remedy)
    if match := re.search(r"Python in worker has different version\D+(\d+\.\d+)\D+(\d+\.\d+)", text):
        return WorkerError(f"{place}, Python is {match[1]}, but the driver has Python {match[2]}", remedy)
    if match := re.search(r"Error from python worker:\n(.*?)\nPYTHONPATH was", text, re.DOTALL):
        last_line = match[1].strip().rpartition("\n")[2].strip()[:300]
        return WorkerError(f"{place}, Python cannot start Spark's worker: {last_line}", remedy)
    return None
