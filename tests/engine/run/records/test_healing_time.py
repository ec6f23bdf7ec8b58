"""Tests the definition of a healing time against a model of the manual's rules, and on every protocol."""

import json
import re
from itertools import groupby, product
from math import inf
from pathlib import Path

import pytest

from engine.core.trace import DROP, RECV, SEND
from engine.registry import BUILT_IN
from engine.run.batch import results
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.recovery_reading import reading_of
from engine.run.report import run_report
from engine.run.run import Run
from ringcast.cli import main
from tests.engine.run.measure import metric_cases
from tests.engine.run.measure.metric_cases import FAULT_S, QUIET_S, row_of
from tests.engine.support import document_of, long_unless, play, scenario, slow_unless, subscribe

LINE, GRID = {"kind": "line", "n": 3}, {"kind": "grid", "rows": 4, "cols": 4}
SQUARE = {"kind": "grid", "rows": 2, "cols": 3}


def fail(node, t):
    return {"t": t, "do": "fail-node", "node": node}


def kinds_of(row):
    return set(json.loads(row["warnings_by_kind"] or "{}"))


def healing(document, **options):
    """Return the healing time of the scenario, and the kinds of its warnings."""
    row = results(play(document, **options), ["healed_s"])
    return None if row["healed_s"] is None else round(row["healed_s"], 6), kinds_of(row)


# --- the rules of the manual


def periods(samples, is_wrong):
    """Return (begin, end, whether wrong) for the periods of these samples. The last period has no end."""
    begins = [(next(group)[0], wrong) for wrong, group in groupby(samples, lambda s: is_wrong(s[1]))]
    ends = [t for t, _ in begins[1:]] + [inf]
    return [(t, end, wrong) for (t, wrong), end in zip(begins, ends, strict=True)]


def modelled(run, fault_s, hold_s, hidden_s, by_chance):
    """Return each layer's recovery time and the relapses, from the samples alone."""
    # A command is followed by its own sample, which replaces the regular sample of that moment.
    samples = [(t, wrong) for t, wrong in dict(run.samples).items() if t >= fault_s]
    seconds, final_s = [], [fault_s + hidden_s if by_chance else inf]
    for k in range(len(run.layers)):
        recovered_s, ready_s = None, inf
        for begin, end, is_wrong in periods(samples, lambda wrong, k=k: wrong[k] > 0):
            recovered_s, ready_s = None if is_wrong else begin - fault_s, max(begin + hold_s, final_s[-1])
            if not is_wrong and ready_s <= end + 1e-9:
                break
            ready_s = inf
        seconds.append(recovered_s)
        final_s.append(ready_s)
    late = [
        (t, [x and t + 1e-9 >= since for x, since in zip(wrong, final_s[1:], strict=True)])
        for t, wrong in samples
    ]
    return seconds, [(begin, end) for begin, end, is_wrong in periods(late, any) if is_wrong]


FAULTS = {
    "node": (fail("1", 30), 30, 0),
    "link": ({"t": 30, "do": "fail-link", "link": ["0", "1"]}, 30, 0),
    # Errors can hide for `forget_s` and a round.
    "corruption": ({"t": 30, "do": "corrupt", "node": "*", "layer": "*"}, 30, 8 + 1.1),
    "burst": ({"t": 30, "do": "loss-burst", "loss": 0.5, "duration_s": 10}, 40, 8 + 1.1),
}


@pytest.mark.slow
@pytest.mark.parametrize("fault", [long_unless(x in ("node", "burst"), x) for x in FAULTS])
@pytest.mark.parametrize("loss", [0, 0.12])
@pytest.mark.parametrize("seeds", [long_unless(x.start == 0, x) for x in (range(4), range(4, 40))], ids=str)
def test_the_report_follows_the_rules_of_the_manual(fault, loss, seeds):
    command, fault_s, hidden_s = FAULTS[fault]
    relapses = 0
    for seed in seeds:
        params = {"hello_timeout_s": 3.5, "quality_in": 0, "quality_out": 0}
        events = [subscribe("0"), subscribe("5"), command]
        run = play(scenario(SQUARE, events, 200, radio={"loss": loss}, seed=seed, params=params))
        seconds, expected = modelled(run, fault_s, 1.1 + 3.5, hidden_s, by_chance=loss > 0)
        report = run_report(run)["stabilisation"]
        found = [report["faults"][-1]["layers"][layer]["seconds"] for layer in run.layers]
        assert (report["faults"][-1]["t"], found) == (fault_s, pytest.approx(seconds)), seed
        late = [x for x in report["relapses"] if x["t"] > fault_s]
        listed = [t for x in late for t in (x["t"], inf if x["seconds"] is None else x["t"] + x["seconds"])]
        assert listed == pytest.approx([t for period in expected for t in period]), seed
        relapses += len(late)
    assert bool(relapses) == bool(loss)


