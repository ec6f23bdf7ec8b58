"""Refuses a scenario whose radio would have to ignore the network's data, or to guess what its positions mean."""

from engine.core.errors import ScenarioError
from engine.networks.clients import Clients
from engine.networks.explicit import LAYOUT_M, Explicit
from engine.networks.source import Source
from engine.radios.own_mesh import OwnMesh, uses_signals
from engine.radios.radio import Radio

_WITHOUT_SIGNALS = "a network without snr and rssi, whose links follow from its positions"


def check_scale(radio: Radio, topology: Source) -> None:
    """Raise ScenarioError if the radio would derive links from listed positions that may be only a layout."""
    is_layout = isinstance(topology, Explicit) and topology.may_be_layout
    if is_layout and radio.needs_metres and not uses_signals(radio, topology):
        allowed = (
            f"unit-disk or ideal here; {radio.kind} with the real positions in metres. "
            "If these are the real positions, set topology.to_scale to true, or give the network a range"
        )
        problem = f"the network spans at most {LAYOUT_M:g} m, as the layout of a drawing does"
        raise ScenarioError("radio.kind", radio.kind, allowed, problem)


def check_own_mesh(own: OwnMesh, mobility_kind: str | None, clients: Clients | None) -> None:
    """Raise ScenarioError if mobile nodes or clients rule out the signals or the values of single nodes.

    `mobility_kind` is None if the nodes are static.
    """
    if mobility_kind and own.is_measured:
        problem = "the links have measured signals, which do not follow the positions"
        raise ScenarioError("mobility.kind", mobility_kind, f"static; or {_WITHOUT_SIGNALS}", problem)
    if mobility_kind:
        problem = "mobility needs equal nodes, but some have their own power, gain or height"
        allowed = (
            "static, with move-node events; or nodes without their own tx_dbm, gain_dbi and antenna_height_m"
        )
        raise ScenarioError("mobility.kind", mobility_kind, allowed, problem)
    if clients is not None and own.is_measured:
        problem = "the links have measured signals, so an added client would have no signal"
        raise ScenarioError("clients", clients.count, f"no clients; or {_WITHOUT_SIGNALS}", problem)
