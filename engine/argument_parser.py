"""Defines the argument parser of all commands. It is here because the backend and the batch jobs share only the engine."""

import sys
from argparse import ArgumentParser
from collections.abc import Iterable
from itertools import takewhile
from typing import Any, NoReturn


class Parser(ArgumentParser):
    """An argument parser that prints a usage error in one line, and refuses abbreviated flags. So do its sub-commands.

    A script that relied on an abbreviation would break as soon as a new flag shared its prefix.
    """

    def __init__(self, **options: Any) -> None:
        super().__init__(**options, allow_abbrev=False)
        self.color = False  # since Python 3.14; `guarded_output` would show the colours as escapes

    def error(self, message: str) -> NoReturn:
        self.exit(2, f"{self.prog}: {message}; see {self.prog} --help\n")

    def parse_known_args(self, args: Iterable[str] | None = None, namespace: Any = None) -> Any:
        """Name the full flags for an abbreviation. argparse might report only its effect, such as a missing argument."""
        words = list(sys.argv[1:] if args is None else args)
        for word in takewhile(self._is_own, words):
            flag, known = word.partition("=")[0], self._option_string_actions
            full = sorted(name for name in known if name.startswith(flag))
            if flag.startswith("--") and flag not in known and full:
                self.error(f"flags cannot be abbreviated: write {' or '.join(full)} instead of {flag}")
        return super().parse_known_args(words, namespace)

    def _is_own(self, word: str) -> bool:
        """Return False for the word that ends this parser's flags: `--`, or the name of a sub-command."""
        return word != "--" and (self._subparsers is None or word.startswith("-"))
