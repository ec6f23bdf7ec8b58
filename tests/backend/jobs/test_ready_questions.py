"""Tests what the Sweep button offers: whether the server can run sweeps, and the ready-made questions."""

import os
import subprocess

import pytest

from backend.settings import ROOT


def run_questions(level):
    """Run the vitest tests of the questions, which are written in TypeScript. They define what each level simulates."""
    command = [ROOT / "node_modules/.bin/vitest", "run", "--root", "frontend", "src/sweep/questions"]
    env = os.environ | {"RINGCAST_QUESTIONS": level}
    done = subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.long  # `./test slow` simulates the same kinds of question, but about fewer runs
@pytest.mark.timeout(600)
def test_the_web_uis_preset_sweeps_give_results_for_every_example_and_protocol():
    run_questions("reduced")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "refusal", "needs_key"),
    [
        ({}, None, False),
        ({"sweep_key": "correct-horse-battery"}, None, True),
        ({"max_sweeps": 0}, "Sweeps are disabled on this server.", False),
    ],
)
def test_the_availability_route_says_whether_sweeps_are_enabled_and_need_a_key(
    own_server, settings, refusal, needs_key
):
    answer = own_server(**settings).http.get("/api/sweeps/availability").json()
    assert answer == {"refusal": refusal, "warning": None, "needs_key": needs_key}
