"""A pickled protocol names only classes and functions that later releases must keep.

The comparison of names protects the public names. docs/compatibility.md lists the private names that are kept too.
"""

import base64
import io
import json
import pickletools
import re
from dataclasses import replace
from functools import cache
from importlib import import_module
from pkgutil import resolve_name

import pytest

from backend.settings import ROOT
from engine.plugin_transfer import packed
from engine.registry import BUILT_IN, register
from tests.engine.plugins import folders
from tests.engine.plugins.test_class_idioms import IDIOMS
from tests.released import interface
from tests.released.support import HERE, frozen, versions

_PAGE = (ROOT / "docs/compatibility.md").read_text("utf-8")
_SECTION = _PAGE.partition("### Names in stored pickles")[2].partition("\n#")[0]
KEPT = {tuple(x.rsplit(".", 1)) for x in re.findall(r"`(engine\.[\w.]+)`", _SECTION)}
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
    return {(module, name) for module, name in found if module.partition(".")[0] in interface.PACKAGES}


@cache
def public_names(module):
    """Return the names of a module that the listing of the next release will have."""
    entries = [] if "._" in module else interface.entries_of(import_module(module))
    return {entry.partition("(")[0] for entry in entries}


def test_the_names_in_released_pickles_are_documented_and_stay_in_their_modules():
    plugins = [x for file in HERE.rglob("plugins.json") for x in json.loads(file.read_bytes())]
    for version in versions("pickled-plugins.json"):
        plugins += [x["plugin"] for x in frozen(version, "pickled-plugins.json").values()]
    stored = set().union(*(names_in(x) for x in plugins if "pickle" in x))
    assert {x for x in stored if "._" in ".".join(x)} <= KEPT
    assert ("engine.plain._node_numbers", "Site") in stored
    homes = {(module, name): resolve_name(f"{module}:{name}").__module__ for module, name in stored | KEPT}
    moved = {place for place, home in homes.items() if home != place[0]}
    assert moved & KEPT == {("engine.plugin_transfer", "_cached")}, "stored sweeps need these names"


@pytest.mark.slow
def test_a_new_pickle_names_only_what_is_kept(own_registry, tmp_path):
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
    assert ("engine.plugins._pickles", "_make_class") in names
    unprotected = sorted(
        f"{module}.{name}" for module, name in names - KEPT if name not in public_names(module)
    )
    assert not unprotected, (
        "Stored sweeps would need these names for ever. Keep them out of the pickle, or list them under "
        f'"Names in stored pickles" in docs/compatibility.md: {unprotected}'
    )
