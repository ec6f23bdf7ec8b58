"""Tests that an empty delivery ratio means "not reported" in every table, however its column got its role."""

import pytest

from engine.scenario.read_file import open_file


def read(text, columns=""):
    return open_file(text.encode(), "links.csv", columns=columns.split()).network.topology


@pytest.mark.parametrize(
    ("title", "columns", "cells"),
    [
        ("pdr", "", (0.9, 0.6)),
        ("pdr (%)", "", (90, 60)),
        ("quality", "", (0.9, 0.6)),
        ("loss", "", (0.1, 0.4)),
        ("score", "source target pdr", (0.9, 0.6)),
    ],
)
def test_a_link_without_a_ratio_stays(title, columns, cells):
    found = read(f"source,target,{title}\na,b,{cells[0]}\nb,c,\nc,d,{cells[1]}\n", columns)
    assert found.links == (("a", "b"), ("b", "c"), ("c", "d"))
    assert found.quality == ((0.9, 0.9), (0, 0), (0.6, 0.6))


@pytest.mark.parametrize(
    ("title", "columns"), [("pdr", ""), ("loss", ""), ("score", "time source target pdr")]
)
def test_a_link_of_a_trace_keeps_its_ratio_until_another_is_reported(title, columns):
    found = read(f"time,source,target,{title}\n0,a,b,0.5\n10,a,b,\n20,a,b,{int(title == 'loss')}\n", columns)
    assert found.trace.ratios == (((0, 0.5, 0.5), (20, 0, 0)),)


def test_a_link_of_a_trace_is_lossless_until_its_first_ratio():
    found = read("time,source,target,pdr\n0,a,b,\n0,b,c,\n10,a,b,0.5\n")
    assert found.trace.ratios == (((0, 1, 1), (10, 0.5, 0.5)), ((0, 1, 1),))


def test_a_contact_without_a_ratio_is_lossless():
    found = read("source,target,start,end,pdr\na,b,0,5,0.5\na,b,10,15,\n")
    assert found.trace.ratios == (((0, 0.5, 0.5), (5, 0, 0), (10, 1, 1), (15, 0, 0)),)
