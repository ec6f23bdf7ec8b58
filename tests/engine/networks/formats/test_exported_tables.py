"""Tests that tables exported by pandas, R, databases and spreadsheets give the networks that they mean."""

import io
from datetime import date

import openpyxl
import pandas as pd
import pytest

from engine.core.errors import ScenarioError
from tests.engine.networks.formats.test_measured_tables import ratios
from tests.engine.networks.formats.test_table_readings import answers, ids, links, opened

LOG = pd.DataFrame(
    [("a", "b", 0.9), ("a", "b", 0.7), ("a", "c", 0.5), ("a", "c", 0.5), ("b", "c", 0), ("b", "c", 0)],
    columns=["src", "dst", "pdr"],
)
GROUPS = LOG.groupby(["src", "dst"])
MEANS = {("a", "b"): 0.8, ("b", "a"): 0.8, ("a", "c"): 0.5, ("c", "a"): 0.5}


def exports(frame):
    """Return the pandas DataFrame as CSV text and as the bytes of an Excel workbook."""
    book = io.BytesIO()
    frame.to_excel(book)
    return frame.to_csv(), book.getvalue()


def workbook(rows, **formats):
    """Return an Excel workbook with these rows. `formats` gives number format codes by column letter."""
    book, data = openpyxl.Workbook(), io.BytesIO()
    for row in rows:
        book.active.append(row)
    for column, code in formats.items():
        for cell in book.active[column]:
            cell.number_format = code
    book.save(data)
    return data.getvalue()


def places(data):
    """Return the position of each node in a file, by its id."""
    return {node.id: (node.x, node.y) for node in opened(data).network.topology.nodes}


@pytest.mark.parametrize(
    "frame",
    [
        GROUPS.mean(),
        GROUPS.agg({"pdr": ["mean"]}),
        GROUPS.agg({"pdr": ["std", "mean"]}),
        GROUPS.agg({"pdr": ["mean", "std"]}).reset_index(),
        GROUPS.agg(pdr_mean=("pdr", "mean"), pdr_std=("pdr", "std")),
        LOG.pivot_table(index=["src", "dst"], values="pdr", margins=True),
    ],
)
def test_delivery_ratios_aggregated_by_pandas_are_read_without_any_option(frame):
    for file in map(opened, exports(frame)):
        assert (ids(file), ratios(file)) == (["a", "b", "c"], MEANS)


@pytest.mark.parametrize(
    "text",
    [
        "src,dst,pdr\n,,%\na,b,80\na,c,50\nb,c,0\n",
        "src,dst,loss\n[-],[-],[%]\na,b,20\na,c,50\nb,c,100\n",
        ",,pdr\n\n,,mean\nsrc,dst,\na,b,0.8\na,c,0.5\nb,c,0\n",
        "pdr,pdr,,\nstd,mean,,\n,,src,dst\n0.1,0.8,a,b\n0,0.5,a,c\n0,0,b,c\n",
        "src|dst|pdr\nstr|str|f64\na|b|0.8\na|c|0.5\nb|c|0\n",
        "Source,,Target,,pdr\nid,floor,id,floor,\na,1,b,1,0.8\na,1,c,2,0.5\nb,1,c,2,0\n",
        '"from","to","pdr"\n"a","b",0.8\n"a","c",0.5\n"c",NA,NA\n',
        'src,dst,pdr\n="a",="b",0.8\n="a",="c",0.5\n',
    ],
)
def test_cells_with_units_or_type_names_or_missing_values_do_not_become_nodes(text):
    file = opened(text, format="edgelist")
    assert (ids(file), ratios(file)) == (["a", "b", "c"], MEANS)


@pytest.mark.parametrize("names", [[("x", "km"), ("y", "km")], [("km", "x"), ("km", "y")]])
def test_a_second_header_row_gives_the_unit_of_the_positions(names):
    frame = pd.DataFrame(
        [[-1, -2], [1.5, 0]], pd.Index(["a", "b"], name="mote"), pd.MultiIndex.from_tuples(names)
    )
    for data in exports(frame):
        assert places(data) == {"a": (-1000, -2000), "b": (1500, 0)}