def lossy_line(end_s):
    return document_of("flooding", LINE, [fail("2", 10)], end_s, radio={"loss": 0.1}, seed=3)


@pytest.mark.slow
def test_a_relapse_changes_the_strict_time_but_not_the_healing_time():
    assert healing(lossy_line(30)) == (3.1, set())
    assert healing(lossy_line(300)) == (3.1, set())
    assert row_of(play(lossy_line(300)))["legitimate_s.neighbourhood"] == pytest.approx(164.7)


@pytest.mark.slow
def test_a_run_without_a_fault_lists_its_relapses_but_does_not_warn():
    report = run_report(play(lossy_line(300) | {"events": []}))
    assert report["stabilisation"]["relapses"]
    assert report["warnings"] == []


@pytest.mark.slow
def test_a_lease_that_expires_long_after_a_burst_belongs_to_the_recovery():
    events = [
        subscribe("0"),
        subscribe("2"),
        {"t": 56.6, "do": "loss-burst", "loss": 0.25, "duration_s": 100},
    ]
    short = scenario(LINE, events, 180, seed=2, params={"lease_s": 60, "forget_s": 150})
    assert healing(short) == (0, {"healing-not-final"})
    assert healing(short | {"duration_s": 400}) == (56.8, set())


@pytest.mark.slow
def test_both_engines_and_a_resumed_snapshot_give_the_same_relapses():
    document = scenario(SQUARE, [subscribe("5"), fail("1", 30)], 200, radio={"loss": 0.12})
    expected = run_report(play(document, engine="interpreted"))["stabilisation"]
    assert run_report(play(document, engine="compiled"))["stabilisation"] == expected
    for t in (33, expected["relapses"][-1]["t"]):
        resumed = Run.resume(json.loads(json.dumps(play(document, t).snapshot())))
        resumed.advance(200)
        assert run_report(resumed)["stabilisation"] == expected


def test_a_relapse_ends_at_the_next_fault_which_then_overlaps_it():
    run = play(lossy_line(300), 10)
    while run.recoveries.relapses.current is None:
        run.advance(run.now + 0.1)
    run.command({"do": "corrupt", "node": "*", "layer": "*"})
    relapse = run_report(run)["stabilisation"]["relapses"][-1]
    assert relapse["t"] + relapse["seconds"] == pytest.approx(run.now)
    run.advance(run.now + 0.1)
    assert "healing-overlaps" in kinds_of(results(run))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ({"t": 104, "do": "move-node", "node": "0", "x": 1, "y": 0}, (48.7, set())),
        ({"t": 130, "do": "move-node", "node": "0", "x": 1, "y": 0}, (48.7, set())),
        ({"t": 104, "do": "set-loss", "loss": 1e-9}, (48.7, set())),
        ({"t": 130, "do": "set-loss", "loss": 1e-9}, (48.7, set())),
        ({"t": 104, "do": "set-loss", "loss": 1e-5}, (48.7, {"healing-overlaps"})),
        ({"t": 130, "do": "set-loss", "loss": 1e-5}, (48.7, set())),
        ({"t": 104, "do": "loss-burst", "loss": 1e-5, "duration_s": 2}, (48.7, {"healing-overlaps"})),
        ({"t": 110, "do": "loss-burst", "loss": 1e-5, "duration_s": 2}, (48.7, set())),
        ({"t": 50, "do": "loss-burst", "loss": 1e-5, "duration_s": 80}, (48.7, set())),
    ],
)
def test_a_harmless_command_keeps_the_healing_time(command, expected):
    """With this lease, the recovery lasts until 108.7 s, so the commands come during it or after it."""
    events = [subscribe("15"), fail("6", 60), command]
    assert healing(document_of("psvr", GRID, events, 180, params={"lease_s": 10})) == expected


