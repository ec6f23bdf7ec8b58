"""Writes the generated text that is tracked, so that it can be read in a clone: `python -m docs_site.tracked`.

These are the pages of the protocols, the figures and the verdicts, the winner maps, and the citations in CITATION.cff and
the web UI. The built manual reads the pages like any written page. A test compares them with what this module writes.
"""

import json
from pathlib import Path

from backend.settings import ROOT
from docs_site import figures, references, systems, verdicts, winner_maps
from docs_site.markup import WRITTEN_BY, blocks

DOCS = ROOT / "docs"
_NOTICE = WRITTEN_BY.removeprefix("<!-- ").removesuffix(" -->")


def generate() -> dict[Path, str]:
    """Return the text of each file."""
    overview, citation = DOCS / "systems" / "README.md", ROOT / "CITATION.cff"
    texts = {DOCS / name: text for name, text in (systems.pages() | figures.pages()).items()}
    texts[DOCS / verdicts.PAGE] = verdicts.page()
    texts[winner_maps.PAGE] = winner_maps.page()
    texts[overview] = blocks(_up_to(WRITTEN_BY, overview), references.short_names(), systems.sources())
    texts[citation] = f"{_up_to(f'# {_NOTICE}', citation)}\n{references.cff()}"
    texts[ROOT / "frontend" / "src" / "palette" / "citation.gen.ts"] = (
        f"// {_NOTICE}\nexport const CITATION = {json.dumps(references.psvr_text(), ensure_ascii=False)}"
    )
    return {path: f"{text}\n" for path, text in texts.items()}


def _up_to(marker: str, path: Path) -> str:
    """Return the written beginning of a file, including the marker after which its text is generated."""
    text = path.read_text("utf-8")
    return text[: text.index(marker)] + marker


if __name__ == "__main__":
    for path, text in generate().items():
        path.write_text(text, "utf-8", newline="\n")
