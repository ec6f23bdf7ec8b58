"""Whatever a version since 2.7.0 has stored of a run replays that run, even after a default has been corrected.

Only an entry in corrections.json changes such a digest. Hand-written files store no run, so they only have to work.
"""

import hashlib
import json
from contextlib import suppress
from itertools import combinations
from math import dist

import pandas as pd
import pyarrow.parquet as pq
import pytest

import ringcast
from engine.sweeps import load_sweep
from tests.backend.support import kind
from tests.released.support import (
    HERE,
    MODEL_CORRECTIONS,
    case,
    each,
    frozen,
    get,
    plugin_files,
    plugin_flags,
    register_plugins,
    right_digest,
    viewer_of,
)

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")  # many of these runs are badly configured
VERSIONS = ("2.7.0", "3.0.0")
AMBIGUOUS = "default-signals-power"
WITH_RECORDED_RESULTS = [x.stem for x in HERE.glob("2.7.0/scenarios/*") if not x.stem.startswith("default-")]
"""The scenario files that test_stored_data.py runs."""


def simulate(source, **fields):
    return ringcast.run(source, engine="interpreted", **fields)


def row_digests(version, name, then):
    """Return the right digest of a sweep's recorded rows by their run. There is one row for each point, in order."""
    return {
        run: right_digest(f"{version} row {name.split('/')[-1]} point {point}", digest)
        for point, (run, digest) in enumerate(then["digests"].items())
    }


def each_file(pattern, fast="", omit=()):
    """Run a test for every file of 2.7.0 and 3.0.0 that matches the pattern, unless `omit` has its stem."""
    files = sorted(x for version in VERSIONS for x in (HERE / version).glob(pattern) if x.stem not in omit)
    assert files, pattern
    cases = [case(f"{file.parts[-3]}-{file.stem}", file.parts[-3], file, fast=fast) for file in files]
    return pytest.mark.parametrize(("version", "file"), cases)


@each("runs.json", only="2.7.0-* 3.*", fast="*-default-origin *-default-mac *-utm")
def test_a_link_gives_its_digest_in_python(files_of, version, name, then):
    register_plugins(files_of(version))
    assert simulate(then["link"]).digest == right_digest(f"{version} link {name}", then["digest"])


@each("runs.json", only="2.7.0-* 3.*", fast="")
def test_the_scenario_that_the_server_takes_out_of_a_link_gives_its_digest(
    files_of, server_of, version, name, then
):
    register_plugins(files_of(version))
    opened = server_of(version).http.post("/api/unlink", json={"fragment": then["link"]})
    scenario, end_s = (opened.raise_for_status().json()[key] for key in ("scenario", "end_s"))
    assert end_s == then.get("t", end_s)
    assert simulate(scenario, duration_s=end_s).digest == right_digest(
        f"{version} link {name}", then["digest"]
    )


@each("sessions.json", only="2.7.0-default-* 2.7.0-echo 3.*", fast="")
def test_a_new_link_to_a_stored_session_gives_its_digest(files_of, server_of, version, name, then):
    register_plugins(files_of(version))
    server = server_of(version)
    get(server, f"sessions/{then['id']}/report")  # waits for the replay
    link = get(server, f"sessions/{then['id']}/link").json()["fragment"]
    assert simulate(link).digest == right_digest(f"{version} session {name}", then["digest"])


@each_file("reports/*.json", fast="*-default-origin", omit=[AMBIGUOUS])
def test_a_report_replays_its_run_as_its_scenario_or_as_a_whole_file(version, file):
    report = frozen(version, f"reports/{file.name}")
    digest = right_digest(f"{version} report {file.name}", report["digest"])
    digests = {simulate(report["scenario"]).digest}
    if digest not in digests:
        with suppress(ringcast.ScenarioError):
            digests.add(simulate(file).digest)
    assert digest in digests


@each("sweep-rows.json", fast="*-exported-defaults.parquet")
def test_a_sweep_keeps_every_stored_column_and_the_source_of_its_plug_ins(version, name, then):
    path = HERE / version / name
    files = [path] if path.is_file() else path.glob("rows/*/part.parquet")
    stored = pd.DataFrame([row for file in files for row in pq.ParquetFile(file).read().to_pylist()])
    results = ringcast.read_sweep(path)

    def values(rows, column):
        return [None if pd.isna(value) else value for value in rows.sort_values("run")[column]]

    for column in stored:
        assert values(results.rows, column) == values(stored, column), column
    hashes = {key: hashlib.sha256(text.encode()).hexdigest()[:16] for key, text in results.plugins.items()}
    assert hashes == then["plugins"]
    if "verdicts" in then:
        assert results.decision["verdict"].tolist() == then["verdicts"]


@each("sweep-rows.json", fast="*/ab3ef8f882e96968")
def test_a_row_of_each_point_gives_its_digest_with_the_stored_plug_in(version, name, then):
    results = ringcast.read_sweep(HERE / version / name)
    for run, digest in row_digests(version, name, then).items():
        assert results.reproduce(int(run), trust_plugins=True).digest == digest, run
        if not results.plugins:
            assert simulate(results.scenario(int(run))).digest == digest, run


