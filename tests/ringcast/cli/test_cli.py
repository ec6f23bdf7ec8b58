"""Tests the command line's output, error messages and exit codes."""

import errno
import io
import json
import os
import re
import socket
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from pydantic import TypeAdapter

from backend.system import extras, terminal
from engine.core.errors import ScenarioError
from engine.registry import protocols
from engine.run.measure.report_types import Report
from engine.scenario import share_link
from ringcast.cli import main, parser
from ringcast.cli import run as run_command
from ringcast.cli.commands import COMMANDS
from tests.backend.support import scenario
from tests.engine.run.measure.test_radio_budget import one_percent

Call = Callable[..., tuple[int, str, str]]


@pytest.fixture
def call(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Call:
    """Return a function that runs a command in this process, and returns (exit code, standard output, standard error)."""

    def run(*argv: str, stdin: bytes = b"") -> tuple[int, str, str]:
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(stdin)))
        try:
            code = main(list(argv))
        except SystemExit as stop:
            code = int(stop.code or 0)
        out, err = capsys.readouterr()
        return code, out, err

    return run


@pytest.fixture
def document(tmp_path: Path) -> str:
    """The path of a small scenario file."""
    path = tmp_path / "scenario.json"
    path.write_text(json.dumps(scenario()))
    return str(path)


@pytest.mark.slow
@pytest.mark.parametrize(("subscriber", "outcome"), [("B", "met"), ("A", "not met")])
def test_run_reports_whether_the_scenarios_expectation_is_met(call, subscriber, outcome):
    document = {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": [{"id": "A"}, {"id": "B"}], "links": [["A", "B"]]},
        "protocol": {"name": "flooding"},
        "events": [
            {"t": 0, "do": "subscribe", "node": subscriber, "channel": "x"},
            {"t": 10, "do": "publish", "node": "A", "channel": "x"},
        ],
        "duration_s": 12,
        "expect": {"what": "delivery", "node": "B", "publication": 1, "by_s": 12},
    }
    code, out, err = call("run", "-", stdin=json.dumps(document).encode())
    assert (code, type(json.loads(out))) == (0, dict)
    assert (
        f"ringcast: expectation {outcome}: Node B should deliver what A publishes at 10 s exactly once."
        in err
    )
    assert "not tested" in call("run", "-", "--until", "2", stdin=json.dumps(document).encode())[2]
    for change, reason in [
        ({"by_s": 1e6}, "after the end of the run"),
        ({"node": "Z"}, "there is no such node"),
        ({"publication": 7}, "there is no such publication"),
        ({"what": "no-delivery", "publication": 7}, "there is no such publication"),
        ({"publication": None, "by_s": 5}, "there is no such publication"),
    ]:
        changed = document | {"expect": document["expect"] | change}
        err = call("run", "-", stdin=json.dumps(changed).encode())[2]
        assert "expectation not tested" in err
        assert reason in err


def test_run_with_the_topology_option_needs_no_scenario_file(
    call: Call, tmp_path: Path, document: str
) -> None:
    motes = tmp_path / "motes.txt"
    motes.write_text("moteid x_location y_location\n" + "".join(f"{k} {4 * k} 0\n" for k in range(6)))
    code, out, err = call("run", "--topology", str(motes), "--until", "45")
    report = json.loads(out)
    assert (code, report["scenario"]["protocol"]["name"]) == (0, "psvr2")
    assert "links follow from a range" in err
    assert [len(p["delivered"]) for p in report["publications"]] == [
        len(p["expected"]) for p in report["publications"]
    ]
    assert sum(len(p["delivered"]) for p in report["publications"]) > 0
    code, out, _ = call("run", "--topology", "psvr-fig5", "--until", "1")
    assert json.loads(out)["scenario"]["topology"] == {"kind": "builtin", "name": "psvr-fig5"}
    plain = tmp_path / "plain.json"
    plain.write_text(json.dumps(scenario() | {"events": [], "protocol": {"name": "flooding"}}))
    code, out, _ = call("run", str(plain), "--topology", "mesh-17", "--until", "1")
    assert json.loads(out)["scenario"]["topology"]["name"] == "mesh-17"
    assert "--topology" in mistake(call("run"))
    assert "note        positions only" in call("topology", str(motes))[1]


