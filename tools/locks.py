"""Regenerates the lock files of the Python and npm packages.

The Python locks carry the hashes of every platform's files and no host, so that any mirror can serve them;
package-lock.json likewise, by a setting in .npmrc.
"""

import re
from pathlib import Path

from tools import install, parts, static_page, uv
from tools.console import ROOT, Stop, run_logged, say
from tools.parts import PAGE_LOCK
from tools.steps import environment

COMPILE = (
    "compile", "--quiet", "--universal", "--generate-hashes",
    "--no-emit-index-url", "--no-emit-find-links", "--custom-compile-command=tools/lock",
)  # fmt: skip
RUN_EXTRAS = ["--extra=docs", "--extra=research", "--extra=spark"]
"""What `./run` installs."""
LOCKS = ("requirements.lock", "requirements-dev.lock", uv.LOCK, PAGE_LOCK, "package-lock.json")

# Where packages come from is the user's business; links to their authors' sites are not meant.
HOSTED = re.compile(r'^\s*"resolved":|--(extra-)?index-url|--find-links|@ (https?|file)://', re.MULTILINE)


def lock(*, upgrade: bool) -> None:
    """Lock Python's packages, then npm's; `upgrade` takes the newest versions that fit."""
    install.install(tools=True, spark=False)
    newest = ["--upgrade"] if upgrade else []
    _compile("requirements-uv", *newest)
    # In this order: the second is held to the versions of the first.
    _compile("requirements", "pyproject.toml", *RUN_EXTRAS, *newest)
    _compile("requirements-dev", "pyproject.toml", "--all-extras", *newest)
    _lock_page()
    options = ("--package-lock-only", "--ignore-scripts", "--no-audit", "--no-fund")
    _call("lock npm packages", ["npm", "update" if upgrade else "install", *options], environment())
    for name in LOCKS:
        if found := HOSTED.search((ROOT / name).read_text()):
            raise Stop(f"{name} names where its packages came from: {found[0].strip()}", code=1)


def _lock_page() -> None:
    """Lock the packages for browsers to the versions in requirements.lock, except numpy: few of its versions run there."""
    versions = re.findall(
        r"^(?!numpy)[a-z0-9][\w.-]*==[^\\\n]+", (ROOT / "requirements.lock").read_text(), re.M
    )
    constraints = uv.HOME / "constraints.txt"
    constraints.write_text("\n".join(versions))
    # As a URL, because uv splits the value of this option at spaces.
    _compile(
        "requirements-page",
        "--no-annotate",
        f"--constraint={constraints.as_uri()}",
        python=parts.PYODIDE_PYTHON,
    )
    static_page.download_wheels()  # fails if a package has no file for browsers


def _compile(name: str, *options: str, python: str = "3.15") -> None:
    """Resolve NAME.in into NAME.lock with uv."""
    files = (f"{name}.in", *options, "-o", f"{name}.lock")
    command, env = uv.prepare(*COMPILE, f"--python-version={python}", *files)
    # Only the main index: a partial one, such as a folder of wheels, would hide the files for other platforms.
    env = {key: value for key, value in env.items() if key not in ("UV_INDEX", "UV_FIND_LINKS")}
    _call(f"lock {name}", command, env)


def _call(what: str, command: list[str | Path], env: dict[str, str]) -> None:
    """Announce and run a command. Raises Stop if it fails."""
    say(what.capitalize())
    if run_logged(what, command, None, env):
        raise Stop(f"could not {what}")
