"""Documents, links, sessions and sweeps of released versions open whole, and keep their results."""

import json
import shutil
import sys
from contextlib import nullcontext
from copy import deepcopy
from math import ceil, sqrt
from operator import gt

import pytest
from packaging.version import Version

from backend.jobs import decisions, folders
from engine.core.errors import ScenarioError
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.scenario import load_scenario
from ringcast import read_sweep, register
from ringcast.cli import main
from spark_batch.__main__ import main as spark_main
from tests.backend.support import kind
from tests.released.support import (
    CORRECTED,
    HERE,
    MODEL_CORRECTIONS,
    OLD_DEFINITIONS,
    SELECTS_LINKS,
    SLOW_SERVERS,
    as_recorded,
    each,
    each_version,
    end_of,
    exported_table,
    frozen,
    get,
    keeps_digest,
    paths,
    plugin_files,
    plugin_flags,
    protocol_of,
    results_of,
    right_digest,
    spelt_out,
    table,
    upgraded,
    versions,
    viewer_of,
    within,
)

RELAPSED_START_UPS = {("2.4.0", "battery"): 2.5, ("2.6.0", "migration"): 1.2}
"""The scenarios whose start-up included relapses, with the right seconds. See corrected/README.md."""


@each(
    "runs.json",
    omit="2.7.0-default-* 2.7.0-faults 3.*",  # `faults` exists only as a link and a session
    fast="*.?-psvr 2.0.0-aodv 2.2.0-my-flood *-degrees *-reordered *-schedule *-trace 2.2.0-weak-links "
    "2.3.0-everything 2.4.0-long-fast 2.5.0-sleep 2.5.0-snr 2.6.0-device",
)
def test_a_released_scenario_keeps_its_run_digest_unless_a_documented_fix_changed_it(
    report_of, version, name, then
):
    report = report_of(version, name)
    assert report["end_s"] == end_of(version, name)
    keys, results = set(then.get("keys", ())), results_of(version, name)
    if (version, name) in RELAPSED_START_UPS:
        (start, *others), seconds = report["stabilisation"]["faults"], RELAPSED_START_UPS[version, name]
        assert start["layers"]["all"]["seconds"] == seconds
        assert report["stabilisation"]["relapses"]
        results = {key: value for key, value in results.items() if key != "stabilisation"}
        # A subscription after the start-up has an episode of its own.
        if [episode["kind"] for episode in others] == ["subscription"]:
            keys.remove(".stabilisation.faults.joined.subscribe")
    assert keys <= {*report, *paths(report)}
    assert (report["digest"] == results["digest"]) == keeps_digest(version, name), "see corrected/README.md"
    if version == "2.5.0" and name.startswith("sleep"):
        # That version counted only a part of each train as utilisation. See corrected/README.md.
        results = deepcopy(results)
        too_low = results["radio_budget"]["nodes"].pop("channel_utilisation")
        assert all(map(gt, report["radio_budget"]["nodes"]["channel_utilisation"], too_low))
    if (version, name) == ("2.4.0", "roles"):
        # A delivery to the node that fails is in flight then, so it belongs to the fault. See corrected/README.md.
        results = deepcopy(results)
        for episode, change in zip(results["stabilisation"]["faults"], (-1, 1, 0), strict=True):
            episode["expected"] += change
            episode["missed"] += change
    if keeps_digest(version, name):
        assert within(as_recorded(version, report), results) == results


def sample_scenario(folder, version, topology, radio):
    """Write the scenario that `ringcast run --topology` made up before 3.0, with that version's defaults."""
    nodes, is_slow = len(topology["nodes"]), radio == "lora"
    workload = {"subscribers": ceil(sqrt(nodes)), "publishers": min(3, ceil(nodes / 10)), "subscribe_s": 2}
    scenario = {
        "version": 1,
        "topology": topology,
        "radio": {"kind": radio},
        "protocol": {"name": "managed-flooding" if is_slow else "psvr2"},
        "workload": workload | {"publications": "periodic", "rate_per_s": 0.01 if is_slow else 0.1},
        "duration_s": 3000 if is_slow else 300,
    }
    (file := folder / "sample.json").write_text(json.dumps(upgraded(version, scenario)), "utf-8")
    return file


