"""Writes the generated text that is tracked, so that it can be read in a clone: `python -m docs_site.tracked`.

The built manual reads these files like any written page. A test compares them with what this module writes.
"""

from pathlib import Path

from backend.settings import ROOT
from docs_site import figures, systems
from docs_site.markup import WRITTEN_BY

DOCS = ROOT / "docs"


def generate() -> dict[Path, str]:
    """Return the text of each file."""
    overview = DOCS / "systems" / "README.md"
    texts = {DOCS / name: text for name, text in (systems.pages() | figures.pages()).items()}
    texts[overview] = f"{_up_to(WRITTEN_BY, overview)}\n\n{systems.sources()}"
    return {path: f"{text}\n" for path, text in texts.items()}


def _up_to(marker: str, path: Path) -> str:
    """Return the written beginning of a file, including the marker after which its text is generated."""
    text = path.read_text("utf-8")
    return text[: text.index(marker)] + marker


if __name__ == "__main__":
    for path, text in generate().items():
        path.write_text(text, "utf-8", newline="\n")
