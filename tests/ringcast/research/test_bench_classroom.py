"""Tests `ringcast bench classroom`."""

import asyncio
import socket
import ssl

import psutil
import pytest

from ringcast.cli import main as ringcast
from ringcast.research.bench import classroom
from ringcast.research.bench.browser import Browser


@pytest.fixture
def silent_url():
    """Yield the URL of a port that is reserved for this test, and that refuses connections."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"http://127.0.0.1:{reserved.getsockname()[1]}"


@pytest.fixture
def bench(capsys, monkeypatch):
    """Return a function that runs the benchmark with some options, and returns its table and its standard error."""
    monkeypatch.setattr(classroom, "ARRIVE_S", 0.0)

    def run(options):
        code, printed = ringcast(["bench", "classroom", *options.split()]), capsys.readouterr()
        assert code == 0, printed.err
        rows = [line.split("|")[1:-1] for line in printed.out.splitlines()[2:] if line.startswith("|")]
        return {metric.strip(): result.strip() for metric, result in rows}, printed.err

    return run


@pytest.mark.long
def test_the_classroom_benchmark_serves_a_small_class_and_then_stops_its_server(bench):
    children = set(psutil.Process().children())
    table, errors = bench("--watchers 2 --asking 1 --visitors 2 --tracks 2 --seconds 2")
    assert set(psutil.Process().children()) <= children
    assert errors == ""
    assert table.pop("2 viewers of 2 runs: dropped") == table.pop("2 visitors: refused") == "0"
    answers = table.pop("1 ask *Why?*: answered, still waiting, failed")
    assert (answers, bool(table.pop("the last of these answers", ""))) in (
        ("1, 0, 0", True),
        ("0, 1, 0", False),
    )
    assert {metric: result.split()[1] for metric, result in table.items()} == {
        "99th percentile of the gap between frames": "ms",
        "the presenter's click, median": "ms",
        "the presenter's own question meanwhile": "s",
        "the longest wait for the run": "s",
    }


@pytest.mark.long
def test_the_classroom_benchmark_counts_the_viewers_that_a_full_session_turns_away(bench, own_server):
    """The presenter takes one of the three slots. Without prepared runs, the visitor has to wait for a replay."""
    url = own_server(max_viewers=3, prepared_mb=0.0).http.base_url
    table, errors = bench(f"--url {url} --watchers 3 --asking 0 --visitors 1 --tracks 1 --seconds 0")
    assert table["3 viewers of 1 runs: dropped"] == "1"
    assert table["1 visitors: refused"] == "0"
    assert errors.count("a viewer was dropped") == 1


def test_visitors_who_cannot_connect_count_as_refused(silent_url, capsys, monkeypatch):
    monkeypatch.setattr(classroom, "ARRIVE_S", 0.0)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    visitors = [Browser(f"{silent_url}/", tls) for _ in range(2)]
    assert ("2 visitors: refused", "2") in asyncio.run(classroom._open_link(visitors, "fragment"))
    assert capsys.readouterr().err.count("a visitor got no run") == 2


def test_the_classroom_benchmark_says_that_it_needs_a_running_server(silent_url, capsys):
    assert ringcast(["bench", "classroom", "--url", silent_url]) == 2
    errors = capsys.readouterr().err
    assert silent_url in errors
    assert "a running server" in errors


@pytest.mark.parametrize(
    ("option", "value", "expected"),
    [
        ("--url", "127.0.0.1", "not a URL"),
        ("--cacert", __file__, "a PEM file"),
        ("--watchers", "-1", "a whole number from 0"),
        ("--asking", "-1", "a whole number from 0"),
        ("--visitors", "-10", "a whole number from 0"),
    ],
    ids=lambda value: value if value.startswith("--") else "",
)
def test_the_classroom_benchmark_refuses_invalid_options(option, value, expected, silent_url, capsys):
    try:
        code = ringcast(["bench", "classroom", "--url", silent_url, option, value])
    except SystemExit as stop:
        code = stop.code
    assert code == 2
    errors = capsys.readouterr().err
    assert option in errors
    assert expected in errors
