"""Tests that the server detects damage in its cached files, and rebuilds them or warns."""

import atexit
import tempfile

import pytest

from backend.live.timeline.history import Curves
from backend.live.timeline.snapshot_cache import Prepared, PreparedRun
from engine.plugins import found
from engine.registry import BUILT_IN, register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import LINE
from tests.engine.plugins.support import written


def damaged(data):
    """Yield every truncation of the data, and for each byte a copy with one bit of that byte flipped."""
    for at in range(len(data)):
        yield data[:at]
        yield data[:at] + bytes([data[at] ^ 4]) + data[at + 1 :]


def test_a_damaged_cached_snapshot_counts_as_missing(tmp_path):
    prepared, run = Prepared(tmp_path, 10_000), PreparedRun(b"a snapshot", Curves(rows=[(1.0, (2, 3))]))
    prepared.keep("key", run)
    (path,) = tmp_path.iterdir()
    for data in damaged(path.read_bytes()):
        path.write_bytes(data)
        assert prepared.shared("key") is None
    prepared.keep("key", run)
    assert prepared.shared("key") == run


@pytest.mark.parametrize("content", [b"", b"\xff\xfe", b"other 1e30", b"other nan"])
def test_a_damaged_example_snapshot_and_its_lock_file_are_rebuilt(tmp_path, content):
    built = []

    def example():
        def build():
            built.append(Run(load_scenario(LINE), trace="none"))
            return built[-1]

        return Prepared(tmp_path, 0).example("line", 2.0, build)[0].digest

    first = example()
    for path in tmp_path.iterdir():
        path.write_bytes(content)
    assert (example(), example(), len(built)) == (first, first, 2)


@pytest.mark.parametrize("is_missing", [False, True])
def test_a_damaged_plugin_copy_is_skipped_with_a_warning_that_names_the_file(
    tmp_path, monkeypatch, is_missing
):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setattr(atexit, "register", lambda *arguments, **options: None)
    monkeypatch.setenv(found.VARIABLE, "")
    found.hand_down(register(written(tmp_path)))
    assert [spec.name for spec in found.inherited(BUILT_IN.values())] == ["my-flood"]
    (path,) = tmp_path.glob("ringcast-plugins-*")
    if is_missing:
        path.unlink()
    else:
        path.write_bytes(list(damaged(path.read_bytes()))[601])
    with pytest.warns(UserWarning, match=path.name):
        assert list(found.inherited(BUILT_IN.values())) == []