@each_version("options.json")
def test_a_run_from_the_flags_for_radio_and_protocol_keeps_its_digest(ringcast, tmp_path, version):
    network = json.loads(ringcast("topology", HERE / version / "nodes.csv", "--to", "json"))
    file = sample_scenario(tmp_path, version, network, "lora")
    words = ["--topology", HERE / version / "nodes.csv", "--protocol", "managed-flooding"]
    report = json.loads(ringcast("run", file, *words, "--report", "-"))
    assert report["digest"] == frozen(version, "options.json")["digest"]


@pytest.mark.parametrize(("name", "version"), SELECTS_LINKS.items())
def test_a_released_scenario_with_lossy_links_gets_automatic_link_selection_and_a_notice(
    capfd, name, version
):
    file = HERE / version / "scenarios" / f"{name}.json"
    assert main(["run", str(file), "--until", "1", "--engine", "interpreted"]) == 0
    out, err = capfd.readouterr()
    assert json.loads(out)["link_selection"]["note"] in err
    assert 'set link_selection to "off"' in err


def test_every_documented_digest_change_names_a_released_scenario_and_a_reason():
    assert set(CORRECTED) <= {path.stem for path in HERE.glob("*/scenarios/*.json")}
    assert all(CORRECTED.values())


@each("runs.json", omit="3.*", fast="1.0.0-flooding 2.0.0-aodv 2.2.0-my-flood 2.2.0-schedule")
def test_a_released_share_link_reproduces_its_digest_or_notes_the_version_that_made_it(
    server_of, version, name, then
):
    server = server_of(version)
    assert get(server, f"links/{then['short']}").json()["fragment"] == then["link"]
    is_moment = (version, name) == ("2.1.0", "drawn")  # which opens 3 s before its end, and would run on
    session = server.create({"link": then["link"]} | ({"play": False} if is_moment else {}))
    report = get(server, f"sessions/{session['id']}/report").json()
    if is_moment:
        run = Run(load_scenario(report["scenario"]))
        run.advance(report["end_s"] + 3)
        report = run_report(run)
    assert report["end_s"] == end_of(version, name)
    if keeps_digest(version, name):
        assert report["digest"] == right_digest(f"{version} link {name}", results_of(version, name)["digest"])
    else:
        assert version in session["note"]


@each(
    "runs.json",
    omit="2.7.0-default-* 2.7.0-faults 3.*",
    fast="*.?-psvr 2.0.0-* *-compared *-counterexample *-my-flood *-schedule *-trace",
)
def test_unlink_decodes_the_scenario_of_a_released_share_link(ringcast, files_of, version, name, then):
    for file in plugin_files(files_of(version), protocol_of(version, name)):
        register(file)
    document = json.loads(ringcast("unlink", then["link"]))
    scenario = frozen(version, f"scenarios/{name}.json")
    assert document.get("name", "") == scenario.get("name", "")
    if Version(version) >= Version("2.5.0"):  # whose scenarios have no names
        assert within(spelt_out(document), scenario) == scenario


@each("sessions.json", omit="3.*", fast="1.0.0-flooding 2.0.0-* 2.0.1-branch 2.2.0-compared 2.2.0-trace")
def test_a_stored_session_is_restored_with_its_branches(server_of, version, name, then):
    server = server_of(version)
    with viewer_of(server, then) as viewer:
        welcome = viewer.all("welcome")[0]
        assert (welcome["role"], welcome["run"]["t"]) == ("owner", then["t"])
        scenario = then.get("scenario") or {"events": then["events"]}
        assert within({"events": []} | welcome["scenario"], scenario) == scenario
        assert within(as_recorded(version, welcome), fields := then.get("welcome", {})) == fields
        if keeps_digest(version, name):
            assert welcome["run"]["digest"] == right_digest(f"{version} session {name}", then["digest"])
        else:
            assert version in welcome["note"]
        if "ids" in then:
            assert welcome["world"]["ids"] == then["ids"]
            assert [run["id"] for run in welcome["compared"]] == list(then["tracks"])
            for track, digest in then["tracks"].items():
                assert get(server, f"sessions/{track}/report").json()["digest"] == digest
        others = [{key: b[key] for key in ("id", "name", "t")} for b in welcome["branches"]["others"]]
        assert others == then.get("branches", [])
        for branch in others:
            viewer.send(type="switch", ref=1, branch=branch["id"])
            run = viewer.until(
                lambda m, t=branch["t"]: kind(m) == "run" and m["t"] == t and not m["replaying"]
            )
            assert run["digest"] == then["branch_digest"]


