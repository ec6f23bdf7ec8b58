"""Tests that a link trace gives the same run and warnings on the command line, in Python and in a sweep."""

import gzip
import json

import pandas as pd
import pytest

import ringcast
from backend.catalogue import networks
from backend.live.streaming.trace_reader import TraceReader
from engine.core.errors import ScenarioError
from engine.core.trace import DROP
from engine.run.batch import play_one
from engine.run.run import Run
from engine.sweeps.document import load_sweep
from ringcast._documents import read_sweep_document
from ringcast.cli import main
from tests.engine.networks.formats.test_traces import measured_testbed
from tests.engine.run.environment.test_link_traces import scenario as traced

WEAK = "Some links are weak, so automatic link selection has set"
SCENARIO = {
    "version": 1,
    "topology": {"kind": "line", "n": 2},
    "protocol": {"name": "psvr"},
    "radio": {"kind": "measured"},
    "duration_s": 30,
}


@pytest.fixture
def trace(tmp_path):
    """The path of a small compressed K7 trace."""
    path = tmp_path / "attic.k7.gz"
    path.write_bytes(gzip.compress(measured_testbed(1)[0].encode()))
    return path


def test_the_cli_and_python_replay_a_link_trace_identically_and_report_link_selection(
    trace, tmp_path, capsys
):
    (scenario := tmp_path / "scenario.json").write_text(json.dumps(SCENARIO))
    options = ["--channel", "11", "--start", "900", "--speed", "100"]
    assert main(["run", str(scenario), "--topology", str(trace), *options]) == 0
    out, err = capsys.readouterr()
    report = json.loads(out)
    assert WEAK in err
    changes = [x["event"]["t"] for x in report["written_out"] if x["event"]["do"] == "change-links"]
    assert {round(t) for t in changes} == {1, 11, 21}
    with pytest.warns(UserWarning, match=WEAK), pytest.warns(UserWarning, match="missing rows"):
        run = ringcast.run(SCENARIO, topology=trace, channel=11, start_s=900, speed=100)
    assert run.digest == report["digest"]


@pytest.mark.slow
def test_a_sweep_can_vary_the_start_time_within_a_link_trace(trace):
    topology = networks.read(trace.read_bytes(), trace.name, 10, 10_000).topology
    axes = [{"path": "topology.trace.start_s", "values": [0, 500, 990, 1500]}]
    sweep = load_sweep(
        {"version": 1, "base": SCENARIO | {"topology": topology}, "axes": axes, "repetitions": 1}
    )
    digests = [play_one(sweep.document(k), {}, "interpreted")["digest"] for k in range(sweep.runs)]
    assert digests[0] == digests[1]  # both runs lie within the first round
    assert len(set(digests)) == 3


def test_a_replay_speed_is_refused_for_a_network_whose_links_never_change(tmp_path):
    (path := tmp_path / "links.csv").write_text("source,target\na,b\n")
    with pytest.raises(ScenarioError, match="never change"):
        ringcast.run(SCENARIO, topology=path, speed=2)


def test_an_uploaded_k7_trace_lists_its_radio_channels_and_reads_the_chosen_channel(trace):
    first, second = (networks.read(trace.read_bytes(), trace.name, 10, 10_000, channel=c) for c in (None, 11))
    assert first.preview.channels == second.preview.channels == [11, 26]
    assert first.topology["trace"] != second.topology["trace"]


def test_viewers_see_losses_only_on_links_that_the_map_shows():
    events = [{"t": 5, "do": "publish", "node": "a", "channel": "c"}]
    run = Run(traced({"ab": [[0, 0, 0]], "ac": [[0, 0, 1]]}, events=events))
    run.advance(6)
    assert [run.network.ids[r[3]] for r in TraceReader(run).read().traffic if r[0] == DROP] == ["c"]


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_k7_trace_loaded_or_saved_by_pandas_gives_the_same_scenario(trace, tmp_path):
    frame = pd.read_csv(trace, skiprows=1, parse_dates=["datetime"])
    frame.to_csv(saved := tmp_path / "saved.csv")
    given = (trace, frame, frame.set_index("datetime"), saved)
    first, *others = (ringcast.run(SCENARIO, topology=x, channel=11).report["scenario"] for x in given)
    assert others == [first] * 3


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_sweep_accepts_the_json_output_of_the_topology_command_as_a_network(trace, tmp_path, capsys):
    assert main(["topology", str(trace), "--to", "json", "--speed", "100"]) == 0
    axis = {"path": "topology", "values": [json.loads(capsys.readouterr().out)], "labels": ["attic"]}
    document = {"version": 1, "base": SCENARIO, "axes": [axis], "repetitions": 1}
    named = document | {"axes": [axis | {"values": [{"data": str(trace), "speed": 100}]}]}
    (path := tmp_path / "sweep.json").write_text(json.dumps(named))
    for sweep in (load_sweep(document), read_sweep_document(path, {})):
        digest = play_one(sweep.document(0), {}, "interpreted")["digest"]
        assert digest == ringcast.run(SCENARIO, topology=trace, speed=100).digest
