"""Tests that an error about a value offers `--columns` if Ringcast guessed the roles of the columns."""

import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.scenario.read_file import open_file

LONG = "Small cell on the north-west corner of Station Road and Market Street"
SITES = f"SITE_ID,LATITUDE,LONGITUDE,NAME\n101,48.10,11.50,Mast\n102,48.11,11.51,{LONG}\n"


def error_of(text, read=open_file, **options):
    with pytest.raises(ScenarioError) as caught:
        read(text.encode(), "x.csv", **options)
    return caught.value


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (SITES, "id too long"),
        ("site,name,x,y\nA,Mast,0,0\nB,Mast,5,5\n", "id given twice"),
        ("id,x,y\na,0,0\nb,5,north\n", "not a number"),
        ("id,lat,lon\na,148,3\n", "not a latitude"),
        ("id,x (px),y (px)\na,1,2\n", "unknown unit"),
        ("source,target\na,*\n", "reserved id"),
        ("source,target\na,#REF!\n", "a cell shows the error #REF!"),
        ("time,source,target\n5,a,b\nsoon,b,c\n", "not a time"),
        ("time,source,target,pdr\n5,a,b,1\n9,b,c,80\n", "not a delivery ratio"),
        ("source,target,start,duration\na,b,0,long\n", "not a duration"),
        ("time,id,x,y\n0,a,0,0\nsoon,a,5,5\n", "not a time"),
        (f"time,name,x,y\n0,{LONG},0,0\n5,{LONG},5,5\n", "id too long"),
    ],
)
def test_an_error_about_a_value_in_a_guessed_column_suggests_the_columns_option(text, problem):
    error = error_of(text)
    assert error.problem.startswith(problem)
    assert error.allowed.count("--columns to name") == 1
    assert error.args == (str(error),)


def test_the_columns_option_is_also_suggested_with_a_given_format_and_for_movement_files():
    assert "--columns" in error_of(SITES, format="csv").allowed
    assert "--columns" in error_of("time,id,x,y\n0,b,0,0\n", read_movements, nodes=["a"]).allowed


def test_the_columns_option_suggested_in_an_error_makes_the_table_readable():
    nodes = open_file(SITES.encode(), columns=["id", "latitude", "longitude", "name"]).network.topology.nodes
    assert [(node.id, node.name) for node in nodes] == [("101", "Mast"), ("102", LONG)]


@pytest.mark.parametrize(
    ("text", "options"),
    [
        (SITES, {"columns": ["-", "latitude", "longitude", "id"]}),
        ('source,target\na,"b\n', {"format": "edgelist"}),
        ("source,target\n", {}),
        ("source,target\na,b\n", {"channel": 11}),
        ("a b *\n", {"format": "adjlist"}),
    ],
)
def test_the_columns_option_is_not_suggested_for_errors_unrelated_to_guessed_columns(text, options):
    assert "--columns" not in error_of(text, **options).allowed


@pytest.mark.slow
def test_table_errors_in_the_python_api_suggest_the_keyword_argument_columns(tmp_path):
    (tmp_path / "sites.csv").write_text(SITES)
    with pytest.raises(ScenarioError, match=r"id too long.*or columns= to name"):
        ringcast.run(topology=tmp_path / "sites.csv")
