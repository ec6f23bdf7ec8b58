"""Tests that damaged or missing files of the compile cache never change a result, and that the cache repairs itself."""

import errno
import os
import resource
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from engine.compiled import cache, machine_code
from tests.engine.support import long_unless

SOURCE = "def triple(x):\n    return 3 * x\n"


def flipped(data, at):
    """Return the data with one bit of the byte at index `at` flipped."""
    return data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :]


DAMAGE = {
    "empty": lambda data: b"",
    "cut": lambda data: data[: len(data) // 2],
    "zeros": lambda data: bytes(len(data)),
    "garbage": lambda data: b"\xff\xfe\x80garbage" * 50,
    "longer": lambda data: data + b"\n)",
    "flipped": lambda data: data and flipped(data, len(data) // 3),
}


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    """Use an empty temporary compile cache, and return its folder."""
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path / "cache"))
    monkeypatch.setattr(cache, "used", set())
    return tmp_path / "cache"


def fresh():
    """Return the compiled function `triple` as a new process would load it."""
    place = cache.folder(SOURCE)
    return cache.compiled(cache.load("made", SOURCE, place, {}).triple, place, _nrt=False)


def had_to_compile(x=7):
    """Call a freshly loaded `triple`, assert its result, and return whether it missed the cache."""
    function = fresh()
    assert function(x) == 3 * x
    return bool(function.stats.cache_misses)


@pytest.mark.slow
@pytest.mark.parametrize(
    "damage", [long_unless(x in ("cut", "flipped", "missing"), x) for x in (*DAMAGE, "missing")]
)
def test_damaged_or_missing_cache_files_are_rebuilt(damage):
    assert had_to_compile()
    place = cache.folder(SOURCE)
    for path in list(place.iterdir()):
        if damage == "missing":
            path.unlink()
        else:
            path.write_bytes(DAMAGE[damage](path.read_bytes()))
    assert [had_to_compile(), had_to_compile()] == [True, False]
    assert (place / "made.py").read_text() == SOURCE
    assert (place / cache.MARK).read_text() == place.name


@pytest.mark.slow
def test_cached_machine_code_with_a_flipped_bit_is_rejected():
    had_to_compile()
    place = cache.folder(SOURCE)
    (path,) = place.glob("*.nbc")
    data = path.read_bytes()
    assert machine_code.is_in(place)
    for at in (*range(0, len(data), 97), len(data) - 1):
        path.write_bytes(flipped(data, at))
        assert not machine_code.is_in(place)


@pytest.mark.slow
def test_cached_code_for_another_type_signature_is_not_loaded():
    assert [had_to_compile(7), had_to_compile(0.5)] == [True, True]
    first, second = cache.folder(SOURCE).glob("*.nbc")
    shutil.copy(first, second)
    assert sorted([had_to_compile(7), had_to_compile(0.5)]) == [False, True]


@pytest.mark.slow
def test_compile_cache_is_recreated_if_it_is_deleted_while_a_process_runs(home):
    function = fresh()
    shutil.rmtree(home)
    assert function(2) == 6
    assert not had_to_compile()


@pytest.mark.slow
@pytest.mark.parametrize("code", [errno.ENOSPC, errno.EROFS, errno.EDQUOT, errno.EACCES])
def test_an_unwritable_cache_gives_a_warning_and_the_code_still_compiles(monkeypatch, home, code):
    def refuse(*args, **options):
        raise OSError(code, os.strerror(code))

    with monkeypatch.context() as disk:
        for name in ("mkdir", "write_bytes", "write_text"):
            disk.setattr(Path, name, refuse)
        disk.setattr(tempfile, "gettempdir", refuse)
        with pytest.warns(UserWarning, match=f"compile cache cannot write {home}.*{os.strerror(code)}"):
            assert had_to_compile()
    assert [had_to_compile(), had_to_compile()] == [True, False]


@pytest.mark.slow
def test_a_warning_names_a_folder_that_has_replaced_a_cache_file():
    had_to_compile()
    (path,) = cache.folder(SOURCE).glob("*.nbc")
    path.unlink()
    path.mkdir()
    with pytest.warns(UserWarning, match=path.name):
        assert had_to_compile()
    assert not list(path.parent.glob("*.part"))


def test_a_warning_names_a_file_that_has_replaced_a_cache_folder():
    place = cache.folder(SOURCE)
    shutil.rmtree(place)
    place.write_text("")
    with pytest.warns(UserWarning, match=place.name):
        assert had_to_compile()


@pytest.mark.long
def test_a_full_disk_is_reported_as_a_cache_warning_and_not_as_a_plugin_error(tmp_path):
    def ringcast(*words, **options):
        command = [sys.executable, "-B", "-m", "ringcast", *words]
        env = os.environ | {"PYTHONPATH": str(Path(cache.__file__).parents[2])}
        return subprocess.run(
            command, cwd=tmp_path, env=env, capture_output=True, text=True, check=False, **options
        )

    ringcast("new", "my-flood")
    done = ringcast(
        *("run", "-", "--engine", "compiled", "--plugin", "my-flood.py"),
        input='{"version":1,"topology":{"kind":"line","n":3},"protocol":{"name":"my-flood"},"duration_s":5}',
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (1_000, 1_000)),
    )
    assert done.returncode == 0, done.stderr
    assert "compile cache cannot write" in done.stderr
    assert "my-flood.py" not in done.stderr
