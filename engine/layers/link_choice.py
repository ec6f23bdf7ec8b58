"""Chooses the links that a node keeps if it has more than C_N candidates, and writes its group into its hello.

Every period a node orders its candidates by what their link is needed for, then by measured quality, and wants the first
C_N. Links in use come before unused links of the same need, so a link is never replaced only because another is better.
Such a hello has `bar = GROUPED`, and its list ends in a TRAILER: group, branch, depth, status, parent, and whether the
sender has room for another link. See `engine.layers.groups` for the groups.

Links can keep changing if messages take longer than a hello period.
"""

from engine.core.declare import NONE, TRAILER, Ints
from engine.layers.groups import (
    FULL,
    LONG_PATIENCE,
    OPEN,
    PATIENCE,
    READY,
    Hood,
    follow_parent,
    may_join,
    offer,
    standing,
)

GROUPED = -2  # outside the range that a fault writes, so no fault starts groups where the limit does not bind
# The levels of need for a link, from the lowest. The neighbour has room (FREE), has not yet answered a request (PROPOSED),
# or wants the link (WILLING). The link is in use (USED). The neighbour wants to become a child over a new link (ASKING) or
# over a link in use (JOINING). The remaining levels are links of the group's tree.
USELESS, FREE, PROPOSED, WILLING, USED, ASKING, JOINING, PARENT, CHILD, NEW_PARENT = range(10)
SCORES = 1 << 20
PRIORITIES = 16 * SCORES


def score(hood: Hood, v: int, j: int) -> int:
    """Return the score of a link: its measured quality, if any, and a tie-breaker that both ends derive from their ids.

    Ties in node order would make all nodes ask the same few neighbours, and would split a dense network into cliques.
    """
    w = hood.peer[v][j]
    quality = hood.quality[v][j] if len(hood.quality[v]) > 0 else 0
    # The multipliers only scramble the ids. The remainder is below 1024, so the quality always decides first.
    return int(quality * 1024 + ((v + 1) * (w + 1) * 40503 + (v ^ w) * 2477) % 1021)


def better_parent(hood: Hood, v: int, n: int) -> int:
    """Return the slot of the best neighbour that v may take as its new parent in the group's spanning tree, or NONE.

    Links in use come first, then neighbours that want the link, then the smallest group and branch. An unused link is
    considered only after v has waited for some periods. n is the number of nodes.
    """
    is_patient = hood.waited[v] >= (LONG_PATIENCE if hood.status[v] <= FULL else PATIENCE)
    best, best_key = NONE, (0, 0, 0, 0)
    for j in range(hood.degree[v]):
        if (is_patient or hood.up[v][j] == 1) and may_join(hood, v, j, n):
            # `theirs` is 1 if the neighbour hears v, and 2 if it also wants the link.
            agreed = hood.up[v][j] + hood.theirs[v][j]
            key = (agreed, 0 - hood.heard_group[v][j], 0 - hood.heard_branch[v][j], score(hood, v, j))
            if key > best_key:
                best, best_key = j, key
    return best


def need(hood: Hood, v: int, j: int, target: int) -> int:
    """Return how much v needs the link at slot j, as a level from USELESS to NEW_PARENT; links with high levels are kept.

    `target` is the slot of the neighbour that v wants as its new parent. `theirs` is 2 if the neighbour wants the link.
    """
    if hood.theirs[v][j] != 2:
        # If the neighbour has room, the level is FREE, or PROPOSED (FREE + 1) if v has already asked for the link.
        return USELESS if hood.free[v][j] == 0 else FREE + hood.want[v][j]
    if j == target:
        return NEW_PARENT
    group, status = hood.heard_group[v][j], hood.status[v]
    # The neighbour can become v's child if it is in a larger group or branch, and neither node is frozen (READY or less).
    is_later_branch = group == hood.group[v] and hood.heard_branch[v][j] > hood.branch[v] and status == OPEN
    can_join = min(status, hood.heard_status[v][j]) > READY and (group > hood.group[v] or is_later_branch)
    if hood.up[v][j] == 0:
        return ASKING if can_join and hood.waited[v] >= PATIENCE else WILLING
    if hood.child[v][j] == 1:
        return CHILD
    if j == hood.via[v]:
        return PARENT
    return JOINING if can_join else USED


