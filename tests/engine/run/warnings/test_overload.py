"""Tests the warning about periodic messages that overload the channel."""

import re
import sys
import warnings

import pytest

import ringcast
from engine import registry
from engine.core.warning_kinds import texts
from engine.run.batch import results
from engine.run.report import run_report
from engine.run.run import Run
from ringcast import Protocol, Publication, message
from ringcast.research import meshtasticator
from tests.engine.support import document_of, long_unless, play, publish

TOWN = meshtasticator.FOLDER / "town-20.csv"
SLOW_RADIO = {
    "kind": "log-distance",
    "mac": "simple",
    "bitrate_bps": 1000,
    "tx_dbm": 30,
    "path_loss_db": 13.15,
    "exponent": 4.49,
    "shadowing_db": 0,
    "noise_dbm": -140,
    "sensitivity_dbm": -131.5,
    "carrier_sense_dbm": -134.5,
}


def overloads(texts):
    return [text for text in texts if "overload the channel" in text]


def advised(text):
    return {name: float(value) for name, value in re.findall(r"(\w+) to ([\d.]+) s", text)}


def grid(protocol, radio, duration_s, **params):
    """Simulate a protocol whose other periods are its declared defaults."""
    topology, more = {"kind": "grid", "n": 9}, {"protocol_defaults": "declared", "warmup_s": 0}
    return play(document_of(protocol, topology, [], duration_s, radio=radio, params=params, **more))


@pytest.mark.long
def test_following_the_advice_restores_flooding_at_one_kilobit():
    def town(duration_s, **params):
        workload = {"publishers": 3, "subscribers": 20, "rate_per_s": 0.005, "start_s": 600}
        protocol = {"name": "flooding", "params": params}
        return ringcast.run(
            topology=TOWN,
            radio=SLOW_RADIO,
            protocol=protocol,
            workload=workload,
            duration_s=duration_s,
            engine="interpreted",
        ).report

    with pytest.warns(UserWarning, match="mostly HELLO, overload the channel"):
        before = town(1300, hello_s=1)
    (warning,) = before["warnings"]
    assert "Leave out hello_s" in warning
    after = town(3600)
    assert after["warnings"] == []
    assert before["delivery"]["delivered"] < 0.35 * before["delivery"]["expected"]
    assert after["delivery"]["delivered"] > 0.7 * after["delivery"]["expected"]


@pytest.mark.parametrize(("bitrate_bps", "is_overloaded"), [(3_000, True), (6_000, False)])
def test_the_limit_is_a_quarter_of_the_air_time(bitrate_bps, is_overloaded):
    """The centre and its four neighbours each send a hello of about 26 bytes a second, which is 1,040 bit/s."""
    run = grid("flooding", {"kind": "unit-disk", "bitrate_bps": bitrate_bps}, 30)
    found = overloads(run_report(run)["warnings"])
    assert len(found) == is_overloaded
    assert results(run)["warnings"] == (f"{found[0]}." if found else None)
    for text in found:
        assert "around node 4" in text
        assert int(re.search(r"about (\d+) %", text)[1]) == pytest.approx(100 * 1040 / bitrate_bps, rel=0.15)


@pytest.mark.slow
@pytest.mark.parametrize(
    "protocol",
    [
        "psvr",
        long_unless(False, "psvr2"),
        long_unless(False, "shen"),
        long_unless(False, "source-trees"),
        "brokers",
        "spine",
        long_unless(False, "rb"),
    ],
)
def test_the_advised_periods_are_valid_and_end_the_overload(protocol):
    radio = {"kind": "unit-disk", "bitrate_bps": 5000}
    (warning,) = texts(grid(protocol, radio, 60).warnings())
    assert texts(grid(protocol, radio, 300, **advised(warning)).warnings()) == []


def test_a_period_above_its_limit_gets_another_remedy():
    (warning,) = overloads(texts(grid("flooding", {"kind": "lora", "preset": "long-slow"}, 100).warnings()))
    assert re.search(
        r"hello_s would have to be about \d+ s, but can be at most 60 s.*managed-flooding", warning
    )


class Beats(Protocol):
    beat_s: float = 2.0

    def start(self):
        self.every(self.beat_s, self.tick)
        self.every(0.5, self.think)

    def publish(self, p):
        self.deliver(p)

    def think(self):
        self.count("thoughts")

    def tick(self):
        self.all.beat("x" * 100)

    @message
    def beat(self, sender, text: str):
        self.count("beats")


class FixedBeats(Beats):
    def start(self):
        self.every(1, self.all.beat, "x")


