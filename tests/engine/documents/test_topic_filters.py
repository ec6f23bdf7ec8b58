"""Tests topic filters with the examples of MQTT 3.1.1, section 4.7."""

from itertools import product

import pytest

from engine.documents.topic_filters import covers, is_valid_filter, is_valid_name, matches
from engine.run.environment.topics import Contents

EXAMPLES = [
    ("sport/tennis/player1/#", "sport/tennis/player1", True),
    ("sport/tennis/player1/#", "sport/tennis/player1/ranking", True),
    ("sport/tennis/player1/#", "sport/tennis/player1/score/wimbledon", True),
    ("sport/#", "sport", True),
    ("#", "sport/tennis", True),
    ("sport/tennis/+", "sport/tennis/player1", True),
    ("sport/tennis/+", "sport/tennis/player1/ranking", False),
    ("sport/+", "sport", False),
    ("sport/+", "sport/", True),
    ("+/+", "/finance", True),
    ("/+", "/finance", True),
    ("+", "/finance", False),
    ("#", "$SYS/monitor/Clients", False),
    ("+/monitor/Clients", "$SYS/monitor/Clients", False),
    ("$SYS/#", "$SYS/monitor/Clients", True),
    ("$SYS/monitor/+", "$SYS/monitor/Clients", True),
    ("ACCOUNTS", "Accounts", False),
    ("/finance", "finance", False),
]


@pytest.mark.parametrize(("wanted", "topic", "expected"), EXAMPLES)
def test_topic_filters_match_as_in_the_examples_of_the_mqtt_standard(wanted, topic, expected):
    assert matches(wanted, topic) == expected


def test_wildcards_are_valid_only_as_whole_levels_of_a_filter():
    assert all(map(is_valid_filter, ["#", "sport/tennis/#", "+", "+/tennis/#", "sport/+/player1", "/"]))
    assert not any(map(is_valid_filter, ["sport/tennis#", "sport/tennis/#/ranking", "sport+"]))
    assert [is_valid_name(topic) for topic in ("Accounts payable", "a/+", "a#")] == [True, False, False]


def test_a_topic_filter_covers_another_exactly_if_it_matches_every_topic_that_the_other_matches():
    def paths(levels, most):
        return ["/".join(path) for n in range(1, most + 1) for path in product(levels, repeat=n)]

    filters = list(filter(is_valid_filter, paths(["a", "$b", "+", "#"], 3)))
    matched = {f: {topic for topic in paths(["a", "$b", "c"], 4) if matches(f, topic)} for f in filters}
    for order in (filters, filters[::-1]):
        topics = Contents()
        number = {f: topics.filter({"channel": f}) for f in order}
        for wide, narrow in product(filters, repeat=2):
            expected = matched[narrow] <= matched[wide]
            assert covers(wide, narrow) == expected, (wide, narrow)
            assert wide == narrow or (number[wide] in topics.tables.covered_by[number[narrow]]) == expected
