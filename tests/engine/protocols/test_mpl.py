"""Tests MPL against RFC 7731, RFC 6206 and the class in `examples/`. Numbers in test names are sections of RFC 7731."""

from dataclasses import replace
from pathlib import Path
from statistics import fmean
from typing import NamedTuple, get_type_hints

import pytest

from backend.demos.break_it import BREAK_IT
from engine.check.case import Case
from engine.check.search import Checker
from engine.core.declare import NONE, Column
from engine.core.errors import ProtocolBug
from engine.core.warning_kinds import texts
from engine.layers.application import Publish
from engine.layers.mpl_buffer import summarise
from engine.layers.mpl_sets import RESENDING, Mpl
from engine.layers.trickle import Expire, Fire
from engine.protocols.mpl import MPL, Control, Data
from engine.registry import describe, register
from engine.run.measure.delivery_states import is_at_rest, is_final
from engine.run.measure.outlook import outlook
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.why.answer import why
from engine.scenario.scenario import load_scenario
from tests.engine.run.why.test_why import again
from tests.engine.support import FakeNet, document_of, play, publish, subscribe

LINE = {"kind": "line", "n": 3}


class Node(FakeNet):
    """Node 0 with a clock. Every random number is 0.5, so t lies at three quarters of an interval. Imin is 1 s."""

    def __init__(self, **params):
        super().__init__()
        params = {"data_imin_s": 1, "control_imin_s": 1} | params
        self.st = play(document_of("mpl", LINE, [], 1, params=params)).simulation.sim.st
        self.st.subscriptions.wants[0] = 1
        self.timers, self.delivered = [], []

    def after(self, v, delay, m):
        self.timers.append((self.time + delay, m))

    def broadcast(self, v, m):
        self.sent.append((self.time, m))

    def deliver(self, v, channel, publication):
        self.delivered.append(publication)

    def until(self, t):
        """Fire the node's timers up to time t, and return the node."""
        while self.timers and (first := min(self.timers, key=lambda timer: timer[0]))[0] <= t:
            self.timers.remove(first)
            self.time, m = first
            MPL.layers[-1].on[type(m)](self.st, self, 0, NONE, m)
        self.time = t
        return self

    def hears(self, t, *messages):
        """Give the node these messages at time t, and return the node."""
        for m in messages:
            MPL.layers[-1].on[type(m)](self.st, self.until(t), 0, 0, m)
        return self

    def times(self, kind):
        """Run all remaining timers, and return the times at which the node broadcast messages of this type."""
        return [t for t, m in self.until(1000).sent if isinstance(m, kind)]

    def summary(self):
        """Return the summary of the node's buffer, as triples of publisher, first sequence number and bitmap."""
        size = summarise(self.st, 0, self.time)
        return self.st.mpl.summary[0][:size]


def data(sequence, seed=1):
    """Return a DATA message of the publisher `seed`, whose publication number is 100 · seed + sequence."""
    return Data(seed, sequence, 0, 100 * seed + sequence)


def control(*summary):
    """Return a CONTROL message whose summary has these triples of publisher, first sequence number and bitmap."""
    return Control(len(summary), summary)


def test_default_trickle_parameters_scale_with_link_latency_as_in_rfc_section_5_4():
    params = play(document_of("mpl", LINE, [], 1, radio={"kind": "ideal", "delay_s": 0.05})).params
    data_timer = [params[f"data_{name}"] for name in ("imin_s", "doublings", "k", "expirations")]
    control_timer = [params[f"control_{name}"] for name in ("imin_s", "imax_s", "k", "expirations")]
    assert (data_timer, control_timer) == ([0.5, 0, 1, 3], [0.5, 300, 1, 10])
    assert (params["proactive"], params["seed_lifetime_s"]) == (1, 1800)


def test_trickle_doubles_its_interval_up_to_imax_and_stops():
    node = Node(control_imax_s=4, control_expirations=5).hears(0, data(0))
    assert node.times(Data) == [0.75, 1.75, 2.75]
    assert node.times(Control) == [0.75, 1 + 1.5, 3 + 3, 7 + 3, 11 + 3]
    assert Node(data_doublings=1).hears(0, data(0)).times(Data) == [0.75, 2.5, 4.5]


