"""`ringcast run` and `ringcast link`: play a scenario to its end."""

from __future__ import annotations

import argparse
import json
import sys
import threading
import time
from collections.abc import Callable, Iterable
from contextlib import ExitStack, redirect_stdout
from io import StringIO
from typing import Any

from backend.cli.commands import add_command
from backend.cli.deprecated import Source as ReleasedSource
from backend.cli.documents import list_formats, print_notes, print_reading
from backend.cli.files import open_output, read_file
from backend.cli.input_options import FileFlag, Given, add_options, by_file, lists_formats
from backend.cli.inputs import Input, load_movements, load_network
from backend.memory import available_bytes
from backend.terminal import clear_progress, gigabytes, is_terminal, seconds, show_progress
from engine.core.deprecation import keep_constants
from engine.core.errors import OutsideSubset, ScenarioError
from engine.core.trace import COMMAND, Record, as_json
from engine.documents.limits import MAX_DOCUMENT, by_memory
from engine.documents.locations import output_name
from engine.documents.text import decoded
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.proposal import proposed_scenario
from engine.scenario.scenario import Scenario, load_scenario

EVENTS_PER_SLICE = {"interpreted": 50_000, "compiled": 2_000_000}
"""Events between two updates of the progress line."""
SILENT_S = 1.0
"""Shorter runs show no progress."""


def add_to(commands: Any) -> None:
    """Add the two commands."""
    run = add_command(commands, "run")
    run.add_argument("file", nargs="?", help="a scenario document (- for standard input)")
    run.add_argument(
        "--topology",
        action=FileFlag,
        metavar="NAME_OR_FILE",
        help="simulate this network (a built-in name or a file); without a scenario, it runs "
        "PSVR 2 with sample traffic",
    )
    run.add_argument(
        "--until", type=seconds, help="virtual seconds to simulate (default: the document's duration_s)"
    )
    run.add_argument(
        "--report",
        type=output_name,
        metavar="F",
        default="-",
        help="file for the report (default: standard output)",
    )
    run.add_argument(
        "--trace", type=output_name, metavar="F.jsonl", help="file for the trace, one record per line"
    )
    run.add_argument(
        "--mobility",
        action=FileFlag,
        metavar="FILE",
        help="let the scenario's nodes move as in this file: BonnMotion (.movements), ns-2 "
        "(setdest), Cooja, or a table of time, id, x, y; node 0 of the file is the first "
        "node of the network",
    )
    add_options(run)
    run.add_argument(
        "--engine",
        choices=("auto", "compiled", "interpreted"),
        default="auto",
        help="auto (default) chooses the engine that finishes sooner; both give the same results, but only "
        "interpreted writes traces",
    )
    run.add_argument(
        "--memory",
        metavar="GB",
        type=gigabytes,
        help="refuse a run that is estimated to need more memory than this (default: what is "
        "available on this machine)",
    )
    run.set_defaults(run=_run)

    link = add_command(commands, "link")
    link.add_argument("file", help="a scenario document (- for standard input)")
    link.add_argument(
        "--until", type=seconds, help="virtual seconds to simulate (default: the document's duration_s)"
    )
    link.add_argument(
        "--question",
        help="share the last moment with this question; the link replays the run up to that moment",
    )
    link.set_defaults(run=_link)


def _run(args: argparse.Namespace) -> int:
    if lists_formats(args.options):
        list_formats()
        return 0
    if args.trace == "-" and args.report == "-":
        allowed = "a file for one of them: --report F or --trace F.jsonl"
        raise ScenarioError("--trace", "-", allowed, "the report goes to standard output already")
    with by_memory(args.memory or available_bytes()), ExitStack() as files:
        scenario = read_scenario(args.file, args.topology, args.mobility, args.options)
        run = start_run(scenario, "all" if args.trace else "none", args.engine, "--engine")
        write_trace = _ignore
        if args.trace:
            out = files.enter_context(open_output(args.trace))
            message_names = [m.name for m in run.protocol.messages]

            def write_trace(records: list[Record]) -> None:
                for record in records:
                    line = as_json(record, run.network.ids, message_names)
                    if record[0] == COMMAND and record[2] < 0:  # a command that is not in the document
                        index, event = run.event(record[2])
                        line |= {"index": index, "event": event.model_dump(mode="json", by_alias=True)}
                    out.write(json.dumps(line, separators=(",", ":")) + "\n")

        _play(run, args.until, write_trace)
        report = files.enter_context(open_output(args.report))
        json.dump(run_report(run), report, indent=2, ensure_ascii=False)
        report.write("\n")
        print_notes([f"warning: {warning}" for warning in run.warnings()])
        files.close()  # the results are complete, even if the second simulation is interrupted
        print_notes(_verdict(run))
    return 0


