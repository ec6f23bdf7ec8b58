"""Tests the general statements of the built-in lessons with other inputs than the lessons' own."""

from statistics import mean
from typing import NamedTuple

import networkx as nx
import pytest

from backend import lessons
from backend.lessons.play import merged
from engine.core.declare import NONE
from engine.protocols.psvr import table
from engine.run.measure.recovery_reading import reading_of
from engine.run.measure.repair_steps import steps_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario


def event(t, do, node, **fields):
    return {"t": t, "do": do, "node": node, **({"channel": "news"} if "fail" not in do else {}), **fields}


def simulated(name, until, events=(), **changes):
    """Simulate the first scenario of a lesson with further events and other settings."""
    document = merged(lessons.files(None)[name].intro.scenario, changes)
    events = sorted([*document.get("events", []), *events], key=lambda event: event["t"])
    run = Run(load_scenario({**document, "events": events}))
    run.advance(until)
    return run


def continued(name, step, *commands):
    """Return a lesson's run at the start of a step, with these commands instead of the step's commands."""
    lesson = lessons.played(name).lesson
    start, document = lesson.steps[step].start, lesson.scenarios[lesson.steps[step].run]
    earlier = [event for event in document["events"] if event["t"] <= start]
    run = Run(load_scenario({**document, "events": earlier}))
    run.advance(start)
    for command in commands:
        run.command(command)
    return run


@pytest.mark.slow
def test_lesson_1_is_true_for_every_publisher_and_explains_every_failed_attempt():
    player = lessons.played("publish-subscribe")
    network = player.runs[0].network
    ids = network.ids
    graph = nx.Graph((ids[v], ids[w]) for v, peers in enumerate(network.peers()) for w in peers)
    detours, winners = set(), set()
    for publisher in sorted(set(ids) - set("PAL")):
        run = Run(player.challenged.run.scenario, saved=player.saved)
        run.advance(run.now + 0.2)
        run.command({"do": "publish", "node": publisher, "channel": "news"})
        run.advance(run.now + 3)
        publication, result = run.publications[-1], player.judge(run.scenario, run.now)
        hops = {ids[v]: count for v, (_, count) in publication.delivered.items()}
        # The publication reaches all subscribers, and each hop is one transmission.
        assert (set(hops), publication.messages) == (set("PAL"), len(publication.sends))
        assert all(graph.has_edge(ids[v], ids[w]) for _, v, w, _ in publication.sends)
        if result.state == "solved":
            winners.add(publisher)
            assert publication.messages == sum(hops.values()) - 1  # two routes share a hop
            assert hops["L"] == sum(ids[v] == publisher for _, v, _, _ in publication.sends) - 1 == 1
        for subscriber, count in hops.items():
            shortest = nx.shortest_path_length(graph, publisher, subscriber)
            detours |= {publisher} if count > shortest else set()
            if result.state != "solved":
                assert f"{subscriber} in {count} hop" in result.reason
                is_named = f"{subscriber} in {count} hops instead of {shortest}" in result.reason
                assert is_named == (count > shortest)
    assert winners == {"K"}
    assert set(ids) - set("PAL") - detours == {"B", "G"}


@pytest.mark.slow
def test_only_a_challenge_that_mentions_the_preview_in_bold_allows_it():
    assert lessons.played("publish-subscribe").challenge.allows_preview
    assert not lessons.played("out-of-order").challenge.allows_preview


@pytest.mark.slow
def test_lesson_2_the_saving_comes_from_knowing_few_subscribers_and_not_from_the_ring():
    def sends(protocol, subscribers=""):
        events = [*(event(1, "subscribe", node) for node in subscribers), event(30, "publish", "G")]
        return simulated("why-a-ring", 40, events, protocol={"name": protocol}).publications[0].messages

    assert sends("single-tree") == sends("psvr")
    assert sends("ringps", "BCDEFHIJKMNOQ") > sends("flooding") == 17


def copies(publication):
    """Return the start, the goal and the end point of each copy of a publication."""
    return sorted((message.from_pos, message.goal, message.ep) for *_, message in publication.sends)


