"""Tests which sweeps of older folder formats warn about which of their metrics."""

import csv
import io
import json
import re
from dataclasses import replace

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from backend.jobs import exports, folders, results
from engine import ENGINE_VERSION
from engine.core.origin import Origin
from engine.protocols.flooding import FLOODING
from engine.protocols.psvr import PSVR
from engine.registry import PROTOCOLS
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.earlier.definition_warnings import format_warning
from engine.sweeps.earlier.formats import format_numbered
from engine.sweeps.rows import row_columns
from engine.sweeps.versions import FORMAT
from ringcast import read_sweep
from tests.engine.run.records.test_wholly_judged import UNDECLARED

BASE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 100}
METRICS = ["healed_s", "stabilised_s.tree", "stabilised_rounds.tree", "legitimate_s.tree", "bytes_for.upkeep"]


def at(t, do="subscribe"):
    return {"t": t, "do": do, "node": "1"} | (
        {"channel": "a"} if do not in ("fail-node", "restore-node", "remove-node", "leave") else {}
    )


def storm(t, **rates):
    return {"t": t, "do": "storm", "duration_s": 10, **rates}


def stored(base, *axes, **more):
    document = {"version": 1, "base": BASE | base, "axes": list(axes), "metrics": METRICS, **more}
    return load_sweep(document, checked=True)


FAULT = at(20, "fail-node")


@pytest.mark.parametrize(
    ("base", "axes", "warns"),
    [
        ({}, [], False),
        ({"events": [at(0), at(5, "publish")]}, [], False),
        ({"events": [at(5)]}, [], True),
        ({"events": [at(5), at(9, "publish")]}, [], True),
        ({"events": [at(5), FAULT, at(20), at(101)]}, [], False),
        ({"events": [at(30, "unsubscribe"), FAULT]}, [], True),
        ({"events": [at(5), at(101, "fail-node")]}, [], True),
        ({"events": [at(0), at(20, "leave")]}, [], False),
        ({"events": [FAULT, at(30), at(40, "leave")]}, [], True),
        ({"events": [FAULT, at(50, "fail-node")]}, [], True),
        ({"events": [FAULT, at(50), at(60, "fail-node")]}, [], True),
        ({"events": [at(50, "restore-node")]}, [], True),
        ({"events": [FAULT, at(30, "restore-node"), at(50, "fail-node")]}, [], False),
        ({"events": [at(10, "restore-node"), FAULT]}, [], False),
        ({"events": [storm(15, crashes_per_s=1)]}, [], False),
        ({"events": [at(5), storm(15, crashes_per_s=0.01)]}, [], True),
        ({"events": [at(0), storm(15, churn_per_s=1), FAULT]}, [], True),
        ({"events": [storm(5, churn_per_s=1), FAULT]}, [], False),
        ({"workload": {}}, [], False),
        ({"workload": {"subscribe_s": 5}}, [], True),
        ({"workload": {"churn_per_s": 1}, "events": [FAULT]}, [], True),
        ({"workload": {"churn_per_s": 1, "start_s": 0, "end_s": 15}, "events": [FAULT]}, [], False),
        ({"workload": {}}, [{"path": "workload.churn_per_s", "values": [0, 0.1]}], True),
        ({"workload": {}}, [{"path": "workload.rate_per_s", "from": 1, "to": 2, "count": 10**6}], False),
        ({"events": [FAULT, at(5)]}, [{"path": "events.1.t", "values": [5, 20]}], False),
        ({"events": [FAULT, at(5)]}, [{"path": "events.1.t", "values": [5, 50, 200]}], True),
        ({"events": [FAULT, at(5)]}, [{"path": "events.0.t", "from": 20, "to": 1, "count": 10**6}], True),
        ({"events": [FAULT, at(5)]}, [{"path": "events.0", "values": [FAULT, at(0)]}], True),
        ({"events": [FAULT, at(5)]}, [{"path": "duration_s", "values": [100, 10]}], True),
        (
            {"events": [FAULT, at(5)]},
            [{"path": "events.0.t", "values": [20, 10]}, {"path": "events.1.t", "values": [5, 15]}],
            True,
        ),
    ],
)
def test_an_old_sweep_warns_only_if_a_subscription_can_change_after_its_last_fault(base, axes, warns):
    sweep = stored(base, *axes)
    found = [named_for("the healing times", number, METRICS, sweep) for number in range(1, 6)]
    assert found == [METRICS[:3] if warns else []] * 4 + [[]]
    assert format_warning(format_numbered(4), METRICS[3:], sweep) is None


