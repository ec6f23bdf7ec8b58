"""Checks that rivals renew their subscriptions equally often, and when a subscription expires."""

import pytest

from engine.plugins import load
from engine.plugins.starting_point import copy_of
from engine.registry import BUILT_IN, add
from tests.engine.scenario.automatic.test_automatic_values import LINE, RANDOM, TRAFFIC, document, started

RENEWALS = {
    **dict.fromkeys(("psvr", "ringps", "hash", "sb", "brokers", "spine", "rb"), "lease_s"),
    "shen": "exchange_s",
    "single-tree": "tell_s",
    "source-trees": "prune_s",
}
IEEE = {"kind": "log-distance"}


def renewals_s(topology, **fields):
    """Return the set of the periods with which the protocols renew their subscriptions."""
    return {started(document(topology, name, **fields)).params[p] for name, p in RENEWALS.items()}


def test_the_list_of_renewals_is_complete():
    assert {(name, p.name) for name, x in BUILT_IN.items() for p in x.all_params() if p.renews} == (
        RENEWALS.items()
    )


@pytest.mark.parametrize(
    ("radio", "period_s"),
    [
        ({"kind": "ideal"}, 1),
        ({"kind": "measured"}, 1),
        ({"kind": "unit-disk"}, 2),
        (IEEE, 1),
        (IEEE | {"mac": "simple"}, 2),
        (IEEE | {"mac": "low-power-listening"}, 50),
        ({"kind": "lora", "preset": "short-fast"}, 20),
        ({"kind": "lora"}, 60),
    ],
)
def test_all_protocols_renew_after_two_periods_of_the_radio(radio, period_s):
    assert renewals_s(LINE, radio=radio, workload=TRAFFIC) == {2 * period_s}


@pytest.mark.parametrize(("subscribers", "subscriptions", "period_s"), [(10, 1, 5), (25, 1, 10), (10, 4, 10)])
def test_many_subscriptions_lengthen_the_period_of_all_protocols_on_a_shared_medium(
    subscribers, subscriptions, period_s
):
    topology = {"kind": "grid", "rows": 5, "cols": 5}
    workload = {"subscribers": subscribers, "channels": 4, "subscriptions": subscriptions}
    assert renewals_s(topology, radio=IEEE, workload=workload) == {period_s}


def test_many_subscriptions_leave_the_period_unchanged_without_a_shared_medium():
    assert renewals_s(RANDOM, workload={"subscribers": "*", "channels": 4, "subscriptions": 4}) == {2}


def test_a_copy_of_psvr_gets_the_timers_of_the_original():
    (copy,) = add(load.from_source(*copy_of(BUILT_IN["psvr"]), BUILT_IN.values()))
    for radio, lease_s in (({"kind": "ideal"}, 2), ({"kind": "lora", "preset": "short-fast"}, 40)):
        ours, theirs = (started(document(LINE, name, radio=radio)).params for name in (copy.name, "psvr"))
        assert (ours, ours["lease_s"]) == (theirs, lease_s)


@pytest.mark.parametrize(
    ("radio", "leases"),
    [
        ({"kind": "ideal"}, 2.5),
        ({"kind": "ideal", "loss": 0.05}, 7.5),
        ({"kind": "measured"}, 7.5),
        ({"kind": "unit-disk"}, 7.5),
        (IEEE, 7.5),
    ],
)
def test_a_subscription_expires_later_where_frames_get_lost(radio, leases):
    params = started(document(LINE, "psvr", radio=radio)).params
    assert params["forget_s"] == leases * params["lease_s"]


@pytest.mark.parametrize("radio", [{"kind": "ideal"}, IEEE])
def test_the_expiry_follows_a_written_lease(radio):
    assert started(document(LINE, "psvr", {"lease_s": 40}, radio=radio)).params["forget_s"] == 100


def test_declared_defaults_keep_each_protocols_own_period():
    psvr, shen = (started(document(LINE, x, protocol_defaults="declared")).params for x in ("psvr", "shen"))
    assert (psvr["lease_s"], psvr["forget_s"], shen["exchange_s"]) == (10, 25, 2)
