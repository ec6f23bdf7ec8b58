"""Spreads advertisements over the spanning tree, so that a broker knows which link leads to which publishers.

An advertisement is a set of attribute hashes, as 31 bits. It may cover more than its publisher publishes, never less. A
filter overlaps it if the filter's key is in the set. A node's entry for itself is its own advertisement, with the time at
which that last grew. One lease later its keys are established: the subscriptions for them have arrived.

A layer with the key `filters` that uses this declares these fields, and adds ADVERTISEMENTS to its parameters:

    advertised: Annotated[Table[int], "node", ADVERTISED]           0: nothing
    advertised_behind: Annotated[Table[int], "node", BEHIND]
    advertised_s: Annotated[Table[float], "node", RENEWED]
    established: Annotated[Table[int], "1", ESTABLISHED]
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Int, Net, NodeId, Param, Seconds, Slot
from engine.layers.by_content import key_of
from engine.layers.filters import slot_towards
from engine.layers.neighbourhood import slots
from engine.layers.spanning_tree import is_tree
from engine.layers.truth import Truth

BITS = 31
ADVERTISED = Int("advertised keys", 0, (1 << BITS) - 1, needs="advertisements")
ESTABLISHED = Int("established keys", 0, (1 << BITS) - 1, needs="advertisements")
BEHIND = Slot("link towards the publisher", needs="advertisements")
RENEWED = Seconds("advertisement renewed", needs="advertisements")
ADVERTISEMENTS = Param(
    "advertisements",
    0,
    "Advertisements",
    "1: publishers advertise what they publish, and subscriptions travel only towards them.",
    0,
    1,
)


class Adv(NamedTuple):
    """Announces that node `who` publishes events with these keys."""

    who: Annotated[int, NodeId("publisher")]
    keys: Annotated[int, Int("keys", 0, (1 << BITS) - 1)]


def overlaps(st: Any, keys: int, f: int) -> bool:
    """Whether filter f can match an event whose attribute hashes (keys) are in the bit set `keys`.

    A key is stored as the bit with the index key % BITS, so the answer may be a false positive.
    """
    return key_of(st, f) != NONE and keys >> key_of(st, f) % BITS & 1 == 1


def is_advertised_behind(st: Any, v: int, j: int, f: int) -> bool:
    """Whether a publisher behind slot j of node v has advertised events that may match filter f."""
    for who in range(st.env.n):
        if (
            who != v
            and st.filters.advertised_behind[v][who] == j
            and overlaps(st, st.filters.advertised[v][who], f)
        ):
            return True
    return False


def advertise(st: Any, net: Net, v: int, event: int) -> bool:
    """Add the attribute hashes (keys) of an event to publisher v's advertisement, and spread it if it has grown.

    Return whether all these keys are established: advertised long enough ago for the subscriptions to have arrived.
    """
    table, keys = st.filters, 0
    for i in range(len(st.content.keys[event])):
        if st.content.keys[event][i] != NONE:
            keys |= 1 << st.content.keys[event][i] % BITS
    if keys & table.advertised[v][v] != keys:
        table.advertised[v][v] |= keys
        table.advertised_s[v][v] = net.now()
        spread_advertisement(st, net, v, NONE, v)
    return bool(keys & table.established[v][0] == keys)


def spread_advertisement(st: Any, net: Net, v: int, back: int, who: int) -> None:
    """Send v's copy of the advertisement of node `who` over every tree link except slot `back`."""
    for j in slots(st, v):
        if j != back and is_tree(st, v, j) and st.filters.advertised[v][who] != 0:
            net.unicast(v, j, Adv(who, st.filters.advertised[v][who]))


def take_advertisement(st: Any, net: Net, v: int, j: int, m: Adv) -> int:
    """Store and forward a publisher's advertisement, which is a bit set of the attribute hashes (keys) of its events.

    Return the keys that v did not yet know to be published behind slot j, as bits. Within half a lease an entry only
    grows, so that no ADV goes round a cycle while the tree is being repaired.
    """
    table, now = st.filters, net.now()
    old: int = table.advertised[v][m.who]
    is_recent = abs(now - table.advertised_s[v][m.who]) <= st.par.lease_s / 2
    # A recent entry already has all the keys of this message.
    if is_recent and m.keys | old == old:
        return 0
    # If the publisher was behind another link before, all its keys are new behind this link.
    new = (m.keys | old) - old if table.advertised_behind[v][m.who] == j else m.keys
    table.advertised[v][m.who] = m.keys | old if is_recent else m.keys
    table.advertised_behind[v][m.who], table.advertised_s[v][m.who] = j, now
    spread_advertisement(st, net, v, j, m.who)
    return new


def age_advertisements(st: Any, v: int, now: float) -> None:
    """Delete expired advertisements, and mark v's own keys as established if they have not grown for one lease.

    An advertisement with a time in the future is deleted too, because only a memory fault can have written it.
    """
    for who in range(st.env.n):
        age = now - st.filters.advertised_s[v][who]
        if age < 0.0 or (who != v and age > st.par.forget_s):
            st.filters.advertised[v][who], st.filters.advertised_s[v][who] = 0, 0.0
    # After one lease, the subscriptions for the advertised keys have had time to arrive.
    if now - st.filters.advertised_s[v][v] > st.par.lease_s:
        st.filters.established[v][0] = st.filters.advertised[v][v]


def count_wrong_advertisements(st: Any, truth: Truth, wrong: Any) -> None:
    """Add each node's incorrect advertisements to `wrong`.

    For each publisher in its partition, a node must know all established keys, no keys that are not advertised, and the
    link towards the publisher.
    """
    table = st.filters
    for node in range(st.env.n):
        for who in range(st.env.n if truth.alive[node] else 0):
            # These are bit sets: the stored `keys` must include `least`, and must be a subset of `most`.
            keys, least, most = table.advertised[node][who], 0, 0
            if truth.part[who] == truth.part[node]:
                least, most = table.established[who][0], table.advertised[who][who]
            if keys & least != least or keys & most != keys:
                wrong[node] += 1
            elif keys != 0 and who != node:
                wrong[node] += table.advertised_behind[node][who] != slot_towards(truth, node, who)
