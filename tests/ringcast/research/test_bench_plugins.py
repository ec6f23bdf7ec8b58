"""Tests the benchmark that compares plug-ins in two checkouts."""

from pathlib import Path

import pytest

from ringcast.research.bench import main

ROOT = Path(__file__).parents[3]
OTHER = """
from types import SimpleNamespace
register = lambda path: [SimpleNamespace(name="any")]
run = lambda **scenario: SimpleNamespace(digest=str(sum(range(100_000))))
"""


@pytest.mark.slow
def test_the_benchmark_runs_the_other_checkout_and_reports_another_digest(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("PYTHONSAFEPATH", "1")  # as under the `ringcast` command
    (tmp_path / "ringcast").mkdir()
    (tmp_path / "ringcast" / "__init__.py").write_text(OTHER, "utf-8")
    plugin = str(ROOT / "examples" / "plumtree.py")
    assert main(["plugins", plugin, "--beside", str(tmp_path), "--nodes", "12", "--repeat", "1"]) == 0
    name, other_s, own_s, ratio, same = capsys.readouterr().out.splitlines()[-1].replace("|", " ").split()
    assert (name, same) == ("plumtree.py", "no")
    assert float(ratio) == pytest.approx(float(other_s) / float(own_s), rel=0.02)


def test_a_folder_that_is_no_checkout_is_refused(tmp_path, capsys):
    with pytest.raises(SystemExit):
        main(["plugins", "any.py", "--beside", str(tmp_path)])
    assert "is not a checkout of Ringcast" in capsys.readouterr().err
