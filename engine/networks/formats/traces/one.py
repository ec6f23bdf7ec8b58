"""Reads the connection events of the simulator The ONE, such as `12.5 CONN 3 7 up`.

Source: `StandardEventsReader` in github.com/akeranen/the-one. Its `ConnectivityONEReport` writes the same lines.
"""

import re

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TRACE_S
from engine.networks.formats.cells import is_number
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.moments import Moments
from engine.networks.formats.traces.recording import Contact, Recording, time_origin

_CONNECTION = re.compile(r"(?m)^[ \t]*+[\d.eE+-]++[ \t]++CONN[ \t]++\S++[ \t]++\S++[ \t]++(?i:up|down)\b")
_OF_MESSAGES = ("C", "S", "DE", "A", "DR", "R")
_HOST = re.compile(r"\D*+(\d++)", re.ASCII)
_ALLOWED = "seconds, CONN, two hosts, and up or down, such as 12.5 CONN 3 7 up"


def _recognises(content: Content) -> bool:
    return not content.is_xml and content.json is None and _CONNECTION.search(content.text) is not None


def _host(word: str) -> str:
    """Return the address of a host. The ONE ignores letters before it, so `p3` and `3` are the same host."""
    found = _HOST.fullmatch(word)
    return found[1].lstrip("0") or "0" if found else word


def _read(content: Content) -> NetworkFile:
    """Return the link trace in an event file of the simulator The ONE. Each `up` and its `down` form one contact.

    Events about messages are counted and left out. Raises ScenarioError for any other line.
    """
    recording = Recording(content.name)
    events, lines, cells, message_events = [], [], [], 0
    for number, line in enumerate(content.text.split("\n"), 1):
        words, where = line.split(), f"{content.name}, line {number}"
        if not words or words[0].startswith("#"):
            continue
        has_time = len(words) > 3 and is_number(words[0]) and 0 <= float(words[0]) < float("inf")
        if has_time and words[1] in _OF_MESSAGES:
            message_events += 1
            continue
        # A connection event is `time CONN host host up|down`, perhaps followed by the name of an interface.
        if not has_time or words[1] != "CONN" or len(words) not in (5, 6):
            raise ScenarioError(where, line.strip()[:60], _ALLOWED, "not an event of The ONE")
        if words[4].lower() not in ("up", "down"):
            raise ScenarioError(where, words[4][:60], "up or down", "unknown state of a connection")
        a, b = (recording.draft.named(_host(word), where) for word in words[2:4])
        events.append((float(words[0]), a, b, "".join(words[5:]), words[4].lower() == "up"))
        lines.append(number)
        cells.append(words[0])
    origin = time_origin(min((event[0] for event in events), default=0.0), recording.draft.notes)
    Moments(content.name, lines, cells, [event[0] - origin for event in events]).check_range(MAX_TRACE_S)
    events.sort(key=lambda event: event[0])
    contacts: list[Contact] = []
    open_contacts: dict[tuple[frozenset[str], str], Contact] = {}  # by the two hosts and their interface
    # A repeated `up`, and a `down` without an `up`, change nothing. A contact that is never closed has no end.
    for t, a, b, interface, is_up in events:
        key, t = (frozenset((a, b)), interface), round(t - origin, 6)
        if is_up:
            open_contacts.setdefault(key, Contact(t, None, a, b))
        elif key in open_contacts:
            contacts.append(open_contacts.pop(key)._replace(end_s=t))
    recording.add_contacts([*contacts, *open_contacts.values()])
    recording.note_first_failures((t - origin, a, b, is_up) for t, a, b, _, is_up in events)
    if message_events:
        recording.draft.notes.append(f"events about messages left out: {message_events:,}")
    return recording.finish("one", f"read as connection events of The ONE: {len(events):,} lines")


ONE = Format("one", "connection events of The ONE", _recognises, _read)
