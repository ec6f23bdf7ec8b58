"""Implements `ringcast run` and `ringcast link`, which simulate a scenario to its end."""

import argparse
import json
import os
import sys
import textwrap
import time
from argparse import RawDescriptionHelpFormatter
from collections.abc import Callable, Iterable
from contextlib import ExitStack, redirect_stdout
from functools import partial
from io import StringIO
from pathlib import Path
from typing import Any, TextIO

from backend import examples
from backend.system.memory import available_bytes
from backend.system.outputs import FILE, is_stream, output_file
from backend.system.terminal import clear_progress, gigabytes, is_terminal, seconds, show_progress
from engine.control_characters import write_json
from engine.core.errors import ScenarioError
from engine.core.trace import COMMAND, Record, as_json
from engine.documents.device_info import hiding_secrets
from engine.documents.json_reader import parse_json
from engine.documents.limits import MAX_DOCUMENT, by_memory
from engine.documents.text import decoded
from engine.documents.validation import load_part
from engine.documents.wording import one_of
from engine.networks.builtin import catalogue
from engine.radios.registry import load_radio
from engine.registry import check_used
from engine.run.measure.causes.misses import causes_of
from engine.run.measure.costs import costs_of
from engine.run.measure.metrics import Results
from engine.run.measure.radio_budget import percent
from engine.run.measure.report_types import Report
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.earlier.counterexamples import expectation_of
from engine.scenario.earlier.files import scenario_in
from engine.scenario.proposal import PROPOSED_TOPOLOGY, proposed_scenario
from engine.scenario.scenario import ProtocolChoice, Scenario, as_document, load_scenario
from engine.scenario.spelling import needed_protocols
from engine.scenario.true_coordinates import link_warnings
from ringcast.cli.commands import add_command
from ringcast.cli.documents import list_formats, print_notes, print_reading
from ringcast.cli.summary import labelled, print_rows, results
from ringcast.cli.terminal_run import next_steps, wants_summary
from ringcast.headless.switching import EVENTS_PER_SLICE, play_to_end
from ringcast.headless.unwatched import start_run
from ringcast.inputs.files import open_output, read_file
from ringcast.inputs.input_options import FileFlag, Given, add_options, by_file, lists_formats
from ringcast.inputs.inputs import Input, load_movements, load_network, without_offer
from ringcast.inputs.links import is_link, read_link
lazy from backend.http import share_links  # its models take a while to load
lazy from engine.check.verdict import MOST_NODES, verdict

SILENT_S = 1.0
"""Shorter runs show no progress."""
_FILE_HELP = (
    "a scenario document, a run report or a share link (- for standard input), or the name of an example"
)
_EXAMPLES = f"The examples are {', '.join(examples.ORDER)}."
_EXAMPLES_IN_HELP = {
    "epilog": textwrap.fill(_EXAMPLES, 78, break_on_hyphens=False),
    "formatter_class": RawDescriptionHelpFormatter,
}
"""The options of a parser whose help lists the examples. argparse itself would break their names at hyphens."""


def add_to(commands: Any) -> None:
    """Add the commands `run` and `link` to the subparsers."""
    run = add_command(commands, "run", **_EXAMPLES_IN_HELP)
    run.add_argument("file", nargs="?", help=_FILE_HELP)
    run.add_argument(
        "--topology",
        action=FileFlag,
        metavar="NAME_OR_FILE",
        help="simulate this network (a built-in name or a file); without a scenario, it runs "
        "PSVR 2 with sample traffic",
    )
    run.add_argument(
        "--protocol",
        metavar="NAME_OR_JSON",
        help="use this protocol, with its default parameters or as in "
        '{"name": "managed-flooding", "params": {"hop_limit": 5}}',
    )
    run.add_argument(
        "--radio",
        metavar="KIND_OR_JSON",
        help='use this radio, such as lora or {"kind": "lora", "tx_dbm": 30}; without a scenario, the sample '
        "traffic suits it, and so does the random network that is used without --topology",
    )
    run.add_argument(
        "--until", type=seconds, help="virtual seconds to simulate (default: the document's duration_s)"
    )
    run.add_argument(
        "--report",
        type=output_file,
        metavar="F",
        help="file for the report (default: standard output, unless the summary goes there)",
    )
    form = run.add_mutually_exclusive_group()
    form.add_argument("--summary", action="store_true", help="print a summary (the default on a terminal)")
    form.add_argument(
        "--json",
        action="store_true",
        help="write the report as JSON, without a summary (the default in a pipe or a redirection)",
    )
    run.add_argument(
        "--trace", type=output_file, metavar="F.jsonl", help="file for the trace, one record per line"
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
        help="auto (default) chooses the engine that finishes sooner; both give the same results",
    )
    run.add_argument(
        "--memory",
        metavar="GB",
        type=gigabytes,
        help="refuse a run that is estimated to need more memory than this (default: what is "
        "available on this machine)",
    )
    run.set_defaults(run=_run)

    link = add_command(commands, "link", **_EXAMPLES_IN_HELP)
    link.add_argument("file", help=_FILE_HELP)
    link.add_argument(
        "--until", type=seconds, help="virtual seconds to simulate (default: the document's duration_s)"
    )
    link.add_argument(
        "--question",
        help="share the last moment with this question; the link replays the run up to that moment",
    )
    link.set_defaults(run=_link)


