"""Tests the matching, validation and hash keys of content filters and events."""

from itertools import product
from typing import Any

import pytest

from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.documents.content import covers, key, matches, values
from engine.run.environment.topics import Contents
from engine.run.run import Run
from engine.scenario.scenario import load_event, load_scenario

PAIRS: list[tuple[dict[str, Any], dict[str, Any], bool]] = [
    ({"room": "3"}, {"room": "3", "temp": 24.0}, True),
    ({"room": "3", "temp": (20.0, 30.0)}, {"room": "3", "temp": 24.0}, True),
    ({"room": "3", "temp": (20.0, 30.0)}, {"room": "3"}, False),
    ({"temp": (20.0, 30.0)}, {"temp": 31.0}, False),
    ({"temp": (20.0, 30.0)}, {"temp": "warm"}, False),
    ({"tags": "fire"}, {"tags": ("smoke", "fire")}, True),
    ({"channel": "weather/#"}, {"channel": "weather/munich/rain"}, True),
    ({"channel": "weather/#"}, {"channel": "weather"}, True),
    ({"channel": "weather/+"}, {"channel": "weather/munich"}, True),
    ({"channel": "weather/+"}, {"channel": "weather/munich/rain"}, False),
    ({"channel": "weather/+/rain"}, {"channel": "weather/munich/rain"}, True),
    ({"channel": "weather"}, {"channel": "weather/munich"}, False),
]


@pytest.mark.parametrize(("wanted", "event", "expected"), PAIRS)
def test_content_filters_match_the_expected_events_and_matching_events_have_the_filters_hash_keys(
    wanted: dict[str, Any], event: dict[str, Any], expected: bool
) -> None:
    assert matches(wanted, event) == expected
    if expected:
        found = {key(name, x) for name, given in event.items() for x in values(given)}
        assert {key(name, x) for name, x in wanted.items()} <= found


FILTERS: list[dict[str, Any]] = [
    {"channel": "weather/#"},
    {"channel": "weather/+"},
    {"channel": "weather/+/#"},
    {"channel": "weather/+/rain"},
    {"channel": "weather/munich"},
    {"channel": "weather"},
    {"temp": (20.0, 30.0)},
    {"temp": (25.0, 30.0)},
    {"temp": 25.0},
    {"temp": (25.0, 30.0), "channel": "weather"},
    {"temp": "warm"},
]
EVENTS: list[dict[str, Any]] = [
    *(
        {"channel": "/".join(path)}
        for n in range(4)
        for path in product(("weather", "munich", "rain"), repeat=n)
        if n
    ),
    *({"temp": x, **more} for x in (20.0, 25.0, 27.0, 30.0, "warm") for more in ({}, {"channel": "weather"})),
]


def test_a_content_filter_covers_another_exactly_if_it_matches_every_event_that_the_other_matches() -> None:
    topics = Contents()
    numbers = [topics.filter(wanted) for wanted in FILTERS]
    for wide in FILTERS:
        for narrow in FILTERS:
            expected = all(matches(wide, event) for event in EVENTS if matches(narrow, event))
            assert covers(wide, narrow) == expected, (wide, narrow)
            f, other = numbers[FILTERS.index(wide)], numbers[FILTERS.index(narrow)]
            assert f == other or (f in topics.tables.covered_by[other]) == expected


def test_the_match_tables_are_correct_whether_filters_or_events_are_added_first() -> None:
    for filters_first in (True, False):
        topics = Contents()
        for wanted, event, _ in PAIRS:
            if filters_first:
                topics.filter(wanted)
            topics.event(event)
        numbers = [
            (topics.filter(wanted), topics.event(event), expected) for wanted, event, expected in PAIRS
        ]
        tables = topics.tables
        assert [tables.matches[f][e] for f, e, _ in numbers] == [expected for *_, expected in numbers]
        assert all(
            {*tables.filter_keys[f]} <= {NONE, *tables.keys[e]} for f, e, expected in numbers if expected
        )
        assert all(row[-1] == NONE for row in tables.keys)


@pytest.mark.parametrize(
    ("given", "path"),
    [
        ({}, "event"),
        ({"channel": "a", "content": {"b": 1}}, "event"),
        ({"content": {}}, "event.content"),
        ({"content": {"a": [3, 1]}}, "event"),
        ({"content": {"a": ["x", "y"]}}, "event"),
        ({"content": {"a": {"b": 1}}}, "event.content.a"),
        ({"content": {"a": [[1]]}}, "event.content.a"),
    ],
)
def test_an_invalid_subscription_filter_is_refused_with_its_path(given: dict[str, Any], path: str) -> None:
    with pytest.raises(ScenarioError) as refused:
        load_event({"t": 0, "do": "subscribe", "node": "a", **given})
    assert refused.value.path == path


def test_a_channel_based_protocol_refuses_a_publication_by_content() -> None:
    events = [{"t": 0, "do": "publish", "node": "1", "content": {"room": "3"}}]
    document = {"version": 1, "topology": {"kind": "line", "n": 3}, "events": events, "duration_s": 1}
    with pytest.raises(ScenarioError, match="PSVR supports only channels"):
        Run(load_scenario({**document, "protocol": {"name": "psvr"}}))
    Run(load_scenario({**document, "protocol": {"name": "hash"}})).advance(1)


def test_a_content_filter_with_only_a_channel_name_is_the_same_as_a_subscription_to_that_channel() -> None:
    event = {"t": 0, "do": "subscribe", "node": "1"}
    named = load_event({**event, "channel": "news"})
    assert load_event({**event, "content": {"channel": "news"}}) == named
    assert named.model_dump(exclude_none=True)["channel"] == "news"
    wildcard = load_event({**event, "content": {"channel": "news/#"}})
    assert wildcard.model_dump(exclude_none=True)["content"] == {"channel": "news/#"}
