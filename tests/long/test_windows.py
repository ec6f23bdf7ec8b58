"""Tests Ringcast on Windows' Python under Wine: the results equal those on Linux, and the server runs sessions.

The tests need `micromamba`, and install Wine if they run as root. They do not cover a real console, a browser, NTFS, virus
scanners, the firewall, `--class`, `--https`, newer versions of Python, or ARM processors.
"""

import json
import socket
import struct

import pytest

from backend.system.platforms import NO_SPARK
from engine.registry import protocols
from tests import served
from tests.backend.support import scenario
from tests.long.wine import Wine, windows_path
from tests.pinned.runs import RADIOS, document, pins

CLI = ("-m", "ringcast")
COMPILED = [*(("psvr", radio) for radio in RADIOS), ("flooding", next(iter(RADIOS)))]
PLAY = """
import json, sys
from engine.scenario.scenario import load_scenario
from tests.pinned.runs import document, outcome
print(json.dumps([outcome(load_scenario(document(*case)), sys.argv[1]) for case in json.loads(sys.argv[2])]))
"""
WRONG_REGISTRY = """
import mimetypes, sys, winreg
from ringcast.cli import main
winreg.SetValueEx(winreg.CreateKey(winreg.HKEY_CLASSES_ROOT, ".js"), "Content Type", 0, winreg.REG_SZ, "text/plain")
mimetypes.knownfiles.clear()  # Wine would find Linux's /etc/mime.types
mimetypes.init()
assert mimetypes.guess_type("main.js")[0] == "text/plain"
sys.exit(main(["serve", "--port", "0"]))
"""
FAILING_ACCEPT = """
import asyncio, sys
from ringcast.cli import main
accept, errors = asyncio.IocpProactor.accept, [OSError(22, "gone", None, 64), OSError(22, "no buffers", None, 10055)]
def fail_at_first(proactor, listener):
    if not errors:
        return accept(proactor, listener)
    failed = asyncio.get_running_loop().create_future()
    failed.set_exception(errors.pop())
    return failed
asyncio.IocpProactor.accept = fail_at_first
sys.exit(main(["serve", "--port", "0"]))
"""


@pytest.fixture(scope="module")
def wine():
    installed = Wine()
    installed.install()
    installed.boot()
    yield installed
    installed.stop()


@pytest.fixture
def folder(tmp_path):
    """A working folder whose name cp1252 cannot write, with an `engine.py` of the user's."""
    made = tmp_path / "Łukasz δ"
    made.mkdir()
    (made / "engine.py").write_text("raise ImportError('the user has this')")
    return made


@pytest.fixture
def env(folder):
    return {"RINGCAST_DATA": windows_path(folder / "data"), "RINGCAST_CACHE": windows_path(folder / "cache")}


def succeeded(result):
    status, out, errors = result
    assert status == 0, errors
    return out


def test_python_under_wine_uses_the_windows_encoding_and_folders(wine, folder):
    code = (
        "import locale, sys; from backend.settings import default_data; from engine.compiled.location import home\n"
        "print(sys.platform, locale.getpreferredencoding(), *default_data().parts[-3:], *home().parts[-3:])"
    )
    said = succeeded(wine.run("-c", code, cwd=folder)).split()
    assert said == ["win32", "cp1252", "AppData", "Local", "ringcast", "Local", "ringcast", "Cache"]


@pytest.mark.parametrize(
    ("engine", "cases"),
    [("interpreted", [(name, radio) for name in protocols() for radio in RADIOS]), ("compiled", COMPILED)],
    ids=["interpreted", "compiled"],
)
def test_run_digests_on_windows_equal_those_on_linux(wine, folder, engine, cases):
    found = json.loads(succeeded(wine.run("-c", PLAY, engine, json.dumps(cases), cwd=folder)))
    assert dict(zip(cases, found, strict=True)) == {(name, radio): pins(name)[radio] for name, radio in cases}


@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_the_run_command_writes_the_same_report_on_windows_as_on_linux(wine, folder, env, engine):
    (folder / "δ.json").write_text(json.dumps(document("flooding", next(iter(RADIOS))) | {"name": "δ→"}))
    command = ("run", "δ.json", "--engine", engine)
    expected = served.run(*command, cwd=folder)
    assert succeeded(wine.run(*CLI, *command, cwd=folder, env=env)) == expected
    succeeded(wine.run(*CLI, *command, "--report", "report.json", cwd=folder, env=env))
    assert (folder / "report.json").read_bytes() == expected.encode()


