"""Generates the licence notices of the scripts, style sheets, icons and data in the built manual."""

from importlib.metadata import distribution
from pathlib import Path

from backend.settings import ROOT
from tools import notices

FILE = "licences.txt"


def in_a_clone() -> str:
    """Return a sentence that says how to get the notices, whose text depends on the installed packages."""
    return f"`make docs` writes the notices of this manual and the credits for data to `build/docs/{FILE}`."


def link() -> str:
    """Return a sentence that links to the notices."""
    return f"Read [the notices of this manual and the credits for data]({FILE})."


def text() -> str:
    """Return the notices."""
    theme = distribution("mkdocs-material")
    packages = Path(str(theme.locate_file("")))
    icon_licences = sorted(packages.glob("material/templates/.icons/*/LICENSE*"))
    files = {f"Icons of the theme: {path.parent.name}": path for path in icon_licences}
    files["iframe-worker"] = ROOT / "node_modules" / "iframe-worker" / "LICENSE"
    return notices.with_standard_texts(
        notices.own()
        + notices.of_package(packages / f"mkdocs_material-{theme.version}.dist-info")
        + "".join(notices.notice(title, path.read_text("utf-8")) for title, path in files.items())
        + notices.inside("Material for MkDocs")
    )
