"""Tests scenario documents: loading, the error for each kind of invalid input, canonical JSON and the schemas."""

import copy
import json
from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT, MAX_EVENTS
from engine.networks.topology import load_topology
from engine.radios.ideal import IdealRadio
from engine.scenario.scenario import Scenario, as_document, canonical, in_full, load_event, load_scenario
from engine.scenario.schedule import check_events
from engine.scenario.schemas import NAMES, schema

EXAMPLE: dict[str, Any] = {
    "version": 1,
    "name": "PSVR Fig. 5",
    "seed": 1,
    "topology": {
        "kind": "explicit",
        "nodes": [{"id": "r", "x": 0, "y": 0}, {"id": "e"}, {"id": "c"}, {"id": "a"}, {"id": "d"}],
        "links": [["r", "e"], ["e", "c"], ["c", "a"], ["e", "d"], ["c", "d"]],
    },
    "radio": {"kind": "ideal", "delay_s": 0.01, "loss": 0.0},
    "mobility": {"kind": "static"},
    "protocol": {
        "name": "psvr",
        "params": {"root": "r", "lease_s": 10, "shortcuts": "all-links", "rule": "corrected"},
    },
    "events": [
        {"t": 0, "do": "subscribe", "node": "a", "channel": "c"},
        {"t": 60, "do": "publish", "node": "d", "channel": "c"},
        {"t": 80, "do": "fail-link", "link": ["c", "d"]},
    ],
    "duration_s": 120,
}
EVERY_EVENT: list[dict[str, Any]] = [
    {"t": 0, "do": "subscribe", "node": "a", "channel": "weather"},
    {"t": 1, "do": "unsubscribe", "node": "a", "channel": "weather"},
    {"t": 2, "do": "publish", "node": "d", "channel": "weather", "data": "sunny"},
    {"t": 3, "do": "fail-node", "node": "e"},
    {"t": 4, "do": "restore-node", "node": "e"},
    {"t": 5, "do": "fail-link", "link": ["d", "c"], "oneway": True},
    {"t": 6, "do": "restore-link", "link": ["c", "d"]},
    {"t": 7, "do": "set-loss", "loss": 0.25},
    {"t": 7, "do": "set-loss", "loss": 1, "link": ["r", "e"]},
    {"t": 8, "do": "partition", "nodes": ["r", "e"]},
    {"t": 9, "do": "restore-all"},
    {"t": 10, "do": "move-node", "node": "a", "x": -5, "y": 2.5},
    {"t": 11, "do": "add-node", "id": "new", "x": 1, "y": 1, "links": ["r", "a"]},
    {"t": 12, "do": "fail-link", "link": ["a", "new"]},
    {"t": 13, "do": "corrupt", "node": "*", "layer": "*"},
    {"t": 13, "do": "corrupt", "node": "new", "layer": "tree", "field": "dist", "value": 3},
    {"t": 14, "do": "corrupt", "node": "r", "layer": "pubsub", "field": "ns", "value": [1, 2]},
    {"t": 15, "do": "inject", "to": "c", "from": "d", "message": "Sub", "fields": {"ch": 0, "pos": [1, 2]}},
    {"t": 16, "do": "corrupt-messages", "share": 0.5},
]


def changed(change: Callable[[dict[str, Any]], object]) -> dict[str, Any]:
    """Return a copy of EXAMPLE that the function `change` has modified."""
    document = copy.deepcopy(EXAMPLE)
    change(document)
    return document


def checked(document: Any) -> Scenario:
    """Load a scenario document, check its events against its network, and return the scenario."""
    scenario = load_scenario(document)
    check_events(scenario, scenario.topology.build(scenario.seed))
    return scenario


def told(error: ScenarioError) -> None:
    """Assert that an error has a path and a remedy, and that its text can be encoded as UTF-8."""
    assert error.path
    assert error.allowed
    assert str(error).encode()


def refusal(document: Any) -> ScenarioError:
    """Assert that loading and checking the document fails with a short one-line error, and return the error."""
    with pytest.raises(ScenarioError) as caught:
        checked(document)
    text = str(caught.value)
    assert "\n" not in text
    assert len(text) < 700
    return caught.value


