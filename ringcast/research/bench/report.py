"""Formats the results of benchmarks as Markdown, and writes them into docs/performance.md or docs/benchmarks."""

import csv
import os
import platform
import re
import sys
from collections.abc import Sequence
from pathlib import Path

import psutil

if sys.platform == "darwin":
    import resource

PAGE = "performance.md"
LEFT_ALIGNED = ("case", "contender", "engine")


def peak_mb(pid: int | str = "self") -> float:
    """Return the peak memory of a process so far, in MB.

    macOS reports only a process's own peak, so for another process this returns its current memory there.
    """
    process = psutil.Process(None if pid == "self" else int(pid))
    if sys.platform == "win32":
        peak_bytes = process.memory_info().peak_wset
    elif sys.platform == "darwin":
        own_peak_bytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
        peak_bytes = own_peak_bytes if pid == "self" else process.memory_info().rss
    else:  # psutil has no peak here, and with `getrusage` a new process starts with the peak of its parent
        status = Path(f"/proc/{process.pid}/status").read_bytes()
        # VmHWM is the peak resident memory in KiB.
        peak_bytes = 1024 * int(status.partition(b"VmHWM:")[2].split()[0])
    return peak_bytes / 2**20


def machine() -> str:
    """Describe this machine by its processor, number of cores and Python version."""
    lines = Path("/proc/cpuinfo").read_text("utf-8").splitlines() if sys.platform == "linux" else []
    models = [line.split(":", 1)[1].strip() for line in lines if line.startswith("model name")]
    model = models[0] if models else platform.processor() or platform.machine()
    return f"{model}, {os.cpu_count()} cores, Python {platform.python_version()}"


def three_digits(x: float) -> str:
    """Format a number with three significant digits, or as a whole number if it is 100 or more."""
    return f"{x:,.0f}" if x >= 100 else f"{x:.3g}"


def table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return a Markdown table. Columns are right-aligned, except those named in `LEFT_ALIGNED`."""
    widths = [max(len(row[k]) for row in (head, *rows)) for k in range(len(head))]
    rule = ["-" * w if h in LEFT_ALIGNED else "-" * (w - 1) + ":" for w, h in zip(widths, head, strict=True)]
    return "\n".join(
        "| " + " | ".join(cell.ljust(w) for cell, w in zip(row, widths, strict=True)) + " |"
        for row in (head, rule, *rows)
    )


def publish(text: str, mark: str, folder: str | None) -> None:
    """Print a report, and write it into performance.md in `folder`, if one is given."""
    sys.stdout.write(text)
    if folder:
        page = Path(folder) / PAGE
        page.parent.mkdir(parents=True, exist_ok=True)
        replace_section(page, mark, text)
        sys.stdout.write(f"written: {page}\n")


def publish_csv(text: str, file: str, folder: str | None) -> None:
    """Print a report with one table, and write it into the CSV file `file` in `folder`, if a folder is given.

    The lines around the table, such as the machine, become comments that start with #.
    """
    sys.stdout.write(text)
    if not folder:
        return
    lines = [line for line in text.splitlines() if line]
    head, _, *rows = (line.split("|")[1:-1] for line in lines if line.startswith("|"))
    path = Path(folder) / file
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w", encoding="utf-8", newline="") as out:
        out.writelines(f"# {line}\n" for line in lines if not line.startswith("|"))
        csv.writer(out, lineterminator="\n").writerows(map(_plain, row) for row in (head, *rows))
    sys.stdout.write(f"written: {path}\n")


def _plain(cell: str) -> str:
    """Return a table's cell without padding, Markdown's emphasis and separators of thousands."""
    return re.sub(r"[*`]|(?<=\d),(?=\d{3})", "", cell).strip()


def replace_section(page: Path, mark: str, text: str) -> None:
    """Replace the section of a Markdown file between the comments that name `mark`, or append the section if it is new."""
    begin, end = f"<!-- measured: {mark} -->\n", "<!-- /measured -->\n"
    before, _, rest = (page.read_text("utf-8") if page.exists() else "").partition(begin)
    section, closed, after = rest.partition(end)
    if not closed or "<!-- measured: " in section:  # its end mark is lost, so nothing is known to be ours
        after = rest
    page.write_text(f"{before}{begin}\n{text}\n{end}{after}", "utf-8")
