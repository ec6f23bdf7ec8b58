"""Tests the readers of link traces. The expected ratios come from the data from which the tests write their files."""

import gzip
import json
import random
from datetime import datetime, timedelta
from itertools import combinations, permutations

import pytest

from engine.commands.change_links import changes_of
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT, MAX_LINK_CHANGES, MAX_TRACE
from engine.mobility.formats.registry import read_movements
from engine.networks.formats.format import UnclearFormat
from engine.networks.formats.registry import write_network
from engine.networks.formats.traces import k7, recording
from engine.networks.topology import load_topology
from engine.scenario.proposal import proposed_scenario
from engine.scenario.read_file import open_file

HEADER = '{"location": "attic", "node_count": 5, "channels": [11, 26]}\n'
TITLES = "datetime,src,dst,channel,mean_rssi,pdr,tx_count\n"
ROUND_S = 1_000


def read(text, name="x", **options):
    return open_file(text if isinstance(text, bytes) else text.encode(), name, **options).network


def ratios_at(file, t):
    """What arrives at second t, from the document as it is stored and read again."""
    document = json.loads(file.topology.model_dump_json(exclude_none=True))
    document["trace"] |= {"start_s": t, "speed": 0}
    network = load_topology(document).build(drawn=False)
    ids = network.ids
    return {(ids[v], ids[w]): ratio for (v, w), ratio in network.first_ratios().items() if ratio}


def pairs_at(file, t):
    """Return the node pairs, such as `ab`, that the trace links at time t. Assert that they are lossless both ways."""
    found = ratios_at(file, t)
    assert all(ratio == 1 == found[b, a] for (a, b), ratio in found.items())
    return {"".join(sorted(pair)) for pair in found}


def row(t, source, target, channel, ratio):
    """Return a CSV line of a K7 trace, t seconds after a fixed start."""
    moment = datetime(2024, 2, 28, 23, 50) + timedelta(seconds=t)
    return f"{moment.isoformat()}.0,{source},{target},{channel},-80.5,{ratio},100\n"


def measured_testbed(seed):
    """Rounds in which each node in turn sends on each channel: the file, and the ratios by channel and round."""
    draw, nodes = random.Random(seed), [str(v) for v in range(5)]
    rows, truth = [], {11: [], 26: []}
    for k in range(4):
        for offset, channel in enumerate(truth):
            ratios = {pair: draw.choice((0, 0, 0.01, 0.37, 1.0)) for pair in permutations(nodes, 2)}
            for turn, source in enumerate(nodes):
                ratios[source, draw.choice([node for node in nodes if node != source])] = 0.9  # it is heard
                t = k * ROUND_S + offset * 100 + turn * 11
                rows += [
                    row(t + draw.choice((0, 0, 3)), a, b, channel, ratio)
                    for (a, b), ratio in ratios.items()
                    if a == source and (ratio or draw.random() < 0.2)  # most zeros have no row
                ]
            truth[channel].append({pair: ratio for pair, ratio in ratios.items() if ratio})
    draw.shuffle(rows)
    return HEADER + TITLES + "".join(rows), truth


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_the_k7_reader_gives_the_delivery_ratios_of_each_measurement_round_on_the_chosen_channel(seed):
    text, truth = measured_testbed(seed)
    for channel, rounds in truth.items():
        file = read(gzip.compress(text.encode()), "x.k7.gz", channel=channel)
        assert file.format == "k7"
        assert f"channel {channel}" in file.read_as
        assert ratios_at(file, 0) == rounds[0]
        for k, ratios in enumerate(rounds):
            assert ratios_at(file, k * ROUND_S + 100) == ratios == ratios_at(file, (k + 1) * ROUND_S - 10)


def test_the_highest_k7_channel_is_read_by_default_with_a_note():
    text, _ = measured_testbed(1)
    file = read(text)
    assert file.topology == read(text, channel=26).topology != read(text, channel=11).topology
    assert any("--channel" in note for note in file.notes)
    assert proposed_scenario(file.topology).radio.kind == "measured"


def test_a_missing_k7_row_means_delivery_ratio_0_only_if_other_nodes_heard_the_sender():
    rows = [row(0, 0, 1, 26, 0.9), row(0, 0, 2, 26, 0.5), row(5, 1, 0, 26, 0.8), row(10, 0, 1, 26, 0.7)]
    file = read(HEADER + TITLES + "".join(rows))
    assert ratios_at(file, 0) == {("0", "1"): 0.9, ("0", "2"): 0.5, ("1", "0"): 0.8}
    assert ratios_at(file, 10) == {("0", "1"): 0.7, ("1", "0"): 0.8}