@pytest.mark.parametrize(("chance", "t"), [(0.0, 0.5), (0.999, 0.9995)])
def test_trickle_transmits_in_the_second_half_of_an_interval(chance, t):
    node = Node()
    node.uniform = lambda v: chance
    assert node.hears(0, data(0)).times(Data)[0] == pytest.approx(t)


@pytest.mark.parametrize(("k", "copies", "sends"), [(1, 1, False), (2, 1, True), (2, 2, False), (0, 9, True)])
def test_hearing_k_copies_suppresses_sending_for_one_trickle_interval_per_rfc_section_9_2(k, copies, sends):
    node = Node(data_k=k).hears(0, data(0)).hears(0.5, *[data(0)] * copies)
    assert (node.times(Data), node.delivered) == ([0.75] * sends + [1.75, 2.75], [100])


def test_a_new_message_resets_the_control_timer_unless_it_is_at_its_minimum_per_rfc_section_10_2():
    assert Node(control_expirations=2).hears(0, data(0)).hears(0.5, data(1)).times(Control) == [0.75, 2.5]
    assert Node(control_expirations=2).hears(0, data(0)).hears(2, data(1)).times(Control) == [0.75, 2.75, 4.5]


def test_proactive_and_reactive_forwarding_can_each_be_turned_off():
    assert Node(control_expirations=0).hears(0, data(0), control()).times(Control) == []
    assert Node(proactive=0).hears(0, data(0)).hears(5, control()).times(Data) == [5.75, 6.75, 7.75]


def test_a_buffer_summary_has_a_lowest_sequence_and_bitmap_for_each_publisher_per_rfc_section_6_3():
    node = Node().hears(0, data(0), data(2), data(40), data(41), data(1, seed=2))
    assert node.summary() == [1, 0, 0b101, 1, 40, 0b11, 2, 0, 0b10]


@pytest.mark.parametrize(
    ("summary", "is_consistent", "sent_again"),
    [
        ((1, 1, 0b110), True, []),
        ((1, 0, 0b1101), True, []),  # the neighbour's message 0 is below the own MinSequence
        ((1, 3, 0b1), True, []),  # the own message 2 is below the neighbour's MinSequence
        ((1, 1, 0b110, 2, 5, 0), True, []),  # an unknown seed without messages
        ((1, 1, 0b111), False, []),
        ((1, 1, 0b110, 1, 30, 0b1), False, []),
        ((1, 1, 0b110, 2, 5, 0b1), False, []),
        ((1, 1, 0b100), False, [2]),
        ((), False, [2, 3]),
    ],
)
def test_an_inconsistent_summary_resets_the_timer_and_resends_missing_data_per_rfc_section_10_3(
    summary, is_consistent, sent_again
):
    node = Node(buffer=2, proactive=0, data_expirations=1).hears(0, data(0), data(2), data(3))
    assert node.summary() == [1, 1, 0b110]
    node.hears(4, control(*summary))  # in the interval from 3 s to 7 s
    assert node.times(Control)[2] == (7 + 6 if is_consistent else 4.75)
    assert sorted(m.sequence for _, m in node.sent if isinstance(m, Data)) == sent_again


def test_a_message_that_a_neighbour_lacks_is_sent_for_three_more_intervals_per_rfc_section_10_3():
    assert Node().hears(0, data(0)).hears(2.5, control()).times(Data) == [0.75, 1.75, 2.75, 3.75, 4.75]


def test_a_message_evicted_from_the_buffer_is_never_accepted_again_per_rfc_section_9_3():
    node = Node(buffer=2).hears(0, data(5), data(3), data(6), data(3), data(2), data(4))
    assert (node.delivered, node.summary()) == ([105, 103, 106, 104], [1, 6, 0b1])
    assert node.st.mpl.buffer_overflows[0] == 2
    assert {m.sequence for _, m in node.until(9).sent if isinstance(m, Data)} == {6}


