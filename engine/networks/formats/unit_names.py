"""Lists the units of length, angle and time, and finds the unit that a column name states."""

import math
import re

from engine.networks.formats.cells import METRES
from engine.networks.formats.titles import word_and_unit

_PREFIXES = {"": 1.0, "kilo": 1000.0, "centi": 0.01, "milli": 0.001}
_METRE_WORDS = ("meter", "meters", "metre", "metres")
LENGTHS = {
    **METRES,
    **{prefix + word: metres for prefix, metres in _PREFIXES.items() for word in _METRE_WORDS},
    **dict.fromkeys(("in", "inch", "inches"), 0.0254),
    **dict.fromkeys(("yd", "yds", "yard", "yards"), 0.9144),
    **dict.fromkeys(("mi", "mile", "miles"), 1609.344),
} | {"dm": 0.1, "foot": 0.3048, "nmi": 1852.0}
ANGLES = {
    **dict.fromkeys(("deg", "degree", "degrees", "°", "º", "dd", "dms", "grad", "dezimalgrad"), 1.0),
    **dict.fromkeys(("rad", "radian", "radians"), 180 / math.pi),
}
_REMARKS = re.compile(
    r"\b(?:decimal|dec|wgs ?84|gps|utm(?: ?\d\d?[a-z]?)?|local|north|east|up|asl|[nexyz])\b"
)
"""Words that column names have in brackets beside a unit, and that do not change the values."""
SECONDS = {
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), 1.0),
    **dict.fromkeys(("ms", "msec", "millis", "milliseconds"), 1e-3),
    **dict.fromkeys(("us", "µs", "microseconds"), 1e-6),
    **dict.fromkeys(("ns", "nanoseconds"), 1e-9),
    **dict.fromkeys(("min", "mins", "minute", "minutes"), 60.0),
    **dict.fromkeys(("h", "hr", "hrs", "hour", "hours"), 3600.0),
    **dict.fromkeys(("d", "day", "days"), 86_400.0),
}


def unit_of_axis(title: str) -> str:
    """Return the unit in the name of an axis, such as `yd` for `x (yd)` and `x_yd`, or ""."""
    if unit := word_and_unit(title)[1]:
        return _REMARKS.sub("", unit.replace("_", " ")).strip(" ,;.")
    *before, last = re.split(r"[\s_./-]+", title.lower())
    return last if before and last in LENGTHS | ANGLES else ""


def unit_in(title: str) -> str:
    """Return the unit in the name of a time, such as `ms` for `time (ms)`, `timeMs` and R's `time..ms.`, or ""."""
    last = re.split(r"[\W_]|(?<=[a-z])(?=[A-Z])", title.rstrip("._"))[-1].lower()
    unit = word_and_unit(title)[1] or (last if last in SECONDS else "")
    return "" if unit in ("utc", "gmt") else unit