def _run(args: argparse.Namespace) -> int:
    """Run `ringcast run`: simulate a scenario, and write its summary or its report and, if requested, its trace."""
    if lists_formats(args.options):
        list_formats()
        return 0
    summarises = wants_summary(args)
    if args.report is None and not summarises:
        args.report = "-"
    _check_outputs(args)
    with by_memory(args.memory or available_bytes()), ExitStack() as files:
        scenario, reported_s = read_scenario(
            args.file, args.topology, args.mobility, args.options, protocol=args.protocol, radio=args.radio
        )
        check_plugins(args, scenario, "--protocol {}")
        until_s = args.until or reported_s
        run = start_run(
            scenario, "all" if args.trace else "none", args.engine, "--engine", until_s, causes=summarises
        )
        end_s = until_s or run.scenario.duration_s
        write_trace = (
            partial(_write_trace, files.enter_context(open_output(args.trace))) if args.trace else _ignore
        )
        # A run with a trace must not switch engines, because its compiled replacement would record no trace.
        run = _play(run, end_s, args.engine == "auto" and not args.trace, write_trace)
        with redirect_stdout(StringIO()):  # what a plug-in prints after the end is not part of the run
            document = run_report(run)
        if args.report:
            report = files.enter_context(open_output(args.report))
            write_json(document, report)
        notes = _notes(document)
        # A terminal shows them once, in the summary. A redirection of standard error gets them in any case.
        if not (summarises and sys.stdout.isatty() and is_terminal()):
            print_notes([f"note: {note}" for note in notes])
            print_notes([f"warning: {warning}" for warning in document["warnings"]])
        if summarises:
            remarks = [*labelled("Notes", notes), *labelled("Warnings", document["warnings"] or ["none"])]
            rows = results(document, run.protocol, causes_of(run), costs_of(Results(run)))
            print_rows([*rows, *remarks, *next_steps(args)])
        print_notes(_verdict(run))
    return 0


def check_plugins(
    args: argparse.Namespace, scenario: Scenario, remedy: str = "a scenario whose protocol is {}"
) -> None:
    """Raise ScenarioError if neither the scenario nor a run that it compares uses the file of a --plugin."""
    if args.plugin:
        check_used(
            args.plugin, needed_protocols(scenario.model_dump(include={"protocol", "compare"})), remedy
        )


def _check_outputs(args: argparse.Namespace) -> None:
    """Raise ScenarioError if the report and the trace would overwrite each other, or an input of the run."""
    if args.trace == "-" and args.report == "-":
        allowed = "a file for one of them: --report F or --trace F.jsonl"
        raise ScenarioError("--trace", "-", allowed, "the report goes to standard output already")
    if args.report == "":
        raise ScenarioError("--report", "", FILE, "not a file name")
    if _is_same_file(args.trace, args.report):
        raise ScenarioError("--trace", args.trace, "another file", "the report goes to this file already")
    for option, name in (("--report", args.report), ("--trace", args.trace)):
        if any(_is_same_file(name, given) for given in (args.file, args.topology, args.mobility)):
            raise ScenarioError(option, name, "another file", "this would overwrite an input of the run")


def _notes(report: Report) -> list[str]:
    """Return the report's notes on link selection, on measured links, and on the radios' budget."""
    parts = (report.get("link_selection"), report.get("direct_links"))
    return [*(part["note"] for part in parts if part), *_budget_notes(report)]