def mistake(answer: tuple[int, str, str]) -> str:
    """Assert that a command ended with exit code 2 and a one-line error, and return that line."""
    code, out, err = answer
    assert code == 2, err
    assert out == ""
    assert err.count("\n") == 1, err
    assert "Traceback" not in err
    return err


@pytest.mark.parametrize(("column", "radio"), [("pdr", "measured"), ("weight", "ideal")])
def test_run_without_a_scenario_uses_the_delivery_ratios_of_a_link_table(call, tmp_path, column, radio):
    table = tmp_path / "links.csv"
    table.write_text(f"src,dst,{column}\na,b,0.9\nb,c,0.4\n")
    _, out, _ = call("run", "--topology", str(table), "--until", "1")
    assert json.loads(out)["scenario"]["radio"]["kind"] == radio


def test_run_writes_the_report(call: Call, document: str) -> None:
    code, out, err = call("run", document)
    assert (code, err) == (0, "")
    report = json.loads(out)
    schema = TypeAdapter(Report)
    assert schema.dump_python(schema.validate_python(report), mode="json") == report
    assert report["end_s"] == 60.0
    assert report["legitimacy"]["pubsub"]["wrong"] == 0
    assert call("run", document)[1] == out, "the same scenario, the same report"


def test_run_reads_standard_input_and_writes_files(call: Call, document: str, tmp_path: Path) -> None:
    report, trace = tmp_path / "report.json", tmp_path / "trace.jsonl"
    code, out, err = call(
        "run",
        "-",
        "--until",
        "5",
        "--report",
        str(report),
        "--trace",
        str(trace),
        stdin=Path(document).read_bytes(),
    )
    assert (code, out, err) == (0, "", "")
    assert json.loads(report.read_text())["end_s"] == 5.0
    lines = [json.loads(line) for line in trace.read_text().splitlines()]
    assert lines[0]["do"] == "send"
    assert {"send", "receive", "command"} <= {line["do"] for line in lines}
    assert [line["t"] for line in lines] == sorted(line["t"] for line in lines)
    assert not list(tmp_path.glob("*.part"))


def test_run_moves_nodes_according_to_a_movement_file(call: Call, tmp_path: Path) -> None:
    walk, document = tmp_path / "x.movements", tmp_path / "scenario.json"
    walk.write_text("0 0 0\n0 10 0 5 10 0 6 90 0\n")
    topology = {"kind": "geometric", "groups": {"a": 1, "b": 1}, "side_m": 5, "range_m": 20}
    events = [
        {"t": 0, "do": "subscribe", "node": "b1", "channel": "c"},
        *({"t": t, "do": "publish", "node": "a1", "channel": "c"} for t in (4, 8)),
    ]
    plain = {**scenario(), "topology": topology, "protocol": {"name": "flooding"}, "events": events}
    document.write_text(json.dumps({**plain, "duration_s": 9}))
    code, out, _ = call("run", str(document), "--mobility", str(walk))
    assert code == 0
    assert [len(p["delivered"]) for p in json.loads(out)["publications"]] == [1, 0]
    walk.write_text("0 0 0\n0 1 1\n0 2 2\n")
    assert "x.movements, line 3" in mistake(call("run", str(document), "--mobility", str(walk)))