def test_a_node_pair_whose_delivery_ratios_are_always_0_gets_no_link():
    file = read(HEADER + TITLES + row(0, 0, 1, 26, 1.0) + row(0, 0, 2, 26, 0.0) + row(0, 2, 0, 26, 0))
    assert [node.id for node in file.topology.nodes] == ["0", "1", "2"]
    assert file.topology.links == (("0", "1"),)


def test_k7_rows_without_a_channel_are_used_and_rows_without_nodes_are_ignored():
    rows = [
        row(0, 0, 1, 11, 0.5),
        row(0, 1, 0, "", 0.25),
        row(0, "", "", 11, 0.7),
        row(0, 2, 1, "[11;12]", 1),
    ]
    file = read(HEADER + TITLES + "".join(rows), channel=11)
    assert ratios_at(file, 0) == {("0", "1"): 0.5, ("1", "0"): 0.25, ("2", "1"): 1}
    assert "links without two ends left out: 1" in file.notes


@pytest.mark.parametrize("separator", [",", ";"])
@pytest.mark.parametrize("filled_in", ["", 26])
def test_k7_padding_rows_with_delivery_ratio_0_do_not_reset_the_other_links_of_their_sender(
    filled_in, separator
):
    """They are stamped with the time of the round on channel 11, long before the bursts on channel 26."""
    rows, line = [], [(0, 1), (1, 0), (1, 2), (2, 1)]
    for k, ratio in enumerate((0.9, 0.8, 0.7)):
        rows += [row(k * ROUND_S, a, b, filled_in, 0.0) for a, b in ((0, 2), (2, 0))]
        rows += [row(k * ROUND_S + 10 * a, a, b, 11, 0.1) for a, b in line]
        rows += [row(k * ROUND_S + 500 + 10 * a, a, b, 26, ratio) for a, b in line]
    file = read((TITLES + "".join(rows)).replace(",", separator), "x.csv", channel=26)
    for t, ratio in ((0, 0.9), (1_400, 0.9), (1_600, 0.8), (2_400, 0.8), (2_600, 0.7)):
        assert ratios_at(file, t) == {(str(a), str(b)): ratio for a, b in line}
    assert not any("missing rows" in note for note in file.notes)


@pytest.mark.parametrize("separator", [",", ";"])
def test_a_k7_row_without_a_channel_applies_until_its_sender_is_measured_again(separator):
    rows = [row(0, 0, 1, 26, 0.9), row(0, 0, 2, "", 0.5), row(100, 1, 0, 26, 0.8), row(200, 0, 3, "", 0.4)]
    rows += [row(300, 1, 0, "", 0.0), row(ROUND_S, 0, 1, 26, 0.7)]
    file = read((TITLES + "".join(rows)).replace(",", separator), "x.csv")
    assert ratios_at(file, 0) == ratios_at(file, 199) == {("0", "1"): 0.9, ("0", "2"): 0.5, ("1", "0"): 0.8}
    assert ratios_at(file, 300) == {("0", "1"): 0.9, ("0", "2"): 0.5, ("0", "3"): 0.4}
    assert ratios_at(file, ROUND_S) == {("0", "1"): 0.7}


@pytest.mark.parametrize("channel", ["", 26])
def test_a_k7_sender_that_nobody_hears_in_the_first_round_has_no_links_at_the_start(channel):
    rows = [(0, 0, 1, 0.0), (5, 1, 0, 0.5), (ROUND_S, 0, 1, 0.9), (ROUND_S + 5, 1, 0, 0.0)]
    file = read(TITLES + "".join(row(t, a, b, channel, ratio) for t, a, b, ratio in rows))
    assert ratios_at(file, 0) == {("1", "0"): 0.5}
    assert ratios_at(file, ROUND_S + 5) == {("0", "1"): 0.9}


def test_a_note_names_the_node_that_stops_reporting_in_a_k7_trace():
    rows = [row(k * ROUND_S, 0, 1, 26, 1) + row(k * ROUND_S, 2, 1, 26, 1) for k in range(6)]
    rows += [row(k * ROUND_S, 1, 0, 26, 1) for k in range(6)] + [row(0, 1, 2, 26, 1)]
    assert [note[-3:] for note in read(HEADER + TITLES + "".join(rows)).notes if "one way" in note] == [": 2"]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_k7_trace_gives_the_same_network_in_windows_encodings(encoding):
    text, _ = measured_testbed(2)
    assert read(text.replace("\n", "\r\n").encode(encoding)).topology == read(text).topology


