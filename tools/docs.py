"""Builds the documentation site."""

import shutil

from tools import install, parts
from tools.console import CACHE, ROOT
from tools.steps import PYTHON, alone, carry_out, digest, step

SITE = ROOT / parts.DOCS
FOLDERS = (*parts.PACKAGES, "docs", "docs_site", "examples", "frontend", "tests")
"""Pages are made from these, or show their files."""
SETTINGS = ("package-lock.json", parts.LOCK, *parts.NOTICE_SOURCES)


def build() -> None:
    """Build the site if anything in it has changed."""
    sources = [*install.sources(*FOLDERS), *(ROOT / name for name in SETTINGS)]

    def write() -> None:
        new = SITE.with_suffix(".part")  # a running server never shows half a site
        for earlier in (new, SITE.with_name(f"{SITE.name}-src")):
            shutil.rmtree(earlier, ignore_errors=True)
        carry_out("build the documentation", parts.docs(PYTHON, new), ours=True)
        shutil.rmtree(SITE, ignore_errors=True)
        new.rename(SITE)

    with alone():
        step("Building the documentation", digest(sources), CACHE / "docs.stamp", SITE / "index.html", write)
