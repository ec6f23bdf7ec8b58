"""Tests that the Python API follows the edits of a registered plug-in's files."""

import pytest

import ringcast
from engine.registry import digest_of
from ringcast._documents import read_sweep_document
from ringcast._runs import repeat
from tests.engine.plugins.support import GRID

pytestmark = pytest.mark.usefixtures("own_registry")

SOURCE = """import ringcast
import amount

class Mine(ringcast.Protocol):
    name = "mine"

    def publish(self, publication):
        self.count("steps", 1 + amount.MORE)
"""


@pytest.fixture
def plugin(tmp_path):
    (tmp_path / "amount.py").write_text("MORE = 0")
    (file := tmp_path / "mine.py").write_text(SOURCE)
    ringcast.register(file)
    return file


def steps(run=None):
    return (run or ringcast.run(GRID, protocol="mine")).over_time(10, ["count.steps"])["count.steps"].sum()


def test_a_run_follows_edits_of_the_file_and_its_module_and_an_earlier_run_keeps_its_code(plugin):
    first = ringcast.run(GRID, protocol="mine")
    plugin.write_text(SOURCE.replace("1 +", "2 +"))
    assert steps() == 2
    plugin.with_name("amount.py").write_text("MORE = 10")
    assert (steps(), steps(first)) == (12, 1)
    plugin.unlink()
    assert steps() == 12


@pytest.mark.parametrize(
    "call",
    [
        lambda: read_sweep_document({"base": GRID | {"protocol": "mine"}}, {}),
        lambda: ringcast.check("mine", cases=1, processes=1),
        lambda: ringcast.Node(protocol="mine"),
    ],
    ids=["sweep", "check", "node"],
)
def test_each_entry_point_reports_a_broken_file(plugin, call):
    plugin.write_text(SOURCE + "raise ValueError('half done')")
    with pytest.raises(ringcast.ScenarioError, match="half done"):
        call()


def test_a_sweep_records_the_present_source(plugin):
    plugin.write_text(SOURCE + "# edited")
    recorded = read_sweep_document({"base": GRID | {"protocol": "mine"}}, {}).plugins
    ringcast.register(plugin)
    assert recorded == {"mine": digest_of("mine")}


def test_a_broken_file_stops_only_its_own_protocol_until_it_is_mended(plugin):
    plugin.write_text("def")
    for _ in range(2):
        with pytest.raises(ringcast.ScenarioError, match=r"mine\.py"):
            steps()
    assert len(ringcast.run(GRID, protocol="flooding", engine="interpreted").publications) == 1
    plugin.write_text(SOURCE)
    assert steps() == 1


def test_a_stored_run_is_repeated_with_the_code_that_is_loaded(plugin):
    plugin.write_text(SOURCE.replace("1 +", "2 +"))
    assert steps(repeat(GRID | {"protocol": "mine"})) == 1


def test_a_renamed_protocol_is_found_and_its_former_name_warns(plugin):
    plugin.write_text(SOURCE.replace('"mine"', '"other"').replace("1 +", "2 +"))
    assert steps(ringcast.run(GRID, protocol="other")) == 2
    with pytest.warns(UserWarning, match="no longer defines mine"):
        assert steps() == 1
