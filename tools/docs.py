"""Builds the documentation site."""

from tools import install
from tools.console import CACHE, ROOT
from tools.steps import PYTHON, alone, carry_out, digest, step

SITE = ROOT / "build" / "docs"
FOLDERS = ("backend", "docs", "docs_site", "engine", "frontend", "spark_batch", "tests")
"""Pages are made from these, or show their files."""
SETTINGS = ("mkdocs.yml", "package-lock.json", "requirements-dev.lock")


def build() -> None:
    """Build the site if anything in it has changed. It needs the tools of `./test`."""
    sources = [*install.sources(*FOLDERS), *(ROOT / name for name in SETTINGS)]

    def mkdocs() -> None:
        carry_out("build the documentation", [PYTHON, "-m", "mkdocs", "build"], ours=True)

    with alone():
        step("Building the documentation", digest(sources), CACHE / "docs.stamp", SITE / "index.html", mkdocs)