@pytest.mark.parametrize(
    ("text", "options", "path", "problem"),
    [
        (TITLES + row(0, 0, 1, 26, 1.5), {}, "x, line 3", "not a delivery ratio"),
        (TITLES + row(0, 0, 1, 26, "nan"), {}, "x, line 3", "not a delivery ratio"),
        (TITLES + row(0, 0, 1, "high", 1), {}, "x, line 3", "not a channel"),
        (TITLES + "\nyesterday,0,1,26,-80,1,100", {}, "x, line 4", "not a time"),
        (TITLES + "2024-01-01,0,1", {}, "x, line 3", "too few fields"),
        (TITLES + row(0, 0, 1, 26, "0,5"), {}, "x, line 3", "too many fields"),
        ("datetime,src,dst,rssi\n2024-01-01,0,1,-80", {}, "x, line 2", "no column pdr"),
        (TITLES, {}, "x", "no network in this k7 file"),
        (TITLES + row(0, 0, 1, 26, 1), {"channel": 12}, "channel", "x has no rows for this channel"),
    ],
)
def test_a_broken_k7_trace_is_refused_with_its_line(text, options, path, problem):
    with pytest.raises(ScenarioError) as refusal:
        read(HEADER + text, **options)
    assert (refusal.value.path, refusal.value.problem) == (path, problem)


def test_the_rows_of_a_k7_trace_are_read_without_its_first_line():
    text, _ = measured_testbed(4)
    assert read(text.removeprefix(HEADER), "x.csv").topology == read(text).topology


def test_the_channel_option_is_refused_for_a_file_without_channels():
    with pytest.raises(ScenarioError, match="has no channels"):
        read("a b\nb c\n", channel=26)


