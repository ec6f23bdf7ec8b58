"""Remembers the last result of each check, so that `./test` repeats only what can have changed.

A pass is stored with a hash of the check's inputs. The inputs are all files of the clone that git does not ignore,
except the files that the check declares irrelevant, so a new kind of file counts until somebody decides otherwise.
"""

import hashlib
import json
import os
import subprocess
from dataclasses import asdict, dataclass, field
from fnmatch import fnmatch
from pathlib import Path

from tools.checks import Check
from tools.console import CACHE, ROOT
from tools.reports import Counts
from tools.steps import PYTHON, digest

RESULTS = CACHE / "results"
_RELEVANT_VARIABLES = ("CI", "E2E_CHROMIUM", "E2E_MEASURE", "JAVA_HOME", "SPARK_HOME")


@dataclass(frozen=True)
class Result:
    """The outcome of a check. `inputs` is empty unless the whole check passed."""

    inputs: str = ""
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    only_failed: list[str] = field(default_factory=list)


def inputs(check: Check) -> str:
    """A hash of everything that the result depends on, or "" if that is unknown, as outside a git clone."""
    if check.ignores is None:
        return ""
    listing = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    try:
        listed = subprocess.run(listing, cwd=ROOT, capture_output=True, check=True).stdout
        names = sorted(set(os.fsdecode(listed).split("\0")))
        paths = [ROOT / name for name in names if not any(fnmatch(name, no) for no in check.ignores)]
        if not (files := list(filter(Path.is_file, paths))):  # an enclosing repository ignores this folder
            return ""
        contents = digest(files)
        node = subprocess.check_output(["node", "--version"])
    except OSError, subprocess.CalledProcessError:
        return ""
    settings = [os.environ.get(name) for name in _RELEVANT_VARIABLES]
    described = repr((contents, check.command, check.env, settings, PYTHON.resolve(), node))
    return hashlib.sha256(described.encode()).hexdigest()


def last(check: Check) -> Result:
    """The stored result. A missing or damaged file gives an empty result, so the check runs again."""
    try:
        return Result(**json.loads((RESULTS / f"{check.name}.json").read_text()))
    except OSError, ValueError, TypeError:
        return Result()


def store(check: Check, counts: Counts, inputs_before: str) -> None:
    """Store a result. A pass counts later only if no input changed while the check ran."""
    valid = inputs_before and not counts.failed and inputs(check) == inputs_before
    key = inputs_before if valid else ""
    result = Result(key, counts.passed, counts.failed, counts.skipped, counts.only_failed)
    RESULTS.mkdir(parents=True, exist_ok=True)
    (RESULTS / f"{check.name}.json").write_text(json.dumps(asdict(result)))
