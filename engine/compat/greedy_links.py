"""Selects links in node order, for plug-ins that copied the neighbourhood's rule `hello` from version 2.2.0 or earlier."""

from engine.layers.neighbourhood import NEVER, HoodState, slots, trusts


def narrow(st: HoodState, v: int, most: int) -> tuple[int, int]:
    """Limit node v to the first `most` links that it wants, and rebuild the neighbour list of its hello message.

    Return the length of that list, and the number of links that remain in use.
    """
    hood, wanted, size, used = st.hood, 0, 0, 0
    peer, last, want, in_use, said = hood.peer[v], hood.last[v], hood.want[v], hood.up[v], hood.said[v]
    for j in slots(st, v):
        wanted += want[j]
        if wanted > most:
            want[j], in_use[j] = 0, 0
        used += in_use[j]
        # The hello lists each trusted neighbour that has been heard. An entry packs the neighbour's number and,
        # in the lowest bit, whether v wants the link.
        if last[j] > NEVER and trusts(st, v, j):
            said[size] = 2 * peer[j] + want[j]
            size += 1
    return size, used
