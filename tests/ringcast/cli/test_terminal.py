"""Tests what `ringcast` prints on a real pseudo-terminal, and that pipes and files still get the report."""

import json
import os
import re
import shlex
import subprocess
import sys
import unicodedata
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from pathlib import Path

import pytest

from backend import examples
from engine.control_characters import escaped
from engine.scenario import share_link
from ringcast.cli import main, parser
from ringcast.cli.commands import COMMANDS
from ringcast.cli.help import GROUPS
from ringcast.inputs.files import open_output
from tests.engine.support import document_of, publish, subscribe

pty, tty = pytest.importorskip("pty"), pytest.importorskip("tty")

WARNS = document_of(
    "flooding",
    {"kind": "line", "n": 2},
    [subscribe("1"), publish("0", 1)],
    2,
    params={"hello_timeout_s": 1.2},
)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "80")
    Path("s.json").write_text(json.dumps(WARNS))


@contextmanager
def channel(kind, received, encoding="utf-8"):
    """Provide a terminal or a pipe as a text stream. Afterwards, `received` has the text that was written to it."""
    reader, writer = pty.openpty() if kind == "terminal" else os.pipe()
    if kind == "terminal":
        tty.setraw(writer)

    def read():
        data = b""
        with suppress(OSError):  # Linux reports the end of a terminal as an error
            while chunk := os.read(reader, 65_536):
                data += chunk
        os.close(reader)
        return data.decode(encoding)

    with ThreadPoolExecutor(1) as pool:
        text = pool.submit(read)
        with open(writer, "w", encoding=encoding) as stream:
            yield stream
        received.append(text.result())


def ringcast(line, out="terminal", err="terminal", encoding="utf-8"):
    """Run a command, and return its exit code, standard output and standard error. OUT names standard output."""
    outs, errs = [], []
    with ExitStack() as stack:
        stdout = stack.enter_context(redirect_stdout(stack.enter_context(channel(out, outs, encoding))))
        stack.enter_context(redirect_stderr(stack.enter_context(channel(err, errs))))
        try:
            code = main(shlex.split(line.replace("OUT", f"/dev/fd/{stdout.fileno()}")))
        except SystemExit as stop:
            code = stop.code
    return code, *outs, *errs


def test_a_terminal_gets_a_summary_with_each_warning_once():
    _, report, warnings = ringcast("run s.json", "pipe", "pipe")
    code, out, err = ringcast("run s.json")
    assert (code, err) == (0, "")
    assert re.findall(r"^\w+", out, re.MULTILINE) == [
        *("Protocol", "Network", "Automatic", "Simulated", "Delivered", "Cost", "Healing"),
        *("Warnings", "Report", "Browser"),
    ]
    assert max(map(len, out.splitlines())) < 80
    assert json.loads(report)["digest"] in out
    assert json.loads(report)["warnings"][0] in " ".join(out.split())
    assert ringcast("run s.json", err="pipe") == (0, out, warnings)


@pytest.mark.slow
@pytest.mark.parametrize("trace", ["", "--trace -", "--trace T", "--trace OUT"])
@pytest.mark.parametrize("report", ["", "--report -", "--report R", "--report OUT", "--report ''"])
def test_only_a_free_terminal_or_the_flag_selects_the_summary(report, trace):
    def outcome(flag, out):
        result, files = ringcast(f"run s.json {report} {trace} {flag}", out, "pipe"), {}
        for file in filter(Path.exists, map(Path, "RT")):
            files[file.name] = file.read_text()
            file.unlink()
        # If the report and the trace share standard output, its buffers decide their order.
        are_mixed = report == "--report OUT" and trace in ("--trace -", "--trace OUT")
        return result[0], "".join(sorted(result[1])) if are_mixed else result[1], result[2], files

    piped = code, out, err, files = outcome("", "pipe")
    assert code == (
        2 if report == "--report ''" or (trace == "--trace -" and report in ("", "--report -")) else 0
    )
    assert "Delivered" not in out
    assert outcome("--json", "pipe") == outcome("--json", "terminal") == piped
    on_terminal, asked = outcome("", "terminal"), outcome("--summary", "pipe")
    if code or re.search(" -$| - |OUT", f"{report} {trace}"):
        assert on_terminal == piped
        assert (asked[0], asked[1], asked[3]) == (2, "", {})
    else:
        assert on_terminal == asked == (0, asked[1], err, files)
        assert asked[1].startswith("Protocol ")
        assert ("written to R" in asked[1]) == bool(report)


