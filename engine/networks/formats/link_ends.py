"""Finds the pair of keys that holds the ends of the links in a JSON graph.

The same keys can also be attributes, such as the `source` of a measurement, or the times `from` and `to`. So a pair is
chosen by its values, which must name nodes, and the user is asked if several pairs fit.
"""

from collections.abc import Sequence, Set
from itertools import chain
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.wording import listed
from engine.networks.formats.draft import Draft
from engine.networks.formats.json_nodes import plain_id
from engine.networks.formats.json_shapes import END_KEYS

Pair = tuple[str, str]
Fields = dict[str, Any]
Candidates = dict[Pair, list[tuple[Any, Any]]]
"""The pairs of keys that occur, the most usual first, each with its two values in every link that has the pair."""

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
    pairs_by_link = [_pairs_in(link) for link in links]
    candidates = _candidates(links, pairs_by_link)
    fitting = _fitting(candidates, draft)
    # A pair that does not fit can still be the ends if its keys are a usual spelling.
    unproven = [pair for pair in candidates if pair != _NEEDS_EVIDENCE]
    if columns:
        chosen = _named(keys, columns)
    elif any(sum(pair in fitting for pair in pairs) > 1 for pairs in pairs_by_link):
        raise SeveralEnds(what, keys, fitting)
    else:
        chosen = (fitting or unproven or END_KEYS)[0]
    # Links without the chosen pair may spell their ends differently, unless those keys are attributes of other links.
    attributes = {pair for pair in unproven if any(_has(link, chosen) and _has(link, pair) for link in links)}
    spellings = {*fitting, *(set(unproven) - attributes)}
    return [
        chosen if _has(link, chosen) else next((pair for pair in pairs if pair in spellings), chosen)
        for link, pairs in zip(links, pairs_by_link, strict=True)
    ]


def _has(link: Fields, pair: Pair) -> bool:
    return pair[0] in link and pair[1] in link


def _pairs_in(link: Fields) -> list[Pair]:
    """Return the pairs of keys that a link has. A mixed pair counts only in the absence of the pairs that it mixes."""
    pairs = [pair for pair in END_KEYS if _has(link, pair)]
    return pairs if set(pairs) - {_NEEDS_EVIDENCE} else [p for p in _MIXED if _has(link, p)] + pairs


def _candidates(links: Sequence[Fields], pairs_by_link: Sequence[list[Pair]]) -> Candidates:
    found: Candidates = {pair: [] for pair in (*END_KEYS, *_MIXED)}
    for link, pairs in zip(links, pairs_by_link, strict=True):
        for first, second in pairs:
            found[first, second].append((link[first], link[second]))
    return {pair: values for pair, values in found.items() if values}


def _fitting(candidates: Candidates, draft: Draft) -> list[Pair]:
    """Return the pairs that name listed nodes in at least half of their links, or else could give ids of new nodes."""
    ids = {*draft.nodes, *draft.addresses}
    ids_and_indices = ids | {str(k) for k in range(len(draft.ids))}
    partly = _naming_any(candidates, ids_and_indices)
    # Small numbers may be indices, but they may as well be times, so a pair that gives ids comes first.
    if mostly := _naming_mostly(candidates, ids) or _naming_mostly(candidates, ids_and_indices):
        # The list of nodes may be incomplete, so the most usual pair stays a rival if it names any listed node.
        usual = next(iter(candidates))
        return [usual, *mostly] if usual in partly and usual not in mostly else mostly
    possible = [pair for pair, values in candidates.items() if any(all(map(_may_be_id, x)) for x in values)]
    if with_evidence := [pair for pair in possible if pair in partly]:
        return with_evidence
    # Without a list of nodes, no pair can have evidence.
    return [pair for pair in possible if pair != _NEEDS_EVIDENCE or not draft.ids]


def _naming_any(candidates: Candidates, names: Set[str]) -> list[Pair]:
    """Return the pairs for which at least one end of a link has one of these names."""
    return [pair for pair, values in candidates.items() if any(_count_named(x, names) for x in values)]


def _naming_mostly(candidates: Candidates, names: Set[str]) -> list[Pair]:
    """Return the pairs for which both ends have one of these names in at least half of the links."""
    return [
        pair
        for pair, values in candidates.items()
        if sum(_count_named(ends, names) == 2 for ends in values) >= len(values) / 2
    ]


def _count_named(ends: tuple[Any, Any], names: Set[str]) -> int:
    return sum(str(end_id(end)) in names for end in ends)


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
