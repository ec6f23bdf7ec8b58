"""Tests the verdicts and their words on synthetic rows, whose truth is known."""

import json
import random
from collections import Counter
from collections.abc import Callable, Sequence
from statistics import NormalDist
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine import ENGINE_VERSION
from engine.run.measure.metrics import METRICS
from engine.sweeps import load_sweep, sweep_id
from engine.sweeps.decision.answer import Decision
from engine.sweeps.decision.decide import decide, starred_points
from engine.sweeps.decision.estimates import mean_of, share_of
from engine.sweeps.goal import GOAL_SEEDS
from tests.engine.support import document_of

THREE = {"path": "protocol", "values": [{"name": "psvr"}, {"name": "shen"}, {"name": "flooding"}]}
ENOUGH = {"metric": "delivery_ratio", "at_least": 0.95}
FLAPS = {"path": "events.0.link_flaps_per_s", "values": [0.1, 0.3, 1, 3]}
NODES = {"path": "topology.n", "values": [5, 10]}
STORM = {"t": 1, "do": "storm", "duration_s": 3, "link_flaps_per_s": 1}
WOBBLE = (-1, 1, 0, -0.5, 0.5)
"""Has the mean 0. In ten runs, the 95 % interval of the mean is ±0.533."""


def swept(
    row: Callable[..., dict[str, Any] | None],
    axes: Sequence[Any] = (THREE,),
    bounds: Sequence[Any] = (),
    seeds: int = 10,
    **goal: Any,
):
    """Return a sweep and a reader of its rows. `row(repetition, *indices on the axes)` is a run, or None if unfinished."""
    goal = (
        {"choose": ["protocol"], "bounds": list(bounds)}
        | ({} if "maximise" in goal else {"minimise": "bytes"})
        | goal
    )
    base = document_of("psvr", {"kind": "line", "n": 5}, [STORM], 5)
    document = {"version": 1, "base": base, "axes": list(axes), "repetitions": seeds, "goal": goal}
    sweep, rows = load_sweep(document, checked=True), []
    for run in range(sweep.runs):
        point, k = divmod(run, seeds)
        if (own := row(k, *sweep.digits(point))) is not None:
            ratio = own.get("delivery_ratio", 1)
            counts = {"delivery_ratio": ratio, "received": 100 * ratio, "subscribed": 100, "expected": 100}
            rows.append({"point": point, "seed": k + 1} | ({} if "error" in own else counts) | own)
    return sweep, lambda names: [{x: [each.get(x) for each in rows] for x in names}]


def answer(*args: Any, **goal: Any) -> Decision:
    sweep, read = swept(*args, **goal)
    return decide(sweep, sweep.goal, read)


def outcome(decision: Decision, cell: int = 0) -> tuple[str, list[str]]:
    found = decision.cells[cell]
    return found.verdict, [decision.choices[k].name for k in found.contenders]


@pytest.mark.parametrize(
    ("metric", "times", "is_noted"),
    [
        ("bytes", {"start_s": 40}, True),
        ("bytes", {"start_s": 40, "warmup_s": 40}, False),
        ("bytes", {"start_s": 5}, False),
        ("bytes", {}, False),
        ("transmissions_per_delivery", {"start_s": 40}, False),
    ],
)
def test_a_verdict_on_costs_notes_a_long_time_before_the_traffic(metric, times, is_noted):
    load = {"publishers": 1, "subscribers": 1, "rate_per_s": 1}
    paths = {"start_s": "workload.start_s", "warmup_s": "warmup_s"}
    fields = {"workload": load, "duration_s": 100} | {paths[name]: x for name, x in times.items()}
    axes = [THREE, *({"path": path, "values": [x]} for path, x in fields.items())]
    decision = answer(lambda *_: {metric: 1, "engine": ENGINE_VERSION}, axes, minimise=metric)
    assert any("include 40 s before the traffic" in note for note in decision.notes) == is_noted
    assert sum("before the traffic" in note for note in decision.notes) == is_noted


