"""A prefix that named one flag of a command in a release still names this flag, although later flags may share it."""

from argparse import ArgumentParser
from functools import cache
from importlib import import_module

import pytest

from backend import cli
from backend.cli._abbreviations import ABBREVIATIONS, expanded
from tests.released.support import case, frozen, versions

AMBIGUOUS = {("run", "--t"), ("run", "--r")}
"""These meant `--trace` and `--report`, but 2.3.0 refused them. A user who meant another flag would overwrite a file."""


def released_prefixes():
    """Return the flag for each unique prefix, by command. The latest release in which a prefix was unique decides."""
    flags, meanings = {}, {}
    for version in versions("flags.json"):
        for command, words in frozen(version, "flags.json").items():
            # A release's file may list only the flags that the release added.
            known = flags[command] = flags.get(command, set()) | {x for x in words if x.startswith("--")}
            for prefix in {flag[:end] for flag in known for end in range(3, len(flag) + 1)}:
                matches = [prefix] if prefix in known else [x for x in known if x.startswith(prefix)]
                if len(matches) == 1 and (command, prefix) not in AMBIGUOUS:
                    meanings.setdefault(command, {})[prefix] = matches[0]
    return meanings


PREFIXES = released_prefixes()


class Recognised(BaseException):
    """Ends a command at its first flag, before the flag has any effect."""


@pytest.fixture
def flags_of(monkeypatch):
    """Provide a function that returns the spellings of the flag that a command takes a word for, or None."""
    convert, build = ArgumentParser._get_values, cache(cli.parser)

    def stop_at_flag(parser, action, words):
        if action.option_strings:
            raise Recognised(action.option_strings)
        return convert(parser, action, words)

    def recognise(command, word):
        argv = [*command.split(), word, "1", "1"]
        try:
            if command in cli.SPARK_COMMANDS:  # `main` would replace the process
                import_module("spark_batch.__main__").parser().parse_args(argv)
            else:
                cli.main(argv)
        except Recognised as recognised:
            return recognised.args[0]
        except SystemExit:
            return None

    monkeypatch.setattr(ArgumentParser, "_get_values", stop_at_flag)
    monkeypatch.setattr(cli, "parser", lambda names: build(tuple(names)))
    return recognise


@pytest.mark.parametrize("command", [case(x or "ringcast", x, slow="bench* sweep cluster") for x in PREFIXES])
def test_every_unique_prefix_of_a_released_flag_still_names_that_flag(flags_of, command):
    lost = {x: flag for x, flag in PREFIXES[command].items() if flag not in (flags_of(command, x) or ())}
    assert not lost, "A new flag shares these prefixes. Rename the flag, or add them to `ABBREVIATIONS`."


def test_only_released_abbreviations_are_kept(flags_of):
    assert all(kept.items() <= PREFIXES[command].items() for command, kept in ABBREVIATIONS.items())
    assert not any(flags_of(command, prefix) for command, prefix in AMBIGUOUS)


@pytest.mark.parametrize(
    ("given", "meant"),
    [
        ("run --ra=30 --p a=b.py --rad lora", "run --range=30 --plugin a=b.py --rad lora"),
        ("run --report=--p -- --p", "run --report=--p -- --p"),
        ("link --ra", "link --ra"),
        ("", ""),
    ],
)
def test_abbreviations_are_expanded_only_where_they_are_flags_of_the_command(given, meant):
    assert expanded(given.split()) == meant.split()
