"""Tests that progress bars appear on terminals and in notebooks, but not in logs."""

import sys

import pytest

import ringcast
from backend.system import terminal
from ringcast import _played
from spark_batch.driver.progress import Progress
from spark_batch.driver.progress_bar import ProgressBar


@pytest.mark.slow
def test_a_long_run_shows_a_progress_bar_in_a_notebook_but_not_on_redirected_stderr(monkeypatch, capsys):
    monkeypatch.setattr(terminal, "SILENT_S", 0.0)
    monkeypatch.setattr(_played, "EVENTS_PER_SLICE", {"interpreted": 100})
    digest = ringcast.run("psvr-fig5", engine="interpreted").digest
    assert capsys.readouterr().err == ""
    monkeypatch.setitem(sys.modules, "ipykernel", None)
    assert ringcast.run("psvr-fig5", engine="interpreted").digest == digest
    assert "PSVR:   0%|" in capsys.readouterr().err


def test_the_terminal_progress_line_switches_from_bar_to_text_and_can_be_cleared(monkeypatch, capsys):
    terminal.show_share("check", 0.5)
    assert capsys.readouterr().err == ""
    monkeypatch.setattr(terminal, "is_terminal", lambda: True)
    terminal.show_share("check", 0.5, "3 so far")
    assert "check:  50%|" in (shown := capsys.readouterr().err)
    assert "3 so far" in shown
    terminal.show_progress("shrinking {it}")
    assert capsys.readouterr().err.split("\r")[-1].rstrip() == "shrinking {it}"
    terminal.clear_progress()
    assert capsys.readouterr().err == "\r" + " " * len("shrinking {it}") + "\r"


@pytest.mark.parametrize(
    ("logs", "expected"), [(False, ""), (True, "1,500 of 3,000 runs, 2 failed, 50.0/s, 30 s left\n")]
)
def test_without_a_terminal_sweep_progress_is_printed_only_if_logging_is_on(logs, expected, capsys):
    ProgressBar("density", logs=logs).show(Progress(1500, 2, 3000, 50.0, 30.0))
    assert capsys.readouterr().err == expected


def test_waiting_in_the_clusters_queue_is_reported_even_without_a_terminal(capsys):
    ProgressBar("density").show(Progress(0, 0, 3000, doing="waiting in the cluster's queue"))
    assert capsys.readouterr().err == "0 of 3,000 runs, waiting in the cluster's queue\n"


def test_the_control_characters_of_a_name_do_not_reach_the_terminal(monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "ipykernel", None)
    bar = ProgressBar("a\x1b[2J\u202eb\nc")
    bar.show(Progress(1, 0, 2))
    bar.close()
    assert capsys.readouterr().err.split("\r")[-1].startswith("a\ufffd[2J\ufffdb c:  50%|")


def test_a_sweep_shows_a_bar_in_a_notebook(monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "ipykernel", None)
    bar = ProgressBar("density")
    bar.show(Progress(1500, 2, 3000, doing="summarising"))
    bar.close()
    last = capsys.readouterr().err.split("\r")[-1]
    assert last.startswith("density:  50%|")
    assert last.endswith("| 1,500 of 3,000 runs, 2 failed, summarising\n")
