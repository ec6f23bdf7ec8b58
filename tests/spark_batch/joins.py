"""Runs joins with the tables of deliveries and nodes, and reads from the executed plans what Spark has broadcast.

Tests also copy this module beside their scripts, for a standalone cluster and for Spark Connect.
"""

import re
from itertools import product

import ringcast

TRAFFIC = {"publishers": 1, "subscribers": 60, "publications": "periodic", "rate_per_s": 1, "start_s": 1}
BASE = {"topology": {"kind": "ring", "n": 60}, "protocol": "flooding", "workload": TRAFFIC, "duration_s": 3}
SHAPES = {
    "plain": lambda table: table,
    "filter": lambda table: table.where("seed > 1"),
    "projection": lambda table: table.select("run"),
    "cache": lambda table: table.cache(),
}
CASES = list(product(("deliveries", "nodes"), SHAPES, (True, False)))
"""Each case has a table, a shape, and whether adaptive execution is on."""
SOURCES = {"MapInArrow": "table", "InMemoryTableScan": "table", "LocalTableScan": "lookup"}
EXPECTED = [[], ["lookup"]]


def executed_plan(frame):
    """Run the query, and return the depth and the name of each operator in its executed plan, from the top down."""
    assert frame.collect()
    if "connect" not in type(frame).__module__:
        text = frame._jdf.queryExecution().executedPlan().toString()
        assert "isFinalPlan=false" not in text
        found = re.findall(r"^([ :+-]*)(?:\*\(\d+\) )?(\w+)", text, re.MULTILINE)
        return [(len(indent), name) for indent, name in found]
    # `explain` would plan the query again. The metrics belong to the plan that the server has executed.
    root, nodes = frame.executionInfo.metrics.extract_graph()

    def below(node, depth):
        yield depth, nodes[node].name.split()[0]
        for child in set(nodes[node].children) - {node}:  # the root is listed as its own child
            yield from below(child, depth + 1)

    return list(below(root, 0))


def broadcast_sources(frame):
    """Run the query, and return which of SOURCES feed a broadcast."""
    plan, found, above = executed_plan(frame), set(), []
    assert "table" in {SOURCES.get(name) for _, name in plan}, plan
    for depth, name in plan:
        above = [(d, x) for d, x in above if d < depth] + [(depth, name)]
        if name in SOURCES and any(x == "BroadcastExchange" for _, x in above):
            found.add(SOURCES[name])
    return sorted(found)


def broadcasts(spark, name, shape, adaptive):
    """Return what Spark broadcasts when it joins a generated table with a large table, and with a small lookup table."""
    # Adaptive execution rightly broadcasts what it has measured as small. This limit makes a few runs count as large.
    settings = {"spark.sql.adaptive.enabled": adaptive, "spark.sql.adaptive.autoBroadcastJoinThreshold": "1k"}
    settings["spark.sql.shuffle.partitions"] = 2
    before = {key: spark.conf.get(key, None) for key in settings}
    large = spark.range(0, 2_000_000, 1, 1).where("id < 500").selectExpr("id AS run")  # estimated at 16 MB
    lookup = spark.sql("SELECT * FROM VALUES (1L, 'a'), (2L, 'b') AS lookup(run, label)")
    table, found = getattr(ringcast, f"sweep_{name}"), []
    frame = table(base=BASE, repetitions=4, method="interpreted", metrics=["hops"], partitions=1, spark=spark)
    try:
        for key, value in settings.items():
            spark.conf.set(key, value)
        for other in (large, lookup):
            found.append(broadcast_sources(SHAPES[shape](frame).join(other, "run")))
            frame.unpersist(blocking=True)
    finally:
        for key, value in before.items():
            spark.conf.unset(key) if value is None else spark.conf.set(key, value)
    return found


def all_broadcasts(spark):
    """Return the result of every case, and then of a control, whose table has the size that Spark would assume."""
    from unittest.mock import patch

    found = [broadcasts(spark, *case) for case in CASES]
    with patch("spark_batch.table_frame._never_broadcast", lambda frame: frame):
        return [found, broadcasts(spark, "deliveries", "plain", True)[0]]