@pytest.mark.slow
def test_lesson_4_the_publication_jumps_from_8_to_2_and_without_that_link_from_8_to_1():
    first, second = map(copies, lessons.played("shortcuts").runs[0].publications)
    assert (first, second) == ([(2, 3, 4), (8, 2, 6)], [(1, 2, 5), (2, 3, 4), (8, 1, 6)])


@pytest.mark.long
def test_lesson_6_the_copy_from_7_jumps_to_14_and_under_the_rule_of_the_papers_figure_4_to_13():
    _, all_links, figure, *_ = lessons.played("side-by-side").runs
    shared = [(1, 2, 3), (3, 4, 7), (4, 5, 6), (14, 15, 0), (15, 16, 19)]
    assert copies(all_links.publications[0]) == sorted([*shared, (7, 14, 1)])
    assert copies(figure.publications[0]) == sorted([*shared, (7, 13, 1), (13, 14, 1)])


@pytest.mark.long
def test_lesson_6_only_the_subscribers_deepest_in_the_grey_intervals_solve_its_challenge():
    player, winners = lessons.played("side-by-side"), []
    for node in player.runs[-1].network.ids:
        run = Run(player.challenged.run.scenario, saved=player.saved)
        for wait_s, do, at in ((0.2, "subscribe", node), (10, "publish", "b")):
            run.advance(run.now + wait_s)
            run.command({"do": do, "node": at, "channel": "news"})
        winners += [node] * (player.judge(run.scenario, run.now + 10).state == "solved")
    assert winners == ["n10"]


@pytest.mark.long
def test_lesson_7_shows_each_error_of_algorithm_2_without_the_other():
    step_back, wrong_start, corrected, _ = lessons.played("the-printed-rule").runs
    # The extra copy starts outside a's interval from 3 to 15, although its own interval holds its goal.
    assert copies(step_back.publications[0]) == sorted([*copies(corrected.publications[0]), (1, 2, 3)])
    # Only the publisher sends, which may use all its positions. Two goals lie outside their intervals.
    assert copies(wrong_start.publications[0]) == [(1, 2, 3), (3, 2, 7), (7, 2, 1)]


@pytest.mark.long
def test_lesson_7_only_the_copies_of_x_are_the_same_under_both_rules():
    def sent(node, rule):
        run = simulated(
            "the-printed-rule", 40, [event(30, "publish", node)], protocol={"params": {"rule": rule}}
        )
        return copies(run.publications[0])

    ids = lessons.played("the-printed-rule").runs[0].network.ids
    assert [node for node in ids if sent(node, "as-printed") == sent(node, "corrected")] == ["X"]


@pytest.mark.long
def test_lesson_8_the_stale_entry_of_r_has_a_candidate_and_causes_needless_copies_until_it_is_replaced():
    lesson = lessons.played("leases").lesson
    noted, replaced = lesson.steps[1:3]
    run = Run(load_scenario(lesson.scenarios[noted.run]))

    def entries_at(t):
        """Return the next subscriber, the staleness and the candidate of each position, from the nodes' tables."""
        run.advance(t)
        st = run.simulation.readable().st
        rows = (row for v in range(len(run.network.ids)) for row in table(st, v, 0, t)["rows"])
        return {p: (ns, "stale" in str(age), candidate) for _, _, (p, ns, age, candidate) in rows}

    # In the paper's Fig. 5, r has the position 0, a has 3, and b has 7.
    others = (0, 1, 2, 8, 9)
    assert entries_at(noted.start)[0] == (3, False, NONE)
    old = {p: entry for p, entry in entries_at(noted.end).items() if entry[0] == 3}
    assert old == dict.fromkeys(others, (3, True, 7)) | {7: (3, True, NONE)}
    new = entries_at(replaced.end)
    assert [new[p] for p in others] == [(7, False, NONE)] * len(others)
    assert new[7][0] == NONE
    run.command({"do": "publish", "node": "r", "channel": "news"})
    run.advance(run.now + 3)
    routes = ["".join(run.network.ids[w] for _, _, w, _ in one.sends) for one in run.publications]
    assert routes == ["ecdab", "edb"]


@pytest.mark.slow
def test_lesson_8_the_wait_is_shorter_or_longer_than_the_lease_depending_on_the_moment_of_the_failure():
    early, late = (
        simulated("leases", 45, [event(t, "fail-node", "P")]).recoveries.last for t in (25.2, 27.6)
    )
    assert late.end - late.changed_s < 12 < early.end - early.changed_s


