"""Recognises the meaning of column names, in the many words that programs and people use for the same thing."""

import re
from collections import Counter
from collections.abc import Sequence
from functools import lru_cache
from itertools import product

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
    r"(node|vertex|end|endpoint|device|host|router|sensor|mote|station|site|id)([12abz])"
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
_WITH_UNITS = tuple(word for word, role in _WORDS.items() if role not in ("source", "target"))
_PAIRED = {
    pair for a, b in _ENDS for more in _OF_A_NODE for pair in ((a + more, b + more), (more + a, more + b))
}
_MEASURE = re.compile(
    r"tx|rx|start|end|cost|weight|dist(ance)?|length|rssi|count|sent|lost|no|nr|year|min|max|width|height|hops"
    r"|channel|floor"
)
_MOVER = re.compile(
    r".*id|vehicle|bus|car|taxi|ship|mmsi|agent|user|person|animal|robot|drone|uav|tag|track(er)?|mac|knoten"
)
_RATIO = re.compile(
    r"(mean|avg|average|median|link|measured)?(pdr|prr|psr|(packet|frame)?(delivery|reception|success)(ratio|rate|probability)?)"
    r"(mean|avg|average|median)?(pct|percent)?"
)
_SHARE = re.compile(
    r"^(?!un[^i]|.*(fail|err|loss|drop)).*(pdr|prr|qualit|reliab|deliver|success)|^(tq|n?lq|prob(ability)?)$"
)
_COUNTS = {
    "sent": re.compile(
        r"(n|num|packets|pkts|frames)?(sent|transmitted|gesendet)(packets|count)?|tx(count|packets)"
    ),
    "received": re.compile(
        r"(n|num|packets|pkts|frames)?(received|recv|rcvd|empfangen)(packets|count)?|rx(count|packets)"
    ),
    "lost": re.compile(r"(n|num|packets|pkts|frames)?(lost|dropped|missed|verloren)(packets|count)?"),
}
_NEIGHBOUR = re.compile(
    r"(preferred)?(parent|neighbou?r|nachbar|nexthop|peer|links|(connected|linked)to)[sn]?(id|node|list|\d+)?s?"
)
_LOSS = re.compile(r"(mean|avg)?(per|plr|(packet|frame)?(loss(ratio|rate)?|errorrate))(pct|percent)?")
_MEANINGS = {
    "attribute": re.compile(
        r"^(w|nr?o?|km|m|key|min|max|row|col(umn)?|([xyz]|lat|lon)\d?)?$|weight|cost|dist|delay|latency|hops|lost|errors|retr|channel|floor"
        r"|(?<!val)id$|^(src|dst)?port|index|unnamed|std(ev)?$|label|name|class|type|group|year"
        r"|^ch(an)?$|^(tx|transmit)(pow|pwr)|^[xyz](source|target|src|dst)$|^(source|target|src|dst)[xyz]$"
    ),
    "duration": re.compile(r"^dur|duration|dauer|^len(gth)?"),
    "time": re.compile(
        r"time|zeit|date$|start|begin|onset|first|since|^end|end$|stop|termin|last|until|(from|to)$|^(von|bis|t\d)$"
    ),
    "state": re.compile(r"stat(e|us)|^event|^action"),
    "property": re.compile(
        r"^(is)?(((un|uni|bi)?direct(ed|ion|ional)|a?symmetric(al)?|wired)(link|edge|connection)?|wire(less)?"
        r"|(in|out)doors?|encrypt(ed|ion)|selected|backbone|vpn)$"
    ),
    "quality": re.compile(
        r"^(p|tq|lqi?|up|value|tx|rx|sent)$|ratio$|pdr|prr|qual|prob|strength|rssi|snr|count|receiv|deliver|connect|link(ed)?$|active"
    ),
}
_SENDERS = {"src", "source", "tx", "from", "send", "sender", "transmitter", "origin", "quelle"}
_RECEIVERS = {"dst", "dest", "destination", "target", "rx", "to", "recv", "receiver", "listener", "empfänger"}
_INBOUND = re.compile(r"(?i)(?<![a-z])(in|inbound|incoming|rx)(?![a-z]|.?(%|percent|pct))")
_BRACKETS = re.compile(r"[(\[]([^()\[\]]*)[)\]]")


def word_and_unit(title: str) -> tuple[str, str]:
    """Split a column name such as `Pos X (km)` or `pos_x_km` into ("posx", "km"). The unit may be empty."""
    return _word_and_unit(title[:100].lower())


