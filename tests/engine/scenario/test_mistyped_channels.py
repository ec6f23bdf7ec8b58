"""Tests that a run warns of a publication that misses a subscription whose channel looks alike."""

import pytest

from engine.core.warning_kinds import texts
from engine.networks.formats.ids import notes_on_similar_ids
from tests.engine.support import document_of, play, publish, subscribe

LINE = {"kind": "line", "n": 2}


def run_of(events, protocol="flooding", **more):
    """Return a run with these events on two nodes, at time 0."""
    return play(document_of(protocol, LINE, events, 40, **more), until=0)


def warned(run):
    """Return the first sentence of each of the run's warnings about mistyped channels."""
    return [
        warning.partition(". The names")[0]
        for warning in texts(run.warnings())
        if "case or spaces" in warning
    ]


@pytest.mark.parametrize(
    ("protocol", "wanted", "name", "warns"),
    [
        ("flooding", "news", "News", True),
        ("flooding", "news ", "news", True),
        ("flooding", "room 1", "Room1", True),
        ("flooding", "straße", "STRASSE", True),
        ("flooding", "News", "News", False),
        ("flooding", "news", "new", False),
        ("flooding", "cafe", "café", False),
        ("flooding", "Home/#", "home/door", False),
        ("hash", "news", "News", True),
        ("hash", "Home/#", "home/door", True),
        ("hash", "home/+/open", "home/door/ open", True),
        ("hash", "home/#", "home/Door", False),
        ("hash", "Home/#", "garden/door", False),
    ],
)
def test_channel_names_that_differ_only_in_case_or_spaces_cause_a_warning(protocol, wanted, name, warns):
    expected = f'events[1] publishes on "{name}", but events[0] subscribes to "{wanted}"'
    assert warned(run_of([subscribe("0", wanted), publish("1", 1, name)], protocol)) == [expected] * warns


@pytest.mark.parametrize(
    ("protocol", "wanted", "name", "shown"),
    [
        ("flooding", "caf\u00e9", "cafe\u0301", (r"cafe\u0301", r"caf\u00e9")),
        ("flooding", "tv", "\uff54\uff56", (r"\uff54\uff56", "tv")),
        ("flooding", "news", "ne\u200bws", (r"ne\u200bws", "news")),
        ("flooding", "news", "news.", ("news.", "news")),
        ("hash", "caf\u00e9/#", "cafe\u0301/a", (r"cafe\u0301/a", r"caf\u00e9/#")),
    ],
)
def test_channels_that_look_alike_are_found_as_ids_are_and_shown_with_their_difference(
    protocol, wanted, name, shown
):
    assert notes_on_similar_ids([wanted.replace("#", "a"), name])
    expected = 'events[1] publishes on "{}", but events[0] subscribes to "{}"'.format(*shown)
    assert warned(run_of([subscribe("0", wanted), publish("1", 1, name)], protocol)) == [expected]


def test_no_mistyped_channel_warning_if_there_are_only_publications_or_only_subscriptions():
    assert not warned(
        run_of([publish("1", 1, "a"), publish("1", 1, "A"), *(subscribe("0", x) for x in "bB")])
    )


def test_the_mistyped_channel_check_compares_workload_channels_with_those_of_events():
    assert not warned(run_of([subscribe("0", "c1")], workload={"start_s": 1}))
    assert warned(run_of([subscribe("0", "C1")], workload={"start_s": 1})) == [
        'the workload publishes on "c1", but events[0] subscribes to "C1"'
    ]
    assert warned(run_of([publish("0", 1, "c 1")], workload={"start_s": 1})) == [
        'events[0] publishes on "c 1", but the workload subscribes to "c1"'
    ]
    assert warned(
        run_of([publish("0", 1, "Rain")], "hash", workload={"start_s": 1, "content": {"channel": ["rain"]}})
    )


def test_interactive_commands_cause_one_mistyped_channel_warning_that_counts_each_channel_once():
    run = run_of([subscribe("0", "news")])
    assert not warned(run)
    for name in ("News", "News", "NEWS"):
        run.command({"do": "publish", "node": "1", "channel": name})
    assert warned(run) == ['events[1] publishes on "News", but events[0] subscribes to "news" (and 1 more)']