def test_a_report_is_written_through_a_pipe_or_symlink_without_replacing_it(
    call: Call, document: str, tmp_path: Path
) -> None:
    pipe, link, real = tmp_path / "pipe", tmp_path / "link", tmp_path / "real"
    os.mkfifo(pipe)
    reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    link.symlink_to(real)
    for target in (pipe, link):
        assert call("run", document, "--until", "5", "--report", str(target)) == (0, "", "")
    assert pipe.is_fifo()
    assert json.loads(os.read(reader, 1 << 20))["end_s"] == 5.0
    os.close(reader)
    assert link.is_symlink()
    assert json.loads(real.read_text())["end_s"] == 5.0
    assert not list(tmp_path.glob("*.part"))
    code, _, err = call("run", document, "--until", "5", "--report", f"{real}/below")
    assert code == 2
    assert "a file that can be written" in err


def test_every_engine_writes_the_same_report(call: Call, document: str) -> None:
    reports = [call("run", document, "--engine", name) for name in ("auto", "compiled", "interpreted")]
    assert {code for code, _, _ in reports} == {0}
    assert len({out for _, out, _ in reports}) == 1


def test_run_announces_compilation_once_on_standard_error(
    call: Call, document: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    import engine.compiled.codegen as build

    monkeypatch.setattr(build.Stack, "cold", property(lambda stack: True))
    code, _, err = call("run", document, "--engine", "compiled")
    assert code == 0
    assert re.fullmatch(r"Compiling PSVR .*\nCompiled PSVR in [0-9.]+ s\n", err)


def test_both_engines_write_the_same_trace(call: Call, document: str, tmp_path: Path) -> None:
    for engine in ("interpreted", "compiled"):
        assert call("run", document, "--engine", engine, "--trace", str(tmp_path / engine))[0] == 0
    assert (tmp_path / "compiled").read_bytes() == (tmp_path / "interpreted").read_bytes() != b""


def test_a_long_run_shows_progress_only_on_a_terminal(
    call: Call, document: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(run_command, "SILENT_S", 0.0)
    monkeypatch.setattr(run_command, "EVENTS_PER_SLICE", {"interpreted": 100, "compiled": 100})
    assert call("run", document)[2] == "", "standard error is no terminal here"
    monkeypatch.setattr(terminal, "is_terminal", lambda: True)
    assert "of 60.0 s (" in call("run", document)[2]


def test_unlink_decodes_a_share_link_back_to_the_scenario_that_link_encoded(
    call: Call, document: str
) -> None:
    code, fragment, err = call("link", document, "--until", "10")
    assert (code, err) == (0, "")
    shared = share_link.decode(fragment)
    assert shared.end_s == 10.0
    assert json.loads(call("run", document, "--until", "10")[1])["digest"] == shared.digest
    for text in (fragment.strip(), "#" + fragment.strip(), "https://example.org/#" + fragment.strip()):
        code, out, err = call("unlink", text)
        assert (code, err) == (0, "")
        assert json.loads(out)["events"] == scenario()["events"]
    assert call("unlink", "-", stdin=fragment.encode())[1] == out
    moment = share_link.decode(call("link", document, "--until", "10", "--question", "Why?")[1])
    assert (moment.end_s, moment.digest, moment.question) == (10.0, shared.digest, "Why?")
    assert call("link", document, "--until", "1", "--question", "two\nlines")[0] == 2


@pytest.mark.parametrize(
    "form",
    [
        "{}",
        "#{}",
        "http://localhost:8000/#{}&view=ring",
        "file:///ringcast.html#{}",
        "https://x/%23{}",
        "-",
        "http://localhost:8000/#lesson.leases.{}",
        "file:///ringcast.html#lesson.leases.{}",
        "https://x/%23lesson.why-a-ring.{}",
        "lesson.leases.{}",
    ],
)
def test_run_simulates_a_share_link_until_its_end(call: Call, document: str, form: str) -> None:
    fragment = call("link", document, "--until", "3")[1]
    code, out, err = call("run", form.format(fragment.strip()), stdin=fragment.encode())
    report = json.loads(out)
    assert (code, report["digest"], report["end_s"]) == (0, share_link.decode(fragment).digest, 3), err


def test_run_simulates_a_share_link_that_is_saved_in_a_file(
    call: Call, document: str, tmp_path: Path
) -> None:
    fragment, file = call("link", document, "--until", "3")[1], tmp_path / "link.txt"
    file.write_text(fragment)
    assert json.loads(call("run", str(file))[1])["digest"] == share_link.decode(fragment).digest


@pytest.mark.parametrize(
    ("link", "problem"),
    [
        ("c1.AAAAAAAAAAAAAAAA.s1.AAAA", "this link has code, which only a browser runs"),
        ("http://localhost:8000/#c1.AAAA", "this link has code, which only a browser runs"),
        ("s1.AAAAAAAAAAAAAAAA", "cut or altered"),
        ("http://localhost:8000/s/AAAAAAAAAAAAAAAA", "is a short link, and holds no run"),
        ("http://localhost:8000/#lesson.leases", "opens a lesson, and holds no run"),
        ("file:///ringcast.html#lesson.leases.2", "opens a lesson, and holds no run"),
        ("http://localhost:8000/#watch.abc", "watches a live session, and holds no run"),
        ("http://localhost:8000/", "opens a page, and holds no run"),
        ("#lesson.leases.s1.AAAAAAAAAAAAAAAA", "cut or altered"),
        ("http://localhost:8000/#hello", "not a share link"),
    ],
)
def test_run_refuses_a_link_with_code_or_without_a_whole_run(call: Call, link: str, problem: str) -> None:
    assert problem in mistake(call("run", link))


def test_the_topology_command_prints_statistics_or_converts_the_network(call: Call, tmp_path: Path) -> None:
    code, out, err = call("topology", "leipzig")
    assert (code, err) == (0, "")
    assert "nodes       210\n" in out
    assert "links       413\n" in out
    assert "components  1 (210 nodes)\n" in out
    for form in ("json", "graphml", "gml", "edgelist", "netjson"):
        code, text, err = call("topology", "mesh-17", "--to", form)
        assert code == 0
        assert err.startswith("ringcast: left out: positions;") if form == "edgelist" else not err
        path = tmp_path / f"net.{form}"
        path.write_text(text)
        assert "nodes       17\n" in call("topology", str(path))[1]
        assert "nodes       17\n" in call("topology", "-", stdin=text.encode())[1]


@pytest.mark.parametrize("argv", [["mesh-17", "--to", "list"], ["--to", "list"], ["--format", "list"]])
def test_the_topology_command_lists_the_file_formats(call: Call, argv: list[str]) -> None:
    code, out, _ = call("topology", *argv)
    assert code == 0
    assert call("run", "--format", "list")[1] == out
    assert re.search(r"^graphml +read, write +GraphML", out, re.MULTILINE)
    assert re.search(r"^cooja-movements +read +Cooja", out, re.MULTILINE)


def test_converting_a_network_reports_what_was_merged_or_left_out(call: Call) -> None:
    code, out, err = call("topology", "-", "--to", "json", "--format", "edgelist", stdin=b"a b\nb a\nb c\n")
    assert (code, len(json.loads(out)["links"])) == (0, 2)
    assert "ringcast: repeated links merged: 1\n" in err
    assert "movements were left out" in call("topology", "-", "--to", "csv", stdin=b"0 1 1 5 2 2\n0 3 3\n")[2]


@pytest.fixture
def pair(tmp_path: Path) -> str:
    """The path of a scenario in which a publishes to its neighbour b, at 20 s and at 50 s."""
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 20, "y": 0}]
    events = [
        {"t": 1, "do": "subscribe", "node": "b", "channel": "c"},
        *({"t": t, "do": "publish", "node": "a", "channel": "c"} for t in (20, 50)),
    ]
    topology = {"kind": "explicit", "nodes": nodes, "links": [], "range_m": 30}
    fields = {"topology": topology, "protocol": {"name": "flooding"}, "events": events, "duration_s": 55}
    (tmp_path / "pair.json").write_text(json.dumps(scenario() | fields))
    return str(tmp_path / "pair.json")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "options", "note"),
    [
        ("0 0.0 0 0\n1 0.0 20 0\n1 40.0 400 0\n", [], "motes jump"),
        ("1 40 400 0\n", ["--format", "cooja"], "nodes that the file does not move: 1"),
        (
            '$ns_ at 40 "$node_(1) set X_ 400"\n$node_(1) set X_ 20\n$node_(1) set Y_ 0\n$ns_ run',
            [],
            "line 4",
        ),
        ("0 0 0 0\n0 20 0 1 30 20 0 1 40 400 0 1\n", ["--format", "bonnmotion-3d"], "heights"),
    ],
)
def test_a_node_moves_out_of_range_as_its_movement_file_specifies(
    call: Call, pair: str, text: str, options: list[str], note: str
) -> None:
    code, out, err = call("run", pair, "--mobility", "-", *options, stdin=text.encode())
    assert code == 0, err
    assert [list(p["delivered"]) for p in json.loads(out)["publications"]] == [["b"], []]
    assert note in err
    assert "range" not in err


