"""Shows the progress of a sweep on standard error."""

import sys
import time
from typing import NoReturn

from tqdm import tqdm

from engine.control_characters import escaped, unguarded
from engine.documents.field_types import as_printable
from spark_batch.driver.progress import Progress
from spark_batch.spark.session import WAITING

LOG_S = 10.0


class ProgressBar:
    """Shows a tqdm bar on a terminal or in a notebook.

    Elsewhere it prints a line every ten seconds, if `logs` is set or the sweep is waiting in a cluster's queue.
    """

    def __init__(self, name: str, *, logs: bool = False) -> None:
        self._name, self._logs = as_printable(name[:30]), logs
        self._is_watched = sys.stderr.isatty() or "ipykernel" in sys.modules
        self._bar: tqdm[NoReturn] | None = None
        self._logged_at, self._doing = -1e9, ""

    def begin(self, runs: int) -> None:
        """Show the bar while Spark starts. A log gets no line for that."""
        if self._is_watched:
            self._draw(Progress(0, 0, runs), "starting Spark")

    def show(self, progress: Progress) -> None:
        """Update the bar on a terminal or in a notebook. Elsewhere, write a line to standard error if one is due."""
        notes = [f"{progress.failed:,} failed"] if progress.failed else []
        if progress.doing:
            notes.append(progress.doing)
        elif progress.per_s is not None and progress.left_s is not None:
            # Not tqdm's own estimate, which would count the runs that a resumed sweep begins with.
            notes += [f"{progress.per_s:,.1f}/s", f"{duration(progress.left_s)} left"]
        if self._is_watched:
            self._draw(progress, ", ".join(notes))
        elif (self._logs or progress.doing == WAITING) and self._is_due(progress):
            sys.stderr.write(", ".join([f"{progress.done:,} of {progress.of:,} runs", *notes]) + "\n")
            sys.stderr.flush()

    def _draw(self, progress: Progress, note: str) -> None:
        """Draw the tqdm bar with `note` after it, and create the bar on the first call."""
        if self._bar is None:
            form = "{l_bar}{bar}| {n:,} of {total:,} runs{postfix}"
            self._bar = tqdm(
                desc=self._name,
                total=progress.of,
                bar_format=form,
                dynamic_ncols=True,
                file=unguarded(sys.stderr),
            )
        self._bar.n = progress.done
        self._bar.set_postfix_str(escaped(note))

    def _is_due(self, progress: Progress) -> bool:
        """Whether to log a line now: the step has changed, LOG_S has passed, or the sweep is done. If so, note the time."""
        now, doing = time.monotonic(), progress.doing or ""
        if doing == self._doing and now - self._logged_at < LOG_S and progress.done < progress.of:
            return False
        self._logged_at, self._doing = now, doing
        return True

    def close(self) -> None:
        """Begin a new line after the bar."""
        if self._bar is not None:
            self._bar.close()


def duration(seconds: float) -> str:
    """Format a duration in seconds, minutes, hours or days, whichever is easiest to read."""
    if seconds < 90:
        return f"{seconds:,.0f} s"
    if seconds < 5400:
        return f"{seconds / 60:,.0f} min"
    return f"{seconds / 3600:,.0f} h" if seconds < 172_800 else f"{seconds / 86_400:,.0f} days"
