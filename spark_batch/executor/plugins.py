"""Transfers the plug-ins of a sweep to Spark's workers."""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

from engine import plugin_transfer, registry
from engine.core.errors import ScenarioError
from engine.core.origin import Origin
from engine.plugins.inputs import forget_outside_modules
from engine.sweeps import Sweep

_TRIAL = """
import gc, sys
gc.disable()
from spark_batch.executor.plugins import adoption_problem
problem = adoption_problem(sys.stdin.read())
gc.freeze()
sys.exit(f"\\n{problem}" if problem else 0)
"""
_inputs: dict[str, str] = {}
"""By protocol name, the hash of the inputs with which this process has adopted a plug-in."""


def pack(document: str) -> str:
    """Serialise the plug-ins of a canonical sweep document as JSON; return "" if there are none. Raises ScenarioError."""
    plain = json.loads(document or "{}")
    inputs = plain.get("plugin_inputs", {})
    plugins = [
        plugin_transfer.packed(registry.protocol(name), "pyspark.cloudpickle")
        | {"inputs": inputs.get(name, "")}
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
    """Register the plug-ins that `pack` has serialised, unless this process has them already. Raises ScenarioError."""
    for plugin in json.loads(packed or "[]"):
        name, inputs = plugin["name"], plugin.get("inputs", "")
        has_other_inputs = _inputs.get(name, "") != inputs
        # A worker outlives the edits of the modules that it has imported.
        if has_other_inputs and "text" in plugin:
            modules = tuple(plugin.get("modules", {}).items())
            forget_outside_modules(Origin(plugin["path"], 1, "", plugin["text"], modules=modules))
        if has_other_inputs or registry.digest_of(name) != plugin["digest"]:
            plugin_transfer.unpack(plugin)
            _inputs[name] = inputs
