"""Tests that the comparison metrics of two runs agree, at any time, with the reports of the completed runs."""

from statistics import fmean

import pytest

from engine.registry import BUILT_IN
from engine.run.measure.live_metrics import compared_metrics
from engine.run.measure.metrics import Results
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.compared_impostors import run_of
from tests.engine.deliveries_under_faults import PUBLISHING, document, moments
from tests.engine.support import long_unless
from tests.impostors import Honest


def pairs():
    """Yield each protocol paired with the next protocol that accepts the same scenarios."""
    for far in (False, True):
        names = [name for name in PUBLISHING if BUILT_IN[name].has_far_messages == far]
        yield from zip(names, [*names[1:], names[0]], strict=True)


def last_news(entry):
    """Return the time of the latest transmission or first delivery in a publication's report entry."""
    return max(x["t"] for x in (entry, *entry["sends"], *entry["delivered"].values()))


def figures_of(entries):
    """Compute the expected comparison metrics from these publications' report entries."""
    arrivals = [
        (e["t"], [x["t"] for v, x in e["delivered"].items() if v in e["expected"] + e["out_of_reach"]])
        for e in entries
    ]
    took = [max(times) - t for t, times in arrivals if times]
    return {
        "duplicates": sum(e["duplicates"] for e in entries),
        "transmissions_per_publication": fmean(e["messages"] for e in entries) if entries else None,
        "last_delivery_s": fmean(took) if took else None,
    }


def subsets(items):
    return [[x for k, x in enumerate(items) if bits >> k & 1] for bits in range(1 << len(items))]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seed", "pair"), [long_unless(k % 2 == 0, k, x) for k, x in enumerate(pairs())], ids=str
)
def test_compared_runs_report_final_metrics_over_the_same_set_of_publications(seed, pair):
    made = document(pair[0], seed)
    runs = [Run(load_scenario({**made, "protocol": {"name": name}}), judged=False) for name in pair]
    said, so_far = [], {}
    for t in moments(made):
        for run in runs:
            run.advance(t)
        said.append((t, compared_metrics(runs)))
        # MPL sends an old publication again to a node that restarts, so its results are those up to this moment.
        so_far[t] = [run_report(run)["publications"] if run.protocol.name == "mpl" else None for run in runs]
    reports = [run_report(run)["publications"] for run in runs]

    def agree(found, chosen, known):
        """Return whether the metrics `found` equal those of the publications `chosen` in the reports `known`."""
        expected = (figures_of([report[k] for k in chosen]) for report in known)
        return all(
            {name: (own["metrics"] | own)[name] for name in want} == pytest.approx(want, abs=1e-6)
            for own, want in zip(found, expected, strict=True)
        )

    for t, found in said:
        known = [report if early is None else early for early, report in zip(so_far[t], reports, strict=True)]
        over = [k for k, entries in enumerate(zip(*known, strict=False)) if max(map(last_news, entries)) <= t]
        (counted,) = {own["publications"] - own["pending"] for own in found}
        assert any(agree(found, chosen, known) for chosen in subsets(over) if len(chosen) == counted), (
            t,
            found,
        )
        for own, report in zip(found, reports, strict=True):
            arrivals = [e["delivered"].get(v) for e in report[: own["publications"]] for v in e["expected"]]
            arrived = [x["t"] for x in arrivals if x is not None]
            assert own["expected"] == len(arrivals)
            assert (
                sum(x < t - 1e-6 for x in arrived) <= own["delivered"] <= sum(x < t + 1e-6 for x in arrived)
            )
            assert len(arrived) <= own["delivered"] + own["awaited"] <= own["expected"]
    assert any(found[0]["pending"] for _, found in said)
    assert any(found[0]["expected"] or found[0]["kept"] or found[1]["kept"] for _, found in said)
    for run, report in zip(runs, reports, strict=True):  # a publication's messages are those of every hop
        assert sum(entry["messages"] for entry in report) == Results(run).transmissions["publication"]


def test_a_run_that_has_finished_first_reports_preliminary_metrics():
    line = {
        "version": 1,
        "topology": {"kind": "grid", "rows": 1, "cols": 3},
        "protocol": {"name": "flooding"},
        "events": [
            {"t": 1, "do": "subscribe", "node": "2", "channel": "c"},
            {"t": 20, "do": "publish", "node": "0", "channel": "c"},
        ],
        "duration_s": 60,
    }
    runs = [Run(load_scenario({**line, "radio": {"kind": "ideal", "delay_s": s}})) for s in (0.1, 1)]

    def at(t):
        for run in runs:
            run.advance(t)
        return compared_metrics(runs)

    fast, slow = at(21.5)
    # Each of the three nodes sends once, and the subscriber is two hops away.
    assert fast["preliminary"] == pytest.approx(
        {"transmissions_per_publication": 3, "last_delivery_s": 0.2, "delay_s.p95": 0.2, "duplicates": 0}
    )
    assert fast["metrics"]["transmissions_per_publication"] is None
    assert "preliminary" not in slow
    assert not any("preliminary" in found for found in at(40))


def test_a_delivery_on_its_way_leaves_the_reach_open_for_30_seconds_and_then_counts_as_not_received():
    line = {
        "version": 1,
        "topology": {"kind": "line", "n": 6},
        "protocol": {"name": "flooding"},
        "events": [
            {"t": 1, "do": "subscribe", "node": "5", "channel": "c"},
            {"t": 40, "do": "publish", "node": "0", "channel": "c"},
        ],
        "duration_s": 100,
    }
    runs = [Run(load_scenario({**line, "radio": {"kind": "ideal", "delay_s": s}})) for s in (0.1, 8)]

    def at(t):
        for run in runs:
            run.advance(t)
        return [
            (found["standing"]["reach"], found["standing"]["is_starred"]) for found in compared_metrics(runs)
        ]

    # Five hops take the second run 40 s.
    assert at(69) == [(None, False), (None, False)]
    assert at(71) == [(1, False), (0, True)]
    assert at(81) == [(1, False), (1, False)]
    runs[0].advance(90)  # a run at another time is no rival
    assert [
        found["standing"]["best_reach"] for found in compared_metrics([*runs, Run(runs[0].scenario)])
    ] == [1, 1, None]


@pytest.mark.slow
def test_a_publication_in_flight_gives_an_honest_run_no_caveat():
    runs, ahead = [run_of("psvr2"), run_of("flooding")], 0
    for step in range(300):
        for run in runs:
            run.advance(32 + step / 100)
        first, second = compared_metrics(runs)
        ahead += first["awaited"] != second["awaited"]
        assert first["standing"]["caveats"] == second["standing"]["caveats"] == []
    assert ahead


@pytest.mark.slow
def test_a_rival_that_holds_publications_back_hides_no_missed_delivery():
    class Stalls(Honest):
        def publish(self, p):
            self.after(0 if self.now < 35 else 1e6, self.data, None, p, 0)

    class Quits(Honest):
        def publish(self, p):
            if self.now < 35:
                self.data(None, p, 0)

    runs = [run_of(cls) for cls in (Honest, Stalls, Quits)]
    for run in runs:
        run.advance(60)
    honest, stalls, quits = (found["standing"] for found in compared_metrics(runs))
    assert (honest["caveats"], stalls["caveats"], quits["is_starred"]) == ([], ["postponed"], True)
