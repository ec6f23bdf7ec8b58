"""Defines the hooks that MkDocs calls while it builds the site.

A page asks for a generated part by a line `<!-- generated: NAME -->`, so it still reads well in the repository. These
parts exist only in memory. The pages of the protocols and the figures are tracked files, which tracked.py writes.
"""

import re
from collections.abc import Callable
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.plugins import event_priority
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from backend.settings import ROOT
from docs_site import (
    browsers,
    command_line,
    comparison,
    demo,
    endpoints,
    figures,
    lessons,
    licences,
    links,
    listings,
    promises,
    redirects,
    reference,
    systems,
    wire,
)
from docs_site.markup import SITE

MARKER = re.compile(r"^<!-- generated: (.+) -->$", re.MULTILINE)
PARTS: dict[str, Callable[..., str]] = {
    "browsers": browsers.sentence,
    "commands": command_line.reference,
    "comparison": comparison.tables,
    "endpoints": endpoints.reference,
    "example": demo.example,
    "lessons": lessons.overview,
    "exercises": lessons.exercises,
    "licences": licences.link,
    "promise-bounds": promises.bounds,
    "promise-deadlines": promises.deadlines,
    "promise-meanings": promises.meanings,
    "promises": promises.overview,
    "protocol-demo": systems.demo_figure,
    "protocol-details": systems.details,
    "report": reference.report,
    "role": reference.role,
    "scenario": reference.scenario,
    "source": listings.source,
    "systems": systems.overview,
    "weaknesses": promises.weaknesses,
    "wire": wire.reference,
}
COPIES = {
    "assets/icon.svg": "frontend/public/icon.svg",
    # Browsers start no workers from file://, and the search needs one.
    "assets/iframe-worker.js": "node_modules/iframe-worker/shim/index.js",
}
TOKENS = re.compile(r"^(?::root|\[data-theme='dark'\]) \{.*?^\}", re.MULTILINE | re.DOTALL)


def on_config(config: MkDocsConfig) -> None:
    """Add the systems, the figures and the decisions to the navigation."""
    sections = {title: pages for entry in config.nav or [] for title, pages in entry.items()}
    sections["Protocols"] += systems.navigation()
    sections["Measure"].append({"The papers' figures": [{"Overview": "figures/README.md"}, *figures.pages()]})
    decisions = sorted(Path(config.docs_dir, "adr").glob("*.md"))
    sections["Extend"].append({"Decisions": [f"adr/{path.name}" for path in decisions]})
    # Its addresses are absolute, and the site can be published anywhere.
    config.theme.static_templates.discard("404.html")


def on_files(files: Files, config: MkDocsConfig) -> None:
    """Add the notebooks, the source files, the redirects of merged pages, and the program's icon and colours."""
    notebooks = Path(config.docs_dir, "notebooks").glob("*.ipynb")
    contents = {f"notebooks/{path.stem}.md": listings.notebook(path) for path in notebooks}
    written = [file.content_string for file in files.documentation_pages()]
    contents |= listings.sources("\n".join([*written, *contents.values()]))
    contents |= {name: (ROOT / source).read_text("utf-8") for name, source in COPIES.items()}
    contents["assets/tokens.css"] = "\n".join(
        TOKENS.findall((ROOT / "frontend/src/app.css").read_text("utf-8"))
    )
    contents[licences.FILE] = "\N{BYTE ORDER MARK}" + licences.text()  # a static host may name no encoding
    contents |= redirects.pages(config.extra["redirects"])
    for name, content in contents.items():
        files.append(File.generated(config, name, content=content))
    for file in list(files):  # the theme's source maps, and its search in other languages
        if file.src_uri.endswith(".map") or "/lunr/" in file.src_uri:
            files.remove(file)


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    """Fill in the generated parts."""

    def part(marker: re.Match[str]) -> str:
        name, *arguments = marker[1].split()
        if name not in PARTS:
            raise PluginError(
                f"{page.file.src_uri}: there is no part {name!r}; allowed are {', '.join(PARTS)}"
            )
        return PARTS[name](*arguments)

    to_root = "../" * page.file.src_uri.count("/")
    return listings.link_sources(MARKER.sub(part, markdown)).replace(f'href="{SITE}', f'href="{to_root}')


def on_post_page(output: str, page: Page, config: MkDocsConfig) -> str:
    """Redirect the anchors of renamed headings."""
    moved = redirects.sections(page.file.src_uri, config.extra["redirects"])
    return output.replace("</body>", f"{moved}</body>")


@event_priority(-200)  # after the search has written its files
def on_post_build(config: MkDocsConfig) -> None:
    """Fail on a broken link."""
    if problems := links.problems(Path(config.site_dir)):
        raise PluginError("\n".join(problems))