@lru_cache(maxsize=4_096)
def _word_and_unit(title: str) -> tuple[str, str]:
    """Split a lower-case column name into its word and its unit, which is in brackets or follows a known word."""
    bracket = _BRACKETS.search(title)
    word = "".join(c for c in _BRACKETS.sub("", title) if c.isalnum())
    if bracket:
        unit = bracket[1].strip().removeprefix("in ")
        return word, _UNITS.get(unit, unit)
    # Without brackets, a unit counts only as the suffix of a known name of an axis or a time, as in `xkm` or `xinkm`.
    for spelling, unit in _UNITS.items() if word.startswith(_WITH_UNITS) else ():
        for suffix in (spelling, "in" + spelling):
            if word not in _WORDS and _WORDS.get(word.removesuffix(suffix)) not in (None, "source", "target"):
                is_plural = spelling == "s" and not re.search(r"[\W_]s$", title)  # `ts`, `timestamps`
                return word.removesuffix(suffix), "" if is_plural else unit
    return word, ""


def columns_of(titles: Sequence[str]) -> dict[str, int]:
    """Return the index of the column named as each role: id, name, x, y, z, latitude, longitude, source, target, time."""
    words = [word_and_unit(title)[0] for title in titles[:200]]
    # The likeliest pair of node columns comes first. Any other role goes to the first column with a matching name.
    columns = dict(zip(("source", "target"), next(iter(pairs_of(titles)), ()), strict=False))
    for column, word in enumerate(words):
        if word in _WORDS:
            columns.setdefault(_WORDS[word], column)
    # Of the columns named like ids, the one that comes first in _IDS is the id, and the next is the display name.
    ranked_ids = sorted((_IDS.index(word), column) for column, word in enumerate(words) if word in _IDS)
    return columns | {name: column for name, (_, column) in zip(("id", "name"), ranked_ids, strict=False)}


def pairs_of(titles: Sequence[str]) -> list[tuple[int, int]]:
    """Every pair of columns whose names may mean the source and the target of links, the likeliest pair first."""
    words = [word_and_unit(title)[0] for title in titles[:200]]
    # Names such as `node1, node2` or `host_a, host_b` are a source and a target, but not in a series `node1` … `node3`.
    numbered = {k: end for k, word in enumerate(words) if (end := _NUMBERED_END.fullmatch(word))}
    stem_counts = Counter(word.rstrip("0123456789") for word in words if word[-1:].isdigit())
    role_by_column = {k: _WORDS.get(word) for k, word in enumerate(words)}
    role_by_column |= {
        k: "source" if end[2] in "1a" else "target" for k, end in numbered.items() if stem_counts[end[1]] <= 2
    }
    measure_columns = {k for k, end in role_by_column.items() if end and _MEASURE.fullmatch(words[k])}

    def unlikeliness(pair: tuple[int, int]) -> tuple[bool, bool, bool]:
        """Rank a pair lower if its names do not match, may be measurements, or are not the commonest names."""
        a, b = words[pair[0]], words[pair[1]]
        names_match = (a, b) in _PAIRED or (pair[0] in numbered and a[:-1] == b[:-1])
        return not names_match, not measure_columns.isdisjoint(pair), (a, b) not in _ENDS[:3]

    sources, targets = (
        [k for k, end in role_by_column.items() if end == name][:20] for name in ("source", "target")
    )
    pairs: list[tuple[int, int]] = []
    # The best pairs are taken first, and each column is used only once.
    for pair in sorted(product(sources, targets), key=unlikeliness):
        if all(map(set(pair).isdisjoint, pairs)):
            pairs.append(pair)
    return sorted(pairs, key=lambda pair: unlikeliness(pair)[1:])


def may_be_measures(titles: Sequence[str], columns: Sequence[int]) -> bool:
    """Whether one of these columns has the name of a counter, a time or another value, such as `tx`, `end` or `cost`."""
    return any(_MEASURE.fullmatch(word_and_unit(titles[k])[0]) for k in columns if k < len(titles))


def are_paired(titles: Sequence[str]) -> bool:
    """Whether two unknown names were made for each other, as `V1` and `V2`, `src_ip` and `dst_ip`, or `u` and `v`."""
    a, b = (word_and_unit(title)[0] for title in [*titles, "", ""][:2])
    for source_prefix, target_prefix in (("source", "target"), ("src", "dst")):
        if a.startswith(source_prefix) and b == target_prefix + (suffix := a.removeprefix(source_prefix)):
            return not meaning_of(suffix)  # ports and floors describe the ends
    # Otherwise the names must differ only in their last characters, and these must be a customary pair.
    return a[:-1] == b[:-1] and a[-1:] + b[-1:] in ("01", "12", "ab", "uv", "ij", "st", "vw")


