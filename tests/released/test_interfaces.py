"""Every released flag, route, field, setting and parameter is still there. Additions are no break."""

import json
import re
from copy import deepcopy
from typing import get_args

import pytest

from backend.live.wire.unions import ClientMessage, ServerMessage
from backend.settings import ROOT, Settings
from engine.registry import BUILT_IN, protocol
from tests.backend.support import Viewer, kind
from tests.released.support import (
    HERE,
    SLOW_SERVERS,
    assert_kept,
    by_kind,
    each,
    each_version,
    frozen,
    get,
    paths,
    spelt_out,
    versions,
    viewer_of,
    without,
)
from tests.released.withdrawn import (
    with_withdrawn_lists,
    without_withdrawn,
    without_withdrawn_figures,
    without_withdrawn_warnings,
)

WITHDRAWN_FLAGS = dict.fromkeys(
    ("bench", "bench interpreted"), frozenset({"--memory-nodes", "--nodes", "--repeat"})
)
"""Version 3.0.0 removed the benchmark `interpreted`, whose flags the plain `bench` also took."""


@each("flags.json", slow="*-bench* *-sweep *-cluster")
def test_released_flags_and_choices_are_still_in_the_help(printed, version, name, then):
    listed = "\n".join(re.findall(r"^  (\S.*?)(?:  |$)", printed(*name.split(), "--help"), re.MULTILINE))
    choices = [word for group in re.findall(r"\{(\S+?)\}", listed) for word in group.split(",")]
    missing = set(then) - {*re.findall(r"--[a-z][\w-]*", listed), *choices}
    assert missing == set(then) & WITHDRAWN_FLAGS.get(name, set())


@each("parameters.json", slow=SLOW_SERVERS)
def test_protocol_parameters_keep_their_released_defaults(answer_of, version, name, then):
    """Links leave defaults out."""
    (served,) = (p for p in answer_of(version, "protocols") if p["name"] == name)
    assert then.items() <= {p["name"]: p["default"] for p in served["params"]}.items()
    if name in BUILT_IN:
        declared = {p.name: p.default for p in protocol(name).all_params()}
        assert then.items() <= json.loads(json.dumps(declared)).items()


@each("settings.json")
def test_released_settings_still_exist(version, name, then):
    assert set(then) <= set(Settings.model_fields)


def gone(now, then):
    """Return the names and fields that are in `then` but missing from `now`."""
    fields = [f"{name}: {field}" for name in then for field in then[name] if field not in now.get(name, ())]
    return [name for name in then if name not in now] + fields


@each_version("http.json")
def test_released_routes_and_their_fields_still_exist(answer_of, version):
    api = answer_of("2.0.1", "openapi.json")  # the routes do not depend on the data folder
    now = {name: schema.get("properties", {}) for name, schema in api["components"]["schemas"].items()}
    for path, methods in api["paths"].items():
        for method, route in methods.items():
            now[f"{method.upper()} {path}"] = [p["name"] for p in route.get("parameters", [])]
    assert gone(now, without_withdrawn(frozen(version, "http.json"))) == []


@each_version("wire.json")
def test_released_websocket_messages_and_their_fields_still_exist(version):
    now = {
        f"{side} {get_args(model.model_fields['type'].annotation)[0]}": model.model_fields
        for side, union in (("client", ClientMessage), ("server", ServerMessage))
        for model in get_args(get_args(union)[0])
    }
    assert gone(now, without_withdrawn(frozen(version, "wire.json"))) == []


@each_version("report.json", slow="2.1.0")
def test_the_run_report_keeps_its_released_keys(report_of, version):
    name = {"2.1.0": "ieee-psvr", "2.2.0": "schedule"}.get(version, "psvr")
    now = paths(report_of(version, name))
    # A subscription that used to be the cause of an entry may now have joined the entry before it.
    assert paths(frozen(version, "report.json")) <= now | {
        path.replace(".joined.", ".caused_by.") for path in now
    }