def _verdict(run: Run) -> list[str]:
    """Whether the protocol meets the scenario's expectation. As in the web UI, a second simulation tests this."""
    from engine.check.verdict import MOST_NODES, expectation_of, verdict

    if (expect := expectation_of(run.scenario)) is None:
        return []
    if run.now < expect.by_s:
        return [f"expectation not tested: it is due at {expect.by_s:g} s, after the end of the run"]
    if len(run.network.ids) > MOST_NODES:
        return [f"expectation not tested: the network has more than {MOST_NODES} nodes"]
    try:
        with redirect_stdout(StringIO()):  # what the rules print has already been shown
            found = verdict(run.scenario)
    except ScenarioError as error:
        return [f"expectation not tested: {error}"]
    assert found is not None
    return [f"expectation {'not met' if found.fails else 'met'}: {found.should} {found.happened}"]


def _link(args: argparse.Namespace) -> int:
    from backend.http import share_links  # its models take a while to load

    run = start_run(read_scenario(args.file), "none", "auto", "--engine")
    _play(run, args.until, _ignore)
    link = share_links.make_link(run)
    if args.question is not None:
        link = share_links.moment_link(link.fragment, args.question)
    print(link.fragment)
    return 0


def read_scenario(
    name: str | None, topology: str | None = None, mobility: str | None = None, options: Iterable[Given] = ()
) -> Scenario:
    """The scenario of this file, or without a file a proposed scenario, with the given network and movements."""
    files = {
        field: file for field, file in (("topology", topology), ("mobility", mobility)) if file is not None
    }
    inputs = {field: Input(files[field], own) for field, own in by_file(options, files).items()}
    if name is None and topology is None:
        raise ScenarioError(
            "file", "nothing", "a scenario document, or --topology NAME_OR_FILE", "nothing to simulate"
        )
    scenario = None
    if name is not None:
        what = "standard input" if name == "-" else name
        text, note = decoded(read_file(name, MAX_DOCUMENT), what, MAX_DOCUMENT)
        print_notes([note] if note else [])
        scenario = load_scenario(text, what)
    for field, given in inputs.items():
        if field == "mobility" and scenario is not None:
            loaded = load_movements(given, scenario.topology, scenario.seed)
        else:
            loaded = load_network(given)
        print_reading(given.shown, loaded.read_as)
        print_notes(loaded.notes)
        if scenario is None:
            scenario = proposed_scenario(loaded.topology, loaded.mobility)
        else:
            moves = loaded.mobility or scenario.mobility
            scenario = scenario.model_copy(update={"topology": loaded.topology, "mobility": moves})
    assert scenario is not None
    return scenario


def needs_layout(scenario: Scenario) -> bool:
    """A layout takes long. It matters to a run only where nodes move, or the network changes."""
    return scenario.mobility.moves or any(event.new_nodes or event.edits_network for event in scenario.events)


def start_run(scenario: Scenario, trace: str, engine: str, option: str) -> Run:
    """A run that nobody watches. Raises ScenarioError, which names the engine's `option`."""
    with CompilationNotice() as notice, redirect_stdout(sys.stderr):
        try:
            return Run(
                scenario, trace=trace, engine=engine, compiling=notice.begin, drawn=needs_layout(scenario)
            )
        except OutsideSubset as outside:
            allowed = "auto or interpreted for this protocol"
            raise ScenarioError(option, engine, allowed, "; ".join(outside.breaches)) from None


class CompilationNotice:
    """Says on standard error that a protocol is being compiled, and counts the seconds on a terminal."""

    def __init__(self) -> None:
        self._title, self._done = "", threading.Event()
        self._thread = threading.Thread(target=self._count_seconds, daemon=True)

    def begin(self, title: str) -> None:
        """The protocol with this title is being compiled."""
        self._title, self._start = title, time.monotonic()
        print(f"Compiling {title} for this machine, once; usually 10 to 30 s", file=sys.stderr, flush=True)
        self._thread.start()

    def _count_seconds(self) -> None:
        while is_terminal() and not self._done.wait(0.2):
            show_progress(f"{time.monotonic() - self._start:.0f} s ")

    def __enter__(self) -> CompilationNotice:
        return self

    def __exit__(self, *error: object) -> None:
        self._done.set()
        if self._title:
            self._thread.join()
            clear_progress()
        if self._title and error[0] is None:
            duration = time.monotonic() - self._start
            print(f"Compiled {self._title} in {duration:.1f} s", file=sys.stderr, flush=True)


def _ignore(records: list[Record]) -> None:
    """Used instead of writing a trace."""


def _play(run: Run, until: float | None, write_trace: Callable[[list[Record]], None]) -> None:
    """Play to the end. Shows progress if that takes long."""
    end = run.scenario.duration_s if until is None else until
    start = time.monotonic()
    with redirect_stdout(sys.stderr):  # a plug-in's rules may print
        while not run.advance(end, EVENTS_PER_SLICE[run.engine]):
            write_trace(run.drain())
            if time.monotonic() - start > SILENT_S:
                show_progress(f"{run.now:,.1f} of {end:,.1f} s ({run.now / end:.0%}), {run.events:,} events ")
    write_trace(run.drain())
    clear_progress()


keep_constants(__name__, "backend.cli.inputs.Input", Source=ReleasedSource)
