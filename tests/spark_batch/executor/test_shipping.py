"""Tests that Ringcast's code is sent to the workers once, and that its lost or damaged files are restored there."""

import io
import os
import pickle
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from pyspark import cloudpickle

from engine.sweeps import Plan
from spark_batch.driver.waves import Waves
from spark_batch.executor import shipping, tasks
from tests.spark_batch.support import sweep

IMPORT = """
import pickle, sys
from spark_batch.executor.shipping import install
install(pickle.load(sys.stdin.buffer))
import shipped.rules
print(shipped.rules.ANSWER)
"""
FILES = {"shipped/__init__.py": "", "shipped/rules.py": "ANSWER = 42\n"}


def zipped(files):
    with zipfile.ZipFile(out := io.BytesIO(), "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return out.getvalue()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pattern", "damage"),
    [
        ("rules.py", None),
        ("__init__.py", None),
        ("*.py", lambda data: b""),
        ("rules.py", lambda data: data.replace(b"42", b"43")),
        ("rules.*.pyc", lambda data: data[:30]),
        ("*.nbc", None),
        ("*.nbc", lambda data: data[:1]),
    ],
)
def test_missing_or_damaged_code_files_on_a_worker_are_restored(tmp_path, pattern, damage):
    program = shipping.Program(zipped(FILES), {"code": zipped({"a.nbc": "code"})})
    env = {
        name: value for name, value in os.environ.items() if "BYTECODE" not in name and "PYCACHE" not in name
    }

    def answer():
        words = [sys.executable, "-P", "-c", IMPORT]
        return subprocess.check_output(
            words, input=pickle.dumps(program), env=env | {"TMPDIR": str(tmp_path)}
        )

    assert answer() == b"42\n"
    before = {path: path.read_bytes() for path in tmp_path.rglob(pattern)}
    assert before
    for path, data in before.items():
        path.unlink() if damage is None else path.write_bytes(damage(data))
    assert answer() == b"42\n"
    assert {path: path.read_bytes() for path in before if path.suffix != ".pyc"}.items() <= before.items()


def test_no_class_in_a_task_has_annotations_that_spark_4_0_cannot_send(monkeypatch):
    monkeypatch.setattr(tasks, "program_for", lambda *_: shipping.Program(b"", {}))
    copied = []

    class Pickler(cloudpickle.Pickler):
        def reducer_override(self, value):
            reduced = super().reducer_override(value)
            if isinstance(value, type) and reduced is not NotImplemented:
                copied.append(value)
            return reduced

    program = tasks.ship("")
    everything = [x for module in (tasks, shipping) for name, x in vars(module).items() if name[:2] != "__"]
    Pickler(io.BytesIO()).dump([program, everything])
    assert shipping.Program in copied
    assert not [cls for cls in copied if vars(cls).get("__annotate_func__")]


@pytest.mark.slow
def test_large_task_code_is_broadcast_once_for_all_spark_jobs_of_a_sweep(session, monkeypatch):
    padding, rows_task = os.urandom(2_000_000), tasks.rows_task

    def padded(*arguments):
        make = rows_task(*arguments)
        return lambda chunks: lambda index: make(chunks)(index) if padding else None

    monkeypatch.setattr(tasks, "rows_task", padded)
    files, counts = Path(session.spark.sparkContext._temp_dir), []
    before = set(files.iterdir())
    of = sweep(axes=[], compare=None, repetitions=4, method="interpreted")
    with Waves(session, of, Plan.of(4, 1, 1, 1), "padded", None) as waves:
        for numbers in ([0, 1], [2, 3]):
            waves.play(numbers, lambda number, data: counts.append(len(set(files.iterdir()) - before)))
    assert counts == [1, 1, 1, 1]
    assert set(files.iterdir()) == before
