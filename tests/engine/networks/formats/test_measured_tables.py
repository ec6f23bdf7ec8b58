"""Tests tables of measured links: their delivery ratios, their channels and their sampling periods."""

from random import Random

import pytest

from engine.core.errors import ScenarioError
from engine.networks.weak_links import NEVER
from tests.engine.networks.formats.random_tables import KNOWN_ENDS, link_rows
from tests.engine.networks.formats.test_table_readings import (
    answers,
    changes,
    ids,
    links,
    opened,
    question,
    results,
)

MEASURES = {
    "pdr": lambda n: [n / 100],
    "PRR (%)": lambda n: [n],
    "pdr_mean": lambda n: [n / 100],
    "success rate": lambda n: [f"{n}%"],
    "loss": lambda n: [(100 - n) / 100],
    "sent,received": lambda n: [200, 2 * n],
    "sent,lost": lambda n: [200, 200 - 2 * n],
    "sent,lost_pct": lambda n: [200, 100 - n],
    "sent,received (%)": lambda n: [200, n],
    "received,lost": lambda n: [n, 100 - n],
    "rx_count,tx_count": lambda n: [n, 100],
    "link_quality": lambda n: [n / 100],
}


def ratios(file):
    """The share of frames that arrive at the start, for each direction of each link."""
    topology = file.network.topology
    both = [history[0][1:] for history in topology.trace.ratios] if topology.trace else topology.quality
    ways = [way for link in topology.links for way in (link, link[::-1])]
    return dict(zip(ways, (round(ratio, 4) for pair in both for ratio in pair), strict=True))


@pytest.mark.slow
@pytest.mark.parametrize("time", [[], ["time"]])
@pytest.mark.parametrize("measure", MEASURES)
def test_each_link_direction_gets_its_delivery_ratio_from_a_random_table(measure, time):
    for seed in range(8):
        r, rows, truth = Random(seed), [], {}
        for a, b in link_rows(r)[0]:
            there, back = (
                r.randint(2, 99),
                r.choice([None, 40 * (measure == "link_quality"), r.randint(1, 99)]),
            )
            truth |= {(a, b): there / 100, (b, a): (there if back is None else back) / 100}
            ways = [(a, b, there), (b, a, back)][: 1 if back is None else 2]
            rows += [[0] * len(time) + [u, v, *MEASURES[measure](n)] for u, v, n in ways]
        text = "\n".join(
            ",".join(map(str, row)) for row in [[*time, r.choice(KNOWN_ENDS[:5]), measure], *rows]
        )
        assert ratios(opened(text)) == truth, text


def test_a_delivery_ratio_of_0_is_not_mistaken_for_an_unmeasured_link():
    topology = opened("src,dst,pdr\nc,b,0\nb,c,0.05\na,c,0\n").network.topology
    assert (topology.links, topology.quality) == ((("b", "c"),), ((0.05, NEVER),))


def test_a_row_without_frames_does_not_discard_the_counts_of_other_rows():
    text = "src,dst,sent,lost\na,b,{}\nb,c,10,10\nb,d,10,5\n"
    assert links(opened(text.format("10,"))) == "a~b b~d"
    found = opened(text.format("0,0"))
    assert (links(found), ratios(found)["b", "d"]) == ("a~b b~d", 0.5)
    note = "rows in which nothing was sent give no delivery ratio: line 2"
    assert note in found.network.notes


@pytest.mark.parametrize("time", [[], ["time"]])
def test_a_word_in_a_column_of_frame_counts_is_refused(time):
    rows = ([0] * len(time) + [row] for row in ("a,b,10,4", "b,c,10,timeout", "c,d,10,0"))
    with pytest.raises(ScenarioError, match="line 3: received is not a count"):
        opened(as_csv([*time, "src,dst,sent,received"], *rows))


def test_contradictory_counts_of_sent_and_received_frames_are_refused():
    with pytest.raises(ScenarioError, match="the counts sent and received are missing or disagree"):
        opened("src,dst,sent,received\na,b,10,4\nb,c,10,12\n")


