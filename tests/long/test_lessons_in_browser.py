"""Every lesson in the browser. `./test all` goes through four lessons."""

import os

from tests.environment import succeed
from tools.console import ROOT
from tools.steps import BIN


def test_a_student_can_finish_every_lesson():
    playwright = [BIN / "node", ROOT / "node_modules" / "@playwright" / "test" / "cli.js", "test"]
    options = ["--config=e2e/playwright.config.ts", "--project=server", "--output=test-results/lessons"]
    succeed(*playwright, *options, "lessons.spec.ts", cwd=ROOT, env=os.environ | {"E2E_ALL_LESSONS": "1"})