def sender_first(titles: Sequence[str], ends: tuple[int, int]) -> tuple[int, int]:
    """The columns of two ends, swapped if words in their names, as in `dst_mac`, say that the second end sends."""
    names = (titles[k][:100] if k < len(titles) else "" for k in ends)
    # Each name is split into its words, at punctuation, digits and the capitals of camelCase.
    first_words, second_words = (
        {*map(str.lower, re.split(r"[\W\d_]|(?<=[a-z])(?=[A-Z])", name))} for name in names
    )
    is_reversed = (first_words & _RECEIVERS or second_words & _SENDERS) and not (
        first_words & _SENDERS or second_words & _RECEIVERS
    )
    return ends[::-1] if is_reversed else ends


def moves_ends(titles: Sequence[str], is_sentence: bool) -> bool:
    """Return whether column names show that an edge list's nodes may not be in its first two columns.

    They do if they include a time, or a later pair such as `u, v`. If the names may be a sentence (`is_sentence`), a
    time counts only as the first word.
    """
    is_later = any(are_paired(titles[k : k + 2]) for k in range(1, len(titles[:20])))
    is_timed = any(map(is_time, titles[: 1 if is_sentence else 20]))
    return len(titles) > 2 and not any(map(str.isdigit, titles)) and (is_later or is_timed)


def is_time(title: str) -> bool:
    """Return whether the column name means a time."""
    word = word_and_unit(title)[0]
    return _WORDS.get(word) == "time" or word in ("datetime", "zeit", "zeitstempel", "unixtime", "ts")


def is_id(title: str) -> bool:
    """Return whether the column name means the id of a node, as `device`, `uid` or `vehicle` do."""
    word = word_and_unit(title)[0]
    return word in _IDS or _MOVER.fullmatch(word) is not None


def is_delivery_ratio(title: str) -> bool:
    """Return whether the column name means the share of frames that arrive."""
    return _RATIO.fullmatch(word_and_unit(title)[0]) is not None or _is_percentage_of("received", title)


def is_loss(title: str) -> bool:
    """Return whether the column name means the share of frames that are lost."""
    word, unit = word_and_unit(title)
    return (_LOSS.fullmatch(word) is not None and "db" not in unit) or _is_percentage_of("lost", title)


def may_be_ratio(title: str) -> bool:
    """Return whether the column name means a quality, which is a delivery ratio if its values are shares."""
    return _SHARE.search(word_and_unit(title)[0]) is not None


def is_ratio_back(title: str) -> bool:
    """Return whether the column name means the delivery ratio from the target to the source, as `pdr_ba` does."""
    word = word_and_unit(title)[0]
    return (
        may_be_ratio(title)
        and re.search(r"^(back|rev)|(b(to|2)?a|2(to)?1|back|backward|rev|reverse)$", word) is not None
    )


def is_inbound(title: str) -> bool:
    """Whether the name, such as `pdr_in`, says that a value is about the frames which a node receives."""
    return _INBOUND.search(title[:100]) is not None


def is_count_of(what: str, title: str) -> bool:
    """Return whether the column name means the number of frames that were `sent`, `received` or `lost`."""
    return _COUNTS[what].fullmatch(word_and_unit(title)[0]) is not None and not is_percent(title)


def _is_percentage_of(what: str, title: str) -> bool:
    """Whether it is the name of a count with the unit percent, such as `lost (%)` or `received_pct`."""
    return is_percent(title) and is_count_of(what, re.sub("pct|percent(age)?", "", word_and_unit(title)[0]))


def is_neighbour(title: str) -> bool:
    """Return whether the column name means the parent or the neighbours of a node."""
    return _NEIGHBOUR.fullmatch(word_and_unit(title)[0]) is not None


def is_percent(title: str) -> bool:
    """Whether the name says that the values are percentages. R writes `loss (%)` with dots."""
    return re.search(r"%|pct|percent|loss\.{3,}$", title[:100].lower()) is not None


def meaning_of(title: str) -> str:
    """What the name suggests about a column beside links: `quality`, `state`, `time`, `duration`, or nothing.

    An `attribute`, such as a weight or a distance, is no time, and its 0 does not mean that there is no link.
    Neither does the "no" of a `property`, such as `wireless`.
    """
    if is_delivery_ratio(title) or is_loss(title):
        return "quality"
    word = word_and_unit(title)[0]
    return next((meaning for meaning, pattern in _MEANINGS.items() if pattern.search(word)), "")


def stem_of(title: str) -> str:
    """Return `node` for a numbered name such as `Node 1`, which may be a column name or an id; otherwise ""."""
    found = _NUMBERED_END.fullmatch(word_and_unit(title)[0])
    return found[1] if found else ""