@pytest.mark.slow
@each_version("debug.json")
def test_a_released_counterexample_session_still_reports_the_same_failure(server_of, version):
    server, id = server_of(version), frozen(version, "sessions.json")["counterexample"]["id"]
    get(server, f"sessions/{id}/report")  # waits for the replay
    verdict = get(server, f"sessions/{id}/verdict").json()["verdict"]
    assert frozen(version, "debug.json")["verdict"].items() <= verdict.items()


@each_version("sweep-results.json", slow=SLOW_SERVERS)
def test_a_stored_sweep_keeps_its_results(server_of, version):
    server, results = server_of(version), frozen(version, "sweep-results.json")
    sweep = f"sweeps/{results['id']}"
    assert get(server, sweep).json()["state"] == "done"
    summary = get(server, f"{sweep}/summary").json()
    assert set(results.get("summary keys", ())) <= paths(summary)
    if "network" in results:  # since 2.6.0
        assert within(summary["incomparable"], results["incomparable"]) == results["incomparable"]
        assert within(get(server, f"{sweep}/runs/0/network").json(), results["network"]) == results["network"]
    for name in ("rows.csv", "summary.csv"):
        served = table(get(server, f"{sweep}/{name}").text)
        for now, then in zip(served, exported_table(version, name), strict=True):
            if "warnings" in then:  # a later version appends its warning about old definitions
                assert now["warnings"].startswith(then.pop("warnings"))
            assert then.items() <= now.items()
    rows = exported_table(version, "rows.csv")
    last = f"runs/{len(rows) - 1}"
    metrics = {"delivery_ratio", "delay_s.p95", "most_radio_on_share"} & rows[0].keys()
    for part in (
        "document",
        "summary",
        "runs/0",
        last,
        "runs/0/network",
        *(f"dots?metric={x}" for x in metrics),
    ):
        assert get(server, f"{sweep}/{part}").json()


@each_version("sweep-results.json")
def test_every_stored_sweep_answers_a_goal_with_the_means_of_its_summary(files_of, version):
    root = files_of(version) / "data/sweeps"
    for id in (path.name for path in root.iterdir()):
        sweep, summary = folders.sweep_of(root, id), json.loads(folders.read_summary(root, id))
        for axis in (x.columns[0].path for x in sweep.axes):
            refused = {x["metric"] for x in summary["incomparable"] if x["axis"] == axis}
            for metric in sorted({*sweep.metrics} - refused)[::3]:
                goal = json.dumps({"minimise": metric, "choose": [axis]})
                cells = decisions.decision(root, id, goal).cells
                means = {x.point: x.mean.value for cell in cells for x in cell.results}
                expected = {x["point"]: x["metrics"][metric]["mean"] for x in summary["points"]}
                assert means == pytest.approx(expected)


@each_version("sweep-results.json")
def test_a_sweep_of_an_earlier_release_is_recovered_from_its_folder_without_the_database(files_of, version):
    states = {entry.id: entry.state for entry in folders.recover(files_of(version) / "data/sweeps", set())}
    assert frozen(version, "sweep-results.json")["id"] in states
    assert states == {folder.name: "done" for folder in (HERE / version).glob("data/sweeps/*")}


@each_version("sweep-results.json", slow=f"{SLOW_SERVERS} 2.2.0")
def test_rerunning_a_stored_sweep_row_gives_its_digest(files_of, server_of, own_registry, version):
    for file in plugin_files(files_of(version)):
        register(file)
    id = frozen(version, "sweep-results.json")["id"]
    scenario = load_scenario(get(server_of(version), f"sweeps/{id}/runs/0").json()["document"])
    run = Run(scenario)
    run.advance(scenario.duration_s)
    row = exported_table(version, "rows.csv")[0]
    assert (run.digest == row["digest"]) == keeps_digest(version, scenario.protocol.name)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "name"), [(x, name) for name in ("half-sweep", "extending-sweep") for x in versions(name)]
)
def test_an_unfinished_sweep_of_an_older_engine_is_not_resumed_and_keeps_its_rows(
    tmp_path, monkeypatch, capsys, own_registry, files_of, version, name
):
    """A folder holds the results of one engine version. The command refuses before it starts Spark."""
    folder = shutil.copytree(HERE / version / name, tmp_path / "half")
    before = {file: file.read_bytes() for file in folder.rglob("*.parquet")}
    words = ["sweep", str(folder / "sweep.json"), "--out", str(folder), "--resume", "--master", "local[1]"]
    monkeypatch.setattr(sys, "argv", ["ringcast", *words, *plugin_flags(files_of(version), "everything")])
    assert spark_main() == 2
    assert version in capsys.readouterr().err
    assert {file: file.read_bytes() for file in folder.rglob("*.parquet")} == before != {}


