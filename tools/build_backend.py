"""Implements the build backend (PEP 517): it builds the web UI, the standalone HTML file and the manual, and then calls
setuptools.

pip calls it for a git URL, a folder and the sdist. It works in a temporary copy, so a clone's own `node_modules` and
`build` stay as they are. An editable install builds nothing: it serves what `./run` has built in the clone.
"""

import os
import re
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from setuptools import build_meta
from setuptools.build_meta import (
    build_editable,
    get_requires_for_build_editable,
    prepare_metadata_for_build_editable,
    prepare_metadata_for_build_wheel,
)

from tools import node, parts
from tools.console import Stop

__all__ = [
    "build_editable",
    "build_sdist",
    "build_wheel",
    "get_requires_for_build_editable",
    "get_requires_for_build_wheel",
    "prepare_metadata_for_build_editable",
    "prepare_metadata_for_build_wheel",
]

Config = dict[str, str | list[str] | None] | None

SOURCES = (
    *parts.WHEEL_SOURCES, ".npmrc", "CHANGELOG.md", "docs", "docs_site", "examples",
    "frontend", "package-lock.json", "package.json", "README.md", "tests", "tsconfig.base.json",
)  # fmt: skip
"""The contents of the sdist. The documentation shows some files of `tests`."""
FOREIGN = (
    "NODE_ENV", "NODE_PATH", "PIP_BUILD_TRACKER", "PIP_CONSTRAINT", "PIP_REQUIRE_VIRTUALENV", "PYTHONSAFEPATH",
    "PYTHONWARNINGS",
)  # fmt: skip
"""Settings for the user's own environment, which would change what is built."""


def get_requires_for_build_wheel(config_settings: Config = None) -> list[str]:
    """The build's requirements at their locked versions, so that no later release of a tool can break an install."""
    return _locked(_requirements())


def _locked(requirements: list[str]) -> list[str]:
    """The lock's entries for these requirements and all their dependencies, and the requirements that it lacks."""
    entries = re.findall(
        r"^(\w[^\\\n]*?) \\\n((?: .*\n)*)", Path(parts.LOCK).read_text("utf-8"), re.MULTILINE
    )
    # uv notes after each entry which packages need it: "# via a", or "# via" and a line for each.
    needed_by = {pin: set(re.findall(r"# +(?:via )?(\S+)$", notes, re.MULTILINE)) for pin, notes in entries}
    names = set(map(_name, requirements))
    while more := {_name(pin) for pin, users in needed_by.items() if users & names} - names:
        names |= more
    pins = [pin for pin in needed_by if _name(pin) in names]
    return pins + [line for line in requirements if _name(line) not in map(_name, pins)]


def _name(requirement: str) -> str:
    return re.split(r"[^\w.-]", requirement)[0]


def _requirements() -> list[str]:
    """The dependency group `build`, and the program's own dependencies: the documentation runs its examples."""
    package = tomllib.loads(Path("pyproject.toml").read_text("utf-8"))
    project = package["project"]
    return [
        *package["dependency-groups"]["build"],
        *project["dependencies"],
        *project["optional-dependencies"]["docs"],
    ]


def build_wheel(
    wheel_directory: str, config_settings: Config = None, metadata_directory: str | None = None
) -> str:
    """Build the parts and the wheel; return the wheel's name."""
    out = os.path.abspath(wheel_directory)
    with _copy_of_sources() as root:
        _build_parts(root)
        return pack(root, out, config_settings)


def pack(root: Path, out: str, config_settings: Config = None) -> str:
    """Make a wheel in the folder `out`, an absolute path, from the sources and the built parts under `root`."""
    with TemporaryDirectory(prefix="ringcast-", ignore_cleanup_errors=True) as tree, chdir(tree):
        for name in parts.WHEEL_SOURCES:
            _copy(root / name, Path(name))
        for name, source in parts.IN_PACKAGE.items():
            _copy(root / source, parts.BUILT / name)
        return str(build_meta.build_wheel(out, config_settings))


def build_sdist(sdist_directory: str, config_settings: Config = None) -> str:
    """Pack `SOURCES`; return the file's name."""
    out = os.path.abspath(sdist_directory)
    with _copy_of_sources() as root, chdir(root):
        lines = (f"{'graft' if Path(name).is_dir() else 'include'} {name}\n" for name in SOURCES)
        Path("MANIFEST.in").write_text("".join(lines), "utf-8")
        return str(build_meta.build_sdist(out, config_settings))


@contextmanager
def _copy_of_sources() -> Iterator[Path]:
    with TemporaryDirectory(prefix="ringcast-", ignore_cleanup_errors=True) as folder:
        root = Path(folder).resolve()
        for name in SOURCES:
            _copy(Path(name), root / name)
        shutil.rmtree(root / parts.PAGE, ignore_errors=True)
        yield root


def _copy(source: Path, target: Path) -> None:
    """Copy a file or a folder, without Python's caches."""
    if source.is_dir():
        shutil.copytree(source, target, ignore=shutil.ignore_patterns("__pycache__"))
    else:
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, target)


def _build_parts(root: Path) -> None:
    """Build the web UI, the manual and the standalone HTML file. Raises SystemExit, naming the step that failed."""
    python, wheels = Path(sys.executable), root / "browser-wheels"
    try:
        npm = node.require()
    except Stop as error:
        raise SystemExit(f"error: {error}.") from None
    steps = {
        "install npm packages; this needs npm's registry": [npm, *parts.npm_options(tools=False)],
        "download Python packages for browsers; this needs pip's index": parts.browser_wheels(python, wheels),
        "build the web UI": parts.page(),
        # A newer MkDocs may warn where the tested one does not. That is no reason to refuse an install.
        "build the documentation": [*parts.docs(python, root / parts.DOCS), "--no-strict"],
        "build the standalone HTML file": parts.page_file(wheels),
    }
    env = {name: value for name, value in os.environ.items() if name not in FOREIGN}
    env |= {"PYTHONUTF8": "1", "NO_MKDOCS_2_WARNING": "1", "RINGCAST_CACHE": str(root / "compiled")}
    for what, command in steps.items():
        if subprocess.run(command, cwd=root, env=env, stdin=subprocess.DEVNULL, check=False).returncode:
            raise SystemExit(f"error: could not {what}. The reason is above.")
