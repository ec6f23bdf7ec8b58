"""Completes the counterexamples of earlier versions, whose files name no version."""

from engine.scenario.earlier.pinned import Document, with_omitted
from engine.scenario.expectation import NAME, Expectation, Expected
from engine.scenario.scenario import Scenario

_EXPECTED_BY_KIND: dict[str, Expected] = {
    "reads another node's state": "locality",
    "raises": "no-error",
    "stops": "no-error",
    "storm of messages": "no-error",
    "missed": "delivery",
    "twice": "delivery",
    "delivered without a subscription": "no-delivery",
    "judged correct, but missed": "judged-delivery",
    "never settles": "correct",
}
"""What a counterexample of 2.1.0 expects, by the kind of failure in its name."""


def with_checked_timers(document: Document) -> Document:
    """Return a counterexample with the declared defaults, for which its deadline holds, and any other document as it is.

    The checker writes that setting since version 3.0.
    """
    name = document.get("name")
    if not (isinstance(name, str) and name.startswith(NAME)):
        return document
    is_of_checker = "expect" in document or name.removeprefix(NAME) in _EXPECTED_BY_KIND
    return with_omitted(document, {"protocol_defaults": "declared"}) if is_of_checker else document


def expectation_of(scenario: Scenario) -> Expectation | None:
    """Return what the scenario expects, or None.

    Counterexamples of version 2.1.0 have no `expect`, so their expectation follows from the kind of failure in their name.
    """
    kind = scenario.name.removeprefix(NAME)
    if scenario.expect is None and scenario.name.startswith(NAME) and kind in _EXPECTED_BY_KIND:
        return Expectation(what=_EXPECTED_BY_KIND[kind], by_s=scenario.duration_s or 0.0)
    return scenario.expect
