"""Tests what `import ringcast` loads in a new process, and its error when a user's file hides one of our packages."""

import subprocess
import sys

import pytest

import ringcast

HEAVY = {"numba", "pandas", "networkx", "pyspark", "pyarrow", "tqdm"}


def python(code, folder):
    return subprocess.run(
        [sys.executable, "-c", code], cwd=folder, capture_output=True, text=True, check=False
    )


def loaded(code, folder):
    """Return the modules that a new process has loaded after importing ringcast and running `code`."""
    done = python(f"import sys, ringcast; {code}; print(*sys.modules)", folder)
    assert done.returncode == 0, done.stderr
    return set(done.stdout.split())


@pytest.mark.slow
def test_importing_ringcast_loads_no_large_library_and_no_server_code(tmp_path):
    assert loaded("pass", tmp_path) & {*HEAVY, "backend", "spark_batch", "numpy"} == set()
    assert (
        loaded("import ringcast.declare; ringcast.register", tmp_path) & {*HEAVY, "backend", "spark_batch"}
        == set()
    )


@pytest.mark.slow
def test_a_small_run_imports_neither_numba_nor_pandas(tmp_path):
    code = "ringcast.run('psvr-fig5').report; ringcast.run(protocol='psvr', topology='mesh-17', duration_s=1)"
    modules = loaded(code, tmp_path)
    assert modules & HEAVY <= {"tqdm"}
    readers = {
        "engine.networks.formats.registry",
        "engine.networks.formats.tables",
        "engine.mobility.formats",
    }
    assert modules & {*readers, "engine.sweeps"} == set()


def test_every_exported_name_resolves_and_an_unknown_name_does_not():
    assert [getattr(ringcast, name).__name__ for name in ringcast.__all__] == ringcast.__all__
    assert not hasattr(ringcast, "play")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "code", "named"),
    [
        ("engine.py", "pass", "engine.py"),
        ("engine/__init__.py", "pass", "engine"),
        ("backend.py", "ringcast.run", "backend.py"),
        ("backend/__init__.py", "ringcast.run", "backend"),
        ("spark_batch/__init__.py", "ringcast.sweep('density')", "spark_batch"),
    ],
)
def test_a_users_file_that_shadows_our_package_is_reported_and_not_executed(file, code, named, tmp_path):
    (tmp_path / file).parent.mkdir(exist_ok=True)
    (tmp_path / file).write_text("print('was run')")
    done = python(f"import ringcast; {code}", tmp_path)
    assert f"ImportError: {tmp_path / named} hides Ringcast's own package" in done.stderr
    assert done.stdout == ""


@pytest.mark.slow
@pytest.mark.parametrize("file", ["engine.py", "backend.py"])
def test_the_command_as_a_module_reports_a_users_file_that_shadows_our_package(file, tmp_path):
    (tmp_path / file).write_text("print('was run')")
    command = [sys.executable, "-m", "ringcast", "--version"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert f"{tmp_path / file} hides Ringcast's own package" in done.stderr
    assert done.stdout == ""


def test_an_already_imported_module_that_shadows_our_package_is_reported(tmp_path):
    (tmp_path / "engine.py").touch()
    assert (
        f"{tmp_path / 'engine.py'} hides Ringcast's own package"
        in python("import engine, ringcast", tmp_path).stderr
    )


@pytest.mark.slow
def test_folders_named_like_our_packages_are_harmless_without_an_init_file(tmp_path):
    for name in ("engine", "backend", "spark_batch"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "main.py").touch()
    done = python("import ringcast; print(ringcast.run('psvr-fig5').digest)", tmp_path)
    assert done.stdout.strip() == ringcast.run("psvr-fig5").digest, done.stderr