def test_a_scenario_loads_equally_from_a_dict_a_string_and_bytes() -> None:
    scenario = load_scenario(EXAMPLE)
    text = json.dumps(EXAMPLE)
    assert scenario == load_scenario(text) == load_scenario(text.encode()) == load_scenario("\ufeff" + text)
    assert scenario.protocol.params["lease_s"] == 10
    assert [event.do for event in scenario.events] == ["subscribe", "publish", "fail-link"]
    check_events(scenario, scenario.topology.build(scenario.seed))


def test_every_kind_of_event_is_read_and_written_back() -> None:
    scenario = load_scenario(changed(lambda d: d.update(events=EVERY_EVENT)))
    check_events(scenario, scenario.topology.build(scenario.seed))
    assert load_scenario(as_document(scenario)) == scenario
    assert load_scenario(canonical(scenario)) == scenario
    assert {e["do"] for e in EVERY_EVENT} == {e.do for e in scenario.events}


def test_only_version_topology_and_protocol_are_required() -> None:
    least = {
        "version": 1,
        "topology": {"kind": "line", "n": 2},
        "protocol": {"name": "psvr"},
    }
    scenario = load_scenario(least)
    assert (scenario.seed, scenario.radio, scenario.events) == (1, IdealRadio(delay_s=0.01, loss=0.0), ())
    for field in least:
        error = refusal({k: v for k, v in least.items() if k != field})
        assert (error.path, error.problem) == (field, "missing")


@pytest.mark.parametrize(
    ("change", "path", "says"),
    [
        (lambda d: d.update(version=2), "version", "newer"),
        (lambda d: d.update(version="1"), "version", "1"),
        (lambda d: d.update(sed=3), "sed", "did you mean 'seed'"),
        (lambda d: d.update(seed=-1), "seed", "0 to 9,223,372,036,854,775,807"),
        (lambda d: d.update(seed=2**63), "seed", "0 to 9,223,372,036,854,775,807"),
        (lambda d: d.update(seed=True), "seed", "whole number"),
        (lambda d: d.update(seed=1.5), "seed", "whole number"),
        (lambda d: d.update(name=None), "name", "text"),
        (lambda d: d.update(duration_s=0), "duration_s", "above 0"),
        (lambda d: d.update(duration_s=10**400), "duration_s", "up to 1e6"),
        (lambda d: d.update(duration_s=float("nan")), "duration_s", "finite"),
        (lambda d: d.update(radio=None), "radio", "ideal, measured, unit-disk, log-distance"),
        (lambda d: d["radio"].update(kind="wifi"), "radio.kind", "ideal, measured, unit-disk"),
        (lambda d: d["radio"].update(delay_s=0), "radio.delay_s", "0.0001 to 10"),
        (lambda d: d["radio"].update(loss=1.01), "radio.loss", "0 to 1"),
        (lambda d: d["radio"].update(loss="0"), "radio.loss", "number"),
        (lambda d: d["radio"].update(delay=1), "radio.delay", "did you mean 'delay_s'"),
        (lambda d: d["mobility"].update(kind="walk"), "mobility.kind", "static, waypoint, trace"),
        (lambda d: d["protocol"].update(params=[]), "protocol.params", "object"),
        (lambda d: d["protocol"]["params"].update(deep=d["protocol"]), "protocol", "nesting"),
        (lambda d: d["topology"].update(kind="cube"), "topology.kind", "explicit, geometric"),
        (lambda d: d["topology"].update(kind="rings"), "topology.kind", "'ring'?"),
        (lambda d: d["topology"].pop("kind"), "topology.kind", "one of"),
        (lambda d: d.update(topology=[]), "topology", "object"),
        (lambda d: d["topology"].update(nodes=[]), "topology.nodes", "1 or more"),
        (lambda d: d["topology"]["nodes"][1].update(id=""), "topology.nodes[1].id", "1 to 64"),
        (lambda d: d["topology"]["nodes"][1].update(id="x" * 65), "topology.nodes[1].id", "1 to 64"),
        (lambda d: d["topology"]["nodes"][1].update(id="a\nb"), "topology.nodes[1].id", "printable"),
        (lambda d: d["topology"]["nodes"][1].update(id=True), "topology.nodes[1].id", "text"),
        (lambda d: d["topology"]["nodes"][1].update(id="*"), "topology.nodes[1].id", "every node"),
        (lambda d: d["topology"]["nodes"][1].update(id="r"), "topology.nodes[1].id", "nodes[0]"),
        (lambda d: d["topology"]["nodes"][1].update(x=1), "topology.nodes[1]", "both x and y"),
        (lambda d: d["topology"]["nodes"][0].update(x=1e99), "topology.nodes[0].x", "-1e7 to 1e7"),
        (lambda d: d["topology"]["links"].append(["a", "a"]), "topology.links[5]", "two different"),
        (lambda d: d["topology"]["links"].append(["a", "z"]), "topology.links[5]", "r, e, c, a, d"),
        (lambda d: d["topology"]["links"].append(["e", "r"]), "topology.links[5]", "links[0]"),
        (lambda d: d["topology"]["links"].append(["e"]), "topology.links[5]", "two different"),
        (lambda d: d["topology"]["links"].append("er"), "topology.links[5]", "two different"),
        (lambda d: d["topology"]["links"].append(["e", None]), "topology.links[5][1]", "text"),
        (lambda d: d["topology"].update(range_m=3), "topology", "links, or positions"),
        (lambda d: d["topology"].update(quality=[[1, 1]]), "topology", "one pair"),
        (lambda d: d.update(events={}), "events", "list"),
        (lambda d: d["events"].__setitem__(1, 7), "events[1]", "subscribe"),
        (lambda d: d["events"][1].pop("do"), "events[1].do", "subscribe"),
        (lambda d: d["events"][1].update(do="publsh"), "events[1].do", "'publish'?"),
        (lambda d: d["events"][1].pop("node"), "events[1].node", "1 to 64"),
        (lambda d: d["events"][1].update(nod="a"), "events[1].nod", "did you mean 'node'"),
        (lambda d: d["events"][1].update(t=-1), "events[1].t", "0 to 1e6"),
        (lambda d: d["events"][1].update(t="60"), "events[1].t", "number"),
        (lambda d: d["events"][1].update(data="x" * 1001), "events[1].data", "1,000"),
        (lambda d: d["events"][2].update(oneway=1), "events[2].oneway", "true or false"),
    ],
)
def test_an_invalid_field_is_rejected_with_its_path_and_the_allowed_values(
    change: Any, path: str, says: str
) -> None:
    error = refusal(changed(change))
    if says != "nesting":  # the path of a cycle is as deep as it was followed
        assert error.path == path
    assert says in f"{error.problem} {error.allowed}"