def test_old_sweeps_that_may_have_frames_without_a_publication_warn_about_their_control_overhead():
    for sweep in (stored({}, plugins={"mine": "0"}), stored({"protocol": {"name": "token-ring"}})):
        for number in range(1, 5):
            assert format_warning(format_numbered(number), METRICS[1:], sweep).endswith(
                "metrics: bytes_for.upkeep."
            )
        assert format_warning(format_numbered(5), METRICS[1:], sweep) is None


def named_in_format_5(metrics, sweep):
    """Return the metrics that the warning about a sweep of format 5 names. The present format never warns."""
    assert format_warning(format_numbered(FORMAT), metrics, sweep) is None
    warning = format_warning(format_numbered(5), metrics, sweep)
    return warning.rpartition("metrics: ")[2][:-1].split(", ") if warning else []


def named_for(subject, folder_format, metrics, sweep):
    """Return the metrics that the warning about the old definition of one subject names."""
    warning = format_warning(format_numbered(folder_format), metrics, sweep) or ""
    found = re.search(rf"old definition of {subject}\. .*? metrics: (.*?)\.( |$)", warning)
    return found[1].split(", ") if found else []


def test_an_old_sweep_warns_about_the_healing_of_a_protocol_that_is_not_wholly_judged_or_unknown():
    both = ["healed_s", "delivery_while_healing"]

    def named(name, **more):
        axis = {"path": "protocol.name", "values": ["psvr", name]}
        return named_in_format_5([*both, "stabilised_s.neighbourhood"], stored({}, axis, **more))

    assert named("flooding") == named("mft") == []
    assert named("aodv") == ["delivery_while_healing"]
    assert named("mine", plugins={"mine": "0"}) == both
    for spec, expected in ((PSVR, []), (replace(FLOODING, layers=UNDECLARED), both)):
        PROTOCOLS["mine"] = replace(spec, name="mine", origin=Origin("mine.py", 1, "0"))
        assert named("mine", plugins={"mine": "0"}) == expected
        assert named("mine", plugins={"mine": "changed"}) == both


TIME, STATE, EXTREME, SUBSCRIPTION = PER_NODE = [
    "upkeep.structure",
    "memory.structure",
    "least_battery_days",
    "transmissions_per_subscription",
]
ANY_ROUTER = {"t": 20, "do": "fail-node", "nodes": {"role": "router", "count": 1}}


def join(t):
    return {"t": t, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["0"]}


@pytest.mark.parametrize(
    ("base", "expected"),
    [
        ({"events": [at(0), at(101, "fail-node"), storm(5, link_flaps_per_s=1)]}, []),
        ({"events": [FAULT, at(30, "restore-node")], "warmup_s": 30}, []),
        ({"events": [join(5)], "warmup_s": 10}, []),
        ({"events": [FAULT]}, [TIME, STATE]),
        ({"events": [FAULT], "workload": {"subscribers": ["0"]}}, [TIME, STATE]),
        ({"events": [FAULT], "workload": {}}, [TIME, STATE, SUBSCRIPTION]),
        ({"events": [at(0), at(20, "leave")]}, [TIME, STATE]),
        ({"events": [at(0), at(20, "remove-node")], "warmup_s": 30}, [TIME, STATE, SUBSCRIPTION]),
        ({"events": [FAULT], "warmup_s": 18}, [TIME, STATE, EXTREME]),
        (
            {
                "events": [
                    {"t": 0, "do": "plant", "fault": "silent-node", "where": [at(0)["node"]]},
                    at(98, "restore-node"),
                ]
            },
            [TIME, EXTREME],
        ),
        ({"events": [at(0, "fail-node"), at(98, "restore-node")]}, [TIME, EXTREME]),
        ({"events": [join(95)]}, [TIME, EXTREME]),
        ({"events": [ANY_ROUTER, {"t": 30, "do": "restore-node", "nodes": "*"}]}, [TIME, SUBSCRIPTION]),
        ({"events": [storm(20, crashes_per_s=1)]}, [TIME, SUBSCRIPTION]),
        ({"events": [storm(0, leaves_per_s=1)]}, PER_NODE),
    ],
)
def test_an_old_sweep_names_the_metrics_that_absent_nodes_may_have_changed(base, expected):
    assert named_in_format_5([*PER_NODE, "sent_by.most"], stored(base)) == expected