def test_counts_that_grow_like_totals_need_their_roles():
    text = "time,src,dst,sent,received\n0,a,b,10,10\n6,a,b,20,20\n12,a,b,30,15\n"
    columns = ["time", "source", "target", "sent", "received"]
    with pytest.raises(ScenarioError, match=f"running totals.*--columns={','.join(columns)} "):
        opened(text)
    assert opened(text, columns=columns).network.topology.trace.ratios[0][-1] == (12, 0.5, 0.5)


def test_a_column_of_lost_frames_in_percent_is_not_read_as_a_frame_count():
    found = opened("src,dst,sent,lost (%)\na,b,200,10\nb,c,200,100\n")
    assert ratios(found) == {("a", "b"): 0.9, ("b", "a"): 0.9}


def test_the_column_unicast_pdr_is_read_as_a_delivery_ratio():
    assert ratios(opened("src,dst,unicast_pdr\na,b,0.9\n"))["a", "b"] == 0.9


def test_the_columns_option_can_mark_a_column_with_an_unknown_name_as_the_delivery_ratio():
    text = "src,dst,Rate\na,b,0.9\nb,a,0.4\n"
    assert "--columns=source,target,pdr" in opened(text).network.notes[-2]
    assert ratios(opened(text, columns=["source", "target", "pdr"])) == {("a", "b"): 0.9, ("b", "a"): 0.4}
    found = answers("time,src,dst,Rate\n0,a,b,0.9\n0,b,a,0.4\n9,a,b,0.2\n")
    assert ratios(found["--format contacts --columns time,source,target,pdr"]) == {
        ("a", "b"): 0.9,
        ("b", "a"): 0.4,
    }


@pytest.mark.parametrize(
    "column", ["weight,0.5", "loss (dB),70", "loss (dB),0.5", "quality,200", "quality,good"]
)
def test_weights_decibels_and_words_are_not_read_as_delivery_ratios(column):
    assert opened("source,target,{}\na,b,{}\n".format(*column.split(","))).network.topology.quality is None


def test_the_channel_option_selects_the_rows_of_one_radio_channel():
    static = "src,dst,channel,pdr\na,b,11,0.1\na,b,26,0.9\n"
    timed = "time,src,dst,channel,pdr\n0,a,b,11,0.1\n0,a,b,26,0.9\n"
    assert ratios(opened(static))["a", "b"] == 0.5
    for text in (static, timed):
        assert [ratios(opened(text, channel=channel))["a", "b"] for channel in (11, 26)] == [0.1, 0.9]
        with pytest.raises(ScenarioError, match=r"no such channel.*11, 26"):
            opened(text, channel=12)
    with pytest.raises(ScenarioError, match="has no channels"):
        opened("id,x,y,channel\na,0,0,26\nb,5,0,26\n", channel=26)


def test_node_pairs_sampled_at_different_offsets_stay_linked_between_their_sightings():
    rows = "".join(f"{t},a,b\n{t + 0.013},b,c\n" for t in (0, 10, 20))
    assert changes(opened(f"time,src,dst\n{rows}"))[frozenset("ab")] == [(0, 1, 1), (30, 0, 0)]


@pytest.mark.parametrize(
    "times", [("0 days 23:59:50", "1 days 00:00:10"), ("29.02.2024 23:59:50", "01.03.2024 00:00:10")]
)
def test_times_may_be_written_as_pandas_and_spreadsheets_write_them(times):
    assert changes(opened("time,src,dst\n{},a,b\n{},b,c\n".format(*times)))[frozenset("ab")] == [
        (0, 1, 1),
        (20, 0, 0),
    ]


def test_a_duration_column_in_the_columns_option_makes_each_row_a_timed_contact():
    file = opened("0,a,b,7\n20,b,c,3\n", columns=["time", "source", "target", "duration"])
    assert changes(file)[frozenset("ab")] == [(0, 1, 1), (7, 0, 0)]