def test_the_two_flags_exclude_each_other():
    code, out, err = ringcast("run s.json --json --summary")
    assert (code, out, "not allowed with" in err) == (2, "", True)


@pytest.mark.slow
@pytest.mark.parametrize(
    "text", ["\x1b]0;x\x07", "\x1b[2J", "\x9b2J", "\r", "\n", "\x08", "\x7f", "\u202e"], ids=ascii
)
def test_no_control_character_reaches_the_terminal(text):
    name = f"a{text}b"
    Path(f"{name}.json").write_text(json.dumps(WARNS))
    Path(f"{name}.csv").write_text("source,target\n0,1\n")
    Path(f"{name}.txt").write_text("{")
    Path("named.json").write_text(json.dumps(WARNS | {"name": name}))
    word = shlex.quote(name)
    lines = [
        f"{word}.json --report {word}.out",
        f"s.json --topology {word}.csv",
        f"{word}.txt",
        word,
        "named.json",
    ]
    for line in lines:
        code, out, err = ringcast(f"run {line}")
        assert code == (2 if line in (f"{word}.txt", word) else 0)
        assert all(row.isprintable() and not row.startswith("b") for row in (out + err).split("\n")), line


def test_a_lesson_cannot_send_escape_sequences_to_the_terminal():
    Path("01-a.md").write_text(
        f"Format: 5\n\n# T\x1b[2J\n\nAbout.\n\n```json\n{json.dumps(WARNS)}\n```\n\nUntil: time >= 1\n\n"
        "## Step\n\nShow: map\n\nText \x1b]0;title\x07.\n"
    )
    code, out, err = ringcast("lesson 01-a.md")
    assert code == 0, err
    assert r"# T\u001b[2J" in out
    assert r"Text \u001b]0;title\u0007." in out


@pytest.mark.parametrize("kind", ["terminal", "pipe"])
def test_json_escapes_all_control_characters_and_keeps_its_meaning(kind):
    name = "ä\x1b\x7f\x9b\u202e\\\x85\n"
    Path("s.json").write_text(json.dumps(WARNS | {"name": name}))
    out = ringcast("run s.json --json", kind)[1]
    assert json.loads(out)["scenario"]["name"] == name
    assert out.replace("\n", "").isprintable()
    assert "ä" in out


def test_a_usage_error_and_a_named_terminal_get_no_control_characters():
    assert r"\u001b[2J" in ringcast("protocols \x1b[2J")[2]
    received = []
    with channel("terminal", received) as terminal, open_output(f"/dev/fd/{terminal.fileno()}") as out:
        out.writelines(["a\tb\r\n", "\rc\x08\n"])
    assert received == ["a\tb\r\n\\u000dc\\u0008\n"]


def test_the_control_characters_are_those_of_unicode():
    for c in map(chr, range(0x10000)):
        reorders = unicodedata.bidirectional(c) in (
            "LRE",
            "RLE",
            "LRO",
            "RLO",
            "PDF",
            "LRI",
            "RLI",
            "FSI",
            "PDI",
        )
        is_control = unicodedata.category(c) in ("Cc", "Cs", "Zl", "Zp") or reorders or c in "\ufffe\uffff"
        assert (escaped(c) != c) == is_control, ascii(c)


