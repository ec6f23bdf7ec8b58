"""Tests that every front end gives every kind of warning, and that a clean run or sweep gives none."""

import json
import warnings

import pytest

import ringcast
from backend.jobs import folders, results
from backend.live.streaming import warning_cache
from engine.core.warning_kinds import WarningKind as Kind
from engine.run.batch import results as row_of
from engine.run.measure import warning_list
from engine.run.measure.live_metrics import live_metrics
from engine.sweeps import Plan, load_sweep
from ringcast import Protocol, Publication, message
from ringcast.cli import main
from ringcast.declare import SUBSCRIPTIONS, ProtocolSpec
from spark_batch.commands.sweep import _print_outcome
from tests.backend import sweep_worker
from tests.backend.support import wait_for
from tests.engine.run.measure.test_radio_budget import one_percent
from tests.engine.run.records.test_untraced import BATCHES
from tests.engine.support import document_of, long_unless, play, publish, subscribe
from tests.impostors import FrozenTree
from tests.spark_batch.support import folder


class Silent(Protocol):
    def publish(self, p):
        pass


class Listens(Silent):
    def start(self):
        self.is_busy = self.channel_busy()


class Retries(Silent):
    def send_failed(self, node, name, arguments):
        pass


class Compares(Protocol):
    def publish(self, p):
        self.is_news = p.channel == "news"


class Rounds(Silent):
    def start(self):
        self.observe("queue", 1e17)
        self.after(0.8, self.observe, "queue", 1)


class Circles(Protocol):
    def publish(self, p):
        self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        self.after(100, self.publish, p)


class Mpl(Silent):
    pass


def line(protocol="flooding", events=(), duration_s=1, n=3, **more):
    return document_of(protocol, {"kind": "line", "n": n}, list(events), duration_s, **more)


def explicit(step_m, **more):
    nodes = [{"id": str(v), "x": v * step_m, "y": 0} for v in range(3)]
    return {"kind": "explicit", "nodes": nodes, "links": [["0", "1"], ["1", "2"]], **more}


def measured(ratio, protocol="psvr", events=(), **more):
    """Return a line whose second link has this delivery ratio."""
    topology = explicit(10, quality=[[1, 1], [ratio, ratio]])
    return line(protocol, events, topology=topology, radio={"kind": "measured"}, **more)


def fail(node, t):
    return {"t": t, "do": "fail-node", "node": node}


PLUGINS = {cls.__name__.lower(): cls for cls in (Silent, Listens, Retries, Compares, Rounds, Circles, Mpl)}
PLUGINS["batches"] = ProtocolSpec("batches", layers=(SUBSCRIPTIONS, BATCHES))
ONE_DELIVERY = [subscribe("2"), publish("0", 4)]
LOAD = {"publishers": ["0"], "subscribers": ["2"], "subscribe_s": 0, "start_s": 3}
LORA, SLOW = {"kind": "lora", "shadowing_db": 0}, {"kind": "unit-disk", "bitrate_bps": 20_000}

ROUTERS = {"kind": "explicit", "nodes": explicit(10)["nodes"], "range_m": 12}
TRACE = {"ratios": [[[0, 1, 1], [100, 0, 0]], [[0, 1, 1]]]}
DROP = {"t": 0.5, "do": "drop-message", "from": "0", "to": "1", "message": "PUB"}
CUT = {"t": 1.001, "do": "fail-link", "link": ["1", "2"]}

