"""Whatever a stored pickle may name is still found, through the door for stored code if it has moved.

`pickled-names.txt` lists these names as the pickles spell them. A line is never changed or removed.
"""

import base64
import io
import json
import pickletools
from dataclasses import replace

import pytest

from engine.layers import on_ring
from engine.plugin_transfer import packed
from engine.plugins.earlier.names import present_name
from engine.plugins.earlier.pickles import Unpickler
from engine.registry import BUILT_IN, register
from tests.engine.plugins import folders
from tests.engine.plugins.test_class_idioms import IDIOMS
from tests.released.support import HERE, frozen, versions

LISTED = {tuple(line.split(":")) for line in (HERE / "pickled-names.txt").read_text("utf-8").split()}
FURTHER_IDIOMS = """
from functools import singledispatch
import ringcast
from engine.plain.values import node_id
from ringcast import declare

@singledispatch
def weight(value):
    return 1

class Group(set):
    pass

OFFERED = [getattr(declare, name) for name in declare.__all__ if callable(getattr(declare, name))]
VALUES = [ringcast.NodeId(1), node_id(2, "b"), ringcast.Timer, ringcast.message, {1}, frozenset({2})]

class Mine(ringcast.ManagedFlooding):
    def slots(self, snr_db):
        return range(weight(Group()) + len(OFFERED + VALUES) + (self.id in self.routers))
"""


def names_in(plugin):
    """Return (module, name) for everything of Ringcast that a plug-in's pickles name, without executing them."""
    data = base64.b64decode(plugin["pickle"])
    file, memo, pushed, found = io.BytesIO(data), [], [], set()
    while file.tell() < len(data):  # the pickles share their memo
        for opcode, argument, _ in pickletools.genops(file):
            if opcode.name == "STACK_GLOBAL":
                found.add(tuple(pushed[-2:]))
            if opcode.name == "MEMOIZE":
                memo.append(pushed[-1])
            elif opcode.name != "FRAME":
                pushed.append(memo[argument] if opcode.name.endswith("GET") else argument)
    return {
        (module, name)
        for module, name in found
        if module.partition(".")[0] in ("backend", "engine", "ringcast")
    }


def test_every_listed_name_is_found():
    for module, name in LISTED:
        assert callable(Unpickler(io.BytesIO(f"\x80\x04c{module}\n{name}\n.".encode("latin-1"))).load())


def test_a_reference_to_a_whole_module_finds_the_module_under_its_present_name():
    stored = b"cnumba.cloudpickle.cloudpickle\nsubimport\n(Vengine.layers._shortcuts\ntR."
    assert Unpickler(io.BytesIO(stored)).load().may_jump is on_ring.may_jump


def test_the_names_in_released_pickles_are_listed():
    plugins = [x for file in HERE.rglob("plugins.json") for x in json.loads(file.read_bytes())]
    for version in versions("pickled-plugins.json"):
        plugins += [x["plugin"] for x in frozen(version, "pickled-plugins.json").values()]
    stored = set().union(*(names_in(x) for x in plugins if "pickle" in x))
    assert ("engine.plain._node_numbers", "Site") in stored
    assert stored <= LISTED


@pytest.mark.slow
def test_a_new_pickle_names_only_what_is_listed(own_registry, tmp_path):
    def names_of(protocol):
        return names_in(packed(register(protocol)[0], "numba.cloudpickle", for_storage=True))

    names = set().union(
        *(names_of(replace(x, name=f"my-{x.name}")) for x in BUILT_IN.values() if not x.objects)
    )
    files = [*folders.published_cases(tmp_path), folders.write(tmp_path / "modules")]
    for k, text in enumerate([FURTHER_IDIOMS, *IDIOMS.values()]):
        files.append(folders.write(tmp_path / f"idiom-{k}", {"mine.py": text}))
    for file in files:
        with folders.imported(file) as cls:
            names |= names_of(cls)
    assert present_name("engine.plugins._pickles", "_make_class") in names
    unlisted = sorted(map(":".join, names - {present_name(*place) for place in LISTED}))
    assert not unlisted, f"Stored sweeps will need these names. Add them to pickled-names.txt: {unlisted}"
