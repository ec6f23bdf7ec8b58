"""Tests `ringcast bench tables`."""

import pytest

from ringcast.research.bench import main, tables


def cells(markdown):
    return [
        [cell.strip() for cell in line.split("|")[1:-1]] for line in markdown.splitlines()[4:] if "|" in line
    ]


def test_cpu_times_are_related_to_the_plain_sweep_and_memory_to_the_smaller_size():
    names = ("kind", "runs", "rows", "cpu_s", "python_bytes", "java_bytes")
    measured = [
        ("sweep", 2, 2, 4, 100e6, 400e6),
        ("deliveries", 2, 500, 5, 150e6, 500e6),
        ("sweep", 20, 20, 20, 100e6, 400e6),
        ("deliveries", 20, 5000, 40, 165e6, 600e6),
        ("join", 2, 800, 8, 100e6, 500e6),
        ("join", 20, 8000, 40, 100e6, 750e6),
    ]
    rows = cells(tables.markdown([dict(zip(names, x, strict=True)) for x in measured]))
    assert [row[4:] for row in rows if row[0] == "deliveries"] == [
        ["100", "1.25", "150", "500"],
        ["125", "2.00", "165 (× 1.10)", "600 (× 1.20)"],
    ]
    assert rows[-1] == ["join", "20", "8,000", "40", "200", "", "100 (× 1.00)", "750 (× 1.50)"]


@pytest.mark.long
def test_the_benchmark_counts_the_rows_of_each_kind_at_two_sizes(capsys):
    assert main(["tables", "--runs", "1"]) == 0
    rows = {(row[0], row[1]): int(row[2].replace(",", "")) for row in cells(capsys.readouterr().out)}
    for runs in (1, 10):
        assert (rows["plain sweep", str(runs)], rows["nodes", str(runs)]) == (runs, 100 * runs)
        # Each of 200 publications has 50 subscribers, of which the publisher may be one.
        assert 9_800 * runs <= rows["deliveries", str(runs)] <= 10_000 * runs
        assert rows["join", str(runs)] == 400 * 99 * runs
