"""Times the way from an edit of a copy of PSVR to the verdict of 200 runs against three unchanged rivals.

An untimed sweep comes first. The timed sweep uses the same folder, or a new one if the version refuses that folder.
"""

import json
import subprocess
import time
from collections.abc import Callable, Sequence
from itertools import count
from pathlib import Path
from typing import Any

from engine.core.errors import ScenarioError
from ringcast.research.bench.versions import Took, Version, watched

SESSION = """
import json, sys, ringcast
for line in sys.stdin:
    plugin, document, out = json.loads(line)
    ringcast.register(plugin)
    try:
        ringcast.sweep(document, out=out)
        print(json.dumps(len(ringcast.read_sweep(out).decision)), flush=True)
    except ringcast.ScenarioError as error:
        print(json.dumps(str(error)), flush=True)
"""
"""Answers each request with the number of verdicts, or with the text of a refusal."""
_EDITED = "if length == 0:"
_edits = count(1)


def sweep_of(protocols: Sequence[str], seeds: int) -> dict[str, Any]:
    """Return a sweep with a goal that compares the protocols on networks of 36 nodes and two densities."""
    return {
        "version": 1,
        "base": {
            "version": 1,
            "topology": {"kind": "gnp", "n": 36, "mean_degree": 8},
            "protocol": {"name": protocols[0]},
            "workload": {"publishers": 3, "subscribers": 6, "rate_per_s": 0.2, "start_s": 30},
            "warmup_s": 30,
            "duration_s": 60,
        },
        "axes": [
            {"path": "topology.mean_degree", "values": [4, 8]},
            {"path": "protocol", "values": [{"name": name} for name in protocols]},
        ],
        "repetitions": seeds,
        "compare": "protocol",
        "metrics": ["delivery_ratio", "delay_s", "transmissions_per_delivery", "bytes"],
        "goal": {
            "minimise": "bytes",
            "choose": ["protocol"],
            "bounds": [{"metric": "delivery_ratio", "at_least": 0.9}],
        },
    }


SWEEP = sweep_of(["my-psvr", "psvr", "shen", "flooding"], seeds=25)


def _edit(version: Version, plugin: Path) -> None:
    """Write a copy of PSVR with a rule that no cache has seen. The new condition is never true."""
    source = (version.sources / "engine/protocols/psvr.py").read_text("utf-8")
    assert _EDITED in source
    source = source.replace(_EDITED, f"if length == 0 or now < -{next(_edits)}.0:")
    plugin.write_text(source.replace('name="psvr"', 'name="my-psvr"'), "utf-8")


def _time_loop(version: Version, sweep: Callable[[str, str], Took]) -> Took:
    """Time `sweep`, which takes the paths of the plug-in and of the result folder, after an edit of the plug-in."""
    plugin, out = version.new_folder() / "my_psvr.py", str(version.new_folder())
    _edit(version, plugin)
    sweep(str(plugin), out)
    _edit(version, plugin)
    try:
        return sweep(str(plugin), out)
    except ScenarioError:
        return sweep(str(plugin), str(version.new_folder()))


def on_the_command_line(version: Version) -> Took:
    """Time the loop with `ringcast sweep`."""
    return _time_loop(
        version,
        lambda plugin, out: version.command(
            "sweep", "-", "--plugin", plugin, "--out", out, "--master", "local[2]", document=SWEEP
        ),
    )


def in_a_session(version: Version) -> Took:
    """Time the loop with `register`, `sweep` and `read_sweep`, in a process whose Spark session stays open."""
    pipes: dict[str, Any] = {
        "stdin": subprocess.PIPE,
        "stdout": subprocess.PIPE,
        "stderr": subprocess.DEVNULL,
    }
    with version.start(script=SESSION, bufsize=0, **pipes) as process:

        def sweep(plugin: str, out: str) -> Took:
            assert process.stdin is not None
            assert process.stdout is not None
            begin = time.perf_counter()
            with watched(process.pid) as cpu_s:
                process.stdin.write(json.dumps([plugin, SWEEP, out]).encode() + b"\n")
                answer = json.loads(process.stdout.readline() or '"the script has ended"')
            if isinstance(answer, str):
                raise ScenarioError("sweep", out, "a sweep that works", answer)
            return Took(time.perf_counter() - begin, sum(cpu_s.values()))

        return _time_loop(version, sweep)
