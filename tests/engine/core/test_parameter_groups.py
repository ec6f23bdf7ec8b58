"""Tests that the declarations of a protocol tell its timers from its internal limits."""

from engine import registry


def test_psvr_declares_its_timers_and_its_limits() -> None:
    groups = {p["name"]: p["group"] for p in registry.describe(registry.PSVR)["params"]}
    assert {groups[name] for name in ("hello_s", "beacon_s", "lease_s", "forget_s")} == {"timer"}
    assert {groups[name] for name in ("spare_subs", "free_copies", "hop_limit", "max_depth")} == {"limit"}
    assert {groups[name] for name in ("root", "shortcuts", "parent")} == {"setting"}
