"""Generates the command-line reference from the parsers' private attributes, since argparse has no public API for that."""

import argparse
import re
import sys
from argparse import Action, ArgumentParser

from docs_site.markup import blocks, plain, sentence, table
from ringcast import cli
from ringcast.cli.help import GROUPS
from ringcast.research import bench
from ringcast.research.catalogue import STUDIES, usage
from spark_batch.__main__ import parser as spark_parser

COLUMNS = 88
_ARGUMENT = re.compile(r"\[(?:[^][]|\[[^]]*])*]|\(.*?\)|-\S+(?: [A-Z{]\S*)?|\S+")
"""A piece of a usage line that is not broken: a bracket, or a required option with its value."""


def reference() -> str:
    """A section for each command, in the order of `ringcast --help`."""
    spark = _commands(spark_parser())
    delegated = {name: [spark[name]] for name in cli.SPARK_COMMANDS}
    delegated["bench"] = [bench.parser(part) for part in bench.PARTS]
    commands = _commands(cli.parser())
    names = [name for group in GROUPS.values() for name in group]
    return blocks(*(_section(p) for name in names for p in delegated.get(name, [commands[name]])))


def studies() -> str:
    """A table of the studies with their arguments."""
    rows = [(f"`{usage(name)}`", plain(sentence(study.about))) for name, study in STUDIES.items()]
    return table(("study", "what it does"), rows)


def _commands(parser: ArgumentParser) -> dict[str, ArgumentParser]:
    return next((a.choices for a in parser._actions if isinstance(a, argparse._SubParsersAction)), {})


def _section(parser: ArgumentParser) -> str:
    actions = [a for a in parser._actions if a.dest != "help" and a.help != argparse.SUPPRESS]
    return blocks(
        f"## {parser.prog}",
        plain(sentence(parser.description)) if parser.description else "",
        f"```text\n{_usage(parser, actions)}\n```",
        table(("argument", "meaning"), [_argument(action) for action in actions]),
        plain(parser.epilog or ""),
        *map(_section, _commands(parser).values()),
    )


def _usage(parser: ArgumentParser, actions: list[Action]) -> str:
    """Return a command's usage. It is wrapped here, because argparse's line breaks differ between releases of Python."""
    formatter = argparse.HelpFormatter(parser.prog, width=sys.maxsize)
    formatter.add_usage(None, actions, parser._mutually_exclusive_groups, prefix="")
    lines = [parser.prog]
    for argument in _ARGUMENT.findall(formatter.format_help().removeprefix(parser.prog)):
        if len(lines[-1]) + len(argument) >= COLUMNS:
            lines.append(" " * len(parser.prog))
        lines[-1] += f" {argument}"
    return "\n".join(lines)


def _argument(action: Action) -> tuple[str, str]:
    name = ", ".join(action.option_strings) or action.metavar or action.dest
    choices = [str(choice) for choice in action.choices or ()]
    codes = ", ".join(f"`{choice}`" for choice in choices)
    meaning = (action.help or "") % vars(action)
    return f"`{name}`", plain(meaning.replace(", ".join(choices), codes)) or codes
