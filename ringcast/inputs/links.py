"""Reads a share link that a user gives in place of a scenario, for both the command line and the Python package."""

import os
import re
from collections.abc import Callable

from engine.core.errors import ScenarioError
from engine.run import sharing
from engine.scenario import share_link
from engine.scenario.scenario import Scenario

# The link to a challenge's result has the lesson's name in front of the run.
_LESSON = r"lesson\.[\w-]+\."
# Text of several words that begins with # is a file with a comment. It may hold secrets, which an error would quote.
_LINK = re.compile(
    rf"\s*(https?://|#\S*\s*$|({_LESSON})?[sc]\d+\.[\w-]{{12}}|[^\s{{]*#([sc]\d+|lesson|watch)\.)"
)
# The addresses of the web UI that hold no run: a pattern, the cause, and the remedy.
_WITHOUT_RUN = (
    (r"(.*#)?lesson\.[\w-]+(\.\d+)?(&.*)?", "opens a lesson", "use Share the result after its challenge"),
    (r".*#watch\..*", "watches a live session", "open it, and use Share"),
    (r"https?://[^#]*/s/[^/#]+/?(#&.*)?", "is a short link", "open it, and download its scenario"),
    (r"https?://[^#]*(#(learn)?)?|#learn", "opens a page", "open a run there, and use Share"),
)


def is_link(text: str) -> bool:
    """Return whether the text is meant as a link or its fragment. A file of that name takes precedence."""
    return _LINK.match(unescaped(text)) is not None and not os.path.exists(text)


def unescaped(link: str) -> str:
    """Restore the `#`, `&` and `=` of a link that a chat program has escaped, once or several times."""
    escaped = "26|3D" if "#" in link else r"26|3D|23(?=(?:[sc]\d+|lesson|watch)\.)"
    return re.sub(f"%(?:25)*({escaped})", lambda found: chr(int(found[1], 16)), link, flags=re.IGNORECASE)


def read_link(text: str, warn: Callable[[str], None]) -> tuple[Scenario, float | None]:
    """Return a link's scenario, and the end of its run if it has one. `warn` is told if the results may differ.

    Nothing is downloaded, and no code is loaded.
    Raises: ScenarioError for a damaged link, a link with code, a link that needs a plug-in which is not loaded, or an
        address that holds no run.
    """
    link = unescaped(text).strip()
    for pattern, cause, remedy in _WITHOUT_RUN:
        if re.fullmatch(pattern, link):
            # The address of a session may end with its token, which must not be printed.
            shown = re.sub(r"(#watch\.).*", r"\1…", link)
            allowed = f"a link that holds a run ({remedy})"
            raise ScenarioError("link", shown, allowed, f"this address {cause}, and holds no run")
    shared = share_link.decode(re.sub(f"^{_LESSON}", "", share_link.normal(link)))
    sharing.require_plugins(shared)
    if note := sharing.differences(shared):
        warn(note)
    return shared.scenario, shared.end_s if shared.digest else None
