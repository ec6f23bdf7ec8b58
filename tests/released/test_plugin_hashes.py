"""A protocol in a single file keeps the hash that 2.3.0 gave it, which links, sweep folders and real nodes compare."""

import sys

import pytest

from engine.registry import register
from tests.engine.plugins.folders import ROOT, imported

HASHES = {
    "ctp": ("7b27715abaca4b15", "787d7a9388124532"),
    "gossipsub": ("e82f21846f7fd410", "f6fea80c45766015"),
}
"""The hashes of the class and of its file, recorded with release 2.3.0."""


@pytest.mark.skipif(sys.version_info[:2] != (3, 11), reason="The hashes were recorded with Python 3.11.")
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("name", HASHES)
def test_a_class_and_its_file_keep_their_hashes(name, tmp_path):
    file = tmp_path / f"{name}.py"
    file.write_bytes((ROOT / "tests/engine/plugins/cases" / f"{name}.py.txt").read_bytes())
    with imported(file) as cls:
        assert tuple(register(x)[0].origin.digest for x in (cls, file)) == HASHES[name]
