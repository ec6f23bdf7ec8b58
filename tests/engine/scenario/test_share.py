"""Tests that a share link decodes to the scenario that was encoded, and that a damaged link is rejected."""

import base64
import json
import re
import string
import zlib
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT, by_memory
from engine.scenario import share_link
from engine.scenario.scenario import Scenario, load_scenario

DIGEST = "9f2c51d08e7ab346"


def scenario(**changes: Any) -> Scenario:
    """Return a small example scenario with these top-level fields replaced."""
    events = [
        {"t": 0, "do": "subscribe", "node": "a", "channel": "weather"},
        {"t": 60.25, "do": "publish", "node": "d", "channel": "weather"},
        {"t": 80, "do": "fail-link", "link": ["c", "d"]},
    ]
    document = {
        "version": 1,
        "name": "Grüße 🌦",
        "topology": {"kind": "builtin", "name": "psvr-fig5"},
        "protocol": {"name": "psvr", "params": {"root": "r"}},
        "events": events,
        "duration_s": 120,
    }
    return load_scenario({**document, **changes})


def packed(text: bytes) -> str:
    """Return a link fragment with a valid checksum that holds arbitrary bytes."""
    squeeze = zlib.compressobj(9, zlib.DEFLATED, -15, 9, zlib.Z_DEFAULT_STRATEGY, share_link._DICTIONARY)
    body = squeeze.compress(text) + squeeze.flush()
    return "s1." + base64.urlsafe_b64encode(body + zlib.crc32(body).to_bytes(4, "big")).rstrip(b"=").decode()


FRAGMENT = share_link.encode(share_link.Shared(scenario(), engine="1.0.0", digest=DIGEST, end_s=84.5))
OPENED = share_link.Shared(scenario(protocol_defaults="declared", warmup_s=0), "1.0.0", DIGEST, 84.5)
"""A link of an earlier version keeps that version's timers and warm-up."""


def test_decoding_a_share_link_returns_all_encoded_fields() -> None:
    shared = share_link.decode(FRAGMENT)
    assert shared == OPENED
    about = share_link.Shared(scenario(), ENGINE_VERSION, DIGEST, 84.5, 3.0, "Why was 71-52 so late?")
    assert share_link.decode(share_link.encode(about)) == about
    plain = share_link.decode(share_link.encode(share_link.Shared(scenario(), engine="1.0.0")))
    assert (plain.digest, plain.end_s) == (None, None)


def test_decoding_ignores_a_leading_hash_sign_or_url_and_surrounding_whitespace() -> None:
    for text in (f"#{FRAGMENT}", f"https://example.org/play?x=1#{FRAGMENT}", f"  {FRAGMENT}\n"):
        assert share_link.decode(text) == share_link.decode(FRAGMENT)
        assert share_link.content_id(text) == share_link.content_id(FRAGMENT)


def test_share_links_are_short_and_url_safe() -> None:
    assert len(FRAGMENT) < 220
    assert set(FRAGMENT) <= set(string.ascii_letters + string.digits + "-_.")
    many = [{"t": k * 1.5, "do": "fail-node", "node": str(k)} for k in range(100)]
    long = scenario(topology={"kind": "builtin", "name": "leipzig"}, protocol={"name": "psvr"}, events=many)
    assert len(share_link.encode(share_link.Shared(long, engine="1.0.0", digest=DIGEST, end_s=99.0))) < 1_500


def test_equal_scenarios_give_equal_share_links_and_different_share_links_get_different_ids() -> None:
    assert (
        share_link.encode(share_link.Shared(scenario(), engine="1.0.0", digest=DIGEST, end_s=84.5))
        == FRAGMENT
    )
    other = share_link.encode(share_link.Shared(scenario(seed=2), engine="1.0.0", digest=DIGEST, end_s=84.5))
    assert share_link.content_id(other) != share_link.content_id(FRAGMENT)
    assert len(share_link.content_id(FRAGMENT)) == 16
    assert set(share_link.content_id(FRAGMENT)) <= set(string.ascii_letters + string.digits + "-_")


def test_a_stored_share_link_of_format_1_still_decodes() -> None:
    # Written when format 1 was fixed; if this fails, every shared link is broken.
    old = (Path(__file__).parents[2] / "world/link.s1").read_text("utf-8").strip()
    assert share_link.decode(old) == OPENED


@pytest.mark.slow
def test_a_share_link_with_any_altered_character_is_rejected() -> None:
    for at, right in enumerate(FRAGMENT):
        for wrong in string.ascii_letters + string.digits + "-_.#= é":
            if wrong != right:
                with pytest.raises(ScenarioError):
                    share_link.decode(FRAGMENT[:at] + wrong + FRAGMENT[at + 1 :])


def test_a_truncated_or_extended_share_link_is_rejected() -> None:
    for at in range(len(FRAGMENT)):
        with pytest.raises(ScenarioError) as caught:
            share_link.decode(FRAGMENT[:at])
        assert caught.value.path == "link"
        with pytest.raises(ScenarioError):
            share_link.decode(FRAGMENT[:at] + "A" + FRAGMENT[at:] + "A")