@pytest.mark.parametrize(
    ("protocol", "x", "is_fault"), [("flooding", 1, False), ("flooding", -50, True), ("spine", 1, True)]
)
def test_a_move_is_a_fault_if_a_link_changes_or_the_protocol_reads_positions(protocol, x, is_fault):
    nodes = [{"id": str(v), "x": 10 * v, "y": 0} for v in range(3)]
    move = {"t": 1, "do": "move-node", "node": "0", "x": x, "y": 0}
    run = play(document_of(protocol, {"kind": "explicit", "nodes": nodes, "range_m": 12}, [move], 2))
    assert run.recoveries.last_fault.t == is_fault


@pytest.mark.parametrize("engine", ["interpreted", slow_unless(False, "compiled")])
@pytest.mark.parametrize(("x", "is_fault"), [(0.5, False), (-900, True)])
def test_on_a_shared_medium_a_move_is_a_fault_if_a_good_link_changes(engine, x, is_fault):
    nodes = [{"id": str(v), "x": 10 * v, "y": 0} for v in range(3)]
    move = {"t": 9, "do": "move-node", "node": "0", "x": x, "y": 0}
    topology = {"kind": "explicit", "nodes": nodes, "range_m": 12}
    run = play(document_of("psvr", topology, [move], 10, radio={"kind": "log-distance"}), engine=engine)
    assert run.recoveries.last_fault.t == 9 * is_fault


HARMLESS = {"do": "set-loss", "loss": 1e-5}


def test_a_fault_interrupts_a_recovery_whose_errors_are_still_hidden():
    silent = {"t": 10, "do": "set-timer", "node": "1", "timer": "hello", "in_s": 10}
    run = play(document_of("flooding", LINE, [silent, HARMLESS | {"t": 11}], 40))
    assert kinds_of(results(run)) == {"healing-overlaps"}
    found = [(x["t"], x["healed"], x["interrupted"]) for x in live_metrics(run)["healings"]]
    assert found == [(0, True, False), (10, True, True), (11, True, False)]


@pytest.mark.parametrize("order", [1, -1])
def test_a_repair_at_the_same_moment_does_not_hide_an_overlap(order):
    both = [{"t": 11, "do": "restore-node", "node": "2"}, fail("0", 11)][::order]
    assert healing(document_of("flooding", LINE, [fail("2", 10), *both], 30))[1] == {"healing-overlaps"}


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, long_unless(False, 4), long_unless(False, 7)])
@pytest.mark.parametrize("change", [1e-9, 1e-5])
def test_errors_of_chance_never_shorten_the_time_of_a_fault(seed, change):
    events = [subscribe("8"), fail("4", 40), {"t": 100, "do": "set-loss", "loss": 0.07 + change}]
    document = document_of(
        "psvr", GRID | {"rows": 3, "cols": 3}, events, 160, radio={"loss": 0.07}, seed=seed
    )
    alone_s, seconds = (healing(x)[0] for x in (document | {"events": events[:2]}, document))
    assert seconds >= alone_s > 0
    assert seconds == alone_s or change > 1e-6


@pytest.mark.parametrize(("end_s", "is_final"), [(17, False), (18, True)])
def test_the_report_says_whether_the_time_is_final(end_s, is_final):
    """The neighbourhood is correct from 13.1 s on, and must stay so for 4.3 s."""
    assert run_report(play(lossy_line(end_s)))["stabilisation"]["final"] is is_final


def test_a_subscription_during_a_relapse_leaves_the_reading_with_the_fault():
    run = play(lossy_line(300), 10)
    while run.recoveries.relapses.current is None:
        run.advance(run.now + 0.1)
    run.command({"do": "subscribe", "node": "0", "channel": "c"})
    reading = reading_of(run)
    assert (reading["phase"], reading["kind"], reading["cause"]) == ("relapse", "fault", 0)
    assert (reading["took_s"], reading["final"]) == (pytest.approx(3.1), True)


# --- every protocol


def every_protocol(*usual):
    """Return each protocol with and without loss. All cases other than `usual` are long."""
    return [long_unless(case in usual, *case) for case in product(BUILT_IN, (0, 0.05))]


