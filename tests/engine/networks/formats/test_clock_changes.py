"""Tests times from clocks that change for summer time, that differ in their zones, or that were not yet set."""

import re
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from engine.core.errors import ScenarioError
from engine.scenario.read_file import open_file

NIGHT = "2026-10-25"


def table(times, nodes=None, title="time"):
    """Return a table in which x is the number of the row."""
    rows = [f"{t},{nodes[k] if nodes else 'w'},{k},0\n" for k, t in enumerate(times)]
    return f"{title},id,x,y\n{''.join(rows)}"


def doubts(text):
    """Return the notes on the clock of a file."""
    return "\n".join(note for note in open_file(text.encode(), "log.csv").network.notes if "UTC" in note)


def walk(times, nodes=None, title="time"):
    """Return the paths of a table that gets no note on its clock."""
    text = table(times, nodes, title)
    paths = open_file(text.encode(), "walk.csv").mobility.paths
    assert not doubts(text)
    return paths


def changes_in(zone):
    """Yield the two quarters of an hour in UTC at which the zone's offset changes in 2025."""
    days = [datetime(2025, 1, 1, tzinfo=UTC) + timedelta(k) for k in range(365)]
    for day in days:
        offset = day.astimezone(zone).utcoffset()
        if (day + timedelta(1)).astimezone(zone).utcoffset() != offset:
            quarters = (day + timedelta(minutes=15 * k) for k in range(97))
            yield next(t for t in quarters if t.astimezone(zone).utcoffset() != offset)


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        *(
            "Europe/London",
            "Europe/Berlin",
            "Europe/Athens",
            "Atlantic/Azores",
            "America/Nuuk",
            "America/Denver",
        ),
        *("America/Havana", "America/Santiago", "Australia/Adelaide", "Pacific/Auckland", "Africa/Cairo"),
        *("Asia/Jerusalem", "Asia/Beirut"),
    ],
)
def test_local_times_across_a_change_get_a_note_and_their_offsets_give_the_true_walk(name):
    zone = ZoneInfo(name)
    spring_and_autumn = list(changes_in(zone))
    assert len(spring_and_autumn) == 2
    for change in spring_and_autumn:
        for step_s in (90, 3600):
            times = [(change + timedelta(seconds=step_s * k)).astimezone(zone) for k in range(-2, 3)]
            assert walk(times) == {"w": tuple((step_s * k, k, 0) for k in range(5))}
            for order in (times, times[::-1]):
                note = doubts(table([t.replace(tzinfo=None) for t in order]))
                assert re.search(r"summer time .* line [45], add their offsets", note)


@pytest.mark.parametrize(
    ("text", "line", "found"),
    [
        (
            f"time,id,x,y\n{NIGHT} 02:59:15,w,0,0\n{NIGHT} 02:59:15,b,0,9\n{NIGHT} 02:00:45,w,9,0",
            4,
            "02:00:45",
        ),
        (f"date,time,id,x,y\n{NIGHT},2:59,w,0,0\n{NIGHT},2:01,w,9,0", 3, f"{NIGHT} 2:01"),
        (
            f"time,source,target,state\n{NIGHT} 02:50,a,b,up\n{NIGHT} 02:05,b,c,up\n{NIGHT} 03:10,a,b,down",
            3,
            "02:05",
        ),
        (f"a,b,start,end\nu,v,{NIGHT} 02:50,{NIGHT} 02:55\nu,v,{NIGHT} 02:05,{NIGHT} 02:09", 3, "02:05"),
        (
            f"datetime,src,dst,channel,mean_rssi,pdr\n{NIGHT}T02:50,0,1,26,-70,1\n{NIGHT}T02:05,0,1,26,-70,0.5",
            3,
            "02:05",
        ),
    ],
)
def test_every_kind_of_log_names_the_row_that_steps_back(text, line, found):
    assert re.search(f"summer time ended .*{found} in line {line},", doubts(text))


@pytest.mark.parametrize(
    ("minutes", "nodes"),
    [
        ((0, 30, 59), "www"),
        ((59, 30, 0), "www"),
        ((0, 59, 0, 59), "vvww"),
        ((30, 0, 50, 10, 59), "wwwww"),
    ],
    ids=["sorted", "latest first", "grouped by node", "shuffled"],
)
def test_rows_that_are_only_out_of_order_are_sorted(minutes, nodes):
    path = walk([f"{NIGHT} 02:{minute:02}" for minute in minutes], nodes)["w"]
    assert list(path) == sorted((60 * m, k, 0) for k, m in enumerate(minutes) if nodes[k] == "w")


