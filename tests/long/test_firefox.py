"""Tests the main user journey and the standalone HTML file in the system's Firefox.

The browser tests with the tag `@firefox` do not cover the dark theme, or Firefox on Windows, macOS or a phone.
"""

import shutil

from tests.environment import playwright
from tests.long import apt
from tools.console import ROOT
from tools.parts import PAGE_FILE


def test_the_browser_tests_tagged_firefox_pass_in_firefox():
    if not (shutil.which("firefox-esr") or shutil.which("firefox")):
        apt.install("Firefox", "firefox-esr")
    assert (ROOT / PAGE_FILE).exists(), "the one file is missing: make page"
    playwright("--config", "e2e/firefox.config.ts")
