"""Simulates random scenarios with compiled code that checks every array index. That build needs its own process.

RINGCAST_BOUNDS=1 python -m tests.engine.bounds 18 36
"""

import os
import subprocess
import sys
from pathlib import Path

from tests.engine.cases import attempt, made, play_all, play_to
from tests.engine.random_scenarios import case

CORRUPTIONS = ({"do": "corrupt", "node": "*", "layer": "*"}, {"do": "corrupt-messages", "share": 1.0})


def check(numbers):
    """Simulate these cases in a subprocess with bounds checks, and fail if any index is out of range."""
    root = Path(__file__).parents[2]
    done = subprocess.run(
        [sys.executable, "-m", "tests.engine.bounds", *map(str, numbers)],
        cwd=root,
        env={**os.environ, "RINGCAST_BOUNDS": "1", "PYTHONPATH": str(root)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert f"{len(numbers)} cases, 0 failed" in done.stdout


def play(number, counts):
    """Simulate random scenario `number` in the compiled engine, corrupt all state, and then subscribe and publish.

    An index out of range raises ProtocolBug. The result is always [], the "no problems" that `play_all` expects.
    """
    document, middle, command = case(number)
    run = made(document, "compiled")
    if isinstance(run, str):
        return []
    play_to(run, middle)
    attempt(lambda: run.command(command))
    play_to(run, document["duration_s"])
    requests = [
        {"do": do, "node": v, "channel": "a"} for do in run.protocol.services for v in run.network.ids[:3]
    ]
    refusals = [attempt(lambda event=event: run.command(event)) for event in (*CORRUPTIONS, *requests)]
    counts["corrupted"] += not refusals[0]
    play_to(run, run.now + 10.0)
    return []


if __name__ == "__main__":
    from engine.compiled.cache import BOUNDS

    assert BOUNDS, "set RINGCAST_BOUNDS=1"
    chosen = [int(word) for word in sys.argv[1:]]
    found = play_all(chosen, play)
    assert not found["failed"]
    assert 2 * found["corrupted"] > len(chosen), "most cases were refused"