@pytest.mark.slow
def test_the_network_file_and_the_movement_file_each_get_their_own_columns_option(
    call: Call, pair: str, tmp_path: Path
) -> None:
    (tmp_path / "places.csv").write_text("0,0,a\n25,0,b\n")
    (tmp_path / "walk.csv").write_text("b,25,0,30\nb,400,0,40\n")
    code, out, err = call(
        *("run", pair, "--columns", "id,x,y,time", "--columns", "x,y,id"),
        *("--topology", str(tmp_path / "places.csv"), "--mobility", str(tmp_path / "walk.csv")),
    )
    assert code == 0, err
    assert [list(p["delivered"]) for p in json.loads(out)["publications"]] == [["b"], []]


def test_the_protocols_and_schema_commands_print_all_protocols_and_json_schemas(call: Call) -> None:
    assert "psvr: " in call("protocols")[1]
    assert [p["name"] for p in json.loads(call("protocols", "--json")[1])] == list(protocols())
    for name in ("scenario", "run-report", "protocols", "sweep"):
        assert json.loads(call("schema", name)[1])["$schema"]


def test_version_prints_the_program_name_and_help_lists_the_commands(call: Call) -> None:
    assert call("--version")[1].startswith("ringcast ")
    code, out, _ = call("--help")
    assert code == 0
    for command in ("serve", "run", "topology", "link", "unlink", "protocols", "schema", "sweep", "bench"):
        assert re.search(rf"^    {command}\s", out, re.MULTILINE), command