class LambdaBeats(Beats):
    def start(self):
        self.every(1, lambda: self.all.beat("x"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cls", "period"),
    [(Beats, "beat_s"), (FixedBeats, "the period of self.all.beat"), (LambdaBeats, "the period of lambda")],
)
def test_only_the_sending_timer_of_a_class_is_named(cls, period):
    with pytest.warns(UserWarning, match=rf"mostly BEAT, overload the channel.*Raise {period} to \d+ s$"):
        ringcast.run(topology={"kind": "grid", "n": 9}, radio="lora", protocol=cls, duration_s=60)


class RestartedBeats(Beats):
    def start(self):
        self.after(self.random.random(), self.start)
        self.all.beat("x")


@pytest.mark.slow
def test_a_timer_that_restarts_itself_also_causes_a_warning():
    with pytest.warns(UserWarning, match=r"Control messages, mostly BEAT, overload.*Send BEAT less often$"):
        ringcast.run(topology={"kind": "grid", "n": 9}, radio="lora", protocol=RestartedBeats, duration_s=60)


@pytest.mark.parametrize(("period_s", "count"), [(1, 1), (60, 0)])
def test_the_trickle_timers_of_mpl_cause_a_warning_only_if_they_are_fast(period_s, count):
    params = {"control_imin_s": period_s, "control_imax_s": period_s, "control_k": 10}
    topology, protocol = {"kind": "grid", "n": 9}, {"name": "mpl", "params": params}
    events = [{"t": 1, "do": "publish", "node": "4", "channel": "news"}]
    document = {"version": 1, "topology": topology, "radio": {"kind": "lora"}, "protocol": protocol}
    assert len(overloads(texts(play(document | {"events": events, "duration_s": 30}).warnings()))) == count


def test_publications_are_not_blamed_on_the_hellos():
    document = {
        "version": 1,
        "topology": {"kind": "grid", "n": 9},
        "protocol": {"name": "flooding"},
        "duration_s": 20,
        "protocol_defaults": "declared",
        "radio": {"kind": "unit-disk", "bitrate_bps": 10_000},
        "workload": {"rate_per_s": 5, "start_s": 4},
    }
    run = play(document)
    assert results(run)["most_air_time_share"] > 0.1
    assert overloads(texts(run.warnings())) == []


def lora_grid(protocol, events=(), **params):
    """Simulate a class for 20 s on nine nodes, and return its run."""
    (spec,) = registry.register(protocol)
    topology, radio = {"kind": "grid", "n": 9}, {"kind": "lora"}
    return play(
        document_of(
            spec.name, topology, list(events), 20, radio=radio, params=params, protocol_defaults="declared"
        )
    )


class DelayedBeats(Beats):
    def tick(self):
        self.after(self.random.random(), self.all.beat, "x")


class SameByChance(Beats):
    def start(self):
        self.every(2.0, self.tick)


class UnsavedBeats(Beats):
    def start(self):
        self.numbers = (k for k in range(3))
        self.every(self.beat_s, self.tick)


class FailsLater(Beats):
    def think(self):
        assert self.now <= 21.9


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cls", "advice"),
    [
        (DelayedBeats, "Raise beat_s to"),
        (SameByChance, "Raise the period of self.tick to"),
        (UnsavedBeats, "Send BEAT less often"),
        (FailsLater, "Raise the period of self.tick to"),
    ],
)
def test_the_advice_follows_from_what_a_copy_of_the_run_does(cls, advice):
    (warning,) = overloads(texts(lora_grid(cls).warnings()))
    assert advice in warning


class LoudBeats(Beats):
    def think(self):
        if self.now > 20:
            sys.stdout.write("thinking")
            sys.stderr.write("thinking")
            warnings.warn("thinking", stacklevel=1)
        super().think()


@pytest.mark.slow
def test_the_observation_leaves_no_trace(capsys, recwarn):
    asked, other = lora_grid(LoudBeats), Run(lora_grid(LoudBeats).scenario)
    assert "Raise beat_s" in overloads(texts(asked.warnings()))[0]
    assert (tuple(capsys.readouterr()), recwarn.list) == (("", ""), [])
    for run in (asked, other):
        run.advance(30)
    assert run_report(asked) == run_report(other)


class Repeats(Protocol):
    """Repeats the latest publication for ever, and with `floods` also sends it at once."""

    floods: bool = False

    def start(self):
        self.latest = None
        self.every(1, self.repeat)

    def publish(self, p):
        self.latest = p
        if self.floods:
            self.all.data(p)

    def repeat(self):
        if self.latest:
            self.all.data(self.latest)

    @message
    def data(self, sender, p: Publication):
        self.latest = p


@pytest.mark.slow
@pytest.mark.parametrize("floods", [False, True])
def test_publications_are_periodic_if_only_a_timer_sends_them(floods):
    found = overloads(texts(lora_grid(Repeats, [publish("4", 1)], floods=floods).warnings()))
    assert ["Raise the period of self.repeat" in text for text in found] == [True] * (not floods)