@pytest.mark.parametrize(
    ("event", "path", "says"),
    [
        ({"do": "subscribe", "node": "A", "channel": "c"}, "events[0].node", "did you mean 'a'"),
        ({"do": "fail-node", "node": "zzz"}, "events[0].node", "r, e, c, a, d"),
        ({"do": "fail-link", "link": ["r", "a"]}, "events[0].link", "'r' is linked to e"),
        ({"do": "restore-link", "link": ["r", "zz"]}, "events[0].link", "one of"),
        ({"do": "set-loss", "loss": 0.1, "link": ["r", "a"]}, "events[0].link", "existing link"),
        ({"do": "move-node", "node": "q", "x": 0, "y": 0}, "events[0].node", "one of"),
        ({"do": "partition", "nodes": ["a", "q"]}, "events[0].nodes[1]", "one of"),
        ({"do": "partition", "nodes": ["a", "a"]}, "events[0].nodes", "once"),
        ({"do": "partition", "nodes": []}, "events[0].nodes", "a list of node ids"),
        ({"do": "partition", "nodes": "x*"}, "events[0].nodes", "some of these ids: r, e, c"),
        ({"do": "partition", "nodes": 900}, "events[0].nodes", "the nodes there are"),
        ({"do": "corrupt", "layer": "*"}, "events[0]", "or nodes (several)"),
        ({"do": "corrupt", "node": "r", "nodes": 2, "layer": "*"}, "events[0]", "or nodes (several)"),
        ({"do": "corrupt", "node": "q", "layer": "*"}, "events[0].node", "one of"),
        ({"do": "corrupt", "node": "*", "layer": "*", "value": "x"}, "events[0].value", "list"),
        ({"do": "corrupt", "node": "*", "layer": "*", "value": [True]}, "events[0].value", "list"),
        ({"do": "corrupt", "node": "*", "layer": "*", "value": [1] * 1001}, "events[0].value", "1,000"),
        ({"do": "inject", "to": "r", "from": "a", "message": "M"}, "events[0].from", "linked to e"),
        ({"do": "inject", "to": "r", "from": "r", "message": "M"}, "events[0].from", "linked to e"),
        (
            {"do": "inject", "to": "r", "from": "e", "message": "M", "fields": {"x": 0.5}},
            "events[0].fields.x",
            "whole",
        ),
        ({"do": "corrupt-messages", "share": 2}, "events[0].share", "0 to 1"),
        ({"do": "add-node", "id": "r", "x": 0, "y": 0}, "events[0].id", "no node has yet"),
        ({"do": "add-node", "id": "*", "x": 0, "y": 0}, "events[0].id", "every node"),
        ({"do": "add-node", "id": "n", "x": 0, "y": 0, "links": ["n"]}, "events[0].links[0]", "other nodes"),
        ({"do": "add-node", "id": "n", "x": 0, "y": 0, "links": ["q"]}, "events[0].links[0]", "one of"),
        ({"do": "add-node", "id": "n", "x": 0, "y": 0, "links": ["a", "a"]}, "events[0].links", "once"),
    ],
)
def test_an_impossible_event_is_rejected_with_its_path_and_the_allowed_values(
    event: dict[str, Any], path: str, says: str
) -> None:
    error = refusal(changed(lambda d: d.update(events=[{"t": 1, **event}])))
    assert error.path == path
    assert says in error.allowed


