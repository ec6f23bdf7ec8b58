"""Provides the protocol that `ringcast new` writes, a scenario for it, and helpers to change and run it."""

import subprocess
import sys

from engine.plugins.starting_point import TEMPLATE

SOURCE = TEMPLATE.read_text("utf-8")
GRID = {
    "version": 1,
    "topology": {"kind": "grid", "rows": 3, "cols": 3},
    "protocol": {"name": "my-flood"},
    "events": [
        {"t": 0, "do": "subscribe", "node": "8", "channel": "a"},
        {"t": 0, "do": "subscribe", "node": "4", "channel": "b"},
        {"t": 1, "do": "publish", "node": "0", "channel": "a"},
    ],
    "duration_s": 3,
}
DELIVER = "net.deliver(v, m.channel, m.publication)"


def written(folder, right="", wrong="", name="mine.py"):
    """Write the template into `folder` with the text `right` replaced by `wrong`, and return the file's path."""
    assert not right or SOURCE.count(right) == 1
    file = folder / name
    file.write_text(SOURCE.replace(right, wrong) if right else SOURCE, "utf-8")
    return file


def ringcast(folder, *words, **options):
    """Run the `ringcast` command with these arguments in `folder`, and return the completed process."""
    command = [sys.executable, "-m", "ringcast", *map(str, words)]
    return subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8", check=False, **options)
