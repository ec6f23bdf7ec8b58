"""Starts a `ringcast` command in a child process."""

import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any


def ringcast_process(
    words: Sequence[str], variables: Mapping[str, str], **streams: Any
) -> subprocess.Popen[bytes]:
    """Start the command `words` of this copy of Ringcast, with further environment variables."""
    folders = filter(None, (str(Path(__file__).parents[2]), os.environ.get("PYTHONPATH")))
    env = {**os.environ, **variables, "PYTHONPATH": os.pathsep.join(folders)}
    # `-P` keeps the working folder out of the import path.
    return subprocess.Popen([sys.executable, "-P", "-m", "ringcast", *words], env=env, **streams)
