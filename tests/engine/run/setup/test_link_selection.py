"""Tests automatic link selection, and the warnings about links that are too weak for a protocol's thresholds."""

import json
import re
from argparse import Namespace

import pytest

from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.run.batch import play_one
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.earlier.stored_runs import as_simulated_by, correction_note, document_of_row
from engine.scenario.scenario import as_document, load_scenario
from engine.sweeps.checks import load_checked
from spark_batch.commands import sweep as sweep_command

LINKS = [["a", "b"], ["b", "c"], ["c", "d"], ["a", "c"]]
ONE_WEAK = [[1, 1], [1, 0.9], [1, 1], [0.9, 0.3]]
SELECTED = {"quality_in": 0.9, "quality_out": 0.4, "hello_timeout_s": 6.4, "parent": "sticky"}
WALK = {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 150, "height_m": 150}
WEAK_NETWORK = {
    "version": 1,
    "topology": {"kind": "geometric", "n": 36, "mean_degree": 6, "side_m": 100, "weak_links": 0.45},
    "radio": {"kind": "measured"},
    "protocol": {"name": "psvr"},
    "protocol_defaults": "declared",
    "workload": {"publishers": 4, "subscribers": 8, "subscribe_s": 40, "rate_per_s": 0.1}
    | {"start_s": 80, "end_s": 140},
    "duration_s": 170,
}
"""Its perfect links connect all nodes, so every delivery is possible."""


def run_on(ratios, name="psvr", params=None, radio="measured", *, traced=False, links=LINKS, **more):
    """Return a new run on `links` with these delivery ratios, given as link qualities or, if `traced`, as a trace."""
    given = {"trace": {"ratios": [[[0, *pair]] for pair in ratios]}} if traced else {"quality": ratios}
    nodes = [{"id": node} for node in sorted({node for link in links for node in link})]
    topology = {"kind": "explicit", "nodes": nodes, "links": links, **given}
    choices = {"protocol": {"name": name, "params": params or {}}, "radio": {"kind": radio}}
    return Run(load_scenario({"version": 1, "topology": topology, "duration_s": 300, **choices, **more}))


def generated(radio, name="shen", **more):
    """Return a new run on a random geometric network of 12 nodes with this radio."""
    topology = {"kind": "geometric", "n": 12, "side_m": 70, "range_m": 40}
    document = {"version": 1, "topology": topology, "radio": radio, "protocol": {"name": name}}
    return Run(load_scenario({**document, "duration_s": 9, **more}))


@pytest.mark.slow
@pytest.mark.parametrize(("setting", "delivered"), [("auto", 176), ("off", 28)])
def test_psvr_delivers_every_publication_when_link_selection_excludes_the_weak_links(setting, delivered):
    run = Run(load_scenario({**WEAK_NETWORK, "link_selection": setting}), judged=False, drawn=False)
    run.advance(170)
    delivery = run_report(run)["delivery"]
    assert (delivery["delivered"], delivery["expected"]) == (delivered, 176)


@pytest.mark.parametrize(("radio", "traced"), [("measured", False), ("measured", True), ("ideal", True)])
def test_the_report_names_the_selected_parameters_and_how_to_disable_link_selection(radio, traced):
    run = run_on(ONE_WEAK, radio=radio, traced=traced)
    report = run_report(run)
    assert report["link_selection"]["params"] == SELECTED
    assert run.params.items() >= SELECTED.items()
    assert "quality_in = 0.9, quality_out = 0.4" in report["link_selection"]["note"]
    assert 'link_selection to "off"' in report["link_selection"]["note"]
    assert (report["warnings"], run.scenario.protocol.params) == ([], {})
    assert (
        report["automatic"].items() >= {f"protocol.params.{name}": x for name, x in SELECTED.items()}.items()
    )


