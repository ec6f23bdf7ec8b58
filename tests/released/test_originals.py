"""Tests that the originals include every text that a patch in a link can refer to, also after the source changes."""

import gzip
import zlib

import pytest

import ringcast
from backend.workbench import originals
from engine.layers import zone_state, zones
from engine.plugins import starting_point
from engine.plugins.folder import Folder
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.released.support import each, frozen, get, upgraded
from tools import keep_originals


def test_each_archived_source_file_has_the_crc32_that_its_name_states():
    found = {path.name: zlib.crc32(gzip.decompress(path.read_bytes())) for path in originals.kept().values()}
    assert found == {name: int(name.split(".")[-2], 16) for name in found}


@each("original-runs.json", fast="*-hash.4379bc47 *-psvr2.2ea42274 *-template.plain.*")
def test_an_original_keeps_its_digest_its_overflows_and_its_hash(tmp_path, version, name, then):
    """The scenario `burst` overflows the small tables that `params` sets, and corrupts two nodes at 20 s.

    Old texts lack the fields that count overflows, so these runs need the fields that the loader adds. `injections`
    does the same for the tables that only made-up messages can fill. The other scenarios
    are for code that multiplies messages, has no publications, or cannot be corrupted.
    """
    file = tmp_path / "edited.py"
    file.write_bytes(originals.read(then["origin"], then["checksum"]).encode())
    spec = ringcast.register(file)[-1]
    scenario = frozen(version, "original-scenarios.json")[then["scenario"]]
    document = upgraded(version, scenario | {"protocol": {"name": spec.name, "params": then["params"]}})
    run = Run(load_scenario(document))
    run.advance(19)  # after a memory fault, the report leaves out the overflows that it may have caused
    assert run_report(run)["overflows"] == then["overflows"]
    run.advance(scenario["duration_s"])
    assert run.digest == then["digest"]
    assert spec.origin.digest == then["hash"]


@pytest.mark.slow
def test_archiving_changed_starting_code_adds_a_version_and_keeps_serving_the_earlier_one(
    server_of, tmp_path, monkeypatch
):
    server = server_of("2.0.1")
    monkeypatch.setattr(originals, "FOLDER", tmp_path)
    before = keep_originals.present()
    keep_originals.keep(before)
    (tmp_path / "template.txt").write_text("pass\n")
    monkeypatch.setattr(starting_point, "TEMPLATE", tmp_path / "template.txt")
    assert len(keep_originals.keep(keep_originals.present())) == 1
    assert get(server, "protocols/template/editable").json()["text"] == "pass\n"
    for text in (before["template"], "pass\n"):
        assert get(server, f"originals/template/{zlib.crc32(text.encode())}").json() == text


def test_archiving_source_code_is_refused_if_its_checksum_collides_with_an_archived_version(
    tmp_path, monkeypatch
):
    assert zlib.crc32(b"plumless") == zlib.crc32(b"buckeroo")
    monkeypatch.setattr(originals, "FOLDER", tmp_path)
    keep_originals.keep({"psvr": "plumless"})
    with pytest.raises(SystemExit, match="same checksum"):
        keep_originals.keep({"psvr": "buckeroo"})
    assert originals.read("psvr", zlib.crc32(b"plumless")) == "plumless"


@pytest.mark.parametrize(
    ("path", "status"),
    [("psvr/1", 404), (f"shen/{0xBFBDF5A0}", 404), ("*/1", 404), ("psvr/-1", 422), ("psvr/x", 422)],
)
def test_an_unknown_version_of_original_code_is_refused(server_of, path, status):
    answer = server_of("2.0.1").http.get(f"/api/originals/{path}")
    assert (answer.status_code, bool(answer.json()["error"]["message"])) == (status, True)


def test_a_stored_text_imports_moved_and_unmoved_names_in_one_statement():
    """The copy of SPINE from 2.0.1 has this import."""
    folder = Folder(
        "mine.py", "from engine.layers.zones import REPORTING_ZONES, leads", None, {}, stop_loops=False
    )
    folder.run()
    assert (folder.main.REPORTING_ZONES, folder.main.leads) == (zones.REPORTING_ZONES, zone_state.leads)
    with pytest.raises(ImportError, match="cannot import name 'lead'"):
        Folder("mine.py", "from engine.layers.zones import leads, lead", None, {}, stop_loops=False).run()
