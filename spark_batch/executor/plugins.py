"""Transfers the plug-ins of a sweep to Spark's workers."""

import json
import os
import subprocess
import sys
from pathlib import Path

from engine import plugin_transfer, registry
from engine.core.errors import ScenarioError
from engine.sweeps import Sweep

_TRIAL = "from spark_batch.executor.plugins import _try_to_adopt; _try_to_adopt()"


def pack(document: str) -> str:
    """Serialise the plug-ins of a canonical sweep document as JSON; return "" if there are none. Raises ScenarioError."""
    names = json.loads(document).get("plugins") if document else None
    if not names:
        return ""
    return json.dumps(
        [plugin_transfer.packed(registry.protocol(name), "pyspark.cloudpickle") for name in names]
    )


def check_transfer(sweep: Sweep) -> None:
    """Raise ScenarioError unless a new process, which is what a worker is, can load the sweep's plug-ins."""
    paths = [str(Path(__file__).resolve().parents[2]), *filter(None, [os.environ.get("PYTHONPATH")])]
    if packed := pack(json.dumps({"plugins": sweep.plugins})):
        trial = subprocess.run(
            [sys.executable, "-P", "-c", _TRIAL],
            input=packed.encode(),
            env=os.environ | {"PYTHONPATH": os.pathsep.join(paths), "PYTHONUTF8": "1"},
            capture_output=True,
            check=False,
        )
        if trial.returncode:
            allowed = "code that imports only installed packages and its own modules"
            problem = f"it cannot be sent to workers. {failure_cause(trial)}"
            raise ScenarioError("protocol", ", ".join(sweep.plugins), allowed, problem)


def _try_to_adopt() -> None:
    """Load the packed plug-ins on the standard input. If that fails, exit with a line that gives the cause."""
    for plugin in json.load(sys.stdin):
        try:
            adopt(json.dumps([plugin]))
        except Exception as error:  # a pickle can raise any error
            why = str(error) if isinstance(error, ScenarioError) else f"{type(error).__name__}: {error}"
            if isinstance(error, ScenarioError) and error.path == "protocol":
                why = "a value that it uses has changed since it was registered, or differs between processes"
            sys.exit(f"\nA new process cannot load {plugin['name']}: {' '.join(why.split())}")


def failure_cause(process: subprocess.CompletedProcess[bytes]) -> str:
    """Return why a Python process has failed: the last line of its error output."""
    last_line = process.stderr.decode(errors="replace").strip().rpartition("\n")[2].removesuffix(".")
    return last_line or f"it ended with the status {process.returncode}"


def adopt(packed: str) -> None:
    """Register the plug-ins that `pack` has serialised, unless this process has them already. Raises ScenarioError."""
    for plugin in json.loads(packed or "[]"):
        if registry.digest_of(plugin["name"]) != plugin["digest"]:
            plugin_transfer.unpack(plugin)
