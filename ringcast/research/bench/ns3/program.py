"""Compiles `traffic.cpp` against the installed ns-3, and runs it."""

import os
import shutil
import subprocess
from importlib.resources import as_file, files
from pathlib import Path

from ringcast.research.bench.ns3.cases import DRAIN_S, Case, Outcome

PACKAGES = ("g++", "libns3-dev")
MODULES = ("lr-wpan", "spectrum", "propagation", "mobility", "network", "core")
REMEDY = f"It is written for ns-3.37. On Debian 12: sudo apt-get install {' '.join(PACKAGES)}"


class Ns3Error(Exception):
    """ns-3 cannot be used. The message says why."""


class Ns3:
    """Compiles the ns-3 program into a folder, and runs cases with it. Raises Ns3Error."""

    def __init__(self, folder: Path) -> None:
        compiler = shutil.which("g++")
        if compiler is None:
            raise Ns3Error(f"This benchmark needs g++ and ns-3, and g++ is missing.\n{REMEDY}")
        self._program = folder / "traffic"
        libraries = [f"-lns3-{module}" for module in MODULES]
        with as_file(files(__package__) / "traffic.cpp") as source:
            command = [
                compiler,
                "-std=c++17",
                "-O2",
                str(source),
                "-o",
                str(self._program),
                *libraries,
                "-ldl",
            ]
            compilation = subprocess.run(
                command, capture_output=True, encoding="utf-8", errors="replace", check=False
            )
        if compilation.returncode:
            first_error = next(
                (line for line in compilation.stderr.splitlines() if "error" in line),
                compilation.stderr.strip(),
            )
            raise Ns3Error(f"This benchmark cannot be built against ns-3: {first_error}\n{REMEDY}")

    def build(self) -> str:
        """Describe the version and build of ns-3. Logging and assertions show only in the library, not in its headers."""
        version, profile, logs, library = self._ask("", "describe").splitlines()
        asserts = b"assert failed" in Path(library).read_bytes()
        logging = "compiled in but switched off" if logs == "1" else "not compiled in"
        assertions = "compiled in" if asserts else "not compiled in"
        return f"ns-{version}, build profile {profile}, logging {logging}, assertions {assertions}"

    def play(self, case: Case, seed: int) -> Outcome:
        """Simulate a traffic case in ns-3, and return its results. It ignores the same weak signals as Ringcast."""
        traffic = (
            case.pattern,
            case.rate_per_s,
            case.duration_s,
            case.duration_s + DRAIN_S,
            case.payload_bytes,
        )
        radio = (case.noise_dbm, case.radio.weakest_dbm)
        # `traffic.cpp` reads a line of settings, a line with each node's coordinates, and a line with the floods' origins.
        lines = [(*traffic, *radio, seed, case.nodes), *case.positions(seed), case.origins]
        # The three times are the sum of all delays, and the CPU time for setting up and for simulating.
        offered, delivered, *seconds = self._ask("\n".join(" ".join(map(str, x)) for x in lines)).split()
        return Outcome(int(offered), int(delivered), *map(float, seconds))

    def _ask(self, given: str, *arguments: str) -> str:
        """Run the program with `given` as its standard input, and return its output. Raises Ns3Error."""
        # Variables such as NS_LOG would switch on logging or change the defaults of ns-3.
        environment = {name: value for name, value in os.environ.items() if not name.startswith("NS_")}
        process = subprocess.run(
            [self._program, *arguments],
            input=given,
            capture_output=True,
            encoding="utf-8",
            env=environment,
            check=False,
        )
        if process.returncode:
            raise Ns3Error(f"ns-3 ended with status {process.returncode}: {process.stderr.strip()}")
        return process.stdout