@pytest.mark.parametrize(
    "text",
    [
        "source,target\na,b\n,c\nb,d\n",
        "dst,src\na,b\n,c\nb,d\n",
        "src,dst\na,b;c\nb,d\n",
        'src,dst\na,"{b,c}"\nb,{d}\n',
        "src,dst\na,\"{'b', 'c'}\"\nb,{'d'}\n",
    ],
)
def test_an_edge_list_grouped_by_node_is_ambiguous_and_one_offered_choice_has_the_right_links(text):
    assert "a~b a~c b~d" in map(links, answers(text).values())


@pytest.mark.parametrize(
    "data",
    [
        *exports(GROUPS.describe()),
        *exports(pd.DataFrame({"x": [1.0, 5, 9], "y": [2.0, 3, 7]}).describe()),
        ",,0\n1,1,0\n1,2,1\n1,3,0\n2,3,1\n",
        "gw  gw    0\n    n1    1\n    n2    1\nn1  gw    1\n    n2    0\n",
        "   (2,1)   1\n   (1,2)   1\n   (3,2)   1\n",
        "id;x;y\na;950;0\nb;1.050;20\n",
        "source,target\n1.23457E+14,gw\n1.23457E+14,a\n",
        workbook([["source", "target"], ["gw", date(2024, 1, 2)], ["1-2", "a"]]),
        workbook([["id", "x", "y"], ["a", 1, 2], ["b", 3, 4]], B='0 "px"', C='0 "px"'),
    ],
    ids=lambda data: data[:12] if isinstance(data, str) else "workbook",
)
def test_an_ambiguous_or_damaged_exported_table_is_refused(data):
    with pytest.raises(ScenarioError):
        opened(data)


@pytest.mark.parametrize(
    ("code", "metres"),
    [
        ('0.0 "km"', 1000),
        (r"0.0\ \k\m", 1000),
        ('General" Kilometer"', 1000),
        ('"km "0.0', 1000),
        ("#,##0.00 [$km-407]", 1000),
        ('_-* #,##0" km"_-;-* #,##0" km"_-;_-@_-', 1000),
        ('0 "yd"', 0.9144),
        ('0.0,"km"', 1),
        ('0 "m"', 1),
        ("#,##0", 1),
        ("0.00E+00", 1),
    ],
)
def test_the_unit_in_an_excel_number_format_scales_positions_without_rounding_them(code, metres):
    data = workbook([["id", "x", "y"], ["a", 0, 0], ["b", 1.25, -2]], B=code, C=code)
    assert places(data)["b"] == pytest.approx((1.25 * metres, -2 * metres))


def test_workbook_times_and_percentages_use_the_unit_of_their_number_format():
    rows = [["time", "id", "x", "y"], [0, "a", 0, 0], [2, "a", 5, 5]]
    in_seconds = opened("time,id,x,y\n0,a,0,0\n120,a,5,5\n")
    assert opened(workbook(rows, A='0 "min"')).mobility == in_seconds.mobility
    assert ratios(opened(workbook([["src", "dst", "loss"], ["a", "b", 1]], C='0"%"')))["a", "b"] == 0.99


@pytest.mark.parametrize(
    ("rows", "formats", "expected"),
    [
        ([[1, 2], [2, 3], ["003", "004"]], ("000", "000"), "001~002 002~003 003~004"),
        ([[1, 2], [2, 3]], ("000", "General"), "1~2 2~3"),
        ([[1, 2], ["N2", "N3"]], ('"N"0', '"N"0'), "N1~N2 N2~N3"),
        ([[1, 1], [1, 2]], ('"G"0', '"S"0'), "G1~S1 G1~S2"),
        ([[1.1, 1.2], ["1.20", "1.1"]], ("0.00", "0.00"), "1.10~1.20 1.1~1.20"),
        ([[1001, 1002], ["1,002", "gw"]], ("#,##0", "#,##0"), "1001~1002 1002~gw"),
    ],
)
def test_workbook_cells_that_are_displayed_alike_name_the_same_node(rows, formats, expected):
    assert links(opened(workbook([["source", "target"], *rows], A=formats[0], B=formats[1]))) == expected


