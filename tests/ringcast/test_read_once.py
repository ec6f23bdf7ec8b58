"""Tests that a study parses its file once, and that no run can tell the difference."""

import os
import warnings

import pytest

import ringcast
from ringcast._labels import Labels
from ringcast._network_fields import Inputs
from ringcast.inputs import inputs
from ringcast.inputs.inputs import Input, load_network

LINKS = "source,target,colour\na,b,red\nb,c,red\n"


@pytest.fixture
def parsed(monkeypatch, tmp_path):
    """Return a list that gets the name of each file that a reader parses."""
    names = []

    def counting(read):
        return lambda data, name, *more, **options: names.append(name) or read(data, name, *more, **options)

    monkeypatch.setattr(inputs, "open_file", counting(inputs.open_file))
    monkeypatch.setattr(inputs, "read_movements", counting(inputs.read_movements))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "links.csv").write_text(LINKS, "utf-8")
    return names


def run(topology="links.csv", **more):
    """Return a run and its Python warnings."""
    with warnings.catch_warnings(record=True, action="always") as caught:
        result = ringcast.run(topology=topology, protocol="flooding", duration_s=0.1, **more)
    return result, [str(warning.message) for warning in caught]


def test_each_seed_gets_the_warnings_of_a_file_that_is_parsed_once(parsed):
    first, second = (run(seed=seed)[1] for seed in (1, 2))
    assert first == second
    assert "colour" in first[0]
    assert parsed == ["links.csv"]


def test_an_edit_that_keeps_the_size_and_the_time_is_read(parsed, tmp_path):
    run()
    before = (file := tmp_path / "links.csv").stat()
    file.write_text(LINKS.replace("b,c", "b,d"), "utf-8")
    os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))
    assert list(run()[0].graph()) == ["a", "b", "d"]


def test_other_options_read_the_file_again(parsed):
    run()
    assert list(run(columns="source,-,target")[0].graph()) == ["a", "red", "b"]


def test_movements_are_parsed_once_for_the_same_nodes_and_documents_share_no_data(parsed, tmp_path):
    (tmp_path / "walk.csv").write_text("time,id,x,y\n0,0,0,0\n9,0,5,0\n", "utf-8")
    nodes = [{"id": str(v), "x": v, "y": 0} for v in range(3)]
    for n in (2, 2, 3):
        given = {"topology": {"kind": "explicit", "nodes": nodes[:n], "range_m": 9}, "mobility": "walk.csv"}
        with warnings.catch_warnings(action="ignore"):
            path = Inputs(Labels(), lambda value, _: value).fields(given)["mobility"]["paths"]["0"]
        assert path == [[0, 0, 0], [9, 5, 0]]
        path[1][1] = 7
    assert parsed == ["walk.csv"] * 2


def test_only_the_latest_results_are_kept():
    calls = []
    read = inputs.read_once(calls.append)
    for data in (b"1", b"2", b"3", b"4", b"1", b"5", b"2"):
        read(data)
    assert calls == [b"1", b"2", b"3", b"4", b"5", b"2"]


def test_callers_other_than_the_python_package_share_nothing(parsed):
    for _ in range(2):
        load_network(Input("links.csv"))
    assert len(parsed) == 2
