"""Parses JSON strictly, with errors that give the path or the line of the malformed value.

`json` alone keeps the last of two equal keys, accepts NaN, and reports no path. So the parser marks repeated keys, and one
pass over the finished tree raises an error with the path of the first problem.
"""

import json
import math
import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.code import refuse_python
from engine.documents.device_info import SECRET_TEXT, may_have_secrets, refuse_device_info
from engine.documents.limits import MAX_DEPTH, MAX_DOCUMENT
from engine.documents.text import decoded
from engine.documents.wording import path_of

HUGE = 10_000
"""The size in bits from which an integer is rejected, because Python refuses to print very long integers."""
_CAUSES = {
    r"//|/\*|#": "JSON has no comments; remove this comment",
    r"['‘’“”„]": 'text needs straight double quotes, as in "name"',
    r"(True|False|None)\b": "write true, false and null in lower case",
    r"\w++\s*+:": 'the name of a field needs double quotes, as in "name"',
}
"""The cause of a syntax error, by the text at its position."""


class _WithRepeatedKey(dict[str, Any]):
    """An object in which `key` is repeated."""

    key = ""


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Build a JSON object from its pairs, and mark the object if a key is repeated."""
    plain = dict(pairs)
    if len(plain) == len(pairs):
        return plain
    seen: set[str] = set()
    marked = _WithRepeatedKey(plain)
    for key, _ in pairs:
        if key in seen:
            marked.key = key
            break
        seen.add(key)
    return marked


def text_of(data: bytes | str, what: str, max_size: int = MAX_DOCUMENT) -> str:
    """Decode a document, and discard the note about a guessed encoding. Raises ScenarioError like `decoded`."""
    text = decoded(data, what, max_size)[0]
    refuse_device_info(text, what)
    return text


def parse_json(
    data: bytes | str, what: str = "scenario", max_size: int = MAX_DOCUMENT, *, finite: bool = True
) -> Any:
    """Parse a JSON document. Unless `finite` is set, it may contain NaN and infinity, which Python programs write.

    Raises: ScenarioError with line and column for bad syntax, with a path for repeated keys, NaN, infinity,
    lone surrogates and nesting beyond the limit.
    """
    text = text_of(data, what, max_size)
    try:
        tree = json.loads(text, object_pairs_hook=_object)
    except json.JSONDecodeError as e:
        # A Python file gets a more helpful error than the JSON syntax error.
        refuse_python(text, what)
        line = text.split("\n")[e.lineno - 1]
        excerpt = line[max(0, e.colno - 16) : e.colno + 15].strip()
        if may_have_secrets(text):
            excerpt = SECRET_TEXT
        where = f"{what}, line {e.lineno}, column {e.colno}"
        raise ScenarioError(where, excerpt, f"valid JSON ({_cause(e)})", "not JSON") from None
    except RecursionError:
        raise _too_deep(what) from None
    except ValueError:
        # Python refuses to convert an integer with thousands of digits.
        raise _too_long(what) from None
    check_tree(tree, what, finite=finite)
    return tree


def _cause(error: json.JSONDecodeError) -> str:
    """Return the cause of a syntax error. Python's message only says what it expected."""
    rest = error.doc[error.pos :]
    if closing := re.match(r",\s*+([}\]])", rest):
        return f"remove the comma before {closing[1]}"
    if not rest.strip():
        return "the document ends too early; a closing bracket is missing"
    if error.msg.startswith("Expecting ','") and rest[0] in '"{[':
        return "a comma is missing before this"
    return next((cause for pattern, cause in _CAUSES.items() if re.match(pattern, rest)), error.msg)


def plain_tree(data: object, what: str = "scenario") -> Any:
    """Return checked JSON data from bytes, text or already parsed data. Raises ScenarioError like `parse_json`."""
    if isinstance(data, bytes | str):
        return parse_json(data, what)
    check_tree(data, what)
    return data


def _too_long(path: str) -> ScenarioError:
    return ScenarioError(path, "thousands of digits", "numbers within ±1e300", "number too long")


def _too_deep(path: str) -> ScenarioError:
    return ScenarioError(path, "…", f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")


def check_tree(tree: object, what: str = "scenario", *, finite: bool = True) -> None:
    """Raise ScenarioError unless `tree` is valid JSON data with at most MAX_DEPTH levels of nesting.

    `what` names the document in errors. NaN and infinity are accepted only if `finite` is False.
    """
    # Entries are (value, location). A path is built only for an error.
    stack: list[tuple[object, _Location | None]] = [(tree, None)]
    while stack:
        value, location = stack.pop()
        if not isinstance(value, dict | list | tuple):
            if finite or not isinstance(value, float):
                _check_scalar(value, location, what)
            continue
        if isinstance(value, dict):
            _check_keys(value, location, what)
        if location is not None and location.depth >= MAX_DEPTH:
            raise _too_deep(_path(location, what))
        for key, child in value.items() if isinstance(value, dict) else enumerate(value):
            if not _is_surely_valid(child):
                stack.append((child, _Location(key, location)))


def _check_scalar(value: object, place: _Location | None, what: str) -> None:
    """Raise ScenarioError unless the value is valid Unicode text, a finite number of printable size, a Boolean or None.

    `place` is the value's location in the document, and `what` is the document's name, for the error message.
    """
    if isinstance(value, str) and not _is_valid_text(value):
        raise ScenarioError(_path(place, what), ascii(value), "valid Unicode text", "an unpaired surrogate")
    if isinstance(value, float) and not math.isfinite(value):
        raise ScenarioError(_path(place, what), str(value), "a finite number", "not a finite number")
    if isinstance(value, int) and value.bit_length() >= HUGE:
        raise _too_long(_path(place, what))
    if not isinstance(value, str | float | int | None):
        allowed = "text, numbers, lists and objects"
        raise ScenarioError(_path(place, what), type(value).__name__, allowed, "not JSON data")


def _check_keys(fields: dict[Any, Any], place: _Location | None, what: str) -> None:
    """Raise ScenarioError if a JSON object repeats a key, or has a key that is not valid Unicode text.

    `place` is the object's location in the document, and `what` is the document's name, for the error message.
    """
    if isinstance(fields, _WithRepeatedKey):
        path = _path(_Location(fields.key, place), what)
        raise ScenarioError(path, fields.key, "each field at most once", "field given twice")
    for key in fields:
        if not isinstance(key, str) or not (key.isascii() or _is_valid_text(key)):
            raise ScenarioError(_path(place, what), ascii(key), "text as field names", "not a field name")


def _is_valid_text(text: str) -> bool:
    """Whether there is no unpaired surrogate, which JSON can express and UTF-8 cannot."""
    return not any("\ud800" <= c <= "\udfff" for c in text)


def _is_surely_valid(value: object) -> bool:
    """Return True for None, ASCII text and ordinary numbers, which need no further check. False means "check it fully"."""
    if isinstance(value, str):
        return value.isascii()
    if isinstance(value, float):
        return math.isfinite(value)
    return value is None or (isinstance(value, int) and value.bit_length() < HUGE)


class _Location:
    """Where a value is: its key, and the location of the object or list around it."""

    __slots__ = ("depth", "key", "up")

    def __init__(self, key: str | int, up: _Location | None) -> None:
        self.key = key
        self.up = up
        self.depth: int = up.depth + 1 if up is not None else 1


def _path(place: _Location | None, what: str) -> str:
    """Format a location as a path such as `events[2].link`. The root of the document is called `what`."""
    loc: list[str | int] = []
    while place is not None:
        loc.append(place.key)
        place = place.up
    return path_of(loc[::-1]) if loc else what
