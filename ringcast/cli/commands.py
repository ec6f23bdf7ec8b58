"""Lists the commands of `ringcast`. A command's module is imported only when that command runs, so `--help` is fast."""

from argparse import ArgumentParser
from typing import Any, NamedTuple


class Command(NamedTuple):
    """A command's help text, and the `module` whose `add_to` adds it ("" if the command parses its own arguments)."""

    module: str
    help: str


COMMANDS = {
    "serve": Command("serve_options", "start the web server; Ctrl-C stops it"),
    "list": Command("operator", "list the sessions and sweeps of the running server"),
    "end": Command("operator", "end any user's session or sweep on the running server"),
    "run": Command("run", "simulate a scenario or an example, and print a summary or the report"),
    "link": Command("run", "simulate a scenario or an example, and print its share link (the part after #)"),
    "check": Command(
        "check",
        "test a protocol's promises (its delivery guarantees), and shrink a failure to a minimal network; "
        "exits with code 1 on a failure",
    ),
    "new": Command("new", "write a working protocol to NAME.py, as a template for your own"),
    "node": Command("node", "run one node of a protocol on a real network, over UDP; Ctrl-C stops it"),
    "key": Command("node", "write a new key for the nodes of a real network to a file"),
    "testbed": Command(
        "testbed",
        "run a scenario with a real process for each node, and compare the result with the simulator",
    ),
    "topology": Command("documents", "print facts about a network, or convert it to another format"),
    "unlink": Command("documents", "print the scenario in a share link"),
    "protocols": Command("documents", "list the protocols and their parameters"),
    "schema": Command("documents", "print a document's JSON schema"),
    "lesson": Command(
        "lesson",
        "simulate lessons or check exercises, and print the results; without a file, list the measures that "
        "lessons can use",
    ),
    "figure": Command("figure", "repeat the experiment of a paper's figure, and test the paper's claims"),
    "worst": Command(
        "worst", "search for a corrupted state from which a protocol takes a long time to stabilise"
    ),
    "study": Command("study", "test a claim on many random cases, or repeat a measurement of the manual"),
    "compile": Command("compile", "compile protocols now, so that runs need not wait for it"),
    "page": Command(
        "page",
        "write the web UI that needs no server, as a folder for a static host and as a standalone HTML file",
    ),
    "bench": Command("", "measure the speed of the engines, and compare it with other programs"),
    "sweep": Command(
        "", "simulate a scenario with many parameter values and seeds, on this machine or on a Spark cluster"
    ),
    "cluster": Command("", "start or stop a small Spark cluster on this machine, for tests"),
}
"""The commands of one module are adjacent. `help.GROUPS` has their order in `ringcast --help`."""


def add_command(commands: Any, name: str, **options: Any) -> ArgumentParser:
    """Add the parser of this command, still without its arguments."""
    text = COMMANDS[name].help
    parser: ArgumentParser = commands.add_parser(name, help=text, description=text, **options)
    return parser
