"""Runs the browser tests that have more data in the long suite. e2e/long.ts says which data."""

import pytest

from tests.environment import playwright


@pytest.mark.parametrize(
    "name",
    [
        "lessons",
        "layout",
        "first-visit",
        "in-flight",
        "sweep",
        "demos",
        "draw",
        "heal",
        "publish",
        "viewer-panels",
    ],
)
def test_the_browser_tests_pass_with_all_lessons_window_sizes_and_hosts(name):
    options = ["--config=e2e/playwright.config.ts", f"--output=test-results/long-{name}"]
    playwright(*options, f"e2e/{name}.spec.ts", E2E_LONG="1")
