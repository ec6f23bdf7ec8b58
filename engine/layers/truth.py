"""Computes the ground truth: the correct spanning tree and virtual ring, from a view of the whole network.

Each partition has a breadth-first tree under the configured root, or else under its smallest node, with ties broken by
node order. Its ring is the walk around that tree. If nodes may take any neighbour that is closer to the root as their
parent, the correct tree is the tree that they have built (`follow_parents` of the spanning tree). Judges compare the
state with all this. The code keeps to the subset of Python that compiles: the interpreted engine runs it on lists, and
the compiled engine on arrays.
"""

from bisect import bisect_left
from collections.abc import Sequence
from itertools import chain
from typing import Any, NamedTuple

from engine.core.declare import NONE, Column, Table

LEFT_OUT = 2  # in `works`: frames get through, but the limit on a node's links leaves this link out


class Truth(NamedTuple):
    """The legitimate structure of a network. v: node, j: one of its slots, k: one of its ring positions.

    A layer whose judge declares a `truth` of its own finds that under its key, as its state: `truth.pubsub`.
    """

    peer: Table[int]  # [v][j]: the neighbour
    back: Table[int]  # [v][j]: the neighbour's slot that leads back
    works: Table[int]  # [v][j]: whether frames get through; may be LEFT_OUT
    alive: Column[int]
    up: Table[int]  # [v][j]: whether both ends use the link
    part: Column[int]  # [v]: its partition, of which 0 is the largest; NONE if v has failed
    root: Column[int]  # [v]: the root of its tree
    dist: Column[int]  # [v]: hops to the root
    parent: Column[int]  # [v]: a node, or NONE
    slot: Column[int]  # [v]: the slot of its parent, or NONE
    below: Column[int]  # [v]: nodes in the subtree, itself included
    length: Column[int]  # [v]: the length of its ring
    size: Column[int]  # [v]: how many ring positions it has
    ring: Column[int]  # [v]: where its ring begins in `owner` and `visit`
    pos: Table[int]  # [v][k]: ring position
    owner: Column[int]  # [ring[v] + p]: the node at position p of v's ring
    visit: Column[int]  # [ring[v] + p]: which of that node's positions it is: pos[owner][visit] == p
    order: Column[
        int
    ]  # the live nodes, tree after tree, each from the root down; the remaining entries are NONE
    changed: Column[int]  # [0]: whether the latest update changed any parent
    spare: Column[int]  # scratch: 2n + 1 entries
    # [v][j]: whether this direction is good, even if `works` has only the links in use; for the neighbourhood's judge
    good_links: Table[int] = ()  # type: ignore[assignment]


def structure(
    peers: Sequence[Sequence[int]],
    works: Sequence[Sequence[int]],
    alive: Sequence[int],
    *,
    root: int,
    most: int,
    good_links: Sequence[Sequence[int]] | None = None,
) -> Truth:
    """Compute the ground truth for the interpreted engine.

    `works` says for each slot whether frames get through. `root` and `most` are as for `work_out`.
    Without `good_links`, no further link is expected to be in use.
    """
    n, slots = len(peers), [{w: j for j, w in enumerate(row)} for row in peers]
    back = [[slots[w][v] for w in row] for v, row in enumerate(peers)]
    # Fields have one entry for each node, except those that the next lines replace. `work_out` fills in the values.
    made: dict[str, Any] = {name: [0] * n for name in Truth._fields}
    made |= {name: [0] * (2 * n + 1) for name in ("owner", "visit", "spare")}
    made |= {"peer": peers, "back": back, "works": works, "alive": alive}
    made |= {"up": [[0] * len(row) for row in peers], "pos": [[0] * max(1, len(row)) for row in peers]}
    made["good_links"] = made["up"] if good_links is None else good_links
    truth = Truth(**made)
    work_out(truth, root, most)
    return truth


def parts(truth: Any) -> list[list[int]]:
    """Return the nodes of each partition, the largest partition first, and each from its root down."""
    found: list[list[int]] = [[] for _ in range(1 + max(truth.part, default=NONE))]
    for v in truth.order:
        if v != NONE:
            found[truth.part[v]].append(v)
    return found


