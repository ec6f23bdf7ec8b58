"""Whatever a version since 2.7.0 has stored of a run replays that run, even after a default has been corrected.

Only an entry in corrections.json changes such a digest. Hand-written files store no run, so they only have to work.
"""

import hashlib
from contextlib import suppress

import pandas as pd
import pyarrow.parquet as pq
import pytest

import ringcast
from engine.sweeps import load_sweep
from tests.released.support import (
    HERE,
    MODEL_CORRECTIONS,
    case,
    each,
    frozen,
    get,
    plugin_flags,
    register_plugins,
    right_digest,
)

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")  # many of these runs are badly configured
AMBIGUOUS = "default-signals-power"


def simulate(source, **fields):
    return ringcast.run(source, engine="interpreted", **fields)


def row_digests(version, name, then):
    """Return the right digest of a sweep's recorded rows by their run. There is one row for each point, in order."""
    return {
        run: right_digest(f"{version} row {name.split('/')[-1]} point {point}", digest)
        for point, (run, digest) in enumerate(then["digests"].items())
    }


def each_file(pattern, fast="", omit=()):
    """Run a test for every file of 2.7.0 that matches the pattern, unless `omit` has its stem."""
    files = sorted(file for file in (HERE / "2.7.0").glob(pattern) if file.stem not in omit)
    assert files, pattern
    return pytest.mark.parametrize("file", [case(file.stem, file, fast=fast) for file in files])


@each("runs.json", only="2.7.0-*", fast="*-default-origin *-default-mac")
def test_a_link_gives_its_digest_in_python(files_of, version, name, then):
    register_plugins(files_of(version))
    assert simulate(then["link"]).digest == right_digest(f"{version} link {name}", then["digest"])


@each("runs.json", only="2.7.0-*", fast="")
def test_the_scenario_that_the_server_takes_out_of_a_link_gives_its_digest(
    files_of, server_of, version, name, then
):
    register_plugins(files_of(version))
    opened = server_of(version).http.post("/api/unlink", json={"fragment": then["link"]})
    scenario = opened.raise_for_status().json()["scenario"]
    assert simulate(scenario, duration_s=then["t"]).digest == right_digest(
        f"{version} link {name}", then["digest"]
    )


@each("sessions.json", only="2.7.0-default-* 2.7.0-echo", fast="")
def test_a_new_link_to_a_stored_session_gives_its_digest(files_of, server_of, version, name, then):
    register_plugins(files_of(version))
    server = server_of(version)
    get(server, f"sessions/{then['id']}/report")  # waits for the replay
    link = get(server, f"sessions/{then['id']}/link").json()["fragment"]
    assert simulate(link).digest == right_digest(f"{version} session {name}", then["digest"])


@each_file("reports/*.json", fast="default-origin", omit=[AMBIGUOUS])
def test_a_report_replays_its_run_as_its_scenario_or_as_a_whole_file(file):
    report = frozen("2.7.0", f"reports/{file.name}")
    digest = right_digest(f"2.7.0 report {file.name}", report["digest"])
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


@each_file("scenarios/default-*.json", omit=[AMBIGUOUS])
def test_a_scenario_file_that_relies_on_defaults_runs(file):
    assert simulate(file).report["end_s"] == frozen("2.7.0", f"scenarios/{file.name}")["duration_s"]


def test_a_sweep_file_with_signals_at_an_unknown_power_is_refused():
    with pytest.raises(ringcast.ScenarioError, match="measured_tx_dbm"):
        load_sweep((HERE / "2.7.0/sweep-files/commands.json").read_bytes())


@each_file("sweep-files/*.json", omit=["commands"])
def test_a_sweep_file_gets_an_estimate_from_a_dry_run(ringcast, files_of, file):
    assert ringcast("sweep", file, "--dry-run", *plugin_flags(files_of("2.7.0"))).strip()
