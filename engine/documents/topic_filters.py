"""Validates and matches topic filters and topic names, as in MQTT 3.1.1, section 4.7.

`/` divides levels. `+` stands for one level; `#`, as the last level, for any number of levels, also for none. MQTT forbids
these two signs anywhere else. Here they are plain characters there, and the run warns, so that older documents still open.
"""


def has_wildcards(wanted: str) -> bool:
    """Whether a filter matches more than its own text."""
    levels = wanted.split("/")
    return "+" in levels or levels[-1] == "#"


def begins_with_wildcard(wanted: str) -> bool:
    """Whether the first level of a filter is a wildcard."""
    return wanted in ("#", "+") or wanted.startswith("+/")


def is_valid_name(topic: str) -> bool:
    """Return whether a topic is valid for publishing, which means that it has no wildcard character [MQTT-4.7.1-1]."""
    return "+" not in topic and "#" not in topic


def is_valid_filter(wanted: str) -> bool:
    """Whether each wildcard is a whole level, and `#` the last one [MQTT-4.7.1-2, MQTT-4.7.1-3]."""
    levels = wanted.split("/")
    if levels[-1] == "#":
        levels.pop()
    return all(level == "+" or is_valid_name(level) for level in levels)


def matches(wanted: str, topic: str) -> bool:
    """Whether a filter matches a topic name."""
    if topic.startswith("$") and begins_with_wildcard(wanted):  # [MQTT-4.7.2-1]
        return False
    levels, found = wanted.split("/"), topic.split("/")
    if levels[-1] == "#":
        levels, found = levels[:-1], found[: len(levels) - 1]
    return len(levels) == len(found) and all(a in ("+", b) for a, b in zip(levels, found, strict=True))


def covers(wide: str, narrow: str) -> bool:
    """Whether the first filter matches whatever the second one matches."""
    wide, narrow = (
        "+/#" if wanted == "#" else wanted for wanted in (wide, narrow)
    )  # Every topic has a level.
    if narrow.endswith("/#"):
        return wide.endswith("/#") and matches(wide, narrow[:-2])
    return matches(wide, narrow)