def keep_best(hood: Hood, v: int, target: int, most: int) -> int:
    """Mark the `most` links with the highest priority as wanted, and return how many of them are in use.

    A bisection finds the lowest priority that is kept, because sorting costs more at a node with hundreds of candidates.
    """
    # The buffer of the next hello, `outgoing`, serves as scratch space for the priorities.
    degree, priority, want, in_use = hood.degree[v], hood.outgoing[v], hood.want[v], hood.up[v]
    for j in range(degree):
        level = need(hood, v, j, target) if hood.candidate[v][j] == 1 else USELESS
        priority[j] = 0 if level == USELESS else level * SCORES + score(hood, v, j)
    low, high, above = 0, PRIORITIES, 0  # `above` links have a priority of at least `high`
    while high - low > 1 and above < most:
        middle, count = (low + high) // 2, 0
        for j in range(degree):
            count += priority[j] >= middle
        if count > most:
            low = middle
        else:
            high, above = middle, count
            # All useful links have a priority of at least SCORES, so they all fit.
            if middle <= SCORES:
                break
    # Links with exactly the priority `low` fill the remaining places, in slot order.
    ties, used = most - above, 0
    for j in range(degree):
        is_tie = ties > 0 and 0 < priority[j] == low
        ties -= is_tie
        want[j] = 1 if is_tie or priority[j] >= high else 0
        # A link is used if both ends want it; `theirs` is 2 if the neighbour does.
        in_use[j] = 1 if want[j] == 1 and hood.theirs[v][j] == 2 else 0
        used += in_use[j]
    return used


def choose(hood: Hood, v: int, n: int, most: int, oldest: float) -> int:
    """Choose at most `most` links and a parent for v, write its next hello to `outgoing`, and return the hello's length.

    n is the number of nodes, and neighbours last heard before the time `oldest` are left out. The hello lists each
    neighbour as 2·node, plus 1 if v wants the link, and ends with six fields about v's group. It asks the neighbour that v
    wants as its parent, but v drops another link for that neighbour only after it has agreed.
    """
    before = (hood.group[v], hood.branch[v], hood.depth[v], hood.status[v])
    follow_parent(hood, v, n)
    target = better_parent(hood, v, n)
    used = keep_best(hood, v, target, most)
    # The chosen neighbour becomes the parent (`via`) as soon as the link to it is in use.
    if target != NONE and hood.up[v][target] == 1:
        hood.via[v] = target
        hood.group[v], hood.branch[v], hood.depth[v] = offer(hood, v, target)
    if hood.group[v] != before[0]:
        hood.waited[v] = 0
    # `waited` counts the periods in which an unused link has led to another group or branch (`differs`).
    hood.status[v], differs = standing(hood, v, most)
    hood.waited[v] = min(hood.waited[v] + 1, LONG_PATIENCE) if differs else 0
    hood.has_news[v] = 0 if before == (hood.group[v], hood.branch[v], hood.depth[v], hood.status[v]) else 1
    row, size, via = hood.outgoing[v], 0, hood.via[v]
    for j in range(hood.degree[v]):
        if hood.last[v][j] >= oldest and (len(hood.trusted[v]) == 0 or hood.trusted[v][j] == 1):
            row[size] = 2 * hood.peer[v][j] + (1 if j == target else hood.want[v][j])
            size += 1
    # The six fields are group, branch, depth, status, parent, and whether v has room for another link.
    row[size], row[size + 1], row[size + 2] = hood.group[v], hood.branch[v], hood.depth[v]
    row[size + 3], row[size + 4] = hood.status[v], NONE if via == NONE else hood.peer[v][via]
    row[size + 5] = 1 if used < most else 0
    return size + TRAILER


def note_group(hood: Hood, v: int, j: int, heard: Ints, size: int) -> int:
    """Store the group fields at the end of a hello from slot j, and return the number of nodes that the hello lists."""
    size -= TRAILER
    if (
        size < 0 or len(hood.free[v]) == 0
    ):  # only a faulty sender has a group in a network that is not crowded
        return 0
    # The fields are the sender's group, branch, depth, status and parent, and whether it has room for another link.
    hood.heard_group[v][j], hood.heard_branch[v][j] = heard[size], heard[size + 1]
    hood.heard_depth[v][j], hood.heard_status[v][j] = heard[size + 2], heard[size + 3]
    hood.child[v][j] = 1 if heard[size + 4] == v else 0
    hood.free[v][j] = 1 if heard[size + 5] == 1 else 0
    return size
