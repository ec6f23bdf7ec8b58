"""Tests that the hash and the stored source of a class describe the code that runs, also after its files are edited."""

import sys
from importlib import reload

import pytest

from engine import registry
from engine.plugin_transfer import packed, unpack
from engine.sweeps.sources import text_of
from ringcast._documents import read_sweep_document
from tests.engine.plugins.folders import imported, run, write
from tests.engine.plugins.support import GRID

pytestmark = pytest.mark.slow
FILES = {
    "mine.py": """\
import costs, ringcast, settings
class Mine(ringcast.Protocol):
    STEP = 3
    limit: float = float('inf')
    def start(self):
        self.count("cost", costs.cost() + settings.OFFSET + self.STEP)
    def publish(self, p):
        pass
""",
    "costs.py": "GAIN = 1\nPASSWORD = 'hunter2'\ndef cost():\n    return 10 * GAIN\n",
    "settings.py": "OFFSET = 5\nKEY = 'hunter2'\n",
}


def swept(cls):
    """Return the hash of the class in a sweep, and what is stored of it."""
    sweep = read_sweep_document(None, {"base": GRID | {"protocol": cls}})
    return sweep.plugins["mine"], packed(registry.protocol("mine"), "numba.cloudpickle", for_storage=True)


@pytest.mark.parametrize("was_swept", [True, False])
@pytest.mark.parametrize("change", [("costs.py", "10 *", "7000 *"), ("mine.py", "+ self", "* 7000 + self")])
def test_an_edit_without_a_reload_warns_and_is_neither_hashed_nor_stored(tmp_path, change, was_swept):
    with imported(write(tmp_path, FILES)) as cls:
        before = swept(cls)[0] if was_swept else None
        write(tmp_path, FILES, change)
        with pytest.warns(UserWarning, match=f"{change[0]} has changed since it was imported"):
            digest, stored = swept(cls)
        text, counters = text_of(stored), run(registry.protocol("mine")).report["counters"]
        assert "7000" not in text
        assert (digest == before, "its source is not stored" in text) == (was_swept, not was_swept)
        reload(sys.modules[change[0].removesuffix(".py")])
        new_digest, new = swept(sys.modules["mine"].Mine)
        assert new_digest != digest
        assert "7000" in text_of(new)
    unpack(stored)
    assert run(registry.protocol("mine")).report["counters"] == counters


@pytest.mark.parametrize("end", ["", "\n", "\n\n"])
def test_a_module_does_not_count_as_edited_after_its_file_is_registered_too(tmp_path, recwarn, end):
    with imported(write(tmp_path, FILES | {"mine.py": FILES["mine.py"].rstrip() + end})) as cls:
        digest, stored = swept(cls)
        registry.register(tmp_path / "mine.py")
        new_digest, new = swept(cls)
    # The bytes of the pickle are not compared, because they depend on which equal strings are the same object.
    assert (new_digest, new["sources"], recwarn.list) == (digest, stored["sources"], [])


def test_the_stored_source_has_the_constants_that_are_used_with_their_values(tmp_path):
    with imported(write(tmp_path, FILES)) as cls:
        write(tmp_path, FILES, ("costs.py", "GAIN = 1", "GAIN = 2222"), ("mine.py", "STEP = 3", "STEP = 44"))
        lines = text_of(swept(cls)[1]).splitlines()
    assert "OFFSET = 5" in lines
    assert "GAIN = ...  # but GAIN was loaded as 1" in lines
    assert "    STEP = 44  # but STEP was loaded as 3" in lines
    assert "    limit: float = float('inf')" in lines
    assert "hunter2" not in "".join(lines)