def test_deleting_expired_messages_does_not_count_as_a_buffer_overflow_per_rfc_section_9_2():
    node = Node(keep_s=10).hears(0, data(0)).hears(5, data(1)).hears(11, data(2))
    assert (node.summary(), node.st.mpl.buffer_overflows[0]) == ([1, 1, 0b11], 0)


def test_sequence_numbers_are_forgotten_only_after_the_seed_lifetime_per_rfc_section_7_3():
    node = Node(seed_lifetime_s=50).hears(0, data(0)).hears(30, data(1)).hears(79, data(0))
    assert node.delivered == [100, 101]
    assert node.until(81).summary() == []
    assert node.hears(82, data(0)).delivered == [100, 101, 100]


@pytest.mark.parametrize(("heard", "first"), [((), 0), ((data(6, seed=0),), 7), ((control(0, 9, 0),), 9)])
def test_a_publisher_continues_the_sequence_numbers_that_its_neighbours_report_per_rfc_section_8(
    heard, first
):
    node = Node().hears(0, *heard, Publish(0, 1), Publish(0, 2)).until(1)
    own = [m.sequence for _, m in node.sent if isinstance(m, Data) and m.publication in (1, 2)]
    assert (own, node.delivered) == ([first, first + 1], [])


def test_a_timer_message_with_an_unknown_timer_id_is_ignored():
    assert Node().hears(0, Fire(99, 0), Expire(99, 0)).until(9).sent == []


@pytest.mark.slow
def test_a_restarted_publishers_message_is_delivered_and_all_traffic_later_stops():
    restart = [{"t": 200, "do": "fail-node", "node": "0"}, {"t": 201, "do": "restore-node", "node": "0"}]
    run = play(
        document_of("mpl", LINE, [subscribe("2"), publish("0", 1), *restart, publish("0", 202)], 900), 400
    )
    assert [(set(p.delivered), p.duplicates) for p in run.publications] == [({2}, 0)] * 2
    assert all(is_at_rest(run, p) for p in run.publications)
    assert not is_final(run, run.publications[-1])
    events = run.events
    run.advance(900)
    assert run.events == events


def test_mpl_guarantees_no_delivery_by_default_because_trickle_suppression_can_starve_a_node():
    fan = tuple(f"n{k}" for k in range(21))
    links = (*((end, v) for end in "pm" for v in fan), ("m", "s"))
    events = ({"t": 0, "do": "subscribe", "node": "s", "channel": "x"},)
    case = Case(
        1, ("p", "m", "s", *fan), links, events=(*events, {**events[0], "t": 2, "do": "publish", "node": "p"})
    )
    assert Checker("mpl").examine(case) == (None, 1)
    assert Checker("mpl", params={"data_k": 1}).examine(case)[0].node == "s"
    assert outlook(play(document_of("mpl", LINE, [], 1))).state == "unpromised"
    assert outlook(play(document_of("mpl", LINE, [], 1, params={"data_k": 0}))).state == "promised"


def test_the_explanation_of_a_missed_delivery_names_the_suppressed_neighbour():
    run = play(BREAK_IT["mpl"].scenario, 19)
    answer = why(again(run), run.publications[0], run.now, subscriber=run.network.ids.index("s"))
    assert answer.cause.plain["sentence"] == "s missed the publication, which got as far as m (sequence = 0)."


@pytest.mark.parametrize(
    ("expirations", "kept", "advice"),
    [(0, 0, ""), (10, 1, "in a longer run"), (2, 1, "older than keep_s")],
)
def test_a_lost_publication_is_reported_as_stored_only_if_control_messages_are_enabled(
    expirations, kept, advice
):
    cut = [{"t": 1.001, "do": "fail-link", "link": ["1", "2"]}]
    events, params = [subscribe("2"), publish("0", 1), *cut], {"control_expirations": expirations}
    report = run_report(play(document_of("mpl", LINE, events, 10, params=params)))
    assert (report["delivery"]["kept"], report["delivery"]["missed"]) == (kept, 1 - kept)
    assert [advice in text for text in report["warnings"] if "stored publication" in text] == [True] * kept


