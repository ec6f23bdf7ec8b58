"""Generates pages for files that are not Markdown: notebooks, and the source files that pages link to."""

import json
import re
from base64 import b64encode
from pathlib import Path
from typing import Any

from backend.settings import ROOT
from docs_site.markup import blocks

SOURCE_LINK = re.compile(r"\]\(((?:\.\./)*)\.\./([\w/]+\.py)\)")
"""A link that leaves docs/: the path up to docs/, and the file from the root of the repository."""
FRONT_MATTER = "---\nsearch: {exclude: true}\nhide: [navigation, toc]\n---"


def notebook(path: Path) -> str:
    """The cells of a notebook, with their outputs."""
    parts = []
    for cell in json.loads(path.read_text("utf-8"))["cells"]:
        text = "".join(cell["source"])
        parts.append(_python(text) if cell["cell_type"] == "code" else text)
        parts += map(_output, cell.get("outputs", ()))
    return blocks(
        parts[0], f"[Download the notebook]({path.name}){{.md-button download={path.name}}}", *parts[1:]
    )


def _output(output: dict[str, Any]) -> str:
    """An output of a cell in its richest form."""
    data = {form: "".join(lines) for form, lines in output.get("data", {}).items()}
    if "image/svg+xml" in data:
        return _image("image/svg+xml", b64encode(data["image/svg+xml"].encode()).decode())
    if "image/png" in data:
        return _image("image/png", data["image/png"].strip())
    if table := re.search(r"<table[^>]*>(.*)</table>", data.get("text/html", ""), re.DOTALL):
        return f"<table>{table[1]}</table>"  # the theme styles only a table without a class
    text = data.get("text/plain") or "".join(output["text"])
    return f"````{{.text .output .no-copy}}\n{text.rstrip()}\n````"


def _image(form: str, base64: str) -> str:
    return f'<p><img alt="The output of the cell above" src="data:{form};base64,{base64}"></p>'


def sources(markdown: str) -> dict[str, str]:
    """A page for each source file that this text links to, by path. MkDocs reports the links to missing ones."""
    return {
        _page_of(name): blocks(FRONT_MATTER, f"# {name}", _python((ROOT / name).read_text("utf-8")))
        for _, name in SOURCE_LINK.findall(markdown)
        if (ROOT / name).is_file()
    }


def link_sources(markdown: str) -> str:
    """The text with links to those pages instead of the files."""
    return SOURCE_LINK.sub(lambda link: f"]({link[1]}{_page_of(link[2])})", markdown)


def _page_of(name: str) -> str:
    """Return the path of a source file's page. GitHub Pages serves no path with a part that begins with an underscore."""
    return f"source/{name}.md".replace("/_", "/private_")


def _python(code: str) -> str:
    return f"````python\n{code.rstrip()}\n````"
