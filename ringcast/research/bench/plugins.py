"""Implements `ringcast bench plugins`: compare the CPU time of plug-ins with that in another checkout of Ringcast.

Each run is a call of `ringcast.run` in a new process. The two checkouts take turns, and the fastest repetition counts.
"""

import argparse
import json
import subprocess
import sys
from pathlib import Path

from backend.system.terminal import clear_progress, count, show_progress
from ringcast.research.bench.harness import machine_and_table
from ringcast.research.bench.report import three_digits

_HERE = Path(__file__).parents[3]
_TIMED = """
import json, sys, time
sys.path.insert(0, sys.argv[3])
from ringcast import register, run
scenario = json.loads(sys.argv[2]) | {"protocol": register(sys.argv[1])[-1].name}
begin = time.process_time()
digest = run(**scenario).digest
print("\\n", time.process_time() - begin, digest)
"""


def _timed(checkout: Path, plugin: Path, nodes: int) -> tuple[float, str]:
    """Simulate ten seconds of a plug-in, and return the CPU seconds and the digest. Raises SystemExit if that fails."""
    scenario = {
        "topology": {"kind": "geometric", "n": nodes, "mean_degree": 10},
        "workload": {"publishers": 5, "subscribers": 10, "rate_per_s": 1, "start_s": 3},
        "duration_s": 10,
    }
    command = [sys.executable, "-B", "-c", _TIMED, str(plugin), json.dumps(scenario), str(checkout.resolve())]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{plugin} fails in {checkout}:\n{done.stderr[-1000:]}")
    cpu_s, digest = done.stdout.split()[-2:]
    return float(cpu_s), digest


def _checkout(text: str) -> Path:
    """Parse the value of --beside."""
    if not Path(text, "ringcast", "__init__.py").is_file():
        raise argparse.ArgumentTypeError(f"{text!r} is not a checkout of Ringcast")
    return Path(text)


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("files", type=Path, nargs="+", metavar="FILE", help="the plug-ins")
    parser.add_argument("--beside", type=_checkout, required=True, metavar="DIR", help="the other checkout")
    parser.add_argument("--nodes", type=count, default=1000, help="size of the network (default 1,000)")
    parser.add_argument("--repeat", type=count, default=3, help="how often each run is repeated (default 3)")


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the ratios."""
    rows = []
    for plugin in args.files:
        show_progress(f"{plugin.name} ")
        runs = [_timed(checkout, plugin, args.nodes) for checkout in (args.beside, _HERE) * args.repeat]
        other_s, own_s = (min(cpu_s for cpu_s, _ in runs[k::2]) for k in range(2))
        is_same = len({digest for _, digest in runs}) == 1
        figures = map(three_digits, (other_s, own_s, other_s / own_s))
        rows.append((plugin.name, *figures, "yes" if is_same else "no"))
    clear_progress()
    sys.stdout.write(machine_and_table(("plug-in", "other, s", "this, s", "ratio", "same digest"), rows))
    return 0