@pytest.mark.parametrize(
    ("raw", "path", "says"),
    [
        (b"", "scenario", "content"),
        (b" \n\t", "scenario", "content"),
        (b"{", "scenario, line 1, column 2", "JSON"),
        (b'{"version":1,\n "seed" 2}', "scenario, line 2, column 9", "JSON"),
        (b"[1]", "scenario", "object"),
        (b"\xff\xfe{\x00}", "scenario, byte 4", "UTF-8"),  # UTF-16 with half a character
        (b'{"name": "Gr\x81\xe1e"}', "scenario, byte 12", "UTF-8"),
        (b'{"a":1}\x00', "scenario", "text"),
        (b'{"radio":{"loss":0,"loss":1}}', "radio.loss", "once"),
        (b'{"events":[{"t":1,"t":1}]}', "events[0].t", "once"),
        (b'{"a":NaN}', "a", "finite"),
        (b'{"a":[0,-Infinity]}', "a[1]", "finite"),
        (b'{"a":1e999}', "a", "finite"),
        (b'{"a":"\\ud800"}', "a", "Unicode"),
        (b'{"\\ud800":1}', "scenario", "text"),
        (b"1" * 5_000, "scenario", "1e300"),
        (b"[" * 200_000, "scenario", "nesting"),
        (b'{"a":' * 40 + b"1" + b"}" * 40, "", "nesting"),
        (b" " * (MAX_DOCUMENT + 1), "scenario", "5,000,000"),
    ],
)
def test_malformed_json_is_rejected_with_the_location_of_the_error(raw: bytes, path: str, says: str) -> None:
    error = refusal(raw)
    assert path in ("", error.path)
    assert says in error.allowed


def test_a_scenario_document_above_5_megabytes_is_rejected_before_it_is_parsed() -> None:
    assert "5,000,001" in str(refusal(b"{" * 5_000_001))


def test_python_values_that_are_not_json_data_are_rejected() -> None:
    for strange in ({1, 2}, b"x", object(), complex(1, 2)):
        assert "JSON" in refusal(changed(lambda d, s=strange: d["protocol"]["params"].update(a=s))).problem  # type: ignore[misc]
    assert "field name" in refusal({1: 2}).problem
    error = refusal(changed(lambda d: d["protocol"]["params"].update(a=[10**5000])))
    assert (error.path, error.problem) == ("protocol.params.a[0]", "number too long")


