"""Builds the manual: writes its complete sources, runs Material for MkDocs on them, and checks the links."""

import shutil
import subprocess
import sys
from argparse import ArgumentParser
from pathlib import Path

from docs_site import links, project
from docs_site.pages import ManualError


def build(site: Path, *, strict: bool) -> None:
    """Build the site into an absolute path, and its sources beside it. Raises ManualError, also if either exists."""
    sources = site.with_name(f"{site.stem}-src")
    for folder in (site, sources):
        if folder.exists():  # MkDocs would empty it without asking
            raise ManualError(f"{folder} already exists. Remove it, or choose another folder.")
    project.write(sources)
    options = ["--config-file", str(sources / project.SETTINGS), "--site-dir", str(site)]
    command = [sys.executable, "-m", "mkdocs", "build", *options, "--strict" if strict else "--no-strict"]
    if subprocess.run(command, check=False).returncode:
        raise ManualError("MkDocs could not build the site. The reason is above.")
    _remove_unused(site)
    if problems := links.problems(site):
        raise ManualError("\n".join(problems))


def _remove_unused(site: Path) -> None:
    """Remove the theme's source maps, its search in other languages, and its error page."""
    for path in list(site.glob("assets/**/*.map")):
        path.unlink()
    shutil.rmtree(site / "assets" / "javascripts" / "lunr", ignore_errors=True)
    # Its addresses are absolute, and the site can be published anywhere.
    (site / "404.html").unlink(missing_ok=True)


def main() -> None:
    """Run the command."""
    parser = ArgumentParser(prog="python -m docs_site", description=__doc__)
    parser.add_argument(
        "site", metavar="SITE", type=Path, help="a new folder; the sources are written beside it"
    )
    parser.add_argument("--no-strict", action="store_true", help="do not fail on a warning from MkDocs")
    args = parser.parse_args()
    try:
        build(args.site.resolve(), strict=not args.no_strict)
    except ManualError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
