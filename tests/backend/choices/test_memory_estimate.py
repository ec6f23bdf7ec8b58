"""A proposal whose radio cannot fit into the memory of a session is refused before the signals are computed."""

import pytest

from backend.choices.proposal import propose
from backend.choices.unavailable import unavailable
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.radios.propagation import Propagation

NODES = 100
DOCUMENT = {
    "version": 1,
    "duration_s": 60,
    "protocol": {"name": "flooding"},
    "radio": {"kind": "log-distance"},
    "topology": {"kind": "geometric", "n": NODES, "side_m": 150, "range_m": 45},
}
SMALL = Settings(session_mb=200).model_copy(update={"session_mb": 1.0})
"""Room for 2,000 of the 4,950 pairs of nodes, all of which may hear each other."""


@pytest.mark.parametrize("chosen", ["network", "radio"])
def test_a_radio_that_needs_too_much_memory_is_refused_with_a_suggested_fix(chosen, monkeypatch):
    computed, mean_powers = [], Propagation.mean_powers
    monkeypatch.setattr(Propagation, "mean_powers", lambda *a: computed.append(len(a[3])) or mean_powers(*a))
    proposal = propose(DOCUMENT, chosen, SMALL, fit_power=True)
    assert "not enough memory" in proposal.problem.message
    assert max(computed) < NODES * (NODES - 1) / 2
    assert propose(DOCUMENT | proposal.way_out.change, chosen, SMALL).problem is None


def test_the_memory_limit_for_a_radio_follows_the_server_settings():
    with pytest.raises(ScenarioError, match="not enough memory"):
        unavailable(DOCUMENT, SMALL)
    assert propose(DOCUMENT, "radio", Settings()).problem is None
