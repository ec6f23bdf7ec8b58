"""Reads a share link that a user gives in place of a scenario, for both the command line and the Python package."""

import os
import re
from collections.abc import Callable

from engine.run import sharing
from engine.scenario import share_link
from engine.scenario.scenario import Scenario

_LINK = re.compile(r"\s*(https?://|#|[sc]\d+\.[\w-]{12}|[^\s{]*#[sc]\d+\.)")


def is_link(text: str) -> bool:
    """Return whether the text is meant as a link or its fragment. A file of that name takes precedence."""
    return _LINK.match(unescaped(text)) is not None and not os.path.exists(text)


def unescaped(link: str) -> str:
    """Restore the `#`, `&` and `=` of a link that a chat program has escaped, once or several times."""
    escaped = "26|3D" if "#" in link else r"26|3D|23(?=[sc]\d+\.)"
    return re.sub(f"%(?:25)*({escaped})", lambda found: chr(int(found[1], 16)), link, flags=re.IGNORECASE)


def read_link(text: str, warn: Callable[[str], None]) -> tuple[Scenario, float | None]:
    """Return a link's scenario, and the end of its run if it has one. `warn` is told if the results may differ.

    Nothing is downloaded, and no code is loaded.
    Raises: ScenarioError for a damaged link, a link with code, or a link that needs a plug-in which is not loaded.
    """
    shared = share_link.decode(unescaped(text))
    sharing.require_plugins(shared)
    if note := sharing.differences(shared):
        warn(note)
    return shared.scenario, shared.end_s if shared.digest else None
