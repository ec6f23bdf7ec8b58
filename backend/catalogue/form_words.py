"""Rewords the command-line options in a file's notes and errors for clients that choose with a form."""

import re

from engine.scenario.read_file import all_formats

_OPTION = re.compile(
    r"(?<![\w-])(other )?--(format|columns|header|channel|active-only)\b(?:([ =])([\w,…-]*[\w…-]))?"
)


def in_form_words(text: str) -> str:
    """Replace each option by the choice of the form, such as `--format gml` by "the format “GML”"."""
    return _OPTION.sub(_as_choice, text)


def _as_choice(found: re.Match[str]) -> str:
    """Word one option. The word after it stays in the sentence, unless it is a value of that option."""
    other, option, separator, word = found.groups("")
    titles = {form.name: form.title for form in all_formats()}
    article = "another" if other else "the"
    match option:
        case "format" if word == "list":
            return "the list of formats"
        case "format" if word in titles:
            return f"{article} format “{titles[word]}”"
        case "columns" if separator == "=" or "," in word:
            return f"{article} choice of columns “{word.replace(',', ', ')}”"
        case "header" if word.isdigit():
            return f"{word} as the line of the header"
    nouns = {
        "format": "choice of the format",
        "columns": "choice of columns",
        "header": "line of the header",
        "channel": "list of channels",
        "active-only": "choice “Only active nodes”",
    }
    return f"{article} {nouns[option]}{separator}{word}"
