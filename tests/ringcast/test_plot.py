"""Tests `SweepResults.plot` on rows whose statistics can be worked out by hand."""

import io
import json
import math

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
def stored(tmp_path):
    """Return a function that gives the results of SWEEP with some other columns and fields."""

    def read(columns, **fields):
        sweep = load_sweep(document := SWEEP | fields, checked=True)
        schema = pa.schema([(name, TYPES[kind]) for name, kind in row_columns(sweep).items()])
        rows = [
            {"run": k, "point": k // sweep.repetitions, "engine": ENGINE_VERSION}
            | {name: x[k] for name, x in (COLUMNS | columns).items()}
            for k in range(sweep.runs)
        ]
        table = pa.Table.from_pylist(rows, schema).replace_schema_metadata({"sweep": json.dumps(document)})
        pq.write_table(table, tmp_path / "rows.parquet")
        return ringcast.read_sweep(tmp_path / "rows.parquet")

    plt.switch_backend("agg")
    yield read
    plt.close("all")


@pytest.fixture
def results(stored):
    """The results of SWEEP. Warnings are errors, so reading them is silent although a point has a low reach."""
    return stored({})


def marks(figure):
    return sorted(text.get_text() for text in figure.axes[0].texts)


def test_lines_have_the_means_and_intervals_in_ascending_order_and_labels_stay_text(results):
    figure = results.plot("delivery_ratio")
    (panel,) = figure.axes
    (line, _, (bars,)), (other, *_) = panel.containers
    assert line.get_xydata().tolist() == [[0, 100], [0.2, pytest.approx(60)]]
    assert panel.get_xticks().tolist() == [0, 0.2]
    assert bars.get_segments()[1][:, 1] == pytest.approx(
        [0, 100]
    )  # 60 ± 127 would leave the range of a ratio
    assert line.get_marker() != other.get_marker()
    assert panel.get_ylabel() == "Delivery ratio (%)"
    assert [text.get_text() for text in figure.legends[0].get_texts()] == LABELS
    figure.savefig(pdf := io.BytesIO(), format="pdf")
    assert b"Type3" not in pdf.getvalue()


def test_an_interval_is_students(stored):
    (panel,) = stored({"delivery_ratio": [0.59, 0.61, *[1] * 6]}).plot("delivery_ratio").axes
    # Student's t for one degree of freedom is 12.706, and the standard error is 1 point.
    assert panel.containers[0][2][0].get_segments()[1][:, 1] == pytest.approx([47.294, 72.706], abs=0.001)


def test_versions_in_one_panel_share_its_unit_and_legend_and_differ_in_style(stored):
    _, panel = plt.subplots()
    for label, size in (("_v1", 20_000), ("v2", 500)):
        results = stored({"bytes": [size] * 8}, metrics=["bytes"])
        results.plot("bytes", at={"protocol": "_hidden"}, ax=panel, label=label)
    first, second = (series[0] for series in panel.containers)
    assert (first.get_ydata().tolist(), second.get_ydata().tolist()) == ([20, 20], [0.5, 0.5])
    assert panel.get_ylabel().endswith("(kB)")
    assert panel.get_ylim()[0] < 0.5 < 20 < panel.get_ylim()[1]
    assert first.get_color() != second.get_color()
    assert first.get_marker() != second.get_marker()
    assert [text.get_text() for text in panel.get_legend().get_texts()] == ["_v1", "v2"]


def test_the_totals_of_stacks_have_one_precision(stored):
    figure = stored({"missed": [5, 3, 0, 0, 1, 1, 1, 1], "expected": [10] * 4 + [180, 180, 9000, 9000]}).plot(
        "missed_by"
    )
    assert sorted(x.get_text().rstrip(" *") for panel in figure.axes for x in panel.texts) == [
        "0.0",
        "0.6",
        "40.0",
        "< 0.1",
    ]


def test_means_that_would_mislead_are_marked(results):
    assert marks(results.plot("healed_s")) == ["0/2†", "1/2†"]
    assert marks(results.plot("delay_s")) == ["*"]
    assert any("look better than they are" in warning for warning in results.warnings)


def test_a_series_without_values_has_no_marker_and_its_legend_says_so(stored):
    figure = stored({"delivery_ratio": [None] * 4 + [0.9] * 4}).plot("delivery_ratio")
    assert marks(figure) == ["0/2", "0/2"]
    assert not any(line.get_fillstyle() == "none" for line in figure.axes[0].lines)
    assert "hollow" not in figure.get_supxlabel()
    assert [text.get_text() for text in figure.legends[0].get_texts()] == [
        f"{LABELS[0]} (no values)",
        LABELS[1],
    ]


def test_ticks_near_100_per_cent_show_their_whole_value(stored):
    results = stored({"delivery_ratio": [0.99997, 0.99997, 0.99998, 0.99998, *[0.99999] * 4]})
    for x, scale in (("loss", "yaxis"), ("protocol", "xaxis")):
        (figure := results.plot("delivery_ratio", x=x)).canvas.draw()
        axis = getattr(figure.axes[0], scale)
        assert axis.get_offset_text().get_text() == ""
        assert all(99.99 < float(tick.get_text()) < 100.01 for tick in axis.get_ticklabels())


def test_an_infinite_mean_is_marked_and_a_single_run_has_no_interval(stored):
    figure = stored({"delay_s": [1, 1, math.inf, 1, 2, 2, 2, 2]}).plot("delay_s")
    assert marks(figure) == ["*", "∞"]
    assert figure.axes[0].get_ylim()[1] < 3
    figure = stored({}, repetitions=1).plot("delivery_ratio")
    assert "no intervals" in figure.get_supxlabel()
    assert not any(series.has_yerr for series in figure.axes[0].containers)


def test_each_column_of_a_zip_can_stand_for_it_if_it_tells_the_steps_apart(stored):
    zipped = [{"path": "duration_s", "values": [9, 30]}, {"path": "warmup_s", "values": [1, 1]}]
    results = stored({}, axes=[SWEEP["axes"][0], {"zip": [SWEEP["axes"][1], *zipped]}])
    (panel,) = results.plot("delivery_ratio", x="duration_s").axes
    assert panel.containers[0][0].get_xydata().tolist() == [[9, pytest.approx(60)], [30, 100]]
    assert panel.get_xlabel() == "Duration (s)"
    (panel,) = results.plot("delivery_ratio", at={"duration_s": 9}).axes
    assert panel.containers[0][0].get_xdata().tolist() == [pytest.approx(60), 100]
    for arguments, message in (
        ({"x": "warmup_s"}, "same value.*loss, duration_s"),
        ({"at": {"warmup_s": 1}}, "same value.*loss, duration_s"),
        ({"at": {"loss": 0, "duration_s": 9}}, "given twice"),
    ):
        with pytest.raises(ringcast.ScenarioError, match=message):
            results.plot("delivery_ratio", **arguments)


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
        (["delay_s"], {}, "not a name"),
        ("delay_s", {"at": "loss"}, "not a mapping"),
        ("delay_s", {"x": "los"}, "not an axis.*loss"),
        ("delay_s", {"x": "loss", "series": "radio.loss"}, "given twice"),
        ("delay_s", {"at": {"loss": 0.3}}, "not a value.*0.2"),
        ("missed_by", {"label": "v1"}, "no series"),
        ("missed_by", {"ax": plt.gca()}, "2 Axes"),
    ):
        with pytest.raises(ringcast.ScenarioError, match=message):
            results.plot(metric, **arguments)
    with pytest.raises(ringcast.ScenarioError, match="not a folder"):
        results.show()
