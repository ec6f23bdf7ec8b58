"""Checks that rivals renew their subscriptions equally often, and when a subscription expires."""

from dataclasses import replace

import pytest

from engine.core.errors import ScenarioError
from engine.plugins import load
from engine.plugins.starting_point import copy_of
from engine.registry import BUILT_IN, PROTOCOLS, add
from engine.run.setup.checks import checked
from engine.run.setup.settled import settled
from engine.scenario.automatic.control_load import control_loads
from engine.scenario.automatic.shared_times import Times
from engine.scenario.scenario import load_scenario
from tests.engine.scenario.automatic.test_automatic_values import LINE, RANDOM, TRAFFIC, document, started

RENEWALS = {
    **dict.fromkeys(("psvr", "ringps", "hash", "sb", "brokers", "spine", "rb"), "lease_s"),
    "shen": "exchange_s",
    "single-tree": "tell_s",
    "source-trees": "prune_s",
}
IEEE = {"kind": "log-distance"}
TWELVE = {"kind": "geometric", "n": 12, "mean_degree": 4}


def chosen(given):
    return checked(load_scenario(given), drawn=False)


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


@pytest.mark.parametrize(
    ("radio", "leases"), [({"kind": "ideal"}, 2.5), ({"kind": "ideal", "loss": 0.1}, 7.5), (IEEE, 7.5)]
)
@pytest.mark.parametrize("lease_s", [2, 6, 10, 40])
def test_the_expiry_follows_a_written_lease(radio, leases, lease_s):
    params = chosen(document(LINE, "psvr", {"lease_s": lease_s}, radio=radio)).params
    assert params["forget_s"] == leases * lease_s


def test_the_longest_lease_gets_the_longest_expiry():
    assert chosen(document(LINE, "psvr", {"lease_s": 600}, radio=IEEE)).params["forget_s"] == 2000


@pytest.mark.parametrize(("forget_s", "lease_s"), [(900, 120), (300, 120), (100, 40)])
def test_a_written_expiry_shortens_the_lease_only_if_it_spans_too_few(forget_s, lease_s):
    given = document(LINE, "psvr", {"forget_s": forget_s}, radio={"kind": "lora"})
    assert chosen(given).params["lease_s"] == lease_s


@pytest.mark.parametrize(("clients", "subscribers"), [(60, 10), (120, 10), (120, 30)])
def test_the_links_of_clients_count_for_the_renewals_of_all_protocols(clients, subscribers):
    fields = {"radio": {"kind": "unit-disk"}, "clients": {"count": clients}}
    fields["workload"] = {"subscribers": subscribers}
    assert len({chosen(document(TWELVE, name, **fields)).params[p] for name, p in RENEWALS.items()}) == 1


@pytest.mark.parametrize("name", BUILT_IN)
def test_a_renamed_protocol_gets_the_automatic_values_of_its_original(monkeypatch, name):
    def values(protocol, radio):
        given = document(TWELVE, protocol, radio=radio, workload=TRAFFIC if BUILT_IN[name].services else None)
        try:
            run = chosen(given)
        except ScenarioError as error:
            return error.problem
        rival = document(TWELVE, "flooding", radio=radio, compare=[{"protocol": {"name": protocol}}])
        loads = control_loads(PROTOCOLS[protocol], run.scenario.radio, run.network, run.params)
        return run.params, loads, Times.of(run.scenario), Times.of(settled(load_scenario(rival))[0])

    monkeypatch.setitem(PROTOCOLS, "renamed", replace(BUILT_IN[name], name="renamed"))
    for radio in (
        {"kind": "lora", "preset": "short-fast"},
        {"kind": "unit-disk", "mac": "low-power-listening"},
    ):
        assert values("renamed", radio) == values(name, radio)


def test_declared_defaults_keep_each_protocols_own_period():
    psvr, shen = (started(document(LINE, x, protocol_defaults="declared")).params for x in ("psvr", "shen"))
    assert (psvr["lease_s"], psvr["forget_s"], shen["exchange_s"]) == (10, 25, 2)
