"""Tests which sweeps of older folder formats warn about which of their metrics."""

import csv
import io
import json
import re

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from backend.jobs import exports, folders, results
from backend.jobs.earlier import definitions_warning
from engine import ENGINE_VERSION
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.earlier.definition_warnings import format_warning
from engine.sweeps.earlier.formats import format_numbered
from engine.sweeps.rows import row_columns
from engine.sweeps.versions import FORMAT
from ringcast import read_sweep

BASE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 100}
METRICS = ["healed_s", "stabilised_s.tree", "stabilised_rounds.tree", "legitimate_s.tree", "bytes_for.upkeep"]


def stored(base, *axes, **more):
    document = {"version": 1, "base": BASE | base, "axes": list(axes), "metrics": METRICS, **more}
    return load_sweep(document, checked=True)


def named_for(subject, folder_format, metrics, sweep):
    """Return the metrics that the warning about the old definition of one subject names."""
    warning = format_warning(format_numbered(folder_format), metrics, sweep) or ""
    found = re.search(rf"old definition of {subject}\. .*? metrics: (.*?)\.( |$)", warning)
    return found[1].split(", ") if found else []


def event(do):
    return {"events": [{"t": 20, "do": do}]}


LORA = {"radio": {"kind": "lora"}}
RECOVERY = "healed_s delivery_while_healing stabilised_s.tree stabilised_rounds.tree"
# The subject, its formats, what a sweep needs to be warned, some affected metrics, and some similar ones that are not.
FLAWS = [
    ("the delivery ratio", (1, 3), {}, "delivery_ratio hops transmissions", "publications unfinished bytes"),
    ("the healing times", (1, 4), {}, "healed_s stabilised_s.tree stabilised_rounds.tree", "legitimate_s.tree"),
    ("the control overhead", (1, 4), {"protocol": {"name": "token-ring"}}, "bytes_for.upkeep upkeep.structure", "bytes"),
    ("the end of a recovery", (1, 5), {}, "healed_s delivery_while_healing", "stabilised_s.neighbourhood"),
    ("the metrics per node", (1, 5), event("fail-node"),
     "upkeep.structure memory.structure least_battery_days transmissions_per_subscription", "sent_by.most"),
    ("the channel utilisation", (1, 6), {"radio": {"kind": "unit-disk", "mac": "low-power-listening"}},
     "most_channel_utilisation", "energy_j"),
    ("the radio time of clients", (1, 6), LORA | {"clients": {"count": 2}}, "most_channel_utilisation energy_j", "bytes"),
    ("the links' SNR", (6, 6), {"radio": {"kind": "log-distance", "noise_dbm": -110}}, "delay_s bytes", ""),
    ("a correct neighbourhood", (1, 6), LORA, "healed_s stabilised_s.neighbourhood", "stabilised_s.tree"),
    ("a recovery", (1, 7), {}, RECOVERY, "legitimate_s.tree wrong.tree"),
    ("a fault", (1, 7), event("move-node"), RECOVERY, "legitimate_s.tree wrong.tree"),
    ("RingPS's routes", (1, 7), {"protocol": {"name": "ringps", "params": {"shortcuts": "non-tree"}}},
     "transmissions hops", "delivery_ratio"),
    ("a transmission", (1, 8), LORA, "all_transmissions transmissions_per_delivery sent_by.most", "messages"),
    ("the number of messages", (1, 8), {}, "messages messages_per_publication sent.SUB", "sent_by.most"),
    ("the misses after a fault", (1, 8), {}, "missed_while_healing", "healed_s missed"),
    ("the misses during an outage", (9, 9), event("restore-link"), "missed_while_healing", "healed_s missed"),
    ("the last fault", (1, 8), {}, "healed_s stabilised_s.tree", "missed_while_healing"),
    ("the end of the load", (1, 8), {"workload": {"churn_per_s": 1}}, "delivery_ratio delay_s.p95", "expected"),
]  # fmt: skip


@pytest.mark.parametrize(
    ("subject", "formats", "base", "affected", "others"), FLAWS, ids=[x[0] for x in FLAWS]
)
def test_a_flaw_names_its_metrics_in_its_formats(subject, formats, base, affected, others):
    metrics, (first, last) = f"{affected} {others}".split(), formats
    for number in range(1, FORMAT + 1):
        expected = affected.split() if first <= number <= last else []
        assert named_for(subject, number, metrics, stored(base)) == expected, number
    assert bool(named_for(subject, last, metrics, stored({}))) == (not base)


@pytest.mark.parametrize(
    ("subject", "sweep"),
    [
        ("a correct neighbourhood", stored({}, {"path": "radio.kind", "values": ["ideal", "unit-disk"]})),
        ("a correct neighbourhood", stored({}, {"path": "protocol.params.quality_in", "values": [0.5]})),
        ("the end of the load", stored({"workload": {}}, {"path": "workload.churn_per_s", "values": [0, 1]})),
        ("the control overhead", stored({}, plugins={"mine": "0"})),
    ],
)
def test_an_axis_or_a_plug_in_can_expose_a_sweep_to_a_flaw(subject, sweep):
    assert named_for(subject, 4, [*METRICS, "delivery_ratio"], sweep)


def test_exported_rows_get_no_warning_about_a_percentile_of_deliveries_without_values():
    sweep = stored({}, metrics=["delay_s.p95"])
    empty, filled = (pa.table({"engine": ["2.1.0"], "delay_s.p95": [x]}) for x in (None, 0.5))
    assert definitions_warning(sweep, empty) is None
    assert definitions_warning(sweep, filled).endswith("metrics: delay_s.p95.")


@pytest.mark.slow
def test_a_folder_of_format_4_warns_everywhere_and_keeps_its_own_warnings_and_axes(tmp_path):
    """No run has healed. The axes differ only in letter case, and format 4 named their columns after their paths."""
    axes = {"workload.content.a": 2, "workload.content.A": 3}
    late = {"t": 99, "do": "subscribe", "node": "1", "channel": "a"}
    sweep = stored({"events": [late]}, *({"path": p, "values": [x]} for p, x in axes.items()), repetitions=2)
    folder = Folder(tmp_path / "old")
    folder.claim(sweep)
    folder.write("versions.json", json.dumps({"format": 4, "engine": "2.3.0"}).encode())
    folder.write_plan(Plan.of(2, 2, 2, 1))
    empty = dict.fromkeys(name for name in row_columns(sweep) if not name.startswith("axis."))
    rows = [
        empty | axes | {"run": k, "point": 0, "seed": k + 1, "engine": "2.3.0", "warnings": text}
        for k, text in enumerate(["Own.", None])
    ]
    folder.chunk(0).parent.mkdir(parents=True)
    pq.write_table(pa.Table.from_pylist(rows), folder.chunk(0))
    warning = folders.format_warning_of(tmp_path, "old")
    assert "old definition of the healing times" in warning
    assert folder.engine != ENGINE_VERSION
    lines = list(csv.DictReader(io.StringIO(b"".join(exports.export_rows(tmp_path, "old", "csv")).decode())))
    assert [line["warnings"] for line in lines] == [f"Own. {warning}", warning]
    assert results.run(tmp_path, "old", 0).values == axes
    (tmp_path / "rows.parquet").write_bytes(b"".join(exports.export_rows(tmp_path, "old", "parquet")))
    for name in ("old", "rows.parquet"):
        with pytest.warns(UserWarning, match="healing times|Own") as caught:
            found = read_sweep(tmp_path / name)
        assert str(caught[0].message) == warning
        assert found.summary[found.axes].iloc[0].tolist() == [2, 3]