CLEAN = line(events=ONE_DELIVERY, duration_s=5)
CASES = {
    Kind.REMOVED_PARAMETER: line("aodv", params={"subscribers": "*"}),
    Kind.AFTER_THE_END: line(events=[fail("1", 9)]),
    Kind.TRACE_TIMES: line(topology=explicit(10, trace=TRACE)),
    Kind.WILDCARDS: line(events=[subscribe("2", "farm/#")]),
    Kind.SIMILAR_CHANNELS: line(events=[subscribe("2", "News"), publish("0", 0.5, "news")]),
    Kind.POSITIONS: line(
        topology=explicit(10, unit="m"),
        mobility={"kind": "waypoint", "speed_m_per_s": 1, "width_m": 20, "height_m": 20},
    ),
    Kind.IGNORED_DATA: line("silent", topology=explicit(300, unit="m"), radio=LORA),
    Kind.CODE: line("compares"),
    Kind.PROTOCOL_CHECK: line(params={"hello_s": 2, "hello_timeout_s": 3.2}),
    Kind.REPLACED_PROTOCOL: line("mpl"),
    Kind.SMALL_TABLE: line(events=ONE_DELIVERY, duration_s=5, params={"remember_s": 0.5}),
    Kind.OVERFLOW: line(events=[publish("0", 4)] * 9, duration_s=4.1, params={"memory": 8}),
    Kind.NEIGHBOUR_LIMIT: line("psvr", topology={"kind": "star", "n": 5}, params={"max_neighbours": 2}),
    Kind.DEPTH_LIMIT: line("psvr", n=7, params={"max_depth": 2}),
    Kind.REORDERING: line("simple-routing", radio={"kind": "ideal", "order": "random"}),
    Kind.UNREACHABLE_NODES: measured(0.1, "flooding"),
    Kind.STRICT_THRESHOLD: measured(0.5, params={"quality_in": 0.9, "quality_out": 0.8}),
    Kind.EARLY_PUBLICATIONS: measured(1, events=[publish("0", 0.5)], params={"quality_in": 0.9}),
    Kind.RADIO_RANGE: line("silent", topology=explicit(90_000, unit="m", links=[]), radio=LORA),
    Kind.MISSING_LINKS: line(
        "silent",
        topology=explicit(900, unit="m", links=[], device={"node": "0", "heard": {"2": 5}}),
        radio=LORA,
    ),
    Kind.DEVICE_SETTINGS: line(
        "silent",
        topology=explicit(300, unit="m", links=[], device={"radio": {"preset": "medium-fast"}}),
        radio=LORA | {"preset": "long-fast"},
    ),
    Kind.LONG_FRAMES: one_percent(payload_bytes=250),
    Kind.OVERLOAD: line(radio=SLOW | {"bitrate_bps": 1000}, duration_s=6, n=7, params={"hello_s": 1}),
    Kind.NO_CARRIER_SENSE: line("listens", radio={"kind": "unit-disk", "carrier_sense": False}),
    Kind.NO_ACKS: line("retries", topology=explicit(300, unit="m", links=[]), radio=LORA | {"acks": False}),
    Kind.NO_EFFECT: line(events=[DROP]),
    Kind.UNTRACED: line("batches", [publish("0", 0.5)]),
    Kind.DUTY_CYCLE: one_percent(duty_cycle=0.005),
    Kind.BRIEFLY_ON: line("silent", [fail("1", 0.01)], radio=SLOW | {"battery_mah": 3000}),
    Kind.TRAFFIC_GAP: line(
        "silent",
        radio={"kind": "unit-disk", "mac": "low-power-listening"},
        workload=LOAD | {"start_s": 0, "end_s": 5},
        duration_s=10,
    ),
    Kind.BATTERY_CURRENT: line(
        "silent", topology=ROUTERS, radio={"kind": "log-distance", "battery_mah": 3000, "tx_dbm": 10}
    ),
    Kind.WARMUP: CLEAN | {"warmup_s": 4.5},
    Kind.UNKNOWN_METRIC: line("rounds", warmup_s=0.5),
    Kind.OUT_OF_REACH: line("silent", [fail("1", 1), *ONE_DELIVERY], 5),
    Kind.IGNORED_REQUESTS: line("silent", [fail("0", 1), *ONE_DELIVERY], 5),
    Kind.UNFINISHED: line("circles", ONE_DELIVERY, 5),
    Kind.KEPT: line("mft", [*ONE_DELIVERY, CUT | {"t": 4.001}], 5, radio={"delay_s": 0.01}),
    Kind.SLEEP_OVERLOAD: line(
        "managed-flooding",
        radio={"kind": "unit-disk", "mac": "low-power-listening"},
        events=[{"t": k // 2 / 4, "do": "publish", "node": "02"[k % 2], "channel": "c"} for k in range(80)],
        duration_s=10,
    ),
    Kind.HEALING_NOT_FINAL: line(events=[{"t": 8, "do": "set-loss", "loss": 1}], duration_s=9),
    Kind.HEALING_OVERLAPS: line("flooding", [fail("3", 8), fail("2", 9)], 20, n=4),
    None: CLEAN,
}
OF_FINAL_RESULTS = {
    Kind.BRIEFLY_ON, Kind.BATTERY_CURRENT, Kind.WARMUP, Kind.UNKNOWN_METRIC, Kind.OUT_OF_REACH,
    Kind.IGNORED_REQUESTS, Kind.UNFINISHED, Kind.KEPT, Kind.HEALING_NOT_FINAL,
    Kind.HEALING_OVERLAPS,
}  # fmt: skip
"""A session has no end, so the web UI shows these warnings beside its report, and does not announce them."""
SAMPLE = {
    None,
    Kind.REMOVED_PARAMETER,
    Kind.CODE,
    Kind.OVERFLOW,
    Kind.NO_EFFECT,
    Kind.WARMUP,
    Kind.OUT_OF_REACH,
    Kind.HEALING_NOT_FINAL,
}
"""No warning, and warnings that arise before a run, during it and from its results."""


def with_plugin(document):
    """Register the plug-in that the scenario needs, if any, and return the scenario."""
    if (name := document["protocol"]["name"]) in PLUGINS:
        ringcast.register(PLUGINS[name])
    return document


def issued(call, *args, **keywords):
    """Return the result of the call, and the texts of its Python warnings."""
    with warnings.catch_warnings(record=True, action="always") as caught:
        result = call(*args, **keywords)
    return result, [str(warning.message) for warning in caught]


def printed(capsys):
    lines = capsys.readouterr().err.splitlines()
    return [text.partition("warning: ")[2] for text in lines if "warning: " in text]


def swept(path, base, **more):
    """Store a finished sweep of this scenario with the server's stand-in for Spark, and return it with its folder."""
    sweep = load_sweep({"version": 1, "base": base, "axes": [], "repetitions": 1, "first_seed": 1, **more})
    out = folder(path, sweep)
    out.begin()
    out.write_plan(Plan.of(sweep.runs, sweep.runs, sweep.runs, 1))
    sweep_worker.summarise(out, sweep, sweep_worker.write_chunk(out, sweep, range(sweep.runs)))
    return sweep, out


def test_every_kind_of_warning_has_a_case():
    assert CASES.keys() == {*Kind, None}


@pytest.mark.slow
@pytest.mark.parametrize("kind", [long_unless(kind in SAMPLE, kind) for kind in CASES])
def test_every_front_end_gives_the_same_warnings(kind, server, tmp_path, capsys):
    document = with_plugin(CASES[kind]) | {"seed": 1}
    run, in_python = issued(ringcast.run, document, engine="interpreted")
    texts = run.report["warnings"]
    assert bool(texts) == (kind is not None)
    assert in_python == texts

    (file := tmp_path / "scenario.json").write_text(json.dumps(document))
    assert main(["run", str(file), "--engine", "interpreted"]) == 0
    assert printed(capsys) == texts

    session = server.create({"scenario": document, "from_s": document["duration_s"], "play": False})
    route = f"/api/sessions/{session['id']}"
    wait_for(lambda: server.http.get(route).json()["t"] == document["duration_s"], "the replay")
    assert server.http.get(f"{route}/report").json()["warnings"] == texts
    with server.viewer(session) as viewer:
        state = viewer.all("welcome")[0]["run"]
    assert state["warnings"] == ([] if kind in OF_FINAL_RESULTS else texts)
    of_report = server.http.get(f"{route}/warnings").json()
    assert [x["kind"] for x in of_report] == [kind] * len(texts)
    assert state["warning_details"] == ([] if kind in OF_FINAL_RESULTS else of_report)

    sweep, out = swept(tmp_path / "id", document)
    sentences = " ".join(f"{text.removesuffix('.')}." for text in texts) or None
    titled = " ".join(x["text"] for x in of_report) or None
    assert results.run(tmp_path, "id", 0).warnings == titled
    stored, on_reading = issued(ringcast.read_sweep, out.path)
    assert on_reading == []
    of_sweep = stored.warnings
    by_kind = json.loads(stored.rows["warnings_by_kind"].fillna("{}")[0])
    assert [(name.partition(".")[0], text) for name, text in by_kind.items()] == [(kind, sentences)] * bool(
        kind
    )
    assert of_sweep == [f"1 of 1 runs has a warning. Run 0: {sentences}" for _ in by_kind]
    _print_outcome(sweep, out)
    assert printed(capsys) == of_sweep
    of_summary = json.loads(folders.read_summary(tmp_path, "id"))["warnings"]
    assert [x["message"] for x in of_summary] == of_sweep
    assert [x["text"] for x in of_summary] == [f"1 of 1 runs has a warning. Run 0: {titled}" for _ in by_kind]


def test_a_session_and_its_report_read_the_same_current_warnings(server, monkeypatch):
    assert warning_cache.current_warnings is warning_list.current_warnings
    for module in (warning_cache, warning_list):
        monkeypatch.setattr(module, "current_warnings", lambda *_: Kind.CODE.of("A new warning"))
    session = server.create({"scenario": CLEAN, "play": False})
    with server.viewer(session) as viewer:
        assert viewer.all("welcome")[0]["run"]["warnings"] == ["A new warning"]
    assert server.http.get(f"/api/sessions/{session['id']}/report").json()["warnings"] == ["A new warning"]


@pytest.mark.parametrize(
    ("protocol", "radio"),
    [
        ("listens", {"kind": "unit-disk"}),
        ("retries", LORA),
        ("retries", {"kind": "ideal"}),
        ("silent", LORA | {"carrier_sense": False}),
    ],
)
def test_a_class_gets_no_warning_if_the_radio_has_what_it_uses(protocol, radio):
    document = line(protocol, topology=explicit(300, unit="m", links=[]), radio=radio)
    assert ringcast.run(with_plugin(document)).report["warnings"] == []


@pytest.mark.parametrize("after_s", [1, 2, 3, 9])
def test_a_recovery_time_of_zero_has_a_warning_until_the_fault_shows(after_s):
    run = play(CASES[Kind.HEALING_NOT_FINAL] | {"duration_s": 8 + after_s})
    row, healing = row_of(run), live_metrics(run)["healings"][-1]
    assert row["healed_s"] in (0.0, None)
    assert (row["healed_s"] == 0.0) == ("is not final" in (row["warnings"] or ""))
    assert (row["healed_s"] is None, healing["final"]) == (after_s >= 3, False)


def test_a_harmless_fault_gets_a_final_recovery_time_of_zero():
    run = play(line(events=[{"t": 8, "do": "set-loss", "loss": 0.001}], duration_s=13))
    assert (row_of(run)["healed_s"], row_of(run)["warnings"]) == (0.0, None)
    assert live_metrics(run)["healings"][-1]["final"]


def test_a_protocol_without_a_recovery_time_is_not_warned_that_it_is_not_final():
    ringcast.register(FrozenTree)
    run = play(line("frozen-tree", [fail("2", 8)], 12))
    assert run.recoveries.last_fault.end is not None  # the neighbourhood layer has a judge
    assert (row_of(run)["healed_s"], row_of(run)["warnings"]) == (None, None)
