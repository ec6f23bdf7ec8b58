"""Tests `ringcast bench waits`."""

import pytest

from engine.core.errors import ScenarioError
from ringcast.research.bench import main, waits


@pytest.mark.slow
@pytest.mark.parametrize("name", ["backend", "ringcast"])  # the command of 3.0.0 is in `backend`
def test_the_waits_benchmark_also_runs_another_version_and_adds_ratio_columns(tmp_path, monkeypatch, name):
    package = tmp_path / "other" / name
    package.mkdir(parents=True)
    (package.parent / "pyproject.toml").write_text(f'[project.scripts]\nringcast = "{name}.cli:main"')
    (package / "__init__.py").touch()
    (package / "cli.py").write_text(
        f"import sys\ndef main(): print(sys.argv[1], file=open({str(tmp_path / 'calls')!r}, 'a'), flush=True)"
    )
    monkeypatch.setitem(waits.PARTS, "compile", lambda: [("help", lambda version: version.command("--help"))])
    options = ["--only", "compile", "--repeat", "2", "--against", tmp_path / "other", "--write", tmp_path]
    assert main(["waits", *map(str, options)]) == 0
    assert (tmp_path / "calls").read_text().split() == ["run", "--help", "--help"]
    (row,) = [
        line for line in (tmp_path / "performance.md").read_text("utf-8").splitlines() if "help" in line
    ]
    assert len(row.split("|")) == 7


def test_the_waits_benchmark_divides_this_versions_times_by_the_other_versions_times():
    assert waits.cells(waits.Took(1.0, 3.0), waits.Took(4.0, 6.0)) == ["1", "3", "0.25", "0.5"]
    assert waits.cells(waits.Took(1.0, None), waits.Took(2.0, None)) == ["1", "", "0.5", ""]


def test_the_against_option_refuses_a_folder_without_ringcast_sources(tmp_path):
    with pytest.raises(ScenarioError, match="no sources in this folder"):
        main(["waits", "--against", str(tmp_path)])
