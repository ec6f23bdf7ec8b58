"""Tests that results name a plug-in by the title that it had, without its code."""

import json
from dataclasses import replace

import pytest

from engine import registry
from engine.protocols.flooding import FLOODING
from engine.sweeps import Folder, load_sweep, sources
from engine.sweeps.names import Names
from tests.engine.plugins.support import GRID

pytestmark = pytest.mark.usefixtures("own_registry")


def test_a_folder_has_the_titles_of_its_plugins(tmp_path):
    (file := tmp_path / "mine.py").write_text(
        "from dataclasses import replace\nfrom engine.protocols.flooding import FLOODING\n"
        "MINE = replace(FLOODING, name='my-flood', title='my Flood')"
    )
    registry.register(file)
    sweep = load_sweep({"version": 1, "base": GRID})
    (tmp_path / "sweep.json").write_text(json.dumps(sweep.plain))
    (stored := tmp_path / "plugins.json").write_bytes(sources.pack(sweep))

    def title():
        return Names(Folder(tmp_path).sweep()).protocol("my-flood")

    registry.register(replace(FLOODING, name="my-flood", title="A later version"))
    assert title() == "my Flood"
    registry.remove("my-flood")
    assert title() == "my Flood"
    for damaged in ("7", "[{", stored.read_text().replace(sweep.plugins["my-flood"], "another")):
        stored.write_text(damaged)
        assert title() == "my-flood"
