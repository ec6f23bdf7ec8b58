"""Tests NumPy's numbers, durations and keyword arguments in the calls that a protocol's class makes."""

import datetime
import json
from datetime import timedelta
from fractions import Fraction

import numpy as np
import pytest

from engine.core.errors import PluginError
from engine.run.run import Run
from ringcast import Protocol, Publication, message
from tests.engine.check.classes import FLOOD, changed, loaded
from tests.engine.plain.test_interface import Logging, nodes, simulate
from tests.engine.support import publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")

EVENTS = [subscribe("2"), publish("0", 1)]


def relaying(time, whole=int):
    """Return a class that relays to the next node after this time, and passes all other numbers as `whole`."""

    class Relay(Protocol):
        def start(self):
            self.every(time, self.all.beat)

        def publish(self, p):
            self.data(None, p)

        @message
        def beat(self, sender):
            self.count("beats", whole(1) > 0)
            self.observe("size", whole(3))

        @message
        def data(self, sender, p: Publication):
            self.deliver(Publication(whole(p.id), whole(p.channel), p.publisher))
            if self.id < 2:
                self.after(time, self.to(whole(self.id + 1)).data, p)

    return Relay


@pytest.mark.parametrize(
    ("time", "seconds", "whole"),
    [
        (np.float64(0.5), 0.5, np.int64),
        (np.float32(0.5), 0.5, np.uint8),
        (np.longdouble(0.5), 0.5, np.array),
        (np.array(0.5), 0.5, np.int32),
        (np.int64(1), 1, int),
        (Fraction(1, 2), 0.5, int),
        (timedelta(milliseconds=500), 0.5, int),
        (np.timedelta64(500_000_000, "ns"), 0.5, int),
    ],
    ids=repr,
)
@pytest.mark.slow
def test_other_numbers_and_durations_give_the_run_of_pythons_numbers_also_after_a_snapshot(
    time, seconds, whole
):
    expected = simulate(relaying(seconds), EVENTS, 4)
    assert expected.publications[0].delivered[2][0] == pytest.approx(1.02 + 2 * seconds)
    resumed = Run.resume(
        json.loads(json.dumps(simulate(relaying(time, whole), EVENTS, 4, until=1.2).snapshot()))
    )
    resumed.advance(4)
    assert resumed.digest == expected.digest
    assert resumed.simulation.sim.own_counters == expected.simulation.sim.own_counters


@pytest.mark.parametrize(
    "time", [np.float64("nan"), np.array([1.0]), timedelta(-1), np.complex64(1)], ids=repr
)
def test_a_value_that_is_no_time_is_refused(time):
    with pytest.raises(PluginError, match="as its time"):
        simulate(relaying(time))


@pytest.mark.parametrize("value", [np.True_, np.float64(1), np.timedelta64(1, "s")], ids=repr)
def test_a_numpy_value_that_is_no_integer_is_not_a_node(value):
    class Wrong(Logging):
        def start(self):
            self.recipients = self.to(value)

    with pytest.raises(PluginError, match="which is not a node"):
        simulate(Wrong)


def test_a_timedelta_is_not_mistaken_for_a_clock():
    class Waiting(Logging):
        def publish(self, p):
            self.after(timedelta(seconds=1), self.note, "name")
            self.after(datetime.timedelta(seconds=2), self.note, "module")

    assert nodes(simulate(Waiting, EVENTS))[0].log == [(2, "name"), (3, "module")]
    for line in ("from datetime import timedelta", "import datetime; datetime.timedelta(1)"):
        assert loaded(changed(FLOOD, "self.deliver(p)", line))


@pytest.mark.parametrize(
    ("top", "line"),
    [
        ("import datetime", "datetime.timedelta(datetime.datetime.now().second)"),
        ("", "import datetime; datetime.timedelta(datetime.date.today().day)"),
        ("", "from datetime import timedelta, datetime"),
    ],
)
def test_a_clock_beside_a_timedelta_is_still_refused(top, line):
    with pytest.raises(PluginError, match="differs from run to run"):
        loaded(top + changed(FLOOD, "self.deliver(p)", line))


class Keywords(Logging):
    def publish(self, p):
        self.after(2, self.retry, 3, p=p, name="late")
        self.after(seconds=1, function=self.note)
        self.beat = self.every(5, self.all.data, p=p)

    def retry(self, tries, p, *, name):
        self.note(tries, p.id, name)

    @message
    def data(self, sender, p: Publication):
        self.note("data", p.id)


def test_timers_pass_keyword_arguments_and_show_them():
    run = simulate(Keywords, EVENTS, until=1)
    timers = run.protocol.nodes.timers(run.simulation.state(), 0)
    assert [(fire.publication, str(call)) for fire, call in timers.items()] == [
        (1, "self.retry(3, p=p1, name='late')"),
        (-1, "self.note()"),
        (-1, "self.all.data(p=p1)"),
    ]
    assert list(next(iter(timers.values())).arguments) == ["tries", "p", "name"]
    assert run.protocol.nodes.publications(run.simulation.state(), 0) == [1]
    resumed = Run.resume(run.snapshot())
    resumed.advance(6)
    assert nodes(resumed)[0].log == [(2,), (3, 3, 1, "late")]
    assert [entry[1:] for entry in nodes(resumed)[1].log] == [("data", 1)]


def test_a_wrong_keyword_is_blamed_on_the_line_that_sets_the_timer():
    class Wrong(Keywords):
        def publish(self, p):
            self.after(1, self.retry, 3, p, nmae="late")

    with pytest.raises(PluginError, match="nmae") as caught:
        simulate(Wrong, EVENTS)
    assert caught.value.line == Wrong.publish.__code__.co_firstlineno + 1
