"""Tests how Spark plans and names the work of a table: its joins, its tasks, and how often it simulates."""

from collections import Counter
from itertools import product
from math import prod
from xml.sax.saxutils import unescape

import pytest

import ringcast
from engine.sweeps import load_sweep
from spark_batch import table_frame
from spark_batch.executor import tasks
from spark_batch.executor.run_order import in_run_order, run_order
from spark_batch.spark.session import spark_name
from tests.spark_batch import joins

RING = {"topology": {"kind": "ring", "n": 4}, "workload": joins.TRAFFIC | {"subscribers": 4}}
SMALL = {"base": joins.BASE | RING, "method": "interpreted", "metrics": ["hops"]}
IN_CI = [("deliveries", "plain", True), ("nodes", "cache", False)]


@pytest.mark.parametrize(
    "case",
    [pytest.param(x, marks=pytest.mark.slow if x in IN_CI else pytest.mark.long) for x in joins.CASES],
    ids=lambda case: "-".join(map(str, case)),
)
def test_a_join_broadcasts_a_lookup_table_but_no_generated_table(session, case):
    assert joins.broadcasts(session.spark, *case) == joins.EXPECTED


@pytest.mark.long
@pytest.mark.parametrize("shape", joins.SHAPES)
@pytest.mark.parametrize("adaptive", [True, False])
def test_the_same_join_broadcasts_a_table_that_has_sparks_own_estimate(session, monkeypatch, shape, adaptive):
    monkeypatch.setattr(table_frame, "_never_broadcast", lambda frame: frame)
    assert joins.broadcasts(session.spark, "deliveries", shape, adaptive)[0] == ["table"]


def grid(sizes):
    """Return a sweep with three axes and repetitions of these sizes."""
    paths = ("duration_s", "topology.n", "radio.delay_s")
    axes = [{"path": x, "values": list(range(4, 4 + n))} for x, n in zip(paths, sizes, strict=False)]
    base = SMALL["base"] | {"version": 1, "protocol": {"name": "flooding"}}
    return load_sweep({"version": 1, "base": base, "axes": axes, "repetitions": sizes[3]}, checked=True)


@pytest.mark.parametrize(
    "sizes", [(4, 4, 4, 4), (2, 8, 4, 1), (1, 1, 4, 16), (7, 3, 2, 5), (6, 4, 9, 2), (1, 1, 1, 1)]
)
def test_every_stretch_of_the_order_has_each_value_of_each_axis_about_equally_often(sizes):
    sweep, runs, values = grid(sizes), prod(sizes), list(product(*map(range, sizes)))
    ordered = list(map(run_order(sweep), range(runs)))
    assert sorted(ordered) == list(range(runs))
    assert in_run_order(sweep, range(runs)) == ordered
    for count, (axis, size) in product((2, 3, 4, 8, 16), enumerate(sizes)):
        for task in range(count):
            share = ordered[task * runs // count : (task + 1) * runs // count]
            found = Counter(values[run][axis] for run in share)
            assert all(abs(found[value] - len(share) / size) < 2 for value in range(size))
            if len(share) % size == 0 and runs % count == 0:
                assert set(found.values()) == {len(share) // size}


def test_a_task_with_fewer_runs_than_an_axis_has_values_gets_low_and_high_values():
    run_at = run_order(grid((1, 96, 1, 1)))
    means = [sum(map(run_at, range(first, first + 12))) / 12 for first in range(0, 96, 12)]
    assert means == pytest.approx([47.5] * 8, rel=0.15)


@pytest.mark.parametrize("axis", range(4))
def test_a_selection_of_values_or_seeds_is_spread_as_evenly_as_a_whole_sweep(axis):
    sizes = [8 if k == axis else 4 for k in range(4)]
    values = list(product(*map(range, sizes)))
    runs = [run for run, x in enumerate(values) if x[axis] in (0, 2, 3, 7)]
    ordered = in_run_order(grid(sizes), runs)
    assert sorted(ordered) == runs
    for first, k in product(range(0, 256, 32), range(4)):
        assert list(Counter(values[run][k] for run in ordered[first : first + 32]).values()) == [8] * 4


def nodes_by_task(table):
    """Return the number of rows in each partition."""
    return sorted(Counter(row[0] for row in table.selectExpr("spark_partition_id()").collect()).values())


@pytest.mark.parametrize(
    "position", [pytest.param(k, marks=pytest.mark.long if k else pytest.mark.slow) for k in range(3)]
)
def test_sparks_tasks_get_equally_many_nodes_wherever_the_axis_of_sizes_is(session, position):
    axes = [{"path": "radio.loss", "values": [0, 0.1]}, {"path": "duration_s", "values": [2, 3]}]
    axes.insert(position, {"path": "topology.n", "values": [4, 8, 16, 64]})
    arguments = SMALL | {"axes": axes, "spark": session.spark, "partitions": 4}
    assert nodes_by_task(ringcast.sweep_nodes(**arguments)) == [4 + 8 + 16 + 64] * 4
    first_seed = ringcast.sweep_nodes(**arguments, repetitions=2, runs=range(0, 32, 2))
    assert nodes_by_task(first_seed) == [4 + 8 + 16 + 64] * 4


@pytest.mark.long
@pytest.mark.parametrize("function", [ringcast.sweep_deliveries, ringcast.sweep_nodes])
def test_partitions_sets_the_number_of_tasks_up_to_one_for_each_run(session, function):
    tables = (function(**SMALL, repetitions=20, partitions=x, spark=session.spark) for x in (None, 3, 10**12))
    assert [table.rdd.getNumPartitions() for table in tables] == [8, 3, 20]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("", "Ringcast: runs"),
        ("n<10, loss < 0.1 & 100%s {ü}", 'Ringcast: runs of "n<10, loss < 0.1 & 100%s {ü}"'),
        ("a\nb\0<br/>", 'Ringcast: runs of "a b < br/>"'),
    ],
)
def test_a_name_has_one_line_and_no_markup(name, expected):
    assert spark_name("runs", name) == expected