@pytest.mark.filterwarnings("ignore::UserWarning")  # the runs end at a change of their trace
@each_version("half-sweep")
def test_rerunning_a_released_unfinished_sweep_gives_the_digests_of_its_finished_version(version):
    with pytest.warns(UserWarning, match="old definition"):
        whole = read_sweep(HERE / version / "python-sweep").rows
    with pytest.warns(UserWarning, match="old definition|runs"):
        half = read_sweep(HERE / version / "half-sweep")
    assert len(half.rows) < len(whole)
    assert [half.reproduce(run).digest for run in whole["run"]] == whole["digest"].tolist()


@each_version("exported.parquet")
def test_an_exported_sweep_opens(version):
    rows = exported_table(version, "rows.csv")
    of_rows = {
        "2.4.0": "old definition|2 of 8 runs come",
        "2.5.0": "old definition|of 8 runs",
        "2.6.0": "old definition|of 12 runs|cannot be compared by total_energy_j",
        "2.7.0": "old definition",
    }
    warning = of_rows.get(version, "old definition" if version in OLD_DEFINITIONS else None)
    with pytest.warns(UserWarning, match=warning) if warning else nullcontext():
        exported = read_sweep(HERE / version / "exported.parquet")
    assert exported.rows["digest"].tolist() == [r["digest"] for r in rows]


@each("files.json")
def test_a_network_file_is_read_as_the_same_network_as_in_earlier_releases(ringcast, version, name, then):
    file, *options = name.split()
    topology = json.loads(ringcast("topology", HERE / version / "files" / file, *options, "--to", "json"))
    topology = topology.get("topology", topology)
    nodes = [node["id"] for node in topology["nodes"]]
    if version == "2.1.0":  # which recorded only nodes and links
        assert [nodes, sorted(map(sorted, topology.get("links", [])))] == then
        return
    if then["unit"] or then["range_m"]:  # otherwise a layout chooses the positions
        nodes = [[node["id"], node["x"], node["y"]] for node in topology["nodes"]]
    assert {key: topology.get(key) for key in then} | {"nodes": nodes} == then


@each("networks.json", omit="3.*", fast="2.5.0-meshtastic.txt *-snr.csv")
def test_a_network_file_with_signals_or_node_values_keeps_its_topology_and_its_digest(
    ringcast, tmp_path, version, name, then
):
    file, *options = name.split()
    source = [HERE / version / "networks" / file, *options]
    topology = json.loads(ringcast("topology", *source, "--to", "json"))
    assert within(topology, then["topology"]) == then["topology"]
    radio = "log-distance" if file == "rssi.csv" else "lora"
    flags = ["--engine", "interpreted", "--until", 120, "--report", "-"]
    if "run" in then:  # since 2.6.0, with a protocol and further parts of the report
        flags += ["--protocol", json.dumps({"name": "managed-flooding", "params": {"hop_limit": 2}})]
    report = json.loads(ringcast("run", sample_scenario(tmp_path, version, topology, radio), *flags))
    now = {"direct_links": None} | report | {"protocol": report["scenario"]["protocol"]}
    run = then.get("run") or {"digest": then["digest"]}
    assert within(as_recorded(version, now), run) == run


@pytest.mark.slow
def test_a_released_scenario_file_is_refused_only_if_corrections_json_lists_it():
    """The check needs no protocol, because some files name plug-ins."""
    refused = set()
    for file in HERE.glob("*/scenarios/*.json"):
        try:
            settled(load_scenario(file.read_bytes()))
        except ScenarioError:
            refused.add(f"{file.parts[-3]} scenario {file.name}")
    assert refused == {item for item in MODEL_CORRECTIONS if " scenario " in item}