@pytest.mark.parametrize(
    ("ratio", "options"),
    [
        (1, {}),
        (0.9, {}),
        (0.3, {"radio": "ideal"}),  # which ignores transmit qualities
        (0, {"traced": True}),  # nodes never take a one-way link for a neighbour
        (0.3, {"link_selection": "off"}),
        (0.3, {"params": {"quality_in": 0}}),
        (0.3, {"params": {"quality_in": 0.6}}),
        *((0.3, {"name": name}) for name in ("flooding", "aodv", "mft", "hash")),
    ],
)
def test_link_selection_sets_nothing_if_it_is_disabled_or_would_not_help(ratio, options):
    report = run_report(run_on([[1, 1], [1, 1], [1, 0.9], [1, ratio]], **options))
    assert "link_selection" not in report
    assert report["warnings"] == []


@pytest.mark.parametrize("given", [{"quality_out": 0}, {"hello_timeout_s": 3.2}, {"parent": "first"}])
def test_an_explicit_default_value_overrides_link_selection_even_in_a_share_link(given):
    link = share_link.encode(share_link.Shared(run_on(ONE_WEAK, params=given).scenario, "2.3.0"))
    run = Run(share_link.decode(link).scenario)
    assert run.params.items() >= (SELECTED | given).items()
    assert run.selected.keys() == SELECTED.keys() - given.keys()


def test_the_selected_hello_timeout_scales_with_the_hello_period():
    assert run_on(ONE_WEAK, params={"hello_s": 2}).selected["hello_timeout_s"] == 12.8


def test_link_selection_does_not_depend_on_the_scenarios_commands_or_duration():
    """A session changes both, and its document must replay the same run."""
    loss = [{"t": 0, "do": "set-loss", "loss": 0.5}]
    assert run_on([[1, 1]] * 4, events=loss).selected == {}
    assert run_on(ONE_WEAK, events=loss, duration_s=1).selected == SELECTED


@pytest.mark.parametrize(("ratio", "timeout_s"), [(0.75, 6.4), (0.5, 9.6), (0.3, 16), (0.1, 19.2)])
def test_link_selection_changes_nothing_but_the_hello_timeout_if_all_links_are_equally_weak(ratio, timeout_s):
    """Four links time out in at most 2 % of the periods: 4 · 0.25^6, 4 · 0.5^9 and 4 · 0.7^16 are below 0.02."""
    assert run_on([[ratio, ratio]] * 4).selected == {"hello_timeout_s": timeout_s}


def test_link_selection_changes_nothing_but_the_hello_timeout_under_a_uniform_loss_rate():
    assert generated({"loss": 0.2}).selected == {"hello_timeout_s": 6.4}
    assert generated({"loss": 0.01}).selected == generated({"kind": "unit-disk"}).selected == {}


def test_link_selection_uses_the_log_distance_radios_thresholds_unless_most_nodes_move_fast():
    radio, values = {"kind": "log-distance"}, {"quality_in": 0.95, "quality_out": 0.2}
    assert generated(radio).selected.items() >= values.items()
    for count in range(1, 13):
        selected = generated(radio, mobility=WALK | {"speed_m_per_s": 10, "nodes": count}).selected
        assert selected == (generated(radio).selected if count <= 6 else {})


@pytest.mark.parametrize("radio", [{"kind": "log-distance"}, {"loss": 0.2}])
@pytest.mark.parametrize(
    "mobility",
    [
        *(WALK | {"nodes": nodes} for nodes in (["3"], {"share": 0.01}, "11*")),
        *({"kind": "trace", "paths": {"3": [[5, 0, 0]]}, "jumps": jumps} for jumps in (False, True)),
    ],
)
def test_one_mobile_node_of_any_kind_keeps_the_link_selection_of_the_static_network(radio, mobility):
    assert generated(radio, mobility=mobility).selected == generated(radio).selected != {}


