"""Defines the options for reading a network or movement file, which are both command-line flags and Python keywords."""

from argparse import Action, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from backend.system.terminal import index, metres
from engine.core.errors import ScenarioError
from engine.networks.formats.cells import is_number
from engine.networks.formats.format import COLUMNS
lazy from engine.mobility.formats.registry import FORMATS  # a scenario alone needs no reader


class Option(NamedTuple):
    """The definition of one option. `parse` converts the flag's text to a value, or raises ArgumentTypeError.

    A flag without a `metavar` takes no value, and means True.
    """

    flag: str
    metavar: str
    parse: Callable[[str], Any]
    help: str


class Given(NamedTuple):
    """An option that the user gave. `after` is the file flag that preceded it, "topology" or "mobility"."""

    name: str
    value: Any
    after: str = "topology"


def column_names(text: str) -> tuple[str, ...]:
    """Parse the comma-separated value of --columns. An empty name skips a column, as - does."""
    return tuple(name.strip().lower() or "-" for name in text.split(","))


def _from_zero(text: str) -> float:
    """Parse a number that is 0 or more. The link trace checks the upper limits later."""
    if not is_number(text) or float(text) < 0:
        raise ArgumentTypeError(f"{text!r}; use a number that is 0 or more")
    return float(text)


def _boolean(text: str) -> bool:
    if text not in ("True", "False"):
        raise ArgumentTypeError(f"{text!r}; True or False")
    return text == "True"


OPTIONS = {
    "format": Option(
        "--format",
        "FORMAT",
        str,
        "read the file in this format (default: detect it from the content); `--format list` prints all formats",
    ),
    "columns": Option(
        "--columns",
        "A,B,…",
        column_names,
        f"the meaning of each column of a table, in order: {', '.join(name for name in COLUMNS if name != '-')}, "
        "or - to skip a column; write --columns=-,x,y if the first is -",
    ),
    "sheet": Option("--sheet", "NAME", str, "the sheet of a workbook to read"),
    "header": Option("--header", "LINE", index, "the line of a table's header; 0 if it has no header"),
    "channel": Option(
        "--channel",
        "N",
        index,
        "the radio channel to read from a table of links, or from a K7 trace (default there: the highest)",
    ),
    "active_only": Option(
        "--active-only",
        "",
        _boolean,
        "leave out the nodes of a Meshtastic list that were last heard through MQTT, or have been silent for over a week",
    ),
    "start_s": Option(
        "--start",
        "SECONDS",
        _from_zero,
        "the second of a trace of links at which the run begins (default: 0)",
    ),
    "speed": Option(
        "--speed",
        "FACTOR",
        _from_zero,
        "replay a trace of links this many times as fast as it was recorded; 0 keeps the links of the start",
    ),
    "range_m": Option("--range", "METRES", metres, "link the nodes that are at most this far apart"),
}
"""The options by their Python names. Those up to `active_only` are keywords of `engine.scenario.read_file.open_file`."""
_OF_NETWORKS = ("channel", "active_only", "start_s", "speed", "range_m")


class FileFlag(Action):
    """The action of --topology and --mobility. It records which came last, because options can follow either."""

    def __call__(self, parser: ArgumentParser, args: Namespace, value: Any, flag: str | None = None) -> None:
        setattr(args, self.dest, value)
        args.last_file = self.dest


class _OptionFlag(Action):
    """The action that appends an option to `args.options`, together with the file flag that preceded it."""

    def __call__(self, parser: ArgumentParser, args: Namespace, value: Any, flag: str | None = None) -> None:
        args.options = (*args.options, Given(self.const, True if self.nargs == 0 else value, args.last_file))


def add_options(command: ArgumentParser) -> None:
    """Add a flag for each option. The parsed arguments have them all in `options`."""
    for name, (flag, metavar, parse, help) in OPTIONS.items():
        value: dict[str, Any] = {"type": parse, "metavar": metavar} if metavar else {"nargs": 0}
        command.add_argument(flag, action=_OptionFlag, dest="options", const=name, help=help, **value)
    command.set_defaults(options=(), last_file="topology")


def lists_formats(options: Iterable[Given]) -> bool:
    """Whether `--format list` is among the options."""
    return any((option.name, option.value) == ("format", "list") for option in options)


def by_file(options: Iterable[Given], files: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Group the options by the file that they apply to. `files` may contain "topology" and "mobility".

    Raises ScenarioError for an option that applies to none of the files, or is given twice for one file.
    """
    options_by_file: dict[str, dict[str, Any]] = {file: {} for file in files}
    for option in options:
        flag = OPTIONS[option.name].flag
        # A single file gets all options, except those that make sense only for a network.
        file = (
            _meant(option)
            if len(options_by_file) != 1 or option.name in _OF_NETWORKS
            else next(iter(options_by_file))
        )
        if file not in options_by_file:
            allowed = "with --topology" if option.name in _OF_NETWORKS else "with --topology or --mobility"
            raise ScenarioError(flag, option.value, allowed, "there is no file that this option applies to")
        if option.name in options_by_file[file]:
            raise ScenarioError(flag, option.value, "one for each file", f"given twice for --{file}")
        options_by_file[file][option.name] = option.value
    return options_by_file


def _meant(option: Given) -> str:
    """Return which input file an option applies to: the network file ("topology") or the movement file ("mobility").

    The values of --format and --columns reveal the kind of file. Options that only networks have apply to the network,
    and any other option applies to the file that precedes it on the command line.
    """
    if option.name == "format":
        is_for_movements = option.value.lower() in {form.choice for form in FORMATS}
    elif option.name == "columns":
        is_for_movements = "time" in option.value and "source" not in option.value
    else:
        is_for_movements = option.name not in _OF_NETWORKS and option.after == "mobility"
    return "mobility" if is_for_movements else "topology"
