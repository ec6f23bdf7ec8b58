"""Tests `ringcast bench growth`."""

import pytest

from ringcast.research.bench import main


@pytest.mark.slow
def test_the_growth_benchmark_shows_ten_times_the_flooding_messages_for_ten_times_the_nodes(tmp_path):
    assert main(["growth", "--nodes", "10", "--protocols", "flooding", "--write", str(tmp_path)]) == 0
    _, _, row = (tmp_path / "benchmarks/growth.csv").read_text("utf-8").splitlines()
    messages = float(row.split(",")[1])
    assert 9 < messages < 11, "in a flood every node sends once"


def test_the_growth_benchmark_refuses_fewer_than_ten_nodes(capsys):
    with pytest.raises(SystemExit):
        main(["growth", "--nodes", "5"])
    assert "take at least 10" in capsys.readouterr().err


def test_the_benchmark_of_the_compiled_engine_refuses_a_protocol_that_cannot_be_compiled(capsys):
    with pytest.raises(SystemExit):
        main(["protocols", "--protocols", "managed-flooding"])
    assert "invalid choice: 'managed-flooding'" in capsys.readouterr().err
