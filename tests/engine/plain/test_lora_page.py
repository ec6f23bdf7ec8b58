"""Tests that the commands and the programs of docs/lora.md run as the page says."""

import json
import re
import runpy
import shlex
import warnings
from pathlib import Path

import pytest

import ringcast
from ringcast.cli import main

ROOT = Path(__file__).parents[3]
PAGE = (ROOT / "docs" / "lora.md").read_text("utf-8")
QUESTIONS = (ROOT / "examples" / "lora_compare.py").read_text("utf-8")
INFO, COMMAND, HILL, OUTPUT, LINKS, DIRECT = re.findall(r"```\w+\n(.*?)```", PAGE, re.DOTALL)
(NEW_LINK,) = re.findall(r"`(hill,.*?)`", PAGE)
NODES = """\
id,latitude,longitude,antenna_height_m,role
tower,53.4630,9.9840,4,router
mill,53.4570,9.9560,3,router
school,53.4660,9.9720,,
bakery,53.4550,9.9770,,
church,53.4630,9.9620,,
station,53.4690,9.9920,,
farm,53.4520,9.9450,,
forest,53.4630,9.9260,,
"""
NEW_NODE = "hill,53.4600,9.9500,,"
WITH_HILL = INFO.replace("Nodes in mesh: {\n", "Nodes in mesh: {\n" + HILL)
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_registry")]


def ran(mesh, capsys, **settings):
    """Run the program with these settings, and return its variables, its output and its warnings."""
    program = QUESTIONS.replace(
        "\n\n\ndef simulate", "".join(f"\n{k} = {v!r}" for k, v in settings.items()) + "\n\n\ndef simulate"
    )
    Path(settings.get("MESH", "hill.txt")).write_text(mesh, "utf-8")
    Path("compare.py").write_text(program, "utf-8")
    with warnings.catch_warnings(action="always"):
        variables = runpy.run_path("compare.py", run_name="__main__")
    printed = capsys.readouterr()
    return variables, printed.out, printed.err.splitlines()


def test_the_command_and_the_program_of_the_lora_page_run_on_its_positions(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("info.txt").write_text(INFO, "utf-8")
    assert main(shlex.split(COMMAND.replace("\\\n", ""))[1:]) == 0
    assert "To match the device" not in capsys.readouterr().err
    assert json.loads(Path("report.json").read_text("utf-8"))["direct_links"]["measured"] == 3

    variables, output, shown = ran(WITH_HILL, capsys)
    assert output == OUTPUT
    assert shown
    assert all(text.startswith("note: hill.txt: ") for text in shown), "only the notes on the file"

    users = [f"!0000000{k}" for k in range(1, 9)]
    Path("direct.py").write_text(DIRECT, "utf-8")
    events = [{"t": 0, "do": "subscribe", "node": v, "channel": f"to-{v}"} for v in users]
    events.append({"t": 5, "do": "publish", "node": users[0], "channel": f"to-{users[1]}"})
    protocol = {"name": runpy.run_path("direct.py")["Direct"], "params": {"channels": len(users)}}
    radio = {"kind": "lora", "nodes": [{"match": "*", "antenna_height_m": 6}]}
    with warnings.catch_warnings(action="ignore"):
        direct = ringcast.run(
            topology="info.txt", radio=radio, protocol=protocol, events=events, duration_s=60
        )
    assert direct.report["delivery"]["delivered"] == 1

    # The router changes neither the publications nor their subscribers, whether it is on or off.
    with warnings.catch_warnings(action="ignore"):
        off, on = (variables["simulate"](3, 1, users, hill=hill).report for hill in (False, True))
    made = [
        [(p["t"], p["node"], {*p["expected"], *p["out_of_reach"]}) for p in report["publications"]]
        for report in (off, on)
    ]
    assert made[0] == made[1] != []
    assert not any(variables["HILL"] in {node, *subscribers} for _, node, subscribers in made[0])

    few = {"SEEDS": 2, "MESSAGES": 3, "RADIO": {"preset": "medium-fast", "tx_dbm": 0}, "HEIGHTS_M": [1]}
    assert "hill: no answer, because 1 m is too low" in ran(WITH_HILL, capsys, **few)[1]
    # From 15 m on, the node hears nearly all nodes that the file puts one to three hops away.
    output = ran(WITH_HILL, capsys, SEEDS=2, MESSAGES=3, HEIGHTS_M=[15, 30])[1]
    assert "hill: no answer, because 15 m is too great" in output

    # The only direct neighbour is in the same house, and the real channel is far busier.
    indoors = WITH_HILL.replace('"hopsAway": 0', '"hopsAway": 1').replace("2.5}", "90}")
    indoors = indoors.replace(
        '53.463, "longitude": 9.994}, "hopsAway": 1', '53.4663, "longitude": 9.972}, "hopsAway": 0'
    )
    output = ran(indoors, capsys, SEEDS=2, MESSAGES=3, HEIGHTS_M=[1, 2], WORTHWHILE=9)[1]
    assert "longest measured link: 33 m" in output
    assert output.endswith(
        "faster: it does not help with antennas of 1 to 2 m; the file does not rule out 3 m; "
        "the simulated traffic is far from the measured traffic\n"
    )


def test_they_run_on_its_links_of_which_the_faster_preset_loses_one(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    table = {"MESH": "hill.csv", "HILL": "hill", "ACTIVE_ONLY": False, "SEEDS": 2, "RADIO": {}}
    _, output, _ = ran(LINKS + NEW_LINK, capsys, **table, HEIGHTS_M=[1], RATE_PER_S=1 / 90)
    today, _, faster = map(int, re.findall(r": (\d+)%", output))
    # Short Fast needs −7.5 dB, so only the two pairs of six without the farm remain.
    assert today > 90
    assert 20 < faster < 45
    assert "antennas of" not in output, "signals need no heights"

    # The same modulation as single values must not override the faster preset.
    table["RADIO"] = {"spreading_factor": 11, "bandwidth_hz": 250_000, "coding_rate": 5}
    assert ran(LINKS + NEW_LINK, capsys, **table, HEIGHTS_M=[1], RATE_PER_S=1 / 90)[1] == output

    # Without shadowing, low antennas leave gaps that the router closes, and high antennas leave no gap.
    table["RADIO"] = {"shadowing_db": 0}
    _, output, _ = ran(NODES + NEW_NODE, capsys, **table, HEIGHTS_M=[1, 30], MESSAGES=8)
    assert "the file has no direct links" in output
    assert "hill: no answer, because the heights disagree" in output
    _, output, _ = ran(NODES + NEW_NODE, capsys, **table, HEIGHTS_M=[30], MESSAGES=3, WORTHWHILE=9)
    assert (
        "hill: it does not help with antennas of 30 to 30 m; the file does not rule out 20 m or 45 m"
        in output
    )