@pytest.mark.parametrize(
    ("data", "place"),
    [
        ("id,x,y\na,0,0\nc,100,0\nb,50,86.603\n", (50, 86.603)),
        ("id;x;y\na;0;0\nc;100;0\nb;50;86,603\n", (50, 86.603)),
        ("Positions in m\nid x y\na 1 2\nb 3 4\n", (3, 4)),
        ("- km km\nid x y\na 1 2\nb 3 4\n", (3000, 4000)),
        ("Building,D\nid,x,y\na,1,2\nb,3,4\n", (3, 4)),
        (workbook([["id", "x", "y"], ["a", 0, 0], ["b", 1.25, 2]], B="# ?/4", C="# ?/4"), (1.25, 2)),
    ],
    ids=range(6),
)
def test_captions_and_number_notations_in_a_table_do_not_distort_node_positions(data, place):
    assert places(data)["b"] == pytest.approx(place)


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        ("source,target\ni32,i64\ni64,i65\n", "i32~i64 i64~i65"),
        ("Site:,Lab,Date:,today\nsource,target,pdr\na,b,0.5\nb,c,1\n", "a~b b~c"),
        ("    1     2   0.5\n    2     3\n    3     4   1\n", "1~2 2~3 3~4"),
        (workbook([[1, 2, 1.5], [2, 3, 2], [3, 4, 2.5]], C='0.0 "ms"'), "1~2 2~3 3~4"),
    ],
    ids=range(4),
)
def test_data_that_resembles_a_header_or_a_label_is_read_as_data(data, expected):
    assert links(opened(data, format="edgelist")) == expected


def test_a_workbook_cell_formatted_as_a_percentage_does_not_rescale_the_other_cells_of_its_column():
    book = openpyxl.load_workbook(
        io.BytesIO(workbook([["src", "dst", "pdr"], ["a", "b", 0.5], ["a", "c", 0.9]]))
    )
    book.active["C2"].number_format, book.active["C3"].number_format = "0%", "0.00"
    book.save(data := io.BytesIO())
    found = ratios(opened(data.getvalue()))
    assert (found["a", "b"], found["a", "c"]) == (0.5, 0.9)


@pytest.mark.parametrize("odd", ["-1", "999", "<0.01", "timeout", "#DIV/0!"])
@pytest.mark.parametrize(("title", "cells"), [("pdr", ("0.9", "0")), ("loss (%)", ("10", "100"))])
def test_an_invalid_delivery_ratio_in_one_row_is_refused(title, cells, odd):
    with pytest.raises(ScenarioError, match=r"line 4: .* is not a delivery ratio"):
        opened(f"src,dst,{title}\na,b,{cells[0]}\nb,c,{cells[1]}\nc,d,{odd}\n")


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        ("src,dst,loss\na,b,0.8\na,b,\nb,c,0.5\n", 0.2),
        ("src,dst,pdr,pdr_reverse\nb,a,0.9,0.2\nb,c,0.5,\n", 0.2),
        ("Link,,pdr\nfrom,to,\na,b,0.2\nb,c,1\n", 0.2),
    ],
)
def test_the_table_reader_keeps_the_valid_delivery_ratio_of_a_link(data, expected):
    assert ratios(opened(data))["a", "b"] == expected


