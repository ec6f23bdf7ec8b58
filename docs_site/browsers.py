"""Generates the sentence about the oldest supported browsers, from the list that the web UI is built for.

These versions are checked only against MDN's compatibility data. The oldest Firefox is newer than the other browsers,
because the layout needs the CSS selector `:has()`.
"""

import json

from backend.settings import ROOT


def sentence() -> str:
    """Return the sentence that names each browser with its version."""
    browsers = json.loads((ROOT / "frontend" / "baseline" / "browsers.json").read_text("utf-8"))
    *others, last = (f"{browser['name']} {browser['version']}" for browser in browsers)
    return f"The web UI needs at least {', '.join(others)} or {last}."
