"""Tests `SweepResults.plot` on rows whose statistics can be worked out by hand."""

import io
import json

import matplotlib.pyplot as plt
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

import ringcast
from backend.jobs.parquet import TYPES
from engine import ENGINE_VERSION
from engine.sweeps import load_sweep
from engine.sweeps.rows import row_columns

pytestmark = pytest.mark.slow

LABELS = [r"$\no_such{$", "_hidden"]
SWEEP = {
    "version": 1,
    "base": {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "protocol": {"name": "psvr"},
        "duration_s": 9,
    },
    "axes": [
        {"path": "protocol", "values": [{"name": "psvr"}, {"name": "shen"}], "labels": LABELS},
        {"path": "radio.loss", "name": "loss", "values": [0.2, 0]},
    ],
    "compare": "protocol",
    "repetitions": 2,
    "metrics": ["delivery_ratio", "healed_s", "delay_s", "missed_by"],
}
COLUMNS = {
    "delivery_ratio": [0.5, 0.7, 1, 1, 1, 1, 1, 1],
    "healed_s": [None, None, 3, None, 1, 1, 1, 1],
    "delay_s": [1] * 8,
    "expected": [10] * 8,
    "subscribed": [10] * 8,
    "received": [5, 7, *[10] * 6],
    "missed": [5, 3, *[0] * 6],
    "missed_by.loss": [4, 2, *[0] * 6],
    "missed_by.ring": [1, 1, *[0] * 6],
}


@pytest.fixture
def results(tmp_path):
    """The results of SWEEP. Warnings are errors, so reading them is silent although a point has a low reach."""
    plt.switch_backend("agg")
    sweep = load_sweep(SWEEP, checked=True)
    schema = pa.schema([(name, TYPES[kind]) for name, kind in row_columns(sweep).items()])
    rows = [
        {"run": k, "point": k // 2, "engine": ENGINE_VERSION} | {name: x[k] for name, x in COLUMNS.items()}
        for k in range(sweep.runs)
    ]
    table = pa.Table.from_pylist(rows, schema).replace_schema_metadata({"sweep": json.dumps(SWEEP)})
    pq.write_table(table, tmp_path / "rows.parquet")
    yield ringcast.read_sweep(tmp_path / "rows.parquet")
    plt.close("all")


def marks(figure):
    return sorted(text.get_text() for text in figure.axes[0].texts)


def test_lines_have_the_means_and_intervals_in_ascending_order_and_labels_stay_text(results):
    figure = results.plot("delivery_ratio")
    (panel,) = figure.axes
    (line, _, (bars,)), (other, *_) = panel.containers
    assert line.get_xydata().tolist() == [[0, 100], [0.2, pytest.approx(60)]]
    # Student's t for one degree of freedom is 12.706, and the standard error is 10 points.
    assert bars.get_segments()[1][:, 1] == pytest.approx([60 - 127.06, 60 + 127.06], abs=0.01)
    assert line.get_marker() != other.get_marker()
    assert panel.get_ylabel() == "Delivery ratio (%)"
    assert [text.get_text() for text in figure.legends[0].get_texts()] == LABELS
    figure.savefig(pdf := io.BytesIO(), format="pdf")
    assert b"Type3" not in pdf.getvalue()


def test_means_that_would_mislead_are_marked(results):
    assert marks(results.plot("healed_s")) == ["0/2†", "1/2†"]
    assert marks(results.plot("delay_s")) == ["*"]
    assert any("look better than they are" in warning for warning in results.warnings)


def test_causes_are_stacked_as_shares_of_the_expected_deliveries_in_the_given_axes(results):
    figure, panel = plt.subplots()
    assert results.plot("missed_by", at={"loss": 0.2}, ax=panel) is figure
    stacked = {bars.get_label(): (bars[0].get_x(), bars[0].get_width()) for bars in panel.containers}
    assert stacked == {"Radio loss": (0, 30), "Ring": (30, 10)}
    figure.canvas.draw()
    assert len(results.plot("missed_by").axes) == 2


def test_wrong_arguments_say_what_is_allowed(results):
    for metric, arguments, message in (
        ("bytes_for", {}, "not recorded"),
        ("delay_s", {"x": "los"}, "not an axis.*loss"),
        ("delay_s", {"x": "loss", "series": "radio.loss"}, "given twice"),
        ("delay_s", {"at": {"loss": 0.3}}, "not a value.*0.2"),
        ("missed_by", {"ax": plt.gca()}, "2 Axes"),
    ):
        with pytest.raises(ringcast.ScenarioError, match=message):
            results.plot(metric, **arguments)
    with pytest.raises(ringcast.ScenarioError, match="not a folder"):
        results.show()