def test_a_k7_trace_may_be_larger_than_other_files_but_not_without_limit():
    most, line = 10_000, row(0, 0, 1, 11, 1)
    most_k7 = most * MAX_TRACE // MAX_DOCUMENT
    for pack in (bytes, gzip.compress):
        fitting, too_large = (
            pack((HEADER + TITLES + line * (size // len(line))).encode())
            for size in (most_k7 - 200, most_k7 + 99)
        )
        assert open_file(fitting, "x", most).network.topology.links == (("0", "1"),)
        with pytest.raises(ScenarioError, match="too big"):
            open_file(too_large, "x", most)
        with pytest.raises(ScenarioError, match="too big"):
            open_file(pack(b"a b\n" * most), "x", most)


def test_exporting_a_network_as_json_keeps_its_link_trace():
    network = read(measured_testbed(3)[0]).topology.build()
    assert read(write_network(network, "json")).topology.build() == network


def random_contacts(seed):
    """(start, end, a, b) in whole tens of seconds. Some contacts of a pair overlap or touch."""
    draw, pairs = random.Random(seed), list(combinations("12345", 2))
    starts = sorted(10 * draw.randrange(2, 30) for _ in range(40))
    return [(t, t + 10 * draw.randrange(1, 5), *draw.sample(draw.choice(pairs), 2)) for t in starts]


def assert_has_contacts(file, contacts):
    for t in range(0, 360, 5):
        assert pairs_at(file, t) == {
            "".join(sorted(pair)) for start, end, *pair in contacts if start <= t < end
        }


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_a_trace_from_the_one_simulator_links_two_hosts_from_their_up_to_their_down_event(seed):
    contacts = random_contacts(seed)
    lines = ["# contacts", "15 C M1 p1 p2 100"]
    for interface, (start, end, a, b) in enumerate(contacts):
        lines += [f"{start}.00 CONN p{a} {b} up if{interface}", f"{end} CONN {b} {a} DOWN if{interface}"]
    file = read("\n".join(lines))
    assert (file.format, file.notes[0]) == ("one", "events about messages left out: 1")
    assert_has_contacts(file, contacts)


def test_repeated_up_and_unmatched_down_events_in_a_trace_from_the_one_simulator_are_ignored():
    file = read("0 CONN 1 3 down\n1 CONN 1 2 up\n2 CONN 2 1 up\n3 CONN 1 2 down\n4 CONN 2 3 up\n")
    assert [pairs_at(file, t) for t in (0, 1, 2, 3, 4, 1e6)] == [set(), {"12"}, {"12"}, set(), {"23"}, {"23"}]


@pytest.mark.parametrize(
    "line", ["5 CONN 1 2 sideways", "5 CONN 1 2", "-5 CONN 1 2 up", "1e999 CONN 1 2 up", "5 X 1 2 up"]
)
def test_an_invalid_event_in_a_trace_from_the_one_simulator_is_refused_with_its_line_number(line):
    with pytest.raises(ScenarioError, match="x, line 2"):
        read(f"0 CONN 1 2 up\n{line}\n")


def test_a_trace_with_too_many_changes_is_refused(monkeypatch):
    assert len(json.dumps([[123456.0, 1.0, 1.0]])) * MAX_LINK_CHANGES < MAX_DOCUMENT
    monkeypatch.setattr(recording, "MAX_LINK_CHANGES", 2)
    with pytest.raises(ScenarioError, match="cut the trace"):
        read("1 CONN 1 2 up\n2 CONN 1 2 down\n")


def sightings(contacts):
    """Return a row (time, a, b) for every 10 s of each contact (start, end, a, b), in time order."""
    return sorted((t, a, b) for start, end, a, b in contacts for t in range(start, end, 10))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(
    ("header", "line", "options"),
    [
        ("", "{t} {a} {b}", {"format": "contacts"}),
        ("", "{t}\t{a}\t{b}\t1A\t2B", {"format": "contacts"}),
        ("", "{a},{b},{t}", {"columns": ("source", "target", "time")}),
        ("t i j\n", "{t} {a} {b}", {}),
        ("time,a,b\n", "{t},{a},{b}", {}),
        ("Source;Target;Time (ms)\n", "{a};{b};{t}000", {}),
    ],
)
def test_a_row_of_a_contact_log_links_two_nodes_for_one_sampling_period(seed, header, line, options):
    contacts = random_contacts(seed)
    file = read(header + "\n".join(line.format(t=t, a=a, b=b) for t, a, b in sightings(contacts)), **options)
    assert file.format == "contacts"
    assert "contacts of 10 s each" in file.read_as
    assert_has_contacts(file, contacts)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(
    ("header", "line", "options"),
    [
        ("", "{2} {3} {0} {1} 1 0", {"format": "contact-intervals"}),
        ("", "{0} {1} {2} {3}", {"columns": ("start", "end", "source", "target")}),
        ("source,target,start,end\n", "{2},{3},{0},{1}", {}),
        ("start_time,end_time,node1,node2\n", "{0},{1},{2},{3}", {}),
    ],
)
def test_a_contact_interval_links_two_nodes_from_its_start_to_its_end(seed, header, line, options):
    contacts = random_contacts(seed)
    file = read(header + "\n".join(line.format(*contact) for contact in reversed(contacts)), **options)
    assert file.format == "contact-intervals"
    assert_has_contacts(file, contacts)


@pytest.mark.parametrize(
    ("text", "name", "nodes", "links"),
    [
        ("20 11 12\n20 13 14\n40 11 12\n40 12 15\n60 13 15\n80 11 13\n80 14 15\n", "contacts", 5, 6),
        ("1 2 100 200 1 0\n1 3 150 260 1 0\n2 3 300 400 1 0\n", "contact-intervals", 3, 3),
    ],
)
def test_a_contact_table_without_a_header_is_recognised_or_offered_as_a_choice(text, name, nodes, links):
    try:
        file = read(text)
    except UnclearFormat as question:
        file = read(text, format=next(offered for offered in question.candidates if offered == name))
    assert (file.format, len(file.topology.nodes), len(file.topology.links)) == (name, nodes, links)


@pytest.mark.parametrize("text", ["1 2 5\n1 3 7\n2 3 5\n3 4 9\n", "source,target,start\na,b,5\nb,c,7\n"])
def test_links_with_weights_are_not_read_as_contacts(text):
    assert read(text).topology.trace is None


def test_delivery_ratios_of_several_channels_are_not_mixed():
    with pytest.raises(ScenarioError, match="several channels"):
        read(measured_testbed(1)[0].removeprefix(HEADER).replace(",", ";"))


def test_contact_times_start_at_the_earliest_date_and_a_zero_length_contact_lasts_one_second():
    file = read(
        "from,to,start,end\n"
        "a,b,2024-03-01 00:00:30,2024-03-01 00:00:30\n"
        "b,c,2024-02-29 23:59:00,2024-03-01 00:00:00\n"
    )
    assert [pairs_at(file, t) for t in (0, 59, 60, 90, 91)] == [{"bc"}, {"bc"}, set(), {"ab"}, set()]


def test_timed_delivery_ratios_apply_per_link_direction_and_a_ratio_of_0_disables_that_direction():
    file = read("time,src,dst,pdr\n0,a,b,0.9\n0,b,a,0.5\n0,b,c,0.7\n0,a,c,0\n60,b,a,0\n")
    assert len(file.topology.links) == 2
    assert ratios_at(file, 59) == {("a", "b"): 0.9, ("b", "a"): 0.5, ("b", "c"): 0.7, ("c", "b"): 0.7}
    assert ratios_at(file, 60) == {("a", "b"): 0.9, ("b", "c"): 0.7, ("c", "b"): 0.7}


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("source,target,start,end\na,b,5,9\nb,c,9,5\n", "a contact ends before it starts"),
        ("time,source,target\n5,a,b\nsoon,b,c\n", "not a time"),
        ("time,source,target\n5,a,b\n-5,b,c\n", "not a time"),
        ("time,source,target,pdr\n5,a,b,1\n9,b,c,80\n", "not a delivery ratio"),
    ],
)
def test_an_invalid_row_of_a_contact_log_is_refused_with_its_line_number(text, problem):
    with pytest.raises(ScenarioError, match=f"x, line 3.*{problem}"):
        read(text)


def test_times_of_day_count_from_the_day_in_the_date_column():
    rows = "2024-03-01,10:00:00,a,b\n2024-03-01,10:00:20,a,b\n2024-03-02,10:00:00,b,c\n"
    sighted = read("date,time,source,target\n" + rows)
    rows = "2024-03-01,a,b,10:00:00,10:00:40\n2024-03-02,b,c,10:00:00,10:00:20\n"
    for file in (sighted, read("date,source,target,start,end\n" + rows)):
        assert [pairs_at(file, t) for t in (0, 40, 86_400, 86_420)] == [{"ab"}, set(), {"bc"}, set()]


def test_intervals_in_times_of_day_may_fill_a_day_but_not_cross_midnight():
    text = "source,target,start,end\na,b,08:00:00,22:00:00\nb,c,09:00:00,09:10:00\na,c,21:00:00,21:10:00\n"
    file = read(text)
    assert file.notes == ("second 0 is the earliest time, 08:00:00",)
    assert [pairs_at(file, 3600 * h) for h in (0, 1, 13, 14)] == [{"ab"}, {"ab", "bc"}, {"ab", "ac"}, set()]
    with pytest.raises(ScenarioError, match="line 5"):
        read(text + "a,b,23:59:00,00:01:00\n")


def test_a_contact_table_is_refused_if_its_start_and_end_columns_have_different_units():
    assert pairs_at(read("source,target,start (min),end (minutes)\na,b,1,2\n"), 119) == {"ab"}
    with pytest.raises(ScenarioError, match="different units"):
        read("source,target,start (s),end (min)\na,b,1,2\n")


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_overlapping_contact_intervals_give_each_direction_the_highest_delivery_ratio(seed):
    draw = random.Random(seed)
    rows = [(*contact, draw.choice((0, 0.2, 0.5, 1))) for contact in random_contacts(seed)]
    file = read("start,end,source,target,pdr\n" + "\n".join(",".join(map(str, row)) for row in rows))
    measured = {(a, b) for _, _, a, b, _ in rows}
    rows += [(start, end, b, a, ratio) for start, end, a, b, ratio in rows if (b, a) not in measured]
    for t in range(0, 360, 10):
        now = sorted((ratio, a, b) for start, end, a, b, ratio in rows if start <= t < end and ratio)
        assert ratios_at(file, t) == {(a, b): ratio for ratio, a, b in now}


def test_host_ids_in_a_trace_from_the_one_simulator_lose_leading_zeros_and_are_refused_if_too_long():
    assert pairs_at(read("1 CONN p007 00 up\n"), 1) == {"07"}
    with pytest.raises(ScenarioError, match="id too long"):
        read(f"1 CONN {'0' * 1_000_000}x 2 up\n")  # a pattern that backtracks would need hours


@pytest.mark.parametrize("limit", ["MOST_LINES", "MOST_FIELDS", "MOST_ROWS"])
def test_a_k7_trace_with_too_many_lines_fields_or_rows_is_refused(monkeypatch, limit):
    monkeypatch.setattr(k7, limit, 20)
    assert read(TITLES + row(0, 0, 1, 26, 1)).format == "k7"
    with pytest.raises(ScenarioError, match=f"too many {limit[5:].lower()}.*cut the trace"):
        read(TITLES + row(0, 0, 1, 26, 1) * 21)


def test_only_the_k7_reader_accepts_a_file_above_the_usual_size_limit():
    data = (TITLES + row(0, 0, 1, 11, 1) * 50).encode()
    assert open_file(data, "x", 1_000, format="K7").network.format == "k7"
    for options in ({"format": "adjlist"}, {"columns": ("-", "source", "target")}):
        with pytest.raises(ScenarioError, match="too big"):
            open_file(data, "x", 1_000, **options)
    with pytest.raises(ScenarioError, match="too big"):
        read_movements(data, "x", None, 1_000)


def test_json_export_keeps_link_changes_later_than_the_maximum_run_duration():
    file = read("1 CONN 1 2 up\n2000000 CONN 1 2 down\n")
    network = file.topology.build()
    assert read(write_network(network, "json")).topology.trace == file.topology.trace
    assert [command.t for command in changes_of(network)] == [1]


@pytest.mark.parametrize(("title", "separator"), [("", ";"), ("", "\t"), ("", ", "), ("Attic\n\n", ",")])
def test_one_channel_of_a_k7_trace_has_the_same_links_in_any_dialect(title, separator):
    text, truth = measured_testbed(5)
    rows = "".join(line for line in text.splitlines(keepends=True) if ",26,-80" in line)
    file = read(title + (TITLES + rows).replace(",", separator), "x.csv")
    assert [ratios_at(file, t) for t in (0, 1_100, 2_100, 3_100)] == truth[26]


@pytest.mark.parametrize("more", [("", ""), ("mean_rssi,", "-60,")])
def test_a_row_from_a_node_to_itself_does_not_shift_the_ratios_of_the_links(more):
    rows = (f"{more[1]}2024-03-01,{rest}\n" for rest in ("a,a,1", "a,b,0.5", "b,a,0.25"))
    file = read(f"{more[0]}datetime,src,dst,pdr\n" + "".join(rows))
    assert ratios_at(file, 0) == {("a", "b"): 0.5, ("b", "a"): 0.25}
    assert "links from a node to itself left out: 1" in file.notes


@pytest.mark.parametrize(
    ("header", "line"), [("time,source,target,state\n", "{},1,2,{}\n"), ("", "{} CONN 1 2 {}\n")]
)
def test_a_link_log_that_starts_with_a_down_event_gets_a_note_and_an_initial_up_event_fixes_it(header, line):
    outage = line.format(10, "down") + line.format(20, "up")
    assert "switches them off: 1, such as 1 – 2" in read(header + outage).notes[0]
    file = read(header + line.format(0, "up") + outage)
    assert not file.notes
    assert [pairs_at(file, t) for t in (5, 15, 25)] == [{"12"}, set(), {"12"}]


@pytest.mark.parametrize("header", [HEADER, "\n" + HEADER, ""])
def test_a_k7_file_that_lists_only_changes_gets_a_note_and_is_read_correctly_as_a_contact_log(header):
    text = header + TITLES + row(0, 0, 1, 26, 0.9) + row(0, 0, 2, 26, 0.8) + row(600, 0, 1, 26, 0.3)
    assert "other nodes heard the sender: 1;" in read(text).notes[0]
    file = read(text, "x.k7", format="contacts", columns=("time", "source", "target", "-", "-", "pdr"))
    assert ratios_at(file, 700).items() >= {("0", "1"): 0.3, ("0", "2"): 0.8}.items()


@pytest.mark.parametrize(
    ("caption", "last", "start", "end"),
    [
        ("duration in minutes", "duration", 2, 302),
        ("durations of the contacts [min]", "duration", 2, 302),
        ("times in h, duration: s", "duration", 7200, 7205),
        ("times in min", "duration", 120, 420),
        ("start and end in minutes", "end", 120, 300),
        ("duration 10 min", "duration", 2, 7),
        ("sampled 10 times a minute", "end", 2, 5),
        ("start: day 1", "end", 2, 5),
        ("start, end in min", "end", 120, 300),
        ("start, duration in min", "duration", 120, 420),
    ],
)
def test_a_caption_gives_a_unit_to_the_column_that_it_names(caption, last, start, end):
    file = read(f"# {caption}\nsource,target,start,{last}\na,b,2,5\n")
    assert file.topology.trace.ratios == (((0, 0, 0), (start, 1, 1), (end, 0, 0)),)
