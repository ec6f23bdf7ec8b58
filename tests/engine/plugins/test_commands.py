"""Tests `ringcast new`, the option `--plugin` and entry points, by running the command in separate processes."""

import json
import os
from pathlib import Path

import pytest

from engine.scenario.share_link import decode
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, ringcast, written

pytestmark = pytest.mark.slow


@pytest.fixture
def folder(tmp_path):
    """A temporary folder that contains the scenario grid.json."""
    (tmp_path / "grid.json").write_text(json.dumps(GRID))
    return tmp_path


def test_the_new_command_with_the_plain_option_writes_a_protocol_class(folder):
    assert ringcast(folder, "new", "--plain", "my-gossip").returncode == 0
    assert "class MyGossip(Protocol):" in (folder / "my-gossip.py").read_text()


def test_ringcast_new_writes_a_protocol_that_passes_the_check_and_overwrites_no_file(folder):
    assert ringcast(folder, "new", "gossip").returncode == 0
    assert (
        "gossip passes 3 of 3"
        in ringcast(folder, "check", "gossip", "--plugin", "gossip.py", "--cases", 3).stdout
    )
    assert "gossip: Each node remembers" in ringcast(folder, "protocols", "--plugin", "gossip.py").stdout
    (folder / "gossip.py").write_text("mine")
    for name, words in (
        ("gossip", "exists already"),
        ("psvr", "taken"),
        ("engine", "taken"),
        ("../x", "letters"),
    ):
        done = ringcast(folder, "new", name)
        assert (done.returncode, words in done.stderr) == (2, True)
    assert {path.name for path in folder.iterdir()} == {"gossip.py", "grid.json"}
    assert (folder / "gossip.py").read_text() == "mine"


def test_a_plug_in_file_is_loaded_only_with_the_plugin_option(folder):
    written(folder, name="my-flood.py")
    report = json.loads(ringcast(folder, "run", "grid.json", "--plugin", "my-flood.py").stdout)
    link = ringcast(folder, "link", "grid.json", "--plugin", "my-flood.py").stdout
    assert (list(report["publications"][0]["delivered"]), decode(link).digest) == (["8"], report["digest"])
    assert "unknown protocol" in ringcast(folder, "run", "grid.json").stderr
    assert "needs the plug-in my-flood.py" in ringcast(folder, "unlink", link).stderr


def test_the_print_output_of_a_plug_in_goes_to_stderr_and_not_into_the_report_or_link(folder):
    source = SOURCE.replace(DELIVER, f'{DELIVER}; print("arrived")') + 'print("loaded")\n'
    (folder / "mine.py").write_text(source)
    run, link = (ringcast(folder, name, "grid.json", "--plugin", "mine.py") for name in ("run", "link"))
    assert json.loads(run.stdout)["digest"] == decode(link.stdout).digest
    assert run.stderr.split() == link.stderr.split() == ["loaded", "arrived"]


def test_an_error_in_a_plug_in_prints_one_line_and_exits_with_status_2(folder):
    done = ringcast(folder, "run", "grid.json", "--plugin", written(folder, DELIVER, "print(hops)"))
    expected = (
        "mine.py:30: NameError: name 'hops' is not defined (at node 8). "
        "Define or import that name, or correct its spelling."
    )
    assert (done.returncode, done.stderr) == (2, f"ringcast: {expected}\n")


def test_the_check_command_tests_a_plug_in_written_for_release_2_0_1_under_memory_corruption(folder):
    source = (Path(__file__).parents[2] / "released/2.0.1/guide_protocol.py.txt").read_text("utf-8")
    (folder / "mine.py").write_text(source.replace('"token-ring"', '"my-token"'), "utf-8")
    done = ringcast(folder, "check", "my-token", "--plugin", "mine.py", "--cases", 10)
    assert (done.returncode, "corruption    ok" in done.stdout) == (0, True), done.stderr


def test_entry_points_add_protocols_and_a_broken_entry_point_only_warns(folder):
    site = folder / "site"
    (site / "floods-1.dist-info").mkdir(parents=True)
    (site / "floods-1.dist-info/METADATA").write_text("Name: floods\nVersion: 1\n")
    entries = "[ringcast.protocols]\na = floods:PROTOCOL\nb = others\nbroken = missing:PROTOCOL\n"
    (site / "floods-1.dist-info/entry_points.txt").write_text(entries)
    (site / "floods.py").write_text(SOURCE)
    (site / "others.py").write_text(SOURCE.replace("my-flood", "other"))
    env = os.environ | {"PYTHONPATH": str(site)}
    done = ringcast(folder, "protocols", "--json", env=env)
    assert [p["name"] for p in json.loads(done.stdout)][-2:] == ["my-flood", "other"]
    assert "the plug-in broken = missing:PROTOCOL is left out" in done.stderr
    report = json.loads(ringcast(folder, "run", "grid.json", env=env).stdout)
    assert list(report["publications"][0]["delivered"]) == ["8"]


def test_ringcast_check_stops_an_endless_loop_and_names_its_line(folder):
    done = ringcast(folder, "check", "--plugin", written(folder, DELIVER, "while v >= 0: pass"))
    assert (done.returncode, "mine.py:30: this loop exceeded 200,000 iterations" in done.stdout) == (
        1,
        True,
    ), done.stderr