def _budget_notes(report: Report) -> list[str]:
    """Return a note on the busiest node and the shortest battery life, if the radio sleeps or limits either."""
    budget = report["radio_budget"]
    busiest, first_empty = budget["busiest"], budget["first_empty"]
    awake, mean = budget["most_awake"], budget["mean_radio_on_share"]
    if awake and mean and mean < 1:
        text = (
            f"The radios were on for {percent(mean)} of the time on average, "
            f"and for {percent(awake['radio_on_share'])} at the busiest node, node {awake['node']}."
        )
    elif busiest is None or (budget["duty_cycle"] in (None, 1) and first_empty is None):
        return []
    else:
        text = f"Node {busiest['node']} sent the most, for {percent(busiest['air_time_share'])} of the time."
    if first_empty is not None:
        days = first_empty["battery_days"]
        text += f" Node {first_empty['node']} has the shortest projected battery life, {days:,.1f} days."
    return [text]


def _is_same_file(name: str | None, other: str | None) -> bool:
    """Return whether both names lead to the same file. Standard streams, pipes and devices do not count."""
    if not name or not other or "-" in (name, other):
        return False
    return os.path.realpath(name) == os.path.realpath(other) and not is_stream(Path(name))


def _verdict(run: Run) -> list[str]:
    """Return a line that says whether the scenario's expectation is met, or no line if there is no expectation.

    As in the web UI, a second simulation tests the expectation.
    """
    if (expect := expectation_of(run.scenario)) is None:
        return []  # without loading the checker
    if run.now < expect.by_s:
        return [f"expectation not tested: it is due at {expect.by_s:g} s, after the end of the run"]
    if len(run.network.ids) > MOST_NODES:
        return [f"expectation not tested: the network has more than {MOST_NODES} nodes"]
    try:
        with redirect_stdout(StringIO()):  # what the rules print has already been shown
            outcome = verdict(run.scenario)
    except ScenarioError as error:
        return [f"expectation not tested: {error}"]
    assert outcome is not None
    return [f"expectation {'not met' if outcome.fails else 'met'}: {outcome.should} {outcome.happened}"]


def _link(args: argparse.Namespace) -> int:
    """Run `ringcast link`: simulate a scenario, and print the fragment of its share link."""
    scenario, reported_s = read_scenario(args.file)
    check_plugins(args, scenario)
    until_s = args.until or reported_s
    run = start_run(scenario, "none", "auto", "--engine", until_s)
    run = _play(run, until_s or run.scenario.duration_s, auto=True)
    link = share_links.make_link(run)
    if args.question is not None:
        link = share_links.moment_link(link.fragment, args.question)
    print_notes(f"warning: {warning}" for warning in link_warnings(as_document(run.scenario)))
    print(link.fragment)
    return 0


def read_scenario(
    name: str | None,
    topology: str | None = None,
    mobility: str | None = None,
    options: Iterable[Given] = (),
    *,
    protocol: str | None = None,
    radio: str | None = None,
) -> tuple[Scenario, float | None]:
    """Read the scenario file or example `name`, and replace the given parts of it. Without a name, propose a scenario.

    For a report or a share link, the end of its run is returned too.
    """
    files = {
        field: file for field, file in (("topology", topology), ("mobility", mobility)) if file is not None
    }
    inputs = {
        field: Input(files[field], file_options) for field, file_options in by_file(options, files).items()
    }
    if name is None and topology is None and protocol is None and radio is None:
        allowed = f"a scenario document, an example, or --topology NAME_OR_FILE. {_EXAMPLES}"
        raise ScenarioError("file", "nothing", allowed, "nothing to simulate")
    scenario, end_s = (None, None) if name is None else _read_document(name)
    model = None if radio is None else load_radio(_settings(radio, "--radio", "kind"))
    if scenario is None and topology is None:
        scenario = proposed_scenario(PROPOSED_TOPOLOGY, radio=model)
    elif scenario is not None and model is not None:
        scenario = scenario.model_copy(update={"radio": model})
    # The topology comes first, because a movement file refers to its nodes.
    for field, given in inputs.items():
        if field == "mobility" and scenario is not None:
            loaded = load_movements(given, scenario.topology, scenario.seed)
        else:
            loaded = load_network(given)
        print_reading(given.shown, loaded.read_as)
        in_use = model if scenario is None else scenario.radio
        print_notes(without_offer(loaded.notes) if in_use and in_use.needs_metres else loaded.notes)
        if scenario is None:
            scenario = proposed_scenario(loaded.topology, loaded.mobility, radio=model)
        else:
            moves = {"mobility": loaded.mobility} if loaded.mobility else {}
            scenario = scenario.model_copy(update={"topology": loaded.topology, **moves})
    assert scenario is not None
    if protocol is not None:
        choice = load_part(ProtocolChoice, _settings(protocol, "--protocol", "name"), "protocol")
        scenario = scenario.model_copy(update={"protocol": choice})
    return scenario.with_radio(), end_s