@pytest.mark.parametrize(
    ("more_fields", "resending", "kept"), [({}, None, 0), ({"extra": Column[int]}, RESENDING, 1)]
)
def test_a_copy_with_its_own_state_class_keeps_the_counts_of_release_2_4_0(more_fields, resending, kept):
    state = NamedTuple("Own", list((get_type_hints(Mpl, include_extras=True) | more_fields).items()))
    layers = (MPL.layers[0], replace(MPL.layers[1], state=state, resending=resending))
    register(replace(MPL, name="mine", layers=layers))
    events = [subscribe("2"), publish("0", 1), {"t": 1.001, "do": "fail-link", "link": ["1", "2"]}]
    report = run_report(play(document_of("mine", LINE, events, 10, params={"control_expirations": 0})))
    assert (report["delivery"]["kept"], report["delivery"]["missed"]) == (kept, 1 - kept)


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"proactive": 0, "control_expirations": 0}, "sends nothing"),
        ({"control_imin_s": 5, "control_imax_s": 1}, "exceeds control_imax_s = 1 s"),
        ({"seed_lifetime_s": 6, "data_imin_s": 1, "data_doublings": 2}, "shorter than the 7 s"),
        ({"keep_s": 0}, "keep_s = 0 s is shorter than control_imin_s = 0.1 s"),
    ],
)
def test_conflicting_mpl_parameters_cause_a_warning(params, words):
    (warning,) = texts(play(document_of("mpl", LINE, [], 1, params=params)).warnings())
    assert words in warning


def test_a_slow_control_timer_causes_no_warning_if_the_buffer_lifetime_keeps_its_default():
    assert texts(play(document_of("mpl", LINE, [], 1, params={"control_imin_s": 30})).warnings()) == []


@pytest.mark.slow
def test_built_in_mpl_matches_the_example_class_in_deliveries_and_message_counts():
    """The class was written separately, with sets in place of bitmaps."""
    (example,) = register(Path(__file__).parents[3] / "examples" / "mpl.py")
    events = [*(subscribe(v) for v in "358"), *(publish(str(k % 3), 1 + 5 * k) for k in range(8))]
    options = {"radio": {"kind": "ideal", "loss": 0.3}, "params": {"control_imin_s": 0.3}}

    def means(name):
        """Return the mean numbers of DATA and CONTROL messages over eight seeds, and check that everything is delivered."""
        documents = [
            document_of(name, {"kind": "grid", "n": 9}, events, 60, seed=k, **options) for k in range(8)
        ]
        runs = [play(document, judged=False) for document in documents]
        assert all(len(p.delivered) == 3 and not p.duplicates for run in runs for p in run.publications)
        return [fmean(run.counts[kind] for run in runs) for kind in ("DATA", "CONTROL")]

    assert means("mpl") == pytest.approx(means(example.name), rel=0.05)


@pytest.mark.slow
def test_a_node_that_missed_60_messages_gets_them_all_in_both_engines():
    """One summary makes the neighbour start a timer for each of 60 messages."""
    events = [{"t": 1, "do": "fail-link", "link": ["1", "2"]}, subscribe("2")]
    events += [publish("0", 2 + k / 20) for k in range(60)]
    events += [{"t": 6, "do": "restore-link", "link": ["1", "2"]}, publish("0", 7)]
    scenario = load_scenario(document_of("mpl", LINE, sorted(events, key=lambda event: event["t"]), 12))
    slow, fast = (Run(scenario, engine=engine) for engine in ("interpreted", "compiled"))
    for run in (slow, fast):
        run.advance(12)
    assert sum(len(p.delivered) for p in fast.publications) == 61
    assert slow.digest == fast.digest


def test_mpl_declares_losses_up_to_90_percent_and_a_declaration_needs_valid_rates():
    assert describe(MPL)["losses"] == [0, 0.25, 0.5, 0.75, 0.9]
    for losses in ((), (0, 50), 0.5, ("0.5",)):
        with pytest.raises(ProtocolBug, match="`losses`"):
            replace(MPL, losses=losses)
