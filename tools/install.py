"""Installs and builds what a fresh clone needs to serve and to be tested.

Each step has a key, a hash of all that it depends on, stored as a stamp beside its result: a step with an
unchanged key is skipped, and a step that was interrupted has no stamp and is done again. The steps are

    .venv                 a virtual environment with uv: made anew for another lock, Python or folder
    .venv's packages      from pyproject.toml, with the versions and hashes of the lock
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
import sys
import time
import tomllib
from pathlib import Path

from tools import node, parts, uv
from tools.console import CACHE, ROOT, Stop, run_logged, say
from tools.steps import MODULES, PYTHON, VENV, alone, carry_out, digest, environment, step

DIST = ROOT / parts.PAGE
LOCK = ROOT / parts.LOCK


def install(*, tools: bool) -> None:
    """Install the packages that are due, one command at a time per clone. `tools`: also those for the tests."""
    node.require()
    make_venv()
    with alone():
        tools = tools or _has_tools()
        _install_python(tools)
        _install_node(tools)


def sources(*folders: str) -> list[Path]:
    """The files in these folders of the clone, without those that are built."""
    paths = (path for name in folders for path in sorted((ROOT / name).rglob("*")) if path.is_file())
    return [path for path in paths if DIST not in path.parents and "__pycache__" not in path.parts]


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


def make_venv() -> None:
    """Create the virtual environment, and install uv in it."""
    # It holds absolute paths. It also keeps the packages of an older lock, of which a plug-in would still be loaded.
    version = f"{sys.version_info.major}.{sys.version_info.minor}"
    key, stamp = f"{ROOT} {version} {digest([LOCK])}", VENV / "made.stamp"
    stamped = stamp.exists()

    def make() -> None:
        if importlib.util.find_spec("venv") is None or importlib.util.find_spec("ensurepip") is None:
            advice = f"on Debian and Ubuntu: apt install python{version}-venv"
            raise Stop(f"{sys.executable} cannot create virtual environments; {advice}")
        _empty_venv(stamped)
        # Not sys.executable, which may lie in the very folder that was cleared.
        python = getattr(sys, "_base_executable", sys.executable)
        carry_out("create a virtual environment", [python, "-m", "venv", VENV], ours=True)
        options = ["--no-input", "--require-hashes", "-c", parts.LOCK]
        carry_out("install uv", [PYTHON, "-m", "pip", "install", *options, "uv"])

    with alone():
        step("Creating a virtual environment", key, stamp, PYTHON, make)


def _install_python(tools: bool) -> None:
    package = tomllib.loads((ROOT / "pyproject.toml").read_text())
    # What is installed; the settings of the tools are read where they lie.
    tables = [package[name] for name in ("build-system", "project", "dependency-groups")]
    key = json.dumps([tools, *tables, package["tool"]["setuptools"]])

    def work() -> None:
        wanted = [
            "-r",
            "pyproject.toml",
            "--all-extras",
            "--group=installer",
            *(["--group=test"] if tools else []),
        ]
        locked = ["--require-hashes", "-c", parts.LOCK]
        carry_out("install Python packages", *uv.prepare("install", "-p", PYTHON, *locked, *wanted))
        # No build isolation: setuptools is in the lock, and nothing more is fetched.
        editable = ("--no-deps", "--no-build-isolation", "--offline", "--editable", ROOT)
        carry_out("install the ringcast command", *uv.prepare("install", "-p", PYTHON, *editable), ours=True)

    step("Installing Python packages (a minute the first time)", key, VENV / "packages.stamp", PYTHON, work)


def prepare_spark() -> None:
    """Lay out the classes that Spark loads. A Java that cannot do that only means that Spark starts more slowly."""
    log = CACHE / "spark" / "archive.log"
    key = f"{digest([LOCK, ROOT / 'spark_batch/commands/archive.py'])} {os.environ.get('JAVA_HOME', '')}"

    def archive() -> None:
        run_logged([PYTHON, "-m", "spark_batch", "archive"], log, environment())

    with alone():
        label = "Preparing Spark for fast starts (a minute, once)"
        step(label, key, log.with_suffix(".stamp"), log, archive)


def _install_node(tools: bool) -> None:
    package = json.loads((ROOT / "package.json").read_text())
    wanted = json.dumps([package["dependencies"], package["devDependencies"]])
    key = f"{digest([ROOT / 'package-lock.json', ROOT / '.npmrc'])} {wanted} {'all' if tools else 'run'}"

    def npm() -> None:
        carry_out("install npm packages", ["npm", *parts.npm_options(tools=tools)])

    label = "Installing npm packages (10 to 20 seconds the first time)"
    step(label, key, MODULES / "made.stamp", MODULES, npm)


def _has_tools() -> bool:
    """Return whether the development tools have been installed, as ./test does."""
    stamp = MODULES / "made.stamp"
    return stamp.exists() and stamp.read_text().endswith(" all")
