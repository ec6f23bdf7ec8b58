"""Tests that the parts of a warning give one text for the report and another text for the web UI."""

import doctest

import pytest

from engine.core import warning_text
from engine.core.warning_kinds import Advice, WarningKind
from engine.core.warning_text import either, in_report, in_web_ui, parameter, titled, with_parameters


def both(wording):
    return in_report(wording), in_web_ui(wording, {"tx_dbm": "Power"}, {"hello_s": "Hello", "mode": "Mode"})


def test_the_example_in_the_docstring_is_true():
    failed, attempted = doctest.testmod(warning_text)
    assert (failed, attempted) == (0, 3)


@pytest.mark.parametrize(
    "name", ["tx_dbm", "hello_s", "events[0]", 'a "b', "{0}", "a\nb", "\ufdd0", "\ufdd0text"]
)
def test_the_name_of_a_node_stays_as_it_is(name):
    assert both(f"{name}: {titled('tx_dbm')} {name}") == (f"{name}: tx_dbm {name}", f"{name}: Power {name}")


def test_a_name_without_a_title_stays_and_a_parameter_loses_its_path():
    wording = f"{titled('snr')} {parameter('protocol.params.ttl')} {parameter('tx_dbm')}"
    assert both(wording) == ("snr protocol.params.ttl tx_dbm", "snr ttl tx_dbm")


def test_alternative_phrases_can_have_parts():
    wording = either(f"set {parameter('hello_s')}", f"raise {titled('tx_dbm')}{either(' here', ' there')}")
    assert both(wording) == ("set hello_s", "raise Power there")


def test_a_protocols_sentence_gets_the_titles_of_its_parameters_only():
    text = 'mode = "mode" needs protocol.params.hello_s, not self.mode or tx_dbm.'
    assert both(with_parameters(text, ["hello_s", "mode"])) == (
        text,
        'Mode = "mode" needs Hello, not self.mode or tx_dbm.',
    )


def test_the_first_parameter_among_the_parts_is_the_advised_field():
    (warning,) = WarningKind.DEPTH_LIMIT.of(f"{parameter('b')}, {parameter('a')} and {parameter('b')}")
    assert (warning.params, warning.advice) == (("b", "a"), Advice("protocol", "b"))
