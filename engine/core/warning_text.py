"""Lets a warning be written once, as an f-string, for both the report and the web UI.

A report names a setting as a document does, and the web UI shows the setting's title in its form. The functions `titled`,
`parameter`, `command_at` and `either` each return such a *part* for an f-string:

>>> wording = f"{command_at(0)}: raise {titled('radio.tx_dbm')} at the node tx_dbm"
>>> in_report(wording)
'events[0]: raise radio.tx_dbm at the node tx_dbm'
>>> in_web_ui(wording, {"radio.tx_dbm": "Transmit power"}, {})
'command 1: raise Transmit power at the node tx_dbm'

All other text stays as it is, such as the names of nodes. A *wording* is a string in which noncharacters delimit the
parts. Unicode reserves these code points for a program's internal use, so a wording must not leave the program, and must
not be cut or change its case. Pass it to `WarningKind.of`, or convert it with `in_report`.
"""

import re
from collections.abc import Collection, Mapping
from typing import NamedTuple

_MARK = "\ufdd0"
_PART = re.compile(f"{_MARK}(text|titled|parameter){_MARK}([^{_MARK}]*){_MARK}([^{_MARK}]*){_MARK}")


class _Part(NamedTuple):
    """A piece of a wording. The web UI shows the title of `shown`, unless `kind` is "text"."""

    kind: str
    written: str
    shown: str

    def __str__(self) -> str:
        return _MARK + _MARK.join(self) + _MARK


def titled(name: str) -> str:
    """Return the part for a field of a scenario, such as `radio.tx_dbm` or `warmup_s`, or for a kind of radio."""
    return str(_Part("titled", name, name))


def parameter(name: str) -> str:
    """Return the part for a parameter of the protocol. `name` may have the prefix `protocol.params.`."""
    return str(_Part("parameter", name, name.removeprefix("protocol.params.")))


def command_at(index: int) -> str:
    """Return the part for an entry of the scenario's `events`."""
    return either(f"events[{index}]", f"command {index + 1}")


def either(for_report: str, for_web_ui: str) -> str:
    """Return the parts for a phrase that differs, such as advice on the command line. Both wordings may have parts."""
    hidden = (part._replace(shown="") for part in _parts(for_report))
    unwritten = (part._replace(written="") for part in _parts(for_web_ui))
    return "".join(map(str, (*hidden, *unwritten)))


def with_parameters(text: str, names: Collection[str]) -> str:
    """Return the wording of a protocol's own sentence, in which these parameters are parts, except between quotes."""

    def marked(word: re.Match[str]) -> str:
        return parameter(word[0]) if word[0].removeprefix("protocol.params.") in names else word[0]

    return re.sub(r'"[^"]*"|\w+(?:[.-]\w+)*', marked, text)


def parameters_in(wording: str) -> list[str]:
    """Return the names of the parameters that the web UI shows, in their order of appearance."""
    return list(dict.fromkeys(x.shown for x in _parts(wording) if x.kind == "parameter" and x.shown))


def in_report(wording: str) -> str:
    """Return the text for reports, rows of sweeps, Python and the command line."""
    return "".join(part.written for part in _parts(wording))


def in_web_ui(wording: str, titles: Mapping[str, str], parameter_titles: Mapping[str, str]) -> str:
    """Return the text for the web UI. A field or a parameter without a title keeps its name."""
    by_kind = {"text": {}, "titled": titles, "parameter": parameter_titles}
    return "".join(by_kind[part.kind].get(part.shown) or part.shown for part in _parts(wording))


def _parts(wording: str) -> list[_Part]:
    """Split a wording into its parts, including the text between them."""
    parts, end = [], 0
    for found in _PART.finditer(wording):
        text, end = wording[end : found.start()], found.end()
        parts += [_Part("text", text, text), _Part(*found.groups())]
    return [*parts, _Part("text", wording[end:], wording[end:])]
