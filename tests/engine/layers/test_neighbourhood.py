"""Tests link selection by quality, and the errors and warnings about the parameters of the lower layers."""

from itertools import pairwise
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.registry import parameters, protocol, warnings
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.support import play, scenario, subscribe

CAREFUL: dict[str, Any] = {"quality_in": 0.8, "quality_out": 0.4}
LINK = ["0", "1"]


def run_of(n: int, loss: float, seed: int = 1, **params: Any) -> Run:
    """Simulate a ring of n nodes for 20 s. From then on, the link between 0 and 1 loses the share `loss` of its frames."""
    events = [{"t": 20, "do": "set-loss", "loss": loss, "link": LINK}]
    return play(scenario({"kind": "ring", "n": n}, events, 20.0, seed=seed, params=params))


def used(run: Run, a: int = 0, b: int = 1) -> bool:
    """Whether both ends of a link use it."""
    hood, peers = run.simulation.sim.st.hood, run.simulation.sim.peers
    return bool(hood.up[a][peers[a].index(b)] and hood.up[b][peers[b].index(a)])


def watch(run: Run, until: float) -> list[bool]:
    """Simulate until this time, and return for each second whether the link between 0 and 1 is in use."""
    seen = []
    while run.now < until:
        run.advance(run.now + 1.0)
        seen.append(used(run))
    return seen


def changes(seen: list[bool]) -> int:
    """Count how often consecutive samples differ, which is how often the link went up or down."""
    return sum(a != b for a, b in pairwise(seen))


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_a_lossy_link_stays_unused_until_its_quality_recovers(seed: int) -> None:
    run = run_of(6, 0.85, seed, **CAREFUL)
    assert used(run)
    watch(run, 50.0)
    assert not any(watch(run, 250.0))
    assert all(used(run, v, (v + 1) % 6) for v in range(1, 6)), "good links are kept"
    assert run.samples[-1][1] == (0, 0, 0, 0), "the layers above are judged by the links in use"
    run.command({"do": "set-loss", "loss": 0.0, "link": LINK})
    watch(run, 280.0)
    assert all(watch(run, 320.0))


def test_a_link_bad_in_one_direction_is_not_used() -> None:
    run = run_of(6, 0.0, **CAREFUL)
    sim = run.simulation.sim
    sim.loss[0][sim.peers[0].index(1)], sim.lossy = 0.85, True
    watch(run, 60.0)
    assert not any(watch(run, 150.0))


@pytest.mark.slow
def test_hysteresis_between_two_quality_thresholds_reduces_link_flapping() -> None:
    """At quality 0.7, 0.7 as the only threshold flaps; between 0.9 and 0.4 next to nothing happens."""
    flaps = {}
    for low, high in ((0.7, 0.7), (0.4, 0.9)):
        params = {"quality_in": high, "quality_out": low, "hello_timeout_s": 12.0}
        flaps[low] = sum(changes(watch(run_of(4, 0.3, seed, **params), 220.0)) for seed in range(3))
    assert flaps[0.7] > 5 * max(1, flaps[0.4])


def test_a_new_link_is_used_only_after_its_quality_has_been_measured() -> None:
    run = run_of(5, 0.0, **CAREFUL)
    run.command({"do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["0"]})
    run.advance(run.now + 6.0)
    assert not used(run, 0, 5)
    run.advance(run.now + 14.0)
    assert used(run, 0, 5)


def test_a_link_rejected_for_low_quality_does_not_count_against_max_neighbours() -> None:
    topology = {"kind": "explicit", "nodes": [{"id": x} for x in "abc"], "links": [["a", "b"], ["a", "c"]]}
    events = [{"t": 0, "do": "set-loss", "loss": 0.95, "link": ["a", "b"]}]
    run = play(scenario(topology, events, 60.0, params={"max_neighbours": 1, **CAREFUL}))
    assert (used(run, 0, 1), used(run, 0, 2)) == (False, True)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2])