@pytest.mark.parametrize(("title", "cells"), [("loss", "0 1 500 1000"), ("prr", "990 80 0 1000")])
def test_a_ratio_column_on_an_unknown_scale_is_refused(title, cells):
    rows = "".join(f"n{k},n{k + 1},{cell}\n" for k, cell in enumerate(cells.split()))
    with pytest.raises(ScenarioError, match=f"{title} is not a delivery ratio"):
        opened(f"src,dst,{title}\n{rows}")


@pytest.mark.parametrize("title", ["uptime_min", "admin", "interval (min)", "min"])
@pytest.mark.parametrize("east", ["11", "11.5°"])
def test_unrelated_columns_after_the_longitude_are_not_read_as_arc_minutes(title, east):
    found = places(f"id,lat,lon,{title}\na,48,{east},30\nb,49,{east},15\n")
    assert found["a"][0] == pytest.approx(found["b"][0])


def test_delivery_ratios_written_with_plus_minus_deviations_are_read_in_both_directions():
    file = opened("src,dst,PDR A->B,PDR B->A\na,b,0.9 ± 0.1,0.5 ± 0.2\nb,c,0 ± 0,0 ± 0\n")
    assert ratios(file) == {("a", "b"): 0.9, ("b", "a"): 0.5}
    assert not any("repeated" in note for note in file.network.notes)


@pytest.mark.parametrize(
    ("labels", "nodes"),
    [("mean std", ""), ("Average SD Min Max", ""), ("min max", ""), ("Max", "Max"), ("SD Total", "SD")],
)
def test_summary_rows_such_as_mean_are_left_out_unless_their_label_may_be_a_node_name(labels, nodes):
    values = {"min": "0,0", "max": "10,0"}
    footer = "".join(f"{label},{values.get(label.lower(), '5,7')}\n" for label in labels.split())
    assert [*places("id,x,y\na,0,0\nb,10,0\n" + footer)] == ["a", "b", *nodes.split()]


@pytest.mark.parametrize(
    ("header", "a", "b"),
    [
        ("lat_deg,lat_min,lat_sec,lon_deg,lon_min,lon_sec", "-0,0,36,11,59,24", "0,0,36,12,0,36"),
        ("lat,lat_min,lon,lon_min", "-0.0,0.6,11.0,59.4", "0.0,0.6,12.0,0.6"),
        ("lat,min,,lon,min,", "0,0.6,S,11,59.4,E", "0,0.6,N,12,0.6,E"),
        ("lat,lat_min,lon,lon_min", "-0.01,-1,11.99,11", "0.01,-1,12.01,11"),
    ],
)
def test_columns_of_arc_minutes_and_seconds_are_added_to_latitude_and_longitude(header, a, b):
    expected = places("id,lat,lon\na,-0.01,11.99\nb,0.01,12.01\n")
    found = places(f"id,{header}\na,{a}\nb,{b}\n")
    assert [*found["a"], *found["b"]] == pytest.approx([*expected["a"], *expected["b"]], abs=0.01)


def timeline(data):
    """Return the link trace of a file."""
    return opened(data).network.topology.trace


@pytest.mark.parametrize(
    ("data", "same"),
    [
        ("Time..min.,src,dst\n0,a,b\n1,a,b\n3,b,c\n", "time,src,dst\n0,a,b\n60,a,b\n180,b,c\n"),
        ("from,to,Start..h.,End..h.\na,b,0,1\nb,c,1,2\n", "from,to,start,end\na,b,0,3600\nb,c,3600,7200\n"),
        ("time,src,dst\n20240229,a,b\n20240301,b,c\n", "time,src,dst\n0,a,b\n86400,b,c\n"),
    ],
)
def test_time_units_written_by_r_and_compact_dates_convert_to_seconds(data, same):
    assert timeline(data) == timeline(same) is not None


