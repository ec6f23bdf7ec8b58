"""Posts invalid and very large scenario documents to a real server, while a bystander watches another session.

    python -m tests.backend.mutated_documents 10000

A document's number determines its content on every machine. The script prints the number of responses by status, and the
bystander's longest wait for a state frame. It fails if the server has an error, or the bystander is disconnected.
"""

import json
import os
import re
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable
from copy import deepcopy
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

import httpx2

from backend import examples
from tests.backend.support import PATIENCE_S, Viewer, kind, scenario

ODD: tuple[Any, ...] = (
    *(None, True, 0, -1, 1, 2.5, 1e-9, 1e9, 1e308, -1e308, 2**31, 2**63, 2**70, 10**40),
    *(
        "",
        "0",
        "x" * 5_000,
        "\x00",
        "é",
        "*",
        "../..",
        "=1+1",
        [],
        {},
        [[]],
        [None],
        [0] * 2_000,
        {"kind": "gnp"},
    ),
)
HEAVY: tuple[dict[str, Any], ...] = (
    {"kind": "gnp", "n": 20_000, "mean_degree": 40},
    {"kind": "gnp", "n": 3_000, "mean_degree": 2_000},
    {"kind": "geometric", "n": 10_000, "mean_degree": 100},
    {"kind": "star", "n": 20_000},
    {"kind": "line", "n": 20_000},
    {"kind": "grid", "rows": 140, "cols": 140},
)
ANSWERS = {201, 413, 422, 503}
"""The statuses that the server may return. 503 means that all session slots are taken."""


def document(number: int) -> Any:
    """Return an example scenario with up to four mutations, seeded by `number`. One in twenty has a very large network."""
    r = Random(number)
    made = deepcopy(examples.scenario(r.choice(examples.ORDER)))
    if r.random() < 0.05:
        made["topology"] = deepcopy(r.choice(HEAVY))
        made["events"] = []
    for _ in range(r.randint(0, 4)):
        made = _mutate(made, r)
    return made


def _mutate(value: Any, r: Random) -> Any:
    """Return the JSON value with one random entry, at any depth, replaced, deleted or duplicated."""
    if not isinstance(value, dict | list) or not value or r.random() < 0.1:
        return deepcopy(r.choice(ODD))
    keys: list[Any] = list(value) if isinstance(value, dict) else list(range(len(value)))
    key = r.choice(keys)
    what = r.random()
    if what < 0.1:
        del value[key]
    elif what < 0.15 and isinstance(value, list):
        value *= r.choice((2, 50))
    elif what < 0.2 and isinstance(value, dict):
        value[f"{key}x"] = value[key]
    else:
        value[key] = _mutate(value[key], r)
    return value


class Bystander(threading.Thread):
    """A thread that watches an unrelated session. `longest_s` is its longest time without a state frame."""

    def __init__(self, viewer: Viewer) -> None:
        super().__init__(daemon=True)
        self.viewer, self.longest_s, self.ended = viewer, 0.0, False

    def run(self) -> None:
        before = time.monotonic()
        while not self.ended and (message := self.viewer.receive()) is not None:
            self.viewer.messages.clear()
            if kind(message) == "frame":
                now = time.monotonic()
                self.longest_s, before = max(self.longest_s, now - before), now


def post_all(url: str, count: int, report: Callable[[str], object] = lambda line: None) -> Counter[int]:
    """Post `count` documents, and count the responses by status. Raises AssertionError for a status not in `ANSWERS`."""
    statuses: Counter[int] = Counter()
    with httpx2.Client(base_url=url, timeout=200) as http:
        for number in range(count):
            body = json.dumps({"scenario": document(number)})
            response = http.post("/api/sessions", content=body, headers={"Content-Type": "application/json"})
            assert response.status_code in ANSWERS, f"{number}: {response.status_code} {response.text}"
            statuses[response.status_code] += 1
            if number % 500 == 499:
                report(f"up to {number}: {dict(statuses)}")
    return statuses


def watch(url: str) -> Bystander:
    """Start a running session, and return a bystander that watches it."""
    session = httpx2.post(f"{url}/api/sessions", json={"scenario": scenario()}, timeout=PATIENCE_S).json()
    viewer = Viewer(f"{url.replace('http', 'ws', 1)}{session['ws']}", session["token"])
    viewer.until("welcome")
    bystander = Bystander(viewer)
    bystander.start()
    return bystander


def say(line: str) -> None:
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def main(count: int) -> int:
    """Start a server, post `count` documents to it, and return 1 if it logged a traceback or dropped the bystander."""
    with TemporaryDirectory() as folder:
        changes = {"DATA": folder, "CREATE_RATE": "1000000", "CREATE_BURST": "1000000"}
        env = {**os.environ, **{f"RINGCAST_{name}": value for name, value in changes.items()}}
        command = [sys.executable, "-m", "ringcast", "serve", "--port", "0"]
        with open(os.path.join(folder, "log"), "w+") as log:
            server = subprocess.Popen(command, env=env, stdout=subprocess.PIPE, stderr=log, text=True)
            assert server.stdout is not None
            found = re.search(r"http://\S+:\d+", server.stdout.readline())
            assert found is not None, "the server did not start"
            try:
                bystander = watch(found[0])
                statuses = post_all(found[0], count, say)
                alive, bystander.ended = bystander.is_alive(), True
                bystander.join(PATIENCE_S)
            finally:
                server.terminate()
                server.wait(60)
            log.seek(0)
            tracebacks = log.read().count("Traceback")
    say(f"{count} documents: {dict(statuses)}, {tracebacks} tracebacks")
    say(f"the bystander's longest time without a frame: {1_000 * bystander.longest_s:,.0f} ms")
    return int(tracebacks > 0 or not alive)


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1])))
