"""Writes the complete sources of the site to a folder: Markdown, assets, theme, and settings with the navigation.

A site generator needs no hook or plug-in of ours to build that folder, so it can be replaced.
"""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from backend.settings import ROOT
from docs_site import figures, licences, listings, pages, systems

SETTINGS = "mkdocs.yml"
COPIES = {
    "assets/icon.svg": "frontend/public/icon.svg",
    # Browsers start no workers from file://, and the search needs one.
    "assets/iframe-worker.js": "node_modules/iframe-worker/shim/index.js",
}
INTERNAL = ("adr/", "wire.md")
"""The pages whose headings would push the guides down in the search results."""
RANKED_LOW = "---\nsearch: {boost: 0.01}\n---\n\n"
TOKENS = re.compile(r"^(?::root|\[data-theme='dark'\]) \{.*?^\}", re.MULTILINE | re.DOTALL)


def write(folder: Path) -> None:
    """Fill a new folder. Raises ManualError if a page is incomplete or outside the navigation."""
    config, texts = settings(), _pages()
    check_navigation(config["nav"], set(texts))
    files = {name: listings.link_sources(text) for name, text in texts.items()}
    files |= {name: RANKED_LOW + text for name, text in files.items() if name.startswith(INTERNAL)}
    files |= listings.sources("\n".join(texts.values())) | _assets()

    shutil.copytree(pages.DOCS, folder / "docs")
    theme = config["theme"]["custom_dir"]
    shutil.copytree(ROOT / theme, folder / theme)
    (folder / SETTINGS).write_text(yaml.safe_dump(config, sort_keys=False), "utf-8")
    for name, text in files.items():
        path = folder / "docs" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8", newline="\n")


def settings() -> dict[str, Any]:
    """Return mkdocs.yml, with the protocols, the figures and the decisions added to the navigation."""
    config: dict[str, Any] = yaml.safe_load(Path(__file__).with_name(SETTINGS).read_text("utf-8"))
    sections = {title: entries for section in config["nav"] for title, entries in section.items()}
    sections["Protocols"] += systems.navigation()
    papers = [f"figures/{prefix}.md" for prefix in figures.PAPERS]
    sections["Measure"].append({"The papers' figures": [{"Overview": "figures/README.md"}, *papers]})
    decisions = sorted(pages.DOCS.glob("adr/*.md"))
    sections["Extend"].append({"Decisions": [f"adr/{path.name}" for path in decisions]})
    return config


def check_navigation(navigation: list[Any], names: set[str]) -> None:
    """Raise ManualError unless the navigation lists exactly these pages."""
    listed = set(_listed(navigation))
    problems = [f"{name} needs a line under `nav` in {SETTINGS}" for name in sorted(names - listed)]
    problems += [f"{name} is under `nav` in {SETTINGS}, but is missing" for name in sorted(listed - names)]
    if problems:
        raise pages.ManualError("\n".join(problems))


def _listed(entry: str | list[Any] | dict[str, Any]) -> Iterator[str]:
    if isinstance(entry, str):
        yield entry
    else:
        for child in entry.values() if isinstance(entry, dict) else entry:
            yield from _listed(child)


def _pages() -> dict[str, str]:
    """Return the Markdown of each page and notebook, by its path in docs/."""
    names = (path.relative_to(pages.DOCS).as_posix() for path in sorted(pages.DOCS.rglob("*.md")))
    texts = {name: pages.for_the_site(pages.read(name), name) for name in names}
    for path in pages.DOCS.glob("notebooks/*.ipynb"):
        texts[f"notebooks/{path.stem}.md"] = listings.notebook(path)
    return texts


def _assets() -> dict[str, str]:
    """Return the web UI's icon and colours, the search's worker, and the licence notices."""
    colours = TOKENS.findall((ROOT / "frontend/src/app.css").read_text("utf-8"))
    return {name: (ROOT / source).read_text("utf-8") for name, source in COPIES.items()} | {
        "assets/tokens.css": "\n".join(colours),
        licences.FILE: "\N{BYTE ORDER MARK}" + licences.text(),  # a static host may name no encoding
    }
