"""Checks whether the optional dependencies (extras) for research and Spark are installed. The server needs neither."""

import sys
from importlib.metadata import Distribution, PackageNotFoundError, distribution
from importlib.util import find_spec
from pathlib import Path
from shutil import which

from engine import ENGINE_VERSION

WHEEL = f"ringcast-{ENGINE_VERSION}-py3-none-any.whl"
"""Advice names this file instead of the package, because a package of that name on PyPI is not ours."""
MODULES = {"research": "matplotlib", "spark": "pyspark"}
"""One module of each extra in pyproject.toml. The extra is installed if this module is."""


class MissingExtra(Exception):
    """A command needs an extra that is not installed. The message says how to install it."""


def missing(extra: str) -> str | None:
    """Return advice on how to install an extra, or None if it is installed."""
    if find_spec(MODULES[extra]) is not None:
        return None
    try:
        # The user may have no wheel file to install the extra from.
        arguments = [f'"{line}"' for line in _requirements(distribution("ringcast"), extra)]
    except PackageNotFoundError:
        arguments = [f"'{WHEEL}[{extra}]'"]
    return f"needs the extra `{extra}`; {how_to_install(*arguments)}"


def how_to_install(*requirements: str) -> str:
    """Say how to add requirements, which are quoted for a shell, to the environment that Ringcast runs in.

    The advice contains no path, because the visitors of a server see it too.
    """
    match tool := _tool():
        case "pipx install":  # without --force, pipx refuses a package that Ringcast itself needs too
            return f"run: pipx inject --force {Path(sys.prefix).name} {' '.join(requirements)}"
        case None:
            pip = "uv pip" if find_spec("pip") is None and which("uv") else "pip"
            return f"activate Ringcast's environment, and run: {pip} install {' '.join(requirements)}"
        case _:
            options = " ".join(f"--with {requirement}" for requirement in requirements)
            return f"repeat your last `{tool}` command with all its options, and add these after `{tool}`: {options}"


def _tool() -> str | None:
    """Return the command that has made an environment for Ringcast alone, where `pip install` does not reach."""
    environment = Path(sys.prefix).resolve()
    if (environment / "pipx_metadata.json").exists():
        return "pipx install" if environment.parent.name == "venvs" else "pipx run"
    if (environment / "uv-receipt.toml").exists():
        return "uv tool install"
    return "uvx" if environment.parent.name.startswith("archive-v") else None  # a folder of uv's cache


def _requirements(installed: Distribution, extra: str) -> list[str]:
    """Return the requirements that an extra adds on this Python. They have no markers, because pipx ignores markers."""
    from packaging.requirements import Requirement  # only the advice needs it

    return [
        line.partition(";")[0].strip()
        for line in installed.requires or ()
        if (marker := Requirement(line).marker)
        and marker.evaluate({"extra": extra})
        and not marker.evaluate({"extra": ""})
    ]


def require(extra: str, command: str) -> None:
    """Raise MissingExtra, with advice on installing it, unless the extra that `command` needs is installed."""
    if advice := missing(extra):
        raise MissingExtra(f"{command} {advice}")