@pytest.mark.slow
def test_the_values_that_version_2_3_selected_for_mobile_nodes_still_give_its_digest():
    """Ringcast 2.3.0 computed the first and the last digest."""
    radio, mobility = {"kind": "log-distance", "mac": "simple"}, WALK | {"nodes": 3}
    values = {"quality_in": 0.95, "quality_out": 0.2, "parent": "sticky", "hello_timeout_s": 9.6}

    def earlier(**more):
        return Run(load_scenario(as_simulated_by("2.3.0", as_document(generated(radio, **more).scenario))))

    by_hand, default, off, static = runs = [
        earlier(mobility=mobility, protocol={"name": "shen", "params": values}),
        earlier(mobility=mobility),
        earlier(mobility=mobility, link_selection="off"),
        earlier(),
    ]
    for run in runs:
        run.advance(9)
    assert by_hand.digest == "13fda4d972443901" != default.digest == off.digest
    assert default.selection_note == off.selection_note == by_hand.selection_note == ""
    assert generated(radio, mobility=mobility, protocol_defaults="declared").selected == values
    assert static.digest == "4cab87fc2563a168"


def test_only_mobile_runs_of_version_2_3_get_the_note_on_the_corrected_selection():
    radio, mobile = {"kind": "log-distance"}, {"mobility": WALK | {"nodes": 1}}
    scenario = generated(radio, **mobile).scenario
    assert "repeated without link selection" in correction_note("2.3.0", scenario)
    assert [correction_note(engine, scenario) for engine in ("2.2.0", "2.4.0", "2.30.0")] == [""] * 3
    for run in (generated(radio), generated({}, **mobile)):
        assert correction_note("2.3.0", run.scenario) == ""


def publication(t):
    return {"t": t, "do": "publish", "node": "a", "channel": "x"}


@pytest.mark.parametrize(
    ("options", "first_s"),
    [
        ({"workload": {"start_s": 10}}, 10),
        ({"workload": {"start_s": 10}, "warmup_s": 12}, 12),
        ({"workload": {}, "events": [publication(17), publication(3)]}, 3),
        ({"workload": {"start_s": 30}, "params": {"hello_s": 2}}, 30),
        ({"events": [publication(5)], "params": {"quality_in": 0.6}}, 5),
        ({"workload": {}}, None),
        ({"events": [publication(18)]}, None),
        ({"workload": {"start_s": 10}, "events": [publication(3)], "warmup_s": 18}, None),
        ({"workload": {"start_s": 5, "end_s": 10}, "warmup_s": 12}, None),
        ({"workload": {"start_s": 10}, "link_selection": "off"}, None),
        ({"workload": {"start_s": 10}, "name": "flooding"}, None),
    ],
)
def test_a_run_warns_if_publications_that_count_begin_before_links_are_accepted(options, first_s):
    """A perfect link reaches 0.9 after 18 hellos, because (7/8)^17 > 0.1 > (7/8)^18."""
    starts = [text.partition(",")[0] for text in texts(run_on(ONE_WEAK, **options).warnings())]
    assert starts == ([] if first_s is None else [f"Publications begin at {first_s} s"])


@pytest.mark.parametrize("params", [{}, {"hello_s": 0.5}, {"quality_in": 0.6}])
def test_nodes_begin_to_use_their_links_soon_after_the_time_in_the_warning(params):
    run = run_on(ONE_WEAK, params=params, events=[publication(0)], protocol_defaults="declared")
    accepted_s = float(re.search(r"before about (\S+) s", texts(run.warnings())[0])[1])
    for t, is_used in ((accepted_s, False), (accepted_s + 4 * run.params["hello_s"], True)):
        run.advance(t)
        assert any(map(any, run.simulation.sim.st.hood.up)) == is_used


def test_an_early_publication_by_hand_is_warned_of_in_the_run_and_in_a_sweeps_row():
    run = run_on(ONE_WEAK, duration_s=2)
    run.advance(1)
    assert texts(run.warnings()) == []
    run.command({"do": "publish", "node": "a", "channel": "x"})
    (warning,) = texts(run.warnings())
    assert warning.endswith('with warmup_s, or set link_selection to "off"')
    assert warning in play_one(as_document(run.scenario), {}, "interpreted")["warnings"]


