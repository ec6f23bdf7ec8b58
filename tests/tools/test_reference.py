"""Tests that the reference lists every field of scenarios and reports, and that its examples run."""

import json
import re
from pathlib import Path
from typing import get_args

import pytest
from pydantic import TypeAdapter

from docs_site import pages
from engine.commands.command import Command
from engine.core.trace import REASONS
from engine.documents import content
from engine.documents.field_types import Time
from engine.radios.ideal import ORDERS
from engine.registry import PROTOCOLS, register
from engine.run.measure.report_types import Report
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.scenario.schemas import schema
from tests.engine.run.measure import measuring
from tests.engine.run.measure.test_radio_budget import one_percent

WRITTEN = pages.written(pages.read("reference.md"))
PAGE = pages.for_the_site(pages.read("reference.md"), "reference.md")


def sections(markdown):
    """The text below each heading."""
    _, *pieces = re.split(r"^#+ (.+?)(?: \{#.+\})?$", markdown, flags=re.MULTILINE)
    return dict(zip(pieces[::2], pieces[1::2], strict=True))


SECTIONS, REPORT = map(sections, re.split(r"(?=## The run report)", PAGE))

SCHEMA = schema("scenario")
PLACES = {
    "Clients": "`clients`",
    "Expectation": "`expect`",
    "GeoOrigin": "`explicit`",
    "Device": "`explicit`",
    "DeviceRadio": "`explicit`",
    "LinkTrace": "`explicit`",
    "NodeSettings": "Values of single nodes",
    "NodeSpec": "`explicit`",
    "NodesByRole": "Roles",
    "ProjectedOrigin": "`explicit`",
    "ProtocolChoice": "`protocol`",
    "Variant": "`compare`",
    "Workload": "`workload`",
}
"""The sections of the objects that have no `kind` or `do`."""


def rows(text):
    """The further cells of a section's rows, by field."""
    return {m[1]: m[2].split(" | ") for m in re.finditer(r"^\| `(.+?)` \| (.+) \|$", text, re.M)}


def check_listed(definition, heading):
    """Assert that the section lists each field of this schema definition, with its description and default."""
    found = rows(SECTIONS[heading])
    if inherited := re.search(r"all the fields of \[(`.+?`)\]", SECTIONS[heading]):
        found = rows(SECTIONS[inherited[1]]) | found
    # Two objects of one section may have a field of the same name, so an object's own table counts.
    tables = map(rows, SECTIONS[heading].split("\n\n"))
    found = next((table for table in tables if table.keys() == definition["properties"].keys()), found)
    for name, field in definition["properties"].items():
        if name not in ("kind", "do", "t"):
            default, text = found[name]
            assert re.fullmatch(r"\w.+<br><small>.+</small>", text), f"{name} needs a description"
            assert (default == "required") == (name in definition.get("required", ()))
            if isinstance(field.get("default"), bool | int | float | str):
                assert json.loads(default.strip("`")) == field["default"]


def play(document):
    run = Run(load_scenario(document))
    run.advance(run.scenario.duration_s)
    return run_report(run)


def test_the_reference_lists_every_top_level_scenario_field():
    check_listed(SCHEMA, "The scenario")


@pytest.mark.parametrize("name", sorted(SCHEMA["$defs"].keys() - {"JsonValue", "ShareOfNodes"}))
def test_the_reference_lists_every_object_of_the_scenario_schema_with_its_fields(name):
    definition = SCHEMA["$defs"][name]
    tag = definition["properties"].get("kind") or definition["properties"].get("do")
    heading = f"`{tag['const']}`" if tag else PLACES[name]
    assert re.match(r"\s*[\w\[]", SECTIONS[heading]), f"{name} needs a docstring"
    check_listed(definition, heading)


@pytest.mark.parametrize(
    ("heading", "field", "values"),
    [
        ("`ideal`", "delay_s", "a number from 0.0001 to 10 (seconds)"),
        ("`log-distance`", "tx_dbm", "a number from -150 to 50 (dBm)"),
        ("`grid`", "rows", "a whole number from 1 to 20,000"),
        ("`plant`", "fault", '`"one-way-link"` or `"silent-node"` or `"wrong-table"`'),
        ("The scenario", "compare", "a list of up to 3 entries; each entry: see [`compare`](#compare)"),
        (
            "`geometric`",
            "groups",
            "an object of 1 to 100 entries; each value: a whole number from 1 to 20,000",
        ),
        ("`legitimacy.*`", "since_s", "a number, or `null`"),
        ("`radio_use.nodes`", "upkeep_bytes", "a list; each entry: a whole number or `null`"),
        ("The run report", "means", "an object; each value: a number or `null`"),
    ],
)
def test_the_reference_gives_the_type_range_and_unit_of_a_field(heading, field, values):
    assert rows((SECTIONS | REPORT)[heading])[field][-1].endswith(f"<small>{values}</small>")