@pytest.mark.parametrize(
    ("argv", "words"),
    [
        ([], "COMMAND"),
        (["dance"], "choose from"),
        (["run"], "file"),
        (["run", "/nowhere/at/all.json"], "no such file"),
        (["run", "/"], "is a directory"),
        (["run", "\0"], "not a file name"),
        (["run", "DOC", "--until", "-1"], "above 0"),
        (["run", "DOC", "--until", "nan"], "above 0"),
        (["run", "DOC", "--until", "soon"], "above 0"),
        (["run", "DOC", "--report", "/nowhere/report.json"], "no such file"),
        (["run", "DOC", "--trace", "-"], "--report F"),
        (["topology", "atlantis"], "leipzig"),
        (["topology", "atlantis"], "no such file or built-in network"),
        (["topology", "mesh.csv"], 'no such file (found "mesh.csv")'),
        (["run", "--topology", "maps/mesh"], 'no such file (found "maps/mesh")'),
        (["run", "DOC", "--mobility", "walk.dat"], "no such file"),
        (["topology"], "no network given"),
        (["topology", "leipzig", "--format", "csv"], "built-in network"),
        (["run", "DOC", "--format", "csv"], "--topology or --mobility"),
        (["run", "--topology", "DOC", "--format", "csv", "--format", "gml"], "given twice"),
        (["topology", "leipzig", "--to", "png"], "graphml"),
        (["topology", "leipzig", "--to", "csv"], "positions"),
        (["unlink", "s1.AAAA"], "link"),
        (["unlink", "nonsense"], "share link"),
        (["schema", "nothing"], "run-report"),
        (["serve", "--port", "70000"], "0 to 65535"),
        (["serve", "--port", "x"], "0 to 65535"),
        (["serve", "--host", "127.0.0.1", "--class"], "not allowed with"),
    ],
)
def test_invalid_arguments_give_a_one_line_error(
    call: Call, document: str, argv: list[str], words: str
) -> None:
    assert words in mistake(call(*[document if a == "DOC" else a for a in argv]))


