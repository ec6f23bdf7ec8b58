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
    """Return whether the MQTT filter `wanted` matches a topic name. `+` matches one level, and a final `#` the rest."""
    if topic.startswith("$") and begins_with_wildcard(wanted):  # [MQTT-4.7.2-1]
        return False
    filter_levels, topic_levels = wanted.split("/"), topic.split("/")
    if filter_levels[-1] == "#":
        filter_levels, topic_levels = filter_levels[:-1], topic_levels[: len(filter_levels) - 1]
    return len(filter_levels) == len(topic_levels) and all(
        pattern in ("+", level) for pattern, level in zip(filter_levels, topic_levels, strict=True)
    )


def covers(wide: str, narrow: str) -> bool:
    """Return whether the MQTT topic filter `wide` matches every topic that the filter `narrow` matches."""
    wide, narrow = (
        "+/#" if wanted == "#" else wanted for wanted in (wide, narrow)
    )  # Every topic has a level.
    # `narrow` is matched as if it were a topic name. Only a final `#` can cover its final `#`.
    if narrow.endswith("/#"):
        return wide.endswith("/#") and matches(wide, narrow[:-2])
    return matches(wide, narrow)
