"""In the exercise on leases, a route ends when its subscriber has left, whatever else happens in the network."""

import pytest

from engine.check.verdict import verdict
from engine.scenario.scenario import load_scenario
from tests.backend.lessons.test_exercises import BITS, LEASES, code, judged, registered
from tests.engine.support import long_unless

pytestmark = pytest.mark.usefixtures("own_registry")
POSITIVE = "if st.routes.behind[v][c][j] > 0:"
SEND, RENEW = "net.unicast(v, j, m)", "st.routes.behind[v][m.channel][j] = 3"
PUB, PUBLISH = "def on_pub(st, net, v, j, m):\n", "def on_publish(st, net, v, j, m):\n"
EXTEND = (
    "ROUTES = ",
    "def extend(st, v, c, j):\n    if st.routes.behind[v][c][j] > 0:\n        st.routes.behind[v][c][j] = 3\nROUTES = ",
)
SENDING_RENEWS = (SEND, f"{SEND}; {RENEW}")
BY_TRAFFIC, BY_ITSELF = "Publications keep the route", "Every route must end"


def counts_down_if(condition):
    """Return the edit with which the solution counts a lease down only under this extra condition."""
    return POSITIVE, f"{POSITIVE[:-1]} and {condition}:"


WRONG = {
    "the publisher extends its routes": (
        BY_TRAFFIC, PUBLISH, PUBLISH + "    for k in slots(st, v):\n        extend(st, v, m.channel, k)\n", *EXTEND,
    ),
    "a publication extends the route back": (BY_TRAFFIC, PUB, PUB + "    extend(st, v, m.channel, j)\n", *EXTEND),
    "a publication saves a route in its last period": (
        BY_TRAFFIC, SEND, f"{SEND}; st.routes.behind[v][m.channel][j] = max(2, st.routes.behind[v][m.channel][j])",
    ),
    "a publication extends the next channel": (
        BY_TRAFFIC, SEND, f"{SEND}; extend(st, v, (m.channel + 1) % st.env.channels, j)", *EXTEND,
    ),
    "a renewal extends all channels": (
        BY_ITSELF, RENEW, RENEW + "\n    for c in range(st.env.channels):\n        extend(st, v, c, j)", *EXTEND,
    ),
    "a renewal extends all slots": (
        BY_ITSELF, RENEW, RENEW + "\n    for k in slots(st, v):\n        extend(st, v, m.channel, k)", *EXTEND,
    ),
    "a sent renewal extends the route": (BY_ITSELF, "Sub(c))", "Sub(c)); extend(st, v, c, j)", *EXTEND),
    "a renewal returns to its sender": (BY_ITSELF, "k != j and ", ""),
    "channels share a lease": (BY_ITSELF, RENEW, RENEW + "; extend(st, v, m.channel ^ 4, j)", *EXTEND),
    "a subscriber keeps its routes": (BY_ITSELF, *counts_down_if("not is_subscribed(st, v, c)")),
    "the last channel never ends": (BY_ITSELF, *counts_down_if("c < 7")),
    "the last slot never ends": (BY_ITSELF, *counts_down_if("j < 22")),
    "the routes of one node never end": (BY_ITSELF, *counts_down_if("v != 20")),
    "publications extend what a table cancels": ("The check blocked your renewals", *SENDING_RENEWS, *BITS[:6],
        "    st.routes.behind[v][m.channel][j] = 3\n", BITS[7] + "\n"),
}  # fmt: skip
SAMPLE = ("a renewal returns to its sender", "publications extend what a table cancels")
"""Each other wrong answer fails for the same reason as one of these, or as `SENDING_RENEWS`."""
RIGHT = {
    "a lease of six periods": ('", 0, 3)', '", 0, 6)', "[j] = 3", "[j] = 6"),
    "only routes in the tree count down": counts_down_if("is_tree(st, v, j)"),
    "a subscriber also answers a publication with a renewal": (
        "m.channel, m.publication)\n    if", "m.channel, m.publication)\n        net.unicast(v, j, Sub(m.channel))\n    if",
    ),
    "publications always climb to the root": (
        "is_tree(st, v, j) and st.routes.behind[v][m.channel][j] > 0",
        "is_tree(st, v, j) and (j == st.tree.parent[v] or st.routes.behind[v][m.channel][j] > 0)",
        "is_tree(st, v, j) and is_wanted", "j == st.tree.parent[v] and is_wanted",
    ),
}  # fmt: skip


@pytest.mark.slow
def test_an_answer_whose_publications_extend_leases_gets_a_counterexample():
    report = judged(LEASES, code(LEASES, "solution", *SENDING_RENEWS), cases=1)
    assert (report.outcome, report.failure.kind) == ("failed", "stale route")
    assert BY_TRAFFIC in report.sentence
    scenario = report.failure.scenario
    found = verdict(load_scenario(scenario))
    assert (found.fails, found.node) == (True, scenario["expect"]["node"])
    right = registered(code(LEASES, "solution", "my-leases", "right"))
    assert not verdict(load_scenario(scenario | {"protocol": {"name": right}})).fails


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title in SAMPLE, title) for title in WRONG])
def test_the_grader_fails_an_answer_whose_routes_persist_after_subscription_renewals_stop(title):
    words, *edits = WRONG[title]
    report = judged(LEASES, code(LEASES, "solution", *edits), cases=1)
    assert (report.outcome, words in report.sentence) == ("failed", True), report.sentence


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title == "a lease of six periods", title) for title in RIGHT])
def test_an_alternative_correct_lease_implementation_passes(title):
    report = judged(LEASES, code(LEASES, "solution", *RIGHT[title]), cases=1)
    assert report.outcome == "passed", report.sentence
