"""Tests that the manual names every column of the Python API's tables, and every field of a session's metrics.

Only documented names are promised to users, so a shortened page must not lose any of them.
"""

import re

import pandas as pd
import pytest

import ringcast
from docs_site.pages import read
from engine.registry import PROTOCOLS
from engine.run.measure import live_metric_types
from engine.run.measure.metrics import METRICS
from engine.run.measure.tables import TABLES
from engine.sweeps.columns import axis_columns
from engine.sweeps.document import load_sweep
from engine.sweeps.rows import row_columns
from ringcast import _statistics
from tools.console import ROOT


def missing(names, text):
    """The names that are no code span of the text. A span such as `wrong.LAYER` covers every layer."""
    spans = re.findall(r"`([a-z][\w.]*)`", text)
    documented = re.compile("|".join(re.sub(r"(?<=\.)[A-Z].*$", ".+", re.escape(span)) for span in spans))
    return [name for name in names if not documented.fullmatch(name)]


def test_the_manual_names_every_column_of_the_tables_of_a_run():
    run = ringcast.run(topology={"kind": "line", "n": 2}, protocol="psvr", duration_s=1)
    for table in (run.deliveries, run.misses, run.costs, run.publications, run.messages):
        assert missing(table, read("python.md")) == []
    assert missing(run.radio_use, read("reference.md")) == []
    assert missing(run.over_time(), read("sweep-reference.md") + read("python.md")) == []


def test_the_manual_names_every_column_of_the_tables_of_a_sweep():
    sweep = load_sweep((ROOT / "examples" / "sweeps" / "density.json").read_bytes())
    columns, axes = row_columns(sweep), set(axis_columns(sweep).values())
    rows = pd.DataFrame({name: [0] for name in columns})
    summary = _statistics.summary(sweep, rows, ["delivery_ratio"], lambda *_: None)
    differences = _statistics.differences(sweep, rows, ["delivery_ratio"])
    manual = read("sweep-reference.md") + read("sweep-documents.md")
    assert missing({*columns, *summary, *differences} - axes, manual) == []


def test_the_manual_names_every_metric_of_every_protocol():
    names = {name for metric in METRICS for spec in PROTOCOLS.values() for name in metric.names(spec)}
    assert missing(sorted(names), read("sweep-reference.md")) == []


def test_the_manual_names_every_column_of_the_tables_of_deliveries_and_nodes():
    assert (
        missing([name for table in TABLES.values() for name in table.types], read("sweep-reference.md")) == []
    )


@pytest.mark.parametrize("name", ["ComparisonFigures", "Figures", "HealingFigures", "OwnMetricFigure"])
def test_the_manual_names_every_field_of_the_metrics_of_a_session(name):
    section = read("api.md").split("### Metrics of a session")[1].split("\n#")[0]
    assert missing(getattr(live_metric_types, name).__annotations__, section) == []
