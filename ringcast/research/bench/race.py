"""Compares the speed of contenders: each simulates a short time slice in turn, many times, and its best slice counts.

The speed of a shared machine may change twofold within seconds. Short slices of equal CPU time give every contender the
same chance of a quiet moment. The best slice shows what the machine can do, not how busy it was.
"""

import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from statistics import median

from ringcast.research.bench.report import peak_mb
from ringcast.research.line_process import LineProcess

WARM_UP_S = 20.0  # virtual; then trees and rings are complete and the mix of messages is steady
MAX_DIFFERENCE = 0.01  # between the numbers of events of two contenders

OnProgress = Callable[[str], None]


@dataclass
class Result:
    """The measurements of a contender on one network."""

    name: str
    n: int
    slices: list[tuple[int, float]] = field(default_factory=list)
    """(events, CPU seconds)"""
    warm_events: int = 0
    """Events of the first WARM_UP_S virtual seconds."""
    check: int = 0
    """A checksum of the contender's state after the warm-up."""
    peak_mb: float = 0.0

    @property
    def rate(self) -> float:
        """Millions of events per CPU second, in the best slice."""
        return max(events / seconds for events, seconds in self.slices) / 1e6

    @property
    def median_rate(self) -> float:
        """Millions of events per CPU second, in the median slice."""
        return median(events / seconds for events, seconds in self.slices) / 1e6


class Child:
    """A contender's process: `ringcast.research.bench.contender`, or a program with the same input and output."""

    def __init__(
        self, name: str, peers: Sequence[Sequence[int]], program: Sequence[str] | None = None
    ) -> None:
        """Start the simulator `name`, or else the command `program`, and send it the network's adjacency lists `peers`."""
        self.result = Result(name, len(peers))
        code = f"from ringcast.research.bench.contender import main; main({name!r})"
        self.process = LineProcess(program or [sys.executable, "-P", "-c", code])
        rows = (" ".join(map(str, row)) for row in peers)
        self._send("\n".join([str(len(peers)), *rows]))
        self.t = self.cpu_s = 0.0
        self.events = 0

    def _send(self, text: str) -> None:
        """Write a line to the benchmarked process. Raises RuntimeError if the process has ended."""
        try:
            self.process.send(text)
        except BrokenPipeError:
            raise self._died() from None

    def _died(self) -> RuntimeError:
        """Close the pipes of a process that has ended unexpectedly, and return the error to raise."""
        self.close()
        return RuntimeError(f"the contender {self.result.name} ended with code {self.process.returncode}")

    def play(self, seconds: float) -> tuple[int, float, int]:
        """Simulate this many further virtual seconds. Return their events and CPU seconds, and the state's checksum."""
        self.t += seconds
        self._send(str(self.t))
        # The answer has the total events so far, the total CPU seconds so far, and the checksum.
        answer = self.process.receive().split()
        if len(answer) != 3:
            raise self._died()
        events, cpu_s = int(answer[0]), float(answer[1])
        increase = events - self.events, cpu_s - self.cpu_s
        self.events, self.cpu_s = events, cpu_s
        return *increase, int(answer[2])

    def warm_up(self) -> None:
        """Simulate until the state is steady, and record the checksum and the number of events at that point."""
        *_, self.result.check = self.play(WARM_UP_S)
        self.result.warm_events = self.events

    def slice_s(self, cpu_s: float) -> float:
        """Find by trial runs, and return, how many virtual seconds take about `cpu_s` of CPU time."""
        virtual_s, spent_cpu_s = 1.0, 0.0
        # Double the trial until it takes at least a quarter of `cpu_s`, and then extrapolate.
        while 4 * spent_cpu_s < cpu_s:
            virtual_s *= 2
            _, spent_cpu_s, _ = self.play(virtual_s)
        return virtual_s * cpu_s / spent_cpu_s

    def finish(self) -> Result:
        """Record the peak memory, end the process, and return the result."""
        self.result.peak_mb = peak_mb(self.process.pid)
        self.close()
        return self.result

    def close(self) -> None:
        """End the process."""
        for pipe in (self.process.stdin, self.process.stdout):
            assert pipe is not None
            with suppress(BrokenPipeError):  # it has ended already
                pipe.close()
        self.process.wait()


def race(
    names: Sequence[str],
    peers: Sequence[Sequence[int]],
    *,
    programs: Mapping[str, Sequence[str]],
    slices: int,
    cpu_s: float,
    on_progress: OnProgress,
) -> list[Result]:
    """Time the simulators `names` alternately on the network with the adjacency lists `peers`, and return the results.

    Each runs `slices` times for about `cpu_s` seconds. `programs` gives the command of each external simulator.
    Raises RuntimeError if their event counts or checksums differ.
    """
    children: list[Child] = []
    try:
        for name in names:
            on_progress(f"{name}, {len(peers):,} nodes: warming up")
            children.append(Child(name, peers, programs.get(name)))
            children[-1].warm_up()
        check_same_work([child.result for child in children])
        slice_lengths_s = [child.slice_s(cpu_s) for child in children]
        for iteration in range(slices):
            for child, virtual_s in zip(children, slice_lengths_s, strict=True):
                on_progress(f"{child.result.name}, {len(peers):,} nodes: slice {iteration + 1} of {slices}")
                events, spent_cpu_s, _ = child.play(virtual_s)
                child.result.slices.append((events, spent_cpu_s))
        return [child.finish() for child in children]
    finally:
        for child in children:
            if child.process.poll() is None:
                child.close()


def check_same_work(results: Sequence[Result]) -> None:
    """Raise RuntimeError unless all benchmarked simulators have about equal event counts and equal checksums after warm-up.

    A simulator whose name ends in "digest" has another kind of checksum, so these simulators are compared separately.
    """
    first = results[0]
    for other in results[1:]:
        if abs(other.warm_events - first.warm_events) > MAX_DIFFERENCE * first.warm_events:
            raise RuntimeError(
                f"{other.name} simulates {other.warm_events:,} events, but {first.name} simulates {first.warm_events:,}"
            )
    for with_digest in (False, True):
        checksums = {r.name: r.check for r in results if r.name.endswith("digest") == with_digest}
        if len(set(checksums.values())) > 1:
            raise RuntimeError(f"the contenders' states differ: {checksums}")
