"""Tests that the code and the results in docs/declared-protocols.md match the files that run."""

import re
from pathlib import Path

import pytest

import ringcast
from engine.plugins.starting_point import TEMPLATE
from engine.protocols import token_ring
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

GUIDE = (Path(__file__).parents[3] / "docs" / "declared-protocols.md").read_text("utf-8")
SOURCE = Path(token_ring.__file__).read_text("utf-8")


def block(language: str) -> str:
    """The guide's first block of code in this language."""
    found = re.search(rf"```{language}\n(.*?)```", GUIDE, re.DOTALL)
    assert found is not None
    return found[1]


def test_the_guide_quotes_the_template_word_for_word() -> None:
    quoted = re.findall(r"```python\n(.*?)```", GUIDE, re.DOTALL)
    assert quoted == [TEMPLATE.read_text("utf-8")]


def test_the_token_ring_source_has_fewer_than_80_lines() -> None:
    assert len(SOURCE.splitlines()) < 80


@pytest.mark.slow
def test_the_guides_token_ring_scenario_heals_after_corruption() -> None:
    run = Run(load_scenario(block("json")))
    run.advance(20.0)
    assert sum(run.samples[-1][1]) > 500
    run.advance(run.scenario.duration_s)
    assert run.samples[-1][1] == (0, 0, 0, 0)
    assert run.since[3] == pytest.approx(max(t for t in run.since if t is not None))


@pytest.mark.parametrize("path", sorted(set(re.findall(r"\]\(\.\./([^)]+)\)", GUIDE))))
def test_the_guides_links_to_repository_files_exist(path: str) -> None:
    assert (Path(__file__).parents[3] / path).is_file()


def test_the_guides_timer_example_sends_the_number_of_heartbeats_that_it_shows(
    tmp_path, own_registry
) -> None:
    lines = TEMPLATE.read_text("utf-8").splitlines(keepends=True)
    (tmp_path / "my-flood.py").write_text("".join(lines[:-1]) + block("py"), "utf-8")
    ringcast.register(tmp_path / "my-flood.py")
    run = Run(load_scenario(re.search(r"echo '(.*)' > line.json", GUIDE)[1]))
    run.advance(run.scenario.duration_s)
    beats = run_report(run)["messages"]["BEAT"]
    assert 5 * 9 <= beats <= 5 * 12  # periods of 1.8 to 2.2 s for 20 s
    assert f'"BEAT": {beats}\n' in GUIDE