def test_the_interval_of_a_mean_is_that_of_students_sleep_data():
    """The expected limits are those of R's `t.test(extra ~ group, data = sleep, paired = TRUE)`."""
    found = mean_of([1.2, 2.4, 1.3, 1.3, 0, 1, 1.8, 0.8, 4.6, 1.4])
    assert (found.value, found.low, found.high) == pytest.approx((1.58, 0.7001142, 2.4598858))


@pytest.mark.parametrize(("kept", "runs"), [(0, 10), (9, 10), (25, 25), (37, 40)])
def test_the_limits_of_a_share_enclose_what_a_one_sided_score_test_does_not_reject(kept, runs):
    def is_plausible(p):
        return 0.05 <= NormalDist(p, (p * (1 - p) / runs) ** 0.5).cdf(kept / runs) <= 0.95

    plausible, found = [k / 2000 for k in range(1, 2000) if is_plausible(k / 2000)], share_of(kept, runs)
    assert (found.low, found.high) == pytest.approx((plausible[0], plausible[-1]), abs=6e-4)


@pytest.mark.parametrize(
    ("means", "noise", "expected", "reason"),
    [
        ((80, 100, 200), 1, ("winner", ["PSVR"]), "PSVR wins, 20 % below Shen"),
        ((102, 100, 200), 1, ("tie", ["Shen", "PSVR"]), "Shen and PSVR tie, within 5 %"),
        ((104.9, 100, 200), 1, ("open", ["Shen", "PSVR"]), "Shen is ahead, but PSVR may be as good"),
        ((110, 100, 200), 30, ("open", ["Shen", "PSVR"]), "Shen is ahead, but PSVR may be as good"),
        ((0, 0, 0), 0, ("tie", ["PSVR", "Shen", "Flooding"]), "PSVR, Shen and Flooding tie, within 5 %"),
    ],
)
def test_paired_differences_decide_although_the_seeds_differ_far_more(means, noise, expected, reason):
    def row(k, choice):
        of_seed = 50 * WOBBLE[k % 5] if noise else 0
        return {"bytes": means[choice] + of_seed + (noise * WOBBLE[k // 2] if choice == 0 else 0)}

    decision = answer(row)
    assert (outcome(decision), decision.cells[0].reason) == (expected, reason)
    assert decision.headline == f"Fewest bytes sent: {reason}"
    assert decision.standalone_headline == f"Fewest bytes sent: {reason} (provisional)"
    assert decision.cells[0].needs_seeds == (expected[0] == "open")


@pytest.mark.parametrize(
    ("ratios", "expected", "reason"),
    [
        ((0.93, 0.97, 0.99), ("winner", ["Shen"]), "Shen wins, 33 % below Flooding"),
        ((0.951, 0.97, 0.99), ("open", ["PSVR", "Shen"]), "PSVR is ahead, but may miss the bound"),
        ((0.949, 0.97, 0.99), ("open", ["PSVR", "Shen"]), "PSVR is ahead, but probably misses the bound"),
        ((0.93, 0.93, 0.99), ("winner", ["Flooding"]), "Only Flooding meets the bound"),
        ((0.93, 0.93, 0.949), ("open", ["Flooding"]), "Only Flooding may meet the bound"),
        ((0.9, 0.93, 0.5), ("nobody", []), "Nobody meets the bound, but Shen comes closest"),
    ],
)
def test_a_bound_counts_only_if_its_whole_interval_is_on_one_side(ratios, expected, reason):
    decision = answer(
        lambda k, choice: {"bytes": 1 + choice, "delivery_ratio": ratios[choice] + WOBBLE[k % 5] / 100},
        bounds=[ENOUGH],
    )
    assert (outcome(decision), decision.cells[0].reason) == (expected, reason)


@pytest.mark.parametrize(
    ("flaw", "why"),
    [
        (lambda k: {"delivery_ratio": 0}, "it delivers nothing"),
        (lambda k: {"delivery_ratio": 0.5}, "it reaches 50 % of all subscribers, against a rival's 100 %"),
        (lambda k: {"error": "timeout", "healed_s": None} if k == 3 else {}, "1 of 10 runs failed"),
        (lambda k: {"healed_s": None} if k < 2 else {}, "2 of 10 runs did not heal"),
        (
            lambda k: {"warnings_by_kind": json.dumps({"protocol-check.neighbourhood": "Too short."})},
            "the protocol warns about these settings",
        ),
    ],
)
def test_nothing_wins_by_failing_or_by_doing_less(flaw, why):
    decision = answer(lambda k, j: {"healed_s": 1 + j} | (flaw(k) if j == 0 else {}), minimise="healed_s")
    assert outcome(decision) == ("winner", ["Shen"])
    assert decision.cells[0].notes == [f"PSVR cannot win, because {why}."]


@pytest.mark.parametrize("flaw", [{"delivery_ratio": 0, "bytes": 1}, {"error": "timeout"}])
@pytest.mark.parametrize("goal", [{}, {"maximise": "delivery_ratio"}])
def test_nobody_wins_if_all_deliver_nothing_or_fail(flaw, goal):
    assert outcome(answer(lambda k, choice: flaw, **goal)) == ("nobody", [])


def three_ratios(k, j):
    return {"bytes": (100, 200, 900)[j] + WOBBLE[k % 5], "delivery_ratio": (0.86, 0.93, 1)[j], "missed": 9}


@pytest.mark.parametrize(
    ("bound", "winner"),
    [
        ({"metric": "delivery_ratio", "at_least": 0.8}, "PSVR"),
        ({"metric": "delivery_ratio", "at_least": 0.8, "share": 0.7}, "PSVR"),
        ({"metric": "received", "at_least": 80}, "PSVR"),
        ({"metric": "missed", "at_most": 20}, "Shen"),
        ({"metric": "delivery_ratio", "at_most": 1}, "Shen"),
        ({"metric": "bytes", "at_most": 1000}, "Shen"),
    ],
)
def test_a_bound_that_demands_deliveries_replaces_the_rule_on_reach(bound, winner):
    decision = answer(three_ratios, bounds=[bound])
    (cell,) = decision.cells
    assert outcome(decision) == ("winner", [winner])
    assert [x.choice for x in cell.results if x.is_starred] == [0] * (winner == "Shen")
    assert winner == "Shen" or cell.notes == [
        "PSVR reaches 86 % of all subscribers, against a rival's 100 %."
    ]


@pytest.mark.parametrize(
    "flaw", [{"error": "timeout"}, {"healed_s": None}, {"warnings_by_kind": '{"protocol-check": ""}'}]
)
def test_a_rival_with_one_bad_run_still_bars_those_that_deliver_little(flaw):
    def row(k, j):
        return {"healed_s": 1 + j, "delivery_ratio": (0.05, 0.05, 1)[j]} | (flaw if (k, j) == (0, 2) else {})

    assert outcome(answer(row, minimise="healed_s")) == ("nobody", [])


@pytest.mark.parametrize("share", [{}, {"share": 0.7}])
@pytest.mark.parametrize(("budget", "verdict"), [(5000, "nobody"), (500, "winner")])
def test_a_rival_with_a_failed_run_bars_others_unless_its_measured_values_miss_a_bound(
    budget, verdict, share
):
    def row(k, j):
        if k < 7 and j == 2:
            return {"error": "timeout"}
        return {"bytes": (100, 200, 900)[j], "delivery_ratio": (0.05, 0.05, 1)[j]}

    bounds = [{"metric": "bytes", "at_most": budget} | share]
    assert outcome(answer(row, bounds=bounds, seeds=16))[0] == verdict


@pytest.mark.parametrize("goal", [{}, {"maximise": "delivery_ratio"}])
@pytest.mark.parametrize(
    ("bound", "winner"), [(ENOUGH, "Shen"), ({"metric": "received", "at_least": 40}, "PSVR")]
)
def test_a_bound_on_the_delivery_ratio_does_not_excuse_cutting_subscribers_off(goal, bound, winner):
    def row(k, j):
        received, expected = ((50, 50), (97, 100), (96, 100))[j]
        counts = {"received": received, "expected": expected, "delivery_ratio": received / expected}
        return counts | {"bytes": 1 + j}

    assert outcome(answer(row, bounds=[bound], **goal)) == ("winner", [winner])


@pytest.mark.parametrize("flaw", [{"delivery_ratio": 0}, {"delivery_ratio": 0.41}])
def test_a_choice_with_a_low_reach_keeps_its_star_if_it_is_out_for_another_reason(flaw):
    (cell,) = answer(lambda k, j: {"bytes": 1 + j} | ({} if j else flaw), bounds=[ENOUGH]).cells
    assert [x.choice for x in cell.results if x.is_starred] == [0]


@pytest.mark.parametrize(
    ("enough", "metric", "starred"), [(0.8, "bytes", set()), (0.95, "bytes", {0}), (0.8, "delay_s", {0})]
)
def test_a_plot_has_the_stars_of_the_verdict_if_it_shows_the_metric_of_the_goal(enough, metric, starred):
    sweep, read = swept(three_ratios, bounds=[ENOUGH | {"at_least": enough}])
    assert starred_points(sweep, metric, read) == starred


def test_a_bound_on_deliveries_does_not_let_a_network_heal_fastest_by_falling_apart():
    def row(k, j):
        return {"healed_s": 1 + j, "connected_share": 1 if j else 0.2, "delivery_ratio": 1 if j else 0.8}

    decision = answer(row, bounds=[ENOUGH | {"at_least": 0.5}], minimise="healed_s")
    assert outcome(decision) == ("winner", ["Shen"])


@pytest.mark.parametrize(
    ("budget", "expected"),
    [(300, ("winner", ["PSVR"])), (900, ("open", ["PSVR", "Shen"])), (1000, ("winner", ["Shen"]))],
)
def test_a_rival_bars_others_by_its_reach_only_if_it_meets_the_bounds(budget, expected):
    assert outcome(answer(three_ratios, bounds=[{"metric": "bytes", "at_most": budget}])) == expected


CHOICE = st.fixed_dictionaries(
    {
        "bytes": st.sampled_from([100, 102, 150, 300]),
        "healed_s": st.sampled_from([1, 2]),
        "delivery_ratio": st.sampled_from([0.6, 0.86, 0.93, 1]),
        "connected_share": st.sampled_from([0.5, 1]),
    }
)


@settings(max_examples=40)
@given(
    st.lists(CHOICE, min_size=3, max_size=3),
    st.sampled_from([{}, {"minimise": "healed_s"}, {"maximise": "delivery_ratio"}]),
    st.lists(st.just(ENOUGH | {"at_least": 0.8}), max_size=1),
)
def test_a_choice_that_misses_a_bound_decides_nothing_among_the_others(choices, goal, bounds):
    def row(k, j):
        return choices[j] | {"bytes": 900 if j == 2 else choices[j]["bytes"] + WOBBLE[k]}

    def cell(axis):
        (found,) = answer(row, [axis], [{"metric": "bytes", "at_most": 300}, *bounds], 5, **goal).cells
        return (
            found.verdict,
            found.contenders,
            found.margin,
            {x.choice: x.obstacle for x in found.results if x.choice < 2},
        )

    assert cell(THREE) == cell(THREE | {"values": THREE["values"][:2]})


@pytest.mark.parametrize("metric", ["delivery_ratio", "delivery_of_published", "delivery_of_routed"])
@pytest.mark.parametrize(
    ("ratios", "reason"),
    [
        ((0.955, 0.96, 1), "Flooding wins, clearly ahead of Shen"),
        ((0.998, 0.999, 0.9), "Shen wins, clearly ahead of PSVR"),
        ((0.96, 0.959, 0.9), "PSVR and Shen tie, with losses within 5 %"),
        ((1, 1, 0.9), "PSVR and Shen tie, with losses within 5 %"),
        ((0.14, 0.13, 0.13), "PSVR wins, clearly ahead of Shen"),
        ((0.14, 0.139, 0.13), "PSVR and Shen tie, within 5 %"),
    ],
)
def test_ratios_near_one_tie_by_their_losses(metric, ratios, reason):
    decision = answer(lambda k, j: {"delivery_ratio": ratios[j], metric: ratios[j]}, maximise=metric)
    assert decision.cells[0].reason == reason


def test_every_share_of_which_more_is_better_ties_by_its_losses():
    assert all(x.by_losses == (x.unit == "%" and x.better == "more") for x in METRICS)


def test_a_new_document_with_a_goal_gets_enough_seeds_and_a_stored_one_keeps_its_single_seed():
    base = document_of("psvr", {"kind": "line", "n": 5}, [], 5)
    plain = {"version": 1, "base": base, "axes": [THREE], "metrics": ["bytes"]}
    document = plain | {"goal": {"minimise": "bytes", "choose": ["protocol"]}}
    assert load_sweep(document).plain["repetitions"] == GOAL_SEEDS
    stored = load_sweep(document, checked=True)
    assert sweep_id(stored) == sweep_id(load_sweep(stored.with_goal)) == sweep_id(load_sweep(plain))


@pytest.mark.parametrize(("share", "seeds"), [(0.9, 30), (0.95, 52), (0.99, 268)])
def test_a_bound_on_a_share_gets_the_seeds_that_can_show_it(share, seeds):
    goal = {"minimise": "bytes", "bounds": [ENOUGH | {"share": share}], "choose": ["protocol"]}
    base = document_of("psvr", {"kind": "line", "n": 5}, [], 5)
    assert load_sweep({"version": 1, "base": base, "axes": [THREE], "goal": goal}).repetitions == seeds
    assert share_of(seeds, seeds).low >= share
    assert seeds == GOAL_SEEDS or share_of(seeds - 1, seeds - 1).low < share


def test_a_verdict_of_fewer_seeds_is_provisional():
    few, enough = (answer(three_ratios, seeds=seeds) for seeds in (GOAL_SEEDS - 1, GOAL_SEEDS))
    assert "provisional" in few.provisional
    assert (few.notes, enough.provisional) == ([few.provisional, *enough.notes], None)


@pytest.mark.slow
def test_with_the_default_seeds_rare_bad_runs_hide_in_at_most_five_per_cent_of_the_sweeps():
    """PSVR is cheapest, but delivers only 30 % in 12 % of its runs. Its true mean of 91.6 % misses the bound."""
    draw, sweeps = random.Random(1), 600
    axes = [{"path": "topology.n", "from": 2, "to": sweeps + 1, "step": 1}, THREE]

    def row(k, sweep, j):
        return {"bytes": 1 + j, "delivery_ratio": 0.3 if j == 0 and draw.random() < 0.12 else 1}

    def wins(seeds):
        cells = answer(row, axes, [ENOUGH], seeds).cells
        return sum((x.verdict, x.contenders) == ("winner", [0]) for x in cells) / sweeps

    assert wins(GOAL_SEEDS) <= 0.05 < 0.2 < wins(10)


def test_a_parameter_without_a_title_is_named_by_its_name():
    limits = {"path": "protocol.params.hop_limit", "values": [1, 3]}
    two = {"path": "protocol", "values": [{"name": "managed-flooding"}, {"name": "flooding"}]}
    decision = answer(lambda k, j, limit: {"bytes": 1 + (limit != j)}, [two, limits])
    assert [cell.label for cell in decision.cells] == ["hop limit 1", "hop limit 3"]
    assert "with a hop limit of 1" in decision.headline


def test_a_run_that_never_heals_counts_against_a_share_and_misses_a_bound_on_the_mean():
    def states(**share):
        unhealed, bound = (0, 1, 9), {"metric": "healed_s", "at_most": 15, **share}
        found = answer(
            lambda k, j: {"bytes": 1 + j, "healed_s": None if k < unhealed[j] else 5}, [THREE], [bound], 25
        )
        return [x.bounds[0].state for x in sorted(found.cells[0].results, key=lambda x: x.choice)]

    assert states(share=0.9) == ["met", "unclear", "missed"]
    assert states() == ["met", "missed", "missed"]


def test_variants_of_a_protocol_are_rivals_only_if_no_protocols_are_compared():
    hellos = {"path": "protocol.params.hello_s", "values": [0.5, 1, 2]}
    choose = ["protocol", hellos["path"]]
    decision = answer(lambda k, j, hello: {"bytes": 100 + 50 * j - hello}, [THREE, hellos], choose=choose)
    (cell,) = decision.cells
    assert (outcome(decision), cell.margin) == (("winner", ["PSVR"]), pytest.approx(98 / 148 - 1))
    assert [decision.choices[x.choice].label for x in cell.results if not x.is_variant] == [
        f"{name}, hello period 2 s" for name in ("PSVR", "Shen", "Flooding")
    ]
    assert [(edge.path, edge.end) for edge in cell.edges] == [(hellos["path"], "highest")]
    assert len({x.run % 10 for x in cell.results}) == 1
    assert (
        answer(lambda k, hello: {"bytes": 100 - hello}, [hellos], choose=choose[1:]).cells[0].verdict == "tie"
    )
    (inner,) = answer(lambda k, hello: {"bytes": (9, 1, 9)[hello]}, [hellos], choose=choose[1:]).cells
    assert (inner.reason, inner.edges) == ("Hello period 1 s wins, 89 % below hello period 0.5 s", [])


def test_an_end_of_an_axis_is_marked_only_if_it_is_known_to_be_an_end_and_better():
    def edges(row, *axes):
        (cell,) = answer(row, axes, choose=[axis["path"] for axis in axes]).cells
        return [(edge.path, edge.end) for edge in cell.edges]

    hellos = {"path": "protocol.params.hello_s", "values": [0.5, 1, 2]}
    assert edges(lambda k, j, n, hello: {"bytes": 2 + 2 * j - n}, THREE, NODES, hellos) == [
        ("topology.n", "highest")
    ]
    radios = {"path": "radio", "values": [{"loss": 0.1}, {"loss": 0.3}, {}]}
    assert edges(lambda k, j: {"bytes": 1 + j}, radios) == []


def test_a_rival_with_a_better_mean_is_not_beaten_by_the_seeds_for_which_both_have_values():
    def row(k, j):
        cost = (1 if k < 5 else 10, 2 if k < 5 else None, 50)[j]
        return {"bytes": cost, "delivery_ratio": 0.95 + WOBBLE[k % 5] / 100 if j == 1 else 1}

    assert outcome(answer(row, bounds=[ENOUGH])) == ("open", ["Shen", "PSVR"])


def test_the_only_contender_is_not_said_to_be_alone_in_meeting_a_bound_that_a_barred_choice_meets():
    barred = {"bytes": 1, "warnings_by_kind": json.dumps({"protocol-check.neighbourhood": "Too short."})}
    decision = answer(
        lambda k, j: barred if j else {"bytes": 1, "delivery_ratio": 0.95 + WOBBLE[k % 5] / 100},
        bounds=[ENOUGH],
    )
    assert decision.cells[0].reason == "Only PSVR can win, but it may miss the bound"


def test_a_headline_promises_no_later_winner_if_no_cell_is_open():
    decision = answer(
        lambda k, flaps, j: {"bytes": 1 + (j == flaps), "delivery_ratio": flaps < 2}, [FLAPS, THREE]
    )
    assert [cell.verdict for cell in decision.cells] == ["tie", "tie", "nobody", "nobody"]
    assert decision.headline == "Fewest bytes sent: none of the 4 cases has a clear winner"


def test_a_cell_that_lacks_runs_or_has_one_seed_is_open():
    decision = answer(lambda k, n, j: None if (n, j, k) == (1, 2, 9) else {"bytes": 1 + j}, [NODES, THREE])
    assert [(x.verdict, x.needs_seeds) for x in decision.cells] == [("winner", False), ("open", False)]
    assert (decision.is_final, decision.headline) == (
        False,
        "Fewest bytes sent: no answer yet, after 59 of 60 runs",
    )
    assert answer(lambda k, j: None).cells[0].reason == "Only 0 of 30 runs have finished"
    assert answer(lambda k, j: {"bytes": 1 + j}, seeds=1).cells[0].reason == "One seed is too few to tell"


@pytest.mark.parametrize(
    ("best", "expected"),
    [
        ("0000 0000", "PSVR wins in all 8 cases"),
        (
            "1112 1112",
            "Shen wins with 0.1 to 1 link flaps per second, and Flooding with 3 link flaps per second",
        ),
        ("0000 ====", "PSVR wins with 5 nodes; elsewhere it is a tie"),
        ("==0= ====", "PSVR wins with 5 nodes and 1 link flap per second; elsewhere it is a tie"),
        ("0111 1011", "Shen wins in 6 of 8 cases, and PSVR in 2"),
        ("==== ====", "Flooding, PSVR and Shen tie in all 8 cases"),
    ],
)
def test_the_headline_describes_exactly_the_cells_that_each_choice_wins(best, expected):
    def row(k, n, choice, flaps):
        return {"bytes": 1 if best.split()[n][flaps] == str(choice) else 2}

    decision = answer(row, [NODES, THREE, FLAPS])
    assert decision.headline == f"Fewest bytes sent: {expected}"
    assert decision.cells[6].label == "10 nodes, 1 link flap per second"
    assert decision.notes[1:] == ["The answer covers an ideal radio, and only these faults: link flaps."]


@pytest.mark.slow
def test_under_one_per_cent_of_the_cells_get_a_wrong_winner_with_ten_seeds():
    """The truths are hard: costs lie within 30 % of each other, and delivery ratios within 4 points of the bound."""
    draw, cells = random.Random(7), 1_000
    costs = [[draw.uniform(100, 130) for _ in range(3)] for _ in range(cells)]
    ratios = [[draw.uniform(0.91, 0.99) for _ in range(3)] for _ in range(cells)]
    of_seed = [[draw.gauss(0, 15) for _ in range(10)] for _ in range(cells)]

    def row(k, cell, j):
        cost = costs[cell][j] + of_seed[cell][k] + draw.gauss(0, 6)
        return {"bytes": cost, "delivery_ratio": ratios[cell][j] + draw.gauss(0, 0.01)}

    decision = answer(row, [{"path": "topology.n", "from": 2, "to": cells + 1, "step": 1}, THREE], [ENOUGH])
    wrong = wrong_by_means = 0
    for cell, cost, ratio in zip(decision.cells, costs, ratios, strict=True):
        truth = min((j for j in range(3) if ratio[j] >= 0.95), key=cost.__getitem__, default=None)
        wrong += cell.verdict == "winner" and cell.contenders != [truth]
        passing = [(x.mean.value, x.choice) for x in cell.results if x.bounds[0].value >= 0.95]
        wrong_by_means += bool(passing) and min(passing)[1] != truth
    assert wrong < cells / 100 < wrong_by_means
    assert Counter(cell.verdict for cell in decision.cells)["winner"] > cells / 3