def test_link_selection_recovers_from_corruption_of_all_layers(seed: int) -> None:
    topology = {"kind": "gnp", "n": 20, "mean_degree": 5.0}
    run = play(scenario(topology, [subscribe("3")], 30.0, seed=seed, params={"max_neighbours": 6, **CAREFUL}))
    run.command({"do": "corrupt", "node": "*", "layer": "*"})
    assert run.samples[-1][1][0] > 0
    run.advance(100.0)
    assert run.samples[-1][1] == (0, 0, 0, 0)
    quality = run.simulation.sim.st.hood.quality
    assert all(share == 1000 for row in quality for share in row), "in the end every hello counts"


def test_no_link_quality_is_stored_while_link_selection_is_off() -> None:
    run = play(scenario({"kind": "ring", "n": 5}, [], 5.0))
    assert run.simulation.sim.st.hood.quality == run.simulation.sim.st.hood.trusted == [[]] * 5


def test_the_inspector_shows_the_share_of_hellos_heard_on_each_link() -> None:
    run = run_of(5, 0.0, **CAREFUL)
    facts = {fact["label"]: fact for fact in views.inspect(run.simulation, 0)["layers"][0]["facts"]}
    assert facts["Hellos heard"]["help"] == "0 of these links not trusted"
    assert facts["Hellos heard"]["value"].count("%") == 2


@pytest.mark.parametrize(
    ("params", "path", "why"),
    [
        ({"quality_in": 0.4, "quality_out": 0.5}, "quality_out", "as soon as it is trusted"),
        ({"quality_out": 0.5}, "quality_out", "at most quality_in = 0"),
        ({"quality_in": 1.5}, "quality_in", "from 0 to 1"),
        ({"hello_s": 5.0}, "hello_timeout_s", "between two hellos"),
        ({"max_neighbours": 0}, "max_neighbours", "from 1 to 1000"),
        ({"lease_s": 10.0, "forget_s": 20.0}, "forget_s", "between two renewals"),
        ({"leader": "smallest", "root": "a"}, "root", "the smallest node leads"),
    ],
)
def test_invalid_parameter_combinations_are_rejected_with_their_path(
    params: dict[str, Any], path: str, why: str
) -> None:
    with pytest.raises(ScenarioError, match=why) as refused:
        parameters(protocol("psvr"), params, ["a", "b"])
    assert refused.value.path == f"protocol.params.{path}"


@pytest.mark.parametrize(
    ("params", "word"),
    [
        ({"hello_timeout_s": 2.0}, "one that is lost drops a neighbour"),
        ({"quality_in": 0.5, "quality_out": 0.5}, "without hysteresis"),
        ({"clean_s": 30.0}, "stale entries stay"),
    ],
)
def test_risky_parameters_cause_a_warning_instead_of_an_error(params: dict[str, Any], word: str) -> None:
    spec = protocol("psvr")
    assert warnings(spec, parameters(spec, {}, [])) == []
    found = texts(warnings(spec, parameters(spec, params, [])))
    assert len(found) == 1
    assert word in found[0]


def test_a_neighbour_limit_that_partitions_the_network_causes_a_warning() -> None:
    """A star whose middle may use two links: two leaves stay with it, the others are alone."""
    run = play(scenario({"kind": "star", "n": 6}, [], 30.0, params={"max_neighbours": 2}))
    report = run_report(run)
    assert [part["nodes"] for part in report["parts"]] == [3, 1, 1, 1]
    cut = "max_neighbours = 2 cuts the network into 4 partitions; without this limit there would be 1"
    assert report["warnings"] == [cut]
    for leaf in ("4", "5", "3"):  # as many as are left over
        run.command({"do": "fail-node", "node": leaf})
    assert texts(run.warnings()) == []


def test_a_tree_deeper_than_max_depth_causes_a_warning() -> None:
    run = play(scenario({"kind": "line", "n": 8}, [], 30.0, params={"root": "0", "max_depth": 5}))
    found = run_report(run)["warnings"]
    assert found == [
        "max_depth = 5 is less than the depth of the tree: 2 of the nodes are farther from their root"
    ]
    assert run.samples[-1][1][1] > 0
