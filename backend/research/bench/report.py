"""What all benchmarks print: the machine, Markdown tables, and their place in docs/performance.md."""

import os
import platform
import sys
from collections.abc import Sequence
from pathlib import Path

LEFT_ALIGNED = ("contender", "engine")


def peak_mb(pid: int | str = "self") -> float:
    """The peak memory of a process so far, in MB.

    `getrusage` would not do: a new process starts there with the peak of its parent.
    """
    for line in Path(f"/proc/{pid}/status").read_text().splitlines():
        if line.startswith("VmHWM:"):
            return int(line.split()[1]) / 1024
    raise RuntimeError(f"/proc/{pid}/status has no peak memory")


def machine() -> str:
    """Processor, number of cores, Python version."""
    models = [
        line.split(":", 1)[1].strip()
        for line in Path("/proc/cpuinfo").read_text().splitlines()
        if line.startswith("model name")
    ]
    model = models[0] if models else platform.machine()
    return f"{model}, {os.cpu_count()} cores, Python {platform.python_version()}"


def three_digits(x: float) -> str:
    """A number with three significant digits."""
    return f"{x:,.0f}" if x >= 100 else f"{x:.3g}"


def table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """A Markdown table. Numbers are right-aligned."""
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
        page = Path(folder) / "performance.md"
        replace_section(page, mark, text)
        sys.stdout.write(f"written: {page}\n")


def replace_section(page: Path, mark: str, text: str) -> None:
    """Replace what the page has between the marks that name this command. Without marks, append it."""
    begin, end = f"<!-- measured: {mark} -->\n", "<!-- /measured -->\n"
    before, _, rest = (page.read_text("utf-8") if page.exists() else "").partition(begin)
    section, closed, after = rest.partition(end)
    if not closed or "<!-- measured: " in section:  # its end mark is lost, so nothing is known to be ours
        after = rest
    page.write_text(f"{before}{begin}\n{text}\n{end}{after}", "utf-8")