def completed(
    peers: Sequence[Sequence[int]],
    works: Sequence[Sequence[int]],
    alive: Sequence[int],
    used: Sequence[Sequence[int]],
    most: int,
) -> list[list[int]]:
    """Return a copy of `works` in which links beyond the limit of `most` per node are marked LEFT_OUT.

    `peers`, `works` and `used` give for each node and slot the neighbour, whether frames get through, and whether the node
    uses the link. Many choices of links are legitimate, so this one follows the nodes: it keeps the working links that both
    ends use, then links that join partitions, and then all others whose ends have room.
    """
    found = [list(map(int, row)) for row in works]
    # Collect the links that work both ways as (node, its slot, neighbour, the neighbour's slot), all LEFT_OUT at first.
    links = []
    for v, row in enumerate(peers):
        for j, w in enumerate(row):
            if v < w and alive[v] and alive[w] and works[v][j]:
                i = bisect_left(peers[w], v)
                if peers[w][i : i + 1] != [v]:  # mobile nodes reuse slots, which are then not in node order
                    i = peers[w].index(v)
                if works[w][i]:
                    links.append((v, j, w, i))
                    found[v][j] = found[w][i] = LEFT_OUT
    # `room` is how many more links each node may use, and `above` is the union-find forest of the links kept so far.
    room, above = [most] * len(peers), list(range(len(peers)))

    def top(v: int) -> int:
        """Return the representative of v's partition (union-find with path halving)."""
        while above[v] != v:
            above[v] = above[above[v]]
            v = above[v]
        return v

    in_use = ((v, j, w, i) for v, j, w, i in links if used[v][j] and used[w][i])
    # The generator is lazy, so it sees the partitions as the loop below merges them.
    joining = ((v, j, w, i) for v, j, w, i in links if top(v) != top(w))
    for v, j, w, i in chain(in_use, joining, links):
        if found[v][j] == LEFT_OUT and room[v] and room[w]:
            found[v][j] = found[w][i] = 1
            room[v], room[w] = room[v] - 1, room[w] - 1
            above[top(v)] = top(w)
    return found


# --- functions in the subset of Python that compiles


def entry_at(truth: Truth, top: int, p: int, column: Any) -> Any:
    """Return the value of the per-position field `column` at position p of the ring with the root `top`; p wraps around."""
    place = truth.ring[top] + p % max(1, truth.length[top])
    return column[truth.owner[place]][truth.visit[place]]


def work_out(truth: Truth, root: int, most: int) -> None:
    """Compute the fields of `truth` from `up` on: the links in use, the partitions, the trees and the rings.

    `root` is the configured root, or NONE. `most` is the number of links that a node may use.
    """
    # `found` counts the nodes that are already in a tree.
    order, found = truth.order, 0
    choose_links(truth, most)
    for v in range(len(order)):
        order[v], truth.part[v], truth.root[v], truth.dist[v] = NONE, NONE, NONE, 0
        truth.parent[v], truth.slot[v], truth.below[v], truth.length[v], truth.size[v] = NONE, NONE, 1, 0, 0
    # The configured root grows its tree first. Each remaining partition gets its smallest node as the root.
    if root != NONE and truth.alive[root]:
        found = grow(truth, root, found)
    for v in range(len(order)):
        if truth.alive[v] and truth.root[v] == NONE:
            found = grow(truth, v, found)
    number_parts(truth)


def choose_links(truth: Truth, most: int) -> None:
    """Set `truth.up` for the links that work in both directions between live nodes.

    If a node has more than `most` links, and `completed` has not chosen among them, links are chosen greedily in the
    order of (smaller node, larger node).
    """
    # `left[v]` is how many more links v may use, and `back[j]` is the neighbour's slot for the same link.
    alive, left, too_many = truth.alive, truth.spare, False
    for v in range(len(alive)):
        peer, back, works, up, used = truth.peer[v], truth.back[v], truth.works[v], truth.up[v], 0
        for j in range(len(peer)):
            w = peer[j]
            up[j] = 1 if alive[v] and alive[w] and works[j] == 1 and truth.works[w][back[j]] == 1 else 0
            used += up[j]
        too_many = too_many or used > most
        left[v] = most
    if too_many:
        for v in range(len(alive)):
            peer, back, up = truth.peer[v], truth.back[v], truth.up[v]
            for j in range(len(peer)):
                w = peer[j]
                if v < w and up[j] == 1:
                    if left[v] > 0 and left[w] > 0:
                        left[v] -= 1
                        left[w] -= 1
                    else:
                        up[j] = truth.up[w][back[j]] = 0