@pytest.mark.parametrize(
    ("host", "step", "error"),
    [
        ("no.such.host.invalid", "socket.getaddrinfo", socket.gaierror()),
        ("203.0.113.7", "socket.socket.bind", OSError(errno.EADDRNOTAVAIL, "")),
    ],
)
def test_serve_refuses_a_host_that_is_not_this_machine(
    call: Call, host: str, step: str, error: OSError, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(step, Mock(side_effect=error))
    assert "--host" in mistake(call("serve", "--host", host))


@pytest.mark.parametrize(
    ("argv", "extra"),
    [
        (["sweep", "DOC", "--out", "OUT"], "spark"),
        (["cluster", "start"], "spark"),
        (["figure", "psvr-7", "--out", "OUT", "--master", "local"], "spark"),
        (["bench", "spark"], "spark"),
        (["figure", "psvr-7", "--out", "OUT"], "research"),
        (["bench"], "research"),
    ],
)
def test_a_command_names_the_optional_dependency_that_it_lacks(
    call: Call, argv: list[str], extra: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(extras.MODULES, extra, "not_installed")
    problem, _, packages = mistake(call(*argv)).partition("pip install")
    assert f"the extra `{extra}`" in problem
    assert {"spark": '"pyspark', "research": '"matplotlib'}[extra] in packages


def test_an_invalid_scenario_gives_a_one_line_error(call: Call) -> None:
    broken = scenario(events=[{"t": 1, "do": "fail-node", "node": "x\ny"}])
    for command in ("run", "link"):
        for data in (b"{", json.dumps(broken).encode()):
            assert "allowed" in mistake(call(command, "-", stdin=data))


def test_serve_reports_a_port_that_is_already_in_use(
    call: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("RINGCAST_DATA", str(tmp_path))
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        assert "this port is taken" in mistake(call("serve", "--port", str(port)))


def test_serve_names_an_unusable_data_folder_or_setting_in_its_error(
    call: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "file").write_text("")
    monkeypatch.setenv("RINGCAST_DATA", str(tmp_path / "file"))
    assert "RINGCAST_DATA" in mistake(call("serve", "--port", "0"))
    monkeypatch.setenv("RINGCAST_MAX_NODES", "many")
    assert "RINGCAST_MAX_NODES" in mistake(call("serve", "--port", "0"))


def test_an_internal_error_exits_with_code_1(
    call: Call, document: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(self: Any) -> Any:
        raise RuntimeError("made to fail")

    monkeypatch.setattr("ringcast.cli.run.run_report", broken)
    code, out, err = call("run", document)
    assert (code, out) == (1, "")
    assert "made to fail" in err
    assert err.startswith("ringcast: ")


def test_an_interrupted_run_leaves_no_partial_report_file(
    call: Call, document: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def stopped(self: Any) -> Any:
        raise KeyboardInterrupt

    monkeypatch.setattr("ringcast.cli.run.run_report", stopped)
    report = tmp_path / "report.json"
    code, _, err = call("run", document, "--report", str(report))
    assert (code, err) == (130, "stopped\n")
    assert [p.name for p in tmp_path.iterdir()] == ["scenario.json"]


@pytest.mark.slow
def test_a_closed_pipe_ends_the_command_quietly(tmp_path: Path) -> None:
    read, write = os.pipe()
    os.close(read)
    command = [sys.executable, "-m", "ringcast", "topology", "munich", "--to", "json"]
    with os.fdopen(write, "wb") as out:
        done = subprocess.run(command, stdout=out, stderr=subprocess.PIPE, timeout=60, check=False)
    assert done.stderr == b""
    assert done.returncode != 0


def test_errors_of_the_engine_are_one_line_even_with_line_breaks_in_them() -> None:
    assert "\n" not in str(ScenarioError("a", "x\ny", "b"))


def test_the_run_command_prints_scenario_warnings_and_the_detected_file_encoding_to_stderr(tmp_path, capsys):
    late = {"t": 100, "do": "fail-node", "node": "0"}
    document = {"version": 1, "name": "Köln", "topology": {"kind": "line", "n": 2}, "events": [late]}
    text = json.dumps({**document, "protocol": {"name": "flooding"}, "duration_s": 1}, ensure_ascii=False)
    (tmp_path / "late.json").write_text(text, "cp1252")
    assert main(["run", str(tmp_path / "late.json")]) == 0
    out, errors = capsys.readouterr()
    (warning,) = json.loads(out)["warnings"]
    assert (f"warning: {warning}" in errors, "Windows-1252" in errors) == (True, True)


def test_the_run_command_sums_up_the_air_time_and_the_battery_life(tmp_path, capsys):
    (tmp_path / "mesh.json").write_text(json.dumps(one_percent(battery_mah=3000)), "utf-8")
    assert main(["run", str(tmp_path / "mesh.json")]) == 0
    note = "Node b sent the most, for 1 % of the time. Node b has the shortest projected battery life, 21.8 days."
    assert note in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("words", [["--help"], ["--version"], ["no-such-command"]])
def test_help_and_version_import_neither_a_command_module_nor_the_engine(words):
    script = "import atexit, sys; atexit.register(lambda: print(*sys.modules)); import ringcast.cli; ringcast.cli.main()"
    done = subprocess.run([sys.executable, "-c", script, *words], capture_output=True, text=True, check=False)
    loaded = set(done.stdout.splitlines()[-1].split())
    assert {name for name in loaded if name.startswith("ringcast.cli.")} == {
        "ringcast.cli.help",
        "ringcast.cli.commands",
    }
    assert not loaded & {"pydantic", "engine.registry"}


@pytest.mark.slow
@pytest.mark.parametrize(("command", "unneeded"), [("figure", "matplotlib"), ("study", "engine.registry")])
def test_the_help_of_a_research_command_does_not_import_what_only_its_work_needs(command, unneeded):
    script = "import atexit, sys; atexit.register(lambda: print(*sys.modules)); import ringcast.cli; ringcast.cli.main()"
    loaded = subprocess.check_output([sys.executable, "-c", script, command, "--help"], text=True).split()
    assert f"ringcast.cli.{command}" in loaded
    assert unneeded not in loaded


@pytest.mark.slow
def test_a_plain_run_imports_neither_the_table_readers_nor_the_checker():
    script = "import sys, ringcast.cli; ringcast.cli.main(['run', '-']); print(*sys.modules)"
    scenario = {
        "version": 1,
        "topology": {"kind": "line", "n": 2},
        "protocol": {"name": "psvr"},
        "duration_s": 1,
    }
    out = subprocess.check_output([sys.executable, "-c", script], input=json.dumps(scenario), text=True)
    assert '"digest"' in out
    assert {"engine.networks.formats.tables", "engine.check.verdict"}.isdisjoint(out.split())


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name, command in COMMANDS.items() if command.module])
def test_a_commands_help_is_the_same_whether_or_not_the_other_commands_are_loaded(name, capsys):
    for top in (parser([name]), parser()):
        with pytest.raises(SystemExit):
            top.parse_args([name, "--help"])
    alone, among_all = capsys.readouterr().out.split(f"usage: ringcast {name} ")[1:]
    assert alone == among_all
    assert parser([name]).format_help() == parser().format_help()
