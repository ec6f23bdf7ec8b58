"""Regenerates the lock files of the Python and npm packages.

The Python locks carry the hashes of every platform's files and no host, so that any mirror can serve them;
package-lock.json likewise, by a setting in .npmrc.
"""

import re

from engine.argument_parser import Parser
from tools import install, parts, static_page, uv
from tools.console import CACHE, ROOT, Stop, say
from tools.steps import carry_out

COMPILE = (
    "compile", "--quiet", "--universal", "--generate-hashes",
    "--no-emit-index-url", "--no-emit-find-links", "--custom-compile-command=tools/lock",
)  # fmt: skip

# Where packages come from is the user's business; links to their authors' sites are not meant.
HOSTED = re.compile(r'^\s*"resolved":|--(extra-)?index-url|--find-links|@ (https?|file)://', re.MULTILINE)


def main(*argv: str) -> None:
    """Lock Python's packages, then npm's."""
    parser = Parser(prog="tools/lock", description="Write the locks from pyproject.toml and package.json.")
    parser.add_argument("--upgrade", action="store_true", help="use the newest versions that are allowed")
    upgrade = parser.parse_args(argv).upgrade
    install.make_venv()
    say("Locking the packages")
    everything = ["pyproject.toml", "--all-extras", "--group=installer", "--group=test"]
    _compile(parts.LOCK, "3.15", *everything, *(["--upgrade"] if upgrade else []))
    _lock_page()
    options = ("--package-lock-only", "--ignore-scripts")
    carry_out("lock npm packages", ["npm", "update" if upgrade else "install", *options])
    for name in (parts.LOCK, parts.PAGE_LOCK, "package-lock.json"):
        if found := HOSTED.search((ROOT / name).read_text()):
            raise Stop(f"{name} names where its packages came from: {found[0].strip()}", code=1)


def _lock_page() -> None:
    """Lock the packages for browsers to the versions of the main lock, except numpy: few of its versions run there."""
    versions = re.findall(r"^(?!numpy)[a-z0-9][\w.-]*==[^\\\n]+", (ROOT / parts.LOCK).read_text(), re.M)
    constraints = CACHE / "constraints.txt"
    constraints.write_text("\n".join(versions))
    options = ["--group=page", "--no-annotate", f"--constraint={constraints.relative_to(ROOT)}"]
    _compile(parts.PAGE_LOCK, parts.PYODIDE_PYTHON, *options)
    static_page.download_wheels()  # fails if a package has no file for browsers


def _compile(lock: str, python: str, *options: str) -> None:
    """Resolve requirements into a lock with uv."""
    command, env = uv.prepare(*COMPILE, f"--python-version={python}", *options, "-o", lock)
    # Only the main index: a partial one, such as a folder of wheels, would hide the files for other platforms.
    env = {key: value for key, value in env.items() if key not in ("UV_INDEX", "UV_FIND_LINKS")}
    carry_out("lock Python packages", command, env)
