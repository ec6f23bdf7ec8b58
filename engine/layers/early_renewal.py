"""Lets a subscriber announce its new ring positions at once, instead of waiting for the end of its lease.

This is Ringcast's addition to PSVR and RingPS; their papers renew only once per lease. After the ring has been renumbered,
the tables hold the subscribers' old positions, and publications are lost until the next renewal. With `early_renewals`, a
subscriber whose positions or ring length have changed also renews in each of the next clean periods. One renewal is often
not enough, because the rest of the ring may still be changing.

A node compares a checksum of its positions. A corrupted checksum or count causes at most `early_renewals` more renewals.
"""

from typing import Any

from engine.core.declare import Int, Param
from engine.layers.virtual_ring import own

MOST_RENEWALS = 10
MODULUS, MULTIPLIER = (1 << 31) - 1, 1_000_003  # of the checksum
EARLY_RENEWALS = Param(
    "early_renewals",
    0,
    "Early renewals",
    "Ringcast's addition, which is not in the paper: a subscriber whose ring positions have changed renews in "
    "so many clean periods in a row. 0: it waits for the end of its lease, as published.",
    0,
    MOST_RENEWALS,
)
RING_CHECKSUM = Int("checksum of the own positions", 0, MODULUS - 1, needs=EARLY_RENEWALS.name)
RENEWALS_LEFT = Int("early renewals left", 0, MOST_RENEWALS, needs=EARLY_RENEWALS.name)


def renews_early(st: Any, v: int) -> bool:
    """Return whether node v renews its subscriptions now, before the lease ends, because its ring positions have changed.

    A change starts a countdown of `early_renewals` calls that return True. Call this once per clean period, and only if
    `early_renewals` is above 0.
    """
    # Both are rows of one entry: the checksum of the ring positions at the last call, and the countdown.
    known, left = st.pubsub.ring_checksum[v], st.pubsub.renewals_left[v]
    checksum = st.ring.length[v]
    for k in own(st, v):
        checksum = (checksum * MULTIPLIER + st.ring.pos[v][k]) % MODULUS
    if checksum != known[0]:
        known[0], left[0] = checksum, st.par.early_renewals
    if left[0] == 0:
        return False
    left[0] = min(left[0], st.par.early_renewals) - 1
    return True