@pytest.mark.parametrize(
    ("defaults", "bridge", "thresholds"),
    [
        ("auto", 0.55, (0.7, 0)),
        ("auto", 0.3, (0.4, 0)),
        ("declared", 0.55, (0.6, 0.15)),
        ("declared", 0.3, (0.35, 0.05)),
    ],
)
def test_thresholds_are_lowered_to_admit_a_weak_link_that_connects_the_network(defaults, bridge, thresholds):
    """Luck admits the bridge even above its ratio, and with automatic defaults a node never drops it again."""
    run = run_on([[1, 1], [1, 1], [bridge, bridge], [0.1, 0.1]], protocol_defaults=defaults)
    assert (run.params["quality_in"], run.params["quality_out"]) == thresholds
    assert texts(run.warnings()) == []
    run.advance(120 if defaults == "auto" else 60)  # the higher threshold needs more luck
    assert [part["nodes"] for part in run_report(run)["parts"]] == [4]


@pytest.mark.parametrize(("ratio", "threshold", "warnings"), [(0.5, 0.7, 0), (0.3, 0.9, 1)])
def test_link_selection_cuts_off_a_node_with_a_warning_only_if_its_sole_link_is_very_weak(
    ratio, threshold, warnings
):
    links = [list(link) for link in ("ab", "bc", "cd", "de", "ef", "fg", "gh", "ac")]
    run = run_on([*[[1, 1]] * 6, [ratio, ratio], [0.1, 0.1]], links=links)
    assert run.params["quality_in"] == threshold
    assert [text[:48] for text in texts(run.warnings())] == [
        "1 of 8 nodes is practically unreachable (node h)"
    ] * warnings


@pytest.mark.parametrize("name", ["flooding", "psvr"])
def test_a_warning_names_a_node_that_only_an_unusable_link_connects(name):
    (warning,) = texts(run_on([[1, 1], [1, 1], [0.49, 0.04], [1, 1]], name, traced=True).warnings())
    assert warning.startswith("1 of 4 nodes is practically unreachable (node d)")


def test_a_threshold_that_partitions_the_network_gets_a_warning_with_better_values():
    ratios = [[1, 1], [1, 1], [0.9, 0.42], [0.1, 0.1]]
    (warning,) = texts(run_on(ratios, params={"quality_in": 0.9, "quality_out": 0.8}).warnings())
    assert "about 2 partitions; the largest has 3 of 4 nodes" in warning
    assert "With quality_in = 0.4 and quality_out = 0.2" in warning
    assert texts(run_on(ratios, params={"quality_in": 0.4, "quality_out": 0.2}).warnings()) == []


@pytest.mark.parametrize(
    ("engine", "selected"), [("2.0.1 or older", {}), ("2.2.0", {}), ("2.3.0", SELECTED), ("2.10.0", SELECTED)]
)
def test_share_links_and_sweep_rows_of_earlier_versions_run_without_link_selection(engine, selected):
    scenario = run_on(ONE_WEAK).scenario
    linked = share_link.decode(share_link.encode(share_link.Shared(scenario, engine.split()[0]))).scenario
    assert Run(linked).selected == selected
    assert Run(load_scenario(as_document(linked))).selected == selected
    assert Run(load_scenario(document_of_row(engine, as_document(scenario)))).selected == selected


def test_an_old_share_link_of_a_lossless_network_gets_no_link_selection_field():
    scenario = generated({}).scenario
    linked = share_link.decode(share_link.encode(share_link.Shared(scenario, "2.2.0"))).scenario
    assert "link_selection" not in as_document(linked)


