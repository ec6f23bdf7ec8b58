"""Tests that a stored subclass of a built-in class outlasts changes to that class, and never changes it."""

import json
import shutil
import subprocess
import sys

import pytest

from engine.core.errors import ScenarioError
from engine.plugin_transfer import packed, unpack
from engine.registry import register
from tests.engine.plugins.folders import ROOT, imported, run, write
from tests.engine.plugins.support import GRID

FILES = {
    "mine.py": """\
from typing import Annotated
from ringcast import ManagedFlooding, message
FIRST = 2
Width = Annotated[int, (1, 9)]

class Mine(ManagedFlooding):
    width: Width = 5
    hop_limit = 4

    def slots(self, snr_db):
        return range(FIRST, FIRST + self.width + (self.id in self.routers))

    @message
    def ping(self, sender): ...
    @message
    def pong(self, sender): ...
"""
}
EDITS = [
    ("    def start(self) -> None:\n", "        self.count('added')\n"),
    ('"withdrawn": Count("withdrawn repetitions")', ', "added": Count("added")'),
    ("the radio adds no random wait\n", "    patience: int = 2\n"),
    ("erases the history\n", "\n    def rest(self) -> None:\n        self.queue.clear()\n"),
    ("        self.queue.clear()\n", "\n    @message\n    def ack(self, sender: NodeId) -> None: ...\n"),
]
"""Each pair has a text in the built-in class, and what a later release adds after that text."""
LATER_RELEASE = """
import json, sys, warnings
import ringcast
from engine.plugin_transfer import unpack
from engine.registry import digest_of

def state():
    members = vars(ringcast.ManagedFlooding)
    codes = [x.__code__ for x in members.values() if hasattr(x, "__code__")]
    namespace = vars(sys.modules[ringcast.ManagedFlooding.__module__])
    return [*members, *members.values(), *codes, *namespace.values()]

warnings.simplefilter("ignore")
plugins, scenario = json.load(sys.stdin)
before, results = state(), []
for plugin in plugins:
    unpack(plugin)
    report = ringcast.run(scenario, protocol=plugin["name"]).report
    results.append([digest_of(plugin["name"]), report["counters"]["added"], report["delivery"]["delivered"]])
from mine import Mine
new = ringcast.register(Mine)[0].origin.digest
print(json.dumps([results, new, list(map(id, before)) == list(map(id, state()))]))
"""


def stored(protocol):
    return packed(register(protocol)[0], "numba.cloudpickle", for_storage=True)


@pytest.mark.slow
def test_a_stored_subclass_keeps_its_hash_and_runs_on_an_edited_base_without_changing_it(tmp_path):
    with imported(file := write(tmp_path, FILES)) as cls:
        plugins = [stored(cls), stored(file)]
        delivered = run(register(cls)[0]).report["delivery"]["delivered"]
    plugins += json.loads((ROOT / "tests/released/2.4.0/script-sweep/plugins.json").read_bytes())
    for package in ("engine", "ringcast", "backend"):
        shutil.copytree(ROOT / package, tmp_path / package)
    base = tmp_path / "engine/protocols/managed_flooding.py"
    text = base.read_text("utf-8")
    for old, added in EDITS:
        assert old in text
        text = text.replace(old, old + added)
    base.write_text(text, "utf-8")

    output = subprocess.check_output(
        [sys.executable, "-c", LATER_RELEASE],
        input=json.dumps([plugins, GRID]),
        cwd=tmp_path,
        text=True,
    )
    results, new_digest, is_unchanged = json.loads(output)
    nodes = GRID["topology"]["rows"] * GRID["topology"]["cols"]
    assert [x[:2] for x in results] == [[plugin["digest"], nodes] for plugin in plugins]
    assert [x[2] for x in results[:2]] == [delivered] * 2
    assert new_digest != plugins[0]["digest"]
    assert is_unchanged


def test_the_hash_of_a_subclass_follows_its_own_code_parameters_and_messages(tmp_path):
    swapped = "def ping(self, sender): ...\n    @message\n    def pong"
    changes = [
        ("FIRST = 2", "FIRST = 2"),
        ("FIRST = 2", "FIRST = 3"),
        ("(1, 9)", "(1, 8)"),
        ("hop_limit = 4", "hop_limit = 5"),
        (swapped, "def pong(self, sender): ...\n    @message\n    def ping"),
    ]
    digests = set()
    for k, change in enumerate(changes):
        with imported(write(tmp_path / str(k), FILES, ("mine.py", *change))) as cls:
            digests.add(register(cls)[0].origin.digest)
    assert len(digests) == len(changes)


def test_a_subclass_whose_constant_has_changed_since_it_was_registered_is_refused(tmp_path):
    with imported(write(tmp_path, FILES)) as cls:
        (spec,) = register(cls)
        sys.modules["mine"].FIRST = 3
        plugin = packed(spec, "numba.cloudpickle")
    with pytest.raises(ScenarioError, match="other code"):
        unpack(plugin)
