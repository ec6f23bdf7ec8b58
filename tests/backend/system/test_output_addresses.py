"""Tests that output files and folders can be given as paths or file:// URLs, and that unsupported URLs are refused."""

import sys
from pathlib import Path

import pytest

from backend.settings import Settings
from engine.compiled import location
from engine.core.errors import ScenarioError
from engine.documents.locations import local_name, local_path
from engine.sweeps import Folder
from ringcast.cli import parser
from ringcast.research import bench

REFUSED = [
    *["s3://b/x", "s3a://b/x", "S3://b/x", "s3:/b/x", "s3:b/x", "s3:\\b\\x", " s3://b/x", "'s3://b/x'"],
    *["hdfs:///x", "gs://b/x", "http://host/x", "abfss://c@host/x", "fsspec+memory://x", "\ufeffs3://b/x"],
    *["file://host/x", "file://results", "file:results", Path("s3://b/x"), "a\0b"],
]
COMMANDS = [
    ["run", "a.json", "--report"],
    ["run", "a.json", "--trace"],
    ["check", "psvr", "--out"],
    ["worst", "a.json", "--out"],
    ["figure", "--out"],
    ["study", "--out"],
    ["page", "--out"],
]


@pytest.mark.parametrize("given", REFUSED)
def test_a_remote_or_malformed_url_is_refused_as_a_local_folder(given):
    with pytest.raises(ScenarioError, match="allowed: a path on this machine"):
        Folder(given)


@pytest.mark.parametrize(
    "name", ["results", "-", "run-12:30/x", "/a/s3://b", "./s3:/b", "out[1]", "a%20b", "s3"]
)
def test_an_ordinary_output_path_is_accepted_unchanged(name):
    assert local_name(name, "out") == name


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no colon in names")
def test_a_folder_named_like_a_url_scheme_is_accepted_with_a_leading_dot_slash():
    assert Folder(local_path("./s3:/b", "out")).path == Path.cwd() / "s3:" / "b"


def test_a_file_url_is_converted_to_its_path(tmp_path):
    path = tmp_path / "a b%é"
    address = path.as_uri()
    for given in (address, *(address.replace("file://", s) for s in ("file:", "FILE://localhost"))):
        assert local_path(given, "out") == path


@pytest.mark.parametrize(("given", "name"), [("C:\\x", "C:\\x"), ("c:/x", "c:/x"), ("file:///C:/x", "C:/x")])
def test_a_drive_letter_is_a_path_only_on_windows(given, name, monkeypatch):
    monkeypatch.setattr(sys, "platform", "win32")
    assert local_name(given, "out") == name
    monkeypatch.setattr(sys, "platform", "linux")
    with pytest.raises(ScenarioError, match="only Windows has drive letters"):
        local_name(given, "out")


@pytest.mark.parametrize("command", COMMANDS, ids=" ".join)
def test_commands_refuse_a_remote_url_as_output_while_parsing_arguments(command, capsys):
    with pytest.raises(SystemExit, match="2"):
        parser().parse_args([*command, "s3://key:hidden@bucket/x"])
    said = (
        f'{command[-1]}: this URL cannot be used (found "s3://…@bucket/x"); allowed: a path on this machine'
    )
    assert said in capsys.readouterr().err


def test_benchmarks_refuse_a_remote_url_as_output_folder(capsys):
    writing = [part for part in bench.PARTS if "--write" in bench.parser(part).format_usage()]
    assert len(writing) >= 8
    for part in writing:
        with pytest.raises(SystemExit, match="2"):
            bench.parser(part).parse_args(["--write", "gs://bucket/x"])
        assert "--write: this URL cannot be used" in capsys.readouterr().err


def test_the_data_folder_may_be_a_file_url_but_not_a_remote_url(tmp_path):
    assert Settings.from_env({"RINGCAST_DATA": tmp_path.as_uri()}).data == tmp_path
    with pytest.raises(ScenarioError, match="RINGCAST_DATA: this URL cannot be used"):
        Settings.from_env({"RINGCAST_DATA": "s3://bucket/data"})


def test_the_cache_of_compiled_code_refuses_a_remote_url(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("RINGCAST_CACHE", "s3://b/x")
    with pytest.raises(ScenarioError, match="RINGCAST_CACHE"):
        location.home()
    assert not list(tmp_path.iterdir())