def test_a_sweep_prints_the_link_selection_note_before_it_starts(tmp_path, capsys):
    base = as_document(run_on(ONE_WEAK, traced=True, duration_s=1).scenario)
    axes = [{"path": "protocol.name", "values": ["flooding", "psvr"]}]
    sweep = {"version": 1, "base": base, "axes": axes, "repetitions": 1, "method": "interpreted"}
    (path := tmp_path / "sweep.json").write_text(json.dumps(sweep))
    assert sweep_command.run(Namespace(file=str(path), examples=None, plugin=[], out=None, dry_run=True)) == 0
    assert "link selection has set quality_in = 0.9" in capsys.readouterr().err
    with pytest.raises(ScenarioError, match="--out"):
        sweep_command.run(Namespace(file=str(path), examples=None, plugin=[], dry_run=False, out=None))
    assert "link selection has set quality_in = 0.9" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("bridge", "is_slow"), [(1, False), (0.95, False), (0.9, True), (0.85, True), (0.4, True)]
)
def test_the_link_selection_note_warns_of_a_slow_start_if_connectivity_needs_a_weak_link(bridge, is_slow):
    note = run_on([[1, 1], [1, 1], [bridge, bridge], [0.1, 0.1]]).selection_note
    assert ("a minute or more" in note) == is_slow


def test_the_warning_about_an_unusable_link_does_not_suggest_a_lower_threshold():
    (warning,) = texts(run_on([[1, 1], [1, 1], [0.1, 0.1], [1, 1]]).warnings())
    assert "less than 20 %" in warning
    assert "quality_in" not in warning


def test_an_explicit_lower_quality_threshold_is_validated_against_the_automatic_upper_threshold():
    run = run_on(ONE_WEAK, params={"quality_out": 0.6})
    assert (run.selected["quality_in"], run.params["quality_out"]) == (0.9, 0.6)
    assert run_report(run)["warnings"] == []
    assert load_checked(as_document(run.scenario)).protocol.params == {"quality_out": 0.6}
    with pytest.raises(ScenarioError, match=r"at most quality_in = 0\.9 \(automatic link selection"):
        run_on(ONE_WEAK, params={"quality_out": 0.95})
    with pytest.raises(ScenarioError, match=r"at most quality_in = 0$"):
        run_on(ONE_WEAK, params={"quality_out": 0.6}, link_selection="off")


def with_bridge(rows, duration_s=300, other=0.3):
    """Return a new run on a triangle with one link of the ratio `other`, plus a bridge with the trace `rows`.

    Each row is a time and a delivery ratio.
    """
    ratios = [[], [], [[t, ratio, ratio] for t, ratio in rows], [[0, other, other]]]
    nodes = [{"id": node} for node in "abcd"]
    topology = {"kind": "explicit", "nodes": nodes, "links": LINKS, "trace": {"ratios": ratios}}
    document = {"version": 1, "topology": topology, "protocol": {"name": "psvr"}, "duration_s": duration_s}
    return Run(load_scenario(document))


@pytest.mark.parametrize(
    ("rows", "quality_in", "is_slow"),
    [
        ([(0, 1), (1, 0.6)], 0.65, True),
        ([(1, 0.6)], 0.65, True),
        ([(0, 0.6), (100, 1)], 0.65, True),  # the start counts by itself
        ([(0, 1), (100, 0.6)], 0.75, True),  # (100 · 1 + 300 · 0.6) / 400 = 0.7
        ([(0, 1), (100, 0), (900, 0.6)], 0.75, True),  # the same, because an outage does not count
        ([(0, 0.3), (1, 1)], 0.9, False),
        ([(0, 0.1), (1, 1)], 0.9, False),
    ],
)
def test_link_selection_averages_a_trace_over_time_and_ignores_the_run_duration(rows, quality_in, is_slow):
    run = with_bridge(rows)
    assert run.params["quality_in"] == quality_in
    assert ("a minute or more" in run.selection_note) == is_slow
    assert with_bridge([*rows, (5000, rows[-1][1])]).selected == run.selected
    assert with_bridge(rows, duration_s=0.5).selected == run.selected


def test_the_selected_hello_timeout_allows_for_a_link_that_is_weak_only_at_the_start():
    """0.5^6 is below 0.02, and 0.5^3 is not. The bridge's overall mean would need no longer timeout."""
    assert with_bridge([(0, 0.5), (30, 1)], other=1).selected == {"hello_timeout_s": 6.4}
