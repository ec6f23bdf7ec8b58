"""Implements `ringcast sweep FILE --out DIR`, which runs a sweep on Spark with a progress bar on the terminal."""

import os
import sys
from argparse import SUPPRESS, ArgumentParser, Namespace
from pathlib import Path

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.text import decoded
from engine.registry import check_used
from engine.sweeps import Folder, Sweep, checks, load_sweep, sweep_id
from engine.sweeps.automatic import automatic_text
from engine.sweeps.extension import sweep_to_claim
from engine.sweeps.forecast import foreseen_values
from engine.sweeps.grid import PROTOCOL_PATHS
from engine.sweeps.metrics import replacement_notes
from engine.sweeps.pair_limit import check_pairs
from engine.sweeps.problems import Problems, sweep_warnings
from engine.sweeps.rows import disk_bytes, row_columns
from engine.sweeps.stored_goal import keep_goal, read_goal
from engine.sweeps.versions import other_engine
from spark_batch.commands.verdicts import print_verdicts
from spark_batch.driver import repair
from spark_batch.driver.calibration import foresee
from spark_batch.driver.job import Job
from spark_batch.driver.preparation import announce_change, check_disk, extend_folder, with_recorded_values
from spark_batch.driver.progress import Progress
from spark_batch.driver.progress_bar import ProgressBar, duration
from spark_batch.driver.statistics import DIRECT_VALUES
from spark_batch.executor.plugins import check_transfer
from spark_batch.spark import session as sessions
from spark_batch.spark.errors import reason
from spark_batch.store.folders import claimed, open_folder


def add_options(parser: ArgumentParser) -> None:
    """Add the options of `ringcast sweep` to the parser."""
    parser.add_argument(
        "file", metavar="FILE", help="a sweep document, the name of an example, or - for standard input"
    )
    # The `ringcast` command knows where the examples are installed.
    parser.add_argument("--examples", type=Path, help=SUPPRESS)
    parser.add_argument(
        "--out",
        metavar="DIR",
        help="folder for the results, as a path or s3://BUCKET/PATH: new, empty, or with an earlier version "
        "of the sweep, whose runs are reused",
    )
    parser.add_argument("--resume", action="store_true", help="continue the sweep in DIR")
    parser.add_argument(
        "--dry-run",
        action="store_true",
        help="simulate only a few runs, and print how long the sweep would take",
    )
    sessions.add_options(parser)


def run(args: Namespace) -> int:
    """Run `ringcast sweep` with the parsed arguments, and return the exit code. Raises: ScenarioError"""
    text, note = decoded(_read(args.file, args.examples), "sweep")
    sweep = load_sweep(text, "sweep")
    # An axis of protocols overrides the protocol of the base.
    path = next((c.path for c in sweep.columns if c.path in PROTOCOL_PATHS), None)
    remedy = (
        f'"{{}}" among the values of the axis {path}' if path else '{{"name": "{}"}} as the protocol of base'
    )
    try:
        check_used(args.plugin, sweep.needed_names, remedy)
    except ScenarioError as unused:  # a study may pass all its plug-ins to each of its sweeps
        sys.stderr.write(f"warning: {unused}\n")
    if note:
        sys.stderr.write(f"warning: {note}\n")
    if (folder := open_folder(args.out) if args.out else None) is not None:
        sweep = with_recorded_values(sweep, folder)
    _print_foreseen(sweep, dry_run=args.dry_run)
    if args.dry_run:
        check_pairs(sweep)
        _print_estimate(sweep)
        return 0
    if folder is None:
        raise ScenarioError("--out", "nothing", "a folder for the results", "missing")
    # Trying the plug-ins takes a process, which a folder that has all runs does not need.
    if is_new := not folder.exists("sweep.json"):
        check_transfer(sweep)
    with claimed(folder, sweep_to_claim(folder, sweep)):
        # Results of another engine version cannot be continued, but a complete sweep can still be reported.
        # A goal needs only the rows, so it is answered without Spark.
        is_reported = sweep.goal is not None or (args.resume and folder.outdated)
        if is_reported and sweep_id(sweep) == folder.sweep_id() and _is_complete(folder, sweep):
            return _report(sweep, folder)
        _check_start(sweep, folder, resume=args.resume)
        if announce_change(folder, sweep) == 0 and sweep.runs * len(sweep.metrics) <= DIRECT_VALUES:
            extend_folder(folder, sweep)
            keep_goal(folder, sweep.goal)
            Job(None, folder, "sweep").play()
            return _report(sweep, folder)
        if not is_new:
            check_transfer(sweep)
        return _play(sweep, folder, args)


def _report(sweep: Sweep, folder: Folder) -> int:
    """Print the outcome of a sweep that has needed no Spark, and return the exit code."""
    if folder.outdated:
        advice = "To run it with this engine, give --out a new folder."
        sys.stderr.write(f"warning: the sweep is complete, but {other_engine(folder.engine)}. {advice}\n")
    keep_goal(folder, sweep.goal)
    _print_outcome(sweep, folder)
    return 0


