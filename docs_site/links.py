"""Checks the built site. MkDocs checks only the links in Markdown, not those in HTML or in the theme."""

from html.parser import HTMLParser
from os.path import normpath
from pathlib import Path
from urllib.parse import unquote, urlsplit

from backend import lessons
from engine.core.errors import ScenarioError
from engine.scenario import share_link


class _Page(HTMLParser):
    """The anchors of a page, and its addresses with their tags."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.anchors = {""}
        self.addresses: set[tuple[str, str]] = set()
        self.feed(path.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            elif value and name in ("href", "src"):
                self.addresses.add((tag, value))


def problems(site: Path) -> list[str]:
    """Links that lead nowhere, and anything that is loaded from another host. Links to other hosts are not tried."""
    pages = {path: _Page(path) for path in sorted(site.rglob("*.html"))}

    def problem(path: Path, tag: str, address: str) -> str:
        url = urlsplit(address)
        if url.netloc or url.scheme:
            return "is loaded from another host" if url.netloc and tag != "a" else ""
        target = Path(normpath(path.parent / unquote(url.path))) if url.path else path
        if target == site.parent / "index.html":
            return "" if _program_opens(url.fragment) else "is no run and no lesson"
        if target in pages:
            return "" if unquote(url.fragment) in pages[target].anchors else "names a missing anchor"
        return "" if target.is_relative_to(site) and target.is_file() else "is missing"

    return [
        f"{path.relative_to(site)}: {address} {text}"
        for path, page in pages.items()
        for tag, address in sorted(page.addresses)
        if (text := problem(path, tag, address))
    ]


def _program_opens(fragment: str) -> bool:
    """Return whether a URL fragment is empty, names a lesson, or is a valid share link."""
    if not fragment or fragment in (f"lesson.{name}" for name in lessons.files(None)):
        return True
    try:
        share_link.decode(fragment)
    except ScenarioError:
        return False
    return True
