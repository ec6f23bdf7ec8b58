"""A protocol in a single file keeps its released hash, which links, sweep folders and real nodes compare."""

import pytest

from engine.registry import register
from tests.engine.plugins.folders import ROOT, imported

HASHES = {
    "ctp": ("7b35b2586a071c62", "787d7a9388124532"),
    "gossipsub": ("85b27aeeeb23bdff", "f6fea80c45766015"),
}
"""The hashes of the class, recorded with release 2.7.0 on Python 3.15, and of its file, with 2.3.0 on Python 3.11.

The hash of a class without a file describes what Python generates, so it depends on the version of Python. For example,
`Optional[int]` and `int | None` were different objects before Python 3.14.
"""


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("name", HASHES)
def test_a_class_and_its_file_keep_their_hashes(name, tmp_path):
    file = tmp_path / f"{name}.py"
    file.write_bytes((ROOT / "tests/engine/plugins/cases" / f"{name}.py.txt").read_bytes())
    with imported(file) as cls:
        assert tuple(register(x)[0].origin.digest for x in (cls, file)) == HASHES[name]