@pytest.mark.slow
def test_a_scenario_with_too_many_events_is_rejected() -> None:
    event = {"t": 0, "do": "restore-all"}
    error = refusal(changed(lambda d: d.update(events=[event] * (MAX_EVENTS + 1))))
    assert (error.path, error.value) == ("events", "100,001 entries")


def test_events_are_ordered_by_time_and_then_by_document_order() -> None:
    times = [5, 0, 5, 3]
    events = [{"t": t, "do": "publish", "node": "a", "channel": f"c{k}"} for k, t in enumerate(times)]
    scenario = load_scenario(changed(lambda d: d.update(events=events)))
    assert [k for k, _ in scenario.in_order()] == [1, 3, 0, 2]
    assert [event.t for event in scenario.events] == times


def test_events_may_refer_to_an_added_node_only_after_its_add_node_event() -> None:
    join = {"t": 5, "do": "add-node", "id": "n", "x": 1, "y": 1, "links": ["r"]}
    late = {"t": 5, "do": "fail-link", "link": ["n", "r"]}
    scenario = load_scenario(changed(lambda d: d.update(events=[join, late])))
    check_events(scenario, scenario.topology.build(1))
    early = {"t": 4, "do": "fail-node", "node": "n"}
    error = refusal(changed(lambda d: d.update(events=[join, early])))
    assert (error.path, "events[0]" in error.allowed, "t = 5" in error.allowed) == (
        "events[1].node",
        True,
        True,
    )
    # Written before it at the same time means executed before it.
    assert refusal(changed(lambda d: d.update(events=[late, join]))).path == "events[0].link"
    assert refusal(changed(lambda d: d.update(events=[join, join]))).path == "events[1].id"


def test_link_events_are_validated_against_the_links_that_earlier_node_moves_create() -> None:
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 3, "y": 0}, {"id": "c", "x": 50, "y": 0}]
    base = changed(lambda d: d.update(topology={"kind": "explicit", "nodes": nodes, "range_m": 5}))
    cut = {"t": 2, "do": "fail-link", "link": ["a", "c"]}
    assert refusal({**base, "events": [cut]}).problem == "no such link"
    move = {"t": 1, "do": "move-node", "node": "c", "x": 4, "y": 0}
    scenario = load_scenario({**base, "events": [cut, move]})
    check_events(scenario, scenario.topology.build(1))
    joined = {"t": 1, "do": "add-node", "id": "n", "x": 50, "y": 1, "links": ["a"]}
    assert "follow from the range" in refusal({**base, "events": [joined]}).allowed
    listed = {key: x for key, x in base["topology"].items() if key != "range_m"} | {"unit": "m"}
    by_radio = refusal({**base, "topology": listed, "radio": {"kind": "log-distance"}, "events": [joined]})
    assert by_radio.problem == "links on a network that derives them from positions"


def test_the_error_for_a_display_name_used_as_a_node_id_suggests_the_id() -> None:
    document = changed(lambda d: d["topology"]["nodes"][3].update(name="71-52"))
    document["events"] = [{"t": 0, "do": "fail-node", "node": "71-52"}]
    assert "has the id 'a'" in refusal(document).allowed


def test_a_single_event_or_topology_can_be_validated_without_a_scenario() -> None:
    assert load_event({"t": 1, "do": "restore-all"}).do == "restore-all"
    with pytest.raises(ScenarioError, match=r"event\.node: missing"):
        load_event({"t": 1, "do": "subscribe", "channel": "c"})
    with pytest.raises(ScenarioError, match=r"topology\.n: out of range"):
        load_topology({"kind": "line", "n": 0})


def test_canonical_json_adds_no_defaults_and_writes_whole_numbers_without_a_fraction() -> None:
    scenario = load_scenario(EXAMPLE)
    full = in_full(scenario)
    assert full["radio"] == {
        "kind": "ideal",
        "delay_s": 0.01,
        "loss": 0.0,
        "order": "fifo",
        "worst_delay_s": 0.1,
    }
    text = canonical(scenario).decode()
    assert json.loads(text) == EXAMPLE
    assert '"duration_s":120,' in text
    assert " " not in text.replace("PSVR Fig. 5", "")


