"""Tests that a module is a library or the author's code by its package, wherever its folder is."""

import site
import sys
import zipfile
from importlib import import_module

import pytest

from engine.plain.own_modules import is_own
from tests.engine.plugins.folders import write

LISTED = "sample-1.dist-info/RECORD"
CASES = {
    "a loose module": ("work", {"sample.py": ""}, True),
    "a folder that is named like Python's": ("site-packages", {"sample.py": ""}, True),
    "a folder below such a folder": ("dist-packages-notes/work", {"sample/__init__.py": ""}, True),
    "a project that was built": ("work", {"sample.py": "", "sample.egg-info/SOURCES.txt": "sample.py"}, True),
    "an editable distribution": ("work", {"sample.py": "", LISTED: "__editable__.sample.pth,,"}, True),
    "a module beside a distribution": (
        "work",
        {"sample.py": "", LISTED: "sample.pyi,,\nsamples/a.py,,"},
        True,
    ),
    "pip's target": ("libs", {"sample.py": "", LISTED: "a.py,,\nsample.py,sha256=x,0"}, False),
    "a package in pip's target": ("libs", {"sample/__init__.py": "", LISTED: "sample/__init__.py,,"}, False),
    "a namespace in pip's target": ("libs", {"sample/part.py": "", LISTED: "sample/part.py,,"}, False),
    "Debian's package without a list": ("python3/dist-packages", {"sample.py": ""}, False),
}


def is_own_when_imported(entry, monkeypatch, name="sample"):
    monkeypatch.syspath_prepend(entry)
    try:
        return is_own(import_module(name))
    finally:
        del sys.modules[name]


@pytest.mark.parametrize(("folder", "files", "expected"), CASES.values(), ids=CASES)
def test_a_module_is_the_authors_unless_a_distribution_has_installed_it(
    tmp_path, monkeypatch, folder, files, expected
):
    # Windows lists the root of the environment too.
    monkeypatch.setattr(site, "getsitepackages", lambda: [str(tmp_path), f"{tmp_path}/python3/dist-packages"])
    write(tmp_path / folder, files)
    assert is_own_when_imported(tmp_path / folder, monkeypatch) is expected


def test_a_module_from_a_zip_file_is_a_library(tmp_path, monkeypatch):
    with zipfile.ZipFile(tmp_path / "lib.zip", "w") as archive:
        archive.writestr("sample/__init__.py", "")
    assert not is_own_when_imported(tmp_path / "lib.zip", monkeypatch)


@pytest.mark.parametrize("name", ["pyspark", "py4j"])
def test_the_unpacked_packages_of_a_spark_distribution_are_libraries(tmp_path, monkeypatch, name):
    monkeypatch.setitem(sys.modules, name, None)  # this restores the real package afterwards
    del sys.modules[name]
    write(tmp_path, {f"{name}/__init__.py": ""})
    assert not is_own_when_imported(tmp_path, monkeypatch, name)
    sys.modules[name] = None
