"""Tests what a sweep spares a local session that the user has made: repeated preparations, and killed tasks."""

import _thread
import sys

import pytest

import ringcast
from engine import registry
from spark_batch.driver.progress import ChunkCounter
from spark_batch.executor import plugins, tasks
from tests.engine.plugins.folders import write
from tests.engine.plugins.support import SOURCE
from tests.spark_batch.support import plain_loop, sweep

pytestmark = pytest.mark.slow
SWEEP = sweep(axes=[], compare=None, repetitions=2, method="interpreted", metrics=["delivery_ratio"])


def jobs(session):
    """Return the description and the status of each of the session's jobs, the oldest first."""
    context = session.spark.sparkContext
    context._jsc.sc().listenerBus().waitUntilEmpty()
    found = context._jsc.sc().statusStore().jobsList(None)
    listed = context._jvm.scala.jdk.javaapi.CollectionConverters.asJava(found)
    return {x.jobId(): (x.description().toString(), x.status().toString()) for x in listed}


def test_workers_with_this_installation_are_checked_once_and_get_no_copy_of_it(borrowed, monkeypatch):
    monkeypatch.setattr(tasks, "ship", lambda *_: pytest.fail("the code is packed"))
    before = jobs(borrowed)
    for _ in range(2):
        rows = ringcast.sweep(SWEEP.plain, spark=borrowed.spark)
    assert sum("checking" in text for job, (text, _) in jobs(borrowed).items() if job not in before) == 1
    assert [row.asDict() for row in rows.collect()] == plain_loop(SWEEP)


def test_a_running_worker_finds_that_a_plugin_cannot_be_sent(session, tmp_path, monkeypatch):
    monkeypatch.setattr(plugins, "_problem_in_new_process", lambda _: pytest.fail("a process is started"))
    monkeypatch.syspath_prepend(write(tmp_path / "other", {"elsewhere.py": ""}).parent)
    (spec,) = registry.register(write(tmp_path, {"mine.py": f"import elsewhere\n{SOURCE}"}))
    del sys.modules["elsewhere"]
    with pytest.raises(ringcast.ScenarioError, match=r"cannot be sent.*elsewhere"):
        ringcast.sweep(base=SWEEP.plain["base"] | {"protocol": spec.name}, spark=session.spark)


def test_ctrl_c_prints_one_line_and_kills_no_task(borrowed, tmp_path, monkeypatch, capsys):
    """Spark logs warnings for each task that it kills."""
    monkeypatch.setattr(sys, "excepthook", sys.__excepthook__)
    store, stored = ChunkCounter.store, []

    def interrupt_once(counter, number, data):
        store(counter, number, data)
        stored.append(number)
        if stored[0] == number:
            _thread.interrupt_main()

    monkeypatch.setattr(ChunkCounter, "store", interrupt_once)
    monkeypatch.setattr("spark_batch.driver.job.GRACE_S", 300.0)  # the machine may be busy
    before = jobs(borrowed)
    with pytest.raises(KeyboardInterrupt) as raised:
        ringcast.sweep(SWEEP.plain, repetitions=100_000, spark=borrowed.spark, out=tmp_path)
    sys.excepthook(raised.type, raised.value, raised.tb)
    line = f"stopped; finished runs are kept: the same sweep with out='{tmp_path}' continues\n"
    assert capsys.readouterr().err == line
    assert {status for job, (_, status) in jobs(borrowed).items() if job not in before} == {"SUCCEEDED"}
    assert len(stored) <= 4, "only the four short first chunks can have finished"
    sys.excepthook(ValueError, ValueError("another error"), None)
    assert capsys.readouterr().err == "ValueError: another error\n"
