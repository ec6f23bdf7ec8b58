"""Tests that both engines agree on IEEE 802.15.4, whatever happens during a frame, an ACK or a fragmented message."""

import json
from random import Random

import pytest

from engine.core.medium.medium import ACK_DUE, ACK_ON_AIR, AWAITING_ACK, M_STATE, ON_AIR, TURNING, WAITING
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import attempt, differences, seen
from tests.engine.support import long_unless, publish, scenario, subscribe

NODES, BUSY_FROM_S = 14, 12.0
STATES = (WAITING, TURNING, ON_AIR, ACK_DUE, ACK_ON_AIR, AWAITING_ACK)
RADIO = {"kind": "log-distance", "mac": "ieee802.15.4", "tx_dbm": -8, "payload_bytes": 300, "loss": 0.02}


def command(r: Random, step: int) -> dict:
    """Return a random command that fails, restores, moves or adds something, or that corrupts messages."""
    a, b = map(str, r.sample(range(NODES), 2))
    place = {"x": r.uniform(0, 70), "y": r.uniform(0, 70)}
    return r.choice(
        [
            {"do": "fail-node", "node": a},
            {"do": "fail-link", "link": [a, b]},
            {"do": "restore-all"},
            {"do": "move-node", "node": a, **place},
            {"do": "add-node", "id": f"new{step}", **place},
            {"do": "corrupt-messages", "share": 0.2},
        ]
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "mobility"),
    [
        ({"fading_db": 3, "coherence_s": 0.01, "field_bytes": 16}, {"kind": "static"}),
        long_unless(False, {"acks": False, "field_bytes": 16}, {"kind": "static"}),
        long_unless(
            False,
            {"field_bytes": 16},
            {"kind": "waypoint", "width_m": 70, "height_m": 70, "speed_m_per_s": 40, "step_s": 0.01},
        ),
    ],
    ids=["fading", "no ACKs", "moving"],
)
def test_both_engines_agree_on_commands_and_snapshots_during_802_15_4_frames(
    settings: dict, mobility: dict
) -> None:
    events = [subscribe(str(v)) for v in range(NODES)]
    events += [publish(str(k % NODES), BUSY_FROM_S + 0.005 * k) for k in range(40)]
    topology = {"kind": "geometric", "n": NODES, "side_m": 70, "range_m": 35}
    document = scenario(
        topology, events, 20.0, radio=RADIO | settings, mobility=mobility, link_selection="off"
    )
    slow, fast = (Run(load_scenario(document), engine=x, trace="all") for x in ("interpreted", "compiled"))
    r, resumed, fragments = Random(1), [], 0
    states = STATES[:3] if settings.get("acks") is False else STATES
    slow.advance(BUSY_FROM_S)
    for step in range(18):
        slow.advance(slow.now + 0.005)
        while states[step % len(states)] not in {
            frame[M_STATE] for frame in slow.simulation.sim.radio.frames
        }:
            slow.advance(slow.now + 0.0001)
            assert slow.now < 20.0
        fast.advance(slow.now)
        given = command(r, step)
        assert len({attempt(lambda run=run, given=given: run.command(given)) for run in (slow, fast)}) == 1
        assert not differences(seen(slow), seen(fast))
        fragments += len(slow.simulation.checkpoint()["radio"]["reassembly"])
        for run in resumed:
            run.advance(slow.now)
            attempt(lambda run=run, given=given: run.command(given))
            assert run.digest == slow.digest
        resumed = [Run.resume(json.loads(json.dumps(fast.snapshot())))]
    assert fragments > 0
