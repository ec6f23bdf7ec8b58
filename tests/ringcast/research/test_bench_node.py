"""Tests `ringcast bench node`."""

import os
import sys
from contextlib import nullcontext
from itertools import count
from types import SimpleNamespace

import pytest

from ringcast.research.bench import main, node
from tests.environment import uv_pip


def columns(capsys, contender="ringcast"):
    """Run the benchmark with 500 messages in a burst and 500 at a steady rate, and return its row by column name."""
    assert main(["node", "--contender", contender, "--burst", "500", "--faults", "1"]) == 0
    head, _, row = (
        [x.strip() for x in line.split("|")[1:-1]] for line in capsys.readouterr().out.splitlines()[:3]
    )
    return dict(zip(head, row, strict=True))


class LossyLine:
    """Stands in for all processes. It loses 7 messages of a burst and 30 of the messages at 1,000 per second."""

    def __init__(self):
        self.popen, self.cpu_s, self.waiting = SimpleNamespace(pid=os.getpid()), count(), 0

    def ask(self, line):
        """Answer a command as a node's process would, with made-up arrivals and CPU times."""
        match line.split():
            case ["publish", messages, rate]:
                self.waiting += int(messages) - {"0": 7, "1000": 30}.get(rate, 0)
            case ["arrivals"]:  # in several batches
                batch = min(self.waiting, 200)
                self.waiting -= batch
                return [[0.0, 0.004]] * batch
        return next(self.cpu_s)


def test_the_node_benchmark_adds_up_the_losses_in_the_burst_and_at_the_steady_rate(capsys, monkeypatch):
    monkeypatch.setattr(node, "_network", lambda contender, links: nullcontext([LossyLine()] * 5))
    monkeypatch.setattr(node, "_pause", lambda contender: 1.0)
    monkeypatch.setattr(node, "time", SimpleNamespace(sleep=lambda seconds: None))
    assert columns(capsys)["lost"] == "37"


@pytest.mark.slow
def test_the_node_benchmark_measures_every_column_on_real_processes(capsys, monkeypatch):
    """The publisher withholds 5 messages in each measurement. A busy machine may lose more."""
    tell = node.Process.tell
    monkeypatch.setattr(
        node.Process, "tell", lambda self, line: tell(self, line.replace("publish 500 ", "publish 495 "))
    )
    monkeypatch.setattr(node, "PATIENCE_S", 300.0)
    measured = columns(capsys)
    assert measured.pop("contender") == "Ringcast, PSVR 2"
    assert 10 <= int(measured.pop("lost").replace(",", "")) < 1000
    assert all(float(x.replace(",", "")) > 0 for x in measured.values())


@pytest.mark.long
def test_the_node_benchmark_measures_every_column_of_zenoh_with_both_leases(capsys, monkeypatch, tmp_path):
    """No extra of Ringcast contains Zenoh, so the test installs its newest version into a temporary folder."""
    uv_pip("install", f"--python={sys.executable}", f"--target={tmp_path}", "eclipse-zenoh")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setattr(node, "PATIENCE_S", 300.0)
    default, tuned = columns(capsys, "zenoh"), columns(capsys, "zenoh-tuned")
    assert (default.pop("contender"), tuned.pop("contender")) == ("Zenoh", "Zenoh, lease of 3.2 s")
    for measured in (default, tuned):
        assert int(measured.pop("lost").replace(",", "")) < 1000
        assert all(float(x.replace(",", "")) > 0 for x in measured.values())
