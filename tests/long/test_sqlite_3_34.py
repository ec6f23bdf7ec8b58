"""Tests the database on a real SQLite 3.34, the version of Debian 11 and RHEL 9. It comes from conda-forge."""

import os
import shutil
import subprocess
import sys

import pytest

from tools.console import ROOT

LOAD_LAZILY = """
import os, sys
flags = sys.getdlopenflags()
sys.setdlopenflags(os.RTLD_LAZY)  # Python's module refers to newer functions, which we never call
import sqlite3
sys.setdlopenflags(flags)
"""
TESTS = [
    "tests/backend/storage/test_store.py",
    "tests/backend/storage/test_old_sqlite.py",
    "tests/released/test_stored_data.py",
]
"""The last one opens databases with STRICT tables."""


@pytest.mark.skipif(shutil.which("micromamba") is None, reason="needs micromamba")
def test_new_and_existing_databases_work_on_sqlite_3_34(tmp_path):
    conda = tmp_path / "conda"
    subprocess.run(
        ["micromamba", "create", "-qy", "-p", conda, "-c", "conda-forge", "sqlite=3.34"], check=True
    )
    shutil.copy(conda / "lib" / "libsqlite3.so.0", tmp_path)
    (tmp_path / "sitecustomize.py").write_text(LOAD_LAZILY)
    env = os.environ | {"LD_LIBRARY_PATH": str(tmp_path), "PYTHONPATH": str(tmp_path)}
    asked = [sys.executable, "-c", "import sqlite3; print(sqlite3.sqlite_version)"]
    assert subprocess.check_output(asked, env=env, text=True).startswith("3.34.")
    subprocess.run([sys.executable, "-m", "pytest", "-q", *TESTS], cwd=ROOT, env=env, check=True)
