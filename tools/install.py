"""Installs and builds what a fresh clone needs to serve and to be tested.

Each step has a key, a hash of all that it depends on, stored as a stamp beside its result: a step with an
unchanged key is skipped, and a step that was interrupted has no stamp and is done again. The steps are

    .venv                 a virtual environment: made anew only for another Python or another folder
    .venv's packages      from a lock with hashes, installed in place by uv
    .cache/spark          Spark's Java classes laid out for quick starts, beside Spark; this is the log
    node_modules          from package-lock.json
    frontend/dist         the built web UI

`./run` installs what the program needs, `./test` the tools as well; once the tools are there, `./run` keeps
them up to date too, so that taking turns costs nothing.
"""

import importlib.util
import json
import os
import shutil
import subprocess
import sys
import sysconfig
import time
import tomllib
from pathlib import Path

from tools import node, parts, uv
from tools.console import CACHE, ROOT, Stop, run_logged, say
from tools.steps import (
    MODULES,
    PYTHON,
    VENV,
    alone,
    carry_out,
    digest,
    environment,
    files,
    free_mb,
    step,
)

DIST = ROOT / parts.PAGE

# What an installed clone takes, in MB, and a little more.
SPACE_MB = {"run": 1700, "test": 2250}


def install(*, tools: bool, spark: bool = True) -> None:
    """Do the steps that are due, one command at a time per clone. `spark`: also prepare Spark."""
    node.require()
    CACHE.mkdir(exist_ok=True)
    with alone():
        tools = tools or _has_tools()
        lock = ROOT / ("requirements-dev.lock" if tools else "requirements.lock")
        _make_venv(tools)
        _install_python(lock, tools)
        if spark:
            _ready_spark(lock)
        _install_node(tools)


def prepare_spark() -> None:
    """Prepare Spark for fast starts. `install(spark=False)` leaves this step out."""
    with alone():
        _ready_spark(ROOT / ("requirements-dev.lock" if _has_tools() else "requirements.lock"))


def sources(*folders: str) -> list[Path]:
    """The files in these folders of the clone, without those that are built."""
    paths = (path for name in folders for path in files(ROOT / name))
    return [path for path in paths if DIST not in path.parents and path.suffix != ".pyc"]


def build() -> None:
    """Build the web UI if its sources have changed."""
    key = digest([*sources("frontend"), ROOT / "package-lock.json"])

    def vite() -> None:
        carry_out("build the web UI", parts.page(), ours=True)

    with alone():
        step("Building the web UI (a few seconds)", key, CACHE / "dist.stamp", DIST / "index.html", vite)


def _empty_venv(stamped: bool) -> None:
    """Make an empty folder for the environment. One that somebody else has made is moved aside, not deleted."""
    mark = VENV / "begun.stamp"
    if stamped or mark.exists():
        shutil.rmtree(VENV, ignore_errors=True)  # the folder itself may be a mount point
    elif any(VENV.glob("*")):
        aside = VENV.rename(VENV.with_name(f"{VENV.name}.before-{int(time.time())}"))
        say(f"{VENV.name} was not made by Ringcast; it is kept as {aside.name}")
    VENV.mkdir(exist_ok=True)
    mark.touch()


def _make_venv(tools: bool) -> None:
    # A virtual environment holds absolute paths, so a moved clone needs a new one.
    key = f"{ROOT} {sys.version_info.major}.{sys.version_info.minor}"
    stamped = (VENV / "made.stamp").exists()

    def make() -> None:
        _need_space(tools)
        if importlib.util.find_spec("venv") is None or importlib.util.find_spec("ensurepip") is None:
            raise Stop(
                f"{sys.executable} cannot create virtual environments; on Debian and Ubuntu: "
                f"apt install python{sys.version_info.major}.{sys.version_info.minor}-venv"
            )
        _empty_venv(stamped)
        carry_out("create a virtual environment", [base_python(), "-m", "venv", VENV], ours=True)

    step("Creating a virtual environment", key, VENV / "made.stamp", PYTHON, make)


