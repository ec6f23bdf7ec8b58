"""Tests that a new run hurries through its start-up at a higher speed, and that a session links to the moment shown."""

from typing import Any

import pytest

from backend.live.playback import fast_start_up
from backend.live.playback.fast_start_up import Hurry, hurrying_speed
from engine.registry import BUILT_IN, protocol
from engine.run.measure.link_measurement import measured_at
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.backend.support import Serving, kind, scenario

WORKLOAD = {"subscribers": 2, "publications": "periodic", "rate_per_s": 0.2, "subscribe_s": 2, "start_s": 30}
PUBLISH = {"t": 21, "do": "publish", "node": "0", "channel": "c"}
PAIR = {"topology": {"kind": "line", "n": 2}, "protocol": {"name": "flooding"}, "duration_s": None}
SLEEPING = {"kind": "unit-disk", "mac": "low-power-listening"}


def hurried(**changes: Any) -> tuple[Run, float]:
    """Return a run at the end of its start-up fast-forward, and the wall time that this takes on a fast machine."""
    run, hurry, wall = Run(load_scenario(scenario(**{"duration_s": 600} | changes))), Hurry(), 0.0
    compared = [Run(run.scenario.of(variant)) for variant in run.scenario.compare]
    while (limit := hurry.limit(run, compared)) is not None:
        before, speed = run.now, hurrying_speed(run, compared)
        run.advance(min(limit, before + max(0.5, speed / 200)))
        wall += (run.now - before) / speed
    return run, wall


def test_start_up_fast_forward_ends_once_the_protocol_converges_if_no_event_is_due() -> None:
    run, _ = hurried()
    assert None not in run.since
    assert run.now - max(t or 0 for t in run.since) <= 0.5


@pytest.mark.parametrize("event", [PUBLISH, {"t": 3, "do": "fail-node", "node": "2"}])
def test_start_up_fast_forward_ends_half_a_second_before_a_scenario_event(event: dict[str, Any]) -> None:
    assert hurried(events=[*scenario()["events"], event])[0].now == event["t"] - 0.5


def test_start_up_fast_forward_does_not_continue_to_a_much_later_scenario_event() -> None:
    assert hurried(events=[{**PUBLISH, "t": 500}])[0].now < 30


def test_start_up_fast_forward_ends_even_if_the_protocol_never_converges() -> None:
    run, wall = hurried(radio={"kind": "ideal", "loss": 1.0})
    assert run.now == 60
    assert wall < 3


def test_start_up_fast_forward_continues_past_generated_traffic_during_link_measurement() -> None:
    params = {"quality_in": 0.9, "quality_out": 0.5}
    run, wall = hurried(
        topology={"kind": "geometric", "n": 8, "mean_degree": 4},
        radio={"kind": "log-distance"},
        protocol={"name": "psvr", "params": params},
        events=[],
        workload={**WORKLOAD, "start_s": 1},
    )
    assert run.now >= measured_at(run) > 10
    assert run.publications
    assert wall < 4


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in BUILT_IN if "publish" in protocol(name).services])
def test_every_protocol_shows_a_publication_within_five_seconds_of_wall_time(name: str) -> None:
    grid = (
        {"kind": "zones", "Z": 2, "clients": 4} if name == "spine" else {"kind": "grid", "rows": 3, "cols": 3}
    )
    run, wall = hurried(topology=grid, protocol={"name": name}, events=[], workload=WORKLOAD)
    before = len(run.publications)
    run.advance(run.now + 0.501)
    assert len(run.publications) > before
    assert wall + 0.5 < 5


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio",
    [{"kind": "unit-disk"}, {"kind": "log-distance"}, {"kind": "log-distance", "mac": "ieee802.15.4"}],
    ids=["unit disk", "CSMA", "IEEE 802.15.4"],
)
def test_the_start_up_fast_forward_on_a_shared_radio_medium_takes_under_2500_ms_of_wall_time(
    radio: dict[str, Any],
) -> None:
    run, wall = hurried(
        topology={"kind": "geometric", "n": 8, "mean_degree": 4},
        radio=radio,
        protocol={"name": "psvr"},
        events=[],
        workload=WORKLOAD,
    )
    assert run.now > measured_at(run)
    assert wall < 2.5


def test_start_up_fast_forward_on_a_shared_medium_ends_30_s_after_link_measurement() -> None:
    radio = {"kind": "unit-disk", "loss": 0.5}
    run, _ = hurried(
        topology={"kind": "geometric", "n": 8, "mean_degree": 4}, radio=radio, events=[], link_selection="off"
    )
    assert None in run.since
    assert run.now == 3 * run.params["hello_s"] + 30  # the handshake takes three hello periods