def _read_document(name: str) -> tuple[Scenario, float | None]:
    """Read the scenario in the file of this name, on standard input, in the example of this name, or in a link."""
    if is_link(name):
        return read_link(name, _print_note)
    if _is_example(name):
        return load_scenario(examples.scenario(name), name), None
    _refuse_unknown(name)
    source_name = "standard input" if name == "-" else name
    text, note = decoded(read_file(name, MAX_DOCUMENT), source_name, MAX_DOCUMENT)
    print_notes([note] if note else [])
    with hiding_secrets(text):
        if is_link(text):  # a link can be too long for a command line
            return read_link(text, _print_note)
        document, end_s = scenario_in(parse_json(text, source_name))
        # Any other JSON value is loaded from its text, because a string would be parsed again.
        return load_scenario(document if isinstance(document, dict) else text, source_name), end_s


def _print_note(note: str) -> None:
    print_notes([note])


def _settings(text: str, option: str, key: str) -> Any:
    """Return the settings that the value of an option stands for: a JSON object, or only the value of `key`."""
    return parse_json(text, option) if text.lstrip().startswith("{") else {key: text}


def _write_trace(out: TextIO, run: Run, records: list[Record]) -> None:
    """Write each trace record as one line of JSON, and add the content of commands that the document lacks."""
    message_names = [m.name for m in run.protocol.messages]
    for record in records:
        line = as_json(record, run.network.ids, message_names)
        # A record begins with its kind. The third item of a command's record identifies the command.
        if record[0] == COMMAND and record[2] < 0:  # a command that is not in the document
            index, event = run.event(record[2])
            line |= {"index": index, "event": event.model_dump(mode="json", by_alias=True)}
        out.write(json.dumps(line, separators=(",", ":")) + "\n")


def _ignore(run: Run, records: list[Record]) -> None:
    """Discard the trace records, for a run that writes no trace."""


def _play(
    run: Run, end_s: float, auto: bool, write_trace: Callable[[Run, list[Record]], None] = _ignore
) -> Run:
    """Simulate until `end_s`, and return the finished run, which `auto` may have switched to the compiled engine.

    Progress is shown if the simulation takes long.
    """
    start = time.monotonic()

    def show(run: Run) -> None:
        """Write the new trace records, and update the progress line."""
        write_trace(run, run.drain())
        if time.monotonic() - start > SILENT_S:
            show_progress(f"{run.now:,.1f} of {end_s:,.1f} s ({run.now / end_s:.0%}), {run.events:,} events ")

    with redirect_stdout(sys.stderr):  # a plug-in's rules may print
        run = play_to_end(run, end_s, EVENTS_PER_SLICE, show, may_switch=auto)
    write_trace(run, run.drain())
    clear_progress()
    return run


def _is_example(name: str) -> bool:
    """Return whether the name means an example. A file of that name takes precedence, but a folder does not."""
    return name in examples.ORDER and (not os.path.lexists(name) or os.path.isdir(name))


def _refuse_unknown(name: str) -> None:
    """Raise ScenarioError with suggestions if no file has this name, and the user may have meant an example."""
    stem = name.removesuffix(".json")
    is_path = any(sign in stem for sign in "./\\\0") or (stem != name and stem not in examples.ORDER)
    if name == "-" or is_path or os.path.lexists(name):
        return
    if name in examples.SWEEPS:
        allowed = f"ringcast sweep {name} --out DIR"
        raise ScenarioError("file", name, allowed, "no such file, and this example is a sweep")
    if any(entry.name == name for entry in catalogue()):
        allowed = f"ringcast run --topology {name}"
        raise ScenarioError("file", name, allowed, "no such file, and this is a built-in network")
    allowed = f"a scenario file or an example; {one_of(name, examples.ORDER, len(examples.ORDER))}"
    raise ScenarioError("file", name, allowed, "no such file or example")