START_UPS = {
    "sessions/0cd170c3705eb897/comparison": ("0cd170c3705eb897.1", {"healed": False, "promised": True}),
    "sessions/85ac3b30181bd836/comparison": ("85ac3b30181bd836", {"seconds": 100.0, "final": False}),
    "sessions/85ac3b30181bd836/figures": (None, {"seconds": 100.0, "final": False}),
}
"""The runs whose start-up ended before the nodes knew their neighbours, with the right values. See corrected/README.md."""
OVERLOADED = "sessions/0cd170c3705eb897/comparison"
"""Its compared run floods with a hello each second on LoRa, so its queues overflow."""
WITHOUT_RETRIES = {
    "sessions/c1afea4b9b937de0/figures": ("upkeep_per_s",),
    "sessions/0b19b54eada4f30e/figures": (
        "upkeep_per_s",
        "subscription_upkeep_per_s",
        "messages_per_subscription",
    ),
}
"""The released counts that left out the retries of control messages."""


@each("answers.json", slow=f"{SLOW_SERVERS} */counterexample */verdict")
def test_a_get_response_keeps_its_released_keys(server_of, version, name, then):
    now = spelt_out(get(server_of(version), name).json())
    if name.endswith("/warnings"):
        now, then = by_kind(now), without_withdrawn_warnings(then)
    if name.endswith(("/figures", "/comparison")):
        then = without_withdrawn_figures(then)
    if name in START_UPS:
        (run, right), then = START_UPS[name], deepcopy(then)
        (then["values"]["runs"][run] if run else then["values"])["healings"][0] |= right
    if name == OVERLOADED:
        flooding, old = (runs["runs"][f"{name.split('/')[1]}.1"] for runs in (now, then["values"]))
        # That version counted the frames that were never sent, and not the copies in flight at the fault.
        assert flooding["upkeep_per_s"] < old.pop("upkeep_per_s") == old["metrics"].pop("upkeep_per_s")
        assert flooding["healings"][1]["expected"] > old["healings"][1].pop("expected")
        # The main run has no judge, and one more of its deliveries was in flight at the fault.
        then["values"]["runs"][name.split("/")[1]]["healings"][1]["expected"] = 2
        # The deliveries in flight at the fault no longer count for the start-up.
        then["values"]["runs"][name.split("/")[1]]["healings"][0]["expected"] -= 1
        old["healings"][0]["expected"] -= 2
    for count in WITHOUT_RETRIES.get(name, ()):
        assert now[count] > then["values"][count]
        then = then | {"values": without(then["values"], count)}
    if isinstance(then, dict):  # since 2.4.0, the values are recorded too, except for sentences
        assert_kept(version, now, then)
    else:
        assert set(then) <= paths(now)


@each("errors.json", slow=SLOW_SERVERS)
def test_an_error_keeps_its_released_kind(server_of, version, name, then):
    server = server_of(version)
    get(server, f"sessions/{name.split('/')[1]}/report")  # waits for the replay
    assert server.http.get(f"/api/{name}").json()["error"]["kind"] == then


@each_version("gallery.json", slow=SLOW_SERVERS)
def test_the_cards_of_the_gallery_keep_their_released_keys(answer_of, version):
    groups = [group for group in answer_of(version, "gallery").values() if isinstance(group, list)]
    assert set(frozen(version, "gallery.json")["keys"]) <= paths(groups)


@each("sessions.json", having="previews", slow=SLOW_SERVERS)
def test_the_previews_of_a_stored_session_keep_their_answers_and_leave_its_run_unchanged(
    server_of, version, name, then
):
    server, answers = server_of(version), []
    requests, recorded = then.get("requests"), then["previews"]
    if requests is None:  # 2.4.0 recorded pairs of a request and its answer
        requests, values = map(list, zip(*recorded, strict=True))
        recorded = {"keys": then["preview_keys"], "values": values}
    with viewer_of(server, then) as viewer:
        for ref, request in enumerate(requests):
            viewer.send(type="preview", ref=ref, **request)
            answers.append(viewer.until(lambda m: kind(m) in ("previewed", "error")))
    for answer in answers:
        if kind(answer) == "previewed":
            answer["outcomes"] = list(map(with_withdrawn_lists, answer["outcomes"]))
    assert_kept(version, answers, recorded)
    assert get(server, f"sessions/{then['id']}/report").json()["digest"] == then["digest"]


@each("sessions.json", having="tint", slow=SLOW_SERVERS)
def test_the_tint_of_a_stored_session_keeps_its_values(server_of, version, name, then):
    with viewer_of(server_of(version), then) as viewer:
        viewer.send(type="show", messages=[], totals=True, tint="radio_on_share")
        assert_kept(version, viewer.until(lambda m: kind(m) == "radio-use" and m["tint"]), then["tint"])