def _print_foreseen(sweep: Sweep, *, dry_run: bool) -> None:
    """Print the notes on link selection, and the warnings that are known without simulating.

    A real sweep prints its warnings at the end, with the runs that they affect, so it only counts them here.
    """
    notes, of_runs = checks.at_start(sweep, dry_run=dry_run)
    foreseen = [*checks.of_documents(sweep), *of_runs]
    sys.stderr.writelines(f"note: {note}\n" for note in notes)
    if dry_run:
        sys.stderr.writelines(f"warning: {x.text}\n" for x in checks.first_of_each(foreseen).values())
        sys.stderr.writelines(f"warning: {note}\n" for note in replacement_notes(sweep))
    else:
        sys.stderr.write(checks.notice(foreseen))


def _play(sweep: Sweep, folder: Folder, args: Namespace) -> int:
    """Start Spark, run, resume or extend the sweep in the claimed folder, print the outcome, and return the exit code."""
    settings, bar = sessions.conf(args), ProgressBar(sweep.name, logs=True)
    bar.begin(sweep.runs)

    def show(doing: str) -> None:
        bar.show(Progress(0, 0, sweep.runs, doing=doing))

    try:
        session = sessions.connect(args.master, settings, show)
    except BaseException:
        bar.close()
        raise
    job = Job(session, folder, "sweep", bar.show)
    try:
        extend_folder(folder, sweep)
        keep_goal(folder, sweep.goal)
        job.play_until_ctrl_c()
    except KeyboardInterrupt:
        bar.close()
        sys.stderr.write(f"stopped; finished runs are kept: --resume continues in {folder}\n")
        return 130
    except ScenarioError:
        bar.close()
        raise
    except Exception as error:
        bar.close()
        sys.stderr.write(f"error: {reason(error)}\n")
        return 1
    finally:
        session.stop(exiting=True)
    bar.close()
    _print_outcome(sweep, folder)
    return 0


def _check_start(sweep: Sweep, folder: Folder, *, resume: bool) -> None:
    """Raise ScenarioError unless the sweep may run in the folder."""
    folder.check_engine()
    repair.check_columns(folder)
    if folder.begun and not resume and sweep_id(sweep) == folder.sweep_id():
        allowed = "another folder, --resume to continue it, or a changed sweep"
        raise ScenarioError("--out", str(folder), allowed, "this sweep has been started there")
    check_disk(sweep, folder)


def _is_complete(folder: Folder, sweep: Sweep) -> bool:
    return folder.done and repair.is_complete(folder, sweep, repair.survey(folder))


def _print_outcome(sweep: Sweep, folder: Folder) -> None:
    """Print the summary's warnings and automatic values, the numbers of runs and points, and the verdicts."""
    summary = folder.read_summary() or {}
    # A run is unhealed if its network never reached a correct state. Each metric of each point counts such runs.
    if any(s.get("unhealed") for point in summary.get("points", []) for s in point["metrics"].values()):
        sys.stderr.write(
            "warning: some runs did not heal. Mean times leave them out; the column unhealed counts them.\n"
        )
    for warning in sweep_warnings(sweep, summary, folder.format_warning()):
        sys.stderr.write(f"warning: {warning}\n")
    if automatic := automatic_text(summary.get("automatic", {})):
        sys.stderr.write(f"automatic: {automatic}\n")
    failed = Problems.of_summary(summary).runs_failed
    note = f", {failed:,} of them failed (column error says why)" if failed else ""
    sys.stdout.write(f"{sweep.runs:,} runs of {sweep.points:,} points{note}: {folder}\n")
    if (goal := read_goal(folder)) is not None:
        print_verdicts(folder, goal)


def _read(name: str, examples: Path | None) -> bytes:
    """Read the sweep document from a file, or from standard input for "-", up to one byte beyond the size limit.

    The name of a document in the folder `examples` stands for that document, unless a file has this name.
    """
    path, known = Path(name), {x.stem: x for x in examples.glob("*.json")} if examples else {}
    if name in known and (os.path.isdir(name) or not os.path.lexists(name)):
        path = known[name]
    try:
        if name == "-":
            return sys.stdin.buffer.read(MAX_DOCUMENT + 1)
        with path.open("rb") as file:
            return file.read(MAX_DOCUMENT + 1)
    except OSError as error:
        allowed = "a file that can be read, the name of an example, or - for standard input"
        raise ScenarioError("FILE", name, allowed, error.strerror or "unreadable") from None


def _print_estimate(sweep: Sweep) -> None:
    """Print the size and duration of the sweep, and its columns."""
    lines = [
        f"points       {sweep.points:,}",
        f"runs         {sweep.runs:,}",
        f"metrics      {', '.join(sweep.metrics)}",
        f"automatic    {automatic_text(foreseen_values(sweep)) or 'nothing'}",
        *_time_lines(sweep),
        f"on disk      about {disk_bytes(sweep) / 1e6:,.1f} MB",
        "columns      " + ", ".join(f"{name} {kind}" for name, kind in row_columns(sweep).items()),
    ]
    sys.stdout.write("\n".join(lines) + "\n")


def _time_lines(sweep: Sweep) -> list[str]:
    """Return the lines of a dry run about the duration of a run and of the sweep."""
    timed = foresee(sweep)
    if not timed.seconds:
        return ["a run takes  an unknown time, because the runs that were tried have failed"]
    source = (
        "a rough estimate, made without compiled code"
        if timed.is_rough
        else f"{len(timed.seconds)} were tried"
    )
    return [
        f"a run takes  about {timed.mean * 1e3:,.1f} ms ({source})",
        f"all take     about {duration(timed.mean * sweep.runs)} on one core",
    ]