def test_a_time_column_named_in_a_commented_header_is_not_read_as_nodes():
    assert links(opened("# timestamp,user_a,user_b,rssi\n0,1,2,-80\n0,3,2,-90\n300,1,2,-70\n")) == "1~2 2~3"


def test_a_table_of_positions_can_take_its_links_from_a_column_of_neighbours():
    found = answers("node,parent,x,y\n1,,0,0\n2,1,10,0\n3,2,50,0\n")["--format csv --columns id,target,x,y"]
    assert (links(found), found.network.topology.unit, found.network.topology.nodes[2].x) == (
        "1~2 2~3",
        "m",
        50,
    )


def test_columns_with_unrecognised_names_are_offered_to_the_user_as_latitude_and_longitude():
    found = answers("nodo,latitud,longitud\n1,48.1,11.5\n2,48.101,11.5\n")
    south, north = found["--format csv --columns id,latitude,longitude"].network.topology.nodes
    assert south.y - north.y == pytest.approx(111.2, abs=0.2)


def test_a_second_delivery_ratio_column_is_read_as_the_reverse_direction_of_the_link():
    found = ratios(opened("src,dst,pdr_ba,pdr_ab\na,b,0.1,0.9\nb,c,0.4,0\na,c,0,0\n"))
    assert found == {("a", "b"): 0.9, ("b", "a"): 0.1, ("b", "c"): 0, ("c", "b"): 0.4}


def test_a_table_with_a_link_state_beside_a_delivery_ratio_is_reported_as_ambiguous():
    found = answers("time,src,dst,loss,connected\n0,a,b,20,1\n5,a,b,80,0\n")
    assert [changes(file)[frozenset("ab")][1] for file in [*found.values()][:2]] == [(5, 0.2, 0.2), (5, 0, 0)]


def as_csv(*rows):
    return "".join(",".join(map(str, row)) + "\n" for row in rows)


@pytest.mark.slow
@pytest.mark.parametrize("measure", MEASURES)
def test_a_ratio_column_is_used_unless_the_columns_option_ignores_it(measure):
    cells, ignored = MEASURES[measure](40), ["-"] * len(measure.split(","))
    text = as_csv([measure, "src,dst"], [*cells, "a,b"])
    assert ratios(opened(text))["a", "b"] == ratios(opened(text, format="edgelist"))["a", "b"] == 0.4
    assert opened(text, columns=[*ignored, "source", "target"]).network.topology.quality is None
    timed = as_csv(["time,src,dst", measure], ["0,a,b", *cells])
    assert ratios(opened(timed, columns=["time", "source", "target", *ignored]))["a", "b"] == 1
    text = as_csv(["src,dst", measure, "status"], ["a,b", *cells, "up"], ["b,c", *cells, "down"])
    assert {("a", "b"): 0.4, ("b", "a"): 0.4} in map(ratios, answers(text).values())


@pytest.mark.slow
@pytest.mark.parametrize("time", [[], ["time"]])
@pytest.mark.parametrize(
    "header", ["pdr_ch11,pdr_ch26", "pdr_std,mean", "pdr,prr", "LQ,NLQ", "pdr_1,pdr_2,pdr_3"]
)
def test_each_of_several_delivery_ratio_columns_is_offered_to_the_user(header, time):
    for seed in range(4):
        r, width = Random(seed), len(header.split(","))
        values = {(a, b): [n / 100 for n in r.sample(range(1, 99), width)] for a, b in link_rows(r)[0]}
        rows = ([0] * len(time) + [*pair, *shares] for pair, shares in values.items())
        files = answers(as_csv([*time, "src,dst", header], *rows)).values()
        found = [ratios(f) for f in files if f.network.topology.quality or f.network.topology.trace]
        for k in range(width):
            assert {way: shares[k] for (a, b), shares in values.items() for way in ((a, b), (b, a))} in found


