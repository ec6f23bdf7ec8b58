"""Tests that undocumented names of earlier releases still work."""

import json
import shutil
from pkgutil import resolve_name

import pytest

from backend.demos import counterexamples
from engine.check.failure import Kind
from engine.core.declare import Input
from engine.core.promises import Promise
from engine.registry import BUILT_IN, protocol
from engine.run.run import Run
from engine.run.views import node_columns
from engine.scenario.scenario import load_scenario


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("backend.live.clock:SLICE_S", 0.008),
        ("backend.live.session:FRAME_S", 0.05),
        ("backend.cli.serve:BACKLOG", 1_000),
        ("engine.run.link_selection:MOST_MOBILE", 0.25),
        ("backend.live.sessions:STOP_S", 4.0),
        ("engine.layers.broker_routes:WANTS", Input("subscribed channels", 0, "channels")),
        ("backend.jobs.old_summaries:UNJUDGED", ("aodv",)),
        ("backend.research.figures.psvr2:SHENS", ("Shen, same tree", "Shen, same tree, tables every 4 s")),
        ("backend.research.figures.psvr2:NO_FLOODS", {"beacon_s": 0.25, "memory": 0, "restless_s": 0}),
        ("backend.research.figures.psvr_9:NOMINAL", {30: 24}),
    ],
)
def test_a_removed_constant_keeps_its_value_with_a_deprecation_warning(name, value):
    with pytest.deprecated_call():
        assert resolve_name(name) == value


@pytest.mark.parametrize("name", ["mft", "phoenix", "simple-routing"])
def test_the_node_state_view_still_has_the_released_column_of_subscribed_channels(name):
    events = [
        {"t": 0, "do": "subscribe", "node": node, "channel": channel} for node, channel in ("0x", "0y", "2y")
    ]
    document = {"version": 1, "topology": {"kind": "line", "n": 3}, "events": events, "duration_s": 1}
    run = Run(load_scenario({**document, "protocol": {"name": name}}))
    run.advance(1)
    assert node_columns(run.simulation)["wants"] == [3, 0, 2]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("backend.database:MOST_ROWS_SKIPPED", 2**20),
        ("backend.http.admission:TRY_AGAIN_LATER", 1013),
        ("docs_site.promises:SEARCHED", 40),
        ("docs_site.promises:SHRUNK", 3),
        ("docs_site.promises:WRONG_DELIVERIES", (Kind.MISSED, Kind.TWICE, Kind.UNWANTED)),
    ],
)
def test_a_deprecated_constant_of_version_2_1_0_keeps_its_value_and_warns(name, value):
    with pytest.deprecated_call():
        assert resolve_name(name) == value


@pytest.mark.parametrize(
    "name",
    [
        "backend.demos.counterexamples:stored",
        "backend.demos.counterexamples:demo",
        "docs_site.promises:stored",
        pytest.param("docs_site.promises:search", marks=pytest.mark.slow),
    ],
)
def test_counterexample_functions_accept_the_old_keyword_promise_with_a_deprecation_warning(name):
    with pytest.deprecated_call():
        assert resolve_name(name)(spec=BUILT_IN["simple-routing"], promise=Promise.REBOOT) is not None


def test_storing_counterexamples_replaces_all_entries_or_only_those_of_one_protocol(
    tmp_path, monkeypatch, request
):
    found = {
        (x, Promise.REBOOT): counterexamples.stored(BUILT_IN[x], Promise.REBOOT) for x in ("sf", "phoenix")
    }
    file = shutil.copy(counterexamples.FILE, tmp_path / "cases.json")
    monkeypatch.setattr(counterexamples, "FILE", file)
    request.addfinalizer(counterexamples._all.cache_clear)
    counterexamples.store(found)
    assert list(json.loads(file.read_text())) == ["sf reboot", "phoenix reboot"]
    counterexamples.store({}, only="sf")
    assert list(json.loads(file.read_text())) == ["phoenix reboot"]
    assert counterexamples.stored(BUILT_IN["phoenix"], Promise.REBOOT) == found["phoenix", Promise.REBOOT]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["psvr_8:line", "psvr_8:plot_line", "psvr_8:ON_STANDARD", "spine_16:outcome"]
)
def test_removed_names_of_figure_modules_still_resolve_with_a_deprecation_warning(name):
    with pytest.deprecated_call():
        assert resolve_name(f"backend.research.figures.{name}")


def test_the_nodes_of_a_protocol_still_say_whether_its_judges_see_a_memory_fault():
    seen = [protocol(name).nodes.sees_corruption for name in ("psvr", "managed-flooding")]
    assert seen == [True, False]