def test_a_loss_column_is_read_in_percent_if_an_r_export_replaced_its_percent_sign_with_dots():
    assert ratios(opened("from,to,Packet.loss....\na,b,0.5\nb,c,1\n"))["b", "c"] == 0.99
    assert ratios(opened("from,to,PDR....\na,b,0.9\nb,c,1\n"))["a", "b"] == 0.9  # from `PDR [-]`
    assert ratios(opened("from,to,Sent....,Received....\na,b,10,9\nb,c,10,10\n"))["a", "b"] == 0.9


def test_workbook_durations_that_may_be_days_are_refused_unless_the_header_has_a_unit():
    rows = [["a", "b", 0, 300 / 86_400], ["b", "c", 10, 600 / 86_400]]
    with pytest.raises(ScenarioError, match=r"duration \(d\)"):
        opened(workbook([["src", "dst", "start", "duration"], *rows]))
    found = timeline(workbook([["src", "dst", "start", "duration (d)"], *rows]))
    assert found == timeline("src,dst,start,end\na,b,0,300\nb,c,10,610\n")


def test_the_contact_log_of_one_device_is_not_read_as_movements():
    with pytest.raises(ScenarioError, match="--format contact-intervals"):
        opened("1\t2\t616\t616\t1\t0\n1\t2\t8853\t9093\t2\t8237\n1\t3\t16950\t17190\t1\t0\n")


@pytest.mark.parametrize(
    "names", ["dst_mac,src_mac", "rxMote,txMote", "wpan.dst16,wpan.src16", "listener,talker"]
)
def test_ratios_keep_their_direction_if_the_receiver_column_comes_first(names):
    found = ratios(opened(f"{names},pdr\nb,a,0.9\na,b,0.2\nc,b,0.8\nb,c,0.5\n"))
    assert (found["a", "b"], found["b", "a"]) == (0.9, 0.2)


def test_timed_ratios_keep_their_direction_if_the_receiver_column_comes_first():
    found = ratios(opened("time,dst_mac,src_mac,pdr\n0,b,a,0.9\n0,a,b,0.2\n5,b,a,0.8\n"))
    assert found == {("a", "b"): 0.9, ("b", "a"): 0.2}


def test_nodes_of_an_undirected_edge_list_are_ordered_by_first_appearance_in_the_file():
    nodes = opened("dst_mac,src_mac,rssi\nb,a,-70\nc,b,-60\na,c,-65\n").network.topology.nodes
    assert [node.id for node in nodes] == [*"bac"]


def test_rows_named_min_and_max_are_nodes_unless_they_hold_the_extremes_of_the_columns():
    assert [*places("id,x,y\nAnn,0,0\nBo,10,0\nMin,5,5\nMax,20,3\n")] == ["Ann", "Bo", "Min", "Max"]
    assert [*places("id,x,y\na,1.234,2\nb,123.456,9\nMin,1.23,2\nMax,123,9\n")] == ["a", "b"]
    assert len(places("id,lat,lon\nAnn,48.10,11.50\nBo,48.11,11.52\nMin,48.12,11.51\nMax,48.11,11.53\n")) == 4


def test_the_columns_option_suggested_for_a_loss_column_keeps_the_link_direction():
    notes = opened("dst_mac,src_mac,score\nb,a,0.1\na,b,0.8\nc,b,0.05\n").network.notes
    assert any("--columns=target,source,loss" in note for note in notes)


def test_ascending_node_ids_in_columns_named_from_and_to_are_not_read_as_times():
    assert links(opened("from,to,type,owner\n1,11,fiber,acme\n2,22,radio,bt\n")) == "1~11 2~22"


def test_a_first_row_with_a_missing_time_is_not_taken_for_a_header():
    with pytest.raises(ScenarioError, match="line 1"):
        opened("gw,s1,unknown\ns2,s3,10:00:00\ns3,s4,11:00:00\n")


def test_delivery_ratios_on_an_unknown_scale_are_refused_until_all_can_be_percentages():
    text = "src,dst,pdr\na,b,90\nb,c,80\nc,d,255\n"
    with pytest.raises(ScenarioError, match="a percentage below a column name with %"):
        opened(text)
    assert ratios(opened(text.replace("255", "55")))["a", "b"] == 0.9