@each("sweep-rows.json", only="*-data/*", fast="")
def test_the_server_opens_a_row_of_each_point_with_its_digest(server_of, version, name, then):
    server = server_of(version)
    for run, digest in row_digests(version, name, then).items():
        document = get(server, f"{name.removeprefix('data/')}/runs/{run}").json()["document"]
        session = server.create({"scenario": document, "from_s": document["duration_s"], "play": False})
        assert get(server, f"sessions/{session['id']}/report").json()["digest"] == digest, run


def test_the_changelog_describes_every_correction_of_a_stored_run():
    changelog = " ".join((HERE.parents[1] / "CHANGELOG.md").read_text("utf-8").split())
    assert [item for item, entry in MODEL_CORRECTIONS.items() if entry["changelog"] not in changelog] == []


def test_an_ambiguous_scenario_is_refused_but_its_report_replays_as_a_whole_file():
    report = frozen("2.7.0", f"reports/{AMBIGUOUS}.json")
    for scenario in (HERE / f"2.7.0/scenarios/{AMBIGUOUS}.json", report["scenario"]):
        with pytest.raises(ringcast.ScenarioError, match="measured_tx_dbm"):
            simulate(scenario)
    digest = right_digest(f"2.7.0 link {AMBIGUOUS}", report["digest"])
    assert simulate(HERE / f"2.7.0/reports/{AMBIGUOUS}.json").digest == digest


@each_file("scenarios/*.json", omit=[AMBIGUOUS, *WITH_RECORDED_RESULTS])
def test_a_scenario_file_that_relies_on_defaults_runs(version, file):
    report = simulate(file).report
    assert report["end_s"] == frozen(version, f"scenarios/{file.name}").get("duration_s", report["end_s"]) > 0


def test_a_sweep_file_with_signals_at_an_unknown_power_is_refused():
    with pytest.raises(ringcast.ScenarioError, match="measured_tx_dbm"):
        load_sweep((HERE / "2.7.0/sweep-files/commands.json").read_bytes())


@each_file("sweep-files/*.json", omit=["commands"])
def test_a_sweep_file_gets_an_estimate_from_a_dry_run(ringcast, files_of, version, file):
    used = [x.stem for x in plugin_files(files_of(version)) if f'"{x.stem}"' in file.read_text("utf-8")]
    flags = [flag for name in used for flag in plugin_flags(files_of(version), name)]
    assert ringcast("sweep", file, "--dry-run", *flags).strip()


@each("sessions.json", only="3.*", fast="")
def test_a_stored_session_opens_with_its_compared_runs_and_its_branches(server_of, version, name, then):
    server, expected = server_of(version), frozen(version, "expected.json")[f"session {name}"]
    with viewer_of(server, then) as viewer:
        welcome = viewer.all("welcome")[0]
        assert (welcome["role"], welcome["run"]["t"]) == ("owner", then["t"])
        assert welcome["run"]["digest"] == right_digest(f"{version} session {name}", expected["digest"])
        assert len(welcome["scenario"].get("events", [])) == expected["events"]
        reports = [get(server, f"sessions/{run['id']}/report").json() for run in welcome["compared"]]
        assert [report["digest"] for report in reports] == expected["compared"]
        for branch, (t, digest) in zip(welcome["branches"]["others"], expected["branches"], strict=True):
            viewer.send(type="switch", ref=1, branch=branch["id"])
            run = viewer.until(lambda m, t=t: kind(m) == "run" and m["t"] == t and not m["replaying"])
            assert run["digest"] == digest


@pytest.mark.slow
def test_the_lessons_of_3_0_0_keep_their_answers_and_the_rules_of_students_results(answer_of):
    expected, lesson = frozen("3.0.0", "expected.json"), answer_of("3.0.0", "lessons/one-link-less")
    assert expected["lesson 01-one-link-less.md"] == {
        "steps": len(lesson["steps"]),
        "right": [step["prediction"]["right"] for step in lesson["steps"] if step["prediction"]],
        "best": lesson["challenge"]["best"]["value"],
        "rules": lesson["rules"],
    }
    exercise = answer_of("3.0.0", "exercises/tell-the-orchard")
    assert exercise["rules"] == expected["lesson 02-tell-the-orchard.md"]["rules"]


@pytest.mark.parametrize(("file", "scenario"), [("orchard-utm", "utm"), ("moor-degrees", "degrees")])
def test_a_network_file_of_3_0_0_gives_the_same_nodes_and_distances(ringcast, file, scenario):
    """The release's scenarios have the networks that it read from these files."""

    def distances(topology):
        points = {node["id"]: (node["x"], node["y"]) for node in topology["nodes"]}
        return {(a, b): dist(points[a], points[b]) for a, b in combinations(points, 2)}

    now = ringcast("topology", HERE / f"3.0.0/networks/{file}.csv", "--range", 900, "--to", "json")
    then = frozen("3.0.0", f"scenarios/{scenario}.json")["topology"]
    assert distances(json.loads(now)) == pytest.approx(distances(then), abs=1e-6)
