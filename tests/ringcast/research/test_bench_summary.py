"""Tests `ringcast bench summary`."""

import pytest

from ringcast.research.bench import main, summary
from tests.ringcast.research.test_bench_tables import cells


def test_the_table_has_the_cost_of_a_run_and_the_memory_in_megabytes():
    cost = {"runs": 200_000, "cpu_s": 5, "python_s": 1.25, "tasks": 8, "python_bytes": 2e8, "java_bytes": 6e8}
    (row,) = cells(summary.markdown([cost]))
    assert [float(cell.replace(",", "")) for cell in row] == [200_000, 5, 1.25, 25, 8, 200, 600]


@pytest.mark.long
def test_the_benchmark_reports_no_task_for_few_runs_and_several_for_many(capsys):
    assert main(["summary", "--points", "40", "--repetitions", "4000"]) == 0
    few, many = cells(capsys.readouterr().out)
    assert (few[0], few[4], many[0]) == ("160,000", "0", "1,600,000")
    assert int(many[4]) > 1
