"""Finds the pair of keys that holds the ends of the links in a JSON graph.

The same keys can also be attributes, such as the `source` of a measurement, or the times `from` and `to`. So a pair is
chosen by its values, which must name nodes, and the user is asked if several pairs fit.
"""

from collections.abc import Sequence
from itertools import chain
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.wording import listed
from engine.networks.formats.draft import Draft
from engine.networks.formats.json_nodes import plain_id
from engine.networks.formats.json_shapes import END_KEYS

Pair = tuple[str, str]
Fields = dict[str, Any]

_MIXED = (("source", "to"), ("from", "target"))
_NEEDS_EVIDENCE = ("a", "b")


class SeveralEnds(ScenarioError):
    """The error for links in which several pairs of keys name nodes. `choices` has the `--columns` for each pair."""

    def __init__(self, path: str, keys: Sequence[str], pairs: Sequence[Pair]) -> None:
        found = "; ".join(f'"{a}" and "{b}"' for a, b in pairs)
        allowed = "links with only one of these pairs"
        super().__init__(path, found, allowed, "ambiguous: several pairs of keys can be the ends of a link")
        roles = (dict(zip(pair, END_KEYS[0], strict=True)) for pair in pairs)
        self.choices = [tuple(role.get(key, "-") for key in keys) for role in roles]


def end_id(value: Any) -> Any:
    """Return the id or index in the value of a link's end. D3 replaces the ends by their nodes."""
    if isinstance(value, dict):
        value = next((value[key] for key in ("id", "index", "name") if key in value), value)
    return plain_id(value)


def keys_of_ends(links: Sequence[Fields], draft: Draft, columns: Sequence[str], what: str) -> list[Pair]:
    """Return the keys of the two ends for each link. `draft` has the listed nodes, and `what` is the file's name.

    `columns` gives the links' keys a role each, in the order in which the keys first appear.

    Raises: SeveralEnds if the user has to choose; ScenarioError for unsuitable `columns`.
    """
    keys = list(dict.fromkeys(chain(*links)))
    complete = [_pairs_in(link) for link in links]
    users = {
        pair: [link for link, pairs in zip(links, complete, strict=True) if pair in pairs]
        for pair in (*END_KEYS, *_MIXED)
    }
    users = {pair: having for pair, having in users.items() if having}
    fitting = _fitting(users, draft)
    if columns:
        chosen = _named(keys, columns)
    elif len(fitting) > 1 and any(len(set(pairs).intersection(fitting)) > 1 for pairs in complete):
        raise SeveralEnds(what, keys, fitting)
    else:
        chosen = next(iter(fitting), next((p for p in users if p != _NEEDS_EVIDENCE), END_KEYS[0]))
    # Links without the chosen pair may spell their ends differently, unless those keys are attributes of other links.
    attributes = {p for link in links if _has(link, chosen) for p in users if _has(link, p)}
    spellings = [p for p in users if p in fitting or p not in (*attributes, _NEEDS_EVIDENCE)]
    return [
        chosen if _has(link, chosen) else next((p for p in pairs if p in spellings), chosen)
        for link, pairs in zip(links, complete, strict=True)
    ]


def _has(link: Fields, pair: Pair) -> bool:
    return pair[0] in link and pair[1] in link


def _pairs_in(link: Fields) -> list[Pair]:
    """Return the pairs of keys that a link has. A mixed pair counts only in the absence of the pairs that it mixes."""
    pairs = [pair for pair in END_KEYS if _has(link, pair)]
    return pairs if set(pairs) - {_NEEDS_EVIDENCE} else [p for p in _MIXED if _has(link, p)] + pairs


def _fitting(users: dict[Pair, list[Fields]], draft: Draft) -> list[Pair]:
    """Return the pairs that name listed nodes in at least half of their links, or else could give ids of new nodes."""
    values = {pair: [[link[key] for key in pair] for link in having] for pair, having in users.items()}
    ids = {*draft.nodes, *draft.addresses}
    # Small numbers may be indices, but they may as well be times, so a pair that gives ids comes first.
    by_id, named = (
        {pair: [[str(end_id(x)) in names for x in ends] for ends in rows] for pair, rows in values.items()}
        for names in (ids, {*ids, *map(str, range(len(draft.ids)))})
    )
    fitting = _mostly_true(by_id) or _mostly_true(named)
    if fitting:
        # The list of nodes may be incomplete, so the most usual pair stays a rival if it names any listed node.
        usual = next(iter(named))
        return [usual, *fitting] if usual not in fitting and any(map(any, named[usual])) else fitting
    partly = [pair for pair, rows in named.items() if any(map(any, rows))]
    possible = [
        pair
        for pair, rows in values.items()
        if any(all(map(_may_be_id, ends)) for ends in rows)
        and (pair != _NEEDS_EVIDENCE or pair in partly or not draft.ids)
    ]
    return [pair for pair in possible if pair in partly] or possible


def _mostly_true(named: dict[Pair, list[list[bool]]]) -> list[Pair]:
    """Return the pairs for which both ends name a node in at least half of the links."""
    return [pair for pair, rows in named.items() if 2 * sum(map(all, rows)) >= len(rows)]


def _may_be_id(value: Any) -> bool:
    """Whether a value can introduce a node. A fraction is taken for a measurement."""
    return type(end_id(value)) is int or (isinstance(end_id(value), str) and not isinstance(value, float))


def _named(keys: Sequence[str], columns: Sequence[str]) -> Pair:
    """Return the keys to which `columns` gives the roles source and target. Raises ScenarioError."""
    if len(columns) > len(keys) or set(columns) - {"-"} != set(END_KEYS[0]):
        shown = listed([repr(key[:40]) for key in keys]) if keys else "they have none"
        allowed = f'source, target or "-" for each key of the links ({shown})'
        raise ScenarioError("columns", ",".join(columns), allowed, "these columns do not name a link's ends")
    return keys[columns.index("source")], keys[columns.index("target")]
