"""Pages for files that are not Markdown: notebooks, and the source files that pages link to."""

import json
import re
from pathlib import Path

from backend.settings import ROOT
from docs_site.markup import blocks

SOURCE_LINK = re.compile(r"\]\(((?:\.\./)*)\.\./([\w/]+\.py)\)")
"""A link that leaves docs/: the way up to docs/, and the file from the root of the repository."""
FRONT_MATTER = "---\nsearch: {exclude: true}\nhide: [navigation, toc]\n---"


def notebook(path: Path) -> str:
    """The cells of a notebook."""
    parts = []
    for cell in json.loads(path.read_text("utf-8"))["cells"]:
        text = "".join(cell["source"])
        parts.append(_python(text) if cell["cell_type"] == "code" else text)
    return blocks(
        parts[0], f"[Download the notebook]({path.name}){{.md-button download={path.name}}}", *parts[1:]
    )


def sources(markdown: str) -> dict[str, str]:
    """A page for each source file that this text links to, by path. MkDocs reports the links to missing ones."""
    return {
        f"source/{name}.md": blocks(FRONT_MATTER, f"# {name}", _python((ROOT / name).read_text("utf-8")))
        for _, name in SOURCE_LINK.findall(markdown)
        if (ROOT / name).is_file()
    }


def link_sources(markdown: str) -> str:
    """The text with links to those pages instead of the files."""
    return SOURCE_LINK.sub(r"](\1source/\2.md)", markdown)


def _python(code: str) -> str:
    return f"````python\n{code.rstrip()}\n````"