@pytest.mark.parametrize("command", ["check psvr2 --cases 12", "protocols", "topology leipzig", "lesson"])
def test_commands_print_the_same_output_on_windows_as_on_linux(wine, folder, env, command):
    expected = served.run(*command.split(), cwd=folder)
    assert succeeded(wine.run(*CLI, *command.split(), cwd=folder, env=env)) == expected


def test_a_command_error_on_windows_is_reported_in_one_line(wine, folder):
    status, _, errors = wine.run(*CLI, "run", "δ.json", cwd=folder)
    assert (status, errors.count("\n")) == (2, 1)
    assert "δ.json" in errors
    assert wine.run(*CLI, "sweep", "δ.json", cwd=folder) == (2, "", f"ringcast: sweep {NO_SPARK}\n")


def test_a_session_runs_and_is_restored_after_ctrl_c(wine, folder, env):
    with served.visiting(wine.start(*CLI, "serve", "--port", "0", cwd=folder, env=env)) as http:
        session = served.create(http)
        before = served.publish_and_pause(http, session)
        assert session["id"] in succeeded(wine.run(*CLI, "list", cwd=folder, env=env))
        played = http.get(f"/api/sessions/{session['id']}/scenario").json()
        served.create(http)  # Ctrl-C then meets a spare process that is starting
    with (
        served.visiting(wine.start(*CLI, "serve", "--port", "0", cwd=folder, env=env)) as http,
        served.viewer_of(http, session) as viewer,
    ):
        served.wait_for(lambda: http.get(f"/api/sessions/{session['id']}/report").is_success, "the session")
        assert viewer.until("welcome")["run"]["digest"] == before["digest"]
    (folder / "played.json").write_text(json.dumps(played))
    on_linux = served.run("run", "played.json", "--until", repr(before["t"]), cwd=folder)
    assert json.loads(on_linux)["digest"] == before["digest"]


def test_a_server_locks_its_folder_and_port_and_enforces_its_limits(wine, folder, env):
    env |= {"RINGCAST_SESSION_MB": "200"}
    with served.visiting(wine.start(*CLI, "serve", "--port", "0", cwd=folder, env=env)) as http:
        port = str(http.base_url.port)
        status, _, errors = wine.run(*CLI, "serve", "--port", "0", cwd=folder, env=env)
        assert status == 2
        assert f"a server at http://127.0.0.1:{port} uses this folder" in errors
        other = {"RINGCAST_DATA": windows_path(folder / "other")}
        status, _, errors = wine.run(*CLI, "serve", "--port", port, cwd=folder, env=other)
        assert status == 2
        assert "this port is taken" in errors

        bystander = served.create(http)
        assert "more than 200 MB" in served.outgrow_200_mb(http)
        served.publish_and_pause(http, bystander)

        estimate = http.post("/api/sweeps/estimate", json=served.SWEEP).json()
        assert estimate["warnings"][0].endswith(NO_SPARK)
        assert http.post("/api/sweeps", json=served.SWEEP).json()["error"]["message"].endswith(NO_SPARK)


def test_javascript_gets_its_mime_type_despite_a_wrong_entry_in_the_windows_registry(wine, folder, env):
    (folder / "page").mkdir()
    (folder / "page" / "index.html").write_text("<!doctype html><title>δ→</title>", "utf-8")
    (folder / "page" / "main.js").write_text("")
    env |= {"RINGCAST_DIST": windows_path(folder / "page")}
    with served.visiting(wine.start("-c", WRONG_REGISTRY, cwd=folder, env=env)) as http:
        assert "δ→" in http.get("/").text
        assert http.get("/main.js").headers["content-type"].startswith("text/javascript")
        assert http.get("/..%5Cengine.py").status_code == 404


def test_reset_connections_do_not_stop_the_server(wine, folder, env):
    with served.visiting(wine.start("-c", FAILING_ACCEPT, cwd=folder, env=env)) as http:
        for _ in range(50):
            with socket.create_connection(("127.0.0.1", http.base_url.port)) as visitor:
                visitor.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # resets
        assert http.post("/api/scenarios/check", json=scenario()).status_code == 200