def test_a_name_that_the_terminal_cannot_show_does_not_fail_the_run():
    Path("s.json").write_text(json.dumps(WARNS | {"name": "Łódź"}))
    code, out, _ = ringcast("run s.json --report R", encoding="latin-1")
    assert (code, out.splitlines()[0]) == (0, "Scenario   ?ód?")


@pytest.mark.slow
@pytest.mark.parametrize(
    "given", ["'my run.json' --until 1.5", "-- -a.json", "psvr-fig5 --until 3", "s.json --protocol psvr"]
)
def test_the_suggested_command_links_to_the_same_run(given):
    for name in ("my run.json", "-a.json"):
        Path(name).write_text(json.dumps(WARNS))
    report = json.loads(ringcast(f"run {given}", "pipe")[1])
    Path("FILE").write_text(json.dumps(report["scenario"]))
    summary = ringcast(f"run {given}")[1]
    assert ("as FILE" in summary) == ("--protocol" in given)
    link = share_link.decode(ringcast(summary.splitlines()[-1].strip().removeprefix("ringcast "))[1])
    assert (link.digest, link.end_s) == (report["digest"], report["end_s"])


@pytest.mark.slow
def test_one_command_tells_a_newcomer_how_long_psvr_needs_to_heal():
    (command,) = re.findall(r"Try `ringcast (.*?)`", ringcast("--help")[1])
    received = []
    with channel("terminal", received) as terminal:
        subprocess.run([sys.executable, "-m", "ringcast", *command.split()], stdout=terminal, check=True)
    summary, report = received[0], json.loads(ringcast(command, "pipe")[1])
    seconds = report["stabilisation"]["faults"][-1]["layers"]["all"]["seconds"]
    assert "Protocol   PSVR with its default parameters\n" in summary
    assert f"Healing    {seconds:g} s after the last fault (fail-node at 40 s)\n" in summary
    others = summary.replace("Automatic  lease_s = 2, forget_s = 5, warmup_s = 0\n", "")
    assert others != summary
    assert len(others.splitlines()) <= 17


@pytest.mark.slow
@pytest.mark.parametrize("name", examples.ORDER)
def test_every_example_runs_by_its_name(name):
    code, out, _ = ringcast(f"run {name} --until 0.2 --engine interpreted")
    assert (code, out.splitlines()[0]) == (0, f"Scenario   {examples.scenario(name)['name']}")


def test_a_file_takes_precedence_over_an_example_but_a_folder_does_not():
    Path("flood").write_text(json.dumps(WARNS | {"name": "mine"}))
    Path("psvr-fig5").mkdir()
    assert ringcast("run flood")[1].startswith("Scenario   mine")
    assert ringcast("run psvr-fig5 --until 0.1")[1].startswith("Scenario   PSVR Fig. 5")


@pytest.mark.parametrize("command", ["run", "link"])
def test_an_unknown_name_gets_suggestions_and_the_help_lists_the_examples(command):
    for name, advice in {
        "same-fualt-psvr": "did you mean 'same-fault-psvr'?",
        "psvr-fig4.json": "did you mean 'psvr-fig4'?",
        "xyzzy": ", ".join(examples.ORDER),
        "psvr-fig7": "ringcast sweep psvr-fig7 --out",
        "leipzig": "ringcast run --topology leipzig",
        "mine.json": 'no such file or directory (found "mine.json")',
    }.items():
        code, out, err = ringcast(f"{command} {name}")
        assert (code, out, advice in err) == (2, "", True), err
    assert ", ".join(examples.ORDER) in " ".join(ringcast(f"{command} --help")[1].split())


def test_the_help_lists_each_command_once_under_its_task_with_the_common_commands_first():
    text = parser([]).format_help()
    names = re.findall(r"^    (\w+) ", text, re.MULTILINE)
    assert sorted(names) == sorted(COMMANDS)
    assert names[:2] == ["serve", "run"]
    assert re.findall(r"^(\S.*):$", text, re.MULTILINE)[:-1] == list(GROUPS)
