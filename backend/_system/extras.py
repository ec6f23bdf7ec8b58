"""Checks whether the optional dependencies (extras) for research and Spark are installed. The server needs neither."""

import json
from importlib.metadata import PackageNotFoundError, distribution
from importlib.util import find_spec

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
    arguments = _packages(extra) or f"'{WHEEL}[{extra}]'"
    return f"needs packages that are not installed: pip install {arguments}"


def _packages(extra: str) -> str:
    """Return the extra's requirements as quoted arguments for pip, or "" unless pip built Ringcast from its sources.

    After such a build, the user has no wheel file to install the extra from.
    """
    try:
        installed = distribution("ringcast")
    except PackageNotFoundError:
        return ""
    # pip records in this file what it has installed the package from (PEP 610).
    origin = json.loads(installed.read_text("direct_url.json") or "{}")
    if origin.get("url", "").endswith(".whl") or origin.get("dir_info", {}).get("editable"):
        return ""
    # A requirement looks like `NAME>=1.0; extra == "research"`, with its conditions after the semicolon.
    requirements = (line.partition(";") for line in installed.requires or ())
    extra_marker = f'extra == "{extra}"'
    # A further condition, such as a version of Python, stays for pip to evaluate.
    lines = (
        f"{name.strip()};{marker.replace(extra_marker, '').removesuffix(' and ')}".rstrip("; ").replace(
            '"', "'"
        )
        for name, _, marker in requirements
        if extra_marker in marker
    )
    return " ".join(f'"{line}"' for line in lines)


def require(extra: str, command: str) -> None:
    """Raise MissingExtra, with advice on installing it, unless the extra that `command` needs is installed."""
    if advice := missing(extra):
        raise MissingExtra(f"{command} {advice}")
