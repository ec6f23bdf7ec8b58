"""Implements `ringcast testbed`, which runs a scenario with a real process for each node.

Ctrl-C ends the run early, with a report of the time so far. No node's process survives the testbed.
"""

import argparse
import sys
from contextlib import redirect_stdout, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from backend.server.address import add_host_and_port
from backend.system.outputs import output_file
from backend.system.terminal import clear_progress, seconds, show_progress
from engine.control_characters import write_json
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.scenario import Scenario
from ringcast.cli.commands import add_command
from ringcast.cli.documents import print_notes
from ringcast.cli.interruption import Interruption, stop_as_with_ctrl_c
from ringcast.cli.node import survive_closed_pipes
from ringcast.cli.run import check_plugins, read_scenario
from ringcast.headless.switching import EVENTS_PER_SLICE
from ringcast.headless.unwatched import needs_layout, start_run
from ringcast.inputs.files import open_output
lazy from backend.http.addresses import ALL_ADDRESSES, http_url, lan_host
lazy from backend.live.running.testbed_session import RealSession
lazy from backend.real import testbed
lazy from backend.real.testbed import real_run
lazy from backend.server.server import listening, make_server
lazy from backend.settings import Settings

LATE_S = 0.5
"""From this lag on, the user is told that the times are not reliable."""
INTERRUPTED = 130
"""The exit code after Ctrl-C, as for the other commands."""


def add_to(commands: Any) -> None:
    """Add the command `testbed` and its options to the subparsers."""
    command = add_command(commands, "testbed")
    command.add_argument("file", help="a scenario document (- for standard input)")
    command.add_argument(
        "--report",
        type=output_file,
        metavar="F",
        help="file for the report (default: standard output, or no report with --serve)",
    )
    length = command.add_mutually_exclusive_group()
    length.add_argument(
        "--until", type=seconds, help="real seconds to run (default: the document's duration_s)"
    )
    length.add_argument(
        "--serve",
        action="store_true",
        help="show the processes in the web UI, until Ctrl-C; the next options apply",
    )
    add_host_and_port(command)
    command.set_defaults(run=_testbed)


def _testbed(args: argparse.Namespace) -> int:
    """Run the scenario on real processes, write the report, and print a comparison with the simulator."""
    scenario, _ = settled(read_scenario(args.file)[0])
    check_plugins(args, scenario)
    testbed.check(scenario)
    survive_closed_pipes()
    stop_as_with_ctrl_c()
    report_file = args.report or (None if args.serve else "-")
    end_s = scenario.duration_s if args.until is None else args.until
    with Interruption() as interruption:
        with redirect_stdout(sys.stderr):
            run, simulated = (
                (_serve(scenario, args, interruption), None)
                if args.serve
                else _run(scenario, end_s, interruption)
            )
        report = testbed.real_report(run)
        if report_file:
            with open_output(report_file) as out:
                write_json(report, out)
    if is_cut_short := not args.serve and (run.now < end_s or interruption.was_forced):
        print(f"Stopped after {run.now:g} of {end_s:g} s; the report covers this time", file=sys.stderr)
    if interruption.was_forced:  # it stopped in the middle of an instant, which the simulator cannot do
        return INTERRUPTED
    # With --serve there is no simulation yet, and after Ctrl-C the simulation covers too much time.
    if simulated is None or is_cut_short:
        with redirect_stdout(sys.stderr):
            simulated = _simulate(run.scenario, run.now)  # with all commands of the operator
    with redirect_stdout(sys.stderr):
        print("\n".join(testbed.comparison(run_report(simulated), report)))
    warnings = list(report["warnings"])
    if (lag_s := report["testbed"]["lag_s"]) > LATE_S:
        warnings.append(f"the machine was too busy: events and measurements were up to {lag_s:.1f} s late")
    print_notes([f"warning: {warning}" for warning in warnings])
    return INTERRUPTED if is_cut_short else 0


def _simulate(scenario: Scenario, end: float) -> Run:
    """Simulate the scenario until the time `end`, for the comparison with the real run."""
    simulated = start_run(scenario, "none", "interpreted", "")
    while not simulated.advance(end, EVENTS_PER_SLICE["interpreted"]):
        show_progress(f"simulating for the comparison: {simulated.now:,.0f} of {end:,.0f} s ")
    clear_progress()
    return simulated


def _run(scenario: Scenario, end: float, interruption: Interruption) -> tuple[Run, Run]:
    """Simulate the scenario, then run it on real processes until `end` or Ctrl-C. Return (real run, simulated run)."""
    with real_run(scenario, drawn=needs_layout(scenario)) as run:
        simulated = _simulate(run.scenario, end)  # finds errors in the scenario before the real run
        interruption.postpone()
        print(f"Running {len(run.network.ids)} processes for {end:g} s of real time", flush=True)
        with interruption.unless_stuck():
            while run.now < end and not interruption.is_requested:
                with suppress(OSError):  # the terminal may have been closed
                    show_progress(f"{run.now:,.0f} of {end:,.0f} s ")
                run.advance(min(end, run.now + 1.0))
        with suppress(OSError):
            clear_progress()
    return run, simulated


def _serve(scenario: Scenario, args: argparse.Namespace, interruption: Interruption) -> Run:
    """Show the real processes in the web UI until the server is stopped, and return their run."""
    with (
        listening(args.host, args.port) as sock,
        TemporaryDirectory() as data_folder,
        real_run(scenario, drawn=True) as run,
    ):
        settings = Settings.from_env(
            data=Path(data_folder), processes=False, compile_ahead=False, root_path="", max_sweeps=0
        )
        server, port = make_server(settings, args.host, sock), sock.getsockname()[1]
        is_public = args.host in ALL_ADDRESSES
        local_url = http_url("127.0.0.1" if is_public else args.host, port, https=False)
        public_url = (
            http_url(lan, port, https=False) if is_public and (lan := lan_host(args.host)) else local_url
        )

        def show_testbed() -> None:
            """Add a session for the testbed, and put its URLs into the server's start-up message."""
            server.state.sessions.add_testbed(session := RealSession(run, settings))
            server.greeting = (
                f"{len(run.network.ids)} processes are ready, and start with the first viewer; Ctrl-C stops them.\n"
                f"Control them at {local_url}/#watch.{session.id}.{session.token}\n"
                f"Others watch at {public_url}/"
            )

        server.on_started = show_testbed
        with suppress(KeyboardInterrupt):  # uvicorn raises it again after its clean stop
            server.run(sockets=[sock])
        interruption.postpone()
    return run
