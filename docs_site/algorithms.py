"""Maps each step of the PSVR paper's algorithms to the code, for the protocol's page."""

import inspect

from docs_site.markup import blocks, plain, table
from engine.protocols import psvr

# For each algorithm: a step, the function that performs it, and the text by which a reader finds it in that function.
STEPS = {
    "Algorithm 1: subscribing": (
        ("subscribe: ignore a channel that is in C_S", "on_subscribe", "deviation 7"),
        ("Add the channel to C_S", "on_subscribe", "1 << m.channel"),
        ("Let TIMER_SUB expire at once", "on_subscribe", "deviation 8"),
        ("TIMER_SUB: expire again after δ_S", "renew_when_due", "renew(st, net, v)"),
        ("Broadcast a SUB", "renew", "net.broadcast"),
        ("Reception of a SUB: stop if r = v", "on_sub", "m.previous == v"),
        ("Loop over the channels", "on_sub", "erratum 1"),
        ("Call UpdSn", "on_sub", "update_next"),
        ("Remove C_S from C", "on_sub", "rest ="),
        ("Forward the SUB if v has channels left and a child", "on_sub", "has_child"),
    ),
    "Algorithm 2: publications": (
        ("publish: call handlePub for the whole ring", "on_publish", "handle_pub"),
        ("Reception of a PUB: deliver it if c ∈ C_S", "on_pub", "net.deliver"),
        ("Call handlePub", "on_pub", "handle_pub"),
        ("handlePub: loop over the positions p", "handle_pub", "erratum 2a"),
        ("Look up nextS", "handle_pub", "next_s ="),
        ("Call calcNewEP", "handle_pub", "new_ep ="),
        ("Test nextS with isBetween", "handle_pub", "erratum 2b"),
        ("Find the goal with getPosClosestTo", "handle_pub", "closest"),
        ("Call sendOnRing", "handle_pub", "net.unicast"),
        ("calcNewEP: find epIndex", "calc_new_ep", "ep_index ="),
        ("Return that position or maxEp", "calc_new_ep", "in_open"),
    ),
    "Algorithm 3: unsubscriptions": (
        ("UpdSn: loop over the subscriber's positions", "on_sub", "range(m.size)"),
        ("Test each entry with isBetween, and set ns and t_s", "update_next", "erratum 3"),
        ("Otherwise, if the entry is stale, keep the closest nstmp", "update_next", "elif"),
        ("TIMER_CLEAN: loop over the entries", "clean", "for k in each"),
        ("Test isStale with T_w/back", "clean", "> forget"),
        ("Replace ns with nstmp, and reset t_s and nstmp", "clean", "ns[k], t_s[k], nstmp[k] ="),
    ),
}


def steps(protocol: str) -> str:
    """Return a table for each algorithm of a protocol's paper, or nothing. Raises ValueError if the code has changed."""
    if protocol != psvr.PSVR.name:
        return ""
    return blocks(
        "*Code* opens on Algorithm 2, unless the run is paused in another rule. A line with the mark `guard` is not in "
        "the paper: it protects against faults and message storms. With `rule = as-printed`, `handle_pub` hands over to "
        "`handle_pub_as_printed`, which has both errors. The engine restarts the two periodic timers.",
        *(table((title, "function", "look for"), map(_row, rows)) for title, rows in STEPS.items()),
        "Ringcast adds a third rule for shortcuts, which the paper does not have: with "
        "[`shortcuts = on-path`](../psvr2.md#on-path-shortcuts), a publication in a correct network never needs more "
        "transmissions than on the tree.",
    )


def _row(step: tuple[str, str, str]) -> tuple[str, str, str]:
    text, function, code = step
    if code not in inspect.getsource(getattr(psvr, function)):
        raise ValueError(f"psvr.{function} no longer contains {code!r}, so correct STEPS in {__name__}.")
    return plain(text), f"`{function}`", f"`{code}`"