def test_an_axis_can_make_a_node_absent():
    sweep = stored({"events": [FAULT]}, {"path": "events.0.t", "values": [200, 2]})
    assert named_in_format_5(PER_NODE, sweep) == [TIME, STATE, EXTREME]


ASLEEP, LORA = {"kind": "unit-disk", "mac": "low-power-listening"}, {"kind": "lora"}
CLIENTS = {"clients": {"count": 2}, "protocol": {"name": "rb"}}
BUSY, ENERGY = "most_channel_utilisation", "energy_j"


@pytest.mark.parametrize(
    ("base", "axes", "expected"),
    [
        ({"radio": LORA}, [], []),
        ({"radio": ASLEEP}, [], [BUSY]),
        ({"radio": {"kind": "unit-disk"}}, [{"path": "radio.mac", "values": [ASLEEP["mac"]]}], [BUSY]),
        (CLIENTS | {"radio": {"kind": "unit-disk"}}, [], []),
        (CLIENTS | {"radio": LORA}, [], [BUSY, ENERGY]),
        (CLIENTS | {"radio": ASLEEP}, [], [BUSY, ENERGY]),
        (CLIENTS | {"radio": LORA, "protocol": {"name": "mft"}}, [], []),
    ],
)
def test_an_old_sweep_warns_about_sleeping_channels_and_the_radio_time_of_clients(base, axes, expected):
    sweep, metrics = stored(base, *axes), ["bytes", BUSY, ENERGY]
    warning = format_warning(format_numbered(6), metrics, sweep) or ""
    assert [name for name in metrics if name in warning] == expected
    assert format_warning(format_numbered(7), metrics, sweep) is None


@pytest.mark.slow
@pytest.mark.covers("released")
def test_a_folder_of_format_4_warns_everywhere_and_keeps_its_own_warnings_and_axes(tmp_path):
    """No run has healed. The axes differ only in letter case, and format 4 named their columns after their paths."""
    axes = {"workload.content.a": 2, "workload.content.A": 3}
    sweep = stored(
        {"events": [at(99)]}, *({"path": p, "values": [x]} for p, x in axes.items()), repetitions=2
    )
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


@pytest.mark.parametrize(
    ("base", "axes", "warns"),
    [
        ({}, [], False),
        ({"radio": {"kind": "ideal", "loss": 0.1}}, [], False),
        ({"radio": LORA}, [], True),
        ({"radio": LORA, "protocol": {"name": "managed-flooding"}}, [], False),
        ({}, [{"path": "radio.kind", "values": ["ideal", "unit-disk"]}], True),
        ({}, [{"path": "protocol.params.quality_in", "values": [0.5]}], True),
    ],
)
def test_an_old_sweep_warns_if_unused_good_links_counted_as_correct(base, axes, warns):
    sweep, metrics = stored(base, *axes), ["healed_s", "stabilised_s.neighbourhood", "stabilised_s.tree"]
    assert named_for("a correct neighbourhood", 6, metrics, sweep) == (metrics[:2] if warns else [])
    assert named_for("a correct neighbourhood", 7, metrics, sweep) == []


@pytest.mark.parametrize(
    ("folder_format", "column", "is_affected"), [(5, "snr", False), (6, "snr", True), (6, "rssi", False)]
)
def test_a_sweep_over_the_noise_warns_if_it_took_that_noise_for_the_noise_of_its_snr(
    folder_format, column, is_affected
):
    nodes = [{"id": "a"}, {"id": "b"}]
    signals = {"snr": {"snr": [[8, 8]]}, "rssi": {"rssi": [[-80, -80]]}}[column]
    base = {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": nodes, "links": [["a", "b"]], **signals},
        "radio": {"kind": "log-distance"},
        "protocol": {"name": "flooding"},
        "duration_s": 10,
    }
    sweep = load_sweep({"version": 1, "base": base, "axes": [{"path": "radio.noise_dbm", "values": [-110]}]})
    assert (
        "less noise" in (format_warning(format_numbered(folder_format), ["delay_s"], sweep) or "")
    ) == is_affected


