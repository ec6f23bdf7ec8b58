"""Combines each node's power, antenna and role from the radio's defaults, the network's file and `radio.nodes`."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Annotated, NamedTuple

from pydantic import AfterValidator, Field

from engine.core.errors import ScenarioError
from engine.documents.field_types import Id, invalid, optional
from engine.documents.wording import one_of
from engine.networks.explicit import Explicit, OwnRadio
from engine.networks.network import Network
from engine.networks.node_choice import is_pattern, is_role, is_vacant, matches, with_role
from engine.networks.source import Source
from engine.radios.radio import Radio

MOST_PATTERNS = 50
"""Each pattern in `radio.nodes` is tested against every node, whereas an id is looked up."""


class NodeSettings(OwnRadio):
    """Values for the nodes that `match` selects."""

    match: Annotated[str, Id(200, 1, printable=True)] = Field(
        description="an id, an id prefix such as `r-*`, or `role:NAME`"
    )
    role: Annotated[str, Id(64, 1, printable=True)] | None = optional("its new role")


def _with_few_patterns(entries: tuple[NodeSettings, ...]) -> tuple[NodeSettings, ...]:
    if (count := sum(is_pattern(entry.match, ()) for entry in entries)) > MOST_PATTERNS:
        raise invalid(f"{count:,} prefixes and roles", f"at most {MOST_PATTERNS}, and any number of ids")
    return entries


SettingsOfNodes = Annotated[tuple[NodeSettings, ...], AfterValidator(_with_few_patterns)]


class Site(NamedTuple):
    """The values that apply to one node."""

    tx_dbm: float
    gain_dbi: float = 0.0
    antenna_height_m: float = 1.0
    role: str | None = None

    @property
    def antenna(self) -> tuple[float, float]:
        """The gain and the height."""
        return self.gain_dbi, self.antenna_height_m

    def updated(self, given: OwnRadio | None) -> Site:
        """Return these values with the fields that `given` sets."""
        return self._replace(**{k: x for k in self._fields if (x := getattr(given, k, None)) is not None})


class Sites:
    """The values of the nodes by their ids. Any id has values, because a node with this id may join later."""

    def __init__(self, radio: Radio, topology: Source) -> None:
        self._tx_dbm: float = getattr(radio, "tx_dbm", 0.0)
        self._settings: Sequence[NodeSettings] = getattr(radio, "_node_settings", ())
        self._file = {node.id: node for node in topology.nodes} if isinstance(topology, Explicit) else {}
        self._sites: dict[str, Site] = {}
        self._matched: dict[str, list[int]] = {}
        self._entries: dict[str | None, list[int]] = {None: []}  # by id; the patterns are under None
        for k, entry in enumerate(self._settings):
            self._entries.setdefault(None if is_pattern(entry.match, ()) else entry.match, []).append(k)

    def has(self, field: str) -> bool:
        """Return whether the file or the radio's settings give any node its own value in this field."""
        return any(getattr(x, field) is not None for x in (*self._settings, *self._file.values()))

    def in_file(self, node: str, tx_dbm: float) -> Site:
        """Return a node's values without `radio.nodes`. `tx_dbm` applies if the file has no power for the node."""
        return Site(tx_dbm).updated(self._file.get(node))

    def of(self, node: str) -> Site:
        """Return a node's values. Later settings win field by field, and see the roles that earlier settings gave."""
        if node not in self._sites:
            site, matched = self.in_file(node, self._tx_dbm), []
            for k in sorted(self._entries[None] + self._entries.get(node, [])):
                settings = self._settings[k]
                if matches(settings.match, node, site.role):
                    site = site.updated(settings)
                    matched.append(k)
            self._matched[node], self._sites[node] = matched, site
        return self._sites[node]

    def has_own_power(self, node: str) -> bool:
        """Return whether the file or the radio's settings replace the radio's power at this node."""
        in_file = getattr(self._file.get(node), "tx_dbm", None)
        return in_file is not None or bool(self._setting(node, "tx_dbm"))

    def replaced(self, ids: Sequence[str], fields: Sequence[str]) -> list[tuple[int, str]]:
        """Return the index and the field of each value in `radio.nodes` that later entries replace at all its nodes."""
        entries = [(field, self._setting(node, field)) for node in ids for field in fields]
        given = {(k, field) for field, indices in entries for k in indices}
        return sorted(given - {(indices[-1], field) for field, indices in entries if indices})

    def _setting(self, node: str, field: str) -> list[int]:
        """Return the indices of the entries that set this field of the node, in their order."""
        self.of(node)
        return [k for k in self._matched[node] if getattr(self._settings[k], field) is not None]

    def role(self, node: str) -> str | None:
        """Return a node's role, if it has a role."""
        return self.of(node).role

    def with_roles(self, network: Network) -> Network:
        """Return the network with the roles that the radio's settings give."""
        if not any(settings.role for settings in self._settings):
            return network
        return replace(network, roles=tuple(map(self.role, network.ids)))

    def check(self, ids: Sequence[str]) -> None:
        """Raise ScenarioError if an entry of `radio.nodes` matches none of these nodes, and names no firmware's role."""
        roles = {node: self.role(node) for node in ids} if self._settings else {}
        used = {k for node in roles for k in self._matched[node]}
        for k, settings in enumerate(self._settings):
            if k not in used and not is_vacant(settings.match, roles.values()):
                path, pattern = f"radio.nodes[{k}].match", settings.match
                if is_role(pattern):
                    with_role(pattern, roles, path)  # this raises the error that lists the roles
                allowed = (
                    f"{one_of(pattern, ids)}; a prefix such as r-*; role:NAME; or the id in an add-node event"
                )
                raise ScenarioError(path, pattern, allowed, "no node matches")
