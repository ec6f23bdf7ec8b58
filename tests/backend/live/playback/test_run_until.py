"""Tests when a run that plays until a layer breaks is paused."""

from backend.live.playback.run_until import Breakpoint
from backend.live.wire.controls import Until
from tests.engine.support import play, scenario


def test_a_layer_that_is_already_wrong_must_heal_before_it_can_break():
    events = [{"t": 8, "do": "fail-link", "link": ["0", "1"]}]
    run = play(scenario({"kind": "line", "n": 3}, events), 0.1)
    breakpoint, stops = Breakpoint(run, Until(type="until", what="layer", name="tree")), []
    for tenths in range(2, 100):
        run.advance(tenths / 10)
        if breakpoint.happened(run):
            stops.append(run.now)
    assert stops == [8]
