"""A resumed run takes the root of its spanning tree from the snapshot."""

from engine.run.environment import chosen_nodes
from engine.run.run import Run
from tests.engine.support import play, scenario

LINE = scenario({"kind": "line", "n": 7}, [], 10)


def test_a_resumed_run_does_not_search_for_the_centre_again(monkeypatch):
    saved = play(LINE, 3).snapshot()
    with monkeypatch.context() as patch:
        patch.delattr(chosen_nodes, "central_node")
        resumed = Run.resume(saved)
    resumed.advance(10)
    assert (resumed.root, resumed.digest) == (3, play(LINE).digest)


def test_a_root_that_the_scenario_names_takes_precedence_over_the_snapshot():
    saved = play(LINE, 3).snapshot()
    saved["scenario"]["protocol"]["params"]["root"] = "0"
    assert Run.resume(saved).root == 0
