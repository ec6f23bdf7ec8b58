"""Tests `self.withhold`, with which a class says why it does not pass a publication on."""

import pytest

import ringcast
from engine.core.errors import PluginError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, play, publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")
LINE = {"kind": "line", "n": 3}
EVENTS = [subscribe("2"), publish("0", 1), publish("2", 2)]
SOURCE = """
from ringcast import Protocol, Publication, message

class Keeping(Protocol):
    def publish(self, p):
        self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        self.deliver(p)
        {call}
"""
SUBCLASS = """
from ringcast import ManagedFlooding

class Mine(ManagedFlooding):
    {member}
"""


def watched(document):
    """Return the finished run, and the calls that its observer got."""
    run, calls = Run(load_scenario(document)), []
    run.simulation.sim.on_withheld = lambda *call: calls.append(call)
    run.advance(document["duration_s"])
    return run, calls


def keeping(tmp_path, call):
    (tmp_path / "keeping.py").write_text(SOURCE.format(call=call))
    ringcast.register(tmp_path / "keeping.py")
    return document_of("keeping", LINE, EVENTS, 5)


def test_the_observer_gets_each_reason_and_the_run_stays_the_same(tmp_path):
    without = play(keeping(tmp_path, "pass"))
    document = keeping(tmp_path, "self.withhold(p, '<b>{too} old')")
    run, calls = watched(document)
    assert calls == [(1, 1, "<b>{too} old"), (1, 2, "<b>{too} old")]
    assert run.digest == play(document).digest == without.digest


@pytest.mark.parametrize("simulate", [play, watched])
@pytest.mark.parametrize(
    ("arguments", "problem"),
    [("p.id, 'old'", "got 1, which is not a publication"), ("p, None", "got None, which is not a string")],
)
def test_bad_arguments_are_refused_with_and_without_an_observer(tmp_path, simulate, arguments, problem):
    with pytest.raises(PluginError, match=rf"self\.withhold\(\) {problem}.*as in self\.withhold\(p, "):
        simulate(keeping(tmp_path, f"self.withhold({arguments})"))


@pytest.mark.parametrize(
    ("links", "params", "expected"),
    [
        (["PB", "BC", "CX"], {"hop_limit": 1}, ("C", "the hop limit of 1 was used up at {node}")),
        (["PB", "BX"], {"mute": ["B"]}, ("B", "{node} is muted, and never repeats")),
        (
            ["PB", "PF", "FB", "BX"],
            {"routers": ["F"]},
            ("B", "{node} heard {sender} repeat it, and stayed silent"),
        ),
    ],
)
def test_managed_flooding_gives_its_reasons(links, params, expected):
    ids = list(dict.fromkeys("".join(links)))
    topology = {"kind": "explicit", "nodes": [{"id": x} for x in ids], "links": [list(x) for x in links]}
    _, calls = watched(document_of("managed-flooding", topology, [publish("P", 1)], 9, params=params))
    assert [(ids[v], reason) for v, _, reason in calls] == [expected]


@pytest.mark.parametrize("member", ["withhold: bool = True", "def withhold(self): raise ValueError"])
def test_a_subclass_of_managed_flooding_may_use_the_name_for_itself(tmp_path, member):
    (tmp_path / "mine.py").write_text(SUBCLASS.format(member=member))
    ringcast.register(tmp_path / "mine.py")
    _, calls = watched(document_of("mine", LINE, [publish("0", 1)], 5, params={"hop_limit": 0}))
    assert calls == [(1, 1, "the hop limit of 0 was used up at {node}")]
