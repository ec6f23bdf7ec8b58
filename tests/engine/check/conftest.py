"""Provides the fixture that puts a bug into a built-in protocol."""

import importlib.util
import sys
from pathlib import Path

import pytest

from engine.registry import PROTOCOLS


@pytest.fixture
def mutate(tmp_path, monkeypatch):
    """Replace a protocol by a copy of its file with one change."""

    def change(name, right, wrong):
        """Register a copy of the protocol `name` in which the source text `right` is replaced by `wrong`."""
        source = Path(sys.modules[f"engine.protocols.{name}"].__file__).read_text("utf-8")
        assert source.count(right) == 1
        file = tmp_path / "mutant.py"
        file.write_text(source.replace(right, wrong), "utf-8")
        spec = importlib.util.spec_from_file_location("mutant", file)
        module = importlib.util.module_from_spec(spec)
        monkeypatch.setitem(sys.modules, "mutant", module)
        spec.loader.exec_module(module)
        monkeypatch.setitem(PROTOCOLS, name, getattr(module, name.upper()))

    return change