@pytest.mark.parametrize(
    "radio",
    [{"kind": "ideal"}, SLEEPING, {"kind": "lora"}, {"kind": "lora", "spreading_factor": 12}],
    ids=["ideal", "sleeping", "LoRa", "slowest LoRa"],
)
def test_a_run_hurries_to_its_first_automatic_publication_within_five_seconds(radio: dict[str, Any]) -> None:
    run, wall = hurried(**PAIR, radio=radio, events=[], workload={})
    assert not run.publications
    run.advance(run.now + 0.501)
    assert run.publications
    assert wall < 5


@pytest.mark.slow
def test_a_run_hurries_to_an_automatic_start_long_after_it_has_converged() -> None:
    run, _ = hurried(**PAIR, events=[], workload={"subscribe_s": 200, "publications": "periodic-at-once"})
    assert run.now == run.scenario.workload.start_s - 0.5 > 200


def test_an_automatic_warm_up_on_an_ordinary_radio_leaves_the_start_up_visible() -> None:
    run = Run(load_scenario(scenario(workload={})))
    assert run.scenario.warmup_s
    assert hurrying_speed(run) == 10


@pytest.mark.slow
def test_a_run_hurries_through_the_warm_up_of_a_compared_slow_radio() -> None:
    run, wall = hurried(**PAIR, events=[], compare=[{"radio": SLEEPING}])
    alone = Run(load_scenario(scenario(**PAIR, events=[], radio=SLEEPING)))
    assert 0 <= run.now - alone.scenario.warmup_s <= 5
    assert run.now > 1_000
    assert wall < 4


def test_the_start_up_of_a_slow_radio_without_a_warm_up_is_estimated_once(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    calls = []
    monkeypatch.setattr(fast_start_up, "start_up_s", lambda *_: calls.append(1) or 500.0)
    run, _ = hurried(**PAIR, radio=SLEEPING, warmup_s=0, events=[PUBLISH])
    assert (run.now, calls) == (20.5, [1])


def test_start_up_fast_forward_returns_to_normal_speed_and_does_not_change_the_digest(
    server: Serving,
) -> None:
    document = scenario(events=[{**PUBLISH, "t": 4}])
    with server.viewer(server.create({"scenario": document, "hurry": True})) as owner:
        owner.until(lambda m: kind(m) == "run" and m["hurrying"] is None)
        assert owner.all("welcome")[0]["run"]["hurrying"] == 10
        ended = next(m for m in owner.all("run") if m["hurrying"] is None)
        assert (ended["t"], ended["speed"], ended["playing"]) == (3.5, 1, True)
    plain = Run(load_scenario(document))
    plain.advance(3.5)
    assert ended["digest"] == plain.digest


@pytest.mark.parametrize(
    "message",
    [
        {"type": "pause"},
        {"type": "speed", "value": 1},
        {"type": "command", "ref": 1, "event": {"do": "fail-node", "node": "2"}},
    ],
    ids=lambda message: message["type"],
)
def test_a_request_from_the_session_owner_ends_the_start_up_fast_forward(
    server: Serving, message: dict[str, Any]
) -> None:
    document = scenario(radio={"kind": "ideal", "loss": 1.0})
    with server.viewer(server.create({"scenario": document, "hurry": True})) as owner:
        owner.send(**message)
        assert owner.until(lambda m: kind(m) == "run" and m["hurrying"] is None)["t"] < 60


def test_requesting_a_share_link_encodes_the_shown_time_without_advancing_the_run(server: Serving) -> None:
    session = server.create({"scenario": scenario(), "from_s": 5, "play": False})
    with server.viewer(session) as owner:

        def link() -> share_link.Shared:
            owner.send(type="link")
            return share_link.decode(owner.until("linked")["fragment"])

        def digest() -> str:
            return str(server.http.get(f"/api/sessions/{session['id']}").json()["digest"])

        shared = link()
        assert (shared.end_s, shared.digest) == (5, digest())
        owner.send(type="command", ref=1, event={"do": "fail-node", "node": "2"})
        owner.send(type="seek", t=2)
        shared = link()
        assert (shared.end_s, shared.digest) == (2, digest())
        assert [event.do for event in shared.scenario.events] == ["subscribe", "fail-node"]

        for _ in range(100):  # until only the first of two neighbours has received a broadcast
            owner.send(type="step", what="event")
            if link().digest is None:
                break
        before = digest()
        assert link().digest is None
        assert digest() == before