@pytest.mark.slow
@pytest.mark.parametrize("title", ["drop_rate", "FER", "Verlust", "delivery_failures", "drop_ratio"])
def test_a_column_of_fractions_with_an_unknown_name_is_also_offered_as_link_loss(title):
    notes = " ".join(opened(f"src,dst,{title}\na,b,0.02\n").network.notes)
    assert "arrive, use --columns=source,target,pdr;" in notes
    assert "are lost, use --columns=source,target,loss" in notes
    found = answers(f"src,dst,{title}\na,b,0.02\nb,c,0\n")["--format edgelist --columns source,target,loss"]
    assert (ratios(found)["a", "b"], ratios(found)["b", "c"]) == (0.98, 1)
    found = answers(f"time,src,dst,{title}\n0,a,b,0.02\n9,a,b,0.5\n")
    assert ratios(found["--format contacts --columns time,source,target,loss"])["a", "b"] == 0.98


@pytest.mark.parametrize("roles", ["sent", "received,sent", "sent,received,lost", "back", "loss,back"])
def test_a_columns_option_is_refused_if_its_counts_or_ratios_do_not_determine_a_delivery_ratio(roles):
    with pytest.raises(ScenarioError, match="unusable"):
        opened("a,b,10,7,3\n", columns=["source", "target", *roles.split(",")])


def test_the_note_on_zero_delivery_ratios_does_not_count_a_row_that_is_averaged_into_a_link():
    notes = opened("src,dst,pdr\na,b,0.8\na,b,0\nb,c,0\n").network.notes
    assert "rows in which pdr is 0 give no link: 1" in notes


@pytest.mark.parametrize("corner", ["source,", ",", ""])
def test_the_node_names_above_an_adjacency_matrix_are_read_as_its_header(corner):
    file = opened(f"{corner}a,b,All\na,0,1,1\nb,1,0,1\nAll,1,1,0\n")
    assert file.network.read_as == "read as an adjacency matrix: header in line 1, 3 rows"
    assert links(file) == "All~a All~b a~b"


def test_tables_with_a_parent_column_or_neighbour_lists_or_row_names_from_r_are_read_correctly():
    assert links(opened("node,parent\n1,\n2,1\n3,1\n")) == "1~2 1~3"
    assert "1~2 1~3" in map(links, results(',node,neighbors\n0,1,"[2, 3]"\n1,2,[1]\n2,3,[1]\n'))
    assert ids(opened("x\ty\nn0\t0.0\t0\nn1\t10.5\t1\n")) == ["n0", "n1"]
    file = opened("from\tto\tweight\n1\ta\tb\t2\n2\ta\tc\t3\n", columns=["-", "source", "target"])
    assert (links(file), "source = from, target = to" in file.network.read_as) == ("a~b a~c", True)


@pytest.mark.slow
@pytest.mark.parametrize("time", [str, lambda t: f"09:{t // 60:02}:{t % 60:02}"])
@pytest.mark.parametrize("pairs", ["t1,r1 t2,r1 t1,r2", "p,q q,r r,p", "p,q r,s t,u", "1,11 2,11 1,12"])
@pytest.mark.parametrize("periods", [[(0, 300), (120, 600), (900, 990)], [(0, 60), (60, 120), (120, 180)]])
def test_a_table_with_times_in_columns_named_from_and_to_is_offered_as_a_contact_log(time, pairs, periods):
    rows = list(zip(pairs.split(), periods, strict=True))
    text = "tag,reader,from,to\n" + "".join(f"{pair},{time(a)},{time(b)}\n" for pair, (a, b) in rows)
    truth = {
        frozenset(pair.split(",")): [(0, 0, 0)] * (a > 0) + [(a, 1, 1), (b, 0, 0)] for pair, (a, b) in rows
    }
    assert truth in map(changes, answers(text).values())


def test_a_missing_signal_strength_in_a_contact_log_drops_only_that_row():
    found = opened("time,src,dst,rssi\n0,a,b,-80\n20,a,c,\n", columns=["time", "source", "target", "state"])
    assert changes(found) == {frozenset("ab"): [(0, 1, 1), (20, 0, 0)]}


