"""Defines the `world` message, which describes a run's network."""

from typing import Literal

from pydantic import Field

from backend.live.wire.base import Outgoing
from engine.documents.field_types import if_set
from engine.run.warnings.direct_links import DirectLinks


class OwnValues(Outgoing):
    """The values of single nodes by node index, and the signals of links. A list that does not apply is empty."""

    roles: list[str | None] = Field(default=[])
    tx_dbm: list[float] = Field(default=[])
    gain_dbi: list[float] = Field(default=[])
    antenna_height_m: list[float] = Field(default=[])
    uses_heights: bool = False
    has_signals: bool = Field(default=False, description="whether the file's signals decide the links")
    snr_db: list[float | None] = Field(default=[], description="for each link, forwards and backwards")
    noise_dbm: float | None = None


class World(Outgoing):
    """The network, sent again with a new epoch when nodes or links are added or moved."""

    type: Literal["world"] = "world"
    epoch: int = Field(
        description="a number that identifies this `world` message. Each frame names the epoch that it belongs to"
    )
    ids: list[str]
    names: list[str]
    x: list[float] = Field(description="drawing coordinates")
    y: list[float] = Field(description="the y coordinate, which increases downwards as on a screen")
    z: list[float] | None = Field(
        description="the heights in metres if links depend on a radio range, in which case a new node needs no "
        "`links`; otherwise null"
    )
    range_m: float | None = Field(
        default=None,
        description="the nominal range: the distance at which half of the frames arrive without shadowing, or else the "
        "network's `range_m`; null if distances alone do not decide the links, or if no distance is short enough",
    )
    mobile: list[int] = Field(
        default=[], description="the indices of the mobile nodes, which `move-node` cannot move"
    )
    links: list[int] = Field(description="the node indices of the links, as a flat list: a0, b0, a1, b1 …")
    direct_links: DirectLinks | None = if_set(
        "how many measured links the run had at its start; only if the file has such links"
    )
    removed: list[int] = Field(
        description="the indices of removed nodes. These nodes keep their indices, but are not drawn"
    )
    root: int = Field(description="index of the dedicated root, -1 for none")
    channels: list[str] = Field(
        description="the channel names, by channel number. For content-based protocols, each entry describes the "
        "content of publications in words"
    )
    components: list[int] = Field(
        description="sizes of the connected components of the document's network, largest first"
    )
    corners: list[float] = Field(
        description="x, y, x, y: two corners of the area that nodes move in; empty: the nodes are static"
    )
    quality: list[float] = Field(
        description="the share of radio messages that get through, with two numbers for each link: forwards and "
        "backwards. 0 means unknown. The list is empty if no link has a known quality"
    )
    unit_m: float | None = Field(
        default=None, description="the metres in one unit of x and y; null: the positions are only a drawing"
    )
    own: OwnValues | None = Field(
        default=None,
        exclude_if=lambda own: own is None,
        json_schema_extra={"x-optional": True},
        description="only if nodes or links have their own values",
    )
