"""Writes the generated parts of the manual's pages, and the citations in CITATION.cff and the web UI."""

import json
import sys
from argparse import ArgumentParser
from pathlib import Path

from backend.settings import ROOT
from docs_site import pages, references
from docs_site.markup import blocks
from engine.core.declare import ProtocolSpec
from engine.registry import BUILT_IN

COMMAND = "python -m docs_site.tracked"
_NOTICE = f"Written by `{COMMAND}`. Do not edit the text below."
_CFF = ROOT / "CITATION.cff"
_TYPESCRIPT = ROOT / "frontend" / "src" / "palette" / "citation.gen.ts"
_PROTOCOL_PAGES = {pages.DOCS / "systems" / f"{name}.md": spec for name, spec in BUILT_IN.items()}


def files() -> list[Path]:
    """Return all files that may have generated text, including the missing page of a new protocol."""
    return sorted({*pages.DOCS.rglob("*.md"), *_PROTOCOL_PAGES, _CFF, _TYPESCRIPT})


def current(path: Path) -> str:
    """Return the text that one of the files should have. Raises ManualError."""
    if path == _TYPESCRIPT:
        citation = json.dumps(references.psvr_text(), ensure_ascii=False)
        return f"// {_NOTICE}\nexport const CITATION = {citation}\n"
    text = path.read_text("utf-8") if path.exists() else _new_page(_PROTOCOL_PAGES[path])
    if path == _CFF:
        return f"{text[: text.index(_NOTICE)]}{_NOTICE}\n{references.cff()}\n"
    return pages.refreshed(text, path.relative_to(pages.DOCS).as_posix())


def _new_page(spec: ProtocolSpec) -> str:
    parts = ("protocol-summary", "protocol", "protocol-examples", "protocol-details")
    return blocks(f"# {spec.title}", *(pages.marked(f"{part} {spec.name}") for part in parts)) + "\n"


def main(arguments: list[str] | None = None) -> None:
    """Run the command. It leaves a file untouched if its text is current."""
    parser = ArgumentParser(prog=COMMAND, description=__doc__)
    parser.add_argument(
        "pages", metavar="PAGE", nargs="*", type=Path, help="such as docs/python.md (default: all files)"
    )
    chosen, known = parser.parse_args(arguments).pages, files()
    if unknown := [str(path) for path in chosen if path.resolve() not in known]:
        parser.error(f"not a page of the manual: {', '.join(unknown)}; give a path such as docs/python.md")
    for path in [path.resolve() for path in chosen] or known:
        try:
            text = current(path)
        except pages.ManualError as error:
            sys.exit(str(error))
        if not path.exists() or text != path.read_text("utf-8"):
            path.write_text(text, "utf-8", newline="\n")


if __name__ == "__main__":
    main()