class Cut(NamedTuple):
    steps_s: list[float]
    missed_s: list[float]  # the times of the missed publications since the fault
    subs_per_s: float  # without the fault


def cuts(lease_s, forget_s):
    """Fail the link G-J of lesson 9 at 20 moments of one long lease, while G publishes every two seconds."""
    start = simulated("leases", 60, protocol={"params": {"lease_s": lease_s, "forget_s": forget_s}})
    subs, saved, found = start.counts["SUB"], start.kept(), []
    start.advance(160)
    subs_per_s = (start.counts["SUB"] - subs) / 100
    for fault_s in (60 + 0.4 * k for k in range(20)):
        run = Run(start.scenario, saved=saved)
        run.advance(fault_s)
        run.command({"do": "fail-link", "link": ["G", "J"]})
        run.advance(fault_s + 1)
        while not reading_of(run)["final"]:
            run.command({"do": "publish", "node": "G", "channel": "news"})
            run.advance(run.now + 2)
        missed_s = [one.t - fault_s for one in run.publications[:-1] if one.missing()]
        found.append(Cut(steps_of(run)["healing"]["layers_s"], missed_s, subs_per_s))
    return found


@pytest.mark.long
def test_lesson_8_over_20_fault_moments_shorter_timers_shorten_only_the_last_step_and_double_the_subs():
    long, short, only_lease = cuts(8, 24), cuts(4, 12), cuts(4, 24)
    means = [round(mean(sum(cut.steps_s) for cut in each)) for each in (long, short, only_lease)]
    told = " ".join(lessons.played("leases").lesson.steps[4].after)
    assert f"Over {len(long)} such moments, the mean falls from {means[0]} to {means[1]} seconds" in told
    assert f"raises the mean to {means[2]} seconds" in told
    assert means[1] < means[0] < means[2]
    assert mean(sum(cut.steps_s[:-1]) for cut in short) >= mean(sum(cut.steps_s[:-1]) for cut in long)
    assert sum(len(cut.missed_s) for cut in short) >= sum(len(cut.missed_s) for cut in long)
    for each in short, only_lease:
        assert each[0].subs_per_s == pytest.approx(2 * long[0].subs_per_s, rel=0.1)
    # At every moment, the steps take time, and the deliveries resume long before the routes are correct.
    assert all(all(cut.steps_s) and cut.missed_s[-1] + 5 < sum(cut.steps_s) for cut in long)


@pytest.mark.slow
def test_lesson_8_the_last_publication_after_the_cut_is_made_while_only_the_routes_are_wrong():
    lesson = lessons.played("leases").lesson
    run = Run(load_scenario(lesson.scenarios[lesson.steps[3].run]))
    run.advance(lesson.steps[3].end)
    steps, latest = steps_of(run), run.publications[-1]
    assert latest.t == pytest.approx(steps["from_s"] + 19)
    assert steps["periods"][-1]["from_s"] < latest.t < steps["periods"][-1]["to_s"] - 10
    assert (steps["periods"][-1]["layer"], latest.missing()) == (3, set())


@pytest.mark.long
def test_lesson_9_the_bars_form_a_staircase_from_the_tree_upwards():
    lesson = lessons.played("healing").lesson
    run = Run(load_scenario(lesson.scenarios[0]))
    run.advance(lesson.steps[1].end)
    assert [period["layer"] for period in steps_of(run)["periods"]] == [1, 2, 3]


@pytest.mark.long
def test_lesson_9_the_same_fault_heals_within_a_few_seconds_at_most_nodes():
    start = continued("healing", 1)
    start.advance(start.now + 0.2)
    saved, healed = start.kept(), set()
    for node in start.network.ids:
        run = Run(start.scenario, saved=saved)
        run.command({"do": "corrupt", "node": node, "layer": "tree"})
        run.advance(run.now + 5)
        healed |= {node} if run.recoveries.last.end is not None else set()
    assert "K" not in healed
    assert len(healed) > 17 / 2