def test_the_handwritten_parts_of_the_reference_agree_with_the_code():
    assert tuple(rows(REPORT["Why messages are dropped"])) == REASONS
    assert tuple(rows(SECTIONS["`radio`"])) == ORDERS
    events, seconds = SECTIONS["`events`"], get_args(Time)[1]
    assert Command.model_fields["t"].metadata == [seconds]
    assert re.search(r"from 0 to \S+", seconds.allowed())[0] + " seconds" in events
    assert f"1 to {content.MAX_ATTRIBUTES} attributes, with at most {content.MAX_VALUES} values" in events


def reported(value, path=""):
    """The keys in a report, by the heading of the section that has a table for their object."""
    if isinstance(value, list):
        for entry in value:
            yield from reported(entry, f"{path}[]")
    elif isinstance(value, dict):
        heading = f"`{path}`" if path else "The run report"
        has_table = heading in REPORT
        for key, inner in value.items():
            if has_table:
                yield heading, key
            yield from reported(inner, f"{path}.{key}".lstrip(".") if has_table else f"{path}.*")


@pytest.mark.slow
def test_the_run_report_has_exactly_the_fields_that_the_reference_lists(own_registry, tmp_path):
    found, report_type = set(), TypeAdapter(Report)
    register(Path(__file__).parents[2] / "examples" / "plumtree.py")
    (tmp_path / "measuring.py").write_text(measuring.CLASS, "utf-8")  # for `means`
    register(tmp_path / "measuring.py")
    for name in ("psvr", "flooding", "hash", "mft", "aodv", "plumtree", "measuring"):
        report = play(
            {
                "version": 1,
                "topology": {"kind": "grid", "n": 6},
                "protocol": {"name": name},
                "radio": {"loss": 0.2 if name == "psvr" else 0.0},  # for `link_selection`
                "workload": {"subscribers": 3, "publications": "periodic", "rate_per_s": 0.2},
                "events": [{"t": 40, "do": "loss-burst", "loss": 0.2, "duration_s": 2}],
                "duration_s": 50,
                "warmup_s": 10 if name == "flooding" else 0,
            }
        )
        assert report_type.dump_python(report_type.validate_python(report)) == report
        assert ("travel" in report) == PROTOCOLS[name].by_content
        found |= set(reported(report))
    # A postponed renewal lets a lease expire long after the fault, which gives `relapsed_s`.
    events = [
        {"t": 0, "do": "subscribe", "node": "1", "channel": "a"},
        {"t": 10, "do": "set-timer", "node": "1", "timer": "renew_when_due", "in_s": 60},
    ]
    late = {"topology": {"kind": "line", "n": 2}, "protocol": {"name": "psvr"}, "events": events}
    found |= set(reported(play({"version": 1, "duration_s": 50, **late})))
    lossy = {"topology": {"kind": "line", "n": 2}, "protocol": {"name": "flooding"}, "radio": {"loss": 0.3}}
    found |= set(reported(play({"version": 1, "duration_s": 200, **lossy})))  # for `relapses`
    burst = [{"t": 5, "do": "loss-burst", "loss": 0.2, "duration_s": 10}]  # for `faults_last`
    found |= set(reported(play({"version": 1, "duration_s": 10, **lossy, "events": burst})))
    found |= set(reported(play(one_percent(battery_mah=3000))))  # for `first_empty`
    brief = late | {"events": [{"t": 1, "do": "fail-node", "node": "1"}]}  # for `briefly_on`
    found |= set(reported(play({"version": 1, "duration_s": 50, **brief})))
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 500, "y": 0}]  # for `direct_links`
    mesh = {"kind": "explicit", "unit": "m", "nodes": nodes, "device": {"node": "a", "heard": {"b": 5}}}
    lora = {"topology": mesh, "radio": {"kind": "lora"}, "protocol": {"name": "managed-flooding"}}
    found |= set(reported(play({"version": 1, "duration_s": 5, **lora})))
    listed = {
        (heading, key): cells[-1]
        for heading, text in REPORT.items()
        if heading != "Why messages are dropped"
        for key, cells in rows(text).items()
    }
    assert found == listed.keys()
    assert [field for field, text in listed.items() if text.startswith("<br>")] == []


def test_no_two_sections_have_the_same_anchor():
    anchors = re.findall(r"^#+ (?:.+ \{#(.+)\}|(.+))$", PAGE, re.MULTILINE)
    assert len(set(anchors)) == len(anchors)


@pytest.mark.slow
@pytest.mark.parametrize(
    "example", re.findall(r"```json\n(.+?)```", WRITTEN, re.DOTALL), ids=["first", "events"]
)
def test_each_example_of_the_reference_runs_and_delivers(example):
    (publication,) = play(example)["publications"]
    assert publication["expected"] == list(publication["delivered"]) == ["0"]
