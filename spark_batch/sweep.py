"""`ringcast sweep FILE --out DIR`: runs a sweep on Spark, with a progress bar on the terminal."""

import sys
import time
from argparse import ArgumentParser, Namespace
from pathlib import Path

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.sweeps import Folder, Sweep, load_sweep
from engine.sweeps.folder import other_engine
from engine.sweeps.rows import disk_bytes, row_columns
from spark_batch import session as sessions
from spark_batch.calibration import calibrate
from spark_batch.job import Job, check_disk, reason
from spark_batch.progress import Progress

BAR_WIDTH = 28


def add_options(parser: ArgumentParser) -> None:
    """The command's options."""
    parser.add_argument("file", metavar="FILE", help="a sweep document, or - for standard input")
    parser.add_argument("--out", metavar="DIR", help="folder for the results, new or empty")
    parser.add_argument("--resume", action="store_true", help="continue the sweep in DIR")
    parser.add_argument(
        "--dry-run", action="store_true", help="play a few runs only, and print how long the sweep would take"
    )
    sessions.add_options(parser)


def run(args: Namespace) -> int:
    """Run the command. Raises: ScenarioError"""
    sweep = load_sweep(_read(args.file), "sweep")
    if args.dry_run:
        _print_estimate(sweep)
        return 0
    if not args.out:
        raise ScenarioError("--out", "nothing", "a folder for the results", "missing")
    folder = Folder(args.out)
    folder.claim(sweep)
    if args.resume and folder.engine != ENGINE_VERSION and _is_complete(folder):
        advice = "To play it with this engine, give --out a new folder."
        sys.stderr.write(f"warning: the sweep is complete, but {other_engine(folder.engine)}. {advice}\n")
        _print_outcome(sweep, folder)
        return 0
    folder.check_engine()
    if folder.plan() is not None and not args.resume:
        allowed = "another folder, or --resume to continue it"
        raise ScenarioError("--out", args.out, allowed, "this sweep has been started there")
    check_disk(sweep, folder)
    session = sessions.connect(args.master, sessions.conf(args))
    progress_line = _ProgressLine(sweep.name)
    job = Job(session, folder, "sweep", progress_line.show)
    try:
        job.play()
    except KeyboardInterrupt:
        progress_line.close()
        sys.stderr.write(f"stopped; finished runs are kept: --resume continues in {folder.path}\n")
        return 130
    except ScenarioError:
        raise
    except Exception as error:
        progress_line.close()
        sys.stderr.write(f"error: {reason(error)}\n")
        return 1
    finally:
        session.stop()
    progress_line.close()
    _print_outcome(sweep, folder)
    return 0


def _is_complete(folder: Folder) -> bool:
    plan = folder.plan()
    return folder.done and plan is not None and set(plan.order()) <= set(folder.chunks())


def _print_outcome(sweep: Sweep, folder: Folder) -> None:
    summary = folder.read_summary() or {}
    if any(s.get("unhealed") for point in summary.get("points", []) for s in point["metrics"].values()):
        sys.stderr.write(
            "warning: some runs did not heal. Mean times leave them out; column unhealed counts them.\n"
        )
    failed = summary.get("runs_failed", 0)
    note = f", {failed:,} of them failed (column error says why)" if failed else ""
    sys.stdout.write(f"{sweep.runs:,} runs of {sweep.points:,} points{note}: {folder.path}\n")


def _read(name: str) -> bytes:
    try:
        if name == "-":
            return sys.stdin.buffer.read(MAX_DOCUMENT + 1)
        with Path(name).open("rb") as file:
            return file.read(MAX_DOCUMENT + 1)
    except OSError as error:
        allowed = "a file that can be read, or - for standard input"
        raise ScenarioError("FILE", name, allowed, error.strerror or "unreadable") from None


def _print_estimate(sweep: Sweep) -> None:
    """Print the size and duration of the sweep, and its columns."""

    def report(text: str) -> None:
        sys.stderr.write(f"{text}\n")

    calibration = calibrate(sweep, report)
    lines = [
        f"points       {sweep.points:,}",
        f"runs         {sweep.runs:,}",
        f"metrics      {', '.join(sweep.metrics)}",
        f"a run takes  about {calibration.mean * 1e3:,.1f} ms ({len(calibration.seconds)} were tried)",
        f"all take     about {_duration(calibration.mean * sweep.runs)} on one core",
        f"on disk      about {disk_bytes(sweep) / 1e6:,.1f} MB",
        "columns      " + ", ".join(f"{name} {kind}" for name, kind in row_columns(sweep).items()),
    ]
    sys.stdout.write("\n".join(lines) + "\n")


def _duration(seconds: float) -> str:
    if seconds < 90:
        return f"{seconds:,.0f} s"
    if seconds < 5400:
        return f"{seconds / 60:,.0f} min"
    return f"{seconds / 3600:,.0f} h" if seconds < 172_800 else f"{seconds / 86_400:,.0f} days"


class _ProgressLine:
    """Progress on standard error: a bar on a terminal, otherwise a line every ten seconds."""

    def __init__(self, name: str) -> None:
        self._terminal, self._shown_at, self._doing = sys.stderr.isatty(), -1e9, ""
        self._name = name[:30]

    def show(self, progress: Progress) -> None:
        """Show the progress, unless it was shown just now."""
        now, doing = time.monotonic(), progress.doing or ""
        interval = 0.2 if self._terminal else 10.0
        if doing == self._doing and now - self._shown_at < interval and progress.done < progress.of:
            return
        self._shown_at, self._doing = now, doing
        parts = [f"{progress.done:,} of {progress.of:,} runs"]
        if progress.failed:
            parts.append(f"{progress.failed:,} failed")
        if doing:
            parts.append(doing)
        elif progress.per_s is not None and progress.left_s is not None:
            parts += [f"{progress.per_s:,.1f}/s", f"{_duration(progress.left_s)} left"]
        text = ", ".join(parts)
        if self._terminal:
            full = round(BAR_WIDTH * progress.done / progress.of) if progress.of else 0
            sys.stderr.write(f"\r\x1b[K{self._name} {'█' * full}{'·' * (BAR_WIDTH - full)} {text}")
        else:
            sys.stderr.write(f"{text}\n")
        sys.stderr.flush()

    def close(self) -> None:
        """Begin a new line after the bar."""
        if self._terminal:
            sys.stderr.write("\n")