def grow(truth: Truth, top: int, begin: int) -> int:
    """Compute the breadth-first tree under the root `top`, and its ring positions.

    Write the tree's nodes to `truth.order` from index `begin` on, and return the index after the last of them.
    """
    order, root, dist = truth.order, truth.root, truth.dist
    order[begin], root[top] = top, top
    # The entries of `order` from i up to `end` are the queue of the breadth-first search.
    i, end = begin, begin + 1
    while i < end:
        v = order[i]
        peer, up = truth.peer[v], truth.up[v]
        for j in range(len(peer)):
            w = peer[j]
            if up[j] == 1 and root[w] == NONE:
                order[end], root[w], dist[w] = w, top, dist[v] + 1
                end += 1
        i += 1
    for i in range(begin + 1, end):
        v = order[i]
        truth.slot[v] = first_closer(truth, v)
        truth.parent[v] = truth.peer[v][truth.slot[v]]
    walk(truth, begin, end)
    return end


def is_closer(truth: Truth, v: int, j: int) -> bool:
    """Whether slot j of v leads to a neighbour that is closer to the root."""
    return j != NONE and truth.up[v][j] == 1 and truth.dist[truth.peer[v][j]] == truth.dist[v] - 1


def first_closer(truth: Truth, v: int) -> int:
    """Return v's first slot that leads to a neighbour closer to the root. Every node except a root has such a slot."""
    peer, up, above, j = truth.peer[v], truth.up[v], truth.dist[v] - 1, 0
    while up[j] == 0 or truth.dist[peer[j]] != above:
        j += 1
    return j


def walk(truth: Truth, begin: int, end: int) -> None:
    """Compute the ring positions of the tree whose nodes are `order[begin:end]`.

    A node's positions are p, p+2c1, p+2(c1+c2), …, where ci is the number of nodes in the subtree of its i-th child.
    """
    order, owner, visit, parent, below = truth.order, truth.owner, truth.visit, truth.parent, truth.below
    first, ring = truth.spare, 2 * begin  # fewer than two positions a node: rings never overlap
    for i in range(begin, end):
        below[order[i]] = 1
    # Add up the subtree sizes (`below`), from the leaves to the root.
    for i in range(end - 1, begin, -1):
        below[parent[order[i]]] += below[order[i]]
    # From the root down, give each node a position before each child's subtree, and one after the last. `first` is a
    # node's first position. `owner` and `visit` map a position back to its node, and to its index k at that node.
    first[order[begin]] = 0
    for i in range(begin, end):
        v = order[i]
        peer, up, pos, p, k = truth.peer[v], truth.up[v], truth.pos[v], first[v], 0
        for j in range(len(peer)):
            w = peer[j]
            if up[j] == 1 and parent[w] == v:
                pos[k], owner[ring + p], visit[ring + p], first[w] = p, v, k, p + 1
                p += 2 * below[w]
                k += 1
        if i > begin or k == 0:  # the root's last visit is its first position again
            pos[k], owner[ring + p], visit[ring + p] = p, v, k
            k += 1
        truth.size[v], truth.length[v], truth.ring[v] = k, 2 * (end - begin - 1), ring


def walk_again(truth: Truth) -> None:
    """Recompute the ring positions of all trees, after parents have changed."""
    for top in range(len(truth.root)):
        if truth.root[top] == top:
            # A ring starts at twice the index at which its tree starts in `truth.order`.
            begin = truth.ring[top] // 2
            walk(truth, begin, begin + truth.below[top])


def number_parts(truth: Truth) -> None:
    """Set `truth.part` to each node's partition number: 0 for the largest, with ties broken by the smallest node.

    This is a counting sort by size. The size of a partition is that of its root's subtree, `below[root]`.
    """
    part, root, below, larger, before = truth.part, truth.root, truth.below, truth.spare, 0
    for size in range(len(part) + 1):
        larger[size] = 0
    for v in range(len(part)):
        if root[v] == v:
            larger[below[v]] += 1
    for size in range(len(part), 0, -1):
        count = larger[size]
        larger[size] = before  # from here on: the number of the next partition of this size
        before += count
    for v in range(len(part)):
        top = root[v]
        if top != NONE:
            if part[top] == NONE:
                part[top] = larger[below[top]]
                larger[below[top]] += 1
            part[v] = part[top]