def test_regular_gaps_are_no_skipped_hour():
    assert [t for t, _, _ in walk([f"2026-03-29 {t}" for t in ("00:15", "01:45", "03:15")])["w"]] == [
        0,
        5400,
        10_800,
    ]


def test_a_log_in_utc_keeps_a_gap_in_the_night_in_which_clocks_change():
    text = table([f"2026-03-29 {t}" for t in ("01:50", "01:55", "03:05", "03:10")])
    assert [t for t, _, _ in open_file(text.encode()).mobility.paths["w"]] == [0, 300, 4500, 4800]
    assert "if summer time began" in doubts(text)


def test_jumps_during_the_day_get_no_note():
    assert len(walk([f"{NIGHT} {t}" for t in ("11:55", "11:50", "13:05", "13:10")])["w"]) == 4


def test_times_with_and_without_a_zone_get_a_note():
    note = doubts(table(["2026-03-14T09:00:00Z", "2026-03-14 10:00:00"]))
    assert note == "times without a zone were taken as UTC, such as 2026-03-14 10:00:00 in line 3"


def test_a_header_that_says_utc_settles_both_doubts():
    assert walk([f"{NIGHT} 02:59", f"{NIGHT} 02:01"], title="time (UTC)") == {"w": ((0, 1, 0), (3480, 0, 0))}
    assert walk([f"{NIGHT} 09:00Z", f"{NIGHT} 10:00"], title="time (UTC)") == {"w": ((0, 0, 0), (3600, 1, 0))}
    contacts = f"a,b,start (UTC),duration\nu,v,{NIGHT} 02:50,5\nu,v,{NIGHT} 02:49,5"
    assert [t for t, *_ in open_file(contacts.encode()).network.topology.trace.ratios[0]] == [0, 5, 60, 65]


@pytest.mark.parametrize(
    ("header", "row"),
    [
        ("time,id,x,y", "{},w,1,0"),
        ("time,source,target", "{},a,b"),
        ("datetime,src,dst,channel,mean_rssi,pdr", "{},0,1,26,-70,1"),
        ("# The ONE", "{} CONN 0 1 up"),
    ],
)
@pytest.mark.parametrize("odd", [0, 2])
def test_the_row_of_a_clock_that_was_not_set_is_quoted_as_the_file_shows_it(header, row, odd):
    times, unset = ["2026-03-14T09:00:00", "2026-03-14T09:01:30"], "1970-01-01T00:00:00"
    if "CONN" in row:
        times, unset = ["1773478800", "1773478890"], "0.00"
    times.insert(odd, unset)
    with pytest.raises(ScenarioError, match="too long") as caught:
        open_file("\n".join([header, *map(row.format, times)]).encode(), "log")
    assert (caught.value.path, caught.value.value) == (f"log, line {odd + 2}", unset)


@pytest.mark.parametrize(
    ("title", "times"),
    [("time (min)", ("0", "-1.50")), ("time (h)", ("0", "300")), ("time", ("3e13", "2e13"))],
)
def test_an_unusable_time_is_quoted_before_its_conversion(title, times):
    with pytest.raises(ScenarioError) as caught:
        walk(times, title=title)
    assert (caught.value.path, caught.value.value) == ("walk.csv, line 3", times[1])


def sorted_log(header, row, hours):
    """Return a log with three rows for each of these hours, whose values all differ."""
    times = [f"{NIGHT} {hour:02}:{minute:02}" for hour in hours for minute in (0, 20, 40)]
    return "\n".join([header, *sorted(row.format(t, k / 20) for k, t in enumerate(times, 1))])


@pytest.mark.parametrize(
    ("header", "row"), [("time,id,x,y", "{},w,{},0"), ("time,source,target,pdr", "{},a,b,{}")]
)
def test_a_sorted_log_is_refused_if_only_an_hour_at_night_contradicts_itself(header, row):
    with pytest.raises(ScenarioError, match=r"line 6: this hour occurs twice.* contradicts line 5"):
        doubts(sorted_log(header, row, (1, 2, 2, 3)))
    assert not doubts(sorted_log(header.replace("time", "time (UTC)"), row, (1, 2, 2, 3)))
    for hours in ((1, 1, 2, 2, 3, 3), (2, 2), (11, 12, 12, 13)):
        assert not doubts(sorted_log(header, row, hours))


def test_a_sorted_log_whose_repeated_hour_agrees_with_itself_gets_a_note():
    assert "summer time ended" in doubts(sorted_log("time,source,target,pdr", "{},a,b,0.5", (1, 2, 2, 3)))
