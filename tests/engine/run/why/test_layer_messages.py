"""Tests the period for which a layer's messages are listed."""

from engine.run.why import layer_messages as listing
from tests.engine.run.why.test_why import again
from tests.engine.support import document_of, play, publish


def test_a_full_list_that_ends_with_a_message_in_flight_covers_the_whole_period(monkeypatch):
    monkeypatch.setattr(listing, "MOST", 1)
    radio = {"kind": "ideal", "delay_s": 0.5}
    run = play(document_of("flooding", {"kind": "line", "n": 2}, [publish("0", 1.9)], 3) | {"radio": radio})
    found = listing.layer_messages(again(run), run.protocol.layers[-1], 1.0, 2.0)
    assert [hop["end"] for hop in found["hops"]] == [None]
    assert found["until"] == 2.0
