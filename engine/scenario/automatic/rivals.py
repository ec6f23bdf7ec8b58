"""Refuses to compare runs whose automatic traffic differs, because they would not get the same publications."""

from collections.abc import Iterable
from contextlib import suppress
from functools import partial

from engine.core.errors import ScenarioError
from engine.documents.written import written
from engine.networks.network import Network
from engine.scenario.automatic.rate import rate_per_s
from engine.scenario.scenario import Scenario, Variant

RATE = "workload.rate_per_s"


def automatic_rates(rivals: Iterable[Scenario], network: Network | None = None) -> set[float]:
    """Return the automatic rates of these scenarios. `network` has the nodes of them all."""
    rates = set()
    for rival in rivals:
        if rival.workload is not None and written(rival.workload, "rate_per_s") is None:
            build = partial(rival.network, drawn=False) if network is None else lambda: network
            with suppress(ScenarioError):  # this rival's run reports the error
                rates.add(rate_per_s(rival, build))
    return rates


def check_rates(rates: set[float]) -> None:
    """Raise ScenarioError if compared runs have several automatic rates."""
    if len(rates) > 1:
        problem = (
            f"missing: the compared runs would publish at different automatic rates, from {min(rates):g} to "
            f"{max(rates):g} a second"
        )
        raise ScenarioError(RATE, "nothing", f"one rate for all runs; {min(rates):g} suits them all", problem)


def check_variants(scenario: Scenario, variants: Iterable[Variant], network: Network) -> None:
    """Raise ScenarioError if one of these compared runs would get another automatic rate than the scenario's own run."""
    # The rate depends neither on the protocol nor on the area, so only the radio is replaced.
    radios = [variant.radio for variant in variants if variant.radio is not None]
    others = [scenario.model_copy(update={"radio": radio}).with_radio() for radio in radios]
    if others:
        check_rates(automatic_rates([scenario, *others], network))
