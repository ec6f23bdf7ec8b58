"""The browser tests that have more data in the long suite. e2e/long.ts says which data."""

import os

import pytest

from tests.environment import succeed
from tools.console import ROOT
from tools.steps import BIN


@pytest.mark.parametrize(
    "name", ["lessons", "layout", "first-visit", "in-flight", "sweep", "demos", "draw", "heal"]
)
def test_with_all_lessons_window_sizes_and_hosts(name):
    playwright = [BIN / "node", ROOT / "node_modules" / "@playwright" / "test" / "cli.js", "test"]
    options = ["--config=e2e/playwright.config.ts", f"--output=test-results/long-{name}"]
    succeed(*playwright, *options, f"e2e/{name}.spec.ts", cwd=ROOT, env=os.environ | {"E2E_LONG": "1"})
