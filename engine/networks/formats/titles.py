"""What the titles of columns mean, in the many words that programs and people have for the same thing."""

import re
from collections.abc import Sequence

from engine.networks.formats.cells import METRES
from engine.networks.formats.geography import LATITUDE, LONGITUDE

_IDS = (
    *("id", "node", "nodeid", "mote", "moteid", "sensor", "sensorid", "device", "station", "name", "label"),
    *("deviceid", "stationid", "nodename", "hostname"),
)
_ENDS = (
    ("source", "target"),
    ("from", "to"),
    ("src", "dst"),
    ("source", "dest"),
    ("source", "destination"),
    ("src", "tgt"),
    ("origin", "destination"),
    ("sender", "receiver"),
    ("transmitter", "receiver"),
    ("tx", "rx"),
    ("parent", "child"),
    ("start", "end"),
    ("von", "nach"),
    ("quelle", "ziel"),
)
_NUMBERED_END = re.compile(
    r"(node|vertex|end|endpoint|device|host|router|sensor|mote|station|site|id)([12ab])"
)
_OF_A_NODE = ("", "id", "node", "nodeid", "name")
_OF_AN_AXIS = ("", "pos", "position", "loc", "location", "coord", "coordinate", "coordinates")
_UNITS = {
    **{unit: unit for unit in METRES},
    **dict.fromkeys(("meter", "meters", "metre", "metres"), "m"),
    **dict.fromkeys(("deg", "degree", "degrees", "dd", "°", "wgs84"), "deg"),
    **dict.fromkeys(("s", "sec", "seconds"), "s"),
}
_WORDS = {
    **{axis + word: axis for axis in "xyz" for word in _OF_AN_AXIS},
    **{word + axis: axis for axis in "xyz" for word in _OF_AN_AXIS},
    **{
        title: end
        for pair in _ENDS
        for word, end in zip(pair, ("source", "target"), strict=True)
        for more in _OF_A_NODE
        for title in (word + more, more + word)
    },
    **dict.fromkeys((*LATITUDE, "gpslat", "gpslatitude", "breite", "breitengrad"), "latitude"),
    **dict.fromkeys((*LONGITUDE, "gpslon", "gpslongitude", "länge", "längengrad"), "longitude"),
    **dict.fromkeys(("time", "t", "timestamp"), "time"),
    "easting": "x",
    "northing": "y",
}
_BRACKETS = re.compile(r"[(\[]([^()\[\]]*)[)\]]")


def word_and_unit(title: str) -> tuple[str, str]:
    """`Pos X (km)` and `pos_x_km` as ("posx", "km"); the unit is empty where the title names none."""
    title = title[:100].lower()
    bracket = _BRACKETS.search(title)
    word = "".join(c for c in _BRACKETS.sub("", title) if c.isalnum())
    if bracket:
        unit = bracket[1].strip().removeprefix("in ")
        return word, _UNITS.get(unit, unit)
    for written, unit in _UNITS.items():
        for suffix in (written, "in" + written):
            if word not in _WORDS and _WORDS.get(word.removesuffix(suffix)) not in (None, "source", "target"):
                return word.removesuffix(suffix), unit
    return word, ""


def columns_of(titles: Sequence[str]) -> dict[str, int]:
    """Where id, name, x, y, z, latitude, longitude, source, target and time are."""
    words = [word_and_unit(title)[0] for title in titles[:200]]
    columns: dict[str, int] = {}
    for pair in _ENDS[:3]:  # `Start` and `End` beside `Source` and `Target` are times
        if set(pair) <= set(words) and not columns:
            columns = {"source": words.index(pair[0]), "target": words.index(pair[1])}
    is_pair = sum(re.fullmatch(r"[a-z]+\d+", word) is not None for word in words) <= 2  # more are nodes
    for column, word in enumerate(words):
        if word in _WORDS:
            columns.setdefault(_WORDS[word], column)
        elif is_pair and (end := _NUMBERED_END.fullmatch(word)):
            columns.setdefault("source" if end[2] in "1a" else "target", column)
    ids = sorted((_IDS.index(word), column) for column, word in enumerate(words) if word in _IDS)
    return columns | {name: column for name, (_, column) in zip(("id", "name"), ids, strict=False)}


def stem_of(title: str) -> str:
    """`node` for `Node 1`, which may be a title or a node; empty for other titles."""
    found = _NUMBERED_END.fullmatch(word_and_unit(title)[0])
    return found[1] if found else ""