@each("air.json", slow=SLOW_SERVERS)
def test_the_air_messages_of_a_playing_session_add_up_to_the_released_frames(server_of, version, name, then):
    server, scenario = server_of(version), frozen(version, f"scenarios/{name}.json")
    session = server.create({"scenario": scenario, "play": False})
    with Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False) as viewer:
        viewer.send(type="hello", v=1, token=session["token"], air=True)
        viewer.until("welcome")
        viewer.send(type="speed", value=50)
        viewer.send(type="play")
        viewer.until(lambda m: kind(m) == "run" and m["t"] > scenario["events"][-1]["t"] + 15)
        viewer.send(type="pause")
    air = {}
    for message in viewer.all("air"):
        for key, new in message["air"].items():
            air[key] = air[key] + new if isinstance(new, list) and not message["is_whole"] else new
    assert_kept(version, air, then)


@each("posts.json", slow="*.xlsx")
def test_a_post_response_keeps_its_released_keys(server_of, version, name, then):
    http, (route, _, file) = server_of(version).http, name.partition(", ")
    if file:
        options = {"office.k7.gz": {"channel": 11}, "months.xlsx": {"sheet": "June", "header": 1}}[file]
        content = (HERE / version / "files" / file).read_bytes()
        answer = http.post(f"/api/{route}", params={"filename": file, **options}, content=content)
    else:
        options = {"chosen": "radio", "fit_power": True} if route == "scenarios/propose" else {}
        scenario = frozen(version, "scenarios/weak-links.json")
        answer = http.post(f"/api/{route}", json={"scenario": scenario, **options})
    assert set(then) <= paths(answer.raise_for_status().json())


@each_version("debug.json")
def test_the_released_debugging_requests_give_the_same_results(server_of, version):
    server, then = server_of(version), frozen(version, "debug.json")
    scenario = frozen(version, "scenarios/schedule.json")
    session = server.create({"scenario": {**scenario, "events": scenario["events"][:3]}, "play": False})

    def state(path=""):
        return get(server, f"sessions/{session['id']}{path}").json()

    def ask(**message):
        viewer.send(ref=1, **message)
        assert kind(answer := viewer.until(lambda m: kind(m) in ("done", "error"))) == "done", answer

    with server.viewer(session) as viewer:
        ask(type="find", sends="PUB", node="c")
        call, flights = state("/step")["calls"][0], state("/in-flight?message=PUB&node=d&offset=0")
        delay = {"do": "delay-message", "from": "c", "to": "d", "message": "PUB", "by_s": 3}
        ask(type="command", event=delay, seq=flights["messages"][0]["seq"])
        seen = {
            "node": call["node"],
            "held": [message["due"] for message in state("/in-flight?held=true")["messages"]],
            "section 12": any(frame.rescheduled for frame in viewer.frames()),
        }
        ask(type="find", lines={call["rule"]["file"]: []}, back=True, node="a")
        assert {**seen, "back": state()["t"]} == then["seen"]
    assert set(then["in-flight"]) <= paths(flights)


@each_version("names.json", having="measures")
def test_released_settings_environment_variables_and_lesson_measures_still_exist(printed, version):
    then = frozen(version, "names.json")
    assert set(then.get("settings", ())) <= set(Settings.model_fields)
    manual = "".join(file.read_text("utf-8") for file in (ROOT / "docs").glob("*.md"))
    assert set(then.get("variables", ())) <= set(re.findall(r"RINGCAST_[A-Z_]*[A-Z]", manual))
    assert set(then["measures"]) <= set(re.findall(r"^\s*(\S+)", printed("lesson"), re.MULTILINE))


@each_version("names.json", having="formats")
def test_released_network_formats_still_exist(printed, version):
    formats = printed("topology", "--format", "list")
    assert set(frozen(version, "names.json")["formats"]) <= set(
        re.findall(r"^\s*(\S+)", formats, re.MULTILINE)
    )


@pytest.mark.parametrize("document", ["scenario", "sweep", "run-report"])
def test_released_fields_of_the_json_schemas_still_exist(printed, document):
    schema, now = json.loads(printed("schema", document)), set()
    for model in (schema, *schema["$defs"].values()):
        fields = model.get("properties", {})
        tag = next((field["const"] for field in fields.values() if "const" in field), "")
        now |= {f"{tag}.{name}" for name in fields}
    then = {name for x in versions("names.json") for name in frozen(x, "names.json").get(document, ())}
    assert then
    assert then <= now
