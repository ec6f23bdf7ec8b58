"""Exchanges lines of text with a child process, for the benchmarks and for the figures that are computed on Spark."""

import subprocess
from collections.abc import Sequence


class LineProcess(subprocess.Popen[str]):
    """A child process that reads requests from its standard input, and answers on its standard output."""

    def __init__(self, command: Sequence[str]) -> None:
        super().__init__(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def send(self, line: str) -> None:
        """Send a line at once. Raises BrokenPipeError if the process has ended."""
        assert self.stdin is not None
        self.stdin.write(line + "\n")
        self.stdin.flush()

    def receive(self) -> str:
        """Wait for the next line and return it, or return an empty string if the process has ended."""
        assert self.stdout is not None
        return self.stdout.readline()