def with_fault(protocol, loss, seed=1):
    document = metric_cases.document(protocol, seed)
    events = document["events"]
    if "publish" not in BUILT_IN[protocol].services:
        events = [event for event in events if event["do"] == "fail-node"]
    return document | {"radio": document["radio"] | {"loss": loss}, "events": events}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "loss"), every_protocol(("psvr", 0.05), ("hash", 0), ("mft", 0.05), ("managed-flooding", 0))
)
def test_a_longer_run_leaves_a_final_recovery_alone(protocol, loss):
    run = play(with_fault(protocol, loss) | {"duration_s": 400}, FAULT_S)
    final = []
    for t in range(50, 401, 10):
        run.advance(t)
        row = results(run, ["healed_s", "stabilised_s"])
        if final or (row["healed_s"] is not None and "healing-not-final" not in kinds_of(row)):
            final.append(
                {name: x for name, x in row.items() if name.startswith(("healed_s", "stabilised_s"))}
            )
    assert all(times == final[0] for times in final)
    if run.protocol.is_wholly_judged and run.layers:
        assert len(final) > 10
    else:
        assert row["healed_s"] is None


def silent_commands(document):
    """Return commands that are unlikely to change a message."""
    failed = next(event["node"] for event in document["events"] if event["do"] == "fail-node")
    node = next(x for x in document["topology"]["nodes"] if x["id"] != failed)
    return {
        "move": {"do": "move-node", "node": node["id"], "x": node["x"] + 0.01, "y": node["y"]},
        "loss": {"do": "set-loss", "loss": document["radio"]["loss"] + 1e-12},
        "burst": {"do": "loss-burst", "loss": 1e-12, "duration_s": 1},
        "again": {"do": "fail-node", "node": failed},
    }


def messages_and_row(document):
    run = play(document, trace="all")
    messages = [record for record in run.drain() if record[0] in (SEND, RECV, DROP)]
    assert messages
    # The digest includes the commands.
    return messages, row_of(run) | {"digest": None}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "loss"),
    every_protocol(("psvr", 0), ("spine", 0.05)),
)
def test_a_command_that_changes_no_message_changes_no_metric(protocol, loss):
    document = with_fault(protocol, loss)
    (original, before), checked = messages_and_row(document), set()
    for name, command in silent_commands(document).items():
        for t in (FAULT_S + 1.23, QUIET_S):
            events = sorted([*document["events"], command | {"t": t}], key=lambda event: event["t"])
            messages, after = messages_and_row(document | {"events": events})
            if messages == original:
                checked.add(name)
                changed = {column for column in before if after[column] != before[column]}
                if (protocol, name) != ("spine", "move"):
                    assert not changed, (name, t)
                # SPINE reads positions, so a move is a fault. Chance can then cause errors that count for it.
                elif changed & {"healed_s", "missed_while_healing"}:
                    assert loss, t
                    assert f"fault at {t:g} s" in after["warnings"]
                    assert after["healed_s"] >= before["healed_s"]
                    assert after["missed_while_healing"] >= before["missed_while_healing"]
    assert checked >= {"again", "loss"}
    assert "move" in checked or protocol == "spine"


JUDGED = [name for name, spec in BUILT_IN.items() if spec.is_wholly_judged]


@pytest.mark.slow
@pytest.mark.parametrize("loss", [1, long_unless(False, 0.999)])
@pytest.mark.parametrize("protocol", JUDGED)
def test_a_network_that_loses_all_frames_has_not_healed_before_its_neighbours_time_out(protocol, loss):
    events = [{"t": 40, "do": "set-loss", "loss": loss}]
    assert healing(document_of(protocol, SQUARE, events, 90))[0] is None


def test_a_loss_of_all_frames_is_not_chance():
    for loss, by_chance in ((1, False), (0.999, True)):
        run = play(document_of("flooding", LINE, [{"t": 1, "do": "set-loss", "loss": loss}], 3))
        assert run.recoveries.last_fault.by_chance == by_chance


@pytest.mark.slow
def test_the_example_of_the_guide_prints_what_the_guide_shows(tmp_path, monkeypatch, capsys):
    page = (Path(__file__).parents[4] / "docs" / "stabilisation.md").read_text("utf-8")
    blocks = dict(re.findall(r"```(\w+)\n(.*?)```", page, re.DOTALL))
    monkeypatch.chdir(tmp_path)
    Path("fault.json").write_text(blocks["json"])
    assert main(["run", "fault.json", "--report", "report.json"]) == 0
    capsys.readouterr()
    exec(blocks["python"], {})
    assert capsys.readouterr().out == blocks["text"]
