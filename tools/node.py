"""Finds Node.js and npm on the PATH, for a clone and for the build backend."""

import json
import re
import shutil
import subprocess

from tools.console import ROOT, Stop


def require() -> str:
    """Return the path of npm. Raises Stop unless the PATH has npm and the Node.js that package.json requires."""
    needed = int(json.loads((ROOT / "package.json").read_bytes())["engines"]["node"].removeprefix(">="))
    requirement = f"Node.js {needed} or newer with npm is needed to build the web UI"
    node, npm = shutil.which("node"), shutil.which("npm")
    if not (node and npm):
        raise Stop(f"{requirement}, but {'npm' if node else 'node'} is not on the PATH")
    answer = subprocess.run([node, "--version"], capture_output=True, text=True, check=False).stdout.strip()
    if not (major := re.match(r"v(\d+)\.", answer)) or int(major[1]) < needed:
        raise Stop(f"{requirement}, but {node} {f'is {answer}' if major else 'does not run'}")
    return npm
