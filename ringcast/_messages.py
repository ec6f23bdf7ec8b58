"""Adapts messages to Python programs: warnings point at the caller's line, and errors name keywords instead of flags."""

import inspect
import re
import shlex
import warnings
from collections.abc import Iterator
from contextlib import contextmanager

from engine.core.errors import ScenarioError
from engine.networks.formats.format import COLUMNS
from ringcast.inputs.input_options import OPTIONS
lazy from engine.scenario.read_file import all_formats  # a run without files needs no reader

_OWN_PACKAGES = ("backend", "ringcast")
_KEYWORDS = {option.flag: name for name, option in OPTIONS.items()} | {
    "--topology": "topology",
    "--mobility": "mobility",
}
_FLAG = re.compile(rf"""(?<![\w-])({"|".join(_KEYWORDS)})\b(?:[ =]((?:'[^']*'|"'")+|[\w,.-]*[\w-]))?""")


def warn(text: str) -> None:
    """Issue a UserWarning for the line that called Ringcast."""
    frame, level = inspect.currentframe(), 1
    while frame is not None and frame.f_globals.get("__name__", "").partition(".")[0] in _OWN_PACKAGES:
        frame, level = frame.f_back, level + 1
    warnings.warn(text, stacklevel=level)


def with_keywords(text: str) -> str:
    """Replace command-line flags in a message by keyword arguments, such as `--columns id,x,y` by `columns="id,x,y"`."""
    # A flag that is directly followed by another flag gets a comma, as between arguments.
    return _FLAG.sub(lambda found: _as_keyword(found) + "," * text.startswith(" --", found.end()), text)


def _as_keyword(found: re.Match[str]) -> str:
    """Rewrite a matched command-line flag (group 1) and the word after it (group 2) as a Python keyword argument.

    If the word is not recognised as a value of the flag, it may be part of the sentence, so it stays as it is.
    """
    name, word = _KEYWORDS[found[1]], found[2] or ""
    match name:
        case "format" if word == "list":
            return "`ringcast topology --format list`"
        case "format" if word in {form.name for form in all_formats()}:
            return f'{name}="{word}"'
        case "columns" if set(word.split(",")) <= set(COLUMNS):
            return f'{name}="{word}"'
        case "active_only":
            return f"{name}=True{found[0].removeprefix(found[1])}"
        case "sheet" if word:
            return f"{name}={shlex.split(word)[0]!r}"
        case "header" | "channel" if word.isdigit():
            return f"{name}={word}"
    return f"{name}={found[0].removeprefix(found[1])}"


@contextmanager
def errors_with_keywords() -> Iterator[None]:
    """Reword a ScenarioError from the `with` block so that it names keyword arguments instead of command-line flags."""
    try:
        yield
    except ScenarioError as error:
        error.path = _KEYWORDS.get(error.path, error.path)
        error.allowed, error.problem = with_keywords(error.allowed), with_keywords(error.problem)
        error.args = (str(error),)
        raise