@pytest.mark.slow
@settings(max_examples=60, deadline=None)
@given(
    st.fixed_dictionaries(
        {"seed": st.integers(0, 2**63 - 1), "name": st.text(max_size=50), "duration_s": st.floats(0.001, 1e6)}
    ),
    st.lists(st.sampled_from(EVERY_EVENT), max_size=6),
    st.dictionaries(
        st.text("abcü", min_size=1, max_size=5),
        st.none() | st.booleans() | st.integers() | st.text(max_size=9),
    ),
)
def test_equal_scenarios_have_equal_canonical_json_in_any_key_order_or_layout(
    top: dict[str, Any], events: list[dict[str, Any]], params: dict[str, Any]
) -> None:
    document = {**EXAMPLE, **top, "events": events, "protocol": {"name": "p", "params": params}}
    scenario = load_scenario(document)
    respelt = json.dumps(dict(reversed(document.items())), indent=3)
    assert canonical(load_scenario(respelt)) == canonical(scenario)
    assert load_scenario(canonical(scenario)) == scenario
    assert canonical(scenario.model_copy(update={"seed": scenario.seed ^ 1})) != canonical(scenario)


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(st.data())
def test_a_document_with_a_random_value_either_loads_or_raises_scenario_error(data: st.DataObject) -> None:
    document: Any = {**copy.deepcopy(EXAMPLE), "events": copy.deepcopy(EVERY_EVENT)}
    spot = document
    while True:
        key = data.draw(st.sampled_from(sorted(spot) if isinstance(spot, dict) else range(len(spot))))
        inner = spot[key]
        if not isinstance(inner, dict | list) or not inner or data.draw(st.booleans()):
            break
        spot = inner
    junk = st.recursive(
        st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=5),
        lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=5), inner, max_size=3),
        max_leaves=5,
    )
    spot[key] = data.draw(junk)
    try:
        scenario = checked(document)
    except ScenarioError as refused:
        told(refused)
        return
    assert isinstance(scenario, Scenario)


DOCUMENTS_AND_REQUIRED_FIELDS: dict[str, list[tuple[dict[str, Any], str]]] = {
    "scenario": [(EXAMPLE, "version topology protocol")],
    "topology": [
        (EXAMPLE["topology"], "kind nodes"),
        ({"kind": "line", "n": 3}, "kind n"),
        ({"kind": "builtin", "name": "psvr-fig5"}, "kind name"),
    ],
    "event": [
        ({"t": 2, "do": "publish", "node": "d", "channel": "c", "data": "sunny"}, "t do node"),
        ({"t": 5, "do": "fail-link", "link": ["d", "c"], "oneway": True}, "t do link"),
        ({"t": 9, "do": "inject", "to": "c", "from": "d", "message": "Sub"}, "t do to from message"),
    ],
}


@pytest.mark.parametrize("name", NAMES)
def test_each_json_schema_lists_the_fields_and_required_fields_of_sample_documents(name: str) -> None:
    made = json.loads(json.dumps(schema(name)))
    for document, required in DOCUMENTS_AND_REQUIRED_FIELDS[name]:
        model = made
        if tag := {"topology": "kind", "event": "do"}.get(name):
            assert made["discriminator"]["propertyName"] == tag
            reference = made["discriminator"]["mapping"][document[tag]]
            assert {"$ref": reference} in made["oneOf"]
            model = made["$defs"][reference.removeprefix("#/$defs/")]
            assert model["properties"][tag]["const"] == document[tag]
        assert set(document) <= set(model["properties"])
        assert set(model["required"]) == set(required.split())
        assert model["additionalProperties"] is False


def test_the_scenario_json_schema_lists_fields_and_their_value_ranges() -> None:
    made = schema("scenario")
    assert set(made["properties"]) == {
        *EXAMPLE,
        "workload",
        "clients",
        "compare",
        "expect",
        "link_selection",
        "protocol_defaults",
        "trace_delay_s",
        "warmup_s",
    }
    assert made["properties"]["seed"] | {"title": ""} == {
        "type": "integer", "default": 1, "minimum": 0, "maximum": 2**63 - 1, "title": "",
        "description": "every random choice follows from it: network, timers, losses, traffic and faults",
    }  # fmt: skip
    assert "from" in made["$defs"]["Inject"]["properties"]
    with pytest.raises(ScenarioError, match="did you mean 'scenario'"):
        schema("scenari")