@pytest.mark.parametrize("rate", [4, 15, 25, 30, 60])
def test_times_at_video_frame_rates_are_read_as_seconds_and_not_as_days(rate):
    found = opened(workbook([["time", "id", "x", "y"], *([k / rate, "a", k * k, 0] for k in range(4))]))
    assert found.mobility.paths["a"][-1] == pytest.approx((3 / rate, 9, 0))


@pytest.mark.slow
@pytest.mark.parametrize("hours", range(1, 24))
def test_hours_that_pandas_writes_as_days_are_never_read_as_seconds(hours):
    with pytest.raises(ScenarioError, match=r"duration \(d\)"):
        opened(workbook([["src", "dst", "start", "duration"], ["a", "b", 0, hours / 24]]))


@pytest.mark.parametrize("second", ["10 70 80 25 90 80", "10 70 80 25 90 80 40 90 5"])
def test_a_bonnmotion_file_of_integers_is_recognised_even_if_its_paths_start_after_time_0(second):
    found = opened(f"10 50 60 20 55 60 30 55 90\n{second}\n", "walk.txt")
    assert found.mobility.paths["0"][-1] == (30, 55, 90)


def test_a_table_of_positions_with_a_coincidentally_repeated_value_is_not_read_as_a_contact_log():
    assert places("1,318,253\n2,210,119\n3,304,330\n4,417,299\n5,264,417\n")["5"] == (264, 417)


def test_a_first_row_0_1_whose_nodes_occur_nowhere_else_is_reported_as_a_possible_header():
    assert any("--header 1" in note for note in opened("0 1\n10 11\n11 12\n12 10\n").network.notes)


def test_frame_counts_that_contradict_a_loss_column_are_reported_as_ambiguous():
    with pytest.raises(ScenarioError, match="sent,received"):
        opened("src,dst,sent,received,loss\na,b,100,99,1\nb,c,100,100,0\n")
    assert ratios(opened("src,dst,sent,received,pdr\na,b,3,1,0.3\nb,c,3,3,1\n"))["a", "b"] == 0.3


def test_a_row_with_no_sent_frames_does_not_discard_the_other_ratios():
    assert ratios(opened("src,dst,sent,received\na,b,10,9\nb,c,0,0\nc,d,10,5\n"))["a", "b"] == 0.9


def test_delivery_ratios_for_the_same_link_and_time_are_averaged_whatever_the_row_order():
    rows, start = ["60,a,b,0.8\n", "60,a,b,0.2\n"], "time,src,dst,pdr\n0,a,b,1\n"
    assert timeline(start + "".join(rows)) == timeline(start + "".join(rows[::-1]))
    assert timeline(start + "".join(rows)) == timeline(start + "60,a,b,0.5\n")


@pytest.mark.parametrize(
    "label", ["Packet loss (%)", "PER", "# loss (0 = no loss)\n", "Loss between the motes,,,\n"]
)
@pytest.mark.parametrize(("best", "worst"), [("0", "100"), ("0%", "50%"), ("5", "100")])
def test_a_matrix_of_packet_losses_is_reported_as_ambiguous_instead_of_read_as_links(label, best, worst):
    with pytest.raises(ScenarioError, match="may be losses"):
        opened(f"{label},a,b,c\na,,{best},{worst}\nb,{best},,10\nc,{worst},10,\n")


@pytest.mark.parametrize(("label", "gap"), [("loss", ""), ("path loss", "0"), ("loss (dB)", "0")])
def test_a_loss_matrix_is_read_as_links_without_options_if_it_has_path_losses_or_empty_cells(label, gap):
    found = opened(f"{label},a,b,c\na,0,60,{gap}\nb,60,0,70\nc,{gap},70,0\n")
    assert found.network.topology.links == (("a", "b"), ("b", "c"))