OF_RECOVERY = ["healed_s", "delivery_while_healing", "stabilised_s.tree", "stabilised_rounds.tree"]
MOVE = {"t": 30, "do": "move-node", "node": "1", "x": 1, "y": 1}
ATTACH = {"t": 30, "do": "attach", "node": "c0", "to": "1"}


@pytest.mark.parametrize(
    ("base", "axes", "subjects"),
    [
        ({}, [], []),
        ({"events": [FAULT, storm(30, link_flaps_per_s=1)]}, [], []),
        ({"radio": {"kind": "ideal", "loss": 0, "order": "random"}, "mobility": {"kind": "static"}}, [], []),
        ({"radio": {"loss": 0.1}}, [{"path": "radio.loss", "values": [0]}], []),
        ({}, [{"path": "radio.delay_s", "from": 0.01, "to": 1, "count": 10**6}], []),
        ({"radio": LORA, "protocol": {"name": "managed-flooding"}, "events": [MOVE]}, [], []),
        ({"radio": {"loss": 0.1}}, [], ["a recovery"]),
        ({}, [{"path": "radio.loss", "values": [0, 0.1]}], ["a recovery"]),
        ({}, [{"path": "radio.loss", "from": 0, "to": 0.1, "count": 10**6}], ["a recovery"]),
        ({}, [{"path": "radio", "values": [{"kind": "ideal"}, {"kind": "unit-disk"}]}], ["a recovery"]),
        ({"mobility": {"kind": "waypoint"}}, [], ["a recovery"]),
        ({"events": [{"t": 5, "do": "set-loss", "loss": 0.1}]}, [], ["a recovery"]),
        ({"events": [{"t": 5, "do": "loss-burst", "loss": 1, "duration_s": 5}]}, [], ["a recovery"]),
        ({"events": [MOVE]}, [], ["a fault"]),
        ({"events": [FAULT]}, [{"path": "events.0", "values": [FAULT, ATTACH]}], ["a fault"]),
        ({"radio": LORA, "events": [MOVE]}, [], ["a recovery", "a fault"]),
    ],
)
def test_an_old_sweep_warns_about_its_recoveries_only_with_chance_or_moves(base, axes, subjects):
    sweep, metrics = stored(base, *axes), [*OF_RECOVERY, "legitimate_s.tree", "wrong.tree", "bytes"]
    for subject in ("a recovery", "a fault"):
        expected = OF_RECOVERY if subject in subjects else []
        assert [named_for(subject, number, metrics, sweep) for number in (1, 7)] == [expected] * 2
    other_flaws = replace(format_numbered(7), counts_from_last_command=False)
    assert (format_warning(other_flaws, metrics, sweep) is None) == (not subjects)
    assert format_warning(format_numbered(7), metrics[len(OF_RECOVERY) :], sweep) is None
    assert not any(named_for(subject, 8, metrics, sweep) for subject in ("a recovery", "a fault"))


@pytest.mark.parametrize(
    ("base", "named"),
    [
        ({"workload": {}}, {}),
        ({"events": [FAULT, at(30, "restore-node")]}, {"the misses after a fault": ["missed_while_healing"]}),
        (
            {"events": [FAULT, MOVE]},
            {"the misses after a fault": ["missed_while_healing"], "the last fault": ["healed_s"]},
        ),
        ({"workload": {}, "radio": LORA}, {"the end of the load": ["delivery_ratio"]}),
        ({"workload": {"churn_per_s": 1}}, {"the end of the load": ["delivery_ratio"]}),
        ({"workload": {"end_s": 90}, "radio": LORA}, {}),
    ],
)
def test_format_8_warns_about_its_last_fault_and_the_end_of_its_load(base, named):
    sweep, metrics = stored(base), ["healed_s", "missed_while_healing", "delivery_ratio", "expected"]
    for subject in ("the misses after a fault", "the last fault", "the end of the load"):
        assert named_for(subject, 8, metrics, sweep) == named.get(subject, [])
    assert format_warning(format_numbered(9), metrics, sweep) is None
