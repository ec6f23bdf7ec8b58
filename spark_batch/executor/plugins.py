"""Transfers the plug-ins of a sweep to Spark's workers."""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

from engine import plugin_transfer, registry
from engine.core.errors import ScenarioError
from engine.plugins.inputs import Inputs, inputs_of, record
from engine.sweeps import Sweep

_TRIAL = """
import gc, sys
gc.disable()
from spark_batch.executor.plugins import adoption_problem
problem = adoption_problem(sys.stdin.read())
gc.freeze()
sys.exit(f"\\n{problem}" if problem else 0)
"""
_adopted: dict[str, tuple[str, Inputs]] = {}
"""By protocol name, the hash of the inputs for which this process has adopted a plug-in, and the inputs that it found."""
_OTHER_INPUTS = "A worker finds other inputs"
_SAME_INPUTS = (
    "the same modules, data files and environment variables here and on all workers, unchanged while the sweep runs. "
    "Workers load the plug-in themselves, with the environment and the working folder of Spark's start. So put the "
    "values that vary into a parameter or a file beside the plug-in, or restart Python. If the plug-in only writes "
    'the file, name it directly in open(…, "a"). Then repeat the sweep'
)


def pack(document: str) -> str:
    """Serialise the plug-ins of a canonical sweep document as JSON; return "" if there are none. Raises ScenarioError."""
    plain = json.loads(document or "{}")
    inputs = plain.get("plugin_inputs", {})
    plugins = [
        plugin_transfer.packed(registry.protocol(name), "pyspark.cloudpickle")
        | (
            {"inputs": inputs[name], "held": sorted(inputs_of(registry.protocol(name)).held)}
            if name in inputs
            else {}
        )
        for name in plain.get("plugins", ())
    ]
    return json.dumps(plugins) if plugins else ""


def check_transfer(sweep: Sweep, in_worker: Callable[[Callable[[], str]], str] | None = None) -> None:
    """Raise ScenarioError unless another process can load the sweep's plug-ins.

    That process is new, unless `in_worker` can call a function in a running worker, which is much quicker.
    """
    if packed := pack(json.dumps(sweep.plain)):
        cause = in_worker(lambda: adoption_problem(packed)) if in_worker else _problem_in_new_process(packed)
        if cause:
            allowed = "code that imports only installed packages and its own modules"
            allowed = _SAME_INPUTS if cause.startswith(_OTHER_INPUTS) else allowed
            raise ScenarioError(
                "protocol", ", ".join(sweep.plugins), allowed, f"it cannot be sent to workers. {cause}"
            )


def _problem_in_new_process(packed: str) -> str:
    paths = [str(Path(__file__).resolve().parents[2]), *filter(None, [os.environ.get("PYTHONPATH")])]
    trial = subprocess.run(
        [sys.executable, "-P", "-c", _TRIAL],
        input=packed.encode(),
        env=os.environ | {"PYTHONPATH": os.pathsep.join(paths), "PYTHONUTF8": "1"},
        capture_output=True,
        check=False,
    )
    return failure_cause(trial) if trial.returncode else ""


def adoption_problem(packed: str) -> str:
    """Load the packed plug-ins. Return "", or one line that says why this has failed."""
    for plugin in json.loads(packed):
        try:
            adopt(json.dumps([plugin]))
        except Exception as error:  # a pickle can raise any error
            if isinstance(error, ScenarioError) and error.allowed == _SAME_INPUTS:
                return error.problem
            why = str(error) if isinstance(error, ScenarioError) else f"{type(error).__name__}: {error}"
            if isinstance(error, ScenarioError) and error.path == "protocol":
                why = "a value that it uses has changed since it was registered, or differs between processes"
            return f"A new process cannot load {plugin['name']}: {' '.join(why.split())}".removesuffix(".")
    return ""


def failure_cause(process: subprocess.CompletedProcess[bytes]) -> str:
    """Return why a Python process has failed: the last line of its error output."""
    last_line = process.stderr.decode(errors="replace").strip().rpartition("\n")[2].removesuffix(".")
    return last_line or f"it ended with the status {process.returncode}"


def adopt(packed: str) -> None:
    """Register the plug-ins that `pack` has serialised, unless this process has them already.

    Raises: ScenarioError, also if a plug-in has other inputs here than the sweep has recorded.
    """
    for plugin in json.loads(packed or "[]"):
        name, wanted = plugin["name"], plugin.get("inputs", "")
        adopted, found = _adopted.get(name, ("", Inputs()))
        if adopted == wanted and registry.digest_of(name) == plugin["digest"] and not found.changes():
            continue
        # A worker outlives the edits of the modules that it has imported, perhaps for another plug-in.
        for _, earlier in _adopted.values():
            if earlier is found or earlier.changes():
                earlier.forget_modules()
        try:
            plugin_transfer.unpack(plugin)
        except ScenarioError as error:
            if error.path == "protocol":  # it has another hash, which other inputs can cause
                _check_inputs(plugin)
            raise
        _adopted[name] = wanted, _check_inputs(plugin)


def _check_inputs(plugin: dict[str, Any]) -> Inputs:
    """Record and return the inputs of a plug-in that has just been unpacked. Raises ScenarioError if they differ."""
    name, wanted = plugin["name"], plugin.get("inputs", "")
    found = record(registry.protocol(name)) if wanted else Inputs()
    _adopted[name] = "not checked", found
    values = found.values if "text" in plugin else wanted.partition("-")[0]  # a pickle brings them along
    if replace(found, values=values).digest != wanted:
        names = sorted({x for x, _ in found.held ^ set(map(tuple, plugin["held"]))})
        what = ", ".join(names) or "the values of its variables"
        raise ScenarioError("plugins", name, _SAME_INPUTS, f"{_OTHER_INPUTS} of {name}: {what}")
    return found