def test_a_row_whose_link_state_is_off_does_not_lower_the_mean_delivery_ratio():
    text = "src,dst,pdr,valid\na,b,0.9,yes\na,b,0.8,no\nb,a,0.7,no\n"
    found = opened(text, columns=["source", "target", "pdr", "state"])
    assert ratios(found) == {("a", "b"): 0.9, ("b", "a"): 0}


@pytest.mark.parametrize(
    "text", ["time,a,b\n10:59:40,p,q\n11:00:00,p,q\n", "time,src,dst,action\n0,p,q,add\n40,p,q,remove\n"]
)
def test_contact_logs_with_a_named_time_column_are_read_without_any_option(text):
    assert changes(opened(text)) == {frozenset("pq"): [(0, 1, 1), (40, 0, 0)]}


@pytest.mark.parametrize(
    ("text", "samples"),
    [
        ("src,dst,pdr,prr\na,b,0.9,0.5\n", ["a – b delivers 90 %", "a – b delivers 50 %"]),
        ("time,src,dst,event\n0,a,b,in\n30,a,b,out\n", ["a – b from 0 s to 30 s", "a – b from 30 s onwards"]),
    ],
)
def test_choices_for_an_ambiguous_table_that_have_the_same_links_show_a_distinguishing_sample(text, samples):
    assert {*samples} <= {candidate.sample for candidate in question(text).readings}


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("Monday\nsrc,dst,pdr\na,b,0.9\n\nRun 2\nsrc,dst,pdr\na,b,0.7\n", "no links: 1, such as Run 2"),
        ("X,Y,name\n11.5,48.1,a\n11.9,48.4,b\n12.2,48.2,c\n", "if they are degrees"),
        ("src,dst\nmill,barn.\nbarn,well\n", "ids that look alike"),
        ("src,dst,pdr\na,b,90%\nb,c,0.8\n", "because of the value 90%, so 0.8 means 0.8 %"),
        ("src,dst,pdr\na,b,0.9\nb,c,99\n", "because of the value 99, so 0.9 means 0.9 %"),
        ("time,src,dst,loss\n0,a,b,65.2\n10,a,b,70\n", "65.2 means 65.2 % of the frames"),
        ("src,dst,bw,loss\na,b,10,0.1\nb,c,10,0.5\n", "0.5 means 50 % of the frames"),
        (
            "node,neighbor,pdr_in\nx,y,0.9\ny,x,0.2\ny,z,0.5\n",
            "if node is the receiver, use --columns=target,source,pdr",
        ),
        ("src,dst\n0x0001,0x0002\n0x0002,0xffff\n", "not as missing values or lists: 0xffff"),
        ('From,To\ngw,a\ngw,"b, c"\n', "or lists: b, c"),
        ("source,target\n1,2\n2,3 # wall\n3,4\n", "may be a comment: 3 # wall"),
        ("X,Y,name\n11.576,48.137,Munich\n13.405,52.52,Berlin\n", "if they are degrees"),
        ("time,src,dst,pdr,pdr_reverse\n0,a,b,0.9,0.1\n60,a,b,0.7,0.3\n", "pdr_reverse was not applied"),
        ("src,dst,direction,pdr\na,b,forward,0.9\na,b,reverse,0.1\n", "direction was not applied"),
    ],
)
def test_ambiguous_values_in_a_measured_table_get_a_note(text, note):
    assert note in "\n".join(opened(text).network.notes)


@pytest.mark.parametrize(
    "text",
    [
        "node_a,node_b,pdr_b_to_a,pdr_a_to_b\na,b,1,0.5\n",
        "src,dst,seq,received\na,b,1,1\na,b,2,0\nb,a,1,1\nb,a,2,1\n",
        "src,dst,seq,received\na,b,1,1\na,b,2,0\na,b,3,1\na,b,4,0\nb,a,1,1\nb,a,2,1\n",
    ],
)
def test_delivery_ratios_of_both_link_directions_are_read_or_offered_as_a_choice(text):
    assert ((0.5, 1),) in [file.network.topology.quality for file in results(text)]