def test_the_caption_of_a_repeated_header_does_not_become_a_node():
    book = workbook([["Run 1"], ["From", "To"], [*"ab"], [], ["Run 2"], ["From", "To"], [*"bc"]])
    assert sorted(ids(opened(book))) == [*"abc"]
    assert sorted(ids(opened("My network\nFrom,To\na,b\nd,\nFrom,To\nb,c\n"))) == [*"abcd"]


def test_the_reader_offers_to_read_a_routing_table_as_links_to_the_next_hops():
    with pytest.raises(ScenarioError, match="source,-,target for 3 nodes and 2 links"):
        opened("source,destination,next_hop\na,b,b\na,c,b\nb,c,c\n")
    assert links(opened("source,destination,next_hop\na,b,b\nb,c,c\n")) == "a~b b~c"
    assert links(opened("source,target,next_hop_rssi\na,b,-70\nb,c,-80\n")) == "a~b b~c"


@pytest.mark.parametrize(
    "text",
    [
        "# 1 = loss below 10 %\n0 1 0\n1 0 1\n0 1 0",
        "# PDR = 1 - loss\n,a,b,c\na,0,.9,0\nb,.9,0,.8\nc,0,.8,0",
        "Per,Ola,Kari\n0,1,0\n1,0,1\n0,1,0",
    ],
)
def test_an_adjacency_matrix_whose_label_merely_mentions_losses_is_read_as_links(text):
    assert len(opened(text).network.topology.links) == 2


@pytest.mark.parametrize(
    ("caption", "unit", "ratio"),
    [
        ("# loss in %", "", 0.995),
        ("# loss in % 0-100", "", 0.995),
        ("# Losses are given in percent", "", 0.995),
        ("Packet loss rate (%),,,", "", 0.995),
        ("", "%", 0.995),
        ("% loss", "", 0.5),
        ("# loss below 60 %, battery in %", "", 0.5),
    ],
)
def test_losses_are_read_as_percentages_if_a_caption_or_a_unit_column_says_so(caption, unit, ratio):
    found = opened(f"{caption}\nsrc,dst,loss,unit\na,b,0.5,{unit}\nb,c,0.2,{unit}\n")
    assert ratios(found)["a", "b"] == ratio
    assert any("read in percent" in note for note in found.network.notes) == (ratio > 0.5)


def test_a_column_of_unreadable_ratios_is_refused():
    with pytest.raises(ScenarioError, match="pdr is not a delivery ratio"):
        opened("src,dst,pdr\na,b,90/100\nb,c,0/100\n")


@pytest.mark.parametrize("text", ["a -> b, c\nb -> d\n", "a -> b, c\nb -> d, a\n"])
def test_an_arrow_in_an_adjacency_list_does_not_become_a_node(text):
    assert sorted(ids(opened(text, format="adjlist"))) == [*"abcd"]


@pytest.mark.parametrize("mark", [",", ", ", ";", " ", "|"])
@pytest.mark.parametrize("names", ["abcde", "12345"])
def test_a_cell_that_lists_neighbours_is_split_even_if_they_have_no_rows_of_their_own(mark, names):
    a, b, c, d, e = names
    text = f'node,neighbors\n{a},"{b}{mark}{c}"\n{b},"{d}{mark}{e}"\n'
    assert links(opened(text, format="adjlist")) == f"{a}~{b} {a}~{c} {b}~{d} {b}~{e}"


def test_neighbour_lists_are_recognised_automatically_and_keep_names_with_spaces():
    assert links(opened('node,neighbours\na,"b,c"\nb,"a,c"\n')) == "a~b a~c b~c"
    assert sorted(ids(opened('node,neighbors\ngw,"a, Lab 1"\na,"Lab 2, b"\nb,Lab 3\n'))) == [
        "Lab 1",
        "Lab 2",
        "Lab 3",
        "a",
        "b",
        "gw",
    ]


