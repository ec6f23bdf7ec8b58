"""Tests the measured radio's loss in each direction of a link, in both engines, and commands that set one-way loss."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import differences, seen
from tests.engine.support import scenario

NODES = ("a", "b", "c", "d")
LINKS = [["a", "b"], ["c", "b"], ["c", "d"], ["a", "d"]]
QUALITY = [[1.0, 0.6], [0.9, 0.0], [0.0, 0.0], [0.7, 0.5]]
NETWORK = {"kind": "explicit", "nodes": [{"id": node} for node in NODES], "links": LINKS, "quality": QUALITY}


def measured(events: list[dict[str, Any]] | None = None, **radio: Any) -> dict[str, Any]:
    """Return a scenario of 60 s on the radio `measured`, with these events and radio settings."""
    return scenario(NETWORK, events or [], 60.0, radio={"kind": "measured", **radio})


def losses(run: Run) -> dict[str, float]:
    """Return the loss probability of each link direction, keyed as "ab" for the direction from a to b."""
    sim, ids = run.simulation.sim, run.network.ids
    return {
        ids[v] + ids[w]: round(share, 6)
        for v, row in enumerate(sim.loss)
        for w, share in zip(sim.peers[v], row, strict=True)
    }


def test_each_link_direction_has_its_measured_loss_unless_a_command_sets_a_higher_loss() -> None:
    run = Run(load_scenario(measured()))
    own = {"ab": 0, "ba": 0.4, "bc": 0.1, "cb": 0.1, "cd": 0, "dc": 0, "ad": 0.3, "da": 0.5}
    assert losses(run) == own
    run.command({"do": "set-loss", "loss": 0.2, "link": ["a", "b"], "oneway": True})
    assert losses(run) == own | {"ab": 0.2}
    run.command({"do": "loss-burst", "loss": 0.8, "duration_s": 5, "link": ["d", "c"], "oneway": True})
    assert losses(run) == own | {"ab": 0.2, "dc": 0.8}
    run.command({"do": "set-loss", "loss": 0.35})
    assert losses(run) == {key: max(0.35, share) for key, share in own.items()} | {"dc": 0.8}
    run.advance(6)
    run.command({"do": "set-loss", "loss": 0})
    assert losses(run) == own


@pytest.mark.slow
def test_the_measured_radio_retransmits_lost_unicast_messages() -> None:
    """With a loss of 0.5, half of the unicasts are lost without retries, and one in sixteen with three retries."""
    line = {**NETWORK, "nodes": [{"id": "a"}, {"id": "b"}], "links": [["a", "b"]], "quality": [[0.5, 0.5]]}
    events = [{"t": 20, "do": "subscribe", "node": "b", "channel": "c"}]
    events += [{"t": 40 + k / 10, "do": "publish", "node": "a", "channel": "c"} for k in range(400)]
    params = {"hello_timeout_s": 60, "forget_s": 300, "lease_s": 90}
    shares = {}
    for retries in (0, 3):
        radio = {"kind": "measured", "retries": retries}
        run = Run(load_scenario(scenario(line, events, 90.0, radio=radio, params=params)))
        run.advance(90)
        shares[retries] = sum(len(p.delivered) for p in run.publications) / len(run.publications)
    assert shares[0] == pytest.approx(1 / 2, abs=0.08)
    assert shares[3] == pytest.approx(15 / 16, abs=0.04)


@pytest.mark.slow
def test_both_engines_lose_the_same_messages_on_the_measured_radio() -> None:
    events = [
        {"t": 5, "do": "subscribe", "node": "d", "channel": "c"},
        {"t": 12, "do": "set-loss", "loss": 0.6, "link": ["b", "a"], "oneway": True},
        {"t": 15, "do": "add-node", "id": "e", "x": 0, "y": 0, "links": ["a", "c"]},
        {"t": 20, "do": "loss-burst", "loss": 0.9, "duration_s": 6, "link": ["c", "d"], "oneway": True},
        *({"t": 16 + 2 * k, "do": "publish", "node": "b", "channel": "c"} for k in range(20)),
    ]
    runs = [Run(load_scenario(measured(events)), engine=name) for name in ("interpreted", "compiled")]
    for until in (13.3, 24.0, 60.0):
        for run in runs:
            run.advance(until)
        assert not differences(seen(runs[0]), seen(runs[1]))
    assert runs[0].digest == runs[1].digest
    assert views.dropped(runs[0].simulation)["loss"] > 50
    resumed = Run(runs[1].scenario, saved=runs[1].snapshot())
    assert losses(resumed) == losses(runs[0])


def test_links_that_were_not_measured_lose_nothing() -> None:
    run = Run(load_scenario(scenario({"kind": "line", "n": 3}, [], radio={"kind": "measured"})))
    assert set(losses(run).values()) == {0.0}


@pytest.mark.parametrize("do", ["set-loss", "loss-burst"])
def test_a_loss_command_with_oneway_but_no_link_is_refused(do: str) -> None:
    event = {"t": 1, "do": do, "loss": 0.5, "oneway": True} | (
        {"duration_s": 2} if do == "loss-burst" else {}
    )
    with pytest.raises(ScenarioError, match="oneway without a link"):
        load_scenario(measured([event]))
