"""Tests that runs keep their digests. A change to shared code affects both engines alike, so only a pin detects it."""

from pathlib import Path
from typing import get_args

import pytest

from engine.radios.registry import Models, load_radio
from engine.registry import protocol, protocols
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.pinned.runs import FOLDER, RADIOS, document, outcome, pins, radios


@pytest.mark.parametrize(("name", "radio"), [(name, radio) for name in protocols() for radio in radios(name)])
def test_a_run_has_its_pinned_digest(name, radio):
    found = outcome(load_scenario(document(name, radio)))
    assert found == pins(name)[radio], f"If the old result was wrong: python -m tests.pinned.runs {name}"
    assert found["deliveries"] or not protocol(name).services


def test_the_pinned_digests_cover_every_protocol_and_every_radio_model():
    assert {path.stem for path in FOLDER.glob("*.json")} == set(protocols())
    assert {type(load_radio(radio)) for radio in RADIOS.values()} == set(get_args(Models))


def test_a_share_link_of_the_first_format_gives_the_same_run_as_in_version_2_0_1():
    link = (Path(__file__).parents[1] / "world" / "link.s1").read_text("utf-8").strip()
    assert outcome(share_link.decode(link).scenario) == {
        "digest": "9c78068c5e72e77c",
        "messages": 3369,
        "deliveries": 1,
    }