def base_python(system_folder: Path = Path("/usr/bin")) -> str:
    """The Python for the virtual environment: this one, or the system's of the same version where that is faster.

    pyenv builds Python without optimisations, and distributions with them. A Python named by PYTHON is always used.
    """
    system = system_folder / f"python{sys.version_info.major}.{sys.version_info.minor}"
    optimised = "--enable-optimizations" in (sysconfig.get_config_var("CONFIG_ARGS") or "")
    if not optimised and not os.environ.get("PYTHON") and os.access(system, os.X_OK):
        probe = [str(system), "-E", "-c", "import ensurepip, sqlite3, ssl, venv"]
        if subprocess.run(probe, capture_output=True, check=False).returncode == 0:
            return str(system)
    # Not sys.executable, which may lie in the very folder that is cleared.
    return getattr(sys, "_base_executable", None) or sys.executable


def _install_python(lock: Path, tools: bool) -> None:
    package = tomllib.loads((ROOT / "pyproject.toml").read_text())
    # What the editable install is made from; the settings of the tools are read where they lie.
    project = (package["build-system"], package["project"], package["tool"]["setuptools"])
    key = f"{digest([lock])} {json.dumps(project)}"

    def sync() -> None:
        _need_space(tools)
        # Also removes what an older lock put in: a plug-in that stays would still be loaded. pip stays.
        carry_out("install Python packages", *uv.prepare("sync", "-p", PYTHON, "--require-hashes", lock))
        # No build isolation: setuptools is in the lock, and nothing more is fetched.
        editable = ("--no-deps", "--no-build-isolation", "--offline", "--editable", ROOT)
        carry_out("install the ringcast command", *uv.prepare("install", "-p", PYTHON, *editable), ours=True)

    step("Installing Python packages (a minute the first time)", key, VENV / "packages.stamp", PYTHON, sync)


def _ready_spark(lock: Path) -> None:
    """Lay out the classes that Spark loads. A Java that cannot do that only means that Spark starts more slowly."""
    made = CACHE / "spark" / "archive.log"
    made.parent.mkdir(exist_ok=True)

    def archive() -> None:
        run_logged("lay out Spark's classes", [PYTHON, "-m", "spark_batch", "archive"], made, environment())

    key = f"{digest([lock, ROOT / 'spark_batch/commands/archive.py'])} {os.environ.get('JAVA_HOME', '')}"
    step(
        "Preparing Spark for fast starts (half a minute, once)",
        key,
        made.with_suffix(".stamp"),
        made,
        archive,
    )


def _install_node(tools: bool) -> None:
    package = json.loads((ROOT / "package.json").read_text())
    wanted = json.dumps([package["dependencies"], package["devDependencies"]])
    key = f"{digest([ROOT / 'package-lock.json', ROOT / '.npmrc'])} {wanted} {'all' if tools else 'run'}"

    def npm() -> None:
        _need_space(tools)
        carry_out("install npm packages", ["npm", *parts.npm_options(tools=tools)])

    label = "Installing npm packages (10 to 20 seconds the first time)"
    step(label, key, MODULES / "made.stamp", MODULES, npm)


def _has_tools() -> bool:
    """Return whether the development tools have been installed, as ./test does."""
    stamp = MODULES / "made.stamp"
    return stamp.exists() and stamp.read_text().endswith(" all")


def _need_space(tools: bool) -> None:
    """Raise Stop if the disk has too little free space for the rest of the installation."""
    there = sum(path.stat().st_size for folder in (VENV, MODULES) for path in files(folder)) // 2**20
    needed = SPACE_MB["test" if tools else "run"] - there
    if (free := free_mb()) < needed:
        raise Stop(f"{ROOT} needs about {needed} MB of disk space, but only {free} MB are free")