@pytest.mark.long
def test_lesson_10_more_links_usually_make_the_tree_cheaper():
    def sends(seed, degree):
        events = [event(15, "publish", str(node)) for node in range(0, 36, 3)]
        changes = {"seed": seed, "topology": {"mean_degree": degree}, "protocol": {"name": "single-tree"}}
        publications = simulated("density", 21, events, **changes).publications
        assert not any(publication.missing() for publication in publications)
        return mean(publication.messages for publication in publications)

    assert all(sends(seed, 12) < sends(seed, 5) for seed in (1, 2, 3))


@pytest.mark.long
def test_lesson_11_a_publication_misses_the_subscription_while_the_row_is_broken():
    run = continued("rows-meet-columns", 1, {"do": "fail-node", "node": "r2-1"})
    for wait_s in (0, 30):
        run.advance(run.now + wait_s)
        run.command({"do": "publish", "node": "r1-4", "channel": "news"})
    run.advance(run.now + 5)
    assert [len(publication.missing()) for publication in run.publications] == [1, 0]


def test_lesson_13_a_publication_between_two_ordered_messages_is_lost():
    held = [
        {"t": 25.2, "do": "delay-message", "from": "B", "to": "A", "message": message, "by_s": seconds}
        for message, seconds in (("UNSUB", 3), ("SUB", 8))
    ]
    run = simulated("out-of-order", 40, [*held, event(36, "publish", "A")])
    assert not run.simulation.has_reordered(0)
    assert [len(publication.missing()) for publication in run.publications] == [1, 0]


def managed_flood(*events, seed=10, **params):
    """Return the run of lesson 14 after P has published, with these parameters of the protocol."""
    events = [*events, event(3, "publish", "P")]
    return simulated("staying-silent", 40, events, seed=seed, protocol={"params": {"routers": [], **params}})


def left_out(run):
    return {run.network.ids[v] for v in run.publications[0].missing()}


def senders(run):
    return list(dict.fromkeys(run.network.ids[v] for _, v, _, _ in run.publications[0].sends))


def test_lesson_14_is_true_of_its_network_and_its_runs():
    run = managed_flood()
    ids = run.network.ids
    graph = nx.Graph((ids[v], ids[w]) for v, peers in enumerate(run.network.peers()) for w in peers)
    assert {*graph["X"], *graph["Y"]} == set("BXY")
    assert set(graph["B"]) == set("PFXY")
    assert set(graph["F"]) <= set(graph["P"]) | {"P"}  # F reaches nobody new
    assert round(run.scenario.radio.air_time_s(56), 1) == 0.7
    assert (left_out(run), senders(run)[:2], "B" in senders(run)) == (set("XY"), ["P", "F"], False)
    assert sorted(senders(managed_flood(routers="*"))) == sorted(ids)
    assert not left_out(managed_flood(mute=["F"]))


@pytest.mark.long
def test_lesson_14_its_outcomes_hold_for_most_seeds_and_only_one_node_solves_its_challenge():
    for missing, params in (("XY", {}), ("", {"routers": ["B"]}), ("", {"mute": ["F"]})):
        assert sum(left_out(managed_flood(seed=seed, **params)) == set(missing) for seed in range(20)) >= 16
    orders = [[v for v in senders(managed_flood(seed=seed)) if v in "BF"] for seed in range(20)]
    assert orders.count(["F"]) >= 16
    assert [v for v in "ACDEFGHJKL" if not left_out(managed_flood(event(2, "fail-node", v)))] == ["F"]


@pytest.mark.long
def test_lesson_14_silence_halves_the_transmissions_in_random_networks_and_saves_more_in_denser_networks():
    def sends(side_m, routers):
        topology = {"kind": "geometric", "n": 20, "mean_degree": 6, "side_m": side_m}
        document = {"version": 1, "topology": topology, "radio": {"kind": "lora"}, "duration_s": 40}
        document |= {"protocol": {"name": "managed-flooding", "params": {"routers": routers}}}
        for seed in range(15):
            run = Run(load_scenario(document | {"seed": seed, "events": [event(1, "publish", "0")]}))
            run.advance(40)
            yield run.publications[0].messages

    sparse, usual, dense = (sum(sends(side, [])) / sum(sends(side, "*")) for side in (5500, 3600, 2000))
    assert sparse > usual > dense
    assert usual == pytest.approx(0.5, abs=0.1)
