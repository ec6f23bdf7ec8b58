"""`ringcast bench`: the speed of the engines, beside other programs with the same workload.

- `interpreted` (default): the interpreted engine beside SimPy, in half a minute.
- `classroom`: 300 watchers of one run, and 100 visitors who open one link.
- `engine`: both engines beside SimPy and C++ on networks of three sizes, memory, starts, threads; some minutes, see
  docs/performance.md.
- `kernels`: the static kernels beside networkx, or with `--prove` beside the event engine.
- `moving`: what it costs that nodes move.
- `radio`: both engines on positions of a testbed under a real radio.
- `scale`: time and memory of PSVR on 100 to 1,000,000 nodes.
- `spark`: sweeps on Spark beside a plain pool of processes.
- `steps`: the longest steps of live sessions on large networks, for each protocol and command.
"""

import argparse
from importlib import import_module

PARTS = (
    "interpreted",
    "classroom",
    "engine",
    "kernels",
    "live",
    "moving",
    "radio",
    "scale",
    "spark",
    "steps",
)


def parser(part: str | None) -> argparse.ArgumentParser:
    """The parser of one benchmark; None: of the default one."""
    module = import_module(f"backend.research.bench.{part or PARTS[0]}")
    others = ", ".join(f"ringcast bench {other}" for other in PARTS[1:])
    options = argparse.ArgumentParser(
        prog=f"ringcast bench {part}" if part else "ringcast bench",
        description=(module.__doc__ or "").splitlines()[0].partition(": ")[2],
        epilog="" if part else f"Other benchmarks, each with its own --help: {others}.",
    )
    module.add_options(options)
    return options


def main(argv: list[str]) -> int:
    """Run one of the benchmarks."""
    part = argv[0] if argv and argv[0] in PARTS else None
    args = parser(part).parse_args(argv[1:] if part else argv)
    code: int = import_module(f"backend.research.bench.{part or PARTS[0]}").measure(args)
    return code
