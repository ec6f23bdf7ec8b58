"""Implements `python -m spark_batch`, which the server and the `ringcast` command start for all work on Spark."""

import atexit
import gc
import os
import sys
from argparse import ArgumentParser

from engine.argument_parser import Parser
from engine.control_characters import guarded_output
from engine.core.errors import ScenarioError
from engine.plugins import option as plugin_option
from engine.registry import register
from spark_batch.commands import archive, bench, calls, cluster, sweep, worker
from spark_batch.spark.session import add_options, conf


def parser() -> ArgumentParser:
    """The parser of all commands."""
    top = Parser(prog="ringcast", description="Sweeps on Spark.")
    commands = top.add_subparsers(dest="command", required=True, metavar="COMMAND")
    text = "simulate a scenario with many parameter values and seeds, and write the results to a folder"
    command = commands.add_parser("sweep", help=text, description=text)
    sweep.add_options(command)
    plugin_option.add_option(command)
    add_options(commands.add_parser("worker", help="run the sweeps that standard input names"))
    add_options(commands.add_parser("calls", help="call the functions that standard input names"))
    text = "start or stop a small Spark cluster on this machine, for tests"
    cluster.add_options(commands.add_parser("cluster", help=text, description=text))
    commands.add_parser("archive", help="write the class archive for quicker starts; takes a minute, once")
    bench.add_options(commands.add_parser("bench", help="compare Spark with a pool of processes"))
    return top


@guarded_output()
def main() -> int:
    """Run a command. Return 0 on success, 2 for an error in the user's input, and 1 for an internal error."""
    gc.set_threshold(100_000, 20, 20)  # runs hold many objects for long: frequent collections only cost time
    atexit.register(gc.freeze)  # the last collection would only free memory that the system takes back anyway
    args = parser().parse_args()
    try:
        match args.command:
            case "sweep":
                for file in args.plugin:
                    register(file)
                return sweep.run(args)
            case "bench":
                return bench.run(args)
            case "cluster":
                return cluster.run(args)
            case "archive":
                return archive.main()
            case "calls":
                return calls.main(args.master, conf(args))
            case _:
                return worker.main(args.master, conf(args))
    except ScenarioError as error:
        sys.stderr.write(f"error: {error}\n")
        return 2
    except OSError as error:
        sys.stderr.write(f"error: {error.filename or 'system'}: {os.strerror(error.errno or 0).lower()}\n")
        return 2
    except KeyboardInterrupt:
        # This is the shell's conventional exit code after Ctrl-C.
        return 130


if __name__ == "__main__":
    sys.exit(main())