def test_a_node_named_point_is_not_mistaken_for_a_wkt_geometry():
    assert set(ids(opened("source,target\ngw,Point (A)\n"))) == {"gw", "Point (A)"}


def test_ids_that_differ_only_in_markdown_emphasis_get_a_note():
    assert "look alike" in str(opened("| From | To |\n|--|--|\n| **gw** | a |\n| a | gw |\n").network.notes)


@pytest.mark.parametrize(
    "text",
    [
        "src,dst,pdr,battery,battery_unit\na,b,0.9,80,%\n",
        "src,dst,loss,battery,unit\na,b,0.1,80,%\n",
        "# pdr: percentage of packets received (0..1)\nsrc,dst,pdr\na,b,0.9\n",
        "%% loss %%\nsrc,dst,loss\na,b,0.1\n",
    ],
)
def test_an_unrelated_percent_sign_does_not_rescale_the_ratios(text):
    assert ratios(opened(text))["a", "b"] == 0.9


def test_an_unrelated_comment_does_not_override_a_unit_column():
    assert ratios(opened("# site A\nsrc,dst,pdr,unit\na,b,0.9,%\n"))["a", "b"] == 0.009


def test_a_caption_that_says_percent_scales_the_delivery_ratios_of_both_directions():
    assert ratios(opened("# pdr in %\nsrc,dst,pdr,pdr_ba\na,b,90,1\n"))["b", "a"] == 0.01


@pytest.mark.parametrize(
    ("rows", "nodes"),
    [
        ('gw,"a,b"\na,"Lee, Jr."', {"gw", "a", "b", "Lee, Jr."}),
        ("gw,1 2\n1,gw 2", {"gw", "1", "2"}),
        ("1,2 West\n2,Main Hall", {"1", "2", "2 West", "Main Hall"}),
        ("gw,Point (A)", {"gw", "Point (A)"}),
        ('"Lee, A","Roe, B;Poe, C"\n"Roe, B","Lee, A"', {"Lee, A", "Roe, B", "Poe, C"}),
        ("a,[fe80::1]:80", {"a", "[fe80::1]:80"}),
        ("1,Lab 2\n2,Main Hall", {"1", "2", "Lab 2", "Main Hall"}),
        ("a,\"'b', 'c'\"\nb,\"a,c;d\"\nc,'a'", {*"abcd"}),
    ],
)
def test_node_names_in_a_neighbour_list_are_not_split_into_several_nodes(rows, nodes):
    assert set(ids(opened(f"node,neighbors\n{rows}\n", format="adjlist"))) == nodes


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ('WKT,name\n"POINT (11.5 48.1)",a\n', "WKT points"),
        ("id,geometry\r\n1,POINT (3 4)\r\n", "WKT points"),
        ("node,parent\n1,0\n2,1\n3,1\n", "parent may name neighbours"),
        ("node,neighbor,pdr_in,pdr_out\na,b,0.9,0.2\nb,c,0.8,0.3\n", "a – b delivers 20 % and back 90 %"),
    ],
)
def test_the_error_for_an_unreadable_table_says_what_kind_of_table_it_seems_to_be(text, problem):
    with pytest.raises(ScenarioError, match=problem):
        opened(text)


@pytest.mark.parametrize("good", ["OK", "success", "reply", "no timeout"])
@pytest.mark.parametrize("bad", ["FAIL", "failed", "error", "timed out", "Request timed out.", "unreachable"])
def test_an_edge_list_with_timeout_or_error_rows_is_reported_as_ambiguous(good, bad):
    text = f"src,dst,result\na,c,{bad}\na,b,{good}\nb,c,{good}\nc,d,timeout\nb,d,error\na,d,refused\n"
    with pytest.raises(ScenarioError, match="source,target,state for 4 nodes and 2 links"):
        opened(text)
    assert links(opened(text, columns=("source", "target", "state"))) == "a~b b~c"