@pytest.mark.slow
def test_jobs_and_plans_carry_the_name_as_text_and_the_callers_description_stays(borrowed, capsys):
    spark, context, name = borrowed.spark, borrowed.spark.sparkContext, "<a href='/jobs'>it's</a> `100%s`"
    quoted = "\"< a href='/jobs'>it's< /a> `100%s`\""
    store = context._jsc.sc().statusStore()

    def descriptions():
        context._jsc.sc().listenerBus().waitUntilEmpty()
        jobs = context._jvm.scala.jdk.javaapi.CollectionConverters.asJava(store.jobsList(None))
        return {job.jobId(): job.description().get() for job in jobs if job.description().isDefined()}

    before = descriptions()
    context.setJobDescription("my work")
    try:
        ringcast.sweep(**SMALL, name=name, spark=spark)
        table = ringcast.sweep_nodes(**SMALL, name=name, spark=spark)
        assert table.count() == 4
        assert context.getLocalProperty("spark.job.description") == "my work"
    finally:
        context.setJobDescription(None)
    ours = {f"Ringcast: {x} of {quoted}" for x in ("checking the workers", "trial runs", "runs")}
    assert {text for job, text in descriptions().items() if job not in before} == {"my work", *ours}
    table.explain()
    assert f"MapInArrow Ringcast: nodes of {quoted}(" in capsys.readouterr().out

    def rendered(text):
        return context._jvm.org.apache.spark.ui.UIUtils.makeDescription(text, "", False).toString()

    assert "<a " in rendered(name), "Spark's UI would show the plain name as a link"
    assert "<a " not in rendered(quoted)
    assert quoted in unescape(rendered(quoted), {"&quot;": '"'})


QUERIES = {
    "aggregate": (1, lambda t: t.groupBy("hops").count()),
    "window": (1, lambda t: t.selectExpr("rank() OVER (PARTITION BY run ORDER BY delay_s)")),
    "orderBy": (2, lambda t: t.orderBy("delay_s")),
    "orderBy with limit": (1, lambda t: t.orderBy("delay_s").limit(3)),
    "orderBy of an aggregate": (1, lambda t: t.groupBy("hops").count().orderBy("hops")),
    "pivot": (2, lambda t: t.groupBy("run").pivot("state").count()),
    "pivot with values": (1, lambda t: t.groupBy("run").pivot("state", ["missed"]).count()),
    "self-join": (2, lambda t: t.select("run", "hops").join(t.groupBy("run").count(), "run")),
    "union": (2, lambda t: t.where("hops = 1").union(t.where("hops = 2"))),
}


@pytest.mark.long
@pytest.mark.parametrize("adaptive", [True, False])
def test_the_queries_that_the_manual_names_simulate_twice_unless_the_table_is_cached(
    session, tmp_path, monkeypatch, adaptive
):
    log, table_task = tmp_path / "simulated", tasks.table_task

    def counting_task(*arguments):
        task = table_task(*arguments)

        def run(batches):
            for batch in task(batches):  # each of these small runs gives one batch
                with open(log, "a") as file:
                    file.write(f"{batch['run'][0]}\n")
                yield batch

        return run

    def simulations(*queries):
        log.write_text("")
        for query in queries:
            query(table).collect()
        return Counter(log.read_text().split())

    monkeypatch.setattr(tasks, "table_task", counting_task)
    spark = session.spark.newSession()
    spark.conf.set("spark.sql.adaptive.enabled", adaptive)
    table = ringcast.sweep_deliveries(**SMALL, repetitions=2, spark=spark)
    found = {name: simulations(query) for name, (_, query) in QUERIES.items()}
    assert found == {name: {"0": times, "1": times} for name, (times, _) in QUERIES.items()}
    table.cache()
    assert simulations(*(query for _, query in QUERIES.values())) == {"0": 1, "1": 1}
    table.unpersist()
