"""Tests that whatever class runs can be swept, or is refused before Spark starts."""

import json
import math
import shutil
import sys
from contextlib import ExitStack
from itertools import product

import pandas as pd
import pytest

import ringcast
from backend.jobs import results as served
from engine import registry
from spark_batch import data_frame
from tests.engine.plain.test_parameter_kinds import Kinds, Mode
from tests.engine.plugins.folders import FILES, imported, published_cases, run, write
from tests.engine.plugins.support import GRID, SOURCE
from tests.engine.plugins.test_class_mistakes import source

pytestmark = pytest.mark.slow
BASE = GRID | {"topology": {"kind": "grid", "rows": 4, "cols": 4}, "duration_s": 8}
BASE["events"] = [*GRID["events"][:2], {"t": 6, "do": "publish", "node": "0", "channel": "a"}]


@pytest.fixture
def stack():
    with ExitStack() as stack:
        yield stack


@pytest.mark.long
@pytest.mark.filterwarnings("ignore::UserWarning")  # some of these protocols are wrong on purpose
def test_protocols_of_one_or_several_modules_give_their_local_digests_and_outlast_their_folders(
    session, tmp_path, stack
):
    files, specs = published_cases(tmp_path / "code"), []

    def add(cls):
        cls.name = f"case-{len(specs)}"  # two of them are called Diffusion
        specs.append((cls.name, run(registry.register(cls)[0], BASE).digest))

    for file in files:
        with imported(file) as cls:
            add(cls)
    # This class imports modules while it runs, so its folder stays on the path.
    add(stack.enter_context(imported(write(tmp_path / "code" / "class"))))
    for file in (files[-1], write(tmp_path / "code" / "file")):
        (spec,) = registry.register(file)
        specs.append((spec.name, run(spec, BASE).digest))
    names, digests = map(list, zip(*specs, strict=True))
    base, axes = BASE | {"protocol": names[0], "seed": 1}, [{"path": "protocol.name", "values": names}]
    rows = ringcast.sweep(
        base=base, axes=axes, method="interpreted", spark=session.spark, out=tmp_path / "out"
    )
    assert [row["digest"] for row in rows.collect()] == digests

    stack.close()
    shutil.rmtree(tmp_path / "code")
    for name in names:
        registry.remove(name)
    results = ringcast.read_sweep(tmp_path / "out")
    assert [results.reproduce(k, trust_plugins=True).digest for k in range(len(names))] == digests
    assert f"# --- parts/costs.py\n{FILES['parts/costs.py']}" in results.plugins["mine"]
    assert "class Seen:" in results.plugins[names[-3]]


def test_axes_of_nodes_enums_nulls_and_infinities_give_columns_of_their_own_types(session, tmp_path):
    values = {"backup": [None, 3], "mode": list(Mode), "wait_s": [None, 2, math.inf]}
    paths = [f"protocol.params.{name}" for name in values]
    axes = [{"path": path, "values": x} for path, x in zip(paths, values.values(), strict=True)]
    base = {"protocol": Kinds, "topology": {"kind": "line", "n": 4}, "duration_s": 1}
    rows = ringcast.sweep(base=base, axes=axes, compare=paths[2], spark=session.spark, out=tmp_path)
    expected = list(product([None, "3"], ["PUSH", "PULL"], [None, 2.0, math.inf]))
    assert [tuple(row[path] for path in paths) for row in rows.collect()] == expected

    found = ringcast.read_sweep(tmp_path)
    assert found.rows["error"].isna().all()
    for table in (found.rows, found.summary, pd.read_parquet(tmp_path / "summary.parquet")):
        points = table.drop_duplicates("point")[paths].astype(object)
        assert list(points.where(points.notna(), None).itertuples(index=False, name=None)) == expected
    assert set(found.differences["b"]) == {2, math.inf}
    # The web UI finds a point by these texts, and JSON has no infinity.
    last = json.loads((tmp_path / "summary.json").read_text())["points"][-1]["values"]
    assert list(last.values()) == ['"3"', "PULL", '"inf"']
    assert served.run(tmp_path.parent, tmp_path.name, 11).values == last


@pytest.mark.parametrize("kind", ["lock", "module elsewhere"])
def test_a_protocol_that_cannot_be_sent_is_refused_with_the_cause_before_spark_is_used(
    tmp_path, monkeypatch, kind
):
    monkeypatch.setattr(data_frame, "session_or_default", lambda spark: pytest.fail("Spark is used"))
    with ExitStack() as stack:
        if kind == "lock":
            text = source("bool(LOCK)", top="import threading\nLOCK = threading.Lock()")
            protocol = stack.enter_context(imported(write(tmp_path, {"mine.py": text})))
            cause = "because of LOCK in MyFlood.flood: cannot pickle '_thread.lock'"
        else:
            monkeypatch.syspath_prepend(write(tmp_path / "other", {"elsewhere.py": ""}).parent)
            protocol = registry.register(write(tmp_path, {"mine.py": f"import elsewhere\n{SOURCE}"}))[0].name
            del sys.modules["elsewhere"]
            cause = "A new process cannot load my-flood: .*mine.py:1: .*No module named 'elsewhere'"
        with pytest.raises(ringcast.ScenarioError, match=cause):
            ringcast.sweep(base=GRID | {"protocol": protocol}, out=tmp_path / "out")
    assert not (tmp_path / "out").exists()
