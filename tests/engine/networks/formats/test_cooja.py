"""Tests that Cooja's radio media give each direction of a link the delivery ratio that it has in Cooja."""

import math
from statistics import NormalDist, fmean

import pytest

from engine.core.errors import ScenarioError
from tests.engine.networks.formats.test_directions import arriving, read


def simulation(medium, content="", xs=(0, 40), **settings):
    """Read a simulation whose motes 1, 2, … lie on a line."""
    content += "".join(f"<{tag}>{value}</{tag}>" for tag, value in settings.items())
    motes = "".join(f"<mote><id>{k}</id><x>{x}</x><y>0</y></mote>" for k, x in enumerate(xs, 1))
    return read(f"<simconf><radiomedium>\n se.sics.cooja.{medium}\n{content}</radiomedium>{motes}</simconf>")


def edges(*rows):
    return "".join(
        f"<edge><source>{a}</source><dest><radio>{b}</radio><ratio>{ratio}</ratio></dest></edge>"
        for a, b, ratio in rows
    )


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ([(1, 2, 0.9)], {"12": 0.9}),
        ([(2, 1, 1)], {"21": 1}),
        ([(1, 2, 0), (2, 1, 0.4)], {"21": 0.4}),
        ([(1, 2, 0.2), (1, 2, 0.4), (2, 1, 1)], {"12": 0.3, "21": 1}),
        ([(1, 2, 0)], {}),
        ([], {}),
    ],
)
def test_a_directed_graph_delivers_only_along_its_edges(rows, expected):
    topology = simulation("DirectedGraphMedium", edges(*rows)).topology
    assert (arriving(topology), len(topology.build().links)) == (expected, bool(expected))


@pytest.mark.parametrize(
    ("medium", "settings", "share"),
    [
        ("UDGM", {"success_ratio_tx": 0.8, "success_ratio_rx": 0.2}, 0.8 * (1 - (40 / 50) ** 2 * (1 - 0.2))),
        ("UDGM", {"success_ratio": 0.7}, 0.7),
        ("UDGM", {"success_ratio_tx": 0}, 0),
        ("UDGM", {"transmitting_range": 0}, 0),
        ("UDGM", {}, 1),
        ("UDGMConstantLoss", {"success_ratio_tx": 0.8, "success_ratio_rx": 0.2}, 0.8 * 0.2),
        ("LogisticLoss", {"transmitting_range": 40}, 0),
        ("SilentRadioMedium", {}, 0),
    ],
)
def test_a_disk_gives_links_within_its_range_their_losses(medium, settings, share):
    topology = simulation(medium, xs=(0, 40, 91), **settings).topology
    assert arriving(topology) == pytest.approx({"12": share, "21": share} if share else {})
    assert topology.build().metric


@pytest.mark.parametrize(("distance_m", "sigma_db"), [(5, 3), (11, 3), (19, 3), (12, 0), (12, 8)])
def test_logistic_loss_is_the_mean_over_the_noise_of_frames(distance_m, sigma_db):
    signal_dbm = -(100 + 10 * 3 * math.log10(distance_m / 20))
    noise = (sigma_db * NormalDist().inv_cdf((k + 0.5) / 2000) for k in range(2000))
    share = 0.9 * fmean(1 / (1 + math.exp(-(signal_dbm + db + 92))) for db in noise)
    settings = {"transmitting_range": 20, "success_ratio_tx": 0.9, "awgn_sigma": sigma_db}
    found = simulation("LogisticLoss", xs=(0, distance_m), **settings)
    assert arriving(found.topology) == pytest.approx({"12": share, "21": share}, abs=2e-4)


@pytest.mark.parametrize(
    ("medium", "settings", "cause"),
    [
        ("MRM", {}, "cannot be converted, because it traces rays"),
        ("MyMedium", {"transmitting_range": 50}, "cannot be converted, because its model is unknown"),
        ("LogisticLoss", {"enable_time_variation": "true"}, "cannot be converted, because they change"),
        ("LogisticLoss", {"awgn_sigma": 3}, "cannot be converted, because without a range"),
        ("UDGM", {"success_ratio_rx": 80}, "success_ratio_rx: out of range"),
        ("UDGM", {"transmitting_range": "far"}, "transmitting_range: not a number"),
    ],
)
def test_losses_that_cannot_be_converted_are_refused_with_the_cause(medium, settings, cause):
    with pytest.raises(ScenarioError, match=cause):
        simulation(medium, **settings)
