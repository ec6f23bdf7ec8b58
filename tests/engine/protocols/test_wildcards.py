"""Tests subscriptions with wildcards in every protocol."""

import pytest

from engine.core.warning_kinds import texts
from engine.registry import BUILT_IN
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of

BY_CONTENT = [(name, {}) for name, spec in BUILT_IN.items() if spec.by_content]
BY_CONTENT += [
    (name, {"advertisements": 1})
    for name, spec in BUILT_IN.items()
    if any(p.name == "advertisements" for p in spec.all_params())
]
BY_CHANNEL = [name for name, spec in BUILT_IN.items() if spec.services and not spec.by_content]
FILTERS = {"1": "#", "2": "+/rain", "3": "farm/#", "4": "+", "5": "$SYS/#"}
RECEIVERS = {"farm/rain": {1, 2, 3}, "farm": {1, 3, 4}, "town/rain": {1, 2}, "$SYS/rain": {5}}


def request(t, do, node, text, field="channel"):
    """Return an application's command for a topic, which it gives either as its `channel` or in its `content`."""
    about = {"channel": text} if field == "channel" else {"content": {"channel": text}}
    return {"t": t, "do": do, "node": node, **about}


def scenario(name, events, params=None, **more):
    line = {"kind": "line", "n": 6}
    return load_scenario(document_of(name, line, events, 50, params=params or {}, **more))


def played(document, engine="interpreted"):
    """Simulate a scenario for 50 s, and return the run."""
    run = Run(document, engine=engine)
    run.advance(50)
    return run


def receivers(run):
    """Return the set of receiving nodes of each publication."""
    return [set(p.delivered) for p in run.simulation.deliveries.all]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "params"), BY_CONTENT)
def test_wildcards_match_the_same_topics_whether_given_as_channel_or_as_content(name, params):
    digests = set()
    for field in ("channel", "content"):
        events = [request(20, "subscribe", node, wanted, field) for node, wanted in FILTERS.items()]
        events += [request(40 + k, "publish", "0", topic, field) for k, topic in enumerate(RECEIVERS)]
        run = played(scenario(name, events, params))
        assert receivers(run) == list(RECEIVERS.values())
        assert [p.expected for p in run.simulation.deliveries.all] == list(RECEIVERS.values())
        assert not any("wildcard" in warning for warning in texts(run.warnings()))
        digests.add(run.digest)
    assert len(digests) == 1


@pytest.mark.slow
@pytest.mark.parametrize("workload", [None, {"content": {"room": 2}, "start_s": 10}])
@pytest.mark.parametrize(("name", "params"), [("hash", {}), ("rb", {}), ("brokers", {"advertisements": 1})])
def test_a_run_with_a_live_wildcard_subscription_replays_and_resumes_identically(name, params, workload):
    events = [request(t, "publish", "0", "farm/rain") for t in (15, 45)]
    live = Run(scenario(name, events, params, workload=workload))
    live.advance(20)
    live.command({"do": "subscribe", "node": 4, "channel": "#"})
    live.advance(30)
    resumed = Run(live.scenario, saved=live.kept())
    live.advance(50)
    resumed.advance(50)
    assert [set(p.delivered) for p in live.simulation.deliveries.all if p.t in (15, 45)] == [set(), {4}]
    assert live.digest == resumed.digest == played(live.scenario).digest


@pytest.mark.slow
def test_both_engines_agree_on_a_wildcard_subscription_made_during_the_run():
    events = [request(t, "publish", "0", "farm/rain") for t in (15, 45)] + [
        request(20, "subscribe", "4", "#")
    ]
    document = scenario("hash", events, workload={"content": {"room": 2}})
    assert played(document, "compiled").digest == played(document).digest


@pytest.mark.parametrize("field", ["channel", "content"])
@pytest.mark.parametrize("name", BY_CHANNEL)
def test_a_protocol_without_wildcards_warns_about_a_wildcard_subscription(name, field):
    warning = texts(Run(scenario(name, [request(1, "subscribe", "1", "farm/#", field)])).warnings())[0]
    assert warning.startswith('events[0], "farm/#": this protocol has no wildcards')


@pytest.mark.parametrize("field", ["channel", "content"])
@pytest.mark.parametrize(
    ("do", "text", "words"),
    [
        ("subscribe", "sport/tennis#", "whole level"),
        ("subscribe", "sport/#/ranking", "whole level"),
        ("subscribe", "sport+".ljust(64, "x"), "whole level"),
        ("publish", "sport/+", "a published topic has no wildcards"),
    ],
)
def test_a_topic_that_mqtt_forbids_causes_one_warning(do, text, words, field):
    (warning,) = texts(Run(scenario("hash", [request(1, do, "1", text, field)] * 3)).warnings())
    assert words in warning
    assert "(and 2 more)" in warning
    assert len(warning) <= 190  # The socket takes 200, and counts may be longer.