@pytest.mark.parametrize(
    ("fragment", "path", "says"),
    [
        ("", "link", "not a share link"),
        ("hello", "link", "not a share link"),
        ("https://example.org/", "link", "not a share link"),
        ("s2." + FRAGMENT[3:], "link", "newer Ringcast"),
        ("s17.x", "link", "newer Ringcast"),
        ("s0.x", "link", "unknown link format"),
        ("s1.", "link", "cut or altered"),
        ("s1.AAAAAAAA", "link", "cut or altered"),
        (FRAGMENT[:-9], "link", "cut or altered"),
        (FRAGMENT.replace(FRAGMENT[9], "+", 1), "link, character", "no link has"),
        (packed(b"[]"), "link", "no scenario inside"),
        (packed(b"{}"), "link", "no scenario inside"),
        (packed(b'{"s":{},"e":"1"}'), "topology", "missing"),
        (packed(b'{"s":{}}'), "link.e", "missing"),
        (packed(b'{"s":{},"e":"1","t":-1}'), "link.t", "out of range"),
        (packed(b'{"s":{},"e":"1","x":1}'), "link.x", "unknown field"),
        (packed(b'{"s":{},"e":"1","q":"two\\nlines"}'), "link.q", "cannot be printed"),
        (packed(b'{"s":{},"s":{}}'), "s", "given twice"),
        (packed(b"not json"), "link, line 1, column 1", "not JSON"),
        (packed(b"\xff"), "link, byte 0", "not UTF-8"),
        (packed(b""), "link", "empty"),
    ],
)
def test_an_invalid_share_link_is_rejected_with_an_explanation(fragment: str, path: str, says: str) -> None:
    with pytest.raises(ScenarioError) as caught:
        share_link.decode(fragment)
    assert caught.value.path.startswith(path)
    assert says in caught.value.problem
    assert caught.value.allowed


@pytest.mark.slow
def test_a_decompression_bomb_in_a_share_link_is_rejected() -> None:
    bomb = packed(b'{"s":"' + b" " * 60_000_000 + b'"}')
    assert len(bomb) < 100_000
    with pytest.raises(ScenarioError, match=f"at most {MAX_DOCUMENT:,} bytes"):
        share_link.decode(bomb)


@pytest.mark.slow
@settings(max_examples=60, deadline=None)
@given(
    st.text(max_size=100),
    st.integers(0, 2**63 - 1),
    st.lists(
        st.tuples(st.floats(0, 1e6), st.text("abc 1ü", min_size=1, max_size=9).filter(str.strip)), max_size=20
    ),
    st.none() | st.floats(0, 1e6),
)
def test_random_scenarios_survive_a_round_trip_through_a_share_link(
    name: str, seed: int, subscriptions: list[tuple[float, str]], end: float | None
) -> None:
    events = [{"t": t, "do": "subscribe", "node": node, "channel": "c"} for t, node in subscriptions]
    made = load_scenario(
        json.dumps({**json.loads(scenario().model_dump_json()), "name": name, "seed": seed, "events": events})
    )
    assert share_link.decode(
        share_link.encode(share_link.Shared(made, engine="9.9", end_s=end))
    ) == share_link.Shared(made, "9.9", None, end)


def test_view_parameters_after_a_share_link_are_ignored() -> None:
    link = share_link.encode(share_link.Shared(scenario(), "2.3.0", DIGEST, 90.0))
    address = f"http://host/#{link}&view=ring&node=a%23b&then=pause"
    assert share_link.decode(address) == share_link.decode(link)
    assert share_link.content_id(address) == share_link.content_id(link)
    with pytest.raises(ScenarioError, match="cut or altered"):
        share_link.decode(f"{link[:-1]}&view=ring")


@pytest.mark.parametrize(("limit", "unit"), [("MAX_DOCUMENT", "bytes"), ("MAX_FRAGMENT", "characters")])
def test_a_link_is_made_up_to_the_size_that_opens_and_refused_beyond_it(monkeypatch, limit, unit):
    shared = share_link.Shared(scenario(), ENGINE_VERSION)
    monkeypatch.setattr(share_link, limit, 1)
    with pytest.raises(ScenarioError, match="too big for a link") as caught:
        share_link.encode(shared)
    size = int(re.search(rf"(\d+) {unit}", str(caught.value.value))[1])
    monkeypatch.setattr(share_link, limit, size)
    assert share_link.decode(share_link.encode(shared)).scenario == shared.scenario
    monkeypatch.setattr(share_link, limit, size - 1)
    with pytest.raises(ScenarioError, match="fewer commands"):
        share_link.encode(shared)


def test_a_network_that_needs_more_memory_than_links_allow_gets_no_link():
    with by_memory(10**11):
        large = scenario(topology={"kind": "ring", "n": 20_001}, events=[])
    with pytest.raises(ScenarioError, match=r"would not open.*20,000"):
        share_link.encode(share_link.Shared(large, "1.0.0"))
