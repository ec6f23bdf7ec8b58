"""Checks that a message or a topic filter is valid and within the network's limits."""

import re

from engine.core.errors import ScenarioError
from engine.documents import topic_filters

MOST_PAYLOAD, MOST_PROPERTIES, LONGEST_TOPIC = 65_536, 65_536, 1024
_NONCHARACTERS = "".join(chr(plane << 16 | low) for plane in range(17) for low in (0xFFFE, 0xFFFF))
_FORBIDDEN = re.compile(f"[\0-\x1f\x7f-\x9f\ud800-\udfff\ufdd0-\ufdef{_NONCHARACTERS}]")
"""Characters for which a broker may close the connection (MQTT 5.0, section 1.5.4)."""


def check(topic: str, payload: bytes, qos: int, properties: bytes = b"") -> None:
    """Check that a message can be published, and raise ScenarioError otherwise."""
    if not (_is_text(topic) and topic_filters.is_valid_name(topic)):
        raise ScenarioError(
            "topic",
            topic,
            f"1 to {LONGEST_TOPIC:,} bytes of text without +, # and control characters",
            "not a topic",
        )
    if len(payload) > MOST_PAYLOAD:
        raise ScenarioError(
            "payload", f"{len(payload):,} bytes", f"at most {MOST_PAYLOAD:,} bytes", "too long"
        )
    if len(properties) > MOST_PROPERTIES:
        allowed = f"at most {MOST_PROPERTIES:,} bytes"
        raise ScenarioError("properties", f"{len(properties):,} bytes", allowed, "too long")
    if qos not in (0, 1):
        raise ScenarioError("qos", qos, "0 or 1", "not supported")


def check_filter(wanted: str) -> None:
    if not (_is_text(wanted) and topic_filters.is_valid_filter(wanted)):
        allowed = "a topic, in which + stands for one level and a final # for all further levels"
        raise ScenarioError("filter", wanted, allowed, "not a topic filter")


def _is_text(topic: object) -> bool:
    return (
        isinstance(topic, str) and not _FORBIDDEN.search(topic) and 0 < len(topic.encode()) <= LONGEST_TOPIC
    )
